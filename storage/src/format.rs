//! The FORMAT file, which identifies the owner of a data directory. It is written as the last step of formatting,
//! and replaced only by a conversion.
//!
//! ```text
//! throng data 26
//! cluster 00112233445566778899aabbccddeeff
//! node 1
//! founders 1,2,3
//! shards 64
//! epoch 1
//! log 0123456789abcdef
//! created_ms 1766500000000
//! crc32c 89abcdef
//! ```
//!
//! The first line is parsed before everything else, so that an older program can report the newer version. The last
//! line is the checksum of all bytes before it. A node that has lost a disk has the line `returned` before it.

use std::path::Path;
use std::{fs, io};

use throng_storage_core::log::LogId;
use throng_wire::ids::{ClusterId, Epoch, NodeId};

use crate::error::{Doing, OpenError};
use crate::version::{FORMAT_VERSION, FORMAT_VERSION_MIN};

/// The name of the format file.
pub(crate) const FORMAT: &str = "FORMAT";
/// The name of the format file until the directory is complete.
pub(crate) const FORMATTING: &str = "FORMAT.tmp";

const TITLE: &str = "throng data ";
const RETURNED: &str = "returned";
/// The maximum accepted size. The file usually has about 170 bytes.
const BYTES_MAX: u64 = 4096;

/// The contents of the FORMAT file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Format {
    /// The data format. [`open`](crate::open) converts one that is older than [`FORMAT_VERSION`].
    pub version: u32,
    pub cluster: [u8; 16],
    pub node: NodeId,
    /// The nodes that the cluster was formatted with, which are the first voters of every group. A node that joined
    /// later is not in this list.
    pub founders: Vec<NodeId>,
    /// Whether the node was a member of the cluster before this directory was formatted.
    pub has_lost_disk: bool,
    /// The cluster's number of shards.
    pub shards: u32,
    /// The history epoch. It starts at 1, and each restore draws a new one.
    pub epoch: Epoch,
    /// The seed of the log's checksums, drawn when the directory was formatted.
    pub log: LogId,
    /// When the directory was formatted, in Unix milliseconds. This is informational.
    pub created_ms: u64,
}

/// Reads the format of a data directory without locking it. Returns `None` if there is none. A node without a
/// configured cluster id gets the id from here.
///
/// # Errors
/// [`OpenError`] if the file is damaged, unreadable or in a data format that this program cannot convert.
pub fn read_format(dir: &Path) -> Result<Option<Format>, OpenError> {
    let path = dir.join(FORMAT);
    let text = match fs::metadata(&path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(OpenError::Io { doing: "read", path, error }),
        Ok(meta) if meta.len() > BYTES_MAX => return Err(damaged(dir, "it is too long")),
        Ok(_) => fs::read(&path).doing("read", &path)?,
    };
    let text = String::from_utf8(text).map_err(|_| damaged(dir, "it is not text"))?;
    Format::parse(dir, &text).map(Some)
}

impl Format {
    /// The number of Raft groups: one per shard, plus the metadata group, which comes last.
    pub fn groups(&self) -> u32 {
        self.shards + 1
    }

    /// The file's contents.
    pub(crate) fn text(&self) -> String {
        let body = format!(
            "{TITLE}{}\ncluster {}\nnode {}\nfounders {}\nshards {}\nepoch {}\nlog {:016x}\ncreated_ms {}\n{}",
            self.version,
            ClusterId(self.cluster),
            self.node,
            self.founders.iter().map(NodeId::to_string).collect::<Vec<_>>().join(","),
            self.shards,
            self.epoch,
            self.log.0,
            self.created_ms,
            if self.has_lost_disk { format!("{RETURNED}\n") } else { String::new() }
        );
        let crc = crc32c::crc32c(body.as_bytes());
        format!("{body}crc32c {crc:08x}\n")
    }

    fn parse(dir: &Path, text: &str) -> Result<Self, OpenError> {
        let version = text.lines().next().and_then(|line| line.strip_prefix(TITLE)?.parse::<u32>().ok());
        let version = version.ok_or_else(|| damaged(dir, "it does not begin with its version"))?;
        if !(FORMAT_VERSION_MIN..=FORMAT_VERSION).contains(&version) {
            return Err(OpenError::OtherVersion { dir: dir.to_owned(), found: version });
        }
        let body_end = text.find("crc32c ").ok_or_else(|| damaged(dir, "it has no checksum"))?;
        let crc = format!("crc32c {:08x}\n", crc32c::crc32c(&text.as_bytes()[..body_end]));
        if text[body_end..] != crc {
            return Err(damaged(dir, "its checksum does not match"));
        }
        let field = |name: &str| {
            let line = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
            line.ok_or_else(|| damaged(dir, &format!("it has no {name}")))
        };
        let bad = |name: &str| damaged(dir, &format!("its {name} is not a number"));
        Ok(Self {
            version,
            cluster: field("cluster")?.parse::<ClusterId>().map_err(|_| bad("cluster"))?.0,
            node: NodeId(field("node")?.parse().map_err(|_| bad("node"))?),
            founders: field("founders")?
                .split(',')
                .map(|number| number.parse().map(NodeId).map_err(|_| bad("founders")))
                .collect::<Result<_, _>>()?,
            has_lost_disk: text.lines().any(|line| line == RETURNED),
            shards: field("shards")?.parse().map_err(|_| bad("shards"))?,
            epoch: Epoch(field("epoch")?.parse().map_err(|_| bad("epoch"))?),
            log: LogId(u64::from_str_radix(field("log")?, 16).map_err(|_| bad("log"))?),
            created_ms: field("created_ms")?.parse().map_err(|_| bad("created_ms"))?,
        })
    }
}

fn damaged(dir: &Path, why: &str) -> OpenError {
    OpenError::FormatDamaged { dir: dir.to_owned(), why: why.to_owned() }
}

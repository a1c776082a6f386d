//! The files of a backup, and the manifest that lists them.
//!
//! ```text
//!   shard-00000.rows …   rows of one shard at one entry of its log: the chunks of a snapshot, as nodes send them
//!   accounts.jsonl       all tables of the database of accounts
//!   MANIFEST.json        size and checksum of each file, and the encrypted keys; written last
//! ```

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

use ring::digest::{Context, SHA256, digest};
use serde::{Deserialize, Serialize};
use throng_storage::FORMAT_VERSION;

use super::seal::SealedKeys;
use crate::error::Failure;

/// File name of the manifest.
pub(crate) const MANIFEST: &str = "MANIFEST.json";

/// File name of the accounts.
pub(crate) const ACCOUNTS: &str = "accounts.jsonl";

/// Maximum size of a manifest, well above 65,536 shards at 130 bytes each.
const BYTES_MAX: u64 = 16 << 20;

/// Description of a backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Manifest {
    /// Version of the rows: [`FORMAT_VERSION`] of the nodes.
    pub(crate) format: u32,
    /// Id of the cluster, hexadecimal.
    pub(crate) cluster: String,
    /// Number of shards of the cluster.
    pub(crate) shards: u32,
    /// History epoch at the time of the backup.
    pub(crate) epoch: u64,
    /// When the backup began, Unix milliseconds.
    pub(crate) created_ms: u64,
    /// Whether it has everything that was acknowledged before it began.
    pub(crate) is_current: bool,
    /// The file of each shard. Invariant: there are `shards` of them.
    pub(crate) parts: Vec<Checksum>,
    /// The file of the accounts, if the backup has them.
    pub(crate) accounts: Option<Checksum>,
    /// The encrypted keys, unless they were left out.
    pub(crate) keys: Option<SealedKeys>,
}

/// Size and checksum of a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Checksum {
    pub(crate) bytes: u64,
    sha256: String,
}

impl Checksum {
    /// Reads a file to its end.
    pub(crate) fn of(path: &Path) -> io::Result<Self> {
        let (mut file, mut buffer) = (File::open(path)?, vec![0; 256 << 10]);
        let (mut bytes, mut sha) = (0, Context::new(&SHA256));
        loop {
            let read = file.read(&mut buffer)?;
            if read == 0 {
                return Ok(Self { bytes, sha256: hex(sha.finish().as_ref()) });
            }
            sha.update(&buffer[..read]);
            bytes += read as u64;
        }
    }
}

/// The contents of the file. The checksum covers the manifest.
#[derive(Serialize, Deserialize)]
struct Checked {
    manifest: Manifest,
    sha256: String,
}

impl Manifest {
    /// Formats the contents of the file.
    pub(crate) fn text(&self) -> String {
        let checked = Checked { sha256: self.checksum(), manifest: self.clone() };
        serde_json::to_string_pretty(&checked).expect("plain fields always serialize") + "\n"
    }

    fn checksum(&self) -> String {
        hex(digest(&SHA256, &serde_json::to_vec(self).expect("plain fields always serialize")).as_ref())
    }

    /// Reads the manifest of a backup.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the manifest is missing, damaged or of another version, or does not list every shard.
    pub(crate) fn read(dir: &Path) -> Result<Self, Failure> {
        let path = dir.join(MANIFEST);
        let refuse = |why: &str| Failure::Runtime(format!("{}: {why}", path.display()));
        let missing =
            |e| Failure::runtime(format!("{} is not a complete backup: {MANIFEST}", dir.display()), e);
        if fs::metadata(&path).map_err(missing)?.len() > BYTES_MAX {
            return Err(refuse("it is too large"));
        }
        let text = fs::read_to_string(&path).map_err(|e| Failure::runtime(path.display(), e))?;
        let Checked { manifest, sha256 } = serde_json::from_str(&text)
            .map_err(|e| refuse(&format!("it is damaged, or from another version: {e}")))?;
        if manifest.checksum() != sha256 {
            return Err(refuse("it is damaged: its checksum does not match"));
        }
        if manifest.format != FORMAT_VERSION {
            let format = manifest.format;
            return Err(refuse(&format!(
                "it has data format {format}, but this program reads {FORMAT_VERSION}"
            )));
        }
        if manifest.parts.len() != manifest.shards as usize {
            return Err(refuse("it does not list every shard"));
        }
        Ok(manifest)
    }

    /// Reads all files of the backup and compares them with the manifest.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if a file is missing or damaged.
    pub(crate) fn check_files(&self, dir: &Path) -> Result<(), Failure> {
        let accounts = self.accounts.iter().map(|part| (ACCOUNTS.to_owned(), part));
        for (name, part) in accounts.chain((0..).map(part_name).zip(&self.parts)) {
            let path = dir.join(name);
            if Checksum::of(&path).map_err(|e| Failure::runtime(path.display(), e))? != *part {
                return Err(Failure::runtime(path.display(), "it is damaged: its checksum does not match"));
            }
        }
        Ok(())
    }
}

/// Returns the file name of a shard.
pub(crate) fn part_name(shard: u32) -> String {
    format!("shard-{shard:05}.rows")
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn manifest() -> Manifest {
        Manifest {
            format: FORMAT_VERSION,
            cluster: "c1".into(),
            shards: 1,
            epoch: 4,
            created_ms: 1_700_000_000_000,
            is_current: true,
            parts: vec![Checksum { bytes: 77, sha256: "00".into() }],
            accounts: None,
            keys: None,
        }
    }

    #[test]
    fn a_manifest_round_trips_and_any_change_is_detected() {
        let dir = tempfile::tempdir().expect("a directory");
        let read = |text: String| {
            fs::write(dir.path().join(MANIFEST), text).expect("written");
            Manifest::read(dir.path()).map_err(|e| e.to_string())
        };
        assert_eq!(read(manifest().text()), Ok(manifest()));
        for (from, to) in [("\"epoch\": 4", "\"epoch\": 3"), ("true", "false"), (": 77", ": 78")] {
            assert!(read(manifest().text().replace(from, to)).is_err(), "{from} became {to}");
        }
        assert!(read(Manifest { shards: 2, ..manifest() }.text()).is_err_and(|e| e.contains("every shard")));
        assert!(
            read(Manifest { format: 1, ..manifest() }.text()).is_err_and(|e| e.contains("data format 1"))
        );
    }
}

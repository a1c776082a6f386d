//! The folder of one channel. An event is written after its files, so the last line says where to continue.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader};
use std::path::Path;

use anyhow::{Context, Result, ensure};
use ring::digest;
use serde::Deserialize;
use serde_json::Value;
use throng_api::limits::LOOKUP_MAX;
use throng_client::files::FileError;
use throng_runtime::errln;
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{BlobId, ChannelId, Seq};
use tokio::task::spawn_blocking;

use super::lines::Lines;
use super::progress::Progress;
use super::server::Server;

/// A line of `channels.jsonl`.
#[derive(Deserialize)]
pub(super) struct Planned {
    pub(super) id: String,
    pub(super) head: u64,
}

#[derive(Deserialize)]
struct Numbered {
    seq: u64,
}

/// An answer with a list of objects.
#[derive(Deserialize)]
struct List {
    #[serde(alias = "events", alias = "members", alias = "users")]
    items: Vec<Value>,
    #[serde(default)]
    more: bool,
}

/// The outcome of the download of a file.
enum Download {
    Stored,
    /// Its message was deleted after it had been read.
    Deleted,
    /// Its message still names it, but the store does not have it.
    Lost,
}

pub(super) async fn export(
    server: &mut Server,
    (dir, epoch): (&Path, u64),
    &Planned { ref id, head }: &Planned,
    progress: &Progress,
) -> Result<()> {
    let channel: ChannelId = id.parse()?;
    let folder = dir.join(format!("channels/{channel}"));
    let [members, events] = ["members.jsonl", "events.jsonl"].map(|name| folder.join(name));
    if events.exists() {
        progress.pass(head, 0);
        return Ok(());
    }
    fs::create_dir_all(&folder)?;
    if !members.exists() {
        write_members(server, channel, &members).await?;
    }
    let (mut lines, last) = Lines::resume::<Numbered>(&events)?;
    let mut after = last.map_or(0, |event| event.seq.min(head));
    progress.pass(after, 0);
    // After a lost file, the channel is only read on, to count the others. The next run continues in front of that file.
    let mut is_intact = true;
    while after < head {
        let path =
            format!("/v1/channels/{channel}/events?after={after}&limit={PAGE_EVENTS_MAX}&epoch={epoch}");
        let mut events = server.get::<List>(&path).await?.items;
        let mut last = head;
        events.retain(|event| event["seq"].as_u64() <= Some(head));
        for event in &mut events {
            last = event["seq"].as_u64().filter(|seq| *seq > after).context("an event has a wrong number")?;
            for file in event.get_mut("files").and_then(Value::as_array_mut).into_iter().flatten() {
                let downloaded = download(server, dir, (channel, Seq(last)), file).await;
                match downloaded.with_context(|| format!("a file of message {last}"))? {
                    Download::Stored => progress.count_file(),
                    Download::Deleted => {}
                    Download::Lost => is_intact &= progress.count_lost_file(),
                }
            }
        }
        if is_intact {
            lines.append(&events)?;
        }
        progress.pass(last - after, events.len());
        after = last;
    }
    if is_intact {
        spawn_blocking(|| lines.finish()).await??;
    }
    Ok(())
}

/// Writes present and former members, with the names of those who have accounts.
async fn write_members(server: &mut Server, channel: ChannelId, path: &Path) -> Result<()> {
    let mut lines = Lines::create(path)?;
    let mut after = 0;
    loop {
        let path = format!("/v1/channels/{channel}/members?after={after}&limit={LOOKUP_MAX}");
        let List { items: mut members, more } = server.get(&format!("{path}&former=true")).await?;
        let present = server.get::<List>(&path).await?.items;
        let ids = Vec::from_iter(members.iter().filter_map(|member| member["user"].as_str())).join(",");
        let profiles = server.get::<List>(&format!("/v1/users?ids={ids}")).await?.items;
        ensure!(!more || !members.is_empty(), "the list of members does not end");
        for member in &mut members {
            after =
                member["member"].as_u64().filter(|it| *it > after).context("a member has a wrong number")?;
            member["present"] = present.iter().any(|it| it["member"] == after).into();
            let Some(profile) = profiles.iter().find(|it| it["id"] == member["user"]) else { continue };
            for field in ["name", "display_name", "bot"].into_iter().filter(|field| !profile[field].is_null())
            {
                member[field] = profile[field].clone();
            }
        }
        lines.append(&members)?;
        if !more {
            return Ok(spawn_blocking(|| lines.finish()).await??);
        }
    }
}

/// Downloads a file, and adds its path and hash to its description. Its sender has chosen its name, so that is not used.
async fn download(
    server: &mut Server,
    dir: &Path,
    (channel, seq): (ChannelId, Seq),
    file: &mut Value,
) -> Result<Download> {
    let id: BlobId = file["id"].as_str().unwrap_or_default().parse()?;
    let name = format!("channels/{channel}/files/{id}");
    let path = dir.join(&name);
    if !path.exists() {
        fs::create_dir_all(path.with_file_name(""))?;
        match server.files.download(channel, seq, id, &path, |_| {}).await {
            Err(FileError::NoSuchFile | FileError::Refused { status: 404, .. }) => {
                file["missing"] = true.into();
                let again = format!("/v1/channels/{channel}/events?after={}&limit=1", seq.0 - 1);
                let events = server.get::<List>(&again).await?.items;
                let mut files = events.iter().filter_map(|event| event["files"].as_array()).flatten();
                if !files.any(|named| named["id"] == file["id"]) {
                    return Ok(Download::Deleted);
                }
                errln!("throng: the store lacks file {id} of message {seq} in channel {channel}");
                return Ok(Download::Lost);
            }
            downloaded => downloaded?,
        }
    }
    (file["path"], file["sha256"]) = (name.into(), spawn_blocking(move || sha256(&path)).await??.into());
    Ok(Download::Stored)
}

fn sha256(path: &Path) -> io::Result<String> {
    let mut reader = BufReader::new(File::open(path)?);
    let mut hash = digest::Context::new(&digest::SHA256);
    while !reader.fill_buf()?.is_empty() {
        hash.update(reader.buffer());
        reader.consume(reader.buffer().len());
    }
    Ok(hash.finish().as_ref().iter().map(|byte| format!("{byte:02x}")).collect())
}

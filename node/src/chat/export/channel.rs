//! The folder of one channel. An event is written after its files, so the last line says where to continue.

use std::fs::{self, File};
use std::path::Path;

use anyhow::{Context, Result};
use serde::Deserialize;
use serde_json::Value;
use throng_client::files::FileError;
use throng_runtime::errln;
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{BlobId, ChannelId, Seq};
use tokio::task::spawn_blocking;

use super::batch::Batch;
use super::contents::{Beginning, Contents, is_short};
use super::lines::Lines;
use super::list::Planned;
use super::members::{self, Profiles};
use super::progress::Progress;
use super::server::Server;
use crate::checksum::sha256;

#[derive(Deserialize)]
struct Numbered {
    seq: u64,
}

#[derive(Deserialize)]
struct Page {
    events: Vec<Value>,
}

/// The outcome of the download of a file.
enum Download {
    Stored,
    /// Its message was deleted after it had been read.
    Deleted,
    /// Its message still names it, but the store does not have it.
    Lost,
}

/// Exports some channels. The short ones that no earlier run has begun share one request.
pub(super) async fn export_all(
    server: &mut Server,
    (dir, epoch): (&Path, u64),
    channels: &[Planned],
    batch: &Batch,
    progress: &Progress,
) -> Result<()> {
    let short = channels.iter().filter(|planned| is_short(planned)).map(|planned| planned.id.as_str());
    let new = Vec::from_iter(short.filter(|id| !dir.join("channels").join(id).exists()));
    let mut contents = Contents::read(server, epoch, &new).await?;
    for planned in channels {
        let exported =
            export(server, (dir, epoch), planned, contents.take(&planned.id), batch, progress).await;
        exported.with_context(|| format!("channel {}", planned.id))?;
    }
    Ok(())
}

async fn export(
    server: &mut Server,
    (dir, epoch): (&Path, u64),
    &Planned { ref id, head }: &Planned,
    beginning: Option<(Beginning, &Profiles)>,
    batch: &Batch,
    progress: &Progress,
) -> Result<()> {
    let channel: ChannelId = id.parse()?;
    let folder = dir.join(format!("channels/{channel}"));
    let [members, events] = ["members.jsonl", "events.jsonl"].map(|name| folder.join(name));
    let (known_members, mut first_page) = match beginning {
        Some((it, profiles)) => ((!it.more_members).then_some((it.members, profiles)), Some(it.events)),
        None => (None, None),
    };
    if !members.exists() {
        fs::create_dir_all(&folder)?;
        batch.add(members::write(server, channel, &members, known_members).await?).await?;
    }
    if events.exists() {
        progress.pass(head, 0);
        return Ok(());
    }
    let (mut lines, last) = Lines::resume::<Numbered>(&events)?;
    let mut after = last.map_or(0, |event| event.seq.min(head));
    progress.pass(after, 0);
    // After a lost file, the channel is only read on, to count the others. The next run continues in front of that file.
    let mut is_intact = true;
    while after < head {
        let mut events = match first_page.take() {
            Some(events) => events,
            None => read_page(server, channel, epoch, after).await?,
        };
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
        batch.add(lines).await?;
    }
    Ok(())
}

async fn read_page(server: &mut Server, channel: ChannelId, epoch: u64, after: u64) -> Result<Vec<Value>> {
    let path = format!("/v1/channels/{channel}/events?after={after}&limit={PAGE_EVENTS_MAX}&epoch={epoch}");
    Ok(server.get::<Page>(&path).await?.events)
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
                let events = server.get::<Page>(&again).await?.events;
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
    (file["path"], file["sha256"]) =
        (name.into(), spawn_blocking(move || sha256(&mut File::open(path)?)).await??.into());
    Ok(Download::Stored)
}

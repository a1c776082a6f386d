//! Writes this node's shards to the bucket of a backup, with the credentials in the node's environment.

use std::convert::Infallible;
use std::io::{self, Read};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, ensure};
use axum::body::{Body, BodyDataStream};
use bytes::{Buf, Bytes};
use futures_util::TryStreamExt;
use futures_util::stream::unfold;
use throng_media::Location;
use throng_ops::backup::{ChainKey, Order, Share};
use throng_storage::Space;
use tokio::runtime::Handle;
use tokio::sync::mpsc;
use tokio::time::timeout;

use super::{Admin, backup};
use crate::archive::shard::{Report, Shard, Supplier};
use crate::archive::source::Source;
use crate::archive::target::{CopyError, Target};
use crate::error::Failure;

/// How often the command learns that the node is still working.
const HEARTBEAT: Duration = Duration::from_secs(10);

/// Time limit for the next bytes from the state store or from the store of files.
const SILENCE_MAX: Duration = Duration::from_secs(90);

const NO_ROOM: &str = "its disk has too little room for a temporary copy";

/// Starts a thread for the share, and returns its reports. The thread ends early if the command disconnects.
pub(super) fn start(admin: Arc<Admin>, share: Share, key: Option<ChainKey>) -> io::Result<Body> {
    // /tmp may be small, or in memory. The files have no names, so none can stay behind.
    let _ = tempfile::env::override_temp_dir(&admin.backup.data_dir); // an earlier backup may have set it
    let (reports, queue) = mpsc::channel(1);
    let mut node = Node { admin, runtime: Handle::current(), reports };
    std::thread::Builder::new().name("backup".into()).spawn(move || {
        throng_storage::yield_to_loops();
        if let Err(error) = node.write(&share, key.as_ref()) {
            tracing::warn!(%error, "backup: cannot write to its bucket");
            let _ = node.reports.blocking_send(Report::Failed(error.to_string())); // the command may have ended
        }
    })?;
    Ok(Body::from_stream(unfold(queue, |mut queue| async move {
        let line = match timeout(HEARTBEAT, queue.recv()).await {
            Ok(report) => serde_json::to_string(&report?).expect("plain fields always serialize"),
            Err(_) => String::new(),
        };
        Some((Ok::<_, Infallible>(line + "\n"), queue))
    })))
}

struct Node {
    admin: Arc<Admin>,
    /// The runtime of the operations port.
    runtime: Handle,
    reports: mpsc::Sender<Report>,
}

impl Node {
    fn write(&mut self, share: &Share, key: Option<&ChainKey>) -> anyhow::Result<()> {
        let shards = self.admin.maintenance.as_ref().context("it has no storage")?.shards;
        ensure!(
            share.contents.shards == shards && share.shards.iter().all(|it| *it < shards),
            "it has {shards} shards"
        );
        let location: Location = share.location.parse()?;
        let mut target = Target::join(&location, key.cloned())?;
        let chain =
            share.base.as_ref().map(|folder| Source::at(&location.parent().join(folder))).transpose()?;
        let chain = chain.map(|chain| chain.with_key(key));
        for &number in &share.shards {
            let old_bytes = chain.as_ref().map_or(0, |chain| chain.row_bytes(number));
            ensure!(old_bytes <= self.room()?, NO_ROOM);
            let copied = Shard::open(number, chain.as_ref())?.copy(share.contents, self, &mut target)?;
            self.reports.blocking_send(Report::Written(copied)).ok().context("the command has ended")?;
            target.release();
        }
        Ok(())
    }

    /// Returns the size of a temporary file that leaves the log enough space. There are up to three at a time.
    fn room(&self) -> io::Result<u64> {
        Ok(Space::of(&self.admin.backup.data_dir)?.free / 8)
    }
}

impl Supplier for Node {
    fn supply<T>(
        &mut self,
        order: &Order,
        mut store: impl FnMut(&mut dyn Read) -> Result<T, CopyError>,
    ) -> Result<T, Failure> {
        let room = self.room().map_err(|error| Failure::runtime("cannot measure its disk", error))?;
        let body = self.runtime.block_on(backup::part(&self.admin, order.clone()));
        let chunks = body.map_err(|(_, reason)| Failure::Runtime(reason))?.into_data_stream();
        Ok(store(&mut Part { runtime: &self.runtime, chunks, chunk: Bytes::new(), room })?)
    }
}

/// A part of a backup, for a thread that may block.
struct Part<'a> {
    runtime: &'a Handle,
    chunks: BodyDataStream,
    chunk: Bytes,
    /// How many more bytes it may have.
    room: u64,
}

impl Read for Part<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.chunk.is_empty() {
            let next = self.runtime.block_on(async { timeout(SILENCE_MAX, self.chunks.try_next()).await });
            let Some(chunk) = next?.map_err(io::Error::other)? else { return Ok(0) };
            self.room = self.room.checked_sub(chunk.len() as u64).ok_or_else(|| io::Error::other(NO_ROOM))?;
            self.chunk = chunk;
        }
        (&mut self.chunk).reader().read(buffer)
    }
}

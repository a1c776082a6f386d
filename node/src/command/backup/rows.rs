//! Reads the file of a shard in a backup.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::Read;

use anyhow::{bail, ensure};
use throng_router_core::AppliedRow;
use throng_router_core::machines::NamedBlobs;
use throng_router_core::snapshot::{Import, Imported};
use throng_storage_core::state::WriteBatch;
use throng_wire::ShardId;
use throng_wire::frame::{Blob, Split, split};
use throng_wire::limits::PEER_FRAME_MAX;
use throng_wire::peer::{PeerFrame, SnapshotMessage};

/// Bytes read at a time.
const READ_BYTES: u64 = 512 << 10;

/// Passes the rows of a file to `write`, as the first copy of `shard`. Returns the shard's own row, and the blobs that the
/// others name.
///
/// # Errors
/// The reason why the file is not a complete and intact snapshot of that shard, or the error of `write`.
pub(crate) fn read(
    file: &File,
    (shard, shards): (u32, u32),
    mut write: impl FnMut(&WriteBatch) -> anyhow::Result<()>,
) -> anyhow::Result<(AppliedRow, BTreeSet<Blob>)> {
    let mut import = Import::new(ShardId(shard), shards, shard);
    let (mut buffer, mut named) = (Vec::new(), NamedBlobs::default());
    loop {
        let frame = next_frame(file, &mut buffer)?;
        let Some(PeerFrame::Snapshot(SnapshotMessage::Chunk { number, rows, digest, .. })) = frame else {
            bail!("it contains unexpected data");
        };
        let (batch, own) = match import.take(number, rows, digest)? {
            Imported::Skipped => bail!("its chunks are out of order"),
            Imported::Rows(batch) => (batch, None),
            Imported::Complete(batch, row) => (batch, Some(row)),
        };
        batch.iter().try_for_each(|change| named.add(change))?;
        write(&batch)?;
        if let Some(own) = own {
            return Ok((own, named.blobs));
        }
    }
}

/// Returns the next frame; `None` if it has an unknown type.
fn next_frame(file: &File, buffer: &mut Vec<u8>) -> anyhow::Result<Option<PeerFrame>> {
    loop {
        if let Split::Frame { payload, consumed } = split(buffer, PEER_FRAME_MAX)? {
            let frame = PeerFrame::decode(&buffer[payload])?;
            buffer.drain(..consumed);
            return Ok(frame);
        }
        ensure!(file.take(READ_BYTES).read_to_end(buffer)? > 0, "it is truncated");
    }
}

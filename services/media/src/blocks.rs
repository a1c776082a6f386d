//! Cuts a stream of bytes into the blocks in which a store writes it.

use bytes::Bytes;
use futures_util::stream::{BoxStream, Fuse};
use futures_util::{Stream, StreamExt, TryStreamExt};
use object_store::{PutPayload, PutPayloadMut};

use crate::Error;
use crate::limits::{CHUNK_BYTES, S3_PART_BYTES};

pub(crate) struct Blocks<'a> {
    chunks: Fuse<BoxStream<'a, Result<Bytes, Error>>>,
    rest: Bytes,
    /// The size of all blocks so far, in bytes.
    pub(crate) size: u64,
    /// The size of a block for S3. The default suits every blob.
    pub(crate) part_bytes: usize,
}

impl<'a> Blocks<'a> {
    pub(crate) fn new(chunks: impl Stream<Item = Result<Bytes, Error>> + Send + 'a) -> Self {
        Self { chunks: chunks.boxed().fuse(), rest: Bytes::new(), size: 0, part_bytes: S3_PART_BYTES }
    }

    /// Returns the next bytes, fewer only at the end. They are copied, because a small chunk may keep a large buffer alive.
    pub(crate) async fn next(&mut self, bytes: usize) -> Result<PutPayload, Error> {
        let mut block = PutPayloadMut::new().with_block_size(CHUNK_BYTES);
        while block.content_length() < bytes {
            if self.rest.is_empty() {
                let Some(chunk) = self.chunks.try_next().await? else { break };
                self.rest = chunk;
            }
            let length = self.rest.len().min(bytes - block.content_length());
            block.extend_from_slice(&self.rest.split_to(length));
        }
        self.size += block.content_length() as u64;
        Ok(block.freeze())
    }
}

//! Resumable uploads whose length comes later (tus, creation-defer-length).
//!
//! Shards count a blob with the size in its id. So a stream reserves the largest size that it may reach, and when it is
//! finished, its bytes move to a blob of their real size.

use throng_media::limits::OVERHEAD_BYTES;
use throng_media::{Length, Upload};
use throng_wire::{ChannelId, Code};

use super::File;
use super::places::Writing;
use super::uploads::Wishes;
use crate::app::caller::Caller;
use crate::problem::Problem;

impl Caller {
    pub(super) async fn begin_stream(&self, channel: ChannelId, wishes: Wishes) -> Result<Upload, Problem> {
        // The other half of the free quota is for the final blob, and for other uploads.
        let half = self.free_kilobytes().await?.saturating_mul(1_000) / 2;
        let reserved = half.saturating_sub(OVERHEAD_BYTES).min(self.app.files()?.options.file_bytes_max);
        self.begin_blob(channel, reserved, Length::Deferred, wishes).await
    }

    /// Fixes the length of a stream. It cannot change afterwards.
    pub(super) async fn supply_length(&self, upload: &mut Upload, size: u64) -> Result<(), Problem> {
        if upload.length == Length::Deferred && size > upload.size {
            return Err(too_long(upload));
        }
        let media = &self.app.files()?.media;
        media.supply_length(upload, size).await.map_err(|error| self.app.problem_of(error))?;
        if upload.length == Length::Supplied && upload.size != size {
            let sentence = format!("Upload-Length cannot change. It is {}.", upload.size);
            return Err(Problem::new(Code::PROTOCOL, sentence));
        }
        Ok(())
    }

    pub(super) async fn finish_stream(&self, upload: &Upload, writing: &Writing) -> Result<File, Problem> {
        if upload.length == Length::Deferred {
            let sentence = "The upload has no length yet. Send Upload-Length with a PATCH.";
            return Err(Problem::new(Code::CONFLICT, sentence));
        }
        let file = self.finish_upload(upload, writing).await?;
        let channel = upload.blob.channel;
        let id = self.copy_blob(upload.blob, channel).await?;
        let _ = self.release(channel, upload.blob.id).await; // otherwise it expires
        Ok(file.with_id(id))
    }
}

pub(super) fn too_long(upload: &Upload) -> Problem {
    let sentence = format!(
        "A file has at most {} bytes in this upload: the limit for files, or half of the free quota.",
        upload.size
    );
    Problem::new(Code::BODY_TOO_LARGE, sentence)
}

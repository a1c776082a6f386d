//! Copies of the files of a message, for forwarding. A copy is a separate blob, so it outlives the original.

use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use throng_media::Variant;
use throng_wire::frame::Blob;
use throng_wire::{BlobId, ChannelId, attributes};
use utoipa::ToSchema;

use super::File;
use super::places::Writing;
use super::uploads::Wishes;
use crate::app::caller::Caller;
use crate::app::counters::FileEvent;
use crate::app::extract::{Json, Path, id};
use crate::app::finish;
use crate::problem::Problem;

/// A message whose files you want to forward.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Original {
    /// Id of its channel.
    #[schema(format = "id", example = "00112233445566778899aabbccddeeff")]
    channel: String,
    /// Its number.
    seq: u64,
}

/// Unsent files, in the order of the original.
#[derive(Serialize, ToSchema)]
pub(crate) struct Copies {
    files: Vec<File>,
}

/// Copy the files of a message
///
/// The copies count as your uploads. Put them into `files` of a new message.
#[utoipa::path(post, path = "/v1/channels/{channel}/files/copies", tag = "files", responses(
    (status = 201, description = "The copies are stored.", body = Copies),
    (status = 403, description = "You may not send here.", body = Problem),
    (status = 404, description = "You are not a member, or cannot read such a message with files.", body = Problem),
    (status = 422, description = "You have 100 unsent files.", body = Problem),
), request_body = Original)]
pub(crate) async fn copy_files(
    caller: Caller,
    Path(to): Path<String>,
    Json(original): Json<Original>,
) -> Result<(StatusCode, Json<Copies>), Problem> {
    let to = id(&to)?;
    let from = id(&original.channel)?;
    let writing = Writing::begin(&caller).await?;
    let originals = caller.files_of(from, original.seq).await?;
    finish(async move {
        let mut copies = Vec::new();
        let _writing = writing;
        if let Err(problem) = caller.copy_files(originals, (from, to), &mut copies).await {
            for copy in copies {
                let _ = caller.release(to, copy.id).await; // otherwise it expires
            }
            return Err(problem);
        }
        Ok((StatusCode::CREATED, Json(Copies { files: copies.into_iter().map(File::from).collect() })))
    })
    .await
}

impl Caller {
    /// Adds each copy to `copies` as soon as it is made.
    async fn copy_files(
        &self,
        originals: Vec<attributes::File>,
        (from, to): (ChannelId, ChannelId),
        copies: &mut Vec<attributes::File>,
    ) -> Result<(), Problem> {
        for file in originals {
            let id =
                self.copy_blob(Blob { tenant: self.bearer.tenant, channel: from, id: file.id }, to).await?;
            copies.push(attributes::File { id, ..file });
            self.app.counters.count_file(FileEvent::Stored, &id);
        }
        Ok(())
    }

    /// Makes a pending blob with the bytes of a finished one.
    pub(super) async fn copy_blob(&self, original: Blob, to: ChannelId) -> Result<BlobId, Problem> {
        let media = &self.app.files()?.media;
        let failed = |error| self.app.problem_of(error);
        let size = media.open(original, Variant::Original).await.map_err(failed)?.size;
        let copy = self.begin_upload(to, size, Wishes::default()).await?.blob;
        if let Err(error) = media.copy(original, copy).await {
            let _ = self.release(to, copy.id).await; // otherwise it expires
            return Err(failed(error));
        }
        Ok(copy.id)
    }
}

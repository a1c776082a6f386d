//! Uploads in one request, and the steps that they share with resumable ones.

use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody};
use axum::http::{HeaderMap, StatusCode, header};
use futures_util::{Stream, StreamExt, TryStreamExt, stream};
use serde::Deserialize;
use throng_media::limits::WHOLE_BYTES_MAX;
use throng_media::{Error, Length, Upload, file_name, is_picture};
use throng_wire::frame::{AddBlob, CheckBlob, ReleaseBlob};
use throng_wire::{BlobId, ChannelId, Code, attributes};
use tokio::time::{Instant, timeout_at};
use tracing::Instrument;

use super::places::{Writing, busy};
use super::{File, now_s};
use crate::app::caller::Caller;
use crate::app::counters::FileEvent;
use crate::app::extract::{Binary, Json, Path, Query, id};
use crate::app::finish;
use crate::limits::{
    SMALL_FILE_BYTES_MAX, UPLOAD_BODY_TIME_MAX, UPLOAD_BYTES_PER_S_MIN, UPLOAD_LIFE, UPLOAD_LOGIN_EVERY,
    UPLOAD_SILENCE_MAX, UPLOAD_TURN,
};
use crate::problem::Problem;

#[derive(Default, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Wishes {
    /// Its name. Folders are removed, and it is cut to 128 bytes.
    pub(super) name: Option<String>,
    /// Keep every byte of a picture, and make no thumbnail.
    #[serde(default)]
    pub(super) as_file: bool,
}

/// Upload a file
///
/// The body is the file, or a form with the file as its only field, up to 32 MiB. Larger ones need a resumable upload. A
/// picture loses its position, and a sound JPEG, PNG, GIF or WebP gets a thumbnail. Put the answer into
/// `files` of a message within a day.
#[utoipa::path(post, path = "/v1/channels/{channel}/files", tag = "files", responses(
    (status = 201, description = "The file is stored.", body = File),
    (status = 403, description = "You may not send here.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 413, description = "The file is too large.", body = Problem),
    (status = 422, description = "The file is a picture whose position cannot be removed, or you have 100 unsent files.", body = Problem),
), params(Wishes), request_body(content((Binary = "application/octet-stream")), description = "The bytes of the file."))]
pub(crate) async fn upload_file(
    caller: Caller,
    Path(channel): Path<String>,
    Query(mut wishes): Query<Wishes>,
    headers: HeaderMap,
    body: Body,
) -> Result<(StatusCode, Json<File>), Problem> {
    let channel = id(&channel)?;
    let kind = headers.get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok()).unwrap_or_default();
    let is_form = kind.to_ascii_lowercase().starts_with("multipart/");
    check_plain(&headers)?;
    if body.size_hint().lower() > SMALL_FILE_BYTES_MAX {
        return Err(too_large());
    }
    let writing = Writing::begin(&caller).await?;
    finish(async move {
        let buffered;
        let (size, body) = match body.size_hint().exact().filter(|_| !is_form) {
            Some(size) => (size, body),
            None => {
                buffered = caller.buffer(body, is_form).await?;
                wishes.name = wishes.name.or_else(|| buffered.name.clone());
                (buffered.bytes.len() as u64, buffered.bytes.clone().into())
            }
        };
        let upload = caller.begin_upload(channel, size, wishes).await?;
        let stored = caller.store_upload(&upload, body, &writing).await;
        if stored.is_err() {
            let _ = caller.release(channel, upload.blob.id).await; // otherwise it expires
        }
        Ok((StatusCode::CREATED, Json(stored?)))
    })
    .await
}

/// Refuses a body that would be stored as the file, although it is a piece of it, or compressed.
pub(super) fn check_plain(headers: &HeaderMap) -> Result<(), Problem> {
    let differs = |name, plain: &str| {
        headers.get_all(name).iter().any(|value| !value.as_bytes().eq_ignore_ascii_case(plain.as_bytes()))
    };
    let is_encoded =
        differs(header::CONTENT_ENCODING, "identity") || differs(header::TRANSFER_ENCODING, "chunked");
    if is_encoded || headers.contains_key(header::CONTENT_RANGE) {
        let sentence =
            "Send the bytes uncompressed, and without Content-Range. For pieces, use Upload-Offset of tus.";
        return Err(Problem::new(Code::PROTOCOL, sentence));
    }
    Ok(())
}

/// Give up an unsent file
///
/// To remove a file that was sent, delete its message.
#[utoipa::path(delete, path = "/v1/channels/{channel}/files/{file}", tag = "files", responses(
    (status = 204, description = "You have no such unsent file (any more)."),
))]
pub(crate) async fn give_up_file(
    caller: Caller,
    Path((channel, file)): Path<(String, String)>,
) -> Result<StatusCode, Problem> {
    caller.release(id(&channel)?, id(&file)?).await.map(|()| StatusCode::NO_CONTENT)
}

impl Caller {
    pub(super) async fn begin_upload(
        &self,
        channel: ChannelId,
        size: u64,
        wishes: Wishes,
    ) -> Result<Upload, Problem> {
        self.begin_blob(channel, size, Length::Declared, wishes).await
    }

    /// Registers a new blob. That precedes its first byte, so that no crash leaves bytes of which no shard knows.
    pub(super) async fn begin_blob(
        &self,
        channel: ChannelId,
        size: u64,
        length: Length,
        wishes: Wishes,
    ) -> Result<Upload, Problem> {
        let files = self.app.files()?;
        let most = files.options.file_bytes_max;
        // A limit of zero turns uploads off.
        if size.max(1) > most {
            let sentence = format!("A file has at most {most} bytes. Send a smaller one.");
            return Err(Problem::new(Code::BODY_TOO_LARGE, sentence));
        }
        // Each write checks the disk again, which is all that can be done for a stream.
        let expected = if length == Length::Declared { size } else { 0 };
        files.media.check_space(expected).await.map_err(|error| self.app.problem_of(error))?;
        let upload = files.signer.begin(self.bearer.tenant, channel, size, now_s() + UPLOAD_LIFE.as_secs());
        let mut upload = upload.map_err(|error| Problem::internal(&error))?;
        upload.length = length;
        upload.name = wishes.name.as_deref().and_then(file_name);
        upload.as_file = wishes.as_file;
        self.check_quotas(upload.blob.id.kilobytes()).await?;
        self.ask(AddBlob { channel, blob: upload.blob.id }).await?;
        let begun = async {
            // Uploads that begin at the same time have all passed the first check, which spares the budget of a refused one.
            self.check_quotas(0).await?;
            files.media.begin(upload.blob).await.map_err(|error| self.app.problem_of(error))
        };
        if let Err(problem) = begun.await {
            let _ = self.release(channel, upload.blob.id).await; // otherwise it expires
            return Err(problem);
        }
        Ok(upload)
    }

    /// Stores and finishes an upload whose bytes are all in one body.
    pub(super) async fn store_upload(
        &self,
        upload: &Upload,
        body: Body,
        writing: &Writing,
    ) -> Result<File, Problem> {
        if upload.size > WHOLE_BYTES_MAX {
            let is_whole = self.append(upload, 0, body).await? == upload.size;
            return if is_whole { self.finish_upload(upload, writing).await } else { Err(too_slow()) };
        }
        // The size is the length of the body, so there are no more bytes than that.
        let bytes = self.read(body).map_ok(Vec::from).try_concat().await;
        let bytes = bytes.map_err(|error| self.app.problem_of(error))?;
        if bytes.len() as u64 != upload.size {
            return Err(too_slow());
        }
        self.finish_with(upload, writing, self.app.files()?.media.store_whole(upload, bytes.into())).await
    }

    /// Stores what arrives of a body, and returns the new offset.
    pub(super) async fn append(&self, upload: &Upload, offset: u64, body: Body) -> Result<u64, Problem> {
        let appended = self.app.files()?.media.append(upload, offset, self.read(body)).await;
        appended.map_err(|error| match error {
            Error::TooLong if upload.length == Length::Deferred => super::streams::too_long(upload),
            error => self.app.problem_of(error),
        })
    }

    /// Returns a body up to where it is cut off, is too slow, or has had its turn. It fails if the login ends, because a thief could otherwise hold
    /// back a body until then.
    pub(super) fn read(&self, body: Body) -> impl Stream<Item = Result<Bytes, Error>> {
        let began = Instant::now();
        let body = body.into_data_stream();
        stream::try_unfold((body, 0, began), move |(mut body, bytes, mut checked)| async move {
            let earned = UPLOAD_SILENCE_MAX + Duration::from_secs(bytes / UPLOAD_BYTES_PER_S_MIN);
            let end = (began + earned.min(UPLOAD_BODY_TIME_MAX)).min(Instant::now() + UPLOAD_SILENCE_MAX);
            let chunk = loop {
                let now = Instant::now();
                if now >= end || (now >= began + UPLOAD_TURN && self.do_others_wait()) {
                    break None;
                }
                if let Ok(chunk) = timeout_at(end.min(now + UPLOAD_TURN), body.next()).await {
                    break chunk.and_then(Result::ok);
                }
            };
            if chunk.is_none() || checked.elapsed() >= UPLOAD_LOGIN_EVERY {
                if self
                    .app
                    .check_login(self.bearer)
                    .await
                    .is_err_and(|problem| problem.is(Code::TOKEN_INVALID))
                {
                    return Err(Error::LoggedOut);
                }
                checked = Instant::now();
            }
            let bytes = bytes + chunk.as_ref().map_or(0, |chunk| chunk.len() as u64);
            Ok(chunk.map(|chunk| (chunk, (body, bytes, checked))))
        })
    }

    fn do_others_wait(&self) -> bool {
        self.app.files.as_ref().is_some_and(|files| files.waiting.receiver_count() > 0)
    }

    pub(super) async fn finish_upload(&self, upload: &Upload, writing: &Writing) -> Result<File, Problem> {
        self.finish_with(upload, writing, self.app.files()?.media.finish(upload)).await
    }

    async fn finish_with(
        &self,
        upload: &Upload,
        writing: &Writing,
        make_blob: impl Future<Output = Result<attributes::File, Error>>,
    ) -> Result<File, Problem> {
        let _turn = writing.entrant.turn().await;
        let span = tracing::info_span!("upload", tenant = self.bearer.tenant.0, user = %self.bearer.user);
        let began = Instant::now();
        let finished = make_blob.instrument(span).await;
        let media_type = finished.as_ref().ok().and_then(|file| file.media_type.as_deref());
        let is_converted = !upload.as_file && media_type.is_some_and(is_picture);
        if is_converted || matches!(finished, Err(Error::BadPhoto(_))) {
            self.app.allowances.charge_photo_time(self.bearer, began.elapsed());
        }
        if matches!(finished, Err(Error::BadPhoto(_))) {
            // Otherwise, it could be decoded again and again without charge.
            let _ = self.release(upload.blob.channel, upload.blob.id).await;
        }
        let file = finished.map_err(|error| self.app.problem_of(error))?;
        self.app.counters.count_file(FileEvent::Stored, &upload.blob.id);
        Ok(File::uploaded(file, is_converted))
    }

    /// Checks that an upload is the caller's, and was neither sent nor given up.
    pub(super) async fn check_pending(&self, upload: &Upload) -> Result<(), Problem> {
        match self.ask(CheckBlob { channel: upload.blob.channel, blob: upload.blob.id }).await {
            Err(problem) if problem.is(Code::NOT_FOUND) => Err(no_upload()),
            checked => checked.map(drop),
        }
    }

    pub(crate) async fn release(&self, channel: ChannelId, blob: BlobId) -> Result<(), Problem> {
        self.ask(ReleaseBlob { channel, blob }).await.map(drop)
    }
}

pub(super) fn too_large() -> Problem {
    Problem::new(Code::BODY_TOO_LARGE, "A file above 32 MiB needs a resumable upload.")
}

pub(super) fn too_slow() -> Problem {
    busy("The file came too slowly, or ended before its length. Try again, or use a resumable upload.")
}

pub(super) fn no_upload() -> Problem {
    Problem::new(Code::NOT_FOUND, "You have no such upload, or it has ended.")
}

//! Resumable uploads: tus 1.0.0 with the extensions creation, creation-defer-length, expiration and termination.

use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use axum::body::Body;
use axum::extract::Request;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use axum::middleware::{Next, from_fn};
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use throng_media::{Length, Upload};
use throng_wire::Code;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::places::Writing;
use super::uploads::{Wishes, no_upload};
use super::{File, now_s};
use crate::app::caller::Caller;
use crate::app::extract::{Binary, Json, Path, id};
use crate::app::{App, finish};
use crate::problem::Problem;

const RESUMABLE: HeaderName = HeaderName::from_static("tus-resumable");
const LENGTH: HeaderName = HeaderName::from_static("upload-length");
const DEFER_LENGTH: HeaderName = HeaderName::from_static("upload-defer-length");
const OFFSET: HeaderName = HeaderName::from_static("upload-offset");
const METADATA: HeaderName = HeaderName::from_static("upload-metadata");
const EXPIRES: HeaderName = HeaderName::from_static("upload-expires");

/// The fields that pages of other origins send and read.
pub(crate) const HEADERS: [HeaderName; 6] = [RESUMABLE, LENGTH, DEFER_LENGTH, OFFSET, METADATA, EXPIRES];

const VERSION: &str = "1.0.0";

/// The header of every request but OPTIONS.
#[derive(utoipa::IntoParams)]
#[into_params(parameter_in = Header, names("Tus-Resumable"))]
#[expect(dead_code, reason = "it describes what `check_version` reads")]
struct Version(
    /// Always `1.0.0`.
    #[param(pattern = r"^1\.0\.0$", example = "1.0.0")]
    String,
);

pub(crate) fn routes() -> OpenApiRouter<Arc<App>> {
    OpenApiRouter::new()
        .routes(routes!(create_upload, show_upload_options))
        .routes(routes!(show_upload, append_to_upload, cancel_upload))
        .layer(from_fn(check_version))
        .routes(routes!(finish_upload))
}

/// Java's HttpURLConnection cannot send PATCH, so tus lets a POST stand for it. This must happen before a route is chosen.
pub(crate) fn override_method<B>(request: &mut axum::http::Request<B>) {
    if request.method() == Method::POST
        && request.uri().path().starts_with("/v1/uploads/")
        && let Some(named) = request.headers().get("x-http-method-override")
        && let Some(method) =
            [Method::PATCH, Method::DELETE].into_iter().find(|method| named == method.as_str())
    {
        *request.method_mut() = method;
    }
}

async fn check_version(request: Request, next: Next) -> Response {
    let is_known = request.headers().get(RESUMABLE).is_some_and(|version| version == VERSION);
    let mut response = match is_known || request.method() == Method::OPTIONS {
        true => next.run(request).await,
        false => {
            let problem = Problem::new(Code::PROTOCOL, "Send Tus-Resumable: 1.0.0.");
            problem.with_status(StatusCode::PRECONDITION_FAILED).into_response()
        }
    };
    for name in [RESUMABLE, HeaderName::from_static("tus-version")] {
        response.headers_mut().insert(name, HeaderValue::from_static(VERSION));
    }
    response
}

/// List the extensions of tus
#[utoipa::path(options, path = "/v1/channels/{channel}/uploads", tag = "files", responses(
    (status = 204, description = "The headers have the answer.", headers(("Tus-Extension" = String), ("Tus-Version" = String))),
), security(()))]
async fn show_upload_options() -> impl IntoResponse {
    (StatusCode::NO_CONTENT, [("tus-extension", "creation,creation-defer-length,expiration,termination")])
}

/// Begin a resumable upload
///
/// This is tus 1.0.0, for which most languages have a client. `Location` is relative, and ends with the upload's name.
#[utoipa::path(post, path = "/v1/channels/{channel}/uploads", tag = "files", responses(
    (status = 201, description = "The upload awaits its bytes.", headers(("Location" = String), ("Upload-Expires" = String))),
    (status = 403, description = "You may not send here.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 413, description = "The file is too large.", body = Problem),
), params(
    Version,
    ("Upload-Length" = Option<u64>, Header, description = "The size of the file in bytes."),
    ("Upload-Defer-Length" = Option<u8>, Header, minimum = 1, maximum = 1,
     description = "1 in place of `Upload-Length`, if a later PATCH has the size."),
    ("Upload-Metadata" = Option<String>, Header, format = "upload-metadata",
     description = "`filename` and its value in base64, and `as_file`, with a comma between them."),
))]
async fn create_upload(
    caller: Caller,
    Path(channel): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let channel = id(&channel)?;
    let wishes = wishes(&headers)?;
    let upload = match (optional_number(&headers, LENGTH)?, optional_number(&headers, DEFER_LENGTH)?) {
        (Some(size), None | Some(1)) => caller.begin_upload(channel, size, wishes).await?,
        (None, Some(1)) => caller.begin_stream(channel, wishes).await?,
        _ => return Err(Problem::new(Code::PROTOCOL, "Send Upload-Length, or Upload-Defer-Length: 1.")),
    };
    // A relative location is right behind any proxy.
    let location = format!("../../uploads/{}", caller.app.files()?.signer.sign_upload(&upload));
    Ok((StatusCode::CREATED, [(header::LOCATION, location)], progress(&upload, 0)).into_response())
}

/// Ask how far an upload is
#[utoipa::path(head, path = "/v1/uploads/{upload}", tag = "files", responses(
    (status = 200, description = "The headers have the answer.", headers(("Upload-Offset" = u64), ("Upload-Length" = u64), ("Upload-Defer-Length" = u8))),
    (status = 404, description = "You have no such upload, or it has ended."),
), params(Version))]
async fn show_upload(caller: Caller, Path(upload): Path<String>) -> Result<Response, Problem> {
    let upload = caller.find_upload(&upload).await?;
    let offset =
        caller.app.files()?.media.offset(&upload).await.map_err(|error| caller.app.problem_of(error))?;
    Ok(progress(&upload, offset).into_response())
}

/// Send bytes of an upload
#[utoipa::path(patch, path = "/v1/uploads/{upload}", tag = "files", responses(
    (status = 204, description = "The bytes up to `Upload-Offset` are stored.", headers(("Upload-Offset" = u64))),
    (status = 404, description = "You have no such upload, or it has ended.", body = Problem),
    (status = 409, description = "The upload is at another offset.", body = Problem),
), params(
    Version,
    ("Upload-Offset" = u64, Header, description = "The number of bytes that are stored already."),
    ("Upload-Length" = Option<u64>, Header, description = "The size of a file whose length was deferred."),
), request_body(content((Binary = "application/offset+octet-stream"))))]
async fn append_to_upload(
    caller: Caller,
    Path(upload): Path<String>,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    if headers.get(header::CONTENT_TYPE).is_none_or(|kind| kind != "application/offset+octet-stream") {
        let problem = Problem::new(Code::UNSUPPORTED, "Send Content-Type: application/offset+octet-stream.");
        return Err(problem.with_status(StatusCode::UNSUPPORTED_MEDIA_TYPE));
    }
    super::uploads::check_plain(&headers)?;
    let offset = number(&headers, OFFSET)?;
    let length = optional_number(&headers, LENGTH)?;
    let mut upload = caller.find_upload(&upload).await?;
    let writing = Writing::begin(&caller).await?;
    finish(async move {
        if let Some(size) = length {
            caller.supply_length(&mut upload, size).await?;
        }
        let offset = caller.append(&upload, offset, body).await?;
        let _writing = writing;
        Ok((StatusCode::NO_CONTENT, progress(&upload, offset)).into_response())
    })
    .await
}

/// Give up an upload
#[utoipa::path(delete, path = "/v1/uploads/{upload}", tag = "files", responses(
    (status = 204, description = "Its bytes will be deleted."),
    (status = 404, description = "You have no such upload, or it has ended.", body = Problem),
), params(Version))]
async fn cancel_upload(caller: Caller, Path(upload): Path<String>) -> Result<StatusCode, Problem> {
    let blob = caller.find_upload(&upload).await?.blob;
    caller.release(blob.channel, blob.id).await.map(|()| StatusCode::NO_CONTENT)
}

/// Finish an upload
///
/// tus has no place for an answer, so this is a separate request. Put its answer into `files` of a message.
#[utoipa::path(post, path = "/v1/uploads/{upload}/file", tag = "files", responses(
    (status = 200, description = "The file is stored.", body = File),
    (status = 404, description = "You have no such upload, or it has ended.", body = Problem),
))]
async fn finish_upload(caller: Caller, Path(upload): Path<String>) -> Result<Json<File>, Problem> {
    let upload = caller.find_upload(&upload).await?;
    let writing = Writing::begin(&caller).await?;
    finish(async move {
        match upload.length {
            Length::Declared => caller.finish_upload(&upload, &writing).await.map(Json),
            Length::Deferred | Length::Supplied => caller.finish_stream(&upload, &writing).await.map(Json),
        }
    })
    .await
}

impl Caller {
    async fn find_upload(&self, signed: &str) -> Result<Upload, Problem> {
        let files = self.app.files()?;
        let mut upload = files.signer.verify_upload(signed, now_s()).ok_or_else(no_upload)?;
        self.check_pending(&upload).await?;
        files.media.load_length(&mut upload).await.map_err(|error| self.app.problem_of(error))?;
        Ok(upload)
    }
}

fn progress(upload: &Upload, offset: u64) -> [(HeaderName, String); 4] {
    let expires = httpdate::fmt_http_date(UNIX_EPOCH + Duration::from_secs(upload.expires_s));
    let offset = offset.to_string();
    let length = match upload.length {
        Length::Deferred => (DEFER_LENGTH, "1".into()),
        Length::Declared | Length::Supplied => (LENGTH, upload.size.to_string()),
    };
    [(OFFSET, offset), length, (EXPIRES, expires), (header::CACHE_CONTROL, "no-store".into())]
}

fn number(headers: &HeaderMap, name: HeaderName) -> Result<u64, Problem> {
    let number = headers.get(&name).and_then(|value| value.to_str().ok()?.parse().ok());
    number.ok_or_else(|| Problem::new(Code::PROTOCOL, format!("Send a number of bytes in {name}.")))
}

fn optional_number(headers: &HeaderMap, name: HeaderName) -> Result<Option<u64>, Problem> {
    headers.contains_key(&name).then(|| number(headers, name)).transpose()
}

/// Reads the keys `filename` and `as_file`, and ignores others.
fn wishes(headers: &HeaderMap) -> Result<Wishes, Problem> {
    let mut wishes = Wishes::default();
    let metadata = headers.get(METADATA).and_then(|value| value.to_str().ok()).unwrap_or_default();
    for pair in metadata.split(',').map(str::trim) {
        let (key, value) = pair.split_once(' ').unwrap_or((pair, ""));
        let refusal = |_| Problem::new(Code::PROTOCOL, "The values of Upload-Metadata must be base64.");
        let value = STANDARD.decode(value).map_err(refusal)?;
        match key {
            "filename" => wishes.name = Some(String::from_utf8_lossy(&value).into_owned()),
            "as_file" => wishes.as_file = !matches!(&value.to_ascii_lowercase()[..], b"false" | b"0"),
            _ => {}
        }
    }
    Ok(wishes)
}

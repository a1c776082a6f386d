//! Resumable uploads: tus 1.0.0 with the extensions creation, expiration and termination.

use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use axum::middleware::{Next, from_fn};
use axum::response::{IntoResponse, Response};
use axum::routing::{head, post};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use throng_media::Upload;
use throng_wire::Code;

use super::places::Writing;
use super::uploads::{Wishes, no_upload};
use super::{File, now_s};
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, id};
use crate::app::{App, finish};
use crate::problem::Problem;

const RESUMABLE: HeaderName = HeaderName::from_static("tus-resumable");
const LENGTH: HeaderName = HeaderName::from_static("upload-length");
const OFFSET: HeaderName = HeaderName::from_static("upload-offset");
const METADATA: HeaderName = HeaderName::from_static("upload-metadata");
const EXPIRES: HeaderName = HeaderName::from_static("upload-expires");

/// The fields that pages of other origins send and read.
pub(crate) const HEADERS: [HeaderName; 5] = [RESUMABLE, LENGTH, OFFSET, METADATA, EXPIRES];

const VERSION: &str = "1.0.0";

pub(crate) fn routes() -> Router<Arc<App>> {
    let extensions = [("tus-extension", "creation,expiration,termination")];
    let options = move || async move { (StatusCode::NO_CONTENT, extensions) };
    Router::new()
        .route("/v1/channels/{channel}/uploads", post(create).options(options))
        .route("/v1/uploads/{upload}", head(offset).patch(append).delete(terminate))
        .layer(from_fn(check_version))
        .route("/v1/uploads/{upload}/file", post(file))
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

async fn create(
    caller: Caller,
    Path(channel): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let upload = caller.begin_upload(id(&channel)?, number(&headers, LENGTH)?, wishes(&headers)?).await?;
    // A relative location is right behind any proxy.
    let location = format!("../../uploads/{}", caller.app.files()?.signer.sign_upload(&upload));
    Ok((StatusCode::CREATED, [(header::LOCATION, location)], progress(&upload, 0)).into_response())
}

async fn offset(caller: Caller, Path(upload): Path<String>) -> Result<Response, Problem> {
    let upload = caller.find_upload(&upload).await?;
    let offset =
        caller.app.files()?.media.offset(&upload).await.map_err(|error| caller.app.problem_of(error))?;
    Ok(progress(&upload, offset).into_response())
}

async fn append(
    caller: Caller,
    Path(upload): Path<String>,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    if headers.get(header::CONTENT_TYPE).is_none_or(|kind| kind != "application/offset+octet-stream") {
        let problem = Problem::new(Code::UNSUPPORTED, "Send Content-Type: application/offset+octet-stream.");
        return Err(problem.with_status(StatusCode::UNSUPPORTED_MEDIA_TYPE));
    }
    let offset = number(&headers, OFFSET)?;
    let upload = caller.find_upload(&upload).await?;
    let writing = Writing::begin(&caller).await?;
    finish(async move {
        let offset = caller.append(&upload, offset, body).await?;
        let _writing = writing;
        Ok((StatusCode::NO_CONTENT, progress(&upload, offset)).into_response())
    })
    .await
}

async fn terminate(caller: Caller, Path(upload): Path<String>) -> Result<StatusCode, Problem> {
    let blob = caller.find_upload(&upload).await?.blob;
    caller.release(blob.channel, blob.id).await.map(|()| StatusCode::NO_CONTENT)
}

/// Finishes an upload. tus has no place for an answer, so this is a separate request.
async fn file(caller: Caller, Path(upload): Path<String>) -> Result<Json<File>, Problem> {
    let upload = caller.find_upload(&upload).await?;
    let writing = Writing::begin(&caller).await?;
    finish(async move { caller.finish_upload(&upload, &writing).await.map(Json) }).await
}

impl Caller {
    async fn find_upload(&self, signed: &str) -> Result<Upload, Problem> {
        let upload = self.app.files()?.signer.verify_upload(signed, now_s()).ok_or_else(no_upload)?;
        self.check_pending(&upload).await.map(|()| upload)
    }
}

fn progress(upload: &Upload, offset: u64) -> [(HeaderName, String); 4] {
    let expires = httpdate::fmt_http_date(UNIX_EPOCH + Duration::from_secs(upload.expires_s));
    let offset = offset.to_string();
    let length = upload.size.to_string();
    [(OFFSET, offset), (LENGTH, length), (EXPIRES, expires), (header::CACHE_CONTROL, "no-store".into())]
}

fn number(headers: &HeaderMap, name: HeaderName) -> Result<u64, Problem> {
    let number = headers.get(&name).and_then(|value| value.to_str().ok()?.parse().ok());
    number.ok_or_else(|| Problem::new(Code::PROTOCOL, format!("Send a number of bytes in {name}.")))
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
            "as_file" => wishes.as_file = value != b"false",
            _ => {}
        }
    }
    Ok(wishes)
}

//! Signed URLs for those who may read a message, and the downloads behind them.

use std::ops::Range;
use std::sync::Arc;

use axum::extract::State;
use axum::http::{HeaderMap, HeaderName, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use http_range_header::parse_range_header;
use serde::Serialize;
use throng_api_core::Bearer;
use throng_media::{Error, Grant, Variant, disposition, file_name, served_type};
use throng_wire::attributes::File;
use throng_wire::frame::Blob;
use throng_wire::{ChannelId, Code, Seq};
use utoipa::ToSchema;

use super::now_s;
use crate::app::App;
use crate::app::allowances::Downloader;
use crate::app::caller::Caller;
use crate::app::extract::{Binary, Json, Path, id};
use crate::limits::DOWNLOAD_URL_LIFE;
use crate::problem::Problem;

pub(crate) const PATH: &str = "/v1/blobs/{grant}";

/// A file that is opened as a page runs no script and has no origin. Pages of other origins may embed it. Browsers keep no
/// copy, which would outlast the message and the login.
const HEADERS: [(HeaderName, &str); 4] = [
    (
        header::CONTENT_SECURITY_POLICY,
        "sandbox; default-src 'none'; img-src 'self'; media-src 'self'; base-uri 'none'",
    ),
    (HeaderName::from_static("cross-origin-resource-policy"), "cross-origin"),
    (header::ACCEPT_RANGES, "bytes"),
    (header::CACHE_CONTROL, "no-store"),
];

/// Where the files of a message can be downloaded.
#[derive(Serialize, ToSchema)]
pub(crate) struct FileLinks {
    /// When the URLs cease to work, Unix milliseconds.
    expires: u64,
    /// In the order of the message.
    files: Vec<FileLink>,
}

/// URLs that need no token. Append those that begin with a slash to the base URL of the server.
#[derive(Serialize, ToSchema)]
pub(crate) struct FileLink {
    id: String,
    url: String,
    /// Only for photos.
    #[serde(skip_serializing_if = "Option::is_none")]
    thumbnail_url: Option<String>,
}

/// Get the URLs of a message's files
///
/// They last for five minutes, and support ranges.
#[utoipa::path(get, path = "/v1/channels/{channel}/messages/{seq}/files", tag = "files", responses(
    (status = 200, description = "The URLs.", body = FileLinks),
    (status = 404, description = "You cannot read such a message, or it has no files.", body = Problem),
))]
pub(crate) async fn list_file_links(
    caller: Caller,
    Path((channel, seq)): Path<(String, u64)>,
) -> Result<Json<FileLinks>, Problem> {
    links_via(&caller, id(&channel)?, seq, Via::Any).await
}

/// Who serves a download.
#[derive(Clone, Copy)]
pub(crate) enum Via {
    Any,
    /// Not the bucket, whose URLs show the channel. The caller does not pay, because a moderator gets the URL.
    Node,
}

pub(crate) async fn links_via(
    caller: &Caller,
    channel: ChannelId,
    seq: u64,
    via: Via,
) -> Result<Json<FileLinks>, Problem> {
    let media = &caller.app.files()?.media;
    let expires_s = now_s() + DOWNLOAD_URL_LIFE.as_secs();
    let Bearer { user, device, is_service, .. } = caller.bearer;
    let payer = (!is_service && matches!(via, Via::Any)).then_some((user, device));
    let mut files = Vec::new();
    for file in caller.files_of(channel, seq).await? {
        let blob = Blob { tenant: caller.bearer.tenant, channel, id: file.id };
        media.note_named(blob);
        let thumbnail = Grant {
            blob,
            variant: Variant::Thumbnail,
            seq: Seq(seq),
            name: None,
            media_type: None,
            payer,
            expires_s,
        };
        let name = file.name.as_deref().and_then(file_name);
        let media_type = Some(served_type(file.media_type.as_deref()).into());
        let url = caller
            .app
            .url_of(&Grant { variant: Variant::Original, name, media_type, ..thumbnail }, via)
            .await?;
        let thumbnail_url = match file.placeholder {
            Some(_) => Some(caller.app.url_of(&thumbnail, via).await?),
            None => None,
        };
        files.push(FileLink { id: file.id.to_string(), url, thumbnail_url });
    }
    Ok(Json(FileLinks { expires: expires_s * 1_000, files }))
}

impl App {
    async fn url_of(&self, grant: &Grant, via: Via) -> Result<String, Problem> {
        let files = self.files()?;
        let direct = match via {
            Via::Any if !self.shares_host_with(files.media.public_url()) => files
                .media
                .direct_url(grant, DOWNLOAD_URL_LIFE)
                .await
                .map_err(|error| self.problem_of(error))?,
            Via::Any | Via::Node => None,
        };
        Ok(direct.unwrap_or_else(|| PATH.replace("{grant}", &files.signer.sign_grant(grant))))
    }

    /// A bucket serves files without [`HEADERS`], so it must not do that under the host name of the chat app.
    fn shares_host_with(&self, bucket: Option<&str>) -> bool {
        let host = |url: &str| Some(url.parse::<Uri>().ok()?.host()?.to_ascii_lowercase());
        self.url.as_deref().and_then(host).is_some_and(|own| bucket.and_then(host) == Some(own))
    }
}

impl Caller {
    /// Returns the files of a message that the caller can read.
    pub(super) async fn files_of(&self, channel: ChannelId, seq: u64) -> Result<Vec<File>, Problem> {
        let page = self.fetch(channel, Seq(seq.saturating_sub(1)), 1).await?.ok();
        let message = page.and_then(|page| page.events.into_iter().find(|event| event.seq.0 == seq));
        let files =
            message.map(|message| message.attributes.as_ref().files()).filter(|files| !files.is_empty());
        files.ok_or_else(|| {
            Problem::new(Code::NO_TARGET, "There is no such message with files. Check its seq.")
        })
    }
}

/// Download a file
///
/// The URLs come from `GET /v1/channels/{channel}/messages/{seq}/files`.
#[utoipa::path(get, path = "/v1/blobs/{grant}", tag = "files", responses(
    (status = 200, description = "The file, with its own type.", content((Binary = "application/octet-stream"), (Binary = "*/*"))),
    (status = 206, description = "The range.", content((Binary = "application/octet-stream"), (Binary = "*/*"))),
    (status = 403, description = "The URL has expired.", body = Problem),
    (status = 404, description = "Its message was deleted.", body = Problem),
    (status = 416, description = "The range is not within the file.", body = Problem),
), params(
    ("Range" = Option<String>, Header, description = "One range of bytes (RFC 9110 §14.2)."),
    ("If-Range" = Option<String>, Header, description = "The `ETag` of the part that you have."),
), security(()))]
pub(crate) async fn download_file(
    State(app): State<Arc<App>>,
    Path(grant): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let files = app.files()?;
    let refusal = || Problem::new(Code::FORBIDDEN, "This URL has expired, or is not valid.");
    let grant = files.signer.verify_grant(&grant, now_s()).ok_or_else(refusal)?;
    check_message(&app, &grant).await?;
    let object = files.media.open(grant.blob, grant.variant).await.map_err(|error| app.problem_of(error))?;
    let media_type = served_type(Some(match &grant.media_type {
        Some(stated) => stated,
        None => object.sniff().await.map_err(|error| app.problem_of(error))?,
    }));
    let size = object.size;
    let tag = format!("\"{}\"", grant.blob.id);
    let (status, range) = match wanted_range(&headers, &tag, size) {
        None => (StatusCode::OK, 0..size),
        Some(range) if !range.is_empty() => (StatusCode::PARTIAL_CONTENT, range),
        Some(_) => {
            let problem = Problem::new(Code::LIMIT, "The range is not within the file.");
            let whole = [(header::CONTENT_RANGE, format!("bytes */{size}"))];
            return Ok((whole, problem.with_status(StatusCode::RANGE_NOT_SATISFIABLE)).into_response());
        }
    };
    let part = (status == StatusCode::PARTIAL_CONTENT)
        .then(|| [(header::CONTENT_RANGE, format!("bytes {}-{}/{size}", range.start, range.end - 1))]);
    let own = [
        (header::CONTENT_TYPE, media_type.to_owned()),
        (header::CONTENT_DISPOSITION, disposition(media_type, grant.name.as_deref())),
        (header::CONTENT_LENGTH, (range.end - range.start).to_string()),
        (header::ETAG, tag),
    ];
    let person =
        |(user, device)| Downloader::Person(Bearer { device, ..Bearer::of(grant.blob.tenant, user) });
    let body = app.throttled(grant.payer.map_or(Downloader::Exempt, person), object.read(range));
    Ok((status, HEADERS, own, part, body).into_response())
}

/// Checks that the message still has the file. The store keeps it until the collector comes.
async fn check_message(app: &Arc<App>, &Grant { blob, seq, .. }: &Grant) -> Result<(), Problem> {
    if seq == Seq(0) {
        return Ok(());
    }
    let reader = Caller { app: Arc::clone(app), bearer: Bearer::service(blob.tenant) };
    match reader.files_of(blob.channel, seq.0).await {
        Ok(files) if files.iter().any(|file| file.id == blob.id) => Ok(()),
        Err(problem) if !problem.is_final() => Err(problem),
        _ => Err(app.problem_of(Error::NotFound)),
    }
}

/// Returns the one range that a request asks for, which is empty if the file lacks it. For anything else, a server may send
/// the whole file (RFC 9110 §14.2).
fn wanted_range(headers: &HeaderMap, tag: &str, size: u64) -> Option<Range<u64>> {
    let is_current = headers.get(header::IF_RANGE).is_none_or(|known| known == tag);
    let ranges =
        parse_range_header(headers.get(header::RANGE).filter(|_| is_current)?.to_str().ok()?).ok()?;
    match ranges.validate(size).as_deref() {
        Ok([range]) => Some(*range.start()..size.min(range.end().saturating_add(1))),
        Ok(_) => None,
        Err(_) => Some(0..0),
    }
}

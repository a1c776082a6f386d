//! Fetches a page and its picture. Each request has the guards of outgoing webhooks, and nothing of the reader.

use std::sync::Arc;

use axum::http::{HeaderMap, HeaderValue, Response, StatusCode, header};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http_body_util::{BodyExt, Limited};
use hyper::body::Incoming;
use throng_api_core::previews::{Page, is_page, is_same_server};
use throng_outbound::Endpoint;
use tokio::time::{Instant, timeout, timeout_at};
use url::Url;

use crate::app::App;
use crate::app::caller::Caller;
use crate::app::previews::{Outcome, Preview};
use crate::limits::{
    LINK_PAGE_BYTES_MAX, LINK_PAGE_TIME_MAX, LINK_PICTURE_BYTES_MAX, LINK_REDIRECTS_MAX, LINK_TIME_MAX,
};
use crate::problem::Problem;

const PAGE_TYPES: &str = "text/html, application/xhtml+xml";
const PICTURE_TYPES: &str = "image/jpeg, image/png, image/webp, image/gif";

/// The beginning of a page.
struct Document {
    /// Where the redirects have ended.
    url: Url,
    content_type: String,
    bytes: Vec<u8>,
}

pub(super) async fn preview(caller: Caller, url: Url) -> Outcome {
    let app = &caller.app;
    let deadline = Instant::now() + LINK_TIME_MAX;
    let document = timeout(LINK_PAGE_TIME_MAX, document(app, url)).await.unwrap_or(Ok(None))?;
    let Some(Document { url, content_type, bytes }) = document else { return Ok(None) };
    let Some(page) = caller.in_turn(move || Page::read(&bytes, &content_type)).await? else {
        return Ok(None);
    };
    let thumbnail = match page.image.as_ref().and_then(|image| url.join(image).ok()) {
        Some(image) => timeout_at(deadline, thumbnail(app, image)).await.unwrap_or_default(),
        None => None,
    };
    Ok(Some(Arc::new(Preview { page, thumbnail })))
}

async fn document(app: &App, url: Url) -> Result<Option<Document>, Problem> {
    let Some((url, response)) = follow(app, url, PAGE_TYPES).await? else { return Ok(None) };
    let content_type = response.headers().get(header::CONTENT_TYPE).and_then(|it| it.to_str().ok());
    let Some(content_type) = content_type.filter(|it| is_page(it)).map(str::to_owned) else {
        return Ok(None);
    };
    let mut body = response.into_body();
    let mut bytes = Vec::new();
    while bytes.len() < LINK_PAGE_BYTES_MAX
        && let Some(Ok(frame)) = body.frame().await
    {
        bytes.extend_from_slice(&frame.into_data().unwrap_or_default());
    }
    bytes.truncate(LINK_PAGE_BYTES_MAX);
    Ok(Some(Document { url, content_type, bytes }))
}

async fn thumbnail(app: &App, url: Url) -> Option<String> {
    let media = &app.files.as_ref()?.media;
    let (_, response) = follow(app, url, PICTURE_TYPES).await.ok()??;
    let picture = Limited::new(response.into_body(), LINK_PICTURE_BYTES_MAX).collect().await.ok()?.to_bytes();
    let small = media.shrink(&picture).await?;
    Some(format!("data:{};base64,{}", small.media_type, STANDARD.encode(small.bytes)))
}

/// Follows redirects to an answer with the status 200, and returns it with its URL.
///
/// # Errors
/// RATE_LIMITED if a site has had too many requests.
async fn follow(
    app: &App,
    mut url: Url,
    accept: &'static str,
) -> Result<Option<(Url, Response<Incoming>)>, Problem> {
    for _ in 0..=LINK_REDIRECTS_MAX {
        let Some(endpoint) = endpoint(app, &mut url, accept) else { break };
        app.previews.by_site.take(url.host_str().map(|host| host.trim_end_matches('.')))?;
        let Ok(response) = endpoint.download().await else { break };
        if response.status() == StatusCode::OK {
            return Ok(Some((url, response)));
        }
        let location =
            response.headers().get(header::LOCATION).filter(|_| response.status().is_redirection());
        let Some(next) = location.and_then(|it| url.join(str::from_utf8(it.as_bytes()).ok()?).ok()) else {
            break;
        };
        url = next;
    }
    Ok(None)
}

/// Prepares a request, unless the URL shows that it is not allowed. Only TLS is, so `http:` becomes `https:`.
fn endpoint(app: &App, url: &mut Url, accept: &'static str) -> Option<Endpoint> {
    url.set_fragment(None);
    if url.scheme() == "http" && !app.integrations.is_listed(url.as_str()) {
        url.set_scheme("https").ok()?;
    }
    let fields = [
        (header::ACCEPT, accept),
        (header::ACCEPT_ENCODING, "identity"),
        (header::USER_AGENT, "Throng link preview"),
    ];
    let headers = HeaderMap::from_iter(fields.map(|(name, value)| (name, HeaderValue::from_static(value))));
    let endpoint = app.integrations.endpoint(url.as_str(), headers).ok()?;
    (!endpoint.is_forbidden() && !is_own(app, url)).then_some(endpoint)
}

/// Links to this server contain secrets, and some of them work only once.
fn is_own(app: &App, url: &Url) -> bool {
    let gateways = app.discovery.origins();
    app.url.iter().chain(gateways.iter()).any(|address| is_same_server(url, address))
}

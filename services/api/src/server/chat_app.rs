//! The files of the chat app, which are part of the binary.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};

use axum::extract::State;
use axum::http::{HeaderMap, Method, StatusCode, Uri, header};
use axum::response::{Html, IntoResponse, Response};
use throng_wire::Code;

use crate::app::compression::{is_known, tag};
use crate::problem::Problem;

/// Paths and contents. The build script lists them.
static FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/chat.rs"));

/// A validator for each file, by which browsers check their copies.
static TAGS: LazyLock<Vec<String>> =
    LazyLock::new(|| FILES.iter().map(|(_, content)| tag(content)).collect());

/// The app's page and its validator on a server where people cannot sign up. The app then opens on "Log in".
static CLOSED_PAGE: LazyLock<Option<(String, String)>> = LazyLock::new(|| {
    let (_, page) = FILES.iter().find(|(name, _)| *name == "index.html")?;
    let page =
        String::from_utf8_lossy(page).replace(r#"sign-up" content="open"#, r#"sign-up" content="closed"#);
    let tag = tag(page.as_bytes());
    Some((page, tag))
});

/// The page at `/` if the binary was built without the chat app.
const NO_APP: &str = "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><title>Throng</title>\
    <h1>Throng is running</h1><p>This binary was built without the chat app. To add it, build the app in \
    <code>clients/chat</code> with <code>npm ci &amp;&amp; npm run build</code>, then build Throng again.</p>\
    <p>The HTTP interface is described at <a href=\"/v1/docs\">/v1/docs</a>.</p></html>\n";

/// Serves a file of the chat app. This is the fallback for paths without a route. `sign_up` is whether anyone may create
/// an account.
pub(crate) async fn serve(
    State(sign_up): State<Arc<AtomicBool>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    let path = match uri.path() {
        "/" => "index.html",
        path => path.trim_start_matches('/'),
    };
    let is_read = method == Method::GET || method == Method::HEAD;
    let place = FILES.iter().position(|(name, _)| is_read && *name == path);
    match place {
        Some(place) => respond(place, sign_up.load(Ordering::Relaxed), &headers),
        None if is_read && path == "index.html" => Html(NO_APP).into_response(),
        None => Problem::new(Code::NOT_FOUND, "There is nothing at this path.").into_response(),
    }
}

fn respond(place: usize, sign_up: bool, headers: &HeaderMap) -> Response {
    let (name, content) = FILES[place];
    let (content, tag) = match CLOSED_PAGE.as_ref().filter(|_| name == "index.html" && !sign_up) {
        Some((page, tag)) => (page.as_bytes(), tag.as_str()),
        None => (content, TAGS[place].as_str()),
    };
    // The names of assets contain a hash of their content, so they never change.
    let caching =
        if name.starts_with("assets/") { "public, max-age=31536000, immutable" } else { "no-cache" };
    let kind = [(header::CONTENT_TYPE, kind_of(name)), (header::CACHE_CONTROL, caching), (header::ETAG, tag)];
    match is_known(headers, tag) {
        true => (StatusCode::NOT_MODIFIED, kind).into_response(),
        false => (kind, content).into_response(),
    }
}

fn kind_of(name: &str) -> &'static str {
    match name.rsplit_once('.').map_or("", |(_, ending)| ending) {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "json" | "map" => "application/json",
        "webmanifest" => "application/manifest+json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webp" => "image/webp",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "txt" => "text/plain; charset=utf-8",
        "wasm" => "application/wasm",
        _ => "application/octet-stream",
    }
}

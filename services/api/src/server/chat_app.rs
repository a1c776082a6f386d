//! Serves the files of the chat app.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use axum::extract::State;
use axum::http::{HeaderMap, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use throng_wire::Code;

use crate::app::compression::{is_known, tag};
use crate::app::options::StaticFiles;
use crate::problem::Problem;

/// The files, and the validators by which browsers check their copies.
pub(super) struct ChatApp {
    files: StaticFiles,
    /// One for each file.
    tags: Vec<String>,
    /// The app's page and its validator on a server where people cannot sign up. The app then opens on "Log in".
    closed_page: Option<(Bytes, String)>,
    /// Whether anyone may create an account.
    is_open: Arc<AtomicBool>,
}

impl ChatApp {
    pub(super) fn new(files: StaticFiles, is_open: Arc<AtomicBool>) -> Arc<Self> {
        let tags = files.iter().map(|(_, content)| tag(content)).collect();
        let closed_page = files.iter().find(|(name, _)| *name == "index.html").map(|(_, page)| {
            let page = String::from_utf8_lossy(page)
                .replace(r#"sign-up" content="open"#, r#"sign-up" content="closed"#);
            let tag = tag(page.as_bytes());
            (page.into(), tag)
        });
        Arc::new(Self { files, tags, closed_page, is_open })
    }
}

/// Serves a file of the chat app. This is the fallback for paths without a route.
pub(super) async fn serve(
    State(app): State<Arc<ChatApp>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    let path = match uri.path() {
        "/" => "index.html",
        path => path.trim_start_matches('/'),
    };
    let is_read = method == Method::GET || method == Method::HEAD;
    let index = app.files.iter().position(|(name, _)| is_read && *name == path);
    match index {
        Some(index) => respond(&app, index, &headers),
        None => {
            Problem::new(Code::NOT_FOUND, "There is nothing at this path. Look it up in /v1/openapi.json.")
                .into_response()
        }
    }
}

fn respond(app: &ChatApp, index: usize, headers: &HeaderMap) -> Response {
    let (name, content) = app.files[index];
    let is_open = app.is_open.load(Ordering::Relaxed);
    let (content, tag) = match app.closed_page.as_ref().filter(|_| name == "index.html" && !is_open) {
        Some((page, tag)) => (page.clone(), tag.as_str()),
        None => (Bytes::from_static(content), app.tags[index].as_str()),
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

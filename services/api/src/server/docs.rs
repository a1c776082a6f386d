//! Serves the OpenAPI document, and a page to read it and try the endpoints.

use std::sync::{Arc, LazyLock};

use axum::Router;
use axum::extract::State;
use axum::http::header::CONTENT_TYPE;
use axum::response::{Html, IntoResponse};
use axum::routing::get;
use tokio::task::spawn_blocking;

use super::document;
use crate::app::App;
use crate::app::allowances::Downloader;
use crate::app::extract::Client;
use crate::problem::Problem;

/// The OpenAPI document as JSON. It is written on the first request, because most nodes never get one.
static TEXT: LazyLock<String> = LazyLock::new(|| format!("{:#}\n", document::complete()));

/// This document
#[utoipa::path(get, path = "/v1/openapi.json", tag = "documentation", responses(
    (status = 200, description = "The OpenAPI 3.1 document of these endpoints.", body = Value),
), security(()))]
pub(crate) async fn show_document(
    State(app): State<Arc<App>>,
    Client(client): Client,
) -> Result<impl IntoResponse, Problem> {
    let text = spawn_blocking(|| TEXT.as_str()).await.map_err(|error| Problem::internal(&error))?;
    app.allowances.pay_download(Downloader::Address(client), text.len()).await;
    Ok(([(CONTENT_TYPE, "application/json")], text))
}

/// Returns the routes of the page.
pub(crate) fn pages() -> Router {
    let script = ([(CONTENT_TYPE, "text/javascript; charset=utf-8")], include_str!("docs/page.js"));
    let style = ([(CONTENT_TYPE, "text/css; charset=utf-8")], include_str!("docs/page.css"));
    Router::new()
        .route("/v1/docs", get(Html(include_str!("docs/page.html"))))
        .route("/v1/docs/page.js", get(script))
        .route("/v1/docs/page.css", get(style))
}

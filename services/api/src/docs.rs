//! The OpenAPI document, and a page to read it and try the endpoints.

use std::sync::Arc;

use axum::http::header::CONTENT_TYPE;
use axum::response::{Html, IntoResponse};
use axum::routing::get;
use axum::{Extension, Router};
use serde_json::{Value, json};

/// The OpenAPI document as JSON.
#[derive(Clone)]
pub(crate) struct Text(Arc<str>);

/// This document
#[utoipa::path(get, path = "/v1/openapi.json", tag = "documentation", responses(
    (status = 200, description = "The OpenAPI 3.1 document of these endpoints.", body = Value),
))]
pub(crate) async fn document(Extension(Text(text)): Extension<Text>) -> impl IntoResponse {
    ([(CONTENT_TYPE, "application/json")], text.to_string())
}

impl Text {
    pub(crate) fn new(document: &utoipa::openapi::OpenApi) -> Self {
        let mut json = serde_json::to_value(document).expect("plain fields always serialize");
        let paths = json["paths"].as_object_mut().into_iter().flat_map(|paths| paths.values_mut());
        let operations = paths.filter_map(Value::as_object_mut).flat_map(|methods| methods.values_mut());
        for operation in operations {
            let parameters = operation.get_mut("parameters").and_then(Value::as_array_mut);
            parameters.into_iter().flatten().for_each(describe_id);
            let Some(responses) = operation["responses"].as_object_mut() else { continue };
            responses.insert("default".to_owned(), any_problem());
            for (_, response) in responses.iter_mut().filter(|(status, _)| status.as_str() >= "400") {
                name_kind_of_problem(response);
            }
        }
        Self(format!("{json:#}\n").into())
    }
}

/// Adds the form of ids to parameters for channels and users.
fn describe_id(parameter: &mut Value) {
    let pattern = match parameter["name"].as_str() {
        Some("channel") => "^[0-9a-f]{32}$",
        Some("user") => "^([0-9a-f]{32}|me)$",
        _ => return,
    };
    parameter["schema"]["pattern"] = pattern.into();
}

/// Errors that any request can get, such as those for a malformed body or too many requests.
fn any_problem() -> Value {
    json!({
        "description": "Any other error. Follow its `rule`.",
        "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Problem" } } },
    })
}

/// Gives a response with a problem its content type, which the attributes would otherwise have to repeat.
fn name_kind_of_problem(response: &mut Value) {
    if let Some(content) = response.get_mut("content").and_then(Value::as_object_mut)
        && let Some(schema) = content.remove("application/json")
    {
        content.insert("application/problem+json".into(), schema);
    }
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

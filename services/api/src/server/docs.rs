//! The OpenAPI document, and a page to read it and try the endpoints.

use std::sync::{Arc, LazyLock};

use axum::Router;
use axum::extract::State;
use axum::http::header::CONTENT_TYPE;
use axum::response::{Html, IntoResponse};
use axum::routing::get;
use serde_json::{Value, json};
use tokio::task::spawn_blocking;
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::{Content, Ref, ResponseBuilder};
use utoipa::{Modify, OpenApi};

use super::prices::price_of;
use super::routes::documented;
use crate::app::App;
use crate::app::allowances::Downloader;
use crate::app::extract::Client;
use crate::problem::Problem;

#[derive(OpenApi)]
#[openapi(info(
    title = "Throng",
    description = "Accounts, channels and messages of a Throng server. New messages arrive over the WebSocket at \
                       /v1/ws, for which a client needs an access token from here.",
))]
pub(crate) struct Document;

/// Declares access tokens, and adds the response 401 to the endpoints that need one and describe no other reason for it.
struct AccessTokens;

impl Modify for AccessTokens {
    fn modify(&self, document: &mut utoipa::openapi::OpenApi) {
        let scheme = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).bearer_format("JWT").build();
        let components = document.components.get_or_insert_default();
        components.add_security_scheme("access_token", SecurityScheme::Http(scheme));
        let refused = ResponseBuilder::new()
            .description("The access token is missing, invalid or expired.")
            .content("application/json", Content::new(Some(Ref::from_schema_name("Problem"))))
            .build();
        let methods = document.paths.paths.values_mut().flat_map(|path| {
            [&mut path.get, &mut path.post, &mut path.put, &mut path.patch, &mut path.delete]
        });
        for operation in methods.flatten().filter(|operation| operation.security.is_some()) {
            operation.responses.responses.entry("401".into()).or_insert_with(|| refused.clone().into());
        }
    }
}

/// The OpenAPI document as JSON. It is written on the first request, because most nodes never get one.
static TEXT: LazyLock<String> = LazyLock::new(|| to_json(documented().into_openapi()));

/// This document
#[utoipa::path(get, path = "/v1/openapi.json", tag = "documentation", responses(
    (status = 200, description = "The OpenAPI 3.1 document of these endpoints.", body = Value),
))]
pub(crate) async fn document(
    State(app): State<Arc<App>>,
    Client(client): Client,
) -> Result<impl IntoResponse, Problem> {
    let text = spawn_blocking(|| TEXT.as_str()).await.map_err(|error| Problem::internal(&error))?;
    app.allowances.pay_download(Downloader::Address(client), text.len()).await;
    Ok(([(CONTENT_TYPE, "application/json")], text))
}

fn to_json(mut document: utoipa::openapi::OpenApi) -> String {
    AccessTokens.modify(&mut document); // `modifiers` would run before the routes are added
    let mut json = serde_json::to_value(document).expect("plain fields always serialize");
    add_prices(&mut json);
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
    format!("{json:#}\n")
}

/// States the price of each operation that is charged to a person.
fn add_prices(document: &mut Value) {
    for (route, methods) in document["paths"].as_object_mut().into_iter().flatten() {
        for (method, operation) in methods.as_object_mut().into_iter().flatten() {
            let price = price_of(&method.to_uppercase(), route).expect("every route has a row in prices.rs");
            if price.units > 0 {
                operation["x-price"] = json!({ price.allowance().name(): price.units });
            }
        }
    }
}

/// Adds the form of ids to parameters for channels and users.
fn describe_id(parameter: &mut Value) {
    let pattern = match parameter["name"].as_str() {
        Some("channel" | "file") => "^[0-9a-f]{32}$",
        Some("user") => "^([0-9a-f]{32}|me|sub:.+)$",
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

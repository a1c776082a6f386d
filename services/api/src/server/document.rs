//! The OpenAPI document. Each handler describes what is its own. What many have in common is added here, from the tables that
//! also enforce it.

use std::collections::HashSet;
use std::sync::LazyLock;

use axum::http::Method;
use serde_json::{Value, json};
use throng_api_core::scopes;
use throng_wire::code::CODES;
use throng_wire::kinds::KINDS;
use utoipa::OpenApi;

use super::forms;
use super::prices::price_of;
use super::routes::documented;
use crate::integrations::webhooks::Delivery;
use crate::media::downloads;

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Throng",
        description = "Accounts, channels and messages of a Throng server. Sessions, over WebSocket, QUIC or /v1/poll, have \
                       their own specification, and need an access token from here. Points in time are Unix milliseconds. \
                       Durations are seconds, unless their name ends in _ms.",
    ),
    components(schemas(Delivery))
)]
pub(crate) struct Document;

/// The variable parts of all paths, with their meanings and [forms](forms). Each is named by the end of the path up to it, and the
/// first row that fits applies.
const PATH_PARAMETERS: &[(&str, &str, &str)] = &[
    ("{bot}", "Name or id of the bot.", "text"),
    ("{channel}", "Id of the channel.", "id"),
    ("{code}", "The secret part of the link.", "text"),
    ("{device}", "Id of the device.", "device-id"),
    ("{emoji}", "One emoji, such as 👍.", "emoji"),
    ("{file}", "Id of the file.", "id"),
    ("{grant}", "The secret part of the URL.", "text"),
    ("{hook}", "The `id` of the webhook.", "id"),
    ("{id}", "The `id` of an event.", "event-id"),
    ("{invitation}", "The `id` of the invitation.", "text"),
    ("keys/{key}", "The `id` of the key.", "device-id"),
    ("{key}", "The secret part of the webhook's path.", "text"),
    ("{name}", "Your name for the webhook.", "webhook-name"),
    ("{owner}", "Id of the person or the group.", "id"),
    ("{person}", "Id or name of the account.", "text"),
    ("{photo}", "Id of the photo.", "id"),
    ("{report}", "The `id` of the report.", "report-id"),
    ("{seq}", "Number of the message. For a thread, it is that of the first one.", "seq"),
    ("{upload}", "The last part of the upload's `Location`.", "text"),
    ("members/{user}", MEMBER, "member"),
    ("bans/{user}", MEMBER, "member"),
    ("{user}", "Id of the user, or `sub:SUBJECT`.", "user"),
];

const MEMBER: &str = "Id of the user, `sub:SUBJECT`, or `me`.";

/// Returns the whole document.
pub(super) fn complete() -> Value {
    let mut document =
        serde_json::to_value(documented().into_openapi()).expect("plain fields always serialize");
    for (route, methods) in document["paths"].as_object_mut().into_iter().flatten() {
        for (method, operation) in methods.as_object_mut().into_iter().flatten() {
            let method = method.to_uppercase();
            add_parameters(&method, route, operation);
            add_security(operation);
            add_problems(&method, operation);
            let price = price_of(&method, route).expect("every route has a row in prices.rs");
            if price.units > 0 {
                operation["x-price"] = json!({ price.allowance().name(): price.units });
            }
        }
    }
    document["webhooks"] = json!({ "delivery": { "post": delivery() } });
    let description = "An access token, the key of a bot, or a service token.";
    document["components"]["securitySchemes"]["access_token"] =
        json!({ "type": "http", "scheme": "bearer", "description": description });
    add_enums(&mut document["components"]["schemas"]);
    forms::apply(&mut document);
    document
}

/// Whether an endpoint has no parameters in its query. The URLs that other people's programs get are not among these, because
/// such programs add their own.
pub(super) fn takes_no_query(method: &Method, route: &str) -> bool {
    static ENDPOINTS: LazyLock<HashSet<String>> = LazyLock::new(|| {
        let paths =
            serde_json::to_value(documented().into_openapi().paths).expect("plain fields always serialize");
        let mut endpoints = HashSet::new();
        for (route, methods) in paths.as_object().into_iter().flatten() {
            for (method, operation) in methods.as_object().into_iter().flatten() {
                if !operation["parameters"].as_array().into_iter().flatten().any(|it| it["in"] == "query") {
                    endpoints.insert(format!("{} {route}", method.to_uppercase()));
                }
            }
        }
        endpoints
    });
    route.starts_with("/v1/") && route != downloads::PATH && ENDPOINTS.contains(&format!("{method} {route}"))
}

fn add_parameters(method: &str, route: &str, operation: &mut Value) {
    let mut all = Vec::from_iter(route.match_indices('}').map(|(at, _)| path_parameter(&route[..=at])));
    all.extend(operation["parameters"].as_array().into_iter().flatten().cloned());
    if scopes::is_for_users(method, route) {
        let description = "With a service token: the user for whom you act, as an id or as `sub:SUBJECT`.";
        let mut user = header("Throng-User", description, false);
        user["schema"]["format"] = "acting-user".into();
        user["schema"]["example"] = "sub:customer-17".into();
        all.push(user);
    }
    if operation["responses"].get("304").is_some() {
        all.push(header("If-None-Match", "The `ETag` of the answer that you have.", false));
        operation["responses"]["200"]["headers"]["ETag"] = json!({ "schema": { "type": "string" } });
    }
    for parameter in &mut all {
        // An optional parameter is left out. It cannot be null.
        if let Some(kind) = parameter["schema"]["type"].get(0).cloned() {
            parameter["schema"]["type"] = kind;
        }
    }
    operation["parameters"] = all.into();
}

/// Describes the parameter at the end of a part of a path.
fn path_parameter(path: &str) -> Value {
    let row = PATH_PARAMETERS.iter().find(|row| path.ends_with(row.0));
    let (end, description, form) = *row.expect("every part of a path has a row");
    let name = end.trim_end_matches('}').rsplit('{').next();
    let schema = json!({ "type": "string", "format": form });
    json!({ "name": name, "in": "path", "required": true, "description": description, "schema": schema })
}

fn header(name: &str, description: &str, is_required: bool) -> Value {
    json!({ "name": name, "in": "header", "required": is_required, "description": description, "schema": { "type": "string" } })
}

/// An operation needs a token unless its handler says `security(())`.
fn add_security(operation: &mut Value) {
    if operation["security"].is_null() {
        operation["security"] = json!([{ "access_token": [] }]);
    }
    if operation["security"] == json!([{}]) {
        operation.as_object_mut().expect("it has a field").remove("security");
    } else if operation["responses"].get("401").is_none() {
        operation["responses"]["401"] =
            json!({ "description": "The access token is missing, invalid or expired." });
    }
}

/// Every error is a problem, and any request can get one, for instance for a malformed body or too many requests.
fn add_problems(method: &str, operation: &mut Value) {
    let wait = json!({ "description": "Seconds to wait before a retry.", "schema": { "type": "integer" } });
    operation["responses"]["default"] =
        json!({ "description": "Any other error. Follow its `rule`.", "headers": { "Retry-After": wait } });
    let responses = operation["responses"].as_object_mut().into_iter().flatten();
    for (_, response) in responses.filter(|(status, _)| status.as_str() >= "400" && method != "HEAD") {
        response["content"] = json!({ "application/problem+json": { "schema": schema("Problem") } });
    }
}

/// Lists the values of the fields that come from the tables of the wire protocol.
fn add_enums(schemas: &mut Value) {
    let codes = CODES.iter().map(|info| info.label).chain(["unknown", "otp_required", "otp_setup_required"]);
    let mut rules = Vec::from_iter(CODES.iter().map(|info| info.rule.as_str()));
    rules.sort_unstable();
    rules.dedup();
    schemas["Problem"]["properties"]["code"]["enum"] = codes.collect();
    schemas["Problem"]["properties"]["rule"]["enum"] = rules.into();
    schemas["Event"]["properties"]["kind"]["enum"] =
        KINDS.iter().map(|kind| kind.name).chain(["other"]).collect();
}

/// The request that the receiver of an outgoing webhook gets.
fn delivery() -> Value {
    json!({
        "operationId": "receive_delivery",
        "summary": "Receive the requests of an outgoing webhook",
        "description": "They are signed as in Standard Webhooks, and also have the `headers` of the webhook.",
        // Generators make one file for each tag, and this operation would replace those of the server in it.
        "tags": ["receiver"],
        "parameters": [
            header("webhook-id", "Identifies the request. Recognise repeated events by their own `id`.", true),
            header("webhook-timestamp", "When it was signed, in Unix seconds.", true),
            header("webhook-signature", "`v1,` and an HMAC-SHA256 in base64.", true),
        ],
        "requestBody": { "required": true, "content": { "application/json": { "schema": schema("Delivery") } } },
        "responses": { "200": { "description": "Any 2xx accepts the events. A challenge needs itself as the whole body." } },
    })
}

fn schema(name: &str) -> Value {
    json!({ "$ref": format!("#/components/schemas/{name}") })
}

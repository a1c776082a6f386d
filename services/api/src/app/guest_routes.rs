//! The routes that accept the token of a guest. All others refuse it, so a new route is closed to guests until it is listed here.
//!
//! Before you list one, make sure that it shows only channels of which the caller is a member, and that it passes other people
//! through [`App::known_to`](super::App::known_to).

use axum::extract::MatchedPath;
use axum::http::Method;
use axum::http::request::Parts;

/// The routes below this path concern the caller's own account, and are all open to guests.
const OWN_ACCOUNT: &str = "/v1/me";

const OPEN: &[(&str, &[&str])] = &[
    ("/v1/call", &["POST"]),
    ("/v1/channels", &["GET", "POST"]),
    ("/v1/channels/{channel}", &["GET", "PATCH", "DELETE"]),
    ("/v1/channels/{channel}/bans", &["GET"]),
    ("/v1/channels/{channel}/bans/{user}", &["PUT", "DELETE"]),
    ("/v1/channels/{channel}/events", &["GET"]),
    ("/v1/channels/{channel}/files", &["POST"]),
    ("/v1/channels/{channel}/files/copies", &["POST"]),
    ("/v1/channels/{channel}/files/{file}", &["DELETE"]),
    ("/v1/channels/{channel}/flags", &["PATCH"]),
    ("/v1/channels/{channel}/members", &["GET"]),
    ("/v1/channels/{channel}/members/{user}", &["PATCH", "DELETE"]),
    ("/v1/channels/{channel}/messages", &["GET", "POST"]),
    ("/v1/channels/{channel}/messages/{seq}", &["PATCH", "DELETE"]),
    ("/v1/channels/{channel}/messages/{seq}/files", &["GET"]),
    ("/v1/channels/{channel}/messages/{seq}/preview", &["GET"]),
    ("/v1/channels/{channel}/messages/{seq}/reactions", &["GET"]),
    ("/v1/channels/{channel}/messages/{seq}/reactions/{emoji}", &["PUT", "DELETE"]),
    ("/v1/channels/{channel}/messages/{seq}/thread", &["GET"]),
    ("/v1/channels/{channel}/messages/{seq}/thread/read", &["PUT"]),
    ("/v1/channels/{channel}/photo", &["PUT", "DELETE"]),
    ("/v1/channels/{channel}/pins", &["GET"]),
    ("/v1/channels/{channel}/pins/{seq}", &["PUT", "DELETE"]),
    ("/v1/channels/{channel}/presence", &["POST"]),
    ("/v1/channels/{channel}/read", &["PUT"]),
    ("/v1/channels/{channel}/readers", &["GET"]),
    ("/v1/channels/{channel}/uploads", &["POST"]),
    ("/v1/colleagues", &["GET"]),
    ("/v1/devices/self/push", &["GET", "PUT", "DELETE"]),
    ("/v1/events/{id}", &["GET"]),
    ("/v1/ice", &["GET"]),
    ("/v1/inbox", &["GET"]),
    ("/v1/inbox/frames", &["GET"]),
    ("/v1/inbox/rows", &["POST"]),
    ("/v1/invitations/{code}", &["POST"]),
    ("/v1/logout", &["POST"]),
    ("/v1/mentions", &["GET"]),
    ("/v1/oidc/confirm", &["POST"]),
    ("/v1/poll", &["POST"]),
    ("/v1/presence/{user}", &["GET"]),
    ("/v1/reports", &["POST"]),
    ("/v1/requests", &["GET"]),
    ("/v1/requests/{channel}", &["PUT", "DELETE"]),
    ("/v1/search", &["GET"]),
    ("/v1/threads", &["GET"]),
    ("/v1/threads/{channel}/{seq}", &["DELETE"]),
    ("/v1/updates", &["GET"]),
    ("/v1/uploads/{upload}", &["GET", "PATCH", "DELETE"]),
    ("/v1/uploads/{upload}/file", &["POST"]),
    ("/v1/users", &["GET"]),
];

pub(super) fn is_open_to_guests(request: &Parts) -> bool {
    let Some(route) = request.extensions.get::<MatchedPath>().map(MatchedPath::as_str) else { return false };
    let method = if request.method == Method::HEAD { "GET" } else { request.method.as_str() };
    route.strip_prefix(OWN_ACCOUNT).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        || OPEN.iter().any(|(open, methods)| *open == route && methods.contains(&method))
}

//! Lets pages of the origins that the operator lists use the service (Fetch standard, "CORS protocol").

use std::time::Duration;

use axum::Router;
use axum::http::{HeaderName, Method, header};
use tower_http::cors::{AllowOrigin, CorsLayer};

/// How long a browser may keep the answer to a preflight request. Chromium keeps none for longer.
const PREFLIGHT_TIME: Duration = Duration::from_secs(7_200);

/// Adds the headers for these origins to all routes. Cookies are not allowed: the service uses none.
pub(crate) fn allow(origins: Vec<String>, routes: Router) -> Router {
    if origins.is_empty() {
        return routes;
    }
    let layer = CorsLayer::new()
        .allow_origin(AllowOrigin::predicate(move |origin, _| origins.iter().any(|listed| listed == origin)))
        .allow_methods([Method::GET, Method::POST, Method::PUT, Method::PATCH, Method::DELETE])
        .allow_headers([
            header::AUTHORIZATION,
            header::CONTENT_TYPE,
            HeaderName::from_static("idempotency-key"),
        ])
        .expose_headers([header::RETRY_AFTER])
        .max_age(PREFLIGHT_TIME);
    routes.layer(layer)
}

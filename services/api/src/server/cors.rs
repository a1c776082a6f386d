//! Lets pages of other gateways, and of the origins that the operator lists, use the service (Fetch standard, "CORS
//! protocol").

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::Request;
use axum::http::{HeaderName, HeaderValue, Method, header};
use axum::middleware::{Next, from_fn};
use hyper::service::Service as _;
use hyper_util::service::TowerToHyperService;
use tower_http::cors::{AllowOrigin, CorsLayer};

use crate::app::discovery::Discovery;
use crate::media::tus;

/// How long a browser may keep the answer to a preflight request. Chromium keeps none for longer.
const PREFLIGHT_TIME: Duration = Duration::from_secs(7_200);

/// Adds the headers for these origins to all routes. Cookies are not allowed: the service uses none.
pub(crate) fn allow(origins: Vec<String>, discovery: Arc<Discovery>, routes: Router) -> Router {
    let has_list = !origins.is_empty();
    let is_allowed = Arc::new(move |origin: &HeaderValue| {
        origins.iter().chain(discovery.origins().iter()).any(|listed| listed == origin)
    });
    let predicate = Arc::clone(&is_allowed);
    let sent = [
        header::AUTHORIZATION,
        header::CONTENT_TYPE,
        header::IF_NONE_MATCH,
        HeaderName::from_static("last-event-id"),
        HeaderName::from_static("idempotency-key"),
        // Pages with tracing add these to all their requests (W3C Trace Context and Baggage, Sentry).
        HeaderName::from_static("traceparent"),
        HeaderName::from_static("tracestate"),
        HeaderName::from_static("baggage"),
        HeaderName::from_static("sentry-trace"),
    ];
    let layer = CorsLayer::new()
        .allow_origin(AllowOrigin::predicate(move |origin, _| predicate(origin)))
        .allow_methods([Method::GET, Method::HEAD, Method::POST, Method::PUT, Method::PATCH, Method::DELETE])
        .allow_headers([&sent[..], &tus::HEADERS].concat())
        .expose_headers([&[header::RETRY_AFTER, header::ETAG, header::LOCATION][..], &tus::HEADERS].concat())
        .max_age(PREFLIGHT_TIME);
    if has_list {
        return routes.layer(layer);
    }
    // The layer answers every OPTIONS and adds headers to every response, so only the pages of gateways pass through it.
    let shared = TowerToHyperService::new(routes.clone().layer(layer));
    Router::new().fallback_service(routes).layer(from_fn(move |request: Request, next: Next| {
        let shared =
            request.headers().get(header::ORIGIN).filter(|it| is_allowed(it)).map(|_| shared.clone());
        async move {
            match shared {
                Some(shared) => shared.call(request).await.unwrap_or_else(|never| match never {}),
                None => next.run(request).await,
            }
        }
    }))
}

//! The public keys of access tokens.

use std::sync::Arc;

use axum::extract::State;
use axum::http::header::CACHE_CONTROL;
use axum::response::IntoResponse;

use crate::app::App;

/// Get the keys that verify access tokens
///
/// With them, your other services can check the tokens of your users by themselves. A new key is listed before it
/// signs, and an old one until its tokens have expired.
#[utoipa::path(get, path = "/.well-known/jwks.json", tag = "accounts", responses(
    (status = 200, description = "A JSON Web Key Set (RFC 7517).", body = Object),
), security(()))]
pub(crate) async fn list_token_keys(State(app): State<Arc<App>>) -> impl IntoResponse {
    // `throng rotate-key` gives a new key ten minutes before it signs.
    ([(CACHE_CONTROL, "public, max-age=300")], axum::Json(app.host.public_keys()))
}

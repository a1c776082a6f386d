//! The list of everyone on a team's server.

use std::sync::Arc;

use axum::extract::State;
use serde::{Deserialize, Serialize};
use throng_api_core::Name;
use utoipa::ToSchema;

use super::Profile;
use crate::app::App;
use crate::app::extract::{Json, Query, Verified};
use crate::limits::COLLEAGUES_PAGE;
use crate::problem::Problem;

/// People in the order of their names.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct Colleagues {
    users: Vec<Profile>,
    /// Whether there are more, for `after` with the last name.
    more: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Position {
    after: Option<String>,
}

/// List your colleagues
///
/// The list has every colleague who wants to be found, including you. It is empty if anyone can sign up on this server, or if you
/// have signed up in that way.
#[utoipa::path(get, path = "/v1/colleagues", tag = "people", responses(
    (status = 200, description = "Up to 200 people.", body = Colleagues),
    (status = 422, description = "`after` is not a name.", body = Problem),
), params(("after" = Option<String>, Query, description = "The last name of the page before.")), security(("access_token" = [])))]
pub(crate) async fn list_colleagues(
    State(app): State<Arc<App>>,
    Verified(bearer): Verified,
    Query(Position { after }): Query<Position>,
) -> Result<Json<Colleagues>, Problem> {
    let user = app.person(bearer).await?.user;
    let after = after.as_deref().map(Name::parse).transpose()?;
    if !app.is_colleague(user).await? {
        return Ok(Json(Colleagues::default()));
    }
    let after = after.as_ref().map_or("", Name::as_str);
    let people = app.store().await?.people_after(after, COLLEAGUES_PAGE + 1).await?;
    let more = people.len() > COLLEAGUES_PAGE as usize;
    let users = people.into_iter().take(COLLEAGUES_PAGE as usize).map(Profile::from).collect();
    Ok(Json(Colleagues { users, more }))
}

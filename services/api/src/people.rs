//! Profiles.

use std::sync::Arc;

use axum::extract::State;
use serde::{Deserialize, Serialize};
use throng_api_core::{DisplayName, Name};
use throng_wire::{Code, UserId};
use utoipa::ToSchema;

use crate::app::App;
use crate::extract::{Json, Query};
use crate::host::Bearer;
use crate::limits::LOOKUP_MAX;
use crate::problem::Problem;
use crate::store::Person;

/// The public profile of a user.
#[derive(Serialize, ToSchema)]
pub(crate) struct Profile {
    /// Id of the user in the wire protocol, 32 hexadecimal digits.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    id: String,
    #[schema(example = "bob")]
    name: String,
    #[schema(example = "Bob Smith")]
    display_name: String,
}

impl Profile {
    pub(crate) fn new(user: UserId, name: String, display_name: String) -> Self {
        Self { id: user.to_string(), name, display_name }
    }
}

impl From<Person> for Profile {
    fn from(person: Person) -> Self {
        Self::new(person.user, person.name, person.display_name)
    }
}

/// Changes to a profile.
#[derive(Deserialize, ToSchema)]
pub(crate) struct ProfileChange {
    /// 1 to 64 visible characters.
    #[schema(example = "Bob Smith")]
    display_name: String,
}

/// The profiles that were found.
#[derive(Serialize, ToSchema)]
pub(crate) struct Profiles {
    pub(crate) users: Vec<Profile>,
}

/// The users to look up, by name or by id.
#[derive(Deserialize)]
pub(crate) struct Wanted {
    name: Option<String>,
    ids: Option<String>,
}

/// Get your own profile
#[utoipa::path(get, path = "/v1/me", tag = "people", responses(
    (status = 200, description = "Your profile.", body = Profile),
), security(("access_token" = [])))]
pub(crate) async fn me(State(app): State<Arc<App>>, bearer: Bearer) -> Result<Json<Profile>, Problem> {
    Ok(Json(app.person(bearer).await?.into()))
}

/// Change your own profile
#[utoipa::path(patch, path = "/v1/me", tag = "people", responses(
    (status = 200, description = "The changed profile.", body = Profile),
    (status = 422, description = "The display name is not allowed.", body = Problem),
), request_body = ProfileChange, security(("access_token" = [])))]
pub(crate) async fn change_me(
    State(app): State<Arc<App>>,
    bearer: Bearer,
    Json(change): Json<ProfileChange>,
) -> Result<Json<Profile>, Problem> {
    let person = app.person(bearer).await?;
    let display_name = DisplayName::parse(&change.display_name)?;
    app.store().await?.rename(person.user, &display_name).await?;
    Ok(Json(Profile::new(person.user, person.name, display_name.as_str().to_owned())))
}

/// Look up other users
///
/// Pass either `name` or `ids`. Names and ids that do not exist are left out of the result.
#[utoipa::path(get, path = "/v1/users", tag = "people", responses(
    (status = 200, description = "The profiles that were found.", body = Profiles),
    (status = 400, description = "`name` and `ids` are both given or missing, or an id is malformed.", body = Problem),
    (status = 422, description = "More than 100 ids.", body = Problem),
), params(
    ("name" = Option<String>, Query, description = "The exact name of one user."),
    ("ids" = Option<String>, Query, description = "Up to 100 ids, separated by commas."),
), security(("access_token" = [])))]
pub(crate) async fn find(
    State(app): State<Arc<App>>,
    bearer: Bearer,
    Query(wanted): Query<Wanted>,
) -> Result<Json<Profiles>, Problem> {
    app.person(bearer).await?;
    let store = app.store().await?;
    let found = match (wanted.name, wanted.ids) {
        (Some(name), None) => match Name::parse(&name) {
            Ok(name) => store.person_named(&name).await?.into_iter().collect(),
            Err(_) => Vec::new(), // no account can have an invalid name
        },
        (None, Some(ids)) => store.people(&ids_of(&ids)?).await?,
        _ => return Err(Problem::new(Code::PROTOCOL, "Pass either `name` or `ids`.")),
    };
    Ok(Json(Profiles { users: found.into_iter().map(Profile::from).collect() }))
}

fn ids_of(list: &str) -> Result<Vec<UserId>, Problem> {
    let ids = list.split(',').filter(|id| !id.is_empty());
    if ids.clone().count() > LOOKUP_MAX {
        return Err(Problem::new(Code::LIMIT, format!("At most {LOOKUP_MAX} ids are allowed.")));
    }
    let malformed = |_| Problem::new(Code::PROTOCOL, "An id must have 32 hexadecimal digits in lower case.");
    ids.map(|id| id.parse().map_err(malformed)).collect()
}

//! Profiles.

pub(crate) mod backend_users;
pub(crate) mod colleagues;
pub(crate) mod contacts;
pub(crate) mod found;
pub(crate) mod ice;
pub(crate) mod preferences;
pub(crate) mod presence;
pub(crate) mod push;

use std::sync::Arc;

use axum::extract::State;
use serde::{Deserialize, Serialize};
use throng_api_core::{DisplayName, Name};
use throng_database::{Found, Listed, NO_END, Person, ServerRole, Store};
use throng_wire::{BlobId, Code, Reach, UserId};
use utoipa::ToSchema;

use crate::app::extract::{Json, Query, Verified};
use crate::app::{App, login_ended, no_account};
use crate::limits::LOOKUP_MAX;
use crate::problem::Problem;

/// The public profile of a user.
#[derive(Serialize, ToSchema)]
pub(crate) struct Profile {
    /// Id of the user in the wire protocol, 32 hexadecimal digits.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    id: String,
    /// Empty for a user of a backend.
    #[schema(example = "bob")]
    name: String,
    #[schema(example = "Bob Smith")]
    display_name: String,
    /// The path of the user's photo, which needs no token. For a user of a backend, it is a whole URL.
    #[serde(skip_serializing_if = "Option::is_none")]
    photo: Option<String>,
    /// A short note for others. Missing if the person has set none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "On holiday until Monday")]
    status: Option<String>,
    /// False if others cannot find you by a part of a name. Otherwise it is missing, and always outside `/v1/me` and `/v1/admin`.
    #[serde(skip_serializing_if = "Option::is_none")]
    findable: Option<bool>,
    /// True for a bot or an incoming webhook. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    bot: Option<bool>,
    /// The id of the user who owns this bot, or has created this incoming webhook.
    #[serde(skip_serializing_if = "Option::is_none")]
    owner: Option<String>,
    /// True if the account is disabled or erased, so that no one reads its messages. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    disabled: Option<bool>,
    /// True for a guest, who sees only their own groups and the members of those. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    guest: Option<bool>,
    /// When a guest loses access, Unix milliseconds. Missing without an end date, and in the profiles of others outside `/v1/admin`.
    #[serde(skip_serializing_if = "Option::is_none")]
    guest_until: Option<u64>,
    /// Only for moderators and admins, and only in `GET /v1/me` and below `/v1/admin`.
    #[serde(skip_serializing_if = "Option::is_none")]
    role: Option<ServerRole>,
    /// True in the same places if the account logs in through the OpenID provider. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    oidc: Option<bool>,
    /// True in the answer to a login and in `GET /v1/me` if the name was only suggested. Ask the person, and set it with `PATCH /v1/me`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) may_rename: Option<bool>,
    /// True in `GET /v1/me` if an admin has turned previews of links on. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    link_previews: Option<bool>,
    /// The server's address for meetings, if it has one. Append a slash and a random name. Only in `GET /v1/me`, and not for bots.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "https://meet.example.org")]
    meeting_url: Option<String>,
}

impl Profile {
    pub(crate) fn new(user: UserId, name: String, display_name: String, photo: Option<BlobId>) -> Self {
        let photo = photo.map(|id| format!("/v1/photos/{user}/{id}"));
        Self {
            id: user.to_string(),
            name,
            display_name,
            photo,
            status: None,
            findable: None,
            bot: None,
            owner: None,
            disabled: None,
            guest: None,
            guest_until: None,
            role: None,
            oidc: None,
            may_rename: None,
            link_previews: None,
            meeting_url: None,
        }
    }

    /// Returns the profile as its owner sees it.
    pub(crate) fn own(person: Person) -> Json<Self> {
        let guest_until_ms = person.guest_until_ms;
        let profile = Self { findable: (!person.is_findable).then_some(false), ..person.into() };
        Json(profile.with_end_date(guest_until_ms))
    }

    /// Marks the profile of a guest, and adds the end date.
    pub(crate) fn with_end_date(self, guest_until_ms: Option<u64>) -> Self {
        let guest_until = guest_until_ms.filter(|until| *until != NO_END);
        Self { guest: guest_until_ms.map(|_| true), guest_until, ..self }
    }
}

impl From<Person> for Profile {
    fn from(person: Person) -> Self {
        let bot = person.is_bot.then_some(true);
        Self {
            bot,
            disabled: person.is_disabled.then_some(true),
            guest: person.guest_until_ms.map(|_| true),
            status: Some(person.status).filter(|status| !status.is_empty()),
            owner: person.owner.map(|owner| owner.to_string()),
            ..Self::new(person.user, person.name, person.display_name, person.photo)
        }
    }
}

impl From<Listed> for Profile {
    fn from(Listed { person, role, is_from_provider, .. }: Listed) -> Self {
        let role = (role > ServerRole::Member).then_some(role);
        Self { role, oidc: is_from_provider.then_some(true), ..Self::own(person).0 }
    }
}

/// Changes to a profile. Missing fields stay as they are.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ProfileChange {
    /// Only once, for an account that the OpenID provider's first login has made. Later, an admin can change it.
    #[schema(format = "account-name")]
    name: Option<String>,
    /// 1 to 64 visible characters.
    #[schema(format = "display-name", example = "Bob Smith")]
    display_name: Option<String>,
    /// Up to 64 visible characters. An empty text removes it.
    #[schema(format = "status")]
    status: Option<String>,
    /// Whether others find you by a part of a name. Otherwise they need your exact name.
    findable: Option<bool>,
}

/// The profiles that were found.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct Profiles {
    users: Vec<Profile>,
    /// The `cursor` of the next page for `q`, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
    /// False if `q` selects too many people for all of them to be on the pages. Type more. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    complete: Option<bool>,
}

/// The users to look up, by name or by id.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Wanted {
    /// The exact name of one user.
    name: Option<String>,
    /// Up to 100 users, each as an id or as `sub:SUBJECT`, separated by commas.
    #[param(format = "ids-to-find")]
    ids: Option<String>,
    /// Parts of a name or display name, in any order. You get the best 20.
    q: Option<String>,
    /// The `next` of the previous page, with the same `q`.
    cursor: Option<String>,
}

/// Get your own profile
#[utoipa::path(get, path = "/v1/me", tag = "people", responses(
    (status = 200, description = "Your profile.", body = Profile),
    (status = 403, description = "You have no account, and no backend has set a profile for you.", body = Problem),
))]
pub(crate) async fn show_me(
    State(app): State<Arc<App>>,
    Verified(bearer): Verified,
) -> Result<Json<Profile>, Problem> {
    let user = bearer.user;
    if app.any_person(bearer).await?.is_none() {
        return app.profiles(bearer.tenant, &[user]).await?.pop().map(Json).ok_or_else(no_account);
    }
    let store = app.store().await?;
    let mut profile = Profile::from(store.listed(user).await?.ok_or_else(login_ended)?);
    if profile.oidc.is_some() {
        let account = store.account(&Name::parse(&profile.name)?).await?;
        profile.may_rename = account.is_some_and(|it| it.may_rename).then_some(true);
    }
    let features = store.features().await?;
    profile.link_previews = features.link_previews.then_some(true);
    // Such a service is often open to all who know it, and the key of a bot may outlast its owner's account.
    profile.meeting_url = Some(features.meeting_url).filter(|url| !url.is_empty() && profile.bot.is_none());
    Ok(Json(profile))
}

/// Change your own profile
#[utoipa::path(patch, path = "/v1/me", tag = "people", responses(
    (status = 200, description = "The changed profile.", body = Profile),
    (status = 403, description = "You have chosen your name already.", body = Problem),
    (status = 409, description = "The name is taken.", body = Problem),
    (status = 422, description = "The name, the display name or the status is not allowed.", body = Problem),
), request_body = ProfileChange)]
pub(crate) async fn change_me(
    State(app): State<Arc<App>>,
    Verified(bearer): Verified,
    Json(change): Json<ProfileChange>,
) -> Result<Json<Profile>, Problem> {
    let mut person = app.person(bearer).await?;
    if let Some(text) = change.display_name {
        DisplayName::parse(&text)?.as_str().clone_into(&mut person.display_name);
    }
    if let Some(text) = change.status {
        let invalid = |_| Problem::new(Code::LIMIT, "A status has up to 64 visible characters.");
        let status =
            (!text.trim().is_empty()).then(|| DisplayName::parse(&text)).transpose().map_err(invalid)?;
        person.status = status.map(|status| status.as_str().to_owned()).unwrap_or_default();
    }
    person.is_findable = change.findable.unwrap_or(person.is_findable);
    let store = app.store().await?;
    if let Some(name) = change.name {
        choose_name(store, &mut person, &Name::parse(&name)?).await?;
    }
    store.describe(&person).await?;
    Ok(Profile::own(person))
}

/// Confirms or replaces a suggested name. The same request can be repeated.
async fn choose_name(store: &Store, person: &mut Person, name: &Name) -> Result<(), Problem> {
    let account = store.account(&Name::parse(&person.name)?).await?.ok_or_else(login_ended)?;
    let is_same = name.as_str() == person.name;
    if !account.may_rename {
        let chosen = || Problem::new(Code::FORBIDDEN, "Only an admin can change your name.");
        return is_same.then_some(()).ok_or_else(chosen);
    }
    if !is_same {
        name.check_unreserved()?;
    }
    store.rename(person, name, false).await?.then_some(()).ok_or_else(Problem::name_is_taken)?;
    name.as_str().clone_into(&mut person.name);
    Ok(())
}

/// Look up other users
///
/// Pass one of `name`, `ids` and `q`. Names and ids that do not exist are left out of the result. A guest finds only the
/// members of their own chats.
#[utoipa::path(get, path = "/v1/users", tag = "people", responses(
    (status = 200, description = "The profiles that were found.", body = Profiles),
    (status = 400, description = "Not exactly one parameter is given, or an id is malformed.", body = Problem),
    (status = 422, description = "More than 100 ids, or the cursor is not the `next` of a page.", body = Problem),
), params(Wanted))]
pub(crate) async fn find_users(
    State(app): State<Arc<App>>,
    Verified(bearer): Verified,
    Query(wanted): Query<Wanted>,
) -> Result<Json<Profiles>, Problem> {
    if !bearer.is_service {
        app.person(bearer).await?;
    }
    if let (true, None, Some(ids), None) = (bearer.is_service, &wanted.name, &wanted.ids, &wanted.q) {
        let users = app.profiles(bearer.tenant, &ids_of(&app, ids)?).await?;
        return Ok(Json(Profiles { users, ..Profiles::default() }));
    }
    let Some(store) = app.accounts_of(bearer.tenant).await? else {
        return Ok(Json(Profiles::default()));
    };
    let mut profiles = Profiles::default();
    let people = match (wanted.name, wanted.ids, wanted.q) {
        (Some(name), None, None) => {
            app.known_to(bearer, named(store, &name).await?.into_iter().collect()).await?
        }
        (None, Some(ids), None) => app.known_to(bearer, store.people(&ids_of(&app, &ids)?).await?).await?,
        (None, None, Some(text)) => {
            let offset = found::offset(wanted.cursor.as_deref())?;
            let Found { hits, is_complete } = found::people(store, &text).await?;
            let hits = app.known_to(bearer, hits).await?;
            // The flag would tell a guest that many hidden names match.
            let is_complete = is_complete || bearer.reach == Reach::Guest;
            let (people, next) = found::page(hits.into_iter().skip(offset), offset);
            profiles.next = next;
            profiles.complete = (!is_complete).then_some(false);
            people
        }
        _ => return Err(Problem::new(Code::PROTOCOL, "Pass one of `name`, `ids` and `q`.")),
    };
    Ok(Json(Profiles { users: people.into_iter().map(Profile::from).collect(), ..profiles }))
}

async fn named(store: &Store, name: &str) -> Result<Option<Person>, Problem> {
    let Ok(name) = Name::parse(name) else { return Ok(None) }; // no account can have an invalid name
    Ok(store.person_named(&name).await?)
}

fn ids_of(app: &App, list: &str) -> Result<Vec<UserId>, Problem> {
    let mut ids = Vec::<String>::new();
    for part in list.split(',').filter(|part| !part.is_empty()) {
        // A subject may have commas, as the names in LDAP do.
        match ids.last_mut().filter(|last| {
            last.starts_with("sub:") && part.parse::<UserId>().is_err() && !part.starts_with("sub:")
        }) {
            Some(subject) => subject.extend([",", part]),
            None => ids.push(part.into()),
        }
    }
    if ids.len() > LOOKUP_MAX {
        return Err(Problem::new(Code::LIMIT, format!("At most {LOOKUP_MAX} ids are allowed.")));
    }
    ids.iter().map(|id| app.user_id(id)).collect()
}

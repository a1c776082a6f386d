//! The contacts of a user, and the people whom the user has blocked.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use throng_wire::frame::ChannelClass;
use throng_wire::link::{Answer, Op};
use throng_wire::{ChannelId, Code, UserId};

use crate::app::{App, finish};
use crate::caller::unexpected;
use crate::extract::{Json, Path, id};
use crate::host::Bearer;
use crate::limits::CONTACTS_MAX;
use crate::people::{Profile, Profiles};
use crate::problem::Problem;
use crate::store::List;

/// List your contacts
#[utoipa::path(get, path = "/v1/me/contacts", tag = "people", responses(
    (status = 200, description = "Their profiles, by name.", body = Profiles),
    (status = 401, description = "The access token is missing, invalid or expired.", body = Problem),
), security(("access_token" = [])))]
pub(crate) async fn list(State(app): State<Arc<App>>, bearer: Bearer) -> Result<Json<Profiles>, Problem> {
    let user = app.person(bearer).await?.user;
    let contacts = app.store().await?.listed(List::Contacts, user).await?;
    Ok(Json(Profiles { users: contacts.into_iter().map(Profile::from).collect() }))
}

/// Add a contact
///
/// The other person does not learn of it, unless you are one of their contacts too. Then you both get a direct chat, and
/// see whether the other is online.
#[utoipa::path(put, path = "/v1/me/contacts/{user}", tag = "people", responses(
    (status = 204, description = "The user is one of your contacts."),
    (status = 401, description = "The access token is missing, invalid or expired.", body = Problem),
    (status = 404, description = "No account has this id.", body = Problem),
    (status = 422, description = "You have 1,000 contacts.", body = Problem),
), params(
    ("user" = String, Path, description = "Id of the user."),
), security(("access_token" = [])))]
pub(crate) async fn add(
    State(app): State<Arc<App>>,
    bearer: Bearer,
    Path(contact): Path<String>,
) -> Result<StatusCode, Problem> {
    let (user, contact) = (app.person(bearer).await?.user, id(&contact)?);
    add_to(&app, List::Contacts, user, contact).await?;
    // Each request reads after it has written, so if both people add each other at once, at least one sees that.
    if user != contact && app.store().await?.has_listed(List::Contacts, contact, user).await? {
        open_chat(&app, bearer, contact).await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Creates the direct channel with a contact, which lets both watch each other's presence (SPEC W-PRES-2).
async fn open_chat(app: &App, bearer: Bearer, contact: UserId) -> Result<(), Problem> {
    let channel = ChannelId::direct_in(bearer.tenant, bearer.user, contact);
    match app.ask(bearer, Op::Create { channel, class: ChannelClass::Direct, members: vec![contact] }).await {
        Err(problem) if !problem.is(Code::FORBIDDEN) => Err(problem),
        Ok(_) | Err(_) => Ok(()), // the answer must not reveal a block
    }
}

async fn add_to(app: &App, list: List, user: UserId, other: UserId) -> Result<(), Problem> {
    let store = app.store().await?;
    store.add_to(list, user, other).await?;
    if store.has_listed(list, user, other).await? {
        return Ok(());
    }
    match store.people(&[other]).await?.is_empty() {
        true => Err(Problem::new(Code::NOT_FOUND, "No account has this id.")),
        false => Err(Problem::new(Code::LIMIT, format!("A list has at most {CONTACTS_MAX} people."))),
    }
}

/// Remove a contact
#[utoipa::path(delete, path = "/v1/me/contacts/{user}", tag = "people", responses(
    (status = 204, description = "The user is not one of your contacts."),
    (status = 401, description = "The access token is missing, invalid or expired.", body = Problem),
), params(
    ("user" = String, Path, description = "Id of the user."),
), security(("access_token" = [])))]
pub(crate) async fn remove(
    State(app): State<Arc<App>>,
    bearer: Bearer,
    Path(contact): Path<String>,
) -> Result<StatusCode, Problem> {
    let user = app.person(bearer).await?.user;
    app.store().await?.remove_from(List::Contacts, user, id(&contact)?).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// List the people you have blocked
#[utoipa::path(get, path = "/v1/me/blocks", tag = "people", responses(
    (status = 200, description = "Their profiles, by name.", body = Profiles),
    (status = 401, description = "The access token is missing, invalid or expired.", body = Problem),
), security(("access_token" = [])))]
pub(crate) async fn blocked(State(app): State<Arc<App>>, bearer: Bearer) -> Result<Json<Profiles>, Problem> {
    let user = app.person(bearer).await?.user;
    let blocked = app.store().await?.listed(List::Blocks, user).await?;
    Ok(Json(Profiles { users: blocked.into_iter().map(Profile::from).collect() }))
}

/// Block someone
///
/// The person can neither open a direct chat with you nor write in it, and cannot watch whether you are online. Groups
/// are not affected.
#[utoipa::path(put, path = "/v1/me/blocks/{user}", tag = "people", responses(
    (status = 204, description = "The user is blocked."),
    (status = 401, description = "The access token is missing, invalid or expired.", body = Problem),
    (status = 404, description = "No account has this id, or it is your own.", body = Problem),
    (status = 422, description = "You have blocked 1,000 people.", body = Problem),
), params(
    ("user" = String, Path, description = "Id of the user."),
), security(("access_token" = [])))]
pub(crate) async fn block(
    State(app): State<Arc<App>>,
    bearer: Bearer,
    Path(other): Path<String>,
) -> Result<StatusCode, Problem> {
    let (user, other) = (app.person(bearer).await?.user, id(&other)?);
    if user == other {
        return Err(Problem::new(Code::NOT_FOUND, "You cannot block yourself."));
    }
    // In this order, the list has everyone who is blocked, also after a failure in between.
    add_to(&app, List::Blocks, user, other).await?;
    finish(set_block(app, bearer, other, true)).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lift a block
#[utoipa::path(delete, path = "/v1/me/blocks/{user}", tag = "people", responses(
    (status = 204, description = "The user is not blocked."),
    (status = 401, description = "The access token is missing, invalid or expired.", body = Problem),
), params(
    ("user" = String, Path, description = "Id of the user."),
), security(("access_token" = [])))]
pub(crate) async fn unblock(
    State(app): State<Arc<App>>,
    bearer: Bearer,
    Path(other): Path<String>,
) -> Result<StatusCode, Problem> {
    let (user, other) = (app.person(bearer).await?.user, id(&other)?);
    if user != other {
        finish(set_block(Arc::clone(&app), bearer, other, false)).await?;
        app.store().await?.remove_from(List::Blocks, user, other).await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Stores a block in the direct channel, which checks messages, and at the blocked user's shard, which checks watch
/// lists.
async fn set_block(app: Arc<App>, bearer: Bearer, user: UserId, is_blocked: bool) -> Result<(), Problem> {
    let channel = ChannelId::direct_in(bearer.tenant, bearer.user, user);
    for op in [Op::Block { channel, user, is_blocked }, Op::HidePresence { user, is_hidden: is_blocked }] {
        let Answer::Blocked = app.ask(bearer, op).await? else { return Err(unexpected()) };
    }
    Ok(())
}

//! The accounts of a server.

use std::sync::Arc;

use axum::http::StatusCode;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use throng_api_core::{Bearer, Name};
use throng_database::{ACCOUNTS_TENANT, Found, Link, Listed, NO_END, Purpose, ServerRole};
use throng_mail::Topic;
use throng_runtime::unix_millis;
use throng_wire::{ChannelId, Code};
use utoipa::ToSchema;

use super::{Admin, Staff, checked_ascii, surplus, word};
use crate::accounts::devices::Confirmation;
use crate::accounts::links::{MailedLink, SecretLink};
use crate::accounts::oidc::provider;
use crate::app::extract::{Json, Path, Query};
use crate::app::finish;
use crate::app::guests::end_date;
use crate::app::mail::Accepted;
use crate::limits::{ADMIN_PAGE, EXPORT_LINK_LIFE, RESET_LINK_LIFE};
use crate::people::{Profile, found};
use crate::personal::erasure;
use crate::problem::Problem;

/// Marks a cursor that is a place among the people who are found by parts of their names. No name begins with it.
const AMONG_FOUND: char = '~';

/// An account as admins and moderators see it. Times are Unix milliseconds.
#[derive(Serialize, ToSchema)]
pub(super) struct ManagedPerson {
    profile: Profile,
    role: ServerRole,
    state: AccountState,
    /// True if an import or a directory has made it, and its owner has not logged in yet. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    unclaimed: Option<bool>,
    /// Its mail address. Lists leave it out, and only admins see it.
    #[serde(skip_serializing_if = "Option::is_none")]
    address: Option<String>,
    created: u64,
    /// When one of its devices last got tokens; 0 if it has none.
    active: u64,
    /// Number of devices on which it is logged in.
    devices: u64,
    /// The size of its files. Lists leave it out, and it is missing while a shard is down.
    #[serde(skip_serializing_if = "Option::is_none")]
    stored_kb: Option<u64>,
    /// The name of the person who owns this bot or webhook. Lists leave it out.
    #[serde(skip_serializing_if = "Option::is_none")]
    owner: Option<String>,
    /// The channels in which a legal hold keeps its messages from being erased. Lists leave them out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    held: Vec<String>,
}

/// Whether an account can be used.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
enum AccountState {
    Enabled,
    Disabled,
    Erasing,
    Erased,
}

impl From<Listed> for ManagedPerson {
    fn from(listed: Listed) -> Self {
        let state = match listed.erasure {
            Some(true) => AccountState::Erased,
            Some(false) => AccountState::Erasing,
            None if listed.person.is_disabled => AccountState::Disabled,
            None => AccountState::Enabled,
        };
        let Listed { role, created_ms: created, active_ms: active, devices, .. } = listed;
        Self {
            unclaimed: listed.is_unclaimed.then_some(true),
            address: None,
            profile: listed.into(),
            role,
            state,
            created,
            active,
            devices,
            stored_kb: None,
            owner: None,
            held: Vec::new(),
        }
    }
}

/// Accounts in the order of their names.
#[derive(Serialize, ToSchema)]
pub(super) struct ManagedPeople {
    people: Vec<ManagedPerson>,
    /// The `cursor` of the next page, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
    /// False if `q` selects too many people for all of them to be on the pages. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    complete: Option<bool>,
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(super) struct Wanted {
    /// The `next` of the previous page.
    #[param(format = "ascii")]
    cursor: Option<String>,
    /// Only those whose name begins so, and after them those that `/v1/users` finds.
    q: Option<String>,
}

/// List accounts
#[utoipa::path(get, path = "/v1/admin/people", tag = "administration", responses(
    (status = 200, description = "Up to 100 accounts.", body = ManagedPeople),
    (status = 422, description = "The cursor is not the `next` of a page.", body = Problem),
), params(Wanted))]
pub(super) async fn list_people(
    staff: Staff,
    Query(wanted): Query<Wanted>,
) -> Result<Json<ManagedPeople>, Problem> {
    let store = staff.app.store().await?;
    let text = wanted.q.as_ref().map(|text| text.trim().trim_start_matches('@').to_ascii_lowercase());
    let prefix = text.as_deref().unwrap_or_default();
    let cursor = checked_ascii(wanted.cursor.as_deref())?.unwrap_or_default();
    let place = cursor.strip_prefix(AMONG_FOUND);
    let mut people = match checked_ascii(Some(prefix)) {
        Ok(_) if place.is_none() => store.list(prefix, cursor, ADMIN_PAGE + 1).await?,
        _ => Vec::new(),
    };
    let mut next = surplus(&mut people).map(|it| it.person.name);
    let mut complete = None;
    if !prefix.is_empty() && next.is_none() {
        let Found { mut hits, is_complete } = found::people(store, prefix).await?;
        hits.retain(|person| !person.name.starts_with(prefix));
        let offset = found::offset(place)?;
        let room = ADMIN_PAGE as usize - people.len();
        for person in hits.iter().skip(offset).take(room) {
            people.extend(store.listed(person.user).await?);
        }
        next = (hits.len() > offset + room).then(|| format!("{AMONG_FOUND}{}", offset + room));
        complete = (!is_complete).then_some(false);
    }
    Ok(Json(ManagedPeople { people: people.into_iter().map(Into::into).collect(), next, complete }))
}

/// Get an account, and the result of its erasure
#[utoipa::path(get, path = "/v1/admin/people/{person}", tag = "administration", responses(
    (status = 200, description = "The account.", body = ManagedPerson),
))]
pub(super) async fn show_person(
    staff: Staff,
    Path(person): Path<String>,
) -> Result<Json<ManagedPerson>, Problem> {
    let listed = staff.find(&person).await?;
    let user = listed.person.user;
    let held = staff.app.store().await?.held_channels((ACCOUNTS_TENANT, user)).await?;
    let stored_kb = staff.app.usage(Bearer::of(ACCOUNTS_TENANT, user)).await.ok().map(|used| used.user_kb);
    let reader = staff.app.store().await?.reader(user).await?.filter(|_| staff.role == ServerRole::Admin);
    let owner = staff.app.store().await?.people(listed.person.owner.as_slice()).await?.pop();
    Ok(Json(ManagedPerson {
        address: reader.and_then(|it| it.address).map(|it| it.as_str().to_owned()),
        stored_kb,
        owner: owner.map(|owner| owner.name),
        held: held.iter().map(ChannelId::to_string).collect(),
        ..listed.into()
    }))
}

/// Changes to an account. Missing fields stay as they are.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PersonChange {
    /// A disabled account is logged out, and cannot log in. Its messages stay. Its incoming webhooks go on, and the keys
    /// of its bots can only send, unless you also set `end_programs`.
    disabled: Option<bool>,
    /// Only admins change it.
    role: Option<ServerRole>,
    /// Makes the person a guest, or with false a colleague. Only admins change it. The person is logged out, and a new guest's
    /// bots and webhooks end.
    guest: Option<bool>,
    /// When a guest loses access, Unix milliseconds; 0 for never. Only admins change it. An earlier date logs the guest out.
    #[schema(format = "unix-ms")]
    guest_until: Option<u64>,
    /// Only admins change it. Logins go on, and the old name is kept from others.
    #[schema(format = "account-name")]
    name: Option<String>,
    /// Only the operator can remove a second factor. Otherwise, an admin could take over any account with a reset link.
    #[serde(default)]
    remove_second_factor: bool,
    /// Ends the keys of its bots, and its incoming webhooks.
    #[serde(default)]
    end_programs: bool,
    /// Your own.
    #[serde(default)]
    password: String,
}

impl PersonChange {
    /// Returns the end date that the account has after the change; `None` if it is not a guest then.
    fn guest_until_ms(&self, before: &Listed) -> Result<Option<u64>, Problem> {
        let refuse = |sentence| Err(Problem::new(Code::UNSUPPORTED, sentence));
        let asked = self.guest_until.map(end_date).transpose()?;
        if !self.guest.unwrap_or(before.person.guest_until_ms.is_some()) {
            return match asked {
                None | Some(NO_END) => Ok(None),
                Some(_) => refuse("Only a guest has an end date. Set `guest` too."),
            };
        }
        let until_ms = asked.or(before.person.guest_until_ms).unwrap_or(NO_END);
        if before.person.is_bot || self.role.unwrap_or(before.role) != ServerRole::Member {
            return refuse("A bot, a moderator or an admin cannot be a guest.");
        }
        if self.disabled == Some(false) && until_ms <= unix_millis() {
            return refuse("The end date of this guest has passed. Choose a later one.");
        }
        Ok(Some(until_ms))
    }
}

/// Disable or enable an account, change its role or name, or make it a guest
#[utoipa::path(patch, path = "/v1/admin/people/{person}", tag = "administration", responses(
    (status = 204, description = "The account is changed."),
    (status = 403, description = "Your role does not allow it, or the account is your own.", body = Problem),
    (status = 409, description = "The name is taken.", body = Problem),
    (status = 422, description = "A guest would have a role, or a colleague an end date.", body = Problem),
), request_body = PersonChange)]
pub(super) async fn change_person(
    staff: Staff,
    Path(person): Path<String>,
    Json(change): Json<PersonChange>,
) -> Result<StatusCode, Problem> {
    let other = existing(staff.subordinate(&person).await?)?;
    staff.require(!change.remove_second_factor, "Only the operator removes a second factor.")?;
    let concerns_guest = change.guest.is_some() || change.guest_until.is_some();
    if change.role.is_some() || change.name.is_some() || concerns_guest {
        staff.require_admin()?;
    }
    let name =
        change.name.as_deref().map(Name::parse).transpose()?.filter(|it| it.as_str() != other.person.name);
    if staff.login.is_some() {
        name.as_ref().map(Name::check_unreserved).transpose()?;
    }
    staff.confirm(&change.password).await?;
    if change.role.is_some() && other.person.is_bot {
        return Err(Problem::new(Code::UNSUPPORTED, "A bot has no role."));
    }
    let guest_until_ms = change.guest_until_ms(&other)?;
    finish(async move {
        let store = staff.app.store().await?;
        let user = other.person.user;
        if let Some(name) = name {
            staff.record("rename", user, "").await?; // the log has no names, so that an erasure need not change it
            store
                .rename(&other.person, &name, true)
                .await?
                .then_some(())
                .ok_or_else(Problem::name_is_taken)?;
        }
        // No account is a guest and has a role, not even between these steps.
        if change.guest == Some(false) && other.role == ServerRole::Member && !other.person.is_bot {
            staff.record("colleague", user, "").await?;
            staff.app.set_guest(user, None).await?;
        }
        if let Some(role) = change.role.filter(|role| *role != other.role) {
            staff.record("role", user, &word(role)).await?;
            store.set_role(user, role).await?;
        }
        if let Some(until_ms) = guest_until_ms.filter(|_| concerns_guest) {
            let detail = if until_ms == NO_END { String::new() } else { format!("until {until_ms}") };
            staff.record("guest", user, &detail).await?;
            staff.app.set_guest(user, Some(until_ms)).await?;
        }
        if change.remove_second_factor {
            staff.record("remove second factor", user, "").await?;
            let had_factor = store.second_factor(user).await?.is_some();
            store.remove_second_factor(user, "").await?;
            if had_factor {
                staff.app.mail_notice(user, Topic::FactorRemoved).await;
            }
        }
        if let Some(is_disabled) = change.disabled {
            staff.record(if is_disabled { "disable" } else { "enable" }, user, "").await?;
            store.let_scim_enable(user, false).await?;
            if is_disabled { staff.app.disable(user).await? } else { store.enable(user).await? }
        }
        // This comes last, so that an account that is being disabled cannot make new ones.
        if change.end_programs {
            staff.record("end programs", user, "").await?;
            staff.app.end_programs(user).await?;
        }
        Ok(StatusCode::NO_CONTENT)
    })
    .await
}

/// Make a link with which a person chooses a new password
///
/// It works once, within a day, and replaces an earlier one unless it is mailed. The person first gets a notice with your name. Using the link
/// needs their second factor, if they have one, and ends all their logins.
#[utoipa::path(post, path = "/v1/admin/people/{person}/reset", tag = "administration", responses(
    (status = 200, description = "The link.", body = SecretLink),
    (status = 202, description = "The server sends mail and the person has an address, so only they get the link.", body = MailedLink),
    (status = 403, description = "You are not an admin, or only the operator makes such links here.", body = Problem),
    (status = 422, description = "The account is disabled, or has no password.", body = Problem),
), request_body = Confirmation)]
pub(super) async fn make_reset_link(
    Admin(admin): Admin,
    Path(person): Path<String>,
    language: Accepted,
    Json(Confirmation { password }): Json<Confirmation>,
) -> Result<Response, Problem> {
    admin.require(
        admin.app.policy().admins_reset_passwords,
        "On this server, only the operator resets passwords.",
    )?;
    admin.app.admit_password()?;
    let other = admin.subordinate(&person).await?;
    admin.confirm(&password).await?;
    if other.person.is_disabled || other.is_from_provider || other.person.is_bot {
        return Err(Problem::new(
            Code::UNSUPPORTED,
            "This account is disabled, or logs in without a password.",
        ));
    }
    admin.record("reset link", other.person.user, "").await?;
    admin.announce_link(other.person.user, "gives your account a new password").await?;
    let link = Link::new(Purpose::Reset, admin.user(), other.person.user, RESET_LINK_LIFE);
    admin.hand_over(link, Topic::ResetByAdmin, language).await
}

/// Make a link with which a person moves an account to the OpenID provider
///
/// It works once, within a day, and replaces an earlier one unless it is mailed. The person who opens it and logs in at the provider gets the
/// account, which loses its password or its former provider, and all its logins. The owner first gets a notice with your name.
#[utoipa::path(post, path = "/v1/admin/people/{person}/oidc", tag = "administration", responses(
    (status = 200, description = "The link.", body = SecretLink),
    (status = 202, description = "The server sends mail and the person has an address, so only they get the link.", body = MailedLink),
    (status = 403, description = "You are not an admin, or only the operator makes this link.", body = Problem),
    (status = 422, description = "The account is disabled or a bot, or the server has no provider.", body = Problem),
), request_body = Confirmation)]
pub(super) async fn make_provider_link(
    Admin(admin): Admin,
    Path(person): Path<String>,
    language: Accepted,
    Json(Confirmation { password }): Json<Confirmation>,
) -> Result<Response, Problem> {
    provider(&admin.app)?;
    let other = admin.find(&person).await?;
    let user = other.person.user;
    // The link takes over an account, so it must not do what a reset link cannot.
    if user != admin.user() {
        admin.require(
            admin.app.policy().admins_reset_passwords,
            "On this server, only the operator makes such links.",
        )?;
        let sentence = "This account logs in through a provider, so only the operator can link it again.";
        admin.require(!other.is_from_provider, sentence)?;
    }
    let has_factor = admin.app.store().await?.second_factor(user).await?.is_some();
    admin.require(!has_factor, "This account has a second factor, so only the operator can link it.")?;
    admin.confirm(&password).await?;
    if other.person.is_disabled || other.person.is_bot {
        return Err(Problem::new(Code::UNSUPPORTED, "This account is disabled, or is a bot."));
    }
    admin.record("provider link", user, "").await?;
    admin.announce_link(user, "moves your account to single sign-on").await?;
    let link = Link::new(Purpose::Provider, admin.user(), user, RESET_LINK_LIFE);
    admin.hand_over(link, Topic::MoveToProvider, language).await
}

/// Export the data of an account
///
/// An admin gets the profile, devices and bots. Chats, contacts and settings are only in the exports of the person and of
/// the operator.
#[utoipa::path(post, path = "/v1/admin/people/{person}/export", tag = "administration", responses(
    (status = 200, description = "Where to download a ZIP archive: once, within five minutes.", body = SecretLink),
))]
pub(super) async fn export_person(
    Admin(admin): Admin,
    Path(person): Path<String>,
) -> Result<Json<SecretLink>, Problem> {
    let user = existing(admin.find(&person).await?)?.person.user;
    let purpose = if admin.login.is_some() { Purpose::AccountExport } else { Purpose::Export };
    admin.record("export", user, "").await?;
    admin
        .app
        .make_link(
            admin.device(),
            Link { login: admin.device(), ..Link::new(purpose, admin.user(), user, EXPORT_LINK_LIFE) },
        )
        .await
        .map(Json)
}

/// Erase an account with all its messages, files and bots
///
/// This cannot be undone. It closes the reports about the person. Repeat it after a legal hold was lifted, or wait an hour.
#[utoipa::path(post, path = "/v1/admin/people/{person}/erase", tag = "administration", responses(
    (status = 202, description = "The erasure has begun. Ask for the result by the id.", body = ManagedPerson),
    (status = 403, description = "Your role does not allow it, or the account is your own.", body = Problem),
), request_body = Confirmation)]
pub(super) async fn erase_person(
    staff: Staff,
    Path(person): Path<String>,
    Json(Confirmation { password }): Json<Confirmation>,
) -> Result<(StatusCode, Json<ManagedPerson>), Problem> {
    let other = staff.subordinate(&person).await?;
    staff.confirm(&password).await?;
    erasure::begin(Arc::clone(&staff.app), staff.user(), other.person.user).await?;
    Ok((StatusCode::ACCEPTED, Json(Listed { erasure: Some(false), ..other }.into())))
}

pub(super) fn existing(account: Listed) -> Result<Listed, Problem> {
    match account.erasure {
        Some(_) => Err(Problem::new(Code::NOT_FOUND, "This account was erased.")),
        None => Ok(account),
    }
}

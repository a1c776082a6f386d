//! Invitation links. The code is signed, and the channel decides whether it still holds.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use throng_api_core::{Bearer, InvitationLink, Name, Newcomer};
use throng_base::network_of;
use throng_database::{Link, Listed, NO_END, Purpose, ServerRole, SignUp};
use throng_runtime::unix_millis;
use throng_wire::frame::{self, Configure, Describe, Redeem, Summarize, Summary};
use throng_wire::{Cause, ChannelId, Code, Reach, Setting, Tenant, UserId};
use utoipa::ToSchema;

use super::Channel;
use super::directory::Group;
use crate::accounts::check_password;
use crate::app::App;
use crate::app::caller::Caller;
use crate::app::extract::{Client, Json, Path, id};
use crate::app::guests::end_date;
use crate::app::team::standing_invitation;
use crate::limits::{INVITATION_LIFE, INVITATION_LIFE_MAX};
use crate::people::Profile;
use crate::problem::Problem;

/// How long an invitation link is to last, and whom it admits.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewInvitation {
    /// Seconds until it expires, up to a year. A week by default.
    #[schema(format = "link-life")]
    expires_in: Option<u32>,
    /// Your own. With it, the link lasts until you change your password. Without it, the link ends with this login.
    password: Option<String>,
    /// The kind of account that people get, if the link admits to the server. `guest` by default.
    admits_as: Option<AccountKind>,
    /// When these guests lose their access, Unix milliseconds. The link ends then at the latest. By default, they keep it.
    #[schema(format = "unix-ms")]
    guest_until: Option<u64>,
}

/// A guest sees only the groups to which they were added, and their members. A colleague sees all people and open groups.
#[derive(Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
enum AccountKind {
    Guest,
    Colleague,
}

impl NewInvitation {
    fn newcomer(&self) -> Result<Newcomer, Problem> {
        let until_ms = end_date(self.guest_until.unwrap_or(0))?;
        match self.admits_as {
            Some(AccountKind::Colleague) if until_ms == NO_END => Ok(Newcomer::Colleague),
            Some(AccountKind::Colleague) => {
                Err(Problem::new(Code::LIMIT, "Only guests have an end date. Leave out `guest_until`."))
            }
            _ if until_ms <= unix_millis() => {
                Err(Problem::new(Code::LIMIT, "`guest_until` has passed. Give a time in the future."))
            }
            Some(AccountKind::Guest) | None => Ok(Newcomer::Guest(until_ms)),
        }
    }
}

impl From<Newcomer> for AccountKind {
    fn from(newcomer: Newcomer) -> Self {
        if newcomer == Newcomer::Colleague { Self::Colleague } else { Self::Guest }
    }
}

/// The secret of an invitation link.
#[derive(Serialize, ToSchema)]
pub(crate) struct InvitationCode {
    code: String,
    /// Whether people can also create an account with it.
    admits: bool,
    /// The kind of that account. Missing unless the link admits.
    #[serde(skip_serializing_if = "Option::is_none")]
    admits_as: Option<AccountKind>,
    /// When it ends, Unix milliseconds.
    expires: u64,
}

/// The group and the inviter of a link.
#[derive(Serialize, ToSchema)]
pub(crate) struct Invitation {
    group: Group,
    /// Missing for someone without an account.
    #[serde(skip_serializing_if = "Option::is_none")]
    inviter: Option<Profile>,
    /// Whether the code is also an invitation to the server, because an admin has made it. Pass it as `invitation` to sign up.
    admits: bool,
    /// The kind of that account. Missing unless the link admits.
    #[serde(skip_serializing_if = "Option::is_none")]
    admits_as: Option<AccountKind>,
    /// When such a guest loses access, Unix milliseconds. Missing without an end date.
    #[serde(skip_serializing_if = "Option::is_none")]
    guest_until: Option<u64>,
    /// The end of such a guest's name. Missing unless the link admits guests.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = ".0011")]
    name_suffix: Option<String>,
    /// When it ends, Unix milliseconds.
    expires: u64,
}

/// The guests of each group have their own range of names, so a name that is taken tells them nothing about anyone else.
fn name_suffix(channel: ChannelId) -> String {
    format!(".{:.4}", channel.to_string())
}

/// Returns how long a link to a group or to the server lasts.
pub(crate) fn life_of(expires_in: Option<u32>) -> Result<Duration, Problem> {
    let life = expires_in.map_or(INVITATION_LIFE, |seconds| Duration::from_secs(seconds.into()));
    if life.is_zero() || life > INVITATION_LIFE_MAX {
        let sentence =
            format!("`expires_in` is 1 to {} seconds, which is a year.", INVITATION_LIFE_MAX.as_secs());
        return Err(Problem::new(Code::LIMIT, sentence));
    }
    Ok(life)
}

/// Make an invitation link
///
/// Everyone with the code can join, as long as you stay in the channel and may add people. If you are an admin of the server,
/// they can also create an account with it. They are guests, unless you choose `colleague`.
#[utoipa::path(post, path = "/v1/channels/{channel}/invitations", tag = "channels", responses(
    (status = 201, description = "The code.", body = InvitationCode),
    (status = 403, description = "You may not add people.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 422, description = "The channel is direct, or `expires_in` or `guest_until` is out of range.", body = Problem),
), request_body = NewInvitation)]
pub(crate) async fn create_invitation(
    caller: Caller,
    Client(client): Client,
    Path(channel): Path<String>,
    Json(new): Json<NewInvitation>,
) -> Result<(StatusCode, Json<InvitationCode>), Problem> {
    let channel = id(&channel)?;
    let Bearer { tenant, user: inviter, .. } = caller.bearer;
    let life = life_of(new.expires_in)?;
    let newcomer = new.newcomer()?;
    if caller.bearer.reach == Reach::Managed {
        return Err(Cause::Managed.into());
    }
    if caller.is_bot().await? {
        return Err(Problem::new(Code::FORBIDDEN, "A bot cannot make links, which would outlast its keys."));
    }
    let invitation = Some(standing_invitation(inviter));
    let head = caller.app.ask(Bearer::service(tenant), Summarize { channel, invitation }).await?.head;
    let invitation = frame::Invitation { inviter, head };
    let admits = caller.app.may_admit(tenant, inviter).await?;
    let newcomer = admits.then_some(newcomer);
    let until_ms = newcomer.and_then(Newcomer::guest_until_ms).unwrap_or(NO_END);
    let expires_ms = until_ms.min(unix_millis() + life.as_millis() as u64);
    let ends_with_login = admits && caller.app.depends_on_groups(inviter).await?;
    let secret = match new.password.filter(|_| !ends_with_login) {
        Some(password) => check_password(&caller.app, client, caller.bearer, &password).await?.password,
        None if caller.app.has_login(caller.bearer).await?.is_some() => caller.bearer.device.to_string(),
        None => String::new(),
    };
    let stamp = caller.app.invitations.stamp(&if admits { admitting(&secret) } else { secret });
    let code = caller.app.invitations.sign(InvitationLink {
        tenant,
        channel,
        invitation,
        expires_ms,
        stamp,
        newcomer,
    });
    let admits_as = newcomer.map(AccountKind::from);
    Ok((StatusCode::CREATED, Json(InvitationCode { code, admits, admits_as, expires: expires_ms })))
}

/// Revoke all invitation links of a channel
#[utoipa::path(delete, path = "/v1/channels/{channel}/invitations", tag = "channels", responses(
    (status = 204, description = "The links that were made until now have ended."),
    (status = 403, description = "You are not an admin.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 422, description = "The channel is direct.", body = Problem),
))]
pub(crate) async fn revoke_invitations(
    caller: Caller,
    Path(channel): Path<String>,
) -> Result<StatusCode, Problem> {
    let channel = id(&channel)?;
    let next = caller.ask(Describe { channel }).await?.head.next();
    let changes = Setting::write_all(&[Setting::InvitationsFrom(next)]).expect("one short setting");
    caller.ask(Configure { channel, changes }).await.map(|_| StatusCode::NO_CONTENT)
}

/// See what a link invites to
///
/// This needs no token, so that people see it before they sign up.
#[utoipa::path(get, path = "/v1/invitations/{code}", tag = "channels", responses(
    (status = 200, description = "The group, and who invites.", body = Invitation),
    (status = 404, description = "The link is wrong, or has ended.", body = Problem),
    (status = 429, description = "Too many requests from this address.", body = Problem),
), security(()))]
pub(crate) async fn show_invitation(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Path(code): Path<String>,
) -> Result<Json<Invitation>, Problem> {
    let link @ InvitationLink { tenant, channel, invitation, expires_ms, .. } =
        app.invitations.read(&code, unix_millis()).ok_or_else(ended)?;
    app.by_client.take((channel, network_of(client)))?;
    let (summary, newcomer) = app.summarize(link).await?;
    let inviter = match app.accounts_of(tenant).await? {
        Some(store) => store.people(&[invitation.inviter]).await?.pop().map(Profile::from),
        None => None,
    };
    Ok(Json(Invitation {
        group: Group::new(channel, &summary),
        inviter,
        admits: newcomer.is_some(),
        admits_as: newcomer.map(AccountKind::from),
        guest_until: newcomer.and_then(Newcomer::guest_until_ms).filter(|until| *until != NO_END),
        name_suffix: newcomer.and_then(Newcomer::guest_until_ms).map(|_| name_suffix(channel)),
        expires: expires_ms,
    }))
}

/// Join by an invitation link
#[utoipa::path(post, path = "/v1/invitations/{code}", tag = "channels", responses(
    (status = 200, description = "You are a member.", body = Channel),
    (status = 403, description = "You are a bot.", body = Problem),
    (status = 404, description = "The link is wrong or has ended, or you were removed since it was made.", body = Problem),
    (status = 422, description = "The channel is full.", body = Problem),
))]
pub(crate) async fn redeem_invitation(
    caller: Caller,
    Path(code): Path<String>,
) -> Result<Json<Channel>, Problem> {
    let link =
        caller.app.invitations.read(&code, unix_millis()).filter(|link| link.tenant == caller.bearer.tenant);
    let link @ InvitationLink { channel, invitation, .. } = link.ok_or_else(ended)?;
    caller.app.check_stamp(link).await?;
    // Otherwise, someone who was removed could return with an old link and a new bot.
    if caller.bearer.user.is_program() {
        return Err(Problem::new(
            Code::FORBIDDEN,
            "A bot cannot use an invitation link. Ask a member to add it.",
        ));
    }
    let joined = caller.ask(Redeem { channel, invitation }).await;
    if joined.is_ok() && caller.bearer.reach == Reach::Guest {
        caller.await_inbox(channel).await;
    }
    joined.map(Channel::json).map_err(|problem| if problem.is(Code::NOT_FOUND) { ended() } else { problem })
}

impl App {
    /// Returns a group's link as an invitation to the server, if the code is one and admits.
    pub(crate) async fn admitting_link(&self, code: &str) -> Result<Option<Link>, Problem> {
        let Some(link) = self.invitations.read(code, unix_millis()) else { return Ok(None) };
        let newcomer = match self.summarize(link).await {
            Err(problem) if problem.is_final() => None,
            found => found?.1,
        };
        let Some(guest_until_ms) = newcomer.map(Newcomer::guest_until_ms) else { return Ok(None) };
        if guest_until_ms.is_some() {
            self.admit_guests().await?;
        }
        let invitation = Link::new(Purpose::Invitation, link.invitation.inviter, UserId::NIL, Duration::ZERO);
        Ok(Some(Link { guest_until_ms, ..invitation }))
    }

    /// Returns the name of a guest who signs up with this code.
    pub(crate) fn name_of_guest(&self, wanted: &Name, code: &str) -> Result<Name, Problem> {
        let suffix = name_suffix(self.invitations.read(code, unix_millis()).ok_or_else(ended)?.channel);
        let stem = wanted.as_str().strip_suffix(&suffix).unwrap_or(wanted.as_str());
        let too_long = |_| {
            Problem::new(Code::LIMIT, format!("The name is too long with its end, {suffix}. Shorten it."))
        };
        Name::parse(&format!("{stem}{suffix}")).map_err(too_long)
    }

    /// Whether people need an invitation to the server, and a user could make one now.
    async fn may_admit(&self, tenant: Tenant, user: UserId) -> Result<bool, Problem> {
        let Some(store) = self.accounts_of(tenant).await? else { return Ok(false) };
        let Some(Listed { role: role @ ServerRole::Admin, is_from_provider, .. }) =
            store.listed(user).await?
        else {
            return Ok(false);
        };
        Ok(self.sign_up().await? == SignUp::Invitation
            && (is_from_provider || !self.lacks_factor(user, role).await?))
    }

    /// Describes the group of a link that is still valid, and returns whom the link admits to the server.
    async fn summarize(&self, link: InvitationLink) -> Result<(Summary, Option<Newcomer>), Problem> {
        let InvitationLink { tenant, channel, invitation, .. } = link;
        let admits = self.check_stamp(link).await? && self.may_admit(tenant, invitation.inviter).await?;
        // The maker of a link of version 0.1 has not chosen to show the whole server.
        let newcomer = admits.then(|| link.newcomer.unwrap_or(Newcomer::Guest(NO_END)));
        let summary =
            self.ask(Bearer::service(tenant), Summarize { channel, invitation: Some(invitation) }).await;
        Ok((summary.map_err(|problem| if problem.is_final() { ended() } else { problem })?, newcomer))
    }

    /// The stamp of a link follows from the hash of the inviter's password or from one of the inviter's logins. For a user without an
    /// account, it is constant. Returns whether the link was made to admit to the server.
    async fn check_stamp(&self, link: InvitationLink) -> Result<bool, Problem> {
        let Some(store) = self.accounts_of(link.tenant).await? else {
            return if link.stamp == self.invitations.stamp("") { Ok(false) } else { Err(ended()) };
        };
        let inviter = link.invitation.inviter;
        let (hash, is_disabled) = store.password_of(inviter).await?.unwrap_or_default();
        let has_ended = is_disabled || store.guest_until(inviter).await?.is_some();
        let logins = store.devices(inviter).await?.into_iter().map(|device| device.id.to_string());
        let fits = |secret: &str| self.invitations.stamp(secret) == link.stamp;
        let admits = logins
            .chain([hash])
            .find_map(|it| fits(&admitting(&it)).then_some(true).or(fits(&it).then_some(false)));
        admits.filter(|_| !has_ended).ok_or_else(ended)
    }
}

/// The secret for the stamp of a link that admits to the server. An older link does not begin to when its maker becomes an admin.
fn admitting(secret: &str) -> String {
    format!("admits {secret}")
}

fn ended() -> Problem {
    Problem::new(Code::NOT_FOUND, "This invitation link is wrong, or has ended. Ask for a new one.")
}

//! Roles, mutes and bans.

use serde::{Deserialize, Serialize};
use throng_wire::frame::{self, Measure, MemberList, Role};
use throng_wire::{Code, ServerTs, UserId};
use utoipa::ToSchema;

use super::Channel;
use super::members::{Members, Range, check_addable, listed, named};
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, Query, time};
use crate::problem::Problem;

/// The name of a role. Each role has the rights of those before it.
#[derive(Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum RoleName {
    /// Reads only.
    Reader,
    /// Sends messages.
    Member,
    /// Also changes settings, and the roles of readers and members.
    Admin,
    /// Also changes the roles of admins.
    Owner,
}

impl From<Role> for RoleName {
    fn from(role: Role) -> Self {
        match role {
            Role::Reader => Self::Reader,
            Role::Member => Self::Member,
            Role::Admin => Self::Admin,
            Role::Owner => Self::Owner,
        }
    }
}

impl From<RoleName> for Role {
    fn from(role: RoleName) -> Self {
        match role {
            RoleName::Reader => Self::Reader,
            RoleName::Member => Self::Member,
            RoleName::Admin => Self::Admin,
            RoleName::Owner => Self::Owner,
        }
    }
}

/// A change of a member.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum MemberChange {
    /// The new role.
    Role(RoleName),
    /// The member cannot send messages until then, Unix milliseconds. 0 lifts a mute.
    #[schema(example = 1_790_000_000_000_u64)]
    MutedUntil(u64),
}

/// How long a user is banned.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Ban {
    /// When the ban ends, Unix milliseconds. If it is missing, the ban does not end.
    #[schema(format = "unix-ms", example = 1_790_000_000_000_u64)]
    until: Option<u64>,
}

/// Change the role of a member, or mute a member
///
/// Admins and owners may do this with members whose role is below their own. Owners may also appoint other owners. You
/// can give up your own role, unless you are the last owner. A service token without `Throng-User` can appoint an owner.
#[utoipa::path(patch, path = "/v1/channels/{channel}/members/{user}", tag = "channels", responses(
    (status = 200, description = "The member is as requested.", body = Channel),
    (status = 400, description = "The request is malformed.", body = Problem),
    (status = 403, description = "You may not do this.", body = Problem),
    (status = 404, description = "There is no such channel or member.", body = Problem),
    (status = 422, description = "The members of a direct channel are equal.", body = Problem),
), request_body = MemberChange)]
pub(crate) async fn change_member(
    caller: Caller,
    Path(ids): Path<(String, String)>,
    Json(change): Json<MemberChange>,
) -> Result<Json<Channel>, Problem> {
    moderate(
        &caller,
        &ids,
        match change {
            MemberChange::Role(role) => Measure::Role(role.into()),
            MemberChange::MutedUntil(until) => Measure::Mute(time("muted_until", until)?),
        },
    )
    .await
}

/// List banned users
#[utoipa::path(get, path = "/v1/channels/{channel}/bans", tag = "channels", responses(
    (status = 200, description = "Banned users with a number above `after`.", body = Members),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
), params(Range))]
pub(crate) async fn list_bans(
    caller: Caller,
    Path(channel): Path<String>,
    Query(range): Query<Range>,
) -> Result<Json<Members>, Problem> {
    listed(&caller, &channel, range, MemberList::Banned).await
}

/// Ban a user
///
/// The user is removed, and cannot join or be added while the ban lasts. Only users who have been members can be banned.
#[utoipa::path(put, path = "/v1/channels/{channel}/bans/{user}", tag = "channels", responses(
    (status = 200, description = "The user is banned.", body = Channel),
    (status = 403, description = "You may not ban this user.", body = Problem),
    (status = 404, description = "There is no such channel, or the user was never a member.", body = Problem),
    (status = 422, description = "The members of a direct channel are equal.", body = Problem),
), request_body = Ban)]
pub(crate) async fn ban_user(
    caller: Caller,
    Path(ids): Path<(String, String)>,
    Json(ban): Json<Ban>,
) -> Result<Json<Channel>, Problem> {
    let until = ban.until.map_or(Ok(ServerTs::MAX), |until| time("until", until))?;
    moderate(&caller, &ids, Measure::Ban(until)).await
}

/// Lift a ban
#[utoipa::path(delete, path = "/v1/channels/{channel}/bans/{user}", tag = "channels", responses(
    (status = 200, description = "The user is not banned.", body = Channel),
    (status = 403, description = "You may not do this.", body = Problem),
    (status = 404, description = "There is no such channel, or the user was never a member.", body = Problem),
))]
pub(crate) async fn lift_ban(
    caller: Caller,
    Path(ids): Path<(String, String)>,
) -> Result<Json<Channel>, Problem> {
    moderate(&caller, &ids, Measure::Ban(ServerTs(0))).await
}

async fn moderate(
    caller: &Caller,
    ids: &(String, String),
    measure: Measure,
) -> Result<Json<Channel>, Problem> {
    let (channel, user) = named(caller, ids)?;
    if caller.bearer.user == UserId::SERVICE {
        if measure != Measure::Role(Role::Owner) {
            let sentence = "Without Throng-User, a backend can only appoint an owner. Name an admin or an owner in that header.";
            return Err(Problem::new(Code::FORBIDDEN, sentence));
        }
        check_addable(caller, &[user]).await?; // the appointment may bring a former member back
    }
    caller.ask(frame::Moderate { channel, user, measure }).await.map(Channel::json)
}

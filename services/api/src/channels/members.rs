//! The members of a channel.

use futures_util::future::{OptionFuture, try_join_all};
use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_wire::frame::{self, MemberList};
use throng_wire::limits::{CREATE_MEMBERS_MAX, MEMBERS_PAGE_MAX};
use throng_wire::link::PeopleList;
use throng_wire::{ChannelId, Code, MemberNo, UserId};
use utoipa::ToSchema;

use super::{Channel, RoleName, limit};
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, Query, id};
use crate::people::Profile;
use crate::problem::Problem;

/// A member of a channel.
#[derive(Serialize, ToSchema)]
pub(crate) struct Member {
    /// Number of the member in this channel.
    #[schema(example = 1)]
    member: u32,
    /// Id of the user.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    user: String,
    role: RoleName,
    /// Time at which the mute or ban ends, in Unix milliseconds. Missing for a member with
    /// neither. 281474976710655 means that it is permanent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 1_790_000_000_000_u64)]
    until: Option<u64>,
    /// Only for a service token, with `former`: false for a former member.
    #[serde(skip_serializing_if = "Option::is_none")]
    present: Option<bool>,
}

/// Members in the order of their numbers.
#[derive(Serialize, ToSchema)]
pub(crate) struct Members {
    members: Vec<Member>,
    /// Whether more follow after the last number.
    more: bool,
    /// With `profiles`: those of the members who have one.
    #[serde(skip_serializing_if = "Option::is_none")]
    users: Option<Vec<Profile>>,
}

/// Which members to list.
#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Range {
    /// Number of the last member that you have. 0 by default.
    #[serde(default)]
    after: u32,
    /// The most that a page has. 100 by default.
    #[param(minimum = 1, maximum = 200)]
    limit: Option<u16>,
    /// Whether to include former members, to find the senders of old events.
    #[serde(default)]
    former: bool,
    /// Whether the answer also has their names and photos.
    #[serde(default)]
    profiles: bool,
}

/// List members
#[utoipa::path(get, path = "/v1/channels/{channel}/members", tag = "channels", responses(
    (status = 200, description = "Members with a number above `after`.", body = Members),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
), params(Range))]
pub(crate) async fn list_members(
    caller: Caller,
    Path(channel): Path<String>,
    Query(range): Query<Range>,
) -> Result<Json<Members>, Problem> {
    let list = if range.former { MemberList::All } else { MemberList::Present };
    listed(&caller, &channel, range, list).await
}

/// Lists members, or banned users.
pub(super) async fn listed(
    caller: &Caller,
    channel: &str,
    range: Range,
    list: MemberList,
) -> Result<Json<Members>, Problem> {
    let channel = id(channel)?;
    let after = MemberNo(range.after);
    let limit = limit(range.limit, 100, MEMBERS_PAGE_MAX)?;
    let (members, page) = read(caller, frame::Members { channel, after, limit, list }).await?;
    let ids = Vec::from_iter(page.members.iter().map(|member| member.user));
    let users = if range.profiles { Some(caller.app.profiles_for(caller.bearer, &ids).await?) } else { None };
    Ok(Json(Members { members, more: page.more, users }))
}

/// Returns a page of members, both for JSON and as the shard has sent it.
pub(super) async fn read(
    caller: &Caller,
    request: frame::Members,
) -> Result<(Vec<Member>, frame::MembersPage), Problem> {
    let page = caller.ask(request);
    // The present members are among all members, so their page reaches at least as far.
    let present = (request.list == MemberList::All && caller.bearer.is_service)
        .then(|| caller.ask(frame::Members { list: MemberList::Present, ..request }));
    let page = page.await?;
    let present = OptionFuture::from(present).await.transpose()?;
    let members = Vec::from_iter(page.members.iter().map(|member| Member {
        member: member.member.0,
        user: member.user.to_string(),
        role: member.role.into(),
        until: Some(member.until.0).filter(|until| *until > 0),
        present: present.as_ref().map(|page| page.members.iter().any(|it| it.member == member.member)),
    }));
    Ok((members, page))
}

/// Join an open channel, or add someone to a channel
#[utoipa::path(put, path = "/v1/channels/{channel}/members/{user}", tag = "channels", responses(
    (status = 200, description = "The user is a member.", body = Channel),
    (status = 403, description = "You may not add people, or the user is banned. A backend also gets it for an erased user, or a block.", body = Problem),
    (status = 404, description = "There is no such channel, or you may not know of it.", body = Problem),
    (status = 422, description = "The channel is full, or you have 200 open invitations in it.", body = Problem),
))]
pub(crate) async fn add_member(
    caller: Caller,
    Path(ids): Path<(String, String)>,
) -> Result<Json<Channel>, Problem> {
    let (channel, user) = named(&caller, &ids)?;
    check_addable(&caller, &[user]).await?;
    caller.ask(frame::Join { channel, user }).await.map(Channel::json)
}

/// Tells a backend of users who would not stay in a group. A person must not learn of a block, so for them the addition succeeds,
/// and the other one's shard undoes it.
pub(super) async fn check_addable(caller: &Caller, users: &[UserId]) -> Result<(), Problem> {
    let check = async |&user: &UserId| {
        let added = Bearer { user, ..caller.bearer };
        let refuse = |why| Problem::new(Code::FORBIDDEN, format!("User {user} {why}"));
        let is_erased = |problem: &Problem| problem.is(Code::FORBIDDEN);
        let erased =
            |problem| if is_erased(&problem) { refuse("was erased. Use a new subject.") } else { problem };
        caller.app.check_not_erased(added).await.map_err(erased)?;
        let blocked = caller.app.ask(added, frame::People { list: PeopleList::Blocked }).await?.users;
        match blocked.contains(&caller.bearer.user) {
            true => {
                Err(refuse("has blocked the user for whom you act. Leave them out, or act for someone else."))
            }
            false => Ok(()),
        }
    };
    if caller.bearer.is_service && users.len() <= CREATE_MEMBERS_MAX {
        caller.charge(2 * users.len());
        try_join_all(users.iter().filter(|user| **user != caller.bearer.user).map(check)).await?;
    }
    Ok(())
}

/// Leave a channel, or remove a member
#[utoipa::path(delete, path = "/v1/channels/{channel}/members/{user}", tag = "channels", responses(
    (status = 200, description = "The user is not a member any more.", body = Channel),
    (status = 403, description = "You may not remove members.", body = Problem),
    (status = 404, description = "There is no such channel or member.", body = Problem),
))]
pub(crate) async fn remove_member(
    caller: Caller,
    Path(ids): Path<(String, String)>,
) -> Result<Json<Channel>, Problem> {
    let (channel, user) = named(&caller, &ids)?;
    caller.ask(frame::Leave { channel, user }).await.map(Channel::json)
}

/// Returns the channel and the user of a path.
pub(super) fn named(
    caller: &Caller,
    (channel, user): &(String, String),
) -> Result<(ChannelId, UserId), Problem> {
    Ok((id(channel)?, if user == "me" { caller.bearer.user } else { caller.app.user_id(user)? }))
}

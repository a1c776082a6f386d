//! Presence over HTTP.

use serde::{Deserialize, Serialize};
use throng_wire::frame::{self, PresenceStatus};
use throng_wire::{ChannelId, Code, ServerTs, UserId};
use utoipa::ToSchema;

use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, id};
use crate::problem::Problem;

/// Whether a user is online.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum OnlineStatus {
    /// The server does not know, or you may not know.
    Unknown,
    Online,
    Offline,
}

/// The presence of a user.
#[derive(Serialize, ToSchema)]
pub(crate) struct Presence {
    /// Id of the user.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    user: String,
    status: OnlineStatus,
    /// When the user was last online, in Unix milliseconds. Missing if that is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 1_790_000_000_000_u64)]
    last_active_at: Option<u64>,
}

/// The users to ask about.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PresenceQuery {
    /// Up to 1,000 members of the channel, each as an id or as `sub:SUBJECT`.
    #[schema(format = "user", max_items = 1000)]
    users: Vec<String>,
}

/// The presence of several users.
#[derive(Serialize, ToSchema)]
pub(crate) struct Presences {
    /// The users of the request, in its order.
    users: Vec<Presence>,
}

impl Presence {
    pub(crate) fn new(user: UserId, (status, last_active_at): (PresenceStatus, ServerTs)) -> Self {
        let status = match status {
            PresenceStatus::Unknown => OnlineStatus::Unknown,
            PresenceStatus::Online => OnlineStatus::Online,
            PresenceStatus::Offline => OnlineStatus::Offline,
        };
        let last_active_at = Some(last_active_at.0).filter(|at| *at > 0);
        Self { user: user.to_string(), status, last_active_at }
    }
}

/// Find out whether someone is online
///
/// You see people who have accepted a direct channel with you, unless they are invisible or have blocked you. Everyone
/// else is `unknown`, like a user who does not exist.
#[utoipa::path(get, path = "/v1/presence/{user}", tag = "people", responses(
    (status = 200, description = "What you may know.", body = Presence),
    (status = 400, description = "The id is malformed.", body = Problem),
))]
pub(crate) async fn show_presence(
    caller: Caller,
    Path(user): Path<String>,
) -> Result<Json<Presence>, Problem> {
    let user = caller.app.user_id(&user)?;
    for channel in ChannelId::of_pair(caller.bearer.tenant, caller.bearer.user, user) {
        let states = match caller.ask(frame::Online { channel, users: vec![user] }).await {
            Err(problem) if problem.is(Code::NOT_FOUND) => continue,
            list => list?.states,
        };
        if let Some(state) = states.first().filter(|(status, _)| *status != PresenceStatus::Unknown) {
            return Ok(Json(Presence::new(user, *state)));
        }
    }
    Ok(Json(Presence::new(user, (PresenceStatus::Unknown, ServerTs(0)))))
}

/// List which members are online
///
/// Ask when someone opens or refreshes the list of members; the server does not report changes. Users who are no members,
/// or invisible, are `unknown` or `offline`.
#[utoipa::path(post, path = "/v1/channels/{channel}/presence", tag = "channels", responses(
    (status = 200, description = "What you may know.", body = Presences),
    (status = 400, description = "An id is malformed.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 422, description = "There are too many users.", body = Problem),
), request_body = PresenceQuery)]
pub(crate) async fn list_presence(
    caller: Caller,
    Path(channel): Path<String>,
    Json(asked): Json<PresenceQuery>,
) -> Result<Json<Presences>, Problem> {
    let channel = id(&channel)?;
    let users =
        asked.users.iter().map(|user| caller.app.user_id(user)).collect::<Result<Vec<UserId>, Problem>>()?;
    let states = caller.ask(frame::Online { channel, users: users.clone() }).await?.states;
    Ok(Json(Presences {
        users: users.into_iter().zip(states).map(|(user, state)| Presence::new(user, state)).collect(),
    }))
}

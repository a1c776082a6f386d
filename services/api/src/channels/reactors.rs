//! The members behind the reactions to a message.

use serde::{Deserialize, Serialize};
use throng_wire::{MemberNo, frame};
use utoipa::ToSchema;

use super::new_message::event;
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, Query, id};
use crate::problem::Problem;

/// A present or former member who has reacted.
#[derive(Serialize, ToSchema)]
pub(crate) struct Reactor {
    /// Number of the member in this channel.
    member: u32,
    /// Id of the user.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    user: String,
    emoji: Vec<String>,
}

/// Up to 100 members, in the order of their numbers.
#[derive(Serialize, ToSchema)]
pub(crate) struct Reactors {
    reactors: Vec<Reactor>,
    /// Whether more follow after the last number.
    more: bool,
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Range {
    /// Number of the last member that you have. 0 by default.
    #[serde(default)]
    after: u32,
}

/// List who has reacted to a message
#[utoipa::path(get, path = "/v1/channels/{channel}/messages/{seq}/reactions", tag = "messages", responses(
    (status = 200, description = "Members with a number above `after`.", body = Reactors),
    (status = 404, description = "You cannot read such a message, or you are not a member.", body = Problem),
), params(Range))]
pub(crate) async fn list_reactors(
    caller: Caller,
    Path((channel, seq)): Path<(String, u64)>,
    Query(range): Query<Range>,
) -> Result<Json<Reactors>, Problem> {
    let request =
        frame::Reactors { channel: id(&channel)?, message: event(seq), after: MemberNo(range.after) };
    let frame::ReactorsPage { reactors, more } = caller.ask(request).await?;
    let reactors = reactors.into_iter().map(|frame::Reactor { member, user, emoji }| Reactor {
        member: member.0,
        user: user.to_string(),
        emoji: emoji.into_iter().map(Into::into).collect(),
    });
    Ok(Json(Reactors { reactors: reactors.collect(), more }))
}

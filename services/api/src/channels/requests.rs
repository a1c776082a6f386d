//! Chats that strangers have begun, and that the user has not accepted yet.

use axum::http::StatusCode;
use serde::Serialize;
use throng_wire::frame::{self, FlagChange};
use utoipa::ToSchema;

use super::list::Row;
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, id};
use crate::problem::Problem;

/// The open requests of a user.
#[derive(Serialize, ToSchema)]
pub(crate) struct Requests {
    /// At most 100 channels, newest first.
    channels: Vec<Row>,
}

/// List your requests
///
/// You can read a request like any other channel. Until you accept it or answer, the others see neither whether you are
/// online nor what you have read.
#[utoipa::path(get, path = "/v1/requests", operation_id = "list_requests", tag = "channels", responses(
    (status = 200, description = "The requests that you have neither accepted nor declined.", body = Requests),
))]
pub(crate) async fn list_requests(caller: Caller) -> Result<Json<Requests>, Problem> {
    let frame::Synced { entries, .. } = caller.ask(frame::Requests).await?;
    Ok(Json(Requests { channels: entries.iter().map(Row::from).collect() }))
}

/// Accept a request
#[utoipa::path(put, path = "/v1/requests/{channel}", tag = "channels", responses(
    (status = 204, description = "The channel is an ordinary chat."),
    (status = 404, description = "There is no such request, or it was declined or withdrawn.", body = Problem),
))]
pub(crate) async fn accept_request(
    caller: Caller,
    Path(channel): Path<String>,
) -> Result<StatusCode, Problem> {
    answer(&caller, &channel, true).await
}

/// Decline a request
///
/// You leave a group. A direct chat disappears until the other person writes again; a block prevents that.
#[utoipa::path(delete, path = "/v1/requests/{channel}", tag = "channels", responses(
    (status = 204, description = "The channel is not an open request."),
    (status = 404, description = "The channel is not in your list.", body = Problem),
))]
pub(crate) async fn decline_request(
    caller: Caller,
    Path(channel): Path<String>,
) -> Result<StatusCode, Problem> {
    answer(&caller, &channel, false).await
}

async fn answer(caller: &Caller, channel: &str, is_accepted: bool) -> Result<StatusCode, Problem> {
    caller.ask(frame::Flag { channel: id(channel)?, change: FlagChange::Accepted(is_accepted) }).await?;
    Ok(StatusCode::NO_CONTENT)
}

//! A user's choices for a channel in the list of chats.

use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use throng_wire::Code;
use throng_wire::frame::{self, FlagChange, InboxFlags, NotifyLevel};
use utoipa::ToSchema;

use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, id, time};
use crate::problem::Problem;

/// Which messages notify you.
#[derive(Clone, Copy, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Notify {
    /// All messages; in a large channel, only those that mention you.
    All,
    /// Messages that mention you.
    Mentions,
    /// No messages.
    None,
    /// All messages, also in a large channel.
    Every,
}

/// Your choices for a channel. All your devices share them.
#[derive(Clone, Copy, Serialize, ToSchema)]
pub(crate) struct Flags {
    notify: Notify,
    /// Nothing notifies you before this time, in Unix milliseconds. 0 if the channel is not muted.
    #[schema(example = 0)]
    muted_until: u64,
    /// Whether the channel is in the archive.
    archived: bool,
    /// Whether you have marked the channel as unread.
    marked_unread: bool,
}

/// The choices to change. Those that are missing stay as they are.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Changes {
    notify: Option<Notify>,
    /// Unix milliseconds. 0 ends the mute.
    #[schema(format = "unix-ms", example = 1_790_000_000_000_u64)]
    muted_until: Option<u64>,
    archived: Option<bool>,
    marked_unread: Option<bool>,
}

impl From<InboxFlags> for Flags {
    fn from(flags: InboxFlags) -> Self {
        let InboxFlags { notify, muted_until, is_archived, is_marked_unread } = flags;
        let notify = match notify {
            NotifyLevel::All => Notify::All,
            NotifyLevel::Mentions => Notify::Mentions,
            NotifyLevel::None => Notify::None,
            NotifyLevel::Every => Notify::Every,
        };
        Self { notify, muted_until: muted_until.0, archived: is_archived, marked_unread: is_marked_unread }
    }
}

impl From<Notify> for NotifyLevel {
    fn from(notify: Notify) -> Self {
        match notify {
            Notify::All => Self::All,
            Notify::Mentions => Self::Mentions,
            Notify::None => Self::None,
            Notify::Every => Self::Every,
        }
    }
}

/// Mute, archive or mark a channel
///
/// Sets which messages notify you, and how the channel appears in your list. New messages and new members change none
/// of it; reading new messages ends `marked_unread`.
#[utoipa::path(patch, path = "/v1/channels/{channel}/flags", tag = "channels", responses(
    (status = 204, description = "The choices apply to all your devices."),
    (status = 400, description = "There is nothing to change.", body = Problem),
    (status = 404, description = "The channel is not in your list. It appears there shortly after you join.", body = Problem),
    (status = 422, description = "The time is not in milliseconds.", body = Problem),
), request_body = Changes)]
pub(crate) async fn change_flags(
    caller: Caller,
    Path(channel): Path<String>,
    Json(changes): Json<Changes>,
) -> Result<StatusCode, Problem> {
    let channel = id(&channel)?;
    let changes = changes.list()?;
    if changes.is_empty() {
        return Err(Problem::new(Code::PROTOCOL, "There is nothing to change."));
    }
    for change in changes {
        caller.ask(frame::Flag { channel, change }).await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

impl Changes {
    fn list(self) -> Result<Vec<FlagChange>, Problem> {
        let until = self.muted_until.map(|until| time("muted_until", until)).transpose()?;
        let changes = [
            self.notify.map(|notify| FlagChange::Notify(notify.into())),
            until.map(FlagChange::MutedUntil),
            self.archived.map(FlagChange::Archived),
            self.marked_unread.map(FlagChange::MarkedUnread),
        ];
        Ok(changes.into_iter().flatten().collect())
    }
}

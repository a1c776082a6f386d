//! Conversions of values that several messages between routers contain.

use super::proto::{self, ts};
use crate::error::DecodeError;
use crate::frame::{ChannelClass, Mark, PresenceStatus, Progress, UserPresence};
use crate::ids::UserId;

impl From<Mark> for proto::Mark {
    fn from(mark: Mark) -> Self {
        Self { seq: mark.seq.0, messages: mark.messages }
    }
}

impl TryFrom<proto::Mark> for Mark {
    type Error = DecodeError;

    fn try_from(mark: proto::Mark) -> Result<Self, DecodeError> {
        Ok(Self { seq: proto::seq(mark.seq)?, messages: proto::number(mark.messages, "messages")? })
    }
}

impl From<Progress> for proto::Progress {
    fn from(progress: Progress) -> Self {
        Self { read: progress.read.0, received: progress.received.0 }
    }
}

impl TryFrom<proto::Progress> for Progress {
    type Error = DecodeError;

    fn try_from(progress: proto::Progress) -> Result<Self, DecodeError> {
        Ok(Self { read: proto::seq(progress.read)?, received: proto::seq(progress.received)? })
    }
}

impl From<&UserPresence> for proto::Presence {
    fn from(presence: &UserPresence) -> Self {
        Self {
            user: presence.user.0.into(),
            status: presence.status.number().into(),
            last_active_at: presence.last_active_at.0,
        }
    }
}

impl TryFrom<proto::Presence> for UserPresence {
    type Error = DecodeError;

    fn try_from(presence: proto::Presence) -> Result<Self, DecodeError> {
        let status =
            u8::try_from(presence.status).map_or(PresenceStatus::Unknown, PresenceStatus::from_number);
        Ok(Self {
            user: UserId(presence.user.into()),
            status, // SPEC W-PRES-7
            last_active_at: ts(presence.last_active_at)?,
        })
    }
}

pub(super) fn class(value: u32) -> Result<ChannelClass, DecodeError> {
    u8::try_from(value).ok().and_then(ChannelClass::from_number).ok_or(DecodeError::Unknown("class"))
}

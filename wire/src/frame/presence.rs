//! PRESENCE and PRESENCE_UPDATE. The gateway answers these itself, so they are not in the table of requests.

use super::fields::{Reader, Writer};
use super::layout::{AtMost, Bit, Form, Layout, layout, simple};
use crate::error::DecodeError;
use crate::ids::{RequestId, ServerTs, UserId};
use crate::limits::WATCHED_USERS_MAX;

layout! {
    /// PRESENCE: replaces the session's watch list and sets whether its user appears offline.
    pub struct Presence {
        /// Echoed in the answer.
        request: RequestId,
        /// Whether the user appears offline to others while this session exists.
        is_invisible: bool as Bit<0x01>,
        /// The users to watch, at most [`WATCHED_USERS_MAX`].
        users: Vec<UserId> as AtMost<WATCHED_USERS_MAX>,
    }

    /// PRESENCE_UPDATE: the answer to PRESENCE, or a change of watched users.
    pub struct PresenceUpdate {
        /// From PRESENCE; `None` in a frame that reports changes.
        request: Option<RequestId> as UnlessChange,
        users: Vec<UserPresence> as AtMost<WATCHED_USERS_MAX>,
    }

    /// The presence of one user, as others see it.
    #[derive(Copy)]
    pub struct UserPresence {
        user: UserId,
        status: PresenceStatus,
        /// When the user was last known to be online; 0 if that is unknown.
        last_active_at: ServerTs,
    }
}

/// Whether a user is online.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum PresenceStatus {
    /// The server does not know, or the reader may not know.
    #[default]
    Unknown,
    /// The user has a session.
    Online,
    /// The user has no session, or is invisible.
    Offline,
}

impl PresenceStatus {
    /// The number on the wire.
    pub fn number(self) -> u8 {
        match self {
            Self::Unknown => 0,
            Self::Online => 1,
            Self::Offline => 2,
        }
    }

    /// The status with this number. A number from a later version means [`Self::Unknown`] (SPEC W-PRES-7).
    pub fn from_number(number: u8) -> Self {
        match number {
            1 => Self::Online,
            2 => Self::Offline,
            _ => Self::Unknown,
        }
    }
}

simple! {
    PresenceStatus: 1, |status, out| out.byte(status.number()), |fields| fields.byte().map(PresenceStatus::from_number);
}

/// A request id that is left out if the frame has the flag `change`.
struct UnlessChange;

impl Form<Option<RequestId>> for UnlessChange {
    const FLAGS: u8 = 0x01;

    fn flags(request: &Option<RequestId>) -> u8 {
        if request.is_none() { Self::FLAGS } else { 0 }
    }

    fn write(request: &Option<RequestId>, out: &mut impl Writer) {
        request.iter().for_each(|request| request.write(out));
    }

    fn read(
        flags: u8,
        fields: &mut Reader<'_>,
        _name: &'static str,
    ) -> Result<Option<RequestId>, DecodeError> {
        (flags & Self::FLAGS == 0).then(|| fields.request()).transpose()
    }
}

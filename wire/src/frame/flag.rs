//! FLAG and FLAGGED: what a user has chosen for a channel in the list of chats.

use super::layout::{layout, simple};
use crate::error::DecodeError;
use crate::ids::{ChannelId, ServerTs};

layout! {
    /// FLAG: changes one of the user's choices for a channel. READ_UPDATE shows the result to all sessions of the user.
    #[derive(Copy)]
    pub struct Flag {
        channel: ChannelId,
        change: FlagChange,
    }
}

layout! {
    /// FLAGGED, and the answer to every other request that only has to be confirmed.
    pub struct Done;
}

/// Which messages of a channel notify the user.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum NotifyLevel {
    /// All messages; in a large channel, only those that mention the user.
    #[default]
    All,
    /// Messages that mention the user.
    Mentions,
    /// No messages.
    None,
    /// All messages, also in a large channel.
    Every,
}

/// A user's choices for a channel. All devices of the user share them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InboxFlags {
    /// Which messages notify the user.
    pub notify: NotifyLevel,
    /// No message notifies the user before this time; 0 if the channel is not muted.
    pub muted_until: ServerTs,
    /// Whether the channel is in the archive instead of the list of chats.
    pub is_archived: bool,
    /// Whether the user has marked the channel as unread. This does not change the read mark.
    pub is_marked_unread: bool,
}

/// One change of [`InboxFlags`], or the answer to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlagChange {
    /// Sets [`InboxFlags::notify`].
    Notify(NotifyLevel),
    /// Sets [`InboxFlags::muted_until`], at most 2⁴⁸ − 1.
    MutedUntil(ServerTs),
    /// Sets [`InboxFlags::is_archived`].
    Archived(bool),
    /// Sets [`InboxFlags::is_marked_unread`].
    MarkedUnread(bool),
    /// Accepts or declines a request (SPEC W-CON-4).
    Accepted(bool),
}

impl NotifyLevel {
    /// The number on the wire.
    pub fn number(self) -> u8 {
        match self {
            Self::All => 0,
            Self::Mentions => 1,
            Self::None => 2,
            Self::Every => 3,
        }
    }

    /// The level with this number.
    pub fn from_number(number: u8) -> Option<Self> {
        match number {
            0 => Some(Self::All),
            1 => Some(Self::Mentions),
            2 => Some(Self::None),
            3 => Some(Self::Every),
            _ => None,
        }
    }
}

const ARCHIVED: u8 = 0x02;
const MARKED_UNREAD: u8 = 0x04;
const NOTIFY_SHIFT: u8 = 3;
const NOTIFY_BITS: u8 = 0x03;

impl InboxFlags {
    /// The bits of `state` that [`Self::from_bits`] reads (SPEC §11).
    pub const BITS: u8 = ARCHIVED | MARKED_UNREAD | NOTIFY_BITS << NOTIFY_SHIFT;

    /// Whether a message that arrives at `now` may notify the user, for instance by a push notification.
    pub fn notifies(&self, is_mention: bool, now: ServerTs) -> bool {
        now >= self.muted_until
            && match self.notify {
                NotifyLevel::All | NotifyLevel::Every => true,
                NotifyLevel::Mentions => is_mention,
                NotifyLevel::None => false,
            }
    }

    /// Applies a change; returns whether anything is different now.
    pub fn apply(&mut self, change: FlagChange) -> bool {
        let before = *self;
        match change {
            FlagChange::Notify(level) => self.notify = level,
            FlagChange::MutedUntil(until) => self.muted_until = until,
            FlagChange::Archived(is_archived) => self.is_archived = is_archived,
            FlagChange::MarkedUnread(is_marked) => self.is_marked_unread = is_marked,
            FlagChange::Accepted(_) => {}
        }
        *self != before
    }

    /// Everything except the time, as bits of `state` in an entry of SYNCED.
    pub fn bits(&self) -> u8 {
        let archived = if self.is_archived { ARCHIVED } else { 0 };
        let unread = if self.is_marked_unread { MARKED_UNREAD } else { 0 };
        archived | unread | self.notify.number() << NOTIFY_SHIFT
    }

    /// The inverse of [`Self::bits`]. Other bits are ignored.
    pub fn from_bits(bits: u8, muted_until: ServerTs) -> Self {
        Self {
            notify: NotifyLevel::from_number(bits >> NOTIFY_SHIFT & NOTIFY_BITS).unwrap_or_default(),
            muted_until,
            is_archived: bits & ARCHIVED != 0,
            is_marked_unread: bits & MARKED_UNREAD != 0,
        }
    }
}

impl FlagChange {
    /// Number of the flag and its new value, as in FLAG.
    pub fn numbers(self) -> (u8, u64) {
        match self {
            Self::Notify(level) => (1, level.number().into()),
            Self::MutedUntil(until) => (2, until.0),
            Self::Archived(is_archived) => (3, is_archived.into()),
            Self::MarkedUnread(is_marked) => (4, is_marked.into()),
            Self::Accepted(is_accepted) => (5, is_accepted.into()),
        }
    }

    /// The inverse of [`Self::numbers`]; `None` if the flag does not exist or cannot have the value.
    pub fn from_numbers(flag: u8, value: u64) -> Option<Self> {
        match (flag, value) {
            (1, _) => NotifyLevel::from_number(u8::try_from(value).ok()?).map(Self::Notify),
            (2, 0..=0xffff_ffff_ffff) => Some(Self::MutedUntil(ServerTs(value))),
            (3, 0 | 1) => Some(Self::Archived(value == 1)),
            (4, 0 | 1) => Some(Self::MarkedUnread(value == 1)),
            (5, 0 | 1) => Some(Self::Accepted(value == 1)),
            _ => None,
        }
    }
}

simple! {
    FlagChange: 2, |change, out| {
        let (flag, value) = change.numbers();
        out.byte(flag);
        value.write(out);
    }, |fields| FlagChange::from_numbers(fields.byte()?, fields.varint()?).ok_or(DecodeError::BadValue("flag"));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn level_mute_and_mention_decide_what_notifies() {
        use NotifyLevel::{All, Every, Mentions, None};
        let now = ServerTs(1_000);
        for (notify, muted_until, plain, mention) in [
            (All, 0, true, true),
            (All, 1_000, true, true),
            (All, 1_001, false, false),
            (Mentions, 0, false, true),
            (Mentions, 1_001, false, false),
            (None, 0, false, false),
            (None, 1_001, false, false),
            (Every, 0, true, true),
            (Every, 1_001, false, false),
        ] {
            let flags = InboxFlags { notify, muted_until: ServerTs(muted_until), ..InboxFlags::default() };
            assert_eq!(
                (flags.notifies(false, now), flags.notifies(true, now)),
                (plain, mention),
                "{flags:?}"
            );
        }
    }

    #[test]
    fn unknown_flags_and_impossible_values_are_refused() {
        for (flag, value) in [(0, 0), (1, 4), (1, 256), (2, 1 << 48), (3, 2), (4, 2), (5, 2), (6, 0)] {
            assert_eq!(FlagChange::from_numbers(flag, value), None, "{flag} {value}");
        }
    }
}

//! DESCRIBE, SETTINGS, CONFIGURE and MODERATE.

use super::channel::ChannelClass;
use super::fields::{Reader, Writer};
use super::layout::{Layout, layout};
use crate::attributes::Attributes;
use crate::error::DecodeError;
use crate::ids::{ChannelId, MemberNo, Seq, ServerTs, UserId};
use crate::role::Role;
use crate::settings::ChannelSettings;

layout! {
    /// DESCRIBE: get the settings of a channel.
    #[derive(Copy)]
    pub struct Describe {
        channel: ChannelId,
    }

    /// SETTINGS: the settings of a channel, and the state of the member who asked.
    pub struct Settings {
        channel: ChannelId,
        class: ChannelClass,
        /// Its newest event. All changes up to there are included.
        head: Seq,
        member: MemberNo,
        role: Role,
        /// Until when the member is muted; 0 if the member is not.
        until: ServerTs,
        /// Those that are not the default; see [`Settings::values`].
        settings: Attributes,
    }

    /// CONFIGURE: change settings of a channel.
    pub struct Configure {
        channel: ChannelId,
        /// Made by [`crate::Setting::write_all`].
        changes: Attributes,
    }

    /// MODERATE: change the role of a member, or mute or ban a user.
    #[derive(Copy)]
    pub struct Moderate {
        channel: ChannelId,
        /// In a frame, nil means the sender.
        user: UserId,
        measure: Measure,
    }
}

impl Settings {
    /// All settings of the channel.
    pub fn values(&self) -> ChannelSettings {
        ChannelSettings::read(self.settings.as_ref())
    }
}

/// What happens to a member. A time that has passed lifts a mute or a ban; [`ServerTs::MAX`] is for good.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The member gets this role.
    Role(Role),
    /// The member cannot send until this time.
    Mute(ServerTs),
    /// The user is removed, and cannot come back until this time.
    Ban(ServerTs),
}

/// MODERATE: flags, bits 0 and 1.
const MEASURE: u8 = 0x03;
const ROLE: u8 = 0;
const MUTE: u8 = 1;
const BAN: u8 = 2;

impl Layout<'_> for Measure {
    const FLAGS: u8 = MEASURE;

    fn flags(&self) -> u8 {
        match self {
            Self::Role(_) => ROLE,
            Self::Mute(_) => MUTE,
            Self::Ban(_) => BAN,
        }
    }

    fn write(&self, out: &mut impl Writer) {
        match self {
            Self::Role(role) => role.write(out),
            Self::Mute(until) | Self::Ban(until) => until.write(out),
        }
    }

    fn read(flags: u8, fields: &mut Reader<'_>) -> Result<Self, DecodeError> {
        match flags & MEASURE {
            // A request cannot ask for a role that this version does not know (SPEC W-FIELD-2).
            ROLE => Role::from_number(fields.byte()?).map(Self::Role).ok_or(DecodeError::BadValue("role")),
            MUTE => fields.ts().map(Self::Mute),
            BAN => fields.ts().map(Self::Ban),
            _ => Err(DecodeError::BadFlags(flags)),
        }
    }
}

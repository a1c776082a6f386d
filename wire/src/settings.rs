//! The settings of a channel, and the state of a member.
//!
//! Settings travel in the form of attributes: `id │ length │ value …`, with rising ids. An empty value stands for the
//! default, so that a list of changes can reset a setting, and a channel without settings has an empty list.

mod text;

use bytes::BytesMut;

pub use self::text::legible;
use crate::attributes::{Attributes, AttributesRef};
use crate::cause::Cause;
use crate::ids::{BlobId, Seq};
use crate::limits::{AVATAR_MAX, NAME_MAX, SLOW_MODE_S_MAX, TOPIC_MAX};
use crate::role::Role;
use crate::varint;

/// One setting with its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Setting {
    /// The name that members see; empty if the channel has none.
    Name(Box<str>),
    /// The subject of the channel. It may have several lines.
    Topic(Box<str>),
    /// Identifies a picture, either a blob ([`Setting::photo`]) or in a form that clients define.
    Avatar(Box<str>),
    /// The lowest role that may send messages.
    Post(Role),
    /// The lowest role that may add people.
    Add(Role),
    /// The lowest role that may mention everyone.
    MentionAll(Role),
    /// The lowest role that may change name, topic and avatar.
    Rename(Role),
    /// Seconds between two messages of a member; 0 for no limit.
    SlowMode(u32),
    /// Whether users who join can read only the events from their joining on.
    HideHistory(bool),
    /// Whether an open channel is in the directory.
    Listed(bool),
    /// Invitation links that were made before this event are revoked.
    InvitationsFrom(Seq),
    /// Whether the channel takes no more messages.
    Archived(bool),
    /// Whether a group has become an open channel. That cannot be undone.
    Open(bool),
    /// Users who join cannot read the events before this one.
    HistoryFrom(Seq),
}

/// The lowest role that each operation needs, the pause between messages, and what new members can read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    /// The lowest role that may send messages.
    pub post: Role,
    /// The lowest role that may add people.
    pub add: Role,
    /// The lowest role that may mention everyone.
    pub mention_all: Role,
    /// The lowest role that may change name, topic and avatar.
    pub rename: Role,
    /// Seconds between two messages of a member; 0 for no limit. Admins and owners are exempt.
    pub slow_mode_s: u32,
    /// Whether users who join can read only the events from their joining on (SPEC W-SET-8).
    pub hides_history: bool,
    /// Whether the channel takes no more messages (SPEC W-SET-14).
    pub is_archived: bool,
}

impl Rules {
    /// The rules of a channel without settings.
    pub const DEFAULT: Self = Self {
        post: Role::Member,
        add: Role::Member,
        mention_all: Role::Member,
        rename: Role::Admin,
        slow_mode_s: 0,
        hides_history: false,
        is_archived: false,
    };
}

impl Default for Rules {
    fn default() -> Self {
        Self::DEFAULT
    }
}

/// All settings of a channel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChannelSettings {
    /// The name that members see; empty if the channel has none.
    pub name: Box<str>,
    /// The subject of the channel.
    pub topic: Box<str>,
    /// Identifies a picture.
    pub avatar: Box<str>,
    /// What members may do.
    pub rules: Rules,
    /// Whether an open channel is in the directory.
    pub is_listed: bool,
    /// Invitation links that were made before this event are revoked.
    pub invitations_from: Seq,
    /// Whether an open channel began as a group (SPEC W-SET-15).
    pub is_opened: bool,
    /// Users who join cannot read the events before this one (SPEC W-SET-16).
    pub history_from: Seq,
}

/// Begins an avatar that names a blob (SPEC W-SET-11).
const PHOTO: &str = "blob:";

impl Setting {
    /// The avatar that names a blob of the channel.
    pub fn photo(blob: BlobId) -> Self {
        Self::Avatar(format!("{PHOTO}{blob}").into())
    }

    /// The blob that an avatar names.
    pub fn photo_in(avatar: &str) -> Option<BlobId> {
        avatar.strip_prefix(PHOTO)?.parse().ok()
    }

    /// The id of [`Self::HideHistory`].
    pub const HIDE_HISTORY: u16 = 9;

    /// The id of [`Self::Archived`]. Throng 0.1 has the lower ids.
    pub const ARCHIVED: u16 = 12;

    /// Reads a setting.
    ///
    /// # Errors
    /// Why a server refuses the change (SPEC W-SET-2).
    pub fn read(id: u16, value: &[u8]) -> Result<Self, Cause> {
        let role = |default| match value {
            [] => Ok(default),
            &[number] => Role::from_number(number).filter(|role| *role > Role::Reader).ok_or(Cause::Setting),
            _ => Err(Cause::Setting),
        };
        let flag = || if matches!(value, [] | [0 | 1]) { Ok(value == [1]) } else { Err(Cause::Setting) };
        Ok(match id {
            1 => Self::Name(text::read(value, NAME_MAX, false)?),
            2 => Self::Topic(text::read(value, TOPIC_MAX, true)?),
            3 => Self::Avatar(text::read(value, AVATAR_MAX, false)?),
            4 => Self::Post(role(Rules::DEFAULT.post)?),
            5 => Self::Add(role(Rules::DEFAULT.add)?),
            6 => Self::MentionAll(role(Rules::DEFAULT.mention_all)?),
            7 => Self::Rename(role(Rules::DEFAULT.rename)?),
            8 => Self::SlowMode(
                u32::try_from(number(value)?)
                    .ok()
                    .filter(|s| *s <= SLOW_MODE_S_MAX)
                    .ok_or(Cause::SlowMode)?,
            ),
            Self::HIDE_HISTORY => Self::HideHistory(flag()?),
            10 => Self::Listed(flag()?),
            11 => Self::InvitationsFrom(Seq(number(value)?)),
            Self::ARCHIVED => Self::Archived(flag()?),
            13 => Self::Open(flag()?),
            14 => Self::HistoryFrom(Seq(number(value)?)),
            _ => return Err(Cause::Setting),
        })
    }

    /// Reads a list of changes.
    ///
    /// # Errors
    /// Why a server refuses the list (SPEC W-SET-2).
    pub fn read_all(changes: AttributesRef<'_>) -> Result<Vec<Self>, Cause> {
        changes.iter().map(|(id, value)| Self::read(id, value)).collect()
    }

    /// The list that contains these settings.
    ///
    /// # Errors
    /// [`Cause::SettingTwice`] if a setting occurs twice, or a text is too long.
    pub fn write_all(settings: &[Self]) -> Result<Attributes, Cause> {
        let values: Vec<_> = settings.iter().map(|setting| (setting.id(), setting.value())).collect();
        Attributes::new(values.iter().map(|(id, value)| (*id, &value[..]))).map_err(|_| Cause::SettingTwice)
    }

    /// Whether the setting describes the channel, and does not change what members may do.
    pub fn is_description(&self) -> bool {
        matches!(self, Self::Name(_) | Self::Topic(_) | Self::Avatar(_))
    }

    fn id(&self) -> u16 {
        match self {
            Self::Name(_) => 1,
            Self::Topic(_) => 2,
            Self::Avatar(_) => 3,
            Self::Post(_) => 4,
            Self::Add(_) => 5,
            Self::MentionAll(_) => 6,
            Self::Rename(_) => 7,
            Self::SlowMode(_) => 8,
            Self::HideHistory(_) => Self::HIDE_HISTORY,
            Self::Listed(_) => 10,
            Self::InvitationsFrom(_) => 11,
            Self::Archived(_) => Self::ARCHIVED,
            Self::Open(_) => 13,
            Self::HistoryFrom(_) => 14,
        }
    }

    /// The value; empty for the default.
    fn value(&self) -> BytesMut {
        let role =
            |role: Role, default| if role == default { BytesMut::new() } else { [role.number()][..].into() };
        match self {
            Self::Name(text) | Self::Topic(text) | Self::Avatar(text) => text.as_bytes().into(),
            Self::Post(lowest) => role(*lowest, Rules::DEFAULT.post),
            Self::Add(lowest) => role(*lowest, Rules::DEFAULT.add),
            Self::MentionAll(lowest) => role(*lowest, Rules::DEFAULT.mention_all),
            Self::Rename(lowest) => role(*lowest, Rules::DEFAULT.rename),
            Self::SlowMode(seconds) => number_value((*seconds).into()),
            Self::HideHistory(is_on) | Self::Listed(is_on) | Self::Archived(is_on) | Self::Open(is_on) => {
                number_value((*is_on).into())
            }
            Self::InvitationsFrom(seq) | Self::HistoryFrom(seq) => number_value(seq.0.min(varint::MAX)),
        }
    }
}

fn number_value(number: u64) -> BytesMut {
    let mut value = BytesMut::new();
    if number > 0 {
        varint::encode(number, &mut value);
    }
    value
}

fn number(mut value: &[u8]) -> Result<u64, Cause> {
    if value.is_empty() {
        return Ok(0);
    }
    varint::decode(&mut value).ok().filter(|_| value.is_empty()).ok_or(Cause::Setting)
}

impl ChannelSettings {
    /// Changes one setting; returns false if it already had this value.
    pub fn set(&mut self, setting: &Setting) -> bool {
        fn replace<T: Clone + PartialEq>(old: &mut T, new: &T) -> bool {
            let is_new = old != new;
            old.clone_from(new);
            is_new
        }
        match setting {
            Setting::Name(name) => replace(&mut self.name, name),
            Setting::Topic(topic) => replace(&mut self.topic, topic),
            Setting::Avatar(avatar) => replace(&mut self.avatar, avatar),
            Setting::Post(lowest) => replace(&mut self.rules.post, lowest),
            Setting::Add(lowest) => replace(&mut self.rules.add, lowest),
            Setting::MentionAll(lowest) => replace(&mut self.rules.mention_all, lowest),
            Setting::Rename(lowest) => replace(&mut self.rules.rename, lowest),
            Setting::SlowMode(seconds) => replace(&mut self.rules.slow_mode_s, seconds),
            Setting::HideHistory(is_hidden) => replace(&mut self.rules.hides_history, is_hidden),
            Setting::Listed(is_listed) => replace(&mut self.is_listed, is_listed),
            Setting::InvitationsFrom(seq) => replace(&mut self.invitations_from, seq),
            Setting::Archived(is_archived) => replace(&mut self.rules.is_archived, is_archived),
            Setting::Open(is_opened) => replace(&mut self.is_opened, is_opened),
            Setting::HistoryFrom(seq) => replace(&mut self.history_from, seq),
        }
    }

    /// Reads settings. Those that this version does not know are skipped (SPEC W-SET-4).
    pub fn read(settings: AttributesRef<'_>) -> Self {
        let mut all = Self::default();
        for (id, value) in settings.iter() {
            if let Ok(setting) = Setting::read(id, value) {
                all.set(&setting);
            }
        }
        all
    }

    /// All settings that do not have their default value.
    pub fn write(&self) -> Attributes {
        let Self { name, topic, avatar, rules, is_listed, invitations_from, is_opened, history_from } =
            self.clone();
        let all = [
            Setting::Name(name),
            Setting::Topic(topic),
            Setting::Avatar(avatar),
            Setting::Post(rules.post),
            Setting::Add(rules.add),
            Setting::MentionAll(rules.mention_all),
            Setting::Rename(rules.rename),
            Setting::SlowMode(rules.slow_mode_s),
            Setting::HideHistory(rules.hides_history),
            Setting::Listed(is_listed),
            Setting::InvitationsFrom(invitations_from),
            Setting::Archived(rules.is_archived),
            Setting::Open(is_opened),
            Setting::HistoryFrom(history_from),
        ];
        let changed: Vec<_> = all.into_iter().filter(|setting| !setting.value().is_empty()).collect();
        Setting::write_all(&changed).expect("each setting occurs once, and all at their longest fit")
    }
}

#[cfg(test)]
#[path = "settings/tests.rs"]
mod tests;

//! The members of a chat while its events are planned. They change as they will on the server.

use std::cmp::Reverse;
use std::collections::HashMap;

use anyhow::Result;
use bytes::Bytes;
use throng_wire::event::{Membership, Restriction, Standing};
use throng_wire::frame::Role;
use throng_wire::limits::{AVATAR_MAX, NAME_MAX, TOPIC_MAX};
use throng_wire::settings::legible;
use throng_wire::{Attributes, ChannelSettings, Content, EventKind, MemberNo, Rules, Seq, Setting, UserId};

use super::events::Events;

#[derive(Clone, Copy)]
pub(super) struct Member {
    pub(super) number: MemberNo,
    pub(super) is_present: bool,
    /// The member cannot refer to earlier events.
    pub(super) floor: Seq,
    /// The event with which they last left.
    left: Option<Seq>,
    role: Role,
    restriction: Restriction,
}

pub(super) struct Members {
    all: HashMap<UserId, Member>,
    /// The roles that members get as they join, because the export does not say when they got them.
    pub(super) first_roles: HashMap<UserId, Role>,
    /// The chat's settings, until its first member has set them.
    settings: Option<ChannelSettings>,
    hides_history: bool,
    history_from: Seq,
    /// Whether the chat has yet to be archived.
    awaits_archiving: bool,
    present: usize,
    /// The most members at any time.
    pub(super) most: usize,
}

impl Members {
    /// A direct chat has no settings.
    pub(super) fn new(settings: Option<ChannelSettings>) -> Self {
        Self {
            all: HashMap::new(),
            first_roles: HashMap::new(),
            awaits_archiving: settings.as_ref().is_some_and(|it| it.rules.is_archived),
            settings,
            hides_history: false,
            history_from: Seq(0),
            present: 0,
            most: 0,
        }
    }

    pub(super) fn ever(&self) -> usize {
        self.all.len()
    }

    pub(super) fn present(&self, user: &UserId) -> Option<Member> {
        self.all.get(user).copied().filter(|member| member.is_present)
    }

    /// Returns a member, who joins unless they are present.
    pub(super) fn join(&mut self, events: &mut Events<'_>, user: UserId) -> Result<Member> {
        if let Some(member) = self.present(&user) {
            return Ok(member);
        }
        let number = MemberNo(self.all.len() as u32 + 1);
        let role = if self.all.is_empty() { Role::Owner } else { Role::Member };
        let new = Member {
            number,
            is_present: true,
            floor: Seq(0),
            left: None,
            role,
            restriction: Restriction::None,
        };
        let member = self.all.entry(user).or_insert(new);
        let seq = events.push(
            member.number,
            own(EventKind::JOINED, Membership { user, member: member.number }.encode()),
        )?;
        member.is_present = true;
        // SPEC W-SET-8 and W-SET-16
        member.floor = match member.left {
            _ if self.hides_history => seq,
            Some(left) if left >= self.history_from => member.floor.min(self.history_from),
            _ => self.history_from,
        };
        if matches!(member.restriction, Restriction::Banned(_)) {
            member.restriction = Restriction::None;
        }
        let member = *member;
        self.present += 1;
        self.most = self.most.max(self.present);
        if let Some(settings) =
            self.settings.take().map(storable).filter(|it| *it != ChannelSettings::default())
        {
            events.push(member.number, changed(&settings.write()))?;
        }
        if let Some(&role) = self.first_roles.get(&user) {
            self.set_role(events, user, role)?;
        }
        Ok(member)
    }

    pub(super) fn leave(&mut self, events: &mut Events<'_>, user: UserId) -> Result<()> {
        let Some(member) = self.all.get_mut(&user).filter(|member| member.is_present) else { return Ok(()) };
        member.is_present = false;
        member.role = member.role.min(Role::Member);
        self.present -= 1;
        let left = own(EventKind::LEFT, Membership { user, member: member.number }.encode());
        member.left = Some(events.push(member.number, left)?);
        Ok(())
    }

    pub(super) fn set_role(&mut self, events: &mut Events<'_>, user: UserId, role: Role) -> Result<()> {
        let restriction = self.all.get(&user).map_or(Restriction::None, |member| member.restriction);
        self.set_standing(events, user, (role, restriction))
    }

    /// Changes a present or former member.
    pub(super) fn set_standing(
        &mut self,
        events: &mut Events<'_>,
        user: UserId,
        (role, restriction): (Role, Restriction),
    ) -> Result<()> {
        if !self.all.contains_key(&user) {
            self.join(events, user)?;
        }
        let member = self.all.get_mut(&user).expect("they have joined");
        if (member.role, member.restriction) != (role, restriction) {
            member.role = role;
            member.restriction = restriction;
            let standing = Standing { member: Membership { user, member: member.number }, role, restriction };
            events.push(member.number, own(EventKind::ROLE, standing.encode()))?;
        }
        Ok(())
    }

    /// Decides whether those who join from now on can read what came before.
    pub(super) fn hide_history(
        &mut self,
        events: &mut Events<'_>,
        by: UserId,
        is_hidden: bool,
    ) -> Result<()> {
        if self.hides_history != is_hidden {
            self.configure(events, by, Setting::HideHistory(is_hidden))?;
            self.hides_history = is_hidden;
        }
        Ok(())
    }

    /// Keeps the events before `from` from those who join from now on.
    pub(super) fn hide_earlier(&mut self, events: &mut Events<'_>, by: UserId, from: Seq) -> Result<()> {
        if self.history_from != from {
            self.configure(events, by, Setting::HistoryFrom(from))?;
            self.history_from = from;
        }
        Ok(())
    }

    /// Archives the chat, if it is archived in the export. The member with the highest role does it, or `otherwise` if all have left.
    pub(super) fn archive(&mut self, events: &mut Events<'_>, otherwise: UserId) -> Result<()> {
        if std::mem::take(&mut self.awaits_archiving) {
            let present = self.all.iter().filter(|(_, member)| member.is_present);
            let highest = present.max_by_key(|(_, member)| (member.role, Reverse(member.number)));
            let by = highest.map_or(otherwise, |(user, _)| *user);
            self.configure(events, by, Setting::Archived(true))?;
        }
        Ok(())
    }

    fn configure(&mut self, events: &mut Events<'_>, by: UserId, setting: Setting) -> Result<()> {
        let member = self.join(events, by)?;
        let change = Setting::write_all(&[setting]).expect("one number fits");
        events.push(member.number, changed(&change)).map(drop)
    }
}

fn own(kind: EventKind, body: Bytes) -> Content {
    Content { kind, attributes: Attributes::NONE, body }
}

fn changed(settings: &Attributes) -> Content {
    own(EventKind::SETTINGS, Bytes::copy_from_slice(settings.as_ref().as_bytes()))
}

/// Returns the settings with texts that the server stores as they are. Later events hide the history, and archive the chat.
fn storable(settings: ChannelSettings) -> ChannelSettings {
    let line = |text: &str| legible(text.replace(char::is_control, " ").trim()).unwrap_or_default();
    let cut = |text: String, bytes_max| text[..text.floor_char_boundary(bytes_max)].trim().into();
    let settings = ChannelSettings {
        name: cut(line(&settings.name), NAME_MAX),
        topic: cut(Vec::from_iter(settings.topic.lines().map(line)).join("\n"), TOPIC_MAX),
        avatar: cut(line(&settings.avatar), AVATAR_MAX),
        rules: Rules { hides_history: false, is_archived: false, ..settings.rules },
        ..settings
    };
    ChannelSettings::read(settings.write().as_ref())
}

//! Roles, mutes, bans, settings and pins of one channel (SPEC §8, §12), as they follow from its events.

use std::collections::{BTreeMap, BTreeSet};

// Ids of settings.
pub(super) const NAME: u16 = 1;
const POST: u16 = 4;
const ADD: u16 = 5;
const MENTION_ALL: u16 = 6;
const RENAME: u16 = 7;
const SLOW_MODE: u16 = 8;
pub(super) const HIDE_HISTORY: u16 = 9;

/// Values of settings by id, as on the wire. An empty or missing value stands for the default.
pub type Settings = BTreeMap<u16, Vec<u8>>;

/// A role. Higher ones have more rights.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// Only reads, and deletes own messages.
    Reader,
    /// The role of new members.
    #[default]
    Member,
    /// Moderates readers and members.
    Admin,
    /// The role of the creator.
    Owner,
}

impl Rank {
    /// The role with this number on the wire.
    pub fn of(number: u8) -> Self {
        match number {
            0 => Self::Member,
            1 => Self::Owner,
            2 => Self::Admin,
            _ => Self::Reader,
        }
    }
}

/// What applies to a present or former member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The role, regardless of a mute.
    pub rank: Rank,
    /// End of a mute in milliseconds, or 0.
    pub muted_until: u64,
    /// End of a ban in milliseconds, or 0.
    pub banned_until: u64,
}

/// What an event does. Members and messages are named by their numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    /// Send a message.
    Post,
    /// Send a message that mentions everyone.
    PostToAll,
    /// Edit this message.
    Edit(u64),
    /// Delete this message.
    Delete(u64),
    /// Add or remove a reaction.
    React,
    /// Pin (true) or unpin this message.
    Pin(u64, bool),
    /// Add this member.
    Add(u32),
    /// Remove this member.
    Remove(u32),
    /// Change the role, mute or ban of this member.
    Moderate(u32, Status),
    /// Change these settings.
    Configure(Settings),
}

/// The part of a channel's state that members can read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChannelState {
    /// Settings that do not have their default value.
    pub settings: Settings,
    /// Present members and banned users. Mutes and bans that have expired are included.
    pub members: BTreeMap<u32, Status>,
    /// Pinned messages.
    pub pins: BTreeSet<u64>,
}

/// A group after some of its events. Its creator is the only owner and never leaves.
#[derive(Debug, Default)]
pub(super) struct Rules {
    settings: Settings,
    statuses: BTreeMap<u32, Status>,
    present: BTreeSet<u32>,
    /// By member: the time of its last message in slow mode.
    posted: BTreeMap<u32, u64>,
    /// By message that is not deleted: its sender.
    authors: BTreeMap<u64, u32>,
    pins: BTreeSet<u64>,
}

impl Rules {
    /// Whether an event may be stored next.
    pub(super) fn allows(&self, sender: u32, ts: u64, act: &Act) -> bool {
        let is_possible = match act {
            Act::Add(_) if self.statuses.is_empty() => return true, // the creator
            Act::Post | Act::PostToAll => self.next_post(sender).is_none_or(|next| next <= ts),
            Act::Edit(target) | Act::Delete(target) => self.authors.contains_key(target),
            Act::Pin(target, pins) => {
                self.authors.contains_key(target) && self.pins.contains(target) != *pins
            }
            Act::Add(member) => !self.present.contains(member),
            Act::Remove(member) => self.present.contains(member),
            Act::Moderate(member, status) => self.status(*member) != *status,
            Act::React | Act::Configure(_) => true,
        };
        is_possible && self.present.contains(&sender) && self.has_right(sender, ts, act)
    }

    /// Whether a member has the right to do something. Without it, the answer is FORBIDDEN.
    pub(super) fn has_right(&self, sender: u32, ts: u64, act: &Act) -> bool {
        let own = self.status(sender);
        let rank = if ts < own.muted_until { Rank::Reader } else { own.rank };
        let may = |id| rank >= self.lowest(id);
        let wrote = |target| self.authors.get(target) == Some(&sender);
        let outranks = |member| rank >= Rank::Admin && rank > self.status(member).rank;
        match act {
            Act::Post => may(POST),
            Act::PostToAll => may(POST) && may(MENTION_ALL),
            Act::Edit(target) => may(POST) && wrote(target),
            Act::Delete(target) => rank >= Rank::Admin || wrote(target),
            Act::React => rank >= Rank::Member,
            Act::Pin(..) => may(RENAME),
            Act::Add(member) => {
                let is_hidden = self.settings.get(&HIDE_HISTORY).is_some_and(|value| value == &[1]);
                let takes_past =
                    is_hidden && self.statuses.contains_key(member) && !self.present.contains(member);
                may(ADD) && self.status(*member).banned_until <= ts && (rank >= Rank::Admin || !takes_past)
            }
            Act::Remove(member) => *member == sender || outranks(*member),
            Act::Moderate(member, to) if *member == sender => {
                own.rank != Rank::Owner && to.rank < own.rank && *to == Status { rank: to.rank, ..own }
            }
            Act::Moderate(_, to) if to.rank == Rank::Owner && ts < to.muted_until => false,
            Act::Moderate(member, to) => outranks(*member) && (to.rank < rank || rank == Rank::Owner),
            Act::Configure(changes) => {
                changes.keys().all(|id| if *id < POST { may(RENAME) } else { rank >= Rank::Admin })
            }
        }
    }

    /// Applies the next event.
    pub(super) fn apply(&mut self, seq: u64, sender: u32, ts: u64, act: &Act) {
        match act {
            Act::Post | Act::PostToAll => {
                self.authors.insert(seq, sender);
                if self.settings.contains_key(&SLOW_MODE) {
                    self.posted.insert(sender, ts);
                }
            }
            Act::Edit(_) | Act::React => {}
            Act::Delete(target) => {
                self.authors.remove(target);
                self.pins.remove(target);
            }
            Act::Pin(target, true) => _ = self.pins.insert(*target),
            Act::Pin(target, false) => _ = self.pins.remove(target),
            Act::Add(member) => self.add(*member),
            Act::Remove(member) => {
                self.present.remove(member);
                self.statuses.entry(*member).and_modify(|status| status.rank = status.rank.min(Rank::Member));
            }
            Act::Moderate(member, status) => _ = self.statuses.insert(*member, *status),
            Act::Configure(changes) => {
                self.settings.extend(changes.clone());
                self.settings.retain(|_, value| !value.is_empty());
            }
        }
    }

    fn add(&mut self, member: u32) {
        let before = self.status(member);
        let rank = if self.statuses.is_empty() { Rank::Owner } else { before.rank };
        self.statuses.insert(member, Status { rank, banned_until: 0, ..before });
        self.present.insert(member);
    }

    /// What members read if retention has deleted the events below `floor`.
    pub(super) fn state(&self, floor: u64) -> ChannelState {
        let mut members = self.statuses.clone();
        members.retain(|member, status| self.present.contains(member) || status.banned_until > 0);
        ChannelState {
            settings: self.settings.clone(),
            members,
            pins: self.pins.range(floor..).copied().collect(),
        }
    }

    pub(super) fn status(&self, member: u32) -> Status {
        self.statuses.get(&member).copied().unwrap_or_default()
    }

    /// The earliest time of a member's next message, if slow mode limits it.
    pub(super) fn next_post(&self, member: u32) -> Option<u64> {
        let seconds = self.setting(SLOW_MODE).filter(|_| self.status(member).rank < Rank::Admin)?;
        Some(self.posted.get(&member)? + u64::from(seconds) * 1_000)
    }

    /// The lowest role that a setting allows.
    fn lowest(&self, id: u16) -> Rank {
        self.setting(id).map_or(if id == RENAME { Rank::Admin } else { Rank::Member }, Rank::of)
    }

    /// A setting of one byte: a role, or fewer than 64 seconds.
    fn setting(&self, id: u16) -> Option<u8> {
        self.settings.get(&id)?.first().copied()
    }
}

//! The lists of members who are typing, one for each channel (SPEC §17).
//!
//! ```text
//!   TYPING ─► list of the channel ─► changed: at once, but at most every second ─► subscribed gateways
//!                                 └► unchanged: every five seconds, until it is empty
//! ```
//!
//! The cost depends on the number of channels, not on how many members type in them. All of this is soft state: after a
//! change of leader, clients drop the old lists by themselves (SPEC W-TYP-5).

use std::collections::{BTreeMap, BTreeSet};

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::event::{Event, EventKind, Membership};
use throng_wire::ids::{ChannelId, MemberNo, UserId};
use throng_wire::limits::TYPING_MEMBERS_MAX;
use throng_wire::link::ToGateway;

use super::{Output, Presence};
use crate::context::{Context, Who};
use crate::fatal::Fatal;
use crate::limits::{
    TYPING_CHANNEL_MEMBERS_MAX, TYPING_CHANNELS_MAX, TYPING_KEPT, TYPING_PACE, TYPING_REPEAT,
};

impl Presence {
    /// Handles a member who is typing or has stopped, may write, and is on neither side of a block. A stale list of
    /// members is good enough: gateways accept the frame only from subscribed sessions, and end subscriptions in the
    /// order of the channel's events.
    pub(crate) fn handle_typing(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        (tenant, user): Who,
        channel: ChannelId,
        has_stopped: bool,
    ) -> Result<(), Fatal> {
        if !cx.leaders.serves(cx.channel_shard(&channel)) || cx.is_busy {
            return Ok(());
        }
        let Some(view) = cx.machines.read_channel(&channel, tenant, &user)? else { return Ok(()) };
        let may_write = view.is_present && !view.is_invited && view.silent_until <= cx.wall;
        if may_write && !view.has_block && view.members <= TYPING_CHANNEL_MEMBERS_MAX {
            match has_stopped {
                true => self.typing.ended(channel, view.member),
                false => self.typing.began(cx.now, channel, (user, view.member)),
            }
            self.send_typing(cx.now);
        }
        Ok(())
    }

    /// Handles a new event of a channel: a member who sends a message or leaves has stopped typing.
    pub(crate) fn handle_event(&mut self, channel: &ChannelId, event: &Event) {
        let has_ended = match event.kind {
            EventKind::MESSAGE => Some(event.sender),
            EventKind::LEFT => Membership::decode(&event.body).map(|left| left.member),
            _ => None, // someone who reacts to a message may still be typing
        };
        if let Some(member) = has_ended {
            self.typing.ended(*channel, member);
        }
    }

    /// Sends the lists that are due.
    pub(super) fn send_typing(&mut self, now: Instant) {
        while let Some((channel, members)) = self.typing.next(now) {
            self.outputs.push_back(Output::ToSubscribers {
                channel,
                message: ToGateway::Typing { channel, members },
            });
        }
    }
}

/// The lists of all channels in which someone is typing.
#[derive(Debug, Default)]
pub(super) struct Typing {
    lists: BTreeMap<ChannelId, List>,
    /// Invariant: exactly the lists, by [`List::due`].
    due: BTreeSet<(Instant, ChannelId)>,
}

#[derive(Debug, Default)]
struct List {
    /// Members, with the time at which each leaves the list. At most [`TYPING_MEMBERS_MAX`].
    members: BTreeMap<MemberNo, (Instant, UserId)>,
    /// Whether the members differ from the list that was sent last.
    has_changed: bool,
    /// When the list was last sent; `None` if it may be sent at once.
    sent_at: Option<Instant>,
}

impl List {
    /// When to call [`Self::take`].
    fn due(&self) -> Instant {
        let Some(sent_at) = self.sent_at else { return Instant::ZERO };
        let earliest = sent_at + TYPING_PACE;
        match self.members.values().min() {
            Some(&(first_to_leave, _)) if !self.has_changed => {
                first_to_leave.min(sent_at + TYPING_REPEAT).max(earliest)
            }
            _ => earliest,
        }
    }

    /// Removes members whose time is over. Returns the list if it has to be sent.
    fn take(&mut self, now: Instant) -> Option<Vec<(UserId, MemberNo)>> {
        let before = self.members.len();
        self.members.retain(|_, (until, _)| *until > now);
        self.has_changed |= self.members.len() < before;
        let repeats = !self.members.is_empty() && self.sent_at.is_none_or(|at| at + TYPING_REPEAT <= now);
        if !self.has_changed && !repeats {
            self.sent_at = self.sent_at.filter(|_| !self.members.is_empty());
            return None;
        }
        self.has_changed = false;
        self.sent_at = Some(now);
        Some(self.members.iter().map(|(member, (_, user))| (*user, *member)).collect())
    }

    /// Whether nothing is left to send or to wait for.
    fn is_over(&self) -> bool {
        self.members.is_empty() && !self.has_changed && self.sent_at.is_none()
    }
}

impl Typing {
    /// Adds a member to a channel's list, or keeps it there. At the limits, new members are ignored.
    fn began(&mut self, now: Instant, channel: ChannelId, (user, member): (UserId, MemberNo)) {
        if self.lists.len() >= TYPING_CHANNELS_MAX && !self.lists.contains_key(&channel) {
            return;
        }
        self.change(channel, |list| {
            if list.members.len() < TYPING_MEMBERS_MAX || list.members.contains_key(&member) {
                list.has_changed |= list.members.insert(member, (now + TYPING_KEPT, user)).is_none();
            }
        });
    }

    /// Removes a member that has sent a message, stopped or left.
    fn ended(&mut self, channel: ChannelId, member: MemberNo) {
        if self.lists.contains_key(&channel) {
            self.change(channel, |list| list.has_changed |= list.members.remove(&member).is_some());
        }
    }

    /// Changes a list, and drops it if it is over.
    fn change<T>(&mut self, channel: ChannelId, change: impl FnOnce(&mut List) -> T) -> T {
        let mut list = self.lists.remove(&channel).unwrap_or_default();
        self.due.remove(&(list.due(), channel));
        let result = change(&mut list);
        if !list.is_over() {
            self.due.insert((list.due(), channel));
            self.lists.insert(channel, list);
        }
        result
    }

    /// The next list to send.
    fn next(&mut self, now: Instant) -> Option<(ChannelId, Vec<(UserId, MemberNo)>)> {
        while let Some(&(_, channel)) = self.due.first().filter(|(at, _)| *at <= now) {
            if let Some(members) = self.change(channel, |list| list.take(now)) {
                return Some((channel, members));
            }
        }
        None
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.due.first().map(|&(at, _)| at)
    }

    /// Drops the channels for which `is_gone` returns true.
    pub(super) fn forget(&mut self, is_gone: impl Fn(&ChannelId) -> bool) {
        self.lists.retain(|channel, _| !is_gone(channel));
        self.due.retain(|(_, channel)| !is_gone(channel));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHANNEL: ChannelId = ChannelId([1; 16]);

    /// Runs the table until `end` and returns what it sends: milliseconds and member numbers.
    fn run(typing: &mut Typing, end: u64) -> Vec<(u64, Vec<u32>)> {
        let mut sent = Vec::new();
        while let Some(at) = typing.poll_timeout().filter(|at| *at <= Instant::from_millis(end)) {
            if let Some((_, members)) = typing.next(at) {
                sent.push((at.as_millis(), members.iter().map(|(_, member)| member.0).collect()));
            }
        }
        sent
    }

    fn began(typing: &mut Typing, at: u64, member: u32) -> Option<Vec<u32>> {
        let now = Instant::from_millis(at);
        typing.began(now, CHANNEL, (UserId::NIL, MemberNo(member)));
        typing.next(now).map(|(_, members)| members.iter().map(|(_, member)| member.0).collect())
    }

    #[test]
    fn changes_within_a_second_leave_as_one_list() {
        // SPEC W-TYP-3.
        let mut typing = Typing::default();
        assert_eq!(began(&mut typing, 10_000, 3), Some(vec![3]), "the first one at once");
        assert_eq!(began(&mut typing, 10_100, 2), None);
        assert_eq!(began(&mut typing, 10_200, 7), None);
        typing.ended(CHANNEL, MemberNo(3));
        assert_eq!(run(&mut typing, 11_500), [(11_000, vec![2, 7])]);
    }

    #[test]
    fn a_list_is_repeated_until_its_members_have_been_silent_for_seven_seconds() {
        // SPEC W-TYP-4.
        let mut typing = Typing::default();
        assert_eq!(began(&mut typing, 10_000, 3), Some(vec![3]));
        assert_eq!(began(&mut typing, 13_000, 3), None, "nothing has changed");
        assert_eq!(run(&mut typing, 60_000), [(15_000, vec![3]), (20_000, vec![])]);
        assert_eq!((typing.lists.len(), typing.due.len()), (0, 0), "nothing is kept");
    }

    #[test]
    fn the_lists_are_bounded() {
        let mut typing = Typing::default();
        (0..100).for_each(|member| typing.began(Instant::ZERO, CHANNEL, (UserId::NIL, MemberNo(member))));
        assert_eq!(run(&mut typing, 0)[0].1, (0..TYPING_MEMBERS_MAX as u32).collect::<Vec<_>>());
        for n in 0..TYPING_CHANNELS_MAX as u128 + 10 {
            typing.began(Instant::ZERO, ChannelId(n.to_be_bytes()), (UserId::NIL, MemberNo(1)));
        }
        assert_eq!(typing.lists.len(), TYPING_CHANNELS_MAX);
    }
}

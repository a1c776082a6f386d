//! Hints that large channels have new messages: for each user at most one in 30 s (SPEC W-SYNC-5).
//!
//! A hint makes the sessions of the user sync, and only users who have synced since the last one get another. So nothing
//! has to be kept for those who are not there.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use throng_base::Instant;
use throng_wire::ids::ChannelId;

use super::{Notifications, Output};
use crate::context::Who;
use crate::limits::{BADGE_PAUSE, BADGE_WATCHERS_MAX};

impl Notifications {
    /// A user has synced and knows the head of a large channel.
    pub(crate) fn handle_synced(&mut self, who: Who, channel: ChannelId) {
        self.badges.watch(who, channel);
    }

    /// A user has left a channel, and may not learn of its later heads (contract C7).
    pub(crate) fn handle_left(&mut self, who: Who, channel: ChannelId) {
        self.badges.forget(who, channel);
    }

    /// Hints to the users who know an older head of a large channel.
    pub(crate) fn handle_head_rose(&mut self, now: Instant, channel: ChannelId) {
        self.outputs
            .extend(self.badges.moved(now, channel).into_iter().map(|who| Output::Badge { who, channel }));
    }

    /// Sends the hints that had to wait.
    pub(super) fn send_badges(&mut self, now: Instant) {
        while let Some((who, channel)) = self.badges.next(now) {
            self.outputs.push_back(Output::Badge { who, channel });
        }
    }
}

/// Who gets the next hints.
#[derive(Debug, Default)]
pub(super) struct Badges {
    /// Users who have synced, by the large channels of which they have not heard since.
    watchers: BTreeMap<ChannelId, BTreeSet<Who>>,
    /// Number of users in these sets, at most [`BADGE_WATCHERS_MAX`].
    count: usize,
    /// Users who got a hint less than 30 s ago, with a channel that has moved since.
    resting: BTreeMap<Who, Option<ChannelId>>,
    /// Ends of these pauses, in order.
    ends: VecDeque<(Instant, Who)>,
}

impl Badges {
    fn watch(&mut self, who: Who, channel: ChannelId) {
        if self.count >= BADGE_WATCHERS_MAX
            && let Some((_, some)) = self.watchers.pop_first()
        {
            self.count -= some.len();
        }
        self.count += usize::from(self.watchers.entry(channel).or_default().insert(who));
    }

    fn forget(&mut self, who: Who, channel: ChannelId) {
        if let Some(users) = self.watchers.get_mut(&channel) {
            self.count -= usize::from(users.remove(&who));
            if users.is_empty() {
                self.watchers.remove(&channel);
            }
        }
        // The hint for the row that has moved makes the user sync, so no news of other channels is lost.
        if let Some(waiting) = self.resting.get_mut(&who) {
            waiting.take_if(|waiting| *waiting == channel);
        }
    }

    /// A channel has moved. Returns the users to notify now.
    fn moved(&mut self, now: Instant, channel: ChannelId) -> Vec<Who> {
        let users = self.watchers.remove(&channel).unwrap_or_default();
        self.count -= users.len();
        let mut due = Vec::new();
        for who in users {
            if let Some(waiting) = self.resting.get_mut(&who) {
                *waiting = Some(channel);
            } else {
                self.rest(now, who);
                due.push(who);
            }
        }
        due
    }

    fn rest(&mut self, now: Instant, who: Who) {
        self.resting.insert(who, None);
        self.ends.push_back((now + BADGE_PAUSE, who));
    }

    /// The next user whose pause has ended, with a channel that has moved in the meantime.
    fn next(&mut self, now: Instant) -> Option<(Who, ChannelId)> {
        while let Some((_, who)) = self.ends.pop_front_if(|(end, _)| *end <= now) {
            if let Some(channel) = self.resting.remove(&who).flatten() {
                self.rest(now, who);
                return Some((who, channel));
            }
        }
        None
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.ends.front().map(|&(end, _)| end)
    }
}

#[cfg(test)]
mod tests {
    use throng_wire::ids::{Tenant, UserId};

    use super::*;

    const WHO: Who = (Tenant(0), UserId([7; 16]));

    /// SPEC W-SYNC-5.
    #[test]
    fn a_user_who_syncs_gets_one_hint_in_thirty_seconds_however_many_channels_move() {
        let mut badges = Badges::default();
        let mut hints = Vec::new();
        for s in 0..100 {
            let now = Instant::from_millis(s * 1_000);
            for channel in [1, 2, 3].map(|n| ChannelId([n; 16])) {
                badges.watch(WHO, channel);
                hints.extend(badges.moved(now, channel).iter().map(|_| s));
            }
            hints.extend(core::iter::from_fn(|| badges.next(now)).map(|_| s));
        }
        assert_eq!(hints, [0, 30, 60, 90]);
    }

    #[test]
    fn nobody_gets_a_second_hint_without_a_sync() {
        let mut badges = Badges::default();
        let channel = ChannelId([1; 16]);
        let at = Instant::from_millis;
        badges.watch(WHO, channel);
        assert_eq!(badges.moved(at(0), channel), [WHO]);
        assert_eq!(badges.moved(at(50_000), channel), []);
        assert_eq!((badges.next(at(60_000)), badges.poll_timeout(), badges.count), (None, None, 0));
    }
}

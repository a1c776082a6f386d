//! Assigns sessions to channels.

use std::collections::HashSet;
use std::ops::Range;

use throng_base::Rng;

use super::{Group, Past, Profile};
use crate::fleet::SessionNo;

/// The channels of a run. A *member* is one session in one channel. Members are numbered channel by channel.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Layout {
    /// The session of each member.
    pub(crate) sessions: Vec<SessionNo>,
    /// The members of each channel.
    pub(crate) channels: Vec<Range<usize>>,
    /// The users of each channel who are offline. Their numbers follow those of the sessions: first the users of the
    /// past by their place on its ring, then new ones.
    pub(crate) offline: Vec<Range<usize>>,
    /// Whether the direct chats exist already.
    pub(crate) has_past: bool,
    /// The members of all channels of each entry in [`Profile::groups`]. Invariant: no range is empty.
    pub(super) groups: Vec<Range<usize>>,
}

impl Layout {
    /// For each channel that a session should be in, shuffles all sessions and cuts them into channels of the exact
    /// size. Sessions that are left over in such a round have one channel less.
    pub(crate) fn new(profile: &Profile, mut rng: Rng) -> Self {
        let mut layout = Self { has_past: profile.past.is_some(), ..Self::default() };
        let mut order: Vec<SessionNo> = (0..profile.devices()).collect();
        let mut stranger = profile.devices() + profile.past.as_ref().map_or(0, |past| past.users);
        // Two users have only one direct chat.
        let mut pairs = HashSet::new();
        for group in &profile.groups {
            let first = layout.sessions.len();
            let mut is_new = |members: &&[SessionNo]| match **members {
                [one, other] if group.size == 2 => pairs.insert((one.min(other), one.max(other))),
                _ => true,
            };
            for round in 0..group.per_session {
                if let Some(past) = profile.past.as_ref().filter(|_| group.size == 2) {
                    layout.add_neighbours(profile, past, group, round);
                    continue;
                }
                shuffle(&mut order, &mut rng);
                for members in order.chunks_exact(group.online()).filter(&mut is_new) {
                    layout.add(members, stranger..stranger + group.offline);
                    stranger += group.offline;
                }
            }
            layout.groups.push(first..layout.sessions.len());
        }
        layout
    }

    /// Gives each session one more direct chat of the past. The rounds take turns between its two sides on the ring.
    fn add_neighbours(&mut self, profile: &Profile, past: &Past, group: &Group, round: usize) {
        let sessions = profile.devices();
        let stride = profile.stride();
        let step = round / 2;
        let side = round % 2;
        for session in 0..sessions {
            if group.offline == 0 {
                if session / (step + 1) % 2 == side && session + step + 1 < sessions {
                    self.add(&[session, session + step + 1], 0..0);
                }
                continue;
            }
            let distance = step + 1 + step / (stride - 1); // skips the users with a session
            let place = (session * stride + [distance, past.users - distance][side]) % past.users;
            // Where the ring closes, the sessions may be closer to each other.
            if !place.is_multiple_of(stride) || place / stride >= sessions {
                self.add(&[session], sessions + place..sessions + place + 1);
            }
        }
    }

    /// The number of the channel that a member is in.
    pub(crate) fn channel_of(&self, member: usize) -> usize {
        self.channels.partition_point(|members| members.end <= member)
    }

    /// The two users of a channel, if it is a direct chat.
    pub(crate) fn pair(&self, channel: usize) -> Option<[usize; 2]> {
        let offline = &self.offline[channel];
        match (&self.sessions[self.channels[channel].clone()], offline.len()) {
            (&[one, other], 0) => Some([one, other]),
            (&[one], 1) => Some([one, offline.start]),
            _ => None,
        }
    }

    /// Direct chats in which pair p has the sessions 2p and 2p + 1, so that `readback` finds them again.
    pub(crate) fn pairs(pairs: usize) -> Self {
        let mut layout = Self::default();
        (0..pairs).for_each(|pair| layout.add(&[2 * pair, 2 * pair + 1], 0..0));
        layout
    }

    /// Groups with one member each. The sessions take turns.
    pub(crate) fn solo(channels: usize, sessions: usize) -> Self {
        let mut layout = Self::default();
        (0..channels).for_each(|channel| layout.add(&[channel % sessions], 0..0));
        layout
    }

    fn add(&mut self, members: &[SessionNo], offline: Range<usize>) {
        self.offline.push(offline);
        let first = self.sessions.len();
        self.sessions.extend_from_slice(members);
        self.channels.push(first..self.sessions.len());
    }
}

/// Fisher-Yates shuffle.
fn shuffle(order: &mut [SessionNo], rng: &mut Rng) {
    for last in (1..order.len()).rev() {
        order.swap(last, rng.below(last as u64 + 1) as usize);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn channels_have_their_exact_size_and_sessions_their_number_of_channels() {
        let profile = Profile::read("office").expect("built in");
        let layout = Layout::new(&profile, Rng::new(1));
        assert_eq!(layout, Layout::new(&profile, Rng::new(1)));
        assert_ne!(layout, Layout::new(&profile, Rng::new(2)));
        for (group, members) in profile.groups.iter().zip(&layout.groups) {
            for channel in layout.channels.iter().filter(|channel| members.contains(&channel.start)) {
                let distinct: HashSet<_> = layout.sessions[channel.clone()].iter().collect();
                assert_eq!((channel.len(), distinct.len()), (group.online(), group.online()));
            }
            let wanted = profile.sessions * group.per_session;
            assert!((wanted * 99 / 100..=wanted).contains(&members.len()), "{group:?}: {}", members.len());
        }
    }

    #[test]
    fn the_direct_chats_of_a_past_are_on_its_ring_and_appear_once() {
        let mut profile = Profile::read("messenger").expect("built in");
        profile.groups.truncate(2);
        (profile.sessions, profile.groups[0].per_session, profile.groups[1].per_session) = (20, 4, 10);
        for users in [60, 61, 62, 200] {
            profile.past = Some(Past { name: String::new(), users, chats: 14 });
            profile.check_channels().expect("it fits");
            let layout = Layout::new(&profile, Rng::new(1));
            let place = |user: usize| user.checked_sub(20).unwrap_or(user * profile.stride());
            let mut seen = HashSet::new();
            for channel in 0..layout.channels.len() {
                let [one, other] = layout.pair(channel).expect("direct").map(place);
                let distance = one.abs_diff(other).min(users - one.abs_diff(other));
                assert!((1..=7).contains(&distance) && seen.insert((one.min(other), one.max(other))));
            }
            assert!(seen.len() > 220, "{users}: {}", seen.len());
        }
    }

    #[test]
    fn two_sessions_have_one_direct_chat() {
        let mut profile = Profile::read("messenger").expect("built in");
        profile.groups.truncate(1);
        profile.sessions = 2;
        profile.groups[0].per_session = 5;
        assert_eq!(Layout::new(&profile, Rng::new(1)).channels.len(), 1);
    }
}

//! Assigns sessions to channels.

use std::collections::HashSet;
use std::ops::Range;

use throng_base::Rng;

use super::Profile;
use crate::fleet::SessionNo;

/// The channels of a run. A *member* is one session in one channel. Members are numbered channel by channel.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Layout {
    /// The session of each member.
    pub(crate) sessions: Vec<SessionNo>,
    /// The members of each channel.
    pub(crate) channels: Vec<Range<usize>>,
    /// The members of all channels of each entry in [`Profile::groups`]. Invariant: no range is empty.
    pub(super) groups: Vec<Range<usize>>,
}

impl Layout {
    /// For each channel that a session should be in, shuffles all sessions and cuts them into channels of the exact
    /// size. Sessions that are left over in such a round have one channel less.
    pub(crate) fn new(profile: &Profile, mut rng: Rng) -> Self {
        let mut layout = Self::default();
        let mut order: Vec<SessionNo> = (0..profile.sessions).collect();
        // Two users have only one direct chat.
        let mut pairs = HashSet::new();
        let mut is_new = |members: &&[SessionNo]| match **members {
            [one, other] => pairs.insert((one.min(other), one.max(other))),
            _ => true,
        };
        for group in &profile.groups {
            let first = layout.sessions.len();
            for _ in 0..group.per_session {
                shuffle(&mut order, &mut rng);
                order.chunks_exact(group.size).filter(&mut is_new).for_each(|members| layout.add(members));
            }
            layout.groups.push(first..layout.sessions.len());
        }
        layout
    }

    /// Direct chats in which pair p has the sessions 2p and 2p + 1, so that `readback` finds them again.
    pub(crate) fn pairs(pairs: usize) -> Self {
        let mut layout = Self::default();
        (0..pairs).for_each(|pair| layout.add(&[2 * pair, 2 * pair + 1]));
        layout
    }

    /// Groups with one member each. The sessions take turns.
    pub(crate) fn solo(channels: usize, sessions: usize) -> Self {
        let mut layout = Self::default();
        (0..channels).for_each(|channel| layout.add(&[channel % sessions]));
        layout
    }

    fn add(&mut self, members: &[SessionNo]) {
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
                assert_eq!((channel.len(), distinct.len()), (group.size, group.size));
            }
            let wanted = profile.sessions * group.per_session;
            assert!((wanted * 99 / 100..=wanted).contains(&members.len()), "{group:?}: {}", members.len());
        }
    }

    #[test]
    fn two_sessions_have_one_direct_chat() {
        let mut profile = Profile::read("messenger").expect("built in");
        profile.groups.truncate(1);
        (profile.sessions, profile.groups[0].per_session) = (2, 5);
        assert_eq!(Layout::new(&profile, Rng::new(1)).channels.len(), 1);
    }
}

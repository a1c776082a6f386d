//! Draws senders, readers and sizes from the distributions of a profile.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::ops::Range;
use std::rc::Rc;

use throng_base::Rng;

use super::{Layout, Profile};
use crate::pace::uniform;

/// A message can be answered until each session has sent about this many more. With a think time of a minute, that is 30 s.
const ANSWERED_WITHIN: f64 = 0.5;

/// Number of draws for a member who is not away. After that, the next such member is taken.
const DRAWS_MAX: usize = 8;

/// All channels of one size.
struct Channels {
    members: Range<usize>,
    /// Members of each channel.
    online: usize,
    /// The senders of the last messages, and how many of them are kept.
    recent: RefCell<VecDeque<usize>>,
    recent_max: usize,
    /// For each member: whether its device is away. Invariant: at least one is not.
    is_away: Vec<Cell<bool>>,
}

/// The distributions of a profile, with a source of random numbers.
#[derive(Clone)]
pub(crate) struct Mix {
    /// Each with its share.
    groups: Vec<(f64, Rc<Channels>)>,
    /// Those of them in which several members are online, with shares that add up to 1.
    subscribed: Vec<(f64, Rc<Channels>)>,
    sleeping_share: Option<f64>,
    /// Sizes of bodies in bytes, with their shares.
    sizes: Vec<(f64, usize)>,
    /// The words of the profile's text, in their order.
    pub(crate) words: Option<Rc<[String]>>,
    rng: Rng,
}

impl Channels {
    /// Draws a member whose device is not away.
    fn member(&self, sleeping_share: Option<f64>, rng: &mut Rng) -> usize {
        let is_present = |member: &usize| !self.is_away[member - self.members.start].get();
        let drawn = (0..DRAWS_MAX).map(|_| self.any_member(sleeping_share, rng)).find(is_present);
        drawn.unwrap_or_else(|| {
            let from = self.any_member(None, rng);
            (from..self.members.end).chain(self.members.start..from).find(is_present).expect("one stays")
        })
    }

    fn any_member(&self, sleeping_share: Option<f64>, rng: &mut Rng) -> usize {
        let recent = self.recent.borrow();
        let is_sleeping = sleeping_share.is_none_or(|share| uniform(rng) < share);
        let mut below = |end: usize| rng.below(end as u64) as usize;
        if is_sleeping || recent.is_empty() {
            return self.members.start + below(self.members.len());
        }
        let sender = recent[below(recent.len())];
        sender - (sender - self.members.start) % self.online + below(self.online)
    }
}

impl Mix {
    pub(crate) fn new(profile: &Profile, layout: &Layout, rng: Rng) -> Self {
        let groups =
            Vec::from_iter(profile.groups.iter().zip(layout.groups.clone()).map(|(group, members)| {
                let recent_max = (profile.sessions as f64 * group.share * ANSWERED_WITHIN).ceil() as usize;
                (
                    group.share,
                    Rc::new(Channels {
                        is_away: vec![Cell::new(false); members.len()],
                        members,
                        online: group.online(),
                        recent: RefCell::default(),
                        recent_max,
                    }),
                )
            }));
        let subscribed = groups.iter().filter(|(_, channels)| channels.online > 1);
        let sum: f64 = subscribed.clone().map(|(share, _)| share).sum();
        Self {
            subscribed: subscribed.map(|(share, channels)| (share / sum, Rc::clone(channels))).collect(),
            groups,
            sleeping_share: profile.sleeping_share,
            sizes: profile.messages.iter().map(|message| (message.share, message.bytes)).collect(),
            words: profile.text.as_ref().map(|text| text.split_whitespace().map(str::to_owned).collect()),
            rng,
        }
    }

    /// A mix with other random numbers that follows the same conversations.
    pub(crate) fn fork(&self, rng: Rng) -> Self {
        Self { rng, ..self.clone() }
    }

    /// Leaves out the members of a device, also in all forks. Returns false, and changes nothing, if no member of some size
    /// of channel would be left to draw.
    pub(crate) fn leave(&self, members: &[usize]) -> bool {
        self.set_away(members, true);
        let may_leave = self.groups.iter().all(|(_, channels)| channels.is_away.iter().any(|is| !is.get()));
        if !may_leave {
            self.come_back(members);
        }
        may_leave
    }

    pub(crate) fn come_back(&self, members: &[usize]) {
        self.set_away(members, false);
    }

    fn set_away(&self, members: &[usize], is_away: bool) {
        for (_, channels) in &self.groups {
            for member in members.iter().filter(|member| channels.members.contains(*member)) {
                channels.is_away[member - channels.members.start].set(is_away);
            }
        }
    }

    /// Draws a size of channel by its share, and then a member of such a channel.
    pub(crate) fn member(&mut self) -> usize {
        draw(&self.groups, &mut self.rng).member(self.sleeping_share, &mut self.rng)
    }

    /// Like [`Mix::member`], for a message that later ones can answer.
    pub(crate) fn sender(&mut self) -> usize {
        let channels = draw(&self.groups, &mut self.rng);
        let sender = channels.member(self.sleeping_share, &mut self.rng);
        let mut recent = channels.recent.borrow_mut();
        recent.push_front(sender);
        recent.truncate(channels.recent_max);
        sender
    }

    /// Like [`Mix::member`], among those who subscribe to their channel.
    pub(crate) fn subscriber(&mut self) -> Option<usize> {
        let channels = (!self.subscribed.is_empty()).then(|| draw(&self.subscribed, &mut self.rng))?;
        Some(channels.member(self.sleeping_share, &mut self.rng))
    }

    /// Draws the size of a body in bytes.
    pub(crate) fn size(&mut self) -> usize {
        *draw(&self.sizes, &mut self.rng)
    }
}

/// Draws a value by its share. The last value gets what rounding leaves over.
fn draw<'a, T>(values: &'a [(f64, T)], rng: &mut Rng) -> &'a T {
    let mut left = uniform(rng);
    let drawn = values.iter().find(|(share, _)| {
        left -= share;
        left < 0.0
    });
    &drawn.or(values.last()).expect("shares add up to 1").1
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::*;

    #[test]
    fn only_a_share_of_the_messages_and_reads_goes_to_sleeping_chats() {
        for (sleeping_share, expected) in [(Some(0.3), 510..650), (None, 1_850..2_001)] {
            let profile =
                Profile { sleeping_share, sessions: 20_000, ..Profile::read("messenger").expect("built in") };
            let layout = Layout::new(&profile, Rng::new(1));
            let mut sends = Mix::new(&profile, &layout, Rng::new(2));
            let mut reads = sends.fork(Rng::new(3));
            let woken: HashSet<_> = (0..2_000).map(|_| layout.channel_of(sends.sender())).collect();
            let cold = (0..2_000).filter(|_| !woken.contains(&layout.channel_of(reads.member()))).count();
            assert!(expected.contains(&woken.len()) && expected.contains(&cold), "{} {cold}", woken.len());
        }
    }

    #[test]
    fn members_who_are_away_are_not_drawn_and_the_last_one_stays() {
        let mut profile = Profile::read("messenger").expect("built in");
        profile.groups.truncate(1);
        profile.sessions = 20;
        let layout = Layout::new(&profile, Rng::new(1));
        let mix = Mix::new(&profile, &layout, Rng::new(2));
        let mut fork = mix.fork(Rng::new(3));
        let others = Vec::from_iter((0..layout.sessions.len()).filter(|member| *member != 5));
        assert!(mix.leave(&others) && !mix.leave(&[5]));
        assert!((0..100).all(|_| fork.sender() == 5));
    }

    #[test]
    fn channels_and_sizes_are_drawn_by_their_shares() {
        let profile = Profile::read("game").expect("built in");
        let layout = Layout::new(&profile, Rng::new(1));
        let mut mix = Mix::new(&profile, &layout, Rng::new(2));
        let draws: Vec<_> = (0..20_000).map(|_| (mix.member(), mix.size())).collect();
        let is_near = |count: usize, share: f64| (count as f64 / 20_000.0 - share).abs() < 0.012;
        for (group, members) in profile.groups.iter().zip(&layout.groups) {
            let count = draws.iter().filter(|(member, _)| members.contains(member)).count();
            assert!(is_near(count, group.share), "{group:?}: {count}");
        }
        for message in &profile.messages {
            let count = draws.iter().filter(|(_, size)| *size == message.bytes).count();
            assert!(is_near(count, message.share), "{message:?}: {count}");
        }
    }
}

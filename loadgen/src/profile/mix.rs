//! Draws senders, readers and sizes from the distributions of a profile.

use std::ops::Range;

use throng_base::Rng;

use super::{Layout, Profile};
use crate::pace::uniform;

/// The distributions of a profile, with a source of random numbers.
pub(crate) struct Mix {
    /// The members of all channels of one size, with the share of that size.
    groups: Vec<(f64, Range<usize>)>,
    /// Those of them in which several members are online, with shares that add up to 1.
    subscribed: Vec<(f64, Range<usize>)>,
    /// Sizes of bodies in bytes, with their shares.
    sizes: Vec<(f64, usize)>,
    rng: Rng,
}

impl Mix {
    pub(crate) fn new(profile: &Profile, layout: &Layout, rng: Rng) -> Self {
        let all = profile.groups.iter().zip(&layout.groups).filter(|(group, _)| group.online() > 1);
        let sum: f64 = all.clone().map(|(group, _)| group.share).sum();
        Self {
            subscribed: all.map(|(group, members)| (group.share / sum, members.clone())).collect(),
            groups: profile.groups.iter().map(|group| group.share).zip(layout.groups.clone()).collect(),
            sizes: profile.messages.iter().map(|message| (message.share, message.bytes)).collect(),
            rng,
        }
    }

    /// Draws a size of channel by its share, and then any member of any such channel.
    pub(crate) fn member(&mut self) -> usize {
        let members = draw(&self.groups, &mut self.rng);
        members.start + self.rng.below(members.len() as u64) as usize
    }

    /// Like [`Mix::member`], among those who subscribe to their channel.
    pub(crate) fn subscriber(&mut self) -> Option<usize> {
        let members = (!self.subscribed.is_empty()).then(|| draw(&self.subscribed, &mut self.rng))?;
        Some(members.start + self.rng.below(members.len() as u64) as usize)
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
    use super::*;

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

//! Chooses a bounded number of messages per interval, evenly spread over it.

use crate::journal::Sample;
use crate::limits::SAMPLES_MAX;

/// Keeps every `stride`-th message. When it is full, it drops every second sample and doubles the stride.
#[derive(Debug)]
pub(super) struct Sampler {
    kept: Vec<Sample>,
    stride: u64,
    /// Messages offered in this interval.
    seen: u64,
    /// The value of `seen` at which the next message is kept.
    next: u64,
}

impl Sampler {
    pub(super) fn new() -> Self {
        Self { kept: Vec::new(), stride: 1, seen: 0, next: 0 }
    }

    /// Counts a message, and calls `sample` if it is chosen.
    pub(super) fn offer(&mut self, sample: impl FnOnce() -> Sample) {
        self.seen += 1;
        if self.seen <= self.next {
            return;
        }
        if self.kept.len() == SAMPLES_MAX {
            self.kept = self.kept.iter().step_by(2).copied().collect();
            self.stride *= 2;
        }
        self.kept.push(sample());
        self.next += self.stride;
    }

    /// Ends an interval. The weights of its samples add up to the number of messages. `stride` gets that number and
    /// returns the stride for the next interval.
    pub(super) fn take(&mut self, stride: impl FnOnce(u64) -> u64) -> Vec<Sample> {
        let next = Self { stride: stride(self.seen), ..Self::new() };
        let Self { mut kept, seen, .. } = std::mem::replace(self, next);
        let weight = seen as f64 / kept.len() as f64;
        kept.iter_mut().for_each(|sample| sample.weight = weight);
        kept
    }
}

#[cfg(test)]
mod tests {
    use throng_wire::{ChannelId, NodeId, UserId};

    use super::*;

    fn offer(sampler: &mut Sampler, messages: u64) {
        for unix_us in 0..messages {
            let user = UserId::NIL;
            let channel = ChannelId([0; 16]);
            let leader = NodeId(1);
            let stages = Default::default();
            sampler.offer(|| Sample {
                unix_us,
                user,
                channel,
                seq: None,
                leader,
                stages,
                refusal: None,
                is_probe: false,
                weight: 1.0,
            });
        }
    }

    #[test]
    fn samples_are_bounded_and_evenly_spread_and_represent_all_messages() {
        for messages in [1, 63, 64, 65, 1_000, 123_456] {
            let mut sampler = Sampler::new();
            offer(&mut sampler, messages);
            let samples = sampler.take(|_| 1);
            assert!((messages.min(32) as usize..=SAMPLES_MAX).contains(&samples.len()), "{messages}");
            assert_eq!(samples.iter().map(|sample| sample.weight).sum::<f64>().round() as u64, messages);
            let step = samples.get(1).map_or(1, |second| second.unix_us);
            assert!(
                samples.iter().zip(0..).all(|(sample, place)| sample.unix_us == place * step),
                "{messages}"
            );
            assert!(samples.len() as u64 * step >= messages, "the samples cover the end");
        }
    }

    #[test]
    fn the_next_interval_starts_with_the_given_stride() {
        let mut sampler = Sampler::new();
        assert_eq!(sampler.take(|_| 1_000), []);
        offer(&mut sampler, 2_500);
        assert_eq!(
            sampler.take(|_| 1).iter().map(|sample| sample.unix_us).collect::<Vec<_>>(),
            [0, 1_000, 2_000]
        );
    }
}

//! Acknowledgements: messages that the node has reported to its clients as durable.

use std::collections::BTreeMap;
use std::fmt;

use anyhow::{Result, bail};

use crate::plan::CHANNELS;

/// Message `n` of a channel was stored as event `seq`. With `n` = 0, the channel was created.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Ack {
    pub(crate) channel: u16,
    pub(crate) n: u64,
    pub(crate) seq: u64,
}

impl fmt::Display for Ack {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.channel, self.n, self.seq)
    }
}

impl Ack {
    pub(crate) fn parse(text: &str) -> Result<Self> {
        let mut numbers = text.split('.').map(str::parse::<u64>);
        match (numbers.next(), numbers.next(), numbers.next(), numbers.next()) {
            (Some(Ok(channel)), Some(Ok(n)), Some(Ok(seq)), None) if channel < u64::from(CHANNELS) => {
                Ok(Self { channel: channel as u16, n, seq })
            }
            _ => bail!("{text} is not an acknowledgement"),
        }
    }
}

/// All acknowledgements before a point: the event of each acknowledged message, by channel. Contains every channel
/// whose creation was acknowledged.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Acks {
    pub(crate) by_channel: BTreeMap<u16, BTreeMap<u64, u64>>,
}

impl Acks {
    pub(crate) fn add(&mut self, ack: Ack) {
        let messages = self.by_channel.entry(ack.channel).or_default();
        if ack.n > 0 {
            messages.insert(ack.n, ack.seq);
        }
    }

    /// Parses one acknowledgement per line.
    pub(crate) fn parse(text: &str) -> Result<Self> {
        let mut acks = Self::default();
        for line in text.lines() {
            acks.add(Ack::parse(line)?);
        }
        Ok(acks)
    }

    /// Formats the acknowledgements for [`Acks::parse`].
    pub(crate) fn text(&self) -> String {
        let mut text = String::new();
        for (&channel, messages) in &self.by_channel {
            text.push_str(&format!("{}\n", Ack { channel, n: 0, seq: 0 }));
            for (&n, &seq) in messages {
                text.push_str(&format!("{}\n", Ack { channel, n, seq }));
            }
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn acks_round_trip() {
        let mut acks = Acks::default();
        for (channel, n, seq) in [(3, 0, 1), (3, 1, 4), (3, 2, 5), (11, 0, 1)] {
            acks.add(Ack { channel, n, seq });
        }
        assert_eq!(Acks::parse(&acks.text()).expect("valid"), acks);
        for bad in ["", "1.2", "1.2.3.4", "12.1.1", "a.1.1"] {
            assert!(Ack::parse(bad).is_err(), "{bad}");
        }
    }
}

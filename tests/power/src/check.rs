//! Checks a data directory after a power cut.

use std::fmt;
use std::path::Path;

use anyhow::{Context, Result, bail};
use throng_storage_core::log::Tail;
use throng_wire::frame::Published;
use throng_wire::link::Answer;

use crate::acks::Acks;
use crate::history::{self, History};
use crate::node::{Node, Options};
use crate::plan;
use crate::write::repeat;

/// The results of a successful check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Found {
    /// Number of events in all channels.
    pub(crate) events: usize,
    /// Number of acknowledged sends among them.
    pub(crate) acknowledged: usize,
    /// Whether the log ended in a partial commit.
    pub(crate) is_torn: bool,
}

impl fmt::Display for Found {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let torn = if self.is_torn { "torn" } else { "clean" };
        write!(f, "found {} events, {} acknowledged, {torn} tail", self.events, self.acknowledged)
    }
}

impl Found {
    /// Parses the output of `Display`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (events, rest) = text.trim().strip_prefix("found ")?.split_once(" events, ")?;
        let (acknowledged, tail) = rest.split_once(" acknowledged, ")?;
        Some(Self {
            events: events.parse().ok()?,
            acknowledged: acknowledged.parse().ok()?,
            is_torn: tail == "torn tail",
        })
    }
}

/// Opens the directory twice, compares the results, uses it, and opens it a third time.
///
/// # Errors
/// Returns a description of the first problem.
pub(crate) fn check(dir: &Path, acks: &Acks, seed: u64) -> Result<Found> {
    let options = Options::default();
    let mut node = Node::open(dir, &options)?;
    let is_torn = node.tail() != Tail::Clean;
    let first = history::read(&mut node)?;
    compare(&first, acks, seed)?;
    drop(node);

    let mut node = Node::open(dir, &options).context("the second time")?;
    let second = history::read(&mut node)?;
    if second != first {
        bail!("the second recovery finds a different state than the first one");
    }
    history::wait_for_inboxes(&mut node, &second)?;
    let used = use_it(&mut node, &second, seed)?;
    drop(node);

    let mut node = Node::open(dir, &options).context("after use")?;
    if history::read(&mut node)? != used {
        bail!("messages sent after the cut are missing after an orderly shutdown");
    }
    let events = first.values().map(Vec::len).sum();
    let acknowledged = acks.by_channel.values().map(|messages| messages.len()).sum();
    Ok(Found { events, acknowledged, is_torn })
}

/// Checks that every acknowledged send is stored once, with the right number and content, and that numbers have no
/// gaps.
fn compare(history: &History, acks: &Acks, seed: u64) -> Result<()> {
    for (&channel, events) in history {
        history::messages(seed, channel, events)?;
    }
    for (channel, messages) in &acks.by_channel {
        let Some(events) = history.get(channel) else {
            bail!("lost: channel {channel} was acknowledged, but does not exist");
        };
        let places = history::messages(seed, *channel, events)?;
        for (&n, &seq) in messages {
            match places.get(n as usize - 1) {
                Some(&at) if at == seq => {}
                Some(at) => {
                    bail!("channel {channel}: message {n} was event {seq}, but is now {at}");
                }
                None => {
                    let last = places.len();
                    bail!(
                        "lost: channel {channel}, message {n} was acknowledged as event {seq}; the last one is {last}"
                    );
                }
            }
        }
    }
    Ok(())
}

/// Checks that the last send of each channel is known and that the next one gets the next number. Returns the
/// expected history afterwards.
fn use_it(node: &mut Node, found: &History, seed: u64) -> Result<History> {
    for (&channel, events) in found {
        let places = history::messages(seed, channel, events)?;
        let last = places.len() as u64;
        if let Some(&at) = places.last() {
            repeat(node, seed, channel, last, at)?;
        }
        let next = events.len() as u64 + 1;
        match node.call(plan::owner(channel), plan::publish(seed, channel, last + 1))? {
            Ok(Answer::Published(Published { seq, duplicate: false, .. })) if seq.0 == next => {}
            other => {
                bail!("channel {channel}: a send after the cut, not event {next}: {other:?}");
            }
        }
    }
    history::read(node)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_round_trip() {
        for is_torn in [false, true] {
            let found = Found { events: 12, acknowledged: 7, is_torn };
            assert_eq!(Found::parse(&found.to_string()), Some(found));
        }
        assert_eq!(Found::parse("lost: channel 1"), None);
    }
}

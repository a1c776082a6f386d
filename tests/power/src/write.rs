//! The workload: sends to all channels and marks what was acknowledged.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use throng_base::Rng;
use throng_wire::frame::Published;
use throng_wire::link::Answer;

use crate::acks::Ack;
use crate::history::{self, History};
use crate::marks::{Mark, Marks};
use crate::node::{Node, Options, PATIENCE};
use crate::plan::{self, CHANNELS};

/// Maximum number of sends in flight per channel.
const IN_FLIGHT_MAX: u64 = 4;
/// Number of existing sends that are repeated after a start.
const REPEATED: u64 = 4;

/// The sender of a channel.
struct Sender {
    channel: u16,
    /// Number of the last message that was sent.
    sent: u64,
    in_flight: u64,
}

/// Opens the node, sends for a while and closes it, or ends the process immediately with sends in flight.
///
/// # Errors
/// Returns an error if the node refuses to start, stops or gives a wrong answer.
pub(crate) fn run(
    dir: &Path,
    options: &Options,
    marks: &mut Marks,
    seed: u64,
    time: Duration,
    aborts: bool,
) -> Result<()> {
    marks.make(&Mark::Opening)?;
    let mut node = Node::open(dir, options)?;
    let found = history::read(&mut node)?;
    marks.make(&Mark::Serving)?;
    let mut senders = Vec::new();
    for channel in 0..CHANNELS {
        senders.push(start(&mut node, marks, seed, channel, &found)?);
    }
    let sent = drive(&mut node, marks, seed, time, &mut senders, aborts)?;
    println!("{sent} sends acknowledged, log ended in {:?}", node.tail());
    if aborts {
        std::process::abort();
    }
    marks.make(&Mark::Closing)
}

/// Creates the channel. If it exists, repeats its last sends, which the channel must remember.
fn start(node: &mut Node, marks: &mut Marks, seed: u64, channel: u16, found: &History) -> Result<Sender> {
    let mut sent = 0;
    if let Some(events) = found.get(&channel) {
        let places = history::messages(seed, channel, events)?;
        sent = places.len() as u64;
        for n in sent.saturating_sub(REPEATED) + 1..=sent {
            repeat(node, seed, channel, n, places[n as usize - 1])?;
        }
    } else {
        match node.call(plan::owner(channel), plan::create(channel))? {
            Ok(Answer::Channel(_)) => marks.make(&Mark::Acks(vec![Ack { channel, n: 0, seq: 0 }]))?,
            other => bail!("channel {channel} was not made: {other:?}"),
        }
    }
    Ok(Sender { channel, sent, in_flight: 0 })
}

/// Repeats a stored send, which must be answered with its number.
pub(crate) fn repeat(node: &mut Node, seed: u64, channel: u16, n: u64, at: u64) -> Result<()> {
    match node.call(plan::owner(channel), plan::publish(seed, channel, n))? {
        Ok(Answer::Published(Published { seq, duplicate: true, .. })) if seq.0 == at => Ok(()),
        other => bail!("channel {channel}: message {n} is event {at}; sent again: {other:?}"),
    }
}

/// Sends until the time is over. Unless the process is to end abruptly, also waits for all answers. Returns the
/// number of acknowledged sends.
fn drive(
    node: &mut Node,
    marks: &mut Marks,
    seed: u64,
    time: Duration,
    senders: &mut [Sender],
    aborts: bool,
) -> Result<u64> {
    let begin = Instant::now();
    let mut rng = Rng::new(seed).fork(senders[0].sent);
    let mut acknowledged = 0;
    let mut waiting: BTreeMap<u64, (u16, u64)> = BTreeMap::new();
    loop {
        let over = begin.elapsed() >= time;
        if (over && (aborts || waiting.is_empty())) || begin.elapsed() > time + PATIENCE {
            return Ok(acknowledged);
        }
        for sender in senders.iter_mut().filter(|sender| !over && sender.in_flight < IN_FLIGHT_MAX) {
            // Only do this sometimes, so that commits have different sizes.
            if rng.below(3) == 0 {
                sender.sent += 1;
                sender.in_flight += 1;
                let op = plan::publish(seed, sender.channel, sender.sent);
                waiting.insert(node.ask(plan::owner(sender.channel), op), (sender.channel, sender.sent));
            }
        }
        let mut newest = BTreeMap::new();
        for (id, result) in node.turn(Duration::from_millis(3))? {
            let (channel, n) =
                waiting.remove(&id).with_context(|| format!("a second answer to request {id}"))?;
            match result {
                Ok(Answer::Published(Published { seq, duplicate: false, .. })) => {
                    newest.insert(channel, Ack { channel, n, seq: seq.0 });
                }
                other => bail!("channel {channel}: message {n}: {other:?}"),
            }
            senders[usize::from(channel)].in_flight -= 1;
            acknowledged += 1;
        }
        if !newest.is_empty() {
            marks.make(&Mark::Acks(newest.into_values().collect()))?;
        }
    }
}

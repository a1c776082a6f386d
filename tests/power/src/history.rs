//! Reads all events of the workload from a node, through the router as a client would.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Result, bail};
use throng_wire::event::{Event, EventKind};
use throng_wire::frame::{Fetch, Freshness, Page, Sync, Synced};
use throng_wire::ids::{Seq, UserSeq};
use throng_wire::link::{Answer, Op, Refusal};

use crate::node::{EPOCH, Node, PATIENCE};
use crate::plan::{self, CHANNELS, MEMBERS};

/// All events, by channel. Contains the channels that were created.
pub(crate) type History = BTreeMap<u16, Vec<Event>>;

/// Number of events per page.
const PAGE: u16 = 200;

/// Reads all channels and checks that the numbers of each are 1, 2, 3 … up to its head.
///
/// # Errors
/// Returns an error if there is a gap, or if the node stops or does not answer.
pub(crate) fn read(node: &mut Node) -> Result<History> {
    let mut history = History::new();
    for channel in 0..CHANNELS {
        if let Some(events) = read_channel(node, channel)? {
            history.insert(channel, events);
        }
    }
    Ok(history)
}

/// The events of a channel, or `None` if it was not created.
fn read_channel(node: &mut Node, channel: u16) -> Result<Option<Vec<Event>>> {
    let mut events: Vec<Event> = Vec::new();
    loop {
        let after = Seq(events.len() as u64);
        let fetch = Op::Fetch(Fetch {
            channel: plan::id(channel),
            after,
            epoch: EPOCH,
            limit: PAGE,
            freshness: Freshness::Linearizable,
            is_current: false,
        });
        let (head, page) = match node.call(plan::owner(channel), fetch)? {
            Ok(Answer::Page(Page { head, events, .. })) => (head, events),
            Err(Refusal { .. }) if events.is_empty() => return Ok(None),
            other => bail!("channel {channel} after {after}: {other:?}"),
        };
        for event in page {
            if event.seq.0 != events.len() as u64 + 1 {
                bail!("channel {channel}: event {} follows event {}", event.seq, events.len());
            }
            events.push(event);
        }
        match events.len() as u64 {
            read if read == head.0 => return Ok(Some(events)),
            read if read == after.0 => {
                bail!("channel {channel}: nothing after event {read} of {head}");
            }
            _ => {}
        }
    }
}

/// Finds the messages among a channel's events. Returns their event numbers, in the order in which they were sent.
///
/// # Errors
/// Returns an error if a message is stored twice, is missing before a later one, or has the wrong content.
pub(crate) fn messages(seed: u64, channel: u16, events: &[Event]) -> Result<Vec<u64>> {
    let mut places = Vec::new();
    for event in events.iter().filter(|event| event.kind == EventKind::MESSAGE) {
        let n = places.len() as u64 + 1;
        let sent = event.origin.map(|origin| origin.client_msg_id.0);
        if sent != Some(n) {
            bail!("channel {channel}: event {} is message {sent:?}, not {n}", event.seq);
        }
        if event.body != plan::body(seed, channel, n) {
            bail!("channel {channel}: event {} does not say what message {n} did", event.seq);
        }
        places.push(event.seq.0);
    }
    Ok(places)
}

/// Waits until every member's inbox shows the head of every channel. Changes for users of other shards travel through
/// an outbox, which must survive the cut as well.
///
/// # Errors
/// Returns an error if this takes too long.
pub(crate) fn wait_for_inboxes(node: &mut Node, history: &History) -> Result<()> {
    let deadline = Instant::now() + PATIENCE;
    for user in 0..CHANNELS {
        loop {
            let heads = inbox(node, user)?;
            let missing = (0..MEMBERS).map(|back| (user + CHANNELS - back) % CHANNELS).find(|channel| {
                let head = history.get(channel).map(|events| events.len() as u64);
                head.is_some_and(|head| heads.get(channel) != Some(&head))
            });
            let Some(channel) = missing else { break };
            if Instant::now() > deadline {
                bail!("user {user}'s inbox never showed channel {channel} at its head: {heads:?}");
            }
            node.turn(Duration::from_millis(5))?;
        }
    }
    Ok(())
}

/// The heads by channel that a user's inbox shows.
fn inbox(node: &mut Node, user: u16) -> Result<BTreeMap<u16, u64>> {
    let sync = Op::Sync(Sync { after: UserSeq(0), epoch: EPOCH, limit: PAGE, newest: false });
    match node.call(plan::owner(user), sync)? {
        Ok(Answer::Synced(Synced { entries, more: false, .. })) => {
            let number = |id| (0..CHANNELS).find(|channel| plan::id(*channel) == id);
            Ok(entries.iter().filter_map(|entry| Some((number(entry.channel)?, entry.head.0))).collect())
        }
        other => bail!("user {user}'s inbox: {other:?}"),
    }
}

//! Heartbeats for idle groups, batched so that they do not need one raft message per group.
//!
//! If a leader's followers are up to date and have answered its last heartbeat, it only has to show that it is alive.
//! It does this for all its groups with one message per node and gets one back, and neither message goes through raft.
//! A follower that disagrees on anything (term, leader, commit index or its own id) does not answer. The group's next
//! heartbeat is then a regular raft one, as it is after anything else that the short form cannot express.
//!
//! Leaders also use this form to announce commits to followers that have no entries on the way. Raft would need an
//! empty append for each of them, and another message for the answer. These announcements are not answered; a follower
//! that misses one learns of the commit with the next entries or heartbeat.
//!
//! ```text
//!   context of a message of kind BEATS, ANSWERS or COMMITS, varints:
//!   shard │ term │ commit │ incarnation of the leader │ incarnation of the follower │ shard │ …
//! ```

use std::collections::BTreeMap;

use bytes::{Bytes, BytesMut};
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::{RaftBatch, RaftMessage};
use throng_wire::varint;

use super::limits;
use crate::entry::PeerId;

/// Message kinds that raft does not know.
const BEATS: u32 = 1_000;
const ANSWERS: u32 = 1_001;
const COMMITS: u32 = 1_004;

/// A leader's short heartbeat to one follower, or the follower's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Beat {
    pub(super) shard: ShardId,
    pub(super) term: u64,
    pub(super) commit: u64,
    pub(super) leader: PeerId,
    pub(super) follower: PeerId,
}

/// The kind of sender.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Side {
    /// The leaders of the groups.
    Leader,
    /// The followers, answering a heartbeat.
    Follower,
    /// A replica that announces a committed index, usually the leader.
    Commit,
}

impl Side {
    /// The kind of sender for this message kind, or `None` if the message is for raft.
    pub(super) fn of(kind: u32) -> Option<Self> {
        match kind {
            BEATS => Some(Self::Leader),
            ANSWERS => Some(Self::Follower),
            COMMITS => Some(Self::Commit),
            _ => None,
        }
    }
}

/// Whether a batch answers short heartbeats. Such answers are sent at once, so they prove a round trip as a pong does.
pub fn answers_heartbeats(batch: &RaftBatch) -> bool {
    batch.messages.iter().any(|message| message.kind == ANSWERS)
}

/// Pairs each message with the owner of its group. A list of beats is cut where the owner changes. What cannot be read
/// goes to the owner of shard 0, which counts it.
pub fn split_by_shard<T: PartialEq>(batch: RaftBatch, owner: impl Fn(ShardId) -> T) -> Vec<(T, RaftMessage)> {
    let mut parts = Vec::with_capacity(batch.messages.len());
    for message in batch.messages {
        if Side::of(message.kind).is_none() {
            parts.push((owner(message.shard), message));
            continue;
        }
        let mut rest = &message.context[..];
        while !rest.is_empty() {
            let begin = message.context.len() - rest.len();
            let first = owner(skip(&mut rest));
            let mut ahead = rest;
            while !ahead.is_empty() && owner(skip(&mut ahead)) == first {
                rest = ahead;
            }
            let context = message.context.slice(begin..message.context.len() - rest.len());
            parts.push((first, RaftMessage { context, ..message.clone() }));
        }
    }
    parts
}

/// Skips a beat and returns its shard. Skips everything if it is malformed.
fn skip(rest: &mut &[u8]) -> ShardId {
    let shard = varint::decode(rest).ok().and_then(|shard| u32::try_from(shard).ok());
    match shard.filter(|_| (0..4).all(|_| varint::decode(rest).is_ok())) {
        Some(shard) => ShardId(shard),
        None => {
            *rest = &[];
            ShardId(0)
        }
    }
}

/// The beats collected so far, by destination node.
#[derive(Debug, Default)]
pub(super) struct Beats {
    open: BTreeMap<NodeId, BytesMut>,
}

impl Beats {
    /// Adds a beat for a node.
    pub(super) fn add(&mut self, to: NodeId, beat: Beat) {
        let out = self.open.entry(to).or_default();
        for number in [
            u64::from(beat.shard.0),
            beat.term,
            beat.commit,
            beat.leader.incarnation(),
            beat.follower.incarnation(),
        ] {
            varint::encode(number, out);
        }
    }

    /// Takes everything collected so far, as messages.
    pub(super) fn take(&mut self, side: Side, from: NodeId) -> impl Iterator<Item = (NodeId, RaftMessage)> {
        let kind = match side {
            Side::Leader => BEATS,
            Side::Follower => ANSWERS,
            Side::Commit => COMMITS,
        };
        std::mem::take(&mut self.open).into_iter().map(move |(node, context)| {
            let from = from.0;
            let to = node.0;
            let context = context.freeze();
            (node, RaftMessage { kind, from, to, context, ..RaftMessage::default() })
        })
    }
}

/// Parses the beats in a message between two nodes. At the first invalid one it yields `None` and stops.
pub(super) fn read(
    side: Side,
    context: &Bytes,
    from: NodeId,
    to: NodeId,
    shards: u32,
) -> impl Iterator<Item = Option<Beat>> + use<> {
    let (leader, follower) = match side {
        Side::Leader | Side::Commit => (from, to),
        Side::Follower => (to, from),
    };
    let context = context.clone();
    let mut at = 0;
    std::iter::from_fn(move || {
        let mut rest = context.get(at..).filter(|rest| !rest.is_empty())?;
        let beat = one(&mut rest, leader, follower, shards);
        at = if beat.is_some() { context.len() - rest.len() } else { context.len() };
        Some(beat)
    })
}

fn one(rest: &mut &[u8], leader: NodeId, follower: NodeId, shards: u32) -> Option<Beat> {
    let mut next = || varint::decode(rest).ok();
    let shard = u32::try_from(next()?).ok().filter(|shard| *shard < shards)?;
    let term = next()?;
    let commit = next()?;
    let leader = PeerId::new(leader, next()?)?;
    let follower = PeerId::new(follower, next()?)?;
    let is_sound = (1..=limits::TERM_MAX).contains(&term) && commit <= limits::INDEX_MAX;
    is_sound.then_some(Beat { shard: ShardId(shard), term, commit, leader, follower })
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEADER: NodeId = NodeId(1);
    const FOLLOWER: NodeId = NodeId(2);

    fn beat(shard: u32, term: u64) -> Beat {
        let leader = PeerId::new(LEADER, 7).expect("in range");
        let follower = PeerId::new(FOLLOWER, 0).expect("in range");
        Beat { shard: ShardId(shard), term, commit: 1 << 40, leader, follower }
    }

    #[test]
    fn a_batch_of_heartbeats_is_read_and_answered() {
        let mut beats = Beats::default();
        let all = [beat(0, 1), beat(63, 1 << 47)];
        all.iter().for_each(|beat| beats.add(FOLLOWER, *beat));
        let sent: Vec<_> = beats.take(Side::Leader, LEADER).collect();
        assert_eq!((sent.len(), sent[0].0, Side::of(sent[0].1.kind)), (1, FOLLOWER, Some(Side::Leader)));
        let heard: Vec<_> = read(Side::Leader, &sent[0].1.context, LEADER, FOLLOWER, 64).collect();
        assert_eq!(heard, all.map(Some));
        let back: Vec<_> = read(Side::Follower, &sent[0].1.context, FOLLOWER, LEADER, 64).collect();
        assert_eq!(back, all.map(Some), "an answer repeats what was heard");
        assert_eq!(beats.take(Side::Leader, LEADER).count(), 0);
    }

    #[test]
    fn malformed_bytes_end_a_batch() {
        let mut beats = Beats::default();
        for beat in [beat(1, 1), beat(2, 0), beat(3, 1)] {
            beats.add(FOLLOWER, beat);
        }
        let (_, message) = beats.take(Side::Leader, LEADER).next().expect("one");
        let heard: Vec<_> = read(Side::Leader, &message.context, LEADER, FOLLOWER, 64).collect();
        assert_eq!(heard, [Some(beat(1, 1)), None], "term 0");
        for len in 0..message.context.len() {
            let cut = message.context.slice(..len);
            assert!(read(Side::Leader, &cut, LEADER, FOLLOWER, 64).count() <= 3);
        }
        let few = read(Side::Leader, &message.context, LEADER, FOLLOWER, 1);
        assert_eq!(few.collect::<Vec<_>>(), [None], "a shard that there is not");
    }

    #[test]
    fn a_batch_is_cut_where_the_owner_changes_and_no_byte_is_lost() {
        let mut beats = Beats::default();
        [1, 2, 12, 3].into_iter().for_each(|shard| beats.add(FOLLOWER, beat(shard, 1)));
        let (_, message) = beats.take(Side::Leader, LEADER).next().expect("one");
        let split = |context| {
            let messages = vec![RaftMessage { context, ..message.clone() }];
            split_by_shard(RaftBatch { messages }, |shard| shard.0 / 10)
        };
        let shards = |(owner, part): (u32, RaftMessage)| {
            let beats = read(Side::Leader, &part.context, LEADER, FOLLOWER, 64);
            (owner, beats.map(|beat| beat.expect("whole").shard.0).collect::<Vec<_>>())
        };
        let parts: Vec<_> = split(message.context.clone()).into_iter().map(shards).collect();
        assert_eq!(parts, [(0, vec![1, 2]), (1, vec![12]), (0, vec![3])]);
        for len in 0..message.context.len() {
            let parts = split(message.context.slice(..len));
            assert_eq!(parts.iter().map(|(_, part)| part.context.len()).sum::<usize>(), len);
        }
    }

    #[test]
    fn only_answers_prove_a_round_trip() {
        for side in [Side::Leader, Side::Follower, Side::Commit] {
            let mut beats = Beats::default();
            beats.add(FOLLOWER, beat(0, 1));
            let messages = beats.take(side, LEADER).map(|(_, message)| message).collect();
            assert_eq!(answers_heartbeats(&RaftBatch { messages }), side == Side::Follower);
        }
    }
}

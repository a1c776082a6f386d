//! Raft messages and entries, as sent between nodes; the log stores entries in the same form.

use bytes::Bytes;

use super::proto;
use crate::error::DecodeError;
use crate::ids::ShardId;

/// Raft messages of all groups for one node, in the order they were created.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RaftBatch {
    pub messages: Vec<RaftMessage>,
}

/// A Raft message: the fields of the raft crate's `Message` without its snapshot, which is transferred separately
/// ([`crate::peer::SnapshotMessage`]).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RaftMessage {
    /// The group.
    pub shard: ShardId,
    /// The raft crate's `MessageType` as a number.
    pub kind: u32,
    /// Receiving replica.
    pub to: u64,
    /// Sending replica.
    pub from: u64,
    /// The sender's term.
    pub term: u64,
    /// Term of the entry before `entries`.
    pub log_term: u64,
    /// Index of the entry before `entries`.
    pub index: u64,
    pub entries: Vec<RaftEntry>,
    /// The sender's commit index.
    pub commit: u64,
    /// Term of the entry at the commit index.
    pub commit_term: u64,
    /// Index at which a follower asks for a snapshot.
    pub request_snapshot: u64,
    /// Whether the request is rejected.
    pub reject: bool,
    /// The end of a rejecting follower's log.
    pub reject_hint: u64,
    /// Context of ReadIndex and votes.
    pub context: Bytes,
    /// Election priority.
    pub priority: i64,
    /// Marks votes of a replica that may have lost votes or acknowledgements it had sent before its last start, and the
    /// messages with which it is verified: the number of its current run. Otherwise 0.
    pub suspect: u64,
}

/// One log entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RaftEntry {
    /// The raft crate's `EntryType` as a number.
    pub kind: u32,
    pub term: u64,
    pub index: u64,
    /// The proposed data.
    pub data: Bytes,
    /// The proposer's context.
    pub context: Bytes,
}

impl RaftMessage {
    /// Approximate size in a frame, never too low. Senders use it to limit batches.
    pub fn size_hint(&self) -> usize {
        // A message has fourteen numbers, which take at most 12 bytes each including their tags; an entry has three
        // numbers and two lengths.
        let entries: usize =
            self.entries.iter().map(|entry| entry.data.len() + entry.context.len() + 56).sum();
        176 + self.context.len() + entries
    }
}

impl From<&RaftMessage> for proto::Raft {
    fn from(message: &RaftMessage) -> Self {
        Self {
            shard: message.shard.0,
            kind: message.kind,
            to: message.to,
            from: message.from,
            term: message.term,
            log_term: message.log_term,
            index: message.index,
            entries: message.entries.iter().map(proto::Entry::from).collect(),
            commit: message.commit,
            commit_term: message.commit_term,
            request_snapshot: message.request_snapshot,
            reject: message.reject,
            reject_hint: message.reject_hint,
            context: message.context.clone(),
            priority: message.priority,
            suspect: message.suspect,
        }
    }
}

impl From<&RaftEntry> for proto::Entry {
    fn from(entry: &RaftEntry) -> Self {
        Self {
            kind: entry.kind,
            term: entry.term,
            index: entry.index,
            data: entry.data.clone(),
            context: entry.context.clone(),
        }
    }
}

impl TryFrom<proto::Raft> for RaftMessage {
    type Error = DecodeError;

    fn try_from(message: proto::Raft) -> Result<Self, DecodeError> {
        Ok(Self {
            shard: proto::shard(message.shard)?,
            kind: message.kind,
            to: message.to,
            from: message.from,
            term: message.term,
            log_term: message.log_term,
            index: message.index,
            entries: message.entries.into_iter().map(RaftEntry::from).collect(),
            commit: message.commit,
            commit_term: message.commit_term,
            request_snapshot: message.request_snapshot,
            reject: message.reject,
            reject_hint: message.reject_hint,
            context: message.context,
            priority: message.priority,
            suspect: message.suspect,
        })
    }
}

impl From<proto::Entry> for RaftEntry {
    fn from(entry: proto::Entry) -> Self {
        Self {
            kind: entry.kind,
            term: entry.term,
            index: entry.index,
            data: entry.data,
            context: entry.context,
        }
    }
}

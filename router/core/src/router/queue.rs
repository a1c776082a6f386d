//! A shard's queue on its leader: queued commands and reads, and the recipients of their outcomes.
//!
//! ```text
//!   command ─► open batch ─ sealed when large or when its turn comes ─► proposed (at most 4) ─► applied ─► answered
//!                           (at once, or when the entry before it is applied, or after `GATHER_MAX`)
//!   read ────► waiting ───── one read index for all of a turn ────────► requested ─────────► ready ───► answered
//! ```
//!
//! A batch in which every command may wait stays open until another command joins it, or until its time is up.

use std::collections::{BTreeMap, VecDeque};

use bytes::Bytes;
use throng_base::Instant;
use throng_storage_core::groups::{PersistToken, ProposalId, ReadId};
use throng_wire::ids::{ChannelId, ServerTs, ShardId};
use throng_wire::link::Request;
use throng_wire::push::PushKey;

use super::in_flight::InFlightKey;
use crate::context::Link;
use crate::entry::EntryBuilder;
use crate::entry::GroupLimits;
use crate::exchange::Received;
use crate::limits;

/// The recipient of a command's outcome.
#[derive(Clone, Copy, Debug)]
pub(super) enum Waiter {
    /// A gateway's request, and when it arrived.
    Request { link: Link, id: u64, counted_as: InFlightKey, since: Instant },
    /// The leader of a channel's shard, which sent rows to store here.
    Inbox(Received),
    /// The exchange, which keeps released rows until they are applied.
    News { shard: ShardId, number: u64 },
    /// A read that has to see the commands before it.
    Read { shard: ShardId, number: u64 },
    /// This shard's outbox, whose rows are cleared after `dest` has stored them.
    Clear { dest: ShardId, batch: u64 },
    /// Retention on this node, which proposed to raise a floor.
    Retention,
    /// An operator.
    Operator { ask: u64 },
    /// No one: the command is not repeated.
    NoOne,
    /// The open notification that the command closes.
    Pushed { key: PushKey },
    /// The next step for a closed channel.
    Closing { shard: ShardId },
}

impl Waiter {
    /// Over which link and when the command arrived, if it is a message.
    pub(super) fn arrival(&self) -> Option<(Link, Instant)> {
        match self {
            Self::Request { link, counted_as: InFlightKey { sender: Some(_), .. }, since, .. } => {
                Some((*link, *since))
            }
            _ => None,
        }
    }
}

/// An item that waits for a read index.
#[derive(Clone, Debug)]
pub(super) enum Read {
    Request {
        link: Link,
        request: Request,
    },
    /// Queued behind reads of the same gateway that might subscribe it.
    Unsubscribe {
        link: Link,
        channel: ChannelId,
    },
    /// An operator who waits until everything that is acknowledged is applied here.
    Barrier {
        ask: u64,
    },
}

/// The commands of one entry, and the recipients of their outcomes.
#[derive(Debug, Default)]
struct Open {
    entry: EntryBuilder,
    waiters: Vec<Waiter>,
    /// Set if all commands may wait for others, to the earliest of their deadlines.
    waits_until: Option<Instant>,
}

/// An entry that is ready to be proposed.
#[derive(Debug)]
pub(super) struct Sealed {
    pub(super) payload: Bytes,
    pub(super) waiters: Vec<Waiter>,
}

/// An entry that is proposed and not yet applied.
#[derive(Debug)]
pub(super) struct Proposal {
    id: ProposalId,
    pub(super) waiters: Vec<Waiter>,
    /// When it was proposed.
    pub(super) at: Instant,
    /// The group commit that writes it to this node's log, once it is handed out.
    pub(super) persist: Option<PersistToken>,
}

/// One shard's queue.
#[derive(Debug, Default)]
pub(super) struct ShardQueue {
    open: Open,
    /// Commands and bytes of the previous entry. The next one probably needs as much room.
    last_sealed: (usize, usize),
    sealed: VecDeque<Sealed>,
    /// Invariant: number of commands in `open` and `sealed`.
    queued_commands: usize,
    queued_bytes: usize,
    proposed: VecDeque<Proposal>,
    /// When the newest proposal was made.
    proposed_at: Instant,
    reads: Vec<Read>,
    rounds: VecDeque<(ReadId, Vec<Read>)>,
    /// Reads that wait for a command, by their numbers.
    logged_reads: BTreeMap<u64, Read>,
    last_logged_read: u64,
    /// The limits for channels that this node has proposed, and the term.
    pub(super) limits: Option<(u64, GroupLimits)>,
    /// Whether a step for a closed channel is queued or proposed.
    pub(super) is_closing: bool,
}

impl ShardQueue {
    /// Whether there is room for another command.
    pub(super) fn has_room(&self) -> bool {
        self.queued_commands < limits::QUEUE_COMMANDS_MAX && self.queued_bytes < limits::QUEUE_BYTES_MAX
    }

    /// Queues a command, which may wait for others if it has a `deadline`. The caller has checked
    /// [`ShardQueue::has_room`].
    pub(super) fn push(
        &mut self,
        waiter: Waiter,
        ts: ServerTs,
        deadline: Option<Instant>,
        encode: impl FnOnce(&mut EntryBuilder),
    ) {
        let before = self.open.entry.bytes();
        // `None` is less than any time.
        self.open.waits_until =
            if self.open.waiters.is_empty() { deadline } else { self.open.waits_until.min(deadline) };
        if self.open.waiters.is_empty() {
            let (commands, bytes) = self.last_sealed;
            self.open.waiters.reserve(commands);
            self.open.entry.reserve(bytes);
        }
        encode(&mut self.open.entry);
        self.open.waiters.push(waiter);
        assert_eq!(self.open.entry.len(), self.open.waiters.len(), "every command has its waiter");
        self.queued_commands += 1;
        self.queued_bytes += self.open.entry.bytes() - before;
        let full = self.open.entry.len() >= limits::ENTRY_COMMANDS_MAX
            || self.open.entry.bytes() >= limits::ENTRY_BYTES_SOFT;
        if full {
            self.seal(ts);
        }
    }

    fn seal(&mut self, ts: ServerTs) {
        let Open { entry, waiters, .. } = core::mem::take(&mut self.open);
        self.last_sealed = (entry.len(), entry.bytes().min(limits::ENTRY_BYTES_RESERVED));
        self.sealed.push_back(Sealed { payload: entry.seal(ts), waiters });
    }

    /// The next entry to propose, if one may be proposed now. While an entry is in flight, a small one keeps collecting
    /// commands for a limited time, because an entry with one command costs the replicas as much as one with ten
    /// (Nagle's algorithm, RFC 896, uses the same idea).
    pub(super) fn next_entry(&mut self, now: Instant, ts: ServerTs) -> Option<Sealed> {
        let is_full = self.proposed.len() >= limits::PROPOSALS_INFLIGHT_MAX;
        if is_full || self.gathers_until().is_some_and(|until| now < until) {
            return None;
        }
        if self.sealed.is_empty() && !self.open.entry.is_empty() {
            self.seal(ts);
        }
        let sealed = self.sealed.pop_front()?;
        self.queued_commands -= sealed.waiters.len();
        self.queued_bytes = self.queued_bytes.saturating_sub(sealed.payload.len());
        Some(sealed)
    }

    /// Puts an entry back at the front because the Raft group had no room.
    pub(super) fn put_back(&mut self, sealed: Sealed) {
        self.queued_commands += sealed.waiters.len();
        self.queued_bytes += sealed.payload.len();
        self.sealed.push_front(sealed);
    }

    /// When the open batch stops waiting for more commands even if no entry is applied. `None` if it is empty, or if
    /// only an applied entry makes room.
    pub(super) fn gathers_until(&self) -> Option<Instant> {
        let is_next = self.proposed.len() < limits::PROPOSALS_INFLIGHT_MAX && self.sealed.is_empty();
        let behind_entry = (!self.proposed.is_empty()).then(|| self.proposed_at + limits::GATHER_MAX);
        behind_entry.max(self.open.waits_until).filter(|_| is_next && !self.open.entry.is_empty())
    }

    /// Records that an entry was proposed.
    pub(super) fn proposed(&mut self, now: Instant, id: ProposalId, waiters: Vec<Waiter>) {
        self.proposed.push_back(Proposal { id, waiters, at: now, persist: None });
        self.proposed_at = now;
    }

    /// Records that a group commit was handed out that contains everything proposed so far.
    pub(super) fn persisted_with(&mut self, token: PersistToken) {
        self.proposed.iter_mut().for_each(|proposal| proposal.persist = proposal.persist.or(Some(token)));
    }

    /// Takes a proposal that was committed or lost.
    pub(super) fn take_proposal(&mut self, id: ProposalId) -> Option<Proposal> {
        let at = self.proposed.iter().position(|proposal| proposal.id == id)?;
        self.proposed.remove(at)
    }

    /// Takes the waiters of all commands that were not proposed.
    pub(super) fn take_queued(&mut self) -> Vec<Waiter> {
        let mut waiters: Vec<Waiter> = self.sealed.drain(..).flat_map(|sealed| sealed.waiters).collect();
        waiters.append(&mut core::mem::take(&mut self.open).waiters);
        assert_eq!(waiters.len(), self.queued_commands, "every queued command is counted");
        (self.queued_commands, self.queued_bytes) = (0, 0);
        waiters
    }

    /// Queues a read; returns false if too many are waiting.
    pub(super) fn push_read(&mut self, read: Read) -> bool {
        let room = self.reads.len() < limits::READS_MAX;
        if room {
            self.reads.push(read);
        }
        room
    }

    /// Keeps a read for a [`Waiter::Read`], and returns its number.
    pub(super) fn log_read(&mut self, read: Read) -> u64 {
        self.last_logged_read += 1;
        self.logged_reads.insert(self.last_logged_read, read);
        self.last_logged_read
    }

    pub(super) fn take_logged_read(&mut self, number: u64) -> Read {
        self.logged_reads.remove(&number).expect("each waiter ends once")
    }

    /// Whether a read is waiting or its read index is requested.
    pub(super) fn has_reads(&self) -> bool {
        !self.reads.is_empty() || !self.rounds.is_empty()
    }

    /// Whether a read index should be requested.
    pub(super) fn wants_round(&self) -> bool {
        !self.reads.is_empty() && self.rounds.len() < limits::READ_ROUNDS_MAX
    }

    /// Records that a read index was requested for all waiting reads.
    pub(super) fn asked(&mut self, id: ReadId) {
        self.rounds.push_back((id, core::mem::take(&mut self.reads)));
    }

    /// Takes the reads of a read index that is ready or lost.
    pub(super) fn take_round(&mut self, id: ReadId) -> Vec<Read> {
        let at = self.rounds.iter().position(|(known, _)| *known == id);
        at.and_then(|at| self.rounds.remove(at)).map(|(_, reads)| reads).unwrap_or_default()
    }

    /// Takes the reads for which no read index was requested.
    pub(super) fn take_reads(&mut self) -> Vec<Read> {
        core::mem::take(&mut self.reads)
    }

    /// Whether a turn might propose an entry or request a read index.
    pub(super) fn has_work(&self) -> bool {
        self.queued_commands > 0 || !self.reads.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use core::time::Duration;

    use super::*;
    use crate::entry::Command;

    /// A queue with a clock and the number of the next proposal.
    #[derive(Default)]
    struct Bench {
        queue: ShardQueue,
        now: Instant,
        next: u64,
    }

    impl Bench {
        fn push(&mut self, commands: usize) {
            for _ in 0..commands {
                self.queue.push(Waiter::Retention, ServerTs(1), None, |entry| entry.push(&Command::Noop));
            }
        }

        /// Proposes the next entry if allowed; returns its number and how many commands it has.
        fn propose(&mut self) -> Option<(ProposalId, usize)> {
            let sealed = self.queue.next_entry(self.now, ServerTs(1))?;
            let (id, commands) = (ProposalId(self.next), sealed.waiters.len());
            self.next += 1;
            self.queue.proposed(self.now, id, sealed.waiters);
            Some((id, commands))
        }

        fn apply(&mut self, id: ProposalId) -> Option<usize> {
            self.queue.take_proposal(id).map(|proposal| proposal.waiters.len())
        }
    }

    #[test]
    fn commands_are_batched_until_the_entry_before_them_is_applied() {
        let mut bench = Bench::default();
        bench.push(1);
        assert_eq!(bench.queue.gathers_until(), None, "nothing is in flight");
        let (first, commands) = bench.propose().expect("at once");
        assert_eq!(commands, 1);
        for _ in 0..10 {
            bench.push(1);
            assert_eq!(bench.propose(), None);
        }
        assert_eq!(bench.queue.gathers_until(), Some(bench.now + limits::GATHER_MAX));
        assert_eq!(bench.apply(first), Some(1));
        assert_eq!(bench.propose().map(|(_, commands)| commands), Some(10), "in one entry");
    }

    #[test]
    fn batching_has_a_time_limit() {
        let mut bench = Bench::default();
        bench.push(1);
        bench.propose().expect("at once");
        bench.push(3);
        bench.now = bench.queue.gathers_until().expect("they are batched");
        assert_eq!(bench.propose().map(|(_, commands)| commands), Some(3), "although none is applied");
        bench.push(1);
        bench.now += limits::GATHER_MAX - Duration::from_nanos(1);
        assert_eq!(bench.propose(), None, "the newest entry counts");
    }

    #[test]
    fn a_full_entry_does_not_wait_unless_too_many_are_in_flight() {
        let mut bench = Bench::default();
        bench.push(1);
        let (first, _) = bench.propose().expect("at once");
        bench.push(limits::ENTRY_COMMANDS_MAX);
        assert_eq!(bench.propose().map(|(_, commands)| commands), Some(limits::ENTRY_COMMANDS_MAX));
        for _ in bench.next..limits::PROPOSALS_INFLIGHT_MAX as u64 {
            bench.push(limits::ENTRY_COMMANDS_MAX);
            bench.propose().expect("there is room");
        }
        bench.push(limits::ENTRY_COMMANDS_MAX + 1);
        bench.now += 2 * limits::GATHER_MAX;
        assert_eq!(
            (bench.propose(), bench.queue.gathers_until()),
            (None, None),
            "only an applied entry makes room"
        );
        bench.apply(first);
        assert_eq!(bench.propose().map(|(_, commands)| commands), Some(limits::ENTRY_COMMANDS_MAX));
    }
}

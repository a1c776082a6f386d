//! A Raft group's proposals on its leader. Each entry takes what is queued in all shards of the group.
//!
//! While an entry is in flight, a small one keeps collecting commands for a limited time, because an entry with one
//! command costs the replicas as much as one with ten (Nagle's algorithm, RFC 896, uses the same idea).

use std::collections::VecDeque;

use throng_base::Instant;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::groups::{PersistToken, ProposalId, ReadId};
use throng_wire::ids::{ServerTs, ShardId};

use super::queue::{Sealed, ShardQueue, Waiter};
use crate::entry::PART_HEADER_LEN;
use crate::limits;

/// An entry that is proposed and not yet applied.
#[derive(Debug)]
pub(super) struct Proposal {
    id: ProposalId,
    /// By part. A split has none.
    pub(super) waiters: Vec<Vec<Waiter>>,
    /// When it was proposed.
    pub(super) at: Instant,
    /// The group commit that writes it to this node's log, once it is handed out.
    pub(super) persist: Option<PersistToken>,
}

/// The work of one group. `queues` are always those of all shards, by shard.
#[derive(Debug, Default)]
pub(super) struct Proposals {
    /// The shards that may have commands or reads, each once, in the order in which they get room in an entry.
    pub(super) listed: VecDeque<ShardId>,
    proposed: VecDeque<Proposal>,
    /// The shards that wait for each read index.
    pub(super) rounds: VecDeque<(ReadId, Vec<ShardId>)>,
}

impl Proposals {
    /// Whether a split is in flight. Commands and reads wait for it, because their shard may be in another group then.
    pub(super) fn is_splitting(&self) -> bool {
        self.proposed.back().is_some_and(|last| last.waiters.is_empty())
            && !is_planted(Bug::ProposalsAfterSplit)
    }

    /// When the next entry is due. `None` if nothing is queued, or if only an applied entry makes room.
    pub(super) fn due(&self, queues: &[ShardQueue]) -> Option<Instant> {
        if self.proposed.len() >= limits::PROPOSALS_INFLIGHT_MAX || self.is_splitting() {
            return None;
        }
        let gathers_until = self.proposed.back().map_or(Instant::ZERO, |last| last.at + limits::GATHER_MAX);
        self.listed.iter().filter_map(|shard| queues[shard.0 as usize].due(gathers_until)).min()
    }

    /// Takes the parts of the next entry, if it is due.
    pub(super) fn next_entry(
        &mut self,
        queues: &mut [ShardQueue],
        now: Instant,
        ts: ServerTs,
    ) -> Option<Vec<(ShardId, Sealed)>> {
        self.due(queues).filter(|due| *due <= now)?;
        let mut parts = Vec::with_capacity(self.listed.len());
        let mut bytes = 0;
        let mut commands = 0;
        for _ in 0..self.listed.len() {
            if bytes >= limits::ENTRY_BYTES_SOFT || commands >= limits::ENTRY_COMMANDS_MAX {
                break;
            }
            let shard = self.listed[0];
            self.listed.rotate_left(1);
            if let Some(part) = queues[shard.0 as usize].next_part(ts) {
                bytes += PART_HEADER_LEN + part.payload.len();
                commands += part.waiters.len();
                parts.push((shard, part));
            }
        }
        Some(parts)
    }

    /// Removes the shards without work from the list.
    pub(super) fn prune(&mut self, queues: &mut [ShardQueue]) {
        self.listed.retain(|shard| {
            let queue = &mut queues[shard.0 as usize];
            queue.is_listed = queue.has_work();
            queue.is_listed
        });
    }

    /// Records that an entry was proposed.
    pub(super) fn proposed(&mut self, now: Instant, id: ProposalId, parts: Vec<(ShardId, Sealed)>) {
        let waiters = parts.into_iter().map(|(_, part)| part.waiters).collect();
        self.proposed.push_back(Proposal { id, waiters, at: now, persist: None });
    }

    /// Records that a group commit was handed out that contains everything proposed so far.
    pub(super) fn persisted_with(&mut self, token: PersistToken) {
        self.proposed.iter_mut().for_each(|proposal| proposal.persist = proposal.persist.or(Some(token)));
    }

    /// Takes a proposal that was committed or lost.
    pub(super) fn take(&mut self, id: ProposalId) -> Option<Proposal> {
        let at = self.proposed.iter().position(|proposal| proposal.id == id)?;
        self.proposed.remove(at)
    }

    /// Takes the shards of a read index that is ready or lost.
    pub(super) fn take_round(&mut self, id: ReadId) -> Vec<ShardId> {
        let at = self.rounds.iter().position(|(known, _)| *known == id);
        at.and_then(|at| self.rounds.remove(at)).map(|(_, shards)| shards).unwrap_or_default()
    }
}

const _: () = assert!(
    limits::ENTRY_BYTES_SOFT + limits::ENTRY_BYTES_MAX + 2 * PART_HEADER_LEN
        <= throng_storage_core::groups::limits::ENTRY_BYTES_MAX
);
const _: () = assert!(limits::PROPOSALS_INFLIGHT_MAX < throng_storage_core::groups::limits::PROPOSALS_MAX);

#[cfg(test)]
mod tests {
    use core::time::Duration;

    use super::*;
    use crate::entry::Command;

    /// A group of two shards, with a clock and the number of the next proposal.
    #[derive(Default)]
    struct Bench {
        group: Proposals,
        queues: [ShardQueue; 2],
        now: Instant,
        next: u64,
    }

    impl Bench {
        fn push(&mut self, commands: usize) {
            self.push_to(0, commands);
        }

        fn push_to(&mut self, shard: u32, commands: usize) {
            self.group
                .listed
                .extend((!self.group.listed.contains(&ShardId(shard))).then_some(ShardId(shard)));
            for _ in 0..commands {
                self.queues[shard as usize]
                    .push(Waiter::Retention, ServerTs(1), None, |entry| entry.push(&Command::Noop));
            }
        }

        /// Proposes the next entry if allowed; returns its number and how many commands it has.
        fn propose(&mut self) -> Option<(ProposalId, usize)> {
            let parts = self.group.next_entry(&mut self.queues, self.now, ServerTs(1))?;
            let id = ProposalId(self.next);
            let commands = parts.iter().map(|(_, part)| part.waiters.len()).sum();
            self.next += 1;
            self.group.proposed(self.now, id, parts);
            Some((id, commands))
        }

        fn apply(&mut self, id: ProposalId) -> Option<usize> {
            self.group.take(id).map(|proposal| proposal.waiters.concat().len())
        }
    }

    #[test]
    fn commands_are_batched_until_the_entry_before_them_is_applied() {
        let mut bench = Bench::default();
        bench.push(1);
        let (first, commands) = bench.propose().expect("at once");
        assert_eq!(commands, 1);
        for number in 0..10 {
            bench.push_to(number % 2, 1);
            assert_eq!(bench.propose(), None);
        }
        assert_eq!(bench.group.due(&bench.queues), Some(bench.now + limits::GATHER_MAX));
        assert_eq!(bench.apply(first), Some(1));
        assert_eq!(bench.propose().map(|(_, commands)| commands), Some(10), "in one entry");
    }

    #[test]
    fn a_shard_that_fills_entries_does_not_starve_another() {
        let mut bench = Bench::default();
        bench.push_to(0, 3 * limits::ENTRY_COMMANDS_MAX);
        bench.push_to(1, 1);
        bench.propose().and(bench.propose()).expect("full entries do not wait");
        assert_eq!(bench.queues.map(|queue| queue.has_work()), [true, false]);
    }

    #[test]
    fn batching_has_a_time_limit() {
        let mut bench = Bench::default();
        bench.push(1);
        bench.propose().expect("at once");
        bench.push(3);
        bench.now = bench.group.due(&bench.queues).expect("they are batched");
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
            (bench.propose(), bench.group.due(&bench.queues)),
            (None, None),
            "only an applied entry makes room"
        );
        bench.apply(first);
        assert_eq!(bench.propose().map(|(_, commands)| commands), Some(limits::ENTRY_COMMANDS_MAX));
    }
}

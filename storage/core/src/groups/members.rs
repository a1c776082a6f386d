//! The interface for membership, truncation and snapshots.

use throng_base::Instant;
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::RaftMessage;

use super::RaftGroups;
use super::limits;
use super::output::{ApplyConfError, ConfStep, ProposalId, ProposeConfError, SnapshotMeta};
use crate::entry::{Conf, PeerId};

impl RaftGroups {
    /// Reports that the state of the shard is durable through `applied`. The log may then drop entries that only a
    /// restart would need. Entries that followers may lack are kept within a budget.
    pub fn handle_flushed(&mut self, now: Instant, shard: ShardId, applied: u64) {
        self.advance(now);
        self.truncate(shard, applied, false);
    }

    /// Reports that the log is running out of space because of this shard. It drops all entries that only followers may
    /// need, except those that follow a snapshot in transfer.
    pub fn handle_log_pressure(&mut self, now: Instant, shard: ShardId) {
        self.advance(now);
        self.truncate(shard, 0, true);
    }

    /// Sets the nodes that should hold a shard. A replica on another node asks them if it finds no leader.
    pub fn handle_assignment(&mut self, shard: ShardId, nodes: &[NodeId]) {
        self.group_mut(shard).assign(nodes);
    }

    fn truncate(&mut self, shard: ShardId, applied: u64, all: bool) {
        let output = self.change(shard, |group, _| group.flushed(applied, all));
        if let Some(output) = output {
            self.stats.truncations += 1;
            self.outputs.push_back(output);
        }
    }

    /// Proposes a change of the shard's members. All steps take effect together, by joint consensus if there is more
    /// than one. If the change would remove this leader's own vote, the call starts a leadership transfer and returns
    /// `Busy` until another node leads.
    ///
    /// # Errors
    /// [`ProposeConfError`]; nothing was proposed.
    pub fn propose_conf(
        &mut self,
        now: Instant,
        shard: ShardId,
        steps: Vec<ConfStep>,
    ) -> Result<ProposalId, ProposeConfError> {
        self.advance(now);
        let id = ProposalId(self.next_id());
        let successor = self.balance.successor(self.group(shard), now);
        let proposed = self.group_mut(shard).propose_conf(&steps, id, now, successor);
        self.touch(shard);
        proposed.map(|()| id)
    }

    /// Applies a committed entry of kind [`crate::entry::EntryKind::ConfChangeV2`]. Call it exactly once per entry,
    /// after all earlier entries are applied and before [`Self::handle_applied`] reports this one. Returns the new
    /// members, which must be written in the same batch as the applied index.
    ///
    /// # Errors
    /// [`ApplyConfError`]; the node must stop.
    pub fn apply_conf(&mut self, shard: ShardId, index: u64, payload: &[u8]) -> Result<Conf, ApplyConfError> {
        let conf = self.group_mut(shard).apply_conf(index, payload)?;
        self.touch(shard);
        Ok(conf)
    }

    /// The shard's members as of this node's last applied entry. It is empty if this node is not a member.
    pub fn conf(&self, shard: ShardId) -> Conf {
        self.group(shard).members().conf().clone()
    }

    /// Whether a member lacks at most [`limits::PROMOTE_LAG_MAX`] entries. This node must lead the shard.
    pub fn keeps_up(&self, shard: ShardId, peer: PeerId) -> bool {
        self.group(shard).keeps_up(peer)
    }

    /// The Raft id of this node's newest replica, or [`PeerId::NONE`] if it never had one. The replica takes part in
    /// the group if [`Self::conf`] contains this id.
    pub fn peer(&self, shard: ShardId) -> PeerId {
        self.group(shard).members().peer()
    }

    /// Answers `SnapshotWanted` with a view of the state at `meta.index`. Returns true if `SendSnapshot` follows. If it
    /// returns false, the snapshot is no longer needed and the view can be closed.
    pub fn snapshot_prepared(
        &mut self,
        now: Instant,
        shard: ShardId,
        to: PeerId,
        meta: SnapshotMeta,
    ) -> bool {
        self.advance(now);
        let sends = self.group_mut(shard).snapshot_prepared(to, meta, now);
        self.stats.snapshots_sent += u64::from(sends);
        self.touch(shard);
        sends
    }

    /// Reports the outcome of a `SnapshotWanted` or `SendSnapshot`. `ok` means that the receiver confirmed the
    /// snapshot.
    pub fn snapshot_sent(&mut self, now: Instant, shard: ShardId, to: PeerId, ok: bool) {
        self.advance(now);
        self.group_mut(shard).snapshot_sent(to, ok, now);
        self.touch(shard);
    }

    /// Whether a complete snapshot with this message would be accepted. This allows refusing a stale offer before its
    /// rows are sent. `message.index` and `message.log_term` identify the snapshot.
    pub fn wants_snapshot(&self, message: &RaftMessage) -> bool {
        message.shard.0 < self.config.shards && self.group(message.shard).wants_snapshot(message).is_ok()
    }

    /// Handles a snapshot offer that was refused. Tells the leader how far the log reaches here, if that is far enough.
    pub fn decline_snapshot(&mut self, now: Instant, message: &RaftMessage) {
        self.advance(now);
        if message.shard.0 < self.config.shards {
            self.group_mut(message.shard).decline_snapshot(message);
            self.touch(message.shard);
        }
    }

    /// Handles a complete snapshot from a node, whose rows are flushed in the copy `replica`. Returns true if
    /// `Restored` follows (unless the node stops first). If it returns false, the snapshot is stale or not needed, and
    /// the rows can be deleted.
    pub fn handle_snapshot(
        &mut self,
        now: Instant,
        from: NodeId,
        message: RaftMessage,
        meta: &SnapshotMeta,
        replica: u32,
    ) -> bool {
        self.advance(now);
        let shard = message.shard;
        if shard.0 >= self.config.shards {
            self.stats.dropped_shard += 1;
            return false;
        }
        if PeerId(message.from).node() != from || replica == limits::NO_REPLICA {
            self.stats.dropped_stranger += 1;
            return false;
        }
        let taken =
            self.change(shard, |group, persists| group.handle_snapshot(message, meta, replica, persists));
        self.touch(shard);
        match taken {
            Ok(taken) => {
                self.stats.snapshots_taken += u64::from(taken);
                taken
            }
            Err(refusal) => {
                refusal.count(&mut self.stats);
                false
            }
        }
    }
}

//! Snapshots: raft's leader requests them, the router transfers them, and the follower's raft installs them.
//!
//! ```text
//!  leader                                                              follower
//!  raft asks ─► SnapshotWanted ─► router: cut, flush, open a view
//!               snapshot_prepared ◄─┘
//!  raft sends ─► SendSnapshot ───► router: rows ══════════════════════► router: writes and flushes a new copy
//!                                        message ─────────────────────► handle_snapshot ─► mark (reset), durable
//!               snapshot_sent ◄──────────────────────────────────────── Restored ─► router: loads the copy
//!  raft goes on after the snapshot's index
//! ```
//!
//! While raft waits for a snapshot, it sends that follower nothing else. So every transfer must end: with a report,
//! when the link to the node breaks, when leadership is lost, or at a time limit.

use std::collections::VecDeque;

use bytes::Bytes;
use raft::eraftpb::{Message, MessageType};
use raft::{Ready, SnapshotStatus};
use throng_base::Instant;
use throng_base::planted::{Bug, is_planted};
use throng_wire::peer::RaftMessage;

use super::{Group, Reset, Standing};
use crate::entry::{Mark, PeerId};
use crate::groups::convert;
use crate::groups::guard::{self, Refusal};
use crate::groups::limits;
use crate::groups::output::{GroupsOutput, SnapshotMeta};
use crate::groups::persists::Persists;

/// The context of a rejection by which a replica asks for a snapshot in place of entry 1.
const NO_START: &[u8] = b"throng: no start";

/// A snapshot that is being sent to a member.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transfer {
    state: TransferState,
    since: Instant,
    /// Entries above this index must stay in the log, because the follower will need them after the snapshot.
    above: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TransferState {
    Wanted,
    Sending,
    /// Reported as received; the follower's own answer is still missing.
    Sent,
}

impl Transfer {
    fn patience(&self) -> core::time::Duration {
        match self.state {
            TransferState::Wanted => limits::SNAPSHOT_PREPARE_MAX,
            TransferState::Sending => limits::SNAPSHOT_SEND_MAX,
            TransferState::Sent => limits::SNAPSHOT_ANSWER_MAX,
        }
    }
}

impl Group {
    /// A founder that has lost its disk does not know the members from which entry 1 starts, although its id suggests that.
    /// It answers that entry with [`NO_START`], and the leader sends a snapshot instead.
    pub(super) fn agree_on_start(&mut self, message: &RaftMessage) {
        let raft = &mut self.raw.raft;
        match convert::message_kind(message.kind) {
            Some(MessageType::MsgAppend)
                if message.index == 0 && self.standing == Standing::Fresh && message.term == raft.term =>
            {
                raft.msgs.push(Message {
                    msg_type: MessageType::MsgAppendResponse,
                    from: message.to,
                    to: message.from,
                    term: raft.term,
                    reject: true,
                    context: Bytes::from_static(NO_START),
                    ..Default::default()
                });
            }
            // Before the first entry is applied, there is no snapshot, and the other voters need the log.
            Some(MessageType::MsgAppendResponse) if message.context == NO_START && self.applied > 0 => {
                raft.mut_store().hides_start = true;
            }
            _ => {}
        }
    }

    /// Requests the snapshots that raft asked for in this turn.
    pub(super) fn begin_transfers(&mut self, now: Instant, outputs: &mut VecDeque<GroupsOutput>) {
        let wanted = self.raw.mut_store().take_wanted();
        if !self.is_leader() {
            self.transfers.clear();
            return;
        }
        for to in wanted.into_iter().map(PeerId) {
            if !self.transfers.contains_key(&to) && self.members.conf().contains(to.0) {
                self.transfers
                    .insert(to, Transfer { state: TransferState::Wanted, since: now, above: self.flushed });
                outputs.push_back(GroupsOutput::SnapshotWanted { shard: self.shard, to });
            }
        }
    }

    /// The transfers in progress need no entries through this index.
    pub(super) fn transfers_above(&self) -> u64 {
        self.transfers.values().map(|transfer| transfer.above).min().unwrap_or(u64::MAX)
    }

    /// Handles a view that is ready for sending. Returns whether raft will send it.
    pub(in crate::groups) fn snapshot_prepared(
        &mut self,
        to: PeerId,
        meta: SnapshotMeta,
        now: Instant,
    ) -> bool {
        let is_wanted = |transfer: &&mut Transfer| transfer.state == TransferState::Wanted;
        let Some(transfer) = self.transfers.get_mut(&to).filter(is_wanted) else { return false };
        *transfer = Transfer { state: TransferState::Sending, since: now, above: meta.index };
        if !self.may_send(to, &meta) || !self.offer(to, meta) {
            self.transfers.remove(&to);
            return false;
        }
        true
    }

    /// Whether a view matches this log and the log still holds the entries after it. A view from before the receiver
    /// was added is excluded, because the receiver would refuse it.
    fn may_send(&self, to: PeerId, meta: &SnapshotMeta) -> bool {
        let raft = &self.raw.raft;
        self.is_leader()
            && meta.index > 0
            && meta.conf.contains(to.0)
            && meta.index <= raft.raft_log.applied
            && self.log().terms().term(meta.index) == Some(meta.term)
            && self.members.conf_at(meta.index) == Some(&meta.conf)
    }

    /// Lets raft send the snapshot, unless the follower has caught up in the meantime.
    fn offer(&mut self, to: PeerId, meta: SnapshotMeta) -> bool {
        let index = meta.index;
        let Some(progress) = self.raw.raft.mut_prs().get_mut(to.0) else { return false };
        match progress.state {
            raft::ProgressState::Snapshot => return false,
            // Everything sent ahead is lost, or raft would not have asked for a snapshot.
            raft::ProgressState::Replicate => progress.become_probe(),
            raft::ProgressState::Probe => progress.resume(),
        }
        self.raw.mut_store().offer(Some((to.0, meta)));
        self.raw.raft.send_append(to.0);
        self.raw.mut_store().offer(None);
        self.touched();
        let progress = self.raw.raft.prs().get(to.0);
        progress.is_some_and(|progress| progress.pending_snapshot == index)
    }

    /// Records the outcome of a transfer, as reported by the router or the link.
    pub(in crate::groups) fn end_transfer(&mut self, to: PeerId, ok: bool) {
        if is_planted(Bug::SnapshotNotReported) && !ok {
            return;
        }
        let Some(transfer) = self.transfers.get_mut(&to) else { return };
        if ok && transfer.state == TransferState::Sending {
            transfer.state = TransferState::Sent;
        } else {
            self.transfers.remove(&to);
        }
        let status = if ok { SnapshotStatus::Finish } else { SnapshotStatus::Failure };
        self.raw.report_snapshot(to.0, status);
        self.touched();
    }

    /// Records the outcome of a transfer and the time of the report.
    pub(in crate::groups) fn snapshot_sent(&mut self, to: PeerId, ok: bool, now: Instant) {
        self.end_transfer(to, ok);
        if let Some(transfer) = self.transfers.get_mut(&to) {
            transfer.since = now;
        }
    }

    /// Ends transfers that are complete or took too long. Returns whether there may be something to collect.
    pub(super) fn check_transfers(&mut self, now: Instant) -> bool {
        let prs = self.raw.raft.prs();
        let caught_up = |to: &PeerId, transfer: &Transfer| {
            transfer.state != TransferState::Wanted
                && prs.get(to.0).is_some_and(|p| p.matched >= transfer.above)
        };
        let late = |transfer: &Transfer| now.since(transfer.since) >= transfer.patience();
        let done = self.transfers.iter().filter(|(to, transfer)| caught_up(to, transfer) || late(transfer));
        let done: Vec<PeerId> = done.map(|(to, _)| *to).collect();
        for to in &done {
            self.end_transfer(*to, false); // Raft ignores this if the follower has caught up.
        }
        !done.is_empty()
    }

    /// Whether this replica would accept a snapshot. [`Self::handle_snapshot`] creates replicas that do not exist yet.
    pub(in crate::groups) fn wants_snapshot(&self, message: &RaftMessage) -> Result<(), Refusal> {
        let kind = convert::message_kind(message.kind).ok_or(Refusal::Kind)?;
        guard::check_snapshot(message, kind)?;
        let to = PeerId(message.to);
        if self.lineage.is_carried || self.lineage.is_pinned || self.is_unborn() {
            return Err(Refusal::Stale);
        }
        if self.is_newer(to) {
            return Ok(());
        }
        if to != self.members.peer() || self.standing == Standing::Passive {
            return Err(Refusal::Stranger);
        }
        if self.is_stranger(PeerId(message.from)) {
            return Err(Refusal::Stranger);
        }
        let raft = &self.raw.raft;
        let leads = self.is_leader() && message.term <= raft.term;
        let is_old = message.index <= raft.raft_log.committed;
        if message.term < raft.term || leads || is_old || self.is_resetting() || self.is_suspect() {
            return Err(Refusal::Stale);
        }
        Ok(())
    }

    /// Tells the leader how far this log reaches if the offered snapshot is no newer. The leader may know of no entry
    /// here, and would then keep offering snapshots. If it also needs this replica in order to commit, it could never
    /// offer a newer one.
    pub(in crate::groups) fn decline_snapshot(&mut self, message: &RaftMessage) {
        let me = self.members.peer();
        let raft = &self.raw.raft;
        let committed = raft.raft_log.committed;
        let term = raft.term;
        let concerns = PeerId(message.to) == me && self.standing == Standing::Member && !self.is_resetting();
        let leads = message.term == term && raft.leader_id == message.from;
        if !concerns || !leads || self.is_suspect() || message.index == 0 || message.index > committed {
            return;
        }
        self.raw.raft.msgs.push(Message {
            msg_type: MessageType::MsgAppendResponse,
            from: me.0,
            to: message.from,
            term,
            index: committed,
            ..Default::default()
        });
    }

    /// Passes raft a snapshot whose rows are in `replica`. Returns whether it becomes the group's state.
    pub(in crate::groups) fn handle_snapshot(
        &mut self,
        message: RaftMessage,
        meta: &SnapshotMeta,
        replica: u32,
        persists: &mut Persists,
    ) -> Result<bool, Refusal> {
        self.wants_snapshot(&message)?;
        let agrees = (meta.index, meta.term) == (message.index, message.log_term);
        if !agrees || !meta.conf.contains(message.to) || !meta.conf.is_sound() {
            return Err(Refusal::Malformed);
        }
        self.address(&message, persists)?;
        let message = Message { snapshot: Some(convert::snapshot_to_raft(meta)).into(), ..step(message)? };
        self.incoming = replica;
        // If the log already has this entry, raft only commits it, and the log itself leads to the same state.
        let _ = self.raw.step(message);
        let takes = self.raw.raft.snap().is_some_and(|snapshot| snapshot.get_metadata().index == meta.index);
        if takes {
            let mark = self.snapshot_mark(meta, replica);
            self.members.reset(&mark);
            self.reset = Some(Reset { number: u64::MAX, mark });
            self.standing = Standing::Member;
            self.members_changed();
        }
        self.touched();
        Ok(takes)
    }

    fn snapshot_mark(&self, meta: &SnapshotMeta, replica: u32) -> Mark {
        Mark {
            index: meta.index,
            term: meta.term,
            peer: self.members.peer().0,
            replica,
            conf: meta.conf.clone(),
            reset: true,
            is_suspect: self.is_suspect(),
        }
    }

    /// Restarts the log if a `Ready` contains a snapshot. Returns the mark, which belongs in the record of that
    /// `Ready`.
    pub(super) fn take_snapshot(&mut self, ready: &Ready) -> Option<Mark> {
        if ready.snapshot().is_empty() {
            return None;
        }
        let meta = convert::snapshot_from_raft(ready.snapshot());
        let mark = self.snapshot_mark(&meta, self.incoming);
        self.raw.mut_store().reset(meta.index, meta.term);
        self.handed = meta.index;
        // Older `Ready`s must not be reported to raft individually, because the entries that they made durable are
        // gone.
        self.barrier = self.last_number;
        self.reset = Some(Reset { number: self.last_number, mark: mark.clone() });
        Some(mark)
    }
}

fn step(message: RaftMessage) -> Result<Message, Refusal> {
    convert::message_to_raft(message).ok_or(Refusal::Malformed)
}

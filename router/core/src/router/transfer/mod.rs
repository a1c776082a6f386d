//! Transfers snapshots of shards to replicas that are too far behind for the log.
//!
//! ```text
//!   groups: SnapshotWanted ─► OpenView ─► view is open ─► groups: prepared ─► groups: SendSnapshot ─► Sending ─► sent
//!   a peer's Offer ─► Receiving ─► Import … flush ─► groups: handle_snapshot ─► groups: Restored ─► machines switch
//! ```
//!
//! A view is the applied state at one moment, held by the driver; the log keeps the entries that follow it.
//! Views, streams and windows are limited. A transfer without progress is abandoned, and raft asks again.

mod receive;
mod refusals;
mod send;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, VecDeque};

use throng_base::{Instant, Rng};
use throng_storage_core::entry::{Conf, PeerId};
use throng_storage_core::groups::SnapshotMeta;
use throng_storage_core::state::{StateRead, WriteBatch};
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::{RaftConf, RaftMessage, SnapshotMessage, SnapshotRow};

use super::output::{ImportToken, Output, TransferPeer, ViewId};
use super::{Fatal, Pressure, Router};
use crate::layout::Layout;
use crate::limits::{SNAPSHOT_IDLE_MAX, SNAPSHOTS_IN_MAX, SNAPSHOTS_OUT_MAX};
use crate::loops::{PeerMessage, ticket};
use crate::machines::{AppliedRow, StoredCopy};
use crate::snapshot::{BadSnapshot, Import};

use receive::Receiving;
use refusals::Refusals;
use send::Sending;

const DISK_FULL: &str = "the disk of the receiver is full";

/// A snapshot for another replica. Its number identifies both its view and its stream.
#[derive(Debug)]
struct Outgoing {
    shard: ShardId,
    peer: PeerId,
    stage: SendState,
}

#[derive(Debug)]
enum SendState {
    /// The view is being opened, or raft has not used it yet.
    Ready {
        meta: Option<SnapshotMeta>,
        until: Instant,
    },
    Sending(Box<Sending>),
}

/// All snapshots that this node is sending or receiving.
#[derive(Debug)]
pub(super) struct Transfers {
    /// By stream.
    outgoing: BTreeMap<u64, Outgoing>,
    /// By stream.
    incoming: BTreeMap<u64, Receiving>,
    /// Streams whose rows are being written, oldest first.
    imports: VecDeque<(ImportToken, u64)>,
    refusals: Refusals,
    /// Starts at a random number, so that a message from before a restart cannot match another stream.
    next_stream: u64,
    next_import: u64,
    /// Number of the next copy, above all copies in the store. The loops of a node take turns, each with the numbers for a
    /// founding group.
    next_replica: u32,
}

impl Transfers {
    pub(super) fn new(seed: u64, next_replica: u32) -> Self {
        let next_stream = Rng::new(seed).fork(u64::from_be_bytes(*b"snapshot")).next_u64();
        Self {
            outgoing: BTreeMap::new(),
            incoming: BTreeMap::new(),
            imports: VecDeque::new(),
            refusals: Refusals::default(),
            next_stream,
            next_import: 1,
            next_replica,
        }
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        let outgoing = self.outgoing.values().map(|outgoing| match &outgoing.stage {
            SendState::Ready { until, .. } => *until,
            SendState::Sending(sending) => sending.poll_timeout(),
        });
        outgoing.chain(self.incoming.values().filter_map(Receiving::poll_timeout)).min()
    }

    fn outgoing_to(&self, shard: ShardId, peer: PeerId) -> Option<u64> {
        let is_it = |outgoing: &Outgoing| outgoing.shard == shard && outgoing.peer == peer;
        self.outgoing.iter().find(|(_, outgoing)| is_it(outgoing)).map(|(stream, _)| *stream)
    }
}

impl<S: StateRead> Router<S> {
    /// Opens a view of a shard for a replica that needs a snapshot.
    pub(super) fn snapshot_wanted(&mut self, shard: ShardId, peer: PeerId) {
        if self.transfers.outgoing_to(shard, peer).is_some() {
            return; // already in progress
        }
        let is_paused = !self.is_meta(shard) && self.transfers.refusals.is_paused(self.now, peer.node());
        if is_paused || self.transfers.outgoing.len() >= self.config.share_of(SNAPSHOTS_OUT_MAX) {
            return self.groups.snapshot_sent(self.now, shard, peer, false);
        }
        // The entries that the replica lacks may have been applied only now, for example the one that adds it to the
        // group.
        self.is_flush_wanted |= self.can_hasten_flush();
        let stream = ticket(self.transfers.next_stream, shard);
        self.transfers.next_stream = self.transfers.next_stream.wrapping_add(1);
        let stage = SendState::Ready { meta: None, until: self.now + SNAPSHOT_IDLE_MAX };
        self.transfers.outgoing.insert(stream, Outgoing { shard, peer, stage });
        let replica = self.machines.replica(shard);
        self.output(Output::OpenView { view: ViewId(stream), shard, replica });
    }

    /// Handles the driver's answer to [`Output::OpenView`]: the shard's row in the view, or `None` if the view could
    /// not be opened.
    pub fn handle_view(&mut self, now: Instant, view: ViewId, row: Option<AppliedRow>) {
        self.advance(now);
        let Some(Outgoing { shard, peer, stage }) = self.transfers.outgoing.get_mut(&view.0) else {
            return self.output(Output::CloseView { view });
        };
        let shard = *shard;
        let peer = *peer;
        let SendState::Ready { meta, .. } = stage else { return };
        match row {
            Some(AppliedRow { index, term, conf: Some(conf), .. }) if index > 0 => {
                let found = SnapshotMeta { index, term, conf };
                *meta = Some(found.clone());
                if !self.groups.snapshot_prepared(self.now, shard, peer, found) {
                    self.close_view(view.0); // no longer needed
                }
            }
            _ => self.end_outgoing(view.0, Err("the sender has not written its state yet")),
        }
    }

    /// Handles the next rows of a view, in answer to [`Output::ReadView`]. The last rows come with a digest.
    pub fn handle_view_rows(
        &mut self,
        now: Instant,
        view: ViewId,
        rows: Vec<SnapshotRow>,
        digest: Option<u64>,
    ) {
        self.advance(now);
        if let Some(Outgoing { stage: SendState::Sending(sending), .. }) =
            self.transfers.outgoing.get_mut(&view.0)
        {
            sending.handle_read(rows, digest);
            self.step_outgoing(view.0);
        }
    }

    /// Handles the loss of a view: the state store could not be read, or the view was open for too long.
    pub fn handle_view_lost(&mut self, now: Instant, view: ViewId) {
        self.advance(now);
        self.end_outgoing(view.0, Err("the sender cannot read its state"));
    }

    /// Starts sending a snapshot whose view is open and for which raft has created its message.
    pub(super) fn send_snapshot(
        &mut self,
        shard: ShardId,
        peer: PeerId,
        message: RaftMessage,
        meta: SnapshotMeta,
    ) {
        let found = self.transfers.outgoing_to(shard, peer);
        let Some((stream, outgoing)) =
            found.and_then(|stream| Some((stream, self.transfers.outgoing.get_mut(&stream)?)))
        else {
            return self.groups.snapshot_sent(self.now, shard, peer, false);
        };
        match &outgoing.stage {
            SendState::Ready { meta: Some(prepared), .. } if *prepared == meta => {}
            // The view is of another snapshot, or this one is already being sent.
            SendState::Ready { .. } | SendState::Sending(_) => {
                return self.end_outgoing(stream, Err("a newer one replaces it"));
            }
        }
        let message = Box::new(message);
        let conf = Box::new(conf_to_wire(meta.conf));
        let offer = SnapshotMessage::Offer { stream, message, index: meta.index, log_term: meta.term, conf };
        outgoing.stage = SendState::Sending(Box::new(Sending::new(self.now, peer.node(), offer)));
        self.step_outgoing(stream);
    }

    /// Handles a snapshot message from another node.
    pub(super) fn handle_snapshot(&mut self, node: NodeId, message: SnapshotMessage) -> Result<(), Fatal> {
        let stream = message.stream();
        match message {
            SnapshotMessage::Offer { message, index, log_term, conf, .. } => {
                let meta = SnapshotMeta { index, term: log_term, conf: conf_from_wire(*conf) };
                self.offered(node, stream, *message, meta)
            }
            SnapshotMessage::Chunk { number, rows, digest, .. } => {
                let now = self.now;
                if let Some((receiving, _)) = self.incoming(stream, node) {
                    receiving.handle_chunk(now, number, rows, digest);
                }
                self.step_incoming(stream)
            }
            answer => {
                let now = self.now;
                let outgoing = self.transfers.outgoing.get_mut(&stream);
                if let Some(Outgoing { stage: SendState::Sending(sending), .. }) = outgoing
                    && sending.node == node
                {
                    sending.handle(now, &answer);
                    match answer {
                        SnapshotMessage::Refuse { .. } => self.transfers.refusals.note_refusal(now, node),
                        SnapshotMessage::Done { ok: true, .. } => self.transfers.refusals.note_success(node),
                        _ => {}
                    }
                }
                self.step_outgoing(stream);
                Ok(())
            }
        }
    }

    fn incoming(&mut self, stream: u64, node: NodeId) -> Option<(&mut Receiving, u64)> {
        let receiving = self.transfers.incoming.get_mut(&stream)?;
        (receiving.node == node).then_some((receiving, stream))
    }

    /// Handles the offer of a snapshot. It is accepted if the group needs it and there is room. An offer from a newer
    /// leader replaces that of an older one. A newer offer from the same leader replaces its previous one, which the
    /// leader has abandoned without notifying this node.
    fn offered(
        &mut self,
        node: NodeId,
        stream: u64,
        message: RaftMessage,
        meta: SnapshotMeta,
    ) -> Result<(), Fatal> {
        if let Some((receiving, _)) = self.incoming(stream, node) {
            receiving.offered_again();
            return self.step_incoming(stream);
        }
        let shard = message.shard;
        if shard.0 >= self.config.shards && !self.is_meta(shard) {
            return Ok(());
        }
        let older = self.transfers.incoming.iter().find(|(_, other)| other.shard == shard);
        let replaced = older.filter(|(older, other)| {
            // A leader does not restart within a term, so its streams in that term are numbered in order.
            let is_own = other.node == node && other.message.term == message.term;
            let is_newer = is_own && stream.wrapping_sub(**older) < 1 << 63;
            (other.message.term < message.term || is_newer) && !other.is_flushing()
        });
        let is_free = older.is_none() || replaced.is_some();
        if let Some(replaced) = replaced.map(|(stream, _)| *stream) {
            self.drop_incoming(replaced);
        }
        let has_room = is_free && self.transfers.incoming.len() < self.config.share_of(SNAPSHOTS_IN_MAX);
        let refusal = if self.lacks_space_for(shard) {
            Some(DISK_FULL)
        } else if !has_room {
            Some("the receiver is busy with others")
        } else if !self.groups.wants_snapshot(&message) {
            Some("the replica is a suspect, or does not need it")
        } else {
            None
        };
        if let Some(reason) = refusal {
            self.groups.decline_snapshot(self.now, &message);
            self.notify(node, SnapshotMessage::Refuse { stream });
            self.report_unreceived(node, reason);
            return Ok(());
        }
        let replica = self.transfers.next_replica;
        // Copy numbers run out after four billion snapshots on one store. The last one is not usable, because its key
        // range would have no end.
        let Some(next) = replica
            .checked_add(self.config.loops().count() as u32 * Layout::founding(self.config.shards).width)
            .filter(|next| *next < u32::MAX)
        else {
            return Err(Fatal::CorruptRow("replica: numbers are used up"));
        };
        self.transfers.next_replica = next;
        let import = Import::of_group(shard, self.config.shards, replica);
        let receiving = Receiving::new(self.now, node, stream, message, meta, import);
        self.transfers.incoming.insert(stream, receiving);
        self.step_incoming(stream)
    }

    /// The metadata is small enough for the reserve, and the node needs it to find the others.
    fn lacks_space_for(&self, shard: ShardId) -> bool {
        self.pressures.contains(&Pressure::Disk) && !self.is_meta(shard)
    }

    /// Abandons the incomplete snapshots if the disk is full. Their size is not known in advance.
    pub(super) fn abandon_unfitting_snapshots(&mut self) {
        let incomplete = self.transfers.incoming.iter().filter(|(_, it)| !it.is_flushing());
        let unfitting = incomplete.filter(|(_, it)| self.lacks_space_for(it.shard));
        let streams: Vec<(u64, NodeId)> = unfitting.map(|(stream, it)| (*stream, it.node)).collect();
        for (stream, node) in streams {
            self.drop_incoming(stream);
            self.notify(node, SnapshotMessage::Done { stream, ok: false });
            self.report_unreceived(node, DISK_FULL);
        }
    }

    fn report_unreceived(&mut self, sender: NodeId, reason: &'static str) {
        self.output(Output::SnapshotFailed { node: TransferPeer::Sender(sender), reason });
    }

    /// Handles the report that the rows of an [`Output::Import`] are written, and flushed if requested.
    pub fn handle_imported(&mut self, now: Instant, token: ImportToken) {
        self.advance(now);
        let Some((_, stream)) = self.transfers.imports.pop_front_if(|(oldest, _)| *oldest == token) else {
            return;
        };
        if let Some(receiving) = self.transfers.incoming.get_mut(&stream) {
            receiving.handle_written(now);
            if let Err(reason) = self.step_incoming(stream) {
                self.stop(reason);
            }
        }
    }

    /// Carries out the actions that the sending end requests.
    fn step_outgoing(&mut self, stream: u64) {
        loop {
            let Some(Outgoing { stage: SendState::Sending(sending), .. }) =
                self.transfers.outgoing.get_mut(&stream)
            else {
                return;
            };
            let node = sending.node;
            match sending.poll_step() {
                None => return,
                Some(send::Step::Send(message)) => self.notify(node, message),
                Some(send::Step::Read) => self.output(Output::ReadView { view: ViewId(stream) }),
                Some(send::Step::Ended(end)) => return self.end_outgoing(stream, end),
            }
        }
    }

    fn close_view(&mut self, stream: u64) {
        self.transfers.outgoing.remove(&stream);
        self.output(Output::CloseView { view: ViewId(stream) });
    }

    fn end_outgoing(&mut self, stream: u64, end: Result<(), &'static str>) {
        if let Some(Outgoing { shard, peer, .. }) = self.transfers.outgoing.remove(&stream) {
            self.output(Output::CloseView { view: ViewId(stream) });
            self.groups.snapshot_sent(self.now, shard, peer, end.is_ok());
            if let Err(reason) = end {
                self.output(Output::SnapshotFailed { node: TransferPeer::Receiver(peer.node()), reason });
            }
        }
    }

    /// Carries out the actions that the receiving end requests.
    fn step_incoming(&mut self, stream: u64) -> Result<(), Fatal> {
        loop {
            let Some(receiving) = self.transfers.incoming.get_mut(&stream) else { return Ok(()) };
            let node = receiving.node;
            match receiving.poll_step() {
                None => return Ok(()),
                Some(receive::Step::Send(message)) => self.notify(node, message),
                Some(receive::Step::Write(batch)) => self.import(stream, batch, false),
                Some(receive::Step::Flush) => self.import(stream, Vec::new(), true),
                Some(receive::Step::Complete) => self.received(stream),
                // The sender is notified, and raft asks again.
                Some(receive::Step::Failed(BadSnapshot(reason))) => {
                    self.drop_incoming(stream);
                    self.report_unreceived(node, reason);
                }
            }
        }
    }

    fn import(&mut self, stream: u64, batch: WriteBatch, flush: bool) {
        let token = ImportToken(self.transfers.next_import);
        self.transfers.next_import += 1;
        self.transfers.imports.push_back((token, stream));
        self.output(Output::Import { token, batch, flush });
    }

    /// Offers a complete and durable snapshot to raft, which decides whether the group restarts from it.
    fn received(&mut self, stream: u64) {
        let Some(receiving) = self.transfers.incoming.remove(&stream) else { return };
        let Receiving { node, shard, message, meta, import, row, .. } = receiving;
        let row = row.expect("it is complete");
        let taken = self.may_restore(&row)
            && self.groups.handle_snapshot(self.now, node, message, &meta, import.replica());
        if taken {
            self.groups.carry(shard.0..row.group.end.max(self.machines.group(shard).end));
            self.drop_stalled(shard);
        } else {
            self.drop_import(&import);
            self.report_unreceived(node, "it is outdated, or its group has yet to split");
        }
        self.notify(node, SnapshotMessage::Done { stream, ok: taken });
    }

    /// Abandons an incomplete snapshot. Rows that are still being written are removed at the next start.
    fn drop_incoming(&mut self, stream: u64) {
        if let Some(receiving) = self.transfers.incoming.remove(&stream) {
            self.drop_import(&receiving.import);
        }
    }

    fn drop_import(&mut self, import: &Import) {
        import
            .copies()
            .for_each(|(shard, replica)| self.machines.drop_copy(StoredCopy { replica, shard: Some(shard) }));
    }

    /// Handles the timers of all transfers.
    pub(super) fn transfers_due(&mut self) -> Result<(), Fatal> {
        let now = self.now;
        let outgoing: Vec<u64> = self.transfers.outgoing.keys().copied().collect();
        for stream in outgoing {
            match self.transfers.outgoing.get_mut(&stream).map(|outgoing| &mut outgoing.stage) {
                Some(SendState::Ready { until, .. }) if *until <= now => {
                    self.end_outgoing(stream, Err("the sender could not open its state in time"))
                }
                Some(SendState::Sending(sending)) => {
                    sending.handle_timeout(now);
                    self.step_outgoing(stream);
                }
                Some(SendState::Ready { .. }) | None => {}
            }
        }
        let incoming: Vec<u64> = self.transfers.incoming.keys().copied().collect();
        for stream in incoming {
            if let Some(receiving) = self.transfers.incoming.get_mut(&stream) {
                receiving.handle_timeout(now);
                self.step_incoming(stream)?;
            }
        }
        Ok(())
    }

    fn notify(&mut self, node: NodeId, message: SnapshotMessage) {
        self.output(Output::ToPeer { node, message: PeerMessage::Snapshot(message) });
    }
}

fn conf_to_wire(conf: Conf) -> RaftConf {
    let Conf { voters, learners, voters_outgoing, learners_next, auto_leave } = conf;
    RaftConf { voters, learners, voters_outgoing, learners_next, auto_leave }
}

fn conf_from_wire(conf: RaftConf) -> Conf {
    let RaftConf { voters, learners, voters_outgoing, learners_next, auto_leave } = conf;
    Conf { voters, learners, voters_outgoing, learners_next, auto_leave }
}

//! The interface of the router loop to other threads.

use std::collections::BTreeMap;
use std::time::Instant;

use crossbeam_channel::{Receiver, Sender, TrySendError, bounded};
use throng_base::Full;
use throng_router_core::meta::{Meta, MetaCommand, MetaDone, MetaError};
use throng_router_core::{
    AppliedRow, Checkpoint, FlushToken, ImportToken, LoadToken, Operation, Pressure, ViewId,
};
use throng_runtime::Waker;
use throng_runtime::latency::Latencies;
use throng_storage::{BlockCounts, WorkerError};
use throng_storage_core::groups::{GroupsStats, PersistToken};
use throng_storage_core::log::Generation;
use throng_wire::discovery::{GatewayReport, Probed};
use throng_wire::link::{GatewayId, ToRouter};
use throng_wire::peer::SnapshotRow;
use throng_wire::push::PushReport;
use throng_wire::{NodeId, ShardId};

use crate::asks::Operated;
use crate::error::RouterError;
use crate::gateways::GatewaySink;
use crate::limits::{CAUSE_WAIT, INPUTS_MAX};

/// One input of the loop.
pub enum RouterInput {
    /// The log has synced everything up to this token.
    Persisted(PersistToken),
    /// The state store has flushed everything up to this token.
    Flushed(FlushToken),
    /// Reads were repeated on another thread, and have used these blocks.
    Loaded(LoadToken, BlockCounts),
    /// Rows of a received snapshot are written.
    Imported(ImportToken),
    /// A view of the state is open, with its shard's row, or could not be opened.
    View(ViewId, Option<Box<AppliedRow>>),
    /// The next rows of a view; the last ones come with a digest.
    ViewRows(ViewId, Vec<SnapshotRow>, Option<u64>),
    /// A view failed.
    ViewLost(ViewId),
    /// The log or the state store failed; the node stops.
    Fatal(WorkerError),
    /// A gateway loop in this process has started.
    GatewayUp(GatewayId, Box<dyn GatewaySink>),
    /// Messages from a gateway loop in this process, and when it passed them on.
    Gateway(GatewayId, Vec<ToRouter>, Instant),
    /// A gateway loop in this process has ended.
    GatewayDown(GatewayId),
    /// Requests the gateways that have a lease here. The function runs on the loop's thread, so it must not block.
    Gateways(Box<dyn FnOnce(Vec<GatewayReport>) + Send>),
    /// The findings of this node's probes, for the lists that it sends.
    Probed(BTreeMap<NodeId, Probed>),
    /// The log is too large or too old because of these shards.
    LogOverBudget(Vec<ShardId>),
    /// The log should remove its segments before this one.
    PurgeLog(Generation),
    /// A resource cannot keep up with writing clients, or has recovered.
    Pressure(Pressure, bool),
    /// Begins to write everything applied so far to the state store. The answer is the copy that a shard uses and its
    /// newest applied entry; `None` if there is no such shard.
    Flush(ShardId, Sender<Option<(u32, u64)>>),
    /// A command for the metadata group.
    Meta(Box<MetaCommand>, Sender<MetaReply>),
    /// Requests the metadata as applied on this node.
    Metadata(Sender<Option<Meta>>),
    /// An operator's request to this node.
    Operate(Operation, Sender<Operated>),
    /// Requests a shard exactly as of an entry. The answer includes the number to pass to `CheckpointDone`.
    Checkpoint(ShardId, u64, Sender<(u64, Checkpoint)>),
    /// The view of a checkpoint is open, or no longer needed.
    CheckpointDone(u64),
    /// A report of the push service.
    Push(PushReport),
    /// Requests the status of the loop.
    Status(Sender<RouterStatus>),
    /// The node is about to stop: transfer all leaderships to other nodes.
    Retire,
    /// Stop after this turn.
    Stop,
}

/// The result of a command for the metadata group.
pub type MetaReply = Result<MetaDone, MetaError>;

/// The reason why the loop ends. A caller that failed to hand over work knows only that a thread has stopped, so this
/// waits briefly for that thread's own report.
pub(crate) fn cause(inputs: &Receiver<RouterInput>, known: RouterError) -> RouterError {
    let deadline = Instant::now() + CAUSE_WAIT;
    while let Ok(input) = inputs.recv_deadline(deadline) {
        if let RouterInput::Fatal(reason) = input {
            return RouterError::Worker(reason.into());
        }
    }
    known
}

/// Status of a node's router loop.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RouterStatus {
    /// By shard.
    pub shards: Vec<ShardStatus>,
    /// The metadata group.
    pub metadata: Option<ShardStatus>,
    /// Whether the cluster uses the newest version of the machines that this program has.
    pub is_version_open: bool,
    /// Nodes with an established link.
    pub links_up: Vec<NodeId>,
    /// Gateways connected.
    pub gateways: usize,
    /// Number of refused connections to the peer port since the start.
    pub peers_refused: u64,
    /// Number of messages of unknown types, sent by newer programs, since the start.
    pub unknown_messages: u64,
    /// Number of sessions registered at user shards on this node.
    pub sessions: usize,
    /// Bytes used by the session registry.
    pub registry_bytes: usize,
    /// Number of commands that retention has proposed here.
    pub retentions: u64,
    /// Number of changes of presence sent to gateways since the start.
    pub presence_changes: u64,
    /// Number of requests that each budget of users has refused.
    pub budget_refusals: [u64; throng_router_core::Budgets::NAMES.len()],
    /// Events stored in channels whose shard this node leads, since the start.
    pub events: u64,
    /// Rows that they and changes of users have written in inboxes, since the start.
    pub inbox_rows: u64,
    /// The caches of the machines.
    pub memory: throng_router_core::machines::MemoryUse,
    /// Number of open notifications in the shards that this node serves.
    pub notifications: usize,
    /// Number of notifications for which their shard had no room.
    pub notifications_dropped: u64,
    /// Reasons why clients cannot write here and get BUSY.
    pub pressures: Vec<Pressure>,
    /// Counters of the Raft groups.
    pub store: GroupsStats,
    /// Blocks of the state store that pages of history have used since the start. `None` if recording is off.
    pub page_blocks: Option<BlockCounts>,
}

/// Status of one shard on this node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardStatus {
    pub shard: ShardId,
    /// The leader known to this node.
    pub leader: Option<NodeId>,
    /// Whether it has a leader, or had one until a moment ago.
    pub is_available: bool,
    /// Raft term.
    pub term: u64,
    /// Whether this node leads and serves the shard.
    pub serving: bool,
    /// Index of the newest entry applied here.
    pub applied: u64,
    /// Entries that the slowest replica has not confirmed; 0 unless this node is the leader.
    pub lag: u64,
    /// The nodes with a replica, according to the applied state; empty if this node has no replica.
    pub members: Vec<NodeId>,
    /// The nodes whose replica has a vote.
    pub voters: Vec<NodeId>,
    /// Whether this replica may have lost votes or acknowledgements that it had sent. Its votes do not count until a
    /// leader has cleared it.
    pub is_suspect: bool,
}

/// Sends inputs to the loop; every thread that needs it has a clone.
#[derive(Clone)]
pub struct RouterHandle {
    inputs: Sender<RouterInput>,
    waker: Waker,
    latencies: Latencies,
}

impl RouterHandle {
    /// Creates a handle and the loop's ends of its queue and waker.
    ///
    /// # Errors
    /// The process is out of file descriptors.
    pub fn new() -> std::io::Result<(Self, Receiver<RouterInput>, Waker)> {
        let (inputs, receiver) = bounded(INPUTS_MAX);
        let waker = Waker::new()?;
        Ok((Self { inputs, waker: waker.clone(), latencies: Latencies::default() }, receiver, waker))
    }

    /// How long messages spent in the loop and in the threads that work for it.
    pub fn latencies(&self) -> &Latencies {
        &self.latencies
    }

    /// Sends an input without blocking.
    ///
    /// # Errors
    /// [`Full`] with the input if the queue is full or the loop has ended.
    pub fn try_send(&self, input: RouterInput) -> Result<(), Full<RouterInput>> {
        match self.inputs.try_send(input) {
            Ok(()) => {
                self.waker.wake();
                Ok(())
            }
            Err(TrySendError::Full(input) | TrySendError::Disconnected(input)) => Err(Full(input)),
        }
    }

    /// Sends an input and waits for room. Use it only on threads that the loop itself never waits for.
    pub fn send(&self, input: RouterInput) {
        if self.inputs.send(input).is_ok() {
            self.waker.wake();
        }
    }
}

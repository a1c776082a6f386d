//! Communication between a gateway loop and other threads.

pub(crate) mod attached;

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use std::{fmt, io};

use crossbeam_channel::{Receiver, Sender, TrySendError, bounded};
use throng_base::Full;
use throng_gateway_core::{ByDenial, DrainPlan, GatewayConfig, MemoryUse, Placement, Requester};
use throng_runtime::Waker;
use throng_runtime::latency::{Latencies, ThreadKind};
use throng_wire::NodeId;
use throng_wire::code::CODES;
use throng_wire::discovery::GatewayReport;
use throng_wire::link::{Answer, GatewayId, Op, Refusal, ToGateway};

use crate::handle::attached::PipeInput;
use crate::http::HttpConnection;
use crate::journal::Journal;
use crate::limits::INPUTS_MAX;

/// An input for a loop, from other threads or from its own links to routers.
#[derive(Debug)]
pub enum LoopInput {
    /// Messages from a router, in order.
    Router {
        /// The node that the router runs on.
        node: NodeId,
        /// The messages, in order.
        messages: Vec<ToGateway>,
        /// When a router of this process passed them on; `None` if they came over a link.
        handed: Option<Instant>,
    },
    /// A router has become reachable. All sessions and subscriptions are registered again.
    RouterUp(NodeId),
    /// A router has become unreachable.
    RouterDown(NodeId),
    /// All loops of the process, in the same order for each. They share the changes of presence from then on.
    Loops(Vec<GatewayHandle>),
    /// A message about presence that another loop has received from this node.
    Relayed(NodeId, Box<ToGateway>),
    /// An operation for the shards.
    Request(Box<ServiceRequest>),
    /// A connection that returns from the HTTP service, with a request for the WebSocket. Only for TCP loops.
    Return(Box<HttpConnection>),
    /// The start of a session without a socket, or frames for one.
    Pipe(Box<PipeInput>),
    /// A new measurement of the process's memory use.
    Memory(MemoryUse),
    /// Renew the lease of this process at all nodes, and ask one of them for the list of gateways.
    Report(Report),
    /// The view of the gateways, and the statistics of its other loops.
    Placement(Arc<Placement>, Vec<Arc<LoopStats>>),
    /// How long sessions of accounts may outlast their tokens from now on.
    Grace(Duration),
    /// New limits on sessions and connects, and a random seed.
    Limits(Box<GatewayConfig>, u64),
    /// The users with larger allowances.
    Grants(throng_wire::allowance::Grants),
    /// Start a drain: no more accepts, GOAWAY for all sessions, and CLOSE for those that remain. The rate in the plan
    /// is this loop's share.
    Drain(DrainPlan),
    /// Cancel the drain: accept connections again and keep the remaining sessions.
    Undrain,
    /// End the loop immediately.
    Stop,
}

/// An operation that another part of the process sends to the shards through the links of a loop.
pub struct ServiceRequest {
    /// The user for whom the operation is carried out.
    pub from: Requester,
    /// The operation. `Subscribe` and `Register` are refused, because they belong to a session.
    pub op: Op,
    /// Called with the result on the loop's thread, so it must not block. It is dropped if the loop ends.
    pub reply: Reply,
}

/// Receives the result of a [`ServiceRequest`].
pub type Reply = Box<dyn FnOnce(Result<Answer, Refusal>) + Send>;

impl fmt::Debug for ServiceRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ServiceRequest")
            .field("from", &self.from)
            .field("op", &self.op)
            .finish_non_exhaustive()
    }
}

/// Receives a list of gateways. It runs on a loop's thread, so it must not block.
pub type ListReply = Box<dyn FnOnce(Vec<GatewayReport>) + Send>;

/// One round of reports.
pub struct Report {
    /// `None` if the process accepts no sessions. The loop fills in `machine`.
    pub own: Option<Box<GatewayReport>>,
    /// It is dropped if no list arrives before the next round.
    pub reply: ListReply,
}

impl fmt::Debug for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Report").field("own", &self.own).finish_non_exhaustive()
    }
}

/// Statistics of a loop. Other threads may read them at any time.
#[derive(Debug, Default)]
pub struct LoopStats {
    /// Sessions with a transport.
    pub sessions: AtomicU64,
    /// Sessions that count towards the high-water mark.
    pub admitted: AtomicU64,
    /// Upgrades since the start whose `Host` was not the address of the listener.
    pub indirect: AtomicU64,
    /// Sessions asked to move because of the maximum age, since the start.
    pub aged: AtomicU64,
    /// Connects since the start, including refused ones.
    pub connects: AtomicU64,
    /// Clients refused since the start, by reason.
    pub denials: ByDenial<AtomicU64>,
    /// 1 while memory use is too high to accept connects.
    pub is_full: AtomicU64,
    /// 1 while the loop reaches neither another node nor the leader of any shard.
    pub is_cut_off: AtomicU64,
    /// 1 while the loop has a link to the leader of at least one shard.
    pub reaches_leader: AtomicU64,
    /// A node that leads a shard, but that the loop cannot reach; 0 if there is no such node.
    pub unreached_leader: AtomicU64,
    /// The same, but only if another node that the loop reaches still follows that leader.
    pub missed_leader: AtomicU64,
    /// Sessions authenticated since the start.
    pub authenticated: AtomicU64,
    /// Copies of events queued for sessions since the start.
    pub deliveries: AtomicU64,
    /// Copies dropped because an queue was full.
    pub deliveries_dropped: AtomicU64,
    /// Tokens that sessions have renewed.
    pub tokens_renewed: AtomicU64,
    /// FETCHes answered from a shared page.
    pub pages_shared: AtomicU64,
    /// Messages of unknown types from routers since the start. Newer versions may send them.
    pub unknown_messages: AtomicU64,
    /// Sessions with their own TCP socket.
    pub sockets: AtomicU64,
    /// Sessions over WebTransport.
    pub webtransport: AtomicU64,
    /// Datagrams that they have sent since the start.
    pub datagrams_in: AtomicU64,
    /// Datagrams sent to them since the start.
    pub datagrams_out: AtomicU64,
    /// Memory held by sessions, in bytes, in the order of [`HOLDERS`].
    pub held: [AtomicU64; HOLDERS.len()],
    /// How long messages spent in the loop.
    pub latencies: Latencies,
    /// Sessions closed since the start, updated once a second.
    pub closes: CodeCounts,
    /// Authenticated sessions whose connection ended without a close, updated once a second.
    pub lost: AtomicU64,
    /// Messages acknowledged since the start, updated once a second.
    pub acked_sends: AtomicU64,
    /// Messages refused through the server's fault, each counted once. Updated once a second.
    pub failed_sends: AtomicU64,
    /// Those of them that were acknowledged later.
    pub retried_sends: AtomicU64,
    /// Attempts to send that were refused since the start, updated once a second.
    pub refused_sends: CodeCounts,
    /// Other requests refused since the start, updated once a second.
    pub refused_requests: CodeCounts,
    /// Signals queued for sessions since the start, updated once a second.
    pub signals: AtomicU64,
    /// Signals that sessions had no room for.
    pub signals_dropped: AtomicU64,
    /// Records about single messages and clients.
    pub journal: Journal,
}

/// A count for each code, in the order of [`CODES`].
#[derive(Debug)]
pub struct CodeCounts(pub [AtomicU64; CODES.len()]);

impl Default for CodeCounts {
    fn default() -> Self {
        Self([const { AtomicU64::new(0) }; CODES.len()])
    }
}

/// Uses of the sessions' memory: connections and TLS in the transport, then the fields of
/// [`throng_gateway_core::Holdings`].
pub const HOLDERS: [&str; 8] =
    ["connections", "tls", "sessions", "subscriptions", "queues", "tails", "timers", "requests"];

impl LoopStats {
    pub(crate) fn set(field: &AtomicU64, value: u64) {
        field.store(value, Ordering::Relaxed);
    }

    /// Returns the number of sessions with a transport.
    pub fn sessions(&self) -> u64 {
        self.sessions.load(Ordering::Relaxed)
    }
}

/// Wakes a waiting loop.
#[derive(Clone, Debug)]
pub(crate) enum Wake {
    /// An eventfd that the loop's poller watches.
    Epoll(Waker),
}

/// Sends inputs to a loop. Cheap to clone; never blocks.
#[derive(Clone, Debug)]
pub struct GatewayHandle {
    id: GatewayId,
    thread_kind: ThreadKind,
    sender: Sender<LoopInput>,
    wake: Wake,
    stats: Arc<LoopStats>,
}

/// The loop's side of its handle.
pub(crate) struct Inbox {
    pub(crate) thread_kind: ThreadKind,
    pub(crate) receiver: Receiver<LoopInput>,
    pub(crate) stats: Arc<LoopStats>,
}

impl GatewayHandle {
    pub(crate) fn new(id: GatewayId, thread_kind: ThreadKind, wake: Wake) -> (Self, Inbox) {
        let (sender, receiver) = bounded(INPUTS_MAX);
        let stats = Arc::new(LoopStats::default());
        (Self { id, thread_kind, sender, wake, stats: stats.clone() }, Inbox { thread_kind, receiver, stats })
    }

    /// Returns the loop's id.
    pub fn id(&self) -> GatewayId {
        self.id
    }

    /// Returns the kind of the loop.
    pub fn thread_kind(&self) -> ThreadKind {
        self.thread_kind
    }

    /// Returns the loop's statistics.
    pub fn stats(&self) -> &LoopStats {
        &self.stats
    }

    /// Returns the statistics for another loop to keep.
    pub fn shared_stats(&self) -> Arc<LoopStats> {
        Arc::clone(&self.stats)
    }

    /// Sends an input and wakes the loop. If the loop has ended, the input is discarded.
    ///
    /// # Errors
    /// [`Full`] with the input if the queue is full. A router then drops deliveries, to be announced with LAGGED, and
    /// holds answers back.
    pub fn send(&self, input: LoopInput) -> Result<(), Full<LoopInput>> {
        match self.sender.try_send(input) {
            Ok(()) | Err(TrySendError::Disconnected(_)) => {
                self.wake();
                Ok(())
            }
            Err(TrySendError::Full(input)) => Err(Full(input)),
        }
    }

    fn wake(&self) {
        match &self.wake {
            Wake::Epoll(waker) => waker.wake(),
        }
    }
}

/// A running loop.
#[derive(Debug)]
pub struct GatewayThread {
    handle: GatewayHandle,
    thread: JoinHandle<io::Result<()>>,
}

impl GatewayThread {
    pub(crate) fn new(handle: GatewayHandle, thread: JoinHandle<io::Result<()>>) -> Self {
        Self { handle, thread }
    }

    /// Returns the handle for sending inputs to the loop.
    pub fn handle(&self) -> &GatewayHandle {
        &self.handle
    }

    /// Returns whether the loop has ended, after [`LoopInput::Stop`] or an error.
    pub fn is_finished(&self) -> bool {
        self.thread.is_finished()
    }

    /// Waits until the loop has ended.
    ///
    /// # Errors
    /// The reason why it ended, unless that was [`LoopInput::Stop`].
    pub fn join(self) -> io::Result<()> {
        self.thread.join().unwrap_or_else(|_| Err(io::Error::other("a gateway loop panicked")))
    }
}

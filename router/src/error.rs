//! Why the router loop ends.

use throng_router_core::Fatal;
use throng_storage::SubmitError;
use throng_wire::NodeId;

/// The reason why a node cannot continue.
#[derive(Debug, thiserror::Error)]
pub enum RouterError {
    /// A thread that writes to disk has reported a failure.
    #[error(transparent)]
    Worker(Box<dyn std::error::Error + Send + Sync>),
    /// The named thread did not accept work.
    #[error("{0}: {1}")]
    Submit(&'static str, SubmitError),
    /// The router machine has stopped.
    #[error("{0}")]
    Machine(Fatal),
    /// The leaderships have been handed over, and a process that is blocked on this disk serves no purpose.
    #[error("the disk of the log has not responded for too long; stopping so that other nodes take over")]
    Stalled,
    /// A gateway loop in this process is broken. Unlike a remote one, it has no link that could be established again.
    #[error("a gateway loop of this node stopped accepting messages")]
    GatewayStuck,
    /// Another router loop is broken, so its shards are not served.
    #[error("a router loop of this node stopped accepting messages")]
    LoopStuck,
    /// This node has no data, and took its cluster for a new one. It has to be formatted again, as a member.
    #[error("node {0} shows that this cluster exists already and was restored from a backup")]
    Restored(NodeId),
    /// This node has founded its cluster a second time. It has to give up its data, and return as a member.
    #[error("node {0} shows that this cluster existed before this node founded it")]
    Superseded(NodeId),
    /// The poller is broken.
    #[error("router loop: epoll: {0}")]
    Poller(std::io::Error),
}

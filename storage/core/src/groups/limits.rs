//! The limits of a node's Raft groups and how they were calculated. The reference setup has 64 groups on 3 nodes.

use core::time::Duration;

/// The largest entry that may be proposed. One entry carries many commands; the peer frame limit is 64 MiB.
pub const ENTRY_BYTES_MAX: usize = 4 << 20;

/// The maximum size in bytes of one append message while a follower catches up (raft's `max_size_per_msg`).
pub const APPEND_BYTES_MAX: u64 = 256 << 10;

/// The maximum number of append messages in flight per group and follower. 32 × 256 KiB = 8 MiB.
pub const APPENDS_IN_FLIGHT_MAX: usize = 32;

/// The maximum payload of uncommitted entries per group on a leader, in bytes. Beyond it, proposals are `Busy`. The
/// entries of one turn are batched into one append, so this limits the size of an append as well.
pub const UNCOMMITTED_BYTES_MAX: u64 = 8 << 20;

/// The maximum size of the committed entries in one `Ready` of one group, in bytes.
pub const COMMITTED_BYTES_PER_READY_MAX: u64 = 4 << 20;

/// The maximum number of open proposals per group. Beyond it, proposals are `Busy`. One turn creates one entry per
/// shard, so this is far more than accumulates during a group commit of a few milliseconds.
pub const PROPOSALS_MAX: usize = 4096;

/// The maximum number of waiting linearizable reads per group. Beyond it, reads are `Busy`.
pub const READS_MAX: usize = 4096;

/// The maximum number of concurrent read rounds per group. Reads from later turns wait for the next round.
pub const READ_ROUNDS_MAX: usize = 4;

/// Router loops of a node, each with its own groups. They share the log thread, and each opens a link to every other
/// node: 4,096 links in a cluster of the largest size.
pub const LOOPS_MAX: usize = 16;

/// The maximum number of group commits that the log has received from one loop and not yet reported as durable. The log merges queued
/// ones into one write, so a few keep it busy. Everything else is collected in the open group commit.
pub const PERSISTS_IN_FLIGHT_MAX: usize = 8;

/// The maximum number of entries per group that were handed out but not applied. Beyond it, a follower accepts no more
/// entries, because raft 0.7.0 reads all of them at once before it campaigns.
pub const UNAPPLIED_MAX: u64 = 65_536;

/// The maximum size of log entries in memory over all groups, in bytes. It allows slightly delayed followers to be
/// served without reading the log. Unapplied entries stay in memory regardless; the limits above bound them per group.
pub const TAIL_BYTES_MAX: usize = 64 << 20;

/// An applied entry stays in memory for one to two times this long. A follower that was away for longer is served from
/// the log, so a quiet node does not fill [`TAIL_BYTES_MAX`] with entries that are no longer read.
pub const TAIL_AGE: Duration = Duration::from_secs(10);

/// The maximum number of `Ready`s handled per group and turn. The rest waits for the next turn, so no group starves
/// others.
pub const READIES_PER_TURN_MAX: usize = 16;

/// A batch of messages to one node is closed at this size in bytes. It can exceed it by at most one message.
pub const BATCH_BYTES: usize = throng_wire::limits::PEER_BATCH_TARGET;

/// A batch of messages to one node is closed at this number of messages, regardless of their size.
pub const BATCH_MESSAGES_MAX: usize = 4096;

const _: () = assert!(BATCH_MESSAGES_MAX <= throng_wire::limits::PEER_BATCH_MESSAGES_MAX);

/// The maximum context size in a message. It holds the number of a read round, or the mark of a campaign (16 bytes).
pub const CONTEXT_BYTES_MAX: usize = 64;

/// The maximum number of ticks made up for at once after the thread was paused. With more, a leader that was merely
/// paused could step down before it has read the answers waiting in its sockets.
pub const TICKS_AT_ONCE_MAX: u32 = 4;

/// How often the range of election time-outs may double after failed elections. It grows from 0.36–0.72 s to 2.9–5.8 s,
/// which leaves room for two syncs on the slowest disk that still counts as working ([`PERSIST_STALL`]).
pub const ELECTION_DOUBLINGS_MAX: u32 = 3;

/// The highest term accepted in a message. It allows one election per millisecond for 8,900 years.
pub const TERM_MAX: u64 = 1 << 48;

/// The highest log index accepted in a message. It allows a billion entries per second for two years.
pub const INDEX_MAX: u64 = 1 << 56;

/// The maximum number of voters per group. Votes and acknowledgements are counted in small maps.
pub const VOTERS_MAX: usize = 15;

/// The maximum number of steps in one change of members.
pub const CONF_STEPS_MAX: usize = 15;

/// How many entries a learner may lack when it is promoted. It catches up on this many within one or two group commits.
pub const PROMOTE_LAG_MAX: u64 = 4096;

/// A learner without a leader waits this many minimum election time-outs before it asks whether it is still a member.
pub const LEARNER_PATIENCE: usize = 8;

/// How long a leader without a vote in the new configuration tries to hand over before it ends the joint change itself.
pub const LEAVE_PATIENCE: Duration = Duration::from_secs(5);

/// The maximum size of the entries per group that are kept for slow followers, in addition to those a restart needs.
pub const LOG_KEEP_BYTES: u64 = 16 << 20;

/// The maximum number of entries per group that are kept for slow followers, regardless of their size.
pub const LOG_KEEP_ENTRIES: u64 = 100_000;

/// How long the driver may take to open a view for a snapshot. After that, raft may ask again.
pub const SNAPSHOT_PREPARE_MAX: Duration = Duration::from_secs(60);

/// How long a snapshot transfer may take: enough for 200 GB at 20 MB/s. The router ends one without progress.
pub const SNAPSHOT_SEND_MAX: Duration = Duration::from_secs(3 * 3_600);

/// How long a follower may take to answer after its snapshot was reported as received. The log keeps entries for it
/// until then.
pub const SNAPSHOT_ANSWER_MAX: Duration = Duration::from_secs(10);

/// A copy number that is never used, for replicas that were removed or wait for their first snapshot.
pub const NO_REPLICA: u32 = u32::MAX;

/// The maximum number of nodes whose liveness is tracked. Real clusters are far smaller.
pub const NODES_MAX: usize = 1024;

/// How long a leader and its group's preferred node must have been stable before leadership moves to that node.
pub const BALANCE_AFTER: Duration = Duration::from_secs(2);

/// The interval between leadership transfers for balance on one node. 20 groups move in 5 s.
pub const BALANCE_EVERY: Duration = Duration::from_millis(250);

/// How many entries a node may lack when leadership is moved to it for balance.
pub const BALANCE_LAG_MAX: u64 = 1024;

/// How long a group refuses new proposals before a leadership transfer, while the open ones complete.
pub const DRAIN_MAX: Duration = Duration::from_millis(300);

/// If a leadership transfer for balance takes longer than this, the other node is considered to have declined.
pub const BALANCE_MOVED: Duration = Duration::from_secs(2);
/// How long a node is not offered leaderships after it has declined one.
pub const BALANCE_AVOID: Duration = Duration::from_secs(30);

/// How often a reluctant node tries to hand over its leaderships.
pub const RELUCTANT_EVERY: Duration = Duration::from_secs(2);

/// If a group commit takes longer than this, the disk is considered hung and the node hands over its leaderships.
pub const PERSIST_STALL: Duration = Duration::from_secs(2);

const _: () = assert!(APPEND_BYTES_MAX <= UNCOMMITTED_BYTES_MAX, "raft refuses a configuration without this");
const _: () = assert!(ENTRY_BYTES_MAX as u64 <= UNCOMMITTED_BYTES_MAX, "the largest entry must fit");
const _: () = assert!(
    UNCOMMITTED_BYTES_MAX as usize * 2 + BATCH_BYTES <= throng_wire::limits::PEER_FRAME_MAX,
    "a batch with the largest append must fit into a peer frame"
);

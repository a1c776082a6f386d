//! Limits of the router's core, with their arithmetic. Limits marked *replicated* affect the result of applying an
//! entry, so every replica must agree on them. Changing one requires a new machine version ([`crate::entry::VERSION`]);
//! none may become a configuration option.

use throng_wire::limits::{
    BODY_MAX_CAP, INFLIGHT_PER_CHANNEL_MAX, MENTION_SENDERS_MAX, MENTIONS_OF_ALL_MAX, RETRACTIONS_MAX,
    SILENT_RUNS_MAX,
};

// ---- replicated ----------------------------------------------------------------------------------------------------

/// If the newest event of a channel is further ahead of an entry, a clock was wrong. Trusted clocks differ by up to six minutes.
pub const CHANNEL_AHEAD_MAX_MS: u64 = 10 * 60_000;

/// Sends that a channel remembers per device (contract C3). *Replicated.*
pub const REMEMBERED_PER_DEVICE: usize = 16;

/// Highest setting for the number of members up to which every event moves each member's inbox row. *Replicated.*
pub const INBOX_FANOUT_MEMBERS_MAX: usize = 600;

/// Default of that setting. *Replicated.*
pub const INBOX_FANOUT_MEMBERS_DEFAULT: usize = 500;

/// Present members of a group, unless the operator has set another number. *Replicated.*
pub const GROUP_MEMBERS_DEFAULT: usize = 10_000;

/// Present members of an open channel, unless the operator has set another number. *Replicated.*
pub const OPEN_MEMBERS_DEFAULT: usize = 10_000;

/// Highest setting for both. A mention of everyone writes two rows per member. *Replicated.*
pub const MEMBERS_MAX: usize = 2_000_000;

/// Present and former members of one channel. Member numbers are never reassigned, so the rows stay: 2²⁵ × about 200 bytes
/// = 7 GB. *Replicated.*
pub const MEMBERS_EVER_MAX: usize = 1 << 25;

/// Member numbers whose former members and bans are listed together. A page of members reads whole blocks, and takes a
/// seek for each one without a match: 245 for a million numbers. *Replicated.*
pub const MEMBER_BLOCK: u32 = 4_096;

/// Members who are considered as the next owner. If all are muted, no one inherits (SPEC W-CH-9). *Replicated.*
pub const HEIRS_MAX: usize = 1_000;

/// Ids of one person among which a sanction against a program looks for a silent owner (SPEC W-MOD-8). *Replicated.*
pub const PERSON_IDS_SEARCHED_MAX: usize = 1_000;

/// Members that one ban removes along with the user who added them (SPEC W-CON-6). *Replicated.*
pub const WITHDRAWN_MAX: usize = 1_000;

/// Devices per member for which a channel keeps dedup records, about 300 bytes each. *Replicated.*
pub const DEVICES_PER_MEMBER_MAX: u16 = 1_152;

/// Number of those records that survive an eviction. Each eviction reads all records of the member, so a new device
/// costs 9 of those reads on average. *Replicated.*
pub const DEVICES_PER_MEMBER_KEPT: u16 = 1_024;

/// Inbox rows per user. Above it, rows are evicted, those of whoever added the most first. *Replicated.*
pub const INBOX_ROWS_MAX: usize = throng_wire::limits::CHATS_MAX;

/// Rows that a full inbox evicts at once. Choosing them reads all rows, so a new row costs 100 reads on average.
/// *Replicated.*
pub const INBOX_EVICTED_ROWS: usize = 200;

/// Member numbers of an open channel that invitations cannot take, so that made-up ids cannot keep people from joining.
/// *Replicated.*
pub const MEMBERS_SELF_JOINED_MIN: usize = 1 << 23;

/// Rows of a user's list of mentions, of about 60 bytes each. The deletion of a mention takes another row. *Replicated.*
pub const MENTIONS_KEPT: u16 = 500;

/// Revocations that are kept for a user, 32 bytes each. Above it, the oldest one is extended to all devices of the user.
/// *Replicated.*
pub const LOGGED_OUT_MAX: usize = 256;

/// How far a read mark may be above the head of its inbox row, in events. *Replicated.*
pub const MARK_AHEAD_MAX: u64 = throng_wire::limits::MARK_AHEAD_MAX;

/// Maximum number of events by which one command raises a channel's floor. Each replica reads them at apply to advance
/// the chain to the new floor. 512 rows are about 100 KiB at 200 bytes each. *Replicated.*
pub const RETAIN_EVENTS_MAX: u64 = 512;

/// How long a blob may wait for its message, milliseconds: a day.
pub const BLOB_PENDING_MS: u64 = 24 * 3_600 * 1_000;

/// Blobs of one user that may wait for their messages in one shard: ten full messages.
pub const BLOBS_PENDING_PER_USER: usize = 100;

/// Size of a blob that is an avatar, which counts for no user: 256 KiB, and what each blob is charged on top.
pub const AVATAR_KILOBYTES_MAX: u64 = 327;

/// Blobs that expire with one entry.
pub const BLOBS_EXPIRED_MAX: usize = 256;

/// Length of a bucket of the feed, milliseconds.
pub const FEED_BUCKET_MS: u64 = 10_000;

/// Buckets of the feed that are kept: a day.
pub const FEED_BUCKETS_KEPT: u64 = 8_640;

/// Buckets that are dropped together: an hour. Reads have to pass every deleted range until it is compacted.
pub const FEED_BUCKETS_DROPPED: u64 = 360;

/// Channels at which a bucket ends early. The open bucket is in memory, with about 50 bytes for each.
pub const FEED_BUCKET_ROWS_MAX: usize = 65_536;

/// Channels and users that one read of the feed passes while it goes through all channels. Each takes up to two seeks.
pub const FEED_SCAN_OBJECTS: usize = 128;

/// Members that one command removes from a closed channel.
pub const CLOSING_MEMBERS_MAX: usize = 100;

/// Members whose inboxes learn of each reply in a thread. Beyond that, the one who took part longest ago no longer does,
/// unless that is the author of its first message.
pub const THREAD_FOLLOWERS_MAX: usize = 500;

/// Pending blobs of a shard at which uploads pause. At about 200 bytes each, they take 13 MB.
pub const BLOBS_PER_SHARD: usize = 65_536;

/// Raft groups with which a cluster begins. Commands are batched per group, so fewer groups have larger entries.
/// *Replicated.*
pub const FOUNDING_GROUPS: u32 = 4;

/// A cluster with at most this many shards begins with a Raft group for each. *Replicated.*
pub const UNGROUPED_SHARDS_MAX: u32 = 16;

/// With more nodes than replicas, a balance splits the Raft groups until each node is in this many. The loads of two
/// nodes then differ by at most an eighth. *Replicated.*
pub const GROUPS_PER_NODE_MIN: usize = 8;

/// Nodes of a cluster, not counting those that have left. *Replicated.*
pub const META_NODES_MAX: usize = 256;

/// Rows of departed nodes that the registry keeps, so that they can still be queried. *Replicated.*
pub const META_GONE_KEPT: usize = 64;

/// Replicas of a shard: a joint configuration of two such sets fits into the 15 members of a group. *Replicated.*
pub const META_REPLICAS_MAX: usize = 7;

/// The highest node number: a Raft id keeps 24 bits for it. *Replicated.*
pub const NODE_ID_MAX: u64 = throng_storage_core::entry::PeerId::NODE_MAX;

/// Bytes in a zone name or a certificate name.
pub const META_NAME_MAX: usize = 128;

/// Members of a Raft group before machine version 3 opens. Nodes of older versions cannot store more.
pub const EARLY_GROUP_MEMBERS_MAX: usize = 15;

const _: () = assert!(2 * META_REPLICAS_MAX <= throng_storage_core::groups::limits::VOTERS_MAX);
const _: () = assert!(META_NODES_MAX <= 1 + throng_storage_core::entry::MEMBERS_MAX);

/// Largest time stamp: 2⁴⁸ − 1 milliseconds, the year 10889. *Replicated.*
pub const TS_MAX: u64 = (1 << 48) - 1;

/// Devices of a user that get push notifications. A row takes at most 16 × 1.1 KB. *Replicated.*
pub const PUSH_DEVICES_MAX: usize = 16;

const _: () = assert!(PUSH_DEVICES_MAX <= throng_wire::limits::LOG_OUT_DEVICES_MAX, "a notice fits a link");

/// Open notifications of one user, one per channel. Above it, the oldest is dropped. *Replicated.*
pub const PUSH_OPEN_PER_USER_MAX: usize = 32;

/// Notifications that the apps of one user are known to show, 20 bytes each, and so the highest badge. Above it, the oldest
/// is forgotten. A user may have as many open removals. *Replicated.*
pub const PUSH_SHOWN_MAX: usize = 99;

/// Open notifications of one shard's users, about 100 bytes each: 64 shards take at most 100 MB. Above it, new ones are
/// dropped. *Replicated.*
pub const PUSH_OPEN_MAX: usize = 16_384;

// ---- entries -------------------------------------------------------------------------------------------------------

/// Commands of one shard in a Raft entry.
pub const ENTRY_COMMANDS_MAX: usize = 4_096;

/// An entry is sealed once its commands reach this many bytes: one Raft message's worth.
pub const ENTRY_BYTES_SOFT: usize = 1024 * 1024;

/// Most bytes that are reserved for a new entry. A small entry keeps them until it leaves the memory.
pub const ENTRY_BYTES_RESERVED: usize = 4 * 1024;

/// Largest part of an entry. It is sealed at the soft limit, so it exceeds that by at most one command. That is a send, or a
/// full inbox update: rows, their channels, peers of direct channels, runs of own messages.
pub const ENTRY_BYTES_MAX: usize = ENTRY_BYTES_SOFT
    + BODY_MAX_CAP
    + INBOX_UPDATE_ROWS_MAX * INBOX_ROW_BYTES
    + (OUTBOX_BATCH_ROWS + 2) * (5 + 16 + 16)
    + (OWN_RUNS_BATCH + OWN_RUNS_PER_CHANNEL_MAX + MENTIONS_OF_ALL_MAX + SILENT_RUNS_MAX) * 27
    + (RETRACTIONS_MAX * 2 + MENTION_SENDERS_MAX + throng_wire::limits::THREAD_REPLIES_WEIGHT_MAX) * 27
    + 64;

/// Bytes of a row in an inbox update: the user and who added it, class, admission and flags, and four numbers below 2⁶².
const INBOX_ROW_BYTES: usize = 16 + 16 + 3 + 4 * 9;

// ---- a shard's queues (on its leader) --------------------------------------------------------------------------------

/// Entries of one group that are proposed and not yet applied. While they are in flight, further commands collect in
/// one larger entry, so batches grow with load and latency does not.
pub const PROPOSALS_INFLIGHT_MAX: usize = 4;

/// How long a shard may be without a leader before the node reports that it is not ready: enough for an election that
/// needs a second round.
pub const LEADER_CHANGE_MAX: core::time::Duration = core::time::Duration::from_secs(2);

/// Delay before another attempt, if a Raft group had no room or no node is known for a shard.
pub const RETRY: core::time::Duration = core::time::Duration::from_millis(5);

/// How long commands may wait to be batched while an entry of their group is in flight. A cluster that is too busy to commit
/// within a tick then has a round at every second one. It is short compared with a commit between sites. A large entry does not wait.
pub const GATHER_MAX: core::time::Duration = core::time::Duration::from_millis(7);

/// The longest tick of a busy loop, by default.
pub const COMMIT_DELAY: core::time::Duration = core::time::Duration::from_millis(4);

/// A round waits for the batches of other gateways for at most this part of a tick, and so does a group commit for the entries of
/// other leaders: a millisecond by default.
pub const GATHERS_PER_TICK: u32 = 4;

/// Followers of a busy loop learn of a commit with its next round, or else this many ticks after the last.
pub const COMMITS_HELD_TICKS: u32 = 2;

/// How long a read mark, or the tick of a shard's inboxes, may wait for another entry of its group.
pub const UNHURRIED_WAIT: core::time::Duration = core::time::Duration::from_millis(200);
/// How many read marks of one user may wait like that. Each takes one of the requests that a session can have in flight.
pub const UNHURRIED_MARKS_MAX: u32 = 8;

/// This many requests do not wait for more. They cost several times as much as their round.
pub const ROUND_REQUESTS_MAX: usize = 64;

/// Commands of one shard that are waiting to be proposed; above it, BUSY.
pub const QUEUE_COMMANDS_MAX: usize = 65_536;

/// Bytes of commands of one shard that are waiting to be proposed; above it, BUSY.
pub const QUEUE_BYTES_MAX: usize = 16 * 1024 * 1024;

/// Unanswered commands per channel; above it, BUSY. It keeps a hot channel from crowding out the others.
pub const CHANNEL_COMMANDS_MAX: u32 = 8_192;

/// Interval between two batches of reactions in a large channel. A gateway holds a digest for up to 100 ms, so three of them
/// span at least 1.1 s (SPEC W-DIG-4).
pub const REACTION_PACE: core::time::Duration = core::time::Duration::from_millis(600);

/// Reactions in one batch. A full one is proposed early, and leaves room for the channel's messages.
pub const REACTION_BATCH_MAX: usize = CHANNEL_COMMANDS_MAX as usize / 2;

/// Reactions that wait in one loop: 16,384 × about 300 bytes = 5 MB. The batch that reaches it is proposed early.
pub const REACTIONS_WAITING_MAX: usize = 16_384;

/// Channels of one loop with such batches. The reactions of further ones do not wait.
pub const REACTION_CHANNELS_MAX: usize = 4_096;

/// Reads of one shard that are waiting for their read index; above it, BUSY.
pub const READS_MAX: usize = 65_536;

/// Read-index rounds of one shard in flight. Further reads wait for the next round.
pub const READ_ROUNDS_MAX: usize = 2;

/// Suggested retry delay after BUSY, milliseconds.
pub const BUSY_RETRY_MS: u32 = 50;

/// Suggested retry delay after UNAVAILABLE when no other leader is known, milliseconds: about the length of an
/// election.
pub const UNAVAILABLE_RETRY_MS: u32 = 100;

// ---- soft state ------------------------------------------------------------------------------------------------------

/// Gateway links of one node.
pub const GATEWAYS_MAX: usize = 4_096;

/// Sessions registered at one node. 2²¹ × at most 300 bytes = 600 MB.
pub const SESSIONS_MAX: usize = 1 << 21;

/// Sessions per user, on all gateways together. Above it, the device that has the most loses one (SPEC W-AUTH-6).
pub const SESSIONS_PER_USER_MAX: usize = 64;

/// (gateway, channel) subscriptions at one node.
pub const SUBSCRIPTIONS_MAX: usize = 1 << 21;

/// Channels of one node in which someone is typing. A list takes about 200 bytes, so 13 MB.
pub const TYPING_CHANNELS_MAX: usize = 1 << 16;

/// A participant of a call who has sent no signal for this long loses the place (SPEC W-CALL-7). *Replicated.*
pub const CALL_SILENCE: core::time::Duration = core::time::Duration::from_secs(25);

/// Participants whose last signal a loop remembers: 2¹⁸ × about 60 bytes = 16 MB. Above it, no one counts as silent.
pub const CALL_HEARD_MAX: usize = 1 << 18;

/// The stored bytes that CREATE is charged for each member: a record, rows in lists, an event and a row in an inbox.
pub(crate) const MEMBER_COST: usize = 500;

/// The stored bytes for naming or listing a group. The index of the directory takes up to twice as many for the longest name.
pub(crate) const NAME_COST: usize = 10_000;

/// The sustained pace of one member's commits and relays in a channel, milliseconds (SPEC W-KEY-16). A member who has answered
/// each bad commit with a reset waits at most this long for the next one.
pub(crate) const COMMIT_EVERY_MS: u64 = 4_000;
pub(crate) const RELAY_EVERY_MS: u64 = 1_000;

/// How far a member may be ahead of that pace, milliseconds. That allows 30 commits and 120 relays at once.
pub(crate) const KEY_WRITES_LEAD_MS: u64 = 120_000;

/// How long commits are kept, whatever the retention, milliseconds (SPEC W-KEY-8).
pub const COMMITS_KEPT_MS: u64 = 30 * 24 * 3_600 * 1_000;

/// Commits that one RETAIN deletes. Each had an event, so they go as fast as those do.
pub(crate) const COMMITS_EXPIRED_MAX: usize = RETAIN_EVENTS_MAX as usize;

/// A change of a user's devices is also reported to channels that enter the inbox within this time, milliseconds.
/// It covers the time between the join and the update of the inbox.
pub(crate) const DEVICES_CHANGED_MS: u64 = 10 * 60 * 1_000;

/// How long after its logout a device cannot enroll, milliseconds. Requests of its sessions have ended by then.
pub(crate) const ENROLL_AFTER_LOGOUT_MS: u64 = 10_000;

/// An ENROLL counts as late if its batch is at most this far below the stored one. The SDKs number batches by the millisecond.
/// Without a limit, the thief of a token could send a batch that the device never reaches. *Replicated.*
pub(crate) const LATE_BATCHES: u64 = 10 * 60 * 1_000;

/// How long a device may replace the user key, milliseconds. Taking a key back first reads the whole archive. *Replicated.*
pub(crate) const KEY_PERMIT_MS: u64 = 10 * 60 * 1_000;

/// A call rings, and waits for its first answer, for at most this time in milliseconds. The SDKs give up after 45 s. *Replicated.*
pub const CALL_RING_MAX_MS: u64 = 60_000;

/// The cost of a signal for all members, in units of the budget. Other signals cost one for each kilobyte begun.
pub const SIGNAL_TO_ALL_COST: usize = 8;

/// Number of members above which a channel has no typing lists (SPEC W-TYP-5). Above it, changes would reach more than
/// 500 subscribers every second.
pub const TYPING_CHANNEL_MEMBERS_MAX: usize = 500;

/// Minimum interval between two typing lists of a channel (SPEC W-TYP-3).
pub const TYPING_PACE: core::time::Duration = core::time::Duration::from_secs(1);

/// How long a member stays on the list after TYPING (SPEC W-TYP-4): two intervals of 3 s, so that one may be lost.
pub const TYPING_KEPT: core::time::Duration = core::time::Duration::from_secs(7);

/// Interval at which an unchanged typing list is repeated (SPEC W-TYP-4).
pub const TYPING_REPEAT: core::time::Duration = core::time::Duration::from_secs(5);

/// Interval between two batches of read marks from one node to the shards of their channels.
pub const READERS_POST: core::time::Duration = core::time::Duration::from_millis(200);

/// Interval at which a node stores what has arrived on devices and is not read yet: at most one command per shard.
pub const RECEIPTS_PACE: core::time::Duration = core::time::Duration::from_millis(500);

/// Marks that a node stores in one interval: about 2 ms, if some have to be compared with rows on disk.
pub const RECEIPTS_PER_TURN: usize = 2_000;

/// Marks in one such command: at most 45 KB.
pub const RECEIPTS_MAX: usize = 1_000;

/// Interval between two AUDIENCE of a channel (SPEC W-AUD-1).
pub const AUDIENCE_PACE: core::time::Duration = core::time::Duration::from_secs(5);

/// Read marks that a channel keeps for AUDIENCE. With more readers, the standard error of their number is 1 / √512 = 4.4 %.
pub const AUDIENCE_SAMPLE: usize = 512;

/// Channels of one loop with an AUDIENCE: 4,096 × at most 512 × 28 bytes = 59 MB. Further ones have none.
pub const AUDIENCES_MAX: usize = 4_096;

/// Minimum interval between two SEEN_BY of a channel (SPEC W-SEEN-1).
pub const READERS_PACE: core::time::Duration = core::time::Duration::from_secs(1);

/// How long the first marks of a channel wait for others.
pub const READERS_LINGER: core::time::Duration = core::time::Duration::from_millis(100);

/// Minimum interval between two updates about large channels from one node to users' shards. A waiting poll reads its
/// inbox once a second, so it lists an event after at most 1.2 s.
pub const HEADS_PACE: core::time::Duration = core::time::Duration::from_millis(200);

/// Minimum interval between two rounds of questions about heads.
pub const HEADS_ASK_PACE: core::time::Duration = core::time::Duration::from_secs(1);

/// Minimum interval between two moves of the rows of users who follow large channels. These moves are written to the log.
pub const FOLLOWERS_PACE: core::time::Duration = core::time::Duration::from_secs(1);

/// How long the first update waits for others.
pub const HEADS_LINGER: core::time::Duration = core::time::Duration::from_millis(100);

/// Age at which a node asks again for the head of a large channel that someone looks at, in case an update was lost.
pub const HEADS_FRESH: core::time::Duration = core::time::Duration::from_secs(30);

/// How often a node asks for the head of a large channel, once in [`HEADS_ASK_PACE`].
pub const HEADS_TRIES: u32 = 10;

/// Large channels whose heads a node remembers, and those that wait for a timer: 4 × 2¹⁶ × about 100 bytes =
/// 26 MB. Above it, the remembered one with the lowest id is forgotten, and others are not added.
pub const HEADS_MAX: usize = 1 << 16;

/// Minimum interval between two hints about large channels for the sessions of a user (SPEC W-SYNC-5).
pub const BADGE_PAUSE: core::time::Duration = core::time::Duration::from_secs(30);

/// Pairs of a user and a large channel for which a node owes a hint: 2²¹ × about 30 bytes = 60 MB. Above it, the users of
/// the channel with the lowest id get none until they sync again.
pub const BADGE_WATCHERS_MAX: usize = 1 << 21;

/// Inbox rows in one command for users who want to be notified of every message of a large channel.
pub const FOLLOWER_ROWS: usize = 1_000;

/// Users of one shard who may have asked for every message of channels, counted once per channel: 2¹⁶ × about 60 bytes =
/// 4 MB. *Replicated.*
pub const FOLLOWERS_MAX: usize = 1 << 16;

/// Channels in which one user may ask for every message, so that a few users cannot fill [`FOLLOWERS_MAX`].
/// *Replicated.*
pub const FOLLOWED_PER_USER_MAX: usize = 100;

/// Time until an unanswered question about a reader is repeated. It doubles each time.
pub const READERS_REPEAT: core::time::Duration = core::time::Duration::from_secs(1);

/// Readers for whom a node asks in one batch, so that the answers, which may need rows from disk, take about 2 ms.
pub const READERS_ASKED: usize = 2_000;

/// How often a node asks for the mark of a reader: for about a minute.
pub const READERS_TRIES: u32 = 6;

/// Marks, receipts, questions and channels that wait on a node; above it, further ones are dropped. 4 × 2¹⁶ × about 100
/// bytes = 26 MB.
pub const READERS_WAITING_MAX: usize = 1 << 16;

/// How long a user stays online after a lost connection. Gateways notice silence after 15 s, so that watchers see the
/// user offline within 30 s. A gateway that notices it later asks for no grace.
pub const PRESENCE_GRACE: core::time::Duration = core::time::Duration::from_secs(15);

/// Interval between two batches of presence changes.
pub const PRESENCE_PACE: core::time::Duration = core::time::Duration::from_millis(200);

/// Changes of presence that a node sends in one batch, counted once per receiver. At 33 bytes each, a node spends less
/// than 4 MB/s on presence, whatever happens.
pub const PRESENCE_COPIES: usize = 20_000;

/// Ended grace periods handled in one turn: about 1 ms of work.
pub const PRESENCE_ENDS_PER_TURN: usize = 4_096;

/// Changes that wait to be sent. Above it they are dropped, and gateways repair their state within minutes.
pub const PRESENCE_NEWS_MAX: usize = 1 << 18;

/// Requests of a node that wait for other nodes to say who is online: 256 × at most 80 KB = 20 MB. Above it, BUSY.
pub const SURVEYS_MAX: usize = 256;

/// How long such a request waits. Users whose nodes have not answered are then unknown.
pub const SURVEY_WAIT: core::time::Duration = core::time::Duration::from_secs(1);

/// Users for whom a node remembers when they were last online, in each of two generations: 2 × 2¹⁷ × 40 bytes = 10 MB.
pub const LAST_SEEN_MAX: usize = 1 << 17;

/// Interval at which a node stores when the users of its next shard were last online.
pub const SEEN_PAUSE: core::time::Duration = core::time::Duration::from_millis(500);

/// Interval at which the time is stored for users who stay online, so that a crash loses little. For a million users,
/// that is 45 KB of log per second.
pub const SEEN_EVERY: core::time::Duration = core::time::Duration::from_secs(600);

/// Users in one command that stores such times: at most 32 KB.
pub const SEEN_USERS: usize = 1_000;

/// Stored times that are read for one question of a gateway: about 2 ms of work. The gateway asks again for the others.
pub const SEEN_READS: usize = 500;

/// Interval between two turns that check whom to notify.
pub const PUSH_PACE: core::time::Duration = core::time::Duration::from_millis(100);

/// Users checked in one turn: 5,000 per second.
pub const PUSH_CHECKS: usize = 500;

/// Users who wait to be checked, without those of shards that are checked as a whole.
pub const PUSH_CHECKS_MAX: usize = 1 << 18;

/// Notifications that a node has passed to its push service, about 100 bytes each. Above it, the others wait in their
/// shards. This is twice what the push service keeps (`DELIVERIES_MAX`), because the service decides which ones to
/// postpone: notifications that cannot be delivered must not keep the others waiting.
pub const PUSH_FLIGHTS_MAX: usize = 1 << 16;

/// Subscriptions whose refusal a router loop remembers: 2¹⁵ × at most 1.1 KB = 36 MB. Above it, another one is forgotten.
pub const PUSH_REFUSALS_MAX: usize = 1 << 15;

/// When a notification that the push service has postponed is passed to it again.
pub const PUSH_POSTPONED: core::time::Duration = core::time::Duration::from_secs(900);

/// Age at which a postponed notification is given up, milliseconds. The clocks of two nodes may differ by a day or two,
/// which must not cost a new one.
pub const PUSH_AGE_MAX_MS: u64 = 3 * 24 * 3_600_000;

/// Notifications that one turn closes in the log, 50 bytes each.
pub const PUSHED_PER_TURN: usize = 1_000;

/// How long the devices of a user who appears to be online have to acknowledge a message, before the user is notified.
pub const PUSH_ACK_WAIT: core::time::Duration = core::time::Duration::from_secs(10);

/// Messages that wait for an acknowledgement on a node: 2¹⁸ × 56 bytes = 15 MB. Above it, their shard is checked later.
pub const PUSH_WAITS_MAX: usize = 1 << 18;

/// Ended waits handled in one turn. Each takes one look-up in memory if its message was read.
pub const PUSH_WAITS_PER_TURN: usize = 2_000;

/// Unanswered commands above which a node is busy with messages: it drops typing and delays presence.
pub const HINTS_COMMANDS_MAX: usize = 16_384;

/// For each budget, one user who has used it up is reported in this time.
pub const BUDGET_REPORT_EVERY: core::time::Duration = core::time::Duration::from_secs(10);

// ---- memory and write-behind -----------------------------------------------------------------------------------------

/// Bytes of recent events kept in memory, for all channels together.
pub const EVENT_BYTES_MAX: usize = 256 * 1024 * 1024;

/// Estimated bytes of decoded objects kept in memory.
pub const OBJECT_BYTES_MAX: usize = 512 * 1024 * 1024;

/// Flushed records of members that a channel keeps in memory, and as many of devices: 16,384 × about 200 and 600 bytes =
/// 13 MB. Above it, they are dropped, and read again when they are needed.
pub const MEMBERS_CACHED: usize = 16_384;

/// Members whose inbox rows a restore recounts in one pass over the events: 65,536 × about 500 bytes = 33 MB.
pub const RECOUNT_MEMBERS: usize = 65_536;

/// A loop tells its siblings how many bytes users have stored after this time. Until then, a user can spend the rest of
/// that budget in several loops. Other charges are sent at once.
pub const CHARGES_LINGER: core::time::Duration = core::time::Duration::from_millis(100);

/// Charges that a loop collects before it tells its siblings at once. At 96 bytes each, they take 96 KiB.
pub const CHARGES_MAX: usize = 1_024;

/// Events that a page has read stay in memory if they are among this many newest of their channel.
pub const KEPT_PAGE_EVENTS: usize = 64;

/// Events that a page of messages reads at a time, so that a screen of 50 is one step: 4 MiB if all have the largest default body.
pub const HISTORY_STEP_ROWS: usize = 64;

/// Omitted events that a page of messages reads and drops, because they were stored before runs were recorded. That takes a few
/// milliseconds of a loop, and three pages pass 10,000 reactions.
pub const HISTORY_FILTERED_MAX: usize = 4_096;

/// An event counts once more for each such number of bytes, so a page drops about 4,096 × 256 bytes = 1 MiB at most.
pub const HISTORY_FILTERED_BYTES: usize = 256;

/// Rows that a page reads at a time once it has met such events: 8 MiB if all have the largest default body.
pub const HISTORY_FILTER_ROWS: usize = 128;

/// Loads in flight in one loop. Above it, the loop reads the disk itself, which slows its clients down.
pub const LOADS_MAX: usize = 4_096;

/// Reads in one load. Those of a large entry are spread over several threads.
pub const LOAD_MISSES: usize = 16;

/// Reads of one loop that wait for an earlier load of their request: 131,072 × about 150 bytes = 20 MB.
pub const LOAD_BACKLOG_MAX: usize = 1 << 17;

/// Bytes of rows from load threads at which a loop drops them all: about 6,000 rows. Most are needed within a millisecond.
pub const LOADED_BYTES_MAX: usize = 2 * 1024 * 1024;

/// If this many more reads have lately missed the block cache than hit it, the loop passes reads on without trying.
pub const PROBES_MISSED: u32 = 32;

/// It then still tries one read in so many, to notice a cache that has become warm.
pub const PROBE_EVERY: u32 = 16;

/// Rounds of loads for one entry or request. A page needs up to six: head, settings, number, member, events and changes.
pub const LOAD_ROUNDS: u8 = 8;

/// How long an entry waits for a round of loads. Then the loop reads the disk itself. So a flood of cold pages cannot hold
/// up messages, and a disk that hangs stops the heartbeats, so that other nodes take over.
pub const LOAD_WAIT_MAX: core::time::Duration = core::time::Duration::from_millis(200);

/// How long after a miss a leader loads the rows of entries when it proposes them. That decodes them once more, which is
/// wasted while everything is in memory.
pub const PREFETCH_AFTER_MISS: core::time::Duration = core::time::Duration::from_secs(1);

/// Committed entries of one group that wait for loads. A group that is further behind reads the disk on the loop.
pub const LOAD_ENTRIES_MAX: usize = 32;

/// Bytes applied but not flushed, in equal parts for the loops. Above it, the state store is not keeping up and sends
/// are BUSY. This limit and those of unflushed batches are multiplied by [`crate::RouterConfig::buffer_scale`].
pub const UNFLUSHED_BYTES_MAX: usize = 192 * 1024 * 1024;

/// Commands are rate-limited if the state store is fewer than this many steps from a write stall.
pub const ADMISSION_STEPS: u32 = 10;
/// The commands per second that a loop admits at the last step. Each step before it doubles them, up to 64,000.
pub const ADMISSION_RATE_MIN: u32 = 125;
/// A command counts once more for each so many of its bytes, which is about the size of a message's other rows.
pub const ADMISSION_BYTES: usize = 512;
/// The commands of this time may come at once.
pub const ADMISSION_BURST: core::time::Duration = core::time::Duration::from_millis(250);

/// Flush batches that are cut and not yet flushed. Beyond it, changes collect in memory up to [`UNFLUSHED_BYTES_MAX`],
/// and the next cut blocks the loop. So a state store that keeps up must not reach it: it flushes after 32 MiB, which are
/// 24 batches of [`FLUSH_ROWS`] rows of 70 bytes, and as many may follow during the flush.
pub const FLUSHES_PENDING_MAX: usize = 48;

/// From this many such batches on, the router asks for a flush.
pub const FLUSHES_URGENT: usize = FLUSHES_PENDING_MAX * 2 / 3;

/// A flush batch is cut when it reaches this many bytes.
pub const FLUSH_BYTES: usize = 4 * 1024 * 1024;
/// A flush batch is cut when it reaches this many dirty rows.
pub const FLUSH_ROWS: usize = 20_000;
/// A flush batch is cut when its oldest change is this old, milliseconds.
pub const FLUSH_AGE_MS: u64 = 1_000;
/// A busy loop waits this many times as long, so that rows which change repeatedly are written once.
pub const BUSY_FLUSH_AGES: u32 = 4;
/// For this long after a request that sees only the state store, a busy loop does not wait longer.
pub const PROMPT_CUTS: core::time::Duration = core::time::Duration::from_secs(60);

// ---- outbox between shards -------------------------------------------------------------------------------------------

/// The size up to which an outbox is stored as one row, which each cut writes again. That is about 500 of its rows, or 250
/// messages a second in the shard.
pub const OUTBOX_PACKED_BYTES: usize = 16 * 1024;

/// User rows in one inbox update: 1,024 × 48 bytes = 48 KiB.
pub const OUTBOX_BATCH_ROWS: usize = 1_024;

/// Members of one channel in an inbox update. Further ones follow in pages.
pub const OUTBOX_PAGE_MEMBERS: usize = 700;

/// Largest inbox update that is accepted, in user rows: a full batch plus one more channel.
pub const INBOX_UPDATE_ROWS_MAX: usize = OUTBOX_BATCH_ROWS + OUTBOX_PAGE_MEMBERS;

/// An inbox update takes no further channel once it has this many runs of own messages and mentions.
pub const OWN_RUNS_BATCH: usize = 500;

/// Runs of own messages and of mentions that an inbox update takes from one channel. If there are more, those of each
/// member are merged into one run of each sort.
pub const OWN_RUNS_PER_CHANNEL_MAX: usize = 2 * OUTBOX_PAGE_MEMBERS;

/// How long moved rows are batched before they are sent, milliseconds. Online delivery does not wait for them.
pub const OUTBOX_LINGER_MS: u64 = 20;

/// Minimum interval between drains of a shard's outbox, milliseconds. A channel costs one row per member no matter how
/// often it moved, so under load each drain covers more events. A single event waits only for the linger time.
pub const OUTBOX_PAUSE_MS: u64 = 100;

/// An unanswered update is sent again after at least this time, milliseconds.
pub const OUTBOX_RESEND_MS: u64 = 1_000;
/// It also waits this many times as long as the slowest recent confirmation has taken.
pub const OUTBOX_PATIENCE_FACTOR: u32 = 3;
/// The longest such wait.
pub const OUTBOX_PATIENCE_MAX: core::time::Duration = core::time::Duration::from_secs(15);

/// Interval between two entries with plain updates in a shard, and how long the confirmation of one waits for another
/// entry.
pub const INBOX_TICK: core::time::Duration = core::time::Duration::from_secs(1);

/// Rows and tickets at which a shard does not wait for its tick. Applying them holds the loop for a few milliseconds.
pub const NEWS_MAX: usize = 512;

/// Plain updates from one shard to another that are not cleared yet. Ten are sent in a second, and each waits for up to two
/// ticks.
pub const OUTBOX_TICKETS_MAX: usize = 32;

/// An update is not plain if a row has this many runs of own messages. Merging begins at 64 runs, and a merged run cannot
/// be divided exactly at the head of an earlier update.
pub const PLAIN_RUNS: usize = 8;

/// An update is not plain if this many of its rows have own messages: 64 × 8 runs are well below
/// [`OWN_RUNS_PER_CHANNEL_MAX`].
pub const PLAIN_SENDERS: usize = 64;

/// The user rows after which a shard's drain pauses. Collecting and applying them takes about 5 ms, so a mention of everyone in a
/// large channel does not hold the loop.
pub const OUTBOX_DRAIN_ROWS: usize = 1_024;

/// That pause. It limits a shard to about as many rows a second as one loop can apply.
pub const OUTBOX_DRAIN_PAUSE: core::time::Duration = core::time::Duration::from_millis(6);

/// Outbox pairs (from, to) drained per turn.
pub const OUTBOX_DRAINS_PER_TURN: usize = 256;

// ---- checks and retention --------------------------------------------------------------------------------------------

/// Rows read per step of a verification: about 100 KiB, which takes about a millisecond.
pub const VERIFY_ROWS: usize = 512;

/// Channels that one retention turn checks. Each takes a seek and a row, so a turn takes about a millisecond of cold
/// reads.
pub const RETENTION_CHANNELS: usize = 32;

/// Commands that one retention turn proposes. Applying one reads at most [`RETAIN_EVENTS_MAX`] events.
pub const RETENTION_COMMANDS: usize = 8;

/// Retention commands queued or in flight on a node. Above it, a turn is skipped.
pub const RETENTION_PENDING_MAX: usize = 4 * RETENTION_COMMANDS;

/// Interval between retention turns, milliseconds. This checks 320 channels a second in 1 % of the loop's time, or a
/// million in an hour, and proposes at most 80 commands a second, which cover 40,000 events.
pub const RETENTION_PAUSE_MS: u64 = 100;

/// A checkpoint that is not reached within this time is abandoned.
pub const CHECKPOINT_WAIT_MAX: core::time::Duration = core::time::Duration::from_secs(2);
/// Maximum time for which a checkpoint delays later flush batches.
pub const CHECKPOINT_HOLD_MAX: core::time::Duration = core::time::Duration::from_secs(1);

// ---- snapshots -------------------------------------------------------------------------------------------------------

/// Snapshots that a node sends at the same time, but at least one per loop. Each keeps a view of the state store open.
pub const SNAPSHOTS_OUT_MAX: usize = 2;

/// Snapshots that a node receives at the same time.
pub const SNAPSHOTS_IN_MAX: usize = 4;

/// Bytes of rows in one chunk. This is much smaller than a peer frame, so that Raft messages never wait long behind a
/// chunk.
pub const SNAPSHOT_CHUNK_BYTES: usize = 256 * 1024;

/// Chunks of one snapshot that are sent and not yet written: 8 × 256 KiB = 2 MiB in memory on each side.
pub const SNAPSHOT_WINDOW: usize = 8;

/// After this many refusals without a success, a loop pauses its offers of shards to that node.
pub const SNAPSHOT_REFUSALS_MAX: u32 = 16;
/// The length of that pause.
pub const SNAPSHOT_REFUSALS_PAUSE: core::time::Duration = core::time::Duration::from_secs(1);

/// A snapshot without progress is offered again after this time.
pub const SNAPSHOT_OFFER_AGAIN: core::time::Duration = core::time::Duration::from_secs(1);
/// A snapshot without progress is abandoned after this time. A broken link is redialled within a second.
pub const SNAPSHOT_IDLE_MAX: core::time::Duration = core::time::Duration::from_secs(10);

const _: () = assert!(REMEMBERED_PER_DEVICE == INFLIGHT_PER_CHANNEL_MAX, "a channel remembers one window");
const _: () = assert!(DEVICES_PER_MEMBER_KEPT < DEVICES_PER_MEMBER_MAX);
const _: () =
    assert!(UNFLUSHED_BYTES_MAX < EVENT_BYTES_MAX, "unflushed events cannot be evicted, so they must fit");
const _: () = assert!(FLUSHES_PENDING_MAX * FLUSH_BYTES <= UNFLUSHED_BYTES_MAX);
const _: () = assert!(INBOX_FANOUT_MEMBERS_MAX < OUTBOX_PAGE_MEMBERS, "a small channel fits one page");
const _: () = assert!(MEMBERS_MAX <= MEMBERS_SELF_JOINED_MIN && MEMBERS_SELF_JOINED_MIN < MEMBERS_EVER_MAX);

/// Interval at which a node compares the metadata with the actual state: its own row, and the members of the groups it
/// leads.
pub const META_EVERY: core::time::Duration = core::time::Duration::from_millis(200);

/// Delay before that comparison after a change of members or leader.
pub const META_SOON: core::time::Duration = core::time::Duration::from_millis(20);

/// How long a node waits for a reply from the leader of the metadata group.
pub const META_ANSWER_MAX: core::time::Duration = core::time::Duration::from_secs(3);

/// Metadata commands in progress on a node, both those it proposed as leader and those it sent to the leader.
pub const META_WAITING_MAX: usize = 256;

/// Shards whose members are compared with the map in one pass.
pub const RECONCILE_SHARDS: usize = 64;

/// Shards that get a new replica from this node at the same time. Each costs a snapshot.
pub const RECONCILE_MOVES_MAX: usize = SNAPSHOTS_OUT_MAX;

/// A ban removes the members who never sent anything, if the banned user added them within this time (SPEC W-CON-6).
pub const ADDED_WITHDRAWN_MS: u64 = 24 * 3_600_000;

/// A muted user or a reader can join a channel once in this time (SPEC W-MOD-7).
pub const SILENT_REJOIN_MS: u64 = 3_600_000;

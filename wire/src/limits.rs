//! Limits of the protocol, with their arithmetic.

use core::time::Duration;

/// The default heartbeat interval of a gateway with few sessions.
pub const HEARTBEAT_MIN: Duration = Duration::from_secs(5);

/// That of a gateway with many. NATs forget a UDP flow after 30 s, and most proxies an idle connection after 60 s.
pub const HEARTBEAT_GROWN_MAX: Duration = Duration::from_secs(25);

/// The sessions for which the interval grows by a second. Until it is at its longest, they send about this many heartbeats a second.
pub const SESSIONS_PER_HEARTBEAT_SECOND: u64 = 2_000;

/// Returns the default interval for a session that begins on a gateway with this many.
pub fn heartbeat_for(sessions: u64) -> Duration {
    Duration::from_secs(sessions / SESSIONS_PER_HEARTBEAT_SECOND).clamp(HEARTBEAT_MIN, HEARTBEAT_GROWN_MAX)
}

/// Largest message body by default, announced in WELCOME.
pub const BODY_MAX_DEFAULT: usize = 64 * 1024;

/// Largest body any configuration may allow.
pub const BODY_MAX_CAP: usize = 1024 * 1024;

/// Bytes of a frame in addition to a body. A send above the body limit but within the frame limit gets ERROR; above the
/// frame limit, the connection is closed (SPEC W-FRAME-4).
pub const FRAME_OVERHEAD_MAX: usize = 4 * 1024;

/// Earliest time that a request may name, in Unix milliseconds: March 1973. As seconds, it is the year 5138.
pub const TIME_MS_MIN: u64 = 100_000_000_000;

/// The end of the times that a request may name. As microseconds, it is September 2001.
pub const TIME_MS_MAX: u64 = 1_000_000_000_000_000;

/// The time that stands for "never": the largest integer that is exact in JavaScript.
pub const NEVER_MS: u64 = (1 << 53) - 1;

/// Encoded attributes of one event, bytes.
pub const ATTRIBUTES_MAX: usize = 1024;

/// Member numbers in the attribute `mentions`.
pub const MENTIONS_MAX: usize = 50;

/// The same for a message with `here`. The deletion of the message must be able to retract them all.
pub const MENTIONS_HERE_MAX: usize = 200;
const _: () = assert!(MENTIONS_HERE_MAX <= RETRACTIONS_MAX);

/// Files of one message. Their ids take 170 of the 1,024 bytes of its attributes.
pub const FILES_MAX: usize = 10;

/// Blobs in one step of collection. At 37 bytes each, they take less than 10 KB.
pub const BLOBS_COLLECTED_MAX: usize = 256;

/// Longest emoji of a reaction, bytes. The longest emoji of Unicode 16 takes 35.
pub const EMOJI_MAX: usize = 64;

/// Different emoji with which the members have reacted to one message.
pub const MESSAGE_EMOJI_MAX: usize = 32;

/// Emoji with which one member has reacted to one message.
pub const MEMBER_EMOJI_MAX: usize = 8;

/// Longest name of a channel, bytes.
pub const NAME_MAX: usize = 128;

/// Longest topic of a channel, bytes.
pub const TOPIC_MAX: usize = 512;

/// Longest text that identifies a channel's picture, bytes.
pub const AVATAR_MAX: usize = 128;

/// Longest time between two messages of a member in slow mode, seconds.
pub const SLOW_MODE_S_MAX: u32 = 24 * 60 * 60;

/// Unacknowledged sends of one device in one channel (contract C3). The shard remembers the same number.
pub const INFLIGHT_PER_CHANNEL_MAX: usize = 16;

/// Events in one request of an import. Applying them takes a router loop about a millisecond.
pub const IMPORT_EVENTS_MAX: usize = 256;

/// Present and former members of an imported channel. One command puts it into all their inboxes.
pub const IMPORT_MEMBERS_MAX: usize = 20_000;

/// Events in one PAGE.
pub const PAGE_EVENTS_MAX: usize = 200;

/// Maximum length of the lists of reactors and of excluded members in a page that many readers share: 28 and 16 bytes
/// each, 180 KB together. A page that needs longer lists is not shared.
pub const SHARED_PAGE_USERS_MAX: usize = 4_096;

/// Events in one LISTED. They may lie far apart, so each needs a separate read.
pub const LIST_EVENTS_MAX: usize = 50;

/// Pinned messages of a channel.
pub const PINS_MAX: usize = 50;

/// Entries in one SYNCED.
pub const SYNC_ENTRIES_MAX: usize = 200;

/// Longest entry in a SYNCED, bytes: two ids, flags, class, eight numbers and two short ones.
pub const SYNC_ENTRY_BYTES_MAX: usize = 2 * 16 + 2 + 8 * 8 + 2 * 2;

/// Highest number of unread replies that an entry shows: the largest varint of two bytes.
pub const UNREAD_REPLIES_MAX: u16 = 16_383;

/// Threads that a user follows. This affects replicated state.
pub const THREADS_MAX: usize = 200;

/// Total [weight](crate::peer::ThreadReply::weight) of the replies that wait for one shard of users, in each channel: 1,365
/// without mentions. Above it, the oldest is counted only with the next one of its thread. This affects replicated state.
pub const THREAD_REPLIES_WEIGHT_MAX: usize = 4_096;

/// Members in one page of those who have reacted.
pub const REACTORS_MAX: usize = 100;

/// Rows that one read of the feed looks at. They take the router loop about 0.3 ms.
pub const FEED_ROWS_MAX: usize = 1_024;

/// Incoming webhooks of one channel.
pub const CHANNEL_WEBHOOKS_MAX: usize = 10;

/// Bots and incoming webhooks of one person that a channel can have (SPEC W-MOD-8). A ban has events for each.
pub const PROGRAMS_PER_PERSON_MAX: usize = 32;

/// Chats of one user. Their ids take 320 KB.
pub const CHATS_MAX: usize = 20_000;

/// Messages that one step of an erasure deletes. A replica may have to read each from disk while it applies the step.
pub const ERASED_MESSAGES_MAX: usize = 32;

/// Length of a search query: 170 Chinese characters, or a long URL.
pub const QUERY_BYTES_MAX: usize = 512;

/// Channels in one request to a search index: 16 KB.
pub const SEARCH_CHANNELS_MAX: usize = 1_024;

/// Chapters of old history that one page of a search reads, besides the one of each channel in which the last page has ended.
pub const SEARCH_CHAPTERS_MAX: usize = 256;

/// Hits on a page. Each is one read of a shard.
pub const SEARCH_HITS_MAX: usize = 50;

/// Mentions in one MENTIONS_PAGE.
pub const MENTIONS_PAGE_MAX: usize = 200;

/// Members above which a channel does not show how far each of them has read (SPEC W-SEEN-1).
pub const READERS_MAX: usize = 100;

/// How far a read mark may be above the newest event that the inbox has recorded, in events. The inbox learns of events
/// a little later than the client, which may read them at once. A mark further ahead is a mistake, and since marks
/// never fall, it would hide all messages up to there.
pub const MARK_AHEAD_MAX: u64 = 1_000;

/// Numbers of reactions in one DIGEST, at most 91 bytes each.
pub const DIGEST_TALLIES_MAX: usize = 200;

/// Numbers of readers in one AUDIENCE.
pub const AUDIENCE_READS_MAX: usize = 32;

/// Members in one MEMBERS page.
pub const MEMBERS_PAGE_MAX: usize = 200;

/// Members listed in one CREATE: 200 × 16 bytes fit in [`FRAME_OVERHEAD_MAX`].
pub const CREATE_MEMBERS_MAX: usize = 200;

/// Users whose presence a session may watch.
pub const WATCHED_USERS_MAX: usize = 200;

/// Users in one ONLINE.
pub const ONLINE_USERS_MAX: usize = 1_000;

/// Body of a signal, in bytes. An offer of WebRTC with video takes about 6 KB. It fits the smallest frame limit.
pub const SIGNAL_BODY_MAX: usize = BODY_MAX_FLOOR;

/// Body of a signal for all members or of a ring, in bytes.
pub const SIGNAL_TO_ALL_BODY_MAX: usize = 1024;

/// Members of a channel in which a signal can go to all, and in which calls ring.
pub const SIGNAL_MEMBERS_MAX: usize = 32;

/// Participants of a call. Each sends its media to all others, so a fifth would need a fourth upload.
pub const CALL_PARTICIPANTS_MAX: usize = 4;

/// Present members of an encrypted channel: 500 devices at two each.
pub const ENCRYPTED_MEMBERS_MAX: usize = 250;

/// Devices in the MLS group of a channel. Their key ids take 3,200 bytes of [`FRAME_OVERHEAD_MAX`].
pub const LEAVES_MAX: usize = 800;

/// Enrolled devices of a user. One package of each fits the smallest frame limit.
pub const ENROLLED_DEVICES_MAX: usize = 20;

/// A key package, in bytes. Those of the SDKs have about 430.
pub const KEY_PACKAGE_MAX: usize = 768;

/// Key packages of a device, next to that of last resort.
pub const KEY_PACKAGES_MAX: usize = 16;

/// How many of them one user can claim.
pub const CLAIMS_PER_USER_MAX: usize = 4;

/// A piece of a commit and its Welcome, in bytes.
pub const COMMIT_PIECE_MAX: usize = BODY_MAX_FLOOR;

/// Pieces of a commit. A Welcome for [`LEAVES_MAX`] devices takes about 25.
pub const COMMIT_PIECES_MAX: usize = 48;

/// The data of a RELAY, in bytes.
pub const RELAY_MAX: usize = BODY_MAX_FLOOR;

/// A segment of an archive, in bytes.
pub const ARCHIVE_SEGMENT_MAX: usize = BODY_MAX_FLOOR;

/// Segments in one ARCHIVE_PAGE.
pub const ARCHIVE_PAGE_MAX: usize = 64;

/// The archive of a user, in bytes: about two million short messages.
pub const ARCHIVE_BYTES_MAX: u64 = 256 << 20;

/// Members in one TYPING_UPDATE. Clients write "several people are typing" for fewer.
pub const TYPING_MEMBERS_MAX: usize = 16;

/// Devices that one operation logs out.
pub const LOG_OUT_DEVICES_MAX: usize = 64;

/// Bytes in the address of a push subscription. The URLs of the common push services have 150 to 700.
pub const PUSH_ADDRESS_MAX: usize = 1024;

/// Endpoints in one GOAWAY.
pub const ENDPOINTS_MAX: usize = 8;

/// Longest token in AUTH, bytes.
pub const TOKEN_MAX: usize = 2 * 1024;

/// Longest text field (client name, reason, detail, endpoint), bytes.
pub const TEXT_MAX: usize = 256;

/// Longest resume ticket, bytes.
pub const TICKET_MAX: usize = 256;

/// Smallest body limit that a server may announce. The frame limit is then 20 KiB, which is enough for every list.
pub const BODY_MAX_FLOOR: usize = 16 * 1024;

/// Largest frame before WELCOME, bytes after the length field: HELLO is at most 2 + 4 + 4 + 2 + 256, AUTH at most
/// 2 + 2 + 2048 + 2 + 256.
pub const FRAME_MAX_BEFORE_WELCOME: usize = 4 * 1024;

/// Maximum payload of a WebSocket message: one frame of the maximum size with its length field, or several smaller
/// ones.
pub const fn message_max(frame_max: usize) -> usize {
    frame_max + 8
}

/// Largest peer frame, bytes after the length field. This is many times the size of a batch, so that a log entry of any
/// allowed size fits.
pub const PEER_FRAME_MAX: usize = 64 * 1024 * 1024;

/// Size at which senders close a batch for a peer frame, bytes. At 10 Gbit/s such a frame occupies the link for less
/// than 1 ms, so it does not delay heartbeats.
pub const PEER_BATCH_TARGET: usize = 1024 * 1024;

/// Messages in one peer frame. An entry takes at least 16 bytes, so a batch cannot hold more.
pub const PEER_BATCH_MESSAGES_MAX: usize = 64 * 1024;

/// Nodes in [`crate::link::ToGateway::Nodes`].
pub const PEER_NODES_MAX: usize = 1024;

/// Gateway processes in [`crate::link::ToGateway::Gateways`]. A report takes about 150 bytes and at most 900, so the list
/// fits into [`PEER_BATCH_TARGET`].
pub const GATEWAYS_MAX: usize = 1024;

/// Interval at which a gateway reports to every node, and asks one of them for the list.
pub const GATEWAY_REPORT_EVERY: Duration = Duration::from_millis(500);

/// How long a node lists a gateway after its last report. A gateway that receives nothing keeps reporting for 1 s, and
/// others drop it after two lists without it, so it gets no more clients after 1 + 2 + 2 × 0.5 = 4 s.
pub const GATEWAY_LEASE: Duration = Duration::from_secs(2);

/// The most sessions that a gateway can report, and its highest mark. They would take 400 GB in the kernel alone.
pub const GATEWAY_MARK_MAX: u64 = 100_000_000;

/// Bytes of the name of a region or a zone.
pub const PLACE_NAME_MAX: usize = 128;

/// Bytes of a gateway's public URL. With a port and `/v1/ws`, it still fits into GOAWAY.
pub const PUBLIC_URL_MAX: usize = 200;

/// Bytes of a datagram of WebTransport (SPEC W-WT-7). It fits into the smallest packet of QUIC (1,200 bytes) with the
/// longest header, and has room for the presence of 47 users.
pub const DATAGRAM_MAX: usize = 1_100;

/// Bytes of the fields of an HTTP/3 request, and of SETTINGS. A browser's request has about 200.
pub const HTTP3_FIELDS_BYTES_MAX: u64 = 4 * 1024;

/// Bytes that a client may ever send on the streams of an HTTP/3 connection, except for Throng's frames. This bounds what
/// is buffered and what is skipped: capsules, QPACK's streams, unknown frames and streams. Browsers send a few hundred.
pub const HTTP3_BYTES_MAX: usize = 16 * 1024;

/// Unidirectional streams that a client may ever open on an HTTP/3 connection. Browsers open three.
pub const HTTP3_STREAMS_MAX: u64 = 16;

/// Bytes of a command of the metadata group, or of its answer. The largest are the founding of a cluster with seven
/// nodes and a list of all nodes.
pub const META_BYTES_MAX: usize = 64 * 1024;

/// Users in one message about presence between a gateway and a router: 27 bytes each, so less than 64 KiB.
pub const PEER_PRESENCES_MAX: usize = 2_000;

/// Rows in one inbox update, and shards in one leadership notice (at most [`crate::ids::SLOTS`]).
pub const PEER_ROWS_MAX: usize = 64 * 1024;

/// Mentions of everyone in a large channel that wait for one shard of users. Above it, the oldest is not counted. This
/// affects replicated state.
pub const MENTIONS_OF_ALL_MAX: usize = 16;

/// Messages with mentions whose senders one inbox update names, in each channel. Earlier ones do not count for a user
/// who has blocked one of these senders. This affects replicated state.
pub const MENTION_SENDERS_MAX: usize = 64;

/// Mentions of deleted messages that wait for one shard of users, in each channel. Above it, the oldest stays counted.
/// This affects replicated state.
pub const RETRACTIONS_MAX: usize = 256;

/// Runs of consecutive silent or deleted messages that a channel remembers. Above it, the oldest is forgotten. This affects
/// replicated state.
pub const SILENT_RUNS_MAX: usize = 16;

/// Users who hide their presence from one user, 16 KB in total. Above it, the oldest without a chat is forgotten. If all
/// have one, the user may watch no one from then on. This affects replicated state.
pub const BLOCKERS_MAX: usize = 1_000;

/// Contacts of a user, and people whom the user has blocked: 16 KB each. This affects replicated state.
pub const PEOPLE_LIST_MAX: usize = 1_000;

/// Open requests of a user. Above it, one is declined. This affects replicated state.
pub const CHAT_REQUESTS_MAX: usize = 100;

/// Open invitations that one member has made in a channel. This affects replicated state.
pub const INVITATIONS_MAX: usize = 200;

/// Decisions of users in one inbox update: 63 KB in a log entry.
pub const PEER_DECISIONS_MAX: usize = 1_000;

/// Runs of own messages that an inbox row keeps above its read mark. If there are more, the two oldest are merged.
pub const OWN_RUNS_MAX: usize = 64;

/// Members in one list of a Raft group's configuration.
pub const RAFT_CONF_MEMBERS_MAX: usize = 255;

const _: () = assert!(PEER_BATCH_MESSAGES_MAX * 16 <= PEER_BATCH_TARGET);
const _: () = assert!(PEER_BATCH_TARGET * 2 <= PEER_FRAME_MAX);
const _: () = assert!(DIGEST_TALLIES_MAX * (27 + EMOJI_MAX) + 64 <= BODY_MAX_FLOOR + FRAME_OVERHEAD_MAX);
const _: () = assert!(SYNC_ENTRIES_MAX * SYNC_ENTRY_BYTES_MAX + 64 <= BODY_MAX_FLOOR + FRAME_OVERHEAD_MAX);
const _: () = assert!(MEMBERS_PAGE_MAX * (8 + 16 + 1 + 6) + 64 <= BODY_MAX_FLOOR + FRAME_OVERHEAD_MAX);
const _: () =
    assert!(ENDPOINTS_MAX * (2 + TEXT_MAX) + TICKET_MAX + 64 <= BODY_MAX_FLOOR + FRAME_OVERHEAD_MAX);
const _: () = assert!(CREATE_MEMBERS_MAX <= INVITATIONS_MAX && CHAT_REQUESTS_MAX <= SYNC_ENTRIES_MAX);
const _: () = assert!(TOKEN_MAX + TICKET_MAX + 64 <= FRAME_MAX_BEFORE_WELCOME);
const _: () =
    assert!(CREATE_MEMBERS_MAX * 16 + 64 <= FRAME_OVERHEAD_MAX, "a full CREATE fits next to an empty body");
const _: () = assert!(WATCHED_USERS_MAX * (16 + 1 + 6) + 64 <= BODY_MAX_FLOOR + FRAME_OVERHEAD_MAX);
const _: () = assert!(WATCHED_USERS_MAX <= PEER_PRESENCES_MAX && ONLINE_USERS_MAX <= PEER_PRESENCES_MAX);
const _: () = assert!(16 * (ONLINE_USERS_MAX + 2) <= BODY_MAX_FLOOR + FRAME_OVERHEAD_MAX);
const _: () = assert!(ATTRIBUTES_MAX + 256 <= FRAME_OVERHEAD_MAX, "attributes fit next to the largest body");
const _: () = assert!(
    ATTRIBUTES_MAX + MESSAGE_EMOJI_MAX * (2 + EMOJI_MAX + 8 + 1) + 256 <= FRAME_OVERHEAD_MAX,
    "a message with the largest body and all reactions fits in a page"
);
const _: () =
    assert!(NAME_MAX + TOPIC_MAX + AVATAR_MAX + 3 * 3 + 5 * 6 <= ATTRIBUTES_MAX, "all settings fit");
const _: () = assert!(BODY_MAX_DEFAULT <= BODY_MAX_CAP);

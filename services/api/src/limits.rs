//! Limits of the HTTP service and how they were derived.

use core::num::NonZeroUsize;
use core::ops::RangeInclusive;
use core::time::Duration;

use throng_base::{Backoff, Rate};
// Handlers check and report the limits that the database enforces, too.
pub use throng_database::limits::*;

/// Longest body of a request, in bytes: a password of 256 characters, each escaped in JSON, with room to spare.
pub const BODY_BYTES_MAX: usize = 16 * 1024;

/// Longest body of a request that sends a message, in bytes: a text of 64 KiB, which JSON may escape.
pub const MESSAGE_BYTES_MAX: usize = 256 * 1024;

/// Bytes of forms, and of bodies without a length, that all uploads together hold in memory. A blob needs its size first.
pub const BUFFERED_UPLOAD_BYTES_MAX: usize = 256 << 20;

/// Largest file that is uploaded in one request, in bytes. A request that is cut has to be repeated as a whole.
pub const SMALL_FILE_BYTES_MAX: u64 = 32 << 20;

/// Requests of one person that write to the store of files at a time.
pub const UPLOADS_PER_USER: usize = 4;

/// The same for all users. They take up to 256 MiB with a folder, and 640 MiB with S3.
pub const UPLOADS_MAX: usize = 128;

/// While others wait for a place, a request with the bytes of a file ends after this long. The earlier bytes are kept.
pub const UPLOAD_TURN: Duration = Duration::from_secs(5);

/// How long a request waits for a place.
pub const UPLOAD_WAIT_MAX: Duration = Duration::from_secs(20);

/// A request with the bytes of a file ends after this long without any. The earlier ones are kept.
pub const UPLOAD_SILENCE_MAX: Duration = Duration::from_secs(30);

/// It also ends if, after that time, it brings fewer bytes a second. A trickle would hold its place for almost nothing.
pub const UPLOAD_BYTES_PER_S_MIN: u64 = 4_000;

/// How often it checks the login while bytes arrive.
pub const UPLOAD_LOGIN_EVERY: Duration = Duration::from_secs(3);

/// It also ends after this long in total: 32 MiB at 56 KB a second.
pub const UPLOAD_BODY_TIME_MAX: Duration = Duration::from_secs(600);

/// Time limit of such a request, including the work on the file.
pub const UPLOAD_TIME_MAX: Duration = Duration::from_secs(900);

/// How long an upload can be resumed: half of the time for which its blob is pending.
pub const UPLOAD_LIFE: Duration = Duration::from_secs(12 * 3600);

/// How long the URL of a download works.
pub const DOWNLOAD_URL_LIFE: Duration = Duration::from_secs(300);

/// How long a link to a group or to the server lasts by default.
pub const INVITATION_LIFE: Duration = Duration::from_hours(7 * 24);

/// How long it lasts at most.
pub const INVITATION_LIFE_MAX: Duration = Duration::from_hours(366 * 24);

/// Pages that a consumer reads from the feed of one shard in a round. They have up to 260,000 rows.
pub const FEED_PAGES_MAX: usize = 256;

/// Bots and incoming webhooks that one user creates. Each leaves an account, also after it is deleted.
pub const NEW_BOTS: Rate = Rate { every: Duration::from_secs(600), burst: 50 };

/// How long one access token stands for a key: a third of its life.
pub const KEY_TOKEN_REUSE: Duration = Duration::from_secs(300);

/// Such tokens that are kept: 5 MB.
pub const KEY_TOKENS_KEPT: usize = 10_000;

/// Length of a subject for which a service gets a token. Six times as much fits into a token, if JSON escapes it all.
pub const SUBJECT_BYTES_MAX: usize = 128;

/// How long credentials for TURN are valid. An allocation lasts longer, and clients ask again before they need a new one.
pub(crate) const TURN_CREDENTIAL_LIFE: Duration = Duration::from_secs(3_600);

/// A page of a tenant's channels ends once it has this many.
pub const LISTED_CHANNELS: usize = 500;

/// Requests to shards for such a page. Each passes up to 128 channels and users of any tenant.
pub const LISTING_STEPS_MAX: usize = 64;

/// Those among them that pass all 128.
pub const LISTING_FULL_STEPS_MAX: usize = 4;

/// Channels of such a page whose details are read at the same time. Each answer has less than 1 kB.
pub const LISTING_DETAILS_IN_FLIGHT: usize = 50;

/// Channels in one request for their contents. All are read at the same time, with fewer operations than an inbox takes.
pub const CONTENTS_CHANNELS_MAX: usize = 16;

/// Members of each of these channels, and its events.
pub const CONTENTS_ITEMS_MAX: u16 = 50;

/// Their JSON, in bytes. That is enough for 800 events of 1,300 bytes.
pub const CONTENTS_BYTES_MAX: usize = 1 << 20;

/// Incoming webhooks that a backend creates in the name of one user.
pub const INCOMING_PER_SERVED_USER: u32 = 10_000;

/// Names in the text of an incoming webhook that are looked up, to mention their people.
pub const WEBHOOK_MENTIONS_MAX: usize = 10;

/// Length of the URL of the photo that a backend gives to one of its users. Signed URLs are long.
pub const PHOTO_URL_BYTES_MAX: usize = 1_024;

/// Values that a backend gives to a channel.
pub const CHANNEL_VALUES_MAX: usize = 16;

/// Length of the name of such a value.
pub const CHANNEL_VALUE_NAME_BYTES_MAX: usize = 64;

/// Length of such a value, and of a backend's own id of a channel.
pub const CHANNEL_VALUE_BYTES_MAX: usize = 256;

/// Channels on one page of those with a value. With all their values, they take up to 550 KB.
pub const FOUND_CHANNELS_MAX: u32 = 100;

/// Length of the name of an outgoing webhook.
pub const WEBHOOK_NAME_BYTES_MAX: usize = 64;

/// Length of its URL.
pub const WEBHOOK_URL_BYTES_MAX: usize = 2_048;

/// Number of headers that its owner adds to its requests.
pub const WEBHOOK_HEADERS_MAX: usize = 4;

/// Their length in all.
pub const WEBHOOK_HEADER_BYTES_MAX: usize = 4_096;

/// Length of its secret, as in Standard Webhooks.
pub const WEBHOOK_SECRET_BYTES: RangeInclusive<usize> = 24..=64;

/// Mean time between two reads of a shard's feed in the cluster, if the shard has webhooks.
pub const QUEUE_EVERY: Duration = Duration::from_secs(1);

/// How long the deletion of a group waits for webhooks. It must give up, because a receiver may delete the group before it answers.
pub const FLUSH_WAIT_MAX: Duration = Duration::from_secs(4);

/// The pause between two checks whether they have all its events.
pub const FLUSH_CHECK_EVERY: Duration = Duration::from_millis(100);

/// Shards whose feeds are read at the same time. This leaves half of the connections to the database to others.
pub const QUEUE_SHARDS_IN_FLIGHT: usize = DATABASE_CONNECTIONS / 2;

/// Channels of one shard whose heads are read at the same time.
pub const QUEUE_CHANNELS_IN_FLIGHT: usize = 64;

/// Blocking threads next to the first thread of the service. A lookup whose name server is silent keeps one for 30 s, five
/// times as long as the place of its delivery or preview, and must leave some to the hashes of passwords.
pub const BLOCKING_THREADS_MAX: usize = 5 * (4 * DELIVERIES_PER_LANE + LINK_FETCHES_MAX) + 512;

/// Size of the events in one request to a receiver, unless a single one is larger. Express accepts 100 kB by default.
pub const DELIVERY_BYTES: usize = 64 * 1024;

/// A chat is quiet if this many like it would fit into `allowances.webhook_kb`.
pub const QUIET_CHATS: u32 = 64;

/// How long such a request waits for the events of one channel.
pub const DELIVERY_READ_TIME_MAX: Duration = Duration::from_secs(2);

/// Time from asking for a lease to the beginning of the request.
pub const DELIVERY_PREPARATION_MAX: Duration = Duration::from_secs(5);

/// Time for a receiver to answer.
pub const DELIVERY_TIME_MAX: Duration = Duration::from_secs(10);

/// A receiver that takes longer moves to a slow lane. A task also leaves its place after this time.
pub const DELIVERY_SLOW: Duration = Duration::from_secs(2);

/// Pauses after failed requests.
pub const DELIVERY_PAUSES: Backoff =
    Backoff { min: Duration::from_millis(500), max: Duration::from_secs(300) };

/// The longest `Retry-After` of a receiver that is followed. Its events wait meanwhile, and retention may drop them.
pub const DELIVERY_RETRY_AFTER_MAX: Duration = Duration::from_hours(1);

/// Shards that are asked at a time how much a user stores.
pub const USAGE_SHARDS_IN_FLIGHT: usize = 32;

/// Steps of one channel in a round of collection, with 256 blobs each.
pub const COLLECTION_STEPS_MAX: usize = 16;

/// Longest `Idempotency-Key`, in bytes.
pub const KEY_BYTES_MAX: usize = 255;

/// How long an operation may take. A healthy shard answers within milliseconds, and after the loss of a node within
/// seconds.
pub const OPERATION_TIME_MAX: Duration = Duration::from_secs(10);

/// How long a search waits for the indexes, and then for its hits, before it answers without some. An index gives up after 2 s.
pub const SEARCH_TIME_MAX: Duration = Duration::from_secs(3);

/// Searches of one person at a time. An app that searches while its user types has a few.
pub const SEARCHES_PER_PERSON: usize = 8;

/// Asking the indexes about this many channels costs one read.
pub const SEARCH_CHANNELS_PER_READ: usize = 20;

/// A page of hits ends once their texts have this size.
pub const SEARCH_PAGE_BYTES: usize = 128 * 1024;

/// Messages that a search reads at a time: a page of the default size, and one more. They take up to 1.4 MB.
pub const SEARCH_FETCHES_IN_FLIGHT: usize = 21;

/// How often a search asks the indexes if their candidates turn out to be deleted or edited.
pub const SEARCH_ROUNDS_MAX: usize = 3;

/// Requests of one person that wait for a blocking thread: one for each device, or twice those of one address.
pub const LONG_WORK_PER_PERSON: usize = 64;

/// CPU time on a blocking thread that costs one read. By default, a person can then use 5 % of a core.
pub const CPU_TIME_PER_READ: Duration = Duration::from_micros(250);

/// A search in more channels asks some shards first, which is worth a second round trip.
pub const SEARCH_SAMPLE_FROM: usize = 100;

/// A search of old history costs one read for this many chapters that it may fetch.
pub const SEARCH_CHAPTERS_PER_READ: usize = 2;

/// How long the other shards wait for the sample.
pub const SEARCH_SAMPLE_WAIT_MAX: Duration = Duration::from_millis(50);

/// Looking up the names of this many groups for `in:` costs one read.
pub const SEARCH_NAMES_PER_READ: usize = 4;

/// Groups whose names `in:` looks up, for 500 reads. A person in more of them gets an answer that is marked as incomplete.
pub const SEARCH_NAMES_MAX: usize = 2_000;

/// How long a block may take to reach the shards that enforce it before it is answered as pending. It usually takes a
/// tenth of a second.
pub const BLOCK_WAIT_MAX: Duration = Duration::from_secs(5);

/// The pause between two checks whether it has reached them: at most 100 checks for a block.
pub const BLOCK_CHECK_EVERY: Duration = Duration::from_millis(50);

/// How long a guest who has joined a group waits until it is in their inbox. That usually takes a few milliseconds.
pub const INBOX_WAIT_MAX: Duration = Duration::from_secs(5);

/// The pause between two checks of that inbox: at most 100 checks.
pub const INBOX_CHECK_EVERY: Duration = Duration::from_millis(50);

/// How long a request to end a login waits for the user's shard. An election takes a few seconds.
pub const LOGOUT_WAIT_MAX: Duration = Duration::from_secs(8);

/// Pause between two attempts within that time.
pub const LOGOUT_PAUSE: Duration = Duration::from_millis(200);

/// How far the clock of the node that issued a login's last token may be ahead of the one that ends the login. Each
/// may differ from the majority by the tolerance.
pub const LOGOUT_CLOCK_LEAD: Duration = Duration::from_millis(2 * throng_base::CLOCK_TOLERANCE_MS as u64);

/// Pause between two scans for logins that have ended or expired without their shards knowing it.
pub const SWEEP_PAUSE: Duration = Duration::from_secs(2);

/// Logins that one such scan reports.
pub const SWEEP_LOGINS_MAX: usize = 256;

/// How long a login lasts by default, however often it is refreshed.
pub const LOGIN_LIFE: Duration = Duration::from_secs(365 * 24 * 3600);

/// Size of the first screen, in bytes.
pub const INBOX_BYTES_MAX: usize = 64 * 1024;

/// Its size after compression, and that of its form in frames: two flights of a new TCP connection.
pub const INBOX_PACKED_MAX: usize = 32 * 1024;

/// Channels in one page of the first screen.
pub const INBOX_CHANNELS_MAX: usize = 50;

/// Channels that always fit into a page. Each takes at most 500 bytes, [`PREVIEW_BYTES_MAX`], and two profiles of 400
/// bytes. Groups have a name and a picture of up to 128 bytes each, which JSON may escape, instead of one of them.
pub const INBOX_CHANNELS_FIT: u16 = 30;

/// Text of the newest event in a list of channels, in bytes of JSON.
pub const PREVIEW_BYTES_MAX: usize = 400;

/// Channels at the top of the first screen that come with their last events.
pub const INBOX_RECENT: usize = 5;

/// The most that a request can ask for instead. Each one above [`INBOX_RECENT`] costs a further read.
pub const INBOX_RECENT_MAX: usize = 20;

/// Number of these events for each channel.
pub const INBOX_EVENTS: u16 = 20;

/// The most that a request can ask for instead.
pub const INBOX_EVENTS_MAX: usize = 50;

/// The number in the form of frames, which is smaller: a page of history in the SDK.
pub const INBOX_FRAME_EVENTS: u16 = 50;

/// Members on each side of the newest sender that come with these events. At 23 bytes each, five chats take 3 KB.
pub const INBOX_SENDERS_AROUND: u16 = 12;

/// Longest frame with the newest event of a chat, in bytes. A few long messages must not take the room of all others.
pub const INBOX_PAGE_BYTES_MAX: usize = 2_048;

/// Events that one request for rows can name: two for each of 100 rows.
pub const ROW_EVENTS_MAX: usize = 200;

/// Groups that it can name. Each costs a read, and a second one if it has no name.
pub const ROW_GROUPS_MAX: usize = 1_000;

/// Members that come with a group that has no name. Apps name up to four others.
pub const ROW_MEMBERS: u16 = 6;

/// Rows that are read at the same time. With the longest events, they take 3 MB.
pub const ROWS_IN_FLIGHT: usize = 50;

/// Size of the answer. It has room for all groups with names and topics of usual lengths.
pub const ROWS_BYTES_MAX: usize = 512 * 1024;

/// After this time, the answer has the rows that were read, so that a slow shard does not hold up the others.
pub const ROWS_TIME_MAX: Duration = Duration::from_secs(2);

/// People in one page of colleagues.
pub const COLLEAGUES_PAGE: u32 = 200;

/// Members whose read marks one request asks for at the same time.
pub const READERS_IN_FLIGHT: usize = 25;

const _: () =
    assert!(INBOX_CHANNELS_FIT as usize * (500 + PREVIEW_BYTES_MAX + 400 + 4 * 128) < INBOX_BYTES_MAX);
const _: () = assert!(2 * INBOX_CHANNELS_MAX <= LOOKUP_MAX);

/// Senders whose user ids are kept, in each of two generations. At 40 to 80 bytes each, they take up to 8 MB.
pub const SENDER_IDS_KEPT: usize = 50_000;

/// Pages of members that one request reads at the same time to name senders. It needs at most one for each event.
pub const SENDER_PAGES_IN_FLIGHT: usize = 25;

/// The longest wait of a poll. Proxies cut requests that are silent for 30 to 60 s.
pub const WAIT_MAX: Duration = Duration::from_secs(25);

/// Time after which a stream without news sends a comment.
pub const STREAM_SILENCE_MAX: Duration = Duration::from_secs(20);

/// How long a session is kept after its last poll.
pub const POLL_SESSION_LIFE: Duration = Duration::from_secs(30);

/// Polls, calls and streams of one device at a time. An SDK has 4, and a proxy may not report aborted polls at once.
pub const POLLS_PER_DEVICE: usize = 16;

/// The same for all devices of a user: as many as the user may have sessions.
pub const POLLS_PER_USER: usize = 64;

/// Devices of a user that can poll at their full rate at once.
pub const POLLING_DEVICES: u32 = (POLLS_PER_USER / POLLS_PER_DEVICE) as u32;

/// Sessions with other tokens that a device may have when it gets another on a full gateway. The second one is for a poll
/// whose abort a proxy has not reported.
pub const POLL_PREDECESSORS_MAX: usize = 2;

/// How long an answer with presence waits for the check of the rights.
pub const POLL_RIGHTS_TIME_MAX: Duration = Duration::from_secs(2);

/// Pause of a poll that is above the rate of its token: the time in which the strict rate allows another one.
pub const POLL_RATE_PAUSE: Duration = Duration::from_millis(100);

/// Number of such pauses before the poll is refused.
pub const POLL_RATE_PAUSES: u32 = 20;

/// Longest body of a poll, in bytes: 1,024 channels and 200 users take 62 KB, and 16 watch lists 52 KB.
pub const POLL_BYTES_MAX: usize = 128 * 1024;

/// Writes of a gateway loop that may wait for the task of their session. Further frames stay in the session's queue.
pub const POLL_PIPE_CHUNKS: usize = 8;

/// How long a poll of the poll transport holds back events while it reads the inbox.
pub const POLL_SYNC_TIME_MAX: Duration = Duration::from_secs(2);

/// The earliest that such a poll announces the expiry of its token.
pub const EXPIRY_NOTICE_MAX: Duration = Duration::from_secs(120);

/// Maximum number of users in one lookup.
pub const LOOKUP_MAX: usize = 100;

/// Longest name of a setting, in bytes.
pub const PREFERENCE_NAME_MAX: usize = 64;

/// Longest value of a setting, in bytes of JSON. All settings of a user take at most 110 KB.
pub const PREFERENCE_BYTES_MAX: usize = 1_024;

/// Memory of a connection between two requests, in bytes: two buffers of 8 KiB, its task, and the kernel's socket. One that
/// waits for its answer has no buffers.
pub const CONNECTION_BYTES: u64 = 24_000;

/// Connections may take one part in this many of the memory. Clients are refused at 70 %, so sessions keep most of it.
pub const MEMORY_PARTS: u64 = 4;

/// Descriptors that connections leave to the rest of a process: 512 files of the state store, the log, and links.
pub const DESCRIPTORS_RESERVED: u64 = 1_024;

/// Returns how many connections a process can hold, given its limits on descriptors and on bytes of memory. A further one
/// evicts another. Sessions keep half of the descriptors if they need any, and links to many gateways a fifth otherwise.
pub fn connections_max(descriptors: u64, memory: u64, sessions_need_descriptors: bool) -> usize {
    let free = descriptors.saturating_sub(DESCRIPTORS_RESERVED);
    let share = if sessions_need_descriptors { free / 2 } else { free / 5 * 4 };
    share.max(descriptors / 4).min(memory / MEMORY_PARTS / CONNECTION_BYTES).max(1) as usize
}

/// Returns how many bytes of responses may wait for slow readers: a quarter of the memory of the connections, which is at
/// most a sixteenth of all memory. The minimum holds a dozen of the largest responses.
pub fn unread_bytes_max(connections_max: usize) -> usize {
    connections_max.saturating_mul(CONNECTION_BYTES as usize / 4).max(4 << 20)
}

/// Delay of the answer to a refused token, once its address has sent more of them than a user may send requests. With
/// [`REQUESTS_PER_CLIENT`], an address then causes about 40 signature checks a second.
pub const REFUSAL_DELAY: Duration = Duration::from_secs(1);

/// Answers with status 429 that a site gets without that delay. A client that ignores them would otherwise keep a thread
/// busy with refusing.
pub const PROMPT_REFUSALS: Rate = Rate { every: Duration::from_millis(100), burst: 50 };

/// How long an answer may take before its connection gives up its buffers. Most take a few milliseconds.
pub const PARK_AFTER: Duration = Duration::from_millis(100);

/// Maximum number of requests of one client at a time, also behind a proxy. A browser opens 6 connections; the rest is
/// for people who share an address. Polls count only until they have a session and their body has arrived.
pub const REQUESTS_PER_CLIENT: usize = 32;

/// Connections that may wait for the service. It takes them immediately, so a full queue means that the
/// service is stuck; further connections are closed.
pub const CONNECTIONS_WAITING: usize = 4_096;

/// How long the rest of a refused body is discarded before its connection is closed.
pub const DISCARD_TIME_MAX: Duration = Duration::from_secs(30);

/// How long such a body may pause.
pub const DISCARD_SILENCE_MAX: Duration = Duration::from_secs(1);

/// The pause after each discarded buffer. It keeps a connection below 64 MB a second.
pub const DISCARD_PAUSE: Duration = Duration::from_millis(1);

/// Size of a connection's read buffer, in bytes. It has to hold the longest head that a gateway accepts (32 KiB).
pub const READ_BUFFER_BYTES: usize = 64 * 1024;

/// How long a connection may be idle, and how long a client may take to send the head of a request, by default.
pub const IDLE_DEFAULT: Duration = Duration::from_secs(15);

/// The longest time that an operator can set for it.
pub const IDLE_MAX: Duration = Duration::from_secs(240);

/// How long a request may take, from its head to the response. A poll has [`WAIT_MAX`] more.
pub const REQUEST_TIME_MAX: Duration = Duration::from_secs(20);

/// The age from which a response is the last of its connection, so that clients spread over new processes.
pub const CONNECTION_TIME_MAX: Duration = Duration::from_secs(300);

/// How long a client may take to read what is waiting for it. It bounds the time that a slow reader holds a response.
pub const WRITE_TIME_MAX: Duration = Duration::from_secs(60);

/// That time begins again after this many bytes, so that a download needs only 4 KB a second.
pub const WRITE_PROGRESS_BYTES: usize = 256 * 1024;

/// How long a stopping service waits for requests in progress.
pub const STOP_TIME_MAX: Duration = Duration::from_secs(2);

/// Default time for which sessions outlast their tokens while the database is down: enough for a repair at night.
pub const OUTAGE_GRACE: Duration = Duration::from_secs(6 * 3600);

/// Maximum that an operator can set. Shards keep every logout for this much longer.
pub const OUTAGE_GRACE_MAX: Duration = Duration::from_secs(24 * 3600);

/// Passwords that may wait to be hashed. At about 30 ms each on one core, the last one waits for 8 seconds. With
/// one more, the request of the busiest client is answered BUSY.
pub const HASHES_WAITING_MAX: usize = 256;

/// How long a request waits for its hash before it is answered BUSY. Quiet clients overtake busy ones, so without this
/// limit a busy client might never be answered.
pub const HASH_WAIT_MAX: Duration = Duration::from_secs(10);

/// Log lines for each kind of event. With 35 kinds, an attacker can cause about 600 MB a day, at 200 bytes a line.
pub const LOG_LINES: Rate = Rate { every: Duration::from_secs(1), burst: 30 };

/// Default number of logins of an account. A new one ends the login that was refreshed the longest time ago.
pub const LOGINS_PER_ACCOUNT: u32 = 50;

/// Maximum that an operator can set, so that one operation can log out all devices and a new one.
pub const LOGINS_PER_ACCOUNT_MAX: u32 = 60;

/// Length of a secret for one-time codes. RFC 4226 §4 requires 16 bytes, and recommends 20.
pub const OTP_SECRET_BYTES: RangeInclusive<usize> = 20..=64;

/// Recovery codes of a second factor.
pub const RECOVERY_CODES: usize = 10;

/// Random bytes of each. From 112 bits on, a fast hash protects them (NIST SP 800-63B §5.1.2.2).
pub const RECOVERY_CODE_BYTES: usize = 14;

/// People who can use one invitation to the server.
pub const INVITED_PEOPLE_MAX: u32 = 10_000;

/// How long a link lasts that resets a password or makes the first admin. People pass it on by hand.
pub const RESET_LINK_LIFE: Duration = Duration::from_hours(24);

/// How long a mailed link to an unclaimed account works. Its reader has not asked for it, and may be away.
pub const CLAIM_LINK_LIFE: Duration = Duration::from_hours(7 * 24);

/// How long a notice waits for the mail server. A mail with a link waits as long as the link works.
pub const MAIL_NOTICE_LIFE: Duration = Duration::from_hours(5 * 24);

/// Requests for a reset that name one address, and separately the confirmations that it gets.
pub const MAILS_PER_ADDRESS: Rate = Rate { every: Duration::from_mins(20), burst: 3 };

/// The same requests from one network or account. An office shares one network on the day of its move.
pub const MAILS_PER_SENDER: Rate = Rate { every: Duration::from_secs(30), burst: 50 };

/// Pauses between the attempts for one mail.
pub const MAIL_PAUSES: Backoff = Backoff { min: Duration::from_secs(2), max: Duration::from_mins(5) };

/// How long a refused mail counts as a failure of the server: two of the longest pauses.
pub const MAIL_REFUSAL_SHOWN: Duration = Duration::from_mins(10);

/// How often a process checks a mail server that works.
pub const MAIL_CHECK_EVERY: Duration = Duration::from_mins(5);

/// Pauses between the checks of a mail server that fails.
pub const MAIL_CHECK_PAUSES: Backoff =
    Backoff { min: Duration::from_millis(500), max: Duration::from_secs(30) };

/// How long a message is unread before a summary reports it, by default. It is also the time between two checks of an account.
pub const SUMMARY_AFTER: Duration = Duration::from_mins(15);

/// The values that this setting may have.
pub const SUMMARY_AFTER_RANGE: RangeInclusive<Duration> = Duration::from_secs(1)..=Duration::from_hours(24);

/// After a summary, the next check waits this many times as long: an hour by default.
pub const SUMMARY_GAP: u32 = 4;

/// The pause after a check in which a shard or the database has failed.
pub const SUMMARY_RETRY: Duration = Duration::from_mins(1);

/// Chats in one summary. Those that have changed longest ago are left out.
pub const SUMMARY_CHATS_MAX: usize = 20;

/// The newest events of a direct chat, or mentions in a group, that a check reads.
pub const SUMMARY_EVENTS_MAX: usize = 100;

/// Messages of one chat whose text a summary has. It counts the others.
pub const SUMMARY_MESSAGES_SHOWN: usize = 5;

/// Pages of 200 chats that a check reads.
pub const SUMMARY_INBOX_PAGES: usize = 100;

/// How long the download of an export can begin.
pub const EXPORT_LINK_LIFE: Duration = Duration::from_mins(5);

/// Actions of one admin or moderator. At this rate, it takes a week to push an entry out of `audit.log`.
pub const STAFF_ACTIONS: Rate = Rate { every: Duration::from_secs(5), burst: 200 };

/// Downloads of one person's export. Each may read years of large channels.
pub const EXPORTS: Rate = Rate { every: Duration::from_mins(20), burst: 5 };

/// Chats and files in an export. Its directory stays in memory, at about 400 bytes for each: 80 MB.
pub const EXPORT_ENTRIES_MAX: usize = 200_000;

/// Messages in one report.
pub const REPORTED_MESSAGES_MAX: usize = 10;

/// Their texts together.
pub const REPORTED_TEXT_BYTES: usize = 16 * 1024;

/// A moderator who leaves the oldest report open is notified of further ones at most this often.
pub const REPORT_NOTICE_EVERY: Duration = Duration::from_hours(1);

/// The comment of a report.
pub const REPORT_COMMENT_CHARS: usize = 500;

/// How often a process looks for jobs, and the pause after a failure.
pub const JOB_POLL: Duration = Duration::from_secs(2);

/// Time limit for writing to a ledger. The request for an erasure waits for it.
pub const LEDGER_TURN: Duration = Duration::from_secs(3);

/// An entry that is older counts as a failure. By then, each process that reaches its ledger has had a [`JOB_POLL`] and a turn.
pub const LEDGER_DELAY_MAX: Duration = Duration::from_secs(6);

/// How long a job runs before others get a turn. A shard that does not answer fails within it.
pub const JOB_TURN: Duration = Duration::from_secs(15);

/// How often an erasure stores its place in a long channel.
pub const JOB_SAVE_EVERY: Duration = Duration::from_secs(1);

/// Channels that one job works on at a time.
pub const JOB_CHANNELS_IN_FLIGHT: usize = 8;

/// Erasures that one process works on at a time.
pub const ERASURES_IN_FLIGHT: usize = 4;

/// How long an erasure or an export waits for inbox updates after all shards have answered. They usually take some milliseconds.
pub const INBOX_SETTLES: Duration = Duration::from_secs(3);

/// How long a person may take at the OpenID provider.
pub const FLOW_LIFE: Duration = Duration::from_mins(10);

/// How long a login through the provider, or the `auth_time` of a token, takes the place of a password.
pub const FRESH_LOGIN: Duration = Duration::from_mins(10);

/// How far `auth_time` may be in the future: the tolerance for the other times of a token.
pub const AUTH_TIME_LEAD: Duration = Duration::from_secs(30);

/// How long such a login lasts by default. Someone whom the provider has dismissed stays in for this time.
pub const PROVIDER_LOGIN_LIFE: Duration = Duration::from_hours(7 * 24);

/// Time for one request to the provider. A login usually makes up to four within [`REQUEST_TIME_MAX`].
pub const PROVIDER_TIME_MAX: Duration = Duration::from_secs(4);

/// Logins in a row that the OpenID provider must fail before that is reported as an outage.
pub const PROVIDER_FAILURES_MIN: usize = 3;

/// How long the provider's endpoints are kept.
pub const PROVIDER_METADATA_LIFE: Duration = Duration::from_mins(1);

/// Tolerated difference between its clock and ours.
pub const PROVIDER_CLOCK_SKEW: Duration = Duration::from_secs(30);

/// Names that are tried for its new account. The last has eight random digits.
pub const NAME_ATTEMPTS: usize = 5;

/// Requests of the SCIM client to one process: 25 a second. The burst lets a company of 1,000 move in at once.
pub const SCIM_REQUESTS: Rate = Rate { every: Duration::from_millis(40), burst: 2_000 };

/// Groups in one list or handover of a leaver's belongings. The next request finds the others.
pub const HANDOVER_GROUPS_MAX: usize = 100;

/// Pages of 200 members in which another owner of a leaver's group is looked for.
pub const HANDOVER_MEMBER_PAGES_MAX: usize = 10;

/// Members of such a group who are suggested as its next owner.
pub const HANDOVER_CANDIDATES_MAX: usize = 5;

/// Links whose previews a process keeps. With a picture in base64, each takes up to 50 KB.
pub const LINK_PREVIEWS_KEPT: NonZeroUsize = NonZeroUsize::new(1_000).expect("not 0");

/// How long it keeps a preview.
pub const LINK_PREVIEW_LIFE: Duration = Duration::from_hours(6);

/// How long it remembers that a link has none.
pub const LINK_FAILURE_LIFE: Duration = Duration::from_mins(10);

/// Links that a process fetches at the same time. Their pictures take up to 128 MiB. Further readers get RATE_LIMITED.
pub const LINK_FETCHES_MAX: usize = 32;

/// The part of them that one person can cause.
pub const LINK_FETCHES_PER_PERSON: usize = 6;

/// Fetches that one person causes. The burst lets them scroll through a chat that is full of links.
pub const LINK_FETCHES: Rate = Rate { every: Duration::from_secs(3), burst: 60 };

/// Requests to one host, whoever causes them.
pub const LINK_SITE_REQUESTS: Rate = Rate::per_second(2, 150);

/// Redirects on the way to a page, or to its picture.
pub const LINK_REDIRECTS_MAX: usize = 4;

/// The beginning of a page that is read. Some pages have hundreds of kilobytes of scripts before their title.
pub const LINK_PAGE_BYTES_MAX: usize = 1 << 20;

/// Size of its picture. A page with a larger one gets a preview without it.
pub const LINK_PICTURE_BYTES_MAX: usize = 4 << 20;

/// Time for a page, with its redirects.
pub const LINK_PAGE_TIME_MAX: Duration = Duration::from_secs(6);

/// Time for the page and its picture together, with the conversion.
pub const LINK_TIME_MAX: Duration = Duration::from_secs(10);

const _: () = assert!(LINK_TIME_MAX.as_secs() < REQUEST_TIME_MAX.as_secs());
const _: () = assert!(OPERATION_TIME_MAX.as_secs() < REQUEST_TIME_MAX.as_secs());
const _: () = assert!(IDLE_MAX.as_secs() < CONNECTION_TIME_MAX.as_secs());

/// The length of a refusal's sentence. It may quote the request, which anyone can make long.
pub const DETAIL_BYTES_MAX: usize = 600;

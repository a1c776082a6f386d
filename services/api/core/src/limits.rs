//! Limits of accounts and logins, and how they were derived.

use core::ops::RangeInclusive;
use core::time::Duration;

/// Length of a name, in characters.
pub const NAME_CHARS: RangeInclusive<usize> = 3..=32;

/// Length of a display name, in characters.
pub const DISPLAY_NAME_CHARS: RangeInclusive<usize> = 1..=64;

/// Length of a password, in characters. The upper limit bounds the time for normalization; hashing takes the same time
/// for any length.
pub const PASSWORD_CHARS: RangeInclusive<usize> = 8..=256;

/// How long an access token is valid.
pub const ACCESS_TOKEN_TIME: Duration = Duration::from_secs(15 * 60);

/// How long a device is refused after a logout. By then its last access token has expired, even on a server whose clock
/// is half a minute late.
pub const LOGGED_OUT_TIME: Duration = Duration::from_secs(16 * 60);

const _: () = assert!(ACCESS_TOKEN_TIME.as_secs() + 30 < LOGGED_OUT_TIME.as_secs());

/// How long a login lasts without a refresh.
pub const LOGIN_IDLE_MAX: Duration = Duration::from_secs(30 * 24 * 3600);

/// Length of the id of a refresh, in bytes. The shortest one has 64 random bits in hexadecimal digits; one wrong guess
/// ends the login.
pub const REFRESH_ID_BYTES: RangeInclusive<usize> = 16..=64;

/// Gateways in one answer of discovery. With WebSocket and QUIC, they fill the 8 endpoints of a GOAWAY.
pub const GATEWAYS_LISTED: usize = 4;

/// Consecutive lists, from different nodes, that must lack a gateway before it counts as lost.
pub const LISTS_MISSED_MAX: u8 = 2;

/// Findings in a row after which a gateway counts as failing its probes. Lists come from the nodes in turn, so these are
/// the findings of both its probers.
pub const PROBERS_AGREEING: u8 = 2;

/// Leases that end within this time count as ending at once. Their last reports were up to one list apart.
pub const LOST_AT_ONCE: Duration = Duration::from_millis(1_200);

/// How long gateways stay listed, after the others, if most leases have ended at once. A node restarts within this time.
pub const LAST_GOOD_TIME: Duration = Duration::from_secs(60);

/// How long operators see a gateway after it was lost.
pub const LOST_SHOWN_TIME: Duration = Duration::from_secs(600);

/// In the choice, a gateway counts as at most this many times as large as the median one.
pub const WEIGHT_OVER_MEDIAN_MAX: u64 = 8;

/// Users that are counted between two lists, half a second apart. At about 25 bytes each, they take 1.6 MB.
pub const PROMISES_MAX: usize = 64 * 1024;

/// Bytes of gateways in a content security policy, enough for about 35. By default, nginx allows 4 KiB for all headers.
pub const CONNECT_SOURCES_BYTES_MAX: usize = 2_048;

/// Networks in the table of regions. Searching all of them takes about 10 µs.
pub const REGION_NETWORKS_MAX: usize = 4_096;

/// Addresses and sites whose load a [`crate::FairQueue`] remembers. At about 40 bytes each, they take 650 KB.
pub const LOADS_KEPT: usize = 16 * 1024;

/// Time after which the load of an address or a site counts half.
pub const LOAD_HALF_LIFE: Duration = Duration::from_secs(60);

/// Devices that the service keeps for its own sends: one for each request at the same time.
pub const SENDERS_KEPT: usize = 1_024;

/// Frames in one request of the poll transport. With three calls and a poll, a client stays within the 64 requests of a
/// session.
pub const POLL_FRAMES_MAX: usize = 16;

/// Channels that the polls of one token follow: the subscriptions of a session. Each takes about 250 bytes here.
pub const POLL_CHANNELS_MAX: usize = 1_024;

/// How long a session stays subscribed to a channel that no request names. It is above the longest wait.
pub const POLL_CHANNEL_LIFE: Duration = Duration::from_secs(60);

/// A session subscribes on its own only while fewer requests are in flight, which leaves half of them to clients.
pub const POLL_ASKS_MAX: usize = 32;

/// Events that a session keeps until a poll confirms them, in bytes. Others are announced, and fetched by the client.
pub const POLL_EVENT_BYTES_MAX: usize = 16 * 1024;

/// The memory of a kept event in addition to its frame, in bytes.
pub const POLL_EVENT_OVERHEAD: usize = 56;

/// How long an event is kept at most. A session does not learn of retention, nor of deletions after its user has left.
pub const POLL_EVENT_LIFE: Duration = Duration::from_secs(30);

/// Invisible clients that a session tells apart: as many as a device may have polls.
pub const POLL_HIDING_MAX: usize = 16;

/// Age of a watch list at which a poll with JSON has its rights checked again.
pub const POLL_RIGHTS_LIFE: Duration = Duration::from_secs(2);

/// Read marks of others that a session keeps: 20 full groups. At 24 bytes each, they take 48 KB.
pub const POLL_MARKS_MAX: usize = 2_000;

/// How long a session keeps a signal for the next poll. A later one would be outdated.
pub const POLL_SIGNAL_LIFE: Duration = Duration::from_secs(3);

/// Bytes of signals that it keeps: the offers and candidates of a full call.
pub const POLL_SIGNAL_BYTES_MAX: usize = 32 * 1024;

/// Answers that a call may have collected before further long ones are replaced by BUSY, in bytes.
pub const CALL_ANSWER_BYTES_MAX: usize = 256 * 1024;

/// Typing, marks and presence end no poll sooner than this, so gateways that disagree cause at most 3 polls a second.
pub const POLL_HINT_DELAY: Duration = Duration::from_millis(300);

/// How long a list of typing members is valid (SPEC W-TYP-5).
pub const POLL_TYPING_LIFE: Duration = Duration::from_secs(12);

/// Pause before a poll repeats a subscription, a watch list or a sync that has failed.
pub const POLL_RETRY: Duration = Duration::from_secs(1);

/// Pause between two syncs of one request, so that a busy inbox costs at most 10 reads a second.
pub const POLL_SYNC_PAUSE: Duration = Duration::from_millis(100);

/// Pause between two syncs for a user with large channels. Their heads reach the user's shard within 0.2 s.
pub const POLL_LARGE_PAUSE: Duration = Duration::from_secs(1);

/// Up to this many waiting requests, a fair queue serves the oldest of equals first. 16 hashes take half a second.
pub const SHORT_QUEUE_MAX: usize = 16;

/// Length of the message of an incoming webhook, in bytes. That is about five screens.
pub const POSTED_TEXT_BYTES_MAX: usize = 16 * 1024;

/// Size of a text in SCIM. With [`SCIM_EMAILS_MAX`], a stored user has at most 26 texts, or 13 KiB.
pub const SCIM_TEXT_BYTES_MAX: usize = 512;

/// Mail addresses of a user in SCIM.
pub const SCIM_EMAILS_MAX: usize = 10;

/// Users on a page of SCIM. Okta asks for 100.
pub const SCIM_PAGE_MAX: u64 = 200;

/// Fields of a form. Programs send one, or a few that are ignored.
pub const FORM_FIELDS_MAX: usize = 16;

/// Length of the address for meetings, in bytes.
pub const MEETING_URL_BYTES_MAX: usize = 200;

/// Length of a link that gets a preview, and of the address of its picture, in bytes.
pub const LINK_BYTES_MAX: usize = 2 * 1024;

/// The beginning of a page in which its charset is looked for. HTML §4.2.5.4 allows 1,024 bytes, but many pages need more.
pub const CHARSET_SCAN_BYTES: usize = 16 * 1024;

/// Length of the title in the preview of a link.
pub const TITLE_CHARS_MAX: usize = 200;

/// Length of its description.
pub const DESCRIPTION_CHARS_MAX: usize = 300;

/// Length of the name of its site.
pub const SITE_CHARS_MAX: usize = 80;

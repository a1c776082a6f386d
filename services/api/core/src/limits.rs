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

/// Up to this many waiting requests, a fair queue serves the oldest of equals first. 16 hashes take half a second.
pub const SHORT_QUEUE_MAX: usize = 16;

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

/// Addresses and sites whose load a [`crate::FairQueue`] remembers. At about 40 bytes each, they take 650 KB.
pub const LOADS_KEPT: usize = 16 * 1024;

/// Time after which the load of an address or a site counts half.
pub const LOAD_HALF_LIFE: Duration = Duration::from_secs(60);

/// Devices that the service keeps for its own sends: one for each request at the same time.
pub const SENDERS_KEPT: usize = 1_024;

/// Up to this many waiting requests, a fair queue serves the oldest of equals first. 16 hashes take half a second.
pub const SHORT_QUEUE_MAX: usize = 16;

//! Limits of push notifications and how they were derived.

use core::time::Duration;

/// Devices to which a notification is being sent, of all users. At about 1 KB each, this is 32 MB. Above it, deliveries
/// that fail again and again are postponed.
pub const DELIVERIES_MAX: usize = 32_768;

/// A delivery may be postponed if its next attempt is this far away: by then it has failed for about a minute, or its
/// push service has asked for a long pause.
pub const LONG_PAUSE: Duration = Duration::from_secs(60);

/// Requests in flight. Each has a connection and a task of about 50 KB.
pub const REQUESTS_MAX: usize = 256;

/// Requests in flight to one host, so that a slow host does not take all places. With answers after 50 ms, this is 640
/// notifications per second.
pub const REQUESTS_PER_HOST: usize = 32;

/// Requests in flight to the devices of one user. It takes 64 users, all with push services that never answer, to hold
/// all [`REQUESTS_MAX`].
pub const REQUESTS_PER_USER: usize = 4;

/// Pause after the first failed attempt. It doubles with each attempt.
pub const RETRY_MIN: Duration = Duration::from_secs(1);

/// Longest pause between two attempts, unless a push service asks for more.
pub const RETRY_MAX: Duration = Duration::from_secs(900);

/// Apple allows a payload to be repeated this long after an error of its servers.
pub const APNS_PAUSE: Duration = Duration::from_secs(15 * 60);

/// Google allows no earlier repetition of a request that has failed.
pub const FCM_PAUSE: Duration = Duration::from_secs(10);

/// Google asks for this pause if a quota is used up and the answer names no time.
pub const FCM_QUOTA_PAUSE: Duration = Duration::from_secs(60);

/// Notifications of an unread channel that an app gets before the further ones count as follow-ups. With a removal each,
/// 33 channels fit into the 100 messages that FCM stores for a phone.
pub const FIRST_NOTIFICATIONS: u8 = 2;

/// Pairs of a device and an unread channel whose notifications are counted. At about 100 bytes each, this is 26 MB.
pub const UNREAD_MAX: usize = 262_144;

/// A notification is given up after this time. A push service keeps it as long for a device that is switched off.
pub const TIME_TO_LIVE: Duration = Duration::from_secs(24 * 3_600);

/// Lifetime of the token that identifies this server to a push service. RFC 8292 §2 allows 24 hours.
pub const VAPID_TIME: Duration = Duration::from_secs(12 * 3_600);

/// How long such a token is used. Apple asks for at most one an hour, and the rest of its life allows for wrong clocks.
pub const VAPID_USE: Duration = Duration::from_secs(6 * 3_600);

/// Push services whose tokens are kept, at about 500 bytes each. Further ones get a new token with each request.
pub const VAPID_TOKENS_MAX: usize = 1_024;

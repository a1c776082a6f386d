//! Limits and delays of transfers.

use std::time::Duration;

use throng_client_core::Backoff;

/// Bytes that an upload reads at a time. With the queue and hyper's buffer of 400 KB, it holds less than 1 MB. At the
/// server's lowest rate of 4 KB a second, a chunk takes 16 s.
pub(super) const CHUNK_BYTES: u64 = 64 * 1024;

/// Size of an answer in JSON. The 20 URLs of a message take 60 KB if each has a session token of S3.
pub(super) const ANSWER_BYTES_MAX: usize = 256 * 1024;

/// A request ends after this long without progress.
pub(super) const STALL_MAX: Duration = Duration::from_secs(60);

/// How long the server may take to sync or to join the bytes of an upload: 2,000 MB at 7 MB a second.
pub(super) const STORING_MAX: Duration = Duration::from_secs(300);

/// Number of failures in a row without progress that end a transfer.
pub(super) const FAILURES_MAX: u32 = 10;

/// The nine pauses between them add up to 46 s on average, and to at most 92 s.
pub(super) const PAUSES: Backoff = Backoff { min: Duration::from_millis(500), max: Duration::from_secs(20) };

/// The sizes of pieces that an upload tries if a proxy limits bodies, in bytes. 1 MiB is the default limit of nginx.
pub(super) const PIECE_BYTES: [u64; 4] = [8 << 20, 1 << 20, 256 << 10, 64 << 10];

/// Pieces of one upload. The server takes 1,000, and the rest is left for those that are cut.
pub(super) const PIECES_MAX: u64 = 900;

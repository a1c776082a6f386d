//! Limits of uploads and downloads.

use core::time::Duration;

/// Size of a picture whose position can be removed, in bytes. The child process holds it three times. A JPEG with the 200
/// million pixels of some phones has up to 60 MB.
pub const PHOTO_BYTES_MAX: u64 = 64 << 20;

/// How long a photo may wait for its turn, and then take.
pub const PHOTO_TIME_MAX: Duration = Duration::from_secs(60);

/// The first attempt at a photo: a little more than one from a phone takes.
pub const PHOTO_QUICK_TIME: Duration = Duration::from_millis(500);

/// A photo that takes this much longer is logged with its user.
pub const PHOTO_LOGGED_TIME: Duration = Duration::from_secs(2);

/// Size of a thumbnail, in bytes: 840 × 560 pixels of noise with transparency take 1.9 MB.
pub const THUMBNAIL_BYTES_MAX: u32 = 2 << 20;

/// Size of the picture in the preview of a link, in bytes. The child process makes none that is larger.
pub const SMALL_PICTURE_BYTES_MAX: usize = 32 * 1024;

/// Size of a ThumbHash, in bytes. It has at most 25.
pub const PLACEHOLDER_BYTES_MAX: u32 = 32;

/// Bytes that are read or allocated at a time.
pub const CHUNK_BYTES: usize = 256 * 1024;

/// Bytes that are written to a folder and synced at a time. An upload holds twice as many.
pub const SYNC_BYTES: usize = 512 * 1024;

/// Bytes of a deleted file that a folder frees at a time.
pub const FREED_BYTES: u64 = 1 << 20;

/// Bytes that are sent to S3 at a time, and that an upload holds: the smallest part that S3 accepts.
pub const S3_PART_BYTES: usize = 5 << 20;

/// Parts of one object in S3.
const S3_PARTS_MAX: u64 = 10_000;

/// Returns the size of the parts for an object of this size. It grows from 52 GB on, and is the same for all parts of an
/// object, because R2 demands that.
pub fn s3_part_bytes(size: u64) -> usize {
    (size.div_ceil(S3_PARTS_MAX) as usize).max(S3_PART_BYTES)
}

/// Size of the largest blob in S3, in bytes: what S3 copies in one request.
pub const S3_BLOB_BYTES_MAX: u64 = 5_000_000_000;

/// A request to S3 fails after this long without an answer. Sending a part, or a copy within S3, must take less.
pub const S3_SILENCE_MAX: Duration = Duration::from_secs(60);

/// It also fails if it takes this long as a whole. A download then goes on with another request.
pub const S3_REQUEST_TIME_MAX: Duration = Duration::from_secs(3_600);

/// Difference between the clocks of a process and of S3 above which the store counts as failing.
pub const S3_SKEW_MAX: Duration = Duration::from_secs(60);

/// How often a request to S3 is repeated. Clients repeat theirs too.
pub const S3_RETRIES: usize = 3;

/// Pause after a write that has met another one to the same name. R2 allows one a second.
pub const S3_CONFLICT_PAUSE: Duration = Duration::from_secs(1);

/// Time after which a request to S3 is no longer repeated.
pub const S3_RETRY_TIME_MAX: Duration = Duration::from_secs(10);

/// Entries of a ledger that are read at the same time. With 20 ms for each, 100,000 take a minute.
pub const LEDGER_READ_AHEAD: usize = 32;

/// Objects that are looked up ahead of the one that is being packed for a backup.
pub const PACK_READ_AHEAD: usize = 12;

/// Bytes from which the type of a file is recognised.
pub const SNIFFED_BYTES: u64 = 8 * 1024;

/// Returns how many requests an upload of this size may take. Each takes a block of the disk, and lists the earlier ones.
pub fn parts_max(size: u64) -> usize {
    (12 + size / (16 * 1024)).min(1_000) as usize
}

/// Bytes that every upload is charged on top of its size, for its folders, its parts and the thumbnail of a small photo.
pub const OVERHEAD_BYTES: u64 = 64_000;

/// Space that uploads leave free on the disk, in bytes. A node refuses messages only below 256 MiB, so files cannot crowd
/// out text.
pub const RESERVE_BYTES: u64 = 1 << 30;

/// Length of the name of a file, in bytes. Five such names fit into one message.
pub const NAME_BYTES_MAX: usize = 128;

/// How often a process reads who owns the store, and the time limit for that.
pub const OWNER_CHECK_EVERY: Duration = Duration::from_secs(5);

/// Time limit for the probe that follows a failed request. It sends [`S3_PART_BYTES`], so it needs 3 Mbit/s.
pub const UPLOAD_PROBE_TIME_MAX: Duration = Duration::from_secs(15);

/// How long uploads rely on the answer. Deletions always ask again.
pub const OWNER_CHECK_LIFE: Duration = Duration::from_secs(15);

/// The shortest time between two looks of a process at the heartbeat. They follow a check of the owner, so they come every 15 s,
/// and another process takes over from one that has stopped within 30 s.
pub const HEARTBEAT_EVERY: Duration = Duration::from_secs(12);

/// How long the owner counts as running after a heartbeat.
pub const HEARTBEAT_LIFE: Duration = Duration::from_secs(60);

/// Checks in a row that may fail before the store counts as down.
pub const OWNER_CHECK_FAILURES_MAX: u64 = 2;

/// Size up to which an upload in one request is stored from memory, in bytes. One in parts holds as much.
pub const WHOLE_BYTES_MAX: u64 = 2 * SYNC_BYTES as u64;

/// The store counts as failing if this many blobs that clients have asked for in a row are missing.
pub const EXPECTED_BLOBS: usize = 3;

/// The time within which they must have asked for them.
pub const EXPECTED_LIFE: Duration = Duration::from_secs(300);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_object_of_any_size_fits_into_the_parts_that_s3_allows() {
        let last_with_smallest = 10_000 * (5 << 20);
        for size in [0, last_with_smallest, last_with_smallest + 1, 100_000_000_000, 5 << 40] {
            let part = s3_part_bytes(size) as u64;
            assert!((5 << 20..=5 << 30).contains(&part) && size.div_ceil(part) <= 10_000, "{size}: {part}");
        }
        assert_eq!(s3_part_bytes(last_with_smallest), S3_PART_BYTES);
    }
}

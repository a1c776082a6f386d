//! Limits of uploads and downloads.

use core::time::Duration;

/// Size of a photo, in bytes. A larger picture is stored as a plain file.
pub const PHOTO_BYTES_MAX: u64 = 32 << 20;

/// How long a photo may wait for its turn, and then take.
pub const PHOTO_TIME_MAX: Duration = Duration::from_secs(60);

/// Size of a thumbnail, in bytes: 840 × 560 pixels of noise with transparency take 1.9 MB.
pub const THUMBNAIL_BYTES_MAX: u32 = 2 << 20;

/// Size of a ThumbHash, in bytes. It has at most 25.
pub const PLACEHOLDER_BYTES_MAX: u32 = 32;

/// Bytes that are read or written at a time. An upload holds three times as many.
pub const CHUNK_BYTES: usize = 256 * 1024;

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

/// A running upload checks the free space after this many bytes. The most uploads of a process write 512 MiB meanwhile.
pub const SPACE_CHECK_BYTES: u64 = 4 << 20;

/// Length of the name of a file, in bytes. Five such names fit into one message.
pub const NAME_BYTES_MAX: usize = 128;

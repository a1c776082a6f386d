//! Limits of one photo.

/// Pixels of a photo that gets a thumbnail. Phones take up to 50 million by default.
pub(crate) const PIXELS_MAX: u64 = 64_000_000;

/// Memory of a decoder, in bytes: the most pixels at 4 bytes each, and half as much again.
pub(crate) const DECODER_BYTES: u64 = 6 * PIXELS_MAX;

/// Address space of the process, in bytes. The allocator reserves half of it at the start.
pub(crate) const ADDRESS_SPACE_BYTES: u64 = 2 << 30;

/// Processor time of the process.
pub(crate) const CPU_SECONDS: u64 = 30;

/// The process has half the weight of other threads (sched(7)). Messages come first, but a user waits for the photo too.
pub(crate) const NICENESS: i32 = 3;

/// Width and height of a thumbnail, in pixels: twice the size at which the chat app shows it.
pub(crate) const THUMBNAIL_MAX: (u32, u32) = (840, 560);

/// Width and height of the picture in the preview of a link, in pixels.
pub(crate) const SMALL_MAX: (u32, u32) = (400, 300);

/// A thumbnail above this many bytes is no larger than its photo. Otherwise, 640 bytes of WebP could take 1.9 MB.
pub(crate) const THUMBNAIL_FREE_BYTES: usize = 32 * 1024;

/// Width and height of the picture from which a ThumbHash is made. Its encoder panics above 100.
pub(crate) const PLACEHOLDER_SOURCE_MAX: u32 = 64;

/// A larger colour profile is not copied to the thumbnail, in bytes. Those of phones have about 500.
pub(crate) const PROFILE_BYTES_MAX: usize = 16 * 1024;

/// Pages of a TIFF file. Their chain may be a circle.
pub(crate) const TIFF_PAGES_MAX: usize = 10_000;

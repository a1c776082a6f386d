//! The version of the stored data.

/// The version of the data directory's layout.
pub const FORMAT_VERSION: u32 = 26;

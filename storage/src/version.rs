//! The data format, which is the version of a data directory's layout (decision 0146).

/// The data format that this program writes. Raising it needs a conversion in `convert.rs`.
pub const FORMAT_VERSION: u32 = 26 + cfg!(feature = "next-format") as u32;

/// The oldest data format that this program converts: that of Throng 0.1.
pub const FORMAT_VERSION_MIN: u32 = 26;

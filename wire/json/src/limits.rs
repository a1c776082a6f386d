//! Limits on what is read. The caller limits the length of the text.

/// Maximum nesting of objects and lists. The reactions and files of a PAGE are on level 5.
pub(crate) const DEPTH_MAX: usize = 8;

/// Maximum number of values in a message. The longest frame of a client, ONLINE, has 1,004. A value takes at most 700
/// bytes while it is read, so a message takes at most 3 MB in addition to its strings.
pub(crate) const VALUES_MAX: usize = 4_096;

/// The largest number that every JSON library reads exactly. Larger ones are strings.
pub(crate) const EXACT_MAX: u64 = (1 << 53) - 1;

//! Which build this program is (docs/decisions/0061).

/// Whether this is the quick build of `./x run` and `./x test`, which is only partly optimised.
pub const IS_QUICK: bool = cfg!(debug_assertions);

/// A quick build appends this to the name of the server in WELCOME, so that a load generator can warn about it.
pub const QUICK_SUFFIX: &str = " (quick build)";

/// The warning that a quick build gives to people who might measure it.
pub const QUICK_NOTICE: &str =
    "quick: only partly optimised; for real use and measurements, build with --release";

//! Which build this program is (docs/decisions/0061).

use std::sync::OnceLock;

/// Whether this is the quick build of `./x run` and `./x test`, which is only partly optimised.
pub const IS_QUICK: bool = cfg!(debug_assertions);

/// A quick build appends this to the name of the server in WELCOME, so that a load generator can warn about it.
pub const QUICK_SUFFIX: &str = " (quick build)";

/// The warning that a quick build gives to people who might measure it.
pub const QUICK_NOTICE: &str =
    "quick: only partly optimised; for real use and measurements, build with --release";

static COMMIT: OnceLock<&str> = OnceLock::new();

/// Records the commit of this program. Only `main` knows it, so that a new commit compiles no library again.
pub fn set_commit(commit: &'static str) {
    COMMIT.get_or_init(|| commit);
}

/// Returns the abbreviated id of the commit of this program, followed by `-dirty` if its files had changes. It is `unknown`
/// if the program was not built in a git clone.
pub fn commit() -> &'static str {
    COMMIT.get().unwrap_or(&"unknown")
}

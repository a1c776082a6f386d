//! The mark of a restore that the operator has not confirmed. Retention deletes nothing while any node has it.

use std::path::Path;

/// The file in the data directory.
pub(crate) const UNCONFIRMED: &str = "RESTORE_UNCONFIRMED";

/// A file that cannot be checked counts as present.
pub(crate) fn is_unconfirmed(data_dir: &Path) -> bool {
    data_dir.join(UNCONFIRMED).try_exists().unwrap_or(true)
}

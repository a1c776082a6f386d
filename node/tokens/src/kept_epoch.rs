//! `keys/token.kept-epoch`: the history epoch before a restore with `--keep-logins`. The tokens of its accounts stay valid.

use std::fs;
use std::path::Path;

use throng_wire::Epoch;

use super::files::replace_private;
use crate::Error;

/// Name of the file in the keys directory.
pub(crate) const FILE: &str = "token.kept-epoch";

/// Keeps the tokens of an epoch.
///
/// # Errors
/// The file cannot be written.
pub fn write(keys: &Path, epoch: Epoch) -> Result<(), Error> {
    replace_private(&keys.join(FILE), format!("{}\n", epoch.0).as_bytes())
}

/// A process without the file only makes clients refresh their tokens early, so a failure is no error.
pub(crate) fn read(keys: &Path) -> Option<Epoch> {
    fs::read_to_string(keys.join(FILE)).ok()?.trim().parse().ok().map(Epoch)
}

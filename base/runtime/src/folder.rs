//! Directories for messages and keys.

use std::fs::DirBuilder;
use std::io;
use std::os::unix::fs::DirBuilderExt;
use std::path::Path;

/// Creates a directory that only its owner can read, and any missing parent directories with the same mode. Existing
/// directories are not changed.
///
/// # Errors
/// The same as for [`std::fs::create_dir_all`].
pub fn create_private_dir(path: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(path)
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn only_the_owner_can_read_the_contents() {
        let place = std::env::temp_dir().join(format!("throng-private-{}", std::process::id()));
        create_private_dir(&place.join("data")).expect("created");
        create_private_dir(&place.join("data")).expect("it may exist");
        let mode = fs::metadata(place.join("data")).expect("there").permissions().mode();
        fs::remove_dir_all(&place).expect("removed");
        assert_eq!(mode & 0o777, 0o700);
    }
}

//! Files that only their owner can read.

use std::fs::{self, OpenOptions};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, fchown};
use std::path::{Path, PathBuf};

use rustix::fs::{CWD, RenameFlags};
use rustix::io::Errno;

use crate::Error;

/// Creates a file that only the owner can read. If another process has created it in the meantime, keeps that file.
pub fn write_private(path: &Path, content: &[u8]) -> Result<(), Error> {
    let failed = |e: io::Error| Error::file("write", path, e);
    let temporary = write_draft(path, content).map_err(failed)?;
    match name_unless_taken(&temporary, path, |from, to| fs::hard_link(from, to)) {
        Err(error) if error.kind() != ErrorKind::AlreadyExists => Err(failed(error)),
        _ => Ok(()),
    }
}

/// Creates or atomically replaces a file that only the owner can read.
pub fn replace_private(path: &Path, content: &[u8]) -> Result<(), Error> {
    let renamed = write_draft(path, content).and_then(|draft| fs::rename(draft, path));
    renamed.map_err(|error| Error::file("write", path, error))
}

fn write_draft(path: &Path, content: &[u8]) -> io::Result<PathBuf> {
    let draft = path.with_extension(format!("tmp{}", std::process::id()));
    let _ = fs::remove_file(&draft); // a crash may have left it
    let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&draft)?;
    // After `sudo throng …`, the node that owns the directory must still be able to read its keys.
    if rustix::process::geteuid().is_root()
        && let Ok(owner) = path.metadata().or_else(|_| path.with_file_name(".").metadata())
    {
        let _ = fchown(&file, Some(owner.uid()), Some(owner.gid())); // not all file systems have owners
    }
    file.write_all(content)?;
    file.sync_all().map(|()| draft)
}

/// Moves a file to its final name unless that name is taken. `link` creates a hard link. Some file systems (FAT, many
/// network shares) do not support hard links; there we use a rename that fails if the target exists.
fn name_unless_taken(
    temporary: &Path,
    path: &Path,
    link: impl Fn(&Path, &Path) -> io::Result<()>,
) -> io::Result<()> {
    let named = match link(temporary, path) {
        Err(error) if error.kind() != ErrorKind::AlreadyExists => {
            rustix::fs::renameat_with(CWD, temporary, CWD, path, RenameFlags::NOREPLACE).map_err(|error| {
                match error {
                    Errno::INVAL => {
                        io::Error::other("the file system has neither hard links nor exclusive renames")
                    }
                    _ => error.into(),
                }
            })
        }
        linked => linked,
    };
    match fs::remove_file(temporary) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(error),
        _ => named,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_belongs_to_the_owner_of_its_directory() {
        let dir = tempfile::tempdir().expect("a directory");
        let _ = std::os::unix::fs::chown(&dir, Some(4_400), None); // only root may
        let key = dir.path().join("key");
        write_private(&key, b"secret").expect("written");
        let owner = |path: &Path| path.metadata().expect("there").uid();
        assert_eq!(owner(&key), owner(dir.path()));
    }

    #[test]
    fn a_key_is_written_once_even_if_hard_links_are_refused() {
        let dir = tempfile::tempdir().expect("a directory");
        let temporary = dir.path().join("key.tmp");
        let path = dir.path().join("key");
        let refuse = |_: &Path, _: &Path| Err(ErrorKind::PermissionDenied.into());
        fs::write(&temporary, "first").expect("written");
        name_unless_taken(&temporary, &path, refuse).expect("it has the name");
        fs::write(&temporary, "second").expect("written");
        let taken = name_unless_taken(&temporary, &path, refuse).expect_err("another process was first");
        assert_eq!(taken.kind(), ErrorKind::AlreadyExists);
        assert_eq!(fs::read_to_string(&path).expect("there"), "first");
        assert_eq!(fs::read_dir(dir.path()).expect("a directory").count(), 1, "nothing is left behind");
    }
}

//! Additions to the local store of `object_store`: paced writes, a reserve of space, the removal of directories, and file
//! systems without hard links, such as SMB shares.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustix::fs::{CWD, RenameFlags};
use rustix::io::Errno;
use tokio::sync::Mutex;
use tokio::task::{JoinHandle, spawn_blocking};

use crate::Error;
use crate::blocks::Blocks;
use crate::limits::{FREED_BYTES, RESERVE_BYTES, SYNC_BYTES};

#[derive(Debug)]
pub(crate) struct Folder {
    pub(crate) path: PathBuf,
    /// Held while a block is written or freed. A sync of the Raft log on the same disk then waits for at most one block.
    disk: Arc<Mutex<()>>,
}

impl Folder {
    pub(crate) fn new(path: &Path) -> io::Result<Self> {
        Ok(Self { path: path.canonicalize().or_else(|_| std::path::absolute(path))?, disk: Arc::default() })
    }

    /// Checks that this many more bytes leave the reserve free.
    pub(crate) async fn check_space(&self, bytes: u64) -> Result<(), Error> {
        let path = self.path.clone();
        done(spawn_blocking(move || {
            fs::create_dir_all(&path)?;
            has_space(&File::open(&path)?, bytes)
        }))
        .await
    }

    /// Writes and syncs a draft, and then gives it its name.
    pub(crate) async fn write(
        &self,
        to: PathBuf,
        draft: PathBuf,
        blocks: &mut Blocks<'_>,
    ) -> Result<(), Error> {
        let filled = self.fill(draft.clone(), blocks).await;
        done(spawn_blocking(move || {
            let named = filled.and_then(|()| Ok(fs::rename(&draft, &to)?));
            named.inspect_err(|_| drop(fs::remove_file(&draft)))?; // otherwise it goes with its folder
            // The directory of the file may be new, too.
            to.ancestors().skip(1).take(2).try_for_each(sync)
        }))
        .await
    }

    async fn fill(&self, draft: PathBuf, blocks: &mut Blocks<'_>) -> Result<(), Error> {
        let mut writing = spawn_blocking(move || {
            draft.parent().map_or(Ok(()), fs::create_dir_all)?;
            Ok(File::create_new(draft)?)
        });
        loop {
            // The next block arrives while the last one is written.
            let block = blocks.next(SYNC_BYTES).await;
            let mut file = done(writing).await?;
            let block = block?;
            if block.content_length() == 0 {
                return Ok(());
            }
            let turn = Arc::clone(&self.disk).lock_owned().await;
            writing = spawn_blocking(move || {
                has_space(&file, 0)?;
                block.iter().try_for_each(|chunk| file.write_all(chunk))?;
                file.sync_data()?;
                drop(turn);
                Ok(file)
            });
        }
    }

    /// Gives a synced draft its name, and returns false if that is taken.
    pub(crate) async fn rename_unless_taken(draft: PathBuf, to: PathBuf) -> Result<bool, Error> {
        done(spawn_blocking(move || {
            let renamed = rustix::fs::renameat_with(CWD, &draft, CWD, &to, RenameFlags::NOREPLACE);
            match renamed.inspect_err(|_| drop(fs::remove_file(&draft))) {
                Ok(()) => to.parent().map_or(Ok(()), sync).map(|()| true),
                Err(Errno::EXIST) => Ok(false),
                Err(Errno::INVAL) => {
                    let reason = "its file system has neither hard links nor exclusive renames; use another one, or S3";
                    Err(Error::Store(format!("cannot create {}: {reason}", to.display()).into()))
                }
                Err(error) => Err(io::Error::from(error).into()),
            }
        }))
        .await
    }

    /// Removes a directory with all that it has. A list of objects would miss the temporary files of a killed process.
    pub(crate) async fn remove(&self, directory: PathBuf) -> Result<(), Error> {
        let disk = Arc::clone(&self.disk);
        done(spawn_blocking(move || {
            let _ = free_slowly(&directory, &disk); // what it leaves goes at once
            match fs::remove_dir_all(&directory) {
                Ok(()) => directory.parent().map_or(Ok(()), sync),
                Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
                Err(error) => Err(error.into()),
            }
        }))
        .await
    }
}

/// Whether the file system has no hard links, or the file has as many as it can have (link(2)).
pub(crate) fn is_link_refused(error: &(dyn std::error::Error + 'static)) -> bool {
    let mut causes = std::iter::successors(Some(error), |&error| error.source());
    let number = causes.find_map(|cause| Errno::from_io_error(cause.downcast_ref()?));
    matches!(number, Some(Errno::OPNOTSUPP | Errno::PERM | Errno::NOSYS | Errno::XDEV | Errno::MLINK))
}

/// Removes large files, and frees their space in steps. A disk that discards it all at once holds up the syncs of the Raft log.
fn free_slowly(directory: &Path, disk: &Mutex<()>) -> io::Result<()> {
    for entry in fs::read_dir(directory)? {
        let (path, found) = entry.and_then(|entry| Ok((entry.path(), entry.metadata()?)))?;
        if found.is_dir() {
            free_slowly(&path, disk)?;
        } else if found.is_file() && found.len() > FREED_BYTES {
            let file = File::options().write(true).open(&path)?;
            fs::remove_file(&path)?;
            // A forwarded copy shares the bytes. A file without a name can get no new one.
            let mut size = if file.metadata()?.nlink() == 0 { found.len() } else { 0 };
            while size > FREED_BYTES {
                size -= FREED_BYTES;
                let _turn = disk.blocking_lock();
                file.set_len(size).and_then(|()| file.sync_data())?;
            }
        }
    }
    Ok(())
}

fn has_space(on_disk: &File, bytes: u64) -> Result<(), Error> {
    let disk = rustix::fs::fstatvfs(on_disk).map_err(io::Error::from)?;
    let free = disk.f_bavail.saturating_mul(disk.f_frsize);
    if free >= RESERVE_BYTES.saturating_add(bytes) { Ok(()) } else { Err(Error::Full) }
}

fn sync(directory: &Path) -> Result<(), Error> {
    Ok(File::open(directory)?.sync_all()?)
}

async fn done<T>(work: JoinHandle<Result<T, Error>>) -> Result<T, Error> {
    work.await.map_err(io::Error::other)?
}

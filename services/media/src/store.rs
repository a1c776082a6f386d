//! Objects in a folder.

use std::io::ErrorKind;
use std::ops::Range;
use std::path::PathBuf;
use std::pin::pin;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::{Stream, TryStreamExt, stream};
use object_store::local::LocalFileSystem;
use object_store::path::Path;
use object_store::{ObjectStoreExt, WriteMultipart};
use throng_wire::frame::Blob;

use crate::limits::{CHUNK_BYTES, RESERVE_BYTES, SNIFFED_BYTES, SPACE_CHECK_BYTES};
use crate::{Error, Media};

/// The forms in which a blob can be downloaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Variant {
    Original,
    Thumbnail,
    /// The thumbnail of the photo of a person or a group. Everyone who knows its id may see it.
    Portrait,
}

impl Variant {
    /// Returns its path in the folder of a file or a draft.
    pub(crate) fn within(self, folder: &Path) -> Path {
        folder.clone().join(match self {
            Self::Original => "original",
            Self::Thumbnail => "thumbnail",
            Self::Portrait => "portrait",
        })
    }
}

#[derive(Debug)]
pub(crate) struct Store {
    pub(crate) objects: Arc<LocalFileSystem>,
    folder: PathBuf,
    root: Path,
}

/// An object that exists.
#[derive(Clone, Debug)]
pub struct Object {
    objects: Arc<LocalFileSystem>,
    pub(crate) path: Path,
    /// In bytes.
    pub size: u64,
}

impl Media {
    /// Finds a blob for a download.
    ///
    /// # Errors
    /// [`Error::NotFound`], or a failure of the store.
    pub async fn open(&self, blob: Blob, variant: Variant) -> Result<Object, Error> {
        self.store.open(variant.within(&self.store.file(blob))).await
    }

    /// Deletes all objects of a blob, if it has any.
    ///
    /// # Errors
    /// A failure of the store.
    pub async fn delete(&self, blob: Blob) -> Result<(), Error> {
        self.store.delete_all(&self.store.prefix(blob)).await
    }
}

impl Store {
    pub(crate) fn new(folder: &std::path::Path) -> Result<Self, Error> {
        let folder = folder.canonicalize().or_else(|_| std::path::absolute(folder))?;
        let root = Path::from_absolute_path(&folder).map_err(object_store::Error::from)?;
        Ok(Self { objects: Arc::new(LocalFileSystem::new().with_fsync(true)), folder, root })
    }

    pub(crate) fn prefix(&self, Blob { tenant, channel, id }: Blob) -> Path {
        self.root.clone().join(tenant.0.to_string()).join(channel.to_string()).join(id.to_string())
    }

    pub(crate) fn file(&self, blob: Blob) -> Path {
        self.prefix(blob).join("file")
    }

    pub(crate) fn object(&self, path: Path, size: u64) -> Object {
        Object { objects: Arc::clone(&self.objects), path, size }
    }

    pub(crate) async fn open(&self, path: Path) -> Result<Object, Error> {
        let size = self.objects.head(&path).await?.size;
        Ok(self.object(path, size))
    }

    /// Writes and syncs an object. After an error, nothing of it is left.
    pub(crate) async fn write(
        &self,
        path: Path,
        chunks: impl Stream<Item = Result<Bytes, Error>>,
    ) -> Result<Object, Error> {
        let mut writer =
            WriteMultipart::new_with_chunk_size(self.objects.put_multipart(&path).await?, CHUNK_BYTES);
        let (mut chunks, mut size, mut next_check) = (pin!(chunks), 0, 0);
        while let Some(chunk) = chunks.try_next().await? {
            if size >= next_check {
                self.check_space(0).await?;
                next_check = size + SPACE_CHECK_BYTES;
            }
            size += chunk.len() as u64;
            writer.wait_for_capacity(2).await?;
            writer.write(&chunk);
        }
        writer.finish().await?;
        Ok(self.object(path, size))
    }

    /// Checks that this many more bytes leave the reserve free.
    pub(crate) async fn check_space(&self, bytes: u64) -> Result<(), Error> {
        let folder = self.folder.clone();
        let disk = blocking(move || {
            std::fs::create_dir_all(&folder)?;
            Ok(rustix::fs::statvfs(&folder)?)
        });
        let disk = disk.await?;
        let free = disk.f_bavail.saturating_mul(disk.f_frsize);
        if free >= RESERVE_BYTES.saturating_add(bytes) { Ok(()) } else { Err(Error::Full) }
    }

    /// Renames a folder in one step, and syncs that. It fails if the new name has any objects.
    pub(crate) async fn commit(&self, from: &Path, to: &Path) -> Result<(), Error> {
        let (from, to) = (self.objects.path_to_filesystem(from)?, self.objects.path_to_filesystem(to)?);
        blocking(move || std::fs::rename(from, &to).and_then(|()| sync_parent(&to))).await
    }

    /// Removes the folder of a prefix. A list of objects would miss the temporary files of a process that was killed.
    pub(crate) async fn delete_all(&self, prefix: &Path) -> Result<(), Error> {
        let folder = self.objects.path_to_filesystem(prefix)?;
        blocking(move || match std::fs::remove_dir_all(&folder) {
            Ok(()) => sync_parent(&folder),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
            Err(error) => Err(error),
        })
        .await
    }
}

fn sync_parent(path: &std::path::Path) -> std::io::Result<()> {
    path.parent().map_or(Ok(()), |parent| std::fs::File::open(parent)?.sync_all())
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> std::io::Result<T> + Send + 'static,
) -> Result<T, Error> {
    Ok(tokio::task::spawn_blocking(work).await.map_err(std::io::Error::other)??)
}

impl Object {
    /// Reads a range within the object, chunk by chunk.
    pub fn read(self, range: Range<u64>) -> impl Stream<Item = Result<Bytes, Error>> + Send {
        stream::try_unfold((self, range), |(object, Range { start, end })| async move {
            if start >= end {
                return Ok(None);
            }
            let next = end.min(start + CHUNK_BYTES as u64);
            let chunk = object.objects.get_range(&object.path, start..next).await?;
            Ok(Some((chunk, (object, next..end))))
        })
    }

    /// Recognises the media type by the first bytes.
    ///
    /// # Errors
    /// A failure of the store.
    pub async fn sniff(&self) -> Result<&'static str, Error> {
        let first = self.objects.get_range(&self.path, 0..self.size.min(SNIFFED_BYTES)).await?;
        Ok(infer::get(&first).map_or(crate::names::UNKNOWN_TYPE, |kind| kind.mime_type()))
    }
}

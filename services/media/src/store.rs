//! Objects in a folder or a bucket.

use std::ops::Range;
use std::sync::Arc;
use std::time::Instant;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt, stream};
use object_store::local::LocalFileSystem;
use object_store::path::Path;
use object_store::{GetOptions, ObjectStore, ObjectStoreExt, PutMode, RetryConfig};
use throng_runtime::latency::{Stage, services};

use crate::blocks::Blocks;
use crate::bucket::Bucket;
use crate::folder::{Folder, is_link_refused};
use crate::limits::{CHUNK_BYTES, S3_CONFLICT_PAUSE, S3_PART_BYTES, S3_RETRIES, SNIFFED_BYTES};
use crate::{Error, Location};

#[derive(Debug)]
pub(crate) struct Store {
    pub(crate) objects: Arc<dyn ObjectStore>,
    pub(crate) root: Path,
    kind: Kind,
}

#[derive(Debug)]
enum Kind {
    Folder(Folder, Arc<LocalFileSystem>),
    Bucket(Bucket),
}

/// An object that exists.
#[derive(Clone, Debug)]
pub struct Object {
    objects: Arc<dyn ObjectStore>,
    is_local: bool,
    pub(crate) path: Path,
    /// In bytes.
    pub size: u64,
}

impl Store {
    pub(crate) fn new(
        location: &Location,
        public_endpoint: Option<&str>,
        retry: RetryConfig,
    ) -> Result<Self, Error> {
        Ok(match location {
            Location::Folder(path) => {
                let folder = Folder::new(path)?;
                let files = Arc::new(LocalFileSystem::new().with_fsync(true));
                let root = Path::from_absolute_path(&folder.path).map_err(object_store::Error::from)?;
                Self { objects: Arc::clone(&files) as _, root, kind: Kind::Folder(folder, files) }
            }
            Location::Bucket(url) => {
                let bucket = Bucket::new(url, public_endpoint, retry)?;
                Self {
                    objects: Arc::clone(&bucket.s3) as _,
                    root: url.prefix.as_str().into(),
                    kind: Kind::Bucket(bucket),
                }
            }
        })
    }

    pub(crate) fn bucket(&self) -> Option<&Bucket> {
        match &self.kind {
            Kind::Folder(..) => None,
            Kind::Bucket(bucket) => Some(bucket),
        }
    }

    pub(crate) fn object(&self, path: Path, size: u64) -> Object {
        Object { objects: Arc::clone(&self.objects), is_local: self.bucket().is_none(), path, size }
    }

    pub(crate) async fn open(&self, path: Path) -> Result<Object, Error> {
        let size = timed(self.objects.head(&path)).await?.size;
        Ok(self.object(path, size))
    }

    /// Returns `None` if there is no such object.
    pub(crate) async fn find(&self, path: Path) -> Result<Option<Object>, Error> {
        match self.open(path).await {
            Err(Error::NotFound) => Ok(None),
            opened => opened.map(Some),
        }
    }

    /// Writes a small object unless there is one, and returns whether it has.
    pub(crate) async fn create(&self, path: &Path, bytes: Bytes) -> Result<bool, Error> {
        // S3 also refuses a write while another one is in progress, which may then fail.
        for _ in 0..=S3_RETRIES {
            if self.try_to_create(path, bytes.clone()).await? {
                return Ok(true);
            }
            if self.find(path.clone()).await?.is_some() {
                return Ok(false);
            }
            tokio::time::sleep(S3_CONFLICT_PAUSE).await;
        }
        Err(Error::Store(
            format!("the store refuses {path} again and again, because of another write to it").into(),
        ))
    }

    async fn try_to_create(&self, path: &Path, bytes: Bytes) -> Result<bool, Error> {
        match self.objects.put_opts(path, bytes.clone().into(), PutMode::Create.into()).await {
            Ok(_) => Ok(true),
            Err(object_store::Error::AlreadyExists { .. }) => Ok(false),
            Err(error) => match &self.kind {
                Kind::Folder(_, files) if is_link_refused(&error) => {
                    let draft = unique(&folder_of(path), "draft")?;
                    files.put(&draft, bytes.into()).await?;
                    Folder::rename_unless_taken(
                        files.path_to_filesystem(&draft)?,
                        files.path_to_filesystem(path)?,
                    )
                    .await
                }
                _ => Err(error.into()),
            },
        }
    }

    /// Gives an object the bytes of another one. A folder shares them by a hard link if it can.
    pub(crate) async fn copy(&self, from: &Path, to: &Path) -> Result<(), Error> {
        match self.objects.copy(from, to).await {
            Err(error) if self.bucket().is_none() && is_link_refused(&error) => {
                let source = self.open(from.clone()).await?;
                let whole = 0..source.size;
                self.write(to, &folder_of(to), Blocks::new(source.read(whole))).await.map(drop)
            }
            copied => Ok(copied?),
        }
    }

    /// Writes an object durably, as a whole or not at all, and returns its size. [`Store::delete_all`] of `scratch` removes
    /// what a crash leaves.
    pub(crate) async fn write(
        &self,
        path: &Path,
        scratch: &Path,
        mut blocks: Blocks<'_>,
    ) -> Result<u64, Error> {
        let draft = unique(scratch, "draft")?;
        match &self.kind {
            Kind::Folder(folder, files) => {
                let path = files.path_to_filesystem(path)?;
                let draft = files.path_to_filesystem(&draft)?;
                folder.write(path, draft, &mut blocks).await?;
            }
            Kind::Bucket(bucket) => bucket.write(path, &draft, &mut blocks).await?,
        }
        Ok(blocks.size)
    }

    /// Checks that the store has room for this many more bytes.
    pub(crate) async fn check_space(&self, bytes: u64) -> Result<(), Error> {
        match &self.kind {
            Kind::Folder(folder, _) => folder.check_space(bytes).await,
            Kind::Bucket(_) => Ok(()),
        }
    }

    /// Makes each kind of request that an upload needs. A policy or a proxy may refuse only one of them, or only large bodies.
    pub(crate) async fn try_upload(&self, prefix: &Path) -> Result<(), Error> {
        let Some(bucket) = self.bucket() else { return self.check_space(1).await };
        let [first, second, large] = ["first", "second", "large"].map(|name| prefix.clone().join(name));
        self.create(&first, "probe".into()).await?;
        self.objects.copy(&first, &second).await?;
        bucket.delete_all(prefix).await?;
        self.write(&large, prefix, Blocks::new(stream::iter([Ok(vec![0; S3_PART_BYTES].into())]))).await?;
        bucket.delete_all(prefix).await
    }

    pub(crate) async fn delete_all(&self, prefix: &Path) -> Result<(), Error> {
        match &self.kind {
            Kind::Folder(folder, files) => folder.remove(files.path_to_filesystem(prefix)?).await,
            Kind::Bucket(bucket) => bucket.delete_all(prefix).await,
        }
    }
}

/// Records the time of a request that does not depend on the size of a file.
pub(crate) async fn timed<T>(
    request: impl Future<Output = object_store::Result<T>>,
) -> object_store::Result<T> {
    let began = Instant::now();
    let answer = request.await;
    let has_failed = !matches!(answer, Ok(_) | Err(object_store::Error::NotFound { .. }));
    services::record(Stage::ObjectStore, began, has_failed);
    answer
}

fn folder_of(path: &Path) -> Path {
    path.parent().unwrap_or_default()
}

/// Returns a new name that begins with a label and a hyphen.
pub(crate) fn unique(prefix: &Path, label: &str) -> Result<Path, Error> {
    let number = u128::from_be_bytes(crate::signed::random()?);
    Ok(prefix.clone().join(format!("{label}-{number:x}")))
}

impl Object {
    /// Reads a range within the object, chunk by chunk.
    pub fn read(self, range: Range<u64>) -> BoxStream<'static, Result<Bytes, Error>> {
        match self.is_local || range.is_empty() {
            true => self.read_in_steps(range).boxed(),
            false => self.read_with_resumption(range).boxed(),
        }
    }

    /// The time and the retries of a request are limited. So one that fails is replaced, unless it has brought nothing.
    fn read_with_resumption(self, range: Range<u64>) -> impl Stream<Item = Result<Bytes, Error>> + Send {
        let no_answer: BoxStream<'static, object_store::Result<Bytes>> = stream::empty().boxed();
        stream::try_unfold(
            (self, range, no_answer),
            |(object, Range { start, end }, mut answer)| async move {
                if start >= end {
                    return Ok(None);
                }
                let mut next = answer.next().await;
                if !matches!(next, Some(Ok(_))) {
                    let options = GetOptions { range: Some((start..end).into()), ..GetOptions::default() };
                    answer = object.objects.get_opts(&object.path, options).await?.into_stream();
                    next = answer.next().await;
                }
                let chunk =
                    next.ok_or_else(|| Error::Store("the store has sent an empty answer".into()))??;
                let rest = start + chunk.len() as u64..end;
                Ok(Some((chunk, (object, rest, answer))))
            },
        )
    }

    /// `object_store` would read a file in steps of 8 KiB, each on another thread.
    fn read_in_steps(self, range: Range<u64>) -> impl Stream<Item = Result<Bytes, Error>> + Send {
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
        Ok(crate::names::sniff(&first))
    }
}

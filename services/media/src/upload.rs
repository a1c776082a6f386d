//! Uploads: their parts, and the step that makes a blob of them.

use bytes::Bytes;
use futures_util::{Stream, StreamExt, TryStreamExt, stream};
use object_store::path::Path;
use object_store::{ObjectStore, ObjectStoreExt};
use throng_wire::attributes::File;
use throng_wire::frame::Blob;

use crate::limits::{PHOTO_BYTES_MAX, parts_max};
use crate::names::PHOTO_TYPES;
use crate::{Error, Media, Object, Upload, Variant};

const DESCRIPTION: &str = "description";

/// The bytes of an upload that the store has, from the first one on.
#[derive(Default)]
struct Parts {
    /// Each with the number of bytes at its beginning that the one before has too. Parts overlap if a client has repeated a
    /// request that the server was still reading.
    chain: Vec<(Object, u64)>,
    end: u64,
    /// The number of all parts, including those that add nothing.
    count: usize,
}

impl Media {
    /// Checks that the disk has room for an upload of this size.
    ///
    /// # Errors
    /// [`Error::Full`], or a failure of the store.
    pub async fn check_space(&self, bytes: u64) -> Result<(), Error> {
        self.store.check_space(bytes).await
    }

    /// Begins an upload that its shard has registered.
    ///
    /// # Errors
    /// A failure of the store.
    pub async fn begin(&self, upload: &Upload) -> Result<(), Error> {
        self.store.objects.put(&self.marker(upload.blob), Bytes::new().into()).await?;
        Ok(())
    }

    /// Returns how many bytes of an upload are stored.
    ///
    /// # Errors
    /// A failure of the store.
    pub async fn offset(&self, upload: &Upload) -> Result<u64, Error> {
        let end = self.parts(upload.blob).await?.end;
        Ok(if self.is_finished(upload.blob).await? { upload.size } else { end })
    }

    /// Stores and syncs the bytes from `offset` on, and returns the new offset.
    ///
    /// # Errors
    /// [`Error`]. None of these bytes is stored then.
    pub async fn append(
        &self,
        upload: &Upload,
        offset: u64,
        bytes: impl Stream<Item = Result<Bytes, Error>>,
    ) -> Result<u64, Error> {
        let parts = self.parts(upload.blob).await?;
        let end = if self.is_finished(upload.blob).await? { upload.size } else { parts.end };
        if offset != end {
            return Err(Error::Offset(end));
        }
        if parts.count >= parts_max(upload.size) {
            return Err(Error::TooManyParts);
        }
        let bytes = at_most(upload.size.saturating_sub(offset), bytes);
        let part = self.store.write(self.temporary(upload.blob, &offset.to_string())?, bytes).await;
        self.tidy(upload.blob).await?;
        Ok(offset + part?.size)
    }

    /// Makes the blob of an upload that has all its bytes, and syncs it. It can be repeated, also at the same time.
    ///
    /// # Errors
    /// [`Error::Offset`] if bytes are missing, [`Error::BadPhoto`], or one after which a later attempt may succeed.
    pub async fn finish(&self, upload: &Upload) -> Result<File, Error> {
        let blob = upload.blob;
        let made = if self.is_finished(blob).await? { Ok(()) } else { self.make_file(upload).await };
        self.tidy(blob).await?;
        if !self.is_finished(blob).await? {
            made?;
        }
        let description = self.store.objects.get(&self.store.file(blob).join(DESCRIPTION)).await?;
        Ok(File::described(blob.id, &description.bytes().await?))
    }

    /// Makes the thumbnail of a finished photo its portrait.
    ///
    /// # Errors
    /// [`Error::NotFound`] if the blob is not a photo, or a failure of the store.
    pub async fn make_portrait(&self, blob: Blob) -> Result<(), Error> {
        let file = self.store.file(blob);
        self.store.objects.copy(&Variant::Thumbnail.within(&file), &Variant::Portrait.within(&file)).await?;
        self.tidy(blob).await
    }

    /// Finishes an upload that has begun with the bytes of another blob. They are shared by hard links.
    ///
    /// # Errors
    /// [`Error::NotFound`] if that blob was deleted, or a failure of the store.
    pub async fn copy(&self, from: Blob, to: Blob) -> Result<(), Error> {
        let [source, target] = [from, to].map(|blob| self.store.file(blob));
        let copy = async |variant: Variant| {
            self.store.objects.copy(&variant.within(&source), &variant.within(&target)).await
        };
        // The original comes last, so that it is missing if a deletion has taken the thumbnail.
        let copied = match copy(Variant::Thumbnail).await {
            Ok(()) | Err(object_store::Error::NotFound { .. }) => copy(Variant::Original).await,
            failed => failed,
        };
        self.tidy(to).await.and(copied.map_err(Error::from))
    }

    async fn make_file(&self, upload: &Upload) -> Result<(), Error> {
        let (whole, draft) = (self.join(upload).await?, self.temporary(upload.blob, "draft")?);
        let (objects, media_type) = (&self.store.objects, whole.sniff().await?);
        let (name, size) = (upload.name.clone(), Some(whole.size));
        let mut file = File { name, media_type: Some(media_type.into()), size, ..File::default() };
        match !upload.as_file && PHOTO_TYPES.contains(&media_type) && whole.size <= PHOTO_BYTES_MAX {
            true => self.convert(whole, &draft, &mut file).await?,
            false => objects.copy(&whole.path, &Variant::Original.within(&draft)).await?, // a hard link
        }
        let description = file.description().expect("names are short").as_ref().as_bytes().to_vec();
        objects.put(&draft.clone().join(DESCRIPTION), description.into()).await?;
        self.store.commit(&draft, &self.store.file(upload.blob)).await
    }

    /// Follows every write. If the blob was collected or finished meanwhile, no one else would remove those bytes.
    async fn tidy(&self, blob: Blob) -> Result<(), Error> {
        if !self.exists(self.marker(blob)).await? {
            return self.delete(blob).await.and(Err(Error::NotFound));
        }
        if self.is_finished(blob).await? {
            let _ = self.store.delete_all(&self.parts_prefix(blob)).await; // it fails next to a writer, who repeats it
        }
        Ok(())
    }

    /// Returns one object with all bytes of an upload.
    async fn join(&self, upload: &Upload) -> Result<Object, Error> {
        let Parts { mut chain, end, .. } = self.parts(upload.blob).await?;
        if end != upload.size {
            return Err(Error::Offset(end));
        }
        if let Some((whole, _)) = chain.pop_if(|(last, _)| last.size == end) {
            return Ok(whole);
        }
        let bytes = stream::iter(chain).flat_map(rest_of).boxed();
        self.store.write(self.temporary(upload.blob, "0")?, bytes).await
    }

    async fn parts(&self, blob: Blob) -> Result<Parts, Error> {
        let listed: Vec<_> = self.store.objects.list(Some(&self.parts_prefix(blob))).try_collect().await?;
        let offset_of = |path: &Path| path.filename()?.split_once('-')?.0.parse::<u64>().ok();
        let mut all: Vec<_> =
            listed.into_iter().filter_map(|it| Some((offset_of(&it.location)?, it))).collect();
        all.sort_by_key(|(offset, part)| (*offset, std::cmp::Reverse(part.size)));
        let mut parts = Parts { count: all.len(), ..Parts::default() };
        for (offset, part) in all {
            if (offset..offset + part.size).contains(&parts.end) {
                parts.chain.push((self.store.object(part.location, part.size), parts.end - offset));
                parts.end = offset + part.size;
            }
        }
        Ok(parts)
    }

    async fn is_finished(&self, blob: Blob) -> Result<bool, Error> {
        self.exists(Variant::Original.within(&self.store.file(blob))).await
    }

    async fn exists(&self, path: Path) -> Result<bool, Error> {
        match self.store.open(path).await {
            Err(Error::NotFound) => Ok(false),
            opened => opened.map(|_| true),
        }
    }

    fn marker(&self, blob: Blob) -> Path {
        self.store.prefix(blob).join("begun")
    }

    fn parts_prefix(&self, blob: Blob) -> Path {
        self.store.prefix(blob).join("parts")
    }

    /// Returns a new name among the parts. It is a part if the label is a number, which is its offset.
    fn temporary(&self, blob: Blob, label: &str) -> Result<Path, Error> {
        let number = u128::from_be_bytes(crate::signed::random()?);
        Ok(self.parts_prefix(blob).join(format!("{label}-{number:x}")))
    }
}

fn rest_of((part, from): (Object, u64)) -> impl Stream<Item = Result<Bytes, Error>> + Send {
    let end = part.size;
    part.read(from..end)
}

/// Fails a stream that has more than `room` bytes.
pub(crate) fn at_most(
    mut room: u64,
    chunks: impl Stream<Item = Result<Bytes, Error>>,
) -> impl Stream<Item = Result<Bytes, Error>> {
    chunks.map(move |chunk| {
        let chunk = chunk?;
        room = room.checked_sub(chunk.len() as u64).ok_or(Error::TooLong)?;
        Ok(chunk)
    })
}

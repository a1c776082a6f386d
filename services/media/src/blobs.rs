//! The objects of a blob, and what can be done with one that is finished.

use std::time::Duration;

use bytes::Bytes;
use object_store::ObjectStoreExt;
use object_store::path::Path;
use throng_wire::frame::Blob;

use crate::names::{UNKNOWN_TYPE, disposition, served_type};
use crate::store::timed;
use crate::{Error, Grant, Media, Object, Variant};

impl Media {
    /// Finds a blob for a download.
    ///
    /// # Errors
    /// [`Error::NotFound`], or a failure of the store.
    pub async fn open(&self, blob: Blob, variant: Variant) -> Result<Object, Error> {
        self.store.open(self.path(blob, variant)).await
    }

    /// Returns how the URLs of [`Media::direct_url`] begin.
    pub fn public_url(&self) -> Option<&str> {
        self.store.bucket().map(|bucket| bucket.public_url.as_str())
    }

    /// Returns a URL at which the store itself serves a blob for this time; `None` for a folder.
    ///
    /// # Errors
    /// There are no credentials.
    pub async fn direct_url(&self, grant: &Grant, life: Duration) -> Result<Option<String>, Error> {
        let Some(bucket) = self.store.bucket() else { return Ok(None) };
        // A thumbnail with transparency is a PNG. Browsers go by its first bytes (MIME Sniffing §7).
        let is_thumbnail = grant.variant != Variant::Original;
        let media_type =
            served_type(if is_thumbnail { Some("image/jpeg") } else { grant.media_type.as_deref() });
        // On another origin, only the server can make a link save its file. Elements that show or play it ignore the field.
        let disposition = disposition(UNKNOWN_TYPE, grant.name.as_deref());
        let fields = [
            ("content-type", media_type),
            ("content-disposition", &disposition),
            ("cache-control", "no-store"),
        ];
        bucket.sign(&self.path(grant.blob, grant.variant), life, &fields).await.map(Some)
    }

    /// Makes the thumbnail of a finished photo its portrait.
    ///
    /// # Errors
    /// [`Error::NotFound`] if the blob is not a photo, or a failure of the store.
    pub async fn make_portrait(&self, blob: Blob) -> Result<(), Error> {
        self.store.copy(&self.path(blob, Variant::Thumbnail), &self.path(blob, Variant::Portrait)).await?;
        self.check_begun(blob).await
    }

    /// Gives a blob that has begun the bytes of another one.
    ///
    /// # Errors
    /// [`Error::NotFound`] if that blob was deleted, or a failure of the store.
    pub async fn copy(&self, from: Blob, to: Blob) -> Result<(), Error> {
        let copied = async {
            // The original comes last, so that it is missing if a deletion has taken the thumbnail.
            if let Some(thumbnail) = self.store.find(self.path(from, Variant::Thumbnail)).await? {
                self.store.copy(&thumbnail.path, &self.path(to, Variant::Thumbnail)).await?;
            }
            let [source, target] = [from, to].map(|blob| self.path(blob, Variant::Original));
            self.store.copy(&source, &target).await
        };
        let copied = copied.await;
        self.check_begun(to).await.and(copied)
    }

    /// Begins a blob that its shard has registered.
    ///
    /// # Errors
    /// [`Error::Foreign`], or a failure of the store.
    pub async fn begin(&self, blob: Blob) -> Result<(), Error> {
        self.check_writable().await?;
        self.mark_begun(blob).await
    }

    pub(crate) async fn mark_begun(&self, blob: Blob) -> Result<(), Error> {
        timed(self.store.objects.put(&self.marker(blob), Bytes::new().into())).await?;
        Ok(())
    }

    /// Deletes all objects of a blob, if it has any.
    ///
    /// # Errors
    /// [`Error::Foreign`], or a failure of the store.
    pub async fn delete(&self, blob: Blob) -> Result<(), Error> {
        self.claim().await?;
        self.expected.forget(blob);
        // The marker goes first, so a writer that still finds it has written before the objects are listed.
        match self.store.objects.delete(&self.marker(blob)).await {
            Ok(()) | Err(object_store::Error::NotFound { .. }) => {
                self.store.delete_all(&self.prefix(blob)).await
            }
            Err(error) => Err(error.into()),
        }
    }

    /// Follows every write. If the blob was collected meanwhile, no one else would remove those bytes.
    pub(crate) async fn check_begun(&self, blob: Blob) -> Result<(), Error> {
        match self.store.find(self.marker(blob)).await? {
            Some(_) => Ok(()),
            None => self.delete(blob).await.and(Err(Error::NotFound)),
        }
    }

    pub(crate) fn prefix(&self, Blob { tenant, channel, id }: Blob) -> Path {
        self.store.root.clone().join(tenant.0.to_string()).join(channel.to_string()).join(id.to_string())
    }

    pub(crate) fn path(&self, blob: Blob, variant: Variant) -> Path {
        self.prefix(blob).join(match variant {
            Variant::Original => "original",
            Variant::Thumbnail => "thumbnail",
            Variant::Portrait => "portrait",
        })
    }

    fn marker(&self, blob: Blob) -> Path {
        self.prefix(blob).join("begun")
    }
}

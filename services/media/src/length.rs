//! The length of an upload that has begun without one. It is kept in the store, because any process may get the next request.

use object_store::ObjectStoreExt;
use object_store::path::Path;

use crate::{Error, Length, Media, Upload};

impl Media {
    /// Completes an upload with the length that an earlier request has supplied, if there is one.
    ///
    /// # Errors
    /// A failure of the store.
    pub async fn load_length(&self, upload: &mut Upload) -> Result<(), Error> {
        if upload.length != Length::Deferred {
            return Ok(());
        }
        let text = match self.store.objects.get(&self.length_path(upload)).await {
            Err(object_store::Error::NotFound { .. }) => return Ok(()),
            found => found?.bytes().await?,
        };
        upload.size = serde_json::from_slice(&text).map_err(|error| Error::Store(error.into()))?;
        upload.length = Length::Supplied;
        Ok(())
    }

    /// Fixes the length of an upload that has none yet. Of several requests, the first decides.
    ///
    /// # Errors
    /// [`Error::TooLong`] if it is above the reserved size, [`Error::Offset`] if more bytes are stored, or a failure of the
    /// store.
    pub async fn supply_length(&self, upload: &mut Upload, size: u64) -> Result<(), Error> {
        if upload.length != Length::Deferred {
            return Ok(());
        }
        if size > upload.size {
            return Err(Error::TooLong);
        }
        self.check_writable().await?;
        let offset = self.offset(upload).await?;
        if offset > size {
            return Err(Error::Offset(offset));
        }
        let created = self.store.create(&self.length_path(upload), size.to_string().into()).await;
        self.check_begun(upload.blob).await.and(created)?;
        self.load_length(upload).await
    }

    fn length_path(&self, upload: &Upload) -> Path {
        self.prefix(upload.blob).join("length")
    }
}

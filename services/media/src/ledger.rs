//! A ledger: a folder or a prefix in which the name of each empty object is an entry (decision 0147). Writers therefore need no
//! lock, and one listing reads it.

use futures_util::TryStreamExt;
use object_store::path::Path;
use object_store::{ObjectStoreExt, PutPayload};

use crate::store::Store;
use crate::{Error, Location, Media};

/// The object that says that the cluster adds its entries here. It also tells a mounted disk from an empty mount point.
const OPEN: &str = "OPEN";

/// The objects of one ledger.
#[derive(Debug)]
pub struct Ledger(Store);

#[expect(clippy::missing_errors_doc, reason = "all are failures of the store")]
impl Ledger {
    /// Does not touch the store yet.
    pub fn new(location: &Location) -> Result<Self, Error> {
        Store::new(location, None, crate::bucket::retries_for_users()).map(Self)
    }

    /// Creates the ledger, or checks that this process can still write to it.
    pub async fn open(&self) -> Result<(), Error> {
        self.add(OPEN).await
    }

    /// Marks the ledger as one that may lack entries.
    pub async fn close(&self) -> Result<(), Error> {
        Ok(self.0.objects.delete(&self.path(OPEN)).await?)
    }

    /// Returns false if the ledger is closed or missing.
    pub async fn is_open(&self) -> Result<bool, Error> {
        match self.0.objects.head(&self.path(OPEN)).await {
            Err(object_store::Error::NotFound { .. }) => Ok(false),
            found => Ok(found.map(|_| true)?),
        }
    }

    /// Writes an entry durably. It can be repeated.
    pub async fn add(&self, entry: &str) -> Result<(), Error> {
        self.0.objects.put(&self.path(entry), PutPayload::new()).await?;
        Ok(())
    }

    /// Returns all entries, in any order.
    pub async fn entries(&self) -> Result<Vec<String>, Error> {
        let objects: Vec<_> = self.0.objects.list(Some(&self.0.root)).try_collect().await?;
        let names = objects.iter().filter_map(|object| object.location.filename());
        Ok(names.filter(|name| *name != OPEN).map(str::to_owned).collect())
    }

    fn path(&self, name: &str) -> Path {
        self.0.root.clone().join(name)
    }
}

impl Media {
    /// Checks that the cluster may keep a ledger in this store.
    ///
    /// # Errors
    /// [`Error::Foreign`] if another cluster owns it, or a failure of the store.
    pub async fn admit_ledger(&self) -> Result<(), Error> {
        self.is_own().await.map(drop)
    }
}

//! Stores the files of messages as blobs. The HTTP service calls this crate, and the shards decide which blobs exist
//! ([decision 0090](../../../docs/decisions/0090-shards-know-the-blobs-without-a-message.md)).
//!
//! ```text
//!   OWNER                              the only cluster that may change the store
//!   TENANT/CHANNEL/ID/begun            written once, so a writer that misses it knows that the blob was collected
//!                     parts/OFFSET-N   one for each request of an upload; removed when it is finished
//!                     seal             the parts that count; only the first attempt to finish can write it
//!                     original
//!                     thumbnail        only for photos
//!                     portrait         only for the photo of a person or a group
//!                     description      the answer to the upload, which is finished once this exists
//!   history/…                          the volumes of old messages (`volumes.rs`)
//! ```
//!
//! The store is the only state, so any process that has it can continue any upload. Only small files are held in memory as a whole.

mod aws_variables;
pub mod backup;
mod blobs;
mod blocks;
mod bucket;
mod error;
mod expected;
mod folder;
mod heartbeat;
mod ledger;
mod length;
pub mod limits;
mod location;
mod names;
mod owner;
mod photo;
mod signed;
mod small;
mod store;
mod turns;
mod upload;
mod variant;
mod video;
mod volumes;

use std::path::PathBuf;

use throng_wire::History;
use tokio::sync::Semaphore;

pub use aws_variables::BadVariable;
pub use error::Error;
pub use ledger::{Ledger, LedgerContents, LedgerKeys};
pub use location::{BadLocation, BucketUrl, Location};
pub use names::{disposition, file_name, is_picture, served_type};
pub use signed::{Grant, Length, Signer, Upload};
pub use small::SmallPicture;
pub use store::Object;
pub use variant::Variant;
pub use volumes::volume_object;

use crate::expected::Expected;
use crate::heartbeat::Heartbeat;
use crate::owner::Ownership;
use crate::store::Store;

/// The settings of the store.
#[derive(Clone, Debug)]
pub struct Options {
    /// All processes that serve HTTP need the same one. A folder is created with the first upload.
    pub location: Location,
    /// The URL of the S3 server for clients, if it is not the one that this process uses.
    pub public_endpoint: Option<String>,
    /// The program that converts photos with `throng-photo`, and its argument.
    pub photo_command: (PathBuf, &'static str),
    /// Number of photos that are converted at a time, but at least two. As many again may take long.
    pub photos_at_once: usize,
    /// The cluster of this process.
    pub history: History,
    /// A file outside the store that records its first use, so that a lost mount is not taken for a new store.
    pub record: Option<PathBuf>,
}

/// The blobs of a cluster.
#[derive(Debug)]
pub struct Media {
    store: Store,
    ownership: Ownership,
    heartbeat: Heartbeat,
    expected: Expected,
    photo_command: (PathBuf, &'static str),
    quick_photos: Semaphore,
    slow_photos: Semaphore,
}

impl Media {
    /// Does not touch the store yet, so that a process can start without it.
    ///
    /// # Errors
    /// [`Error::Store`] if the location or the environment cannot be used.
    pub fn new(
        Options { location, public_endpoint, photo_command, photos_at_once, history, record }: Options,
    ) -> Result<Self, Error> {
        let store = Store::new(&location, public_endpoint.as_deref(), bucket::retries_for_users())?;
        // A person converts one photo at a time, so with two places no single person makes others wait.
        let [quick_photos, slow_photos] = [photos_at_once.max(2); 2].map(Semaphore::new);
        Ok(Self {
            store,
            ownership: Ownership::new(history, record),
            heartbeat: Heartbeat::default(),
            expected: Expected::default(),
            photo_command,
            quick_photos,
            slow_photos,
        })
    }
}

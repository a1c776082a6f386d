//! Stores the files of messages as blobs. The HTTP service calls this crate, and the shards decide which blobs exist
//! ([decision 0090](../../../docs/decisions/0090-shards-know-the-blobs-without-a-message.md)).
//!
//! ```text
//!   TENANT/CHANNEL/ID/begun              written once, so a writer that misses it knows that the blob was collected
//!                     parts/OFFSET-N     one for each request of an upload; removed when it is finished
//!                     parts/draft-N/…    becomes `file` in one step, which only the first draft can take
//!                     file/original
//!                     file/description   the answer to the upload
//!                     file/thumbnail     only for photos
//!                     file/portrait      only for the photo of a person or a group
//! ```
//!
//! The store is the only state, so any process that has it can continue any upload. No file is held in memory as a whole.

mod error;
pub mod limits;
mod names;
mod photo;
mod signed;
mod store;
mod upload;

use std::path::PathBuf;

use tokio::sync::Semaphore;

pub use error::Error;
pub use names::{disposition, file_name, served_type};
pub use signed::{Grant, Signer, Upload};
pub use store::{Object, Variant};

use crate::store::Store;

/// The settings of the store.
#[derive(Clone, Debug)]
pub struct Options {
    /// All processes that serve HTTP need the same one. It is created with the first upload.
    pub folder: PathBuf,
    /// The program that converts photos with `throng-photo`, and its argument.
    pub photo_command: (PathBuf, &'static str),
    /// Number of photos that are converted at a time.
    pub photos_at_once: usize,
}

/// The blobs of a cluster.
#[derive(Debug)]
pub struct Media {
    store: Store,
    photo_command: (PathBuf, &'static str),
    photo_permits: Semaphore,
}

impl Media {
    /// Does not touch the folder yet, so that a process can start without it.
    ///
    /// # Errors
    /// [`Error::Store`] if the name of the folder cannot be used.
    pub fn new(Options { folder, photo_command, photos_at_once }: Options) -> Result<Self, Error> {
        Ok(Self { store: Store::new(&folder)?, photo_command, photo_permits: Semaphore::new(photos_at_once) })
    }
}

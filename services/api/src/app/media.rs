//! The state that the handlers of `media/` share.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use throng_media::{Media, Signer};
use throng_wire::{Tenant, UserId};
use tokio::sync::{Semaphore, watch};

use crate::app::options::MediaOptions;
use crate::limits::UPLOADS_MAX;

/// A user finishes one upload at a time, so that users take turns at the conversion of photos.
pub(crate) type Turn = Arc<tokio::sync::Mutex<()>>;

pub(crate) struct Files {
    pub(crate) media: Media,
    pub(crate) signer: Signer,
    pub(crate) options: MediaOptions,
    /// The users who write to the store, each with the number of their requests.
    pub(crate) writers: Mutex<HashMap<(Tenant, UserId), (usize, Turn)>>,
    pub(crate) places: Arc<Semaphore>,
    /// Each request that waits for a place holds a receiver.
    pub(crate) waiting: watch::Sender<()>,
}

impl Files {
    pub(crate) fn new(options: MediaOptions, secret: &[u8]) -> std::io::Result<Self> {
        let media = Media::new(options.store.clone()).map_err(std::io::Error::other)?;
        let places = Arc::new(Semaphore::new(UPLOADS_MAX));
        let waiting = watch::Sender::new(());
        Ok(Self { media, signer: Signer::new(secret), options, writers: Mutex::default(), places, waiting })
    }
}

//! The state that the handlers of `media/` share.

use std::sync::Arc;

use throng_media::{Media, Signer};
use tokio::sync::{Semaphore, watch};

use crate::app::options::MediaOptions;
use crate::app::turns::Turns;
use crate::limits::{BUFFERED_UPLOAD_BYTES_MAX, UPLOADS_MAX};

pub(crate) struct Files {
    pub(crate) media: Media,
    pub(crate) signer: Signer,
    pub(crate) options: MediaOptions,
    /// The people who write to the store. Each finishes one upload at a time, so they take turns at the conversion of photos.
    pub(crate) writers: Turns,
    pub(crate) places: Arc<Semaphore>,
    /// One permit for each byte that an upload holds in memory, because its size was not known.
    pub(crate) buffered: Semaphore,
    /// Each request that waits for a place holds a receiver.
    pub(crate) waiting: watch::Sender<()>,
}

impl Files {
    pub(crate) fn new(options: MediaOptions, secret: &[u8]) -> std::io::Result<Self> {
        let media = Media::new(options.store.clone()).map_err(std::io::Error::other)?;
        let places = Arc::new(Semaphore::new(UPLOADS_MAX));
        let waiting = watch::Sender::new(());
        let buffered = Semaphore::new(BUFFERED_UPLOAD_BYTES_MAX);
        Ok(Self {
            media,
            signer: Signer::new(secret),
            options,
            writers: Turns::default(),
            places,
            buffered,
            waiting,
        })
    }
}

//! `[media]`: where the files of messages are stored.

use std::time::Duration;

use serde::Deserialize;
use throng_media::Location;
use throng_media::limits::S3_BLOB_BYTES_MAX;

use crate::duration::milliseconds;
use crate::error::Failure;

/// The name of the folder next to the file of accounts.
pub(crate) const MEDIA_FOLDER: &str = "media";

/// The file in the data directory that records that the store is in use.
pub(crate) const MEDIA_RECORD: &str = "HAS_FILES";

/// The section as written.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct MediaSection {
    store: Option<String>,
    public_endpoint: Option<String>,
    file_mb_max: Option<u32>,
    user_mb_max: Option<u32>,
    tenant_mb_max: Option<u32>,
    collect_every: Option<String>,
}

/// How files are stored.
#[derive(Clone, Debug)]
pub(crate) struct MediaSettings {
    /// `None` for the default, which depends on the cluster.
    pub(crate) store: Option<Location>,
    pub(crate) public_endpoint: Option<String>,
    /// 0 refuses all uploads.
    pub(crate) file_bytes_max: u64,
    pub(crate) user_kb_max: Option<u64>,
    pub(crate) tenant_kb_max: Option<u64>,
    /// The pause of all consumers of the feed.
    pub(crate) collect_every: Duration,
}

impl MediaSection {
    /// Applies the defaults.
    ///
    /// # Errors
    /// [`Failure::Config`] with the wrong setting.
    pub(crate) fn resolve(self) -> Result<MediaSettings, Failure> {
        let every_ms = milliseconds(self.collect_every.as_deref().unwrap_or("15s"));
        let wrong = || Failure::Config("media.collect_every must be a time from \"1s\" to \"1h\"".into());
        let every_ms = every_ms.filter(|ms| (1_000..=3_600_000).contains(ms)).ok_or_else(wrong)?;
        let store = self.store.as_deref().map(str::parse).transpose();
        let store = store.map_err(|error| Failure::Config(format!("media.store: {error}")))?;
        if let Some(Location::Bucket(url)) = &store {
            url.check_variables().map_err(|bad| Failure::Config(format!("media.store: {bad}")))?;
        }
        let is_s3 = matches!(store, Some(Location::Bucket(_)));
        let file_bytes_max = u64::from(self.file_mb_max.unwrap_or(2_000)) * 1_000_000;
        if is_s3 && file_bytes_max > S3_BLOB_BYTES_MAX {
            return Err(Failure::Config("media.file_mb_max must be at most 5000 with S3".into()));
        }
        let is_endpoint = |url: &String| {
            url.starts_with("http")
                && matches!(format!("{}/b", url.trim_end_matches('/')).parse(), Ok(Location::Bucket(_)))
        };
        if self.public_endpoint.as_ref().is_some_and(|url| !is_s3 || !is_endpoint(url)) {
            return Err(Failure::Config(
                "media.public_endpoint must be https://HOST, and needs S3 in media.store".into(),
            ));
        }
        Ok(MediaSettings {
            store,
            public_endpoint: self.public_endpoint,
            file_bytes_max,
            user_kb_max: self.user_mb_max.map(|mb| u64::from(mb) * 1_000),
            tenant_kb_max: self.tenant_mb_max.map(|mb| u64::from(mb) * 1_000),
            collect_every: Duration::from_millis(every_ms),
        })
    }
}

/// Completes the options of a store.
pub(crate) fn store_options(
    location: Location,
    public_endpoint: Option<String>,
    photos_at_once: usize,
    history: throng_wire::History,
) -> throng_media::Options {
    // This name still works after an upgrade has replaced the file.
    let photo_command = ("/proc/self/exe".into(), "convert-photo");
    throng_media::Options { location, public_endpoint, photo_command, photos_at_once, history, record: None }
}

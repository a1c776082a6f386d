//! `[media]`: where the files of messages are stored.

use std::path::PathBuf;
use std::time::Duration;

use serde::Deserialize;

use super::keep::milliseconds;
use crate::error::Failure;

/// The name of the folder next to the file of accounts.
pub(crate) const MEDIA_FOLDER: &str = "media";

/// The section as written.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct MediaSection {
    folder: Option<PathBuf>,
    file_mb_max: Option<u32>,
    user_mb_max: Option<u32>,
    tenant_mb_max: Option<u32>,
    collect_every: Option<String>,
}

/// How files are stored.
#[derive(Clone, Debug)]
pub(crate) struct MediaSettings {
    /// `None` for the default, which depends on the cluster.
    pub(crate) folder: Option<PathBuf>,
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
        Ok(MediaSettings {
            folder: self.folder,
            file_bytes_max: u64::from(self.file_mb_max.unwrap_or(2_000)) * 1_000_000,
            user_kb_max: self.user_mb_max.map(|mb| u64::from(mb) * 1_000),
            tenant_kb_max: self.tenant_mb_max.map(|mb| u64::from(mb) * 1_000),
            collect_every: Duration::from_millis(every_ms),
        })
    }
}

//! The limits of an import. Those of an archive are checked before any of its files is read.

use std::time::Duration;

/// Files of an archive. Slack writes one for each chat and day, so this is 1,000 chats that were busy on 5,000 days.
pub(super) const FILES_MAX: usize = 5_000_000;

/// Folders above a file. Mattermost's attachments are nine deep.
pub(super) const DEPTH_MAX: usize = 20;

/// A zip file may unpack to this many times its size, plus [`UNPACKED_BYTES_FREE`]. Exports in JSON reach about 20.
pub(super) const UNPACKED_RATIO_MAX: u64 = 100;
pub(super) const UNPACKED_BYTES_FREE: u64 = 256 << 20;

/// A JSON file that is held in memory: a day of a chat, or the list of 50,000 people.
pub(super) const DOCUMENT_BYTES_MAX: u64 = 128 << 20;

/// One record. Mattermost puts a whole thread on one line. Parsed, it takes up to about 16 times as much.
pub(super) const RECORD_BYTES_MAX: usize = 16 << 20;

/// A request is closed at this size, so that it delays the other entries of its shard very little.
pub(super) const BATCH_BYTES: usize = 64 << 10;

/// Chats that are written at the same time.
pub(super) const WORKERS: usize = 4;

/// How long the server may fail, as during an election or a restart.
pub(super) const OUTAGE_MAX: Duration = Duration::from_mins(2);
pub(super) const RETRY_PAUSE: Duration = Duration::from_millis(250);

/// How long the server may take for a request, or for a file of a gigabyte.
pub(super) const REQUEST_TIME_MAX: Duration = Duration::from_mins(10);

/// How long the host of a linked file may be silent, and how often it may redirect.
pub(super) const DOWNLOAD_SILENCE_MAX: Duration = Duration::from_secs(60);
pub(super) const REDIRECTS_MAX: usize = 5;

/// How often that host may ask for a pause before one file, and for how long.
pub(super) const DOWNLOAD_PAUSES_MAX: usize = 5;
pub(super) const DOWNLOAD_PAUSE_MAX: Duration = Duration::from_mins(2);

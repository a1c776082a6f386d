//! The name of a backup in a series, such as `20260301T090507.042Z-5f3a91c2…-full`. It has all that decides when the backup is
//! deleted, because a later program may be unable to read its manifest.

use std::fmt;

use throng_observability::calendar::timestamp;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Name {
    time: String,
    /// See [`history`].
    pub(crate) history: String,
    pub(crate) is_full: bool,
}

impl Name {
    pub(crate) fn new(unix_ms: u64, history: &str, is_full: bool) -> Self {
        Self { time: time(unix_ms), history: history.to_owned(), is_full }
    }

    pub(crate) fn parse(text: &str) -> Option<Self> {
        let [time, history, kind @ ("full" | "incremental")] = text.split('-').collect::<Vec<_>>()[..] else {
            return None;
        };
        let is_time = time.replace(|char: char| char.is_ascii_digit(), "0") == "00000000T000000.000Z";
        (is_time && history.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'.')).then(|| Self {
            time: time.to_owned(),
            history: history.to_owned(),
            is_full: kind == "full",
        })
    }

    pub(crate) fn is_before(&self, unix_ms: u64) -> bool {
        self.time < time(unix_ms)
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}-{}", self.time, self.history, if self.is_full { "full" } else { "incremental" })
    }
}

/// Returns a cluster as the names of its backups have it: its id, and for a restored one a dot and its epoch.
pub(crate) fn history(cluster: &str, epoch: u64) -> String {
    if epoch == 1 { cluster.to_owned() } else { format!("{cluster}.{epoch}") }
}

fn time(unix_ms: u64) -> String {
    timestamp(unix_ms).replace(['-', ':'], "")
}

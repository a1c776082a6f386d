//! The name of a ledger's folder, `ledger-HISTORY-TIME-KEY`. A manifest has it, and so vouches for the key (decision 0147).

use std::fmt;

#[derive(Debug)]
pub(crate) struct LedgerName {
    /// See [`super::name::history`].
    pub(crate) history: String,
    /// When the ledger began, Unix milliseconds.
    pub(crate) began_ms: u64,
    pub(crate) public_key: String,
}

impl LedgerName {
    /// Reads the last part of a location.
    pub(crate) fn of(location: &str) -> Option<Self> {
        let name = location.trim_end_matches('/').rsplit('/').next()?;
        let ["ledger", history, time, public_key] = name.splitn(4, '-').collect::<Vec<_>>()[..] else {
            return None;
        };
        Some(Self {
            history: history.to_owned(),
            began_ms: time.parse().ok()?,
            public_key: public_key.to_owned(),
        })
    }
}

impl fmt::Display for LedgerName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ledger-{}-{}-{}", self.history, self.began_ms, self.public_key)
    }
}

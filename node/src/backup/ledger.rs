//! The ledger of a backup, in which the cluster records later erasures and legal holds (decision 0147).

use std::net::SocketAddr;
use std::time::Duration;

use throng_media::Location;
use throng_runtime::errln;

use crate::error::Failure;
use crate::operate::operator::Operator;

/// The node tries two places, and may have to close an old ledger.
const OPEN_TIME_MAX: Duration = Duration::from_secs(60);

/// The result of [`open`].
pub(super) struct Opened {
    /// After a failure, a place at which a restore finds no ledger, and so asks for a confirmation.
    pub(super) location: String,
    failure: Option<Failure>,
}

impl Opened {
    /// Prints the failure, if there was one. It matters only once the backup has succeeded.
    pub(super) fn warn(&self) {
        if let Some(failure) = &self.failure {
            errln!(
                "later erasures and legal holds are not recorded, so a restore of this backup needs --without-ledger: {failure}"
            );
        }
    }
}

/// Asks a node for the ledger of a backup that has just begun.
pub(super) fn open(operator: &Operator, ops: SocketAddr, out: &Location, through_command: bool) -> Opened {
    let backup = match out {
        Location::Folder(dir) => Location::Folder(dir.canonicalize().unwrap_or_else(|_| dir.clone())),
        Location::Bucket(_) => out.with_endpoint(),
    };
    let is_closed_to_nodes = through_command && matches!(out, Location::Bucket(_));
    let body = if is_closed_to_nodes { String::new() } else { backup.to_string() };
    match operator.post(ops, "/ledger", &body, OPEN_TIME_MAX) {
        Ok(location) => Opened { location, failure: None },
        Err(failure) => {
            Opened { location: backup.parent().join("ledger").to_string(), failure: Some(failure) }
        }
    }
}

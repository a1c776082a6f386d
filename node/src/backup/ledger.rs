//! The ledger of a backup, in which the cluster records later erasures and legal holds (decision 0147).

use std::net::SocketAddr;
use std::time::Duration;

use throng_media::Location;
use throng_runtime::errln;

use crate::operate::operator::Operator;

/// The node tries two places, and may have to close an old ledger.
const OPEN_TIME_MAX: Duration = Duration::from_secs(60);

/// Asks a node for the ledger of a backup that has just begun, and returns its location. If there is none, that is a place at
/// which a restore finds none, and so asks for a confirmation.
pub(super) fn open(operator: &Operator, ops: SocketAddr, out: &Location, through_command: bool) -> String {
    let backup = match out {
        Location::Folder(dir) => Location::Folder(dir.canonicalize().unwrap_or_else(|_| dir.clone())),
        Location::Bucket(_) => out.with_endpoint(),
    };
    let is_closed_to_nodes = through_command && matches!(out, Location::Bucket(_));
    let body = if is_closed_to_nodes { String::new() } else { backup.to_string() };
    operator.post(ops, "/ledger", &body, OPEN_TIME_MAX).unwrap_or_else(|failure| {
            errln!(
                "later erasures and legal holds are not recorded, so a restore of this backup needs --without-ledger: {failure}"
            );
            backup.parent().join("ledger").to_string()
    })
}

//! Gets and renews public certificates by ACME (RFC 8555), with the challenge TLS-ALPN-01 (RFC 8737).
//!
//! ```text
//!   authority ◄── order ── one gateway ──► row in the database: lease, challenge, certificate
//!       └───── challenge ─► any gateway ◄──┘ read once a second
//! ```
//!
//! Each name has its own certificate, row and task ([decision 0113](../../../docs/decisions/0113-acme-through-the-database.md)).

mod authority;
pub mod limits;
mod record;
mod renewal;

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use throng_api::Operator;
use throng_gateway::tls::Domain;

pub use self::authority::{Authority, InvalidAuthority};

/// The folder in the data directory with copies of the certificates, for a start without the database.
pub const FOLDER: &str = "certificates";

/// The orders of this process.
#[derive(Debug, Default)]
pub struct Orders {
    pub issued: AtomicU64,
    pub failed: AtomicU64,
}

/// The parts of the process that the tasks use.
pub struct Host<'a> {
    pub node: u64,
    pub database: Operator,
    /// The secret that all processes of the cluster share.
    pub secret: &'a [u8],
    pub data_dir: &'a Path,
}

/// Presents the stored certificates, and starts a task for each name on the current runtime.
pub fn start(authority: &Authority, domains: &[Arc<Domain>], host: &Host<'_>) -> Arc<Orders> {
    let orders = Arc::<Orders>::default();
    for domain in domains {
        let row = record::Row::new(host.database.clone(), host.secret, &authority.directory, domain.name());
        let file = host.data_dir.join(FOLDER).join(format!("{}.pem", domain.name()));
        let renewal = renewal::Renewal::new(authority.clone(), Arc::clone(domain), row, file, host.node);
        tokio::spawn(renewal.run(Arc::clone(&orders)));
    }
    orders
}

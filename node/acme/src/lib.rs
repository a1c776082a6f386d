//! Gets and renews public certificates by ACME (RFC 8555), with the challenge TLS-ALPN-01 (RFC 8737).
//!
//! ```text
//!   authority ◄── order ── one gateway ──► row in the database: lease, challenge, certificate
//!       └───── challenge ─► any gateway ◄──┘ read once a second
//! ```
//!
//! Each name has its own certificate, row and task ([decision 0086](../../../docs/decisions/0086-waiting-connections-have-no-buffers.md)).

mod authority;
pub mod limits;
mod record;
mod renewal;

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use futures_util::future::BoxFuture;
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

/// The database that all gateways of the cluster share. It has one text for each name.
pub trait Database: Send + Sync {
    /// Returns the text with this name, if there is one.
    fn read(&self, name: String) -> BoxFuture<'_, anyhow::Result<Option<String>>>;

    /// Replaces the text. Returns `false` and changes nothing if there is one, and it is not `old`.
    fn replace(&self, name: String, old: String, new: String) -> BoxFuture<'_, anyhow::Result<bool>>;
}

/// The parts of the process that the tasks use.
pub struct Host<'a> {
    pub node: u64,
    pub database: Arc<dyn Database>,
    /// The secret that all processes of the cluster share.
    pub secret: &'a [u8],
    pub data_dir: &'a Path,
}

/// Presents the stored certificates, and starts a task for each name on the current runtime.
pub fn start(authority: &Authority, domains: &[Arc<Domain>], host: &Host<'_>) -> Arc<Orders> {
    let orders = Arc::<Orders>::default();
    for domain in domains {
        let row =
            record::Row::new(Arc::clone(&host.database), host.secret, &authority.directory, domain.name());
        let file = host.data_dir.join(FOLDER).join(format!("{}.pem", domain.name()));
        let renewal = renewal::Renewal::new(authority.clone(), Arc::clone(domain), row, file, host.node);
        tokio::spawn(renewal.run(Arc::clone(&orders)));
    }
    orders
}

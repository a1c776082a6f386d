//! TLS 1.3, for links between the processes of a cluster and for large numbers of clients. Older versions are not
//! supported.
//!
//! **Links** are mutually authenticated. There is one private authority, and each certificate has one name.
//!
//! ```text
//!   files ──► Credentials ──► PeerTls ── dial(expected), accept() ──► Session ──► FrameLink
//!              (checked)      (current)                             (ciphertext ⇄ plaintext)
//!   CertificateWatch ── files changed ──► PeerTls: new handshakes use the new ones
//! ```
//!
//! A certificate names exactly one member: `node-3.<cluster id>.throng` or `gateway.<cluster id>.throng`
//! ([`PeerName`]). The dialling side knows which node it expects and accepts no other. The listening side accepts any
//! member of its cluster and compares the name with the hello that follows. There are no tickets and no resumption:
//! every link checks the certificates again.
//!
//! **Clients** use a [`Tunnel`], which drops all state of rustls once the handshake is done ([`traffic`]) and, on the
//! client's side, the first ticket has arrived.

mod credentials;
mod name;
pub mod operations;
pub mod pem;
mod server_verifier;
mod session;
#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;
pub mod traffic;
mod tunnel;
mod verify;
mod watch;

use rustls::crypto::CryptoProvider;
use rustls::crypto::ring::kx_group;

pub use credentials::{CertificateLife, CredentialsError, PeerTls, PeerTlsFiles};
pub use name::{Expected, NameError, PeerKind, PeerName};
pub use server_verifier::server_verifier;
pub use session::{Session, TlsError};
pub use tunnel::{ALPN_ACME, Received, Tunnel};
pub use watch::{CertificateWatch, FileWatch, Look};

/// Returns the cryptography for connections to other servers, such as PostgreSQL. Some of them accept only P-384.
#[expect(
    deprecated,
    reason = "it lacks post-quantum key exchange, but our record layer and our QUIC keys are built on ring"
)]
pub fn outbound_provider() -> CryptoProvider {
    let kx_groups = vec![kx_group::X25519, kx_group::SECP256R1, kx_group::SECP384R1];
    CryptoProvider { kx_groups, ..rustls::crypto::ring::default_provider() }
}

/// Returns the cryptography of Throng's own ports. It lacks P-384, because rustls chooses that whenever a client knows it. It
/// makes a handshake three times as expensive, and browsers would need another round trip.
pub fn provider() -> CryptoProvider {
    CryptoProvider { kx_groups: vec![kx_group::X25519, kx_group::SECP256R1], ..outbound_provider() }
}

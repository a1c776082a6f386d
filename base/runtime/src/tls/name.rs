//! The names in peer certificates.

use std::fmt;

use rustls::pki_types::CertificateDer;
use throng_wire::{ClusterId, NodeId};

/// The private zone of all names. It is never resolved.
const ZONE: &str = "throng";

/// Stands for any node of the cluster, if the dialling side does not know which node listens at an address.
const ANY_NODE: &str = "node.throng";

/// The kind of member that a name refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PeerKind {
    /// The node with this number. It replicates shards, and its gateway loops link to other nodes.
    Node(NodeId),
    /// A process that runs only gateways.
    Gateway,
}

/// The cluster member that a certificate names. It is a DNS name among the subject alternative names:
/// `node-3.<cluster id>.throng` or `gateway.<cluster id>.throng`, with the id as 32 lower-case hexadecimal digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerName {
    pub cluster: [u8; 16],
    /// The kind of member.
    pub kind: PeerKind,
}

/// The member that a dial expects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    /// This node.
    Node(NodeId),
    /// Any node, because the caller has yet to learn the cluster from the answer. With TLS, the node must belong to the
    /// cluster in our certificate.
    FirstContact,
}

/// The reason why a certificate does not name the right member.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NameError {
    /// The certificate cannot be parsed.
    #[error("the certificate cannot be parsed")]
    Malformed,
    /// No name ends in `.throng`.
    #[error("the certificate names no member of a Throng cluster")]
    Missing,
    /// Several names end in `.throng`; a certificate is for one member.
    #[error("the certificate names several members")]
    Several,
    /// A name that ends in `.throng` but is not that of a member: a wildcard, another format, or a number out of range.
    #[error("the certificate names {0:?}, which is not a single member")]
    Strange(String),
    /// A valid member, but not the one that was dialled, or of another cluster.
    #[error("the certificate belongs to {found}, expected {expected}")]
    Another {
        /// The name that was expected.
        expected: String,
        /// The name in the certificate.
        found: PeerName,
    },
}

impl PeerName {
    /// Parses a name. Only the exact form written by `Display` is accepted.
    ///
    /// # Errors
    /// [`NameError::Strange`].
    pub fn parse(text: &str) -> Result<Self, NameError> {
        Self::read(text)
            .filter(|name| name.to_string() == text)
            .ok_or_else(|| NameError::Strange(text.to_owned()))
    }

    fn read(text: &str) -> Option<Self> {
        let (cluster_and_kind, zone) = text.rsplit_once('.')?;
        let (kind, cluster) = cluster_and_kind.split_once('.')?;
        let cluster = cluster.parse::<ClusterId>().ok().filter(|_| zone == ZONE)?.0;
        let kind = match kind {
            "gateway" => PeerKind::Gateway,
            node => PeerKind::Node(NodeId(node.strip_prefix("node-")?.parse().ok().filter(|id| *id > 0)?)),
        };
        Some(Self { cluster, kind })
    }

    /// Returns the member that a certificate names. Names outside the zone `.throng` are ignored.
    ///
    /// # Errors
    /// [`NameError`]: it names no member, several, or an invalid one.
    pub fn of_certificate(certificate: &CertificateDer<'_>) -> Result<Self, NameError> {
        let parsed = webpki::EndEntityCert::try_from(certificate).map_err(|_| NameError::Malformed)?;
        let mut ours =
            parsed.valid_dns_names().filter(|name| name.rsplit('.').next().is_some_and(|last| last == ZONE));
        let name = Self::parse(ours.next().ok_or(NameError::Missing)?)?;
        if ours.next().is_some() { Err(NameError::Several) } else { Ok(name) }
    }
}

impl fmt::Display for PeerName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let cluster = ClusterId(self.cluster);
        match self.kind {
            PeerKind::Node(node) => write!(f, "node-{}.{cluster}.{ZONE}", node.0),
            PeerKind::Gateway => write!(f, "gateway.{cluster}.{ZONE}"),
        }
    }
}

impl Expected {
    /// Returns the server name to use in the handshake.
    pub(super) fn dns_name(self, cluster: [u8; 16]) -> String {
        match self {
            Self::Node(node) => PeerName { cluster, kind: PeerKind::Node(node) }.to_string(),
            Self::FirstContact => ANY_NODE.to_owned(),
        }
    }

    /// Checks the name in the peer's certificate against the one that was dialled.
    pub(super) fn check(dialled: &str, cluster: [u8; 16], found: PeerName) -> Result<(), NameError> {
        let is_right = match dialled {
            ANY_NODE => found.cluster == cluster && matches!(found.kind, PeerKind::Node(_)),
            exact => found.to_string() == exact,
        };
        if is_right { Ok(()) } else { Err(NameError::Another { expected: dialled.to_owned(), found }) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tls::testing::Authority;

    const HEX: &str = "00112233445566778899aabbccddeeff";

    #[test]
    fn names_are_accepted_in_their_exact_form_only() {
        let node = PeerName::parse(&format!("node-3.{HEX}.throng")).expect("a node");
        assert_eq!((node.kind, node.cluster[1]), (PeerKind::Node(NodeId(3)), 0x11));
        let gateway = PeerName::parse(&format!("gateway.{HEX}.throng")).expect("a gateway");
        assert_eq!(gateway.kind, PeerKind::Gateway);
        for strange in [
            "node-0",
            "node-03",
            "node-+3",
            "node-",
            "node",
            "*",
            "node-3.x",
            "Node-3",
            "gateways",
            "",
            "node-99999999999999999999",
        ] {
            let name = format!("{strange}.{HEX}.throng");
            assert_eq!(PeerName::parse(&name), Err(NameError::Strange(name.clone())));
        }
        let upper = HEX.to_uppercase();
        for strange in [format!("node-3.{upper}.throng"), format!("node-3.{HEX}"), "throng".to_owned()] {
            assert!(PeerName::parse(&strange).is_err(), "{strange}");
        }
    }

    #[test]
    fn a_certificate_names_exactly_one_member() {
        let authority = Authority::new();
        let of = |names: &[&str]| PeerName::of_certificate(&authority.issue(names).certificate);
        let three = format!("node-3.{HEX}.throng");
        let four = format!("node-4.{HEX}.throng");
        let any = format!("*.{HEX}.throng");
        assert_eq!(of(&[&three]), PeerName::parse(&three));
        assert_eq!(of(&["db.example.com", &three, "localhost"]), PeerName::parse(&three));
        assert_eq!(of(&["localhost"]), Err(NameError::Missing));
        assert_eq!(of(&[]), Err(NameError::Missing));
        assert_eq!(of(&[&three, &four]), Err(NameError::Several));
        assert_eq!(of(&[&any]), Err(NameError::Strange(any.clone())));
        assert!(of(&[&three, &any]).is_err(), "a wildcard in addition to a name");
        assert_eq!(PeerName::of_certificate(&CertificateDer::from(vec![1, 2])), Err(NameError::Malformed));
    }
}

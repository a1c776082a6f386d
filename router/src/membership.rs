//! Checks that peers belong to nodes in the registry.

use throng_router_core::{Admission, Membership};
use throng_runtime::tls::{PeerKind, PeerName};
use throng_wire::peer::{PeerRefused, PeerRole};
use throng_wire::{Code, NodeId};

/// The node that a peer belongs to, whatever its role. It is identified by the certificate or, without TLS (only possible
/// on loopback), by the hello. The certificate of a separate gateway process belongs to no node.
pub(crate) fn node_of(name: Option<PeerName>, role: PeerRole) -> Option<NodeId> {
    match (name.map(|name| name.kind), role) {
        (Some(PeerKind::Node(node)), _) | (None, PeerRole::Node(node)) if node.0 > 0 => Some(node),
        (Some(PeerKind::Node(_) | PeerKind::Gateway), _)
        | (None, PeerRole::Node(_) | PeerRole::Gateway(_) | PeerRole::Unknown) => None,
    }
}

/// Why a peer is refused because its node is not a member. See [`Membership::admit`] for `is_current`.
pub(crate) fn admit(
    members: &mut Membership,
    is_current: bool,
    name: Option<PeerName>,
    role: PeerRole,
) -> Option<PeerRefused> {
    let node = node_of(name, role)?;
    let is_joining = role == PeerRole::Node(NodeId(0));
    match members.admit(node, is_current || is_joining) {
        Admission::Member => None,
        Admission::Unknown if is_joining => None,
        Admission::Unknown => {
            // The node may have joined a moment ago, and this node has not applied that yet.
            let reason = format!("node {node} is not a member of this cluster");
            Some(PeerRefused { code: Code::UNAVAILABLE, reason })
        }
        Admission::Departed => {
            let reason = format!(
                "node {node} has left this cluster; to join again it needs an empty data directory and a certificate \
                 with a new number"
            );
            Some(PeerRefused { code: Code::CONFLICT, reason })
        }
    }
}

#[cfg(test)]
mod tests {
    use throng_wire::link::GatewayId;

    use super::*;

    const JOINING: PeerRole = PeerRole::Node(NodeId(0));
    const GATEWAY: PeerRole = PeerRole::Gateway(GatewayId(9));

    fn node(number: u64) -> PeerRole {
        PeerRole::Node(NodeId(number))
    }

    fn certificate(kind: PeerKind) -> Option<PeerName> {
        Some(PeerName { cluster: [1; 16], kind })
    }

    /// Nodes 1, 2 and 4 are members; 3 has left.
    fn members() -> Membership {
        let mut members = Membership::new([1, 2, 3].map(NodeId));
        members.handle_registry([1, 2, 4].map(NodeId), NodeId(4));
        members
    }

    fn refusal(name: Option<PeerName>, role: PeerRole) -> Option<PeerRefused> {
        admit(&mut members(), true, name, role)
    }

    #[test]
    fn a_node_without_a_leader_takes_newer_nodes_but_no_departed_ones() {
        let mut members = members();
        assert_eq!(admit(&mut members, false, None, node(6)), None);
        assert!(admit(&mut members, false, None, node(3)).is_some());
        members.handle_registry([1, 2, 5].map(NodeId), NodeId(5));
        assert_eq!(members.admission(NodeId(6)), Admission::Member, "that registry is older than the node");
        members.handle_registry([1, 2, 7].map(NodeId), NodeId(7));
        assert_eq!(members.admission(NodeId(6)), Admission::Departed);
    }

    #[test]
    fn the_certificate_of_a_removed_node_is_refused_in_every_role() {
        let of = |number| certificate(PeerKind::Node(NodeId(number)));
        for role in [node(3), GATEWAY, JOINING] {
            let refused = refusal(of(3), role).expect("node 3 has left");
            assert_eq!(refused.code, Code::CONFLICT, "{role:?}");
            assert!(refused.reason.contains("node 3 has left"), "{}", refused.reason);
        }
        for (number, role) in [(2, node(2)), (2, GATEWAY), (2, JOINING), (1, GATEWAY), (5, JOINING)] {
            assert_eq!(refusal(of(number), role), None, "node {number} as {role:?}");
        }
        for role in [node(5), GATEWAY] {
            let refused = refusal(of(5), role).expect("node 5 has not joined");
            assert_eq!(refused.code, Code::UNAVAILABLE, "it may be known here in a moment");
        }
    }

    #[test]
    fn gateway_processes_need_no_membership() {
        assert_eq!(refusal(certificate(PeerKind::Gateway), GATEWAY), None);
    }

    #[test]
    fn without_certificates_the_hello_counts() {
        assert!(refusal(None, node(3)).is_some() && refusal(None, node(5)).is_some());
        for role in [node(2), GATEWAY, JOINING] {
            assert_eq!(refusal(None, role), None, "{role:?}");
        }
    }
}

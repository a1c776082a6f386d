//! Checks what a peer says about itself against this node's cluster and the peer's certificate.

use std::net::SocketAddr;

use throng_router_core::meta::{MetaCommand, read_entry};
use throng_runtime::tls::{PeerKind, PeerName};
use throng_wire::NodeId;
use throng_wire::peer::{PeerHello, PeerRole};

use crate::limits::FOUNDING_REVOCABLE;

/// Whether this node has founded a cluster that existed already, as the hello of a member of that cluster shows.
pub(crate) fn is_superseded(own: &PeerHello, peer: &PeerHello, unix_ms: u64) -> bool {
    let (Some(ours), Some(theirs)) = (own.founded, peer.founded) else { return false };
    (own.cluster, own.epoch) == (peer.cluster, peer.epoch)
        && theirs < ours
        && u128::from(unix_ms.saturating_sub(ours.0)) < FOUNDING_REVOCABLE.as_millis()
}

/// Why a peer is refused: its cluster, format or protocol differs. Gateways and nodes without a number bring no data,
/// so they may omit the cluster id and learn it from the answer.
pub(crate) fn refusal(own: &PeerHello, peer: &PeerHello) -> Option<String> {
    let brings_nothing = matches!(peer.role, PeerRole::Gateway(_) | PeerRole::Node(NodeId(0)));
    let open = brings_nothing && peer.cluster == [0; 16];
    if own.versions.negotiate(peer.versions).is_none() {
        return Some(format!(
            "no common version of the peer protocol: this node speaks {}, the peer {}. Upgrade the older program",
            own.versions, peer.versions
        ));
    }
    if peer.role == PeerRole::Unknown {
        return Some("a newer version with a role that this node does not know".into());
    }
    if peer.cluster != own.cluster && !open {
        return Some("wrong cluster: the cluster ids differ".into());
    }
    if peer.shards != own.shards && !open {
        return Some(format!(
            "the peer was formatted with {} shards, this cluster has {}",
            peer.shards, own.shards
        ));
    }
    if peer.epoch != own.epoch && !open {
        return Some(format!(
            "the peer is in history epoch {}, this cluster in {}: one of them was restored from a backup",
            peer.epoch, own.epoch
        ));
    }
    // A gateway compares the foundings itself, because it may have followed the wrong one.
    if !brings_nothing && own.founded.zip(peer.founded).is_some_and(|(ours, theirs)| ours != theirs) {
        return Some(
            "the cluster was founded twice; the nodes that founded it later need empty data directories"
                .into(),
        );
    }
    if peer.role == own.role {
        return Some("two nodes have the same number".into());
    }
    None
}

/// Why a hello does not match the certificate of the connection. A node's gateway loops use the node's certificate; a
/// gateway's certificate is valid only for gateways.
pub(crate) fn impostor(name: PeerName, own: &PeerHello, role: PeerRole) -> Option<String> {
    if name.cluster != own.cluster {
        return Some("its certificate belongs to another cluster".into());
    }
    match (name.kind, role) {
        // The requested number is checked when the node asks for it.
        (PeerKind::Node(_), PeerRole::Node(NodeId(0))) => None,
        (PeerKind::Node(certified), PeerRole::Node(node)) if certified != node => {
            Some(format!("it identifies as node {node}, but its certificate belongs to node {certified}"))
        }
        (PeerKind::Gateway, PeerRole::Node(node)) => {
            Some(format!("it identifies as node {node}, but its certificate belongs to a gateway"))
        }
        (PeerKind::Node(_), PeerRole::Node(_)) | (_, PeerRole::Gateway(_) | PeerRole::Unknown) => None,
    }
}

/// Decodes and checks the command of a node that wants to join. It must be a registration, with the number in the
/// node's certificate if there is one. If the node listens on all interfaces, it is registered with the IP address of
/// its connection.
pub(crate) fn join_of(
    command: &[u8],
    name: Option<PeerName>,
    from: SocketAddr,
) -> Result<MetaCommand, &'static str> {
    let (_, commands) = read_entry(command).map_err(|_| "malformed command")?;
    let [MetaCommand::Register { number, node }] = &commands[..] else {
        return Err("a node without a number may only ask for one");
    };
    let number = match name.map(|name| name.kind) {
        None => *number,
        Some(PeerKind::Node(certified)) if number.is_none_or(|number| number == certified) => Some(certified),
        Some(PeerKind::Node(_)) => {
            return Err("it asks for a number that differs from the one in its certificate");
        }
        Some(PeerKind::Gateway) => return Err("its certificate belongs to a gateway"),
    };
    let mut node = node.clone();
    node.complete(from);
    Ok(MetaCommand::Register { number, node })
}

#[cfg(test)]
pub(crate) mod tests {
    use throng_router_core::meta::{JoinId, Registration, Versions, write_entry};
    use throng_wire::link::GatewayId;
    use throng_wire::peer::PeerVersions;
    use throng_wire::{Epoch, ServerTs};

    use super::*;

    pub(crate) fn hello(role: PeerRole) -> PeerHello {
        PeerHello {
            versions: PeerVersions::OURS,
            role,
            cluster: [1; 16],
            shards: 8,
            epoch: Epoch(1),
            founded: None,
            node_name: String::new(),
            address: None,
            first_shard: throng_wire::ShardId(0),
        }
    }

    #[test]
    fn only_a_young_cluster_yields_and_only_to_an_older_one() {
        let founded =
            |node, ms| PeerHello { founded: Some(ServerTs(ms)), ..hello(PeerRole::Node(NodeId(node))) };
        let [older, newer] = [founded(1, 1_000), founded(2, 2_000)];
        assert!(is_superseded(&newer, &older, 3_000));
        assert!(!is_superseded(&older, &newer, 3_000));
        assert!(!is_superseded(&newer, &older, 3_602_000));
        assert!(!is_superseded(&newer, &PeerHello { cluster: [2; 16], ..older.clone() }, 3_000));
        assert!(refusal(&older, &newer).is_some_and(|reason| reason.contains("founded twice")));
    }

    #[test]
    fn peers_without_a_common_version_or_with_an_unknown_role_are_refused_in_one_sentence() {
        let own = hello(PeerRole::Node(NodeId(1)));
        let peer = hello(PeerRole::Node(NodeId(2)));
        assert_eq!(refusal(&own, &peer), None);
        let newer = PeerVersions { min: PeerVersions::OURS.max + 1, max: PeerVersions::OURS.max + 2 };
        let refused = refusal(&own, &PeerHello { versions: newer, ..peer }).expect("no common version");
        assert!(refused.contains("this node speaks 1, the peer 2 to 3"), "{refused}");
        let refused = refusal(&own, &hello(PeerRole::Unknown)).expect("an unknown role");
        assert!(refused.contains("a role that this node does not know"), "{refused}");
    }

    #[test]
    fn a_hello_must_match_the_certificate_of_its_connection() {
        let cluster = [1; 16];
        let other = [2; 16];
        let own = hello(PeerRole::Node(NodeId(1)));
        let [two, three] = [2, 3].map(|number| PeerRole::Node(NodeId(number)));
        let loops = PeerRole::Gateway(GatewayId(7));
        let node = PeerName { cluster, kind: PeerKind::Node(NodeId(2)) };
        let gateway = PeerName { cluster, kind: PeerKind::Gateway };
        let foreign = PeerName { cluster: other, ..node };
        for (name, role, refused) in [
            (node, two, None),
            (node, loops, None),
            (gateway, loops, None),
            (node, three, Some("node 3, but its certificate belongs to node 2")),
            (gateway, two, Some("belongs to a gateway")),
            (foreign, two, Some("another cluster")),
            (foreign, loops, Some("another cluster")),
        ] {
            let said = impostor(name, &own, role);
            assert_eq!(said.is_some(), refused.is_some(), "{name} as {role:?}");
            assert!(said.unwrap_or_default().contains(refused.unwrap_or_default()), "{name} as {role:?}");
        }
    }

    #[test]
    fn a_node_joins_under_the_number_of_its_certificate() {
        let from = SocketAddr::from(([10, 0, 0, 4], 50_000));
        let node = Registration {
            join: JoinId([3; 16]),
            peer: ([0, 0, 0, 0], 4401).into(),
            client: None,
            ops: Some(([0, 0, 0, 0], 4402).into()),
            zone: String::new(),
            certificate: String::new(),
            speaks: Versions { oldest: 1, newest: 1 },
        };
        let asks = |number: Option<u64>| {
            let number = number.map(NodeId);
            write_entry(&[MetaCommand::Register { number, node: node.clone() }], ServerTs(0))
        };
        let got = |number, name: Option<PeerKind>| {
            let name = name.map(|kind| PeerName { cluster: [1; 16], kind });
            join_of(&asks(number), name, from).map(|command| match command {
                MetaCommand::Register { number, node } => {
                    assert_eq!(
                        (node.peer, node.ops),
                        (([10, 0, 0, 4], 4401).into(), Some(([10, 0, 0, 4], 4402).into()))
                    );
                    number.map(|number| number.0)
                }
                other => panic!("{other:?}"),
            })
        };
        let four = Some(PeerKind::Node(NodeId(4)));
        assert_eq!(got(None, None), Ok(None));
        assert_eq!(got(Some(4), None), Ok(Some(4)));
        assert_eq!(got(None, four), Ok(Some(4)));
        assert_eq!(got(Some(4), four), Ok(Some(4)));
        assert!(got(Some(5), four).is_err() && got(None, Some(PeerKind::Gateway)).is_err());
        let leave = write_entry(&[MetaCommand::Balance { replicas: 1 }], ServerTs(0));
        assert!([&leave[..], b"", b"x"].iter().all(|command| join_of(command, None, from).is_err()));
    }
}

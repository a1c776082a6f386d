//! The first frames of a peer link. They identify the peer and show whether it belongs to this cluster.

use core::net::SocketAddr;

use super::proto;
use crate::code::Code;
use crate::error::DecodeError;
use crate::ids::{Epoch, NodeId, ServerTs, ShardId};
use crate::limits::TEXT_MAX;
use crate::link::GatewayId;

/// Versions of the peer protocol that a program supports. A new message needs no new version, because older programs
/// answer or skip messages that they do not know. A new version is only needed for changes that older programs would
/// misinterpret.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerVersions {
    /// The oldest supported version.
    pub min: u32,
    /// The newest supported version.
    pub max: u32,
}

impl PeerVersions {
    /// The versions that this program supports.
    pub const OURS: Self = Self { min: 1, max: 1 };

    /// The version that a link uses: the newest that both ends support. Both ends derive the same version from the two
    /// hellos.
    pub fn negotiate(self, other: Self) -> Option<u32> {
        let newest = self.max.min(other.max);
        (newest >= self.min.max(other.min)).then_some(newest)
    }
}

impl core::fmt::Display for PeerVersions {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        let Self { min, max } = self;
        if min == max { write!(f, "{min}") } else { write!(f, "{min} to {max}") }
    }
}

/// The role of a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PeerRole {
    /// Router and storage of a node.
    Node(NodeId),
    /// One gateway loop.
    Gateway(GatewayId),
    /// A role that only newer programs know; the link is refused.
    Unknown,
}

/// First frame in both directions. The link is refused if there is no common version, or if cluster, shard count,
/// epoch or founding differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerHello {
    /// Versions of the peer protocol that the sender supports.
    pub versions: PeerVersions,
    /// The sender's role.
    pub role: PeerRole,
    /// The cluster's id, drawn when the cluster was formatted.
    pub cluster: [u8; 16],
    /// Number of shards, fixed when the cluster was formatted.
    pub shards: u32,
    /// The history epoch, drawn again by a restore from a backup; 0 from a gateway that does not know it yet.
    pub epoch: Epoch,
    /// When the cluster was founded, if the sender knows it.
    pub founded: Option<ServerTs>,
    /// The node's name for logs.
    pub node_name: String,
    /// The address on which a node accepts links; `None` from gateways. An unspecified IP address means the source
    /// address of the link: a node that listens on all interfaces does not know which of them other nodes can reach.
    pub address: Option<SocketAddr>,
    /// The first shard of the router loop that dials. The receiver gives the link to its own loop for that shard.
    pub first_shard: ShardId,
}

/// Why a hello was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerRefused {
    pub code: Code,
    /// The reason, for the log of the refused side.
    pub reason: String,
}

/// Shortens a text for a peer to the limit, at a character boundary.
fn text(text: &str) -> String {
    text[..text.floor_char_boundary(TEXT_MAX)].to_owned()
}

fn checked(text: String, name: &'static str) -> Result<String, DecodeError> {
    if text.len() > TEXT_MAX { Err(DecodeError::OverLimit(name, TEXT_MAX)) } else { Ok(text) }
}

impl From<&PeerHello> for proto::Hello {
    fn from(hello: &PeerHello) -> Self {
        Self {
            version_min: hello.versions.min,
            version_max: hello.versions.max,
            role: match hello.role {
                PeerRole::Node(node) => Some(proto::Role::Node(node.0)),
                PeerRole::Gateway(gateway) => Some(proto::Role::Gateway(gateway.0)),
                PeerRole::Unknown => None,
            },
            cluster: proto::Id::from(hello.cluster),
            shards: hello.shards,
            epoch: hello.epoch.0,
            founded: hello.founded.map(|ts| ts.0),
            node_name: text(&hello.node_name),
            address: hello.address.map(|address| address.to_string()).unwrap_or_default(),
            first_shard: hello.first_shard.0,
        }
    }
}

impl TryFrom<proto::Hello> for PeerHello {
    type Error = DecodeError;

    fn try_from(hello: proto::Hello) -> Result<Self, DecodeError> {
        Ok(Self {
            versions: PeerVersions { min: hello.version_min, max: hello.version_max },
            role: match hello.role {
                Some(proto::Role::Node(node)) => PeerRole::Node(NodeId(node)),
                Some(proto::Role::Gateway(gateway)) => PeerRole::Gateway(GatewayId(gateway)),
                None => PeerRole::Unknown,
            },
            cluster: hello.cluster.into(),
            shards: hello.shards,
            epoch: Epoch(proto::number(hello.epoch, "epoch")?),
            founded: hello.founded.map(ServerTs),
            node_name: checked(hello.node_name, "node_name")?,
            address: match hello.address.as_str() {
                "" => None,
                address => Some(address.parse().map_err(|_| DecodeError::BadValue("address"))?),
            },
            first_shard: ShardId(hello.first_shard),
        })
    }
}

impl From<&PeerRefused> for proto::Refused {
    fn from(refused: &PeerRefused) -> Self {
        Self { code: refused.code.0.into(), reason: text(&refused.reason) }
    }
}

impl TryFrom<proto::Refused> for PeerRefused {
    type Error = DecodeError;

    fn try_from(refused: proto::Refused) -> Result<Self, DecodeError> {
        Ok(Self { code: proto::code(refused.code)?, reason: checked(refused.reason, "reason")? })
    }
}

//! Commands and the entries that carry them.
//!
//! ```text
//!   version: u8 │ ts_ms: u64 │ count: u32 │ command × count
//!                                            └─ tag: u8 │ fields
//! ```
//!
//! The version is that of all replicated machines ([`crate::entry::VERSION`]).

use core::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use bytes::{BufMut, Bytes, BytesMut};
use throng_wire::ids::{NodeId, ServerTs, ShardId};

use super::registry::{JoinId, NodeState};
use crate::codec::{Corrupt, Reader, put_var};
use crate::entry::{EntryError, FIRST_VERSION, VERSION, Versions};
use crate::limits::{ENTRY_COMMANDS_MAX, META_NAME_MAX, META_REPLICAS_MAX, TS_MAX};

/// A node's description of itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Registration {
    /// A random id that the node draws once.
    pub join: JoinId,
    /// Address for other nodes and gateways.
    pub peer: SocketAddr,
    /// Address for clients.
    pub client: Option<SocketAddr>,
    /// Address of the operations port.
    pub ops: Option<SocketAddr>,
    /// Failure domain such as a rack or a zone, at most [`META_NAME_MAX`] bytes; empty if unknown.
    pub zone: String,
    /// The name in the node's peer certificate, at most [`META_NAME_MAX`] bytes; empty without TLS.
    pub certificate: String,
    /// Versions of the replicated machines that the node supports.
    pub speaks: Versions,
}

impl Registration {
    /// Fills in the parts of the peer address that the node did not know: the IP address if it listens on all
    /// interfaces, and the port if the system chose it. Its other ports use the same IP address.
    pub fn complete(&mut self, found: SocketAddr) {
        if self.peer.port() == 0 {
            self.peer.set_port(found.port());
        }
        let ip = found.ip().to_canonical();
        for address in [Some(&mut self.peer), self.client.as_mut(), self.ops.as_mut()].into_iter().flatten() {
            if address.ip().is_unspecified() {
                address.set_ip(ip);
            }
        }
    }
}

/// One command of the metadata group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MetaCommand {
    /// Registers the nodes that the cluster was formatted with, by number. The group's first leader proposes it;
    /// repeating it has no effect.
    Found(Vec<(NodeId, Registration)>),
    /// A node wants to join, or has new addresses or a new version.
    Register {
        /// The requested number, which must be above all assigned ones; `None` for the next free number.
        number: Option<NodeId>,
        node: Registration,
    },
    /// Sets whether a node takes part.
    SetState {
        node: NodeId,
        /// The new state.
        state: NodeState,
    },
    /// Moves one replica of a shard's Raft group.
    Move {
        shard: ShardId,
        /// The node that holds the replica now.
        from: NodeId,
        /// The active node that should hold it.
        to: NodeId,
    },
    /// Sets the replicas of a shard's Raft group.
    SetReplicas { shard: ShardId, nodes: Vec<NodeId> },
    /// Redistributes all shards over the active nodes with as few moves as possible.
    Balance {
        /// New number of replicas per shard, limited by the number of nodes; 0 keeps the current number.
        replicas: u8,
    },
    /// Halves all Raft groups until there are at least this many, or one for each shard.
    Split { groups: u32 },
    /// Allows commands of this machine version to be proposed.
    OpenVersion(u8),
}

/// Command tags. A number is never reused.
mod tag {
    pub(super) const FOUND: u8 = 1;
    pub(super) const REGISTER: u8 = 2;
    pub(super) const SET_STATE: u8 = 3;
    pub(super) const MOVE: u8 = 4;
    pub(super) const SET_REPLICAS: u8 = 5;
    pub(super) const BALANCE: u8 = 6;
    pub(super) const OPEN_VERSION: u8 = 7;
    pub(super) const SPLIT: u8 = 8;
}

/// Encodes an entry.
///
/// # Panics
/// If there are more commands than [`ENTRY_COMMANDS_MAX`] or a list or name is above its limit.
pub fn write_entry(commands: &[MetaCommand], ts: ServerTs) -> Bytes {
    assert!(commands.len() <= ENTRY_COMMANDS_MAX, "the proposer limits entries");
    let mut out = BytesMut::new();
    out.put_u8(FIRST_VERSION); // all commands here exist since the first version
    out.put_u64(ts.0.min(TS_MAX));
    out.put_u32(commands.len() as u32);
    commands.iter().for_each(|command| put_command(&mut out, command));
    out.freeze()
}

/// Decodes an entry. An empty payload is the entry that Raft itself adds at the start of a term.
///
/// # Errors
/// [`EntryError`] if the version or a command is unknown or the bytes do not parse. The replica stops.
pub fn read_entry(payload: &[u8]) -> Result<(ServerTs, Vec<MetaCommand>), EntryError> {
    let mut reader = Reader::new(payload);
    if payload.is_empty() {
        return Ok((ServerTs(0), Vec::new()));
    }
    let version = reader.u8("version")?;
    if !(FIRST_VERSION..=VERSION).contains(&version) {
        return Err(EntryError::Version(version));
    }
    let ts = ServerTs(reader.u64("ts")?);
    let count = reader.u32("count")? as usize;
    if count > ENTRY_COMMANDS_MAX {
        return Err(EntryError::Corrupt("count"));
    }
    let commands = (0..count).map(|_| command(&mut reader)).collect::<Result<_, EntryError>>()?;
    reader.end("end of entry")?;
    Ok((ts, commands))
}

fn put_command(out: &mut BytesMut, command: &MetaCommand) {
    match command {
        MetaCommand::Found(nodes) => {
            out.put_u8(tag::FOUND);
            assert!(nodes.len() <= META_REPLICAS_MAX, "a founding is one group");
            put_var(out, nodes.len() as u64);
            for (id, node) in nodes {
                put_var(out, id.0);
                put_registration(out, node);
            }
        }
        MetaCommand::Register { number, node } => {
            out.put_u8(tag::REGISTER);
            put_var(out, number.map_or(0, |number| number.0));
            put_registration(out, node);
        }
        MetaCommand::SetState { node, state } => {
            out.put_u8(tag::SET_STATE);
            put_var(out, node.0);
            out.put_u8(state_byte(*state));
        }
        MetaCommand::Move { shard, from, to } => {
            out.put_u8(tag::MOVE);
            out.put_u32(shard.0);
            put_var(out, from.0);
            put_var(out, to.0);
        }
        MetaCommand::SetReplicas { shard, nodes } => {
            out.put_u8(tag::SET_REPLICAS);
            out.put_u32(shard.0);
            put_nodes(out, nodes);
        }
        MetaCommand::Balance { replicas } => {
            out.put_u8(tag::BALANCE);
            out.put_u8(*replicas);
        }
        MetaCommand::Split { groups } => {
            out.put_u8(tag::SPLIT);
            out.put_u32(*groups);
        }
        MetaCommand::OpenVersion(version) => {
            out.put_u8(tag::OPEN_VERSION);
            out.put_u8(*version);
        }
    }
}

fn command(reader: &mut Reader<'_>) -> Result<MetaCommand, EntryError> {
    Ok(match reader.u8("tag")? {
        tag::FOUND => {
            let count = reader.count(1, "found.count")?;
            if count > META_REPLICAS_MAX {
                return Err(EntryError::Corrupt("found.count"));
            }
            let node = |reader: &mut Reader<'_>| Ok((NodeId(reader.var("found.id")?), registration(reader)?));
            MetaCommand::Found((0..count).map(|_| node(reader)).collect::<Result<_, Corrupt>>()?)
        }
        tag::REGISTER => {
            let number = Some(NodeId(reader.var("register.number")?)).filter(|number| number.0 > 0);
            MetaCommand::Register { number, node: registration(reader)? }
        }
        tag::SET_STATE => MetaCommand::SetState {
            node: NodeId(reader.var("state.node")?),
            state: state_of(reader.u8("state.state")?).ok_or(Corrupt("state.state"))?,
        },
        tag::MOVE => MetaCommand::Move {
            shard: ShardId(reader.u32("move.shard")?),
            from: NodeId(reader.var("move.from")?),
            to: NodeId(reader.var("move.to")?),
        },
        tag::SET_REPLICAS => {
            MetaCommand::SetReplicas { shard: ShardId(reader.u32("replicas.shard")?), nodes: nodes(reader)? }
        }
        tag::BALANCE => MetaCommand::Balance { replicas: reader.u8("balance.replicas")? },
        tag::SPLIT => MetaCommand::Split { groups: reader.u32("split.groups")? },
        tag::OPEN_VERSION => MetaCommand::OpenVersion(reader.u8("open.version")?),
        unknown => return Err(EntryError::UnknownCommand(unknown)),
    })
}

pub(super) fn put_nodes(out: &mut BytesMut, nodes: &[NodeId]) {
    put_var(out, nodes.len() as u64);
    nodes.iter().for_each(|node| put_var(out, node.0));
}

pub(super) fn nodes(reader: &mut Reader<'_>) -> Result<Vec<NodeId>, Corrupt> {
    let count = reader.count(1, "nodes.count")?;
    (0..count).map(|_| Ok(NodeId(reader.var("nodes.node")?))).collect()
}

pub(super) fn put_registration(out: &mut BytesMut, node: &Registration) {
    out.put_slice(&node.join.0);
    put_address(out, Some(node.peer));
    put_address(out, node.client);
    put_address(out, node.ops);
    put_name(out, &node.zone);
    put_name(out, &node.certificate);
    out.put_u8(node.speaks.oldest);
    out.put_u8(node.speaks.newest);
}

pub(super) fn registration(reader: &mut Reader<'_>) -> Result<Registration, Corrupt> {
    Ok(Registration {
        join: JoinId(reader.array("node.join")?),
        peer: address(reader)?.ok_or(Corrupt("node.peer"))?,
        client: address(reader)?,
        ops: address(reader)?,
        zone: name(reader)?,
        certificate: name(reader)?,
        speaks: Versions { oldest: reader.u8("node.oldest")?, newest: reader.u8("node.newest")? },
    })
}

fn put_name(out: &mut BytesMut, name: &str) {
    assert!(name.len() <= META_NAME_MAX, "names are checked on input");
    put_var(out, name.len() as u64);
    out.put_slice(name.as_bytes());
}

fn name(reader: &mut Reader<'_>) -> Result<String, Corrupt> {
    let length = reader.count(1, "name")?;
    let bytes = reader.take(length, "name")?;
    let text = core::str::from_utf8(bytes).map_err(|_| Corrupt("name"))?;
    if text.len() > META_NAME_MAX { Err(Corrupt("name")) } else { Ok(text.to_owned()) }
}

fn put_address(out: &mut BytesMut, address: Option<SocketAddr>) {
    let Some(address) = address else { return out.put_u8(0) };
    match address.ip() {
        IpAddr::V4(ip) => {
            out.put_u8(4);
            out.put_slice(&ip.octets());
        }
        IpAddr::V6(ip) => {
            out.put_u8(6);
            out.put_slice(&ip.octets());
        }
    }
    out.put_u16(address.port());
}

fn address(reader: &mut Reader<'_>) -> Result<Option<SocketAddr>, Corrupt> {
    let ip: IpAddr = match reader.u8("address")? {
        0 => return Ok(None),
        4 => Ipv4Addr::from(reader.array::<4>("address")?).into(),
        6 => Ipv6Addr::from(reader.array::<16>("address")?).into(),
        _ => return Err(Corrupt("address")),
    };
    Ok(Some(SocketAddr::new(ip, reader.u16("address")?)))
}

pub(super) fn state_byte(state: NodeState) -> u8 {
    match state {
        NodeState::Joining => 0,
        NodeState::Active => 1,
        NodeState::Leaving => 2,
        NodeState::Gone => 3,
    }
}

pub(super) fn state_of(byte: u8) -> Option<NodeState> {
    [NodeState::Joining, NodeState::Active, NodeState::Leaving, NodeState::Gone]
        .get(usize::from(byte))
        .copied()
}

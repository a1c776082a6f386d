//! `throng cluster renew`: gives the present members of a cluster new certificates, with new keys.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::Path;

use serde_json::json;
use throng_ops::client::{self, Connection, OPERATE_TIMEOUT};
use throng_ops::members::ClusterView;
use throng_ops::status::Status;
use throng_ops::tls::{CA_FILE, Credentials, RENEWAL_PATH};
use throng_runtime::tls::operations::{self, Trust};
use throng_runtime::tls::{PeerKind, PeerName};
use throng_runtime::{errln, outln};
use throng_wire::NodeId;

use crate::cli::ops_address;
use crate::cli::renew::RenewArgs;
use crate::error::Failure;
use crate::keys::peer_certificates::{self, Issued};
use crate::keys::reader;
use crate::settings::config::cluster_id;

/// A node or a separate gateway.
struct Member {
    number: u64,
    name: PeerName,
    ops: Option<SocketAddr>,
    /// Whether other nodes have taken over all its shards.
    is_replaced: bool,
}

/// Renews all certificates that it can.
///
/// # Errors
/// [`Failure`] if any member has not received its certificate.
pub(crate) fn run(args: &RenewArgs) -> Result<(), Failure> {
    let keys = args.data_dir.join("keys");
    let none = Err(Failure::Config("--ops is empty".into()));
    let members = args.ops.iter().fold(none, |found, ops| found.or_else(|_| members(&keys, ops)))?;
    let issue = |name| peer_certificates::issue_one(&keys, name, args.valid);
    if let Some(file) = &args.secret_patch {
        return write_patch(file, &members, issue);
    }
    let mut failures = 0;
    for member in &members {
        match deliver(&keys, member, &issue(member.name)?) {
            Ok(()) => outln!("node {} has a new certificate", member.number),
            Err(failure) if member.is_replaced => {
                errln!("node {} is leaving and has no shards, so it is skipped: {failure}", member.number);
            }
            Err(failure) => {
                errln!("node {}: {failure}", member.number);
                failures += 1;
            }
        }
    }
    match failures {
        0 => Ok(()),
        _ => Err(Failure::Runtime(format!(
            "{failures} of {} certificates were not renewed; repeat this when all run; after errors of TLS, check the clocks, and \
             replace one that has expired with `throng cluster certs`",
            members.len()
        ))),
    }
}

/// Asks a node for the members. Its certificate shows that the authority is the right one.
fn members(keys: &Path, address: &str) -> Result<Vec<Member>, Failure> {
    let ops = ops_address(address).map_err(|error| Failure::runtime(address, error))?;
    let node = connect(keys, ops, Trust::AnyNode)?;
    let status: Status = client::parse(ops, &node.get_text("/status")?, "a valid status")?;
    let view: ClusterView = client::parse(ops, &node.get_text("/cluster")?, "valid cluster metadata")?;
    if view.nodes.is_empty() {
        return Err(Failure::Runtime(format!("{ops} does not know the members of its cluster yet")));
    }
    let cluster = cluster_id(&status.cluster)?;
    let is_replaced = |node| {
        view.shards_of(node) == 0 && view.nodes.iter().any(|it| it.node == node && it.state == "leaving")
    };
    let member = |number, kind, ops| Member {
        number,
        name: PeerName { cluster, kind },
        ops,
        is_replaced: is_replaced(number),
    };
    let nodes = view.nodes.iter().filter(|it| it.state != "gone");
    let nodes = nodes.map(|it| member(it.node, PeerKind::Node(NodeId(it.node)), it.ops_address()));
    // One that is lost may only be paused or cut off, unless it has started again.
    let is_running = |node| status.gateways.iter().any(|it| it.node == node && !it.is_lost());
    let running =
        status.gateways.iter().filter(|it| it.state != "stopping" && !(it.is_lost() && is_running(it.node)));
    let separate = running.filter(|it| view.nodes.iter().all(|node| node.node != it.node));
    Ok(nodes.chain(separate.map(|it| member(it.node, PeerKind::Gateway, Some(it.ops_address())))).collect())
}

/// The new key goes only to a process that has a valid certificate with the same name.
fn deliver(keys: &Path, member: &Member, Issued { certificate, key }: &Issued) -> Result<(), Failure> {
    let ops =
        member.ops.ok_or_else(|| Failure::Runtime("it has not registered its operations port".into()))?;
    connect(keys, ops, Trust::Only(member.name))?.post_text(RENEWAL_PATH, &format!("{certificate}{key}"))?;
    Ok(())
}

fn connect(keys: &Path, ops: SocketAddr, trust: Trust) -> Result<Connection, Failure> {
    let tls =
        operations::client(&keys.join(CA_FILE), trust).map_err(|error| Failure::Config(error.to_string()))?;
    let token =
        reader::token(keys).map_err(|error| Failure::Config(format!("{error}; copy it from a node")))?;
    Ok(Connection::secure(ops, Credentials { tls, token }, OPERATE_TIMEOUT))
}

/// Writes a JSON Merge Patch (RFC 7396) for a Kubernetes Secret. It always has the certificate for gateways.
fn write_patch(
    file: &Path,
    members: &[Member],
    issue: impl Fn(PeerName) -> Result<Issued, Failure>,
) -> Result<(), Failure> {
    let gateway = PeerName { kind: PeerKind::Gateway, ..members[0].name };
    let mut data = BTreeMap::new();
    for name in members.iter().map(|member| member.name).filter(|name| *name != gateway).chain([gateway]) {
        let files = peer_certificates::files(Path::new(""), name.kind);
        let Issued { certificate, key } = issue(name)?;
        data.extend([(files.certificate, certificate), (files.key, key)]);
    }
    throng_tokens::replace_private(file, json!({ "stringData": data }).to_string().as_bytes())?;
    outln!("{} certificates in {}", data.len() / 2, file.display());
    Ok(())
}

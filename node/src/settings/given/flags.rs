//! The settings that the flags of `throng serve` replace.

use std::fmt::Display;
use std::path::PathBuf;

use clap::ValueEnum;
use toml::{Table, Value};

use crate::cli::ServeArgs;

/// Returns the values of the flags as they would be written in the file.
pub(super) fn of(args: &ServeArgs) -> impl Iterator<Item = (&'static str, Value)> {
    let path = |path: &Option<PathBuf>| text(&path.as_ref().map(|path| path.display()));
    let peers = |peers: &Vec<String>| {
        let pairs = peers.iter().filter_map(|peer| peer.split_once('='));
        pairs.map(|(node, address)| (node.to_owned(), address.into())).collect::<Table>().into()
    };
    let all = [
        ("data_dir", path(&args.data_dir)),
        ("listen", text(&args.listen)),
        ("peer_listen", text(&args.peer_listen)),
        ("ops_listen", text(&args.ops_listen)),
        ("roles", args.role.as_ref().map(|roles| Value::Array(roles.iter().filter_map(name).collect()))),
        ("join", args.join.clone().map(Value::from)),
        ("zone", text(&args.zone)),
        ("keys", path(&args.keys)),
        ("domain", args.domain.clone().map(Value::from)),
        ("tls_cert", path(&args.tls_cert)),
        ("tls_key", path(&args.tls_key)),
        ("peer_cert", path(&args.peer_cert)),
        ("peer_key", path(&args.peer_key)),
        ("peer_ca", path(&args.peer_ca)),
        ("loops", number(args.loops)),
        ("quic_loops", number(args.quic_loops)),
        ("router_loops", number(args.router_loops)),
        ("backend", text(&args.backend)),
        ("cluster.node_id", number(args.node_id)),
        ("cluster.cluster_id", text(&args.cluster_id)),
        ("cluster.shards", number(args.shards)),
        ("cluster.peers", args.peers.as_ref().map(peers)),
        ("discovery.region", text(&args.region)),
        ("discovery.public_urls", args.public_url.clone().map(Value::from)),
        ("accounts.file", path(&args.accounts_file)),
        ("latency.probes", args.probes.map(Value::from)),
        ("log.format", args.log_format.as_ref().and_then(name)),
    ];
    all.into_iter().filter_map(|(path, value)| Some((path, value?)))
}

fn text(value: &Option<impl Display>) -> Option<Value> {
    value.as_ref().map(|value| value.to_string().into())
}

fn number(value: Option<impl TryInto<i64>>) -> Option<Value> {
    value?.try_into().ok().map(Value::Integer)
}

fn name(value: &impl ValueEnum) -> Option<Value> {
    Some(value.to_possible_value()?.get_name().into())
}

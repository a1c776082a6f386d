//! Selects the nodes that a command sends requests to.

use std::net::SocketAddr;

use crate::cli::NodesArgs;
use crate::error::Failure;
use crate::operate::local_cluster;
use crate::operate::operator::Operator;

/// Returns the operations addresses from the arguments or from a local cluster, and the operator token for them.
pub(crate) fn nodes(args: &NodesArgs) -> Result<(Vec<SocketAddr>, Operator), Failure> {
    match &args.cluster {
        Some(dir) => Ok((local_cluster::ops_addresses(dir)?, Operator::of(dir)?)),
        None => {
            let first = args.ops.first().ok_or_else(|| Failure::Config("--ops is empty".into()))?;
            Ok((args.ops.clone(), Operator::find(&args.operator, *first)?))
        }
    }
}

//! `throng confirm-restore`.

use throng_ops::client::{self, OPERATE_TIMEOUT};
use throng_runtime::{out, outln};

use crate::cli::NodesArgs;
use crate::error::Failure;
use crate::operate::nodes::nodes;

/// Lets retention delete again. It confirms the given nodes, and then the other members of their cluster.
///
/// # Errors
/// [`Failure::Runtime`] if a node does not answer. The command can be repeated.
pub(crate) fn run(args: &NodesArgs) -> Result<(), Failure> {
    let (mut addresses, operator) = nodes(args)?;
    let statuses = addresses.iter().map(|ops| client::status(*ops)).collect::<Result<Vec<_>, _>>()?;
    for member in client::cluster(addresses[0])?.nodes {
        if member.state == "gone"
            || statuses.iter().any(|it| it.router.is_some() && it.ready.node == member.node)
        {
            continue;
        }
        // A drill may have the same id and token, and a loopback address means another node on each machine.
        let is_member = |ops: &_| {
            client::status(*ops).is_ok_and(|it| (it.epoch, it.ready.node) == (statuses[0].epoch, member.node))
        };
        let missing = || {
            Failure::Runtime(format!("node {} does not answer; start it, or list it in --ops", member.node))
        };
        addresses.push(member.ops_address().filter(is_member).ok_or_else(missing)?);
    }
    for ops in addresses {
        out!("{ops}: {}", operator.post(ops, "/restore/confirm", "", OPERATE_TIMEOUT)?);
    }
    outln!("retention applies again");
    Ok(())
}

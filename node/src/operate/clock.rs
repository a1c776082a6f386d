//! `throng confirm-clock`.

use std::collections::BTreeSet;

use throng_base::CLOCK_TOLERANCE_MS;
use throng_ops::client::{self, OPERATE_TIMEOUT};
use throng_runtime::out;

use crate::cli::NodesArgs;
use crate::error::Failure;
use crate::operate::nodes::nodes;

/// Makes each node trust its system clock.
///
/// # Errors
/// [`Failure::Runtime`] if a node does not answer, or the other nodes would overrule these. Retention would have used
/// the wrong time by then.
pub(crate) fn confirm(args: &NodesArgs) -> Result<(), Failure> {
    let (addresses, operator) = nodes(args)?;
    let statuses = addresses.iter().map(|ops| client::status(*ops)).collect::<Result<Vec<_>, _>>()?;
    let members = client::cluster(addresses[0])?.nodes.iter().filter(|member| member.state != "gone").count();
    let voters: BTreeSet<_> =
        statuses.iter().filter(|it| it.router.is_some()).map(|it| it.ready.node).collect();
    let first_ms = statuses[0].clock.system_ms;
    let agree = statuses.iter().all(|it| it.clock.system_ms.abs_diff(first_ms) <= CLOCK_TOLERANCE_MS as u64);
    if !agree || 2 * voters.len() <= members {
        return Err(Failure::Runtime(format!(
            "the cluster takes the time of a majority of its {members} nodes; list such a majority in --ops, and only nodes \
             whose system clocks are right"
        )));
    }
    for ops in addresses {
        out!("{ops}: {}", operator.post(ops, "/clock/confirm", "", OPERATE_TIMEOUT)?);
    }
    Ok(())
}

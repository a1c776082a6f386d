//! `throng confirm-clock`.

use std::time::Duration;

use throng_ops::client::{self, OPERATE_TIMEOUT};
use throng_ops::health::Component;
use throng_runtime::out;

use crate::cli::NodesArgs;
use crate::error::Failure;
use crate::operate::nodes::nodes;

/// Time for a node to compare its clock with those of the others. It does so every second.
const COMPARISON: Duration = Duration::from_millis(2_500);

/// Makes each node trust its system clock.
///
/// # Errors
/// [`Failure::Runtime`] if a node does not answer, or a majority of the nodes overrules it.
pub(crate) fn confirm(args: &NodesArgs) -> Result<(), Failure> {
    let (addresses, operator) = nodes(args)?;
    for &ops in &addresses {
        out!("{ops}: {}", operator.post(ops, "/clock/confirm", "", OPERATE_TIMEOUT)?);
    }
    std::thread::sleep(COMPARISON);
    for ops in addresses {
        if let Some(Some(_)) = client::status(ops)?.health.get(&Component::Clock) {
            return Err(Failure::Runtime(format!(
                "{ops} has returned to the time of the other nodes; if theirs is wrong, list all nodes in --ops"
            )));
        }
    }
    Ok(())
}

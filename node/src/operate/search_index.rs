//! `throng search rebuild`.

use throng_ops::client::OPERATE_TIMEOUT;
use throng_runtime::out;

use crate::cli::NodesArgs;
use crate::error::Failure;
use crate::operate::nodes::nodes;

/// Has each node build a new search index.
///
/// # Errors
/// [`Failure::Runtime`] if a node does not answer.
pub(crate) fn rebuild(args: &NodesArgs) -> Result<(), Failure> {
    let (addresses, operator) = nodes(args)?;
    for ops in addresses {
        out!("{ops}: {}", operator.post(ops, "/search/rebuild", "", OPERATE_TIMEOUT)?);
    }
    Ok(())
}

//! `throng adopt-files`.

use throng_ops::client::OPERATE_TIMEOUT;
use throng_runtime::out;

use crate::cli::ClusterOpsArgs;
use crate::error::Failure;
use crate::operate::operator::Operator;

/// Hands the store of files over to the cluster of a node.
///
/// # Errors
/// [`Failure::Runtime`] if the node or the store does not answer.
pub(crate) fn adopt(args: &ClusterOpsArgs) -> Result<(), Failure> {
    out!(
        "{}",
        Operator::find(&args.operator, args.ops)?.post(
            args.ops,
            "/files/adopt",
            "",
            OPERATE_TIMEOUT + throng_media::limits::HEARTBEAT_LIFE
        )?
    );
    Ok(())
}

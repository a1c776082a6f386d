//! Where the Raft groups of a restored cluster begin.

use std::sync::mpsc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use throng_ops::restore::{Group, Plan};
use throng_router_core::{Applied, AppliedRow, applied_row};
use throng_storage::{Opened, Report};
use throng_storage_core::entry::{Conf, HardState, Mark, Record};
use throng_storage_core::groups::PersistToken;
use throng_storage_core::state::Change;
use throng_wire::ShardId;

/// Time limit for the first commit of the log.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(60);

/// The entry after which the logs begin. The shards of a group were captured at different entries of the old ones.
const BEGIN: Applied = Applied { index: 1, term: 1 };

/// Replaces the own row of a shard, which has the group and the members of the old cluster.
pub(crate) fn first_row(shard: u32, group: &Group, version: u8) -> Change {
    let Applied { index, term } = BEGIN;
    let row = AppliedRow {
        index,
        term,
        version,
        conf: Some(conf(group)),
        group: group.shards.clone(),
        splits: Vec::new(),
    };
    applied_row(ShardId(shard), shard, &row)
}

/// Writes the first commit of the log, and closes the stores.
pub(super) fn begin(opened: Opened, plan: &Plan) -> Result<()> {
    let node = opened.format.node.0;
    let records = plan.groups.iter().filter(|group| group.has(node)).map(|group| first_record(group, node));
    let (sender, reports) = mpsc::channel();
    let writer = opened.log.start(move |report| drop(sender.send(report)))?;
    writer.submit(PersistToken(1), records.collect()).map_err(|error| anyhow!("{error}"))?;
    match reports.recv_timeout(COMMIT_TIMEOUT).context("the first commit of the log")? {
        Report::Durable(_) => Ok(()),
        Report::Fatal(why) => bail!("{why}"),
    }
}

fn first_record(group: &Group, node: u64) -> Record {
    let Applied { index, term } = BEGIN;
    let shard = group.shards.start;
    let mark =
        Mark { index, term, peer: node, replica: shard, conf: conf(group), reset: true, is_suspect: false };
    let hard_state = Some(HardState { term, vote: 0, commit: index });
    Record { shard: ShardId(shard), hard_state, mark: Some(mark), entries: Vec::new() }
}

fn conf(group: &Group) -> Conf {
    Conf { voters: group.voters.clone(), learners: group.learners.clone(), ..Conf::default() }
}

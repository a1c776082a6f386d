//! `POST /cluster`: changes the nodes of the cluster and the placement of shards.

use std::time::{Duration, Instant};

use anyhow::Context;
use throng_observability::status::{cluster_view, metadata};
use throng_ops::members::{COMMAND_TIMEOUT, Change, POLL_EVERY, UNAVAILABLE_MAX};
use throng_router::{RouterHandle, RouterInput};
use throng_router_core::meta::{MetaCommand, MetaDone, MetaError, NodeState};
use throng_wire::{NodeId, ShardId};

/// Sends a change to the metadata group and waits for the result. After an error, nothing has changed.
pub(crate) fn carry_out(change: &Change, router: &RouterHandle) -> anyhow::Result<String> {
    let deadline = Instant::now() + UNAVAILABLE_MAX;
    let command = command(change, router)?;
    loop {
        let (reply, answer) = crossbeam_channel::bounded(1);
        router.first().send(RouterInput::Meta(Box::new(command.clone()), reply));
        match answer.recv_timeout(COMMAND_TIMEOUT).context("the router loop does not answer")? {
            Ok(MetaDone::Changed(epoch)) => {
                await_epoch(router, epoch);
                return Ok(format!("changed, epoch {epoch} of the map\n"));
            }
            Ok(MetaDone::Unchanged | MetaDone::Registered(_)) => return Ok("nothing to change\n".into()),
            Err(MetaError::Unavailable) if Instant::now() < deadline => std::thread::sleep(POLL_EVERY),
            Err(error) => anyhow::bail!("{error}"),
        }
    }
}

fn command(change: &Change, router: &RouterHandle) -> anyhow::Result<MetaCommand> {
    let state = |node, state| MetaCommand::SetState { node: NodeId(node), state };
    Ok(match *change {
        Change::Leave { node } => state(node, NodeState::Leaving),
        Change::Stay { node } => state(node, NodeState::Active),
        Change::Gone { node } => state(node, NodeState::Gone),
        Change::Move { shard, from, to } => {
            MetaCommand::Move { shard: ShardId(shard), from: NodeId(from), to: NodeId(to) }
        }
        Change::Balance { replicas: 0 } => {
            let meta = metadata(router).context("the router loop does not answer")?;
            MetaCommand::Balance { replicas: meta.default_replicas() }
        }
        Change::Balance { replicas } => MetaCommand::Balance { replicas },
        Change::Split { groups } => MetaCommand::Split { groups },
    })
}

/// Waits until this node has applied the change too, because the next request may read it here.
fn await_epoch(router: &RouterHandle, epoch: u64) {
    let deadline = Instant::now() + COMMAND_TIMEOUT;
    while cluster_view(router).is_some_and(|view| view.epoch < epoch) && Instant::now() < deadline {
        std::thread::sleep(Duration::from_millis(5));
    }
}

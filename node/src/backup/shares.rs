//! Lets all nodes write their shards to the bucket of a backup at the same time. Each node gets one attempt.

use std::collections::BTreeMap;
use std::io::BufReader;
use std::net::SocketAddr;

use anyhow::{Context, bail};
use throng_ops::backup::{ChainKey, Order, Share};
use throng_runtime::errln;

use super::Backup;
use crate::archive::shard::{Copied, Report};
use crate::archive::target::Target;

/// Gives each node a copy of `empty` with its shards, and returns those that were written.
pub(super) fn write(backup: &Backup<'_>, empty: &Share, key: Option<&ChainKey>) -> BTreeMap<u32, Copied> {
    let mut shares = BTreeMap::new();
    for number in 0..empty.contents.shards {
        if let Ok(ops) = backup.node_for(&Order::Shard { number, is_current: empty.contents.is_current }) {
            shares.entry(ops).or_insert_with(|| empty.clone()).shards.push(number);
        }
    }
    let of_node = |ops, share: Share| {
        let mut written = Vec::new();
        if let Err(reason) = follow(backup, ops, &share, key, &mut written) {
            let rest = share.shards.len() - written.len();
            errln!("this command copies {rest} shards that the node at {ops} has not written: {reason}");
        }
        written
    };
    std::thread::scope(|scope| {
        let nodes: Vec<_> =
            shares.into_iter().map(|(ops, share)| scope.spawn(move || of_node(ops, share))).collect();
        nodes.into_iter().flat_map(|node| node.join().unwrap_or_default()).map(|it| (it.shard, it)).collect()
    })
}

fn follow(
    backup: &Backup<'_>,
    ops: SocketAddr,
    share: &Share,
    key: Option<&ChainKey>,
    written: &mut Vec<Copied>,
) -> anyhow::Result<()> {
    let order = match key {
        Some(key) => Order::EncryptedShare(share.clone(), key.clone()),
        None => Order::Share(share.clone()),
    };
    let answer = BufReader::new(backup.ask(ops, &order)?);
    let mut reports = serde_json::Deserializer::from_reader(answer).into_iter::<Report>();
    for shard in &share.shards {
        match reports.next().context("it has stopped")?? {
            Report::Written(copied) if copied.shard == *shard => written.push(copied),
            Report::Written(_) => bail!("it has written another shard"),
            Report::Failed(reason) => bail!(reason),
        }
    }
    Ok(())
}

/// Makes the files of a shard part of the backup, or deletes them. Only the store of the first node decides that a blob is lost.
pub(super) fn accept(copied: &Copied, target: &mut Target) -> bool {
    let is_complete = copied.lost_blobs == 0 && copied.files().all(|(name, file)| target.adopt(&name, file));
    if !is_complete {
        errln!("this command copies shard {} again, because the copy of its node lacks files", copied.shard);
        copied.files().for_each(|(name, _)| target.reject(&name));
    }
    is_complete
}

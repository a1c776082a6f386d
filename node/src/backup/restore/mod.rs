//! `throng restore`: fills a cluster that waits for it, or the data directory of a single node (decision 0076).
//!
//! ```text
//!   check the backup and the nodes ─► each shard to its replicas, blobs ─► repair the inboxes ─► repeat the ledger
//!   ─► all nodes are prepared ─► the first node takes the database and the store of files ─► the nodes start
//! ```
//!
//! A command that is interrupted before all nodes are prepared begins again with a new epoch. A later one continues.

mod cache;
mod cluster;
mod ledger;
mod node;
mod plan;
mod report;

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fs;
use std::io::{self, BufReader, Read};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use throng_media::Variant;
use throng_media::backup::Packed;
use throng_ops::client;
use throng_ops::members::POLL_EVERY;
use throng_ops::restore::{Accounts, Choices, Order, Plan};
use throng_router_core::machines::{Logins, Repeats, repair, repeat};
use throng_runtime::{noteln, outln};
use throng_storage_core::state::WriteBatch;
use throng_wire::ShardId;
use throng_wire::frame::Blob;

use self::cache::Cache;
use self::cluster::Cluster;
use self::ledger::Entries;
use self::node::Node;
use super::count_accounts;
use super::unlock::unlock;
use crate::archive::manifest::{ACCOUNTS, part_name};
use crate::archive::part::Part;
use crate::archive::rows;
use crate::archive::source::Source;
use crate::cli::RestoreArgs;
use crate::error::Failure;
use crate::settings::memory::{self, MemoryLimit};
use crate::staging::{UNFINISHED, first_row, prepared};

const PROGRESS_EVERY: Duration = Duration::from_secs(10);

/// How long the command waits until the restored cluster serves.
const START_MAX: Duration = Duration::from_secs(120);

/// Restores a backup.
///
/// # Errors
/// [`Failure`] if the backup is incomplete or damaged, or a node, the database or the store of files is in use.
pub(crate) fn run(args: &RestoreArgs) -> Result<(), Failure> {
    let mut source = Source::open(&args.from)?;
    let keys = unlock(&mut source, &args.token_key)?.unwrap_or_default();
    let manifest = source.manifest();
    outln!("restoring {manifest}");
    if !args.without_files {
        source.check_complete(args.accept_lost_files)?;
    }
    source.check(!args.without_files)?;
    let (accounts, count) = open_accounts(&source)?.unzip();
    let ledger = Entries::read(args, &source)?;
    let choices = Choices {
        origins: manifest.origins(),
        backup: manifest.checksum(),
        backup_ms: manifest.created_ms,
        backup_epoch: manifest.epoch,
        replicas: args.replicas,
        accounts: match (count, args.without_accounts) {
            _ if args.adopt_database => Accounts::Adopt(manifest.cluster.clone()),
            (None, _) | (Some(0), true) => Accounts::None,
            (Some(_), true) => Accounts::Later,
            (Some(_), false) => Accounts::Fill,
        },
        has_files: !args.without_files && source.has_blobs(),
        has_keys: !keys.is_empty(),
        keeps_logins: args.keep_logins,
        keeps_webhooks: args.keep_logins || args.keep_webhooks,
    };
    let is_local = args.ops.is_empty();
    let unfinished =
        if args.data_dir.exists() { args.data_dir.join(UNFINISHED) } else { args.data_dir.clone() };
    let nodes = if is_local { vec![Node::local(args, &choices)?] } else { node::find(args, &choices)? };
    let restored = restore(&nodes, &source, choices, &keys, accounts, &ledger);
    drop(nodes);
    if restored.is_err() && is_local && prepared(&args.data_dir).is_none() {
        let _ = fs::remove_dir_all(unfinished); // otherwise the next attempt removes it
    }
    report::print(args, &source, &restored?, count.unwrap_or(0));
    if is_local { Ok(()) } else { await_service(&args.ops, manifest.shards) }
}

/// Waits until all nodes are ready and every shard has a leader. The search index may take hours more.
fn await_service(nodes: &[SocketAddr], shards: u32) -> Result<(), Failure> {
    let deadline = Instant::now() + START_MAX;
    let led = |&ops| {
        let status = client::get(ops, "/readyz").and_then(|_| client::status(ops));
        status.map(|status| status.router.map_or(0, |router| router.serving))
    };
    loop {
        let reason = match nodes.iter().map(led).sum::<Result<usize, _>>() {
            Ok(led) if led >= shards as usize => break,
            Ok(led) => format!("{led} of {shards} shards have a leader"),
            Err(error) => error.to_string(),
        };
        if Instant::now() >= deadline {
            return Err(Failure::NotReady(format!(
                "the data is restored, but the cluster does not serve yet: {reason}; see the logs of the nodes, and go on with `throng cluster wait`"
            )));
        }
        std::thread::sleep(POLL_EVERY);
    }
    outln!("the cluster serves; `throng cluster wait` tells when it has also built its search index");
    Ok(())
}

/// Returns the file of the accounts, and their number.
pub(super) fn open_accounts(source: &Source) -> Result<Option<(Part, u64)>, Failure> {
    let Some(checksum) = &source.manifest().accounts else { return Ok(None) };
    let file = source.file(ACCOUNTS, checksum)?;
    let count = count_accounts(&file).map_err(|why| source.failure(ACCOUNTS, why))?;
    Ok(Some((file, count)))
}

/// All steps begin with the first node, so of two commands at the same time only one can start any node.
fn restore(
    nodes: &[Node],
    source: &Source,
    choices: Choices,
    keys: &[u8],
    accounts: Option<Part>,
    ledger: &Entries,
) -> Result<Plan, Failure> {
    let plan = if let Some(plan) = plan::unfinished(nodes, &choices) {
        outln!("continuing an interrupted restore, which has copied all shards");
        plan.clone()
    } else {
        let (plan, metadata) = plan::new(nodes, source.manifest(), choices)?;
        for node in nodes {
            node.order(plan.epoch, Order::Begin(plan.clone()), keys)?;
        }
        // A node may be restored next to the command.
        let room = memory::available(MemoryLimit::find(None, false).ok().flatten().as_ref()) / 4;
        let cache = RefCell::new(Cache::new(plan.shards, room as usize));
        fill(Cluster { plan: &plan, nodes, cache: &cache }, source, &metadata, &ledger.repeats())?;
        plan
    };
    // A first node that serves has taken this step.
    if let Some(first) = nodes.first().filter(|node| node.waiting.node == plan.nodes[0]) {
        match accounts.filter(|_| plan.choices.accounts == Accounts::Fill) {
            Some(file) => first.order(plan.epoch, Order::Commit, file)?,
            None => first.order(plan.epoch, Order::Commit, io::empty())?,
        };
        first.order(plan.epoch, Order::Erase, ledger.erasures().as_bytes())?;
    }
    for node in nodes {
        node.order(plan.epoch, Order::Start, io::empty())?;
    }
    Ok(plan)
}

/// Sends the rows and the blobs, until all nodes are prepared.
fn fill(
    cluster: Cluster<'_>,
    source: &Source,
    metadata: &WriteBatch,
    repeats: &Repeats,
) -> Result<(), Failure> {
    let Plan { shards, ref choices, .. } = *cluster.plan;
    let mut files = 0;
    let mut names_blobs = false;
    let mut reported = Instant::now();
    cluster.write(metadata).map_err(|error| Failure::Runtime(error.0))?;
    for shard in 0..shards {
        let named = send_rows(cluster, shard, &source.rows(shard)?);
        let named = named.map_err(|why| source.failure(&part_name(shard), why))?;
        names_blobs |= !named.is_empty();
        for (pack, name) in choices.has_files.then(|| source.packs(shard)).into_iter().flatten() {
            files += send_blobs(cluster, pack?, &named).map_err(|why| source.failure(&name, why))?;
        }
        if reported.elapsed() >= PROGRESS_EVERY {
            noteln!("{} of {shards} shards are copied", shard + 1);
            reported = Instant::now();
        }
    }
    if choices.has_files {
        outln!("{files} files restored");
    }
    let logins = if choices.keeps_logins { Logins::Keep } else { Logins::End };
    let repaired = repair(cluster, shards, logins, |batch| cluster.write(batch));
    let repaired = repaired.map_err(|error| Failure::runtime("cannot repair the inboxes", error))?;
    outln!("{repaired} inbox rows recomputed from their channels");
    repeat(cluster, shards, repeats, |batch| cluster.write(batch))
        .map_err(|error| Failure::runtime("cannot repeat the erasures and the legal holds", error))?;
    cluster.prepare(names_blobs)
}

/// Returns the blobs that the rows name.
fn send_rows(cluster: Cluster<'_>, shard: u32, files: &[Part]) -> anyhow::Result<BTreeSet<Blob>> {
    let (own, named) = rows::read(files, (shard, cluster.plan.shards), |batch| Ok(cluster.write(batch)?))?;
    cluster.write(&vec![first_row(shard, cluster.group_of(ShardId(shard))?, own.version)])?;
    Ok(named)
}

/// Sends the named blobs of a pack, and returns their number. The others were deleted before the backup ended.
fn send_blobs(cluster: Cluster<'_>, pack: Part, named: &BTreeSet<Blob>) -> anyhow::Result<u64> {
    let mut pack = BufReader::new(pack);
    let mut count = 0;
    while let Some(packed) = Packed::read(&mut pack)? {
        if named.contains(&packed.blob) {
            let object = io::Cursor::new(packed.encode()).chain(pack.by_ref().take(packed.size));
            cluster.nodes[0].order(cluster.plan.epoch, Order::Blob, object)?;
            count += u64::from(packed.variant == Variant::Original);
        } else {
            pack.seek_relative(packed.size.try_into()?)?;
        }
    }
    Ok(count)
}

//! A node that is being restored: a process that waits for that, or a data directory on this machine.

use std::fs::{self, File, TryLockError};
use std::io::{self, Read};
use std::net::Ipv4Addr;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use throng_database::Database;
use throng_media::Location;
use throng_ops::client::{self, Connection, OPERATE_TIMEOUT};
use throng_ops::restore::{Choices, Order, Request, Waiting};
use throng_runtime::create_private_dir;
use throng_storage_core::state::{Change, Rows, WriteBatch};
use throng_wire::NodeId;

use crate::backup::move_accounts::postgres;
use crate::cli::{OperatorArgs, RestoreArgs};
use crate::error::Failure;
use crate::operate::operator::Operator;
use crate::settings::accounts::DATABASE_FILE;
use crate::settings::config::cluster_id;
use crate::settings::media::MEDIA_FOLDER;
use crate::staging::{Destination, Staging, UNFINISHED, batch, prepared};

/// Time limit for one step. The longest stores all accounts in one transaction.
const STEP_TIME_MAX: Duration = Duration::from_secs(6 * 3_600);

pub(super) struct Node {
    pub(super) waiting: Waiting,
    link: Link,
    /// Keeps a second command out of a data directory on this machine.
    _lock: Option<File>,
}

enum Link {
    Remote(Connection),
    Local(Box<Mutex<Staging>>),
}

/// Returns the nodes in `--ops` that wait, by their numbers. The others must have been started by an interrupted command
/// with these choices.
pub(super) fn find(args: &RestoreArgs, choices: &Choices) -> Result<Vec<Node>, Failure> {
    let token = OperatorArgs { data_dir: Some(args.data_dir.clone()), ops_token: args.ops_token.clone() };
    let mut nodes = Vec::<Node>::new();
    let mut serving = Vec::new();
    for &ops in &args.ops {
        match client::get(ops, "/restore") {
            Err(throng_ops::Error::Refused { .. }) => serving.push((ops, client::status(ops)?)),
            answer => nodes.push(Node {
                waiting: client::parse(ops, &answer?, "that it waits for a restore")?,
                link: Link::Remote(Operator::find(&token, ops)?.connect(ops, STEP_TIME_MAX)?),
                _lock: None,
            }),
        }
    }
    nodes.sort_by_key(|node| node.waiting.node);
    let epoch = super::plan::unfinished(&nodes, choices).map(|plan| plan.epoch);
    if let Some((ops, status)) = serving.iter().find(|(_, status)| Some(status.epoch) != epoch) {
        return Err(Failure::Runtime(format!(
            "{ops} serves cluster {} and is not waiting for a restore; repeat an interrupted restore with the same backup \
             and flags, or start all nodes with --await-restore and empty data directories",
            status.cluster
        )));
    }
    let mut numbers: Vec<_> = nodes.iter().map(|node| node.waiting.node).collect();
    numbers.extend(serving.iter().map(|(_, status)| status.ready.node));
    numbers.sort_unstable();
    for Waiting { node, cluster, nodes: peers, .. } in nodes.iter().map(|node| &node.waiting) {
        if *peers != numbers {
            return Err(Failure::Config(format!(
                "node {node} has the nodes {peers:?} in its peers, but --ops leads to {numbers:?}; list every node once"
            )));
        }
        if *cluster != nodes[0].waiting.cluster {
            return Err(Failure::Config(format!(
                "nodes {} and {node} have different cluster ids",
                numbers[0]
            )));
        }
    }
    // A node that refuses the token does not read the body, so a real order could fail with a broken connection instead.
    for &ops in &args.ops {
        if let Err(refused @ Failure::Config(_)) =
            Operator::find(&token, ops)?.post(ops, "/livez", "", OPERATE_TIMEOUT)
        {
            return Err(refused);
        }
    }
    Ok(nodes)
}

impl Node {
    /// Returns the single node of `--data-dir`.
    pub(super) fn local(args: &RestoreArgs, choices: &Choices) -> Result<Self, Failure> {
        let data_dir = &args.data_dir;
        let dir = data_dir.join(UNFINISHED);
        let file = args.accounts_file.clone().unwrap_or_else(|| dir.join(DATABASE_FILE));
        let destination = Destination {
            node: NodeId(args.node_id),
            shards: None,
            segment_bytes: None,
            data_dir: data_dir.clone(),
            keys: dir.join("keys"),
            files: args.files.clone().or_else(|| Some(Location::Folder(file.with_file_name(MEDIA_FOLDER)))),
            database: args.accounts.as_deref().map_or(Ok(Database::File(file)), postgres)?,
        };
        let cluster = args.cluster_id.as_deref().map(cluster_id).transpose()?;
        let failed = |error| Failure::runtime(data_dir.display(), error);
        let folder = create_private_dir(data_dir).and_then(|()| File::open(data_dir)).map_err(failed)?;
        // Some network file systems cannot lock a directory.
        if let Err(TryLockError::WouldBlock) = folder.try_lock() {
            return Err(Failure::runtime(
                data_dir.display(),
                "another restore is writing there; wait until it has ended",
            ));
        }
        let waiting = Waiting {
            node: args.node_id,
            cluster,
            nodes: vec![args.node_id],
            peer: (Ipv4Addr::UNSPECIFIED, 0).into(),
            zone: String::new(),
            prepared: prepared(data_dir),
        };
        let staging = Staging::new(destination).map_err(failed)?;
        if waiting.prepared.as_ref().is_some_and(|plan| plan.choices != *choices) {
            return Err(Failure::Runtime(format!(
                "{} has an interrupted restore; repeat it with the same backup and flags, or remove that folder",
                dir.display()
            )));
        }
        if waiting.prepared.is_none() {
            let is_other =
                |entry: fs::DirEntry| entry.file_name() != UNFINISHED && entry.file_name() != "lost+found";
            if fs::read_dir(data_dir).map_err(failed)?.flatten().any(is_other) {
                let dir = data_dir.display();
                return Err(Failure::Runtime(format!(
                    "{dir} is not empty; restore creates a new data directory"
                )));
            }
            staging.discard().map_err(failed)?;
        }
        Ok(Self { waiting, link: Link::Local(Box::new(Mutex::new(staging))), _lock: Some(folder) })
    }

    /// Sends an order of the restore with this epoch, and returns the rows of the answer.
    pub(super) fn order(
        &self,
        epoch: u64,
        order: Order,
        mut payload: impl Read + Send,
    ) -> Result<Rows, Failure> {
        let request = Request { epoch, order };
        let answer = match &self.link {
            Link::Local(staging) => {
                lock(staging).handle(request, &mut payload).map_err(|it| self.failure(&it))?
            }
            Link::Remote(connection) => {
                let line = serde_json::to_string(&request).expect("plain fields always serialize") + "\n";
                match connection.post("/restore", &mut io::Cursor::new(line).chain(payload)) {
                    Err(throng_ops::Error::Refused { body, .. }) => return Err(self.failure(&body.trim())),
                    answer => answer?,
                }
            }
        };
        let rows = batch::decode(answer.into()).map_err(|error| self.failure(&error))?;
        let row = |change| if let Change::Put(_, key, value) = change { Some((key, value)) } else { None };
        Ok(rows.into_iter().filter_map(row).collect())
    }

    pub(super) fn write(&self, epoch: u64, changes: &WriteBatch) -> Result<(), Failure> {
        match &self.link {
            Link::Remote(_) => self.order(epoch, Order::Write, &batch::encode(changes)[..]).map(drop),
            Link::Local(staging) => {
                let written = lock(staging).state(epoch).and_then(|state| Ok(state.write_batch(changes)?));
                written.map_err(|error| self.failure(&error))
            }
        }
    }

    fn failure(&self, reason: &dyn std::fmt::Display) -> Failure {
        Failure::Runtime(format!("cannot restore node {}: {reason:#}", self.waiting.node))
    }
}

fn lock(staging: &Mutex<Staging>) -> MutexGuard<'_, Staging> {
    staging.lock().unwrap_or_else(PoisonError::into_inner)
}

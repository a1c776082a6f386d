//! `throng backup`: collects a backup of a cluster from its nodes (decision 0076).
//!
//! ```text
//!   each shard, from its leader ─► accounts and keys, from the first node ─► manifest
//! ```
//!
//! `serve/backup.rs` sends the parts, [`manifest`] describes the files, and [`restore`] makes a data directory of them.
//!
//! The accounts come after the shards, so every user who appears in a channel has its account in the backup.

mod folder;
mod manifest;
mod nodes;
pub(crate) mod restore;
mod rows;
mod seal;

use std::fs::File;
use std::io::{BufReader, Read};
use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::anyhow;
use throng_admin::backup::{Order, Summary};
use throng_admin::members::POLL_EVERY;
use throng_api::transfer::Page;
use throng_runtime::{outln, unix_millis};

use self::folder::{CopyError, Folder};
use self::manifest::{ACCOUNTS, Checksum, Manifest, part_name};
use self::nodes::Nodes;
use self::seal::{SealedKeys, read_secret};
use crate::cli::BackupArgs;
use crate::command::operator::Operator;
use crate::error::Failure;

/// Time limit for the next bytes of an answer. Before the first, a node may wait a minute for its state store.
const SILENCE_MAX: Duration = Duration::from_secs(90);

/// Maximum size of the summary and of the packed keys. A key takes 200 bytes.
const SMALL_MAX: u64 = 1 << 20;

/// Writes a backup to a directory on this machine.
///
/// # Errors
/// [`Failure`] if any part cannot be fetched or written. The files that were written until then are removed.
pub(crate) fn run(args: &BackupArgs) -> Result<(), Failure> {
    if args.token_key.secret.is_none() && !args.token_key.without_token_key {
        return Err(Failure::Config(
            "use --secret FILE to include the keys, encrypted, or --without-token-key to leave them out; without \
             them, every client needs a new token after a restore"
                .into(),
        ));
    }
    let secret = args.token_key.secret.as_deref().map(read_secret).transpose()?;
    let (addresses, operator) = crate::command::nodes::nodes(&args.nodes)?;
    let (created_ms, nodes) = (unix_millis(), Nodes::find(addresses)?);
    let mut backup = Backup { args, operator, nodes, folder: Folder::create(&args.out)? };
    let summary = backup.summary()?;
    let parts = (0..summary.shards).map(|shard| backup.shard(shard, summary.shards));
    let parts = parts.collect::<Result<Vec<_>, _>>()?;
    let has_accounts = summary.has_accounts == Some(true) && !args.without_accounts;
    let (accounts, count) = has_accounts.then(|| backup.accounts()).transpose()?.unzip();
    let cluster = backup.nodes.cluster().to_owned();
    let keys = secret.map(|secret| SealedKeys::new(&backup.fetch_small(Order::Keys)?, &secret, &cluster));
    let (Summary { format, shards, epoch, .. }, keys) = (summary, keys.transpose()?);
    let is_current = !args.without_quorum;
    let manifest = Manifest { format, cluster, shards, epoch, created_ms, is_current, parts, accounts, keys };
    backup.folder.finish(&manifest)?;
    report(args, &manifest, count);
    Ok(())
}

struct Backup<'a> {
    args: &'a BackupArgs,
    operator: Operator,
    nodes: Nodes,
    folder: Folder,
}

impl Backup<'_> {
    fn summary(&self) -> Result<Summary, Failure> {
        let (ops, summary) = (self.nodes.first(), self.fetch_small(Order::Summary)?);
        let summary: Summary = serde_json::from_slice(&summary).map_err(|e| Failure::runtime(ops, e))?;
        if summary.has_accounts.is_none() && !self.args.without_accounts {
            return Err(Failure::Config(format!(
                "the node at {ops} has no gateway role and no accounts.database, so it cannot read the accounts of \
                 your gateways; give it that setting, or use --without-accounts"
            )));
        }
        if !self.args.without_accounts {
            let checked = self.nodes.check_databases(summary.has_accounts == Some(true));
            checked.map_err(|reason| incomplete("the accounts", Failure::Runtime(reason.to_string())))?;
        }
        Ok(summary)
    }

    fn shard(&mut self, number: u32, shards: u32) -> Result<Checksum, Failure> {
        let is_current = !self.args.without_quorum;
        let source = |nodes: &Nodes| if is_current { nodes.leader(number) } else { nodes.newest(number) };
        let check = |path: &Path| rows::read(path, (number, shards), |_| Ok(())).map(drop);
        let fetched = self.fetch(Order::Shard { number, is_current }, &part_name(number), source, check);
        fetched.map(|(part, ())| part).map_err(|failure| incomplete(&format!("shard {number}"), failure))
    }

    /// Returns the file of the accounts, and their number.
    fn accounts(&mut self) -> Result<(Checksum, u64), Failure> {
        let fetched = self.fetch(Order::Accounts, ACCOUNTS, |nodes| Ok(nodes.first()), count_accounts);
        fetched.map_err(|failure| incomplete("the accounts", failure))
    }

    /// Copies a part to a file and checks that file. If a node fails, tries again until the time limit.
    fn fetch<T>(
        &mut self,
        order: Order,
        name: &str,
        source: impl Fn(&Nodes) -> anyhow::Result<SocketAddr>,
        check: impl Fn(&Path) -> anyhow::Result<T>,
    ) -> Result<(Checksum, T), Failure> {
        let mut first_failure = None;
        loop {
            let attempt = source(&self.nodes).map_err(CopyError::Source).and_then(|ops| {
                let answer = self.ask(ops, order)?;
                let broken =
                    |why| CopyError::Source(anyhow!("the transfer from {ops} failed ({why}); see its log"));
                self.folder.copy(name, answer, |path| check(path).map_err(broken))
            });
            match attempt {
                Ok(copied) => return Ok(copied),
                Err(CopyError::Final(failure)) => return Err(failure),
                Err(CopyError::Source(reason)) => {
                    if first_failure.get_or_insert_with(Instant::now).elapsed().as_secs() >= self.args.timeout
                    {
                        return Err(Failure::Runtime(reason.to_string()));
                    }
                }
            }
            std::thread::sleep(POLL_EVERY);
            self.nodes.refresh();
        }
    }

    fn fetch_small(&self, order: Order) -> Result<Vec<u8>, Failure> {
        let (ops, mut bytes) = (self.nodes.first(), Vec::new());
        let read = self.ask(ops, order)?.take(SMALL_MAX).read_to_end(&mut bytes);
        // Both are JSON, which shows whether they are complete.
        let json = read.and_then(|_| Ok(serde_json::from_slice::<serde_json::Value>(&bytes)?));
        json.map(|_| bytes)
            .map_err(|error| Failure::runtime(format!("the answer of {ops} is incomplete"), error))
    }

    fn ask(&self, ops: SocketAddr, order: Order) -> Result<impl Read + use<>, Failure> {
        let order = serde_json::to_string(&order).expect("plain fields always serialize");
        self.operator.download(ops, "/backup", &order, SILENCE_MAX)
    }
}

fn count_accounts(path: &Path) -> anyhow::Result<u64> {
    let (mut file, mut count) = (BufReader::new(File::open(path)?), 0);
    while let Some(page) = Page::read(&mut file)? {
        count += page.accounts();
    }
    Ok(count)
}

fn incomplete(part: &str, failure: Failure) -> Failure {
    match failure {
        Failure::Runtime(reason) => Failure::Runtime(format!("no backup was made: {part}: {reason}")),
        other => other,
    }
}

fn report(args: &BackupArgs, manifest: &Manifest, accounts: Option<u64>) {
    let bytes: u64 = manifest.parts.iter().chain(&manifest.accounts).map(|part| part.bytes).sum();
    let Manifest { shards, epoch, .. } = manifest;
    outln!("{shards} shards, {bytes} bytes, history epoch {epoch}: {}", args.out.display());
    if !manifest.is_current {
        outln!("made without a quorum: messages that only the missing nodes have stored are not included");
    }
    match accounts {
        Some(count) => outln!("{count} accounts included"),
        None if args.without_accounts => outln!("accounts not included"),
        None => outln!("no accounts included: the node has no database of accounts"),
    }
    outln!("files of messages not included: keep a copy of the media folder");
    match manifest.keys {
        Some(_) => outln!("keys included, encrypted: a restore needs the same secret"),
        None => outln!("keys not included: keep a copy of the nodes' keys directory"),
    }
}

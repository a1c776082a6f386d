//! `throng backup`: collects a backup of a cluster from its nodes (decision 0076).
//!
//! ```text
//!   each shard, from its leader, and its blobs ─► accounts and keys, from the first node ─► manifest
//! ```
//!
//! `serve/ops/backup.rs` sends the parts, [`manifest`] describes the files, and [`restore`] makes a cluster of them.
//! [`series`] repeats backups, makes them incremental and deletes old ones.
//!
//! The accounts come after the shards, so every user who appears in a channel has its account in the backup.

mod blobs;
mod bucket;
mod delta;
mod inspect;
mod manifest;
pub(crate) mod move_accounts;
mod name;
mod nodes;
mod repository;
pub(crate) mod restore;
mod rows;
mod seal;
mod series;
mod source;
mod target;

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{BufReader, Read, Seek};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use anyhow::anyhow;
use throng_database::transfer::Page;
use throng_media::Location;
use throng_ops::backup::{Order, Summary};
use throng_ops::members::POLL_EVERY;
use throng_runtime::{outln, unix_millis};
use throng_wire::frame::Blob;

use self::manifest::{ACCOUNTS, Base, Checksum, INCOMPLETE, Manifest, list_name, pack_name, part_name};
use self::name::Name;
use self::nodes::Nodes;
use self::seal::{SealedKeys, read_secret};
use self::source::Source;
use self::target::{CopyError, Target};
use crate::cli::{BackupArgs, BackupCommand};
use crate::error::Failure;
use crate::operate::operator::Operator;

/// Time limit for the next bytes of an answer. Before the first, a node may wait a minute for its state store.
const SILENCE_MAX: Duration = Duration::from_secs(90);

/// Maximum size of the summary and of the packed keys. A key takes 200 bytes.
const SMALL_MAX: u64 = 1 << 20;

/// How often a shard is copied while blobs that it names are deleted before they are read.
const SHARD_COPIES_MAX: usize = 4;

/// Writes a backup to a directory on this machine, or to S3.
///
/// # Errors
/// [`Failure`] if any part cannot be fetched or written. The files that were written until then are removed.
/// A backup that lacks only blobs fails too, but is kept.
pub(crate) fn run(args: &BackupArgs) -> Result<(), Failure> {
    match &args.command {
        Some(BackupCommand::List { from }) => inspect::list(from),
        Some(BackupCommand::Check { from, secret }) => inspect::check(from, secret.as_deref()),
        None => back_up(args).inspect_err(|_| series::report_failure(args)),
    }
}

fn back_up(args: &BackupArgs) -> Result<(), Failure> {
    if args.token_key.secret.is_none() && !args.token_key.without_token_key {
        return Err(Failure::Config(
            "use --secret FILE to include the keys, encrypted, or --without-token-key to leave them out; without \
             them, every client needs a new token after a restore"
                .into(),
        ));
    }
    args.token_key.secret.as_deref().map(read_secret).transpose()?; // a schedule may wait for hours before it needs it
    if args.nodes.operator.data_dir.is_some() {
        crate::operate::nodes::nodes(&args.nodes)?; // the same for the operator's token
    }
    match args.series.keep {
        Some(keep) => series::run(args, keep),
        None => Ok(write(args, connect(args)?, args.out(), None)?),
    }
}

fn connect(args: &BackupArgs) -> Result<(Nodes, Operator), Failure> {
    let (addresses, operator) = crate::operate::nodes::nodes(&args.nodes)?;
    Ok((Nodes::find(addresses)?, operator))
}

/// Why a backup has failed.
enum Error {
    /// The backups before it cannot be used, but a full one may succeed.
    Base(Failure),
    /// It was made and is kept, but lacks files.
    Incomplete(Failure),
    Other(Failure),
}

impl From<Failure> for Error {
    fn from(failure: Failure) -> Self {
        Self::Other(failure)
    }
}

impl From<Error> for Failure {
    fn from((Error::Base(failure) | Error::Incomplete(failure) | Error::Other(failure)): Error) -> Self {
        failure
    }
}

/// Writes a full backup, or the changes since `base`.
fn write(
    args: &BackupArgs,
    (nodes, operator): (Nodes, Operator),
    out: &Location,
    base: Option<(&Name, &Source)>,
) -> Result<(), Error> {
    let created_ms = unix_millis();
    let secret = args.token_key.secret.as_deref().map(read_secret).transpose()?;
    let target = Target::create(out)?;
    let files = Files::default();
    let chain = base.map(|(_, chain)| chain);
    let mut backup = Backup { args, operator, nodes, target, chain, files };
    let summary = backup.summary()?;
    let layout = (summary.format, summary.shards, summary.epoch);
    if chain.map(Source::manifest).is_some_and(|old| (old.format, old.shards, old.epoch) != layout) {
        return Err(Error::Base(Failure::Runtime("the cluster has another data format or history".into())));
    }
    let parts = (0..summary.shards).map(|shard| backup.shard(shard, &summary));
    let parts = parts.collect::<Result<Vec<_>, _>>()?;
    let Files { packs, lists, copied, missing } = std::mem::take(&mut backup.files);
    let has_accounts = summary.has_accounts == Some(true) && !args.without_accounts;
    let (accounts, count) = has_accounts.then(|| backup.accounts()).transpose()?.unzip();
    let cluster = backup.nodes.cluster().to_owned();
    let keys = secret.map(|secret| SealedKeys::new(&backup.fetch_small(&Order::Keys)?, &secret, &cluster));
    let Summary { format, shards, epoch, .. } = summary;
    let keys = keys.transpose()?;
    let is_current = !args.without_quorum;
    let packs = (!args.without_files).then_some(packs);
    let base =
        base.map(|(name, chain)| Base { folder: name.to_string(), sha256: chain.manifest().checksum() });
    let manifest = Manifest {
        format,
        cluster,
        shards,
        epoch,
        created_ms,
        is_current,
        lost_files: missing,
        is_complete: missing <= args.accept_lost_files,
        base,
        parts,
        packs,
        lists,
        accounts,
        keys,
    };
    if !manifest.is_complete || !is_current {
        backup.target.write(INCOMPLETE, &[])?;
    }
    backup.target.finish(&manifest)?;
    report(args, out, &manifest, count, (copied, missing));
    if !manifest.is_complete {
        return Err(Error::Incomplete(Failure::Runtime(format!(
            "the backup is incomplete: the store of the node at {} lacks {missing} of {} files; check its media.store, and \
             keep the earlier backups. If the files are lost for good, use --accept-lost-files {missing}",
            backup.nodes.first(),
            copied + missing
        ))));
    }
    Ok(())
}

struct Backup<'a> {
    args: &'a BackupArgs,
    operator: Operator,
    nodes: Nodes,
    target: Target,
    /// The backups that this one continues.
    chain: Option<&'a Source>,
    files: Files,
}

/// The blobs of the shards that were copied.
#[derive(Default)]
struct Files {
    packs: BTreeMap<u32, Vec<Checksum>>,
    lists: BTreeMap<u32, Checksum>,
    copied: usize,
    missing: usize,
}

impl Backup<'_> {
    fn summary(&self) -> Result<Summary, Failure> {
        let ops = self.nodes.first();
        let summary = self.fetch_small(&Order::Summary)?;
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

    /// A blob that the store lacks was probably deleted after the rows were copied. Newer rows then no longer name it.
    fn shard(&mut self, number: u32, summary: &Summary) -> Result<Checksum, Error> {
        let earlier = self.chain.map(|chain| Ok((chain.rows(number)?, chain.blobs(number)?)));
        let (old, known) = earlier.transpose().map_err(Error::Base)?.unwrap_or_default();
        let mut asked = BTreeSet::new();
        let mut packed = BTreeSet::new();
        let mut copies = 0;
        let (part, named, last) = loop {
            let (part, named) = self.rows(number, summary.shards, &old)?;
            if self.args.without_files {
                return Ok(part);
            }
            let new: Vec<_> = named.difference(&known).copied().filter(|blob| asked.insert(*blob)).collect();
            for order in blobs::orders(&new) {
                packed.extend(self.pack(number, &order, summary)?);
            }
            copies += 1;
            if copies == SHARD_COPIES_MAX || new.iter().all(|blob| packed.contains(blob)) {
                break (part, named, new);
            }
        };
        let missing = named.difference(&known).filter(|blob| !packed.contains(blob)).count();
        self.files.copied += named.len() - missing;
        // Those that only the last copy names were sent and deleted within moments.
        self.files.missing += missing - last.iter().filter(|blob| !packed.contains(blob)).count();
        if !packed.is_empty() {
            self.files
                .lists
                .insert(number, self.target.write(&list_name(number), &blobs::encode_names(&packed))?);
        }
        Ok(part)
    }

    /// Copies the rows, or their changes if there are `old` files.
    fn rows(
        &mut self,
        number: u32,
        shards: u32,
        old: &[File],
    ) -> Result<(Checksum, BTreeSet<Blob>), Failure> {
        let is_current = !self.args.without_quorum;
        let source = |nodes: &Nodes| if is_current { nodes.leader(number) } else { nodes.newest(number) };
        let check = |file: &File| Ok(rows::read(old.iter().chain([file]), (number, shards), |_| Ok(()))?.1);
        let fetched =
            self.fetch(&Order::Shard { number, is_current }, (&part_name(number), old), source, check);
        fetched.map_err(|failure| incomplete(&format!("shard {number}"), failure))
    }

    /// Returns the blobs that the node has found.
    fn pack(&mut self, shard: u32, order: &Order, summary: &Summary) -> Result<Vec<Blob>, Failure> {
        if !summary.has_store {
            return Err(Failure::Config(format!(
                "messages have files, but the node at {} has no media.store; give it that setting, or use --without-files",
                self.nodes.first()
            )));
        }
        let name = pack_name(shard, self.files.packs.get(&shard).map_or(0, Vec::len));
        let fetched = self.fetch(order, (&name, &[]), |nodes| Ok(nodes.first()), blobs::list);
        let (pack, found) = fetched.map_err(|failure| incomplete("the files", failure))?;
        self.files.packs.entry(shard).or_default().push(pack);
        Ok(found)
    }

    /// Returns the file of the accounts, and their number.
    fn accounts(&mut self) -> Result<(Checksum, u64), Failure> {
        let fetched =
            self.fetch(&Order::Accounts, (ACCOUNTS, &[]), |nodes| Ok(nodes.first()), count_accounts);
        fetched.map_err(|failure| incomplete("the accounts", failure))
    }

    /// Copies a part to a file and checks that file. If a node fails, tries again until the time limit.
    fn fetch<T>(
        &mut self,
        order: &Order,
        (name, old): (&str, &[File]),
        source: impl Fn(&Nodes) -> anyhow::Result<SocketAddr>,
        check: impl Fn(&File) -> anyhow::Result<T>,
    ) -> Result<(Checksum, T), Failure> {
        let mut first_failure = None;
        loop {
            let attempt = source(&self.nodes).map_err(CopyError::Source).and_then(|ops| {
                let answer = self.ask(ops, order)?;
                let broken =
                    |why| CopyError::Source(anyhow!("the transfer from {ops} failed ({why}); see its log"));
                let check = |file: &File| check(file).map_err(broken);
                match old {
                    [] => self.target.copy(name, answer, check),
                    _ => self.target.copy(name, changes(old, answer).map_err(broken)?, check),
                }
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

    fn fetch_small(&self, order: &Order) -> Result<Vec<u8>, Failure> {
        let ops = self.nodes.first();
        let mut bytes = Vec::new();
        let read = self.ask(ops, order)?.take(SMALL_MAX).read_to_end(&mut bytes);
        // Both are JSON, which shows whether they are complete.
        let json = read.and_then(|_| Ok(serde_json::from_slice::<serde_json::Value>(&bytes)?));
        json.map(|_| bytes)
            .map_err(|error| Failure::runtime(format!("the answer of {ops} is incomplete"), error))
    }

    fn ask(&self, ops: SocketAddr, order: &Order) -> Result<impl Read + use<>, Failure> {
        let order = serde_json::to_string(order).expect("plain fields always serialize");
        self.operator.download(ops, "/backup", &order, SILENCE_MAX)
    }
}

/// Returns a temporary file with the changes from the `old` rows of a shard to those that a node sends.
fn changes(old: &[File], answer: impl Read) -> anyhow::Result<File> {
    let mut file = tempfile::tempfile().map_err(|error| anyhow!("cannot write to TMPDIR: {error}"))?;
    delta::write(rows::chain(old)?, rows::full(answer), &file)?;
    file.rewind()?;
    Ok(file)
}

fn count_accounts(file: &File) -> anyhow::Result<u64> {
    let mut file = BufReader::new(file);
    let mut count = 0;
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

fn report(
    args: &BackupArgs,
    out: &Location,
    manifest: &Manifest,
    accounts: Option<u64>,
    (files, missing): (usize, usize),
) {
    let bytes = manifest.bytes();
    let Manifest { shards, epoch, .. } = manifest;
    outln!("{shards} shards, {bytes} bytes, history epoch {epoch}: {out}");
    if !manifest.is_current {
        outln!("made without a quorum: messages that only the missing nodes have stored are not included");
    }
    match accounts {
        Some(count) => outln!("{count} accounts included"),
        None if args.without_accounts => outln!("accounts not included"),
        None => outln!("no accounts included: the node has no database of accounts"),
    }
    match missing {
        _ if args.without_files => outln!("files not included"),
        0 => outln!("{files} files included"),
        _ => outln!("{files} files included; {missing} others are missing from the store"),
    }
    match manifest.keys {
        Some(_) => outln!("keys included, encrypted: a restore needs the same secret"),
        None => outln!("keys not included: keep a copy of the nodes' keys directory"),
    }
}

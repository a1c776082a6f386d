//! `throng restore`: creates a data directory from a backup (decision 0076).
//!
//! ```text
//!   check all files ─► rows, blobs ─► repair the inboxes ─► log ─► accounts ─► keys ─► the directory gets its name
//! ```
//!
//! The history epoch increases, so that clients discard cursors to events that are not in the backup.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, BufReader, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::mpsc;
use std::time::Duration;

use throng_database::transfer::{Import, Page};
use throng_database::{Claim, Database, Owner};
use throng_router_core::limits::META_REPLICAS_MAX;
use throng_router_core::machines::{Logins, repair};
use throng_router_core::{Applied, AppliedRow, Layout, applied_row};
use throng_runtime::outln;
use throng_storage::{OpenOptions, Opened, Report, RocksState};
use throng_storage_core::entry::{Conf, HardState, Mark, Record};
use throng_storage_core::groups::PersistToken;
use throng_tokens::{KEY_FILE, keyring, not_before};
use throng_wire::frame::Blob;
use throng_wire::{ClusterId, Epoch, NodeId, ShardId};

use super::manifest::{ACCOUNTS, Manifest, part_name};
use super::seal::read_secret;
use super::source::Source;
use super::{blobs, rows};
use crate::backup::move_accounts::{block_on, postgres};
use crate::cli::{RestoreArgs, TokenKeyArgs};
use crate::error::Failure;
use crate::random::random_id;
use crate::settings::accounts::DATABASE_FILE;
use crate::settings::config;

/// Time limit for the first commit of the log.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(60);

/// Where the logs of a restored cluster begin. The shards of a group were captured at different entries of the old ones.
const BEGIN: Applied = Applied { index: 1, term: 1 };

/// The folder in the data directory that holds everything until it is complete. A node refuses to start next to it. It is
/// inside, because the data directory may be a mount point.
const UNFINISHED: &str = "restoring";

/// Creates the data directory.
///
/// # Errors
/// [`Failure`] if the backup is incomplete or damaged, or the directory or the database is not empty. Then there is no
/// new directory.
pub(crate) fn run(args: &RestoreArgs) -> Result<(), Failure> {
    let (source, manifest) = Source::open(&args.from)?;
    let options = open_options(args, &manifest)?;
    let is_new = !args.data_dir.exists();
    let dir = unfinished(&args.data_dir)?;
    source.check()?;
    let keys = keys(&manifest, &args.token_key)?;
    let database = database(args, &manifest, &options, &dir)?;
    let has_blobs = !args.without_files && source.has_blobs();
    let mut store = has_blobs.then(|| blobs::Store::new(args, &dir, options.founders.len())).transpose()?;
    let accounts = manifest.accounts.as_ref().map(|file| source.file(ACCOUNTS, file)).transpose()?;
    let restore = || {
        throng_runtime::create_private_dir(&args.data_dir)
            .map_err(|error| Failure::runtime(format!("cannot create {}", args.data_dir.display()), error))?;
        let repaired = restore_shards(args, (&source, &manifest), store.as_mut(), &options, &dir)?;
        let accounts = settle_accounts(args, accounts, database, ClusterId(options.cluster), &dir)?;
        restore_keys(args, keys.as_deref(), &dir.join("keys"))?;
        finish(&dir, &args.data_dir).map(|()| (repaired, accounts))
    };
    // If the removal fails too, the next attempt removes the directory.
    let (repaired, accounts) =
        restore().inspect_err(|_| drop(fs::remove_dir_all(if is_new { &args.data_dir } else { &dir })))?;
    report(args, &manifest, repaired, (accounts, store.as_ref()), keys.is_some());
    Ok(())
}

fn open_options(args: &RestoreArgs, manifest: &Manifest) -> Result<OpenOptions, Failure> {
    let nodes = config::node_list(args.peers.as_deref(), args.node_id)?;
    if nodes.len() > META_REPLICAS_MAX {
        return Err(Failure::Config(format!(
            "a cluster begins with at most {META_REPLICAS_MAX} nodes; restore to three, and let the others join"
        )));
    }
    let cluster = match &args.cluster_id {
        Some(text) => config::cluster_id(text)?,
        None if nodes.len() > 1 => {
            return Err(Failure::Config(
                "a restored cluster of several nodes needs --cluster-id, with the same value for all nodes"
                    .into(),
            ));
        }
        None => random_id()?,
    };
    let mut options = OpenOptions::new(cluster, NodeId(args.node_id), manifest.shards);
    options.epoch = Epoch(manifest.epoch.saturating_add(1));
    options.founders = nodes;
    Ok(options)
}

/// Decrypts the keys, unless the backup has none or the arguments leave them out.
fn keys(manifest: &Manifest, args: &TokenKeyArgs) -> Result<Option<Vec<u8>>, Failure> {
    match (&manifest.keys, &args.secret) {
        (_, None) if args.without_token_key => Ok(None),
        (None, None) => Ok(None),
        (None, Some(_)) => Err(Failure::Config("the backup has no token key; leave --secret out".into())),
        (Some(_), None) => Err(Failure::Config(
            "the backup has the token key: use --secret FILE with the secret of the backup to restore the key, or \
             --without-token-key to leave it out, in which case every client needs a new token"
                .into(),
        )),
        (Some(sealed), Some(path)) => match sealed.open(&read_secret(path)?, &manifest.cluster) {
            Some(keys) => Ok(Some(keys)),
            None => Err(Failure::Runtime(format!(
                "{} is not the secret that the keys were encrypted with",
                path.display()
            ))),
        },
    }
}

/// Returns the database for the accounts, if there are any to restore. One outside of `dir` is tried at once, because
/// the shards may take hours.
fn database(
    args: &RestoreArgs,
    manifest: &Manifest,
    options: &OpenOptions,
    dir: &Path,
) -> Result<Option<Database>, Failure> {
    if manifest.accounts.is_none() || args.without_accounts {
        return Ok(None);
    }
    let shared = match (&args.accounts_file, &args.accounts) {
        (Some(file), _) => Database::File(file.clone()),
        (None, Some(url)) => postgres(url)?,
        (None, None) if options.founders.len() == 1 => {
            return Ok(Some(Database::File(dir.join(DATABASE_FILE))));
        }
        (None, None) => {
            return Err(Failure::Config(
                "the backup has accounts, and several nodes need a database that they share: use --accounts URL for \
                 one node, and --without-accounts for the others"
                    .into(),
            ));
        }
    };
    block_on(async { Import::begin(&shared).await.map(drop).map_err(accounts_failed) })?;
    Ok(Some(shared))
}

/// Writes the state, the blobs and the log. Returns the number of inbox rows that had to be repaired.
fn restore_shards(
    args: &RestoreArgs,
    (source, manifest): (&Source, &Manifest),
    mut store: Option<&mut blobs::Store>,
    options: &OpenOptions,
    dir: &Path,
) -> Result<u64, Failure> {
    let opened = throng_storage::open(dir, options).map_err(|error| Failure::Runtime(error.to_string()))?;
    let conf = Conf { voters: options.founders.iter().map(|node| node.0).collect(), ..Conf::default() };
    let state = &opened.state;
    for shard in 0..manifest.shards {
        let name = part_name(shard);
        let restored = restore_shard(state, &source.rows(shard)?, (shard, options.shards), &conf);
        let named = restored.map_err(|why| source.failure(&name, why))?;
        let Some(store) = &mut store else { continue };
        for (pack, name) in source.packs(shard) {
            let unpacked = store.unpack(pack?, &named);
            unpacked.map_err(|why| Failure::runtime(format!("cannot restore the files of {name}"), why))?;
        }
    }
    let logins = if args.keep_logins { Logins::Keep } else { Logins::End };
    let repaired = repair(state.clone(), options.shards, logins, |batch| state.write_batch(batch));
    let repaired = repaired.map_err(|error| Failure::runtime("cannot repair the inboxes", error))?;
    state.flush_all().map_err(|error| Failure::Runtime(error.to_string()))?;
    let groups = Layout::founding(options.shards).groups();
    commit(opened, groups.map(|shards| begin(shards.start, options.node, &conf)).collect())?;
    Ok(repaired)
}

fn restore_shard(
    state: &RocksState,
    files: &[File],
    (shard, shards): (u32, u32),
    conf: &Conf,
) -> anyhow::Result<BTreeSet<Blob>> {
    let write = |batch: &_| state.write_batch(batch).map_err(anyhow::Error::from);
    let (row, named) = rows::read(files, (shard, shards), write)?;
    // The row in the file has the group and the members of the old cluster.
    let Applied { index, term } = BEGIN;
    let group = Layout::founding(shards).group_of(ShardId(shard));
    let row = AppliedRow { index, term, conf: Some(conf.clone()), group, splits: Vec::new(), ..row };
    write(&vec![applied_row(ShardId(shard), shard, &row)])?;
    Ok(named)
}

/// Returns the first record of a restored group.
fn begin(shard: u32, node: NodeId, conf: &Conf) -> Record {
    let mark = Mark {
        index: BEGIN.index,
        term: BEGIN.term,
        peer: node.0,
        replica: shard,
        conf: conf.clone(),
        reset: true,
        // If this node alone is restored again, it lacks what the cluster has confirmed since the backup.
        is_suspect: true,
    };
    let hard_state = Some(HardState { term: BEGIN.term, vote: 0, commit: BEGIN.index });
    Record { shard: ShardId(shard), hard_state, mark: Some(mark), entries: Vec::new() }
}

/// Writes the first commit of the log and closes the stores.
fn commit(opened: Opened, records: Vec<Record>) -> Result<(), Failure> {
    let (said, heard) = mpsc::channel();
    let writer = opened.log.start(move |report| drop(said.send(report)));
    let writer = writer.map_err(|error| Failure::runtime("cannot start the log", error))?;
    writer.submit(PersistToken(1), records).map_err(|error| Failure::runtime("log", error))?;
    match heard.recv_timeout(COMMIT_TIMEOUT) {
        Ok(Report::Durable(_)) => Ok(()),
        Ok(Report::Fatal(why)) => Err(Failure::Runtime(why.to_string())),
        Err(_) => Err(Failure::Runtime("log: the first commit timed out".into())),
    }
}

/// Restores the accounts, and notes in `dir` which database the node needs. Returns the number of restored accounts.
fn settle_accounts(
    args: &RestoreArgs,
    file: Option<File>,
    database: Option<Database>,
    cluster: ClusterId,
    dir: &Path,
) -> Result<Option<u64>, Failure> {
    let remember = |owner: &Owner| {
        Claim::remember(dir, owner)
            .map_err(|error| Failure::runtime(format!("cannot write to {}", dir.display()), error))
    };
    let Some(mut file) = file.map(BufReader::new) else { return Ok(None) };
    if let Some(database) = database {
        let owner = Owner::new(cluster).map_err(accounts_failed)?;
        remember(&owner)?;
        return block_on(restore_accounts(args, file, &database, &owner)).map(Some);
    }
    // Another command restores the accounts, or their database has survived. The node must not begin with a new one.
    if Page::read(&mut file).map_err(accounts_failed)?.is_some_and(|page| page.accounts() > 0) {
        remember(&Owner { cluster, id: String::new() })?;
    }
    Ok(None)
}

/// Fills the database in one transaction. Returns the number of accounts.
async fn restore_accounts(
    args: &RestoreArgs,
    mut file: BufReader<File>,
    database: &Database,
    owner: &Owner,
) -> Result<u64, Failure> {
    let restore = async {
        let mut import = Import::begin(database).await?;
        let mut count = 0;
        while let Some(page) = Page::read(&mut file)? {
            count += page.accounts();
            let ends = page.has_logins() || (page.has_incoming_webhooks() && !args.keep_webhooks);
            if args.keep_logins || !ends {
                import.add(page).await?;
            }
        }
        import.assign(owner).await?;
        import.commit().await.map(|()| count)
    };
    restore.await.map_err(accounts_failed)
}

fn accounts_failed(error: io::Error) -> Failure {
    Failure::runtime("cannot restore the accounts (--without-accounts leaves the database as it is)", error)
}

fn restore_keys(args: &RestoreArgs, packed: Option<&[u8]>, keys: &Path) -> Result<(), Failure> {
    let failed = |error| Failure::runtime(format!("cannot create {}", keys.display()), error);
    throng_runtime::create_private_dir(keys).map_err(failed)?;
    if !args.keep_logins {
        not_before::write(keys)?; // first, because it replaces the file from an earlier restore
    }
    packed.map(|packed| keyring::unpack(keys, packed)).transpose()?;
    File::open(keys).and_then(|keys| keys.sync_all()).map_err(failed)
}

fn report(
    args: &RestoreArgs,
    manifest: &Manifest,
    repaired: u64,
    (accounts, store): (Option<u64>, Option<&blobs::Store>),
    has_keys: bool,
) {
    let Manifest { shards, cluster, .. } = manifest;
    let dir = args.data_dir.display();
    let node = args.node_id;
    let epoch = manifest.epoch.saturating_add(1);
    outln!("restored {shards} shards of cluster {cluster} into {dir} as node {node}, history epoch {epoch}");
    if !manifest.is_current {
        outln!("the backup was made without a quorum: the newest messages may be missing");
    }
    outln!("{repaired} inbox rows recomputed from their channels");
    match accounts {
        Some(count) => match (&args.accounts_file, &args.accounts) {
            (Some(file), _) => outln!("{count} accounts restored to {}; set accounts.file", file.display()),
            (None, Some(_)) => outln!("{count} accounts restored to PostgreSQL; set accounts.database"),
            (None, None) => {
                outln!("{count} accounts restored to {}", args.data_dir.join(DATABASE_FILE).display())
            }
        },
        None if manifest.accounts.is_some() => outln!(
            "accounts not restored; if the first node refuses the old cluster's database, start it once with --adopt-database"
        ),
        None => outln!("the backup has no accounts"),
    }
    match store {
        Some(blobs::Store { blobs, place, .. }) => outln!("{blobs} files restored to {place}"),
        None if !args.without_files && manifest.packs.is_some() => {}
        None if manifest.base.is_none() && manifest.packs.as_ref().is_some_and(BTreeMap::is_empty) => {}
        None => outln!("files not restored: set media.store to the store that has them"),
    }
    let keys = args.data_dir.join("keys");
    match has_keys {
        true => outln!("keys restored to {}", keys.display()),
        false => outln!(
            "no keys restored: copy the old {KEY_FILE} to {} before the node starts. Otherwise it creates a new key and \
             refuses all tokens issued earlier",
            keys.display()
        ),
    }
    outln!(
        "legal holds, erasures and `throng user retention` are as in the backup; those rules wait for an hour after the start"
    );
    match args.keep_logins || args.keep_webhooks {
        true => outln!("incoming webhooks kept: those that were deleted after the backup work again"),
        false => outln!("incoming webhooks have ended; create new ones, or restore with --keep-webhooks"),
    }
    match args.keep_logins {
        true => outln!("logins kept: those that ended after the backup are valid again"),
        false => outln!(
            "all earlier tokens have ended; every gateway and every new node needs a copy of {}",
            keys.join(not_before::FILE).display()
        ),
    }
}

/// Returns the folder [`UNFINISHED`], after checking that the data directory has nothing else.
fn unfinished(dir: &Path) -> Result<PathBuf, Failure> {
    let is_other = |entry: fs::DirEntry| entry.file_name() != UNFINISHED && entry.file_name() != "lost+found";
    match fs::read_dir(dir).map(|entries| entries.flatten().any(is_other)) {
        Ok(true) => {
            let dir = dir.display();
            return Err(Failure::Runtime(format!(
                "{dir} is not empty; restore creates a new data directory"
            )));
        }
        Err(error) if error.kind() != ErrorKind::NotFound => {
            return Err(Failure::runtime(dir.display(), error));
        }
        Ok(false) | Err(_) => {}
    }
    let unfinished = dir.join(UNFINISHED);
    match fs::remove_dir_all(&unfinished) {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            Err(Failure::runtime(format!("cannot remove {}", unfinished.display()), error))
        }
        _ => Ok(unfinished),
    }
}

/// Moves everything into the data directory. FORMAT comes last, because it makes the directory one that a node accepts.
fn finish(unfinished: &Path, dir: &Path) -> Result<(), Failure> {
    let moved = || {
        let names = fs::read_dir(unfinished)?.map(|entry| Ok(entry?.file_name()));
        let mut names = names.collect::<io::Result<Vec<_>>>()?;
        names.sort_by_key(|name| name == "FORMAT");
        for name in names {
            fs::rename(unfinished.join(&name), dir.join(&name))?;
            File::open(dir)?.sync_all()?;
        }
        fs::remove_dir(unfinished)?;
        File::open(dir.join(".."))?.sync_all()
    };
    moved().map_err(|error| Failure::runtime(format!("cannot create {}", dir.display()), error))
}

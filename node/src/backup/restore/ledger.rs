//! Reads the erasures and the legal holds that a restore has to repeat (decision 0147).

use std::collections::BTreeSet;

use anyhow::{Context, ensure};
use throng_database::{LedgerAction, LedgerEntry};
use throng_media::{Ledger, LedgerContents, Location};
use throng_observability::calendar::timestamp;
use throng_router_core::machines::Repeats;
use throng_runtime::outln;
use throng_wire::ServerTs;

use crate::archive::ledger_name::LedgerName;
use crate::archive::manifest::Manifest;
use crate::archive::repository::Repository;
use crate::archive::source::Source;
use crate::cli::RestoreArgs;
use crate::error::Failure;

const LOSS: &str = "people who were erased after the backup return, and later legal holds are lost";

/// The entries that a restore repeats.
pub(super) struct Entries {
    /// Oldest first. Those from before the backup are among them, because it has captured each shard at another moment.
    all: Vec<LedgerEntry>,
    /// When the backup began.
    backup_ms: u64,
}

impl Entries {
    /// Reads the ledger of a backup, and prints what it has.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if an entry is forged, or if the operator has to decide something.
    pub(super) fn read(args: &RestoreArgs, source: &Source) -> Result<Self, Failure> {
        let manifest = source.manifest();
        let backup_ms = manifest.created_ms;
        let locations =
            match args.ledger.as_ref().map(ToString::to_string).or_else(|| manifest.ledger.clone()) {
                Some(location) => vec![location],
                None => later_ledgers(source),
            };
        if locations.is_empty() {
            outln!(
                "the backup is of version 0.1 or of a cluster without accounts, and has no ledger: {LOSS}"
            );
        }
        let mut all = Vec::new();
        for location in &locations {
            let Some(entries) = authentic_entries(args, manifest, location)? else { continue };
            let entries = without_drills(args, manifest, entries)?;
            let later = entries.iter().filter(|entry| entry.unix_ms >= backup_ms);
            let (erasures, holds): (Vec<&LedgerEntry>, _) = later.partition(|entry| is_erasure(entry));
            outln!(
                "repeating {} erasures and {} changes of legal holds that came after the backup, from {location}",
                erasures.len(),
                holds.len()
            );
            if let Some(name) = LedgerName::of(location).filter(|_| manifest.ledger.is_none()) {
                outln!(
                    "that ledger began after the backup, at {}; repeat earlier ones yourself",
                    timestamp(name.began_ms)
                );
            }
            all.extend(entries);
        }
        all.sort_by_key(|entry| entry.unix_ms);
        Ok(Self { all, backup_ms })
    }

    /// Returns what has to be repeated in the shards.
    pub(super) fn repeats(&self) -> Repeats {
        let mut repeats = Repeats::default();
        for &LedgerEntry { unix_ms, action, .. } in &self.all {
            match action {
                LedgerAction::Erase { of, .. } => {
                    repeats.erasures.entry(of).or_insert(ServerTs(unix_ms));
                }
                // The backup knows better: the entry of a later hold may be missing.
                LedgerAction::Hold { channel, is_held: false } if unix_ms < self.backup_ms => {
                    repeats.holds.remove(&channel);
                }
                LedgerAction::Hold { channel, is_held } => {
                    repeats.holds.entry(channel).or_default().push((ServerTs(unix_ms), is_held));
                }
            }
        }
        repeats
    }

    /// Returns what has to be repeated in the database, with an entry on each line.
    pub(super) fn erasures(&self) -> String {
        self.all.iter().filter(|entry| is_erasure(entry)).map(|entry| entry.to_string() + "\n").collect()
    }
}

fn is_erasure(entry: &LedgerEntry) -> bool {
    matches!(entry.action, LedgerAction::Erase { .. })
}

/// Returns the ledgers that the cluster of a backup without one has begun since: those next to it, and that of the last backup in its
/// series. Whoever can write there can add one, so they do not count for an authenticated backup.
fn later_ledgers(source: &Source) -> Vec<String> {
    if source.manifest().seal.is_some() {
        return Vec::new();
    }
    let history = source.manifest().history();
    let place = source.location().parent();
    // A command that may read only the backup has to work.
    let Ok(repository) = Repository::new(&place) else { return Vec::new() };
    let mut folders = repository.folders().unwrap_or_default();
    folders.retain(|folder| LedgerName::of(folder).is_some_and(|name| name.history == history));
    let backups = repository.backups().unwrap_or_default();
    let last = repository.last_finished(backups.iter().filter(|name| name.history == history)).ok().flatten();
    let named = last.and_then(|name| Source::manifest_at(&place.join(&name.to_string())).ok()?.ledger);
    let is_elsewhere =
        |location: &String| LedgerName::of(location).is_some_and(|name| !folders.contains(&name.to_string()));
    folders.iter().map(|folder| place.join(folder).to_string()).chain(named.filter(is_elsewhere)).collect()
}

/// Returns `None` if the ledger cannot be read, and the operator has accepted that.
fn authentic_entries(
    args: &RestoreArgs,
    manifest: &Manifest,
    location: &str,
) -> Result<Option<Vec<LedgerEntry>>, Failure> {
    let LedgerContents { entries, forged } = match fetch(manifest, location) {
        Ok(contents) => contents,
        Err(why) if args.without_ledger => {
            outln!("going on without the ledger {location} ({why:#}): {LOSS}");
            return Ok(None);
        }
        Err(why) => {
            return Err(Failure::Runtime(format!(
                "nothing was restored, because the ledger {location} cannot be read ({why:#}). Without it, {LOSS}. If it has \
                 moved, name it with --ledger; otherwise confirm with --without-ledger"
            )));
        }
    };
    if let Some(first) = forged.first() {
        return Err(Failure::Runtime(format!(
            "nothing was restored, because {} entries of the ledger {location} lack the signature of the cluster, such as \
             {first:?}. They were changed or forged, or this is the ledger of other backups. Compare them with the audit logs, \
             move them away, and repeat the real ones yourself after the restore",
            forged.len()
        )));
    }
    let parse = |name: &String| {
        LedgerEntry::parse(name).ok_or_else(|| {
            Failure::Runtime(format!(
                "{location}/{name} was written by a later version; restore with that one"
            ))
        })
    };
    entries.iter().map(parse).collect::<Result<_, _>>().map(Some)
}

fn fetch(manifest: &Manifest, location: &str) -> anyhow::Result<LedgerContents> {
    let ledger = Ledger::new(&location.parse::<Location>()?)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    ensure!(runtime.block_on(ledger.is_open())?, "it is missing, or the cluster has stopped writing to it");
    // A backup without a seal can be changed as easily as the name of a folder.
    let own_name = || LedgerName::of(location).filter(|_| manifest.seal.is_none());
    let name = manifest.ledger.as_deref().and_then(LedgerName::of).or_else(own_name);
    let name = name.context("the backup does not have its key")?;
    Ok(runtime.block_on(ledger.read(&name.public_key))?)
}

/// A restored cluster writes to the ledger once it is confirmed. Only the operator knows whether it has served people.
fn without_drills(
    args: &RestoreArgs,
    manifest: &Manifest,
    mut entries: Vec<LedgerEntry>,
) -> Result<Vec<LedgerEntry>, Failure> {
    let counts =
        |entry: &LedgerEntry| entry.epoch.0 == manifest.epoch || args.successor.contains(&entry.epoch.0);
    // A later backup shows that the original cluster had gone on.
    let is_drill =
        |entry: &LedgerEntry| entry.unix_ms < manifest.created_ms || args.drill.contains(&entry.epoch.0);
    entries.retain(|entry| counts(entry) || !is_drill(entry));
    let unknown =
        BTreeSet::from_iter(entries.iter().filter(|entry| !counts(entry)).map(|entry| entry.epoch.0));
    if unknown.is_empty() {
        return Ok(entries);
    }
    let epochs = Vec::from_iter(unknown.iter().map(u64::to_string)).join(",");
    Err(Failure::Runtime(format!(
        "nothing was restored, because the ledger also has erasures or legal holds of an earlier restore, which had the history \
         epoch {epochs}. Repeat them with --successor {epochs}, or leave them out with --drill {epochs} if that was only a drill"
    )))
}

//! Reads the erasures and the legal holds that a restore has to repeat (decision 0147).

use anyhow::{Context, ensure};
use throng_database::{LedgerAction, LedgerEntry};
use throng_media::{Ledger, Location};
use throng_router_core::machines::Repeats;
use throng_runtime::outln;
use throng_wire::ServerTs;

use crate::archive::manifest::Manifest;
use crate::cli::RestoreArgs;
use crate::error::Failure;

const LOSS: &str = "people who were erased after the backup return, and later legal holds are lost";

/// The entries of a ledger, oldest first. Those from before the backup are repeated too, because it has captured each shard at
/// another moment.
pub(super) struct Entries(Vec<LedgerEntry>);

impl Entries {
    /// Reads the ledger of a backup, and prints what it has.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if it cannot be read, and the operator has not confirmed that.
    pub(super) fn read(args: &RestoreArgs, manifest: &Manifest) -> Result<Self, Failure> {
        let location = args.ledger.as_ref().map(ToString::to_string).or_else(|| manifest.ledger.clone());
        let Some(location) = location else {
            outln!(
                "the backup is of version 0.1 or of a cluster without accounts, and has no ledger: {LOSS}"
            );
            return Ok(Self(Vec::new()));
        };
        match list(&location) {
            Ok(entries) => {
                let later = entries.iter().filter(|entry| entry.unix_ms >= manifest.created_ms);
                let (erasures, holds): (Vec<&LedgerEntry>, _) = later.partition(|entry| is_erasure(entry));
                outln!(
                    "repeating {} erasures and {} changes of legal holds that came after the backup, from {location}",
                    erasures.len(),
                    holds.len()
                );
                Ok(Self(entries))
            }
            Err(why) if args.without_ledger => {
                outln!("going on without the ledger {location} ({why:#}): {LOSS}");
                Ok(Self(Vec::new()))
            }
            Err(why) => Err(Failure::Runtime(format!(
                "nothing was restored, because the ledger {location} cannot be read ({why:#}). Without it, {LOSS}. If it has \
                 moved, name it with --ledger; otherwise confirm with --without-ledger"
            ))),
        }
    }

    /// Returns what has to be repeated in the shards.
    pub(super) fn repeats(&self) -> Repeats {
        let mut repeats = Repeats::default();
        for &LedgerEntry { unix_ms, action } in &self.0 {
            match action {
                LedgerAction::Erase { of, .. } => {
                    repeats.erasures.entry(of).or_insert(ServerTs(unix_ms));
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
        self.0.iter().filter(|entry| is_erasure(entry)).map(|entry| entry.to_string() + "\n").collect()
    }
}

fn is_erasure(entry: &LedgerEntry) -> bool {
    matches!(entry.action, LedgerAction::Erase { .. })
}

fn list(location: &str) -> anyhow::Result<Vec<LedgerEntry>> {
    let ledger = Ledger::new(&location.parse::<Location>()?)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    ensure!(runtime.block_on(ledger.is_open())?, "it is missing, or the cluster has stopped writing to it");
    let names = runtime.block_on(ledger.entries())?;
    let parse = |name: &String| LedgerEntry::parse(name).with_context(|| format!("{name:?} is not an entry"));
    let mut entries = names.iter().map(parse).collect::<anyhow::Result<Vec<_>>>()?;
    entries.sort_by_key(|entry| entry.unix_ms);
    Ok(entries)
}

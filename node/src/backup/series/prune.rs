//! Decides which backups of a series are deleted.

use throng_runtime::outln;

use super::{DAMAGE_ADVICE, Series};
use crate::archive::blobs;
use crate::archive::name::Name;
use crate::archive::source::{Source, Stored};
use crate::error::Failure;

impl Series<'_> {
    /// Deletes the chains that no restore to this time or a later one needs.
    pub(super) fn prune(&self, oldest_ms: u64) -> Result<(), Failure> {
        let suffices = |name: &&Name| {
            name.is_full
                && name.is_before(oldest_ms)
                && self.repository.lacks_nothing(name)
                && self.chain(name).is_ok()
        };
        let Some(first) = self.last_finished(suffices)? else {
            return Ok(());
        };
        let damaged = |why| {
            Failure::Runtime(format!(
                "the backup was made, but no old ones are deleted: {why}; {DAMAGE_ADVICE}"
            ))
        };
        let kept = self.source(first).map_err(damaged)?;
        let displaced = self.displaced(first, &kept)?;
        if displaced.is_empty() {
            return Ok(());
        }
        let older = displaced.iter().rev().flat_map(|(_, stored)| stored);
        if let Some(blob) = kept.changed_blob(older).map_err(damaged)? {
            outln!(
                "{first} has a changed copy of the file {}, so the backups before it stay",
                blobs::folder(blob)
            );
            return Ok(());
        }
        kept.check_contents(true).map_err(damaged)?;
        if let Some((name, _)) = displaced.iter().find(|(name, _)| self.repository.is_being_read(name)) {
            outln!("another command is reading {name}, so old backups stay until the next one");
            return Ok(());
        }
        for (name, _) in displaced {
            let location = self.location(name);
            self.repository
                .delete(name)
                .map_err(|error| Failure::runtime(format!("cannot delete {location}"), error))?;
            outln!("deleted {location}");
        }
        Ok(())
    }

    /// Returns the backups that `first` makes unnecessary. The newest comes first, so that an interruption leaves no backup
    /// without its base.
    fn displaced(&self, first: &Name, kept: &Source) -> Result<Vec<(&Name, Option<Stored>)>, Failure> {
        // A cluster that still adds backups is not gone, whatever the operator has said.
        let has_ended =
            |name: &&Name| self.replaced.iter().all(|other| other.history != name.history || other < first);
        let own = self.names.iter().filter(|name| *name < first);
        let mut names = Vec::from_iter(own.chain(self.replaced.iter().filter(has_ended)));
        names.sort_unstable();
        let mut displaced = Vec::new();
        for name in names.into_iter().rev() {
            let stored = self.stored(name)?;
            if let Some(Stored { manifest: older, .. }) = &stored
                && let Some(part) =
                    kept.manifest().left_out().find(|part| older.left_out().all(|other| other != *part))
            {
                let location = self.location(name);
                outln!(
                    "later backups have no {part}, so {location} and those before it stay until you delete them"
                );
                break;
            }
            displaced.push((name, stored));
        }
        Ok(displaced)
    }
}

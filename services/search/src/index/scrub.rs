//! Finds damage in an open index. tantivy verifies nothing when it reads, so damage would only lose hits.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::{Instant, SystemTime};

use crate::error::Error;
use crate::limits::{CHECKSUM_EVERY, SCRUB_EVERY};

/// The length and the time of modification. A file never changes once it is part of the index.
type Stamp = (u64, Option<SystemTime>);

#[derive(Default)]
pub(super) struct Scrub {
    /// Each file, with the time at which its checksum was last verified.
    files: BTreeMap<PathBuf, (Stamp, Instant)>,
    /// `None` before the first pass, whose files were verified when the index was opened.
    passed_at: Option<Instant>,
}

impl Scrub {
    /// Compares the stamps of all files, and verifies the new ones and at most one old one.
    pub(super) fn step(&mut self, index: &tantivy::Index, folder: &Path) -> Result<(), Error> {
        if self.passed_at.is_some_and(|at| at.elapsed() < SCRUB_EVERY) {
            return Ok(());
        }
        let segments = index.searchable_segment_metas()?;
        let now = Instant::now();
        let known = std::mem::take(&mut self.files);
        let mut may_repeat = true;
        // Other files may still be written. Those with deletions are named `SEGMENT.OPSTAMP.del`.
        let deletions = segments
            .iter()
            .filter_map(|it| Some(format!("{}.{}", it.id().uuid_string(), it.delete_opstamp()?)));
        let stems = BTreeSet::from_iter(segments.iter().map(|it| it.id().uuid_string()).chain(deletions));
        let is_used =
            |name: &PathBuf| name.file_stem().and_then(|it| it.to_str()).is_some_and(|it| stems.contains(it));
        for name in index.directory().list_managed_files().into_iter().filter(is_used) {
            let Ok(found) = folder.join(&name).metadata() else { continue };
            let stamp = (found.len(), found.modified().ok());
            let verified_at = match known.get(&name) {
                Some((old, _)) if *old != stamp => return Err(Error::Damaged(name)),
                Some((_, at)) if now - *at < CHECKSUM_EVERY || !std::mem::take(&mut may_repeat) => *at,
                _ if self.passed_at.is_none()
                    || index.directory().validate_checksum(&name).unwrap_or(false) =>
                {
                    now
                }
                _ if !folder.join(&name).exists() => continue, // a merge has just replaced it
                _ => return Err(Error::Damaged(name)),
            };
            self.files.insert(name, (stamp, verified_at));
        }
        self.passed_at = Some(now);
        Ok(())
    }
}

//! Reads entries that are no longer in memory.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock};

use throng_storage_core::entry::{Entry, HardState, Mark};
use throng_storage_core::groups::{LogRead, LogReadError, RecoveredGroup};
use throng_storage_core::log::{Contents, Generation, LogId, Place, Recovered, Segments, Tail, record};
use throng_wire::ids::ShardId;

use super::files;
use super::fs::{LogFile, LogFs};
use crate::limits::{OPEN_SEGMENTS_MAX, TAIL_ENTRIES};

/// Reads entries by index while the log thread writes. Clones are cheap.
#[derive(Clone)]
pub struct LogReader {
    shared: Arc<Shared>,
}

struct Shared {
    fs: Arc<dyn LogFs>,
    log: LogId,
    contents: RwLock<Contents>,
    segments: Mutex<Segments>,
    /// Whether the log had a torn tail when it was opened.
    is_suspect: bool,
    budget_bytes: u64,
    /// Segments that are open for reading. It contains none from before the start of the log, because their files may
    /// be recycled.
    files: Mutex<BTreeMap<Generation, Arc<dyn LogFile>>>,
}

impl LogReader {
    pub(crate) fn new(
        fs: Arc<dyn LogFs>,
        log: LogId,
        contents: Contents,
        recovered: &Recovered,
        budget_bytes: u64,
    ) -> Self {
        let contents = RwLock::new(contents);
        let segments = Mutex::new(recovered.segments.clone());
        let is_suspect = recovered.tail != Tail::Clean;
        Self {
            shared: Arc::new(Shared {
                fs,
                log,
                contents,
                segments,
                is_suspect,
                budget_bytes,
                files: Mutex::default(),
            }),
        }
    }

    /// Sets the log's current segments. The log thread calls this before it releases old ones.
    pub(crate) fn note_segments(&self, segments: Segments) {
        let begin = segments.begin().generation;
        *self.segments() = segments;
        self.files().retain(|generation, _| *generation >= begin);
    }

    fn segments(&self) -> MutexGuard<'_, Segments> {
        self.shared.segments.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn files(&self) -> MutexGuard<'_, BTreeMap<Generation, Arc<dyn LogFile>>> {
        self.shared.files.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Runs `read` on the log's contents. It should be short, because the log thread has to wait.
    pub(crate) fn with_contents<R>(&self, read: impl FnOnce(&Contents) -> R) -> R {
        read(&self.shared.contents.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Changes the log's contents. Only the log thread calls this.
    pub(crate) fn update_contents<R>(&self, write: impl FnOnce(&mut Contents) -> R) -> R {
        write(&mut self.shared.contents.write().unwrap_or_else(PoisonError::into_inner))
    }

    /// A group's last hard state in the log.
    pub fn hard_state(&self, shard: ShardId) -> HardState {
        self.with_contents(|contents| contents.hard_state(shard))
    }

    /// The term of an entry, if it is in the log.
    pub fn term(&self, shard: ShardId, index: u64) -> Option<u64> {
        self.with_contents(|contents| contents.places(shard)?.get(index)).map(|place| place.term)
    }

    /// A group's newest mark, which says where its log begins. It is `None` for a founding replica that was never
    /// truncated.
    pub fn mark(&self, shard: ShardId) -> Option<Mark> {
        self.with_contents(|contents| contents.mark(shard).cloned())
    }

    /// The size in bytes of all segments from the start of the log through the active one. The spare and one recycled
    /// file are not included.
    pub fn live_bytes(&self) -> u64 {
        self.segments().live_bytes()
    }

    /// Returns the name of a live segment that is no longer in the directory. The log keeps working with its open files, but
    /// could not be opened again.
    pub fn deleted_segment(&self) -> Option<String> {
        // Segments are added and released meanwhile. Only those that were live all the time must be listed.
        let last = self.segments().active();
        let names = BTreeSet::from_iter(self.shared.fs.list().ok()?);
        let first = self.segments().begin().generation;
        (first.0..=last.0).map(|number| files::name_of(Generation(number))).find(|name| !names.contains(name))
    }

    /// How many bytes the log exceeds its budget by, or 0. The log still keeps growing, because entries that are needed
    /// are never dropped. To shrink it, flush the state, truncate the groups that [`LogReader::oldest_pins`] returns,
    /// and send a snapshot to followers that need older entries.
    pub fn bytes_over_budget(&self) -> u64 {
        self.live_bytes().saturating_sub(self.shared.budget_bytes)
    }

    /// Whether less than an eighth of the budget is left. Followers may lack entries of any group, so the log of a
    /// healthy node regularly grows to this size and must be truncated before it exceeds the budget.
    pub fn is_near_budget(&self) -> bool {
        self.live_bytes() > self.shared.budget_bytes / 8 * 7
    }

    /// The groups with live entries in the oldest segment, each with its first index. Once all of them are truncated,
    /// the segment can be released.
    pub fn oldest_pins(&self) -> Vec<(ShardId, u64)> {
        let oldest = self.segments().begin().generation;
        self.with_contents(|contents| contents.pins(oldest))
    }

    /// The segment after the active one. Everything that was written so far is before it.
    pub fn next_segment(&self) -> Generation {
        self.segments().active().next()
    }

    /// The groups with live entries before the segment `end`; none while the log still writes there.
    pub fn pins_before(&self, end: Generation) -> Vec<ShardId> {
        if self.segments().active() < end {
            return Vec::new();
        }
        let pins = self.with_contents(|contents| contents.pins(Generation(end.0.saturating_sub(1))));
        pins.into_iter().map(|(shard, _)| shard).collect()
    }

    /// Whether the files of all segments before `end` are gone. It is false if the directory cannot be read.
    pub fn is_purged(&self, end: Generation) -> bool {
        files::list(&*self.shared.fs).is_ok_and(|all| all.iter().all(|segment| *segment >= end))
    }

    /// A group's initial state for `RaftGroups`, given the last index that its applied state covers. It contains
    /// the entries above that index and a few below it, and only the terms of older ones.
    ///
    /// # Errors
    /// [`LogReadError`] if an entry cannot be read. The node must not start in that case.
    pub fn recovered_group(
        &self,
        shard: ShardId,
        applied: u64,
        applied_term: u64,
    ) -> Result<RecoveredGroup, LogReadError> {
        let (mut group, tail) =
            self.with_contents(|contents| contents.recovered_group(shard, applied, TAIL_ENTRIES));
        if !tail.is_empty() {
            group.entries = self.entries(shard, tail.start, tail.end, usize::MAX)?;
        }
        Ok(RecoveredGroup { is_suspect: self.shared.is_suspect, applied_term, ..group })
    }

    fn read(&self, shard: ShardId, index: u64, place: &Place) -> Result<Entry, LogReadError> {
        let failed = |why: &dyn std::fmt::Display| {
            let generation = place.generation();
            let offset = place.offset;
            LogReadError(format!(
                "entry {index} of shard {shard} in segment {generation} at byte {offset}: {why}"
            ))
        };
        let mut bytes = vec![0; place.len as usize];
        let file = self.file(place.generation()).map_err(|error| failed(&error))?;
        file.read_at(&mut bytes, u64::from(place.offset)).map_err(|error| failed(&error))?;
        let entry = record::decode_entry(&mut &bytes[..], &mut 0, shard, self.shared.log)
            .map_err(|error| failed(&error))?;
        if entry.index != index || entry.term != place.term || entry.len != bytes.len() {
            return Err(failed(&"another entry lies there"));
        }
        Ok(entry.to_entry())
    }

    fn file(&self, generation: Generation) -> io::Result<Arc<dyn LogFile>> {
        let mut files = self.files();
        if let Some(file) = files.get(&generation) {
            return Ok(Arc::clone(file));
        }
        let file = files::open(&*self.shared.fs, generation)?;
        if files.len() >= OPEN_SEGMENTS_MAX {
            // Followers read forward, so the lowest segment is the least likely to be needed again.
            files.pop_first();
        }
        files.insert(generation, Arc::clone(&file));
        Ok(file)
    }
}

impl LogRead for LogReader {
    fn entries(
        &self,
        shard: ShardId,
        low: u64,
        high: u64,
        max_bytes: usize,
    ) -> Result<Vec<Entry>, LogReadError> {
        let places = self.with_contents(|contents| {
            let all = contents.places(shard)?;
            Some(within(all.range(low, high.min(all.next()))?, max_bytes))
        });
        let places = places.filter(|places| !places.is_empty());
        let places =
            places.ok_or_else(|| LogReadError(format!("entry {low} of shard {shard} is not in the log")))?;
        (low..).zip(&places).map(|(index, place)| self.read(shard, index, place)).collect()
    }
}

/// Takes as many entries as fit `max_bytes`, but at least one.
fn within(places: impl Iterator<Item = Place>, max_bytes: usize) -> Vec<Place> {
    let mut bytes = 0usize;
    let mut fitting = Vec::new();
    for place in places {
        bytes = bytes.saturating_add(place.len as usize);
        if bytes > max_bytes && !fitting.is_empty() {
            break;
        }
        fitting.push(place);
    }
    fitting
}

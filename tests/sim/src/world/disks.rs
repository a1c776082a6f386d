//! Disks: when and how writes end, and what is reported to the node.

use core::time::Duration;

use throng_base::Instant;
use throng_router_core::{FlushToken, ImportToken, LoadToken, ViewId};
use throng_storage_core::entry::{Mark, Record};
use throng_storage_core::groups::PersistToken;
use throng_storage_core::log::Job;
use throng_storage_core::state::{Loaded, Miss, WriteBatch};
use throng_wire::ids::ShardId;
use throng_wire::peer::SnapshotMessage;

use super::{Event, World};
use crate::disk::{Progress, WriteEnd};
use crate::routers::Routers;

/// Longest time until a node exits after its disk has lost a write.
const DIES_WITHIN: Duration = Duration::from_millis(300);

/// Time between two checks of the length of a log.
const WATCH_LOG_EVERY: Duration = Duration::from_millis(500);

impl World {
    /// Handles a group commit that the node wants to write.
    pub(crate) fn persist(&mut self, node: usize, token: PersistToken, records: Vec<Record>) {
        self.check_versions(node, &records);
        self.submit(node, Job { token: Some(token), records, ..Job::default() });
    }

    fn submit(&mut self, node: usize, job: Job) {
        let progress = self.nodes[node].disk.log.submit(job);
        self.log_advanced(node, progress);
    }

    /// Schedules the end of a write that has started, and reports to the node what is durable.
    fn log_advanced(&mut self, node: usize, progress: Progress) {
        if progress.is_writing {
            self.write_begins(node);
        }
        if let Some(token) = progress.durable {
            self.report(node, self.nodes[node].life, |routers, now| routers.handle_persisted(now, token));
        }
    }

    /// Passes an input to the routers of a running process, and carries out the outputs.
    pub(crate) fn report(&mut self, node: usize, life: u32, input: impl FnOnce(&mut Routers, Instant)) {
        let now = self.nodes[node].local(self.now);
        if let Some(process) = self.process(node, life) {
            input(&mut process.routers, now);
            self.pump_node(node);
        }
    }

    fn runs(&self, node: usize, life: u32) -> bool {
        self.nodes[node].life == life && self.nodes[node].process.is_some()
    }

    fn write_begins(&mut self, node: usize) {
        let mut took = self.write_time();
        if !self.calm && self.rng.chance(self.scenario.plan.hang) {
            self.faults.hangs += 1;
            took += Duration::from_millis(self.rng.between(200, 8_000));
        }
        let life = self.nodes[node].life;
        self.after(took, Event::Written { node, life });
    }

    fn write_time(&mut self) -> Duration {
        let slowest = if self.calm { Duration::from_millis(1) } else { self.scenario.plan.sync_max };
        Duration::from_nanos(self.rng.between(30_000, slowest.as_nanos() as u64))
    }

    /// Handles the end of a log write, successful or not.
    pub(crate) fn written(&mut self, node: usize, life: u32) {
        if self.nodes[node].life != life || !self.nodes[node].disk.log.is_writing() {
            return;
        }
        if !self.calm && self.rng.chance(self.scenario.plan.write_error) {
            // A failed write or sync is final. The process exits, and the data may or may not be on the disk.
            self.faults.write_errors += 1;
            self.crash(node);
            let pause = Duration::from_millis(self.rng.between(100, 3_000));
            return self.after(pause, Event::Start { node });
        }
        let end = self.write_end(node);
        let progress = self.nodes[node].disk.log.written(end, &mut self.rng);
        self.log_advanced(node, progress);
        self.rot(node);
        self.watch_log(node);
    }

    /// Occasionally flips a bit on the one disk that has such faults.
    fn rot(&mut self, node: usize) {
        let rate = self.scenario.plan.flip / 100;
        if self.may_damage(node) && self.rng.chance(rate) {
            self.flip(node);
        }
    }

    /// Nodes whose log is longer than it should be. After the last fault, every log must soon become short again.
    pub(crate) fn long_logs(&self) -> Vec<String> {
        let most = self.scenario.plan.keep_segments;
        let runs = self.nodes.iter().enumerate().filter(|(_, node)| node.process.is_some());
        runs.map(|(number, node)| (number, node.disk.log.pins_beyond(most)))
            .filter(|(_, pins)| !pins.is_empty())
            .map(|(number, pins)| {
                format!("the log of node {number} has more than {most} segments, held by {pins:?}")
            })
            .collect()
    }

    /// Checks from time to time whether a log is too long.
    pub(crate) fn watch_log(&mut self, node: usize) {
        if self.nodes[node].process.is_none() || self.now < self.nodes[node].pressed_until {
            return;
        }
        let shards = self.nodes[node].disk.log.pins_beyond(self.scenario.plan.keep_segments);
        if shards.is_empty() {
            return;
        }
        self.faults.pressed += 1;
        self.nodes[node].pressed_until = self.now + WATCH_LOG_EVERY;
        self.report(node, self.nodes[node].life, |routers, now| {
            routers.each(|router| router.handle_log_over_budget(now, &shards))
        });
    }

    /// Starts or continues a purge on every node that runs and is not paused.
    pub(crate) fn purge_logs(&mut self) {
        for node in 0..self.nodes.len() {
            let life = self.nodes[node].life;
            if self.calm || !self.runs(node, life) || self.nodes[node].paused_until >= self.now {
                continue;
            }
            let Some((end, shards)) = self.nodes[node].disk.log.purge_step() else {
                self.faults.purges += 1;
                continue;
            };
            self.submit(node, Job { purge: Some(end), ..Job::default() });
            self.report(node, life, |routers, now| {
                routers.each(|router| router.handle_log_over_budget(now, &shards))
            });
        }
        self.next_trouble(self.scenario.plan.purge_every, Event::Purge);
    }

    /// Handles entries that the log no longer needs.
    pub(crate) fn truncate(&mut self, node: usize, shard: ShardId, mark: Mark) {
        self.faults.truncations += 1;
        self.submit(node, Job { truncations: [(shard, mark)].into(), ..Job::default() });
    }

    /// Handles a failed read of the log. The process exits, and the next start will find the reason.
    pub(crate) fn read_failed(&mut self, node: usize) {
        if self.victim != Some(node) {
            self.model.violations.push(format!("node {node} cannot read its log on a sound disk"));
        }
        self.faults.read_errors += 1;
        self.crash(node);
        let pause = Duration::from_millis(self.rng.between(100, 3_000));
        self.after(pause, Event::Start { node });
    }

    fn write_end(&mut self, node: usize) -> WriteEnd {
        if !self.may_damage(node) {
            return WriteEnd::Placed;
        }
        let end = if self.rng.chance(self.scenario.plan.lost_write) {
            self.faults.lost_writes += 1;
            WriteEnd::Lost
        } else if self.rng.chance(self.scenario.plan.misdirected) {
            self.faults.misdirected += 1;
            WriteEnd::Misdirected
        } else {
            return WriteEnd::Placed;
        };
        // This disk is about to fail. Losses matter most if few writes follow them.
        if self.rng.chance(300_000) {
            let life = self.nodes[node].life;
            let soon = Duration::from_nanos(self.rng.below(DIES_WITHIN.as_nanos() as u64));
            self.after(soon, Event::Die { node, life });
        }
        end
    }

    /// Writes a batch to the node's state store and flushes everything.
    pub(crate) fn flush(&mut self, node: usize, token: FlushToken, batch: &WriteBatch) {
        self.nodes[node].disk.write_state(batch);
        let before: Instant = self.nodes[node].flushed_until;
        let at = (before + Duration::from_nanos(1)).max(self.now + self.write_time());
        self.nodes[node].flushed_until = at;
        let life = self.nodes[node].life;
        self.after(at.since(self.now) / 2, Event::Visible { node, life, token });
        self.at(at, Event::Flushed { node, life, token });
    }

    pub(crate) fn flushed(&mut self, node: usize, life: u32, token: FlushToken) {
        if !self.runs(node, life) {
            return;
        }
        self.nodes[node].disk.flush_state();
        self.report(node, life, |routers, now| routers.handle_flushed(now, token));
    }

    /// Writes rows of a snapshot to the node's state store, as a separate thread does on real nodes.
    pub(crate) fn import(&mut self, node: usize, token: ImportToken, batch: WriteBatch, flush: bool) {
        self.nodes[node].disk.queue_import(batch, flush);
        let before: Instant = self.nodes[node].imported_until;
        let at = (before + Duration::from_nanos(1)).max(self.now + self.write_time());
        self.nodes[node].imported_until = at;
        let life = self.nodes[node].life;
        self.at(at, Event::Imported { node, life, token });
    }

    pub(crate) fn imported(&mut self, node: usize, life: u32, token: ImportToken) {
        if !self.runs(node, life) {
            return;
        }
        self.nodes[node].disk.write_import();
        self.report(node, life, |routers, now| routers.handle_imported(now, token));
    }

    /// One load in a hundred is slow enough for a flush or a change of leader to overtake it. Its rows are those of its beginning.
    pub(crate) fn load(&mut self, node: usize, token: LoadToken, misses: Vec<Miss>) {
        let most = if self.rng.between(0, 99) == 0 { 300_000 } else { 500 };
        let life = self.nodes[node].life;
        let delay = Duration::from_micros(self.rng.between(1, most));
        let results = misses.into_iter().map(|miss| miss.load(&self.nodes[node].disk.state)).collect();
        self.after(delay, Event::Loaded { node, life, token, results });
    }

    pub(crate) fn loaded(&mut self, node: usize, life: u32, token: LoadToken, results: Vec<Loaded>) {
        self.nodes[node].disk.state.cache(&results);
        self.report(node, life, |routers, now| routers.handle_loaded(now, token, results));
    }

    pub(crate) fn open_view(&mut self, node: usize, view: ViewId, shard: ShardId, replica: u32) {
        let life = self.nodes[node].life;
        let delay = Duration::from_micros(self.rng.between(1, 3_000));
        self.after(delay, Event::ViewOpened { node, life, view, shard, replica });
    }

    pub(crate) fn view_opened(&mut self, node: usize, life: u32, view: ViewId, shard: ShardId, replica: u32) {
        if !self.runs(node, life) {
            return;
        }
        let row = match self.view_breaks() {
            true => None,
            false => Some(self.nodes[node].disk.open_view(view, shard, replica)),
        };
        self.report(node, life, |routers, now| {
            routers.with_view(view, |router| router.handle_view(now, view, row))
        });
    }

    pub(crate) fn read_view_soon(&mut self, node: usize, view: ViewId) {
        let life = self.nodes[node].life;
        let delay = Duration::from_micros(self.rng.between(50, 3_000));
        self.after(delay, Event::ViewRead { node, life, view });
    }

    pub(crate) fn view_read(&mut self, node: usize, life: u32, view: ViewId) {
        if !self.runs(node, life) {
            return;
        }
        let breaks = self.view_breaks();
        let read = self.nodes[node].disk.read_view(view).filter(|_| !breaks);
        self.report(node, life, |routers, now| {
            routers.with_view(view, |router| match read {
                Some((rows, digest)) => router.handle_view_rows(now, view, rows, digest),
                None => router.handle_view_lost(now, view),
            })
        });
    }

    fn view_breaks(&mut self) -> bool {
        let breaks = !self.calm && self.rng.chance(self.scenario.plan.view_error);
        self.faults.views_lost += u64::from(breaks);
        breaks
    }

    pub(crate) fn close_view(&mut self, node: usize, view: ViewId) {
        self.nodes[node].disk.close_view(view);
        if let Some(false) = self.nodes[node].offers.remove(&view.0) {
            self.faults.snapshots_failed += 1;
        }
    }

    /// Counts snapshot messages when they are sent.
    pub(crate) fn note_snapshot(&mut self, node: usize, message: &SnapshotMessage) {
        if let SnapshotMessage::Offer { stream, .. } = message
            && self.nodes[node].offers.insert(*stream, false).is_none()
        {
            self.faults.snapshots_sent += 1;
        }
    }

    /// Counts a snapshot when the answer arrives. Node `from` has received the snapshot of `to`.
    pub(crate) fn note_answer(&mut self, from: usize, to: usize, message: &SnapshotMessage) {
        let taker = self.nodes[from].speaks;
        let giver = self.nodes[to].speaks;
        if let SnapshotMessage::Done { stream, ok: true } = message
            && let Some(is_done) = self.nodes[to].offers.get_mut(stream)
            && !core::mem::replace(is_done, true)
        {
            self.faults.snapshots_to_older += u64::from(taker < giver);
            self.faults.snapshots_to_newer += u64::from(taker > giver);
        }
    }

    /// Collects the counters of a process when it or the run ends.
    pub(crate) fn collect_counters(&mut self, node: usize) {
        let open = std::mem::take(&mut self.nodes[node].offers);
        self.faults.snapshots_failed += open.values().filter(|is_done| !**is_done).count() as u64;
        self.faults.drops +=
            self.nodes[node].process.as_ref().map_or(0, |it| it.gateway.counters().deliveries_dropped);
        for router in self.nodes[node].process.iter().flat_map(|process| &process.routers.all) {
            let stats = router.groups().stats();
            self.faults.snapshots_restored += stats.snapshots_taken;
            self.faults.suspects += stats.suspects;
            self.faults.released += stats.released;
            self.faults.retentions += router.stats().retentions;
        }
    }
}

//! Simulates operations: program upgrades, holds on channels, and full disks.

use core::time::Duration;

use throng_router_core::entry::{FIRST_VERSION, VERSION};
use throng_router_core::{Operation, Pressure};
use throng_storage_core::entry::{EntryKind, Record};
use throng_wire::{ShardId, Tenant};

use super::{Event, World};

/// Maximum time that a disk is full.
const FULL_MAX_MS: u64 = 3_000;

/// Rate at which a message from a newer to an older program is followed by one that the older program does not know,
/// per million.
const NEWS: u32 = 50_000;

/// Mean time between changes of holds, in runs with retention.
const HOLD_EVERY: Duration = Duration::from_millis(700);

impl World {
    /// Starts some founding nodes with the previous version of the program, in some runs. Most are upgraded during
    /// the run. As long as one of them is not, the new version stays disabled, so the other nodes may also be
    /// downgraded and upgraded again.
    pub(crate) fn draw_versions(&mut self) {
        if !self.scenario.plan.mixed {
            return;
        }
        let mut others: Vec<usize> = (0..self.nodes.len()).collect();
        for node in 0..self.scenario.nodes {
            if !self.rng.chance(600_000) {
                continue;
            }
            self.nodes[node].speaks = FIRST_VERSION;
            self.faults.old_programs += 1;
            if self.rng.chance(700_000) {
                self.install_sometime(node, VERSION);
            } else {
                others.retain(|other| *other != node);
            }
        }
        if others.len() < self.nodes.len() {
            for node in others {
                for _ in 0..self.rng.below(3) {
                    self.install_sometime(node, FIRST_VERSION);
                    self.install_sometime(node, VERSION);
                }
            }
        }
    }

    fn install_sometime(&mut self, node: usize, version: u8) {
        let at = Duration::from_nanos(self.rng.below(self.scenario.plan.duration.as_nanos() as u64));
        self.after(at, Event::Install { node, version });
    }

    /// Replaces the program of a node with one that supports machines up to `version`.
    pub(crate) fn install(&mut self, node: usize, version: u8) {
        if self.calm || self.nodes[node].speaks == version {
            return;
        }
        let is_upgrade = version > self.nodes[node].speaks;
        self.nodes[node].speaks = version;
        *if is_upgrade { &mut self.faults.upgrades } else { &mut self.faults.steps_back } += 1;
        if self.nodes[node].process.is_some() {
            self.crash(node);
            let pause = Duration::from_millis(self.rng.between(1, 3_000));
            self.after(pause, Event::Start { node });
        }
    }

    /// Checks that no node gets an entry that its program cannot apply, because it would have to stop.
    pub(crate) fn check_versions(&mut self, node: usize, records: &[Record]) {
        let speaks = self.nodes[node].speaks;
        let shards = self.scenario.shards;
        let of_shards = records.iter().filter(|record| record.shard.0 < shards);
        let entries = of_shards.flat_map(|record| &record.entries);
        let versions =
            entries.filter(|entry| entry.kind == EntryKind::Normal).filter_map(|entry| entry.data.first());
        if let Some(version) = versions.max().filter(|version| **version > speaks) {
            let text =
                format!("node {node} knows version {speaks} and was given an entry of version {version}");
            self.model.violations.push(text);
        }
    }

    /// Whether a node sends a message that only its newer program knows.
    pub(crate) fn says_news(&mut self, from: usize, to: usize) -> bool {
        let says = self.nodes[from].speaks > self.nodes[to].speaks && self.rng.chance(NEWS);
        self.faults.unknown_messages += u64::from(says);
        says
    }

    pub(crate) fn schedule_holds(&mut self) {
        if self.scenario.plan.keep_events.is_some() {
            self.next_trouble(HOLD_EVERY, Event::Hold);
        }
    }

    /// Sets or releases the hold on a random channel.
    pub(crate) fn hold_something(&mut self) {
        let number = self.rng.below(self.channels.len() as u64) as usize;
        let channel = self.channels[number].0;
        let is_held = self.rng.chance(400_000);
        let shard = ShardId::of_channel(&channel, self.scenario.shards);
        if let Some(node) = self.server_of(shard) {
            let now = self.nodes[node].local(self.now);
            let life = self.nodes[node].life;
            let ask = self.rng.next_u64();
            self.model.held(number, None);
            self.asked_hold = is_held.then_some((ask, number));
            if let Some(process) = self.process(node, life) {
                process.routers.of_mut(shard).handle_operation(
                    now,
                    ask,
                    Operation::Hold { channel, is_held },
                );
                self.faults.holds += 1;
                self.pump_node(node);
            }
        }
        self.schedule_holds();
    }

    /// Handles the answer to a hold request. From here on, nothing in the channel may be deleted.
    pub(crate) fn operated(&mut self, node: usize, ask: u64, is_done: bool) {
        let Some((_, number)) = self.asked_hold.take_if(|(asked, _)| *asked == ask).filter(|_| is_done)
        else {
            return;
        };
        let channel = self.channels[number].0;
        let user = self.actors[self.channels[number].1[0]].user;
        let Some(process) = &mut self.nodes[node].process else { return };
        let read = process
            .routers
            .of_channel(&channel)
            .machines()
            .read_channel(&channel, Tenant(0), &user)
            .expect("memory can be read");
        self.model.held(number, read.map(|channel| channel.floor.0));
    }

    /// Makes a disk nearly full for a while. The node refuses writes from clients and tries not to lead.
    pub(crate) fn fill_some_disk(&mut self) {
        if self.calm {
            return;
        }
        if let Some(node) = self.some_running_node() {
            let life = self.nodes[node].life;
            self.press(node, life, true);
            self.faults.full_disks += 1;
            let lasts = Duration::from_millis(self.rng.between(20, FULL_MAX_MS));
            self.after(lasts, Event::Space { node, life });
        }
        self.next_trouble(self.scenario.plan.full_every, Event::Full);
    }

    pub(crate) fn press(&mut self, node: usize, life: u32, is_full: bool) {
        if let Some(process) = self.process(node, life) {
            process.routers.each(|router| router.handle_pressure(Pressure::Disk, is_full));
            self.pump_node(node);
        }
    }
}

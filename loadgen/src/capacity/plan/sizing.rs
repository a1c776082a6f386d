//! The arithmetic of a plan. Every result is recorded with its formula and the numbers in it.

use anyhow::bail;

use super::work::{GATEWAY_CPU_SHARE, Work, spread_cost};
use crate::capacity::costs::{Cluster, Costs};
use crate::capacity::units::{bytes, number, prefixed};

const DAY_SECONDS: f64 = 86_400.0;

/// CPU time for the heartbeats of one session, in seconds per second (benches/results/million.json). A search has too few
/// sessions to measure it.
const SESSION_CORES: f64 = 0.4e-6;

/// Cores that a node can use for each router loop, unless the search saw more. The loops take about half of its CPU time.
const CORES_PER_LOOP: f64 = 2.0;

/// Factor on the CPU time of a node with more than one loop, for the messages between them. This is an allowance.
const LOOPS_COST: f64 = 1.3;

/// How often RocksDB's compactions write each byte of the history. This is an assumption.
const WRITE_AMPLIFICATION: f64 = 10.0;

/// The write buffers of a node when they are full.
const WRITE_BUFFERS_BYTES: f64 = (144 << 20) as f64;

/// The speed of a snapshot or a backup. This is an assumption.
const COPY_BYTES_PER_SECOND: f64 = 100e6;

/// The time in which a backup has to copy a shard (`VIEW_TIME_MAX` of the store).
const COPY_SECONDS_MAX: f64 = 3.0 * 3_600.0;

/// How users behave, from a profile.
#[derive(Clone, Copy, Debug)]
pub(super) struct Habits {
    pub(super) online_share: f64,
    pub(super) devices_per_user: f64,
    pub(super) think_seconds: f64,
    pub(super) peak_factor: f64,
    /// Renewed tokens and changes of presence per message.
    pub(super) renewals: f64,
    pub(super) presence: f64,
}

/// The size of the service.
#[derive(Clone, Copy, Debug)]
pub(super) enum Size {
    Users(f64),
    MessagesPerDay(f64),
}

/// Everything that a plan depends on.
#[derive(Clone, Debug)]
pub(super) struct Inputs {
    pub(super) size: Size,
    pub(super) habits: Habits,
    pub(super) costs: Costs,
    pub(super) measured_work: Work,
    pub(super) work: Work,
    /// The cluster of the measurement, and its claimed rate.
    pub(super) cluster: Cluster,
    pub(super) measured_rate: f64,
    /// The sustained rate, if the cluster was its limit. Any other is only a lower bound.
    pub(super) highest_rate: Option<f64>,
    /// Cores and memory of a planned node.
    pub(super) cores: f64,
    pub(super) memory_bytes: f64,
    pub(super) cache_bytes: f64,
    pub(super) loops: f64,
    /// The largest disk of a node.
    pub(super) disk_bytes: Option<f64>,
    pub(super) file_bytes_per_message: f64,
    pub(super) replicas: f64,
    pub(super) zones: f64,
    pub(super) retention_days: f64,
    /// Share of each resource that stays free.
    pub(super) headroom: f64,
}

impl Inputs {
    /// Cores that a measured node kept busy while its costs were measured.
    fn cores_in_use(&self) -> f64 {
        self.measured_rate * self.costs.cpu_seconds_per_message / self.cluster.nodes as f64
    }

    /// Measured nodes with more than two cores had several loops already.
    fn loops_cost(&self) -> f64 {
        if self.loops > 1.0 && self.cluster.cores <= 2 { LOOPS_COST } else { 1.0 }
    }
}

/// A result, and how it was calculated.
#[derive(Debug)]
pub(super) struct Line {
    pub(super) name: &'static str,
    pub(super) value: String,
    pub(super) formula: String,
}

/// The needs of the whole cluster at the peak.
#[derive(Debug, Default)]
pub(super) struct Plan {
    pub(super) sessions: f64,
    pub(super) peak_rate: f64,
    pub(super) messages_per_day: f64,
    pub(super) cores: f64,
    /// Cores of one node that count.
    pub(super) usable_cores: f64,
    pub(super) session_bytes: f64,
    /// Memory of a node without sessions.
    pub(super) base_bytes: f64,
    pub(super) history_bytes: f64,
    pub(super) bits_in: f64,
    pub(super) bits_out: f64,
    pub(super) nodes: f64,
    pub(super) shards: f64,
    pub(super) gateways: f64,
    /// CPU time of a message, relative to the measured one.
    cost_factor: f64,
    pub(super) lines: Vec<Line>,
}

impl Plan {
    /// Returns an error if a node has no memory left for sessions.
    pub(super) fn of(inputs: &Inputs) -> anyhow::Result<Self> {
        // The cost depends on the number of nodes, but so little that one correction is enough.
        Self::with_costs_for(inputs, Self::with_costs_for(inputs, inputs.cluster.nodes as f64)?.nodes)
    }

    fn with_costs_for(inputs: &Inputs, nodes: f64) -> anyhow::Result<Self> {
        let mut plan = Self::default();
        plan.demand(inputs.size, inputs.habits);
        let spread = spread_cost(nodes) / spread_cost(inputs.cluster.nodes as f64);
        let copies =
            GATEWAY_CPU_SHARE + (1.0 - GATEWAY_CPU_SHARE) * inputs.replicas / inputs.cluster.replicas as f64;
        let factors = [inputs.work.cpu() / inputs.measured_work.cpu(), spread, copies, inputs.loops_cost()];
        plan.cost_factor = factors.iter().product();
        let formula =
            "{} for the mix × {} for nodes × {} for replicas × {} for loops, on the measured CPU time";
        plan.note("cost factor", number(plan.cost_factor), formula, &factors.map(number));
        let needed =
            plan.nodes_for_cpu(inputs).max(plan.nodes_for_rate(inputs)).max(plan.nodes_for_memory(inputs)?);
        let for_disk = plan.nodes_for_disk(inputs)?;
        plan.nodes_in_zones(inputs, needed, for_disk);
        plan.disk(inputs);
        plan.network(&inputs.costs);
        plan.shards(inputs);
        plan.services(inputs);
        Ok(plan)
    }

    /// Records a line. The names in `formula` are followed by `numbers`, one for each `{}`.
    pub(super) fn note(&mut self, name: &'static str, value: String, formula: &str, numbers: &[String]) {
        let formula = numbers.iter().fold(formula.to_owned(), |text, number| text.replacen("{}", number, 1));
        self.lines.push(Line { name, value, formula });
    }

    fn demand(&mut self, size: Size, habits: Habits) {
        let Habits { online_share, devices_per_user, think_seconds, peak_factor, .. } = habits;
        match size {
            Size::Users(users) => {
                self.sessions = users * online_share * devices_per_user;
                self.peak_rate = self.sessions / think_seconds;
                self.messages_per_day = self.peak_rate / peak_factor * DAY_SECONDS;
                let numbers = [users, online_share, devices_per_user].map(number);
                self.note("sessions", number(self.sessions), "{} users × {} online × {} devices", &numbers);
                let numbers = [self.sessions, think_seconds].map(number);
                self.note("peak rate", rate(self.peak_rate), "{} sessions / {} s think time", &numbers);
                let daily = number(self.messages_per_day);
                let numbers = [rate(self.peak_rate), number(peak_factor)];
                self.note("messages a day", daily, "{} / {} peak factor × 86,400 s", &numbers);
            }
            Size::MessagesPerDay(daily) => {
                let mean = daily / DAY_SECONDS;
                self.messages_per_day = daily;
                self.peak_rate = mean * peak_factor;
                self.sessions = self.peak_rate * think_seconds;
                self.note("mean rate", rate(mean), "{} messages a day / 86,400 s", &[number(daily)]);
                let numbers = [rate(mean), number(peak_factor)];
                self.note("peak rate", rate(self.peak_rate), "{} × {} peak factor", &numbers);
                let numbers = [rate(self.peak_rate), number(think_seconds)];
                self.note("sessions", number(self.sessions), "{} × {} s think time", &numbers);
            }
        }
    }

    fn nodes_for_cpu(&mut self, inputs: &Inputs) -> f64 {
        let per_message = inputs.costs.cpu_seconds_per_message * self.cost_factor;
        self.cores = self.peak_rate * per_message + self.sessions * SESSION_CORES;
        let numbers = [self.peak_rate, per_message * 1e6, self.sessions, SESSION_CORES * 1e6].map(number);
        let formula = "{}/s × {} µs + {} sessions × {} µs/s for heartbeats";
        self.note("CPU", format!("{} cores", number(self.cores)), formula, &numbers);

        let seen = inputs.cores_in_use();
        self.usable_cores = inputs.cores.min(seen.max(inputs.loops * CORES_PER_LOOP));
        let numbers = [inputs.cores, inputs.loops, CORES_PER_LOOP, seen].map(number);
        let formula = "min({} cores, max({} router loops × {}, {} seen in use))";
        self.note("usable cores", number(self.usable_cores), formula, &numbers);

        let nodes = (self.cores / (self.usable_cores * (1.0 - inputs.headroom))).ceil();
        let numbers = [self.cores, self.usable_cores, inputs.headroom].map(number);
        self.note("nodes for CPU", number(nodes), "⌈{} cores / ({} usable × (1 − {} headroom))⌉", &numbers);
        nodes
    }

    /// A cluster may reach its limit with CPU time to spare. So a usable core carries no more than it did there.
    fn nodes_for_rate(&mut self, inputs: &Inputs) -> f64 {
        let Some(highest_rate) = inputs.highest_rate else { return 0.0 };
        let cluster = &inputs.cluster;
        let together = cluster.cores_together.unwrap_or(cluster.nodes.saturating_mul(cluster.cores)) as f64;
        let count = cluster.nodes as f64;
        let each = inputs.cores_in_use().max(CORES_PER_LOOP);
        let per_core = highest_rate / together.min(count * each) / self.cost_factor;
        let formula =
            "{}/s at the limit / min({} cores of all measured nodes, {} nodes × {} usable) / {} cost factor";
        self.note(
            "rate per core",
            rate(per_core),
            formula,
            &[highest_rate, together, count, each, self.cost_factor].map(number),
        );

        let nodes = (self.peak_rate / (per_core * self.usable_cores * (1.0 - inputs.headroom))).ceil();
        let numbers = [self.peak_rate, per_core, self.usable_cores, inputs.headroom].map(number);
        let formula = "⌈{}/s / ({}/s measured per core × {} usable × (1 − {} headroom))⌉";
        self.note("nodes for rate", number(nodes), formula, &numbers);
        nodes
    }

    fn nodes_for_memory(&mut self, inputs: &Inputs) -> anyhow::Result<f64> {
        let Costs { memory_bytes_per_session, memory_bytes_per_node, .. } = inputs.costs;
        self.session_bytes = self.sessions * memory_bytes_per_session;
        let numbers = [number(self.sessions), bytes(memory_bytes_per_session)];
        self.note(
            "session memory",
            bytes(self.session_bytes),
            "{} sessions × {}, sockets included",
            &numbers,
        );

        // The measured memory contains caches already.
        self.base_bytes = memory_bytes_per_node.max(inputs.cache_bytes + WRITE_BUFFERS_BYTES);
        let numbers = [memory_bytes_per_node, inputs.cache_bytes, WRITE_BUFFERS_BYTES].map(bytes);
        self.note(
            "base memory",
            bytes(self.base_bytes),
            "max({} measured, {} of caches + {} of write buffers), per node",
            &numbers,
        );

        let room = inputs.memory_bytes * (1.0 - inputs.headroom) - self.base_bytes;
        let memory = bytes(inputs.memory_bytes);
        let base = bytes(self.base_bytes);
        if room <= 0.0 {
            bail!("--memory: {memory} is too little; a node needs {base} and headroom without sessions");
        }
        let nodes = (self.session_bytes / room).ceil();
        let numbers = [bytes(self.session_bytes), memory, number(inputs.headroom), base];
        self.note("nodes for memory", number(nodes), "⌈{} / ({} × (1 − {} headroom) − {} base)⌉", &numbers);
        Ok(nodes)
    }

    /// Returns an error if the log alone fills a disk.
    fn nodes_for_disk(&mut self, inputs: &Inputs) -> anyhow::Result<f64> {
        let per_message = inputs.work.disk_bytes();
        let replicas = inputs.replicas;
        self.history_bytes = self.messages_per_day * inputs.retention_days * per_message * replicas;
        let numbers = [self.messages_per_day, inputs.retention_days, per_message, replicas].map(number);
        self.note("history", bytes(self.history_bytes), "{} a day × {} days × {} B × {} replicas", &numbers);

        let (Some(disk), log) = (inputs.disk_bytes, inputs.costs.log_bytes_per_node) else { return Ok(0.0) };
        let room = disk * (1.0 - inputs.headroom) - log;
        if room <= 0.0 {
            bail!("--disk: {} is too little; the log alone needs {}", bytes(disk), bytes(log));
        }
        let nodes = (self.history_bytes / room).ceil();
        let numbers = [bytes(self.history_bytes), bytes(disk), number(inputs.headroom), bytes(log)];
        self.note("nodes for disk", number(nodes), "⌈{} / ({} × (1 − {} headroom) − {} log)⌉", &numbers);
        Ok(nodes)
    }

    /// With several zones, the others must carry the whole load if one of them fails. They do not take over its history.
    fn nodes_in_zones(&mut self, inputs: &Inputs, needed: f64, for_disk: f64) {
        let zones = inputs.zones;
        let least = for_disk.max(inputs.replicas);
        if zones > 1.0 {
            self.nodes = zones * (needed / (zones - 1.0)).max(least / zones).ceil();
            let numbers = [zones, needed, zones - 1.0, least, zones].map(number);
            let formula = "{} zones × ⌈max({} needed / {} zones left, {} for replicas and disk / {} zones)⌉";
            self.note("nodes", number(self.nodes), formula, &numbers);
        } else {
            self.nodes = needed.max(least);
            let formula = "max({} needed, {} for replicas and disk)";
            self.note("nodes", number(self.nodes), formula, &[needed, least].map(number));
        }
    }

    /// The size and the operations of a node's disk.
    fn disk(&mut self, inputs: &Inputs) {
        let costs = &inputs.costs;
        let replicas = inputs.replicas;
        let disk = (self.history_bytes / self.nodes + costs.log_bytes_per_node) / (1.0 - inputs.headroom);
        let numbers = [
            bytes(self.history_bytes),
            number(self.nodes),
            bytes(costs.log_bytes_per_node),
            number(inputs.headroom),
        ];
        self.note("disk per node", bytes(disk), "({} / {} nodes + {} log) / (1 − {} headroom)", &numbers);

        let peak = self.peak_rate;
        let size = inputs.work.disk_bytes();
        let written = peak * replicas * size * (1.0 + WRITE_AMPLIFICATION) / self.nodes;
        let numbers = [peak, replicas, size, WRITE_AMPLIFICATION, self.nodes].map(number);
        let formula = "{}/s × {} replicas × {} B × (1 for the log + {} for compactions) / {} nodes";
        self.note("disk writes", prefixed(written, "B/s"), formula, &numbers);
        let state = self.history_bytes / self.nodes;
        let formula = "{} per node × 2 / 7 days, at most";
        self.note(
            "purge writes",
            prefixed(state * 2.0 / (7.0 * DAY_SECONDS), "B/s"),
            formula,
            &[bytes(state)],
        );
        let numbers = [bytes(state), prefixed(COPY_BYTES_PER_SECOND, "B/s")];
        let hours = number(state / COPY_BYTES_PER_SECOND / 3_600.0);
        self.note("replacing a node", format!("{hours} h"), "{} / {}", &numbers);
        if let Some(blocks) = costs.block_reads_per_message {
            let formula = "{}/s × {} blocks that history misses / {} nodes, without a page cache";
            self.note(
                "disk reads",
                rate(peak * blocks / self.nodes),
                formula,
                &[peak, blocks, self.nodes].map(number),
            );
        }
    }

    fn network(&mut self, costs: &Costs) {
        let peak = self.peak_rate;
        let peers = costs.peer_bytes_per_message;
        let mut direction = |name, clients: f64| {
            let bits = peak * (clients + peers) * 8.0;
            let formula = "{}/s × ({} B with clients + {} B between nodes) × 8";
            self.note(name, prefixed(bits, "bit/s"), formula, &[peak, clients, peers].map(number));
            bits
        };
        let bits_in = direction("network in", costs.client_sent_bytes_per_message);
        let bits_out = direction("network out", costs.client_received_bytes_per_message);
        self.bits_in = bits_in;
        self.bits_out = bits_out;
    }

    fn shards(&mut self, inputs: &Inputs) {
        let groups = self.nodes * inputs.loops;
        let formula = "{} nodes × {} loops, so that each loop can lead one";
        self.note("Raft groups", number(groups), formula, &[self.nodes, inputs.loops].map(number));
        let copy = self.history_bytes / inputs.replicas;
        let most = COPY_BYTES_PER_SECOND * COPY_SECONDS_MAX;
        self.shards = (copy / most).ceil().max(groups);
        let numbers = [number(groups), bytes(copy), bytes(most)];
        let formula = "max({} groups, ⌈{} / {} that can be copied in three hours⌉), at least";
        self.note("shards", number(self.shards), formula, &numbers);
    }
}

pub(super) fn rate(per_second: f64) -> String {
    format!("{}/s", number(per_second))
}

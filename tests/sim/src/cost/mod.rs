//! Counts the work that a message causes in healthy nodes, and fails if a count has changed by a tenth. That keeps the
//! server cheap without a timed test.
//!
//! Unlike the world with faults, this one has the turns of real drivers: a loop takes all waiting inputs together, and then sends
//! one packet on each link. All delays are fixed.

mod cluster;
mod gateways;
mod links;
mod node;
mod routers;
mod store;
mod users;

use core::time::Duration;

use throng_router_core::entry::HISTORY_VERSION;
use throng_wire::link::GatewayId;

use cluster::Cluster;
use gateways::GatewayAt;

/// A cluster and its users.
#[derive(Clone, Copy, Debug)]
struct Shape {
    nodes: usize,
    /// The router loops of each node, and its gateway loops.
    loops: usize,
    groups: u32,
    online: usize,
    profile: Profile,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Profile {
    Cold,
    Direct,
}

impl Shape {
    fn shards(self) -> u32 {
        self.groups.max(64)
    }

    fn gateways(self) -> impl Iterator<Item = GatewayId> {
        (0..(self.nodes * self.loops) as u64).map(GatewayId)
    }

    fn gateway_id(self, (node, own): GatewayAt) -> GatewayId {
        GatewayId((node * self.loops + own) as u64)
    }

    fn gateway_at(self, id: GatewayId) -> GatewayAt {
        (id.0 as usize / self.loops, id.0 as usize % self.loops)
    }
}

/// The work of all nodes.
#[derive(Clone, Copy, Default)]
struct Work {
    /// Turns of router and gateway loops.
    turns: u64,
    /// Packets between nodes.
    packets: u64,
    syncs: u64,
    /// Look-ups and scans of the state store, with those that only try its cache.
    reads: u64,
    /// Rows that are put or deleted.
    writes: u64,
    /// The time from each send to its ack.
    ack_micros: u64,
}

const NAMES: [&str; 6] = ["turns", "packets", "syncs", "reads", "writes", "µs until the ack"];

const SMALL: Shape = Shape { nodes: 3, loops: 1, groups: 4, online: 300, profile: Profile::Cold };

/// Returns the counts per message in the order of [`NAMES`], after a second to warm up.
fn count(shape: Shape, per_second: u32, seconds: u64) -> [f64; 6] {
    let mut cluster = Cluster::filled(shape);
    cluster.chat(per_second, Duration::from_secs(1));
    let (messages, work) = cluster.chat(per_second, Duration::from_secs(seconds));
    let Work { turns, packets, syncs, reads, writes, ack_micros } = work;
    let counts = [turns, packets, syncs, reads, writes, ack_micros].map(|sum| sum as f64 / messages as f64);
    println!("{shape:?} at {per_second} messages a second: {counts:.2?}");
    counts
}

fn check(per_second: u32, recorded: [f64; 6]) {
    compare(count(SMALL, per_second, 4), &recorded);
}

/// Compares as many counts as are recorded.
fn compare(counts: [f64; 6], recorded: &[f64]) {
    for ((name, count), recorded) in NAMES.into_iter().zip(counts).zip(recorded) {
        assert!(count < 1.1 * recorded, "{name} per message have grown from {recorded} to {count:.2}");
        assert!(count > 0.9 * recorded, "{name} per message have fallen to {count:.2}; record that");
    }
}

#[test]
fn the_cost_of_a_message_in_a_quiet_cluster() {
    check(100, [26.7, 14.1, 3.45, 13.0, 22.8, 2_270.0]);
}

#[test]
fn the_cost_of_a_message_in_a_busy_cluster() {
    check(3_000, [3.67, 2.34, 0.33, 9.21, 14.1, 4_660.0]);
}

#[test]
fn a_sixteenth_node_becomes_active_unless_older_nodes_could_not_store_it() {
    let active = |version| Cluster::joined(Shape { nodes: 17, ..SMALL }, version).active_nodes();
    assert_eq!([HISTORY_VERSION - 1, HISTORY_VERSION].map(active), [15, 17]);
}

#[test]
#[ignore = "takes too long for CI; `./x night` runs it"]
fn the_cost_of_a_message_with_four_loops_at_night() {
    let shape = Shape { loops: 4, groups: 16, online: 1_000, profile: Profile::Direct, ..SMALL };
    compare(count(shape, 5_000, 1), &[8.20, 4.54, 0.50]);
}

#[test]
#[ignore = "takes minutes; `./x night` runs it"]
fn the_cost_of_a_message_on_24_nodes_at_night() {
    let shape = Shape { nodes: 24, loops: 4, groups: 128, online: 20_000, profile: Profile::Direct };
    compare(count(shape, 100_000, 1), &[3.51, 4.43, 0.12]);
}

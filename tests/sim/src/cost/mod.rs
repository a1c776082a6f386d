//! Counts the work that a message causes in three healthy nodes, and fails if a count has changed by a tenth. That keeps the
//! server cheap without a timed test.
//!
//! Unlike the world with faults, this one has the turns of real drivers: a loop takes all waiting inputs together, and then sends
//! one packet on each link. All delays are fixed.

mod cluster;
mod users;

use core::time::Duration;

use cluster::Cluster;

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

/// Compares the counts per message at this rate with those that are recorded, in the order of [`NAMES`].
fn check(per_second: u32, recorded: [f64; 6]) {
    let mut cluster = Cluster::filled();
    cluster.chat(per_second, Duration::from_secs(1));
    let (messages, work) = cluster.chat(per_second, Duration::from_secs(4));
    let Work { turns, packets, syncs, reads, writes, ack_micros } = work;
    let counts = [turns, packets, syncs, reads, writes, ack_micros].map(|sum| sum as f64 / messages as f64);
    println!("at {per_second} messages a second: {counts:.2?}");
    for ((name, count), recorded) in NAMES.into_iter().zip(counts).zip(recorded) {
        assert!(count < 1.1 * recorded, "{name} per message have grown from {recorded} to {count:.2}");
        assert!(count > 0.9 * recorded, "{name} per message have fallen to {count:.2}; record that");
    }
}

#[test]
fn the_cost_of_a_message_in_a_quiet_cluster() {
    check(100, [27.6, 14.6, 3.57, 11.0, 27.6, 2_350.0]);
}

#[test]
fn the_cost_of_a_message_in_a_busy_cluster() {
    check(3_000, [4.50, 3.51, 0.63, 8.25, 16.3, 12_900.0]);
}

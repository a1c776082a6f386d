//! The rig for everything that runs real processes: tests of the programs, fault injection, conformance suites,
//! measurements and `./x` itself.
//!
//! Every process and directory is cleaned up when its value is dropped, and every wait has a time limit. `./x` builds this
//! crate before each command, so it must stay light: no RocksDB and no tokio.

// Processes, and what they need.
pub mod cgroup;
pub mod clock;
pub mod file;
pub mod http;
pub mod process;
pub mod usage;
pub mod wait;

// The programs of this workspace.
pub mod generator;
pub mod local_cluster;
pub mod programs;
pub mod server;
pub mod sink;
pub mod stages;

// Programs of others.
pub mod conda;
pub mod npm;
pub mod postgres;
pub mod python;

// The input and output of a command of `./x`.
pub mod failures;
pub mod options;
pub mod results;
pub mod seed;
pub mod table;
pub mod tally;

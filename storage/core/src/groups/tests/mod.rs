//! Tests a cluster in one thread.

mod basics;
mod changes;
mod copies;
mod disk;
mod faults;
mod guards;
mod members;
mod silence;
mod snapshots;
mod splits;
mod suspects;
mod world;

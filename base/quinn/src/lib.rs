//! quinn-proto with `idle-memory.patch`, which `build.rs` applies to the source that cargo has downloaded.
#![cfg(not(test))] // its own tests need more dependencies; docs/decisions/0089 says how to run them
#![allow(warnings, clippy::all)] // as for every other dependency

include!(concat!(env!("OUT_DIR"), "/src/lib.rs"));

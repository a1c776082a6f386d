//! The seed from which the simulator, fault injection, property tests and generated requests draw their cases.
//!
//! It is committed, so a correction is checked with the cases that found the fault, and no others. Night runs draw a
//! new one.

use std::fs;
use std::hash::{BuildHasher, RandomState};
use std::sync::OnceLock;

use crate::Result;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../.ci/seed");

static DRAWN: OnceLock<u64> = OnceLock::new();

/// Returns the seed of this run.
///
/// # Errors
/// The file is missing or does not contain a number.
pub(crate) fn get() -> Result<u64> {
    if let Some(seed) = DRAWN.get() {
        return Ok(*seed);
    }
    let text = fs::read_to_string(FILE).map_err(|error| format!("{FILE}: {error}"))?;
    text.trim().parse::<u32>().map(u64::from).map_err(|error| format!("{FILE}: {error}"))
}

/// Uses a random seed for the rest of this run, and returns it.
pub(crate) fn draw() -> u64 {
    *DRAWN.get_or_init(|| RandomState::new().hash_one(()) >> 32)
}

/// `./x seed`: replaces the committed seed with a new one.
pub(crate) fn advance() -> Result<()> {
    let seed = draw();
    println!("{FILE}: {seed}");
    fs::write(FILE, format!("{seed}\n")).map_err(|error| format!("{FILE}: {error}"))
}

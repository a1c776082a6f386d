//! The seed from which the simulator, fault injection, property tests and generated requests draw their cases.
//!
//! It is committed, so a correction is checked with the cases that found the fault, and no others. Night runs draw a
//! new one.

use std::hash::{BuildHasher, RandomState};
use std::sync::OnceLock;

use anyhow::{Context, Result};

use crate::file;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../.ci/seed");

static DRAWN: OnceLock<u64> = OnceLock::new();

/// Returns the seed of this run.
///
/// # Errors
/// The file is missing or does not contain a number.
pub fn get() -> Result<u64> {
    if let Some(seed) = DRAWN.get() {
        return Ok(*seed);
    }
    let text = file::read(FILE)?;
    text.trim().parse::<u32>().map(u64::from).context(FILE)
}

/// Uses a random seed for the rest of this run, and returns it.
pub fn draw() -> u64 {
    *DRAWN.get_or_init(|| RandomState::new().hash_one(()) >> 32)
}

/// `./x seed`: replaces the committed seed with a new one.
pub fn advance() -> Result<()> {
    let seed = draw();
    println!("{FILE}: {seed}");
    file::write(FILE, format!("{seed}\n"))
}

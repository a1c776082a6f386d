//! Capacity planning (docs/operate/capacity.md).
//!
//! ```text
//!   search ──► capacity.toml ──► verify: does the claim hold on this cluster?
//!     │              └─────────► plan: nodes, memory, disk and network
//!     └─ sustained finds the highest rate, and knee the highest one within the objectives
//! ```

mod claim;
mod cli;
mod costs;
mod doctor;
mod knee;
mod machine;
mod plan;
mod rules;
mod search;
mod sustained;
mod trial;
mod unfit;
pub(crate) mod units;
mod verify;

pub(crate) use cli::Command;

use crate::exit::{Exit, Failure};

pub(crate) fn run(command: Command) -> Result<Exit, Failure> {
    match command {
        Command::Search(args) => search::run(&args),
        Command::Verify(args) => verify::run(&args),
        Command::Plan(args) => plan::run(&args),
        Command::Doctor(args) => Ok(doctor::run(&args)),
    }
}

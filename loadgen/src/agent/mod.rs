//! Load from several machines or threads (docs/operate/load-profiles.md).
//!
//! ```text
//!   spread ── Order ──► agent ──► child: run profile ──► cluster
//!     │    ◄─ Update ──   └── reads its interval log and report
//!     └─► intervals: one histogram per second and kind; sum: one report
//! ```
//!
//! With `--threads`, a thread of the coordinator takes the place of each agent.

mod cli;
mod connections;
mod coordinator;
mod follow;
mod intervals;
mod limits;
mod protocol;
mod remote;
mod serve;
mod spread;
mod sum;
pub(crate) mod threads;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::exit::{Exit, Failure};
use crate::job::Job;

pub(crate) use cli::Command;

/// A message from the coordinator to an agent.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Order {
    /// Proves that the coordinator knows the secret. It is the first message, and then the heartbeat.
    Hello,
    Run(Box<Job>),
    /// The answer to [`Update::Waiting`], once all agents have sent that.
    Continue,
    /// Stop sending, and check everything that was sent.
    Finish,
    /// End the run like Ctrl-C.
    Interrupt,
}

/// A message from an agent to the coordinator.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Update {
    /// The agent is reserved for this coordinator.
    Ready,
    /// New lines of progress, until the sending begins.
    Progress(String),
    /// The set-up or the checks are complete, and the sessions are idle.
    Waiting,
    /// New lines of the interval log. Without lines, this is the heartbeat.
    Intervals(String),
    /// The last message of a run.
    Report(Value),
    /// The last message if there is no report.
    Failed(String),
}

pub(crate) fn run(command: Command) -> Result<Exit, Failure> {
    match command {
        Command::Agent(args) => serve::run(&args),
        Command::Spread(args) => spread::run(&args),
    }
}

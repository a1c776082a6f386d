//! `capacity.toml`: what a cluster can carry, and everything that is needed to measure it again.

use std::path::Path;
use std::process::Command;

use serde::{Deserialize, Serialize};
use throng_runtime::outln;

use super::costs::{Cluster, Costs};
use super::knee::Limit;
use super::machine::Machine;
use super::sustained::Sustained;
use super::trial::Trial;
use crate::exit::Failure;
use crate::profile::Profile;
use crate::toml_file;

/// Increased when a key changes its meaning.
pub(super) const SCHEMA: u32 = 1;

const HEAD: &str = "# A capacity claim, written by `throng-loadgen search`. Check it with `throng-loadgen verify`.\n\
    # docs/operate/capacity.md explains the keys.\n\n";

/// The whole file.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Record {
    pub(super) schema: u32,
    pub(super) claim: Claim,
    pub(super) search: Search,
    pub(super) sustained: Sustained,
    pub(super) machine: Machine,
    /// Absent without `--ops`, like `costs`.
    pub(super) cluster: Option<Cluster>,
    pub(super) costs: Option<Costs>,
    /// The profile with the sessions and the read ratio of the search.
    pub(super) profile: Profile,
    /// All trials. The last one ran at the claimed rate.
    pub(super) trials: Vec<Trial>,
}

/// What `verify` runs and checks.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Claim {
    pub(super) messages_per_second: u64,
    pub(super) sessions: u64,
    pub(super) objectives: String,
    pub(super) transports: Vec<String>,
    pub(super) duration_seconds: f64,
    pub(super) warmup_seconds: f64,
    pub(super) seed: u32,
    /// Why the measurement is unfit to plan with. Each reason is a clause, such as "the server is a quick build".
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) unfit: Vec<String>,
}

/// How the claim was found.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Search {
    pub(super) knee_per_second: u64,
    pub(super) limit: Limit,
    pub(super) repetitions: u32,
    pub(super) margin: f64,
    pub(super) commit: Option<String>,
    /// Version of the generator.
    pub(super) version: String,
    pub(super) unix_seconds: u64,
    /// SHA-256 of the interval log of the run at the claimed rate.
    pub(super) hlog_sha256: String,
}

impl Claim {
    pub(super) fn warn_if_unfit(&self) {
        if !self.unfit.is_empty() {
            outln!("warning: do not plan with this claim: {}", self.unfit.join("; "));
        }
    }
}

impl Record {
    pub(super) fn read(path: &Path) -> Result<Self, Failure> {
        let text = throng_runtime::text::read(path).map_err(|error| {
            let how = "throng-loadgen search --profile NAME --target URL --key FILE --ops HOST:PORT --slo OBJECTIVES";
            Failure::usage(format!("{}: {error}; `{how}` measures a cluster and writes this file", path.display()))
        })?;
        Self::parse(path, &text)
    }

    /// The median of the developers' searches with users who have a past.
    pub(super) fn built_in() -> Result<Self, Failure> {
        Self::parse(Path::new("the built-in claim"), include_str!("../../../benches/capacity/lived-in.toml"))
    }

    fn parse(path: &Path, text: &str) -> Result<Self, Failure> {
        let failure = |why: String| Failure::usage(format!("{}: {why}", path.display()));
        let record: Self = toml_file::parse(&path.display().to_string(), text).map_err(Failure::usage)?;
        if record.schema != SCHEMA {
            return Err(failure(format!("it has schema {}, but this version reads {SCHEMA}", record.schema)));
        }
        if record.claim.messages_per_second == 0 || record.claim.objectives.trim().is_empty() {
            return Err(failure("a claim needs a rate and objectives".into()));
        }
        Ok(record)
    }

    pub(super) fn to_toml(&self) -> Result<String, Failure> {
        let text = toml::to_string(self)
            .map_err(|error| Failure::usage(format!("the claim is not valid: {error}")))?;
        Ok(format!("{HEAD}{text}"))
    }
}

pub(super) fn sha256(bytes: &[u8]) -> String {
    ring::digest::digest(&ring::digest::SHA256, bytes)
        .as_ref()
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

/// The given commit, or else HEAD of the repository in the current directory.
pub(super) fn commit(given: Option<&str>) -> Option<String> {
    given.map(str::to_owned).or_else(|| {
        let output = Command::new("git").args(["rev-parse", "HEAD"]).output().ok()?;
        output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
    })
}

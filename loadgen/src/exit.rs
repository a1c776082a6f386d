//! Exit codes, and failures that end a run early.

use std::fmt::Display;
use std::process::ExitCode;

/// Exit codes. They are documented and must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Exit {
    /// 0: all checks passed and all objectives were met.
    Passed,
    /// 1: an argument, or a file that it names, is invalid.
    Usage,
    /// 2: the run could not start.
    Preflight,
    /// 3: the results are correct, but an objective was missed.
    Objective,
    /// 4: a guarantee was violated.
    Incorrect,
    /// 5: the target became unreachable and did not return.
    TargetLost,
    /// 6: the generator could not keep to its schedule, so the result is void.
    Saturated,
    /// 7: a result could not be written to its file.
    Output,
    /// 8: an agent failed while it was measuring.
    AgentLost,
    /// 130: interrupted.
    Interrupted,
}

impl Exit {
    /// All outcomes, the most serious first. Wrong results are more serious than missing ones. A saturated generator
    /// voids measurements of speed, but not of correctness.
    const BY_SEVERITY: [Self; 10] = [
        Self::Usage,
        Self::Incorrect,
        Self::Interrupted,
        Self::AgentLost,
        Self::TargetLost,
        Self::Preflight,
        Self::Output,
        Self::Saturated,
        Self::Objective,
        Self::Passed,
    ];

    pub(crate) fn from_code(code: u8) -> Option<Self> {
        Self::BY_SEVERITY.into_iter().find(|exit| exit.code() == code)
    }

    /// Returns the more serious of two outcomes.
    pub(crate) fn worse(self, other: Self) -> Self {
        Self::BY_SEVERITY.into_iter().find(|exit| [self, other].contains(exit)).unwrap_or(self)
    }

    pub(crate) fn code(self) -> u8 {
        match self {
            Self::Passed => 0,
            Self::Usage => 1,
            Self::Preflight => 2,
            Self::Objective => 3,
            Self::Incorrect => 4,
            Self::TargetLost => 5,
            Self::Saturated => 6,
            Self::Output => 7,
            Self::AgentLost => 8,
            Self::Interrupted => 130,
        }
    }

    /// Name of the outcome in the report.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Usage => "usage",
            Self::Preflight => "preflight",
            Self::Objective => "objective_missed",
            Self::Incorrect => "incorrect",
            Self::TargetLost => "target_lost",
            Self::Saturated => "generator_saturated",
            Self::Output => "output_failed",
            Self::AgentLost => "agent_lost",
            Self::Interrupted => "interrupted",
        }
    }
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit.code())
    }
}

/// A failure that ends a run before it has a result.
#[derive(Debug)]
pub(crate) struct Failure {
    pub(crate) exit: Exit,
    pub(crate) text: String,
}

impl Failure {
    /// The text is `why` on one line, followed by its causes if it has any.
    pub(crate) fn new(exit: Exit, why: impl Display) -> Self {
        Self { exit, text: format!("{why:#}") }
    }

    pub(crate) fn usage(why: impl Display) -> Self {
        Self::new(Exit::Usage, why)
    }

    pub(crate) fn preflight(why: impl Display) -> Self {
        Self::new(Exit::Preflight, why)
    }

    pub(crate) fn interrupted() -> Self {
        Self::new(Exit::Interrupted, "interrupted")
    }
}

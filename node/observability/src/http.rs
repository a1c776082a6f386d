//! The figures of the HTTP service. The program supplies them, so that an edit in that service does not compile this crate
//! again.

use throng_ops::status::DatabaseView;
use throng_wire::Code;

/// The HTTP service of this process. No method waits for it.
pub trait HttpSource: Send + Sync {
    /// Returns its present figures.
    fn figures(&self) -> HttpFigures;

    /// Returns the state of the database of accounts, if there is one.
    fn database(&self) -> Option<DatabaseView>;
}

/// Totals by their label.
type Counts = Vec<(&'static str, u64)>;

/// Totals since the service started, and its present state.
#[derive(Debug)]
pub struct HttpFigures {
    /// By the class of their status.
    pub responses: Counts,
    /// Attempts to log in or to confirm a password, by outcome.
    pub logins: Counts,
    /// How many of these attempts were accepted, and how many were not.
    pub accepted_and_failed_logins: (u64, u64),
    /// Logins through the OpenID provider, by outcome.
    pub oidc_logins: Counts,
    /// Changes that people have made to their accounts, by kind.
    pub account_changes: Counts,
    /// Files, by what has happened to them.
    pub files: Counts,
    /// Requests to and from webhooks, by outcome.
    pub webhooks: Counts,
    /// Failed exports, and failed turns of erasures and retention.
    pub job_failures: u64,
    /// Open connections.
    pub connections: u64,
    /// Connections that were closed to make room for others.
    pub evictions: u64,
    /// Messages that were refused because their login could not be checked.
    pub refused_sends: Vec<(Code, u64)>,
    /// Polls, calls and streams in progress.
    pub polls: u64,
    /// Sessions that are kept for them.
    pub poll_sessions: u64,
    /// Answers to polls, by the kind of poll and by whether they had data.
    pub poll_wakeups: Vec<([&'static str; 2], u64)>,
    /// Polls and calls whose body was refused.
    pub bad_polls: u64,
}

//! The figures that the service exports, and the log lines that go with them. Other threads read the figures without
//! waiting for the service.

use std::net::IpAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

use axum::http::{Method, StatusCode, Uri};
use throng_api_core::Bearer;
use throng_api_core::polls::Ended;
use throng_base::Rates;
use throng_runtime::Clock;
use throng_wire::Code;

use crate::app::poll_counters::PollCounters;
use crate::app::provider::Failure;
use crate::limits::LOG_LINES;
use crate::problem::Problem;

/// Labels for the statuses of responses. 429 is separate, because it shows that a limit is reached.
const STATUSES: [&str; 5] = ["2xx", "3xx", "4xx", "429", "5xx"];

/// The codes with which the check of a login fails through the server's fault.
const FAULTS: [Code; 3] = [Code::UNAVAILABLE, Code::BUSY, Code::OVERLOADED];

/// The outcome of an attempt to log in, or to confirm the password of a login.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Accepted,
    Wrong,
    /// The client has tried too often, so the password was not checked.
    Throttled,
    /// The queue for hashes had no room, so the password was not checked.
    Busy,
}

/// Label and log message of each [`Outcome`].
const OUTCOMES: [(&str, &str); 4] = [
    ("accepted", "password accepted"),
    ("wrong", "wrong name or password"),
    ("throttled", "too many attempts, so the password was not checked"),
    ("busy", "too many passwords wait to be checked"),
];

/// Something that a person has done to an account, or has tried to.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Change {
    SignUp,
    Password,
    Logout,
    Bot,
    Key,
    Webhook,
    Report,
    BadLink,
    AdminRefused,
    KeyPermit,
    SecondFactor,
    WrongCode,
}

/// Label and log message of each [`Change`].
const CHANGES: [(&str, &str); 12] = [
    ("sign_up", "account created"),
    ("password", "password changed"),
    ("logout", "device logged out"),
    ("bot", "bot created or deleted"),
    ("key", "key of a bot created or revoked"),
    ("webhook", "webhook set or deleted"),
    ("report", "report received"),
    ("bad_link", "refused a link that has ended or never existed"),
    ("admin_refused", "refused a request for administration"),
    ("key_permit", "device permitted to replace the key for encryption"),
    ("second_factor", "second factor set or removed, or recovery code used"),
    ("wrong_code", "refused a one-time code after the right password"),
];

/// Something that has happened to a file.
#[derive(Clone, Copy, Debug)]
pub(crate) enum FileEvent {
    Stored,
    Deleted,
    BadPhoto,
    /// The store or the conversion of photos has failed or is full.
    Failed,
    OverQuota,
}

/// Label of each [`FileEvent`].
const FILE_EVENTS: [&str; 5] = ["stored", "deleted", "bad_photo", "failed", "over_quota"];

/// The outcome of a request to or from a webhook.
#[derive(Clone, Copy, Debug)]
pub(crate) enum WebhookEvent {
    Posted,
    /// A post to an incoming webhook, or the URL of an outgoing one.
    Refused,
    Delivered,
    Failed,
}

/// Label of each [`WebhookEvent`].
const WEBHOOK_EVENTS: [&str; 4] = ["posted", "refused", "delivered", "failed"];

/// The outcomes of logins through the OpenID provider.
const OIDC_OUTCOMES: [&str; 3] = ["accepted", "refused", "unavailable"];

/// Totals since the service started, and its present state.
#[derive(Debug, Default)]
pub struct Counters {
    responses: [Logged; STATUSES.len()],
    logins: [Logged; OUTCOMES.len()],
    changes: [Logged; CHANGES.len()],
    files: [Logged; FILE_EVENTS.len()],
    webhooks: [Logged; WEBHOOK_EVENTS.len()],
    oidc: [Logged; OIDC_OUTCOMES.len()],
    job_failures: Logged,
    evictions: Logged,
    bad_polls: Logged,
    refused_sends: [AtomicU64; FAULTS.len()],
    connections: AtomicU64,
    /// The figures about polls.
    pub polls: PollCounters,
}

impl Counters {
    /// Returns the number of responses for each class of status.
    pub fn responses(&self) -> impl Iterator<Item = (&'static str, u64)> {
        STATUSES.into_iter().zip(self.responses.iter().map(Logged::total))
    }

    /// Returns the number of attempts to log in or to confirm a password, for each outcome.
    pub fn logins(&self) -> impl Iterator<Item = (&'static str, u64)> {
        OUTCOMES.into_iter().map(|(label, _)| label).zip(self.logins.iter().map(Logged::total))
    }

    /// Returns how many of these attempts were accepted, and how many were not.
    pub fn accepted_and_failed_logins(&self) -> (u64, u64) {
        let [accepted, failures @ ..] = &self.logins;
        (accepted.total(), failures.iter().map(Logged::total).sum())
    }

    /// Returns the number of changes that people have made to their accounts, for each kind.
    pub fn changes(&self) -> impl Iterator<Item = (&'static str, u64)> {
        CHANGES.into_iter().map(|(label, _)| label).zip(self.changes.iter().map(Logged::total))
    }

    /// Returns the number of files, for each thing that can happen to one.
    pub fn files(&self) -> impl Iterator<Item = (&'static str, u64)> {
        FILE_EVENTS.into_iter().zip(self.files.iter().map(Logged::total))
    }

    /// Returns the number of requests to and from webhooks, for each outcome.
    pub fn webhooks(&self) -> impl Iterator<Item = (&'static str, u64)> {
        WEBHOOK_EVENTS.into_iter().zip(self.webhooks.iter().map(Logged::total))
    }

    /// Returns the number of logins through the OpenID provider, for each outcome.
    pub fn oidc(&self) -> impl Iterator<Item = (&'static str, u64)> {
        OIDC_OUTCOMES.into_iter().zip(self.oidc.iter().map(Logged::total))
    }

    /// Returns the number of exports, and of turns of erasures and retention, that have failed.
    pub fn job_failures(&self) -> u64 {
        self.job_failures.total()
    }

    /// Returns the number of connections that were closed to make room for others.
    pub fn evictions(&self) -> u64 {
        self.evictions.total()
    }

    /// Returns the number of polls and calls whose body was refused.
    pub fn bad_polls(&self) -> u64 {
        self.bad_polls.total()
    }

    /// Returns the number of messages that were refused because their login could not be checked, for each code. Gateway
    /// loops count those that get further.
    pub fn refused_sends(&self) -> impl Iterator<Item = (Code, u64)> {
        FAULTS.into_iter().zip(self.refused_sends.iter().map(|count| count.load(Ordering::Relaxed)))
    }

    /// Returns the number of open connections.
    pub fn connections(&self) -> u64 {
        self.connections.load(Ordering::Relaxed)
    }

    pub(crate) fn count_response(&self, client: IpAddr, method: &Method, uri: &Uri, status: StatusCode) {
        let status = status.as_u16();
        let index = match status {
            ..300 => 0,
            300..400 => 1,
            429 => 3,
            400..500 => 2,
            500.. => 4,
        };
        let Some(others) = self.responses[index].count() else { return };
        let method = word(method.as_str());
        let path = route_of(uri.path());
        match status {
            ..400 => tracing::debug!(%client, method, path, status, others, "HTTP request answered"),
            400.. => tracing::info!(%client, method, path, status, others, "HTTP request failed"),
        }
    }

    /// `account` is the name or the id of an account that exists. Other names are not logged, because people sometimes
    /// type their password there.
    pub(crate) fn count_login(&self, outcome: Outcome, client: IpAddr, account: Option<&str>) {
        let Some(others) = self.logins[outcome as usize].count() else { return };
        let (label, message) = OUTCOMES[outcome as usize];
        match outcome {
            Outcome::Accepted => tracing::info!(outcome = label, %client, account, others, "{message}"),
            _ => tracing::warn!(outcome = label, %client, account, others, "{message}"),
        }
    }

    /// `account` is the name or the id of the account.
    pub(crate) fn count_change(&self, change: Change, client: IpAddr, account: &dyn std::fmt::Display) {
        let Some(others) = self.changes[change as usize].count() else { return };
        tracing::info!(%client, account = account.to_string(), others, "{}", CHANGES[change as usize].1);
    }

    /// A success has the name of the account.
    pub(crate) fn count_oidc(&self, client: IpAddr, outcome: Result<&str, &Failure>) {
        let [accepted, refused, unavailable] = &self.oidc;
        match outcome {
            Ok(account) if let Some(others) = accepted.count() => {
                tracing::info!(%client, account, others, "login through the OpenID provider");
            }
            Err(Failure::Refused(reason)) if let Some(others) = refused.count() => {
                tracing::warn!(%client, reason, others, "login through the OpenID provider refused");
            }
            Err(Failure::Unavailable(reason)) if let Some(others) = unavailable.count() => {
                tracing::warn!(reason, others, "cannot use the OpenID provider");
            }
            _ => {}
        }
    }

    pub(crate) fn count_job_failure(&self, job: &dyn std::fmt::Display, problem: Problem) {
        if let Some(others) = self.job_failures.count() {
            tracing::warn!(
                job = job.to_string(),
                reason = problem.into_detail(),
                others,
                "a job was interrupted"
            );
        }
    }

    pub(crate) fn count_bad_poll(&self, client: IpAddr, Bearer { user, device, .. }: Bearer, ended: &Ended) {
        if let Some(others) = self.bad_polls.count() {
            let code = ended.code;
            let reason = ended.reason.as_str();
            tracing::info!(%client, %user, %device, %code, reason, others, "poll refused");
        }
    }

    /// `detail` is the id of the blob, or the reason of a failure.
    pub(crate) fn count_file(&self, event: FileEvent, detail: &dyn std::fmt::Display) {
        let Some(others) = self.files[event as usize].count() else { return };
        let outcome = FILE_EVENTS[event as usize];
        let detail = detail.to_string();
        match event {
            FileEvent::Stored | FileEvent::Deleted => tracing::debug!(outcome, detail, others, "file"),
            FileEvent::BadPhoto => tracing::info!(detail, others, "photo refused"),
            FileEvent::OverQuota => tracing::info!(detail, others, "upload refused: over quota"),
            FileEvent::Failed => tracing::warn!(detail, others, "cannot store, read or delete a file"),
        }
    }

    pub(crate) fn count_webhook(&self, event: WebhookEvent, of: Option<Bearer>, reason: &str) {
        let Some(others) = self.webhooks[event as usize].count() else { return };
        let (tenant, user) = of.map(|of| (of.tenant.0, of.user.to_string())).unzip();
        match event {
            WebhookEvent::Posted | WebhookEvent::Delivered => {}
            WebhookEvent::Refused => tracing::info!(tenant, user, reason, others, "webhook refused"),
            WebhookEvent::Failed => {
                tracing::warn!(tenant, user, reason, others, "cannot deliver events to a webhook")
            }
        }
    }

    pub(crate) fn count_refused_send(&self, problem: &Problem) {
        if let Some(place) = FAULTS.iter().position(|code| problem.is(*code)) {
            self.refused_sends[place].fetch_add(1, Ordering::Relaxed);
        }
    }

    pub(crate) fn count_eviction(&self, network: IpAddr, reason: &str) {
        if let Some(others) = self.evictions.count() {
            tracing::warn!(%network, reason, others, "closed an HTTP connection of the network that has the most");
        }
    }

    pub(crate) fn set_connections(&self, count: usize) {
        self.connections.store(count as u64, Ordering::Relaxed);
    }
}

/// Counts one kind of event, and limits the rate of its log lines.
#[derive(Debug)]
struct Logged {
    total: AtomicU64,
    /// Events without a line since the last line.
    skipped: AtomicU64,
    clock: Clock,
    lines: Mutex<Rates>,
}

impl Default for Logged {
    fn default() -> Self {
        let lines = Mutex::new(Rates::new(0, LOG_LINES));
        Self { total: AtomicU64::new(0), skipped: AtomicU64::new(0), clock: Clock::new(), lines }
    }
}

impl Logged {
    fn total(&self) -> u64 {
        self.total.load(Ordering::Relaxed)
    }

    /// Counts an event. If it should be logged, returns how many before it were not.
    fn count(&self) -> Option<u64> {
        self.total.fetch_add(1, Ordering::Relaxed);
        if self.lines.lock().unwrap_or_else(PoisonError::into_inner).take(self.clock.now(), ()).is_ok() {
            return Some(self.skipped.swap(0, Ordering::Relaxed));
        }
        self.skipped.fetch_add(1, Ordering::Relaxed);
        None
    }
}

/// Returns the start of a path without ids. Anyone who knows the id of an open channel can join it.
fn route_of(path: &str) -> String {
    path.split('/').take(8).map(word).collect::<Vec<_>>().join("/")
}

/// Returns the text if it is a short word, and otherwise an asterisk.
fn word(text: &str) -> &str {
    let is_word =
        text.len() < 16 && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-".contains(&byte));
    if is_word { text } else { "*" }
}

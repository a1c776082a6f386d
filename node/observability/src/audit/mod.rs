//! The audit log: one JSON line for each administrative action (docs/operate/observability.md).
//!
//! ```text
//!   requests with the token, start, stop, reloads ─┐                    ┌─► audit.log
//!                                                  ├─► queue ─► thread ─┤
//!   refused requests ─► at most 60 a minute ───────┘                    └─► audit-refused.log
//! ```
//!
//! Anyone who can reach the port can cause a refusal. So refusals have a separate file, and cannot rotate other entries
//! out of the log. So do the requests of backends, in `audit-service.log`.
//! A disk that is full or hangs never prevents an action.

mod files;
mod limits;
mod parameters;
mod quota;
pub mod requests;

use std::fmt::Display;
use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

use crossbeam_channel::{Receiver, Sender};
use serde::Serialize;
use serde_json::Value;
use tokio::sync::oneshot;

use self::files::LogFile;
pub use self::files::file_names;
use self::limits::{EXIT_WAIT, QUEUE_MAX, SERVICE_ACTION_MAX, WRITE_WAIT};
use self::quota::Quota;
use super::calendar;

/// How far an action has got.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Outcome {
    Started,
    #[default]
    Done,
    Failed,
    Refused,
}

/// The fields of a line that depend on the action.
#[derive(Clone, Debug, Default, Serialize)]
struct Entry {
    /// Connects the two lines of a request. It counts from 1 in each process.
    #[serde(skip_serializing_if = "Option::is_none")]
    request: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<SocketAddr>,
    action: String,
    #[serde(skip_serializing_if = "Value::is_null")]
    parameters: Value,
    outcome: Outcome,
    /// The HTTP status of the answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<u16>,
    #[serde(skip_serializing_if = "Option::is_none")]
    detail: Option<String>,
    /// Refused requests since the previous line that exceeded the quota.
    #[serde(skip_serializing_if = "Option::is_none")]
    omitted: Option<u64>,
}

#[derive(Serialize)]
struct Line<'a> {
    time: String,
    node: u64,
    pid: u32,
    #[serde(flatten)]
    entry: &'a Entry,
}

/// A line for the thread, which drops `written` when it has tried to write the line.
struct Job {
    file: LogFile,
    line: String,
    written: oneshot::Sender<()>,
}

/// Passes entries to the thread that writes them.
pub struct Audit {
    node: u64,
    jobs: Sender<Job>,
    requests: AtomicU64,
    refusals: Mutex<Quota>,
}

impl Audit {
    /// Starts the thread. It creates the directory and the files when it needs them.
    ///
    /// # Errors
    /// The system cannot start a thread.
    pub fn start(dir: PathBuf, node: u64) -> io::Result<Self> {
        let (jobs, queue) = crossbeam_channel::bounded(QUEUE_MAX);
        std::thread::Builder::new().name("audit".into()).spawn(move || write_all(dir, queue))?;
        Ok(Self { node, jobs, requests: AtomicU64::new(0), refusals: Mutex::new(Quota::new(Instant::now())) })
    }

    /// Records something that the process has done, and waits until the line is written.
    pub async fn event(&self, action: &str, parameters: Value) {
        self.record(&Entry { action: action.into(), parameters, ..Entry::default() }).await;
    }

    /// Records that keys or certificates were loaded again, or could not be. `reload` is `None` if no file has changed.
    pub fn reload(&self, what: &str, reload: Option<Result<(), impl Display>>) {
        let Some(result) = reload else { return };
        let outcome = if result.is_ok() { Outcome::Done } else { Outcome::Failed };
        let detail = result.err().map(|error| error.to_string());
        let entry = Entry { action: format!("reload {what}"), outcome, detail, ..Entry::default() };
        self.submit(LogFile::Actions, &entry);
    }

    /// Records what an admin, a moderator or the operator is about to do to accounts.
    pub fn admin(&self, action: &str, parameters: Value) {
        let entry = Entry {
            action: format!("admin {action}"),
            parameters,
            outcome: Outcome::Started,
            ..Entry::default()
        };
        self.submit(if action == "erase" { LogFile::Erasures } else { LogFile::Actions }, &entry);
    }

    /// Records a request with a service token.
    pub fn service(&self, action: &str, parameters: Value, status: u16) {
        let action = parameters::shorten(action, SERVICE_ACTION_MAX);
        let outcome = if status < 400 { Outcome::Done } else { Outcome::Failed };
        self.submit(
            LogFile::Services,
            &Entry { action, parameters, outcome, status: Some(status), ..Entry::default() },
        );
    }

    /// Records the end of the process, with the error that caused it.
    pub async fn exit(&self, failure: Option<&impl Display>) {
        let outcome = failure.map_or(Outcome::Done, |_| Outcome::Failed);
        let detail = failure.map(ToString::to_string);
        let entry = Entry { action: "exit".into(), outcome, detail, ..Entry::default() };
        let _ = tokio::time::timeout(EXIT_WAIT, self.submit(LogFile::Actions, &entry)).await;
    }

    fn next_request(&self) -> u64 {
        self.requests.fetch_add(1, Ordering::Relaxed) + 1
    }

    /// Records a refused request if the quota allows it.
    fn refusal(&self, entry: Entry) {
        let admitted = self.refusals.lock().unwrap_or_else(PoisonError::into_inner).admit(Instant::now());
        if let Some(omitted) = admitted {
            self.submit(LogFile::Refusals, &Entry { omitted: (omitted > 0).then_some(omitted), ..entry });
        }
    }

    /// Records an entry and waits up to [`WRITE_WAIT`] until it is in the file.
    async fn record(&self, entry: &Entry) {
        let _ = tokio::time::timeout(WRITE_WAIT, self.submit(LogFile::Actions, entry)).await;
    }

    /// Queues an entry. The receiver completes when the entry is written or lost.
    fn submit(&self, file: LogFile, entry: &Entry) -> oneshot::Receiver<()> {
        let time = calendar::timestamp(throng_runtime::unix_millis());
        let line = Line { time, node: self.node, pid: std::process::id(), entry };
        let line = serde_json::to_string(&line).expect("plain fields always serialize") + "\n";
        let (written, receiver) = oneshot::channel();
        // The others leave half of the queue to the actions of operators.
        if !file.is_vital() && self.jobs.len() >= QUEUE_MAX / 2 {
            report_loss(&"the disk is too slow", &line);
        } else if let Err(full) = self.jobs.try_send(Job { file, line, written }) {
            report_loss(&"the disk is too slow", &full.into_inner().line);
        }
        receiver
    }
}

fn write_all(dir: PathBuf, queue: Receiver<Job>) {
    for Job { file, line, written } in queue {
        let appended = file.append(&dir, &line);
        // The action does not wait for the sync: the line already survives a crash of the process.
        drop(written);
        let synced = appended.and_then(|open| if file.is_vital() { open.sync_data() } else { Ok(()) });
        if let Err(error) = synced {
            report_loss(&error, &line);
        }
    }
}

/// Puts an entry into the ordinary log, so that there is still a record of it.
fn report_loss(error: &dyn Display, line: &str) {
    tracing::error!(%error, entry = line.trim_end(), "cannot write to the audit log");
}

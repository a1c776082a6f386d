//! The incidents of the last month. Every node has a copy, in memory and in a file, and writes them to its log.

mod list;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::{fs, io};

use throng_ops::overview::Cause;
use throng_ops::overview::incidents::Incident;
use throng_runtime::{create_private_dir, unix_millis};
use tokio::sync::Notify;

use self::list::{List, Merged};
use super::limits::{ONGOING_MS, PRESENT_MS, RECENT_MS, SAVE_INCIDENTS_EVERY};
use crate::calendar::timestamp;

const FILE: &str = "incidents.json";

#[derive(Default)]
pub(super) struct Incidents {
    state: Mutex<State>,
    changed: Notify,
}

#[derive(Default)]
struct State {
    list: List,
    /// The beginning and the node of each recent incident whose end is in the log.
    logged_ends: BTreeSet<(u64, Option<u64>)>,
}

impl Incidents {
    /// Reads the file in a directory, and keeps it up to date until the process ends.
    pub(super) fn start(dir: Option<&Path>) -> Arc<Self> {
        let incidents = Arc::new(Self::default());
        let Some(path) = dir.map(|dir| dir.join(FILE)) else { return incidents };
        match read(&path) {
            Ok(stored) => {
                let list = &mut incidents.lock().list;
                stored.into_iter().for_each(|incident| _ = list.merge(incident));
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => tracing::warn!(%error, file = %path.display(), "cannot read the earlier incidents"),
        }
        tokio::spawn(Arc::clone(&incidents).keep_saved(path));
        incidents
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds the verdicts of this node, or the records of another.
    pub(super) fn add(&self, incidents: Vec<Incident>) {
        let now = unix_millis();
        let mut state = self.lock();
        for incident in incidents {
            let merged = state.list.merge(incident.clone());
            if merged != Merged::Known {
                self.changed.notify_one();
            }
            if merged == Merged::New && is_recent(&incident, now) {
                log("incident began", &incident, None);
            }
        }
        let State { list, logged_ends } = &mut *state;
        list.prune(now);
        // Until then, the incident may continue, and its verdict may improve.
        let is_over = |incident: &&Incident| now.saturating_sub(incident.ended_unix_ms) > PRESENT_MS;
        let logged = std::mem::take(logged_ends);
        for incident in list.all().iter().filter(is_over).filter(|incident| is_recent(incident, now)) {
            let id = (incident.began_unix_ms, incident.node);
            if logged_ends.insert(id) && !logged.contains(&id) {
                log("incident ended", incident, Some(timestamp(incident.ended_unix_ms)));
            }
        }
    }

    /// Returns all incidents, the one that began last first.
    pub(super) fn all(&self) -> Vec<Incident> {
        let now = unix_millis();
        let with_state = |incident: &Incident| Incident {
            is_ongoing: now.saturating_sub(incident.ended_unix_ms) < ONGOING_MS,
            ..incident.clone()
        };
        self.lock().list.all().iter().rev().map(with_state).collect()
    }

    /// A slow or full disk delays only this task.
    async fn keep_saved(self: Arc<Self>, path: PathBuf) {
        let mut has_failed = false;
        loop {
            self.changed.notified().await;
            let incidents = self.lock().list.all().to_vec();
            let file = path.clone();
            let Ok(saved) = tokio::task::spawn_blocking(move || write(&file, &incidents)).await else {
                return;
            };
            if let Err(error) = &saved {
                self.changed.notify_one();
                if !has_failed {
                    tracing::warn!(%error, file = %path.display(), "cannot save the incidents; retrying");
                }
            }
            has_failed = saved.is_err();
            tokio::time::sleep(SAVE_INCIDENTS_EVERY).await;
        }
    }
}

/// Older incidents that a node reads or copies are in the logs of their time.
fn is_recent(incident: &Incident, now: u64) -> bool {
    now.saturating_sub(incident.ended_unix_ms) < RECENT_MS
}

fn log(what: &str, incident: &Incident, ended: Option<String>) {
    let Incident { level, headline, reason, node, .. } = incident;
    let began = timestamp(incident.began_unix_ms);
    let cause = incident.cause.map(Cause::label);
    tracing::warn!(began, ended, severity = level.word(), headline, node, cause, reason, "{what}");
}

fn read(path: &Path) -> io::Result<Vec<Incident>> {
    Ok(serde_json::from_slice(&fs::read(path)?)?)
}

fn write(path: &Path, incidents: &[Incident]) -> io::Result<()> {
    path.parent().map_or(Ok(()), create_private_dir)?;
    throng_tokens::replace_private(path, &serde_json::to_vec(incidents)?).map_err(io::Error::other)
}

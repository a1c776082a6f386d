//! Keeps the history of this node. Nothing here waits for a loop, so it continues while one hangs.

use std::path::Path;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use throng_ops::health::Component;
use throng_ops::overview::Drain;
use throng_ops::status::Resources;
use throng_runtime::unix_millis;
use tokio::sync::broadcast::error::RecvError;

use super::assemble::axis;
use super::clients::Clients;
use super::history::History;
use super::journal::{self, Addition, Entry, Journal};
use super::limits::{BEAT_MS, UNREACHED_MS};
use super::lockout::Lockout;
use super::report::Report;
use super::samples::{Samples, convert};
use super::totals::Totals;
use crate::notes::Collected;
use crate::sources::Sources;

/// Records one node.
pub(super) struct Recorder {
    sources: Arc<Sources>,
    started_unix_ms: u64,
    /// The time of the oldest figures from an earlier process.
    restored_unix_ms: Option<u64>,
    journal: Option<Journal>,
    state: Mutex<State>,
}

struct State {
    /// The latest reading.
    totals: Totals,
    sessions: u64,
    /// When the peer certificate expires, Unix time in seconds.
    certificate_end: Option<u64>,
    drain: Option<Drain>,
    /// A leader that a gateway loop cannot reach, and since when, Unix milliseconds.
    unreached: Option<(u64, u64)>,
    lockout: Lockout,
    history: History,
    samples: Samples,
    slow_probes: Samples,
    clients: Clients,
}

impl State {
    /// Adds the figures of earlier processes, and returns the time of the oldest.
    fn restore(&mut self, dir: &Path, now: u64) -> Option<u64> {
        let mut oldest = None;
        for Entry { unix_ms, addition } in journal::read(dir).filter(|entry| entry.unix_ms <= now) {
            oldest.get_or_insert(unix_ms);
            match addition {
                Addition::Slot(slot) => self.history.add(unix_ms, &slot),
                Addition::Samples(samples) => drop(self.samples.add(unix_ms, &samples)),
            }
        }
        oldest
    }
}

impl Recorder {
    /// Starts recording, until the process ends. With a directory, the history continues that of the last process.
    pub(super) fn start(sources: Arc<Sources>, dir: Option<&Path>) -> Arc<Self> {
        let node = sources.ready.node;
        let objective_ms = sources.latency.objective.as_secs_f64() * 1e3;
        sources.events.note(format!("node {node} started"));
        let mut state = State {
            totals: Totals::zero(&sources),
            sessions: 0,
            certificate_end: None,
            drain: None,
            unreached: None,
            lockout: Lockout::default(),
            history: History::new(),
            samples: Samples::new(objective_ms),
            slow_probes: Samples::new(objective_ms),
            clients: Clients::new(node, objective_ms),
        };
        let started_unix_ms = unix_millis();
        let restored_unix_ms = dir.and_then(|dir| state.restore(dir, started_unix_ms));
        let journal = dir.map(Journal::start).transpose().unwrap_or_else(|error| {
            tracing::warn!(%error, "cannot start to save the figures of the operations page");
            None
        });
        let recorder =
            Arc::new(Self { sources, started_unix_ms, restored_unix_ms, journal, state: Mutex::new(state) });
        tokio::spawn(Arc::clone(&recorder).run());
        recorder
    }

    async fn run(self: Arc<Self>) {
        let mut notes = self.sources.notes.subscribe();
        let next_beat = || tokio::time::sleep(Duration::from_millis(BEAT_MS - unix_millis() % BEAT_MS));
        let mut beat = std::pin::pin!(next_beat());
        loop {
            tokio::select! {
                () = &mut beat => {
                    self.off_thread(|recorder| recorder.measure(&mut recorder.lock())).await;
                    beat.set(next_beat());
                }
                collected = notes.recv() => match collected {
                    Ok(collected) => self.off_thread(move |recorder| recorder.add_notes(&collected)).await,
                    Err(RecvError::Lagged(_)) => {}
                    Err(RecvError::Closed) => return,
                },
            }
        }
    }

    /// Runs a step on a blocking thread, because it may wait for a report or a disk. This thread answers health checks.
    async fn off_thread(self: &Arc<Self>, step: impl FnOnce(&Self) + Send + 'static) {
        let recorder = Arc::clone(self);
        // The panic of a step is logged. The next one may succeed.
        let _ = tokio::task::spawn_blocking(move || step(&recorder)).await;
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn add_notes(&self, collected: &Collected) {
        let now = unix_millis();
        let node = self.sources.ready.node;
        let mut state = self.lock();
        collected.iter().for_each(|(_, notes)| state.clients.add(now, notes));
        let [messages, probes] = [false, true].map(|is_probe| {
            let all = collected.iter().flat_map(|(_, notes)| &notes.samples);
            Vec::from_iter(
                all.filter(|sample| sample.is_probe == is_probe).map(|sample| convert(sample, node)),
            )
        });
        state.slow_probes.add(now, &probes);
        let kept = state.samples.add(now, &messages);
        if !kept.is_empty() {
            self.save(now, Addition::Samples(kept));
        }
    }

    fn save(&self, unix_ms: u64, addition: Addition) {
        if let Some(journal) = &self.journal {
            journal.add(Entry { unix_ms, addition });
        }
    }

    /// Adds everything since the last reading to the history.
    fn measure(&self, state: &mut State) {
        let now = unix_millis();
        let totals = Totals::read(&self.sources, &state.totals);
        // A reading at the end of a slot belongs to that slot, not to the next.
        let passed_ms = totals.at.duration_since(state.totals.at).as_millis() as u64;
        let unix_ms = now.saturating_sub(passed_ms.min(BEAT_MS) / 2);
        let slot = totals.since(&state.totals);
        state.history.add(unix_ms, &slot);
        if !slot.is_idle() {
            self.save(unix_ms, Addition::Slot(Box::new(slot)));
        }
        state.totals = totals;
        self.follow_drain(now, state);
        self.follow_links(now, state);
        self.follow_denials(now, state);
        self.follow_certificate(now / 1_000, state);
    }

    fn follow_drain(&self, now: u64, state: &mut State) {
        let Sources { loops, events, ready, .. } = &*self.sources;
        let sessions: u64 = loops.iter().map(|handle| handle.stats().sessions()).sum();
        let before = std::mem::replace(&mut state.sessions, sessions);
        match (self.sources.program.drain().is_draining, &mut state.drain) {
            (true, Some(drain)) => {
                drain.moved = drain.of.saturating_sub(sessions);
                drain.rate =
                    drain.moved as f64 * 1e3 / now.saturating_sub(drain.since_unix_ms).max(BEAT_MS) as f64;
            }
            (true, None) => {
                events.note(format!("drain of node {} started", ready.node));
                let of = before.max(sessions);
                state.drain = Some(Drain { since_unix_ms: now, moved: of - sessions, of, rate: 0.0 });
            }
            (false, Some(_)) => {
                events.note(format!("drain of node {} undone", ready.node));
                state.drain = None;
            }
            (false, None) => {}
        }
    }

    fn follow_links(&self, now: u64, state: &mut State) {
        let of_loops =
            self.sources.loops.iter().map(|handle| handle.stats().unreached_leader.load(Ordering::Relaxed));
        let since = state.unreached.map_or(now, |(_, since)| since);
        state.unreached = of_loops.max().filter(|node| *node != 0).map(|node| (node, since));
    }

    fn follow_denials(&self, now: u64, state: &mut State) {
        if self.sources.loops.is_empty() {
            return;
        }
        let cause = state
            .lockout
            .check(now, state.sessions, |it| self.sources.denials().remove(it.label()).unwrap_or(0));
        self.sources
            .note_health(Component::Sessions, cause.map(|it| it.sentence().trim_end_matches('.').to_owned()));
    }

    fn follow_certificate(&self, now: u64, state: &mut State) {
        let Some(tls) = &self.sources.peer_tls else { return };
        let left = tls.life().left(now);
        if state.certificate_end.replace(now + left).is_some_and(|end| left > 0 && end != now + left) {
            self.sources.events.note(format!("peer certificate of node {} renewed", self.sources.ready.node));
        }
    }

    /// Returns the report of this node up to the present, without the part of the router.
    pub(super) fn report(&self, minutes: u64) -> Report {
        let sources = &self.sources;
        let mut state = self.lock();
        self.measure(&mut state);
        let now = unix_millis();
        let axis = axis(minutes, now);
        let (memory_bytes, memory_limit_bytes) = sources.memory();
        let drain = sources.program.drain();
        let mut report = Report {
            cluster: sources.cluster.clone(),
            node: sources.ready.node,
            zone: sources.zone.clone(),
            started_unix_ms: Some(self.started_unix_ms),
            restored_unix_ms: self.restored_unix_ms,
            is_disk_full: state.totals.is_disk_full,
            measures_messages: sources.latency.is_recorded && !sources.loops.is_empty(),
            sessions: state.sessions,
            connection_bytes: sources.connection_bytes(),
            memory_bytes,
            resources: Resources { memory_limit_bytes, ..state.totals.resources },
            certificate_seconds: sources.peer_tls.as_ref().map(|tls| tls.life().left(now / 1_000)),
            uncertified: sources.uncertified(now / 1_000),
            drain: state.drain,
            store: sources.program.store_id(),
            push_key: sources.program.push_key(),
            unix_ms: Some(now),
            health: sources.health(),
            backups: sources.program.backups(),
            has_database: sources.database().is_some(),
            database_outage: sources.database().and_then(|database| database.outage),
            unreached_leader: state
                .unreached
                .filter(|(_, since)| now > since + UNREACHED_MS)
                .map(|(node, _)| node),
            reaches_no_leader: sources.router.is_none()
                && drain.reaches_leader == Some(false)
                && now > self.started_unix_ms + UNREACHED_MS,
            is_cut_off: drain.is_cut_off,
            probes: sources.probes.summaries(),
            samples: state.samples.of_range(axis, now),
            slow_probes: state.slow_probes.of_range(axis, now),
            events: sources.events.since(axis.start_unix_ms),
            ..Report::default()
        };
        state.history.describe(axis, now, &mut report);
        state.clients.describe(now, &mut report);
        report
    }
}

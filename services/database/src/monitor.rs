//! Opens the database, and then tests it every second. While it is down, requests fail at once instead of each waiting
//! for its own time limit.

use std::io;
use std::sync::Arc;
use std::time::Instant;

use tokio::sync::watch;
use tokio::time::{sleep, timeout};

use crate::limits::{DATABASE_WAIT_MAX, OPENING_TIME_MAX, PROBE_PAUSE, PROBE_TIME_MAX};
use crate::pool::driver::within;
use crate::{Claim, Owner, Store, Unfit};

/// Finds a commit of any node that has waited long for a standby. A probe must not write to find that out: nothing cancels
/// such a commit, so every probe would leave a backend behind.
const HANGING_COMMIT: &str = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep' \
     AND datname = current_database() AND query_start < now() - interval '5 seconds' LIMIT 1";

/// The state of the database of accounts, as this process sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Health {
    /// Why the database cannot be used; `None` if it can.
    pub outage: Option<String>,
    /// Whether it has answered within the last seconds. This turns false before an outage is certain.
    pub is_answering: bool,
    /// Statements and connection attempts that have failed since the start of the process.
    pub errors: u64,
}

#[derive(Debug)]
enum State {
    Opening { since: Instant },
    Up { probed: Instant },
    Down { reason: String, is_refused: bool },
}

/// A store and its state.
#[derive(Debug)]
pub struct Monitor {
    store: Store,
    claim: Arc<Claim>,
    state: watch::Sender<State>,
}

impl Monitor {
    /// Creates a monitor. The database is opened by [`Monitor::run`].
    pub fn new(store: Store, claim: Arc<Claim>) -> Self {
        Self { store, claim, state: watch::Sender::new(State::Opening { since: Instant::now() }) }
    }

    /// Returns the store, or `None` while the database is down. Waits a short time if it has not been opened yet.
    pub async fn store(&self) -> Option<&Store> {
        let mut state = self.state.subscribe();
        let opened =
            timeout(DATABASE_WAIT_MAX, state.wait_for(|state| !matches!(state, State::Opening { .. })));
        matches!(opened.await, Ok(Ok(state)) if matches!(*state, State::Up { .. })).then_some(&self.store)
    }

    /// Returns the state of the database without waiting.
    pub fn health(&self) -> Health {
        let (outage, is_answering) = match &*self.state.borrow() {
            State::Opening { since } => {
                let is_late = since.elapsed() > OPENING_TIME_MAX;
                (is_late.then(|| "its tables are still being checked or changed".to_owned()), false)
            }
            State::Up { probed } => (None, probed.elapsed() < 2 * PROBE_PAUSE),
            State::Down { reason, .. } => (Some(reason.clone()), false),
        };
        Health { outage, is_answering, errors: self.store.0.errors() }
    }

    /// Runs until the service stops.
    pub async fn run(&self) {
        while let Err(error) = self.claim.open(&self.store).await {
            self.set(Err(error));
            sleep(PROBE_PAUSE).await;
        }
        loop {
            // One probe can be late because this process was paused.
            let probed = match self.probe().await {
                Ok(()) => Ok(()),
                Err(_) => self.probe().await,
            };
            self.set(probed);
            sleep(PROBE_PAUSE).await;
        }
    }

    /// Closes all connections.
    pub async fn close(&self) {
        self.store.close().await;
    }

    async fn probe(&self) -> Result<(), Unfit> {
        let mut reads = self.store.0.snapshot().await?;
        // The same address may lead to another database by now.
        self.claim.check(within(PROBE_TIME_MAX, Owner::read(&mut reads)).await?)?;
        if self.store.0.lacks_journal() {
            // The connection still has the deleted log open, so its changes can be saved.
            reads.commit().await?;
            self.store.0.empty_journal().await?;
            return Err(Unfit::Down("its file or the one that ends with -wal was deleted; restore the first if it is gone, and restart".into()));
        }
        within(PROBE_TIME_MAX, async {
            sqlx::query("SELECT user_id FROM accounts LIMIT 1").execute(&mut *reads).await?;
            if reads.is_postgres() {
                sqlx::query("LOCK TABLE accounts, logins IN ROW EXCLUSIVE MODE").execute(&mut *reads).await?;
                if sqlx::query(HANGING_COMMIT).fetch_optional(&mut *reads).await?.is_some() {
                    return Err(io::Error::other("commits wait for a synchronous standby").into());
                }
            }
            reads.commit().await
        })
        .await
        .map_err(Unfit::from)
    }

    fn set(&self, result: Result<(), Unfit>) {
        let state = match result {
            Ok(()) => State::Up { probed: Instant::now() },
            Err(unfit) => {
                State::Down { is_refused: !matches!(unfit, Unfit::Down(_)), reason: unfit.into_sentence() }
            }
        };
        let (was_down, was_refused) = match *self.state.borrow() {
            State::Down { is_refused, .. } => (true, is_refused),
            _ => (false, false),
        };
        match &state {
            State::Down { reason, is_refused } if !was_down || (*is_refused && !was_refused) => {
                tracing::error!(reason, "the database of accounts is down, so no one can log in");
            }
            State::Up { .. } if was_down => tracing::info!("the database of accounts is available again"),
            _ => {}
        }
        self.state.send_replace(state);
    }
}

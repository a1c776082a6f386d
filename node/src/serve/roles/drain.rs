//! Moves clients to other gateways: on `throng drain`, before the process stops, and while the node is cut off.
//!
//! ```text
//!   /readyz fails ─ notice ─► every loop: refuses connects, sends GOAWAY at its rate ─► CLOSE after the time limit
//!        ▲                                                                                      │
//!        └────────────────────── `throng drain --undo`, at any time ◄───────────────────────────┘
//! ```

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::{Context, anyhow, ensure};
use throng_base::Full;
use throng_gateway::{GatewayHandle, LoopInput};
use throng_gateway_core::DrainPlan;
use throng_observability::DrainState;
use throng_ops::drain::{DrainBegun, DrainOrder};

use crate::settings::drain::{DrainSettings, complete};

/// Minimum time for clients to disconnect. With few clients, the time limit shrinks to this, so that the node stops
/// quickly.
const AFTER_MIN: Duration = Duration::from_secs(1);

/// Additional time for the last sessions to read their CLOSE.
const LINGER: Duration = Duration::from_millis(500);

/// Pause between two checks of the number of sessions left.
const POLL_EVERY: Duration = Duration::from_millis(10);

/// A node that is cut off for this long moves its clients. Elections and restarts of other nodes take less.
const CUT_OFF_MAX: Duration = Duration::from_secs(20);

/// A node that cannot reach a living leader for this long is not ready. The followers of a dead leader give it up sooner.
pub(crate) const MISSED_MAX: Duration = Duration::from_secs(5);

/// A node that reaches no leader at all for this long is not ready. An election takes less.
const LEADERLESS_MAX: Duration = Duration::from_secs(2);

/// Pause between two checks of whether the node is cut off.
const CUT_OFF_EVERY: Duration = Duration::from_millis(200);

/// An empty file in the data directory. While it exists, the gateway starts drained.
const DRAINED_FILE: &str = "DRAINED";

/// Drains the gateway loops of a node.
pub(crate) struct Drainer {
    loops: Vec<GatewayHandle>,
    settings: DrainSettings,
    drained_file: PathBuf,
    is_draining: AtomicBool,
    /// Whether the process exits after this drain, so that it cannot be undone.
    is_stopping: AtomicBool,
    /// Whether the drain began because the node is cut off, and no operator has ordered one since.
    is_cut_off: AtomicBool,
    /// A leader that this node has not reached for [`MISSED_MAX`], and that seems to be alive, or 0.
    missed_leader: AtomicU64,
    /// Whether a loop has reached a leader within [`LEADERLESS_MAX`].
    had_leader: AtomicBool,
    /// Held while commands are sent to the loops, so that all loops receive them in the same order.
    sending: tokio::sync::Mutex<()>,
    /// When the drain will be complete.
    ends: Mutex<Option<Instant>>,
}

impl Drainer {
    pub(crate) fn new(loops: Vec<GatewayHandle>, settings: DrainSettings, data_dir: &Path) -> Self {
        let [is_draining, is_stopping, is_cut_off, had_leader] = [false; 4].map(AtomicBool::new);
        let sending = tokio::sync::Mutex::new(());
        let missed_leader = AtomicU64::new(0);
        let ends = Mutex::new(None);
        let drained_file = data_dir.join(DRAINED_FILE);
        Self {
            loops,
            settings,
            drained_file,
            is_draining,
            is_stopping,
            is_cut_off,
            missed_leader,
            had_leader,
            sending,
            ends,
        }
    }

    /// Continues a drain that has outlasted the previous process.
    pub(crate) async fn resume(&self) {
        if self.drained_file.exists() {
            tracing::warn!(
                "this gateway was drained with its zone, and refuses clients until `throng drain --undo`"
            );
            if let Err(sentence) = self.begin(self.default_order()).await {
                tracing::warn!(%sentence, "cannot drain");
            }
        }
    }

    /// Drains the node while it reaches neither another node nor a leader, since it cannot serve its clients then and
    /// another gateway may. Also notes a single leader that it cannot reach. Runs until the process ends.
    ///
    /// The polls of `http` end sooner than sessions, as a proxy can simply repeat them elsewhere.
    pub(crate) async fn follow_links(self: Arc<Self>, http: Option<throng_api::Operator>) {
        let is_alone = |handle: &GatewayHandle| handle.stats().is_cut_off.load(Ordering::Relaxed) == 1;
        let mut linked = Instant::now();
        let mut complete = Instant::now();
        let mut led: Option<Instant> = None;
        loop {
            tokio::time::sleep(CUT_OFF_EVERY).await;
            let is_alone = self.loops.iter().all(is_alone);
            self.follow_leaders(&mut complete, is_alone);
            led = self.reaches_leader().then(Instant::now).or(led);
            self.had_leader.store(led.is_some_and(|at| at.elapsed() < LEADERLESS_MAX), Ordering::Relaxed);
            if let Some(http) = http.as_ref().filter(|_| is_alone && linked.elapsed() > MISSED_MAX) {
                http.end_polls();
            }
            if !is_alone {
                linked = Instant::now();
                if self.is_cut_off.swap(false, Ordering::Relaxed) {
                    let _ = self.undo().await; // a node that is stopping keeps draining
                }
            } else if linked.elapsed() > CUT_OFF_MAX && !self.is_draining() {
                tracing::warn!("cut off from all other nodes, moving clients to other gateways");
                self.is_cut_off.store(true, Ordering::Relaxed);
                if let Err(sentence) = self.begin(self.default_order()).await {
                    tracing::warn!(%sentence, "cannot drain");
                }
            }
        }
    }

    /// `complete` is the last time at which no loop missed a leader. A node that is alone cannot ask others whether
    /// the leader is alive, and assumes it.
    fn follow_leaders(&self, complete: &mut Instant, is_alone: bool) {
        let of_loops = self.loops.iter().map(|handle| {
            let stats = handle.stats();
            if is_alone { &stats.unreached_leader } else { &stats.missed_leader }.load(Ordering::Relaxed)
        });
        let leader = of_loops.max().unwrap_or(0);
        if leader == 0 {
            *complete = Instant::now();
        }
        let leader = if complete.elapsed() > MISSED_MAX { leader } else { 0 };
        if self.missed_leader.swap(leader, Ordering::Relaxed) == 0 && leader != 0 {
            tracing::warn!(leader, "not ready: cannot reach a leader");
        }
    }

    fn reaches_leader(&self) -> bool {
        self.loops.iter().any(|handle| handle.stats().reaches_leader.load(Ordering::Relaxed) == 1)
    }

    pub(crate) fn state(&self) -> DrainState {
        DrainState {
            is_draining: self.is_draining(),
            is_stopping: self.is_stopping.load(Ordering::Relaxed),
            is_cut_off: self.is_cut_off.load(Ordering::Relaxed),
            missed_leader: Some(self.missed_leader.load(Ordering::Relaxed)).filter(|node| *node != 0),
            reaches_leader: Some(self.reaches_leader() || self.had_leader.load(Ordering::Relaxed)),
            endpoints: self.settings.plan.endpoints.clone(),
        }
    }

    fn default_order(&self) -> DrainOrder {
        // The configured rate may be below the minimum of 1 per loop.
        let per_second = self.settings.plan.per_second.max(self.loops.len() as u32);
        DrainOrder { per_second: Some(per_second), ..DrainOrder::default() }
    }

    /// Whether a drain is in progress or complete.
    pub(crate) fn is_draining(&self) -> bool {
        self.is_draining.load(Ordering::Relaxed)
    }

    /// Returns the number of connected sessions.
    pub(crate) fn sessions(&self) -> u64 {
        self.loops.iter().map(|handle| handle.stats().sessions()).sum()
    }

    /// Starts a drain, or changes the plan of a running one for the sessions that have not received GOAWAY yet. The
    /// future must be polled to completion.
    ///
    /// # Errors
    /// The reason why the order is invalid, in which case nothing has changed, or why it cannot be recorded.
    async fn begin(&self, order: DrainOrder) -> anyhow::Result<DrainBegun> {
        let DrainSettings { plan, notice } = &self.settings;
        let mut plan = plan.clone();
        plan.per_second = order.per_second.unwrap_or(plan.per_second);
        plan.after = order.after_ms.map_or(plan.after, Duration::from_millis);
        let loops = self.loops.len() as u32;
        ensure!(
            plan.per_second >= loops,
            "this node has {loops} gateway loops, so the rate must be at least {loops}"
        );
        if !order.endpoints.is_empty() {
            plan.endpoints = complete(&order.endpoints)?;
        }
        plan.check().map_err(anyhow::Error::msg)?;
        if !self.is_draining.swap(true, Ordering::Relaxed) && self.sessions() > 0 {
            tokio::time::sleep(*notice).await; // load balancers notice and stop sending clients
        }
        let _sending = self.sending.lock().await;
        ensure!(self.is_draining(), "the drain was undone before it began");
        let by_loop: Vec<u64> = self.loops.iter().map(|handle| handle.stats().sessions()).collect();
        let sessions: u64 = by_loop.iter().sum();
        plan.per_second = goaways_per_second(plan.per_second).max(loops);
        let shares = shares(plan.per_second, &by_loop);
        let slowest = by_loop.iter().zip(&shares).map(|(count, share)| *count as f64 / f64::from(*share));
        let announcing = Duration::from_secs_f64(slowest.fold(0.0, f64::max));
        if order.after_ms.is_none() {
            plan.after = plan.after.min((announcing * 2).max(AFTER_MIN));
        }
        // A busy loop may be late.
        let within = announcing.mul_f64(1.5) + plan.after + LINGER;
        self.set_end(Some(Instant::now() + within));
        tracing::info!(sessions, per_second = plan.per_second, after = ?plan.after, "draining sessions");
        for (handle, per_second) in self.loops.iter().zip(shares) {
            send(handle, LoopInput::Drain(DrainPlan { per_second, ..plan.clone() })).await;
        }
        if order.is_lasting {
            let written = std::fs::File::create(&self.drained_file).and_then(|_| self.sync_folder());
            written.context("the node drains, but cannot record that for a restart")?;
        }
        Ok(DrainBegun { sessions, within_ms: within.as_millis() as u64 })
    }

    /// Makes the existence or the absence of the empty `drained_file` durable.
    fn sync_folder(&self) -> std::io::Result<()> {
        std::fs::File::open(self.drained_file.with_file_name("."))?.sync_all()
    }

    /// Cancels a drain: the node accepts clients again and keeps those that are still connected.
    ///
    /// # Errors
    /// The process is stopping, or its data directory cannot be changed.
    async fn undo(&self) -> anyhow::Result<&'static str> {
        let _sending = self.sending.lock().await;
        ensure!(!self.is_stopping.load(Ordering::Relaxed), "the node is stopping");
        if !self.is_draining() {
            return Ok("the node is not draining\n");
        }
        if self.drained_file.exists() {
            let removed = std::fs::remove_file(&self.drained_file).and_then(|()| self.sync_folder());
            removed.context("cannot remove the record of the drain")?;
        }
        for handle in &self.loops {
            send(handle, LoopInput::Undrain).await;
        }
        self.set_end(None);
        self.is_draining.store(false, Ordering::Relaxed);
        tracing::info!("drain undone");
        Ok("the node accepts clients again\n")
    }

    /// Drains all sessions before the process exits and waits until they are gone. Continues a running drain, if there
    /// is one.
    pub(crate) async fn drain(&self) {
        {
            let _sending = self.sending.lock().await; // an undo in progress ends first
            self.is_stopping.store(true, Ordering::Relaxed);
        }
        if self.sessions() > 0
            && !self.is_draining()
            && let Err(sentence) = self.begin(self.default_order()).await
        {
            return tracing::warn!(%sentence, "cannot drain, closing sessions at once");
        }
        while self.sessions() > 0 && self.ends().is_none_or(|ends| Instant::now() < ends) {
            tokio::time::sleep(POLL_EVERY).await;
        }
    }

    fn set_end(&self, end: Option<Instant>) {
        *self.ends.lock().unwrap_or_else(std::sync::PoisonError::into_inner) = end;
    }

    fn ends(&self) -> Option<Instant> {
        *self.ends.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
    }
}

/// Sends a command to a loop and retries while its queue is full.
async fn send(handle: &GatewayHandle, input: LoopInput) {
    let mut input = input;
    while let Err(Full(back)) = handle.send(input) {
        input = back;
        tokio::time::sleep(POLL_EVERY).await;
    }
}

/// Returns how many GOAWAYs to send per second so that no more than `cap` clients per second arrive elsewhere. Each
/// client waits a random time before it reconnects (SPEC W-GO-2), so the arrivals per second vary with a standard
/// deviation of up to the square root of the rate. A margin of four standard deviations is exceeded in one second out
/// of 30,000.
fn goaways_per_second(cap: u32) -> u32 {
    ((f64::from(cap) + 4.0).sqrt() - 2.0).powi(2) as u32
}

/// Splits `rate` among the loops by their number of sessions, so that they finish at about the same time. Each loop
/// gets at least 1, because it may have accepted a session in the meantime.
fn shares(rate: u32, sessions: &[u64]) -> Vec<u32> {
    let all = sessions.iter().sum::<u64>().max(1);
    let rest = u64::from(rate) - sessions.len() as u64;
    sessions.iter().map(|of_loop| 1 + (rest * of_loop / all) as u32).collect()
}

/// Handles `POST /drain`. The body is a [`DrainOrder`].
///
/// # Errors
/// The reason why the drain did not start.
pub(crate) async fn order(drainer: Option<Arc<Drainer>>, body: &str) -> anyhow::Result<String> {
    let drainer = drainer.context("this node has no gateway")?;
    let order = serde_json::from_str(body).map_err(|error| anyhow!("invalid drain request: {error}"))?;
    drainer.is_cut_off.store(false, Ordering::Relaxed); // only the operator undoes this drain
    // A separate task keeps the drain running if the HTTP client disconnects.
    let begun = tokio::spawn(async move { drainer.begin(order).await }).await??;
    Ok(serde_json::to_string(&begun).expect("plain fields always serialize") + "\n")
}

/// Handles `POST /drain/undo`.
///
/// # Errors
/// The reason why the drain cannot be undone.
pub(crate) async fn undo(drainer: Option<Arc<Drainer>>) -> anyhow::Result<String> {
    let drainer = drainer.context("this node has no gateway")?;
    Ok(tokio::spawn(async move { drainer.undo().await }).await??.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn loops_share_the_rate_by_their_sessions_and_never_exceed_it() {
        assert_eq!(shares(1_003, &[50_000, 50_000, 0]), [501, 501, 1]);
        assert_eq!(shares(3, &[9, 0, 1]), [1, 1, 1]);
        assert_eq!(shares(100, &[0, 0]), [1, 1]);
        for rate in 7..500 {
            let shares = shares(rate, &[1, 20_000, 3, 19_999, 7, 0, 500]);
            assert!(shares.iter().sum::<u32>() <= rate && shares.iter().all(|share| *share >= 1));
        }
    }

    #[test]
    fn arrivals_scatter_below_the_cap() {
        let mut rng = throng_base::Rng::new(7);
        for cap in [100, 1_000, 10_000] {
            let told = goaways_per_second(cap);
            assert!(told > cap / 2, "{told} of {cap}");
            // Simulate one minute, with a wait of up to 7.5 s per client.
            let mut arrivals = vec![0; 70];
            for n in 0..u64::from(told) * 60 {
                let at_ms = n * 1_000 / u64::from(told) + rng.below(7_500);
                arrivals[at_ms as usize / 1_000] += 1;
            }
            assert!(arrivals.iter().all(|count| *count <= cap), "{arrivals:?}");
        }
    }
}

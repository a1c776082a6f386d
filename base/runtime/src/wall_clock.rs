//! The time of day of this process. It is that of the system clock, until a node calls [`follow`].

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::UNIX_EPOCH;

use rustix::time::{ClockId, clock_gettime};
use throng_base::{ClockReading, TrustedClock};
use throng_wire::NodeId;

/// Nodes whose times are kept: as many as a cluster can have.
const WITNESSES_MAX: usize = 256;

/// Later times of other nodes are ignored, so that no sum overflows. It is in the year 10889.
const TIME_MAX_MS: u64 = 1 << 48;

/// The bit in the time of a PONG which says that the sender would not delete anything by that time.
const UNCONFIRMED: u64 = 1 << 63;

/// The value of [`BOOTED_MS`] in a process that takes the system clock as it is.
const UNCHECKED: i64 = i64::MIN;

static BOOTED_MS: AtomicI64 = AtomicI64::new(UNCHECKED);
static UNCONFIRMED_MS: AtomicI64 = AtomicI64::new(0);
static IS_LOWER_BOUND: AtomicBool = AtomicBool::new(false);
static NEEDS_WITNESSES: AtomicBool = AtomicBool::new(false);
static IS_UNWITNESSED: AtomicBool = AtomicBool::new(false);

/// When this machine has booted, according to the time of each other node.
static WITNESSES: Mutex<BTreeMap<NodeId, Witness>> = Mutex::new(BTreeMap::new());

/// A time according to another node.
#[derive(Clone, Copy, Debug)]
pub struct Witness {
    /// Milliseconds since 1970.
    pub unix_ms: i64,
    /// Whether that node deletes by its time.
    pub is_confirmed: bool,
}

/// Returns the time in milliseconds since 1970. In a node, it does not follow a system clock that jumps.
pub fn unix_millis() -> u64 {
    let now_ms = match BOOTED_MS.load(Ordering::SeqCst) {
        UNCHECKED => system_ms(),
        booted_ms => read().trusted_ms(booted_ms),
    };
    now_ms.max(0) as u64
}

/// Like [`unix_millis`], without a long downtime that no one has confirmed. Use it to delete something for its age.
/// It is 0 while the process [lacks witnesses](set_witnessed).
pub fn confirmed_unix_millis() -> u64 {
    // The two values change together, and the larger one of before and after is the safe one.
    let before = UNCONFIRMED_MS.load(Ordering::SeqCst);
    let was_witnessed = is_witnessed();
    let now_ms = unix_millis();
    if !was_witnessed || !is_witnessed() {
        return 0;
    }
    now_ms.saturating_sub(before.max(UNCONFIRMED_MS.load(Ordering::SeqCst)) as u64)
}

/// Says whether the time agrees with that of the cluster. A process that is alone need not call this.
pub fn set_witnessed(agrees: bool) {
    IS_UNWITNESSED.store(!agrees, Ordering::SeqCst);
}

/// Whether the time agrees with that of the cluster, or the process is alone.
pub fn is_witnessed() -> bool {
    !IS_UNWITNESSED.load(Ordering::SeqCst)
}

/// Whether [`confirmed_unix_millis`] is the present time.
pub fn is_confirmed() -> bool {
    is_witnessed() && UNCONFIRMED_MS.load(Ordering::SeqCst) == 0
}

/// Reads the clocks of the machine.
pub fn read() -> ClockReading {
    ClockReading { system_ms: system_ms(), uptime_ms: uptime_ms() }
}

/// Makes all threads use the time of this clock. Call it again whenever the clock has changed.
pub fn follow(clock: &TrustedClock) {
    IS_LOWER_BOUND.store(clock.is_lower_bound, Ordering::SeqCst);
    NEEDS_WITNESSES.store(clock.downtime_ms > 0 || clock.doubt(read()).is_some(), Ordering::Relaxed);
    UNCONFIRMED_MS.fetch_max(clock.unconfirmed_ms(), Ordering::SeqCst);
    BOOTED_MS.store(clock.booted_ms, Ordering::SeqCst);
    UNCONFIRMED_MS.store(clock.unconfirmed_ms(), Ordering::SeqCst);
}

/// Returns the time for a PONG. It is 0 if the node knows only that the time is later than its own.
pub fn for_peers() -> u64 {
    let flag = if is_confirmed() { 0 } else { UNCONFIRMED };
    if IS_LOWER_BOUND.load(Ordering::SeqCst) { 0 } else { unix_millis() | flag }
}

/// Whether the clock is in doubt, so that links should not save their pings.
pub(crate) fn needs_witnesses() -> bool {
    NEEDS_WITNESSES.load(Ordering::Relaxed) || !is_witnessed()
}

/// Notes the time that another node has just sent. It never waits: the node sends its time again with every PONG.
pub(crate) fn note_witness(node: NodeId, pong: u64) {
    let unix_ms = pong & !UNCONFIRMED;
    if let Ok(mut witnesses) = WITNESSES.try_lock()
        && witnesses.len() < WITNESSES_MAX
        && (1..TIME_MAX_MS).contains(&unix_ms)
    {
        witnesses
            .insert(node, Witness { unix_ms: unix_ms as i64 - uptime_ms(), is_confirmed: pong == unix_ms });
    }
}

/// Returns the present times of the nodes that have answered since the last call.
pub fn take_witnesses(now: ClockReading) -> Vec<Witness> {
    let witnesses = std::mem::take(&mut *WITNESSES.lock().unwrap_or_else(PoisonError::into_inner));
    witnesses.into_values().map(|boot| Witness { unix_ms: boot.unix_ms + now.uptime_ms, ..boot }).collect()
}

fn system_ms() -> i64 {
    UNIX_EPOCH.elapsed().map_or(0, |since| since.as_millis() as i64)
}

/// Unlike the clock of timers, this one also runs while the machine is suspended.
fn uptime_ms() -> i64 {
    let uptime = clock_gettime(ClockId::Boottime);
    uptime.tv_sec * 1_000 + uptime.tv_nsec / 1_000_000
}

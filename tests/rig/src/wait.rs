//! Waits with a time limit.

use std::thread;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use anyhow::{Result, ensure};

/// The time limit of every wait in a test. It only detects hangs: no test may depend on how fast the machine is, and
/// tests that run side by side on two slow cores need a fraction of it.
pub const PATIENCE: Duration = Duration::from_secs(120);

/// Polls until `ask` returns a value.
pub fn wait_for<T>(what: &str, max: Duration, mut ask: impl FnMut() -> Option<T>) -> Result<T> {
    let begin = Instant::now();
    loop {
        if let Some(answer) = ask() {
            return Ok(answer);
        }
        ensure!(begin.elapsed() < max, "not within {max:?}: {what}");
        thread::sleep(Duration::from_millis(20));
    }
}

/// Polls until `done` returns true. Returns how long that took.
pub fn wait(what: &str, max: Duration, mut done: impl FnMut() -> bool) -> Result<Duration> {
    let begin = Instant::now();
    wait_for(what, max, || done().then(|| begin.elapsed()))
}

/// Milliseconds since 1970.
pub fn unix_ms() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_millis() as u64)
}

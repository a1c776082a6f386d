//! Measurements with large numbers of sessions: their cost while idle, and how long they take to reconnect.

use anyhow::Result;
use serde_json::{Value, json};
use throng_rig::generator::number;
use throng_rig::results;
use throng_rig::table::{grouped, median};

use super::servers::Servers;
use super::{Bench, Shown};

/// A process can have 20,000 file descriptors on the reference machine.
const SESSIONS: usize = 19_000;

/// The memory of an idle WebSocket session without TLS.
pub(super) fn plaintext(bench: &Bench) -> Result<Shown> {
    idle(bench, "idle", "ws", 50_000, 450.0)
}

/// The memory of an idle WebSocket session with TLS.
pub(super) fn tls(bench: &Bench) -> Result<Shown> {
    idle(bench, "idle-tls", "wss", 50_000, 1_000.0)
}

/// The memory of an idle QUIC session.
pub(super) fn quic(bench: &Bench) -> Result<Shown> {
    idle(bench, "idle-quic", "quic", 10_000, 20_000.0)
}

/// Maximum growth of a session compared with the committed result. To accept a larger one, commit a new result.
const GROWTH_MAX: f64 = 1.05;

/// Measures idle sessions and takes the median round, because the allocator's pages make single rounds differ by a
/// megabyte. There are enough sessions to make small changes visible.
fn idle(bench: &Bench, name: &str, scheme: &str, sessions: usize, most: f64) -> Result<Shown> {
    let sessions = bench.size(sessions, 1_000);
    let hold = bench.seconds(15, 3);
    let mut rounds = Vec::new();
    for _ in 0..bench.rounds() {
        let servers = Servers::start(&bench.throng, 1)?;
        let pid = servers.gateway_pid();
        let args = ["idle", "--sessions", &sessions, "--hold", &hold, "--gateway-pid", &pid];
        let memory = servers.load(&bench.loadgen, scheme, &args)?["memory"].take();
        rounds.push((number(&memory, "/0/bytes_per_session")?, memory));
    }
    rounds.sort_by(|one, other| one.0.total_cmp(&other.0));
    let (bytes, memory) = rounds.swap_remove(rounds.len() / 2);
    let mut figure = format!("{} B, {sessions} sessions", grouped(bytes));
    let mut is_met = bytes <= most;
    if let Some(before) = committed(&results::committed("gateway"), name, &sessions)
        && bytes > before * GROWTH_MAX
    {
        figure += &format!("; {} B in the committed result", grouped(before));
        is_met = false;
    }
    Ok(Shown { figure, is_met: Some(is_met), details: memory })
}

/// Bytes per idle session in a result of [`super::run`], if it was measured with the same number of sessions.
fn committed(result: &Value, name: &str, sessions: &str) -> Option<f64> {
    let rows = result.pointer("/results/rows")?.as_array()?;
    let memory = &rows.iter().find(|row| row["name"] == name)?["details"][0];
    let is_same = memory["sessions"].as_u64() == sessions.parse().ok();
    is_same.then(|| memory["bytes_per_session"].as_f64())?
}

/// All sessions lose their connection at once, reconnect and catch up.
pub(super) fn storm(bench: &Bench) -> Result<Shown> {
    cut(bench, "ws", SESSIONS, 15.0)
}

/// A storm with five times as many sessions.
pub(super) fn great_storm(bench: &Bench) -> Result<Shown> {
    cut(bench, "ws", 100_000, 30.0)
}

/// A storm with five times as many sessions, over TLS.
pub(super) fn great_storm_tls(bench: &Bench) -> Result<Shown> {
    cut(bench, "wss", 100_000, 60.0)
}

fn cut(bench: &Bench, scheme: &str, sessions: usize, seconds_max: f64) -> Result<Shown> {
    const MEMORY_MAX: f64 = 1.3;
    let servers = Servers::start_calm(&bench.throng, &bench.throng, 1)?;
    let sessions = bench.size(sessions, 2_000);
    let pid = servers.gateway_pid();
    let mut args = vec!["storm", "--sessions", &sessions, "--gateway-pid", &pid];
    args.extend(["--ramp", "6000", "--connect-timeout", "180s", "--within", "180s"]);
    if scheme == "wss" {
        args.extend(["--patience", "60s"]); // the usual 30 s are too short for the last sessions
    }
    let report = servers.load(&bench.loadgen, scheme, &args)?;
    let figures = &report["figures"];
    let seconds = number(figures, "/in_sync_s")?;
    let failed = number(figures, "/failed_attempts")?;
    let memory = number(figures, "/memory_peak_bytes")? / number(figures, "/memory_before_bytes")?;
    let is_met = seconds <= seconds_max && memory <= MEMORY_MAX && failed == 0.0;
    let figure = format!("{seconds:.1} s, {failed:.0} errors, memory {memory:.2} ×, {sessions} sessions");
    Ok(Shown { figure, is_met: Some(is_met), details: Value::clone(figures) })
}

/// A storm with presence. One more user watches 200 of those who lose their connection, and must see none of them leave.
/// The CPU time is that of router and gateway, from the cut until 20 s later.
pub(super) fn unseen_storm(bench: &Bench) -> Result<Shown> {
    const RATIO_MAX: f64 = 1.1;
    let sessions = bench.size(10_000, 1_000);
    let measure = |servers: &Servers, watched: &str| -> Result<Value> {
        let gateway = servers.gateway_pid();
        let router = servers.router_pid();
        let mut args = vec!["storm", "--sessions", &sessions, "--within", "10s", "--watched", watched];
        args.extend(["--server-pid", &gateway, "--server-pid", &router]);
        Ok(servers.load(&bench.loadgen, "ws", &args)?["figures"].take())
    };
    let mut ratios = Vec::new();
    let mut seen = Vec::new();
    for _ in 0..bench.rounds() {
        let with = measure(&Servers::start(&bench.throng, 1)?, "200")?;
        let without = measure(&Servers::start_without_presence(&bench.throng)?, "0")?;
        ratios.push(number(&with, "/cpu_s")? / number(&without, "/cpu_s")?);
        seen.push(number(&with, "/presence_changes")?);
    }
    let ratio = median(ratios.clone());
    let details = json!({ "cpu_ratios": ratios, "changes": seen });
    let most = seen.iter().copied().fold(0.0, f64::max);
    let figure = format!("{ratio:.2} ×, {most} changes seen, {sessions} sessions");
    let is_met = ratio <= RATIO_MAX && most == 0.0;
    Ok(Shown { figure, is_met: Some(is_met), details })
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn a_session_is_compared_with_the_committed_result() {
        let memory = json!([{ "sessions": 10_000, "bytes_per_session": 331.0 }]);
        let result = json!({ "results": { "rows": [{ "name": "idle", "details": memory }] } });
        assert_eq!(committed(&result, "idle", "10000"), Some(331.0));
        assert_eq!(
            (committed(&result, "idle", "1000"), committed(&result, "idle-tls", "10000")),
            (None, None)
        );
        assert_eq!(committed(&Value::Null, "idle", "10000"), None);
    }
}

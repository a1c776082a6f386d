//! Measurements of badly behaved clients, and of draining a gateway.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::Result;
use serde_json::{Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::generator::number;
use throng_rig::table::{grouped, median};

use super::cgroup::MemoryLimit;
use super::servers::Servers;
use super::{Bench, Shown};

/// A tenth of the sessions stop reading. Uses medians of three rounds, because a single slow disk sync affects the p99.
pub(super) fn slow(bench: &Bench) -> Result<Shown> {
    const RATIO_MAX: f64 = 1.10;
    const BYTES_MAX: f64 = 65_536.0;
    let duration = bench.seconds(8, 3);
    let mut ratios = Vec::new();
    let mut bytes = Vec::new();
    let mut details = Vec::new();
    for _ in 0..bench.rounds() {
        let servers = Servers::start(&bench.throng, 1)?;
        let pid = servers.gateway_pid();
        let status = format!("http://{}/status", servers.operations(0));
        let mut args = vec!["slow", "--gateway-pid", &pid, "--gateway-status", &status];
        // 80 KB/s for each session, which is too much to fit into the sockets' buffers if a session is slow.
        args.extend(["--sessions", "1000", "--room", "100", "--rate", "200", "--body", "4096"]);
        args.extend(["--duration", &duration]);
        let figures = servers.load(&bench.loadgen, "ws", &args)?["figures"].take();
        ratios.push(number(&figures, "/p99_ratio")?);
        bytes.push(number(&figures, "/bytes_per_slow")?);
        details.push(figures);
    }
    let ratio = median(ratios);
    let bytes = median(bytes);
    let figure = format!("{ratio:.2} ×, {} B", grouped(bytes));
    let is_met = ratio <= RATIO_MAX && bytes <= BYTES_MAX;
    Ok(Shown { figure, is_met: Some(is_met), details: details.into() })
}

/// Attacks with slow handshakes: those of the generator, and then those of slowhttptest if it is installed. The p99
/// of so few connects varies, so it uses medians of three rounds.
///
/// slowhttptest needs half a minute to open all its connections. It also uses most of a core, which nearly doubles
/// the p99 of all clients on a machine with two cores. Attacking a second gateway shows how much of that is due to
/// the tool. The target still compares with undisturbed clients.
pub(super) fn handshakes(bench: &Bench) -> Result<Shown> {
    const RATIO_MAX: f64 = 1.5;
    let slow = bench.size(10_000, 1_000);
    let own = Honest::measure(bench, |_| Ok(vec!["--slow".to_owned(), slow.clone()]))?;
    let figure = format!("{:.2} × with {slow}", own.ratio);
    if Command::new("slowhttptest").arg("-h").stdout(Stdio::null()).stderr(Stdio::null()).status().is_err() {
        let figure = format!("{figure}; slowhttptest is not installed");
        return Ok(Shown { figure, is_met: Some(own.ratio <= RATIO_MAX), details: own.rounds });
    }
    let gather = bench.seconds(30, 5);
    let attack = |target: usize| {
        let slow = &slow;
        let gather = &gather;
        move |servers: &Servers| {
            let url = servers.target(target, "http");
            let attack =
                format!("exec slowhttptest -H -c {slow} -r 2000 -i 1 -l 60 -u {url}/v1/ws >/dev/null");
            Ok(["--slow", "0", "--gather", gather, "--trigger", &attack].map(str::to_owned).to_vec())
        }
    };
    let target = Honest::measure(bench, attack(0))?;
    let neighbour = Honest::measure(bench, attack(1))?;
    let ratio = target.p99_ms / neighbour.p99_ms;
    let figure = format!(
        "{figure}; slowhttptest: {ratio:.2} × the time during an attack on a neighbour ({:.2} × and {:.2} × without)",
        target.ratio, neighbour.ratio
    );
    let details = json!({ "own": own.rounds, "slowhttptest": target.rounds, "neighbour": neighbour.rounds });
    Ok(Shown { figure, is_met: Some(own.ratio.max(target.ratio) <= RATIO_MAX), details })
}

/// Connect times of normal clients next to slow ones: medians of all rounds.
struct Honest {
    p99_ms: f64,
    /// The p99 divided by that without slow clients.
    ratio: f64,
    rounds: Value,
}

impl Honest {
    /// Connects normal clients to the first of two gateways. `args` returns the arguments for the attack.
    fn measure(bench: &Bench, args: impl Fn(&Servers) -> Result<Vec<String>>) -> Result<Self> {
        let duration = bench.seconds(10, 3);
        let mut p99s = Vec::new();
        let mut ratios = Vec::new();
        let mut details = Vec::new();
        for _ in 0..bench.rounds() {
            let servers = Servers::start_patient(&bench.throng, 2)?;
            let args = args(&servers)?;
            let mut words = vec!["handshakes", "--duration", &duration];
            words.extend(args.iter().map(String::as_str));
            let figures = servers.load(&bench.loadgen, "ws", &words)?["figures"].take();
            p99s.push(number(&figures, "/during/p99_ms")?);
            ratios.push(number(&figures, "/p99_ratio")?);
            details.push(figures);
        }
        Ok(Self { p99_ms: median(p99s), ratio: median(ratios), rounds: details.into() })
    }
}

/// All sessions move to a second gateway, at a limited rate.
pub(super) fn drain(bench: &Bench) -> Result<Shown> {
    let mut help = Command::new(&bench.throng);
    help.args(["drain", "--help"]).stdout(Stdio::null()).stderr(Stdio::null());
    if !help.status().is_ok_and(|status| status.success()) {
        return Ok(Shown::missing("this build has no `throng drain`"));
    }
    let servers = Servers::start_calm(&bench.throng, &bench.throng, 2)?;
    let sessions = bench.size(100_000, 1_000);
    let cap = if bench.is_quick { 500.0 } else { 2_000.0 };
    let ops = servers.operations(0);
    let to = servers.target(1, "ws");
    let throng = bench.throng.display();
    let data = servers.data_dir();
    let trigger = format!("{throng} drain --ops {ops} --data-dir {data} --rate {cap} --to {to}");
    let mut args = vec!["drain", "--sessions", &sessions, "--trigger", &trigger, "--rate", "50"];
    args.extend(["--ramp", "6000", "--within", "300s"]);
    let report = servers.load_untimed(&bench.loadgen, "ws", &args)?;
    let figures = &report["figures"];
    let most = number(figures, "/moved_per_s_max")?;
    let missed = number(figures, "/interrupted")?;
    let figure = format!("{most:.0} a second with a cap of {cap}, {missed:.0} interrupted of {sessions}");
    Ok(Shown { figure, is_met: Some(missed == 0.0 && most <= cap), details: figures.clone() })
}

/// QUIC clients change their port during traffic.
pub(super) fn rebind(bench: &Bench) -> Result<Shown> {
    let servers = Servers::start(&bench.throng, 1)?;
    let sessions = bench.size(10_000, 1_000);
    // The generator fails if a session misses an event or receives one twice.
    let args = ["rebind", "--sessions", &sessions, "--rate", "10"];
    let report = servers.load_untimed(&bench.loadgen, "quic", &args)?;
    let figures = &report["figures"];
    let moves = number(figures, "/moves")?;
    let lost = number(figures, "/lost")?;
    let figure = format!("{lost:.0} connections ended of {sessions} after {moves:.0} moves, 0 gaps");
    Ok(Shown { figure, is_met: Some(lost == 0.0 && moves > 0.0), details: figures.clone() })
}

/// A gateway with little memory, and ten times as many clients as it can hold.
pub(super) fn crowd(bench: &Bench) -> Result<Shown> {
    const MEMORY: u64 = 68_000_000;
    const TIMES_MIN: f64 = 10.0;
    let group = match MemoryLimit::new(MEMORY) {
        Ok(group) => group,
        Err(why) => return Ok(Shown::missing(&format!("{why:#}"))),
    };
    let folder = Folder::new()?;
    let program = PathBuf::from(folder.write("throng", &group.wrap(&bench.throng))?);
    file::at(&program, |path| fs::set_permissions(path, fs::Permissions::from_mode(0o755)))?;
    let servers = Servers::start_calm(&bench.throng, &program, 1)?;

    let inside = bench.size(2_000, 500);
    let crowd = bench.size(230_000, 30_000);
    let mut args = vec!["crowd", "--sessions", &inside, "--crowd", &crowd, "--rate", "40"];
    let duration = bench.seconds(100, 10);
    args.extend(["--ramp", "5000", "--duration", &duration]);
    let mut report = servers.load_untimed(&bench.loadgen, "ws", &args)?;
    let figures = report["figures"].take();
    let admitted = number(&figures, "/admitted")?;
    let disturbed = number(&figures, "/disturbed")?;
    let came = number(&report, "/sessions")?;
    let fit = admitted + inside.parse::<f64>()?;
    let times = came / fit;
    let peak = group.peak()?;
    let kills = group.kills()?;
    drop(servers); // before its cgroup is dropped
    let figure = format!(
        "{times:.1} × as many clients as fit ({fit:.0}): {kills} OOM kills, {disturbed:.0} disturbed, at most {} MB of {}",
        peak / 1_000_000,
        MEMORY / 1_000_000
    );
    let is_met = kills == 0 && disturbed == 0.0 && (times >= TIMES_MIN || bench.is_quick);
    Ok(Shown { figure, is_met: Some(is_met), details: figures })
}

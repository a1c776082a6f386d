//! Runs thousands of clients behind an nginx on another host, each with a separate address. An additional client
//! connects as fast as it can and claims a different address each time. All other clients must be able to connect,
//! and the abuser must be limited to the rate of a single address. nginx uses the configuration from the
//! documentation.
//!
//! ```text
//!   clients 10.78.0.0/16 ─► nginx 10.77.0.1 ─► node 10.77.0.254
//!   abuser  10.77.0.3    ─┘
//! ```

use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use throng_rig::file::{self, Folder};
use throng_rig::generator::is_correct;
use throng_rig::process::{Process, describe, status_of};
use throng_rig::server::Server;
use throng_rig::tally::Tally;
use throng_rig::wait::wait;

use super::end::end;
use super::{Extent, Programs};
use crate::cluster::space::{self, Spaces, sh};

/// The recommended configuration.
const CONFIGURATION: &str = "deploy/nginx/throng.conf";

/// Address that nginx listens on.
const PROXY: &str = "10.77.0.1:80";

/// Number of new clients per second.
const RAMP: usize = 500;

/// Connects per address in the strict profile, for each gateway loop: burst size, and number per second.
const BURST: usize = 100;
const PER_SECOND: usize = 10;

const LOOPS: usize = 2;

/// `./x chaos proxy`.
pub(super) fn run(options: &Extent) -> Result<Tally> {
    if let Some(outcome) = space::enter("proxy", options) {
        return outcome;
    }
    let programs = Programs::build()?;
    println!("chaos: {} clients behind nginx, and an abuser", options.count);
    let _spaces = Spaces::make()?;
    let begin = Instant::now();
    let folder = Folder::new()?;
    let mut figures = json!({});
    let outcome = crowd(options, &programs, &folder, &mut figures);

    println!("chaos: {figures}");
    let tally = Tally::one(outcome.is_ok());
    end("proxy", options, &programs, begin, outcome, tally, figures)
}

fn crowd(options: &Extent, programs: &Programs, folder: &Folder, figures: &mut Value) -> Result<()> {
    let settings = folder.write("throng.toml", "[proxies]\nforwarded_for = [\"10.77.0.1\"]\n")?;
    let loops = LOOPS.to_string();
    let words = ["--config", &settings, "--loops", &loops];
    let node = Server::start_in(Folder::new()?, "10.77.0.254:0", Command::new(&programs.throng), &words)?;
    let _nginx = Nginx::start(folder, &node.websocket(), options.count)?;
    // The clients' addresses are behind those of the second namespace.
    sh("ip -n n2 route add local 10.78.0.0/16 dev lo && ip -n n1 route add 10.78.0.0/16 via 10.77.0.2")?;
    let report = folder.join("load.json");
    let is_over = AtomicBool::new(false);
    let (abuse, outcome) = thread::scope(|scope| {
        let abuser = scope.spawn(|| abuse(&is_over));
        let outcome = clients(options.count, programs, &node, &report);
        is_over.store(true, Ordering::Relaxed);
        (abuser.join(), outcome)
    });
    let abuse = abuse.ok().context("the abuser panicked")??;
    let load: Value = file::json(&report).unwrap_or_default();
    let most = LOOPS * (BURST + PER_SECOND * (abuse.seconds as usize + 1));
    *figures = json!({
        "clients": options.count, "sessions": load["sessions"], "connections": load["connections"],
        "abuser": { "tries": abuse.tries, "let_in": abuse.admitted, "told_429": abuse.limited, "allowed": most,
                    "seconds": abuse.seconds },
    });
    outcome?;
    let is_held =
        abuse.limited > 0 && abuse.admitted <= most && abuse.admitted + abuse.limited == abuse.tries;
    ensure!(is_held, "the abuser was not held to the rate of one address");
    Ok(())
}

/// Runs all normal clients, each with a separate address. They connect once and stay.
fn clients(count: usize, programs: &Programs, node: &Server, report: &Path) -> Result<()> {
    let mut command = Command::new("ip");
    command
        .args(["netns", "exec", "n2"])
        .arg(&programs.loadgen)
        .args(["run", "idle", "--quiet", "--hold", "1s"]);
    command.args(["--target", &format!("ws://{PROXY}"), "--from", "10.78.0.1"]);
    command.args(["--sessions", &count.to_string(), "--ramp", &RAMP.to_string()]);
    command.args(["--connect-timeout", "120s", "--key"]).arg(node.keys().join("token.pk8"));
    ensure!(is_correct(status_of(command.arg("--json").arg(report))?), "failed: {}", describe(&command));
    Ok(())
}

#[derive(Default)]
struct Abuse {
    tries: usize,
    admitted: usize,
    limited: usize,
    seconds: f64,
}

/// Connects repeatedly from one address, and claims to be forwarded from a different one each time.
fn abuse(is_over: &AtomicBool) -> Result<Abuse> {
    let begin = Instant::now();
    let mut abuse = Abuse::default();
    while !is_over.load(Ordering::Relaxed) {
        let status = upgrade(&format!("10.78.{}.{}", abuse.tries / 250 % 250, abuse.tries % 250))
            .context("the abuser at nginx")?;
        abuse.tries += 1;
        abuse.admitted += usize::from(status == "101");
        abuse.limited += usize::from(status == "429");
        thread::sleep(Duration::from_millis(2)); // leave the machine's cores to the others
    }
    abuse.seconds = begin.elapsed().as_secs_f64();
    Ok(abuse)
}

/// Requests a session, closes the connection and returns the HTTP status.
fn upgrade(claimed: &str) -> std::io::Result<String> {
    let mut stream = TcpStream::connect(PROXY)?;
    stream.set_read_timeout(Some(Duration::from_secs(30)))?;
    write!(
        stream,
        "GET /v1/ws HTTP/1.1\r\nHost: chat\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n\
         Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: throng.v1.bin\r\n\
         X-Forwarded-For: {claimed}\r\n\r\n"
    )?;
    let mut answer = [0; 12]; // HTTP/1.1 101
    stream.read_exact(&mut answer)?;
    Ok(String::from_utf8_lossy(&answer[9..]).into_owned())
}

/// nginx in the first namespace. It stops when the value is dropped.
struct Nginx(Process);

impl Nginx {
    fn start(folder: &Folder, node: &str, clients: usize) -> Result<Self> {
        let site = folder.write("site.conf", &adapt(&file::read(CONFIGURATION)?, node)?)?;
        // Two descriptors per client, spread unevenly over four workers. Many machines allow 20,000 per process.
        let own = folder.display();
        let files = 3 * clients / 2 + 1_000;
        let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
        let temporary = temporary.map(|name| format!("{name}_temp_path {own}/{name};")).join(" ");
        let main = folder.write(
            "nginx.conf",
            &format!(
                "daemon off; pid {own}/nginx.pid; error_log stderr; worker_processes 4; worker_rlimit_nofile {files};\n\
                 events {{ worker_connections {files}; }}\n\
                 http {{ access_log off; {temporary} include {site}; }}\n"
            ),
        )?;
        let mut command = Command::new("ip");
        command.args(["netns", "exec", "n1", "nginx", "-e", "stderr", "-c"]).arg(&main);
        let nginx = Self(Process::start(command.stdin(Stdio::null()))?);
        wait("nginx listens", Duration::from_secs(10), || TcpStream::connect(PROXY).is_ok())?;
        Ok(nginx)
    }
}

impl Drop for Nginx {
    fn drop(&mut self) {
        let _ = self.0.terminate(Duration::from_secs(60)); // unlike SIGKILL, this also stops the workers
    }
}

/// The recommended configuration, changed to use our node and no TLS.
fn adapt(recommended: &str, node: &str) -> Result<String> {
    let is_kept = |line: &&str| {
        let line = line.trim();
        !line.starts_with("ssl_") && !line.starts_with("server 10.0.0.")
    };
    let lines: Vec<_> = recommended.lines().filter(is_kept).collect();
    let text = lines.join("\n").replace("listen 443 ssl;", "listen 80;");
    let adapted = text.replace("least_conn;", &format!("least_conn; server {node};"));
    let is_adapted = adapted.contains(node) && adapted.contains("listen 80;");
    ensure!(is_adapted, "{CONFIGURATION} has changed: no least_conn, or no listen 443 ssl");
    Ok(adapted)
}

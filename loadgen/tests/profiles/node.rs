//! A real node, and runs of the generator against it. All processes are killed on drop.

use std::fs::{self, File};
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use tempfile::TempDir;

const LOADGEN: &str = env!("CARGO_BIN_EXE_throng-loadgen");

/// Time limit for every wait. Even a loaded machine needs only a fraction of it.
const PATIENCE: Duration = Duration::from_secs(120);

fn wait<T>(what: &str, mut ask: impl FnMut() -> Option<T>) -> T {
    let deadline = Instant::now() + PATIENCE;
    loop {
        if let Some(answer) = ask() {
            return answer;
        }
        assert!(Instant::now() < deadline, "{what}: not within {PATIENCE:?}");
        std::thread::sleep(Duration::from_millis(10));
    }
}

fn spawn(command: &mut Command, dir: &Path) -> Child {
    let log = File::create(dir.join("log")).expect("a log");
    command.current_dir(dir).stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
    command.spawn().expect("the program starts")
}

/// A process with a directory for its files.
pub(super) struct Process {
    child: Child,
    dir: TempDir,
}

impl Process {
    fn start(command: &mut Command, dir: TempDir) -> Self {
        Self { child: spawn(command, dir.path()), dir }
    }

    /// Lets a run send for another half second, and then ends its sending with SIGTERM.
    pub(super) fn finish(&self) {
        std::thread::sleep(Duration::from_millis(500));
        kill_process(Pid::from_child(&self.child), Signal::TERM).expect("it is our child");
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.dir.path().join(name)).unwrap_or_default()
    }

    /// Waits until standard error contains these words.
    pub(super) fn wait_for(&mut self, words: &str) {
        wait(words, || {
            let has_ended = self.child.try_wait().expect("it is our child").is_some();
            let log = self.read("log");
            assert!(!has_ended || log.contains(words), "it ended: {log}");
            log.contains(words).then_some(())
        });
    }

    /// Waits for the exit code and standard error.
    pub(super) fn end(&mut self) -> (i32, String) {
        let status = wait("the process ends", || self.child.try_wait().expect("it is our child"));
        (status.code().expect("not killed"), self.read("log"))
    }

    /// Waits for the JSON report of a run.
    pub(super) fn report(&mut self) -> Value {
        let (exit, log) = self.end();
        let report: Value =
            serde_json::from_str(&self.read("report.json")).unwrap_or_else(|_| panic!("{log}"));
        assert_eq!(report["exit_code"], exit);
        report
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // An error means that the process has already exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

pub(super) struct Node {
    process: Process,
    address: String,
}

/// Returns `throng serve` with its files in the current directory.
fn serve(listen: &str) -> Command {
    let program = Path::new(LOADGEN).with_file_name("throng");
    assert!(program.exists(), "these tests need the server: build it with `cargo test --workspace --no-run`");
    let mut command = Command::new(program);
    command.args(["serve", "--config", "throng.toml", "--data-dir", "data", "--ready-file", "ready.json"]);
    command.args(["--listen", listen, "--peer-listen", "127.0.0.1:0", "--ops-listen", "127.0.0.1:0"]);
    command.args(["--loops", "1", "--shards", "4", "--exit-with-parent"]);
    command
}

/// Returns a loopback address that no other test uses, so that a node's port stays free while it restarts.
fn own_host() -> Ipv4Addr {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let [_, a, b, c] = (std::process::id() * 64 + COUNT.fetch_add(1, Ordering::Relaxed)).to_be_bytes();
    Ipv4Addr::new(127, 1 + a % 128, b, c)
}

impl Node {
    /// Starts a node with these settings and waits until it is ready.
    pub(super) fn start(settings: &str) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        fs::write(dir.path().join("throng.toml"), settings).expect("written");
        let process = Process::start(&mut serve(&format!("{}:0", own_host())), dir);
        let ready: Value =
            wait("the node is ready", || serde_json::from_str(&process.read("ready.json")).ok());
        Self { address: ready["websocket"].as_str().expect("an address").to_owned(), process }
    }

    /// Kills the node and starts it again with the same address and data.
    pub(super) fn restart(&mut self) {
        let Process { child, dir } = &mut self.process;
        child.kill().and_then(|()| child.wait()).expect("it is our child");
        // The kernel closes the sockets of an io_uring a moment after its process has ended.
        wait("the port is free", || TcpListener::bind(&self.address).ok());
        *child = spawn(&mut serve(&self.address), dir.path());
    }

    fn path(&self, name: &str) -> PathBuf {
        self.process.dir.path().join(name)
    }

    /// Writes a temporary file and returns its path.
    pub(super) fn write(&self, name: &str, text: &str) -> String {
        fs::write(self.path(name), text).expect("written");
        self.path(name).display().to_string()
    }

    /// Starts `throng-loadgen run profile …` against this node.
    pub(super) fn run(&self, args: &[&str]) -> Process {
        let mut command = Command::new(LOADGEN);
        command
            .args(["run", "profile", "--json", "report.json", "--target", &format!("ws://{}", self.address)])
            .args(args);
        command.arg("--key").arg(self.path("data/keys/token.pk8"));
        Process::start(&mut command, tempfile::tempdir().expect("a directory"))
    }

    /// Stops the process with SIGSTOP.
    pub(super) fn pause(&self) {
        kill_process(Pid::from_child(&self.process.child), Signal::STOP).expect("it is our child");
    }
}

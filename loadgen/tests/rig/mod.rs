//! A real node, and runs of the generator against it. All processes are killed on drop.

use std::fs::{self, File};
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use tempfile::TempDir;

const LOADGEN: &str = env!("CARGO_BIN_EXE_throng-loadgen");

/// Time limit for every wait. Even a loaded machine needs only a fraction of it.
const PATIENCE: Duration = Duration::from_secs(120);

pub(super) fn wait<T>(what: &str, mut ask: impl FnMut() -> Option<T>) -> T {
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
    let [out, log] = ["out", "log"].map(|name| File::create(dir.join(name)).expect("a file"));
    command.current_dir(dir).stdin(Stdio::null()).stdout(out).stderr(log);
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
        self.signal(Signal::TERM);
    }

    /// Starts `throng-loadgen`. Its temporary files are in its directory too.
    pub(super) fn loadgen(args: &[&str]) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        Self::start(Command::new(LOADGEN).args(args).env("TMPDIR", dir.path()), dir)
    }

    /// The path of a file in its directory.
    pub(super) fn file(&self, name: &str) -> String {
        self.dir.path().join(name).display().to_string()
    }

    /// Reads a file in its directory. `out` is its standard output, and `log` its standard error.
    pub(super) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.file(name)).unwrap_or_default()
    }

    pub(super) fn signal(&self, signal: Signal) {
        kill_process(Pid::from_child(&self.child), signal).expect("it is our child");
    }

    /// Whether a child of this generator is running. The command line of such a child names its parent.
    pub(super) fn has_child(&self) -> bool {
        let option = format!("\0--parent={}\0", self.child.id());
        let processes = fs::read_dir("/proc").expect("/proc is mounted").flatten();
        processes
            .filter_map(|entry| fs::read_to_string(entry.path().join("cmdline")).ok())
            .any(|line| line.contains(&option))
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
    pub(super) ops: String,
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
        let address = |name: &str| ready[name].as_str().expect("an address").to_owned();
        Self { address: address("websocket"), ops: address("ops"), process }
    }

    pub(super) fn target(&self) -> String {
        format!("ws://{}", self.address)
    }

    /// Kills the node and starts it again with the same address and data.
    pub(super) fn restart(&mut self) {
        let Process { child, dir } = &mut self.process;
        child.kill().and_then(|()| child.wait()).expect("it is our child");
        // The kernel closes the sockets of an io_uring a moment after its process has ended.
        wait("the port is free", || TcpListener::bind(&self.address).ok());
        *child = spawn(&mut serve(&self.address), dir.path());
    }

    /// The path of the signing key.
    pub(super) fn key(&self) -> String {
        self.process.file("data/keys/token.pk8")
    }

    /// Writes a temporary file and returns its path.
    pub(super) fn write(&self, name: &str, text: &str) -> String {
        fs::write(self.process.file(name), text).expect("written");
        self.process.file(name)
    }

    /// Starts `throng-loadgen run profile …` against this node.
    pub(super) fn run(&self, args: &[&str]) -> Process {
        self.start_against(&[&["run", "profile", "--json", "report.json"], args].concat())
    }

    /// Starts a command of `throng-loadgen` with the address and the key of this node.
    pub(super) fn start_against(&self, args: &[&str]) -> Process {
        Process::loadgen(&[args, &["--target", &self.target(), "--key", &self.key()]].concat())
    }

    /// Stops the process with SIGSTOP.
    pub(super) fn pause(&self) {
        self.process.signal(Signal::STOP);
    }
}

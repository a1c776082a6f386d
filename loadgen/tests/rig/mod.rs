//! A real node, and runs of the generator against it. All processes are killed on drop.

use std::fs::{self, File};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use serde_json::Value;
use throng_rig::file::Folder;
use throng_rig::server::{Server, own_address, serve};
use throng_rig::wait::{PATIENCE, wait_for};
use throng_rig::{process, usage};

const LOADGEN: &str = env!("CARGO_BIN_EXE_throng-loadgen");

#[track_caller]
pub(super) fn wait<T>(what: &str, ask: impl FnMut() -> Option<T>) -> T {
    wait_for(what, PATIENCE, ask).expect("in time")
}

/// A generator with a directory for its files.
pub(super) struct Process {
    child: process::Process,
    dir: Folder,
}

impl Process {
    /// Lets a run send for another half second, and then ends its sending with SIGUSR1.
    pub(super) fn finish(&self) {
        std::thread::sleep(Duration::from_millis(500));
        self.signal("USR1");
    }

    /// Starts `throng-loadgen`. Its temporary files are in its directory too.
    pub(super) fn loadgen(args: &[&str]) -> Self {
        let dir = Folder::new().expect("a directory");
        let [out, log] = ["out", "log"].map(|name| File::create(dir.join(name)).expect("a file"));
        let mut command = Command::new(LOADGEN);
        command
            .args(args)
            .env("TMPDIR", &*dir)
            .current_dir(&*dir)
            .stdin(Stdio::null())
            .stdout(out)
            .stderr(log);
        Self { child: process::Process::start(&mut command).expect("the program starts"), dir }
    }

    /// The path of a file in its directory.
    pub(super) fn file(&self, name: &str) -> String {
        self.dir.join(name).display().to_string()
    }

    /// Reads a file in its directory. `out` is its standard output, and `log` its standard error.
    pub(super) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.file(name)).unwrap_or_default()
    }

    pub(super) fn signal(&self, name: &str) {
        self.child.signal(name).expect("it is our child");
    }

    /// Whether a child of this generator is running. The command line of such a child names its parent.
    pub(super) fn has_child(&self) -> bool {
        usage::runs_with(&format!("--parent={}", self.child.id())).expect("/proc is mounted")
    }

    /// Waits until standard error contains these words.
    pub(super) fn wait_for(&mut self, words: &str) {
        wait(words, || {
            let has_ended = !self.child.is_running();
            let log = self.read("log");
            assert!(!has_ended || log.contains(words), "it ended: {log}");
            log.contains(words).then_some(())
        });
    }

    /// Waits for the exit code and standard error.
    pub(super) fn end(&mut self) -> (i32, String) {
        let status = self.child.wait_within(PATIENCE).expect("it ends");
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

pub(super) struct Node {
    pub(super) server: Server,
    dir: Folder,
    pub(super) ops: String,
}

/// The path of the server.
pub(super) fn program() -> PathBuf {
    let program =
        std::env::var_os("THRONG_BIN").map_or(Path::new(LOADGEN).with_file_name("throng"), PathBuf::from);
    assert!(program.exists(), "these tests need the server: build it with `cargo test --workspace --no-run`");
    program
}

/// Starts `throng serve` with its files in `dir`, and waits until it is ready.
fn start_server(dir: &Path, listen: &str) -> Server {
    let data = dir.join("data");
    let mut command = serve(Command::new(program()), &data, &[("--listen", listen)]);
    command.args(["--config", "throng.toml", "--loops", "1", "--shards", "4", "--exit-with-parent"]);
    Server::spawn_logged(command.current_dir(dir), &data, dir).expect("the node starts")
}

impl Node {
    /// Starts a node with these settings and waits until it is ready.
    pub(super) fn start(settings: &str) -> Self {
        Self::start_at(settings, &own_address())
    }

    /// Like [`Node::start`], with this client address.
    pub(super) fn start_at(settings: &str, listen: &str) -> Self {
        let dir = Folder::new().expect("a directory");
        dir.write("throng.toml", settings).expect("written");
        let server = start_server(&dir, listen);
        Self { ops: server.ops(), server, dir }
    }

    pub(super) fn target(&self) -> String {
        format!("ws://{}", self.server.websocket())
    }

    /// Kills the node and starts it again with the same address and data.
    pub(super) fn restart(&mut self) {
        let address = self.server.websocket();
        self.server.process.kill();
        // The kernel closes the sockets of an io_uring a moment after its process has ended.
        wait("the port is free", || TcpListener::bind(&address).ok());
        self.server = start_server(&self.dir, &address);
    }

    /// The path of the signing key.
    pub(super) fn key(&self) -> String {
        self.server.keys().join("token.pk8").display().to_string()
    }

    /// Writes a temporary file and returns its path.
    pub(super) fn write(&self, name: &str, text: &str) -> String {
        self.dir.write(name, text).expect("written")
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
        self.server.process.signal("STOP").expect("it is our child");
    }
}

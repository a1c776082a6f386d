//! Starts `throng` processes, waits for them with time limits, and always stops them at the end.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{Read, Seek, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use ring::digest::{SHA256, digest};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;

/// Address with any free port.
pub(crate) const LOOPBACK: &str = "127.0.0.1:0";

/// Binds a listener on a loopback address that no other test or process uses, so that its port stays free after the
/// drop. On
/// 127.0.0.1, another process or an outgoing connection could take the port.
pub(crate) fn own_listener() -> TcpListener {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let [_, a, b, c] = (std::process::id() * 64 + COUNT.fetch_add(1, Ordering::Relaxed)).to_be_bytes();
    TcpListener::bind((Ipv4Addr::new(127, 1 + a % 128, b, c), 0)).expect("a port")
}

/// Returns an address that a node can use now and after a restart.
pub(crate) fn own_address() -> String {
    own_listener().local_addr().expect("bound").to_string()
}

/// Time limit for every wait. Even a loaded machine needs only a fraction of it.
const PATIENCE: Duration = Duration::from_secs(60);

/// Exit code and output of a process.
pub(crate) struct Said {
    pub(crate) code: Option<i32>,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

/// Calls `ask` until it returns a value.
pub(crate) fn wait<T>(what: &str, mut ask: impl FnMut() -> Option<T>) -> T {
    let deadline = Instant::now() + PATIENCE;
    loop {
        if let Some(answer) = ask() {
            return answer;
        }
        assert!(Instant::now() < deadline, "{what}: not within {PATIENCE:?}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// A child process, killed on drop.
pub(crate) struct Owned(pub(crate) Child);

impl Owned {
    fn exit_code(&mut self) -> Option<i32> {
        wait("the process ends", || self.0.try_wait().expect("it is our child")).code()
    }

    /// Sends SIGTERM and returns the exit code.
    pub(crate) fn terminate(mut self) -> Option<i32> {
        self.signal(Signal::TERM);
        self.exit_code()
    }

    fn signal(&self, signal: Signal) {
        kill_process(Pid::from_child(&self.0), signal).expect("it is our child, not yet waited for");
    }
}

impl Drop for Owned {
    fn drop(&mut self) {
        // An error means that the process has already exited.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Runs a command and waits for it to exit.
pub(crate) fn run(command: &mut Command) -> Said {
    run_with(command, Stdio::null())
}

/// Starts a gateway that finds no router, and waits until it has logged these words.
pub(crate) fn waiting_gateway(command: &mut Command, log: &Path, words: &[&str]) -> Owned {
    let output = File::create(log).expect("a log");
    let child = Owned(command.stdin(Stdio::null()).stderr(output).spawn().expect("the program starts"));
    wait("the gateway says why it waits", || {
        let text = fs::read_to_string(log).ok()?;
        words.iter().chain(&["waiting for a router"]).all(|word| text.contains(word)).then_some(())
    });
    child
}

/// Types lines into `throng chat`, which must succeed. Returns what it has printed.
pub(crate) fn chat(command: &mut Command, lines: &str) -> String {
    let mut input = tempfile::tempfile().expect("a temporary file");
    writeln!(input, "{lines}").and_then(|()| input.rewind()).expect("written");
    let said = run_with(command, input.into());
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    said.stdout
}

fn run_with(command: &mut Command, input: Stdio) -> Said {
    let files = [(); 2].map(|()| tempfile::tempfile().expect("a temporary file"));
    let [out, err] = files.each_ref().map(|file| file.try_clone().expect("a second handle"));
    let child = command.stdin(input).stdout(out).stderr(err).spawn().expect("the program starts");
    let code = Owned(child).exit_code();
    let [stdout, stderr] = files.map(|mut file| {
        let mut text = String::new();
        file.rewind().and_then(|()| file.read_to_string(&mut text)).expect("readable");
        text
    });
    Said { code, stdout, stderr }
}

/// Returns a command for `throng` without its environment variables.
pub(crate) fn program() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_throng"));
    for name in ["THRONG_LOG", "THRONG_LOG_FORMAT", "THRONG_TOKEN", "THRONG_OPS_TOKEN"] {
        command.env_remove(name);
    }
    command.env("THRONG_PROBES", "false"); // tests count sessions and log entries
    command
}

/// Runs `throng …` and waits for it to exit.
pub(crate) fn throng(args: &[&str]) -> Said {
    run(program().args(args))
}

/// Returns `throng serve` with any free ports.
pub(crate) fn serve(data: &Path) -> Command {
    let mut command = serve_with(data, &[]);
    command.arg("--exit-with-parent");
    command
}

/// Returns `throng serve` with the given addresses, and any free ports for the others.
pub(crate) fn serve_with(data: &Path, addresses: &[(&str, &str)]) -> Command {
    let mut command = program();
    command.args(["serve", "--loops", "1", "--data-dir"]).arg(data);
    for flag in ["--listen", "--peer-listen", "--ops-listen"] {
        let given = addresses.iter().find(|(name, _)| *name == flag);
        command.args([flag, given.map_or(LOOPBACK, |(_, address)| address)]);
    }
    command
}

/// Returns a client command such as `throng send` from `user` to `with`.
pub(crate) fn command(action: &str, user: &str, with: &str, server: &str, data: &Path) -> Command {
    let mut command = program();
    command.args([action, "--as", user, "--with", with, "--server", server, "--data-dir"]).arg(data);
    command
}

/// Fetches the status of a node.
pub(crate) fn status(ops: &str) -> Option<Value> {
    let said = throng(&["status", "--json", "--ops", ops]);
    // Exit code 3 means that the node is not ready for clients.
    matches!(said.code, Some(0 | 3)).then(|| serde_json::from_str(&said.stdout).expect("JSON"))
}

/// Sends a POST request with additional header lines to an operations port. The caller reads the answer from the
/// stream.
pub(crate) fn post(ops: &str, path: &str, headers: &[&str], body: &str) -> TcpStream {
    let mut stream = TcpStream::connect(ops).expect("it listens");
    let head = format!("POST {path} HTTP/1.1\r\nHost: {ops}\r\nConnection: close");
    let head = [&[&*head], headers].concat().join("\r\n");
    write!(stream, "{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len()).expect("sent");
    stream
}

/// Sends a GET request to an operations port; returns the response with its headers.
pub(crate) fn get(ops: &str, path: &str) -> String {
    let mut stream = TcpStream::connect(ops).expect("it listens");
    write!(stream, "GET {path} HTTP/1.1\r\nHost: {ops}\r\nConnection: close\r\n\r\n").expect("sent");
    let mut text = String::new();
    stream.read_to_string(&mut text).expect("text");
    text
}

/// A running node.
pub(crate) struct Node {
    child: Owned,
    data: PathBuf,
    ready: Value,
}

impl Node {
    /// Starts a node and waits until it is ready.
    pub(crate) fn start(data: &Path, flags: &[&str]) -> Self {
        let scratch = tempfile::tempdir().expect("a directory");
        let mut command = serve(data);
        command.args(flags);
        Self::spawn(command, data, scratch.path())
    }

    /// Starts `throng serve …` with its log and ready file in `scratch` and waits until it is ready.
    pub(crate) fn spawn(mut command: Command, data: &Path, scratch: &Path) -> Self {
        fs::create_dir_all(scratch).expect("a directory");
        let (ready, log) = (scratch.join("ready.json"), scratch.join("log"));
        let _ = fs::remove_file(&ready); // of a node before, if there was one
        command.arg("--ready-file").arg(&ready);
        let output = File::create(&log).expect("a log");
        command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(output);
        let mut child = Owned(command.spawn().expect("the program starts"));
        let text = wait("the node is ready", || {
            let ended = child.0.try_wait().expect("it is our child");
            assert!(ended.is_none(), "it ended: {}", fs::read_to_string(&log).unwrap_or_default());
            fs::read_to_string(&ready).ok()
        });
        let ready = serde_json::from_str(&text).expect("JSON");
        Self { child, data: data.to_owned(), ready }
    }

    /// Returns an address of the node by its name in the ready file.
    pub(crate) fn address(&self, name: &str) -> String {
        self.ready[name].as_str().expect("an address").to_owned()
    }

    pub(crate) fn ops(&self) -> String {
        self.address("ops")
    }

    pub(crate) fn metrics(&self) -> String {
        get(&self.ops(), "/metrics")
    }

    /// Fetches the histograms of the node as an interval log.
    pub(crate) fn latency_log(&self) -> String {
        let response = get(&self.ops(), "/latency.hlog");
        response.split_once("\r\n\r\n").expect("a response").1.to_owned()
    }

    /// Runs `throng …` against the operations port of this node, with the operator token.
    pub(crate) fn operate(&self, args: &[&str]) -> Said {
        run(program().args(args).args(["--ops", &self.ops(), "--data-dir"]).arg(&self.data))
    }

    /// Returns the header line with the operator token.
    pub(crate) fn right(&self) -> String {
        let token = fs::read_to_string(self.data.join("keys/ops.token")).expect("the node created it");
        format!("Authorization: Bearer {}", token.trim())
    }

    /// Returns whether the process has an io_uring instance open.
    pub(crate) fn has_io_uring(&self) -> bool {
        let open = fs::read_dir(format!("/proc/{}/fd", self.pid())).expect("the process runs");
        let targets = open.filter_map(|entry| fs::read_link(entry.ok()?.path()).ok());
        targets.into_iter().any(|target| target == Path::new("anon_inode:[io_uring]"))
    }

    pub(crate) fn pid(&self) -> u32 {
        self.child.0.id()
    }

    pub(crate) fn command(&self, action: &str, user: &str, with: &str) -> Command {
        command(action, user, with, &self.address("websocket"), &self.data)
    }

    pub(crate) fn send(&self, user: &str, with: &str, text: &str) {
        let said = run(self.command("send", user, with).arg(text));
        assert_eq!(said.code, Some(0), "{}", said.stderr);
    }

    pub(crate) fn history(&self, user: &str, with: &str) -> String {
        let said = run(&mut self.command("history", user, with));
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        said.stdout
    }

    /// Kills the process with SIGKILL.
    pub(crate) fn kill(self) {
        drop(self.child);
    }

    /// Stops the process until [`Self::resume`].
    pub(crate) fn pause(&self) {
        self.child.signal(Signal::STOP);
    }

    pub(crate) fn resume(&self) {
        self.child.signal(Signal::CONT);
    }

    /// Sends SIGTERM without waiting for the exit.
    pub(crate) fn ask_to_end(&self) {
        self.child.signal(Signal::TERM);
    }

    /// Sends SIGTERM and returns the exit code.
    pub(crate) fn terminate(self) -> Option<i32> {
        self.child.terminate()
    }
}

/// Prepares a cluster of three nodes with these settings, which share their keys. Returns a function that starts one of
/// them, for the first time or again.
pub(crate) fn cluster_of_three(dir: &Path, settings: &str) -> impl Fn(usize) -> Node + use<> {
    let (dir, file) = (dir.to_owned(), dir.join("throng.toml"));
    fs::write(&file, settings).expect("written");
    let addresses = [(); 3].map(|()| own_address());
    let peers: Vec<_> = addresses.iter().zip(1..).map(|(address, id)| format!("{id}={address}")).collect();
    let peers = peers.join(",");
    move |node| {
        let id = (node + 1).to_string();
        let data = dir.join(format!("node-{id}"));
        let mut command = serve_with(&data, &[("--peer-listen", &addresses[node])]);
        command.args(["--peers", &peers, "--node-id", &id, "--shards", "4"]);
        command.args(["--cluster-id", "00112233445566778899aabbccddeeff", "--exit-with-parent"]);
        command.arg("--config").arg(&file).arg("--keys").arg(dir.join("keys"));
        Node::spawn(command, &data, &dir.join(format!("scratch-{id}")))
    }
}

/// Returns what the nodes of a local cluster have printed.
fn node_logs(data: &Path) -> String {
    let read = |node: u32| fs::read_to_string(data.join(format!("node-{node}.log"))).unwrap_or_default();
    (1..=3).map(|node| format!("\nnode {node}:\n{}", read(node))).collect()
}

/// A running `throng cluster start --nodes 3`.
pub(crate) struct Cluster {
    child: Owned,
    dir: PathBuf,
    nodes: Vec<Value>,
}

impl Cluster {
    /// Starts the cluster and waits until every shard has a leader.
    pub(crate) fn start(dir: &Path, flags: &[&str]) -> Self {
        let cluster = Self::announced(dir, flags);
        let has_data = |node: &usize| cluster.data(*node).exists();
        wait("every shard has a leader", || {
            let leaderless = |node| status(cluster.address(node, "ops"))?["router"]["leaderless"].as_u64();
            (0..3).filter(has_data).all(|node| leaderless(node) == Some(0)).then_some(())
        });
        cluster
    }

    /// Starts the cluster and waits until the command has printed its nodes.
    pub(crate) fn announced(dir: &Path, flags: &[&str]) -> Self {
        let data = dir.join("cluster");
        let mut command = program();
        command
            .args(["cluster", "start", "--nodes", "3", "--port", "0", "--data-dir"])
            .arg(&data)
            .args(flags);
        let log = dir.join("supervisor.log");
        let output = File::create(&log).expect("a log");
        let errors = output.try_clone().expect("a second handle");
        command.stdin(Stdio::null()).stdout(output).stderr(errors);
        let mut child = Owned(command.spawn().expect("the program starts"));
        wait("the cluster serves", || {
            let said = fs::read_to_string(&log).unwrap_or_default();
            let is_running = child.0.try_wait().expect("it is our child").is_none();
            assert!(is_running, "it ended: {said}{}", node_logs(&data));
            said.contains("try: ").then_some(())
        });
        let text = fs::read_to_string(data.join("cluster.json")).expect("laid out");
        let laid_out: Value = serde_json::from_str(&text).expect("JSON");
        let nodes = laid_out["nodes"].as_array().expect("a list").clone();
        Self { child, dir: data, nodes }
    }

    /// Returns the data directory of the cluster.
    pub(crate) fn dir(&self) -> &Path {
        &self.dir
    }

    /// Returns the data directory of a node.
    pub(crate) fn data(&self, node: usize) -> PathBuf {
        self.dir.join(format!("node-{}", node + 1))
    }

    /// Runs `throng …` against a node, with the operator token.
    pub(crate) fn operate(&self, node: usize, args: &[&str]) -> Said {
        let ops = self.address(node, "ops");
        run(program().args(args).args(["--ops", ops, "--data-dir"]).arg(&self.dir))
    }

    /// Fetches the status of a node, if it answers.
    pub(crate) fn status(&self, node: usize) -> Option<Value> {
        status(self.address(node, "ops"))
    }

    /// Fetches the metrics of a node.
    pub(crate) fn metrics(&self, node: usize) -> String {
        get(self.address(node, "ops"), "/metrics")
    }

    pub(crate) fn address(&self, node: usize, name: &str) -> &str {
        self.nodes[node][name].as_str().expect("an address")
    }

    /// Sends a message through a node and retries until it is stored.
    pub(crate) fn send(&self, node: usize, user: &str, with: &str, text: &str) {
        let server = self.address(node, "client");
        wait("the message is stored", || {
            (run(command("send", user, with, server, &self.dir).arg(text)).code == Some(0)).then_some(())
        });
    }

    pub(crate) fn history(&self, node: usize, user: &str, with: &str) -> String {
        let said = run(&mut command("history", user, with, self.address(node, "client"), &self.dir));
        assert_eq!(said.code, Some(0), "{}", said.stderr);
        said.stdout
    }

    /// Kills a node with SIGKILL, by the process id in its status.
    pub(crate) fn kill_node(&self, node: usize) {
        let status = status(self.address(node, "ops")).expect("it answers");
        let pid = status["ready"]["pid"].as_i64().and_then(|pid| Pid::from_raw(pid as i32));
        kill_process(pid.expect("a process id"), Signal::KILL).expect("it lives");
    }

    /// Sends SIGTERM to the supervisor, which stops the nodes, and returns its exit code.
    pub(crate) fn terminate(self) -> Option<i32> {
        self.child.terminate()
    }
}

/// Returns every file below a directory with a hash of its contents.
pub(crate) fn contents(dir: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut found = BTreeMap::new();
    let mut left = vec![dir.to_owned()];
    while let Some(dir) = left.pop() {
        for entry in fs::read_dir(&dir).expect("a directory") {
            let path = entry.expect("an entry").path();
            let mut hash = Vec::new();
            if path.is_dir() {
                left.push(path.clone());
            } else {
                hash = digest(&SHA256, &fs::read(&path).expect("readable")).as_ref().to_vec();
            }
            found.insert(path, hash);
        }
    }
    found
}

/// Flips one bit in a synced commit in the middle of the log. Returns a function that restores it.
pub(crate) fn flip_synced_commit(data: &Path) -> impl FnOnce() {
    let path = data.join("log/0000000001.log");
    let bytes = fs::read(&path).expect("the first segment");
    // Commits start at block boundaries with this magic number (storage/core/src/log/layout.rs).
    let commits: Vec<usize> =
        (0..bytes.len()).step_by(4096).filter(|at| bytes[*at..].starts_with(b"TLCM")).collect();
    assert!(commits.len() > 4, "several commits in one segment");
    let mut damaged = bytes.clone();
    damaged[commits[commits.len() / 2] + 64] ^= 1;
    fs::write(&path, damaged).expect("written");
    move || fs::write(&path, bytes).expect("written back")
}

//! A cluster of `throng serve` processes that a campaign starts, breaks and restarts. It stops when the value is
//! dropped.

pub(crate) mod space;

use std::fs::{self, File};
use std::net::{TcpListener, UdpSocket};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, bail, ensure};
use throng_ops::status::{RouterView, Status};
use throng_rig::file::{self, Folder};
use throng_rig::http;
use throng_rig::process::{self, Process};
use throng_rig::usage::cpu_seconds;
use throng_rig::wait::{unix_ms, wait};

use self::space::Spaces;

pub(super) const NODES: usize = 3;
pub(super) const SHARDS: usize = 64;

/// The number of Raft groups that carry them in a new cluster.
pub(super) const GROUPS: usize = 4;

/// Time limit for a cluster to become healthy.
pub(super) const HEALTHY_MAX: Duration = Duration::from_secs(60);

/// Time limit for a new node to take over shards.
const JOIN_MAX: Duration = Duration::from_secs(30);

/// Time limit for a node to stop after SIGTERM.
const STOP_MAX: Duration = Duration::from_secs(15);

/// A node: its addresses, its data directory and, while it runs, its process.
pub(super) struct Node {
    pub(super) client: String,
    listen: [String; 3],
    peer: String,
    pub(super) ops: String,
    pub(super) data: PathBuf,
    /// Whether it serves QUIC. The development certificate must contain its address.
    pub(super) has_quic: bool,
    /// Set if it joined the running cluster, through these peer addresses.
    joined: Option<String>,
    /// Whether it was removed from the cluster. Its place stays empty, because node numbers are not reused.
    pub(super) is_gone: bool,
    /// A command to start the program with, for instance in another namespace.
    wrap: Vec<String>,
    /// Additional environment variables.
    pub(super) env: Vec<(String, String)>,
    child: Option<Process>,
}

/// The cluster.
pub(super) struct Cluster {
    /// The program with which nodes start from now on.
    pub(super) throng: PathBuf,
    pub(super) folder: PathBuf,
    pub(super) id: String,
    pub(super) nodes: Vec<Node>,
    pub(super) shape: Shape,
    /// The configuration file of all nodes.
    pub(super) config: Option<String>,
}

/// Options of a cluster.
#[derive(Clone, Copy, Debug)]
pub(super) struct Shape {
    pub(super) shards: usize,
    /// Whether the nodes probe each other. Their logs then never stop growing, so replicas cannot be compared.
    pub(super) has_probes: bool,
}

impl Default for Shape {
    fn default() -> Self {
        Self { shards: SHARDS, has_probes: false }
    }
}

impl Cluster {
    /// Starts three nodes on loopback and waits until they are healthy.
    pub(super) fn start(throng: &Path) -> Result<Self> {
        let cluster = Self::start_with(throng, Shape::default())?;
        // Shards can serve before the metadata is founded, and commands for the cluster are refused until then.
        http::settle(cluster.nodes[0].ops.parse()?)?;
        Ok(cluster)
    }

    /// Like [`Cluster::start`], with other options.
    pub(super) fn start_with(throng: &Path, shape: Shape) -> Result<Self> {
        let mut cluster = Self::lay_out(throng, None)?;
        cluster.shape = shape;
        cluster.launch()?;
        Ok(cluster)
    }

    /// Starts three nodes, each in its own network namespace.
    pub(super) fn start_in(throng: &Path, spaces: &Spaces) -> Result<Self> {
        let mut cluster = Self::lay_out(throng, Some(spaces))?;
        cluster.launch()?;
        Ok(cluster)
    }

    /// Prepares directories and addresses without starting anything.
    pub(super) fn lay_out(throng: &Path, spaces: Option<&Spaces>) -> Result<Self> {
        let folder = Folder::new()?.keep();
        let mut held = Vec::new();
        let mut nodes = Vec::new();
        for number in 0..NODES {
            let data = folder.join(format!("node-{}", number + 1));
            nodes.push(match spaces {
                Some(spaces) => spaces.node(number, data),
                None => Node::on_loopback(data, &mut held)?,
            });
        }
        // 32 hexadecimal digits. The directory name is unique to this process.
        let id = format!("{:016x}{:016x}", u64::from(std::process::id()), unix_ms());
        Ok(Self { throng: throng.to_owned(), folder, id, nodes, shape: Shape::default(), config: None })
    }

    /// Starts all nodes. The first one creates the keys that the others use.
    pub(super) fn launch(&mut self) -> Result<()> {
        self.certify()?;
        self.spawn(0)?;
        let keys = self.keys();
        wait("the keys", HEALTHY_MAX, || {
            keys.join("token.pk8").exists() && keys.join("dev-cert.pem").exists()
        })?;
        for node in 1..self.nodes.len() {
            self.spawn(node)?;
        }
        self.wait_healthy().map(drop)
    }

    /// Creates certificates for all places. Running nodes load theirs again.
    fn certify(&self) -> Result<()> {
        let mut certificates = Command::new(&self.throng);
        let nodes = self.nodes.len().to_string();
        certificates.args(["cluster", "certs", "--cluster-id", &self.id, "--nodes", &nodes]);
        process::run(certificates.arg("--data-dir").arg(&self.folder).stdout(Stdio::null()))
    }

    /// Starts another node, which joins through the running ones. Returns its place.
    pub(super) fn join(&mut self) -> Result<usize> {
        let through: Vec<_> = self.running().map(|node| self.nodes[node].peer.clone()).collect();
        let place = self.nodes.len();
        let mut node = Node::on_loopback(self.folder.join(format!("node-{}", place + 1)), &mut Vec::new())?;
        node.joined = Some(through.join(","));
        self.nodes.push(node);
        self.certify()?;
        self.spawn(place)?;
        Ok(place)
    }

    /// Waits until a new node has taken over shards, according to another node.
    pub(super) fn wait_active(&self, asked: usize, node: usize) -> Result<Duration> {
        let number = format!("\n{} ", node + 1);
        wait("the new node takes shards", JOIN_MAX, || {
            let nodes = self.operate(asked, &["nodes"]).unwrap_or_default();
            let line = nodes.split_once(&number).and_then(|(_, rest)| rest.lines().next());
            line.is_some_and(|line| line.contains("active"))
        })
    }

    /// Places of the running nodes.
    pub(super) fn running(&self) -> impl Iterator<Item = usize> {
        (0..self.nodes.len()).filter(|node| self.nodes[*node].child.is_some())
    }

    /// Runs `throng cluster …` against a node and returns its output.
    pub(super) fn operate(&self, node: usize, words: &[&str]) -> Result<String> {
        let mut command = Command::new(&self.throng);
        command
            .arg("cluster")
            .args(words)
            .args(["--ops", &self.nodes[node].ops, "--data-dir"])
            .arg(&self.folder);
        let output = command.output().context("throng cluster")?;
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        ensure!(
            output.status.success(),
            "throng cluster {words:?}: {text}{}",
            String::from_utf8_lossy(&output.stderr)
        );
        Ok(text)
    }

    pub(super) fn keys(&self) -> PathBuf {
        self.folder.join("keys")
    }

    /// The load generator's options for one node as the target, and for the key.
    pub(super) fn target(&self, node: usize) -> [String; 4] {
        let key = self.keys().join("token.pk8").display().to_string();
        ["--target".into(), format!("ws://{}", self.nodes[node].client), "--key".into(), key]
    }

    /// The client address of a node after a move to another IP address. The ports do not change.
    pub(super) fn client_at(&self, node: usize, ip: &str) -> String {
        at(ip, &self.nodes[node].client)
    }

    /// Assigns another IP address to a stopped node, without notifying the others.
    pub(super) fn move_to(&mut self, node: usize, ip: &str) {
        let node = &mut self.nodes[node];
        let addresses = [&mut node.client, &mut node.peer, &mut node.ops].into_iter().chain(&mut node.listen);
        addresses.for_each(|address| *address = at(ip, address));
        node.has_quic = false; // the development certificate names 127.0.0.1
    }

    /// Starts a stopped node without waiting for it.
    pub(super) fn spawn(&mut self, node: usize) -> Result<()> {
        let log = file::at(self.log_path(node), |log| File::options().create(true).append(true).open(log))?;
        self.nodes[node].child = Some(Process::start_logged(self.command(node).stdin(Stdio::null()), log)?);
        Ok(())
    }

    fn command(&self, number: usize) -> Command {
        let node = &self.nodes[number];
        let mut command = match node.wrap.split_first() {
            Some((program, words)) => {
                let mut command = Command::new(program);
                command.args(words).arg(&self.throng);
                command
            }
            None => Command::new(&self.throng),
        };
        let founders = self.nodes.iter().enumerate().filter(|(_, node)| node.joined.is_none());
        let peers: Vec<_> = founders.map(|(n, node)| format!("{}={}", n + 1, node.peer)).collect();
        command.envs(node.env.iter().map(|(name, value)| (name, value)));
        command.args(["serve", "--node-id", &(number + 1).to_string(), "--cluster-id", &self.id]);
        match &node.joined {
            Some(through) => command.args(["--join", through]),
            None => command.args(["--peers", &peers.join(",")]),
        };
        command.args(["--shards", &self.shape.shards.to_string()]);
        command.args(self.config.iter().flat_map(|file| ["--config", file]));
        command.args(["--probes", &self.shape.has_probes.to_string()]);
        let [client, peer, ops] = &node.listen;
        command.args(["--listen", client, "--peer-listen", peer, "--ops-listen", ops]);
        let files = [
            ("--peer-cert", format!("node-{}.pem", number + 1)),
            ("--peer-key", format!("node-{}-key.pem", number + 1)),
            ("--peer-ca", "peer-ca.pem".to_owned()),
        ];
        for (flag, file) in files {
            command.arg(flag).arg(self.keys().join(file));
        }
        command.arg("--data-dir").arg(&node.data).arg("--keys").arg(self.keys()).arg("--exit-with-parent");
        command
    }

    /// Path of a node's log.
    pub(super) fn log_path(&self, node: usize) -> PathBuf {
        self.folder.join(format!("node-{}.log", node + 1))
    }

    /// The last line in a node's log.
    pub(super) fn last_log_line(&self, node: usize) -> String {
        let text = fs::read(self.log_path(node)).unwrap_or_default();
        let text = String::from_utf8_lossy(&text[text.len().saturating_sub(600)..]).into_owned();
        text.lines().last().unwrap_or_default().to_owned()
    }

    /// The process id of a running node.
    pub(super) fn pid(&self, node: usize) -> Result<u32> {
        self.nodes[node]
            .child
            .as_deref()
            .map(Child::id)
            .with_context(|| format!("node {} does not run", node + 1))
    }

    /// The CPU time that each running node has used so far.
    pub(super) fn cpu_seconds(&self) -> impl Iterator<Item = Result<f64>> {
        self.running().map(|node| cpu_seconds(self.pid(node)?))
    }

    /// The exit status of a node, or `None` if it is running or was not started.
    pub(super) fn ended(&mut self, node: usize) -> Option<ExitStatus> {
        let status = self.nodes[node].child.as_mut()?.try_wait().ok().flatten()?;
        self.nodes[node].child = None;
        Some(status)
    }

    /// Sends SIGKILL to these nodes and waits until they have exited.
    pub(super) fn kill(&mut self, nodes: &[usize]) -> Result<()> {
        let mut children: Vec<Process> =
            nodes.iter().filter_map(|node| self.nodes[*node].child.take()).collect();
        // All get the signal before any is waited for.
        children.iter_mut().try_for_each(|child| Child::kill(child)).context("cannot kill a node")
    }

    /// Sends a signal by name.
    pub(super) fn signal(&self, node: usize, name: &str) -> Result<()> {
        process::signal(self.pid(node)?.into(), name)
    }

    /// Sends SIGTERM and waits for the end.
    pub(super) fn stop(&mut self, node: usize) -> Result<ExitStatus> {
        let mut child =
            self.nodes[node].child.take().with_context(|| format!("node {} does not run", node + 1))?;
        child.terminate(STOP_MAX).with_context(|| format!("node {}", node + 1))
    }

    /// The status that a node reports, or `None` if it does not respond within two seconds.
    pub(super) fn status(&self, node: usize) -> Option<Status> {
        self.nodes[node].child.as_ref()?;
        http::status(&self.nodes[node].ops)
    }

    /// The status of a node's router.
    pub(super) fn router(&self, node: usize) -> Option<RouterView> {
        self.status(node)?.router
    }

    /// Sends a command to a node's operations port.
    pub(super) fn post(&self, node: usize, path: &str, body: &str) -> Result<String> {
        let token = file::read(self.keys().join("ops.token"))?;
        let answer = http::Client::new(&self.nodes[node].ops).send("POST", path, token.trim(), &[], body)?;
        ensure!(answer.status == 200, "{path}: status {}, {}", answer.status, answer.body);
        Ok(answer.body)
    }

    /// Number of shards that each node leads and serves.
    pub(super) fn serving(&self) -> Vec<usize> {
        (0..self.nodes.len()).map(|node| self.router(node).map_or(0, |router| router.serving)).collect()
    }

    /// Waits until every node leads about a third of the Raft groups.
    pub(super) fn wait_balanced(&self) -> Result<()> {
        let leads_part =
            |view: RouterView| view.serving * view.raft_groups >= view.raft_groups / NODES * view.shards;
        let is_balanced = || (0..NODES).all(|node| self.router(node).is_some_and(leads_part));
        wait("every node leads its part of the shards", HEALTHY_MAX, is_balanced).map(drop)
    }

    /// Whether a node answers writes with BUSY, or does not respond at all. Clients notice both.
    pub(super) fn refuses(&self, node: usize) -> bool {
        self.status(node).is_none_or(|status| status.router.is_some_and(|router| !router.busy.is_empty()))
    }

    /// The node that leads the most shards.
    pub(super) fn first_leader(&self) -> usize {
        let serving = self.serving();
        (0..serving.len()).max_by_key(|node| serving[*node]).unwrap_or(0)
    }

    /// Leader and term of each shard, from the node that knows the highest term.
    pub(super) fn leaders(&self) -> Vec<(u64, u64)> {
        let mut leaders = vec![(0, 0); self.shape.shards];
        for router in (0..self.nodes.len()).filter_map(|node| self.router(node)) {
            for (known, (leader, term, _)) in leaders.iter_mut().zip(router.shard_leader_term_applied) {
                if leader != 0 && term >= known.1 {
                    *known = (leader, term);
                }
            }
        }
        leaders
    }

    /// Whether all nodes respond, every shard has a leader, and the leaders serve clients.
    pub(super) fn is_healthy(&self) -> bool {
        let members = self.nodes.iter().filter(|node| !node.is_gone).count();
        let views: Vec<_> = (0..self.nodes.len()).filter_map(|node| self.status(node)).collect();
        let serving: usize = views.iter().flat_map(|view| &view.router).map(|router| router.serving).sum();
        views.len() == members && serving == self.shape.shards
    }

    /// Waits until the cluster is healthy and returns how long that took. Returns an error if a node exits in the
    /// meantime.
    pub(super) fn wait_healthy(&mut self) -> Result<Duration> {
        let begin = Instant::now();
        while !self.is_healthy() {
            for node in 0..self.nodes.len() {
                if let Some(status) = self.ended(node) {
                    bail!("node {} ended ({status}): {}", node + 1, self.last_log_line(node));
                }
            }
            ensure!(
                begin.elapsed() <= HEALTHY_MAX,
                "not healthy within {HEALTHY_MAX:?}; serving {:?}",
                self.serving()
            );
            thread::sleep(Duration::from_millis(50));
        }
        Ok(begin.elapsed())
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.nodes.clear(); // kills them before their files are removed
        if std::env::var_os("THRONG_KEEP").is_some() {
            println!("chaos: kept {}", self.folder.display());
            return;
        }
        let _ = fs::remove_dir_all(&self.folder);
    }
}

impl Node {
    fn on_loopback(data: PathBuf, held: &mut Vec<(TcpListener, UdpSocket)>) -> Result<Self> {
        let mut take = || -> Result<String> { Ok(format!("127.0.0.1:{}", free_port(held)?)) };
        let listen = [take()?, take()?, take()?];
        let [client, peer, ops] = listen.clone();
        let wrap = Vec::new();
        let env = Vec::new();
        let joined = None;
        let is_gone = false;
        Ok(Self { client, listen, peer, ops, data, has_quic: true, joined, is_gone, wrap, env, child: None })
    }

    /// Creates a node that others reach at `host`, although it listens on its own loopback. It is started through
    /// `wrap`.
    pub(super) fn at(host: &str, data: PathBuf, wrap: Vec<String>) -> Self {
        let at = |host: &str, port: u16| format!("{host}:{port}");
        let [client, peer, ops] = [at(host, 4400), at(host, 4401), at(host, 4402)];
        let listen = [4400, 4401, 4402].map(|port| at("127.0.0.1", port));
        let joined = None;
        let is_gone = false;
        let env = Vec::new();
        Self { client, listen, peer, ops, data, has_quic: false, joined, is_gone, wrap, env, child: None }
    }
}

/// Replaces the IP address in an address.
fn at(ip: &str, address: &str) -> String {
    let port = address.rsplit_once(':').map_or(address, |(_, port)| port);
    format!("{ip}:{port}")
}

/// Finds a port that is free for TCP and UDP. All ports are held until the end, so that none is returned twice.
fn free_port(held: &mut Vec<(TcpListener, UdpSocket)>) -> Result<u16> {
    for _ in 0..64 {
        let tcp = TcpListener::bind("127.0.0.1:0").context("no free port")?;
        let port = tcp.local_addr()?.port();
        if let Ok(udp) = UdpSocket::bind(("127.0.0.1", port)) {
            held.push((tcp, udp));
            return Ok(port);
        }
    }
    Err(anyhow!("no port is free for both TCP and UDP"))
}

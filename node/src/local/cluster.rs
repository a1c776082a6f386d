//! `throng cluster start|join|certs`: a local cluster of real processes, and the certificates for its links.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::fs::{self, File};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, UdpSocket};
use std::ops::Range;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::net as unix;
use std::path::{Path, PathBuf};
use std::time::Duration;

use throng_ops::members::UNAVAILABLE_MAX;
use throng_ops::ready::Ready;
use throng_runtime::tls::PeerKind;
use throng_runtime::{errln, noteln, outln, unix_millis};
use throng_wire::NodeId;
use tokio::process::{Child, Command};
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::watch;

use crate::cli::{ClusterCertsArgs, ClusterJoinArgs, ClusterStartArgs};
use crate::error::Failure;
use crate::keys::peer_certificates;
use crate::operate::local_cluster::{CLUSTER_FILE, LocalCluster, LocalNode, gone, load};
use crate::operate::settle::{Unsettled, await_settled};
use crate::settings::accounts::DATABASE_FILE;

/// Time limit for a node to become ready.
const READY_TIMEOUT: Duration = Duration::from_secs(60);

/// Time limit for the cluster to settle. It never does if too few nodes still have their data.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(60);

/// Pause before a node that exited is restarted.
const RESTART_PAUSE: Duration = Duration::from_millis(500);

/// How often certificates are checked. They are renewed in the last third of their lifetime.
const RENEWAL_EVERY: Duration = Duration::from_secs(3600);

/// How often the supervisor checks which nodes have left the cluster.
const MEMBERSHIP_EVERY: Duration = Duration::from_secs(2);

/// Time limit for the nodes to stop before they are killed.
const STOP_TIMEOUT: Duration = Duration::from_secs(10);

/// Issues new certificates for the peer links of a local cluster, or of the nodes given by the arguments.
///
/// # Errors
/// [`Failure`] if the list of nodes is unknown or a file cannot be written.
pub(crate) fn certs(args: &ClusterCertsArgs) -> Result<(), Failure> {
    let path = args.data_dir.join(CLUSTER_FILE);
    let (id, nodes) = match (&args.cluster_id, args.nodes) {
        (Some(id), Some(count)) => {
            (crate::settings::config::cluster_id(id)?, (1..=count).map(NodeId).collect())
        }
        _ => {
            let cluster = load(&path)?.ok_or_else(|| {
                Failure::Config(format!(
                    "{} does not exist; set --data-dir to the directory of the cluster, or use --cluster-id and --nodes",
                    path.display()
                ))
            })?;
            (cluster.id()?, cluster.node_ids())
        }
    };
    let keys = args.data_dir.join("keys");
    let is_new = !keys.join(throng_ops::tls::CA_FILE).exists();
    peer_certificates::issue(&keys, id, &nodes, args.days)?;
    if is_new {
        outln!("created a new authority; nodes that run already do not trust it");
    }
    outln!("{} certificates valid for {} days in {}", nodes.len() + 1, args.days, keys.display());
    args.export.as_ref().map_or(Ok(()), |to| crate::keys::shared_keys::export(&keys, to))
}

struct Running {
    node: LocalNode,
    child: Child,
}

/// Starts the cluster and supervises it until interrupted.
///
/// # Errors
/// [`Failure`] if a node cannot be started or exits before it is ready.
pub(crate) fn start(args: &ClusterStartArgs) -> Result<(), Failure> {
    if !matches!(args.nodes, 1 | 3 | 5) {
        return Err(Failure::Config(format!(
            "--nodes {} is not 1, 3 or 5: a majority needs an odd number",
            args.nodes
        )));
    }
    let config = args.config.as_deref().map(std::path::absolute).transpose();
    let config = config.map_err(|e| Failure::runtime("cannot find the file of --config", e))?;
    let mut cluster = load_or_lay_out(args)?;
    if cluster.config != config {
        cluster.config = config;
        save(&args.data_dir.join(CLUSTER_FILE), &cluster)?;
    }
    if cluster.is_founded {
        crate::keys::token_key::require_for_data(&args.data_dir.join("keys"))?;
    }
    throng_tokens::load_or_make_key(&args.data_dir.join("keys"))?;
    crate::keys::certificate::paths(None, &args.data_dir.join("keys"))?;
    cluster.refresh_certificates(&args.data_dir)?;
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(|e| Failure::runtime("cannot start the async runtime", e))?;
    let result = runtime.block_on(supervise(args, &cluster));
    runtime.shutdown_background(); // a thread may still wait for the cluster to settle
    result
}

fn load_or_lay_out(args: &ClusterStartArgs) -> Result<LocalCluster, Failure> {
    let dir = &args.data_dir;
    let path = dir.join(CLUSTER_FILE);
    if let Some(cluster) = load(&path)? {
        let founders = cluster.founders().count();
        if founders as u64 != args.nodes {
            return Err(Failure::Config(format!(
                "{} contains a cluster of {founders} nodes; start it with --nodes {founders} or choose another \
                 --data-dir",
                dir.display(),
            )));
        }
        return Ok(cluster);
    }
    throng_runtime::create_private_dir(dir)
        .map_err(|e| Failure::runtime(format!("cannot create {}", dir.display()), e))?;
    let unreadable = |e| Failure::runtime(format!("cannot list {}", dir.display()), e);
    let half_written = path.with_extension("tmp");
    let mut entries = fs::read_dir(dir).map_err(unreadable)?;
    if entries.any(|entry| entry.is_ok_and(|entry| entry.path() != half_written)) {
        return Err(Failure::Runtime(format!(
            "{} is not empty and contains no Throng cluster; choose another --data-dir",
            dir.display()
        )));
    }
    let cluster = lay_out(args)?;
    save(&path, &cluster)?;
    Ok(cluster)
}

fn save(path: &Path, cluster: &LocalCluster) -> Result<(), Failure> {
    let text = serde_json::to_string_pretty(cluster).expect("plain fields always serialize");
    // Written under another name and renamed, so that no reader sees half a file.
    let temporary = path.with_extension("tmp");
    fs::write(&temporary, text + "\n")
        .and_then(|()| fs::rename(&temporary, path))
        .map_err(|e| Failure::runtime(format!("cannot write {}", path.display()), e))
}

/// Adds a node to a local cluster and replaces this process with it.
///
/// # Errors
/// [`Failure`] if the cluster does not exist or the node cannot be started. Otherwise this function does not return.
pub(crate) fn join(args: &ClusterJoinArgs) -> Result<(), Failure> {
    let path = args.data_dir.join(CLUSTER_FILE);
    let mut cluster = load(&path)?.ok_or_else(|| {
        Failure::Config(format!(
            "{} does not exist; set --data-dir to the directory of the cluster",
            path.display()
        ))
    })?;
    let node = match args.node {
        Some(id) => {
            let known = cluster.nodes.iter().find(|node| node.id == id).cloned();
            known.ok_or_else(|| Failure::Config(format!("{} has no node {id}", path.display())))?
        }
        None => {
            let id = cluster.nodes.iter().map(|node| node.id).max().unwrap_or(0) + 1;
            let zone = args.zone.clone().unwrap_or_default();
            let [client, peer, ops] = ports(args.port)?;
            let node = LocalNode { id, client, peer, ops, joined: true, zone };
            cluster.nodes.push(node.clone());
            save(&path, &cluster)?;
            node
        }
    };
    cluster.refresh_certificates(&args.data_dir)?;
    let failed = |e| Failure::runtime(format!("node {}: cannot start", node.id), e);
    let program = std::env::current_exe().map_err(failed)?;
    let mut command = std::process::Command::new(program);
    command.args(serve_args(&args.data_dir, &cluster, &node));
    Err(failed(std::os::unix::process::CommandExt::exec(&mut command)))
}

/// Returns the addresses for clients, for other nodes and for operations.
fn ports(first: u16) -> Result<[SocketAddr; 3], Failure> {
    let loopback = |port: u16| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    if first == 0 {
        return Ok([loopback(free_port()?), loopback(free_port()?), loopback(free_port()?)]);
    }
    match first.checked_add(2) {
        Some(_) => Ok([first, first + 1, first + 2].map(loopback)),
        None => Err(Failure::Config(format!("--port {first} leaves no room for three ports"))),
    }
}

fn lay_out(args: &ClusterStartArgs) -> Result<LocalCluster, Failure> {
    let mut nodes = Vec::new();
    for id in 1..=args.nodes {
        let base = if args.port == 0 { 0 } else { u64::from(args.port) + 10 * (id - 1) };
        let base = u16::try_from(base)
            .map_err(|_| Failure::Config(format!("--port {} leaves no room for the nodes", args.port)))?;
        let [client, peer, ops] = ports(base)?;
        nodes.push(LocalNode { id, client, peer, ops, joined: false, zone: String::new() });
    }
    let id = crate::random::random_id()?;
    let cluster_id = throng_wire::ClusterId(id).to_string();
    Ok(LocalCluster { cluster_id, shards: args.shards, is_founded: false, config: None, nodes })
}

/// Ports for `--port 0`. Linux assigns the ports above these to outgoing connections and to listeners on port 0. One of
/// those could be taken before its node starts, or while the node is stopped.
const FREE_PORTS: Range<u16> = 15_000..32_768;

/// The search for a port begins one further after this time. So the ports of a cluster that has stopped are offered to
/// others only minutes later.
const PORT_STEP_MS: u64 = 20;

/// Finds a port that is free for both TCP and UDP, and claims it until this process ends. The claim is an abstract Unix
/// socket. It keeps other local clusters from choosing the port while its node has not bound it.
fn free_port() -> Result<u16, Failure> {
    let skipped = (unix_millis() / PORT_STEP_MS) as usize % FREE_PORTS.len();
    let claim = |port: &u16| -> std::io::Result<()> {
        let name = unix::SocketAddr::from_abstract_name(format!("throng port {port}"))?;
        let claim = unix::UnixDatagram::bind_addr(&name)?;
        TcpListener::bind((Ipv4Addr::LOCALHOST, *port))?;
        UdpSocket::bind((Ipv4Addr::LOCALHOST, *port))?;
        std::mem::forget(claim);
        Ok(())
    };
    let port = FREE_PORTS.cycle().skip(skipped).take(FREE_PORTS.len()).find(|port| claim(port).is_ok());
    port.ok_or_else(|| Failure::Runtime("no port is free for both TCP and UDP".into()))
}

fn ready_file(dir: &Path, id: u64) -> PathBuf {
    dir.join(format!("node-{id}.ready.json"))
}

/// Returns the arguments of `throng serve` for a node of a local cluster.
fn serve_args(dir: &Path, cluster: &LocalCluster, node: &LocalNode) -> Vec<OsString> {
    let tls = peer_certificates::files(&dir.join("keys"), PeerKind::Node(NodeId(node.id)));
    let addresses =
        |with: fn(&LocalNode) -> String| cluster.founders().map(with).collect::<Vec<_>>().join(",");
    let mut args: Vec<OsString> = vec!["serve".into()];
    let mut flag = |name: &str, value: OsString| args.extend([name.into(), value]);
    flag("--node-id", node.id.to_string().into());
    flag("--cluster-id", cluster.cluster_id.clone().into());
    if node.joined {
        flag("--join", addresses(|node| node.peer.to_string()).into());
    } else {
        flag("--peers", addresses(|node| format!("{}={}", node.id, node.peer)).into());
    }
    if !node.zone.is_empty() {
        flag("--zone", node.zone.clone().into());
    }
    flag("--listen", node.client.to_string().into());
    flag("--peer-listen", node.peer.to_string().into());
    flag("--ops-listen", node.ops.to_string().into());
    flag("--data-dir", dir.join(format!("node-{}", node.id)).into());
    flag("--keys", dir.join("keys").into());
    flag("--accounts-file", dir.join(DATABASE_FILE).into());
    if let Some(config) = &cluster.config {
        flag("--config", config.into());
    }
    flag("--peer-cert", tls.certificate.into());
    flag("--peer-key", tls.key.into());
    flag("--peer-ca", tls.authorities.into());
    flag("--local-nodes", cluster.nodes.len().to_string().into());
    if let Some(shards) = cluster.shards {
        flag("--shards", shards.to_string().into());
    }
    args
}

fn spawn(args: &ClusterStartArgs, cluster: &LocalCluster, node: &LocalNode) -> Result<Running, Failure> {
    let dir = &args.data_dir;
    let failed = |what: &str, e: std::io::Error| Failure::runtime(format!("node {}: {what}", node.id), e);
    let program = std::env::current_exe().map_err(|e| failed("cannot find this program", e))?;
    let log_path = dir.join(format!("node-{}.log", node.id));
    let log = File::options()
        .create(true)
        .append(true)
        .open(&log_path)
        .map_err(|e| failed("cannot open its log", e))?;
    let errors = log.try_clone().map_err(|e| failed("cannot open its log", e))?;
    let ready = ready_file(dir, node.id);
    if ready.exists() {
        fs::remove_file(&ready).map_err(|e| failed("cannot remove its old ready file", e))?;
    }
    let mut command = Command::new(program);
    command
        .args(serve_args(dir, cluster, node))
        .arg("--ready-file")
        .arg(&ready)
        .arg("--exit-with-parent")
        .stdin(std::process::Stdio::null())
        .stdout(log)
        .stderr(errors);
    let child = command.spawn().map_err(|e| failed("cannot start", e))?;
    Ok(Running { node: node.clone(), child })
}

async fn supervise(args: &ClusterStartArgs, cluster: &LocalCluster) -> Result<(), Failure> {
    let no_signals = |e| Failure::runtime("cannot watch for signals", e);
    let mut interrupt = signal(SignalKind::interrupt()).map_err(no_signals)?;
    let mut terminate = signal(SignalKind::terminate()).map_err(no_signals)?;
    let mut running = Vec::new();
    for node in to_start(&args.data_dir, cluster) {
        running.push(spawn(args, cluster, node)?);
    }
    wait_ready(args, &mut running).await?;
    if !cluster.is_founded {
        note_founded(&args.data_dir.join(CLUSTER_FILE))?;
    }
    let settled = tokio::select! {
        settled = wait_settled(&running) => Some(settled?),
        _ = interrupt.recv() => None,
        _ = terminate.recv() => None,
    };
    let state = match settled {
        Some(Ok(())) => "is ready".to_owned(),
        Some(Err(Unsettled(reason))) => format!("is running, but has not settled: {reason}"),
        None => {
            stop(&mut running).await;
            return Ok(());
        }
    };
    noteln!("throng cluster of {} nodes {state}; data in {}", running.len(), args.data_dir.display());
    for Running { node, child } in &running {
        let pid = child.id().unwrap_or_default();
        noteln!("  node {} (pid {pid}): clients {}, operations {}", node.id, node.client, node.ops);
    }
    noteln!("  chat app: http://{}/", running[0].node.client);
    noteln!("  operations page: http://{}/", running[0].node.ops);
    noteln!("try: throng status --ops {}", running[0].node.ops);
    let mut renewal = tokio::time::interval(RENEWAL_EVERY);
    let mut leavers = watch_leavers(cluster)?;
    loop {
        tokio::select! {
            _ = interrupt.recv() => break,
            _ = terminate.recv() => break,
            () = tokio::time::sleep(Duration::from_millis(100)) => reap(args, cluster, &mut running).await?,
            Ok(()) = leavers.changed() => {
                let gone = leavers.borrow_and_update().clone();
                let_leavers_go(&args.data_dir, &gone, &mut running).await;
            }
            _ = renewal.tick() => {
                if let Err(failure) = cluster.refresh_certificates(&args.data_dir) {
                    errln!("throng: cannot renew certificates: {failure}");
                }
            }
        }
    }
    stop(&mut running).await;
    Ok(())
}

/// Returns the nodes to start: all of them in a new cluster, and later only those that still have their data.
fn to_start<'a>(dir: &Path, cluster: &'a LocalCluster) -> Vec<&'a LocalNode> {
    let has_data = |node: &&LocalNode| dir.join(format!("node-{}", node.id)).join("FORMAT").exists();
    let (with_data, without): (Vec<_>, Vec<_>) = cluster.nodes.iter().partition(has_data);
    if !cluster.is_founded || with_data.is_empty() {
        return cluster.nodes.iter().collect();
    }
    for node in without {
        noteln!("node {} has no data and was not started; `throng cluster join` adds a new node", node.id);
    }
    with_data
}

/// Records that all founding nodes have been ready. Reads the file again first, because nodes may have joined since.
fn note_founded(path: &Path) -> Result<(), Failure> {
    match load(path)? {
        Some(cluster) => save(path, &LocalCluster { is_founded: true, ..cluster }),
        None => Err(Failure::Runtime(format!("{} no longer exists", path.display()))),
    }
}

/// Polls the nodes for those that have left the cluster, on a separate thread, since a node that hangs blocks the
/// request.
fn watch_leavers(cluster: &LocalCluster) -> Result<watch::Receiver<BTreeSet<u64>>, Failure> {
    let nodes = cluster.nodes.clone();
    let (known, seen) = watch::channel(BTreeSet::new());
    let ask = move || {
        while !known.is_closed() {
            let gone = gone(&nodes).unwrap_or_default();
            known.send_if_modified(|known| {
                let before = known.len();
                known.extend(gone);
                known.len() > before
            });
            std::thread::sleep(MEMBERSHIP_EVERY);
        }
    };
    let thread = std::thread::Builder::new().name("membership".into()).spawn(ask);
    thread.map(|_| seen).map_err(|e| Failure::runtime("cannot start a thread", e))
}

/// Stops the processes of nodes that have left the cluster.
async fn let_leavers_go(dir: &Path, gone: &BTreeSet<u64>, running: &mut Vec<Running>) {
    let (mut leavers, rest): (Vec<_>, Vec<_>) =
        running.drain(..).partition(|running| gone.contains(&running.node.id));
    *running = rest;
    stop(&mut leavers).await;
    for Running { node, .. } in leavers {
        let data = dir.join(format!("node-{}", node.id));
        noteln!("node {} has left the cluster and was stopped; {} can be removed", node.id, data.display());
    }
}

async fn wait_ready(args: &ClusterStartArgs, running: &mut [Running]) -> Result<(), Failure> {
    let deadline = tokio::time::Instant::now() + READY_TIMEOUT;
    for Running { node, child } in running {
        let ready = ready_file(&args.data_dir, node.id);
        while !ready.exists() {
            let ended = child.try_wait().ok().flatten();
            if ended.is_some() || tokio::time::Instant::now() >= deadline {
                let log = args.data_dir.join(format!("node-{}.log", node.id));
                return Err(Failure::Runtime(format!(
                    "node {} {}; see {}",
                    node.id,
                    if ended.is_some() { "exited" } else { "is not ready yet" },
                    log.display()
                )));
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        Ready::wait(&ready, Duration::from_secs(1), || true)?;
    }
    Ok(())
}

/// Waits until the cluster has settled, according to its first node that has not left.
async fn wait_settled(running: &[Running]) -> Result<Result<(), Unsettled>, Failure> {
    let nodes: Vec<_> = running.iter().map(|running| running.node.clone()).collect();
    let member = move || {
        let gone = gone(&nodes).unwrap_or_default();
        nodes.iter().find(|node| !gone.contains(&node.id)).unwrap_or(&nodes[0]).ops
    };
    let waiting = tokio::task::spawn_blocking(|| await_settled(member, SETTLE_TIMEOUT, UNAVAILABLE_MAX));
    waiting.await.map_err(|e| Failure::runtime("cannot wait for the cluster", e))
}

/// Reports nodes that exited and, with `--restart`, restarts them.
async fn reap(
    args: &ClusterStartArgs,
    cluster: &LocalCluster,
    running: &mut Vec<Running>,
) -> Result<(), Failure> {
    let mut index = 0;
    while index < running.len() {
        let Ok(Some(status)) = running[index].child.try_wait() else {
            index += 1;
            continue;
        };
        let Running { node, .. } = running.remove(index);
        noteln!("node {} exited ({status})", node.id);
        if args.restart {
            tokio::time::sleep(RESTART_PAUSE).await;
            let again = spawn(args, cluster, &node)?;
            noteln!("node {} restarted (pid {})", node.id, again.child.id().unwrap_or_default());
            running.insert(index, again);
            index += 1;
        } else if running.is_empty() {
            return Err(Failure::Runtime("all nodes have exited".into()));
        }
    }
    Ok(())
}

fn terminate(running: &[Running]) {
    for Running { child, .. } in running {
        if let Some(pid) = child.id().and_then(|pid| rustix::process::Pid::from_raw(pid as i32)) {
            // The error is harmless: the child has already exited.
            let _ = rustix::process::kill_process(pid, rustix::process::Signal::TERM);
        }
    }
}

/// Stops all nodes. The first signal gives clients time to disconnect, the second closes the remaining sessions.
async fn stop(running: &mut [Running]) {
    terminate(running);
    let all = async {
        for Running { child, .. } in running.iter_mut() {
            let _ = child.wait().await;
        }
    };
    if tokio::time::timeout(STOP_TIMEOUT / 2, all).await.is_err() {
        terminate(running);
    }
    for Running { node, child } in running.iter_mut() {
        if tokio::time::timeout(STOP_TIMEOUT, child.wait()).await.is_err() {
            errln!("node {} did not stop within {STOP_TIMEOUT:?}, killing it", node.id);
            let _ = child.kill().await;
        }
    }
}

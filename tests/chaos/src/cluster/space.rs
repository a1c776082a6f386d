//! Runs nodes in separate network namespaces, with directed cuts between them. Everything is in namespaces that
//! belong to this run (network, mounts, processes). When its first process exits for any reason, the kernel removes
//! all links, mounts and processes, and the machine's own network is never affected.
//!
//! ```text
//!   unshare ─┬─ campaign, load generator     10.77.0.254 on a bridge
//!            ├─ n1: node 1                   10.77.0.1 ─┐
//!            ├─ n2: node 2                   10.77.0.2 ─┼─ the bridge
//!            └─ n3: node 3                   10.77.0.3 ─┘
//! ```
//!
//! A cut from i to j drops packets with i's address when they enter j. Clients are never cut off.

use std::env;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use throng_rig::file::Folder;
use throng_rig::process::{Process, counted, read_plain_line, run, succeeds};
use throng_rig::tally::Tally;

use super::{NODES, Node};
use crate::Extent;

/// Environment variable that is set for the process inside the namespaces.
const INSIDE: &str = "THRONG_CHAOS_INSIDE";

/// The six directed links. Bit n of a pattern cuts link n.
pub(crate) const LINKS: [(usize, usize); 6] = [(0, 1), (0, 2), (1, 0), (1, 2), (2, 0), (2, 1)];

/// Runs the same campaign again in separate namespaces. Returns `None` if this process is already inside them.
pub(crate) fn enter(name: &str, options: &Extent) -> Option<Result<Tally>> {
    let count = options.count.to_string();
    let seed = options.seed.to_string();
    let args = [if options.keeps { "night" } else { "chaos" }, name, "--count", &count, "--seed", &seed];
    (!is_inside()).then(|| run_inside(&args))
}

/// Whether this process was started by [`run_inside`].
pub(crate) fn is_inside() -> bool {
    env::var_os(INSIDE).is_some()
}

/// Runs a command of `./x` as root in separate namespaces.
pub(crate) fn run_inside(args: &[&str]) -> Result<Tally> {
    let program = env::current_exe().context("cannot find this program")?;
    let words = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"];
    let is_root = succeeds(Command::new("sh").args(["-c", "test \"$(id -u)\" = 0"]))?;
    let mut command = Command::new(if is_root { "env" } else { "sudo" });
    if !is_root {
        command.args(["-n", "-E", "env"]);
    }
    command.args(["-u", "THRONG_TALLY_FILE"]).arg(format!("{INSIDE}=1")).args(words).arg(program);
    command.args(args);
    // Directories are named after process ids, and inside the namespaces every run is process 1. This one is always
    // removed.
    let folder = Folder::new()?;
    counted(command.env("TMPDIR", &*folder), read_plain_line)
}

/// The namespaces of the nodes.
pub(crate) struct Spaces;

impl Spaces {
    /// Creates the namespaces. Only use this inside [`enter`].
    pub(crate) fn make() -> Result<Self> {
        // Names of network namespaces are mounts. On a separate file system, they disappear with this run.
        sh("mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns")?;
        sh("ip link set lo up && ip link add br0 type bridge && ip addr add 10.77.0.254/24 dev br0")?;
        sh("ip link set br0 up")?;
        for n in 1..=NODES {
            sh(&format!("ip netns add n{n} && ip link add v{n} type veth peer name eth0 netns n{n}"))?;
            sh(&format!("ip link set v{n} master br0 && ip link set v{n} up"))?;
            sh(&format!("ip -n n{n} link set lo up && ip -n n{n} addr add {}/24 dev eth0", host(n - 1)))?;
            sh(&format!("ip -n n{n} link set eth0 up"))?;
            nft(
                n - 1,
                "add table ip cut\nadd chain ip cut in { type filter hook prerouting priority -300 ; }\n",
            )?;
            // Plain WebSocket and the peer port only listen on loopback, so redirect packets from outside to them.
            sh(&format!("ip netns exec n{n} sh -c 'echo 1 > /proc/sys/net/ipv4/conf/eth0/route_localnet'"))?;
            nft(
                n - 1,
                "add table ip peer\nadd chain ip peer in { type nat hook prerouting priority -100 ; }\n\
                 add rule ip peer in tcp dport 4400-4402 dnat to 127.0.0.1\n",
            )?;
        }
        Ok(Self)
    }

    /// Creates a node that runs in a namespace.
    pub(crate) fn node(&self, number: usize, data: PathBuf) -> Node {
        let wrap = ["ip", "netns", "exec"].map(str::to_owned).into_iter().chain([format!("n{}", number + 1)]);
        Node::at(&host(number), data, wrap.collect())
    }

    /// Cuts the links whose bits are set and restores all others, in all namespaces at about the same time.
    pub(crate) fn cut(&self, pattern: u8) -> Result<()> {
        let script = |to: usize| {
            let mut script = "flush chain ip cut in\n".to_owned();
            for (bit, (from, _)) in LINKS.iter().enumerate().filter(|(_, link)| link.1 == to) {
                if pattern & (1 << bit) != 0 {
                    script += &format!("add rule ip cut in ip saddr {} drop\n", host(*from));
                }
            }
            script
        };
        let begun: Vec<_> = (0..NODES).map(|to| begin_nft(to, &script(to))).collect::<Result<_>>()?;
        begun.into_iter().enumerate().try_for_each(|(to, child)| end_nft(child, &script(to)))
    }
}

fn host(number: usize) -> String {
    format!("10.77.0.{}", number + 1)
}

pub(crate) fn sh(script: &str) -> Result<()> {
    run(Command::new("sh").args(["-ec", script]))
}

/// Applies a set of rules in a node's namespace as one transaction.
fn nft(node: usize, script: &str) -> Result<()> {
    end_nft(begin_nft(node, script)?, script)
}

fn begin_nft(node: usize, script: &str) -> Result<Process> {
    let mut command = Command::new("ip");
    command.args(["netns", "exec", &format!("n{}", node + 1), "nft", "-f", "-"]);
    let mut child = Process::start(command.stdin(Stdio::piped()))?;
    let mut stdin = child.stdin.take().expect("stdin was asked to be a pipe");
    stdin.write_all(script.as_bytes()).context("cannot run nft")?;
    Ok(child)
}

fn end_nft(mut child: Process, script: &str) -> Result<()> {
    ensure!(child.wait()?.success(), "nft refused:\n{script}");
    Ok(())
}

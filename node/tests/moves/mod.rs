//! Nodes that restart with other addresses, and peer addresses with host names.

use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;

use crate::rig::{Node, own_address, run, serve_with, settled, throng, wait};

const CLUSTER: &str = "00112233445566778899aabbccddeeff";

/// Returns addresses that no other test or process uses.
fn addresses() -> [String; 3] {
    [(); 3].map(|()| own_address())
}

/// Returns a free port of 127.0.0.1 below the range of outgoing connections.
fn port_of_localhost() -> u16 {
    let first = 10_000 + (std::process::id() % 20_000) as u16;
    let is_free = |port: &u16| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok();
    (first..32_000).find(is_free).expect("a port")
}

/// Starts node `id` with the peer address `listen` and the given `peers`.
fn start(dir: &Path, id: u64, listen: &str, peers: &[String; 3]) -> Node {
    let data = dir.join(format!("node-{id}"));
    let mut command = serve_with(&data, &[("--peer-listen", listen)]);
    let list: Vec<String> = (1..).zip(peers).map(|(id, address)| format!("{id}={address}")).collect();
    command.args(["--exit-with-parent", "--cluster-id", CLUSTER, "--shards", "4"]);
    command
        .args(["--node-id", &id.to_string(), "--peers", &list.join(",")])
        .arg("--keys")
        .arg(dir.join("keys"));
    Node::spawn(command, dir, &dir.join(format!("scratch-{id}")))
}

fn start_all(dir: &Path, listen: &[String; 3], peers: &[String; 3]) -> [Node; 3] {
    settled([0, 1, 2].map(|place| start(dir, place as u64 + 1, &listen[place], peers)))
}

fn send(node: &Node, text: &str) {
    wait("the message is stored", || {
        (run(node.command("send", "alice", "bob").arg(text)).code == Some(0)).then_some(())
    });
}

#[test]
fn nodes_that_restart_at_new_addresses_find_each_other_and_update_the_registry() {
    let dir = tempfile::tempdir().expect("a directory");
    let old = addresses();
    let new = addresses();
    let newer = addresses();
    let nodes = start_all(dir.path(), &old, &old);
    send(&nodes[0], "before");

    // One node moves, and the configuration of the others stays the same.
    let [one, two, three] = nodes;
    three.kill();
    let three = start(dir.path(), 3, &new[2], &[old[0].clone(), old[1].clone(), new[2].clone()]);
    three.settle();
    wait("the registry has the new address", || {
        throng(&["cluster", "nodes", "--ops", &one.ops()]).stdout.contains(&new[2]).then_some(())
    });
    send(&three, "one has moved");

    // All nodes move at once, so the addresses in the metadata are useless.
    [one, two, three].into_iter().for_each(Node::kill);
    let nodes = start_all(dir.path(), &newer, &newer);
    send(&nodes[1], "all have moved");
    let history = nodes[2].history("bob", "alice");
    assert!(
        ["before", "one has moved", "all have moved"].iter().all(|text| history.contains(text)),
        "{history}"
    );
}

#[test]
fn peers_may_be_host_names_and_the_registry_gets_ip_addresses() {
    let dir = tempfile::tempdir().expect("a directory");
    let port = port_of_localhost();
    let [_, two, three] = addresses();
    let listen = [format!("127.0.0.1:{port}"), two.clone(), three.clone()];
    let nodes = start_all(dir.path(), &listen, &[format!("localhost:{port}"), two, three]);
    send(&nodes[2], "by name");
    wait("the registry has the IP address", || {
        throng(&["cluster", "nodes", "--ops", &nodes[1].ops()]).stdout.contains(&listen[0]).then_some(())
    });
}

#[test]
fn a_node_listens_on_host_names_and_refuses_a_mistyped_ip_address() {
    let dir = tempfile::tempdir().expect("a directory");
    let data = dir.path().join("data");
    let file = dir.path().join("throng.toml");
    let command = || {
        let flags = ["--listen", "--peer-listen", "--ops-listen"].map(|flag| (flag, "localhost:0"));
        let mut command = serve_with(&data, &flags);
        command.args(["--exit-with-parent", "--config"]).arg(&file);
        command
    };
    std::fs::write(&file, "listen = 'localhost:0'\nops_listen = '127.0.1:0'").expect("written");
    let refused = run(&mut command());
    assert_eq!(refused.code, Some(2));
    assert!(
        ["line 2", "not IP:PORT or NAME:PORT"].iter().all(|it| refused.stderr.contains(it)),
        "{}",
        refused.stderr
    );

    std::fs::write(&file, "listen = 'localhost:0'\nops_listen = 'localhost:0'").expect("written");
    let node = Node::spawn(command(), &data, &dir.path().join("scratch"));
    assert!(node.ops().starts_with("127.0.0.1:"));
    send(&node, "by name");
}

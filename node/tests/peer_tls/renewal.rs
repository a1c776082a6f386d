//! `throng cluster renew`, and the certificates that a process refuses.

use std::fs;
use std::path::Path;

use throng_rig::http;

use super::operations::connect;
use super::{certified, issue};
use crate::rig::{self, Node, own_address, throng, wait};
use crate::{assert_refused, path};

fn start(dir: &Path, member: &str, addresses: &[(&str, &str)], flags: &[&str]) -> Node {
    let data = dir.join(member);
    let mut command = rig::serve_with(&data, addresses);
    command.args(certified(&dir.join("keys"), member)).args(flags).arg("--exit-with-parent");
    command.arg("--keys").arg(dir.join("keys"));
    Node::spawn(command, dir, &data.with_extension("scratch"))
}

fn await_an_hour_left(node: &Node) {
    wait("it is renewed", || {
        http::status(node.ops())?.peer_certificate.filter(|it| it.seconds_left <= 3_600)
    });
}

fn pem(keys: &Path, member: &str) -> String {
    ["", "-key"]
        .map(|end| fs::read_to_string(keys.join(format!("{member}{end}.pem"))).expect("issued"))
        .concat()
}

#[test]
fn a_node_and_a_gateway_keep_their_new_certificates_and_refuse_all_others() {
    let dir = tempfile::tempdir().expect("a directory");
    let keys = issue(dir.path());
    let original = pem(&keys, "node-1");
    std::thread::sleep(std::time::Duration::from_secs(1)); // certificates have their times in seconds
    let node = start(dir.path(), "node-1", &[], &["--shards=2"]);
    let start_gateway = || start(dir.path(), "gateway", &[], &["--role=gateway", "--join", &node.peer()]);
    let gateway = start_gateway();
    wait("the node knows the gateway", || http::status(node.ops()).filter(|it| it.gateways.len() == 2));
    let said = node.operate(&["cluster", "renew", "--valid=1h"]);
    assert_eq!(said.code, Some(0), "{}", said.stderr);
    await_an_hour_left(&node);
    gateway.kill();
    let gateway = start_gateway();
    await_an_hour_left(&gateway);
    gateway.send("alice", "bob", "through a new link");

    let foreign = issue(&dir.path().join("foreign"));
    let token = fs::read_to_string(keys.join("ops-read.token")).expect("the node wrote it");
    let installed = pem(&keys, "node-1");
    for (sent, reason) in [
        (original, "older than the present"),
        (pem(&keys, "gateway"), "belongs to gateway"),
        (pem(&foreign, "node-1"), "cannot use"),
        (String::new(), "cannot use"),
    ] {
        let error = connect(&node.ops(), &keys, &token).post_text("/certificate", &sent).expect_err(reason);
        assert!(error.to_string().contains(reason), "{error}");
    }
    assert_eq!(pem(&keys, "node-1"), installed);
    let audit = fs::read_to_string(dir.path().join("node-1/audit.log")).expect("an audit log");
    assert_eq!(audit.matches("POST /certificate").count(), 1, "{audit}");
}

#[test]
fn the_key_of_a_node_is_not_sent_to_another_member_at_its_address() {
    let dir = tempfile::tempdir().expect("a directory");
    issue(dir.path());
    let [first, second, ops] = [(); 3].map(|()| own_address());
    let node = start(dir.path(), "node-1", &[("--peer-listen", &first)], &["--shards=2"]);
    let lost = start(
        dir.path(),
        "node-2",
        &[("--peer-listen", &second), ("--ops-listen", &ops)],
        &["--join", &first],
    );
    lost.settle();
    node.settle();
    lost.kill();
    let _other =
        start(dir.path(), "gateway", &[("--ops-listen", &ops)], &["--role=gateway", "--join", &first]);
    let nodes = format!("{},{}", own_address(), node.ops());
    let said = throng(&["cluster", "renew", "--valid=1h", "--ops", &nodes, "--data-dir", path(dir.path())]);
    assert_eq!(said.code, Some(1));
    assert!(said.stderr.contains("node 2: TLS with"), "{}", said.stderr);
    await_an_hour_left(&node);
    assert_refused(&throng(&["cluster", "renew", "--data-dir", "nowhere"]), 2, &["peer-ca.pem"]);
}

#[test]
fn the_headline_names_a_certificate_that_ends() {
    let dir = tempfile::tempdir().expect("a directory");
    issue(dir.path());
    let node = start(dir.path(), "node-1", &[], &["--shards=1"]);
    wait("it knows the members", || http::status(node.ops()).filter(|it| it.gateways.len() == 1));
    // Certificates are valid from an hour ago, so this one is in the last fifth of its life.
    assert_eq!(node.operate(&["cluster", "renew", "--valid=10m"]).code, Some(0));
    node.await_headline("its certificate expires within 1 h");
    assert_eq!(node.operate(&["cluster", "renew"]).code, Some(0));
    node.await_healthy("certificate");
}

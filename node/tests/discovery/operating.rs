//! What operators see of gateways and api processes, and what the drain of a zone relies on.

use std::process::Command;

use serde_json::Value;

use super::{Site, await_zones};
use crate::rig::{self, Node};
use crate::{assert_refused, path};

impl Site {
    /// Starts a process without a public URL.
    fn unlisted(&self, name: &str, role: &str, id: &str) -> Node {
        let peer = self.router.peer();
        let keys = self.router.keys();
        let flags = ["--role", role, "--node-id", id, "--join", &peer, "--keys", path(&keys)];
        Node::start(&self.dir.path().join(name), &flags)
    }

    fn await_gateways(&self, state: &str, count: u64) {
        let series = format!("throng_gateways{{state=\"{state}\"}}");
        rig::wait("the node knows", || self.router.metric(&series).ok().filter(|known| *known == count));
    }

    /// Waits until the node's overview contains a text, and returns the overview.
    fn await_overview(&self, text: &str) -> Value {
        let ask = || Some(rig::get(&self.router.ops(), "/overview")).filter(|it| it.body.contains(text));
        rig::wait(text, ask).json().expect("JSON")
    }
}

#[test]
fn a_gateway_that_discovery_never_lists_is_no_room() {
    let site = Site::start();
    let listed = site.gateway("eu", "a", "sessions_high = 1");
    let _unlisted = [site.unlisted("one", "gateway", "7"), site.unlisted("other", "gateway", "7")];
    site.await_gateways("open", 3);
    assert_refused(&site.router.operate(&["drain", "--zone", "a"]), 1, &["have room for 0"]);
    site.await_overview("both have the number 7");
    let free = || {
        let page = rig::get(&site.router.ops(), "/metrics").body;
        page.lines().find_map(|line| line.strip_prefix("throng_gateways_free_ratio ")?.parse::<f64>().ok())
    };
    assert_eq!(free(), Some(1.0));

    let _session = site.session(&listed, "alice");
    let overview = site.await_overview("ThrongNoGatewayOpen");
    assert_eq!(overview["diagnosis"]["headline"], "No gateway accepts new clients");
    assert_eq!(overview["room"]["answer"], "No: no gateway accepts new clients");
    assert_eq!(free(), Some(0.0));
}

#[test]
fn a_gateway_that_hangs_does_not_keep_its_zone_drained() {
    let site = Site::start();
    let hanging = site.gateway("eu", "a", "");
    let _other = site.gateway("eu", "b", "");
    let peer = site.router.peer();
    let keys = site.router.keys();
    let flags = ["--role", "gateway", "--node-id", "9", "--join", &peer, "--keys", path(&keys)];
    let place = ["--region", "eu", "--zone", "a", "--public-url", "https://a2.example"];
    let healthy = Node::start(&site.dir.path().join("a2"), &[&flags[..], &place].concat());
    site.await_gateways("open", 3);
    let said = site.router.operate(&["drain", "--zone", "a", "--region", "eu"]);
    assert!(said.stdout.contains("--zone a --region eu --undo`"), "{}{}", said.stdout, said.stderr);
    await_zones(&healthy, &["b"]);

    let signal = |name: &str| Command::new("kill").args([name, &hanging.ready.pid.to_string()]).status();
    assert!(signal("-STOP").expect("kill runs").success());
    let said = site.router.operate(&["drain", "--zone", "a", "--undo"]);
    assert!(signal("-CONT").expect("kill runs").success());
    // On a slow machine, its lease has ended before the command starts.
    assert!(said.stderr.contains(&hanging.ops()) || said.stdout.contains("is lost"), "{}", said.stderr);
    await_zones(&healthy, &["a", "b"]);
}

#[test]
fn an_api_process_is_on_the_page_and_is_missed_when_it_dies() {
    let site = Site::start_with(&["--probes", "true"]);
    let api = site.unlisted("api", "api", "201");
    let status =
        || Command::new(env!("CARGO_BIN_EXE_throng")).args(["status", "--ops", &site.router.ops()]).output();
    rig::wait("status names it", || String::from_utf8(status().ok()?.stdout).ok()?.find("api 201 is open"));
    rig::wait("both answer", || {
        let nodes = site.await_overview("nodes")["nodes"].take();
        (nodes.as_array()?.iter().filter(|node| node["silent"].is_null()).count() == 2).then_some(())
    });
    site.await_gateways("open", 0);
    let probes = |outcome| {
        site.router.metric(&format!(r#"throng_probes_total{{node="201",outcome="{outcome}"}}"#)).ok()
    };
    rig::wait("a probe is answered", || (probes("in_time")? + probes("late")? > 0).then_some(()));
    api.kill();
    assert_eq!(site.await_overview("ThrongNodeDown")["diagnosis"]["node"], 201);
}

#[test]
fn a_push_process_without_a_number_is_on_the_page_and_is_missed_when_it_dies() {
    let site = Site::start();
    let peer = site.router.peer();
    let keys = site.router.keys();
    let push = Node::start(
        &site.dir.path().join("push"),
        &["--role", "push", "--join", &peer, "--keys", path(&keys)],
    );
    let number = push.ready.node;
    let role = || Some(rig::status(&site.router.ops())?["gateways"][0]["role"].clone());
    rig::wait("the node knows it", || role().filter(|role| role == "push"));
    push.kill();
    assert_eq!(site.await_overview("ThrongNodeDown")["diagnosis"]["node"], number);
}

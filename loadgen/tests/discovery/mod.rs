//! Sessions that discovery places.

use std::net::UdpSocket;
use std::process::Command;

use serde_json::Value;
use throng_rig::file::Folder;
use throng_rig::http;
use throng_rig::server::{Server, serve};

use crate::rig::{Process, program, wait};

const SESSIONS: u64 = 60;

fn start(dir: &Folder, name: &str, args: &[&str]) -> Server {
    let data = dir.join(name);
    let mut command = serve(Command::new(program()), &data, &[]);
    command
        .args(["--config", "throng.toml", "--loops", "1", "--shards", "4", "--exit-with-parent"])
        .args(args);
    Server::spawn_logged(command.current_dir(&**dir), &data, &dir.join(format!("{name}-log")))
        .expect("it starts")
}

fn sessions(report: &Value, gateway: &Server) -> [u64; 2] {
    let load = &report["discovery"]["gateways"][format!("ws://{}/v1/ws", gateway.websocket())];
    ["sessions", "from_other_regions"].map(|name| load[name].as_u64().unwrap_or(0))
}

#[test]
fn failover_measures_the_sessions_of_a_killed_gateway_and_all_sessions_after_a_cut_without_discovery() {
    let dir = Folder::new().expect("a directory");
    dir.write("throng.toml", "").expect("written");
    let node = start(&dir, "node", &["--region", "eu"]);
    let keys = node.keys().display().to_string();
    let peer = node.peer();
    for (id, cut, lost) in [("11", None, 10), ("12", Some("--cut"), 20)] {
        let flags = ["--region", id, "--role", "gateway", "--node-id", id, "--join", &peer, "--keys", &keys];
        let gateway = start(&dir, id, &flags);
        wait("both gateways are listed", || {
            http::poll::<Value>(gateway.websocket(), "/v1/discover")
                .filter(|list| list["gateways"][1].is_object())
        });
        // The gateway that will be killed is also the only URL.
        let target = format!("http://{}", gateway.websocket());
        let key = format!("{keys}/token.pk8");
        let kill = format!("kill -9 {}", gateway.process.id());
        let regions = format!("eu,{id}");
        let load = "run failover --sessions 20 --room 5 --rate 40 --warmup 2s --duration 1s --lag-max 60s --json report.json";
        let route = ["--target", &target, "--key", &key, "--region", &regions, "--trigger", &kill];
        let report = Process::loadgen(&Vec::from_iter(load.split(' ').chain(route).chain(cut))).report();
        assert_eq!(report["outcome"], "passed", "{report}");
        let [noticed, resumed] =
            ["noticed", "resumed"].map(|name| report["figures"][name]["count"].as_u64().expect("a count"));
        assert!(noticed.abs_diff(lost) <= 1 && resumed == noticed, "{report}");
        assert_eq!(sessions(&report, &node)[0], 20);
    }
}

#[test]
fn sessions_are_placed_in_their_regions_with_tickets_and_leave_a_killed_gateway() {
    let dir = Folder::new().expect("a directory");
    dir.write("throng.toml", "[discovery]\nrequire_ticket = true\n").expect("written");
    let eu = start(&dir, "eu", &["--region", "eu"]);
    let keys = eu.keys().display().to_string();
    let peer = eu.peer();
    let mut us = start(
        &dir,
        "us",
        &["--region", "us", "--role", "gateway", "--node-id", "11", "--join", &peer, "--keys", &keys],
    );
    wait("both gateways are listed", || {
        http::poll::<Value>(eu.websocket(), "/v1/discover").filter(|list| list["gateways"][1].is_object())
    });
    let target = format!("http://{}", eu.websocket());
    let key = format!("{keys}/token.pk8");
    let run = |duration: &str| {
        let load =
            ["run", "messenger", "--sessions", &SESSIONS.to_string(), "--rate", "20", "--duration", duration];
        let route = ["--target", &target, "--key", &key, "--region", "eu=1,us=2", "--lag-max", "60s"];
        Process::loadgen(&[&load[..], &route, &["--warmup", "0s", "--json", "report.json"]].concat())
    };

    let report = run("500ms").report();
    assert_eq!(report["outcome"], "passed", "{report}");
    assert_eq!(
        (&report["discovery"]["requests"], &report["connections"]["lost"]),
        (&SESSIONS.into(), &0.into())
    );
    let [[in_eu, strangers_in_eu], [in_us, strangers_in_us]] = [&eu, &us].map(|one| sessions(&report, one));
    assert_eq!((in_eu + in_us, strangers_in_eu, strangers_in_us), (SESSIONS, 0, 0));
    assert!(in_us.abs_diff(SESSIONS * 2 / 3) <= 2, "{in_us}");

    let mut second = run("100s");
    second.wait_for("acked");
    us.process.kill();
    wait("all sessions are on the other gateway", || {
        http::status(eu.ops()).filter(|status| status.gateway_sessions >= SESSIONS)
    });
    second.finish();
    let report = second.report();
    assert_eq!(report["outcome"], "passed", "{report}");
    assert_eq!(sessions(&report, &eu), [SESSIONS, in_us]);
    assert_eq!(report["discovery"]["requests"], SESSIONS, "they have used their lists");
}

/// The run would end after 15 s without an answer, before a client's own time limit for an attempt.
#[test]
fn a_session_does_not_wait_long_for_a_listed_gateway_that_never_answers() {
    let dir = Folder::new().expect("a directory");
    dir.write("throng.toml", "").expect("written");
    let node = start(&dir, "node", &["--region", "eu"]);
    let keys = node.keys().display().to_string();
    let silent = UdpSocket::bind("127.0.0.1:0").expect("a port");
    let address = silent.local_addr().expect("bound");
    dir.write(
        "throng.toml",
        &format!("[discovery]\npublic_urls = [\"http://{address}\", \"quic://{address}\"]\n"),
    )
    .expect("written");
    let flags =
        ["--region", "us", "--role", "gateway", "--node-id", "11", "--join", &node.peer(), "--keys", &keys];
    let _gateway = start(&dir, "us", &flags);
    wait("both gateways are listed", || {
        http::poll::<Value>(node.websocket(), "/v1/discover").filter(|list| list["gateways"][1].is_object())
    });
    let load = format!(
        "run messenger --sessions 20 --rate 20 --warmup 0s --duration 500ms --lag-max 60s --json report.json --region us \
         --transport quic --target http://{} --key {keys}/token.pk8 --ca {keys}/dev-cert.pem",
        node.websocket()
    );
    let report = Process::loadgen(&Vec::from_iter(load.split(' '))).report();
    assert_eq!(report["outcome"], "passed", "{report}");
    assert!(report["connections"]["lost"].as_u64() >= Some(20), "each has tried the silent one: {report}");
}

//! A coordinator and two agents on loopback, against a real node.

use std::fs;
use std::net::TcpStream;
use std::process::Command;

use serde_json::Value;

use super::rig::{Node, Process, wait};

const SECRET: &str = "an example that has more than 32 bytes";

struct Scene {
    node: Node,
    secret: String,
    keys: [String; 2],
    agents: [Process; 2],
    addresses: [String; 2],
}

impl Scene {
    fn start() -> Self {
        let node = Node::start("");
        let secret = node.write("secret", SECRET);
        let keys = ["first.pk8", "second.pk8"].map(|name| node.write(name, ""));
        let agents = keys.each_ref().map(|key| {
            fs::copy(node.key(), key).expect("copied");
            Process::loadgen(&["agent", "--listen", "127.0.0.1:0", "--secret", &secret, "--key", key])
        });
        let address = |agent: &Process| {
            Some(agent.read("out").strip_prefix("listening on ")?.split_once('\n')?.0.into())
        };
        let addresses = agents.each_ref().map(|agent| wait("the agent listens", || address(agent)));
        Self { node, secret, keys, agents, addresses }
    }

    fn spread(&self, secret: &str, duration: &str, objectives: &str) -> Process {
        let load = "spread --profile messenger --sessions 21 --rate 105 --warmup 0 --json report.json --hlog all.hlog";
        let [first, second] = &self.addresses;
        let target = self.node.target();
        let mut args: Vec<&str> = load.split(' ').collect();
        args.extend(["--agent", first, "--agent", second, "--secret", secret, "--target", &target]);
        Process::loadgen(&[&args[..], &["--duration", duration, "--slo", objectives]].concat())
    }

    /// Starts a run that does not end by itself, and waits until both agents have sent intervals.
    fn endless(&self) -> Process {
        let mut spread = self.spread(&self.secret, "1h", "lost = 0");
        for address in &self.addresses {
            spread.wait_for(&format!("agent {address} is measuring"));
        }
        spread
    }
}

fn number(report: &Value, pointer: &str) -> f64 {
    report.pointer(pointer).and_then(Value::as_f64).unwrap_or_else(|| panic!("no {pointer} in {report:#}"))
}

fn of_agents(report: &Value, pointer: &str) -> [f64; 2] {
    [0, 1].map(|agent| number(report, &format!("/agents/{agent}/report{pointer}")))
}

/// Number of acks in the merged interval log.
fn logged_acks(spread: &Process) -> f64 {
    let mut merge = Process::loadgen(&["merge", &spread.file("all.hlog"), "--json", "sums.json"]);
    assert_eq!(merge.end().0, 0);
    number(&serde_json::from_str(&merge.read("sums.json")).expect("JSON"), "/ack/count")
}

#[test]
fn two_agents_share_a_run_and_their_histograms_add_up() {
    let scene = Scene::start();
    let mut spread = scene.spread(&scene.secret, "1500ms", "lost = 0, ack p50 < 60s, ack p50 < 1us");
    let report = spread.report();
    assert!(report["exit_code"] == 3 || report["exit_code"] == 6, "{report:#}");
    assert_eq!([0, 1, 2].map(|at| report["objectives"][at]["is_met"] == true), [true, true, false]);
    let split = ["/sessions", "/profile/rate", "/profile/seed"].map(|pointer| of_agents(&report, pointer));
    assert_eq!(split, [[11.0, 10.0], [55.0, 50.0], [1.0, 2.0]]);
    let counts = ["ack", "deliver", "read"].map(|kind| format!("/phases/0/{kind}/corrected/count"));
    for pointer in counts.iter().map(String::as_str).chain(["/phases/0/sent", "/checks/events_checked"]) {
        let [first, second] = of_agents(&report, pointer);
        assert!(
            first > 0.0 && second > 0.0 && number(&report, pointer) == first + second,
            "{pointer}: {report:#}"
        );
    }
    let [first, second] = of_agents(&report, "/phases/0/ack/corrected/max_ms");
    assert_eq!(number(&report, "/phases/0/ack/corrected/max_ms"), first.max(second));
    assert_eq!(logged_acks(&spread), number(&report, "/phases/0/acked"));
}

#[test]
fn no_agent_sends_before_all_are_set_up() {
    let scene = Scene::start();
    let slow_key = &scene.keys[1];
    fs::remove_file(slow_key).expect("removed");
    assert!(Command::new("mkfifo").arg(slow_key).status().expect("mkfifo runs").success());
    let mut spread = scene.spread(&scene.secret, "1s", "lost = 0");
    spread.wait_for("waiting for the other generators");
    assert_eq!(scene.node.server.metric("throng_messages_total").expect("exported"), 0);

    fs::write(slow_key, fs::read(scene.node.key()).expect("read")).expect("written");
    assert!(of_agents(&spread.report(), "/phases/0/acked").iter().all(|acked| *acked > 0.0));
}

#[test]
fn an_agent_that_dies_is_reported_and_its_intervals_are_kept() {
    let scene = Scene::start();
    let mut spread = scene.endless();
    scene.agents[1].signal("KILL");
    let report = spread.report();
    assert_eq!((&report["outcome"], &report["agents"][1]["report"]), (&"agent_lost".into(), &Value::Null));
    assert!(spread.read("log").contains(&format!("agent {} failed: ", scene.addresses[1])));
    assert_eq!(report["objectives"][0]["seen"], "not measured");
    assert!(logged_acks(&spread) > number(&report, "/agents/0/report/phases/0/acked"), "{report:#}");
    wait("the child of the dead agent ends", || (!scene.agents[1].has_child()).then_some(()));
}

#[test]
fn agents_run_one_job_at_a_time_and_stop_it_when_the_coordinator_dies() {
    let scene = Scene::start();
    let spread = scene.endless();
    let (exit, log) = scene.spread(&scene.secret, "1s", "lost = 0").end();
    assert!(exit == 2 && log.contains("busy with another job"), "{log}");
    assert!(scene.agents.iter().all(Process::has_child));
    spread.signal("KILL");
    for agent in &scene.agents {
        wait("both coordinators are gone", || {
            (agent.read("out").matches("disconnected").count() == 2).then_some(())
        });
        assert!(!agent.has_child());
    }

    let mut spread = scene.endless();
    spread.signal("INT");
    let report = spread.report();
    assert_eq!((&report["outcome"], of_agents(&report, "/exit_code")), (&"interrupted".into(), [130.0; 2]));
    assert!(logged_acks(&spread) > 0.0);
}

#[test]
fn an_agent_runs_nothing_without_its_secret() {
    let scene = Scene::start();
    let (exit, log) =
        scene.spread(&scene.node.write("other", &SECRET.to_uppercase()), "1s", "lost = 0").end();
    assert!(exit == 2 && log.contains("the same --secret"), "{log}");
    for agent in &scene.agents {
        wait("the agent refuses", || agent.read("out").contains("it has another secret").then_some(()));
        assert!(!agent.read("out").contains("sessions"));
    }
    let (exit, log) = scene.spread(&scene.node.write("short", "password"), "1s", "lost = 0").end();
    assert!(exit == 1 && log.contains("at least 32 bytes"), "{log}");
}

#[test]
fn idle_connections_do_not_keep_a_coordinator_out() {
    let mut scene = Scene::start();
    let _idle = [(); 40].map(|()| TcpStream::connect(&scene.addresses[0]).expect("connected"));
    let mut spread = scene.endless();
    scene.agents[0].signal("INT");
    assert_eq!(scene.agents[0].end().0, 0);
    assert_eq!(spread.report()["outcome"], "agent_lost");
}

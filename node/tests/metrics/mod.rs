//! `/metrics` and its documentation. `./x prometheus` tests it with a real Prometheus.

use throng_rig::http;
use throng_runtime::latency::{MESSAGE_STAGES, STAGES, Unit};

use crate::rig::{self, Node};

fn table() -> String {
    rig::throng(&["metrics"]).stdout
}

#[test]
fn the_documentation_explains_every_measured_quantity() {
    let page = include_str!("../../../docs/operate/latency.md");
    let table = table();
    for info in &STAGES {
        let (metric, labels) = match (info.name, info.name.strip_prefix("read_")) {
            (name, _) if MESSAGE_STAGES.contains(&info.stage) => ("stage", format!("{{stage=\"{name}\"}}")),
            (_, Some(source)) => ("read", format!("{{source=\"{source}\"}}")),
            (name, None) => (name, String::new()),
        };
        let name = format!("throng_{metric}_{}", if info.unit == Unit::Time { "seconds" } else { "entries" });
        assert!(table.contains(&format!("| `{name}` | histogram |")), "{name} is not a metric");
        let row = format!("| `{name}{labels}` | {} |", info.meaning);
        assert!(page.lines().any(|line| line == row), "docs/operate/latency.md lacks this row:\n{row}");
    }
}

#[test]
fn the_series_of_alerts_exist_from_the_start() {
    let dir = tempfile::tempdir().expect("a directory");
    let config = dir.path().join("throng.toml");
    let settings = "zone = 'rack \"7\"'\n[latency]\nobjective_ms = 30\n[limits]\nmemory_max_mb = 500\n";
    std::fs::write(&config, settings).expect("written");
    let node = Node::start(&dir.path().join("data"), &["--config", config.to_str().expect("UTF-8")]);
    let metrics = rig::wait("the router loop answers and has measured its delay", || {
        let has_all =
            |page: &String| page.contains("{loop=\"router\"") && page.contains("\nthrong_router_up 1\n");
        Some(node.metrics()).filter(has_all)
    });
    let format = &rig::get(&node.ops(), "/metrics").headers["content-type"];
    assert!(format.as_bytes().starts_with(b"text/plain; version=0.0.4"), "{format:?}");
    for start in [
        "throng_messages_total 0",
        "throng_messages_late_total 0",
        "throng_messages_refused_total 0",
        "throng_refusals_total{reason=\"busy\"} 0",
        "throng_closes_total{code=\"connection_lost\"} 0",
        "throng_objective_seconds 0.03",
        "throng_loop_delay_seconds_bucket{loop=\"router\",le=\"0.03\"} ",
        "throng_memory_limit_bytes ",
        "throng_disk_free_bytes ",
        "throng_draining 0",
        r#"throng_node_info{node="1",zone="rack \"7\"","#,
    ] {
        assert!(metrics.lines().any(|line| line.starts_with(start)), "{start} is missing in\n{metrics}");
    }
}

#[test]
fn a_client_that_asks_for_protobuf_receives_it() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &[]);
    let format =
        "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited";
    let answer = http::Client::new(node.ops())
        .send("GET", "/metrics", "", &[("Accept", format)], "")
        .expect("an answer");
    assert_eq!(answer.headers["content-type"], format);
    let answer = answer.body;
    assert!(answer.contains("\n\u{15}throng_messages_total"), "field 1 with 21 bytes: {answer}");
}

#[test]
fn requests_are_timed_by_route_and_those_that_the_client_prolongs_are_not() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards=1"]);
    let [_signed_up, mut ann] = [(); 2].map(|()| crate::channels::Person::log_in(&node, "ann"));
    let events = ann.open_group() + "/events";
    let head = ann.get(&events)["head"].take();
    ann.get("/v1/search?q=word");
    let count = || node.metric(r#"throng_http_seconds_count{route="GET /v1/channels/{channel}/events"}"#);
    let before = count().expect("the route has a histogram");
    assert!(ann.ask("GET", &format!("{events}?after={head}&wait=1"), None).0 < 300);
    assert_eq!(rig::get(&node.websocket(), &events).status, 401);
    assert_eq!(count().expect("it stays"), before);
    for name in ["http", "login", "search", "sql", "object_store"] {
        rig::wait(name, || node.latency_log().find(&format!("Tag={name}.service,")));
        assert!(node.metrics().contains(&format!("\nthrong_{name}_seconds_count")), "{name}");
    }
}

#[test]
fn a_session_shows_in_the_memory_of_connections_and_its_end_is_counted_by_code() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards=1"]);
    let mut ann = crate::channels::Person::log_in(&node, "ann");
    let _session = crate::accounts::open_session(&node, &ann.token);
    let is_positive = |series: &str| node.metric(series).ok().filter(|value| *value > 0);
    rig::wait("it has memory", || is_positive(r#"throng_conn_memory_bytes{component="kernel"}"#));
    ann.must("POST", "/v1/logout", serde_json::Value::Null);
    rig::wait("its end is counted", || is_positive(r#"throng_closes_total{code="token_invalid"}"#));
}

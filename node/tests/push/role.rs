//! Processes with only the push role send the notifications of a router without it.

use std::fs;
use std::path::Path;

use super::{SETTINGS, push_service, send, subscribe};
use crate::channels::Person;
use crate::path;
use crate::rig::{self, Node};

fn start(dir: &Path, name: &str, flags: &[&str]) -> Node {
    let keys = dir.join("keys");
    let file = dir.join("throng.toml");
    let data = dir.join(name);
    fs::write(&file, SETTINGS).expect("written");
    let mut command = rig::serve(&data);
    command.args(["--keys", path(&keys), "--config", path(&file)]).args(flags);
    Node::spawn(command, &data, &dir.join(format!("{name}-scratch")))
}

fn await_count(node: &Node, series: &str, is_reached: impl Fn(u64) -> bool) {
    rig::wait(series, || node.metric(series).ok().filter(|count| is_reached(*count)));
}

#[test]
fn a_push_process_takes_over_from_its_router_and_nothing_is_lost_or_repeated_when_it_dies() {
    let dir = tempfile::tempdir().expect("a directory");
    let router = start(dir.path(), "router", &["--role", "gateway,router,storage"]);
    let service = push_service(0);
    let pusher = |name| start(dir.path(), name, &["--role", "push", "--join", &router.peer()]);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Person::log_in(&router, name));
    subscribe(&mut bob, &service);
    let channel = alice.open(&bob);
    let mut begin = |sender: &Node| {
        service.set_down(true);
        let failed = sender.metric("throng_push_failed_total").expect("it has a push service");
        send(&mut alice, &channel, "hello");
        await_count(sender, "throng_push_failed_total", |count| count > failed);
    };
    let complete = |sender: &Node, total: usize| {
        await_count(sender, "throng_push_failed_total", |count| count > 0);
        service.set_down(false);
        await_count(sender, "throng_push_sent_total", |count| count == 1);
        await_count(&router, "throng_push_queued", |count| count == 0);
        assert_eq!(service.messages().len(), total);
    };

    begin(&router);
    let first = pusher("first");
    complete(&first, 1);

    let links = || throng_rig::http::status(router.ops())?.router.map(|router| router.gateways);
    let before = rig::wait("the router answers", links);
    let second = pusher("second");
    rig::wait("the second one has a link", || links().filter(|links| *links > before));
    begin(&first);
    first.kill();
    complete(&second, 2);

    begin(&second);
    assert_eq!(second.terminate(), Some(0));
    complete(&router, 3);
    assert_eq!(service.faults(), [""; 0]);
}

#[test]
fn a_push_process_is_not_ready_while_it_is_cut_off() {
    let dir = tempfile::tempdir().expect("a directory");
    let router = start(dir.path(), "router", &[]);
    let pusher = start(dir.path(), "pusher", &["--role", "push", "--join", &router.peer()]);
    let readiness = || rig::get(&pusher.ops(), "/readyz");
    router.pause();
    rig::wait("it is not ready", || readiness().body.find("not ready: cut off"));
    assert_eq!(pusher.metric(r#"throng_component_healthy{component="links"}"#).ok(), Some(0));
    router.resume();
    rig::wait("it is ready again", || (readiness().status == 200).then_some(()));
}

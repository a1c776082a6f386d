//! Gateways that die or are cut off, and nodes that do.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use super::{Site, await_zones, discover, zones};
use crate::path;
use crate::rig::{self, Node};

/// Forwards connections, and discards the bytes of a direction while its flag is set: to the target, and from it.
fn relay(listener: TcpListener, target: String) -> Arc<[AtomicBool; 2]> {
    let cuts = Arc::<[AtomicBool; 2]>::default();
    let shared = Arc::clone(&cuts);
    thread::spawn(move || {
        for near in listener.incoming().map_while(Result::ok) {
            let Ok(far) = TcpStream::connect(&target) else { continue };
            for (direction, ends) in [[&near, &far], [&far, &near]].into_iter().enumerate() {
                let [mut from, mut to] = ends.map(|end| end.try_clone().expect("a socket"));
                let cuts = Arc::clone(&shared);
                thread::spawn(move || {
                    let mut bytes = [0; 4_096];
                    while let Ok(length @ 1..) = from.read(&mut bytes) {
                        if !cuts[direction].load(Ordering::Relaxed) && to.write_all(&bytes[..length]).is_err()
                        {
                            break;
                        }
                    }
                });
            }
        }
    });
    cuts
}

#[test]
fn a_gateway_that_is_killed_or_cut_off_in_one_direction_leaves_the_list() {
    // The node announces the relay as its address, so a gateway that has joined through it knows no other.
    let dir = tempfile::tempdir().expect("a directory");
    let listener = rig::own_listener();
    let peer = rig::own_address();
    let announced = listener.local_addr().expect("bound").to_string();
    let data = dir.path().join("router");
    let cuts = relay(listener, peer.clone());
    let mut command = rig::serve_with(&data, &[("--peer-listen", &peer)]);
    command.args(["--exit-with-parent", "--shards", "4", "--peers", &format!("1={announced}")]);
    command.args(["--zone", "a", "--public-url", "https://a.example"]);
    let site = Site { router: Node::spawn(command, &data, &dir.path().join("scratch")), dir };
    let gateway = site.gateway_through(&announced, "", "b", "");
    for cut in cuts.iter() {
        await_zones(&site.router, &["a", "b"]);
        cut.store(true, Ordering::Relaxed);
        await_zones(&site.router, &["a"]);
        cut.store(false, Ordering::Relaxed);
    }
    await_zones(&site.router, &["a", "b"]);
    gateway.kill();
    await_zones(&site.router, &["a"]);
    assert_eq!(site.router.metric("throng_gateways{state=\"lost\"}").expect("exported"), 1);
}

#[test]
fn the_list_outlasts_the_nodes_and_a_planned_stop_is_not_a_loss() {
    let site = Site::start();
    let [first, _second, third] = ["a", "b", "c"].map(|zone| site.gateway("", zone, ""));
    await_zones(&first, &["a", "b", "c"]);
    assert_eq!(third.terminate(), Some(0));
    let known = || Some(rig::status(&first.ops())?["gateways"].as_array()?.len());
    rig::wait("it is forgotten", || known().filter(|count| *count == 2));

    let Site { router, dir: _dir } = site;
    router.kill();
    rig::wait("the gateway has noticed", || rig::get(&first.ops(), "/readyz").body.find("not ready"));
    assert!(zones(&first).contains(&"b".to_owned()));
}

#[test]
fn a_gateway_that_fails_its_probes_is_listed_last_even_for_its_own_region() {
    let site = Site::start_with(&["--probes", "true"]);
    let _healthy = site.gateway("us", "a", "");
    let other = site.dir.path().join("other");
    Node::start(&other, &[]).kill(); // it has created keys
    let peer = site.router.peer();
    let keys = other.join("keys");
    let flags = ["--role", "gateway", "--node-id", "9", "--join", &peer, "--keys", path(&keys)];
    let place = ["--region", "eu", "--zone", "b", "--public-url", "https://b.example"];
    let wrong = Node::start(&site.dir.path().join("b"), &[&flags[..], &place].concat());
    await_zones(&wrong, &["a", "b"]);
    let first = || discover(&wrong.websocket(), "?region=eu", "", &[])["gateways"][0]["zone"].clone();
    rig::wait("the healthy one comes first", || (first() == "a").then_some(()));
}

//! Gateways that send clients elsewhere.

use throng_wire::Code;

use super::{Site, await_zones, upgrade};
use crate::assert_refused;
use crate::logins::probe::{Heard, Probe};
use crate::rig::{self, Node, PATIENCE};

/// Waits until a gateway turns clients away to the gateway of zone `b`.
fn await_referral(gateway: &Node) {
    let expected =
        "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 5\r\nLocation: wss://b.example:443/v1/ws\r\n";
    rig::wait("it names another gateway", || upgrade(gateway, "").starts_with(expected).then_some(()));
}

/// SPEC W-DISC-5.
#[test]
fn a_full_gateway_stays_at_its_mark_and_names_another() {
    let site = Site::start();
    let small = site.gateway("", "a", "sessions_high = 3");
    let _large = site.gateway("", "b", "");
    await_zones(&small, &["a", "b"]);
    // All upgrades come before the first token, so no report can have noticed the crowd.
    let mut crowd: Vec<_> = (0..8).map(|_| Probe::upgrade(&small.websocket())).collect();
    for (number, probe) in crowd.iter_mut().enumerate() {
        probe.authenticate(&site.token(&format!("user {number}")), b"");
    }
    let answers: Vec<_> = crowd.iter_mut().map(|probe| probe.receive(PATIENCE)).collect();
    let count = |heard| answers.iter().filter(|answer| **answer == Some(heard)).count();
    assert_eq!((count(Heard::Welcome), count(Heard::Close(Code::OVERLOADED))), (3, 5));
    await_zones(&small, &["b"]);
    await_referral(&small);
    drop(crowd);
    await_zones(&small, &["a", "b"]);
    rig::wait("it accepts clients again", || upgrade(&small, "").find(" 101 "));
}

#[test]
fn a_zone_is_drained_to_the_other_gateways_unless_it_is_the_last() {
    let site = Site::start();
    let first = site.gateway("eu", "a", "");
    let second = site.gateway("eu", "b", "");
    await_zones(&first, &["a", "b"]);
    let await_state = |state: &str, count| {
        let series = format!("throng_gateways{{state=\"{state}\"}}");
        rig::wait("the node knows", || site.router.metric(&series).ok().filter(|known| *known == count));
    };
    await_state("open", 2);
    let mut session = site.session(&first, "alice");
    assert_refused(&site.router.operate(&["drain", "--zone", "c"]), 1, &["no gateway is in zone"]);
    std::thread::scope(|scope| {
        let drain = scope.spawn(|| site.router.operate(&["drain", "--zone", "a", "--after", "3"]));
        assert_eq!(session.await_goaway(), ["wss://b.example:443/v1/ws"]);
        // Connections that never become sessions do not delay the end.
        let mut strangers = [None, None];
        let mut session = Some(session);
        while !drain.is_finished() {
            strangers.swap(0, 1);
            strangers[0] = std::net::TcpStream::connect(first.websocket()).ok();
            std::thread::sleep(std::time::Duration::from_millis(250));
            drop(session.take());
        }
        let said = drain.join().expect("no panic");
        assert!(said.code == Some(0) && said.stdout.ends_with("0 left\n"), "{}{}", said.stdout, said.stderr);
    });
    await_zones(&second, &["b"]);
    await_zones(&first, &["b"]);
    await_referral(&first);
    await_state("draining", 1);
    assert_refused(&site.router.operate(&["drain", "--zone", "b"]), 1, &["have room for 0"]);

    first.kill();
    let first = site.gateway("eu", "a", "");
    rig::wait("it knows where to send clients", || {
        await_zones(&second, &["b"]);
        let known = rig::status(&first.ops())?["gateways"].as_array()?.len();
        std::net::TcpStream::connect(first.websocket()).ok().filter(|_| known > 1)
    });
    await_referral(&first);
    await_zones(&first, &["b"]);
    await_state("lost", 1);
    await_state("draining", 1);
    let said = site.router.operate(&["drain", "--zone", "a", "--undo"]);
    assert!(
        said.code == Some(0) && said.stdout.contains("accepts clients again"),
        "{}{}",
        said.stdout,
        said.stderr
    );
    await_zones(&second, &["a", "b"]);
    site.session(&first, "alice");
}

#[test]
fn old_sessions_move_within_their_region_and_are_closed_if_they_stay() {
    let site = Site::start();
    let _others = [site.gateway("eu", "b", ""), site.gateway("us", "c", "")];
    let old = site.gateway("eu", "a", "session_age_max = \"2s\"");
    await_zones(&old, &["a", "b", "c"]);
    let mut session = rig::wait("GOAWAY names the gateways of the region", || {
        let mut session = site.session(&old, "alice");
        let mut urls = session.await_goaway();
        urls.sort();
        (urls == ["wss://a.example:443/v1/ws", "wss://b.example:443/v1/ws"]).then_some(session)
    });
    assert_eq!(session.await_close(), Some(Code::GOING_AWAY));
}

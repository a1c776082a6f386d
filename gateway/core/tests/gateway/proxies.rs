//! Clients behind reverse proxies and load balancers are limited by their own addresses.

use std::net::IpAddr;

use throng_gateway_core::{Denial, GatewayConfig, Proxies, Rate, SessionKey, Transport};

use crate::harness::{SHARDS, UPGRADE, World};

const NGINX: &str = "10.0.0.1";
const BALANCER: &str = "10.0.1.1";

fn ip(text: &str) -> IpAddr {
    text.parse().expect("an address")
}

/// Creates a gateway that accepts three connects from one address at once and trusts one proxy of each kind.
fn world() -> World {
    let network = |text: &str| vec![text.parse().expect("a network")];
    World::with(GatewayConfig {
        shards: SHARDS,
        connects_per_ip: Some(Rate { per_second: 1, burst: 3 }),
        proxies: Proxies { forwarded_for: network(NGINX), proxy_protocol: network(BALANCER) },
        ..GatewayConfig::default()
    })
}

/// Requests an upgrade with this `X-Forwarded-For`; returns the HTTP status.
fn upgrade(world: &mut World, key: SessionKey, forwarded_for: &str) -> String {
    let header = format!("X-Forwarded-For: {forwarded_for}\r\nHost:");
    world.bytes(key, UPGRADE.replace("Host:", &header).as_bytes());
    let http = world.clients[&key].http.as_ref().expect("an answer");
    http["HTTP/1.1 ".len()..][..3].to_owned()
}

/// Returns a PROXY header, version 2, for a client with this address.
fn proxy_header(client: [u8; 4]) -> Vec<u8> {
    let fixed = b"\r\n\r\n\0\r\nQUIT\n\x21\x11\x00\x0c";
    [&fixed[..], &client, &[10, 0, 1, 1, 0xc3, 0x50, 0x01, 0xbb]].concat()
}

#[test]
fn an_abuser_behind_an_http_proxy_is_limited_and_the_others_are_not() {
    let mut world = world();
    let mut through_nginx = |client: &str| {
        let key = world.connect_from(ip(NGINX), Transport::WebSocket);
        upgrade(&mut world, key, client)
    };
    // nginx appends the real address to the header that the attacker sent.
    let abuser = (0..6).map(|n| through_nginx(&format!("198.51.100.{n}, 192.0.2.66")));
    assert_eq!(abuser.collect::<Vec<_>>(), ["101", "101", "101", "429", "429", "429"]);
    for client in 0..200 {
        assert_eq!(through_nginx(&format!("192.0.3.{client}")), "101");
    }
    assert_eq!(world.denied, [(Denial::AddressRate, 0)]);
}

#[test]
fn an_untrusted_peer_cannot_claim_another_address() {
    let mut world = world();
    for n in 0..3 {
        let key = world.connect_from(ip("192.0.2.66"), Transport::WebSocket);
        assert_eq!(upgrade(&mut world, key, &format!("198.51.100.{n}")), "101");
    }
    assert!(world.gateway.handle_connect(world.now, Transport::WebSocket, ip("192.0.2.66")).is_err());
    let key = world.connect_from(ip("192.0.2.67"), Transport::WebSocket);
    assert!(!world.gateway.awaits_proxy_header(key));
}

#[test]
fn a_proxy_header_names_the_client_however_it_is_split() {
    let mut world = world();
    let header = proxy_header([192, 0, 2, 66]);
    for cut in [1, 13, header.len()] {
        let key = world.connect_from(ip(BALANCER), Transport::WebSocket);
        let (first, rest) = header.split_at(cut);
        assert_eq!(world.gateway.handle_proxy_header(world.now, key, first), Ok(cut));
        if !rest.is_empty() {
            assert!(world.gateway.awaits_proxy_header(key));
            let rest = [rest, b"GET"].concat();
            assert_eq!(world.gateway.handle_proxy_header(world.now, key, &rest), Ok(header.len() - cut));
        }
        assert!(!world.gateway.awaits_proxy_header(key) && world.gateway.partial_bytes() == 0);
        assert_eq!(
            upgrade(&mut world, key, "198.51.100.1"),
            "101",
            "its X-Forwarded-For is its own invention"
        );
    }
    let mut connect = |first: &[u8]| {
        let key = world.connect_from(ip(BALANCER), Transport::WebSocket);
        world.gateway.handle_proxy_header(world.now, key, first)
    };
    assert_eq!(connect(&header), Err(Denial::AddressRate));
    assert_eq!(connect(&proxy_header([192, 0, 2, 67])), Ok(header.len()));
    assert_eq!(connect(UPGRADE.as_bytes()), Err(Denial::ProxyHeader));
}

#[test]
fn an_http_proxy_behind_a_balancer_is_supported() {
    let mut world = world();
    for n in 0..10 {
        let key = world.connect_from(ip(BALANCER), Transport::WebSocket);
        let header = proxy_header([10, 0, 0, 1]);
        assert_eq!(world.gateway.handle_proxy_header(world.now, key, &header), Ok(header.len()));
        assert_eq!(upgrade(&mut world, key, &format!("192.0.2.{n}")), "101");
    }
}

/// SPEC W-DISC-2.
#[test]
fn an_upgrade_through_a_proxy_that_is_not_listed_counts_as_indirect() {
    let mut world = World::new();
    let key = world.connect(Transport::WebSocket);
    assert_eq!(upgrade(&mut world, key, "198.51.100.1"), "101");
    assert_eq!(world.gateway.counters().indirect, 1);
}

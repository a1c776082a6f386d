//! Sessions over QUIC.

use std::net::UdpSocket;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use futures_util::future::join_all;
use throng_base::Tick;
use throng_gateway::{LoopConfig, LoopInput, Routers};
use throng_gateway_core::GatewayConfig;
use throng_wire::frame::Hello;
use throng_wire::{ChannelId, Code, Frame};

use crate::client::{quic, quic_endpoint, quic_through};
use crate::fixture::{Running, config, drain, identity, machine, quic_loops, quic_over, quic_with, run};
use crate::router::InProcess;

#[test]
fn a_session_publishes_and_receives() {
    let identity = identity();
    let gateway = quic_with(machine(), &identity);
    run(async {
        let mut client = quic(gateway.address, &identity).await;
        client.greet_and_expect_welcome("alice:1").await;
        client.publish_and_receive(ChannelId([1; 16]), 100, 200).await;
        // More than one flow-control window in each direction.
        client.publish_and_receive(ChannelId([2; 16]), 20, 60_000).await;
    });
}

#[test]
fn a_loop_that_ticks_answers_every_session() {
    let identity = identity();
    let (sink, start) = InProcess::new();
    // As one of many loops, it ticks even at the rate of a slow machine.
    let tick = Tick::new(Duration::from_millis(4), 1_000);
    let config = LoopConfig { tick, ..config(machine(), Routers::InProcess(Box::new(sink))) };
    let gateway = quic_over(config, &identity);
    start(gateway.handle());
    run(async {
        let mut clients = Vec::new();
        for number in 0..40 {
            let mut client = quic(gateway.address, &identity).await;
            client.greet_and_expect_welcome(&format!("user{number}:1")).await;
            clients.push(client);
        }
        let chats = clients
            .iter_mut()
            .zip(1..)
            .map(|(client, n)| client.publish_and_receive(ChannelId([n; 16]), 100, 20));
        join_all(chats).await;
    });
}

#[test]
fn close_codes_are_application_error_codes_and_follow_the_close_frame() {
    let identity = identity();
    let gateway = quic_with(machine(), &identity);
    run(async {
        for (token, code) in [("expired", 22), ("nonsense", 21)] {
            let mut client = quic(gateway.address, &identity).await;
            client.greet(token).await;
            assert_eq!(client.read_to_end().await, (vec!["CLOSE".to_owned()], code), "{token}");
        }
    });
}

/// SPEC W-ORD-5: the configured timeout applies on QUIC too.
#[test]
fn a_client_without_a_stream_has_the_same_deadline_as_one_without_a_websocket() {
    let identity = identity();
    // It is longer than the default, so that a lower bound tells them apart on any machine.
    let upgrade_timeout = machine().upgrade_timeout + Duration::from_secs(2);
    let gateway = quic_with(GatewayConfig { upgrade_timeout, ..machine() }, &identity);
    run(async {
        let begin = Instant::now();
        let client = quic(gateway.address, &identity).await; // a stream starts with its first byte
        let closed = client.carrier.connection.closed().await;
        assert!(closed.to_string().contains("closed by peer: 6"), "{closed}");
        assert!(begin.elapsed() > upgrade_timeout - Duration::from_secs(1));
    });
}

/// An evicted client gets no CLOSE frame, so the connection's code has to make it reconnect. NORMAL would mean to give
/// up (SPEC W-ERR-2).
#[test]
fn an_evicted_client_is_told_to_reconnect() {
    let identity = identity();
    let gateway = quic_with(GatewayConfig { unauthenticated_max: 1, ..machine() }, &identity);
    run(async {
        let mut stranger = quic(gateway.address, &identity).await;
        stranger.send(&[Frame::Hello(Hello { version_min: 1, version_max: 1, client: "test" })]).await;
        while gateway.handle().stats().connects.load(Ordering::Relaxed) == 0 {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        let mut newcomer = quic(gateway.address, &identity).await;
        newcomer.greet_and_expect_welcome("alice:1").await;
        assert_eq!(stranger.read_to_end().await, (vec![], Code::OVERLOADED.0.into()));
    });
}

/// SPEC W-QUIC-2.
#[test]
fn only_one_stream_is_allowed() {
    let identity = identity();
    let gateway = quic_with(machine(), &identity);
    run(async {
        for is_bidirectional in [true, false] {
            let mut client = quic(gateway.address, &identity).await;
            client.greet_and_expect_welcome("alice:1").await;
            let connection = client.carrier.connection.clone();
            let mut second = match is_bidirectional {
                true => connection.open_bi().await.expect("WebTransport needs it").0,
                false => connection.open_uni().await.expect("HTTP/3 needs it"),
            };
            second.write_all(b"x").await.expect("written");
            assert_eq!(
                connection.closed().await.to_string(),
                format!("closed by peer: {}", Code::PROTOCOL.0)
            );
        }
    });
}

#[test]
fn another_protocol_is_refused() {
    let identity = identity();
    let gateway = quic_with(machine(), &identity);
    run(async {
        let endpoint = quic_endpoint(&identity, b"h2");
        let error =
            endpoint.connect(gateway.address, "localhost").expect("started").await.expect_err("refused");
        // no_application_protocol (RFC 7301 §3.2), as a crypto error (RFC 9001 §4.8).
        assert!(error.to_string().contains("error 120"), "{error}");
    });
}

#[test]
fn a_client_that_leaves_is_forgotten() {
    let identity = identity();
    let gateway = quic_with(machine(), &identity);
    run(async {
        let mut client = quic(gateway.address, &identity).await;
        client.greet_and_expect_welcome("alice:1").await;
        assert_eq!(gateway.handle().stats().sessions(), 1);
        gateway.wait_until_held("connections", 5_000..=9_000);
        client.carrier.connection.close(0u32.into(), b"");
        while gateway.handle().stats().sessions() > 0 {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    });
    gateway.wait_until_held("connections", 0..=0);
}

/// RFC 9000 §9: packets belong to a connection by its connection id, not by the client's address.
#[test]
fn clients_that_change_their_port_keep_their_sessions() {
    const CLIENTS: u8 = 20;
    let identity = identity();
    let gateway = quic_with(machine(), &identity);
    run(async {
        let endpoint = quic_endpoint(&identity, b"throng/1");
        let mut clients = vec![];
        for number in 0..CLIENTS {
            let mut client = quic_through(&endpoint, gateway.address).await;
            client.greet_and_expect_welcome(&format!("user{number}:1")).await;
            client.publish_and_receive(ChannelId([number; 16]), 10, 200).await;
            clients.push(client);
        }
        for round in 1..4 {
            endpoint.rebind(UdpSocket::bind("127.0.0.1:0").expect("bound")).expect("rebound");
            for (number, client) in (0..).zip(&mut clients) {
                let first = 1 + round * 10;
                client.publish_and_receive_from(ChannelId([number; 16]), first, 10, 200).await;
            }
        }
        let handle = gateway.handle();
        let connects = handle.stats().connects.load(Ordering::Relaxed);
        assert_eq!((connects, handle.stats().sessions()), (CLIENTS.into(), CLIENTS.into()));
    });
}

/// The kernel would choose a loop by the client's address, but connection ids route packets to the right loop.
#[test]
fn clients_that_change_their_port_stay_with_their_loop() {
    const CLIENTS: u8 = 24;
    let identity = identity();
    let loops = quic_loops(3, &identity);
    run(async {
        let mut clients = vec![];
        for number in 0..CLIENTS {
            let endpoint = quic_endpoint(&identity, b"throng/1");
            let mut client = quic_through(&endpoint, loops[0].address).await;
            client.greet_and_expect_welcome(&format!("user{number}:1")).await;
            clients.push((endpoint, client));
        }
        let figures = || {
            let handles = loops.iter().map(Running::handle);
            let figures = handles.map(|h| (h.stats().connects.load(Ordering::Relaxed), h.stats().sessions()));
            figures.collect::<Vec<_>>()
        };
        let before = figures();
        assert_eq!(before.iter().map(|(connects, _)| connects).sum::<u64>(), u64::from(CLIENTS));
        // The chance that all are in one loop is 1 in 10^11.
        assert!(before.iter().filter(|(connects, _)| *connects > 0).count() > 1, "{before:?}");
        for round in 0..4 {
            for (number, (endpoint, client)) in (0..).zip(&mut clients) {
                endpoint.rebind(UdpSocket::bind("127.0.0.1:0").expect("bound")).expect("rebound");
                let first = 1 + round * 5;
                client.publish_and_receive_from(ChannelId([number; 16]), first, 5, 200).await;
            }
        }
        assert_eq!(figures(), before);
    });
}

#[test]
fn a_draining_gateway_closes_its_sessions_and_accepts_no_new_ones() {
    let identity = identity();
    let gateway = quic_with(machine(), &identity);
    run(async {
        let mut client = quic(gateway.address, &identity).await;
        client.greet_and_expect_welcome("alice:1").await;
        gateway.handle().send(LoopInput::Drain(drain())).expect("room");
        let (frames, code) = client.read_to_end().await;
        assert_eq!((frames, code), (vec!["GOAWAY".to_owned(), "CLOSE".to_owned()], 1));
        let endpoint = quic_endpoint(&identity, b"throng/1");
        assert!(endpoint.connect(gateway.address, "localhost").expect("started").await.is_err());
    });
}

//! Sessions in the JSON form.

use throng_gateway_core::{Denial, GatewayConfig, SessionKey, Transport};
use throng_wire::Code;
use throng_wire::frame::DeviceList;
use throng_ws::Opcode;

use crate::harness::{NODE, SHARDS, UPGRADE, World, channel, masked, user};

fn upgrade(world: &mut World, offered: &str) -> SessionKey {
    let key = world.connect(Transport::WebSocket);
    world.bytes(key, UPGRADE.replace("throng.v1.bin", offered).as_bytes());
    key
}

fn say(world: &mut World, key: SessionKey, text: &str) -> Vec<String> {
    world.bytes(key, &masked(Opcode::Text, true, text.as_bytes()));
    world.received(key)
}

/// Opens a session of Alice that is subscribed to channel 1.
fn session(world: &mut World) -> SessionKey {
    let key = upgrade(world, "throng.v1.json");
    let token = world.token("alice", 3_600_000);
    world.router.add(1, &["alice"]);
    say(world, key, r#"{"type":"HELLO"}"#);
    let auth = format!(r#"{{"type":"AUTH","token":"{}"}}"#, String::from_utf8_lossy(&token));
    assert!(say(world, key, &auth)[0].starts_with(r#"{"type":"WELCOME","version":1,"#));
    let subscribe = format!(r#"{{"type":"SUBSCRIBE","channel":"{}"}}"#, channel(1));
    assert!(say(world, key, &subscribe)[0].starts_with(r#"{"type":"SUBSCRIBED","request":0,"#));
    key
}

/// SPEC W-JSON-1.
#[test]
fn sessions_of_both_forms_talk_to_each_other_however_a_message_is_split() {
    let mut world = World::new();
    let json = session(&mut world);
    let binary = world.login_websocket("bob");
    world.router.add(1, &["bob"]);
    world.subscribe(binary, 1, 1);
    let publish =
        format!(r#"{{"type":"PUBLISH","channel":"{}","client_msg_id":7,"text":"Grüße"}}"#, channel(1));
    let (first, rest) = publish.as_bytes().split_at(publish.len() - 4);
    let bytes = [masked(Opcode::Text, false, first), masked(Opcode::Continuation, true, rest)].concat();
    bytes.chunks(5).for_each(|piece| world.bytes(json, piece));
    assert_eq!(world.received(binary)[1..], ["DELIVER 1.1 Grüße"]);
    let frames = world.received(json);
    assert!(frames[0].contains(r#""client_msg_id":7,"seq":1,"#) && frames[1].ends_with(r#""text":"Grüße"}"#));
    assert_eq!(world.gateway.partial_bytes(), 0);

    world.payload(json, &[3, 8, 0, 0]);
    assert_eq!(world.closed, [(json, Code::PROTOCOL)]);
    let both = upgrade(&mut world, "throng.v1.json, throng.v1.bin");
    assert!(world.clients[&both].http.as_ref().is_some_and(|head| head.contains("throng.v1.bin")));
}

/// SPEC W-JSON-7.
#[test]
fn a_mistake_is_named_and_ends_only_a_session_that_is_not_open() {
    let mut world = World::new();
    let key = session(&mut world);
    let [error] = &say(&mut world, key, r#"{"type":"FETCH","request":4}"#)[..] else { panic!("one frame") };
    assert!(
        error.starts_with(r#"{"type":"ERROR","request":4,"code":"protocol","#)
            && error.contains("field channel")
    );
    let publish =
        |fields| format!(r#"{{"type":"PUBLISH","channel":"{}","client_msg_id":9,{fields}}}"#, channel(1));
    let refusal = format!(r#"{{"type":"ERROR","channel":"{}","client_msg_id":9,"#, channel(1));
    assert!(say(&mut world, key, &publish(r#""txt":"""#))[0].starts_with(&refusal));
    assert!(say(&mut world, key, &publish(r#""text":"cut \ud83d""#))[1].ends_with("cut \u{fffd}\"}"));
    assert!(say(&mut world, key, "hello?")[0].contains("not JSON"));
    assert!(say(&mut world, key, &"[".repeat(100_000))[0].contains("levels"));
    assert!(say(&mut world, key, &format!("[{}0]", "0,".repeat(5_000)))[0].contains("values"));
    assert_eq!(
        say(&mut world, key, r#"{"type":"PING","wants_answer":true}"#),
        [r#"{"type":"PONG","nonce":0}"#]
    );

    let stranger = upgrade(&mut world, "throng.v1.json");
    assert!(say(&mut world, stranger, r#"{"type":"HELLO","client":1}"#)[0].contains("field client"));
    assert_eq!((&world.closed, &world.denied), (&vec![(stranger, Code::PROTOCOL)], &vec![(Denial::Json, 0)]));
}

/// SPEC W-JSON-6.
#[test]
fn messages_and_their_frames_have_a_limit() {
    let mut world = World::new();
    let publish = |length| {
        format!(
            r#"{{"type":"PUBLISH","channel":"{}","client_msg_id":1,"data":"{}"}}"#,
            channel(1),
            "A".repeat(length)
        )
    };
    let key = session(&mut world);
    assert!(say(&mut world, key, &publish(65_535 / 3 * 4))[0].starts_with(r#"{"type":"ACK""#));
    for text in [publish(100_000), " ".repeat(140_000)] {
        let key = session(&mut world);
        assert!(say(&mut world, key, &text)[0].contains("frame_too_large"));
    }
}

#[test]
fn the_queue_of_a_slow_reader_counts_the_bytes_of_the_text() {
    let mut world = World::new();
    let key = session(&mut world);
    world.stuck.insert(key);
    (0..100).for_each(|_| world.event(1, &"\"".repeat(1_000)));
    let queued = world.gateway.queue_len(key);
    world.unstick(key);
    let mut frames = world.received(key);
    assert!(frames.pop().is_some_and(|last| last.starts_with(r#"{"type":"LAGGED""#)));
    assert_eq!(frames.iter().map(|text| 4 + text.len()).sum::<usize>(), queued);
    assert!((48 << 10..=64 << 10).contains(&queued), "{queued}");
}

#[test]
fn an_answer_costs_more_than_in_the_binary_form() {
    let mut config = GatewayConfig { shards: SHARDS, ..GatewayConfig::default() };
    config.allowances.reads = Some(throng_base::Rate::per_second(1, 24));
    let mut world = World::with(config);
    let key = session(&mut world);
    world.is_answering = false;
    let ask = format!(r#"{{"type":"DEVICES","user":"{}"}}"#, user("alice"));
    say(&mut world, key, &ask);
    let (_, request) = world.requests().pop().expect("it is forwarded");
    world.reply(
        NODE,
        request.id,
        Ok(DeviceList { user_key: vec![0; 20_000].into(), devices: Vec::new() }.into()),
    );
    assert!(say(&mut world, key, &ask).concat().contains("allowances.reads"));
}

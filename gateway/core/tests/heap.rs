//! Heap use of an idle session, measured by the allocator of this test binary.
#![allow(unsafe_code)] // required for GlobalAlloc; it only counts and forwards

use std::alloc::{GlobalAlloc, Layout, System};
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use throng_base::Instant;
use throng_gateway_core::{Claims, Gateway, GatewayConfig, Output, SessionKey, Transport};
use throng_wire::frame::{Auth, Frame, Hello, Registered, Subscribe, Subscribed};
use throng_wire::link::{Answer, Op, Reply, ToGateway, ToRouter};
use throng_wire::{
    Attributes, ChannelId, DeviceId, Epoch, Event, EventKind, MemberNo, NodeId, Reach, RequestId, Seq,
    ServerTs, ShardId, Tenant, UserId, UserSeq,
};
use throng_ws::{Header, Opcode, apply_mask, encode_header};

struct Counting;

static LIVE: AtomicUsize = AtomicUsize::new(0);

// SAFETY: every call goes to `System` with the same arguments; counting touches no memory that it manages.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        LIVE.fetch_add(layout.size(), Ordering::Relaxed);
        // SAFETY: the caller's guarantees apply to `System` as well.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        LIVE.fetch_sub(layout.size(), Ordering::Relaxed);
        // SAFETY: the caller's guarantees apply to `System` as well.
        unsafe { System.dealloc(pointer, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: Counting = Counting;

const NODE: NodeId = NodeId(1);
const SESSIONS: usize = 10_000;
const SHARDS: u32 = 64;

/// Tests run one at a time, because the allocator counts for all threads.
static ONE_AT_A_TIME: Mutex<()> = Mutex::new(());

/// Carries out outputs like a router and a driver, without keeping any data.
fn pump(gateway: &mut Gateway, now: Instant, user: UserId) {
    while let Some(output) = gateway.poll_output() {
        match output {
            Output::Write { session } => {
                gateway.handle_written(now, session, gateway.queue_len(session));
            }
            Output::Authenticate { session, .. } => {
                let claims = Claims {
                    tenant: Tenant(0),
                    user,
                    device: DeviceId(1),
                    expires_ms: 1 << 40,
                    issued_s: 0,
                    is_account: false,
                    reach: Reach::Usual,
                };
                gateway.handle_authenticated(now, session, Ok(claims), &[]);
            }
            Output::ToRouter { node, message: ToRouter::Request(request) } => {
                let answer = match request.op {
                    Op::Register(_) => {
                        Answer::Registered(Registered { user_seq: UserSeq(1), hides_reads: false })
                    }
                    Op::Subscribe(Subscribe { channel, .. }) => Answer::Subscribed(Subscribed {
                        channel,
                        messages: 0,
                        head: Seq(1),
                        member: MemberNo(1),
                    }),
                    op => panic!("unexpected request: {op:?}"),
                };
                gateway.handle_router(
                    now,
                    node,
                    ToGateway::Reply(Reply { id: request.id, result: Ok(answer) }),
                );
            }
            Output::ToRouter { .. } | Output::Sent { .. } => {}
            Output::Close { code, .. } => panic!("closed: {code}"),
            Output::Abort { .. } => panic!("aborted"),
            Output::HandOver { .. } | Output::Answered { .. } => panic!("no HTTP request was made"),
            Output::Denied { denial, .. } => panic!("refused: {}", denial.sentence()),
        }
    }
}

fn send(gateway: &mut Gateway, now: Instant, key: SessionKey, frames: &[Frame<'_>], user: UserId) {
    let payload: Vec<u8> = frames.iter().flat_map(|frame| frame.encoded().to_vec()).collect();
    let mask = [1, 2, 3, 4];
    let mut bytes = Vec::new();
    encode_header(
        &mut bytes,
        Header { fin: true, opcode: Opcode::Binary, len: payload.len(), mask: Some(mask) },
    );
    let at = bytes.len();
    bytes.extend_from_slice(&payload);
    let _ = apply_mask(&mut bytes[at..], mask);
    gateway.handle_bytes(now, key, &mut bytes);
    pump(gateway, now, user);
}

fn connect(gateway: &mut Gateway, now: Instant, user: UserId) -> SessionKey {
    let peer = IpAddr::V4(Ipv4Addr::LOCALHOST);
    let key = gateway.handle_connect(now, Transport::WebSocket, peer).expect("room");
    let mut upgrade = b"GET /v1/ws HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\
        Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\
        Sec-WebSocket-Protocol: throng.v1.bin\r\n\r\n"
        .to_vec();
    gateway.handle_bytes(now, key, &mut upgrade);
    let hello = Frame::Hello(Hello { version_min: 1, version_max: 1, client: "x" });
    send(
        gateway,
        now,
        key,
        &[hello, Frame::Auth(Auth { token: b"t", ticket: b"", is_invisible: false })],
        user,
    );
    key
}

fn subscribe(gateway: &mut Gateway, now: Instant, key: SessionKey, channel: ChannelId, user: UserId) {
    let subscribe = Subscribe { channel, after: Seq(0), epoch: Epoch(1), wants_digests: false };
    send(gateway, now, key, &[Frame::Request(RequestId(1), subscribe.into())], user);
}

fn user(n: usize) -> UserId {
    UserId((n as u128).to_be_bytes())
}

/// Creates a gateway with one node that leads all shards.
fn gateway(now: Instant) -> Gateway {
    let config = GatewayConfig { shards: SHARDS, ..GatewayConfig::default() };
    let mut gateway = Gateway::new(config, 1, now);
    gateway.handle_router_up(now, NODE);
    let shards = (0..SHARDS).map(|shard| (ShardId(shard), Some(NODE), 1)).collect();
    gateway.handle_router(now, NODE, ToGateway::Leads { shards });
    pump(&mut gateway, now, UserId::NIL);
    gateway
}

#[test]
fn a_session_that_does_not_read_holds_at_most_64_kib() {
    const READERS: usize = 200;
    let _alone = ONE_AT_A_TIME.lock();
    let now = Instant::from_millis(1);
    for body_len in [0, 16, 128, 1_000, 10_000] {
        let mut gateway = gateway(now);
        let keys: Vec<SessionKey> = (0..READERS).map(|n| connect(&mut gateway, now, user(n))).collect();
        for (n, key) in keys.iter().enumerate() {
            // Each session has its own channel, the most expensive case, because no frame is shared.
            subscribe(&mut gateway, now, *key, ChannelId((n as u128 + 1).to_be_bytes()), user(n));
        }
        let before = LIVE.load(Ordering::Relaxed);
        for seq in 2..2_000 {
            for n in 0..READERS {
                let sender = MemberNo(1);
                let ts = ServerTs(1);
                let kind = EventKind::MESSAGE;
                let event = Event {
                    seq: Seq(seq),
                    kind,
                    sender,
                    ts,
                    origin: None,
                    attributes: Attributes::NONE,
                    body: vec![0; body_len].into(),
                };
                let channel = ChannelId((n as u128 + 1).to_be_bytes());
                gateway.handle_router(now, NODE, ToGateway::Deliver { channel, event, sender: UserId::NIL });
            }
            while gateway.poll_output().is_some() {} // the transports accept nothing
        }
        let each = (LIVE.load(Ordering::Relaxed) - before) / READERS;
        println!("heap bytes of a session that does not read, bodies of {body_len} bytes: {each}");
        assert!(gateway.counters().deliveries_dropped > 0, "more than fits");
        assert!((40_000..=65_536).contains(&each), "{each} bytes with bodies of {body_len}");
    }
}

#[test]
fn an_idle_session_costs_at_most_400_bytes() {
    let _alone = ONE_AT_A_TIME.lock();
    let now = Instant::from_millis(1);
    let mut gateway = gateway(now);

    let before = LIVE.load(Ordering::Relaxed);
    let keys: Vec<SessionKey> = (0..SESSIONS).map(|n| connect(&mut gateway, now, user(n))).collect();
    let of_keys = keys.capacity() * size_of::<SessionKey>();
    let idle = (LIVE.load(Ordering::Relaxed) - before - of_keys) / SESSIONS;

    // Pairs of sessions share a channel.
    for (n, key) in keys.iter().enumerate() {
        let pair = ChannelId(((n / 2) as u128 + 1).to_be_bytes());
        subscribe(&mut gateway, now, *key, pair, user(n));
    }
    let watching = (LIVE.load(Ordering::Relaxed) - before - of_keys) / SESSIONS;
    println!("heap bytes per session: {idle} idle, {watching} watching one channel of two");
    assert_eq!((gateway.channel_count(), gateway.pending_count()), (SESSIONS / 2, 0));
    assert!(idle <= 300, "{idle} bytes per idle session");
    assert!(watching <= 400, "{watching} bytes per session that watches a channel");

    for key in keys {
        gateway.handle_disconnect(now, key);
    }
    pump(&mut gateway, now, UserId::NIL);
    assert_eq!((gateway.session_count(), gateway.channel_count(), gateway.queued_bytes()), (0, 0, 0));
}

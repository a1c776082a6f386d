//! Measures how fast entries are applied. It checks no guarantee and runs by hand: `cargo test --release -p
//! throng-router-core --test it -- --ignored --nocapture speed`.

use std::time::Instant;

use throng_router_core::Applied;
use throng_router_core::entry::{Create, EntryBuilder};
use throng_router_core::machines::{Machines, MemoryLimits, NoEffects};
use throng_router_core::salt::Salt;
use throng_storage_core::state::StateWrite;
use throng_wire::frame;
use throng_wire::ids::*;
use throng_wire::{Attempt, EventKind};
use throng_wire::{Attributes, AttributesRef};

use crate::harness::{Disk, SHARD};

const CHANNELS: u64 = 1_000;
const ENTRIES: u64 = 200;
const PER_ENTRY: u64 = 2_000;

fn id(n: u64) -> [u8; 16] {
    let mut id = [3u8; 16];
    id[..8].copy_from_slice(&n.wrapping_mul(0x9e37_79b9_7f4a_7c15).to_be_bytes());
    id
}

/// The two members of a direct channel.
fn users(channel: u64) -> (UserId, UserId) {
    (UserId(id(2 * channel + 1)), UserId(id(2 * channel + 2)))
}

fn direct(channel: u64) -> ChannelId {
    let (a, b) = users(channel);
    ChannelId::direct(a, b)
}

#[test]
#[ignore = "a measurement: cargo test --release -p throng-router-core --test it -- --ignored speed"]
fn speed_of_apply_with_write_behind() {
    let disk = Disk::default();
    let mut machines = Machines::load(disk.clone(), &[0], 1, MemoryLimits::default()).expect("an empty disk");
    let mut outcomes = Vec::new();
    let mut index = 0;
    let mut apply = |machines: &mut Machines<Disk>, entry: EntryBuilder| {
        index += 1;
        outcomes.clear();
        let payload = entry.seal(ServerTs(index));
        let begin = Instant::now();
        machines
            .apply(SHARD, Applied { index, term: 1 }, &payload, &mut outcomes, &mut NoEffects)
            .expect("a valid entry");
        begin.elapsed()
    };
    let mut entry = EntryBuilder::new();
    for n in 0..CHANNELS {
        let (a, b) = users(n);
        let channel = direct(n);
        let class = frame::ChannelClass::Direct;
        entry.create(&Create {
            channel,
            tenant: Tenant(0),
            user: a,
            class,
            members: vec![b],
            needs_consent: false,
        });
    }
    apply(&mut machines, entry);
    let channels: Vec<_> = (0..CHANNELS).map(|n| (direct(n), users(n))).collect();
    let mut applying = std::time::Duration::ZERO;
    let mut cutting = std::time::Duration::ZERO;
    let mut rows = 0;
    let mut cuts = 0;
    for n in 0..ENTRIES {
        let mut entry = EntryBuilder::new();
        for k in 0..PER_ENTRY {
            let message = n * PER_ENTRY + k;
            let (channel, (a, b)) = channels[(message % CHANNELS) as usize];
            let from = if (message / CHANNELS).is_multiple_of(2) { a } else { b };
            let id = ClientMsgId(message);
            let sent = (id, Attempt::first(id));
            let content = (EventKind::MESSAGE, AttributesRef::NONE, &[7; 190][..]);
            entry.publish(channel, (Tenant(0), from), DeviceId(1), sent, Salt::NONE, content);
        }
        applying += apply(&mut machines, entry);
        if machines.wants_flush() {
            let begin = Instant::now();
            let (token, batch) = machines.cut();
            cutting += begin.elapsed();
            rows += batch.len();
            cuts += 1;
            // Drop the batch, because a disk thread would write it: only the router's thread is measured.
            drop(batch);
            disk.0.borrow_mut().flush().expect("memory does not fail");
            machines.handle_flushed(token);
        }
    }
    let messages = ENTRIES * PER_ENTRY;
    let rate = |time: std::time::Duration| (messages as f64 / time.as_secs_f64()) as u64;
    println!("apply: {} sends/s", rate(applying));
    println!("cut: {rows} rows in {cuts} batches, {:?} each", cutting / cuts);
    println!("apply and cut: {} sends/s", rate(applying + cutting));
}

#[test]
#[ignore = "a measurement: cargo test --release -p throng-router-core --test it -- --ignored speed"]
fn speed_of_a_whole_node_on_one_core() {
    use throng_wire::link::{Op, Request, ToRouter};

    use crate::world::{GATEWAY, World};

    let mut world = World::new(1, 64);
    for n in 0..CHANNELS {
        let (a, b) = users(n);
        let op = Op::Create(frame::Create {
            channel: direct(n),
            class: frame::ChannelClass::Direct,
            members: vec![b],
        });
        world.call(a, op).expect("a new channel");
    }
    world.pass_ms(2_000);
    world.node(1).heard.clear();
    let channels: Vec<_> = (0..CHANNELS).map(|n| (direct(n), users(n).0)).collect();
    let body = bytes::Bytes::from(vec![7; 190]);
    let begin = Instant::now();
    for n in 0..ENTRIES {
        for k in 0..PER_ENTRY {
            let message = n * PER_ENTRY + k;
            let (channel, user) = channels[(message % CHANNELS) as usize];
            let kind = EventKind::MESSAGE;
            let body = body.clone();
            let client_msg_id = ClientMsgId(message);
            let attempt = Attempt::first(client_msg_id);
            let op =
                Op::Publish { channel, client_msg_id, attempt, kind, attributes: Attributes::NONE, body };
            let request = Request {
                id: message,
                tenant: Tenant(0),
                user,
                device: DeviceId(1),
                needs_consent: false,
                op,
            };
            let now = world.now;
            world.node(1).router.handle_gateway(now, GATEWAY, ToRouter::Request(request));
        }
        world.pass_ms(2);
        let answered = std::mem::take(&mut world.node(1).heard);
        assert_eq!(
            answered.len() as u64,
            PER_ENTRY,
            "all are answered at once, and there are no subscribers"
        );
    }
    let rate = (ENTRIES * PER_ENTRY) as f64 / begin.elapsed().as_secs_f64();
    println!("whole node, Raft and state map in memory: {} sends/s", rate as u64);
}

//! Write-behind: whatever was flushed before a crash, replay ends in the same state as applying without one.

use proptest::prelude::*;
use throng_router_core::entry::Command;
use throng_router_core::machines::MemoryLimits;
use throng_storage_core::state::StateWrite;
use throng_wire::frame::{Measure, Role};
use throng_wire::ids::*;
use throng_wire::{Content, Setting};

use crate::changes::{edit, page, publish, react};
use crate::harness::*;
use crate::settings::{configure, moderate};

#[derive(Clone, Debug)]
enum Step {
    Apply(Vec<Command>),
    Flush,
    /// The machine crashes after a batch is written but before its flush has completed.
    WriteOnly,
    /// The same, but the store had flushed the batch on its own.
    WriteKept,
    Crash,
}

pub(crate) fn command() -> impl Strategy<Value = Command> {
    let c = 1..4u8;
    let u = 1..5u8;
    prop_oneof![
        1 => (c.clone(), u.clone(), u.clone()).prop_map(|(c, a, b)| group(c, &[a, b])),
        1 => (c.clone(), u.clone(), u.clone()).prop_map(|(c, a, b)| join(channel(c), user(a), user(b))),
        1 => (c.clone(), u.clone(), u.clone()).prop_map(|(c, a, b)| leave(channel(c), user(a), user(b))),
        6 => (c, u, 0..2u64, 1..60u64).prop_map(|(c, a, device, id)| {
            send_from(channel(c), user(a), device, id, &"x".repeat(id as usize))
        }),
        4 => (1..4u8, 1..5u8, 1..60u64, 1..40u64, 0..4u8).prop_map(|(c, a, id, target, what)| {
            let content = match what {
                0 => edit(target, &"y".repeat(id as usize)),
                1 => Content::deletion(Seq(target)),
                _ => react(target, what == 2, "👍"),
            };
            publish(channel(c), user(a), id, content)
        }),
        2 => (1..4u8, 1..5u8, 1..5u8, 0..6u8).prop_map(|(c, a, b, what)| match what {
            0 => configure(channel(c), a, &[Setting::Name(b.to_string().into())]),
            1 => configure(channel(c), a, &[Setting::SlowMode(b.into()), Setting::HideHistory(b % 2 == 0)]),
            2 => configure(channel(c), a, &[Setting::Name("".into()), Setting::SlowMode(0)]),
            3 => moderate(channel(c), a, b, Measure::Role(Role::Admin)),
            4 => moderate(channel(c), a, b, Measure::Mute(ServerTs::MAX)),
            _ => moderate(channel(c), a, b, Measure::Ban(ServerTs(2_000))),
        }),
    ]
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        6 => prop::collection::vec(command(), 1..6).prop_map(Step::Apply),
        2 => Just(Step::Flush),
        1 => Just(Step::WriteOnly),
        1 => Just(Step::WriteKept),
        1 => Just(Step::Crash),
    ]
}

/// The complete visible state of a replica.
pub(crate) fn view(replica: &mut Replica) -> impl PartialEq + std::fmt::Debug {
    let users = || (1..5).map(user);
    let mut seen = Vec::new();
    for c in (1..4).map(channel) {
        let chain = replica.machines.read_chain(&c).expect("readable");
        let histories: Vec<_> = users().map(|user| replica.history(c, user)).collect();
        let members = (1..5).filter(|&n| !histories[usize::from(n) - 1].is_empty());
        let current: Vec<_> = members.map(|n| page(replica, c, n, true)).collect();
        let mut settings = |user| replica.machines.read_settings(&c, Tenant(0), &user, ServerTs(0));
        let settings: Vec<_> = users().map(|user| settings(user).expect("readable")).collect();
        seen.push((chain, histories, current, settings));
    }
    let inboxes: Vec<_> = users().map(|user| crate::inbox::rows_of(replica, user)).collect();
    (seen, inboxes)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(120))]

    #[test]
    fn crash_and_replay_equal_straight_application(steps in prop::collection::vec(step(), 1..40)) {
        let tiny = MemoryLimits { event_bytes: 300, object_bytes: 2_000 };
        let mut straight = Replica::new();
        let mut crashing = Replica::with_memory(tiny);
        for step in steps {
            match step {
                Step::Apply(commands) => {
                    prop_assert_eq!(straight.apply(&commands), crashing.apply(&commands));
                }
                Step::Flush => crashing.flush(),
                Step::WriteOnly => {
                    crashing.write_without_flush();
                    crashing.crash_and_replay();
                }
                Step::WriteKept => {
                    crashing.write_without_flush();
                    crashing.disk.0.borrow_mut().flush().expect("memory does not fail");
                    crashing.crash_and_replay();
                }
                Step::Crash => crashing.crash_and_replay(),
            }
        }
        prop_assert_eq!(view(&mut straight), view(&mut crashing));
    }
}

#[test]
fn only_changed_objects_are_written() {
    let mut replica = Replica::new();
    replica.apply(&[group(1, &[1, 2]), group(2, &[1])]);
    replica.flush();
    assert!(!replica.machines.is_dirty());
    replica.one(send(channel(2), user(1), 1, "x"));
    let (_, batch) = replica.machines.cut();
    // Channel head, member (its first device), device record, event, applied index, and the outbox row, which records
    // whose message it was. A first message also moves its sender in the list of possible owners.
    assert_eq!(batch.len(), 8, "{batch:?}");
}

#[test]
fn an_outbox_row_that_is_cleared_before_the_flush_is_neither_written_nor_deleted() {
    let mut replica = Replica::new();
    replica.apply(&[group(1, &[1]), send(channel(1), user(1), 1, "x")]);
    crate::inbox::deliver(&mut replica);
    replica.flush();
    replica.one(send(channel(1), user(1), 2, "x"));
    crate::inbox::deliver(&mut replica);
    let (_, batch) = replica.machines.cut();
    let is_deletion = |change| matches!(change, &throng_storage_core::state::Change::Delete(..));
    assert!(!batch.iter().any(is_deletion), "{batch:?}");
}

#[test]
fn memory_stays_within_its_limits_once_flushed() {
    let tiny = MemoryLimits { event_bytes: 10_000, object_bytes: 40_000 };
    let mut replica = Replica::with_memory(tiny);
    for n in 1..=200u8 {
        replica.one(group(n, &[1, 2]));
        for id in 1..=5 {
            replica.one(send(channel(n), user(1), id, &"y".repeat(200)));
        }
        replica.flush();
    }
    let memory = replica.machines.memory();
    assert!(memory.event_bytes <= 10_000, "{memory:?}");
    assert!(memory.object_bytes <= 40_000, "{memory:?}");
    for n in 1..=200 {
        assert_eq!(replica.history(channel(n), user(2)).len(), 7);
        assert_eq!(replica.one(send(channel(n), user(1), 3, &"y".repeat(200))), duplicate(5, 1_000));
    }
    assert_eq!(replica.history(channel(1), user(1)).last().map(|event| event.seq), Some(Seq(7)));
}

#[test]
fn the_room_that_evicted_events_leave_behind_counts_as_memory() {
    let used = |event_bytes| {
        let mut replica = Replica::with_memory(MemoryLimits { event_bytes, ..MemoryLimits::default() });
        replica.one(group(1, &[1]));
        (1..=3).for_each(|id| _ = replica.one(send(channel(1), user(1), id, "x")));
        replica.flush();
        replica.history(channel(1), user(1));
        let memory = replica.machines.memory();
        (memory.event_bytes, memory.object_bytes)
    };
    let [all, one] = [100_000, 200].map(used);
    assert!(one.0 > 0 && one.1 - all.1 > (all.0 - one.0) / 2, "{all:?} {one:?}");
}

#[test]
fn several_batches_may_be_in_flight_and_one_report_covers_them() {
    let mut replica = Replica::with_memory(MemoryLimits { event_bytes: 0, object_bytes: 0 });
    replica.one(group(1, &[1]));
    let mut tokens = Vec::new();
    for id in 1..=3 {
        replica.one(send(channel(1), user(1), id, "x"));
        let (token, batch) = replica.machines.cut();
        replica.disk.0.borrow_mut().write(&batch).expect("memory does not fail");
        tokens.push(token);
    }
    replica.one(send(channel(1), user(1), 4, "not cut"));
    replica.disk.0.borrow_mut().flush().expect("memory does not fail");
    assert!(replica.machines.memory().event_bytes > 0);
    replica.machines.handle_flushed(tokens[2]);
    assert_eq!(replica.history(channel(1), user(1)).len(), 5);
    let left = replica.machines.memory();
    assert_eq!((left.channels, left.event_bytes < 200), (1, true), "only what was not cut stays: {left:?}");
    replica.machines.handle_flushed(tokens[1]); // a late report is harmless
    replica.crash_and_replay();
    assert_eq!(replica.history(channel(1), user(1)).len(), 5);
}

#[test]
fn an_object_stays_until_the_batch_that_last_wrote_it_is_flushed() {
    let mut replica = Replica::with_memory(MemoryLimits { event_bytes: 0, object_bytes: 0 });
    replica.one(group(1, &[1]));
    let (first, batch) = replica.machines.cut();
    replica.disk.0.borrow_mut().write(&batch).expect("memory does not fail");
    replica.one(send(channel(1), user(1), 1, "x"));
    let (second, batch) = replica.machines.cut();
    replica.machines.handle_flushed(first);
    assert_eq!(replica.history(channel(1), user(1)).len(), 2, "the disk knows of one only");
    replica.disk.0.borrow_mut().write(&batch).expect("memory does not fail");
    replica.machines.handle_flushed(second);
    assert_eq!(replica.machines.memory().channels, 0);
    assert_eq!(replica.history(channel(1), user(1)).len(), 2);
}

#[test]
fn a_cached_message_does_not_keep_its_log_entry_in_memory() {
    let mut shard = Replica::new();
    shard.apply(&[group(1, &[1, 2]), send(channel(1), user(1), 1, "hello")]);
    assert!(shard.log[0].is_unique());
    assert_eq!(shard.history(channel(1), user(2)).last().expect("an event").body, "hello");
}

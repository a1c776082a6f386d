//! C3: a send is stored once, however often the client repeats it.

use throng_router_core::entry::Command;
use throng_router_core::limits::{DEVICES_PER_MEMBER_KEPT, DEVICES_PER_MEMBER_MAX};
use throng_storage_core::state::{StateRead, Table};
use throng_wire::code::Code;
use throng_wire::{Attempt, ClientMsgId};

use crate::harness::*;

fn one_member() -> Replica {
    let mut replica = Replica::new();
    replica.one(group(1, &[1]));
    replica
}

#[test]
fn a_retry_gets_the_original_number_and_stamp() {
    let mut replica = one_member();
    assert_eq!(replica.one(send(channel(1), user(1), 5, "a")), published(2, 1_000));
    replica.ts = 9_000;
    assert_eq!(replica.one(send(channel(1), user(1), 6, "b")), published(3, 9_000));
    assert_eq!(replica.one(send(channel(1), user(1), 5, "a")), duplicate(2, 1_000));
    assert_eq!(replica.history(channel(1), user(1)).len(), 3);
}

#[test]
fn one_number_with_two_contents_is_a_conflict() {
    let mut replica = one_member();
    replica.one(send(channel(1), user(1), 5, "a"));
    assert_eq!(replica.one(send(channel(1), user(1), 5, "b")), refused(Code::CONFLICT));
    assert_eq!(replica.one(send(channel(1), user(1), 5, "a")), duplicate(2, 1_000));
}

#[test]
fn ids_may_arrive_out_of_order_within_the_window() {
    let mut replica = one_member();
    for id in [3, 1, 2, 9, 4] {
        assert!(is_new(&replica.one(send(channel(1), user(1), id, "x"))), "{id}");
    }
}

#[test]
fn a_forgotten_send_is_never_stored_again() {
    let mut replica = one_member();
    for id in 1..=40 {
        assert!(is_new(&replica.one(send(channel(1), user(1), id, "x"))));
    }
    for id in 1..=24 {
        assert_eq!(replica.one(send(channel(1), user(1), id, "x")), refused(Code::UNKNOWN_OUTCOME), "{id}");
    }
    for id in 25..=40 {
        assert_eq!(replica.one(send(channel(1), user(1), id, "x")), duplicate(id + 1, 1_000), "{id}");
    }
    assert_eq!(replica.history(channel(1), user(1)).len(), 41);
}

#[test]
fn every_device_of_every_user_has_a_separate_record() {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    let outcomes = replica.apply(&[
        send_from(channel(1), user(1), 7, 1, "phone"),
        send_from(channel(1), user(1), 8, 1, "laptop"),
        send_from(channel(1), user(2), 7, 1, "another user's device with the same number"),
    ]);
    assert!(outcomes.iter().all(is_new), "{outcomes:?}");
}

#[test]
fn the_record_survives_leaving_and_answers_a_removed_members_retry() {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    replica.one(send(channel(1), user(2), 1, "last words"));
    replica.one(leave(channel(1), user(1), user(2)));
    assert_eq!(replica.one(send(channel(1), user(2), 1, "last words")), duplicate(3, 1_000));
    assert_eq!(replica.one(send(channel(1), user(2), 1, "other words")), refused(Code::CONFLICT));
    assert_eq!(replica.one(send(channel(1), user(2), 2, "more words")), refused(Code::NOT_FOUND));
    replica.one(join(channel(1), user(1), user(2)));
    assert_eq!(replica.one(send(channel(1), user(2), 1, "last words")), duplicate(3, 1_000));
    assert!(
        is_new(&replica.one(send(channel(1), user(2), 2, "more words"))),
        "what was refused was not stored"
    );
}

#[test]
fn records_are_loaded_from_disk_one_by_one() {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    for device in 0..20 {
        replica.one(send_from(channel(1), user(1), device, 5, "x"));
    }
    replica.flush();
    replica.crash_and_replay();
    for device in 0..20 {
        assert_eq!(replica.one(send_from(channel(1), user(1), device, 5, "x")), duplicate(3 + device, 1_000));
        assert!(is_new(&replica.one(send_from(channel(1), user(1), device, 6, "y"))));
    }
}

/// SPEC W-PUB-6, W-PUB-7.
#[test]
fn a_refused_send_can_be_stored_however_many_follow() {
    let mut replica = one_member();
    let since = |oldest, id| {
        let open = Attempt { oldest: ClientMsgId(oldest), after: None, is_retry: false };
        attempt(channel(1), user(1), 1, id, "x", open)
    };
    // 1 was refused with BUSY before it reached the channel.
    let later: Vec<_> = (2..=40).map(|id| replica.one(since(1, id))).collect();
    assert!(later[..15].iter().all(is_new));
    assert!(later[15..].iter().all(|outcome| *outcome == refused(Code::TOO_MANY_INFLIGHT)));
    assert!(is_new(&replica.one(since(1, 1))));
    assert!((17..=40).all(|id| is_new(&replica.one(since(id, id)))));
    assert_eq!(replica.history(channel(1), user(1)).len(), 41);
}

/// SPEC W-PUB-12.
#[test]
fn sends_in_order_wait_for_each_other() {
    let mut replica = one_member();
    let after = |id: u64, after: Option<u64>| {
        let open = Attempt { oldest: ClientMsgId(1), after: after.map(ClientMsgId), is_retry: false };
        attempt(channel(1), user(1), 1, id, &id.to_string(), open)
    };
    let mut all = |last| {
        (1..=last)
            .map(|id| replica.one(after(id, id.checked_sub(1).filter(|&id| id > 0))))
            .collect::<Vec<_>>()
    };
    assert!(all(3).iter().all(is_new));
    // The first two of these are refused with BUSY.
    let late: Vec<_> = (6..=9).map(|id| replica.one(after(id, Some(id - 1)))).collect();
    assert!(late.iter().all(|outcome| *outcome == refused(Code::OUT_OF_ORDER)));
    assert!((4..=9).all(|id| is_new(&replica.one(after(id, Some(id - 1))))));
    let said: Vec<_> =
        replica.history(channel(1), user(1)).iter().skip(1).map(|event| event.body.clone()).collect();
    assert!(
        said.iter()
            .map(|body| &body[..])
            .eq((1..=9).map(|id: u8| &b"123456789"[usize::from(id) - 1..usize::from(id)]))
    );
}

const MANY: u64 = 3 * DEVICES_PER_MEMBER_MAX as u64;

fn first_try(device: u64, id: u64) -> Command {
    attempt(channel(1), user(1), device, id, "x", Attempt::first(ClientMsgId(id)))
}

fn retry(device: u64, id: u64) -> Command {
    let again = Attempt { is_retry: true, ..Attempt::first(ClientMsgId(id)) };
    attempt(channel(1), user(1), device, id, "x", again)
}

/// SPEC W-PUB-14.
#[test]
fn records_of_inactive_devices_are_evicted() {
    let mut replica = one_member();
    assert!(is_new(&replica.one(retry(0, 1))), "no record was evicted, so it cannot have been stored");
    assert!((1..MANY).all(|device| is_new(&replica.one(first_try(device, 1)))));
    for device in MANY - u64::from(DEVICES_PER_MEMBER_KEPT)..MANY {
        assert!(!is_new(&replica.one(retry(device, 1))), "{device} has a record");
    }
    replica.flush();
    for round in 0..2 {
        assert_eq!(replica.one(retry(5, 1)), refused(Code::UNKNOWN_OUTCOME), "{round}");
        assert_eq!(replica.one(first_try(5, 1)), refused(Code::UNKNOWN_OUTCOME), "a late first attempt");
        replica.flush();
        replica.crash_and_replay();
    }
    assert!(is_new(&replica.one(first_try(5, 2))));
    assert!(is_new(&replica.one(first_try(6, 2))), "a first attempt needs no record");
}

/// SPEC W-PUB-14.
#[test]
fn a_device_whose_record_was_evicted_stores_no_send_twice() {
    let mut replica = one_member();
    // The ACKs of all these are lost. 10 was refused with BUSY.
    let in_order = 0;
    let newest_first = 1;
    let after_a_new_one = 2;
    for device in [in_order, newest_first, after_a_new_one] {
        assert!((11..=13).all(|id| is_new(&replica.one(first_try(device, id)))));
    }
    assert!((3..MANY).all(|device| is_new(&replica.one(first_try(device, 1)))));

    let unknown = refused(Code::UNKNOWN_OUTCOME);
    assert!((11..=13).all(|id| replica.one(retry(in_order, id)) == unknown));
    assert!((11..=13).rev().all(|id| replica.one(retry(newest_first, id)) == unknown));
    assert!(is_new(&replica.one(first_try(after_a_new_one, 10))));
    replica.flush();
    replica.crash_and_replay();
    assert!((11..=13).all(|id| replica.one(retry(after_a_new_one, id)) == unknown));

    // After another full window, nothing from before the eviction can be open, and a lost send is stored by its retry.
    for device in [in_order, newest_first, after_a_new_one] {
        assert_eq!(replica.one(retry(device, 14)), unknown);
        assert!((15..=30).all(|id| is_new(&replica.one(first_try(device, id)))));
        assert!(is_new(&replica.one(retry(device, 31))));
        assert!(!is_new(&replica.one(retry(device, 31))));
    }
}

#[test]
fn evictions_depend_on_the_log_alone() {
    let mut one = one_member();
    let mut other = one_member();
    let mut rng = throng_base::Rng::new(7);
    for n in 0..2 * MANY {
        let device = rng.below(MANY);
        let command = if rng.chance(300_000) { retry(device, n + 1) } else { first_try(device, n + 1) };
        assert_eq!(one.one(command.clone()), other.one(command), "{n}");
        if rng.chance(3_000) {
            one.flush();
        }
        if rng.chance(1_000) {
            one.crash_and_replay();
        }
    }
    let rows = |replica: &mut Replica| {
        replica.flush();
        replica.disk.scan(Table::Objects, &[0; 4], &[0, 0, 0, 1], usize::MAX).expect("memory does not fail")
    };
    assert_eq!(rows(&mut one), rows(&mut other));
}

#[test]
fn numbers_above_the_limit_of_the_wire_are_refused() {
    let mut replica = one_member();
    assert_eq!(replica.one(send(channel(1), user(1), 1 << 62, "x")), refused(Code::LIMIT));
    assert!(is_new(&replica.one(send(channel(1), user(1), (1 << 62) - 1, "x"))));
}

/// An eviction reads all records of the member, so it must make room for many devices.
#[test]
fn the_next_eviction_waits_until_the_limit_is_reached_again() {
    let mut replica = one_member();
    let most = u64::from(DEVICES_PER_MEMBER_MAX);
    let room = u64::from(DEVICES_PER_MEMBER_MAX - DEVICES_PER_MEMBER_KEPT);
    assert!((0..most + room).all(|device| is_new(&replica.one(first_try(device, 1)))));
    assert_eq!(replica.one(retry(room, 1)), duplicate(room + 2, 1_000), "the oldest that was kept");
    replica.one(first_try(most + room, 1));
    assert_eq!(replica.one(retry(room + 1, 1)), refused(Code::UNKNOWN_OUTCOME));
}

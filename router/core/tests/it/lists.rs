//! Pinned messages, threads, and events since a time.

use throng_router_core::Outcome;
use throng_router_core::entry::{Command, Retain};
use throng_wire::code::Code;
use throng_wire::frame::{ChannelClass, Selection};
use throng_wire::ids::*;
use throng_wire::limits::PINS_MAX;
use throng_wire::{Attributes, Content};

use crate::changes::{edit, page, publish};
use crate::harness::*;

/// A message of the thread that begins with message `first`.
pub(crate) fn reply(first: u64, text: &str) -> Content {
    let attributes = Attributes::NONE.with_thread(Seq(first)).expect("short");
    Content { attributes, ..Content::from(text.to_owned()) }
}

/// The numbers of the selected events as a member sees them, and whether there are more.
pub(crate) fn list(replica: &mut Replica, reader: u8, selection: Selection, limit: u16) -> (Vec<u64>, bool) {
    let seen = replica.machines.read_channel(&channel(1), Tenant(0), &user(reader)).expect("readable");
    let member = seen.expect("a member").member;
    let listed = replica.machines.read_list(&channel(1), member, selection, limit, BODY_MAX);
    let (page, more) = listed.expect("readable");
    (page.events.iter().map(|event| event.seq.0).collect(), more)
}

fn pins(replica: &mut Replica) -> Vec<u64> {
    list(replica, 3, Selection::Pinned { before: Seq(0) }, 50).0
}

fn thread(replica: &mut Replica, first: u64) -> Vec<u64> {
    list(replica, 3, Selection::Thread { first: Seq(first), before: Seq(0) }, 50).0
}

/// A group of users 1 (its owner), 2 and 3. Its first message is event 4.
fn scene() -> Replica {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2, 3]));
    replica
}

fn act(replica: &mut Replica, sends: &[(u8, Content)]) -> Vec<Outcome> {
    let first = replica.log.len() as u64;
    let sends = (first..).zip(sends);
    sends
        .map(|(id, (from, content))| replica.one(publish(channel(1), user(*from), id, content.clone())))
        .collect()
}

#[test]
fn pins_are_listed_until_they_are_unpinned_or_deleted() {
    // SPEC W-PIN-1, W-LIST-1
    let mut replica = scene();
    let pin = |seq| Content::pin(Seq(seq), true);
    let sends = [(2, "one".into()), (2, "two".into()), (1, pin(4)), (1, pin(5)), (2, edit(4, "first"))];
    assert!(act(&mut replica, &sends).iter().all(is_new));
    for is_flushed in [false, true] {
        assert_eq!(pins(&mut replica), [5, 4]);
        assert_eq!(act(&mut replica, &[(1, pin(4))]), [refused(Code::UNCHANGED)]);
        assert_eq!(act(&mut replica, &[(2, pin(4))]), [refused(Code::FORBIDDEN)]);
        assert_eq!(act(&mut replica, &[(1, pin(3)), (1, pin(99))]), [refused(Code::NO_TARGET); 2]);
        if !is_flushed {
            replica.flush();
            replica.crash_and_replay();
        }
    }
    assert!(
        act(&mut replica, &[(1, Content::pin(Seq(5), false)), (2, Content::deletion(Seq(4)))])
            .iter()
            .all(is_new)
    );
    assert_eq!(pins(&mut replica), []);
    replica.flush();
    assert_eq!(pins(&mut replica), []);
}

#[test]
fn a_channel_has_a_limited_number_of_pins_and_retention_makes_room() {
    // SPEC W-PIN-2
    let mut replica = scene();
    let texts: Vec<_> = (0..=PINS_MAX).map(|_| (1, "x".into())).collect();
    act(&mut replica, &texts);
    let pin = |seq: usize| (1, Content::pin(Seq(seq as u64 + 4), true));
    let all: Vec<_> = (0..PINS_MAX).map(pin).collect();
    assert!(act(&mut replica, &all).iter().all(is_new));
    assert_eq!(act(&mut replica, &[pin(PINS_MAX)]), [refused(Code::LIMIT)]);
    replica.flush();
    assert_eq!(act(&mut replica, &[pin(PINS_MAX)]), [refused(Code::LIMIT)]);
    replica.one(Command::Retain(Retain { channel: channel(1), floor: Seq(5) }));
    assert!(is_new(&act(&mut replica, &[pin(PINS_MAX)])[0]));
    replica.flush();
    let newest = PINS_MAX as u64 + 4;
    assert_eq!(pins(&mut replica), (5..=newest).rev().collect::<Vec<_>>());
}

#[test]
fn both_members_of_a_direct_channel_pin() {
    let mut replica = Replica::new();
    let direct = ChannelId::direct(user(1), user(2));
    replica.one(create(direct, user(1), ChannelClass::Direct, &[user(2)]));
    replica.one(send(direct, user(1), 1, "hello"));
    assert!(is_new(&replica.one(publish(direct, user(2), 1, Content::pin(Seq(3), true)))));
    assert!(is_new(&replica.one(publish(direct, user(1), 2, Content::pin(Seq(3), false)))));
}

#[test]
fn a_thread_has_its_messages_and_their_number() {
    // SPEC W-THR-1, W-THR-2, W-LIST-1
    let mut replica = scene();
    let sends = [(1, "plan".into()), (2, reply(4, "yes")), (1, "other".into()), (3, reply(4, "no"))];
    assert!(act(&mut replica, &sends).iter().all(is_new));
    for is_flushed in [false, true] {
        assert_eq!((thread(&mut replica, 4), thread(&mut replica, 6)), (vec![7, 5], vec![]));
        let page = page(&mut replica, channel(1), 2, true);
        let [change] = &page.changes[..] else { panic!("{:?}", page.changes) };
        assert_eq!((change.seq, change.replies), (Seq(4), 2));
        if !is_flushed {
            replica.flush();
            replica.crash_and_replay();
        }
    }
    let head = replica.machines.read_chain(&channel(1)).expect("readable");
    let wrong = [(2, reply(5, "nested")), (2, reply(3, "no message")), (2, reply(99, "missing"))];
    assert_eq!(act(&mut replica, &wrong), [refused(Code::NO_TARGET); 3]);
    let late = Attributes::NONE.with_reply_to(Seq(8)).expect("short");
    let late = Content { attributes: late, ..Content::from("x") };
    assert_eq!(act(&mut replica, &[(2, late)]), [refused(Code::NO_TARGET)], "SPEC W-ATT-5");
    assert_eq!(replica.machines.read_chain(&channel(1)).expect("readable"), head, "nothing is stored");

    // Deleted messages stay in the thread, like elsewhere. It outlives its first message, but none begins at a deleted one.
    let deletions = [(2, 5), (1, 4), (1, 6)].map(|(sender, seq)| (sender, Content::deletion(Seq(seq))));
    assert!(act(&mut replica, &deletions).iter().all(is_new));
    assert!(act(&mut replica, &[(2, reply(4, "late"))]).iter().all(is_new));
    let wrong = [(2, reply(6, "new thread")), (2, reply(5, "nested"))];
    assert_eq!(act(&mut replica, &wrong), [refused(Code::NO_TARGET); 2]);
    assert_eq!(thread(&mut replica, 4), [11, 7, 5]);
    let changes = page(&mut replica, channel(1), 2, true).changes;
    assert_eq!(changes.iter().find(|change| change.seq == Seq(4)).map(|change| change.replies), Some(3));
    replica.one(Command::Retain(Retain { channel: channel(1), floor: Seq(5) }));
    replica.flush();
    assert_eq!(thread(&mut replica, 4), []);
}

#[test]
fn history_is_found_by_time() {
    // SPEC W-LIST-2
    let mut replica = scene();
    for (ts, text) in [(2_000, "one"), (3_000, "two"), (3_000, "three"), (5_000, "four")] {
        replica.ts = ts;
        act(&mut replica, &[(1, text.into())]);
    }
    for _ in 0..2 {
        let mut since = |ts, limit| list(&mut replica, 2, Selection::Since(ServerTs(ts)), limit);
        assert_eq!(since(0, 50), (vec![1, 2, 3, 4, 5, 6, 7], false));
        assert_eq!(since(1_001, 1), (vec![4], true));
        assert_eq!(since(2_001, 2), (vec![5, 6], true));
        assert_eq!(since(3_000, 50), (vec![5, 6, 7], false));
        assert_eq!(since(5_000, 50), (vec![7], false));
        assert_eq!(since(5_001, 50), (vec![], false));
        replica.flush();
        replica.crash_and_replay();
    }
}

//! Which threads a user follows, and what counts as unread in them (SPEC W-THR-4, W-THR-5).

use throng_router_core::GroupLimits;
use throng_router_core::entry::{Command, HISTORY_VERSION, InboxUpdate, MarkThread, OutboxClear, SetListed};
use throng_router_core::limits::THREAD_FOLLOWERS_MAX;
use throng_wire::frame::{ChannelClass, Mark, Selection};
use throng_wire::ids::*;
use throng_wire::limits::{THREAD_REPLIES_WEIGHT_MAX, THREADS_MAX};
use throng_wire::link::PeopleList;
use throng_wire::{Attributes, Content};

use crate::changes::publish;
use crate::harness::*;
use crate::inbox::deliver;
use crate::lists;
use crate::member_rows::nth;

/// A reply that may mention a member; 0 is everyone.
pub(crate) fn reply(chat: ChannelId, from: u8, id: u64, first: u64, mention: Option<u32>) -> Command {
    let mut attributes = Attributes::NONE.with_thread(Seq(first)).expect("short");
    if let Some(member) = mention {
        attributes = attributes.with_mentions(&[MemberNo(member)]).expect("short");
    }
    publish(chat, user(from), id, Content { attributes, ..Content::from("x") })
}

/// For each thread of a user: its first message, its replies, the unread ones, and the mentions among those.
pub(crate) fn followed(replica: &mut Replica, n: u8) -> Vec<[u64; 4]> {
    let threads = replica.machines.read_threads(Tenant(0), &user(n)).expect("a readable disk");
    threads.iter().map(|it| [it.first.0, it.head.messages, it.unread, it.mentions]).collect()
}

#[test]
fn a_full_list_drops_a_thread_of_the_person_who_has_caused_the_most() {
    let mut replica = Replica::new();
    let chat = channel(1);
    let most = THREADS_MAX as u64;
    replica.one(group(1, &[1, 2, 3]));
    let first = |n: u64| 4 + 2 * n;
    // User 2 replies to the oldest message of user 1, and user 3 to all others.
    let begin = |replica: &mut Replica, n: u64| {
        let from = if n == 0 { 2 } else { 3 };
        replica.apply(&[send(chat, user(1), n + 1, "x"), reply(chat, from, n + 1, first(n), None)]);
        deliver(replica);
    };
    let dropped = |replica: &mut Replica, last: u64| -> Vec<u64> {
        let threads = followed(replica, 1);
        (0..=last).filter(|n| threads.iter().all(|thread| thread[0] != first(*n))).collect()
    };
    (0..most).for_each(|n| begin(&mut replica, n));
    assert_eq!(dropped(&mut replica, most - 1), [0; 0]);
    replica.flush();

    let thread = (chat, Seq(first(100)));
    let mark = Some(Mark { seq: Seq(first(100) + 1), messages: 1 });
    replica.one(Command::MarkThread(MarkThread { tenant: Tenant(0), user: user(1), thread, mark }));
    begin(&mut replica, most);
    assert_eq!(dropped(&mut replica, most), [100], "one that is read goes first");
    begin(&mut replica, most + 1);
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(dropped(&mut replica, most + 1), [1, 100], "and then the oldest");
    let entry = replica.machines.read_entry(Tenant(0), &user(1), chat).expect("a readable disk");
    assert_eq!(entry.map(|entry| u64::from(entry.replies.count)), Some(most));
}

#[test]
fn the_replies_of_a_blocked_member_are_not_unread_and_make_only_an_author_follow() {
    for is_one_update in [false, true] {
        let mut replica = Replica::new();
        let chat = channel(1);
        let list = PeopleList::Blocked;
        let block = SetListed { tenant: Tenant(0), user: user(1), list, other: user(3), is_listed: true };
        replica.apply(&[Command::SetListed(block), group(1, &[1, 2, 3])]);
        replica.apply(&[send(chat, user(1), 1, "x"), send(chat, user(2), 1, "x")]);
        deliver(&mut replica);
        let replies = [(3, 4, Some(1)), (3, 5, Some(1)), (2, 4, None), (3, 4, Some(0))];
        for (id, (from, first, mention)) in (2..).zip(replies) {
            assert!(is_new(&replica.one(reply(chat, from, id, first, mention))));
            if !is_one_update {
                deliver(&mut replica);
            }
        }
        deliver(&mut replica);
        replica.flush();
        replica.crash_and_replay();
        assert_eq!(followed(&mut replica, 1), [[4, 3, 1, 0]]);
        let (_, listed) = replica.machines.read_mentions(Tenant(0), &user(1), 0, 9).expect("a readable disk");
        assert!(listed.is_empty(), "{listed:?}");
        assert_eq!(followed(&mut replica, 2), [[4, 3, 1, 1], [5, 1, 1, 0]], "others get them");
    }
}

#[test]
fn a_sync_has_the_threads_of_a_row_whose_load_was_interrupted() {
    let mut replica = Replica::new();
    let chat = channel(1);
    replica.apply(&[group(1, &[1, 2]), send(chat, user(1), 1, "x"), reply(chat, 2, 1, 3, None)]);
    deliver(&mut replica);
    let sync = |replica: &mut Replica| {
        replica.machines.read_inbox(Tenant(0), &user(1), UserSeq(0), 10).expect("a readable disk").entries
    };
    let before = sync(&mut replica);
    assert_eq!(before[0].replies.count, 1);
    replica.flush();
    replica.crash_and_replay();

    // A miss of the cache ends a load like an error does.
    replica.disk.3.set(true);
    assert!(replica.machines.read_entry(Tenant(0), &user(1), chat).is_err());
    replica.disk.3.set(false);
    assert_eq!(sync(&mut replica), before);
}

#[test]
fn the_late_mark_of_another_device_does_not_lower_that_of_a_thread() {
    let mut replica = Replica::new();
    let chat = channel(1);
    replica.apply(&[group(1, &[1, 2]), send(chat, user(1), 1, "x")]);
    replica.apply(&[1, 2, 3].map(|id| reply(chat, 2, id, 3, None)));
    deliver(&mut replica);
    for (seq, messages) in [(5, 2), (4, 1)] {
        let mark = Some(Mark { seq: Seq(seq), messages });
        let thread = (chat, Seq(3));
        replica.one(Command::MarkThread(MarkThread { tenant: Tenant(0), user: user(1), thread, mark }));
        let threads = replica.machines.read_threads(Tenant(0), &user(1)).expect("a readable disk");
        assert_eq!((threads[0].read, threads[0].unread), (Seq(5), 1));
    }
}

#[test]
fn replies_count_once_whether_a_confirmation_is_late_or_lost() {
    for is_lost in [false, true] {
        let mut replica = Replica::new();
        let chat = channel(1);
        replica.apply(&[group(1, &[1, 2]), send(chat, user(1), 1, "x"), reply(chat, 1, 2, 3, None)]);
        let unsent = replica.machines.unsent(SHARD, SHARD).expect("a readable disk");
        let (rows, channels) = unsent.expect("the rows have moved");
        replica.one(Command::InboxUpdate(InboxUpdate { rows }));
        replica.one(reply(chat, 2, 1, 3, Some(1)));
        if !is_lost {
            replica.one(Command::OutboxClear(OutboxClear { dest: SHARD, rows: channels, pages: Vec::new() }));
        }
        deliver(&mut replica);
        assert_eq!(followed(&mut replica, 1), [[3, 2, 1, 1]], "lost: {is_lost}");
    }
}

/// SPEC W-THR-5.
#[test]
fn a_busy_thread_keeps_its_author_and_takes_it_back_after_an_upgrade() {
    let others = 2..THREAD_FOLLOWERS_MAX as u32 + 12;
    for version in [HISTORY_VERSION - 1, HISTORY_VERSION] {
        let mut replica = Replica::new();
        let chat = channel(1);
        replica.version = version;
        replica.one(Command::Limit(GroupLimits { small: 3, ..GroupLimits::default() }));
        replica.one(create(chat, nth(1), ChannelClass::Open, &[]));
        replica.apply(&Vec::from_iter(others.clone().map(|n| join(chat, nth(n), nth(n)))));
        replica.one(send(chat, nth(1), 1, "Who is coming?"));
        let first = u64::from(others.end);
        let answer = |replica: &mut Replica, n: u32, id: u64| {
            assert!(is_new(&replica.one(publish(chat, nth(n), id, lists::reply(first, "me")))));
        };
        let counted = |replica: &mut Replica| {
            deliver(replica);
            followed(replica, 1)[0][1]
        };
        others.clone().for_each(|n| answer(&mut replica, n, 1));
        let replies = others.len() as u64;
        assert_eq!(counted(&mut replica), replies);
        answer(&mut replica, 2, 2);
        assert_eq!(counted(&mut replica), replies + u64::from(version == HISTORY_VERSION));
        replica.version = HISTORY_VERSION;
        answer(&mut replica, 2, 3);
        assert_eq!(counted(&mut replica), replies + 2);
    }
}

#[test]
fn a_reply_and_a_page_of_a_thread_read_the_same_rows_in_a_thread_of_any_length() {
    let rows_read = |replies: u64| {
        let mut replica = Replica::new();
        let chat = channel(1);
        replica.apply(&[group(1, &[1, 2]), send(chat, user(1), 1, "x")]);
        (1..=replies).for_each(|id| assert!(is_new(&replica.one(reply(chat, 2, id, 3, None)))));
        replica.write_without_flush(); // the rows are in memory and in the store
        let before = replica.disk.2.get();
        assert!(is_new(&replica.one(reply(chat, 2, replies + 1, 3, None))));
        lists::list(&mut replica, 1, Selection::Thread { first: Seq(3), before: Seq(0) }, 10);
        replica.disk.2.get() - before
    };
    assert_eq!(rows_read(500), rows_read(50));
}

/// SPEC W-THR-5.
#[test]
fn an_outbox_keeps_the_newest_replies_of_a_burst_and_has_room_again_afterwards() {
    let most = THREAD_REPLIES_WEIGHT_MAX as u64 / 3;
    let mut replica = Replica::new();
    let chat = channel(1);
    replica.apply(&[group(1, &[1, 2]), send(chat, user(1), 1, "x")]);
    for burst in [1..=most + 9, most + 10..=2 * most + 9] {
        burst.clone().for_each(|id| assert!(is_new(&replica.one(reply(chat, 2, id, 3, None)))));
        let (rows, _) =
            replica.machines.unsent(SHARD, SHARD).expect("a readable disk").expect("the rows have moved");
        let numbers = rows[0].shared.iter().flat_map(|shared| &shared.replies).map(|one| one.reply.messages);
        assert!(numbers.eq(burst.end() - most + 1..=*burst.end()));
        deliver(&mut replica);
    }
}

//! Backups: the read barrier before a shard is copied, and the repair of inboxes that were copied at another moment
//! than their channels.

use std::cell::RefCell;
use std::rc::Rc;

use proptest::prelude::*;
use throng_router_core::entry::{Command, Create, Flag, Push, Retain, SetListed};
use throng_router_core::machines::{Logins, repair};
use throng_router_core::{GroupLimits, Operation, PREFIX_LEN, applied, applied_row};
use throng_storage_core::state::{Change, MemState, StateRead, StateWrite, TABLES};
use throng_wire::Content;
use throng_wire::attributes::EVERYONE;
use throng_wire::code::Code;
use throng_wire::event::Event;
use throng_wire::frame::{ChannelClass, Consent, FlagChange, SyncEntry};
use throng_wire::ids::*;
use throng_wire::link::PeopleList;
use throng_wire::push::PushSubscription;

use crate::changes::publish;
use crate::harness::*;
use crate::inbox::{deliver, deliver_decisions};
use crate::keeping::operate;
use crate::threads::{followed, reply};
use crate::unread::{mentioning, read};
use crate::world::World;

const USERS: [u8; 4] = [1, 2, 3, 4];
const CHANNELS: [u8; 2] = [11, 12];

fn capture(replica: &mut Replica) -> MemState {
    replica.flush();
    replica.disk.0.borrow().clone()
}

/// Restores the rows of users from one capture and all other rows from another. Returns the number of repaired rows.
fn restore(users: &MemState, channels: &MemState, logins: Logins) -> (Replica, u64) {
    let is_of_user = |key: &[u8]| USERS.iter().any(|n| key.get(6..PREFIX_LEN) == Some(&user(*n).0[..]));
    let mut batch = Vec::new();
    for (table, (state, of_users)) in
        TABLES.into_iter().flat_map(|it| [(it, (users, true)), (it, (channels, false))])
    {
        let rows = state.scan(table, &[], &[0xff], usize::MAX).expect("memory").into_iter();
        let rows = rows.filter(|(key, _)| is_of_user(key) == of_users);
        batch.extend(rows.map(|(key, value)| Change::Put(table, key, value)));
    }
    // The restored replica begins a new log.
    let row = applied(channels, SHARD, 0).expect("memory");
    batch.push(applied_row(SHARD, 0, &throng_router_core::AppliedRow { index: 0, ..row }));
    let disk = Disk(Rc::new(RefCell::new(MemState::new())), Rc::default(), Rc::default(), Rc::default());
    disk.0.borrow_mut().write(&batch).expect("memory");
    let repaired = repair(disk.clone(), 1, logins, |batch| disk.0.borrow_mut().write(batch));
    (Replica::from_copy(&Replica::new(), disk, 0), repaired.expect("intact rows"))
}

fn entry(replica: &mut Replica, n: u8, channel: ChannelId) -> Option<SyncEntry> {
    replica.machines.read_entry(Tenant(0), &user(n), channel).expect("a readable disk")
}

fn mentions(replica: &Replica, n: u8) -> Vec<u64> {
    let (_, listed) = replica.machines.read_mentions(Tenant(0), &user(n), 0, 100).expect("a readable disk");
    listed.iter().map(|mention| mention.seq.0).collect()
}

#[test]
fn a_barrier_is_passed_only_by_a_leader_with_a_majority() {
    let mut world = World::new(3, 1);
    let leader = world.leader(SHARD);
    let barrier = Operation::Barrier { shard: SHARD };
    let mut pass = |node, cut_off: bool| {
        world.cut_off.extend(cut_off.then_some(NodeId(node)));
        operate(&mut world, node, 1, barrier);
        world.pass_ms(5_000);
        world.node(node).operated.pop().expect("an answer").1.map_err(|refusal| refusal.code)
    };
    assert_eq!(pass(leader, false), Ok(()));
    assert_eq!(pass(leader % 3 + 1, false), Err(Code::UNAVAILABLE));
    assert_eq!(pass(leader, true), Err(Code::UNAVAILABLE), "another leader may have acknowledged more");
}

#[test]
fn an_inbox_that_is_ahead_forgets_what_its_channels_lack_and_counts_the_next_message() {
    let mut replica = Replica::new();
    let chat = channel(11);
    replica.apply(&[group(11, &[1, 2]), send(chat, user(1), 1, "kept")]);
    let early = capture(&mut replica);
    replica.apply(&[
        mentioning(send(chat, user(1), 2, "lost"), &[2]),
        join(chat, user(1), user(3)),
        group(12, &[1, 2]),
    ]);
    deliver(&mut replica);
    replica.one(read(user(2), chat, 5, 2));
    let late = capture(&mut replica);
    assert_eq!(mentions(&replica, 2), [4]);

    let (mut restored, _) = restore(&late, &early, Logins::End);
    assert_eq!((entry(&mut restored, 3, chat), entry(&mut restored, 2, channel(12))), (None, None));
    assert_eq!(mentions(&restored, 2), [0; 0]);
    restored.one(send(chat, user(1), 2, "new"));
    deliver(&mut restored);
    let row = entry(&mut restored, 2, chat).expect("a member");
    assert_eq!((row.read.seq, row.head, row.unread(), row.mentions), (Seq(3), Seq(4), 1, 0));
}

#[test]
fn a_block_reaches_a_channel_that_was_captured_before_it() {
    let mut replica = Replica::new();
    let chat = ChannelId::direct(user(1), user(2));
    replica.one(create(chat, user(1), ChannelClass::Direct, &[user(2)]));
    let early = capture(&mut replica);
    let list = PeopleList::Blocked;
    replica.one(Command::SetListed(SetListed {
        tenant: Tenant(0),
        user: user(1),
        list,
        other: user(2),
        is_listed: true,
    }));
    deliver_decisions(&mut replica);
    let (mut restored, _) = restore(&capture(&mut replica), &early, Logins::End);
    deliver_decisions(&mut restored);
    assert_eq!(restored.one(send(chat, user(2), 1, "hi")), refused(Code::FORBIDDEN));
}

#[test]
fn an_inbox_that_is_behind_learns_what_the_outbox_has_cleared() {
    let mut replica = Replica::new();
    let chat = ChannelId::direct(user(1), user(2));
    let early = capture(&mut replica);
    replica.one(create(chat, user(1), ChannelClass::Direct, &[user(2)]));
    replica.apply(&[mentioning(send(chat, user(1), 1, "a"), &[2]), send(chat, user(2), 1, "b")]);
    deliver(&mut replica);

    let (mut restored, repaired) = restore(&early, &capture(&mut replica), Logins::End);
    let row = entry(&mut restored, 2, chat).expect("a member");
    assert_eq!((row.class, row.peer, row.unread(), row.mentions), (ChannelClass::Direct, user(1), 1, 1));
    assert_eq!((mentions(&restored, 2), repaired), (vec![3], 2));
}

#[test]
fn the_answer_to_a_request_holds_whichever_side_has_it() {
    for is_accepted in [true, false] {
        let mut replica = Replica::new();
        let channel = channel(11);
        let tenant = Tenant(0);
        let class = ChannelClass::Group;
        let members = vec![user(2)];
        replica.one(Command::Create(Create {
            channel,
            tenant,
            user: user(1),
            class,
            members,
            needs_consent: true,
        }));
        deliver(&mut replica);
        let asked = capture(&mut replica);
        let (mut restored, repaired) = restore(&asked, &asked, Logins::End);
        assert_eq!(
            (entry(&mut restored, 2, channel).map(|row| row.consent), repaired),
            (Some(Consent::Request), 0)
        );
        replica.one(Command::Flag(Flag {
            tenant,
            user: user(2),
            channel,
            change: FlagChange::Accepted(is_accepted),
        }));
        deliver_decisions(&mut replica);
        deliver(&mut replica);
        let answered = capture(&mut replica);
        for (users, channels) in [(&asked, &answered), (&answered, &asked)] {
            let (mut restored, _) = restore(users, channels, Logins::End);
            deliver_decisions(&mut restored);
            deliver(&mut restored);
            let view = restored.machines.read_channel(&channel, tenant, &user(2)).expect("a readable disk");
            let is_member = view.is_some_and(|view| view.is_present && !view.is_invited);
            let row = entry(&mut restored, 2, channel).expect("a row");
            assert_eq!(
                (is_member, row.consent == Consent::Given, !row.has_left),
                (is_accepted, is_accepted, is_accepted)
            );
        }
    }
}

#[test]
fn a_mention_counts_and_is_listed_unless_the_channel_has_its_deletion() {
    let mut replica = Replica::new();
    let chat = channel(11);
    replica.apply(&[group(11, &[1, 2]), mentioning(send(chat, user(1), 1, "x"), &[2])]);
    deliver(&mut replica);
    let sent = capture(&mut replica);
    replica.one(publish(chat, user(1), 2, Content::deletion(Seq(3))));
    deliver(&mut replica);
    let deleted = capture(&mut replica);
    for (users, channels, listed) in [(&sent, &deleted, vec![]), (&deleted, &sent, vec![3])] {
        let (mut restored, _) = restore(users, channels, Logins::End);
        let counted = entry(&mut restored, 2, chat).expect("a member").mentions;
        assert_eq!((counted, mentions(&restored, 2)), (listed.len() as u64, listed));
    }
}

#[test]
fn followed_threads_have_the_replies_that_their_channel_has() {
    let mut replica = Replica::new();
    let chat = channel(11);
    replica.apply(&[group(11, &[1, 2]), send(chat, user(1), 1, "a"), send(chat, user(1), 2, "b")]);
    replica.one(reply(chat, 2, 1, 3, None));
    deliver(&mut replica);
    let early = capture(&mut replica);
    replica.apply(&[reply(chat, 2, 2, 3, Some(1)), reply(chat, 2, 3, 4, None)]);
    deliver(&mut replica);
    let late = capture(&mut replica);

    let (mut behind, _) = restore(&early, &late, Logins::End);
    assert_eq!(followed(&mut behind, 1), [[4, 1, 1, 0], [3, 2, 2, 1]]);
    assert_eq!(mentions(&behind, 1), [6]);

    let (mut ahead, _) = restore(&late, &early, Logins::End);
    assert_eq!(followed(&mut ahead, 1), [[3, 1, 1, 0]]);
    assert_eq!(mentions(&ahead, 1), [0; 0]);
    // The next reply gets the number of one that was lost.
    assert!(is_new(&ahead.one(reply(chat, 2, 4, 3, None))));
    deliver(&mut ahead);
    assert_eq!(followed(&mut ahead, 1), [[3, 2, 2, 0]]);
}

#[test]
fn the_mention_of_an_edit_counts_and_is_listed_if_the_channel_has_the_edit() {
    let mut replica = Replica::new();
    let chat = channel(11);
    replica.apply(&[group(11, &[1, 2]), send(chat, user(1), 1, "x")]);
    deliver(&mut replica);
    let sent = capture(&mut replica);
    let edit = Content::edit_with_mentions(Seq(3), "y", &[MemberNo(2)]).expect("short");
    replica.one(publish(chat, user(1), 2, edit));
    deliver(&mut replica);
    let edited = capture(&mut replica);
    for (users, channels, listed) in
        [(&sent, &edited, vec![4]), (&edited, &edited, vec![4]), (&edited, &sent, vec![])]
    {
        let (mut restored, _) = restore(users, channels, Logins::End);
        let counted = entry(&mut restored, 2, chat).expect("a member").mentions;
        assert_eq!((counted, mentions(&restored, 2)), (listed.len() as u64, listed));
    }
}

#[test]
fn own_messages_that_retention_has_deleted_stay_read() {
    let mut replica = Replica::new();
    let chat = channel(11);
    replica.one(group(11, &[1, 2]));
    (1..=4).for_each(|id| assert!(is_new(&replica.one(send(chat, user(1), id, "x")))));
    deliver(&mut replica);
    replica.flush();
    replica.one(Command::Retain(Retain { channel: chat, floor: Seq(5) }));
    let state = capture(&mut replica);
    let (mut restored, repaired) = restore(&state, &state, Logins::End);
    assert_eq!((entry(&mut restored, 1, chat).map(|row| row.unread()), repaired), (Some(0), 0));
}

#[test]
fn push_subscriptions_end_unless_the_logins_are_kept() {
    let mut replica = Replica::new();
    let subscription = Some(PushSubscription::Webhook { token: "phone".into() });
    replica.one(Command::Push(Push {
        tenant: Tenant(0),
        user: user(2),
        device: DeviceId(1),
        issued_s: 1,
        subscription,
    }));
    replica.apply(&[group(11, &[1, 2]), send(channel(11), user(1), 1, "before")]);
    deliver(&mut replica);
    assert_eq!(replica.machines.notifications(SHARD), 1);
    let state = capture(&mut replica);
    for (logins, notifications) in [(Logins::Keep, 1), (Logins::End, 0)] {
        let (mut restored, _) = restore(&state, &state, logins);
        assert_eq!(restored.machines.notifications(SHARD), 0);
        restored.one(send(channel(11), user(1), 2, "after"));
        deliver(&mut restored);
        assert_eq!(restored.machines.notifications(SHARD), notifications, "{logins:?}");
    }
}

#[derive(Clone, Copy, Debug)]
enum Step {
    Create,
    Join,
    Leave,
    /// A message that mentions this member; 0 is everyone.
    Send(Option<u32>),
    /// Deletes the event this far below the head, if it may.
    Delete(u64),
    /// Reads up to the event this far below the head.
    Read(usize),
    Deliver,
}

fn step() -> impl Strategy<Value = (Step, u8, u8)> {
    let step = prop_oneof![
        2 => Just(Step::Create),
        3 => Just(Step::Join),
        1 => Just(Step::Leave),
        8 => prop::option::of(0..5u32).prop_map(Step::Send),
        1 => (0..3u64).prop_map(Step::Delete),
        2 => (0..3usize).prop_map(Step::Read),
        3 => Just(Step::Deliver),
    ];
    (step, prop::sample::select(&USERS[..]), prop::sample::select(&CHANNELS[..]))
}

fn is_message(event: &&Event) -> bool {
    event.counts_as_message()
}

fn take(replica: &mut Replica, id: u64, (step, n, number): (Step, u8, u8)) {
    let who = user(n);
    let chat = channel(number);
    let history = replica.history(chat, who);
    let command = match step {
        Step::Create => create(chat, who, ChannelClass::Open, &[user(n % 4 + 1)]),
        Step::Join => join(chat, who, who),
        Step::Leave => leave(chat, who, who),
        Step::Send(None) => send(chat, who, id, "x"),
        Step::Send(Some(member)) => mentioning(send(chat, who, id, "x"), &[member]),
        Step::Delete(back) => {
            publish(chat, who, id, Content::deletion(Seq((history.len() as u64).saturating_sub(back).max(1))))
        }
        Step::Read(back) => {
            let seen = &history[..history.len().saturating_sub(back)];
            read(who, chat, seen.len() as u64, seen.iter().filter(is_message).count() as u64)
        }
        Step::Deliver => return deliver(replica),
    };
    replica.one(command);
}

/// Compares every inbox row with the history that its owner can read.
fn assert_recount(replica: &mut Replica) {
    for (n, chat) in USERS.into_iter().flat_map(|n| CHANNELS.map(|number| (n, channel(number)))) {
        let view = replica.machines.read_channel(&chat, Tenant(0), &user(n)).expect("a readable disk");
        let (Some(view), Some(row)) = (view, entry(replica, n, chat)) else {
            assert_eq!(entry(replica, n, chat), None, "user {n} has never been a member");
            assert!(view.is_none_or(|view| !view.is_present), "user {n} has no row");
            continue;
        };
        assert!(row.read.seq <= view.head && row.head <= view.head, "{row:?}");
        assert!(row.is_large || (row.head, row.messages) == (view.head, view.messages), "{row:?}");
        let history = replica.history(chat, user(n));
        let (seen, unseen) = history.split_at(row.read.seq.0 as usize);
        let (own, others): (Vec<_>, Vec<_>) =
            unseen.iter().filter(is_message).partition(|event| event.sender == view.member);
        let is_mention = |event: &&&Event| {
            event.attributes.as_ref().mentions().iter().any(|member| [view.member, EVERYONE].contains(member))
        };
        let counts =
            [seen.iter().filter(is_message).count(), own.len(), others.iter().filter(is_mention).count()];
        assert_eq!([row.read.messages, row.own, row.mentions], counts.map(|count| count as u64), "{row:?}");
        assert_eq!(row.has_left, !view.is_present);
    }
}

proptest! {
    #[test]
    fn inboxes_equal_a_recount_whenever_they_and_their_channels_were_copied(
        steps in prop::collection::vec(step(), 1..80), moments: [prop::sample::Index; 2], small in 2..5u32,
    ) {
        let mut replica = Replica::new();
        replica.one(Command::Limit(GroupLimits { small, ..GroupLimits::default() }));
        let mut captures = vec![capture(&mut replica)];
        for (step, id) in steps.into_iter().zip(1..) {
            take(&mut replica, id, step);
            captures.push(capture(&mut replica));
        }
        let [users, channels] = moments.map(|moment| moment.get(&captures));
        let (mut restored, _) = restore(users, channels, Logins::End);
        assert_recount(&mut restored);
        // The updates that were in the outbox, and those of new messages, must not count anything twice.
        for (n, number) in USERS.into_iter().zip(CHANNELS.into_iter().cycle()) {
            take(&mut restored, 1_000, (Step::Send(Some(1)), n, number));
        }
        deliver(&mut restored);
        assert_recount(&mut restored);
    }
}

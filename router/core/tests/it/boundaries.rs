//! Both sides of the limits of requests, and lists that take more than one page or one read of the disk.

use throng_wire::frame::{ChannelClass, Create, Online, Push, Reactors, Selection, Signal, Watch};
use throng_wire::ids::*;
use throng_wire::limits::{
    CREATE_MEMBERS_MAX, MENTIONS_MAX, ONLINE_USERS_MAX, PUSH_ADDRESS_MAX, REACTORS_MAX,
    SIGNAL_TO_ALL_BODY_MAX, WATCHED_USERS_MAX,
};
use throng_wire::link::Op;
use throng_wire::push::PushSubscription;
use throng_wire::{Code, Content};

use crate::changes::{edit, page, publish, react};
use crate::harness::*;
use crate::lists::{list, reply};
use crate::member_rows::nth;
use crate::world::World;

/// Returns this many users other than user 1.
fn others(count: usize) -> Vec<UserId> {
    (2..).take(count).map(nth).collect()
}

/// Returns a group of user 1 and this many others, and the number of its next event.
fn group_with(count: usize) -> (Replica, u64) {
    let mut replica = Replica::new();
    replica.one(create(channel(1), user(1), ChannelClass::Group, &others(count)));
    (replica, count as u64 + 2)
}

fn restart(replica: &mut Replica) {
    replica.flush();
    replica.crash_and_replay();
}

#[test]
fn a_request_may_reach_its_limit_but_not_pass_it() {
    let mut world = World::with_config(1, 4, |config| config.has_push = true);
    world.group(channel(1), &[1, 2]);
    let mut check = |most: usize, request: fn(usize) -> Op| {
        let codes = [most + 1, most].map(|size| world.call(user(1), request(size)).err().map(|it| it.code));
        assert_eq!(codes, [Some(Code::LIMIT), None], "{:?}", request(1));
    };
    check(CREATE_MEMBERS_MAX, |count| {
        Create { channel: channel(2), class: ChannelClass::Group, members: others(count) }.into()
    });
    check(WATCHED_USERS_MAX, |count| Watch { users: others(count) }.into());
    check(ONLINE_USERS_MAX, |count| Online { channel: channel(1), users: others(count) }.into());
    check(SIGNAL_TO_ALL_BODY_MAX, |bytes| {
        Signal::new(channel(1), UserId::NIL, "kind", vec![0; bytes]).into()
    });
    check(PUSH_ADDRESS_MAX, |bytes| {
        Push { subscription: Some(PushSubscription::Webhook { token: "t".repeat(bytes) }), issued_s: 0 }
            .into()
    });
}

#[test]
fn edits_add_mentions_only_up_to_the_limit_of_a_message() {
    let (mut replica, message) = group_with(MENTIONS_MAX + 1);
    let members: Vec<_> = (2..).take(MENTIONS_MAX + 1).map(MemberNo).collect();
    let mut send = |id, content: Content, members: &[MemberNo]| {
        let attributes = content.attributes.with_mentions(members).expect("short");
        replica.one(publish(channel(1), user(1), id, Content { attributes, ..content }))
    };
    assert!(is_new(&send(1, "x".into(), &members[2..])));
    assert!(is_new(&send(2, edit(message, "y"), &members[1..2])));
    assert_eq!(send(3, edit(message, "z"), &members[..1]), refused(Code::LIMIT));
}

#[test]
fn those_who_have_reacted_get_a_second_page_only_when_the_first_overflows() {
    let (mut replica, message) = group_with(REACTORS_MAX);
    replica.one(send(channel(1), user(1), 1, "x"));
    let reaction = |user| publish(channel(1), user, 2, react(message, true, "👍"));
    let page = |replica: &mut Replica, after: usize| {
        let request = Reactors { channel: channel(1), message: Seq(message), after: MemberNo(after as u32) };
        let page = replica.machines.read_reactors(MemberNo(1), &request).expect("a readable disk");
        page.map(|page| (page.reactors.len(), page.more)).expect("the message exists")
    };
    for (users, has_more) in [(others(REACTORS_MAX), false), (vec![user(1)], true)] {
        replica.apply(&users.into_iter().map(reaction).collect::<Vec<_>>());
        for _ in ["from memory", "from the disk"] {
            assert_eq!(page(&mut replica, 0), (REACTORS_MAX, has_more));
            assert_eq!(page(&mut replica, REACTORS_MAX), (1, false));
            restart(&mut replica);
        }
    }
}

#[test]
fn the_pages_of_a_long_thread_have_each_reply_once_wherever_its_row_is() {
    let (mut replica, first) = group_with(0);
    replica.one(send(channel(1), user(1), 1, "x"));
    for id in 2..=151 {
        assert!(is_new(&replica.one(publish(channel(1), user(1), id, reply(first, "x")))));
        if id == 120 {
            restart(&mut replica);
        }
    }
    let replies: Vec<_> = (first + 1..=first + 150).rev().collect();
    let mut before = Seq(0);
    for (expected, has_more) in replies.chunks(50).zip([true, true, false]) {
        let listed = list(&mut replica, 1, Selection::Thread { first: Seq(first), before }, 50);
        assert_eq!(listed, (expected.to_vec(), has_more));
        before = Seq(expected[49]);
    }
}

/// The changes are read from the disk a few rows at a time.
#[test]
fn a_page_shows_the_edits_of_all_its_messages() {
    let (mut replica, first) = group_with(0);
    for id in 1..=100 {
        replica.one(send(channel(1), user(1), id, "old"));
    }
    for offset in 0..100 {
        assert!(is_new(&replica.one(publish(
            channel(1),
            user(1),
            101 + offset,
            edit(first + offset, "new")
        ))));
    }
    restart(&mut replica);
    let events = page(&mut replica, channel(1), 1, true).events;
    let texts: Vec<_> =
        events.iter().filter(|event| event.counts_as_message()).map(|event| &event.body).collect();
    assert_eq!(texts, ["new"; 100]);
}

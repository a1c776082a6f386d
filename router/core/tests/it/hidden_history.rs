//! Channels that hide their history from new members.

use throng_wire::code::Code;
use throng_wire::frame::{MemberList, Selection};
use throng_wire::ids::*;
use throng_wire::{Content, ContentState, Setting};

use crate::changes::{edit, page, publish, react};
use crate::harness::*;
use crate::lists::{list, reply};
use crate::settings::configure;

const SECRET: u64 = 3;
const JOINED: u64 = 6;

/// A group of users 1 and 2 with a pinned message, which user 3 joins after the history was hidden.
fn scene() -> Replica {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    replica.one(send(channel(1), user(1), 1, "secret"));
    replica.one(publish(channel(1), user(1), 2, Content::pin(Seq(SECRET), true)));
    replica.one(configure(channel(1), 1, &[Setting::HideHistory(true)]));
    replica.one(join(channel(1), user(1), user(3)));
    replica
}

fn first_event(replica: &mut Replica, reader: u8) -> u64 {
    replica.history(channel(1), user(reader))[0].seq.0
}

#[test]
fn new_members_read_only_from_their_joining_on() {
    // SPEC W-SET-8
    let mut replica = scene();
    for _before_and_after_a_restart in 0..2 {
        assert_eq!([1, 2, 3].map(|reader| first_event(&mut replica, reader)), [1, 1, JOINED]);
        let pins = Selection::Pinned { before: Seq(0) };
        assert_eq!([2, 3].map(|reader| list(&mut replica, reader, pins, 50).0), [vec![SECRET], vec![]]);
        assert_eq!(list(&mut replica, 3, Selection::Since(ServerTs(0)), 50).0, [JOINED]);
        replica.flush();
        replica.crash_and_replay();
    }
    for (id, content) in [(1, react(SECRET, true, "👍")), (2, reply(SECRET, "what?"))] {
        assert_eq!(replica.one(publish(channel(1), user(3), id, content)), refused(Code::NO_TARGET));
    }
}

#[test]
fn the_setting_counts_at_the_time_of_joining() {
    // SPEC W-SET-8
    let mut replica = scene();
    let rejoin = |replica: &mut Replica, n| {
        replica.apply(&[leave(channel(1), user(n), user(n)), join(channel(1), user(1), user(n))]);
        first_event(replica, n)
    };
    assert_eq!(rejoin(&mut replica, 2), JOINED + 2);
    replica.one(configure(channel(1), 1, &[Setting::HideHistory(false)]));
    assert_eq!(first_event(&mut replica, 3), JOINED);
    assert_eq!(rejoin(&mut replica, 3), 1);
}

#[test]
fn a_member_cannot_take_away_the_history_of_one_who_has_left() {
    // SPEC W-SET-8
    let mut replica = scene();
    replica.one(leave(channel(1), user(2), user(2)));
    assert_eq!(replica.one(join(channel(1), user(3), user(2))), refused(Code::FORBIDDEN));
    assert_eq!(first_event(&mut replica, 2), 1);
    replica.one(configure(channel(1), 1, &[Setting::HideHistory(false)]));
    assert_ne!(replica.one(join(channel(1), user(3), user(2))), refused(Code::FORBIDDEN));
}

#[test]
fn an_edit_does_not_reveal_a_hidden_message() {
    // SPEC W-SET-9
    let mut replica = scene();
    replica.flush();
    replica.crash_and_replay();
    assert!(is_new(&replica.one(publish(channel(1), user(1), 3, edit(SECRET, "top secret")))));
    let last_delivered = |replica: &Replica| replica.recorder.events.last().map(|(_, event, _)| event.seq.0);
    assert_eq!(last_delivered(&replica), Some(JOINED));
    let [old, new] = [2, 3].map(|reader| page(&mut replica, channel(1), reader, false));
    assert_eq!(old.events.last().map(|event| &event.body[..]), Some(&b"top secret"[..]));
    assert_eq!((new.events[1].body.len(), new.changes[0].state), (0, ContentState::Erased));

    replica.one(leave(channel(1), user(3), user(3)));
    replica.one(publish(channel(1), user(1), 4, edit(SECRET, "no secret")));
    assert_eq!(last_delivered(&replica), Some(JOINED + 3), "all members may read it again");
}

#[test]
fn former_members_are_listed_for_those_who_can_read_their_events() {
    // SPEC W-MEM-4
    let mut replica = scene();
    replica.apply(&[leave(channel(1), user(2), user(2)), join(channel(1), user(1), user(4))]);
    let mut listed = |reader| {
        let from = (MemberNo(0), MemberList::All);
        let page = replica.machines.read_members(&channel(1), Tenant(0), &user(reader), from, 9, ServerTs(0));
        let (_, members) = page.expect("readable").expect("a member");
        members.iter().map(|member| member.member.0).collect::<Vec<_>>()
    };
    assert_eq!([listed(3), listed(4)], [vec![1, 2, 3, 4], vec![1, 3, 4]]);
}

//! Blocks between two users.

use throng_router_core::Outcome;
use throng_router_core::entry::{Change, Command, HidePresence};
use throng_wire::code::Code;
use throng_wire::event::EventKind;
use throng_wire::frame::ChannelClass;
use throng_wire::ids::*;

use crate::harness::*;

fn chat() -> ChannelId {
    ChannelId::direct(user(1), user(2))
}

fn change(actor: u8, other: u8) -> Change {
    Change { channel: chat(), tenant: Tenant(0), actor: user(actor), user: user(other) }
}

fn open(by: u8, with: u8) -> Command {
    create(chat(), user(by), ChannelClass::Direct, &[user(with)])
}

/// SPEC W-BLK-1.
#[test]
fn a_blocked_user_can_send_nothing_until_the_block_is_lifted() {
    let mut replica = Replica::new();
    replica.one(open(1, 2));
    assert!(is_new(&replica.one(send(chat(), user(2), 1, "hi"))));
    assert_eq!(replica.one(Command::Block(change(1, 2))), Outcome::Blocked);
    for is_reloaded in [false, true] {
        if is_reloaded {
            replica.flush();
            replica.crash_and_replay();
        }
        assert_eq!(replica.one(send(chat(), user(2), 2, "hello?")), refused(Code::FORBIDDEN));
        assert_eq!(
            replica.one(Command::Block(change(1, 2))),
            Outcome::Blocked,
            "repeating it changes nothing"
        );
    }
    // A retry of a stored message gets its number, and the one who blocks may write.
    assert!(matches!(
        replica.one(send(chat(), user(2), 1, "hi")),
        Outcome::Published { duplicate: true, .. }
    ));
    assert!(is_new(&replica.one(send(chat(), user(1), 1, "bye"))));
    // The other user can neither lift the block nor add one for someone else.
    assert_eq!(replica.one(Command::Unblock(change(2, 1))), Outcome::Blocked);
    assert_eq!(replica.one(send(chat(), user(2), 3, "hello?")), refused(Code::FORBIDDEN));
    assert_eq!(replica.one(Command::Unblock(change(1, 2))), Outcome::Blocked);
    assert!(is_new(&replica.one(send(chat(), user(2), 4, "hello"))));
    let texts = replica.history(chat(), user(1)).into_iter().filter(|event| event.kind == EventKind::MESSAGE);
    assert_eq!(texts.map(|event| event.body).collect::<Vec<_>>(), ["hi", "bye", "hello"]);
}

#[test]
fn a_user_can_be_blocked_before_there_is_a_channel() {
    let mut replica = Replica::new();
    assert_eq!(replica.one(Command::Unblock(change(1, 2))), Outcome::Blocked);
    assert_eq!(replica.one(Command::Block(change(1, 2))), Outcome::Blocked);
    assert!(replica.recorder.events.is_empty() && replica.recorder.moved.is_empty(), "no one learns of it");
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(replica.one(open(2, 1)), refused(Code::FORBIDDEN));
    assert_eq!(replica.one(send(chat(), user(2), 1, "hi")), refused(Code::NOT_FOUND));
    assert!(matches!(replica.one(open(1, 2)), Outcome::Channel { head: Seq(2), .. }));
    assert!(matches!(replica.one(open(2, 1)), Outcome::Channel { .. }), "the channel exists now");
    assert_eq!(replica.one(send(chat(), user(2), 1, "hi")), refused(Code::FORBIDDEN));
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(replica.one(send(chat(), user(2), 1, "hi")), refused(Code::FORBIDDEN));
}

#[test]
fn a_block_belongs_to_the_direct_channel_of_the_pair() {
    let mut replica = Replica::new();
    for wrong in [
        Change { channel: channel(1), ..change(1, 2) },
        Change { user: user(3), ..change(1, 2) },
        Change { tenant: Tenant(7), ..change(1, 2) },
        Change { channel: ChannelId::direct(user(1), user(1)), ..change(1, 1) },
    ] {
        assert_eq!(replica.one(Command::Block(wrong)), refused(Code::NOT_FOUND), "{wrong:?}");
    }
    assert!(matches!(replica.one(open(2, 1)), Outcome::Channel { .. }));
}

#[test]
fn lifting_a_block_that_does_not_exist_stores_nothing() {
    let rows = |command| {
        let mut replica = Replica::new();
        replica.one(command);
        replica.machines.cut().1.len()
    };
    let lift = HidePresence { tenant: Tenant(0), user: user(2), blocker: user(1), is_hidden: false };
    assert_eq!(rows(Command::HidePresence(lift)), rows(Command::Noop));
}

//! Blocks between two users.

use throng_router_core::Outcome;
use throng_router_core::entry::Command;
use throng_wire::code::Code;
use throng_wire::event::EventKind;
use throng_wire::frame::{BlockPending, ChannelClass, Create, Users};
use throng_wire::ids::*;
use throng_wire::link::{Answer, Op};
use throng_wire::peer::Decision;

use crate::harness::*;
use crate::world::{World, set_blocked};

fn chat() -> ChannelId {
    ChannelId::direct(user(1), user(2))
}

fn copies(actor: u8, other: u8, is_blocked: bool) -> [Decision; 3] {
    Decision::of_block(Tenant(0), user(actor), user(other), is_blocked)
}

fn block(actor: u8, other: u8) -> Command {
    Command::Decisions(copies(actor, other, true).into())
}

fn unblock(actor: u8, other: u8) -> Command {
    Command::Decisions(copies(actor, other, false).into())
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
    assert_eq!(replica.one(block(1, 2)), Outcome::Done);
    for is_reloaded in [false, true] {
        if is_reloaded {
            replica.flush();
            replica.crash_and_replay();
        }
        assert_eq!(replica.one(send(chat(), user(2), 2, "hello?")), refused(Code::FORBIDDEN));
        assert_eq!(replica.one(block(1, 2)), Outcome::Done, "repeating it changes nothing");
    }
    // A retry of a stored message gets its number, and the one who blocks may write.
    assert!(matches!(
        replica.one(send(chat(), user(2), 1, "hi")),
        Outcome::Published { duplicate: true, .. }
    ));
    assert!(is_new(&replica.one(send(chat(), user(1), 1, "bye"))));
    // The other user can neither lift the block nor add one for someone else.
    assert_eq!(replica.one(unblock(2, 1)), Outcome::Done);
    assert_eq!(replica.one(send(chat(), user(2), 3, "hello?")), refused(Code::FORBIDDEN));
    assert_eq!(replica.one(unblock(1, 2)), Outcome::Done);
    assert!(is_new(&replica.one(send(chat(), user(2), 4, "hello"))));
    let texts = replica.history(chat(), user(1)).into_iter().filter(|event| event.kind == EventKind::MESSAGE);
    assert_eq!(texts.map(|event| event.body).collect::<Vec<_>>(), ["hi", "bye", "hello"]);
}

#[test]
fn a_user_can_be_blocked_before_there_is_a_channel() {
    let mut replica = Replica::new();
    assert_eq!(replica.one(unblock(1, 2)), Outcome::Done);
    assert_eq!(replica.one(block(1, 2)), Outcome::Done);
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
    let [right, ..] = copies(1, 2, true);
    replica.one(Command::Decisions(vec![
        Decision { other: user(3), ..right },
        Decision { tenant: Tenant(7), ..right },
        Decision { other: user(1), ..right },
    ]));
    assert!(matches!(replica.one(open(2, 1)), Outcome::Channel { .. }));
}

#[test]
fn lifting_a_block_that_does_not_exist_stores_nothing() {
    let rows = |command| {
        let mut replica = Replica::new();
        replica.one(command);
        replica.machines.cut().1.len()
    };
    assert_eq!(rows(unblock(1, 2)), rows(Command::Noop));
}

/// SPEC W-BLK-1.
#[test]
fn a_block_that_was_stored_is_completed_after_a_crash() {
    let mut world = World::new(1, 4);
    let is_pending = |world: &mut World| {
        let answer = world.call(user(1), Op::BlockPending(BlockPending { user: user(2) }));
        answer.expect("a leader") != Answer::Users(Users { users: vec![] })
    };
    let open = Op::Create(Create { channel: chat(), class: ChannelClass::Direct, members: vec![user(1)] });
    for is_blocked in [true, false] {
        world.call(user(1), set_blocked(user(2), is_blocked)).expect("stored");
        assert!(is_pending(&mut world));
        world.restart(NodeId(1));
        world.pass_ms(5_000);
        assert!(!is_pending(&mut world));
        let refusal = world.call(user(2), open.clone()).err().map(|refusal| refusal.code);
        assert_eq!(refusal, is_blocked.then_some(Code::FORBIDDEN));
    }
}

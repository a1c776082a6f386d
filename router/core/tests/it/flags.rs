//! Flags of the channels in an inbox (SPEC §11, FLAG).

use throng_router_core::Outcome;
use throng_router_core::entry::{Command, Flag};
use throng_wire::Code;
use throng_wire::frame::{self, Done, FlagChange, InboxFlags, NotifyLevel, Register, SyncEntry};
use throng_wire::ids::*;
use throng_wire::link::{Answer, Op, SessionRef, ToGateway};

use crate::harness::*;
use crate::inbox::deliver;
use crate::world::{GATEWAY, World};

const MUTED: FlagChange = FlagChange::MutedUntil(ServerTs(9_000));

fn flag(replica: &mut Replica, change: FlagChange) -> SyncEntry {
    let flag = Flag { tenant: Tenant(0), user: user(2), channel: channel(1), change };
    assert_eq!(replica.one(Command::Flag(flag)), Outcome::Flagged);
    shown(replica)
}

fn shown(replica: &mut Replica) -> SyncEntry {
    let entry = replica.machines.read_entry(Tenant(0), &user(2), channel(1)).expect("a readable disk");
    entry.expect("the channel is in the inbox")
}

#[test]
fn a_flag_moves_the_row_and_changes_no_other_flag() {
    // SPEC W-FLAG-1, W-FLAG-2
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    deliver(&mut replica);
    let before = shown(&mut replica).user_seq;
    flag(&mut replica, FlagChange::Notify(NotifyLevel::Mentions));
    let muted = flag(&mut replica, MUTED);
    assert!(muted.user_seq > before);
    let notify = NotifyLevel::Mentions;
    let muted_until = ServerTs(9_000);
    assert_eq!(muted.flags, InboxFlags { notify, muted_until, ..InboxFlags::default() });
    assert_eq!(replica.recorder.read.len(), 2, "all devices get both changes");
    assert_eq!(flag(&mut replica, MUTED), muted, "nothing is different");
    assert_eq!(replica.recorder.read.len(), 2);
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(shown(&mut replica), muted);
}

#[test]
fn flags_outlast_messages_and_memberships_but_reading_ends_unread() {
    // SPEC W-FLAG-3, W-FLAG-4
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    deliver(&mut replica);
    flag(&mut replica, MUTED);
    flag(&mut replica, FlagChange::Archived(true));
    let marked = flag(&mut replica, FlagChange::MarkedUnread(true));
    assert_eq!((marked.unread(), marked.read.seq), (0, Seq(2)));
    let flags = marked.flags;
    replica.apply(&[send(channel(1), user(1), 1, "x"), leave(channel(1), user(1), user(2))]);
    deliver(&mut replica);
    assert_eq!((shown(&mut replica).has_left, shown(&mut replica).flags), (true, flags));
    replica.apply(&[join(channel(1), user(1), user(2)), send(channel(1), user(1), 2, "y")]);
    deliver(&mut replica);
    let joined = shown(&mut replica);
    assert_eq!((joined.has_left, joined.unread(), joined.flags), (false, 1, flags));
    replica.one(crate::unread::read(user(2), channel(1), joined.head.0, joined.messages));
    assert_eq!(shown(&mut replica).flags, InboxFlags { is_marked_unread: false, ..flags });
}

#[test]
fn all_sessions_learn_of_a_flag_and_strangers_have_none() {
    let mut world = World::new(1, 4);
    let op = || Op::Flag(frame::Flag { channel: channel(1), change: MUTED });
    assert_eq!(world.call(user(2), op()).map_err(|refusal| refusal.code), Err(Code::NOT_FOUND));
    for session in [5, 6] {
        let register =
            Op::Register(Register { session: SessionRef(session), is_invisible: false, issued_s: 0 });
        world.call(user(2), register).expect("room");
    }
    world.group(channel(1), &[1, 2]);
    world.pass_ms(100);
    world.take_heard(1, GATEWAY);
    assert_eq!(world.call(user(2), op()), Ok(Answer::Done(Done)));
    let updates = world.take_heard(1, GATEWAY).into_iter().map(|message| match message {
        ToGateway::ReadUpdate { session, entry } => (session.0, entry.flags.muted_until),
        other => panic!("unexpected: {other:?}"),
    });
    assert_eq!(updates.collect::<Vec<_>>(), [(5, ServerTs(9_000)), (6, ServerTs(9_000))]);
}

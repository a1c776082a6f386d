//! Users and channels of different tenants are isolated from each other.

use throng_router_core::entry::{Change, Command, Create, Publish};
use throng_wire::cause::Cause;
use throng_wire::code::Code;
use throng_wire::frame::{ChannelClass, MemberList, Register, Registered, Synced};
use throng_wire::ids::*;
use throng_wire::link::{Answer, Op, SessionRef, ToGateway, ToRouter};

use crate::harness::*;
use crate::world::{GATEWAY, World, fetch, publish, subscribe, sync};

const OTHER: Tenant = Tenant(7);

/// The same command from a user of the other tenant.
fn from_other(mut command: Command) -> Command {
    match &mut command {
        Command::Publish(Publish { tenant, .. })
        | Command::Create(Create { tenant, .. })
        | Command::Join(Change { tenant, .. })
        | Command::Leave(Change { tenant, .. }) => *tenant = OTHER,
        other => panic!("{other:?} is of no tenant"),
    }
    command
}

#[test]
fn a_channel_of_another_tenant_looks_like_one_that_does_not_exist() {
    // SPEC W-TEN-1. The members of the channel have the same ids in the other tenant.
    let mut replica = Replica::new();
    replica.apply(&[group(1, &[1, 2]), create(channel(2), user(1), ChannelClass::Open, &[user(2)])]);
    let chains =
        |replica: &mut Replica| [1, 2].map(|n| replica.machines.read_chain(&channel(n)).expect("readable"));
    let before = chains(&mut replica);
    for id in [channel(1), channel(2), channel(9)] {
        for command in [
            send(id, user(2), 1, "x"),
            join(id, user(3), user(3)),
            join(id, user(1), user(3)),
            leave(id, user(2), user(2)),
        ] {
            assert_eq!(replica.one(from_other(command)), refused(Code::NOT_FOUND));
        }
        assert_eq!(replica.machines.read_channel(&id, OTHER, &user(2)), Ok(None));
        assert_eq!(
            replica.machines.read_members(
                &id,
                OTHER,
                &user(2),
                (MemberNo(0), MemberList::Present),
                9,
                ServerTs(0)
            ),
            Ok(Err(Cause::NotMember))
        );
    }
    // An id that is taken is taken in all tenants.
    assert_eq!(replica.one(from_other(group(1, &[1, 2]))), refused(Code::CONFLICT));
    assert_eq!(replica.one(group(1, &[3])), refused(Code::CONFLICT));
    assert_eq!(chains(&mut replica), before);
}

#[test]
fn the_same_two_users_have_a_direct_channel_and_an_inbox_in_each_tenant() {
    // SPEC W-ID-2, W-TEN-2.
    let mut replica = Replica::new();
    let open = |tenant| {
        let id = ChannelId::direct_in(tenant, user(1), user(2));
        (id, create(id, user(1), ChannelClass::Direct, &[user(2)]))
    };
    let (here, create) = open(Tenant(0));
    let (there, create_there) = open(OTHER);
    replica.apply(&[create, from_other(create_there), from_other(send(there, user(1), 1, "x"))]);
    for _ in 0..2 {
        crate::inbox::deliver(&mut replica);
        for (tenant, channel, head) in [(Tenant(0), here, 2), (OTHER, there, 3)] {
            let inbox = replica.machines.read_inbox(tenant, &user(2), UserSeq(0), 9).expect("readable");
            let rows: Vec<_> = inbox.entries.iter().map(|row| (row.channel, row.head)).collect();
            assert_eq!(rows, [(channel, Seq(head))]);
        }
        replica.flush();
        replica.crash_and_replay();
    }
}

#[test]
fn a_session_learns_only_of_channels_of_its_tenant() {
    // SPEC W-TEN-2: the same user, with one session for each tenant.
    let mut world = World::new(1, 4);
    for (tenant, session) in [(Tenant(0), 5), (OTHER, 6)] {
        world.tenant = tenant;
        let registered = world.call(
            user(2),
            Op::Register(Register { session: SessionRef(session), is_invisible: false, issued_s: 0 }),
        );
        assert_eq!(
            registered,
            Ok(Answer::Registered(Registered { user_seq: UserSeq(0), hides_reads: false }))
        );
    }
    world.group(channel(1), &[1, 2]);
    world.take_heard(1, GATEWAY);
    world.pass_ms(100);
    let head = Seq(2);
    let user_seq = UserSeq(1);
    let hint = ToGateway::Hint { session: SessionRef(6), channel: channel(1), head, user_seq };
    assert_eq!(world.take_heard(1, GATEWAY), [hint]);

    world.tenant = Tenant(0);
    let nothing = Answer::Synced(Synced { cursor: UserSeq(0), more: false, entries: vec![] });
    assert_eq!(world.call(user(2), sync(0)), Ok(nothing));
    for id in [channel(1), channel(9)] {
        for op in [fetch(id, 0), subscribe(id, 0), publish(id, 1, "x")] {
            assert_eq!(world.call(user(2), op).expect_err("not for this tenant").code, Code::NOT_FOUND);
        }
    }
    for (tenant, session, left) in [(OTHER, 5, 2), (OTHER, 6, 1), (Tenant(0), 5, 0)] {
        let gone =
            ToRouter::Unregister { tenant, user: user(2), session: SessionRef(session), is_final: true };
        let now = world.now;
        world.node(1).router.handle_gateway(now, GATEWAY, gone);
        assert_eq!(world.node(1).router.stats().sessions, left);
    }
}

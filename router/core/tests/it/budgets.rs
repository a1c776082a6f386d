//! The budgets of users (SPEC W-LIM-4).

use core::time::Duration;

use throng_base::Rate;
use throng_router_core::{Budgets, Pressure};
use throng_wire::allowance::Limit;
use throng_wire::frame::{ChannelClass, Create, Join, Leave, Measure, Moderate, Role, Signal};
use throng_wire::ids::{ChannelId, ClientMsgId, Seq, ServerTs};
use throng_wire::link::{Answer, Op, Refusal};
use throng_wire::{Code, Content};

use crate::harness::{channel, user};
use crate::world::{World, all_open, publish, set_blocked};

/// 20,000 bytes, 2 chats and 3 people. A byte returns after a millisecond.
fn world() -> World {
    World::with_config(1, 4, |config| {
        let hourly = |burst| Some(Rate { every: Duration::from_secs(3_600), burst });
        let stored_bytes = Some(Rate { every: Duration::from_millis(1), burst: 20_000 });
        config.budgets =
            Budgets { stored_bytes, new_chats: hourly(2), added_people: hourly(3), ..Budgets::default() };
    })
}

fn code(result: Result<Answer, Refusal>) -> Option<Code> {
    result.err().map(|refusal| refusal.code)
}

fn create(channel: ChannelId, class: ChannelClass, members: &[u8]) -> Op {
    Op::Create(Create { channel, class, members: members.iter().copied().map(user).collect() })
}

#[test]
fn stored_bytes_are_counted_across_channels_and_return_with_time() {
    let mut world = world();
    world.pass_ms(5_000); // a new cluster accepts deletions once its nodes have registered
    world.group(channel(1), &[1, 2]);
    world.group(channel(2), &[1]);
    let long = "x".repeat(15_000);
    assert_eq!(world.publish(channel(1), user(1), 1, &long), Ok(3));
    assert_eq!(world.publish(channel(2), user(1), 1, &long), Ok(2), "the last one may overdraw");
    let refusal = world.call(user(1), publish(channel(1), 2, "x")).expect_err("used up");
    assert_eq!((refusal.code, refusal.limit), (Code::RATE_LIMITED, Some(Limit::StoredBytes)));
    assert_eq!(world.publish(channel(1), user(2), 1, &long), Ok(4), "each user has a budget");
    assert_eq!(world.node(1).router.stats().budget_refusals, [1, 0, 0, 0, 0, 0]);

    let Content { kind, attributes, body } = Content::deletion(Seq(2));
    let client_msg_id = ClientMsgId(2);
    let delete =
        Op::Publish { channel: channel(2), client_msg_id, attempt: all_open(2), kind, attributes, body };
    assert_eq!(code(world.call(user(1), delete)), None);

    world.pass_ms(refusal.retry_after_ms.into());
    assert_eq!(world.publish(channel(1), user(1), 2, &long), Ok(5));
}

#[test]
fn sends_that_a_full_disk_refuses_cost_nothing() {
    let mut world = world();
    world.group(channel(1), &[1]);
    let send = || publish(channel(1), 1, &"x".repeat(20_000));
    world.node(1).router.handle_pressure(Pressure::Disk, true);
    assert_eq!([(); 2].map(|()| code(world.call(user(1), send()))), [Some(Code::BUSY); 2]);
    world.node(1).router.handle_pressure(Pressure::Disk, false);
    assert_eq!(code(world.call(user(1), send())), None);
}

#[test]
fn signals_pass_a_full_disk_and_are_charged() {
    let mut world = World::with_config(1, 4, |config| {
        config.budgets.signals = Some(Rate { every: Duration::from_secs(3_600), burst: 2 });
    });
    world.group(channel(1), &[1, 2]);
    world.node(1).router.handle_pressure(Pressure::Disk, true);
    let signal = || Signal::new(channel(1), user(2), "", vec![0; 4_000]).into();
    assert_eq!([(); 2].map(|()| code(world.call(user(1), signal()))), [None, Some(Code::RATE_LIMITED)]);
}

#[test]
fn a_state_store_that_falls_behind_slows_sends_down_before_it_stops_them() {
    let mut world = World::new(1, 1);
    world.group(channel(1), &[1]);
    let mut ids = 1..;
    let admitted = [20, 2, 1, 0, 20].map(|flushes_left| {
        world.node(1).router.handle_flushes_left(flushes_left);
        world.pass_ms(1_000);
        let sends = ids.by_ref().take(10).map(|id| publish(channel(1), id, &"x".repeat(20_000)));
        let asked = Vec::from_iter(sends.map(|send| world.ask(1, user(1), send)));
        world.pass_ms(100);
        asked
            .into_iter()
            .filter(|id| code(world.reply(1, *id).expect("answered")) != Some(Code::BUSY))
            .count()
    });
    assert_eq!(admitted, [10, 4, 2, 0, 10]);
}

#[test]
fn only_chats_that_are_new_to_the_user_count() {
    let mut world = world();
    let open = |peer| create(ChannelId::direct(user(1), user(peer)), ChannelClass::Direct, &[peer]);
    let join = |number| Op::Join(Join { channel: channel(number), user: user(1) });
    for number in [1, 2] {
        assert_eq!(code(world.call(user(9), create(channel(number), ChannelClass::Open, &[]))), None);
    }
    for op in [open(2), join(1), open(2), join(1)] {
        assert_eq!(code(world.call(user(1), op)), None);
    }
    world.pass_ms(500); // the inbox learns of the chat
    let block = |peer| set_blocked(user(peer), true);
    for peer in [2, 4, 5] {
        assert_eq!(code(world.call(user(1), block(peer))), None, "blocks have their own balance");
    }
    for op in [open(3), join(2), block(3), create(channel(3), ChannelClass::Group, &[])] {
        assert_eq!(code(world.call(user(1), op)), Some(Code::RATE_LIMITED));
    }
    assert_eq!(code(world.call(user(1), Op::Leave(Leave { channel: channel(1), user: user(1) }))), None);
}

#[test]
fn added_people_count_and_a_refused_request_takes_from_no_budget() {
    let mut world = world();
    world.group(channel(1), &[1, 2, 3]);
    let add = |number| Op::Join(Join { channel: channel(1), user: user(number) });
    assert_eq!(code(world.call(user(1), add(4))), None);
    assert_eq!(code(world.call(user(1), add(5))), Some(Code::RATE_LIMITED));
    assert_eq!(
        code(world.call(user(1), create(channel(2), ChannelClass::Group, &[5]))),
        Some(Code::RATE_LIMITED)
    );
    assert_eq!(code(world.call(user(1), create(channel(2), ChannelClass::Group, &[]))), None);
}

#[test]
fn bots_share_the_budget_of_their_owner_who_keeps_a_reserve_and_can_always_ban() {
    let mut world = world();
    world.group(channel(1), &[1, 2]);
    let bots = [1, 2].map(|number| user(1).bot([number; 3]));
    for bot in bots {
        assert_eq!(code(world.call(user(1), Join { channel: channel(1), user: bot }.into())), None);
    }
    let long = "x".repeat(30_000);
    let is_sent = [(bots[0], 1), (bots[1], 1), (user(1), 1), (user(1), 2)]
        .map(|(from, id)| world.publish(channel(1), from, id, &long).is_ok());
    assert_eq!(is_sent, [true, false, true, false]);

    let mut moderate =
        |measure| code(world.call(user(1), Moderate { channel: channel(1), user: user(2), measure }.into()));
    assert_eq!(moderate(Measure::Role(Role::Admin)), Some(Code::RATE_LIMITED));
    assert_eq!(moderate(Measure::Ban(ServerTs::MAX)), None);
}

//! Channels whose members do not fit the memory, or one inbox update.

use throng_router_core::entry::{Close, Command, Moderate};
use throng_router_core::limits::{MEMBER_BLOCK, MEMBERS_CACHED, OUTBOX_PAGE_MEMBERS, WITHDRAWN_MAX};
use throng_router_core::machines::MemoryLimits;
use throng_router_core::{GroupLimits, Outcome};
use throng_wire::frame::{self, ChannelClass, Join, Leave, Measure, MemberList, Op, Role};
use throng_wire::ids::*;
use throng_wire::{Attributes, Setting};

use crate::harness::*;
use crate::settings::configure;
use crate::world::{World, publish_with};

/// The user who gets this member number. Number 1 is the creator.
pub(crate) fn nth(number: u32) -> UserId {
    if number == 1 { user(1) } else { UserId((u128::from(number) * 0x9e37_79b9_7f4a_7c15).to_be_bytes()) }
}

fn apply_all(replica: &mut Replica, commands: impl Iterator<Item = Command>) {
    for commands in commands.collect::<Vec<_>>().chunks(1_000) {
        let outcomes = replica.apply(commands);
        assert!(!outcomes.iter().any(|outcome| matches!(outcome, Outcome::Refused(_))), "{outcomes:?}");
        replica.flush();
    }
}

/// An open channel that users have joined by themselves.
fn crowd(members: u32) -> Replica {
    let mut replica = Replica::new();
    replica.one(Command::Limit(GroupLimits { open: 1_000_000, ..GroupLimits::default() }));
    replica.one(create(channel(1), nth(1), ChannelClass::Open, &[]));
    apply_all(&mut replica, (2..=members).map(|n| join(channel(1), nth(n), nth(n))));
    replica
}

fn moderate(by: u32, whom: u32, measure: Measure) -> Command {
    let channel = channel(1);
    let tenant = Tenant(0);
    Command::Moderate(Moderate { channel, tenant, actor: nth(by), user: nth(whom), measure })
}

/// The numbers in all pages of a list, as a member sees it.
fn listed(replica: &mut Replica, reader: u32, list: MemberList) -> Vec<u32> {
    let mut numbers = Vec::new();
    loop {
        let from = (MemberNo(numbers.last().copied().unwrap_or(0)), list);
        let now = ServerTs(replica.ts);
        let page = replica.machines.read_members(&channel(1), Tenant(0), &nth(reader), from, 200, now);
        let (more, members) = page.expect("a readable disk").expect("a member");
        assert!(members.iter().all(|member| member.user == nth(member.member.0)));
        numbers.extend(members.iter().map(|member| member.member.0));
        if !more {
            return numbers;
        }
    }
}

#[test]
fn what_a_request_reads_does_not_depend_on_the_number_of_members() {
    let rows_read = |members: u32| {
        let mut replica = crowd(members);
        let new = nth(members + 1);
        let old = nth(members / 2);
        let close = Command::Close(Close { channel: channel(1), tenant: Tenant(0), user: nth(1) });
        let steps =
            [join(channel(1), new, new), send(channel(1), old, 1, "x"), leave(channel(1), old, old), close];
        steps.map(|command| {
            replica.crash_and_replay();
            replica.disk.2.set(0);
            assert!(!matches!(replica.one(command), Outcome::Refused(_)));
            replica.flush();
            replica.disk.2.get()
        })
    };
    let few = rows_read(1_000);
    let many = rows_read(45_000);
    assert_eq!(few, many);
    assert!(many[..3].iter().all(|rows| *rows < 10), "{many:?}");
}

#[test]
fn a_busy_channel_forgets_members_and_devices_but_not_their_sends() {
    let members = 3 * MEMBERS_CACHED as u32;
    let mut replica = crowd(members);
    apply_all(&mut replica, (1..=members).map(|n| send(channel(1), nth(n), 1, "x")));
    assert_eq!(listed(&mut replica, 1, MemberList::Present).len(), members as usize);
    assert_eq!(replica.one(send(channel(1), nth(2), 1, "x")), duplicate(u64::from(members) + 2, replica.ts));
    replica.flush();
    assert!(replica.machines.memory().object_bytes < 16 << 20, "{:?}", replica.machines.memory());
}

/// SPEC W-MEM-3, W-MEM-4 and W-CH-9.
#[test]
fn lists_are_the_same_before_and_after_their_changes_are_flushed() {
    let last = 2 * MEMBER_BLOCK + 10;
    let mut replica = crowd(last);
    let leaves = |n| leave(channel(1), nth(n), nth(n));
    apply_all(&mut replica, (2..last - 5).filter(|n| n % 1_000 != 0).map(leaves));
    let ban = |whom, until| moderate(1, whom, Measure::Ban(ServerTs(until)));
    replica.apply(&[
        configure(channel(1), 1, &[Setting::HideHistory(true)]),
        join(channel(1), nth(7), nth(7)),
        ban(5_000, 9_000),
        ban(3, 9_000),
        ban(8_000, 2_000),
        leaves(1_000),
        moderate(1, last, Measure::Role(Role::Admin)),
        moderate(1, last, Measure::Mute(ServerTs(9_000))),
        send(channel(1), nth(6_000), 1, "x"),
        leaves(1),
    ]);
    replica.ts = 2_000;
    let present: Vec<_> = [7, 2_000, 3_000, 4_000, 6_000, 7_000].into_iter().chain(last - 5..=last).collect();
    let mut named = [&present[..], &[1, 1_000, 5_000, 8_000]].concat();
    named.sort_unstable();
    for _ in 0..2 {
        assert_eq!(listed(&mut replica, 7, MemberList::Present), present);
        assert_eq!(listed(&mut replica, 7, MemberList::Banned), [3, 5_000]);
        assert_eq!(listed(&mut replica, 7, MemberList::All), named);
        assert_eq!(listed(&mut replica, 2_000, MemberList::All), (1..=last).collect::<Vec<_>>());
        let heir = replica.machines.read_settings(&channel(1), Tenant(0), &nth(6_000), ServerTs(2_000));
        assert_eq!(heir.expect("a readable disk").map(|view| view.member.role), Some(Role::Owner));
        replica.flush();
        replica.crash_and_replay();
    }
}

/// SPEC W-CON-6.
#[test]
fn a_ban_removes_a_limited_number_of_made_up_ids_and_can_be_repeated() {
    let mut replica = Replica::with_memory(MemoryLimits { event_bytes: 0, object_bytes: 0 });
    replica.apply(&[
        create(channel(1), nth(1), ChannelClass::Group, &[nth(2)]),
        moderate(1, 2, Measure::Role(Role::Admin)),
    ]);
    apply_all(&mut replica, (3..WITHDRAWN_MAX as u32 + 8).map(|n| join(channel(1), nth(2), nth(n))));
    for left in [6, 1] {
        replica.one(moderate(1, 2, Measure::Ban(ServerTs(9_000))));
        assert_eq!(listed(&mut replica, 1, MemberList::Present).len(), left);
    }
}

/// A node with an open channel of this many members.
pub(crate) fn crowded(shards: u32, members: u32) -> (World, ChannelId) {
    let mut world = World::new(1, shards);
    let id = channel(1);
    let open = frame::Create { channel: id, class: ChannelClass::Open, members: Vec::new() };
    world.call(nth(1), Op::Create(open)).expect("a new channel");
    for n in 2..=members {
        world.ask(1, nth(n), Op::Join(Join { channel: id, user: nth(n) }));
    }
    world.pass_ms(3_000);
    (world, id)
}

pub(crate) fn mentions(world: &mut World, n: u32) -> u64 {
    match world.call(nth(n), crate::world::sync(0)) {
        Ok(frame::Answer::Synced(synced)) => synced.entries[0].mentions,
        other => panic!("{other:?}"),
    }
}

/// SPEC W-READ-6. Each page is sent with more mentions of a member than the outbox keeps apart.
#[test]
fn mentions_during_a_long_pass_count_once() {
    let (mut world, id) = crowded(1, 5 * OUTBOX_PAGE_MEMBERS as u32);
    let mut sends = 0;
    let mut mention = |world: &mut World, members: &[MemberNo]| {
        sends += 1;
        let attributes = Attributes::NONE.with_mentions(members).expect("short");
        world.call(nth(1), publish_with(id, sends, attributes, "x")).expect("the owner");
    };
    for _ in 0..6 {
        for turn in 0..200 {
            mention(&mut world, &[MemberNo(2 + turn % 2)]);
            if turn == 10 {
                mention(&mut world, &[MemberNo(0), MemberNo(2)]);
            }
        }
        world.pass_ms(25);
    }
    world.pass_ms(3_000);
    assert_eq!([2, 3, 4].map(|n| mentions(&mut world, n)), [606, 606, 6]);
}

/// SPEC W-READ-6. The second mention and the leaves come between two pages.
#[test]
fn mentions_of_everyone_reach_more_members_than_one_update_takes() {
    let members = 5 * OUTBOX_PAGE_MEMBERS as u32;
    let (mut world, id) = crowded(2, members);
    let everyone = Attributes::NONE.with_mentions(&[MemberNo(0)]).expect("short");
    world.call(nth(1), publish_with(id, 1, everyone.clone(), "@all")).expect("the owner");
    world.pass_ms(30);
    let told = (2..100).filter(|n| mentions(&mut world, *n) == 1).count();
    assert!(0 < told && told < 98, "only the first page has arrived: {told}");
    for n in 2..100 {
        world.call(nth(n), Op::Leave(Leave { channel: id, user: nth(n) })).expect("a member");
    }
    world.call(nth(1), publish_with(id, 2, everyone, "@all")).expect("the owner");
    world.pass_ms(3_000);
    for n in 2..=members {
        assert_eq!(mentions(&mut world, n), if n < 100 { 1 } else { 2 }, "member {n}");
    }
}

/// SPEC W-CH-10.
#[test]
fn closing_a_large_channel_does_not_hold_up_a_smaller_one() {
    let (mut world, large) = crowded(1, 1_000);
    let small = channel(2);
    world.group(small, &Vec::from_iter(1..=150));
    for channel in [large, small] {
        world.call(nth(1), crate::world::subscribe(channel, 0)).expect("a member");
    }
    for channel in [large, small] {
        world.ask(1, nth(1), frame::CloseChannel { channel }.into());
    }
    world.pass_ms(3_000);
    let last = world.node(1).heard.iter().rev().find_map(|(_, message)| match message {
        throng_wire::link::ToGateway::Deliver { channel, .. } => Some(*channel),
        _ => None,
    });
    assert_eq!(last, Some(large));
}

//! Typing and presence (SPEC §17).

use throng_router_core::Pressure;
use throng_wire::code::Code;
use throng_wire::frame::{
    self, ChannelClass, Create, Leave, Measure, Moderate, OnlineList, PresenceStatus, Register, Role, Users,
    Watch,
};
use throng_wire::ids::*;
use throng_wire::link::*;
use throng_wire::peer::RouterMessage;

use crate::harness::{channel, user};
use crate::world::*;

const OTHER_GATEWAY: GatewayId = GatewayId(78);

/// A node that has served its shards for longer than the grace period.
fn settled(nodes: u64) -> World {
    let mut world = World::new(nodes, 4);
    world.pass_ms(16_000);
    world
}

fn tell(world: &mut World, node: u64, gateway: GatewayId, message: ToRouter) {
    let now = world.now;
    world.node(node).router.handle_gateway(now, gateway, message);
    world.run();
}

fn register(world: &mut World, n: u8, session: u64, is_invisible: bool) {
    let op = Op::Register(Register { session: SessionRef(session), is_invisible, issued_s: 0 });
    world.call(user(n), op).expect("room");
}

/// Ends a session, either by its user or by a lost connection.
fn end(world: &mut World, n: u8, session: u64, is_final: bool) {
    let tenant = world.tenant;
    let user = user(n);
    let session = SessionRef(session);
    tell(world, 1, GATEWAY, ToRouter::Unregister { tenant, user, session, is_final });
}

/// What node 1 has reported about users 1 to 9 since the last call, in the order of the reports.
fn news(world: &mut World) -> Vec<(u8, PresenceStatus)> {
    presences(world, 1).into_iter().map(|(n, status, _)| (n, status)).collect()
}

fn presences(world: &mut World, node: u64) -> Vec<(u8, PresenceStatus, u64)> {
    let heard = std::mem::take(&mut world.node(node).heard);
    let reports = heard.into_iter().filter_map(|(gateway, message)| match message {
        ToGateway::Presence { users, .. } if gateway == GATEWAY => Some(users),
        _ => None,
    });
    let number = |id: UserId| (1..10).find(|n| user(*n) == id).expect("a user of these tests");
    reports.flatten().map(|user| (number(user.user), user.status, user.last_active_at.0)).collect()
}

/// Asks a node about a user.
fn ask(world: &mut World, node: u64, n: u8) -> Vec<PresenceStatus> {
    world.node(node).heard.clear();
    let question = ToRouter::Presence { tenant: world.tenant, users: vec![user(n)] };
    tell(world, node, GATEWAY, question);
    presences(world, node).into_iter().map(|(_, status, _)| status).collect()
}

fn typing(world: &mut World, n: u8, of: ChannelId, has_stopped: bool) {
    let message = ToRouter::Typing { tenant: world.tenant, user: user(n), channel: of, has_stopped };
    tell(world, 1, GATEWAY, message);
}

/// The lists of members that node 1 has sent since the last call.
fn lists(world: &mut World) -> Vec<Vec<u32>> {
    let heard = std::mem::take(&mut world.node(1).heard);
    let lists = heard.into_iter().filter_map(|(_, message)| match message {
        ToGateway::Typing { members, .. } => Some(members.iter().map(|(_, member)| member.0).collect()),
        _ => None,
    });
    lists.collect()
}

/// SPEC W-TYP-1, W-TYP-3, W-TYP-4.
#[test]
fn members_who_type_are_listed_until_they_send_stop_or_leave() {
    let mut world = World::new(1, 4);
    world.group(channel(1), &[1, 2, 3]);
    typing(&mut world, 1, channel(1), false);
    assert_eq!(lists(&mut world), [[0; 0]; 0], "no gateway has subscribers");
    world.pass_ms(8_000);
    world.call(user(2), subscribe(channel(1), 0)).expect("a member");
    for n in [1, 9, 2, 3] {
        typing(&mut world, n, channel(1), false);
    }
    assert_eq!(lists(&mut world), [[1]], "the first one at once");
    world.pass_ms(1_000);
    assert_eq!(lists(&mut world), [[1, 2, 3]], "user 9 is not a member");
    world.publish(channel(1), user(1), 1, "x").expect("a member");
    typing(&mut world, 2, channel(1), true);
    world.pass_ms(1_000);
    assert_eq!(lists(&mut world), [[3]]);
    world.call(user(1), Op::Leave(Leave { channel: channel(1), user: user(3) })).expect("the owner removes");
    world.pass_ms(1_000);
    assert_eq!(lists(&mut world), [[0; 0]]);
    typing(&mut world, 3, channel(1), false);
    world.pass_ms(20_000);
    assert_eq!(lists(&mut world), [[0; 0]; 0], "a former member");
}

#[test]
fn typing_adds_nothing_to_the_log() {
    let mut world = settled(1);
    world.group(channel(1), &[1, 2, 3]);
    world.call(user(2), subscribe(channel(1), 0)).expect("a member");
    world.pass_ms(5_000);
    let applied = |world: &mut World| {
        let shards = (0..world.shards).map(ShardId);
        shards.map(|shard| world.node(1).router.machines().applied(shard).index).collect::<Vec<_>>()
    };
    let before = applied(&mut world);
    let mut shown = 0;
    for _ in 0..30 {
        (1..=3).for_each(|n| typing(&mut world, n, channel(1), false));
        world.pass_ms(1_000);
        shown += lists(&mut world).len();
    }
    assert!(shown >= 3, "others see it");
    assert_eq!(applied(&mut world), before);
}

/// SPEC W-PRES-3, W-PRES-6.
#[test]
fn when_everyone_reconnects_presence_may_be_late_but_messages_are_not() {
    const USERS: u32 = 20_000;
    let mut world = settled(1);
    world.group(channel(1), &[1, 2]);
    let who = |n: u32| UserId([&[0xee; 12][..], &n.to_be_bytes()].concat().try_into().expect("16 bytes"));
    let connect = |world: &mut World, round: u64| {
        for n in 0..USERS {
            let session = SessionRef(round << 32 | u64::from(n));
            world.ask(1, who(n), Op::Register(Register { session, is_invisible: false, issued_s: 0 }));
        }
        // The answer is there before any time has passed.
        let now = world.now;
        let sent = world.publish(channel(1), user(1), round + 1, "in the middle of it");
        assert_eq!((sent.is_ok(), world.now), (true, now));
        world.node(1).heard.clear();
    };
    let changes = |world: &mut World| world.node(1).router.stats().presence_changes;
    connect(&mut world, 0);
    assert_eq!(changes(&mut world), 0, "the changes follow later, in batches");
    world.pass_ms(200);
    assert!((1..u64::from(USERS)).contains(&changes(&mut world)));
    world.pass_ms(20_000);
    assert_eq!(changes(&mut world), u64::from(USERS));

    // All connections are lost at once, and everyone returns.
    for n in 0..USERS {
        let ended = ToRouter::Unregister {
            tenant: Tenant(0),
            user: who(n),
            session: SessionRef(u64::from(n)),
            is_final: false,
        };
        let now = world.now;
        world.node(1).router.handle_gateway(now, GATEWAY, ended);
    }
    world.pass_ms(5_000);
    connect(&mut world, 1);
    world.pass_ms(60_000);
    assert_eq!(changes(&mut world), u64::from(USERS), "nobody was seen to leave");
}

/// SPEC W-PRES-8.
#[test]
fn members_see_who_is_online_in_a_group_and_no_one_else_does() {
    use PresenceStatus::{Offline, Online, Unknown};
    for nodes in [1, 3] {
        let mut world = settled(nodes);
        world.group(channel(1), &[1, 2, 3, 4]);
        register(&mut world, 2, 2, false);
        register(&mut world, 4, 4, true);
        let online = |world: &mut World, n: u8| {
            let op =
                Op::Online(frame::Online { channel: channel(1), users: [2, 3, 4, 5].map(user).to_vec() });
            match world.call(user(n), op) {
                Ok(Answer::OnlineList(OnlineList { states })) => {
                    Ok(states.iter().map(|state| state.0).collect::<Vec<_>>())
                }
                Ok(other) => panic!("{other:?}"),
                Err(refusal) => Err(refusal.code),
            }
        };
        assert_eq!(online(&mut world, 1), Ok(vec![Online, Offline, Offline, Unknown]));
        assert_eq!(online(&mut world, 5), Err(Code::NOT_FOUND));
        world
            .call(user(1), Op::Leave(Leave { channel: channel(1), user: user(3) }))
            .expect("the owner removes");
        assert_eq!(online(&mut world, 3), Err(Code::NOT_FOUND));
        assert_eq!(online(&mut world, 1), Ok(vec![Online, Unknown, Offline, Unknown]));
        world.lose_router_mail = true;
        let known = online(&mut world, 1).expect("an answer, even if other nodes are silent");
        assert!(
            known
                .iter()
                .zip([Online, Unknown, Offline, Unknown])
                .all(|(is, was)| [was, Unknown].contains(is))
        );
        let crowd = Op::Online(frame::Online { channel: channel(1), users: vec![user(2); 1_001] });
        assert_eq!(world.call(user(1), crowd).map_err(|refusal| refusal.code), Err(Code::LIMIT));
    }
}

#[test]
fn an_outdated_leader_does_not_keep_a_member_unknown() {
    let mut world = World::new(3, 16);
    let members: Vec<u8> = (1..=20).collect();
    world.group(channel(1), &members);
    world.pass_ms(20_000);
    let shards = world.shards;
    let asker = world.leader(world.shard_of(&channel(1)));
    let shard_of = |n| ShardId::of_user(&user(n), shards);
    let remote = members.into_iter().find(|n| world.leader(shard_of(*n)) != asker);
    let remote = remote.expect("several nodes lead shards");
    let shard = shard_of(remote);
    let now = world.now;
    let leader = NodeId(1 + 2 + 3 - asker - world.leader(shard));
    let outdated = throng_router_core::PeerMessage::Router(RouterMessage::LeaderIs { shard, leader });
    world.node(asker).router.handle_peer(now, leader, outdated);
    let status = || match world
        .call(user(1), Op::Online(frame::Online { channel: channel(1), users: vec![user(remote)] }))
    {
        Ok(Answer::OnlineList(OnlineList { states })) => states[0].0,
        other => panic!("{other:?}"),
    };
    let answers: Vec<_> = std::iter::repeat_with(status).take(2).collect();
    assert_eq!(answers, [PresenceStatus::Unknown, PresenceStatus::Offline]);
}

/// SPEC W-PRES-8.
#[test]
fn who_has_blocked_someone_is_not_seen_by_that_user() {
    let mut world = settled(1);
    let direct = ChannelId::direct(user(1), user(2));
    let open = Op::Create(Create { channel: direct, class: ChannelClass::Direct, members: vec![user(2)] });
    world.call(user(1), open).expect("a new channel");
    (1..=2).for_each(|n| register(&mut world, n, n.into(), false));
    let sees = |world: &mut World, n: u8, other: u8| match world
        .call(user(n), Op::Online(frame::Online { channel: direct, users: vec![user(other)] }))
    {
        Ok(Answer::OnlineList(OnlineList { states })) => states[0].0,
        other => panic!("{other:?}"),
    };
    assert_eq!(sees(&mut world, 1, 2), PresenceStatus::Online);
    world.block(user(2), user(1), true);
    assert_eq!(sees(&mut world, 1, 2), PresenceStatus::Unknown);
    assert_eq!(sees(&mut world, 2, 1), PresenceStatus::Online);
}

/// SPEC W-BLK-1.
#[test]
fn neither_side_of_a_block_is_seen_typing() {
    let mut world = World::new(1, 4);
    let chat = ChannelId::direct(user(1), user(2));
    let class = ChannelClass::Direct;
    let members = vec![user(2)];
    world.call(user(1), Op::Create(Create { channel: chat, class, members })).expect("a new channel");
    world.block(user(1), user(2), true);
    world.call(user(1), subscribe(chat, 0)).expect("a member");
    [1, 2].into_iter().for_each(|n| typing(&mut world, n, chat, false));
    world.pass_ms(1_000);
    assert_eq!(lists(&mut world), [[0; 0]; 0]);
    world.block(user(1), user(2), false);
    typing(&mut world, 1, chat, false);
    assert_eq!(lists(&mut world), [[1]]);
}

/// SPEC W-PRES-3.
#[test]
fn a_logout_counts_at_once_and_a_lost_connection_after_the_grace_period() {
    let mut world = settled(1);
    register(&mut world, 1, 1, false);
    world.pass_ms(200);
    assert_eq!(news(&mut world), [(1, PresenceStatus::Online)]);
    register(&mut world, 1, 2, false);
    end(&mut world, 1, 1, true);
    world.pass_ms(1_000);
    assert_eq!(news(&mut world), [], "another session exists");
    end(&mut world, 1, 2, true);
    world.pass_ms(200);
    assert_eq!(news(&mut world), [(1, PresenceStatus::Offline)]);

    register(&mut world, 1, 3, false);
    world.pass_ms(200);
    assert_eq!(news(&mut world), [(1, PresenceStatus::Online)]);
    end(&mut world, 1, 3, false);
    world.pass_ms(14_900);
    assert_eq!(news(&mut world), []);
    assert_eq!(ask(&mut world, 1, 1), [PresenceStatus::Online]);
    world.pass_ms(400);
    let [(1, PresenceStatus::Offline, seen_at)] = presences(&mut world, 1)[..] else { panic!("one change") };
    let ago = world.wall_ms - seen_at;
    assert!((15_000..15_500).contains(&ago), "last active when the connection was lost, {ago} ms ago");
}

#[test]
fn the_time_when_a_user_was_last_online_survives_a_restart() {
    let mut world = settled(1);
    register(&mut world, 1, 1, false);
    register(&mut world, 2, 2, false);
    world.pass_ms(1_000);
    end(&mut world, 1, 1, true);
    let left_at = world.wall_ms;
    world.pass_ms(5_000);
    world.restart(NodeId(1));
    world.pass_ms(20_000);
    assert_eq!(ask(&mut world, 1, 1), [PresenceStatus::Offline]);
    let question = ToRouter::Presence { tenant: Tenant(0), users: vec![user(1), user(2), user(3)] };
    tell(&mut world, 1, GATEWAY, question);
    let [(1, _, seen_at), (2, _, crashed), (3, _, never)] = presences(&mut world, 1)[..] else {
        panic!("all")
    };
    assert!(seen_at.abs_diff(left_at) < 1_000, "{seen_at} is not {left_at}");
    assert_eq!((crashed, never), (0, 0), "stored only every ten minutes, and never seen");
}

#[test]
fn the_time_is_stored_every_ten_minutes_for_users_who_stay_online() {
    let mut world = settled(1);
    register(&mut world, 1, 1, false);
    world.pass_ms(630_000);
    world.restart(NodeId(1));
    world.pass_ms(20_000);
    let question = ToRouter::Presence { tenant: Tenant(0), users: vec![user(1)] };
    tell(&mut world, 1, GATEWAY, question);
    let [(1, PresenceStatus::Offline, seen_at)] = presences(&mut world, 1)[..] else { panic!("one user") };
    assert!((20_000..100_000).contains(&(world.wall_ms - seen_at)), "{seen_at}");
}

/// SPEC W-PRES-3.
#[test]
fn ten_reconnects_within_thirty_seconds_are_visible_to_no_one() {
    let mut world = settled(1);
    register(&mut world, 1, 0, false);
    world.pass_ms(200);
    assert_eq!(news(&mut world), [(1, PresenceStatus::Online)]);
    for session in 0..10 {
        end(&mut world, 1, session, false);
        world.pass_ms(2_000);
        register(&mut world, 1, session + 1, false);
        world.pass_ms(1_000);
    }
    world.pass_ms(60_000);
    assert_eq!(news(&mut world), []);
}

/// SPEC W-PRES-4.
#[test]
fn one_invisible_session_hides_the_user() {
    let mut world = settled(1);
    register(&mut world, 1, 1, true);
    world.pass_ms(1_000);
    assert_eq!(news(&mut world), []);
    assert_eq!(ask(&mut world, 1, 1), [PresenceStatus::Offline]);
    register(&mut world, 1, 1, false);
    world.pass_ms(200);
    assert_eq!(news(&mut world), [(1, PresenceStatus::Online)], "the same session becomes visible");
    register(&mut world, 1, 2, true);
    world.pass_ms(200);
    assert_eq!(news(&mut world), [(1, PresenceStatus::Offline)]);
}

/// SPEC W-PRES-4.
#[test]
fn an_invisible_session_that_is_registered_after_a_change_of_leader_is_no_news() {
    let mut world = World::new(1, 4);
    world.pass_ms(1_000);
    register(&mut world, 1, 1, false);
    register(&mut world, 1, 2, true);
    world.pass_ms(1_000);
    assert_eq!(news(&mut world), [], "others would learn that the user is there");
    world.pass_ms(15_000);
    assert_eq!(ask(&mut world, 1, 1), [PresenceStatus::Offline]);
}

/// SPEC W-PRES-5.
#[test]
fn a_new_leader_reports_unknown_for_one_grace_period_and_never_offline() {
    let mut world = settled(3);
    let shard = ShardId::of_user(&user(1), 4);
    let old = world.leader(shard);
    assert_eq!(ask(&mut world, old, 1), [PresenceStatus::Offline]);
    world.cut_off.insert(NodeId(old));
    let new = world.leader(shard);
    assert_ne!(new, old);
    assert_eq!(ask(&mut world, new, 1), [PresenceStatus::Unknown]);
    world.pass_ms(14_000);
    assert_eq!(ask(&mut world, new, 1), [PresenceStatus::Unknown]);
    world.pass_ms(2_000);
    assert_eq!(ask(&mut world, new, 1), [PresenceStatus::Offline]);
    let follower = (1..=3).find(|node| ![old, new].contains(node)).expect("three nodes");
    assert_eq!(ask(&mut world, follower, 1), [], "only the leader answers");
}

#[test]
fn each_process_gets_one_copy_of_a_change_also_after_its_receiver_is_lost() {
    let mut world = settled(1);
    // 24 processes of 12 loops. `GATEWAY` names no process, like one of version 0.1.
    for (process, own) in (1..=24).flat_map(|process| (0..12).map(move |own| (process * 100, own))) {
        let now = world.now;
        let gateway = GatewayId(process + own);
        world.node(1).router.handle_gateway_up(now, gateway);
        tell(&mut world, 1, gateway, ToRouter::SharePresence { process: GatewayId(process) });
    }
    let copies = |world: &mut World, n: u8| {
        register(world, n, n.into(), false);
        world.pass_ms(1_000);
        let heard = world.node(1).heard.drain(..).filter_map(|(gateway, message)| match message {
            ToGateway::Presence { users, .. } => Some((gateway.0, "own", users.len())),
            ToGateway::SharedPresence { users, .. } => Some((gateway.0, "shared", users.len())),
            ToGateway::PresenceGap => Some((gateway.0, "gap", 0)),
            _ => None,
        });
        Vec::from_iter(heard)
    };
    let mut expected = Vec::from_iter((1..=24).map(|process| (process * 100, "shared", 1)));
    expected.push((GATEWAY.0, "own", 1));
    assert_eq!(copies(&mut world, 1), expected);

    let now = world.now;
    for lost in [100, 205].into_iter().chain(2_400..2_412).rev() {
        world.node(1).router.handle_gateway_down(now, GatewayId(lost));
    }
    expected.remove(23);
    expected.splice(..1, [(101, "gap", 0), (101, "shared", 1)]);
    assert_eq!(copies(&mut world, 2), expected);
}

#[test]
fn the_sessions_of_a_lost_gateway_share_its_grace_period() {
    let mut world = settled(1);
    for n in 1..=3 {
        register(&mut world, n, n.into(), false);
    }
    let now = world.now;
    world.node(1).router.handle_gateway_up(now, OTHER_GATEWAY);
    world.pass_ms(1_000);
    news(&mut world);
    let now = world.now;
    world.node(1).router.handle_gateway_down(now, GATEWAY);
    world.pass_ms(5_000);
    let now = world.now;
    world.node(1).router.handle_gateway_up(now, GATEWAY);
    register(&mut world, 2, 9, false);
    world.pass_ms(11_000);
    let mut gone = news(&mut world);
    gone.sort_by_key(|(n, _)| *n);
    assert_eq!(gone, [(1, PresenceStatus::Offline), (3, PresenceStatus::Offline)]);
}

/// SPEC W-PRES-6.
#[test]
fn a_busy_node_delays_presence_and_not_messages() {
    let mut world = settled(1);
    world.group(channel(1), &[1, 2]);
    world.call(user(2), subscribe(channel(1), 0)).expect("a member");
    world.node(1).router.handle_pressure(Pressure::State, true);
    register(&mut world, 1, 1, false);
    typing(&mut world, 1, channel(1), false);
    world.pass_ms(5_000);
    assert!(
        world.node(1).heard.iter().all(|(_, message)| {
            !matches!(message, ToGateway::Presence { .. } | ToGateway::Typing { .. })
        })
    );
    world.node(1).router.handle_pressure(Pressure::State, false);
    world.pass_ms(200);
    assert_eq!(news(&mut world), [(1, PresenceStatus::Online)]);
}

/// SPEC W-PRES-2.
#[test]
fn only_users_with_a_common_direct_channel_see_each_other() {
    let mut world = World::new(1, 4);
    let direct = ChannelId::direct(user(1), user(2));
    let open = Op::Create(Create { channel: direct, class: ChannelClass::Direct, members: vec![user(2)] });
    world.call(user(1), open).expect("a new channel");
    world.group(channel(1), &[1, 2, 3]);
    world.pass_ms(1_000);
    let watch = |n: u8| Op::Watch(Watch { users: (1..=4).filter(|other| *other != n).map(user).collect() });
    for (n, visible) in [(1, vec![user(2)]), (2, vec![user(1)]), (3, vec![]), (4, vec![])] {
        assert_eq!(world.call(user(n), watch(n)), Ok(Answer::Users(Users { users: visible })), "user {n}");
    }
    world.tenant = Tenant(7);
    assert_eq!(world.call(user(1), watch(1)), Ok(Answer::Users(Users { users: vec![] })), "another tenant");
    let crowd = Op::Watch(Watch { users: vec![user(2); 201] });
    assert_eq!(world.call(user(1), crowd).expect_err("too many").code, Code::LIMIT);
}

#[test]
fn presence_can_be_switched_off() {
    let mut world = World::with_config(1, 4, |config| config.presence_grace = None);
    let direct = ChannelId::direct(user(1), user(2));
    let open = Op::Create(Create { channel: direct, class: ChannelClass::Direct, members: vec![user(2)] });
    world.call(user(1), open).expect("a new channel");
    world.pass_ms(1_000);
    register(&mut world, 2, 1, false);
    let watched = world.call(user(1), Op::Watch(Watch { users: vec![user(2)] }));
    assert_eq!(watched, Ok(Answer::Users(Users { users: vec![] })));
    assert_eq!(ask(&mut world, 1, 2), []);
    world.pass_ms(1_000);
    assert_eq!(news(&mut world), []);
}

/// SPEC W-PRES-9.
#[test]
fn a_blocked_user_cannot_watch_the_one_who_has_blocked() {
    let mut world = settled(1);
    let channel = ChannelId::direct(user(1), user(2));
    let class = ChannelClass::Direct;
    world
        .call(user(1), Op::Create(Create { channel, class, members: vec![user(2)] }))
        .expect("a new channel");
    world.pass_ms(1_000);
    let sees = |world: &mut World, n, other| {
        let users = vec![user(other)];
        world.call(user(n), Op::Watch(Watch { users: users.clone() })).expect("a leader")
            == Answer::Users(Users { users })
    };
    register(&mut world, 2, 5, false);
    world.block(user(1), user(2), true);
    let unwatch = [ToGateway::Blockers { session: SessionRef(5), users: vec![user(1)] }];
    assert_eq!(world.take_heard(1, GATEWAY), unwatch);
    assert!(!sees(&mut world, 2, 1) && sees(&mut world, 1, 2));

    world.pass_ms(3_000); // the rows are flushed
    world.restart(NodeId(1));
    world.pass_ms(3_000);
    register(&mut world, 2, 5, false);
    assert_eq!(world.take_heard(1, GATEWAY), unwatch, "the first report may have been lost");
    assert!(!sees(&mut world, 2, 1));
    world.block(user(1), user(2), false);
    assert_eq!(world.take_heard(1, GATEWAY), [ToGateway::Blockers { session: SessionRef(5), users: vec![] }]);
    assert!(sees(&mut world, 2, 1));
}

/// SPEC W-PRES-9.
#[test]
fn further_blocks_do_not_make_a_shard_forget_one() {
    for has_chats in [false, true] {
        let mut world = settled(1);
        let open = |world: &mut World, other| {
            let channel = ChannelId::direct(user(1), other);
            let class = ChannelClass::Direct;
            world
                .call(user(1), Op::Create(Create { channel, class, members: vec![other] }))
                .expect("a new channel");
        };
        let others = (1..=throng_wire::limits::BLOCKERS_MAX as u128).map(|n| UserId(n.to_be_bytes()));
        let chats = [user(2), user(3)].into_iter().chain(others.clone().filter(|_| has_chats));
        chats.for_each(|other| open(&mut world, other));
        world.pass_ms(1_000);
        for blocker in [user(2)].into_iter().chain(others) {
            world.call(blocker, set_blocked(user(1), true)).expect("a leader");
            if blocker == user(2) {
                world.pass_ms(500); // its block is the oldest
            }
        }
        world.pass_ms(3_000); // the rows are flushed
        world.restart(NodeId(1));
        world.pass_ms(3_000);
        let users = if has_chats { vec![] } else { vec![user(3)] };
        let watched = world.call(user(1), Op::Watch(Watch { users: vec![user(2), user(3)] }));
        assert_eq!(watched, Ok(Answer::Users(Users { users })));
    }
}

/// SPEC W-TYP-1.
#[test]
fn muted_members_and_readers_are_not_seen_typing() {
    let mut world = settled(1);
    world.group(channel(1), &[1, 2, 3]);
    for (n, measure) in [(2, Measure::Mute(ServerTs::MAX)), (3, Measure::Role(Role::Reader))] {
        world
            .call(user(1), Op::Moderate(Moderate { channel: channel(1), user: user(n), measure }))
            .expect("the owner");
    }
    world.call(user(1), subscribe(channel(1), 0)).expect("a member");
    [2, 3, 1].into_iter().for_each(|n| typing(&mut world, n, channel(1), false));
    assert_eq!(lists(&mut world), [[1]]);
}

/// SPEC W-TYP-5.
#[test]
fn typing_is_shown_in_channels_of_up_to_five_hundred_members() {
    for (members, expected) in [(500, vec![vec![1]]), (501, vec![])] {
        let (mut world, id) = crate::member_rows::crowded(1, members);
        world.call(user(1), subscribe(id, 0)).expect("a member");
        typing(&mut world, 1, id, false);
        assert_eq!(lists(&mut world), expected, "{members} members");
    }
}

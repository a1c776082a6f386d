//! Push notifications: who is notified, and what survives a change of leader.

use throng_router_core::limits::PUSH_AGE_MAX_MS;
use throng_router_core::router::RouterConfig;
use throng_wire::Content;
use throng_wire::code::Code;
use throng_wire::frame::{
    ChannelClass, Create, Done, Flag, FlagChange, Leave, LogOut, Mark, NotifyLevel, Push, Quiet, Read,
    Register, WorkingHours,
};
use throng_wire::ids::*;
use throng_wire::link::*;
use throng_wire::push::*;

use crate::harness::{channel, user};
use crate::world::*;

/// Time after which a new leader knows who is away.
const SETTLED_MS: u64 = 16_000;

fn with_push(config: &mut RouterConfig) {
    config.has_push = true;
}

/// A cluster with a group of users 1 to 4, in which user 1 speaks. Users 2 and 3 have push subscriptions.
fn cluster(nodes: u64) -> World {
    let mut world = World::with_config(nodes, 4, with_push);
    world.pass_ms(SETTLED_MS);
    world.group(channel(1), &[1, 2, 3, 4]);
    world.pass_ms(500);
    for n in [2, 3] {
        subscribe_device(&mut world, n, n.into(), Some(web(n))).expect("a valid subscription");
    }
    world
}

fn web(n: u8) -> PushSubscription {
    PushSubscription::Web {
        endpoint: format!("https://push.example/{n}"),
        p256dh: [4; 65],
        auth: [n; 16],
        is_app: false,
    }
}

fn subscribe_device(
    world: &mut World,
    n: u8,
    device: u64,
    subscription: Option<PushSubscription>,
) -> Result<Answer, Refusal> {
    world.device = DeviceId(device);
    let answer = world.call(user(n), Op::Push(Push { subscription, issued_s: 0 }));
    world.device = DeviceId(1);
    answer
}

fn key(n: u8) -> PushKey {
    PushKey { tenant: Tenant(0), user: user(n), channel: channel(1) }
}

/// What all nodes have told their push services since the last call.
fn notices(world: &mut World) -> Vec<(u64, PushNotice)> {
    let of = |(id, node): (&NodeId, &mut Node)| {
        std::mem::take(&mut node.notices).into_iter().map(|notice| (id.0, notice)).collect::<Vec<_>>()
    };
    world.nodes.iter_mut().flat_map(of).collect()
}

/// The users who are notified, each with the number of the event.
fn due(world: &mut World) -> Vec<(u8, u64)> {
    let due = notices(world).into_iter().filter_map(|(_, notice)| match notice {
        PushNotice::Due { key, seq, .. } => {
            Some(((1..10).find(|n| user(*n) == key.user).expect("a user of these tests"), seq.0))
        }
        _ => None,
    });
    let mut due: Vec<_> = due.collect();
    due.sort_unstable();
    due
}

fn report(world: &mut World, report: PushReport) {
    let now = world.now;
    let PushReport::Finished { key, .. } = &report else { panic!("only ends are reported here") };
    let leader = world.leader(ShardId::of_user(&key.user, world.shards));
    world.node(leader).router.handle_push(now, report);
    world.pass_ms(500);
}

/// Starts a session.
fn connect(world: &mut World, n: u8) {
    world
        .call(
            user(n),
            Op::Register(Register { session: SessionRef(n.into()), is_invisible: false, issued_s: 0 }),
        )
        .expect("room");
}

/// Reports that an event has arrived on a device.
fn acknowledge(world: &mut World, n: u8, channel: ChannelId, seq: u64) {
    let mark = Mark { seq: Seq(seq), messages: 0 };
    world.call(user(n), Op::Read(Read { channel, mark, is_arrival: true })).expect("a member");
}

fn disconnect(world: &mut World, n: u8) {
    let leader = world.leader(ShardId::of_user(&user(n), world.shards));
    let tenant = world.tenant;
    let user = user(n);
    let session = SessionRef(n.into());
    let now = world.now;
    let ended = ToRouter::Unregister { tenant, user, session, is_final: true };
    world.node(leader).router.handle_gateway(now, GATEWAY, ended);
    world.pass_ms(500);
}

#[test]
fn away_users_with_a_subscription_get_one_notification_per_channel() {
    let mut world = cluster(1);
    connect(&mut world, 3);
    let first = world.publish(channel(1), user(1), 1, "hello").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, first)], "3 is online, 4 has no subscription, 1 has sent it");
    let second = world.publish(channel(1), user(1), 2, "anyone?").expect("a member");
    world.pass_ms(1_000); // it waits for the shard's tick
    assert_eq!(due(&mut world), [(2, second)], "it replaces the first one");
    acknowledge(&mut world, 3, channel(1), second);
    report(&mut world, PushReport::Finished { key: key(2), seq: Seq(first) });
    report(&mut world, PushReport::Finished { key: key(2), seq: Seq(second) });
    world.pass_ms(60_000);
    assert_eq!(due(&mut world), []);
    assert_eq!(
        world.node(1).router.stats().notifications,
        1,
        "that of user 3, who is online and has not read"
    );
}

#[test]
fn what_was_read_elsewhere_needs_no_notification() {
    let mut world = cluster(1);
    let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
    let mark = Mark { seq: Seq(seq), messages: 1 };
    world.call(user(2), Op::Read(Read { channel: channel(1), mark, is_arrival: false })).expect("a member");
    assert_eq!(notices(&mut world), [(1, PushNotice::Cancelled { key: key(2) })]);

    // A user whose device has received the message is not notified later, read or not.
    report(&mut world, PushReport::Finished { key: key(3), seq: Seq(seq) });
    connect(&mut world, 3);
    let seq = world.publish(channel(1), user(1), 2, "there?").expect("a member");
    acknowledge(&mut world, 3, channel(1), seq);
    world.pass_ms(20_000);
    disconnect(&mut world, 3);
    assert!(!due(&mut world).iter().any(|(n, _)| *n == 3));
    // Without an acknowledgement, the user is notified as soon as the session ends.
    connect(&mut world, 3);
    let last = world.publish(channel(1), user(1), 3, "bye").expect("a member");
    world.pass_ms(1_000);
    disconnect(&mut world, 3);
    assert_eq!(due(&mut world), [(2, last), (3, last)]);
}

#[test]
fn a_message_that_no_device_acknowledges_notifies_after_ten_seconds() {
    for class in [ChannelClass::Group, ChannelClass::Open] {
        let mut world = cluster(1);
        let create = Op::Create(Create { channel: channel(2), class, members: vec![user(2), user(3)] });
        world.call(user(1), create).expect("a new channel");
        [2, 3].into_iter().for_each(|n| connect(&mut world, n));
        let first = world.publish(channel(2), user(1), 1, "hello").expect("a member");
        world.pass_ms(5_000);
        acknowledge(&mut world, 3, channel(2), first);
        let second = world.publish(channel(2), user(1), 2, "anyone?").expect("a member");
        world.pass_ms(4_900);
        assert_eq!(due(&mut world), []);
        world.pass_ms(600);
        assert_eq!(due(&mut world), [(2, second)], "the second message does not extend the time");
        world.pass_ms(5_000);
        assert_eq!(due(&mut world), [(3, second)], "only the first message has arrived");
    }
}

#[test]
fn a_new_leader_waits_for_acknowledgements_again() {
    let mut world = cluster(1);
    [2, 3].into_iter().for_each(|n| connect(&mut world, n));
    let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
    acknowledge(&mut world, 3, channel(1), seq);
    world.pass_ms(3_000);
    world.restart(NodeId(1));
    [2, 3].into_iter().for_each(|n| connect(&mut world, n));
    world.pass_ms(SETTLED_MS + 15_000);
    assert_eq!(due(&mut world), [(2, seq)]);
}

#[test]
fn muted_channels_notify_no_one() {
    let mut world = cluster(1);
    let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
    let far = ServerTs(world.wall_ms + 60_000);
    let changes = [(2, FlagChange::MutedUntil(far)), (3, FlagChange::Notify(NotifyLevel::Mentions))];
    for (n, change) in changes {
        world.call(user(n), Op::Flag(Flag { channel: channel(1), change })).expect("a member");
        assert_eq!(notices(&mut world), [(1, PushNotice::Cancelled { key: key(n) })]);
    }
    world.publish(channel(1), user(1), 2, "hello?").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), []);
    world.pass_ms(60_000);
    let last = world.publish(channel(1), user(1), 3, "still there?").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, last)], "no longer muted");
}

fn quiet_until(until: ServerTs) -> Op {
    Op::Quiet(Quiet { until, hours: WorkingHours::default() })
}

#[test]
fn no_notification_is_sent_outside_working_hours() {
    let mut world = cluster(1);
    let minute = |ahead: u64| ((world.wall_ms / 60_000 + ahead) % (24 * 60)) as u16;
    let hours = WorkingHours::new(0x7f, minute(2), minute(5), 0).expect("valid");
    world.call(user(2), Op::Quiet(Quiet { until: ServerTs(0), hours })).expect("a leader");
    world.pass_ms(3_000); // the rows are flushed
    world.restart(NodeId(1));
    for (id, is_notified) in [(1, false), (2, true), (3, false)] {
        let seq = world.publish(channel(1), user(1), id, "hello").expect("a member");
        world.pass_ms(1_000);
        assert_eq!(due(&mut world).contains(&(2, seq)), is_notified, "message {id}");
        world.pass_ms(180_000);
    }
}

#[test]
fn no_notification_is_sent_during_a_quiet_time() {
    let mut world = cluster(1);
    let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
    for (n, until) in [(2, world.wall_ms + 60_000), (3, (1 << 53) - 1)] {
        assert_eq!(world.call(user(n), quiet_until(ServerTs(until))), Ok(Answer::Done(Done)));
        assert_eq!(notices(&mut world), [(1, PushNotice::Cancelled { key: key(n) })]);
    }
    world.pass_ms(3_000); // the rows are flushed
    world.restart(NodeId(1));
    world.publish(channel(1), user(1), 2, "hello?").expect("a member");
    world.pass_ms(90_000);
    assert_eq!(due(&mut world), [], "not even after its end");
    let seq = world.publish(channel(1), user(1), 3, "awake?").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, seq)]);
    world.call(user(3), quiet_until(ServerTs(0))).expect("a leader");
    let seq = world.publish(channel(1), user(1), 4, "and you?").expect("a member");
    world.pass_ms(1_000); // it waits for the shard's tick
    assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
}

/// SPEC W-ATT-6.
#[test]
fn silent_messages_notify_no_one_and_hide_no_other_message() {
    let mut world = cluster(1);
    let silent = |id| publish_with(channel(1), id, Content::silent("x").expect("short").attributes, "x");
    for id in 1..=100 {
        world.call(user(1), silent(id)).expect("a member");
    }
    world.pass_ms(20_000);
    assert_eq!(due(&mut world), []);
    // These travel in one update.
    world.call(user(3), silent(1)).expect("a member");
    let seq = world.publish(channel(1), user(2), 1, "hello").expect("a member");
    world.call(user(1), silent(101)).expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(3, seq + 1)]);
    world.call(user(1), silent(102)).expect("a member");
    world.pass_ms(500);
    assert_eq!(notices(&mut world), [], "the open notification is neither repeated nor cancelled");
}

/// SPEC W-ATT-6.
#[test]
fn a_silent_message_that_was_read_last_does_not_hide_the_next_one() {
    let mut world = cluster(1);
    // These travel in one update. User 2 reads the first one on screen before the inbox learns of it.
    let silent = publish_with(channel(1), 1, Content::silent("x").expect("short").attributes, "x");
    world.call(user(1), silent).expect("a member");
    let seq = world.publish(channel(1), user(1), 2, "hello").expect("a member");
    let mark = Mark { seq: Seq(seq - 1), messages: 1 };
    world.call(user(2), Op::Read(Read { channel: channel(1), mark, is_arrival: false })).expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
}

/// SPEC W-MEN-2.
#[test]
fn a_deleted_message_takes_its_pending_notification_with_it() {
    let mut world = cluster(1);
    let delete = |world: &mut World, id, seq| {
        world
            .call(user(1), publish_content(channel(1), id, Content::deletion(Seq(seq))))
            .expect("its sender");
    };
    let old = world.publish(channel(1), user(1), 1, "stays unread").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, old), (3, old)]);
    [2, 3].into_iter().for_each(|n| report(&mut world, PushReport::Finished { key: key(n), seq: Seq(old) }));

    // The notification of user 2 is at the push service, and that of user 3 waits for an acknowledgement.
    connect(&mut world, 3);
    let [first, second] = [2, 3].map(|id| world.publish(channel(1), user(1), id, "oops").expect("a member"));
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, second)]);
    delete(&mut world, 4, second);
    world.pass_ms(500);
    assert_eq!(notices(&mut world), [], "one of the two messages is left");
    delete(&mut world, 5, first);
    world.pass_ms(20_000);
    assert_eq!(notices(&mut world), [(1, PushNotice::Cancelled { key: key(2) })]);

    // These travel in one update, which leaves the number of messages that notify as it was.
    delete(&mut world, 6, old);
    let new = world.publish(channel(1), user(1), 7, "hello").expect("a member");
    world.pass_ms(20_000);
    assert_eq!(due(&mut world), [(2, new), (3, new)]);
}

#[test]
fn own_messages_and_changes_of_members_notify_no_one() {
    let mut world = cluster(1);
    let seq = world.publish(channel(1), user(2), 1, "mine").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(3, seq)]);
    world.call(user(1), Op::Leave(Leave { channel: channel(1), user: user(4) })).expect("the owner removes");
    world.pass_ms(500);
    assert_eq!(due(&mut world), []);
}

#[test]
fn a_new_leader_sends_what_is_open_and_the_old_one_stops() {
    let mut world = cluster(3);
    let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
    report(&mut world, PushReport::Finished { key: key(3), seq: Seq(seq) });
    let old = world.leader(ShardId::of_user(&user(2), world.shards));
    world.cut_off.insert(NodeId(old));
    world.pass_ms(5_000);
    assert_eq!(due(&mut world), [], "it does not know yet who is away");
    world.pass_ms(SETTLED_MS);
    assert_eq!(due(&mut world), [(2, seq)], "3 was notified before");
    world.cut_off.clear();
    world.pass_ms(5_000);
    let cancelled = world.nodes.values().all(|node| node.fatal.is_none());
    assert!(cancelled);
}

#[test]
fn open_notifications_and_subscriptions_survive_a_restart() {
    for flush_first in [false, true] {
        let mut world = cluster(1);
        let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
        world.pass_ms(if flush_first { 3_000 } else { 300 });
        due(&mut world);
        world.restart(NodeId(1));
        world.pass_ms(SETTLED_MS + 5_000);
        assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
    }
}

#[test]
fn a_subscription_ends_with_the_login_and_when_its_provider_forgets_it() {
    let mut world = cluster(1);
    world.publish(channel(1), user(1), 1, "hello").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world).len(), 2);
    world
        .call(user(2), Op::LogOut(LogOut { revocation: crate::logout::of_devices(&[2]), tokens_s: 900 }))
        .expect("its shard has a leader");
    let ended = PushNotice::Ended { tenant: Tenant(0), user: user(2), devices: vec![DeviceId(2)] };
    assert_eq!(notices(&mut world), [(1, ended), (1, PushNotice::Cancelled { key: key(2) })]);
    let refused = subscribe_device(&mut world, 2, 2, Some(web(2))).map_err(|refusal| refusal.code);
    assert_eq!(refused, Err(Code::TOKEN_INVALID), "the login has ended");

    let now = world.now;
    let tenant = Tenant(0);
    let address = web(3).address().to_owned();
    let gone = PushReport::Gone { tenant, user: user(3), device: DeviceId(3), address };
    world.node(1).router.handle_push(now, gone);
    world.pass_ms(500);
    notices(&mut world);
    world.publish(channel(1), user(1), 2, "hello?").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), []);
    assert_eq!(world.node(1).router.stats().notifications, 0);
}

#[test]
fn a_late_report_about_an_older_message_leaves_the_newer_notification_open() {
    let mut world = cluster(1);
    let [first, second] = [1, 2].map(|id| {
        let seq = world.publish(channel(1), user(1), id, "hello").expect("a member");
        world.pass_ms(2_000);
        assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
        seq
    });
    report(&mut world, PushReport::Finished { key: key(2), seq: Seq(first) });
    report(&mut world, PushReport::Finished { key: key(3), seq: Seq(second) });
    world.restart(NodeId(1));
    world.pass_ms(SETTLED_MS + 5_000);
    assert_eq!(due(&mut world), [(2, second)]);
}

#[test]
fn a_busy_push_service_gets_the_notification_again() {
    let mut world = cluster(1);
    let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
    let now = world.now;
    world.node(1).router.handle_push(now, PushReport::Busy { key: key(2) });
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, seq)]);
}

#[test]
fn a_postponed_notification_is_repeated_later_but_not_forever() {
    let mut world = cluster(1);
    let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
    world.pass_ms(500);
    assert_eq!(due(&mut world), [(2, seq), (3, seq)]);
    for (after_ms, expected) in [(0, vec![(2, seq)]), (PUSH_AGE_MAX_MS, vec![])] {
        let now = world.now;
        let postponed = PushReport::Postponed { key: key(2), seq: Seq(seq) };
        world.node(1).router.handle_push(now, postponed);
        world.pass_ms(600_000);
        assert_eq!(due(&mut world), [], "it waits");
        world.wall_ms += after_ms;
        world.pass_ms(600_000);
        assert_eq!(due(&mut world), expected);
    }
    assert_eq!(world.node(1).router.stats().notifications, 1, "that of user 3");
}

/// Push services that never answer keep notifications open for a day.
#[test]
fn thousands_of_notifications_in_progress_do_not_keep_others_waiting() {
    let mut world = World::with_config(1, 4, with_push);
    world.pass_ms(SETTLED_MS);
    let members: Vec<u8> = (1..=200).collect();
    for n in 2..=200 {
        subscribe_device(&mut world, n, 1, Some(web(n))).expect("a valid subscription");
    }
    let count_due = |world: &mut World, channel: ChannelId, id| {
        world.publish(channel, user(1), id, "hello").expect("a member");
        world.pass_ms(1_000);
        notices(world).iter().filter(|(_, notice)| matches!(notice, PushNotice::Due { .. })).count()
    };
    for n in 1..=21 {
        world.group(channel(n), &members);
        assert_eq!(count_due(&mut world, channel(n), 1), 199, "channel {n}");
    }
    assert_eq!(count_due(&mut world, channel(1), 2), 199);
}

/// A message to a user who is online adds nothing to the log, with or without a subscription.
#[test]
fn users_who_are_online_cost_nothing_in_the_log() {
    let entries = |with_subscription: bool| {
        let mut world = cluster(1);
        if !with_subscription {
            subscribe_device(&mut world, 2, 2, None).expect("a device");
            subscribe_device(&mut world, 3, 3, None).expect("a device");
        }
        [2, 3].into_iter().for_each(|n| connect(&mut world, n));
        world.pass_ms(2_000);
        let applied = |world: &mut World| -> u64 {
            let machines = world.node(1).router.machines();
            (0..4).map(|shard| machines.applied(ShardId(shard)).index).sum()
        };
        let before = applied(&mut world);
        let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
        [2, 3].into_iter().for_each(|n| acknowledge(&mut world, n, channel(1), seq));
        world.pass_ms(20_000);
        applied(&mut world) - before
    };
    assert_eq!(entries(true), entries(false));
}

/// User 4 has an app, which is being notified of a message. Also returns the number of that message.
fn with_app(nodes: u64) -> (World, u64) {
    let mut world = cluster(nodes);
    let app = PushSubscription::App { app: "ios".into(), token: "00".into() };
    for (device, subscription) in [(4, app), (5, web(4))] {
        subscribe_device(&mut world, 4, device, Some(subscription)).expect("a valid subscription");
    }
    let seq = world.publish(channel(1), user(1), 1, "hello").expect("a member");
    assert_eq!(to_app(&mut world), [(false, 1)]);
    (world, seq)
}

/// What user 4 gets in the next moments: whether it is a removal, and the badge.
fn to_app(world: &mut World) -> Vec<(bool, u32)> {
    world.pass_ms(2_000);
    let due = notices(world).into_iter().filter_map(|(_, notice)| match notice {
        PushNotice::Due { key, is_removal, badge, devices, .. } if key.user == user(4) => {
            assert_eq!(devices.len(), if is_removal { 1 } else { 2 }, "a browser gets no removal");
            Some((is_removal, badge))
        }
        _ => None,
    });
    due.collect()
}

fn read(world: &mut World, seq: u64, messages: u64) {
    let mark = Mark { seq: Seq(seq), messages };
    world.call(user(4), Op::Read(Read { channel: channel(1), mark, is_arrival: false })).expect("a member");
}

#[test]
fn a_notification_is_removed_once_also_if_it_is_read_on_its_way() {
    for is_finished in [true, false] {
        let (mut world, seq) = with_app(1);
        if is_finished {
            report(&mut world, PushReport::Finished { key: key(4), seq: Seq(seq) });
        }
        connect(&mut world, 4);
        read(&mut world, seq, 1);
        assert_eq!(to_app(&mut world), [(true, 0)]);
        report(&mut world, PushReport::Finished { key: key(4), seq: Seq(seq) });
        let seq = world.publish(channel(1), user(1), 2, "again").expect("a member");
        world.pass_ms(2_000);
        read(&mut world, seq, 2);
        world.pass_ms(20_000);
        assert_eq!(to_app(&mut world), [], "what was never shown needs no removal");
    }
}

#[test]
fn badges_and_removals_survive_restarts() {
    let (mut world, seq) = with_app(1);
    let restart = |world: &mut World| {
        world.pass_ms(3_000);
        world.restart(NodeId(1));
        world.pass_ms(SETTLED_MS + 5_000);
    };
    report(&mut world, PushReport::Finished { key: key(4), seq: Seq(seq) });
    restart(&mut world);
    world.group(channel(2), &[1, 4]);
    let other = Seq(world.publish(channel(2), user(1), 1, "hello").expect("a member"));
    assert_eq!(to_app(&mut world), [(false, 2)]);
    report(&mut world, PushReport::Finished { key: PushKey { channel: channel(2), ..key(4) }, seq: other });
    read(&mut world, seq, 1);
    assert_eq!(to_app(&mut world), [(true, 1)]);
    read(&mut world, seq, 1);
    restart(&mut world);
    assert_eq!(to_app(&mut world), [(true, 1)]);
}

#[test]
fn a_removal_is_not_lost_to_a_message_that_is_read_in_time() {
    let (mut world, seq) = with_app(3);
    connect(&mut world, 4);
    read(&mut world, seq, 1);
    assert_eq!(to_app(&mut world), [(true, 0)]);
    let seq = world.publish(channel(1), user(1), 2, "again").expect("a member");
    assert_eq!(to_app(&mut world), []);
    read(&mut world, seq, 2);
    assert_eq!(to_app(&mut world), [(true, 0)], "the first one is cancelled");
}

#[test]
fn muting_removes_a_notification_and_a_quiet_time_does_not() {
    let (mut world, _) = with_app(1);
    let until = ServerTs(world.wall_ms + 600_000);
    world.call(user(4), quiet_until(until)).expect("allowed");
    world.publish(channel(1), user(1), 2, "again").expect("a member");
    assert_eq!(to_app(&mut world), []);
    let change = FlagChange::MutedUntil(until);
    world.call(user(4), Op::Flag(Flag { channel: channel(1), change })).expect("a member");
    assert_eq!(to_app(&mut world), [(true, 0)]);
}

#[test]
fn deleting_the_only_unread_message_removes_its_notification() {
    let (mut world, seq) = with_app(1);
    report(&mut world, PushReport::Finished { key: key(4), seq: Seq(seq) });
    assert_eq!(to_app(&mut world), []);
    world.call(user(1), publish_content(channel(1), 2, Content::deletion(Seq(seq)))).expect("its sender");
    assert_eq!(to_app(&mut world), [(true, 0)]);
}

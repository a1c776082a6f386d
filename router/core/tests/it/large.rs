//! Channels above the threshold: to their members they look like the others, but nothing is written for each of them.

use throng_router_core::GroupLimits;
use throng_router_core::limits::OUTBOX_DRAIN_ROWS;
use throng_router_core::router::RouterConfig;
use throng_wire::frame::{
    ChannelClass, Create, Done, Flag, FlagChange, Inbox, Join, Leave, Mark, Mentions, MentionsPage,
    NotifyLevel, Push, Read, Register, SyncEntry, Synced,
};
use throng_wire::ids::*;
use throng_wire::link::*;
use throng_wire::push::{PushNotice, PushSubscription};
use throng_wire::{Attributes, Code, Content};

use crate::harness::{channel, user};
use crate::world::*;

/// Users learn of a large channel at most this much later than of a small one.
const NEWS_MS: u64 = 2_500;

fn tiny(config: &mut RouterConfig) {
    config.groups = GroupLimits { small: 3, group: 6, open: 5 };
    config.has_push = true;
}

/// A cluster in which four members make a channel large, with a group of users 1 to 5 and a small one of users 1 and 2.
fn cluster(nodes: u64) -> World {
    let mut world = World::with_config(nodes, 4, tiny);
    world.pass_ms(16_000); // all nodes have registered, and know who is away
    world.group(channel(1), &[1, 2, 3, 4, 5]);
    world.group(channel(2), &[1, 2]);
    world.pass_ms(NEWS_MS);
    world
}

fn synced(world: &mut World, n: u8, op: Op) -> Vec<SyncEntry> {
    match world.call(user(n), op).expect("an inbox") {
        Answer::Synced(Synced { entries, .. }) => entries,
        other => panic!("{other:?}"),
    }
}

/// The row of the large channel, as a client gets it.
fn row(world: &mut World, n: u8) -> SyncEntry {
    let rows = synced(world, n, sync(0));
    let mut rows = rows.into_iter().filter(|entry| entry.channel == channel(1));
    let row = rows.next().expect("it is listed");
    assert_eq!(rows.next(), None, "each channel is listed once (SPEC W-SYNC-1)");
    row
}

fn read(world: &mut World, n: u8, seq: u64, messages: u64) -> Result<Answer, Refusal> {
    let mark = Mark { seq: Seq(seq), messages };
    world.call(user(n), Op::Read(Read { channel: channel(1), mark, is_arrival: false }))
}

fn mentions(members: &[u32]) -> Attributes {
    let members: Vec<_> = members.iter().copied().map(MemberNo).collect();
    Attributes::NONE.with_mentions(&members).expect("short")
}

fn subscribe_to_push(world: &mut World, users: &[u8]) {
    for &n in users {
        let subscription = Some(PushSubscription::Webhook { token: format!("device of {n}") });
        world.call(user(n), Op::Push(Push { subscription, issued_s: 0 })).expect("a valid subscription");
    }
}

/// The users whom node 1 has notified since the last call, each with the number of the event.
fn due(world: &mut World) -> Vec<(UserId, u64)> {
    let notices = std::mem::take(&mut world.node(1).notices).into_iter();
    let due = notices.filter_map(|notice| match notice {
        PushNotice::Due { key, seq, .. } => Some((key.user, seq.0)),
        _ => None,
    });
    due.collect()
}

/// Number of sends and changes that all inboxes of users have stored.
fn positions(world: &mut World) -> Vec<u64> {
    (1..=5)
        .map(|n| match world.call(user(n), sync(0)).expect("an inbox") {
            Answer::Synced(Synced { cursor, .. }) => cursor.0,
            other => panic!("{other:?}"),
        })
        .collect()
}

/// SPEC W-SYNC-5.
#[test]
fn a_large_channel_shows_its_newest_state_and_moves_no_inbox() {
    let mut world = cluster(1);
    let before = positions(&mut world);
    for id in 1..=3 {
        world.publish(channel(1), user(1), id, "x").expect("a member");
    }
    world.pass_ms(NEWS_MS);
    let entry = row(&mut world, 2);
    assert_eq!((entry.is_large, entry.head, entry.unread()), (true, Seq(8), 3));
    assert_eq!(row(&mut world, 1).unread(), 0, "own messages are never unread");
    let after = positions(&mut world);
    assert_eq!(after[1..], before[1..], "only the row of the sender was written");

    // In the list of chats, it has its place by its newest message.
    let newest = |world: &mut World| -> Vec<_> {
        let list = Op::Inbox(Inbox { before: UserSeq(throng_wire::varint::MAX), limit: 9 });
        synced(world, 2, list).into_iter().map(|entry| (entry.channel, entry.head.0)).collect()
    };
    assert_eq!(newest(&mut world), [(channel(1), 8), (channel(2), 2)]);
    world.publish(channel(2), user(1), 1, "y").expect("a member");
    world.pass_ms(NEWS_MS);
    assert_eq!(newest(&mut world), [(channel(2), 3), (channel(1), 8)]);
    read(&mut world, 2, 8, 3).expect("a member");
    assert_eq!(newest(&mut world), [(channel(2), 3), (channel(1), 8)], "reading does not move it");
}

#[test]
fn read_marks_work_however_far_the_channel_has_moved() {
    let mut world = cluster(1);
    for id in 1..=1_200 {
        world.publish(channel(1), user(1), id, "x").expect("a member");
    }
    world.pass_ms(NEWS_MS);
    assert_eq!(row(&mut world, 2).unread(), 1_200);
    assert_eq!(read(&mut world, 2, 1_203, 1_198), Ok(Answer::Done(Done)));
    assert_eq!((row(&mut world, 2).read.seq, row(&mut world, 2).unread()), (Seq(1_203), 2));
    world.publish(channel(1), user(2), 1, "mine").expect("a member");
    world.pass_ms(NEWS_MS);
    assert_eq!(row(&mut world, 2).unread(), 2, "the own message does not count");
    assert_eq!(read(&mut world, 2, 1_206, 1_201), Ok(Answer::Done(Done)));
    assert_eq!(row(&mut world, 2).unread(), 0);
}

#[test]
fn a_new_leader_learns_the_heads_again() {
    let mut world = cluster(3);
    world.publish(channel(1), user(1), 1, "x").expect("a member");
    world.pass_ms(NEWS_MS);
    assert_eq!(row(&mut world, 2).unread(), 1);
    let shard = ShardId::of_user(&user(2), world.shards);
    let old = world.leader(shard);
    world.cut_off.insert(NodeId(old));
    assert_ne!(world.leader(shard), old);
    for _ in 0..60 {
        if row(&mut world, 2).unread() == 1 {
            return;
        }
        world.pass_ms(1_000);
    }
    panic!("the new leader never learns of the message");
}

/// SPEC W-SYNC-5.
#[test]
fn sessions_get_one_hint_in_thirty_seconds() {
    let mut world = cluster(1);
    world
        .call(user(2), Op::Register(Register { session: SessionRef(5), is_invisible: false, issued_s: 0 }))
        .expect("room");
    world.take_heard(1, GATEWAY);
    let mut hints = 0;
    for id in 1..=95 {
        world.publish(channel(1), user(1), id, "x").expect("a member");
        world.pass_ms(1_000);
        let heard = world.take_heard(1, GATEWAY);
        let is_hint = |message: &&ToGateway| matches!(message, ToGateway::Hint { session: SessionRef(5), channel: moved, .. } if *moved == channel(1));
        hints += heard.iter().filter(is_hint).count();
        row(&mut world, 2); // the client syncs, perhaps for another reason
    }
    assert!((3..=4).contains(&hints), "{hints} hints in 95 s");
}

/// SPEC W-FLAG-5.
#[test]
fn notifications_cover_mentions_and_everything_for_those_who_ask() {
    let mut world = cluster(1);
    subscribe_to_push(&mut world, &[2, 3]);
    let change = FlagChange::Notify(NotifyLevel::Every);
    world.call(user(3), Op::Flag(Flag { channel: channel(1), change })).expect("a member");
    let seq = world.publish(channel(1), user(1), 1, "x").expect("a member");
    world.pass_ms(NEWS_MS);
    assert_eq!(due(&mut world), [(user(3), seq)]);
    let mention = publish_with(channel(1), 2, mentions(&[2]), "@2");
    world.call(user(1), mention).expect("a member");
    world.pass_ms(NEWS_MS);
    let due = due(&mut world);
    assert!(due.contains(&(user(2), seq + 1)) && due.contains(&(user(3), seq + 1)), "{due:?}");
}

#[test]
fn a_follower_whose_device_has_the_message_is_not_notified() {
    let mut world = cluster(1);
    let open = channel(3);
    let members = [2, 3, 4].map(user).to_vec();
    world
        .call(user(1), Op::Create(Create { channel: open, class: ChannelClass::Open, members }))
        .expect("new");
    world.pass_ms(NEWS_MS);
    subscribe_to_push(&mut world, &[2, 3]);
    for n in [2, 3] {
        let change = FlagChange::Notify(NotifyLevel::Every);
        let session = SessionRef(n.into());
        world.call(user(n), Op::Flag(Flag { channel: open, change })).expect("a member");
        world
            .call(user(n), Op::Register(Register { session, is_invisible: false, issued_s: 0 }))
            .expect("room");
    }
    // The first message moves the head at once, and the second one only after a pause.
    let seq = [1, 2].map(|id| world.publish(open, user(1), id, "x").expect("a member"))[1];
    let mark = Mark { seq: Seq(seq), messages: 0 };
    world.call(user(3), Op::Read(Read { channel: open, mark, is_arrival: true })).expect("a member");
    world.pass_ms(NEWS_MS + 10_000);
    assert_eq!(due(&mut world), [(user(2), seq)]);
}

/// SPEC W-READ-6, W-MEN-1.
#[test]
fn a_mention_of_everyone_counts_and_notifies_in_a_large_channel() {
    let mut world = cluster(1);
    subscribe_to_push(&mut world, &[1, 3, 6]);
    // All of this travels in one update.
    let mention = |id, members: &[u32]| publish_with(channel(1), id, mentions(members), "@all");
    let leave = Op::Leave(Leave { channel: channel(1), user: user(5) });
    let join = Op::Join(Join { channel: channel(1), user: user(6) });
    for op in [mention(1, &[0, 2]), leave, mention(2, &[0]), join] {
        world.call(user(1), op).expect("the owner");
    }
    world.pass_ms(NEWS_MS);
    assert_eq!([1, 2, 3, 4, 5, 6].map(|n| row(&mut world, n).mentions), [0, 2, 2, 2, 1, 0]);
    assert_eq!(due(&mut world), [(user(3), 9)]);
    let listed = world.call(user(4), Op::Mentions(Mentions { before: 0, limit: 9 }));
    assert!(matches!(listed, Ok(Answer::MentionsPage(MentionsPage { mentions, .. })) if mentions.len() == 2));
    read(&mut world, 2, 6, 1).expect("a member");
    assert_eq!(row(&mut world, 2).mentions, 1);

    let before = positions(&mut world);
    world.publish(channel(1), user(1), 3, "x").expect("a member");
    world.call(user(1), mention(2, &[0])).expect("a retry");
    world.pass_ms(NEWS_MS);
    assert_eq!(positions(&mut world)[1..], before[1..], "other messages and retries move no rows");
}

#[test]
fn a_mention_of_thousands_reaches_their_inboxes_in_slices() {
    const MEMBERS: u64 = 3 * OUTBOX_DRAIN_ROWS as u64;
    let mut world = World::new(1, 16);
    world.group(channel(1), &[1]);
    for n in 1..=MEMBERS {
        let join = Join { channel: channel(1), user: UserId(u128::from(n).to_le_bytes()) };
        world.call(user(1), Op::Join(join)).expect("the owner");
    }
    world.pass_ms(NEWS_MS);
    let rows = |world: &mut World| world.node(1).router.stats().inbox_rows;
    let first = rows(&mut world);
    world.call(user(1), publish_with(channel(1), 1, mentions(&[0]), "@all")).expect("the owner");
    let mut last = first;
    for _ in 0..NEWS_MS {
        world.pass_ms(1);
        let before = std::mem::replace(&mut last, rows(&mut world));
        assert!(last - before < MEMBERS / 2, "{} rows at once", last - before);
    }
    assert!(last - first >= MEMBERS, "{} rows in all", last - first);
}

/// SPEC W-ATT-6.
#[test]
fn silent_messages_count_in_a_large_channel_but_notify_no_one() {
    let mut world = cluster(1);
    subscribe_to_push(&mut world, &[2, 3]);
    let change = FlagChange::Notify(NotifyLevel::Every);
    world.call(user(3), Op::Flag(Flag { channel: channel(1), change })).expect("a member");
    for (id, attributes) in [(1, Attributes::NONE), (2, mentions(&[2])), (3, mentions(&[0]))] {
        let silent = publish_with(channel(1), id, attributes.with_silent().expect("short"), "x");
        world.call(user(1), silent).expect("a member");
        world.pass_ms(NEWS_MS);
    }
    assert_eq!(due(&mut world), []);
    assert_eq!((row(&mut world, 2).unread(), row(&mut world, 2).mentions), (3, 2));
    world.restart(NodeId(1));
    let seq = world.publish(channel(1), user(1), 4, "x").expect("a member");
    world.pass_ms(20_000);
    assert_eq!(due(&mut world), [(user(3), seq)]);
}

/// SPEC W-MEN-2.
#[test]
fn a_deletion_in_a_large_channel_ends_mentions_and_notifications() {
    let mut world = cluster(1);
    subscribe_to_push(&mut world, &[2, 3]);
    let change = FlagChange::Notify(NotifyLevel::Every);
    world.call(user(3), Op::Flag(Flag { channel: channel(1), change })).expect("a member");
    for (id, attributes, mentioned) in
        [(1, Attributes::NONE, 0), (3, mentions(&[2]), 1), (5, mentions(&[0]), 1)]
    {
        world.call(user(1), publish_with(channel(1), id, attributes, "x")).expect("a member");
        world.pass_ms(NEWS_MS);
        let state =
            |world: &mut World| (row(world, 2).mentions, world.node(1).router.stats().notifications as u64);
        assert_eq!(state(&mut world), (mentioned, 1 + mentioned));
        world
            .call(user(1), publish_content(channel(1), id + 1, Content::deletion(Seq(5 + id))))
            .expect("its sender");
        world.pass_ms(NEWS_MS);
        assert_eq!(state(&mut world), (0, 0), "{id}");
    }
}

/// Contract C7.
#[test]
fn a_hint_that_had_to_wait_tells_a_former_member_no_later_head() {
    let mut world = cluster(1);
    for n in [1, 2] {
        world
            .call(
                user(n),
                Op::Register(Register { session: SessionRef(n.into()), is_invisible: false, issued_s: 0 }),
            )
            .expect("room");
    }
    // The first message causes a hint, and the hint for the second one has to wait.
    for id in [1, 2] {
        [1, 2].into_iter().for_each(|n| _ = row(&mut world, n));
        world.publish(channel(1), user(3), id, "x").expect("a member");
        world.pass_ms(NEWS_MS);
    }
    world.call(user(1), Op::Leave(Leave { channel: channel(1), user: user(2) })).expect("the owner removes");
    world.pass_ms(NEWS_MS);
    world.take_heard(1, GATEWAY);
    world.publish(channel(1), user(3), 3, "x").expect("a member");
    world.pass_ms(40_000);
    let hinted = world.take_heard(1, GATEWAY).into_iter().filter_map(|message| match message {
        ToGateway::Hint { session, .. } => Some(session),
        _ => None,
    });
    assert_eq!(hinted.collect::<Vec<_>>(), [SessionRef(1)]);
}

#[test]
fn a_channel_that_shrinks_moves_inboxes_again() {
    let mut world = cluster(1);
    for n in [4, 5] {
        world.call(user(n), Op::Leave(Leave { channel: channel(1), user: user(n) })).expect("a member");
    }
    world.publish(channel(1), user(1), 1, "x").expect("a member");
    world.pass_ms(NEWS_MS);
    let entry = row(&mut world, 2);
    assert_eq!((entry.is_large, entry.unread()), (false, 1));
    let before = positions(&mut world);
    world.publish(channel(1), user(1), 2, "y").expect("a member");
    world.pass_ms(NEWS_MS);
    assert_eq!(positions(&mut world)[1], before[1] + 1);
}

#[test]
fn operators_set_how_many_members_a_channel_has() {
    let mut world = cluster(3);
    let join = |n| Op::Join(Join { channel: channel(1), user: user(n) });
    world.call(user(1), join(6)).expect("room for six");
    assert_eq!(world.call(user(1), join(7)).map_err(|refusal| refusal.code), Err(Code::LIMIT));
}

/// SPEC W-SYNC-5.
#[test]
fn a_full_page_keeps_its_rows_of_large_channels() {
    let mut world = cluster(1);
    world.group(channel(3), &[1, 2, 3, 4, 5]);
    world.pass_ms(NEWS_MS);
    let cursor = positions(&mut world)[1];
    for n in 0..199u128 {
        world.group(ChannelId::group((n + 1).to_be_bytes()), &[1, 2]);
    }
    world.call(user(1), publish_with(channel(1), 1, mentions(&[2]), "@2")).expect("a member");
    for large in [channel(1), channel(3)] {
        world.pass_ms(NEWS_MS);
        world.publish(large, user(1), 2, "x").expect("a member");
    }
    world.pass_ms(NEWS_MS);
    let page = synced(&mut world, 2, sync(cursor));
    assert_eq!((page.len(), page[199].channel, page[199].mentions), (200, channel(1), 1));
}

#[test]
fn a_change_of_flags_keeps_the_unread_count_on_all_devices() {
    let mut world = cluster(1);
    world
        .call(user(2), Op::Register(Register { session: SessionRef(5), is_invisible: false, issued_s: 0 }))
        .expect("room");
    world.publish(channel(1), user(1), 1, "x").expect("a member");
    world.pass_ms(NEWS_MS);
    let change = FlagChange::Notify(NotifyLevel::Mentions);
    world.call(user(2), Op::Flag(Flag { channel: channel(1), change })).expect("a member");
    let heard = world.take_heard(1, GATEWAY);
    let is_update =
        |message: &_| matches!(message, ToGateway::ReadUpdate { entry, .. } if entry.unread() == 1);
    assert!(heard.iter().any(is_update), "{heard:?}");
}

#[test]
fn a_mark_is_not_cut_while_the_head_is_unknown() {
    let mut world = cluster(1);
    world.call(user(1), publish_with(channel(1), 1, mentions(&[2]), "@2")).expect("a member");
    world.pass_ms(NEWS_MS);
    for id in 2..=1_200 {
        world.publish(channel(1), user(1), id, "x").expect("a member");
    }
    world.pass_ms(10_000);
    world.restart(NodeId(1));
    assert_eq!(read(&mut world, 2, 1_205, 1_200).map_err(|refusal| refusal.code), Err(Code::UNAVAILABLE));
    world.pass_ms(NEWS_MS);
    assert_eq!(read(&mut world, 2, 1_205, 1_200), Ok(Answer::Done(Done)));
    assert_eq!(row(&mut world, 2).unread(), 0);
}

/// SPEC W-FLAG-5.
#[test]
fn a_user_follows_a_limited_number_of_channels() {
    let mut world = cluster(1);
    for n in 3..=101 {
        world.group(channel(n), &[1, 2]);
    }
    world.pass_ms(NEWS_MS);
    let mut set = |n, level| {
        let flag = Op::Flag(Flag { channel: channel(n), change: FlagChange::Notify(level) });
        world.call(user(2), flag).err().map(|refusal| refusal.code)
    };
    assert!((1..=100).chain([100]).all(|n| set(n, NotifyLevel::Every).is_none()));
    assert_eq!(set(101, NotifyLevel::Every), Some(Code::LIMIT));
    assert_eq!([set(1, NotifyLevel::Mentions), set(101, NotifyLevel::Every)], [None, None]);
}

/// A waiting poll adds up to a second, and has to list an event within 1.5 s.
#[test]
fn inboxes_show_a_busy_channel_within_300_ms_but_its_followers_are_written_once_a_second() {
    let mut world = cluster(1);
    let change = FlagChange::Notify(NotifyLevel::Every);
    world.call(user(3), Op::Flag(Flag { channel: channel(1), change })).expect("a member");
    let before = (row(&mut world, 2).head.0, positions(&mut world)[2]);
    for id in 1..=30 {
        world.publish(channel(1), user(1), id, "x").expect("a member");
        world.pass_ms(100);
        assert!(row(&mut world, 2).head.0 + 2 >= before.0 + id, "after message {id}");
    }
    world.pass_ms(NEWS_MS);
    assert!((1..=5).contains(&(positions(&mut world)[2] - before.1)));
}

/// SPEC W-DIG-1, W-DIG-2.
#[test]
fn gateways_learn_the_numbers_of_reactions_only_in_large_channels() {
    let mut world = cluster(1);
    for (id, head) in [(channel(1), 5), (channel(2), 2)] {
        world.call(user(2), subscribe(id, head)).expect("a member");
        let target = Seq(world.publish(id, user(1), 1, "x").expect("a member"));
        for (n, send, is_added) in [(1, 2, true), (2, 1, true), (1, 3, false)] {
            let reaction = Content::reaction(target, throng_wire::Reaction { is_added, emoji: "👍" });
            world.call(user(n), publish_content(id, send, reaction)).expect("a member");
        }
    }
    let counted = world.take_heard(1, GATEWAY).into_iter().filter_map(|message| match message {
        ToGateway::Counted { channel, seq, count } => Some((channel, seq.0, count)),
        _ => None,
    });
    assert_eq!(counted.collect::<Vec<_>>(), [(channel(1), 7, 1), (channel(1), 8, 2), (channel(1), 9, 1)]);
}

/// SPEC W-DIG-1, W-SET-8.
#[test]
fn gateways_do_not_learn_the_numbers_of_reactions_in_hidden_history() {
    let mut world = cluster(1);
    let id = channel(1);
    let hidden = world.publish(id, user(1), 1, "x").expect("a member");
    let hide = crate::settings::configure(id, 1, &[throng_wire::Setting::HideHistory(true)]);
    let throng_router_core::entry::Command::Configure(hide) = hide else { panic!("{hide:?}") };
    let hide = throng_wire::frame::Configure { channel: id, changes: hide.changes };
    world.call(user(1), hide.into()).expect("the owner");
    world.call(user(1), Op::Join(Join { channel: id, user: user(6) })).expect("room");
    let shown = world.publish(id, user(1), 2, "x").expect("a member");
    world.call(user(6), subscribe(id, shown)).expect("a member");
    for (send, target, is_counted) in [(3, hidden, false), (4, shown, true)] {
        let reaction = Content::reaction(Seq(target), throng_wire::Reaction { is_added: true, emoji: "👍" });
        world.call(user(1), publish_content(id, send, reaction)).expect("a member");
        let heard = world.take_heard(1, GATEWAY);
        assert_eq!(heard.iter().any(|it| matches!(it, ToGateway::Counted { .. })), is_counted);
    }
}

/// A send that adds a reaction to event 6 if its id is odd, and removes it otherwise.
fn toggle(id: u64) -> Op {
    let reaction = throng_wire::Reaction { is_added: id % 2 == 1, emoji: "👍" };
    publish_content(channel(1), id, Content::reaction(Seq(6), reaction))
}

/// SPEC W-DIG-4.
#[test]
fn a_thousand_reactions_a_second_between_messages_form_two_ranges_a_second() {
    use crate::member_rows::{crowded, nth};
    let (mut world, id) = crowded(1, 3_001);
    let target = Seq(world.publish(id, nth(1), 1, "x").expect("a member"));
    world.call(nth(1), subscribe(id, target.0)).expect("a member");
    let reaction = Content::reaction(target, throng_wire::Reaction { is_added: true, emoji: "👍" });
    for n in 2..=3_001 {
        world.ask(1, nth(n), publish_content(id, 1, reaction.clone()));
        let message = (n % 20 == 0).then(|| world.ask(1, nth(1), publish(id, u64::from(n / 20) + 1, "x")));
        world.pass_ms(1);
        assert!(message.is_none_or(|id| matches!(world.reply(1, id), Some(Ok(_)))), "messages do not wait");
    }
    let counted = world.take_heard(1, GATEWAY).into_iter().filter_map(|message| match message {
        ToGateway::Counted { seq, .. } => Some(seq),
        _ => None,
    });
    let counted: Vec<_> = counted.collect();
    let ranges: Vec<_> = counted.chunk_by(|one, next| one.next() == *next).map(<[_]>::len).collect();
    assert_eq!(ranges, [1, 599, 600, 600, 600, 600]);
}

/// Contract C3.
#[test]
fn a_message_takes_along_the_waiting_reactions_of_its_device() {
    let mut world = cluster(1);
    assert_eq!(world.publish(channel(1), user(1), 1, "x"), Ok(6));
    world.call(user(1), subscribe(channel(1), 6)).expect("a member");
    let asked = [(2, 1), (3, 1), (2, 2), (9, 1)].map(|(n, id)| world.ask(1, user(n), toggle(id)));
    assert_eq!(world.publish(channel(1), user(2), 3, "x"), Ok(9));
    let answers = asked.map(|id| world.reply(1, id).map(|answer| answer.is_ok()));
    assert_eq!(answers, [Some(true), None, Some(true), Some(false)]);
    world.pass_ms(600);
    assert!(matches!(world.reply(1, asked[1]), Some(Ok(_))));
}

//! Groups that are archived, or become open.

use throng_router_core::{GroupLimits, Outcome};
use throng_wire::code::Code;
use throng_wire::frame::{ChannelClass, Configure, Measure, Role, Synced};
use throng_wire::ids::*;
use throng_wire::link::{Answer, Op};
use throng_wire::{Content, Setting};

use crate::changes::{edit, publish, react};
use crate::harness::*;
use crate::settings::{configure, moderate};
use crate::world::{World, sync};

const SECRET: u64 = 5;
const OPENED: u64 = 6;

/// A group of owner 1, admin 2 and member 3, with one message.
fn scene() -> Replica {
    let mut replica = Replica::new();
    replica.apply(&[group(1, &[1, 2, 3]), moderate(channel(1), 1, 2, Measure::Role(Role::Admin))]);
    replica.one(send(channel(1), user(1), 1, "secret"));
    replica
}

fn set(replica: &mut Replica, by: u8, changes: &[Setting]) -> Result<ChannelClass, Code> {
    match replica.one(configure(channel(1), by, changes)) {
        Outcome::Channel { class, .. } => Ok(class),
        Outcome::Refused(cause) => Err(cause.code()),
        other => panic!("{other:?}"),
    }
}

/// Lets a user join, and returns the first event that the user can read.
fn enter(replica: &mut Replica, n: u8) -> u64 {
    replica.one(join(channel(1), user(n), user(n)));
    replica.history(channel(1), user(n))[0].seq.0
}

#[test]
fn newcomers_read_from_the_opening_on_unless_an_owner_shows_more() {
    // SPEC W-SET-15, W-SET-16
    let mut replica = scene();
    assert_eq!(set(&mut replica, 2, &[Setting::Open(true)]), Err(Code::FORBIDDEN));
    assert_eq!(set(&mut replica, 1, &[Setting::Open(true), Setting::Listed(true)]), Ok(ChannelClass::Open));
    replica.one(send(channel(1), user(1), 2, "public"));
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(set(&mut replica, 1, &[Setting::Open(true)]), Ok(ChannelClass::Open), "it hides no more");
    assert_eq!(enter(&mut replica, 4), OPENED);
    replica.one(leave(channel(1), user(3), user(3)));
    assert_eq!(enter(&mut replica, 3), 1, "a member of the group keeps its history");

    assert_eq!(set(&mut replica, 2, &[Setting::HistoryFrom(Seq(0))]), Err(Code::FORBIDDEN));
    assert_eq!(set(&mut replica, 1, &[Setting::Open(false)]), Err(Code::UNSUPPORTED));
    set(&mut replica, 1, &[Setting::HistoryFrom(Seq(0))]).expect("an owner");
    assert_eq!([4, 5].map(|n| enter(&mut replica, n)), [OPENED, 1]);
    set(&mut replica, 1, &[Setting::HistoryFrom(Seq(1_000))]).expect("an owner");
    assert_eq!(enter(&mut replica, 6), 13, "the event that has set it");

    let mut replica = scene();
    set(&mut replica, 1, &[Setting::Open(true), Setting::HistoryFrom(Seq(0))]).expect("an owner");
    assert_eq!(enter(&mut replica, 4), 1);
}

#[test]
fn someone_who_was_removed_from_a_group_reads_nothing_of_the_time_until_its_opening() {
    // SPEC W-SET-16
    let mut replica = scene();
    replica.apply(&[leave(channel(1), user(1), user(3)), send(channel(1), user(1), 2, "about user 3")]);
    set(&mut replica, 1, &[Setting::Open(true)]).expect("an owner");
    enter(&mut replica, 4);
    assert_eq!(replica.one(join(channel(1), user(4), user(3))), refused(Code::FORBIDDEN));
    assert_eq!(enter(&mut replica, 3), OPENED + 2);
}

#[test]
fn every_inbox_learns_that_a_small_or_a_large_group_is_open() {
    // SPEC W-SET-15
    let mut world =
        World::with_config(3, 4, |config| config.groups = GroupLimits { small: 3, group: 9, open: 9 });
    world.pass_ms(500); // until every node has registered its versions
    world.group(channel(1), &[1, 2]);
    world.group(channel(2), &[1, 2, 3, 4, 5]);
    world.pass_ms(3_000);
    for channel in [channel(1), channel(2)] {
        let changes = Setting::write_all(&[Setting::Open(true)]).expect("short");
        world.call(user(1), Op::Configure(Configure { channel, changes })).expect("an owner");
        world.publish(channel, user(1), 1, "x").expect("a member");
    }
    world.pass_ms(3_000);
    let Ok(Answer::Synced(Synced { entries, .. })) = world.call(user(2), sync(0)) else { panic!("no inbox") };
    let rows = Vec::from_iter(entries.iter().map(|entry| (entry.class, entry.unread())));
    assert_eq!(rows, [(ChannelClass::Open, 1); 2]);
}

#[test]
fn an_archived_group_takes_nothing_new_until_an_admin_restores_it() {
    // SPEC W-SET-14
    let mut replica = scene();
    assert_eq!(set(&mut replica, 3, &[Setting::Archived(true)]), Err(Code::FORBIDDEN));
    set(&mut replica, 2, &[Setting::Archived(true)]).expect("an admin");
    replica.flush();
    replica.crash_and_replay();
    for content in ["x".into(), edit(SECRET, "y"), react(SECRET, true, "👍"), Content::pin(Seq(SECRET), true)]
    {
        assert_eq!(replica.one(publish(channel(1), user(1), 2, content)), refused(Code::FORBIDDEN));
    }
    replica.one(join(channel(1), user(3), user(4)));
    assert_eq!(replica.history(channel(1), user(4))[SECRET as usize - 1].body, "secret");
    assert!(is_new(&replica.one(publish(channel(1), user(1), 2, Content::deletion(Seq(SECRET))))));
    set(&mut replica, 2, &[Setting::Archived(false)]).expect("an admin");
    assert!(is_new(&replica.one(send(channel(1), user(1), 3, "x"))));
}

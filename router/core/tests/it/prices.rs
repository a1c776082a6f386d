//! No command of a client stores more than twice what it is charged, plus 4 KB. Answers are charged by their size.

use core::time::Duration;

use bytes::Bytes;
use throng_base::Rate;
use throng_router_core::{Budgets, GroupLimits};
use throng_storage_core::state::{StateRead, Table};
use throng_wire::Setting;
use throng_wire::allowance::Limit;
use throng_wire::frame::*;
use throng_wire::ids::{ChannelId, Seq, ServerTs, UserId};
use throng_wire::limits::*;

use crate::harness::{channel, user};
use crate::keys::{certified, enrollment, room, signed};
use crate::world::{World, publish};

/// Returns the costliest request with this name for user 2, after it has prepared the world for it.
fn worst(world: &mut World, name: &str) -> Op {
    let mut prepare = |op: Op| world.call(user(2), op).expect(name);
    let channel = channel(1);
    let group = |channel, members| Op::from(Create { channel, class: ChannelClass::Group, members });
    let bots = (0..PROGRAMS_PER_PERSON_MAX as u8).map(|number| user(3).bot([number; 3]));
    prepare(group(channel, bots.chain([user(3)]).collect()));
    prepare(group(room(), vec![user(3)]));
    prepare(certified(1, 9).into());
    let Answer::KeyState(KeyState { changes, .. }) = prepare(Keys { channel: room(), key: 0 }.into()) else {
        panic!("no key state")
    };
    let summary =
        CommitSummary { id: 1, pieces: 0, commit_bytes: 0, added: (1..=LEAVES_MAX as u32).collect() };
    let commit = Commit { channel: room(), key_epoch: 0, changes, piece: 0, summary, data: Bytes::new() };
    match name {
        "PUBLISH" => publish(channel, 1, &"x".repeat(BODY_MAX_DEFAULT)),
        "CREATE" => {
            let members = (0..CREATE_MEMBERS_MAX).map(|number| UserId::of("test", &number.to_string()));
            group(ChannelId::group([2; 16]), members.collect())
        }
        "OPEN" => Create {
            channel: ChannelId::direct(user(2), user(4)),
            class: ChannelClass::Direct,
            members: vec![user(4)],
        }
        .into(),
        "JOIN" => Join { channel, user: user(4) }.into(),
        "LEAVE" => Leave { channel, user: user(3) }.into(),
        "MODERATE" => Moderate { channel, user: user(3), measure: Measure::Ban(ServerTs::MAX) }.into(),
        "CONFIGURE" => {
            let changes =
                Setting::write_all(&[Setting::Topic("x".repeat(TOPIC_MAX).into())]).expect("it fits");
            Configure { channel, changes }.into()
        }
        "FLAG" => Flag { channel, change: FlagChange::Archived(true) }.into(),
        "CALL" => Call { channel, action: CallAction::Start, is_video: true, call: Seq(0), party: 1 }.into(),
        "ENROLL" => {
            prepare(PermitKey.into());
            let mut enroll = Enroll { replaces: true, ..enrollment(2, 8, 2, 2) };
            let mut package = enroll.last_resort.data.to_vec();
            package.resize(KEY_PACKAGE_MAX, 0);
            enroll.packages = vec![KeyPackage { data: package.into() }; KEY_PACKAGES_MAX];
            enroll.into()
        }
        "CLAIM" => Claim { user: user(2), known: Vec::new() }.into(),
        "COMMIT" => commit.pieces(&[], &[0, 1, 0, 3, 0, 1].repeat(COMMIT_PIECE_MAX)).remove(0).into(),
        "RELAY" => Relay { channel: room(), data: vec![1; RELAY_MAX].into() }.into(),
        "ARCHIVE" => signed(&Segment { data: vec![1; ARCHIVE_SEGMENT_MAX].into() }, 1).into(),
        _ => panic!("{name} needs its worst case here"),
    }
}

/// The size of all keys and values, once inboxes have followed and everything is flushed.
fn stored(world: &mut World) -> usize {
    world.pass_ms(20_000);
    let tables = [Table::Objects, Table::Events]
        .map(|table| world.node(1).disk.scan(table, &[], &[0xff; 64], usize::MAX));
    tables
        .into_iter()
        .flat_map(|rows| rows.expect("in memory"))
        .map(|(key, value)| key.len() + value.len())
        .sum()
}

#[test]
fn every_command_is_charged_for_what_it_stores() {
    let commands = Op::ALL.iter().filter(|info| info.callers.has_clients() && info.kind == OpKind::Command);
    let mut underpriced = Vec::new();
    for name in commands.map(|info| info.name).chain(["PUBLISH"]) {
        let mut world = World::new(1, 1);
        world.pass_ms(5_000);
        let op = worst(&mut world, name);
        let before = stored(&mut world);
        // A byte returns each second, so the wait of the next request is the charge.
        let stored_bytes = Some(Rate { every: Duration::from_secs(1), burst: 1 });
        world
            .node(1)
            .router
            .handle_limits(Budgets { stored_bytes, ..Budgets::default() }, GroupLimits::default());
        world.call(user(2), op.clone()).expect(name);
        let growth = stored(&mut world).saturating_sub(before);
        let refusal = [op, publish(channel(1), 2, "x")]
            .into_iter()
            .find_map(|op| world.call(user(2), op).err().filter(|it| it.limit == Some(Limit::StoredBytes)));
        let charge = refusal.map_or(0, |refusal| refusal.retry_after_ms as usize / 1_000);
        println!("{name} stores {growth} bytes for a charge of {charge}");
        assert!(name != "PUBLISH" || growth > BODY_MAX_DEFAULT, "the rows are not flushed");
        underpriced.extend((growth > 2 * charge + 4_000).then_some(name));
    }
    assert_eq!(underpriced, [""; 0]);
}

#[test]
fn a_name_is_charged_for_the_index_of_the_directory() {
    for (setting, is_cheap) in [(Setting::Topic("a".into()), true), (Setting::Name("a".into()), false)] {
        let mut world = World::with_config(1, 1, |config| {
            config.budgets.stored_bytes = Some(Rate { every: Duration::from_secs(1), burst: 8_000 });
        });
        world.group(channel(1), &[1]);
        let changes = Setting::write_all(&[setting]).expect("it fits");
        let change = Op::from(Configure { channel: channel(1), changes });
        assert_eq!((0..3).all(|_| world.call(user(1), change.clone()).is_ok()), is_cheap);
    }
}

//! Settings, roles, mutes and bans at apply.

use throng_router_core::Outcome;
use throng_router_core::entry::{Command, Configure, Hold, Moderate, Retain};
use throng_router_core::salt::Salt;
use throng_wire::code::Code;
use throng_wire::event::{EventKind, Membership, Restriction, Standing};
use throng_wire::frame::{ChannelClass, Measure, Member, MemberList, Role};
use throng_wire::ids::*;
use throng_wire::{Attributes, AttributesRef, ChannelSettings, Content, Setting};

use crate::changes::{edit, publish, react};
use crate::harness::*;

pub(crate) fn configure(channel: ChannelId, by: u8, changes: &[Setting]) -> Command {
    let changes = Setting::write_all(changes).expect("short");
    Command::Configure(Configure {
        channel,
        tenant: Tenant(0),
        user: user(by),
        salt: Salt([by; 16]),
        changes,
    })
}

pub(crate) fn moderate(channel: ChannelId, by: u8, whom: u8, measure: Measure) -> Command {
    Command::Moderate(Moderate { channel, tenant: Tenant(0), actor: user(by), user: user(whom), measure })
}

/// A group of owner 1, admin 2 and members 3 and 4. Event 5 makes user 2 an admin.
fn scene() -> Replica {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2, 3, 4]));
    assert_eq!(role(&mut replica, 1, 2, Role::Admin), fine(5, 2));
    replica
}

fn role(replica: &mut Replica, by: u8, whom: u8, role: Role) -> Outcome {
    replica.one(moderate(channel(1), by, whom, Measure::Role(role)))
}

fn fine(head: u64, member: u32) -> Outcome {
    Outcome::Channel { class: ChannelClass::Group, head: Seq(head), member: MemberNo(member) }
}

fn state(replica: &mut Replica, reader: u8) -> Option<(Member, ChannelSettings)> {
    let now = ServerTs(replica.ts);
    let view = replica.machines.read_settings(&channel(1), Tenant(0), &user(reader), now).expect("readable");
    view.map(|view| (view.member, ChannelSettings::read(view.settings.as_ref())))
}

fn last_standing(replica: &mut Replica) -> Standing {
    let event = replica.history(channel(1), user(1)).pop().expect("an event");
    assert_eq!(event.kind, EventKind::ROLE);
    Standing::decode(&event.body).expect("28 bytes")
}

fn name(text: &str) -> Setting {
    Setting::Name(text.into())
}

#[test]
fn settings_are_an_event_and_a_row() {
    // SPEC W-SET-1, W-SET-5
    let mut replica = scene();
    let changes = [name("Book club"), Setting::SlowMode(0), Setting::Post(Role::Admin)];
    assert_eq!(replica.one(configure(channel(1), 2, &changes)), fine(6, 2));
    let event = replica.history(channel(1), user(3)).pop().expect("an event");
    assert_eq!((event.kind, event.sender), (EventKind::SETTINGS, MemberNo(2)));
    let told = Setting::write_all(&[name("Book club"), Setting::Post(Role::Admin)]).expect("short");
    assert_eq!(event.body[..], *told.as_ref().as_bytes(), "slow mode was already off");
    assert_eq!(replica.one(configure(channel(1), 2, &changes)), fine(6, 2), "a repetition changes nothing");
    for _ in 0..2 {
        let (own, settings) = state(&mut replica, 3).expect("a member");
        assert_eq!((own.member, own.role, &*settings.name), (MemberNo(3), Role::Member, "Book club"));
        assert_eq!(settings.rules.post, Role::Admin);
        replica.flush();
        replica.crash_and_replay();
    }
    assert_eq!(replica.one(configure(channel(1), 1, &[name(""), Setting::Post(Role::Member)])), fine(7, 1));
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(state(&mut replica, 3).expect("a member").1, ChannelSettings::default());
}

#[test]
fn rights_follow_role_and_rules() {
    // SPEC W-SET-6
    let mut replica = scene();
    assert_eq!(replica.one(configure(channel(1), 3, &[name("x")])), refused(Code::FORBIDDEN));
    assert_eq!(replica.one(configure(channel(1), 1, &[Setting::Rename(Role::Member)])), fine(6, 1));
    assert_eq!(replica.one(configure(channel(1), 3, &[name("x")])), fine(7, 3));
    let mixed = [name("y"), Setting::SlowMode(9)];
    assert_eq!(replica.one(configure(channel(1), 3, &mixed)), refused(Code::FORBIDDEN));
    let rules = [Setting::Post(Role::Admin), Setting::Add(Role::Owner), Setting::MentionAll(Role::Owner)];
    assert_eq!(replica.one(configure(channel(1), 2, &rules)), fine(8, 2));
    assert_eq!(replica.one(send(channel(1), user(3), 1, "x")), refused(Code::FORBIDDEN));
    assert!(is_new(&replica.one(send(channel(1), user(2), 1, "x"))));
    assert!(is_new(&replica.one(publish(channel(1), user(3), 2, react(9, true, "👍")))), "all may react");
    assert_eq!(replica.one(join(channel(1), user(2), user(7))), refused(Code::FORBIDDEN));
    assert_eq!(replica.one(join(channel(1), user(1), user(7))), fine(11, 5));
    let everyone = Attributes::NONE.with_mentions(&[MemberNo(0)]).expect("short");
    let call = Content { attributes: everyone, ..Content::from("all!") };
    assert_eq!(replica.one(publish(channel(1), user(2), 3, call.clone())), refused(Code::FORBIDDEN));
    let hidden = Content {
        kind: EventKind::EDIT,
        attributes: call.attributes.with_target(Seq(9)).expect("short"),
        ..call.clone()
    };
    assert_eq!(
        replica.one(publish(channel(1), user(2), 4, hidden)),
        refused(Code::UNSUPPORTED),
        "nor by an edit"
    );
    assert!(is_new(&replica.one(publish(channel(1), user(1), 1, call))));
}

#[test]
fn a_retry_gets_its_answer_even_if_the_sender_is_muted_now() {
    let mut replica = scene();
    assert_eq!(replica.one(send(channel(1), user(3), 1, "x")), published(6, 1_000));
    replica.one(moderate(channel(1), 1, 3, Measure::Mute(ServerTs::MAX)));
    assert_eq!(replica.one(send(channel(1), user(3), 1, "x")), duplicate(6, 1_000));
    assert_eq!(replica.one(send(channel(1), user(3), 2, "y")), refused(Code::FORBIDDEN));
}

#[test]
fn the_time_of_the_entry_ends_a_mute() {
    // SPEC W-MOD-2
    let mut replica = scene();
    assert_eq!(replica.one(moderate(channel(1), 2, 3, Measure::Mute(ServerTs(5_000)))), fine(6, 3));
    let standing = last_standing(&mut replica);
    assert_eq!((standing.role, standing.restriction), (Role::Member, Restriction::Muted(ServerTs(5_000))));
    assert_eq!(state(&mut replica, 3).expect("a member").0.until, ServerTs(5_000));
    replica.ts = 4_999;
    assert_eq!(replica.one(send(channel(1), user(3), 1, "x")), refused(Code::FORBIDDEN));
    assert_eq!(replica.one(join(channel(1), user(3), user(8))), refused(Code::FORBIDDEN));
    replica.ts = 5_000;
    assert!(is_new(&replica.one(send(channel(1), user(3), 1, "x"))));
    assert_eq!(state(&mut replica, 3).expect("a member").0.until, ServerTs(0));
    // Leaving does not end a mute, and a time that has passed lifts it.
    replica.one(moderate(channel(1), 2, 3, Measure::Mute(ServerTs::MAX)));
    replica.apply(&[leave(channel(1), user(3), user(3)), join(channel(1), user(1), user(3))]);
    assert_eq!(replica.one(send(channel(1), user(3), 2, "x")), refused(Code::FORBIDDEN));
    replica.one(moderate(channel(1), 2, 3, Measure::Mute(ServerTs(1))));
    assert!(is_new(&replica.one(send(channel(1), user(3), 2, "x"))));
}

#[test]
fn a_banned_user_is_removed_and_stays_out_until_the_ban_ends() {
    // SPEC W-MOD-3
    let mut replica = Replica::new();
    replica.one(create(channel(1), user(1), ChannelClass::Open, &[user(2), user(3)]));
    replica.one(moderate(channel(1), 1, 3, Measure::Ban(ServerTs(9_000))));
    let seen = replica.history(channel(1), user(3));
    let kinds: Vec<_> = seen.iter().map(|event| event.kind).collect();
    let joined = [EventKind::JOINED; 3];
    assert_eq!(kinds, [&joined[..], &[EventKind::ROLE, EventKind::LEFT]].concat(), "the user learns why");
    assert_eq!(state(&mut replica, 3), None);
    replica.one(send(channel(1), user(1), 1, "secret"));
    assert_eq!(replica.history(channel(1), user(3)).len(), 5);
    assert_eq!(
        replica.one(join(channel(1), user(3), user(3))),
        refused(Code::NOT_FOUND),
        "as for a stranger"
    );
    assert_eq!(replica.one(join(channel(1), user(2), user(3))), refused(Code::FORBIDDEN));
    let listed = |replica: &mut Replica, list| {
        let now = ServerTs(replica.ts);
        let page =
            replica.machines.read_members(&channel(1), Tenant(0), &user(2), (MemberNo(0), list), 9, now);
        let (_, members) = page.expect("readable").expect("a member");
        members.iter().map(|member| (member.member.0, member.until.0)).collect::<Vec<_>>()
    };
    assert_eq!(listed(&mut replica, MemberList::Present), [(1, 0), (2, 0)]);
    assert_eq!(listed(&mut replica, MemberList::Banned), [(3, 9_000)]);
    replica.flush();
    replica.crash_and_replay();
    replica.ts = 9_000;
    assert!(listed(&mut replica, MemberList::Banned).is_empty());
    assert!(matches!(replica.one(join(channel(1), user(3), user(3))), Outcome::Channel { .. }));
    // A ban for good can be lifted, also while the user is away.
    replica.one(moderate(channel(1), 1, 3, Measure::Ban(ServerTs::MAX)));
    replica.ts = 1 << 40;
    assert_eq!(replica.one(join(channel(1), user(3), user(3))), refused(Code::NOT_FOUND));
    replica.one(moderate(channel(1), 1, 3, Measure::Ban(ServerTs(0))));
    assert_eq!(last_standing(&mut replica).restriction, Restriction::None);
    assert!(matches!(replica.one(join(channel(1), user(3), user(3))), Outcome::Channel { .. }));
}

#[test]
fn only_members_with_a_higher_role_can_act_on_others() {
    // SPEC W-MOD-1
    let mut replica = scene();
    let ban = Measure::Ban(ServerTs::MAX);
    for (by, whom) in [(3, 4), (3, 1), (2, 1), (2, 2), (1, 1), (3, 9)] {
        let outcome = replica.one(moderate(channel(1), by, whom, ban));
        assert_eq!(outcome, refused(Code::FORBIDDEN), "{by} bans {whom}");
    }
    for (by, whom) in [(9, 4), (9, 9), (1, 9)] {
        assert_eq!(replica.one(moderate(channel(1), by, whom, ban)), refused(Code::NOT_FOUND));
    }
    assert_eq!(replica.one(leave(channel(1), user(2), user(1))), refused(Code::FORBIDDEN));
    assert_eq!(role(&mut replica, 2, 3, Role::Admin), refused(Code::FORBIDDEN), "not to the own role");
    assert_eq!(role(&mut replica, 2, 3, Role::Reader), fine(6, 3));
    assert_eq!(replica.one(send(channel(1), user(3), 1, "x")), refused(Code::FORBIDDEN));
    assert_eq!(role(&mut replica, 2, 3, Role::Reader), fine(6, 3), "a repetition changes nothing");
    // A reader cannot become a member by coming back.
    replica.apply(&[leave(channel(1), user(3), user(3)), join(channel(1), user(1), user(3))]);
    assert_eq!(state(&mut replica, 3).expect("a member").0.role, Role::Reader);
    let direct = ChannelId::direct(user(1), user(2));
    replica.one(create(direct, user(1), ChannelClass::Direct, &[user(2)]));
    assert_eq!(replica.one(moderate(direct, 1, 2, ban)), refused(Code::UNSUPPORTED));
    assert_eq!(replica.one(configure(direct, 1, &[name("x")])), refused(Code::UNSUPPORTED));
    assert_eq!(replica.one(configure(direct, 3, &[name("x")])), refused(Code::NOT_FOUND));
}

#[test]
fn a_channel_always_has_an_owner() {
    // SPEC W-MOD-4, W-CH-9
    let mut replica = scene();
    assert_eq!(role(&mut replica, 1, 1, Role::Member), refused(Code::FORBIDDEN), "the last owner");
    assert_eq!(role(&mut replica, 1, 3, Role::Owner), fine(6, 3));
    assert_eq!(role(&mut replica, 1, 3, Role::Member), refused(Code::FORBIDDEN), "owners are equal");
    assert_eq!(role(&mut replica, 1, 1, Role::Reader), fine(7, 1));
    replica.one(leave(channel(1), user(3), user(3)));
    let heir = last_standing(&mut replica);
    let member = Membership { user: user(2), member: MemberNo(2) };
    let wanted = Standing { member, role: Role::Owner, restriction: Restriction::None };
    assert_eq!(heir, wanted, "the admin comes before members with lower numbers");
}

#[test]
fn ownership_never_passes_to_a_muted_or_banned_user() {
    // SPEC W-MOD-6, W-CH-9
    let mut replica = scene();
    let mutes = [(2, ServerTs::MAX), (3, ServerTs(5_000))];
    replica.apply(&mutes.map(|(whom, until)| moderate(channel(1), 1, whom, Measure::Mute(until))));
    replica.apply(&[
        join(channel(1), user(1), user(5)),
        moderate(channel(1), 1, 5, Measure::Ban(ServerTs::MAX)),
    ]);
    assert_eq!(role(&mut replica, 1, 2, Role::Owner), refused(Code::FORBIDDEN));
    assert_eq!(role(&mut replica, 1, 5, Role::Owner), refused(Code::NOT_FOUND));
    let owners = |replica: &mut Replica| -> Vec<u8> {
        (1..=6).filter(|n| state(replica, *n).is_some_and(|(member, _)| member.role == Role::Owner)).collect()
    };
    replica.one(leave(channel(1), user(1), user(1)));
    assert_eq!(owners(&mut replica), [4]);
    replica.one(leave(channel(1), user(4), user(4)));
    assert_eq!(owners(&mut replica), [0; 0], "only muted members are left");
    replica.ts = 5_000;
    replica.one(join(channel(1), user(3), user(6)));
    assert_eq!(owners(&mut replica), [3], "its mute has ended");
}

#[test]
fn slow_mode_and_mutes_work_again_after_a_clock_is_corrected() {
    // SPEC W-MOD-2
    let mut replica = scene();
    replica.one(configure(channel(1), 1, &[Setting::SlowMode(10)]));
    replica.ts = 400 * 86_400_000;
    assert!(is_new(&replica.one(send(channel(1), user(3), 1, "from the future"))));
    replica.ts = 100_000;
    assert!(is_new(&replica.one(send(channel(1), user(3), 2, "x"))));
    assert_eq!(replica.one(send(channel(1), user(3), 3, "y")), Outcome::TooSoon { wait_ms: 10_000 });
    replica.one(moderate(channel(1), 1, 4, Measure::Mute(ServerTs(110_000))));
    assert!(!is_new(&replica.one(send(channel(1), user(4), 1, "muted"))));
    replica.ts = 110_000;
    assert!([3, 4].into_iter().all(|sender| is_new(&replica.one(send(channel(1), user(sender), 4, "z")))));
}

#[test]
fn slow_mode_spaces_the_messages_of_each_member() {
    // SPEC W-SET-7
    let mut replica = scene();
    replica.ts = 100_000;
    replica.one(configure(channel(1), 1, &[Setting::SlowMode(10)]));
    assert!(is_new(&replica.one(send(channel(1), user(3), 1, "x"))));
    replica.ts += 4_000;
    assert_eq!(replica.one(send(channel(1), user(3), 2, "y")), Outcome::TooSoon { wait_ms: 6_000 });
    replica.flush();
    replica.crash_and_replay();
    let from_phone = send_from(channel(1), user(3), 2, 1, "y");
    assert_eq!(replica.one(from_phone), Outcome::TooSoon { wait_ms: 6_000 }, "on all devices");
    assert!(is_new(&replica.one(publish(channel(1), user(3), 3, edit(7, "z")))), "edits are free");
    let mut calling = edit(7, "@bob");
    calling.attributes = calling.attributes.with_mentions(&[MemberNo(2)]).expect("short");
    assert_eq!(replica.one(publish(channel(1), user(3), 4, calling)), Outcome::TooSoon { wait_ms: 6_000 });
    for (sender, id) in [(4, 1), (1, 1), (1, 2), (2, 1), (2, 2)] {
        assert!(is_new(&replica.one(send(channel(1), user(sender), id, "x"))), "{sender}");
    }
    replica.ts += 6_000;
    assert!(is_new(&replica.one(send(channel(1), user(3), 5, "y"))));
}

/// SPEC W-MOD-2.
#[test]
fn a_user_who_leaves_after_every_message_can_be_silenced() {
    for measure in [Measure::Mute(ServerTs::MAX), Measure::Role(Role::Reader)] {
        let mut replica = Replica::new();
        replica.one(create(channel(1), user(1), ChannelClass::Open, &[user(2)]));
        replica.one(leave(channel(1), user(2), user(2)));
        assert_eq!(role(&mut replica, 1, 2, Role::Admin), refused(Code::NOT_FOUND));
        assert!(matches!(replica.one(moderate(channel(1), 1, 2, measure)), Outcome::Channel { .. }));
        replica.one(join(channel(1), user(2), user(2)));
        assert_eq!(replica.one(send(channel(1), user(2), 1, "x")), refused(Code::FORBIDDEN));
        replica.one(moderate(channel(1), 1, 2, Measure::Ban(ServerTs::MAX)));
        let lifted = replica.one(moderate(channel(1), 1, 2, Measure::Mute(ServerTs(0))));
        assert_eq!(lifted, refused(Code::NOT_FOUND), "the ban stays");
    }
}

/// SPEC W-CH-9.
#[test]
fn a_reader_does_not_inherit_a_channel() {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    role(&mut replica, 1, 2, Role::Reader);
    replica.one(leave(channel(1), user(1), user(1)));
    assert_eq!(state(&mut replica, 2).expect("a member").0.role, Role::Reader);
}

/// SPEC W-CH-9.
#[test]
fn no_one_inherits_the_channel_of_a_backend_after_a_restart_either() {
    let id = channel(1);
    let Command::Create(create) = group(1, &[1, 2]) else { unreachable!("it creates a group") };
    let mut replica = Replica::new();
    for _ in 0..2 {
        assert_eq!(replica.one(Command::CreateManaged(create.clone())), fine(2, 1));
    }
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(replica.one(group(1, &[2, 1])), refused(Code::CONFLICT), "user 2 has not created it");
    replica.apply(&[leave(id, user(1), user(1)), join(id, user(2), user(3))]);
    assert_eq!(state(&mut replica, 2).expect("a member").0.role, Role::Member);

    let by_service = |measure| {
        Command::Moderate(Moderate {
            channel: id,
            tenant: Tenant(0),
            actor: UserId::SERVICE,
            user: user(3),
            measure,
        })
    };
    assert_eq!(replica.one(by_service(Measure::Ban(ServerTs::MAX))), refused(Code::NOT_FOUND));
    assert_eq!(replica.one(by_service(Measure::Role(Role::Owner))), fine(5, 3));
    assert_eq!(state(&mut replica, 3).expect("a member").0.role, Role::Owner);
}

/// SPEC W-SET-10.
#[test]
fn a_new_text_erases_the_previous_one_and_nothing_else() {
    let topic = |text: &str| Setting::Topic(text.into());
    let first = [name("an insult"), topic("an address"), Setting::SlowMode(5)];
    for is_restarted in [false, true] {
        let mut replica = scene();
        let mut change = |changes: &[Setting]| {
            replica.one(configure(channel(1), 1, changes));
            if is_restarted {
                replica.flush();
                replica.crash_and_replay();
            }
            let events = replica.history(channel(1), user(3)).split_off(5);
            let read = |body: &[u8]| Setting::read_all(AttributesRef::decode(body).expect("a list"));
            events.iter().map(|event| read(&event.body).unwrap_or_default()).collect::<Vec<_>>()
        };
        change(&first);
        assert_eq!(change(&[name("Books")]), [&first[1..], &[name("Books")]]);
        assert_eq!(change(&[topic("")]), [&first[2..], &[name("Books")], &[topic("")]]);
        assert_eq!(change(&[name(""), topic("x")])[..3], [&first[2..], &[], &[topic("")]]);
    }
}

/// SPEC W-SET-10.
#[test]
fn a_previous_text_may_be_on_hold_or_beyond_retention() {
    let mut replica = scene();
    let rename = |text| configure(channel(1), 1, &[name(text)]);
    replica.apply(&[rename("old"), Command::Retain(Retain { channel: channel(1), floor: Seq(7) })]);
    replica.flush();
    replica.crash_and_replay();
    replica.apply(&[rename("evidence"), Command::Hold(Hold { channel: channel(1), is_held: true })]);
    assert_eq!(replica.one(rename("new")), refused(Code::FORBIDDEN));
    assert_eq!(replica.one(configure(channel(1), 1, &[Setting::Topic("the first".into())])), fine(8, 1));
    let has_evidence = |replica: &mut Replica| {
        let page = replica.machines.read_page(&channel(1), MemberNo(1), (Seq(6), true), 9, 1_024);
        page.expect("readable").events[0].body.ends_with(b"evidence")
    };
    assert!(has_evidence(&mut replica));
    replica.apply(&[Command::Hold(Hold { channel: channel(1), is_held: false }), rename("new")]);
    assert!(!has_evidence(&mut replica));
}

/// SPEC W-CH-9.
#[test]
fn neither_a_stranger_nor_a_made_up_id_inherits_a_channel() {
    let id = channel(1);
    let mut replica = Replica::new();
    replica.one(create(id, user(1), ChannelClass::Open, &[user(2)]));
    role(&mut replica, 1, 2, Role::Reader);
    replica.apply(&[leave(id, user(1), user(1)), join(id, user(3), user(3)), join(id, user(4), user(4))]);
    replica.one(leave(id, user(4), user(4)));
    assert_eq!(state(&mut replica, 3).expect("a member").0.role, Role::Member);

    let mut replica = Replica::new();
    replica.apply(&[group(1, &[1, 9, 2]), send(id, user(2), 1, "I exist"), leave(id, user(1), user(1))]);
    assert_eq!(state(&mut replica, 2).expect("a member").0.role, Role::Owner);
}

/// SPEC W-MOD-7.
#[test]
fn a_user_who_may_not_write_cannot_fill_a_channel_with_joins() {
    for measure in [Measure::Mute(ServerTs::MAX), Measure::Role(Role::Reader)] {
        let mut replica = Replica::new();
        let id = channel(1);
        let again = [leave(id, user(2), user(2)), join(id, user(2), user(2))];
        let returns = |replica: &mut Replica| replica.apply(&again)[1] != refused(Code::LIMIT);
        replica.one(create(id, user(1), ChannelClass::Open, &[user(2)]));
        assert!(returns(&mut replica) && returns(&mut replica));
        replica.one(moderate(id, 1, 2, measure));
        replica.ts += throng_router_core::limits::SILENT_REJOIN_MS - 1;
        assert!(!returns(&mut replica));
        replica.ts += 1;
        assert!(returns(&mut replica) && !returns(&mut replica));
    }
}

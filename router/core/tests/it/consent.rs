//! Invitations, requests and blocks (SPEC §12, Consent).

use throng_router_core::entry::{Change, Command, Create, Flag, InboxUpdate, Moderate, SetListed};
use throng_router_core::limits::INBOX_ROWS_MAX;
use throng_router_core::{GroupLimits, Outcome};
use throng_wire::frame::{
    self, ChannelClass, Consent, Done, FlagChange, Inbox, Measure, MemberList, MemberProgress, Online,
    OnlineList, PresenceStatus, Progress, Push, Register, Requests, Role, SyncEntry, Synced, Users, Watch,
};
use throng_wire::ids::*;
use throng_wire::limits::{CHAT_REQUESTS_MAX, INVITATIONS_MAX, PEOPLE_LIST_MAX};
use throng_wire::link::{Answer, Op, PeopleList, SessionRef};
use throng_wire::push::PushSubscription;
use throng_wire::{Code, Content, EventKind};

use crate::changes::publish;
use crate::harness::*;
use crate::inbox::{deliver, deliver_decisions};
use crate::world::World;

const ALICE: UserId = UserId([1; 16]);
const BOB: UserId = UserId([2; 16]);
const EVE: UserId = UserId([3; 16]);

fn nth(n: usize) -> UserId {
    UserId((n as u128 + 1).to_be_bytes())
}

fn nth_group(n: usize) -> ChannelId {
    ChannelId::group(nth(n).0)
}

/// Creates a channel whose members are invited.
fn begin(channel: ChannelId, user: UserId, members: &[UserId]) -> Command {
    let class = if channel.is_direct() { ChannelClass::Direct } else { ChannelClass::Group };
    let members = members.to_vec();
    Command::Create(Create { channel, tenant: Tenant(0), user, class, members, needs_consent: true })
}

fn invite(channel: ChannelId, actor: UserId, user: UserId) -> Command {
    Command::Invite(Change { channel, tenant: Tenant(0), actor, user })
}

fn list(list: PeopleList, other: UserId, is_listed: bool) -> Command {
    Command::SetListed(SetListed { tenant: Tenant(0), user: ALICE, list, other, is_listed })
}

fn answer(channel: ChannelId, is_accepted: bool) -> Command {
    Command::Flag(Flag { tenant: Tenant(0), user: ALICE, channel, change: FlagChange::Accepted(is_accepted) })
}

/// Applies commands, exchanges everything between the shards, and restarts from the disk.
fn settle(replica: &mut Replica, commands: &[Command]) -> Vec<Outcome> {
    let outcomes = replica.apply(commands);
    replica.flush();
    replica.crash_and_replay();
    deliver_decisions(replica);
    deliver(replica);
    outcomes
}

fn entry(replica: &mut Replica, user: UserId, channel: ChannelId) -> Option<SyncEntry> {
    replica.machines.read_entry(Tenant(0), &user, channel).expect("a readable disk")
}

/// Alice's row of a channel: its consent, and whether she has left.
fn shown(replica: &mut Replica, channel: ChannelId) -> Option<(Consent, bool)> {
    entry(replica, ALICE, channel).map(|entry| (entry.consent, entry.has_left))
}

/// Whether Alice is a member of a channel, and whether she is invited.
fn standing(replica: &mut Replica, channel: ChannelId) -> (bool, bool) {
    let view = replica.machines.read_channel(&channel, Tenant(0), &ALICE).expect("a readable disk");
    view.map(|view| (view.is_present, view.is_invited)).expect("she was added")
}

const CHAT: Option<(Consent, bool)> = Some((Consent::Given, false));
const REQUEST: Option<(Consent, bool)> = Some((Consent::Request, false));
const DISMISSED: Option<(Consent, bool)> = Some((Consent::Request, true));

/// SPEC W-CON-1, W-CON-2.
#[test]
fn only_chats_of_contacts_and_accepted_peers_are_accepted_at_once() {
    let mut replica = Replica::new();
    let direct = ChannelId::direct(ALICE, EVE);
    settle(&mut replica, &[list(PeopleList::Contacts, BOB, true)]);
    let begun = [(channel(1), BOB), (channel(2), EVE), (direct, EVE)];
    settle(&mut replica, &begun.map(|(id, by)| begin(id, by, &[ALICE])));
    assert_eq!(begun.map(|(id, _)| shown(&mut replica, id)), [CHAT, REQUEST, REQUEST]);
    assert_eq!(begun.map(|(id, _)| standing(&mut replica, id).1), [false, true, true]);
    settle(&mut replica, &[begin(channel(3), EVE, &[ALICE])]);
    assert_eq!(shown(&mut replica, channel(3)), REQUEST, "an open request does not make a peer");
    settle(&mut replica, &[answer(direct, true), begin(channel(4), EVE, &[ALICE])]);
    assert_eq!((shown(&mut replica, channel(4)), standing(&mut replica, channel(4))), (CHAT, (true, false)));
    let kinds: Vec<_> = replica.history(channel(4), EVE).iter().map(|event| event.kind).collect();
    assert_eq!(kinds, [EventKind::JOINED, EventKind::JOINED, EventKind::ACCEPTED]);
}

/// SPEC W-CON-2.
#[test]
fn an_encrypted_chat_makes_a_peer_too() {
    let mut replica = Replica::new();
    settle(&mut replica, &[begin(ChannelId::direct(ALICE, EVE).encrypted(), ALICE, &[EVE])]);
    replica.flush();
    replica.crash_and_replay();
    settle(&mut replica, &[begin(channel(1), EVE, &[ALICE])]);
    assert_eq!(shown(&mut replica, channel(1)), CHAT);
}

/// SPEC W-CON-4.
#[test]
fn every_way_of_accepting_reaches_the_channel_and_both_inboxes() {
    let direct = ChannelId::direct(ALICE, EVE);
    for accept in [
        answer(direct, true),
        send(direct, ALICE, 1, "hello"),
        begin(direct, ALICE, &[EVE]),
        join(direct, ALICE, ALICE),
        list(PeopleList::Contacts, EVE, true),
    ] {
        let mut replica = Replica::new();
        let of_eve = |replica: &mut Replica| entry(replica, EVE, direct).expect("she opened it").consent;
        settle(&mut replica, &[begin(direct, EVE, &[ALICE]), send(direct, EVE, 1, "hi")]);
        settle(&mut replica, &[begin(direct, EVE, &[ALICE]), invite(direct, EVE, ALICE)]);
        assert_eq!((shown(&mut replica, direct), of_eve(&mut replica)), (REQUEST, Consent::Awaited));
        settle(&mut replica, std::slice::from_ref(&accept));
        assert_eq!((shown(&mut replica, direct), of_eve(&mut replica)), (CHAT, Consent::Given), "{accept:?}");
        assert_eq!(standing(&mut replica, direct), (true, false), "{accept:?}");
        assert_eq!(entry(&mut replica, ALICE, direct).map(|entry| entry.unread()), Some(1), "{accept:?}");
    }
}

/// SPEC W-CON-4.
#[test]
fn declining_leaves_a_group_and_hides_a_direct_chat_until_the_next_message() {
    let mut replica = Replica::new();
    let direct = ChannelId::direct(ALICE, EVE);
    settle(&mut replica, &[begin(direct, EVE, &[ALICE]), begin(channel(1), EVE, &[ALICE])]);
    settle(&mut replica, &[answer(direct, false), answer(channel(1), false)]);
    assert_eq!([shown(&mut replica, direct), shown(&mut replica, channel(1))], [DISMISSED; 2]);
    assert_eq!(
        [standing(&mut replica, direct), standing(&mut replica, channel(1))],
        [(true, true), (false, false)]
    );
    let late = settle(
        &mut replica,
        &[answer(channel(1), false), answer(channel(1), true), answer(channel(2), true)],
    );
    assert_eq!(late, [Outcome::Flagged, refused(Code::NOT_FOUND), refused(Code::NOT_FOUND)]);
    settle(&mut replica, &[send(direct, EVE, 1, "please")]);
    assert_eq!(shown(&mut replica, direct), REQUEST);
    settle(&mut replica, &[answer(direct, false), publish(direct, EVE, 2, Content::deletion(Seq(3)))]);
    assert_eq!(shown(&mut replica, direct), DISMISSED, "other events do not ask again");
}

/// SPEC W-CON-1, W-CON-2.
#[test]
fn only_the_user_can_undo_leaving() {
    let mut replica = Replica::new();
    let id = channel(1);
    settle(&mut replica, &[list(PeopleList::Contacts, BOB, true), group(1, &[2, 1])]);
    settle(&mut replica, &[leave(id, BOB, ALICE), join(id, BOB, ALICE)]);
    assert_eq!(shown(&mut replica, id), CHAT, "she was removed");
    settle(&mut replica, &[leave(id, ALICE, ALICE), join(id, BOB, ALICE)]);
    assert_eq!((shown(&mut replica, id), standing(&mut replica, id)), (REQUEST, (true, true)));
    settle(&mut replica, &[leave(id, BOB, ALICE)]);
    assert_eq!(shown(&mut replica, id), DISMISSED);
    settle(&mut replica, &[join(id, BOB, ALICE)]);
    assert_eq!(shown(&mut replica, id), REQUEST, "removing her does not erase that she had left");
}

#[test]
fn a_late_reply_does_not_apply_to_a_later_invitation() {
    for is_accepted in [true, false] {
        let mut replica = Replica::new();
        settle(&mut replica, &[begin(channel(1), EVE, &[ALICE])]);
        replica.one(answer(channel(1), is_accepted));
        settle(&mut replica, &[leave(channel(1), EVE, ALICE), invite(channel(1), EVE, ALICE)]);
        assert_eq!(
            (shown(&mut replica, channel(1)), standing(&mut replica, channel(1))),
            (REQUEST, (true, true))
        );
    }
}

/// SPEC W-BLK-2.
#[test]
fn a_blocked_users_group_never_appears_and_is_left() {
    for add in [invite, join] {
        let mut replica = Replica::new();
        settle(&mut replica, &[list(PeopleList::Blocked, EVE, true), group(1, &[3])]);
        for id in 1..=2 {
            replica.one(add(channel(1), EVE, ALICE));
            let (rows, _) = replica.machines.unsent(SHARD, SHARD).expect("readable").expect("she was added");
            settle(&mut replica, &[send(channel(1), EVE, id, "you cannot block me")]);
            settle(&mut replica, &[Command::InboxUpdate(InboxUpdate { rows })]);
            assert_eq!(
                (shown(&mut replica, channel(1)), standing(&mut replica, channel(1))),
                (None, (false, false))
            );
        }
        let inbox = replica.machines.read_inbox(Tenant(0), &ALICE, UserSeq(0), 200).expect("readable");
        assert_eq!((inbox.entries, inbox.more), (vec![], false));
        assert!(replica.recorder.moved.iter().all(|(user, ..)| *user != ALICE), "her devices get no hint");
    }
}

/// SPEC W-BLK-2. The channel has not got its copy of the block yet.
#[test]
fn a_blocked_users_direct_chat_stays_hidden_until_the_user_writes() {
    let mut replica = Replica::new();
    let direct = ChannelId::direct(ALICE, EVE);
    settle(&mut replica, &[list(PeopleList::Blocked, EVE, true), begin(direct, EVE, &[ALICE])]);
    settle(&mut replica, &[send(direct, EVE, 1, "hi")]);
    assert_eq!(shown(&mut replica, direct), None);
    settle(&mut replica, &[send(direct, ALICE, 1, "hello")]);
    assert_eq!(shown(&mut replica, direct), CHAT);
}

/// SPEC W-BLK-2.
#[test]
fn a_block_declines_the_open_requests_of_that_person_only() {
    let mut replica = Replica::new();
    let begun = [(channel(1), BOB), (channel(2), EVE), (ChannelId::direct(ALICE, EVE), EVE)];
    settle(&mut replica, &begun.map(|(id, by)| begin(id, by, &[ALICE])));
    settle(&mut replica, &[list(PeopleList::Blocked, EVE, true), send(begun[2].0, EVE, 1, "in flight")]);
    assert_eq!(begun.map(|(id, _)| shown(&mut replica, id)), [REQUEST, DISMISSED, DISMISSED]);
    assert_eq!(standing(&mut replica, channel(2)), (false, false));
}

/// SPEC W-BLK-3.
#[test]
fn a_blocked_user_moves_neither_a_declined_request_nor_a_chat() {
    let mut replica = Replica::new();
    let direct = ChannelId::direct(ALICE, EVE);
    settle(&mut replica, &[begin(channel(1), EVE, &[ALICE])]);
    settle(&mut replica, &[begin(direct, ALICE, &[EVE]), send(direct, EVE, 1, "hi")]);
    settle(&mut replica, &[group(2, &[1, 2]), list(PeopleList::Blocked, EVE, true)]);
    assert_eq!(shown(&mut replica, channel(1)), DISMISSED);
    let declined = entry(&mut replica, ALICE, channel(1)).expect("a row").user_seq;
    replica.recorder.moved.clear();
    replica.one(invite(channel(1), EVE, ALICE));
    deliver(&mut replica);
    assert!(replica.recorder.moved.iter().all(|(user, ..)| *user != ALICE), "her devices get no hint");
    settle(&mut replica, &[publish(direct, EVE, 2, Content::deletion(Seq(3)))]);
    assert_eq!(entry(&mut replica, ALICE, channel(1)).map(|entry| entry.user_seq), Some(declined));
    assert_eq!(standing(&mut replica, channel(1)), (false, false));
    let newest = replica.machines.read_newest(Tenant(0), &ALICE, (UserSeq(u64::MAX), 9), |_| None);
    let chats = newest.expect("readable").2.into_iter().map(|entry| (entry.channel, entry.head.0));
    assert_eq!(chats.collect::<Vec<_>>(), [(channel(2), 2), (direct, 4)]);
}

/// SPEC W-BLK-3.
#[test]
fn a_blocked_user_does_not_change_a_group_that_the_user_has_left() {
    let mut replica = Replica::new();
    let id = channel(1);
    settle(&mut replica, &[group(1, &[2, 1, 3]), list(PeopleList::Blocked, EVE, true)]);
    settle(&mut replica, &[leave(id, ALICE, ALICE)]);
    let listed = |replica: &mut Replica| {
        let newest = replica.machines.read_newest(Tenant(0), &ALICE, (UserSeq(u64::MAX), 9), |_| None);
        let seen = |entry: &SyncEntry| (entry.user_seq, entry.consent, entry.has_left, entry.unread());
        newest.expect("readable").2.iter().map(seen).collect::<Vec<_>>()
    };
    let before = listed(&mut replica);
    assert!(matches!(before[..], [(_, Consent::Given, true, 0)]), "{before:?}");
    replica.recorder.moved.clear();
    for number in 1..=2 {
        replica.one(join(id, EVE, ALICE));
        replica.one(send(id, EVE, number, "come back"));
        deliver(&mut replica);
        assert_eq!(listed(&mut replica), before);
        settle(&mut replica, &[]);
        assert_eq!((listed(&mut replica), standing(&mut replica, id).0), (before.clone(), false));
    }
    assert!(replica.recorder.moved.iter().all(|(user, ..)| *user != ALICE), "her devices get no hint");
    settle(&mut replica, &[join(id, BOB, ALICE)]);
    assert_eq!(shown(&mut replica, id), REQUEST, "others can still invite her");
}

#[test]
fn lists_of_people_are_bounded_and_survive_a_restart() {
    let mut replica = Replica::new();
    let blocks: Vec<_> = (0..=PEOPLE_LIST_MAX).map(|n| list(PeopleList::Blocked, nth(n), true)).collect();
    assert_eq!(
        settle(&mut replica, &blocks)[PEOPLE_LIST_MAX - 1..],
        [Outcome::Flagged, refused(Code::LIMIT)]
    );
    settle(&mut replica, &[list(PeopleList::Blocked, nth(0), false), list(PeopleList::Contacts, BOB, true)]);
    let mut read = |list| replica.machines.read_people(Tenant(0), &ALICE, list).expect("readable");
    assert_eq!(read(PeopleList::Blocked), (1..PEOPLE_LIST_MAX).map(nth).collect::<Vec<_>>());
    assert_eq!(read(PeopleList::Contacts), [BOB]);
}

/// SPEC W-CON-6.
#[test]
fn made_up_ids_neither_fill_a_group_nor_make_it_large() {
    let mut replica = Replica::new();
    let id = channel(1);
    settle(&mut replica, &[Command::Limit(GroupLimits { small: 3, group: 3, open: 3 }), group(1, &[2, 3])]);
    let made_up: Vec<_> = (0..=INVITATIONS_MAX).map(|n| invite(id, EVE, nth(n))).collect();
    let outcomes = settle(&mut replica, &made_up);
    assert!(matches!(
        outcomes[INVITATIONS_MAX - 1..],
        [Outcome::Channel { .. }, Outcome::Refused(cause)] if cause.code() == Code::LIMIT
    ));
    let again = settle(&mut replica, &[leave(id, BOB, EVE), join(id, BOB, EVE), invite(id, EVE, nth(999))]);
    assert_eq!(again[2], refused(Code::LIMIT), "her invitations are still open");
    settle(&mut replica, &[invite(id, BOB, ALICE)]);
    settle(&mut replica, &[answer(id, true)]);
    assert_eq!(standing(&mut replica, id), (true, false));
    assert_eq!(entry(&mut replica, BOB, id).map(|entry| entry.is_large), Some(false));
    assert_eq!(replica.one(send(id, nth(0), 1, "a fourth")), refused(Code::LIMIT));
}

/// SPEC W-CON-6.
#[test]
fn without_consent_only_admins_can_add_any_number_of_ids() {
    let mut replica = Replica::new();
    let id = channel(1);
    replica.one(group(1, &[2, 3]));
    let is_added = |outcome: &Outcome| matches!(outcome, Outcome::Channel { .. });
    let made_up =
        |by, from| (from..=from + INVITATIONS_MAX).map(|n| join(id, by, nth(n))).collect::<Vec<_>>();
    let outcomes = settle(&mut replica, &made_up(EVE, 0));
    assert!(outcomes[..INVITATIONS_MAX].iter().all(is_added));
    assert_eq!(outcomes[INVITATIONS_MAX], refused(Code::LIMIT));
    replica.one(send(id, nth(0), 1, "I exist"));
    assert!(is_added(&replica.one(join(id, EVE, ALICE))));
    assert!(replica.apply(&made_up(BOB, 1_000)).iter().all(is_added));
}

/// SPEC W-CON-6.
#[test]
fn a_ban_withdraws_the_open_invitations_of_the_banned_user() {
    let mut replica = Replica::new();
    let id = channel(1);
    settle(&mut replica, &[group(1, &[2, 3]), invite(id, EVE, ALICE), invite(id, BOB, nth(0))]);
    settle(
        &mut replica,
        &[answer(id, true), invite(id, EVE, nth(1)), invite(id, EVE, nth(2)), leave(id, EVE, EVE)],
    );
    let measure = Measure::Ban(ServerTs::MAX);
    settle(
        &mut replica,
        &[Command::Moderate(Moderate { channel: id, tenant: Tenant(0), actor: BOB, user: EVE, measure })],
    );
    let all = (MemberNo(0), MemberList::Present);
    let members =
        replica.machines.read_members(&id, Tenant(0), &BOB, all, 10, ServerTs(0)).expect("readable");
    let members = members.expect("a member").1.into_iter().map(|member| member.user);
    assert_eq!(members.collect::<Vec<_>>(), [BOB, ALICE, nth(0)]);
}

/// SPEC W-CON-6.
#[test]
fn without_consent_a_ban_removes_the_silent_ids_that_were_added_in_the_last_day() {
    let mut replica = Replica::new();
    let id = channel(1);
    replica.apply(&[group(1, &[2, 3]), join(id, EVE, nth(0))]);
    replica.ts += throng_router_core::limits::ADDED_WITHDRAWN_MS;
    replica.apply(&[
        join(id, EVE, nth(1)),
        join(id, EVE, ALICE),
        join(id, BOB, nth(2)),
        send(id, ALICE, 1, "hi"),
    ]);
    replica.flush();
    replica.crash_and_replay();
    let measure = Measure::Ban(ServerTs::MAX);
    replica.one(Command::Moderate(Moderate {
        channel: id,
        tenant: Tenant(0),
        actor: BOB,
        user: EVE,
        measure,
    }));
    let all = (MemberNo(0), MemberList::Present);
    let members =
        replica.machines.read_members(&id, Tenant(0), &BOB, all, 10, ServerTs(0)).expect("readable");
    let members = members.expect("a member").1.into_iter().map(|member| member.user);
    assert_eq!(members.collect::<Vec<_>>(), [BOB, nth(0), ALICE, nth(2)]);
}

/// SPEC W-CH-9.
#[test]
fn an_invited_member_becomes_owner_only_by_accepting() {
    let mut replica = Replica::new();
    let role = |replica: &mut Replica| {
        let view = replica.machines.read_settings(&channel(1), Tenant(0), &ALICE, ServerTs(0));
        view.expect("readable").expect("a member").member.role
    };
    let measure = Measure::Role(Role::Owner);
    let appoint = Moderate { channel: channel(1), tenant: Tenant(0), actor: EVE, user: ALICE, measure };
    let commands =
        [begin(channel(1), EVE, &[nth(0), ALICE]), Command::Moderate(appoint), leave(channel(1), EVE, EVE)];
    assert_eq!(settle(&mut replica, &commands)[1], refused(Code::FORBIDDEN));
    assert_eq!(role(&mut replica), Role::Member);
    settle(&mut replica, &[answer(channel(1), true)]);
    assert_eq!(role(&mut replica), Role::Owner);
}

/// SPEC W-CON-7.
#[test]
fn too_many_requests_decline_those_of_whoever_made_the_most() {
    let mut replica = Replica::new();
    settle(&mut replica, &[begin(channel(1), BOB, &[ALICE])]);
    let flood: Vec<_> = (0..CHAT_REQUESTS_MAX).map(|n| begin(nth_group(n), EVE, &[ALICE])).collect();
    settle(&mut replica, &flood);
    let requests = replica.machines.read_requests(Tenant(0), &ALICE).expect("readable");
    assert_eq!(
        (requests.len(), requests.last().map(|entry| entry.channel)),
        (CHAT_REQUESTS_MAX, Some(channel(1)))
    );
    assert_eq!(
        (shown(&mut replica, nth_group(0)), standing(&mut replica, nth_group(0))),
        (DISMISSED, (false, false))
    );
}

/// SPEC W-CON-7.
#[test]
fn a_full_inbox_evicts_the_chats_of_whoever_added_the_most() {
    let mut replica = Replica::new();
    settle(&mut replica, &[group(1, &[1, 2]), group(2, &[2, 1])]);
    let flood = (0..INBOX_ROWS_MAX).map(|n| create(nth_group(n), EVE, ChannelClass::Group, &[ALICE]));
    for some in flood.collect::<Vec<_>>().chunks(4_000) {
        replica.apply(some);
    }
    deliver(&mut replica);
    let kept = [channel(1), channel(2), nth_group(0), nth_group(INBOX_ROWS_MAX - 1)];
    assert_eq!(kept.map(|id| shown(&mut replica, id)), [CHAT, CHAT, None, CHAT]);
}

/// SPEC W-CON-3, W-CON-5. Users and channel are on different shards, and the first reply is lost.
#[test]
fn a_request_shows_neither_presence_nor_marks_and_notifies_no_one() {
    let mut world = World::new(3, 8);
    world.needs_consent = true;
    let direct = ChannelId::direct(ALICE, EVE);
    let subscription = Some(PushSubscription::Webhook { token: "phone".into() });
    world.call(ALICE, Op::Push(Push { subscription, issued_s: 0 })).expect("stored");
    world
        .call(ALICE, Op::Register(Register { session: SessionRef(5), is_invisible: false, issued_s: 0 }))
        .expect("room");
    let open =
        Op::Create(frame::Create { channel: direct, class: ChannelClass::Direct, members: vec![ALICE] });
    world.call(EVE, open).expect("a new channel");
    world.publish(direct, EVE, 1, "hi").expect("stored");
    world.pass_ms(2_000);
    let Ok(Answer::Synced(Synced { entries, .. })) = world.call(ALICE, Op::Requests(Requests)) else {
        panic!("no list")
    };
    assert_eq!(
        entries.iter().map(|entry| (entry.channel, entry.unread())).collect::<Vec<_>>(),
        [(direct, 1)]
    );
    let first_screen = world.call(ALICE, Op::Inbox(Inbox { before: UserSeq(u64::MAX), limit: 50 }));
    assert!(matches!(first_screen, Ok(Answer::Synced(Synced { entries, .. })) if entries.is_empty()));

    let sees = |world: &mut World| {
        let watched = world.call(EVE, Op::Watch(Watch { users: vec![ALICE] }));
        let online = world.call(EVE, Op::Online(Online { channel: direct, users: vec![ALICE] }));
        let marks = world.call(EVE, Op::MemberProgress(MemberProgress { user: ALICE, channel: direct }));
        let shard = ShardId::of_user(&ALICE, world.shards);
        let leader = world.leader(shard);
        [
            watched != Ok(Answer::Users(Users { users: vec![] })),
            matches!(online, Ok(Answer::OnlineList(OnlineList { states })) if states[0].0 != PresenceStatus::Unknown),
            marks != Ok(Answer::Progress(Progress::default())),
            world.node(leader).router.machines().notifications(shard) > 0,
        ]
    };
    assert_eq!(sees(&mut world), [false; 4]);
    world.lose_router_mail = true;
    let accept = Op::Flag(frame::Flag { channel: direct, change: FlagChange::Accepted(true) });
    assert_eq!(world.call(ALICE, accept), Ok(Answer::Done(Done)));
    world.pass_ms(500);
    world.lose_router_mail = false;
    world.pass_ms(3_000);
    world.publish(direct, EVE, 2, "thanks").expect("stored");
    world.pass_ms(500);
    assert_eq!(sees(&mut world), [true; 4]);
}

/// SPEC W-PRES-8. The users are on all nodes, and on the second pass their inboxes are not in memory.
#[test]
fn a_blocked_user_does_not_see_presence_in_a_common_group() {
    let mut world = World::new(3, 8);
    let others: Vec<u8> = (4..20).collect();
    world.group(channel(1), &[&[2, 3], &others[..]].concat());
    let users: Vec<UserId> = others.into_iter().map(user).collect();
    for other in &users {
        let block = Op::SetListed(frame::SetListed { list: PeopleList::Blocked, user: EVE, is_listed: true });
        world.call(*other, block).expect("room");
    }
    for _ in 0..2 {
        world.pass_ms(20_000); // from then on the nodes know who is offline
        for (viewer, status) in [(BOB, PresenceStatus::Offline), (EVE, PresenceStatus::Unknown)] {
            let found = world.call(viewer, Op::Online(Online { channel: channel(1), users: users.clone() }));
            let Ok(Answer::OnlineList(OnlineList { states })) = found else { panic!("{found:?}") };
            assert!(states.iter().all(|state| state.0 == status), "{states:?}");
        }
        (1..=3).for_each(|node| world.restart(NodeId(node)));
    }
}

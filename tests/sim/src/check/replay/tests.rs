//! Each test has a valid history, and one that differs from it in one detail and must be rejected.

use super::*;
use crate::check::{Rank, Status};

/// Sender, time stamp and effect.
type Event = (u32, u64, Act);

/// A group of owner 1 and members 2 and 3, with a message of member 3 as event 4, followed by these events.
fn group(events: &[Event]) -> Model {
    let mut model = Model::default();
    let first = [(1, 0, Act::Add(1)), (1, 0, Act::Add(2)), (1, 0, Act::Add(3)), (3, 0, Act::Post)];
    for ((sender, ts, act), seq) in first.iter().chain(events).cloned().zip(1..) {
        model.acted(0, seq, sender, ts, act);
    }
    model
}

fn is_valid(mut model: Model) -> bool {
    model.finish(&[]);
    !model.violations.iter().any(|violation| violation.starts_with("rules"))
}

#[track_caller]
fn assert_boundary(before: &[Event], allowed: Event, forbidden: Event) {
    assert!(is_valid(group(&[before, &[allowed]].concat())));
    assert!(!is_valid(group(&[before, &[forbidden]].concat())));
}

fn appoint(member: u32, rank: Rank) -> Act {
    Act::Moderate(member, Status { rank, ..Status::default() })
}

fn mute(member: u32, muted_until: u64) -> Act {
    Act::Moderate(member, Status { muted_until, ..Status::default() })
}

fn set(id: u16, value: u8) -> Act {
    Act::Configure([(id, vec![value])].into())
}

#[test]
fn mutes_bans_and_slow_mode_end_on_time() {
    assert_boundary(&[(1, 0, mute(2, 9))], (2, 9, Act::Post), (2, 8, Act::Post));
    let ban =
        [(1, 0, Act::Moderate(2, Status { banned_until: 9, ..Status::default() })), (1, 0, Act::Remove(2))];
    assert_boundary(&ban, (3, 9, Act::Add(2)), (3, 8, Act::Add(2)));
    assert_boundary(&ban, (3, 9, Act::Post), (2, 9, Act::Post));
    let slow = [(1, 0, set(8, 1)), (1, 0, Act::Post), (1, 0, Act::Post), (2, 0, Act::Post)];
    assert_boundary(&slow, (2, 1_000, Act::Post), (2, 999, Act::Post));
}

#[test]
fn roles_limit_what_members_do() {
    let admin = [(1, 0, appoint(2, Rank::Admin))];
    assert_boundary(&admin, (2, 0, appoint(3, Rank::Reader)), (2, 0, appoint(3, Rank::Admin)));
    assert_boundary(&admin, (2, 0, appoint(2, Rank::Member)), (1, 0, appoint(1, Rank::Member)));
    assert_boundary(&admin, (2, 0, Act::Remove(3)), (2, 0, Act::Remove(1)));
    assert_boundary(&admin, (2, 0, set(8, 1)), (3, 0, set(8, 1)));
    assert_boundary(&admin, (2, 0, Act::Delete(4)), (2, 0, Act::Edit(4)));
    assert_boundary(&[(1, 0, appoint(3, Rank::Reader))], (3, 0, Act::Delete(4)), (3, 0, Act::React));
}

#[test]
fn settings_limit_what_members_do() {
    for (id, act) in
        [(4, Act::Post), (5, Act::Add(4)), (6, Act::PostToAll), (7, Act::Pin(4, true)), (7, set(1, b'a'))]
    {
        let only_owners = [(1, 0, appoint(2, Rank::Admin)), (1, 0, set(id, 1))];
        assert_boundary(&only_owners, (1, 0, act.clone()), (2, 0, act));
    }
}

#[test]
fn replicas_have_the_state_at_their_head() {
    let is_right = |range, pins: &[u64]| {
        let mut model = group(&[(1, 0, Act::Pin(4, true)), (3, 0, Act::Delete(4))]);
        let member = Status::default();
        let members = [(1, Status { rank: Rank::Owner, ..member }), (2, member), (3, member)].into();
        let pins = pins.iter().copied().collect();
        model.replica_has(0, 0, range, ChannelState { members, pins, ..ChannelState::default() });
        is_valid(model)
    };
    assert!(is_right((1, 5), &[4]) && !is_right((1, 5), &[]));
    assert!(is_right((1, 6), &[]) && !is_right((1, 6), &[4]), "the message was deleted");
    assert!(is_right((5, 5), &[]) && !is_right((5, 5), &[4]), "retention has deleted the message");
    assert!(is_right((1, 3), &[]) && !is_right((1, 2), &[]), "member 3 joins with event 3");
}

#[test]
fn a_refusal_needs_a_reason_while_the_send_is_open() {
    let is_explained = |known, next| {
        let mut model = group(&[(1, 0, mute(2, 9)), (1, 9, Act::Post), (1, 9, Act::Post)]);
        model.record_known(0, known);
        model.sent(1, 0, b"refused");
        model.forbidden(b"refused", 2, Act::Post);
        model.sent(0, 0, b"next");
        model.acked(b"next", next);
        is_valid(model)
    };
    assert!(is_explained(3, 7));
    assert!(!is_explained(3, 4), "before the mute");
    assert!(!is_explained(6, 7), "after the mute");
}

#[test]
fn an_event_that_no_client_has_received_ends_the_replay() {
    for (seq, is_after_gap) in [(6, false), (7, true)] {
        let mut model = group(&[(1, 0, mute(2, 9))]);
        model.acted(0, seq, 2, 0, Act::Post);
        assert_eq!(is_valid(model), is_after_gap);
    }
}

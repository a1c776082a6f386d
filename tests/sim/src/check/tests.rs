//! Tests that the checker rejects bad histories. Each history violates one guarantee.

use super::*;

/// A name, the expected text in the violation, and the history.
type Case = (&'static str, &'static str, fn(&mut Model));

fn query(freshness: Freshness) -> Query {
    Query { channel: 0, after: 0, freshness, foreign: false, member: true, is_current: false }
}

fn page(m: &mut Model, request: u64, head: u64, bodies: &[&[u8]]) {
    let events: Vec<_> = bodies.iter().zip(1..).map(|(body, seq)| (seq, 1, body.to_vec().into())).collect();
    m.read(0, request, head, &events);
}

/// A channel in which client 0 has sent `a` as event 1, and this change of it as event 2.
fn changed(m: &mut Model, what: What) {
    m.delivered(0, 0, 1, 1, b"a");
    m.acked(b"a", 1);
    m.changes(0, 0, b"change", Change { target: 1, what });
    m.delivered(0, 0, 2, 1, b"change");
    m.acked(b"change", 2);
    m.inbox(0, 0, 2);
}

/// A page with event 1 as it is now.
fn shows(m: &mut Model, head: u64, content: &Content, reactions: &[(&str, u64, bool)]) {
    let reactions = reactions.iter().map(|&(emoji, count, own)| (emoji.to_owned(), (count, own)));
    m.shows((0, 0), 1, Some(head), content, Some(reactions.collect()));
}

/// Client 1 joins by event 3, after the setting `hide_history` got this value.
fn guest_joins(m: &mut Model, hides_history: u8) {
    let acts = [Act::Add(1), Act::Configure([(9, vec![hides_history])].into()), Act::Add(2)];
    (1..).zip(acts).for_each(|(seq, act)| m.acted(0, seq, 1, 1, act));
    m.joined(1, 0, 3);
}

/// Clients 0 and 1 have each mentioned both of them. The inbox of client 0 shows these counts, one after the other.
fn mentioned(m: &mut Model, is_large: bool, counts: &[u64]) {
    m.sent(1, 0, b"b");
    for (body, seq) in [(b"a", 1), (b"b", 2)] {
        m.refers(body, vec![0, 1]);
        m.delivered(0, 0, seq, 1, body);
        m.acked(body, seq);
    }
    for (&mentions, position) in counts.iter().zip(1..) {
        m.shown(0, 0, Shown { position, head: 2, read: 0, unread: 1, mentions, replies: 0, is_large });
    }
}

/// `a` is the first message of client 0. Most cases go wrong after that.
const CASES: [Case; 49] = [
    ("lost", "C2", |m| m.acked(b"a", 1)),
    ("gap", "C1/C4", |m| m.delivered(0, 0, 2, 1, b"a")),
    ("double delivery", "C1/C4", |m| {
        m.delivered(0, 0, 1, 1, b"a");
        m.delivered(0, 0, 1, 1, b"a");
    }),
    ("falls back", "C1/C4", |m| {
        m.delivered(0, 0, 1, 1, b"x");
        m.delivered(0, 0, 2, 1, b"a");
        m.delivered(0, 0, 1, 1, b"x");
    }),
    ("two bodies", "C1: channel", |m| {
        m.delivered(0, 0, 1, 1, b"a");
        m.delivered(1, 0, 1, 1, b"b");
    }),
    ("two bodies in a page", "C1: channel", |m| {
        m.delivered(0, 0, 1, 1, b"a");
        m.asked(0, 1, query(Freshness::Stale));
        page(m, 1, 1, &[b"b"]);
    }),
    ("second copy", "C2", |m| {
        m.acked(b"a", 1);
        m.delivered(0, 0, 1, 1, b"a");
        m.delivered(0, 0, 2, 1, b"a");
    }),
    ("second copy, never acknowledged", "C3", |m| {
        m.delivered(0, 0, 1, 1, b"a");
        m.delivered(0, 0, 2, 1, b"a");
    }),
    ("elsewhere", "C2", |m| {
        m.acked(b"a", 2);
        m.delivered(0, 0, 1, 1, b"a");
    }),
    ("a device's sends change places", "order", |m| {
        m.sent(0, 0, b"b");
        m.acked(b"b", 1);
        m.acked(b"a", 2);
        m.delivered(0, 0, 1, 1, b"b");
        m.delivered(0, 0, 2, 1, b"a");
    }),
    ("two numbers", "C3", |m| {
        m.acked(b"a", 1);
        m.acked(b"a", 2);
    }),
    ("ack for nothing", "never sent", |m| m.acked(b"never sent", 1)),
    ("clock falls", "server_ts", |m| {
        m.delivered(0, 0, 1, 5, b"x");
        m.delivered(0, 0, 2, 4, b"a");
    }),
    ("two stamps", "two stamps", |m| {
        m.delivered(0, 0, 1, 5, b"a");
        m.delivered(1, 0, 1, 6, b"a");
    }),
    ("unanswered", "liveness", |_| {}),
    ("refused", "refused", |m| m.refused(b"a", "CONFLICT")),
    ("reset without a restore", "C5", |m| m.reset(0, 0, 1, 0, false)),
    ("more deleted than retention may", "C5", |m| {
        m.keep = Some(3);
        m.reset(0, 0, 4, 5, false);
    }),
    ("reset where retention deleted nothing", "C5", |m| {
        m.keep = Some(3);
        m.reset(0, 0, 1, 9, false);
    }),
    ("deleted while held", "held", |m| {
        m.keep = Some(3);
        m.held(0, Some(2));
        m.reset(0, 0, 4, 9, false);
    }),
    ("skipped behind a floor", "C4", |m| {
        m.keep = Some(3);
        m.reset(0, 0, 4, 6, false);
        m.delivered(0, 0, 5, 1, b"a");
    }),
    ("gone above the floor", "C2", |m| {
        m.keep = Some(1);
        m.reset(0, 0, 4, 6, false);
        m.acked(b"a", 4);
    }),
    ("out of order", "order", |m| {
        m.acked(b"a", 2);
        m.sent(0, 0, b"later");
        m.delivered(0, 0, 1, 1, b"later");
        m.delivered(0, 0, 2, 1, b"a");
        m.acked(b"later", 1);
    }),
    ("stale linearizable read", "C6", |m| {
        m.delivered(0, 0, 1, 1, b"a");
        m.acked(b"a", 1);
        m.asked(0, 1, query(Freshness::Linearizable));
        page(m, 1, 0, &[]);
    }),
    ("read that another read has passed", "C6", |m| {
        m.asked(0, 1, query(Freshness::Linearizable));
        page(m, 1, 1, &[b"a"]);
        m.asked(0, 2, query(Freshness::Linearizable));
        page(m, 2, 0, &[]);
    }),
    ("not as fresh as asked", "C6", |m| {
        m.asked(0, 1, query(Freshness::AtLeast(7)));
        page(m, 1, 6, &[b"a"]);
    }),
    ("page with a hole", "C1: client", |m| {
        m.asked(0, 1, query(Freshness::Stale));
        m.read(0, 1, 9, &[(1, 1, b"a".to_vec().into()), (3, 1, b"c".to_vec().into())]);
    }),
    ("other history taken", "C5", |m| {
        m.asked(0, 1, Query { foreign: true, ..query(Freshness::Stale) });
        page(m, 1, 1, &[b"a"]);
    }),
    ("removed member served", "C7", |m| {
        m.removed(3, 0, 1);
        m.delivered(0, 0, 1, 1, b"left");
        m.delivered(0, 0, 2, 1, b"a");
        m.asked(3, 1, Query { member: false, ..query(Freshness::Stale) });
        m.read(3, 1, 2, &[(1, 1, b"left".to_vec().into()), (2, 1, b"a".to_vec().into())]);
        m.acked(b"a", 2);
        m.inbox(0, 0, 2);
    }),
    ("inbox forgotten", "C4", |m| {
        m.delivered(0, 0, 1, 1, b"a");
        m.acked(b"a", 1);
    }),
    ("own message is unread", "unread", |m| {
        m.delivered(0, 0, 1, 1, b"a");
        m.acked(b"a", 1);
        m.shown(
            0,
            0,
            Shown { position: 1, head: 1, read: 0, unread: 1, mentions: 0, replies: 0, is_large: false },
        );
    }),
    ("own mention counted", "mentions: client", |m| mentioned(m, true, &[2])),
    ("mention late in a small channel", "mentions: client", |m| mentioned(m, false, &[0, 1])),
    ("mention lost in a large channel", "stays at", |m| mentioned(m, true, &[0])),
    ("quote lost", "quotes", |m| {
        m.quotes(0, 2, Some(1));
        m.quotes(0, 2, None);
    }),
    ("mark falls", "after mark", |m| {
        m.shown(
            0,
            0,
            Shown { position: 1, head: 1, read: 1, unread: 0, mentions: 0, replies: 0, is_large: false },
        );
        m.shown(
            0,
            0,
            Shown { position: 2, head: 2, read: 0, unread: 1, mentions: 0, replies: 0, is_large: false },
        );
    }),
    ("mark forgotten", "has read", |m| {
        m.delivered(0, 0, 1, 1, b"a");
        m.acked(b"a", 1);
        m.marked(0, 0, 1);
        m.shown(
            0,
            0,
            Shown { position: 1, head: 1, read: 0, unread: 0, mentions: 0, replies: 0, is_large: false },
        );
    }),
    ("messages after a removal counted", "counts: client", |m| {
        m.counted(0, 1, true, 1);
        m.told_count(1, 0, 1, 2);
    }),
    ("head after a removal told", "was told of #2", |m| {
        (1..=2).for_each(|seq| m.acted(0, seq, 1, 1, Act::Add(seq as u32)));
        m.removed(1, 0, 1);
        m.told_head(1, 0, 2);
    }),
    ("mark that no one has set", "marks: client", |m| m.told_mark(0, 0, 1, 2)),
    ("hidden event shown", "hidden: client", |m| {
        guest_joins(m, 1);
        m.delivered(1, 0, 1, 1, b"joined");
    }),
    ("history hidden without the setting", "hidden: client", |m| {
        guest_joins(m, 0);
        m.guest_reset(1, 0, 3, 3);
    }),
    ("deleted text shown", "changes", |m| {
        changed(m, What::Delete);
        shows(m, 2, &Content::Sent(b"a".to_vec()), &[]);
    }),
    ("text missing before it is deleted", "changes", |m| {
        changed(m, What::Delete);
        shows(m, 1, &Content::Erased, &[]);
    }),
    ("edit not shown", "changes", |m| {
        changed(m, What::Edit(b"b".to_vec()));
        shows(m, 2, &Content::Sent(b"a".to_vec()), &[]);
    }),
    ("first text kept after an edit", "changes", |m| {
        changed(m, What::Edit(b"b".to_vec()));
        m.shows((0, 0), 1, Some(2), &Content::Sent(b"a".to_vec()), None);
    }),
    ("edit shown too early", "changes", |m| {
        changed(m, What::Edit(b"b".to_vec()));
        shows(m, 1, &Content::Edited(2, b"b".to_vec()), &[]);
    }),
    ("reaction not counted", "changes", |m| {
        changed(m, What::React("x".to_owned(), true));
        shows(m, 2, &Content::Sent(b"a".to_vec()), &[]);
    }),
    ("a message refused like a change", "refused", |m| m.refused(b"a", "NO_TARGET")),
];

#[test]
fn planted_bad_histories_are_rejected() {
    for (name, expected, history) in CASES {
        let mut model = Model::default();
        model.sent(0, 0, b"a");
        history(&mut model);
        model.finish(&[(0, 0)]);
        let found = model.violations.iter().any(|violation| violation.contains(expected));
        assert!(found, "{name} went unnoticed: {:?}", model.violations);
    }
}

/// Each case must fail for its own reason, and not because the rest of its history is missing.
#[test]
fn the_same_histories_without_their_fault_pass() {
    let mut model = Model::default();
    model.sent(0, 0, b"a");
    model.sent(0, 0, b"later");
    model.delivered(0, 0, 1, 1, b"joined");
    model.asked(0, 1, query(Freshness::Linearizable));
    page(&mut model, 1, 1, &[b"joined"]);
    model.delivered(0, 0, 2, 1, b"a");
    model.acked(b"a", 2);
    model.acked(b"a", 2);
    model.asked(0, 2, query(Freshness::Linearizable));
    model.asked(1, 2, query(Freshness::Stale));
    model.read(1, 2, 0, &[]);
    model.removed(3, 0, 2);
    model.delivered(0, 0, 3, 1, b"later");
    model.acked(b"later", 3);
    page(&mut model, 2, 3, &[b"joined", b"a", b"later"]);
    model.asked(0, 3, Query { foreign: true, ..query(Freshness::Stale) });
    model.read_reset(0, 3);
    model.asked(3, 4, Query { member: false, ..query(Freshness::Linearizable) });
    model.read(3, 4, 2, &[(1, 1, b"joined".to_vec().into()), (2, 1, b"a".to_vec().into())]);
    model.inbox(0, 0, 3);
    model.marked(0, 0, 2);
    model.shown(
        0,
        0,
        Shown { position: 7, head: 3, read: 2, unread: 0, mentions: 0, replies: 0, is_large: false },
    );
    model.shown(
        1,
        0,
        Shown { position: 4, head: 3, read: 1, unread: 2, mentions: 0, replies: 0, is_large: false },
    );
    model.finish(&[(0, 0)]);
    assert_eq!(model.violations, Vec::<String>::new());
}

#[test]
fn events_that_retention_may_delete_are_not_missed() {
    let mut model = Model::new(Some(2));
    model.sent(0, 0, b"a");
    model.acked(b"a", 1);
    model.held(0, Some(1));
    model.held(0, None);
    model.held(0, Some(3));
    model.reset(0, 0, 3, 4, false);
    model.delivered(0, 0, 3, 1, b"x");
    model.delivered(0, 0, 4, 1, b"y");
    model.asked(0, 1, query(Freshness::Stale));
    model.read_reset(0, 1);
    model.inbox(0, 0, 4);
    model.finish(&[(0, 0)]);
    assert_eq!(model.violations, Vec::<String>::new());
}

#[test]
fn changes_are_shown_from_their_number_on() {
    let mut model = Model::default();
    model.sent(0, 0, b"a");
    changed(&mut model, What::Edit(b"b".to_vec()));
    shows(&mut model, 1, &Content::Sent(b"a".to_vec()), &[]);
    shows(&mut model, 2, &Content::Edited(2, b"b".to_vec()), &[]);
    model.changes(0, 0, b"like", Change { target: 1, what: What::React("x".to_owned(), true) });
    model.changes(0, 0, b"<delete>", Change { target: 1, what: What::Delete });
    model.changes(0, 0, b"late", Change { target: 1, what: What::Delete });
    model.refused(b"late", "NO_TARGET");
    for (body, seq) in [(&b"like"[..], 3), (b"<delete>", 4)] {
        model.delivered(0, 0, seq, 1, body);
        model.acked(body, seq);
    }
    shows(&mut model, 3, &Content::Edited(2, b"b".to_vec()), &[("x", 1, true)]);
    shows(&mut model, 4, &Content::Erased, &[]);
    model.inbox(0, 0, 4);
    model.finish(&[(0, 0)]);
    assert_eq!(model.violations, Vec::<String>::new());
    assert_eq!(model.erased_texts(), [b"a".to_vec(), b"change".to_vec()]);
}

#[test]
fn a_refused_change_can_be_stored_by_another_attempt() {
    let mut model = Model::default();
    model.sent(0, 0, b"a");
    changed(&mut model, What::Edit(b"b".to_vec()));
    model.held(0, None);
    for (body, seq) in [(&b"<acked>"[..], 3), (b"<seen>", 4)] {
        model.changes(0, 0, body, Change { target: 1, what: What::Edit(body.to_vec()) });
        model.forbidden(body, 1, Act::Edit(1));
        model.delivered(0, 0, seq, 1, body);
        shows(&mut model, seq, &Content::Edited(seq, body.to_vec()), &[]);
    }
    model.acked(b"<acked>", 3);
    model.inbox(0, 0, 4);
    model.finish(&[(0, 0)]);
    assert_eq!(model.violations, Vec::<String>::new());
}

#[test]
fn a_refused_change_can_be_stored_late_or_be_erased_unseen() {
    let mut model = Model::default();
    model.sent(0, 0, b"a");
    changed(&mut model, What::Edit(b"b".to_vec()));
    model.held(0, None);
    for body in [&b"<unseen>"[..], b"<late>"] {
        model.changes(0, 0, body, Change { target: 1, what: What::Edit(body.to_vec()) });
    }
    model.sent(0, 0, b"next");
    model.forbidden(b"<unseen>", 1, Act::Edit(1));
    model.delivered_erased(0, 0, 3, 1, &Content::Erased);
    model.delivered(0, 0, 4, 1, b"next");
    model.acked(b"next", 4);
    model.delivered(0, 0, 5, 1, b"<late>");
    model.forbidden(b"<late>", 1, Act::Edit(1));
    model.inbox(0, 0, 5);
    model.finish(&[(0, 0)]);
    assert_eq!(model.violations, Vec::<String>::new());
    assert_eq!(model.acked_sends(), 4);
}

#[test]
fn mentions_in_large_channels_may_be_late() {
    let mut model = Model::default();
    model.sent(0, 0, b"a");
    mentioned(&mut model, true, &[0, 1]);
    model.finish(&[(0, 0)]);
    assert_eq!(model.violations, Vec::<String>::new());
}

#[test]
fn a_read_by_time_begins_with_the_oldest_event_of_that_time() {
    // Events 1 to 4 have the times 10, 20, 20 and 30.
    let event = |seq: u64| (seq, [10, 20, 20, 30][seq as usize - 1], vec![seq as u8]);
    let is_right = |keep: Option<u64>, since: u64, answer: (u64, bool), seqs: &[u64]| {
        let mut model = Model::new(keep);
        (1..=4).map(event).for_each(|(seq, ts, body)| model.delivered(0, 0, seq, ts, &body));
        let events = seqs.iter().copied().map(event).map(|(seq, ts, body)| (seq, ts, Content::Sent(body)));
        let query = model.time_query(0, since);
        model.read_since(0, query, answer, &events.collect::<Vec<_>>());
        model.finish(&[]);
        model.violations.is_empty()
    };
    assert!(is_right(None, 20, (4, false), &[2, 3, 4]));
    assert!(is_right(None, 0, (4, true), &[1]));
    assert!(is_right(None, 31, (4, false), &[]));
    assert!(is_right(Some(2), 20, (4, false), &[3, 4]), "retention has deleted event 2");
    assert!(!is_right(None, 20, (4, false), &[3, 4]), "it begins too late");
    assert!(!is_right(None, 20, (4, true), &[1, 2]), "it begins too early");
    assert!(!is_right(None, 20, (4, true), &[2, 4]), "it has a gap");
    assert!(!is_right(None, 20, (4, false), &[2]), "more events follow");
    assert!(!is_right(None, 20, (3, false), &[2, 3]), "it is stale");
    assert!(!is_right(None, 30, (4, false), &[]), "it is empty");
}

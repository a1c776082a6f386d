//! Edits, deletions and reactions at apply, and what pages show of them.

use throng_router_core::Outcome;
use throng_router_core::entry::{Command, Hold, Publish, Retain};
use throng_router_core::machines::PageView;
use throng_router_core::machines::verify::Check;
use throng_router_core::salt::Salt;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::code::Code;
use throng_wire::frame::ChannelClass;
use throng_wire::ids::*;
use throng_wire::{Attempt, Attributes, Content, ContentState, EventChange, EventKind, Reaction};

use crate::harness::*;

/// A send of any kind from the user's first device.
pub(crate) fn publish(channel: ChannelId, user: UserId, id: u64, content: Content) -> Command {
    let Command::Publish(sent) = send(channel, user, id, "") else { unreachable!("a send") };
    let Content { kind, attributes, body } = content;
    Command::Publish(Publish { kind, attributes, body, salt: Salt([id as u8; 16]), ..sent })
}

pub(crate) fn edit(target: u64, text: &str) -> Content {
    Content::edit(Seq(target), text.to_owned())
}

pub(crate) fn react(target: u64, is_added: bool, emoji: &str) -> Content {
    Content::reaction(Seq(target), Reaction { is_added, emoji })
}

/// The newest 200 events as a user sees them.
pub(crate) fn page(replica: &mut Replica, channel: ChannelId, reader: u8, is_current: bool) -> PageView {
    let seen = replica.machines.read_channel(&channel, Tenant(0), &user(reader)).expect("readable");
    let seen = seen.expect("a present or former member");
    let after = Seq(seen.floor.0 - 1);
    let page = replica.machines.read_page(&channel, seen.member, (after, is_current), 200, BODY_MAX);
    page.expect("readable")
}

fn text_of(page: &PageView, seq: u64) -> String {
    let event = page.events.iter().find(|event| event.seq == Seq(seq)).expect("on the page");
    String::from_utf8_lossy(&event.body).into_owned()
}

fn change(seq: u64, state: ContentState, by: u64) -> EventChange {
    EventChange { seq: Seq(seq), state, by: Seq(by), ..EventChange::default() }
}

/// A group of users 1 (its owner), 2 and 3. Its first message is event 4.
fn scene() -> Replica {
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2, 3]));
    replica
}

/// Sends contents one by one, each with the next id of its user, and returns the outcomes.
fn act(replica: &mut Replica, sends: &[(u8, Content)]) -> Vec<Outcome> {
    let first = replica.log.len() as u64;
    let sends = (first..).zip(sends);
    sends
        .map(|(id, (from, content))| replica.one(publish(channel(1), user(*from), id, content.clone())))
        .collect()
}

/// Whether any row on disk has these bytes.
fn is_on_disk(disk: &Disk, text: &str) -> bool {
    [Table::Objects, Table::Events].iter().any(|&table| {
        let rows = disk.scan(table, &[], &[0xff; 40], usize::MAX).expect("readable");
        rows.iter().any(|(_, row)| row.windows(text.len()).any(|part| part == text.as_bytes()))
    })
}

/// Number of rows of changed messages, and of reactions to them.
fn change_rows(disk: &Disk) -> usize {
    let rows = disk.scan(Table::Objects, &[], &[0xff; 40], usize::MAX).expect("readable");
    rows.iter().filter(|(key, _)| key.get(22).is_some_and(|tag| [7, 8].contains(tag))).count()
}

fn assert_whole(replica: &Replica) {
    let view = replica.disk.0.borrow().clone();
    let mut check = Check::new(SHARD, 1, 0);
    while !check.step(&view, 7).expect("readable") {}
    assert_eq!(check.report().findings, []);
}

#[test]
fn an_edit_erases_the_earlier_body_and_nothing_else() {
    // SPEC W-CHG-4, W-FETCH-6, W-FETCH-7
    let mut replica = scene();
    let attributes =
        Attributes::new([(64, &b"red"[..])]).expect("short").with_reply_to(Seq(1)).expect("short");
    let attributes = attributes.with_mentions(&[MemberNo(3)]).expect("short");
    let message = Content { attributes: attributes.clone(), ..Content::from("helo") };
    let outcomes = act(&mut replica, &[(2, message), (2, edit(4, "draft")), (2, edit(4, "hello!"))]);
    assert!(outcomes.iter().all(is_new), "{outcomes:?}");
    let told: Vec<_> = replica.recorder.events.iter().map(|(_, event, _)| event.body.clone()).collect();
    assert_eq!(told[3..], ["helo", "draft", "hello!"], "subscribers get every text");
    for is_flushed in [false, true] {
        let sent = page(&mut replica, channel(1), 3, false);
        assert_eq!([4, 5, 6].map(|seq| text_of(&sent, seq)), ["", "", "hello!"]);
        assert_eq!(sent.changes, [change(4, ContentState::Edited, 0), change(5, ContentState::Erased, 0)]);
        let current = page(&mut replica, channel(1), 3, true);
        assert_eq!(text_of(&current, 4), "hello!");
        assert_eq!(current.changes, [change(4, ContentState::Edited, 6), change(5, ContentState::Erased, 0)]);
        assert_eq!([&sent, &current].map(|page| &page.events[3].attributes), [&attributes; 2]);
        assert_eq!(current.messages, 0);
        if !is_flushed {
            replica.flush();
            replica.crash_and_replay();
        }
    }
    assert_eq!(
        ["helo", "draft", "hello!", "red"].map(|text| is_on_disk(&replica.disk, text)),
        [false, false, true, true]
    );
    assert_whole(&replica);
    // The hash of the first text is gone as well, so the retry is acknowledged without a comparison.
    assert_eq!(replica.one(publish(channel(1), user(2), 1, "other".into())), duplicate(4, replica.ts));
    act(&mut replica, &[(2, Content::deletion(Seq(4)))]);
    replica.flush();
    assert!(!is_on_disk(&replica.disk, "red"));
    assert_whole(&replica);
}

#[test]
fn a_deleted_text_is_nowhere_and_its_message_still_counts() {
    // SPEC W-CHG-5
    for is_flushed in [false, true] {
        let mut replica = scene();
        act(
            &mut replica,
            &[(2, "my secret".into()), (2, edit(4, "another secret")), (3, react(4, true, "👀"))],
        );
        if is_flushed {
            replica.flush();
            assert!(is_on_disk(&replica.disk, "another secret"));
        }
        assert!(is_new(&act(&mut replica, &[(2, Content::deletion(Seq(4)))])[0]));
        for is_current in [false, true] {
            let page = page(&mut replica, channel(1), 1, is_current);
            assert_eq!([4, 5].map(|seq| text_of(&page, seq)), ["", ""]);
            let by = if is_current { 7 } else { 0 };
            let changes = [change(4, ContentState::Erased, by), change(5, ContentState::Erased, 0)];
            assert_eq!(page.changes, changes, "{is_flushed}");
        }
        replica.flush();
        assert!(!is_on_disk(&replica.disk, "secret"));
        assert_whole(&replica);
        let view = replica.machines.read_channel(&channel(1), Tenant(0), &user(1)).expect("readable");
        assert_eq!(view.expect("a member").messages, 1);
        // The hash of the erased text is gone as well, so the retry is acknowledged without a comparison.
        let retry = replica.one(publish(channel(1), user(2), 1, "something else".into()));
        assert_eq!(retry, duplicate(4, replica.ts));
        let late = act(
            &mut replica,
            &[(2, edit(4, "x")), (2, Content::deletion(Seq(4))), (3, react(4, true, "👍"))],
        );
        assert_eq!(late, [refused(Code::NO_TARGET); 3]);
    }
}

#[test]
fn only_authors_edit_and_owners_delete_what_others_sent() {
    // SPEC W-CHG-2, W-CHG-3
    let mut replica = scene();
    let delete = |seq| Content::deletion(Seq(seq));
    act(&mut replica, &[(2, "one".into()), (3, "two".into())]);
    let head = replica.machines.read_chain(&channel(1)).expect("readable");
    let wrong = [(1, edit(4, "x")), (3, edit(4, "x")), (3, delete(4))];
    assert_eq!(act(&mut replica, &wrong), [refused(Code::FORBIDDEN); 3]);
    let missing = [(2, edit(1, "x")), (2, edit(6, "x")), (2, delete(99)), (2, react(3, true, "👍"))];
    assert_eq!(act(&mut replica, &missing), [refused(Code::NO_TARGET); 4]);
    assert_eq!(replica.machines.read_chain(&channel(1)).expect("readable"), head, "nothing is stored");
    assert!(act(&mut replica, &[(1, delete(4)), (3, delete(5))]).iter().all(is_new));

    // Both members of a direct channel own it, but neither may delete what the other sent.
    let direct = ChannelId::direct(user(1), user(2));
    replica.one(create(direct, user(1), ChannelClass::Direct, &[user(2)]));
    replica.one(send(direct, user(2), 1, "hello"));
    assert_eq!(replica.one(publish(direct, user(1), 1, delete(3))), refused(Code::FORBIDDEN));
    assert!(is_new(&replica.one(publish(direct, user(2), 2, delete(3)))));
}

#[test]
fn a_refused_change_may_be_sent_again_and_a_removed_member_changes_nothing() {
    let mut replica = scene();
    replica.one(publish(channel(1), user(2), 1, "one".into()));
    assert_eq!(replica.one(publish(channel(1), user(3), 7, react(9, true, "👍"))), refused(Code::NO_TARGET));
    assert!(is_new(&replica.one(publish(channel(1), user(3), 7, react(4, true, "👍")))));
    assert_eq!(
        replica.one(publish(channel(1), user(3), 7, react(4, true, "👍"))),
        duplicate(5, replica.ts),
        "a retry is answered before the reaction is compared"
    );
    replica.one(leave(channel(1), user(2), user(2)));
    let gone = [edit(4, "x"), Content::deletion(Seq(4)), react(4, true, "🎉")];
    for (id, content) in (2..).zip(gone) {
        assert_eq!(replica.one(publish(channel(1), user(2), id, content)), refused(Code::NOT_FOUND));
    }
}

#[test]
fn reactions_are_counted_and_belong_to_their_member() {
    // SPEC W-CHG-6
    let mut replica = scene();
    let sends = [
        (1, "one".into()),
        (2, react(4, true, "👍")),
        (3, react(4, true, "👍\u{fe0f}")),
        (3, react(4, true, "🎉")),
    ];
    assert!(act(&mut replica, &sends).iter().all(is_new));
    let unchanged = [(2, react(4, true, "👍")), (2, react(4, false, "🎉"))];
    for is_flushed in [false, true] {
        assert_eq!(act(&mut replica, &unchanged), [refused(Code::UNCHANGED); 2]);
        for (reader, own) in [(1, [false, false]), (2, [true, false]), (3, [true, true])] {
            let page = page(&mut replica, channel(1), reader, true);
            let [change] = &page.changes[..] else { panic!("{:?}", page.changes) };
            let found = change.reactions.iter().map(|found| (&*found.emoji, found.count, found.is_own));
            assert!(found.eq([("👍", 2, own[0]), ("🎉", 1, own[1])]), "{change:?}");
        }
        if !is_flushed {
            replica.flush();
            replica.flush();
        }
    }
    assert_eq!(page(&mut replica, channel(1), 1, false).changes, []);
    let removed = [(3, react(4, false, "🎉")), (3, react(4, false, "👍")), (2, react(4, false, "👍"))];
    assert!(act(&mut replica, &removed).iter().all(is_new));
    assert_eq!(page(&mut replica, channel(1), 1, true).changes, []);
    replica.flush();
    assert_eq!(change_rows(&replica.disk), 0, "a message without changes has no rows");
}

#[test]
fn a_former_member_sees_neither_the_old_nor_the_new_text() {
    // SPEC W-FETCH-7, contract C7
    let mut replica = scene();
    act(&mut replica, &[(1, "one".into()), (1, "two".into())]);
    replica.one(leave(channel(1), user(3), user(3)));
    act(&mut replica, &[(1, edit(4, "better")), (2, react(4, true, "👍")), (1, Content::deletion(Seq(5)))]);
    let page = page(&mut replica, channel(1), 3, true);
    assert_eq!((text_of(&page, 4), text_of(&page, 5)), (String::new(), String::new()));
    assert_eq!(page.changes, [change(4, ContentState::Edited, 0), change(5, ContentState::Erased, 0)]);
    assert_eq!(page.head, Seq(6));
}

#[test]
fn retention_removes_the_changes_of_its_messages() {
    let mut replica = scene();
    act(&mut replica, &[(1, "one".into()), (1, "two".into()), (1, edit(4, "first")), (1, edit(5, "second"))]);
    act(&mut replica, &[(2, react(4, true, "👍")), (2, react(5, true, "🎉"))]);
    replica.flush();
    replica.one(Command::Retain(Retain { channel: channel(1), floor: Seq(5) }));
    assert_eq!(act(&mut replica, &[(1, edit(4, "x"))]), [refused(Code::NO_TARGET)]);
    let page = page(&mut replica, channel(1), 1, false);
    assert_eq!((text_of(&page, 6), text_of(&page, 7)), (String::new(), "second".into()));
    assert_eq!(page.changes, [change(5, ContentState::Edited, 0), change(6, ContentState::Erased, 0)]);
    replica.flush();
    assert!(!is_on_disk(&replica.disk, "first") && is_on_disk(&replica.disk, "second"));
    assert_eq!(change_rows(&replica.disk), 2);
    assert_whole(&replica);
}

#[test]
fn a_held_channel_keeps_all_texts() {
    let mut replica = scene();
    act(&mut replica, &[(1, "one".into())]);
    let hold = |is_held| Command::Hold(Hold { channel: channel(1), is_held });
    replica.one(hold(true));
    let changes = [(1, edit(4, "x")), (1, Content::deletion(Seq(4)))];
    assert_eq!(act(&mut replica, &changes), [refused(Code::FORBIDDEN); 2]);
    assert!(is_new(&act(&mut replica, &[(2, react(4, true, "👍"))])[0]));
    replica.one(hold(false));
    assert!(act(&mut replica, &changes).iter().all(is_new));
}

/// SPEC W-PUB-15.
#[test]
fn a_repeated_send_can_be_stored_after_a_refusal_until_a_later_one_is_stored() {
    let mut replica = scene();
    act(&mut replica, &[(1, "one".into())]);
    let hold = |is_held| Command::Hold(Hold { channel: channel(1), is_held });
    let first = |id, content| {
        let Command::Publish(sent) = publish(channel(1), user(1), id, content) else {
            unreachable!("a send")
        };
        Command::Publish(Publish { attempt: Attempt::first(ClientMsgId(id)), ..sent })
    };
    replica.one(hold(true));
    for id in [100, 101] {
        assert_eq!(replica.one(first(id, edit(4, "x"))), refused(Code::FORBIDDEN));
    }
    replica.one(hold(false));
    assert!(is_new(&replica.one(first(101, edit(4, "x")))));
    assert_eq!(replica.one(first(100, edit(4, "x"))), refused(Code::UNKNOWN_OUTCOME));
}

#[test]
fn a_page_with_the_longest_edits_fits_its_limit() {
    let mut replica = scene();
    let sends: Vec<_> = (0..5).map(|_| (1, "x".into())).collect();
    act(&mut replica, &sends);
    let text = "y".repeat(BODY_MAX / 2 - 200);
    let edits: Vec<_> = (4..9).map(|seq| (1, edit(seq, &text))).collect();
    act(&mut replica, &edits);
    replica.flush();
    let seen =
        replica.machines.read_channel(&channel(1), Tenant(0), &user(1)).expect("readable").expect("a member");
    let after = Seq(3);
    let page =
        replica.machines.read_page(&channel(1), seen.member, (after, true), 200, BODY_MAX).expect("readable");
    assert_eq!((page.events.len(), page.changes.len()), (2, 2));
    assert!(
        page.events.iter().all(|event| event.kind == EventKind::MESSAGE && event.body.len() == text.len())
    );
}

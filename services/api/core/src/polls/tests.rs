//! A mirror whose gateway is played by the test.

use core::time::Duration;

use throng_base::Instant;
use throng_wire::frame::{
    Deliver, Lagged, PresenceStatus, PresenceUpdate, Progress, SeenBy, Signaled, Synced, TypingUpdate,
    Unsubscribe, UserPresence,
};
use throng_wire::{
    AttributesRef, ChannelId, DeviceId, EventKind, Frame, MemberNo, Seq, ServerTs, UserId, UserSeq,
};

use super::cursors::{Followed, WatchList};
use super::inbox::{InboxCursor, InboxWatch};
use super::mirror::{Mirror, decode};
use crate::limits::{POLL_CHANNEL_LIFE, POLL_EVENT_LIFE, POLL_RIGHTS_LIFE, POLL_SIGNAL_LIFE};

const NOW: Instant = Instant::ZERO;
const CHANNEL: ChannelId = ChannelId([1; 16]);

fn receive(mirror: &mut Mirror, frame: &Frame<'_>) {
    mirror.handle_frames(NOW, &frame.encoded(), UserSeq(0));
}

fn event(seq: u64, kind: EventKind, body: &[u8]) -> Frame<'_> {
    let seq = Seq(seq);
    let sender = MemberNo(1);
    let ts = ServerTs(1);
    let attributes = AttributesRef::NONE;
    Frame::Deliver(Deliver { channel: CHANNEL, seq, kind, sender, ts, origin: None, attributes, body })
}

/// SPEC W-CHG-5.
#[test]
fn a_kept_message_is_not_handed_out_once_it_may_have_been_erased() {
    let has_secret = |next: Frame<'_>, now| {
        let mut mirror = Mirror::new();
        let ticket = mirror.enter();
        mirror.follow(NOW, ticket, CHANNEL, Seq(0));
        mirror.confirm(NOW, CHANNEL, Seq(0));
        [event(1, EventKind::MESSAGE, b"secret"), next].iter().for_each(|frame| receive(&mut mirror, frame));
        let mut client = Followed::default();
        let mut out = Vec::new();
        mirror.confirm(now, CHANNEL, Seq(0)).expect("followed").write_events(&mut client, &mut out);
        assert_eq!(client.position, Seq(2));
        out.windows(6).any(|bytes| bytes == b"secret")
    };
    assert!(has_secret(event(2, EventKind::MESSAGE, b""), NOW + POLL_EVENT_LIFE));
    assert!(!has_secret(event(2, EventKind::MESSAGE, b""), NOW + 2 * POLL_EVENT_LIFE));
    assert!(!has_secret(Frame::Lagged(Lagged::Channel { channel: CHANNEL, head: Seq(2) }), NOW));
    for kind in [EventKind::EDIT, EventKind::DELETE, EventKind::SETTINGS] {
        assert!(!has_secret(event(2, kind, b""), NOW), "{kind:?}");
    }
}

/// SPEC W-PRES-2.
#[test]
fn the_rights_of_an_old_watch_list_are_checked_again() {
    let mut mirror = Mirror::new();
    let user = UserId([2; 16]);
    let mut show = |now, status| {
        mirror.show(now, &[user]);
        if let Some(Frame::Presence(presence)) = decode(&mirror.take_upstream()) {
            assert!(mirror.is_checking_rights());
            let users = vec![UserPresence { user, status, last_active_at: ServerTs(0) }];
            receive(
                &mut mirror,
                &Frame::PresenceUpdate(PresenceUpdate { request: Some(presence.request), users }),
            );
        }
        mirror.presence_of(user).is_some()
    };
    assert!(show(NOW, PresenceStatus::Online));
    assert!(show(NOW + POLL_RIGHTS_LIFE / 2, PresenceStatus::Unknown));
    assert!(!show(NOW + POLL_RIGHTS_LIFE, PresenceStatus::Unknown));
}

/// SPEC W-POLL-8, W-PRES-4.
#[test]
fn a_session_is_invisible_while_any_of_its_clients_is() {
    let mut mirror = Mirror::new();
    let mut sends = |now, client, is_invisible| {
        mirror.watch(now, &WatchList { client, is_invisible, ..WatchList::default() });
        match decode(&mirror.take_upstream())? {
            Frame::Presence(presence) => Some(presence.is_invisible),
            other => panic!("{other:?}"),
        }
    };
    assert_eq!([sends(NOW, 1, true), sends(NOW, 2, false), sends(NOW, 0, false)], [Some(true), None, None]);
    assert_eq!([sends(NOW, 1, false), sends(NOW, 2, true)], [Some(false), Some(true)]);
    assert_eq!(sends(NOW + 2 * POLL_CHANNEL_LIFE, 1, false), Some(false), "the other client has left");
}

/// SPEC W-SIG-6.
#[test]
fn a_poll_gets_the_recent_signals_after_its_last_one_from_any_gateway() {
    let signal = |n: u8| {
        let user = UserId([n / 10; 16]);
        let device = DeviceId(1);
        let body = vec![n; 10_000].into();
        Frame::Signaled(Signaled { channel: CHANNEL, user, device, call: Seq(0), kind: "k".into(), body })
    };
    let poll = |received: &[u8], now, last: &mut u32| {
        let mut mirror = Mirror::new();
        let mut out = Vec::new();
        received.iter().for_each(|n| receive(&mut mirror, &signal(*n)));
        mirror.signals.write(now, last, &mut out);
        let frames = out.chunks(signal(0).encoded().len());
        frames.map(|frame| *frame.last().expect("a body")).collect::<Vec<_>>()
    };
    let mut last = 0;
    assert_eq!(poll(&[1, 2], NOW, &mut last), [1, 2]);
    assert_eq!(poll(&[1, 2], NOW, &mut last), [0; 0]);
    assert_eq!(poll(&[1, 2, 3], NOW + POLL_SIGNAL_LIFE, &mut last), [3]);
    assert_eq!(poll(&[4], NOW + 2 * POLL_SIGNAL_LIFE, &mut last), [0; 0]);
    assert_eq!(poll(&[4, 5, 6, 7], NOW, &mut last), [5, 6, 7], "the room is limited");
    assert_eq!(poll(&[8, 10, 11, 12, 13], NOW, &mut last), [8, 12, 13], "a flood evicts its own signals");
}

/// Returns a mirror that has begun to follow the channel for a client that wants its events.
fn following() -> Mirror {
    let mut mirror = Mirror::new();
    let ticket = mirror.enter();
    mirror.follow(NOW, ticket, CHANNEL, Seq(0));
    mirror.confirm(NOW, CHANNEL, Seq(0));
    mirror.take_upstream();
    mirror
}

/// SPEC W-TYP-5.
#[test]
fn a_list_of_typing_members_ends_after_twelve_seconds() {
    let mut mirror = following();
    receive(&mut mirror, &Frame::TypingUpdate(TypingUpdate { channel: CHANNEL, members: vec![MemberNo(2)] }));
    let typists = |ms| mirror.typists(NOW + Duration::from_millis(ms), CHANNEL);
    assert_eq!([11_999, 12_000].map(typists), [vec![MemberNo(2)], vec![]]);
}

#[test]
fn a_subscription_ends_when_no_request_has_named_its_channel_for_a_while() {
    let mut mirror = following();
    let named = NOW + POLL_CHANNEL_LIFE / 2;
    let ticket = mirror.enter();
    mirror.follow(named, ticket, CHANNEL, Seq(0));
    mirror.sweep(named + POLL_CHANNEL_LIFE);
    assert_eq!(decode(&mirror.take_upstream()), None);
    mirror.sweep(named + POLL_CHANNEL_LIFE + Duration::from_millis(1));
    assert_eq!(decode(&mirror.take_upstream()), Some(Frame::Unsubscribe(Unsubscribe { channel: CHANNEL })));
}

#[test]
fn late_frames_lower_neither_the_head_of_a_channel_nor_the_marks_of_a_member() {
    let mut mirror = following();
    let lagged = |head| Frame::Lagged(Lagged::Channel { channel: CHANNEL, head: Seq(head) });
    let marks = |read, received| vec![(MemberNo(2), Progress { read: Seq(read), received: Seq(received) })];
    let seen = |read, received| Frame::SeenBy(SeenBy { channel: CHANNEL, marks: marks(read, received) });
    for frame in [lagged(9), lagged(7), event(5, EventKind::MESSAGE, b""), seen(3, 8), seen(4, 6), seen(1, 1)]
    {
        receive(&mut mirror, &frame);
    }
    let feed = mirror.known(CHANNEL).expect("followed");
    assert_eq!((feed.head, &feed.marks), (Seq(9), &marks(4, 8)));
}

#[test]
fn an_older_answer_to_a_sync_does_not_move_the_cursor_back() {
    let mut mirror = Mirror::new();
    let mut watch = InboxWatch::eager();
    let mut cursor = InboxCursor::default();
    for position in [9, 7] {
        watch.begin(NOW, &mirror);
        watch.finish(
            &mut mirror,
            &mut cursor,
            Synced { cursor: UserSeq(position), more: false, entries: Vec::new() },
        );
        assert_eq!(cursor.user_seq(), UserSeq(9));
    }
}

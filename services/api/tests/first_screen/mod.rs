//! How often the first screen waits for the shards. The node's tests cover its content.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use throng_wire::frame::{
    Answer, ChannelClass, Consent, Describe, Done, Fetch, Inbox, InboxFlags, Mark, Member, Members,
    MembersPage, Op, Page, Role, Settings, SyncEntry, Synced,
};
use throng_wire::{
    Attributes, ChannelId, Event, EventKind, MemberNo, Seq, ServerTs, Setting, UserId, UserSeq,
};

use crate::rig::Rig;
use crate::{bob, text};

/// Returns a text that compression hardly shortens.
fn noise(seed: u64, length: usize) -> String {
    let mut rng = throng_base::Rng::new(seed);
    (0..length).map(|_| char::from(rng.between(35, 126) as u8)).collect()
}

/// Answers for a user with many groups, each of which has 99 events of this length.
fn answer(op: Op, length: usize) -> Answer {
    let id = |seed: u16| {
        let mut rng = throng_base::Rng::new(seed.into());
        [(); 16].map(|()| rng.between(0, 255) as u8)
    };
    let entry = |number: u16| SyncEntry {
        channel: ChannelId(id(number)),
        has_left: false,
        is_large: false,
        consent: Consent::default(),
        class: ChannelClass::Group,
        peer: UserId::NIL,
        head: Seq(99),
        messages: 99,
        read: Mark::default(),
        own: 0,
        mentions: 0,
        replies: Default::default(),
        flags: InboxFlags::default(),
        user_seq: UserSeq(1),
    };
    let event = |seq| {
        let body = noise(seq, length).into();
        let kind = EventKind::MESSAGE;
        let sender = MemberNo(1);
        let attributes = Attributes::default();
        Event { seq: Seq(seq), kind, sender, ts: ServerTs(1), origin: None, attributes, body }
    };
    match op {
        Op::Inbox(Inbox { limit, .. }) => {
            Synced { cursor: UserSeq(limit.into()), more: true, entries: (0..limit).map(entry).collect() }
                .into()
        }
        Op::Fetch(Fetch { channel, after, limit, .. }) => {
            let events = (after.0 + 1..).take(usize::from(limit).min(65_536 / length)).map(event).collect();
            Page { channel, head: Seq(99), messages: after.0, events, changes: Vec::new() }.into()
        }
        Op::Members(Members { channel, .. }) => {
            let sender = Member {
                member: MemberNo(1),
                user: UserId(id(2_000)),
                role: Role::Member,
                until: ServerTs(0),
            };
            MembersPage { channel, more: false, members: vec![sender] }.into()
        }
        Op::Describe(Describe { channel }) => {
            let [name, avatar] = [200, 201].map(|seed| noise(seed, length.min(128)).into());
            let settings =
                Setting::write_all(&[Setting::Name(name), Setting::Avatar(avatar)]).expect("short");
            let class = ChannelClass::Group;
            let role = Role::Member;
            let until = ServerTs(0);
            Settings { channel, class, head: Seq(99), member: MemberNo(1), role, until, settings }.into()
        }
        Op::CheckToken(_) => Done.into(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn the_first_screen_takes_three_round_trips_even_with_long_messages() {
    for (length, channels) in [(20, 50), (5_000, 30)] {
        let rig = Rig::start();
        let token = text(&bob(&rig), "access_token");
        // An operation belongs to the round trip after the last one whose answer the service has seen.
        let trips = Arc::new(AtomicU32::new(0));
        let seen = Arc::clone(&trips);
        rig.set_shards(move |op| {
            let trip = seen.load(Ordering::Relaxed) + 1;
            let seen = Arc::clone(&seen);
            let result = Ok(answer(op, length));
            let delay = tokio::time::sleep(Duration::from_millis(100));
            Box::pin(async move {
                delay.await;
                seen.fetch_max(trip, Ordering::Relaxed);
                result
            })
        });
        let inbox = rig.get("/v1/inbox", &token).json();
        assert_eq!(trips.swap(0, Ordering::Relaxed), 3);
        assert_eq!(inbox["channels"].as_array().map(Vec::len), Some(channels));
        assert_eq!(inbox["next"], format!("1-{channels}"));
        assert_eq!(rig.send("HEAD", "/v1/inbox/frames", &token, None).status, 200);
        assert_eq!(trips.load(Ordering::Relaxed), 3);
    }
}

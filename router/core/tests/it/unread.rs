//! Unread counts: whatever a user's devices do, the inbox agrees with a recount of the history (SPEC W-READ-5).

use std::collections::BTreeMap;

use proptest::prelude::*;
use throng_router_core::Outcome;
use throng_router_core::entry::{Command, InboxUpdate, OutboxClear, Read};
use throng_router_core::limits::INBOX_FANOUT_MEMBERS_DEFAULT;
use throng_router_core::machines::Unsent;
use throng_wire::event::{EventKind, Membership};
use throng_wire::frame;
use throng_wire::frame::{ChannelClass, Mark, SyncEntry};
use throng_wire::ids::*;
use throng_wire::link::{SessionRef, ToGateway};
use throng_wire::{Attributes, Content};

use crate::changes::{edit, publish};
use crate::harness::*;
use crate::inbox::deliver;
use crate::world::{GATEWAY, World};

pub(crate) fn read(user: UserId, channel: ChannelId, seq: u64, messages: u64) -> Command {
    Command::Read(Read { tenant: Tenant(0), user, channel, mark: Mark { seq: Seq(seq), messages } })
}

fn entry(replica: &mut Replica, user: UserId, channel: ChannelId) -> SyncEntry {
    let entry = replica.machines.read_entry(Tenant(0), &user, channel).expect("a readable disk");
    entry.expect("the channel is in the inbox")
}

/// Read mark, own messages above it, unread messages.
fn counts(entry: &SyncEntry) -> (u64, u64, u64) {
    (entry.read.seq.0, entry.own, entry.unread())
}

/// A message that mentions these members; 0 stands for everyone.
pub(crate) fn mentioning(command: Command, members: &[u32]) -> Command {
    let Command::Publish(mut publish) = command else { panic!("not a send") };
    let members: Vec<_> = members.iter().copied().map(MemberNo).collect();
    publish.attributes = Attributes::NONE.with_mentions(&members).expect("short");
    Command::Publish(publish)
}

#[test]
fn a_user_begins_at_the_event_by_which_it_joined() {
    let mut replica = Replica::new();
    replica.apply(&[
        group(1, &[1]),
        send(channel(1), user(1), 1, "before"),
        join(channel(1), user(1), user(2)),
    ]);
    replica.one(send(channel(1), user(1), 2, "after"));
    deliver(&mut replica);
    assert_eq!(counts(&entry(&mut replica, user(2), channel(1))), (3, 0, 1));
    assert_eq!(counts(&entry(&mut replica, user(1), channel(1))), (1, 2, 0), "own messages are never unread");
}

#[test]
fn a_message_that_was_queued_offline_hides_nothing() {
    let mut replica = Replica::new();
    replica.apply(&[group(1, &[1, 2]), send(channel(1), user(1), 1, "arrives while the phone is offline")]);
    replica.one(send(channel(1), user(2), 1, "leaves the phone's outbox late"));
    deliver(&mut replica);
    assert_eq!(counts(&entry(&mut replica, user(2), channel(1))), (2, 1, 1));
    replica.one(read(user(2), channel(1), 3, 1));
    assert_eq!(counts(&entry(&mut replica, user(2), channel(1))), (3, 1, 0));
}

#[test]
fn a_mark_moves_the_row_and_never_falls() {
    // SPEC W-READ-1, W-READ-2
    let mut replica = Replica::new();
    let sends = (1..=3).map(|id| send(channel(1), user(1), id, "x"));
    replica.apply(&[group(1, &[1, 2]), group(2, &[1, 2])].into_iter().chain(sends).collect::<Vec<_>>());
    deliver(&mut replica);
    let before = entry(&mut replica, user(2), channel(1)).user_seq;
    replica.one(read(user(2), channel(1), 4, 2));
    let marked = entry(&mut replica, user(2), channel(1));
    assert_eq!((counts(&marked), marked.user_seq > before), ((4, 0, 1), true));
    replica.one(read(user(2), channel(1), 3, 1));
    assert_eq!(entry(&mut replica, user(2), channel(1)), marked);
    assert_eq!(replica.recorder.read, [marked, marked], "a repeated READ is answered too");
    replica.one(read(user(2), channel(9), 3, 1));
    assert_eq!(replica.recorder.read.len(), 2, "the channel is not in the inbox");
    replica.flush();
    replica.crash_and_replay();
    assert_eq!(entry(&mut replica, user(2), channel(1)), marked);
}

#[test]
fn a_mark_reaches_the_other_device_within_a_second() {
    // SPEC W-READ-2
    let mut world = World::new(3, 4);
    world.group(channel(1), &[1, 2]);
    world.publish(channel(1), user(1), 1, "x").expect("a member");
    world.pass_ms(2_000);
    let other = SessionRef(5);
    let mark = Mark { seq: Seq(3), messages: 1 };
    world
        .call(user(2), frame::Register { session: other, is_invisible: false, issued_s: 0 }.into())
        .expect("room");
    let leader = world.leader(ShardId::of_user(&user(2), 4));
    world.device = DeviceId(2);
    world.ask(leader, user(2), frame::Read { channel: channel(1), mark, is_arrival: false }.into());
    world.run();
    world.pass_ms(1_000);
    let updates = world.take_heard(leader, GATEWAY).into_iter().filter_map(|message| match message {
        ToGateway::ReadUpdate { session, entry } => Some((session, entry.read, entry.unread())),
        _ => None,
    });
    assert_eq!(updates.collect::<Vec<_>>(), [(other, mark, 0)]);
}

#[test]
fn a_mark_from_the_future_hides_nothing_that_is_still_to_come() {
    // SPEC W-READ-3
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2]));
    deliver(&mut replica);
    replica.one(send(channel(1), user(1), 1, "read on screen before the inbox knows it"));
    replica.one(read(user(2), channel(1), 3, 1));
    assert_eq!(counts(&entry(&mut replica, user(2), channel(1))), (3, 0, 0));
    deliver(&mut replica);
    assert_eq!(counts(&entry(&mut replica, user(2), channel(1))), (3, 0, 0));
    replica.one(read(user(2), channel(1), 3 + 1_001, 500));
    replica.one(send(channel(1), user(1), 2, "later"));
    deliver(&mut replica);
    assert_eq!(counts(&entry(&mut replica, user(2), channel(1))), (3, 0, 1));
    replica.one(read(user(2), channel(1), 4, 77));
    assert_eq!(entry(&mut replica, user(2), channel(1)).read.messages, 2, "77 messages are impossible");
}

#[test]
fn a_mark_may_be_a_thousand_events_ahead_of_the_inbox() {
    // SPEC W-READ-3
    for (ahead, expected) in [(1_000, 1_003), (1_001, 3)] {
        let mut replica = Replica::new();
        replica.apply(&[group(1, &[1, 2]), send(channel(1), user(1), 1, "x")]);
        deliver(&mut replica);
        replica.one(read(user(2), channel(1), 3 + ahead, 1));
        assert_eq!(entry(&mut replica, user(2), channel(1)).read.seq, Seq(expected));
    }
}

#[test]
fn rows_show_class_peer_and_membership() {
    let mut replica = Replica::new();
    let direct = ChannelId::direct(user(1), user(2));
    let own = ChannelId::direct(user(1), user(1));
    replica.one(create(direct, user(1), ChannelClass::Direct, &[user(2)]));
    replica.one(create(own, user(1), ChannelClass::Direct, &[]));
    replica.apply(&[group(1, &[1, 2]), leave(channel(1), user(1), user(2))]);
    deliver(&mut replica);
    let shown = |entry: SyncEntry| (entry.class, entry.peer, entry.has_left);
    assert_eq!(shown(entry(&mut replica, user(1), direct)), (ChannelClass::Direct, user(2), false));
    assert_eq!(shown(entry(&mut replica, user(2), direct)), (ChannelClass::Direct, user(1), false));
    assert_eq!(shown(entry(&mut replica, user(1), own)), (ChannelClass::Direct, user(1), false));
    assert_eq!(shown(entry(&mut replica, user(2), channel(1))), (ChannelClass::Group, UserId::NIL, true));
    replica.one(join(channel(1), user(1), user(2)));
    deliver(&mut replica);
    assert!(!entry(&mut replica, user(2), channel(1)).has_left);
}

#[test]
fn mentions_count_until_they_are_read_also_in_channels_too_large_for_inboxes() {
    // SPEC W-READ-6
    let mut replica = Replica::new();
    replica.one(group(1, &[1, 2, 3]));
    let sends = [(1, 1, vec![2, 7]), (1, 2, vec![0]), (2, 1, vec![0]), (1, 3, vec![3])];
    let send = |(from, id, members): (u8, u64, Vec<u32>)| {
        mentioning(send(channel(1), user(from), id, "x"), &members)
    };
    replica.apply(&sends.map(send));
    deliver(&mut replica);
    let mentions = |replica: &mut Replica| [1, 2, 3].map(|n| entry(replica, user(n), channel(1)).mentions);
    assert_eq!(mentions(&mut replica), [1, 2, 3]);
    replica.one(read(user(2), channel(1), 4, 1));
    assert_eq!(mentions(&mut replica), [1, 1, 3]);
    replica.one(read(user(3), channel(1), 7, 4));
    assert_eq!(mentions(&mut replica), [1, 1, 0]);

    let other = |n: usize| UserId((n as u128 + 1).to_be_bytes());
    let others = (0..INBOX_FANOUT_MEMBERS_DEFAULT).map(|n| join(channel(1), user(1), other(n)));
    replica.apply(&others.collect::<Vec<_>>());
    deliver(&mut replica);
    let moved = entry(&mut replica, user(3), channel(1)).user_seq;
    // The shard has no stored limits, so the channel is not marked as large and the mention of everyone does not count.
    replica.apply(&[send((1, 4, vec![2])), send((1, 5, vec![0]))]);
    deliver(&mut replica);
    assert_eq!(mentions(&mut replica), [1, 2, 0]);
    assert_eq!(entry(&mut replica, user(3), channel(1)).user_seq, moved, "nothing is written for others");
}

#[derive(Clone, Debug)]
enum Op {
    /// One of the user's devices sends a message, which it may have written long ago.
    Send {
        user: u8,
        device: u64,
        /// The member whom the message mentions. 0 is everyone, and some numbers have no member.
        mentions: Option<u32>,
    },
    /// A user edits or deletes a message, chosen by its position in the history as a percentage. This is refused unless the
    /// user may do it.
    Change {
        user: u8,
        percent: u64,
        is_edit: bool,
    },
    /// A device reports how far the user has read, as a percentage of the history. It may be behind another device.
    Read {
        user: u8,
        percent: u64,
    },
    Join {
        user: u8,
    },
    Leave {
        user: u8,
    },
    /// The channel's shard sends its outbox.
    Take,
    /// The update arrives at the users' shard, perhaps again.
    Arrive,
    /// The confirmation arrives.
    Confirm,
    Crash,
}

fn op() -> impl Strategy<Value = Op> {
    let user = 1..5u8;
    prop_oneof![
        4 => (user.clone(), 0..100u64, any::<bool>())
            .prop_map(|(user, percent, is_edit)| Op::Change { user, percent, is_edit }),
        10 => (user.clone(), 1..3u64, prop::option::of(0..6u32))
            .prop_map(|(user, device, mentions)| Op::Send { user, device, mentions }),
        6 => (user, 0..=100u64).prop_map(|(user, percent)| Op::Read { user, percent }),
        1 => (2..5u8).prop_map(|user| Op::Join { user }),
        1 => (2..5u8).prop_map(|user| Op::Leave { user }),
        3 => Just(Op::Take),
        4 => Just(Op::Arrive),
        3 => Just(Op::Confirm),
        1 => Just(Op::Crash),
    ]
}

/// One channel and its members' marks.
struct Scene {
    replica: Replica,
    next_id: u64,
    /// The update on its way, and whether it has arrived.
    in_flight: Option<(Unsent, bool)>,
    /// The highest mark that a device of each user reported.
    marks: BTreeMap<u8, u64>,
    /// Whom messages mention.
    mentions: BTreeMap<Seq, MemberNo>,
    /// The event that deleted each message.
    deletions: BTreeMap<Seq, Seq>,
}

impl Scene {
    fn new() -> Self {
        let mut replica = Replica::new();
        replica.one(group(1, &[1, 2, 3]));
        let (marks, mentions, deletions) = Default::default();
        Self { replica, next_id: 0, in_flight: None, marks, mentions, deletions }
    }

    fn act(&mut self, op: &Op) {
        match *op {
            Op::Send { user: from, device, mentions } => {
                self.next_id += 1;
                let send = send_from(channel(1), user(from), device, self.next_id, "x");
                let Some(member) = mentions else {
                    self.replica.one(send);
                    return;
                };
                if let Outcome::Published { seq, .. } = self.replica.one(mentioning(send, &[member])) {
                    self.mentions.insert(seq, MemberNo(member));
                }
            }
            Op::Change { user: by, percent, is_edit } => {
                let head = self.replica.history(channel(1), user(1)).len() as u64;
                let target = 1 + head * percent / 100;
                self.next_id += 1;
                let content = if is_edit { edit(target, "changed") } else { Content::deletion(Seq(target)) };
                let outcome = self.replica.one(publish(channel(1), user(by), self.next_id, content));
                if !is_edit && let Outcome::Published { seq, .. } = outcome {
                    self.deletions.insert(Seq(target), seq);
                }
            }
            Op::Read { user: reader, percent } => self.read(reader, percent),
            Op::Join { user: joins } => {
                self.replica.one(join(channel(1), user(1), user(joins)));
            }
            Op::Leave { user: leaves } => {
                self.replica.one(leave(channel(1), user(1), user(leaves)));
            }
            Op::Take => {
                let unsent = self.replica.machines.unsent(SHARD, SHARD).expect("a readable disk");
                self.in_flight = unsent.map(|unsent| (unsent, false));
            }
            Op::Arrive => {
                let Some(((rows, _), has_arrived)) = &mut self.in_flight else { return };
                *has_arrived = true;
                let rows = rows.clone();
                self.replica.one(Command::InboxUpdate(InboxUpdate { rows }));
            }
            Op::Confirm => {
                let Some(((_, rows), _)) = self.in_flight.take_if(|(_, has_arrived)| *has_arrived) else {
                    return;
                };
                self.replica.one(Command::OutboxClear(OutboxClear { dest: SHARD, rows, pages: Vec::new() }));
            }
            Op::Crash => {
                self.replica.flush();
                self.replica.crash_and_replay();
            }
        }
    }

    fn read(&mut self, reader: u8, percent: u64) {
        let history = self.replica.history(channel(1), user(reader));
        let seen = &history[..history.len() * percent as usize / 100];
        let Some(last) = seen.last() else { return };
        let messages = seen.iter().filter(|event| event.kind == EventKind::MESSAGE).count();
        let known = self.replica.machines.read_entry(Tenant(0), &user(reader), channel(1));
        if known.expect("a readable disk").is_some() {
            let mark = self.marks.entry(reader).or_default();
            *mark = (*mark).max(last.seq.0);
        }
        self.replica.one(read(user(reader), channel(1), last.seq.0, messages as u64));
    }

    /// Read mark, own messages above it, unread messages and mentions, by counting events. Deleted messages keep their
    /// place, but not their mentions (SPEC W-MEN-2).
    fn recount(&mut self, reader: u8) -> Option<((u64, u64, u64), u64)> {
        let history = self.replica.history(channel(1), user(reader));
        let named = |event: &throng_wire::Event| Membership::decode(&event.body).expect("20 bytes");
        let own_join = |event: &&throng_wire::Event| {
            event.kind == EventKind::JOINED && named(event).user == user(reader)
        };
        let own = history.iter().rfind(own_join)?;
        let read = own.seq.0.max(self.marks.get(&reader).copied().unwrap_or(0));
        let number = named(own).member;
        let unread = history.iter().filter(|event| event.kind == EventKind::MESSAGE && event.seq.0 > read);
        let (own, others): (Vec<_>, Vec<_>) = unread.partition(|event| event.sender == number);
        let is_deleted = |seq| self.deletions.get(&seq).is_some_and(|by| by.0 <= history.len() as u64);
        let mentioned = others
            .iter()
            .filter(|event| !is_deleted(event.seq))
            .filter_map(|event| self.mentions.get(&event.seq));
        let mentions = mentioned.filter(|member| **member == number || **member == MemberNo(0)).count();
        Some(((read, own.len() as u64, others.len() as u64), mentions as u64))
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn unread_always_equals_a_recount(ops in prop::collection::vec(op(), 1..120)) {
        let mut scene = Scene::new();
        ops.iter().for_each(|op| scene.act(op));
        deliver(&mut scene.replica);
        for reader in 1..5 {
            let Some(recount) = scene.recount(reader) else { continue };
            let entry = entry(&mut scene.replica, user(reader), channel(1));
            prop_assert_eq!((counts(&entry), entry.mentions), recount, "user {} after {:?}", reader, ops);
        }
    }
}

#[test]
fn a_message_its_sync_and_its_read_mark_load_one_row_of_an_old_inbox() {
    let mut replica = Replica::new();
    for n in 1..=200 {
        replica.one(group(n, &[1, 2]));
        deliver(&mut replica);
    }
    let sync = |replica: &mut Replica, after| {
        replica.machines.read_inbox(Tenant(0), &user(2), after, 500).expect("readable")
    };
    let before = sync(&mut replica, UserSeq(0));
    replica.flush();
    replica.crash_and_replay();

    replica.one(send(channel(7), user(1), 1, "x"));
    deliver(&mut replica);
    let news = sync(&mut replica, before.user_seq).entries;
    assert_eq!(
        news.iter().map(|entry| (entry.channel, entry.messages)).collect::<Vec<_>>(),
        [(channel(7), 1)]
    );
    replica.one(read(user(2), channel(7), news[0].head.0, 1));
    let misses = replica.machines.memory().misses;
    assert_eq!((misses.users, misses.inbox_rows), (2, 2), "a head and a row for each member");

    let all = sync(&mut replica, UserSeq(0)).entries;
    assert_eq!((all.len(), all[199].channel, all[199].read.messages), (200, channel(7), 1));
}

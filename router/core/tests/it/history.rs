//! Pages of messages: what they have, and what they read.

use proptest::prelude::*;
use throng_router_core::entry::{Command, HISTORY_VERSION, Retain, VERSION};
use throng_router_core::router::RouterConfig;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::frame::{Answer, Freshness, History, HistoryPage, ResetChannel};
use throng_wire::ids::*;
use throng_wire::{Attributes, Code, Content, Event, EventChange};

use crate::changes::{edit, page, publish, react};
use crate::harness::*;
use crate::lists::reply;
use crate::world::{EPOCH, World, publish_content};

/// The newest version of Throng 0.1, which records no runs.
const EARLIER_VERSION: u8 = HISTORY_VERSION - 1;

pub(crate) fn request(channel: ChannelId, position: u64, limit: u16, is_forward: bool) -> History {
    History {
        channel,
        position: Seq(position),
        epoch: EPOCH,
        limit,
        freshness: Freshness::Linearizable,
        is_forward,
    }
}

/// A group of users 1 and 2, in which user 1 writes and user 2 reads.
struct Chat {
    replica: Replica,
    sends: u64,
    head: u64,
}

impl Chat {
    fn new(version: u8) -> Self {
        let mut replica = Replica::new();
        replica.version = version;
        replica.one(group(1, &[1, 2]));
        Self { replica, sends: 0, head: 2 }
    }

    /// Sends contents, some of which may be refused, and returns the head.
    fn send(&mut self, contents: impl IntoIterator<Item = Content>) -> u64 {
        for content in contents {
            self.sends += 1;
            self.head +=
                u64::from(is_new(&self.replica.one(publish(channel(1), user(1), self.sends, content))));
        }
        self.head
    }

    /// Leaves nothing in memory.
    fn restart(&mut self) {
        self.replica.flush();
        self.replica.crash_and_replay();
    }

    fn read(&mut self, position: u64, limit: u16, is_forward: bool) -> HistoryPage {
        let request = request(channel(1), position, limit, is_forward);
        self.replica.machines.read_history(&request, MemberNo(2), BODY_MAX).expect("a readable disk")
    }

    /// Reads the whole chat in one direction. Returns the pages, oldest first.
    fn read_all(&mut self, limit: u16, is_forward: bool) -> Vec<HistoryPage> {
        let mut pages = vec![self.read(0, limit, is_forward)];
        while let Some(page) = pages.last().filter(|page| page.more) {
            assert!(page.after < page.last, "SPEC W-HIST-3: {page:?}");
            let position = if is_forward { page.last.0 } else { page.after.0 + 1 };
            pages.push(self.read(position, limit, is_forward));
        }
        if !is_forward {
            pages.reverse();
        }
        pages
    }

    /// The rows that a page of 20 reads from the state store after a restart.
    fn rows_read(&mut self, is_forward: bool) -> usize {
        self.restart();
        let before = self.replica.disk.2.get();
        assert_eq!(self.read(0, 20, is_forward).events.len(), 20);
        self.replica.disk.2.get() - before
    }
}

fn reactions(target: u64, count: usize) -> impl Iterator<Item = Content> {
    (0..count).map(move |n| react(target, n % 2 == 0, "👍"))
}

/// The rows of lists that belong to no thread and are no pins.
fn run_rows(disk: &Disk) -> Vec<(bytes::Bytes, bytes::Bytes)> {
    let mut rows = disk.scan(Table::Objects, &[], &[0xff; 40], usize::MAX).expect("readable");
    rows.retain(|(key, _)| key.get(22..24) == Some(&[11, 0x40]));
    rows
}

#[derive(Clone, Debug)]
enum Step {
    /// Sends a content of this kind a few times, about the event with this distance from the head.
    Send(u8, u64, usize),
    Retain(u64),
    Version(u8),
    Flush,
    Write,
    Crash,
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        20 => (0..9u8, 0..8u64, 1..4usize).prop_map(|(kind, back, times)| Step::Send(kind, back, times)),
        2 => (1..6u64).prop_map(Step::Retain),
        1 => (EARLIER_VERSION..=VERSION).prop_map(Step::Version),
        2 => Just(Step::Flush),
        1 => Just(Step::Write),
        1 => Just(Step::Crash),
    ]
}

fn content(kind: u8, target: u64, n: usize) -> Content {
    match kind {
        0 => edit(target, "edited"),
        1 | 2 => react(target, n.is_multiple_of(2), "👍"),
        3 => reply(target, "only in the thread"),
        4 => {
            let attributes = Attributes::new([(2, &[target as u8 % 64, 1][..])]).expect("short");
            Content { attributes, ..Content::from("also in the chat") }
        }
        5 => Content::deletion(Seq(target)),
        6 => "x".repeat(20_000 * (n % 2)).into(),
        _ => "a message".into(),
    }
}

/// What pages of messages must have together, from a `current` FETCH of each event. Each comes with the messages before it.
fn expected(chat: &mut Chat) -> Vec<(u64, Event, Option<EventChange>)> {
    let floor =
        page(&mut chat.replica, channel(1), 2, true).events.first().map_or(u64::MAX, |first| first.seq.0);
    let one = |seq: u64| {
        let page =
            chat.replica.machines.read_page(&channel(1), MemberNo(2), (Seq(seq - 1), true), 1, BODY_MAX);
        let mut page = page.expect("a readable disk");
        (page.messages, page.events.remove(0), page.changes.pop())
    };
    (floor..=chat.head).map(one).filter(|(_, event, _)| !event.is_omitted_from_history()).collect()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(96))]

    /// SPEC W-HIST-1, W-HIST-2, W-HIST-3.
    #[test]
    fn pages_cover_the_history_once_and_replicas_have_the_same_runs(steps in prop::collection::vec(step(), 10..70), limit in 1..12u16) {
        let mut chat = Chat::new(VERSION);
        let mut floor = 1;
        for step in steps {
            match step {
                Step::Send(kind, back, times) => {
                    let target = chat.head.saturating_sub(back).max(1);
                    chat.send((0..times).map(|n| content(kind, target, n)));
                }
                Step::Retain(count) => {
                    floor = (floor + count).min(chat.head + 1);
                    chat.replica.one(Command::Retain(Retain { channel: channel(1), floor: Seq(floor) }));
                }
                Step::Version(version) => chat.replica.version = version,
                Step::Flush => chat.replica.flush(),
                Step::Write if chat.replica.machines.may_cut() => chat.replica.write_without_flush(),
                Step::Write | Step::Crash => chat.replica.crash_and_replay(),
            }
        }
        let wanted = expected(&mut chat);
        for is_forward in [false, true] {
            let mut covered = Seq(floor - 1);
            let mut found = Vec::new();
            for HistoryPage { after, last, mut messages, events, changes, .. } in chat.read_all(limit, is_forward) {
                prop_assert!(after == covered && events.len() <= limit.into());
                covered = last;
                for event in events {
                    prop_assert!(after < event.seq && event.seq <= last);
                    let before = messages;
                    messages += u64::from(event.counts_as_message());
                    let change = changes.iter().find(|change| change.seq == event.seq).cloned();
                    found.push((before, event, change));
                }
            }
            prop_assert_eq!((covered.0, &found), (chat.head, &wanted));
        }

        let mut other = Replica::new();
        other.log.clone_from(&chat.replica.log);
        other.crash_and_replay();
        other.flush();
        chat.replica.crash_and_replay();
        chat.replica.flush();
        prop_assert_eq!(run_rows(&chat.replica.disk), run_rows(&other.disk));
        chat.replica.one(Command::Retain(Retain { channel: channel(1), floor: Seq(chat.head + 1) }));
        chat.replica.flush();
        prop_assert_eq!(run_rows(&chat.replica.disk), []);
    }
}

#[test]
fn a_page_reads_the_same_rows_however_many_events_it_omits() {
    let rows_read = |count: usize| {
        let mut chat = Chat::new(VERSION);
        for _ in 0..25 {
            let message = chat.send(["hello".into()]);
            chat.send(reactions(message, 2 * count + 1).chain((0..count).map(|_| edit(message, "hello!"))));
            chat.restart(); // a run continues after it has left the memory
            for _ in 0..count {
                let reply = chat.send([reply(message, "in the thread")]);
                chat.send(reactions(reply, 1));
            }
        }
        [false, true].map(|is_forward| chat.rows_read(is_forward))
    };
    let few = rows_read(40);
    assert_eq!(rows_read(80), few);
    assert!(few.iter().all(|rows| *rows < 20 * 6), "{few:?}");
}

#[test]
fn ordinary_messages_write_no_runs_and_a_run_is_two_rows() {
    let mut chat = Chat::new(VERSION);
    let last = chat.send((0..5).map(|_| "hello".into()));
    chat.replica.flush();
    assert_eq!(run_rows(&chat.replica.disk), []);
    chat.send(reactions(last, 100).chain(["hello".into()]));
    chat.replica.flush();
    assert_eq!(run_rows(&chat.replica.disk).len(), 2);
}

#[test]
fn retention_keeps_the_rest_of_a_run() {
    let mut chat = Chat::new(VERSION);
    let first = chat.send(["hello".into()]);
    chat.send(reactions(first, 500).chain((0..20).map(|_| "later".into())));
    chat.replica.one(Command::Retain(Retain { channel: channel(1), floor: Seq(10) }));
    assert!(chat.rows_read(true) < 40);
}

/// SPEC W-HIST-3.
#[test]
fn three_pages_pass_ten_thousand_reactions_of_the_earlier_version() {
    let mut chat = Chat::new(EARLIER_VERSION);
    let message = chat.send(["hello".into()]);
    chat.send(reactions(message, 10_000));
    chat.restart();
    assert_eq!(run_rows(&chat.replica.disk), []);
    let pages = chat.read_all(50, false);
    assert_eq!(
        Vec::from_iter(pages.iter().map(|page| (page.messages, page.events.len()))),
        [(0, 3), (1, 0), (1, 0)]
    );
}

#[test]
fn long_replies_of_the_earlier_version_end_a_page_sooner() {
    let mut chat = Chat::new(EARLIER_VERSION);
    let message = chat.send(["hello".into()]);
    chat.send((0..200).map(|_| reply(message, &"x".repeat(20_000))));
    let page = chat.read(0, 50, false);
    assert!(page.more && page.events.is_empty());
}

fn with_an_earlier_node(config: &mut RouterConfig) {
    if let Some(me) = config.me.as_mut().filter(|_| config.node == NodeId(3)) {
        me.speaks.newest = EARLIER_VERSION;
    }
}

#[test]
fn runs_are_recorded_only_when_every_node_knows_them() {
    let mut world = World::with_config(3, 1, with_an_earlier_node);
    world.group(channel(1), &[1, 2]);
    let message = world.publish(channel(1), user(1), 1, "hello").expect("stored");
    let rows_after_a_reaction = |world: &mut World, by: u8| {
        world.pass_ms(3_000);
        world.call(user(by), publish_content(channel(1), 2, react(message, true, "👍"))).expect("stored");
        world.pass_ms(3_000);
        [1, 2, 3].map(|node| (run_rows(&world.node(node).disk).len(), world.node(node).fatal.is_some()))
    };
    assert_eq!(rows_after_a_reaction(&mut world, 1), [(0, false); 3]);
    world.config = |_| {};
    world.restart(NodeId(3));
    assert_eq!(rows_after_a_reaction(&mut world, 2), [(2, false); 3]);
}

/// SPEC W-FETCH-2, W-HIST-1.
#[test]
fn any_replica_answers_unless_it_lacks_the_event_or_the_epoch() {
    let mut world = World::new(3, 1);
    world.group(channel(1), &[1, 2]);
    world.pass_ms(1_000);
    let follower = world.leader(ShardId(0)) % 3 + 1;
    let newest = request(channel(1), 0, 50, false);
    let id = world.ask(follower, user(2), History { freshness: Freshness::AtLeast(Seq(2)), ..newest }.into());
    world.run();
    assert!(matches!(world.reply(follower, id), Some(Ok(Answer::HistoryPage(page))) if page.last == Seq(2)));

    let ahead = world.call(user(2), History { freshness: Freshness::AtLeast(Seq(3)), ..newest }.into());
    assert_eq!(ahead.map_err(|refusal| refusal.code), Err(Code::UNAVAILABLE));
    let reset = ResetChannel { channel: channel(1), epoch: EPOCH, floor: Seq(1), head: Seq(2) };
    assert_eq!(world.call(user(2), History { epoch: Epoch(EPOCH.0 + 1), ..newest }.into()), Ok(reset.into()));
}

#[test]
fn readers_of_one_page_share_the_scans_of_its_changes_until_a_batch_is_written() {
    let mut world = World::new(1, 1);
    world.group(channel(1), &[1, 2]);
    let [first, second] = [1, 2].map(|id| world.publish(channel(1), user(1), id, "hello").expect("stored"));
    let read = |world: &mut World| {
        let before = world.node(1).disk.2.get();
        let answer = world.call(user(2), request(channel(1), second, 1, false).into());
        let Ok(Answer::HistoryPage(mut page)) = answer else { panic!("{answer:?}") };
        (page.events.remove(0).body, world.node(1).disk.2.get() - before)
    };
    for (id, text) in [(3, "hello!"), (5, "hello again")] {
        world.call(user(1), publish_content(channel(1), id, edit(first, text))).expect("stored");
        world.pass_ms(60_000);
        // The next batch of the channel takes the flushed changes out of memory.
        world.publish(channel(1), user(1), id + 1, "later").expect("stored");
        world.pass_ms(3_000);
        let (body, rows) = read(&mut world);
        assert!(body == text && rows > 0, "{body:?} from {rows} rows");
        assert_eq!(read(&mut world), (body, 0));
    }
}

//! Random edits, deletions, reactions, pins and threads, compared with a simple model of one channel.

use std::collections::BTreeMap;

use proptest::prelude::*;
use throng_router_core::Outcome;
use throng_router_core::entry::{Command, Retain};
use throng_router_core::machines::MemoryLimits;
use throng_wire::code::Code;
use throng_wire::frame::Selection;
use throng_wire::ids::*;
use throng_wire::{Content, ContentState};

use crate::changes::{edit, page, publish, react};
use crate::harness::*;
use crate::lists::{list, reply};

const EMOJI: [&str; 3] = ["👍", "👎", "🎉"];

#[derive(Clone, Debug)]
enum Op {
    Send(u8),
    /// A user changes the event at this position from the end.
    Edit(u8, u64),
    Delete(u8, u64),
    React(u8, u64, bool, usize),
    Pin(u8, u64, bool),
    /// A user sends a message to the thread that begins with the event at this position from the end.
    Reply(u8, u64),
    /// Retention keeps this many events.
    Retain(u64),
    Flush,
    /// A batch is written, but its flush never completes.
    WriteOnly,
    Crash,
}

fn op() -> impl Strategy<Value = Op> {
    let user = 1..4u8;
    let back = 0..12u64;
    prop_oneof![
        6 => user.clone().prop_map(Op::Send),
        5 => (user.clone(), back.clone()).prop_map(|(user, back)| Op::Edit(user, back)),
        2 => (user.clone(), back.clone()).prop_map(|(user, back)| Op::Delete(user, back)),
        4 => (1..3u8, back.clone(), any::<bool>()).prop_map(|(user, back, is_pinned)| Op::Pin(user, back, is_pinned)),
        5 => (user.clone(), back.clone()).prop_map(|(user, back)| Op::Reply(user, back)),
        8 => (user, back, any::<bool>(), 0..3usize).prop_map(|(user, back, is_added, emoji)| {
            Op::React(user, back, is_added, emoji)
        }),
        1 => (5..30u64).prop_map(Op::Retain),
        3 => Just(Op::Flush),
        1 => Just(Op::WriteOnly),
        1 => Just(Op::Crash),
    ]
}

/// A message in the model.
#[derive(Clone, Debug, Default)]
struct Message {
    author: u8,
    text: String,
    edited: Option<u64>,
    deleted: Option<u64>,
    /// Users by emoji, in the order of the first use.
    reactions: Vec<(usize, Vec<u8>)>,
    is_pinned: bool,
    is_reply: bool,
    /// The messages of its thread.
    replies: Vec<u64>,
}

#[derive(Default)]
struct Model {
    messages: BTreeMap<u64, Message>,
    head: u64,
}

impl Model {
    /// Applies a change and returns what the channel should answer.
    fn change(&mut self, seq: u64, by: u8, op: &Op) -> Result<(), Code> {
        let next = self.head + 1;
        // A thread outlives its first message (SPEC W-THR-1).
        let continues = |message: &Message| matches!(op, Op::Reply(..)) && !message.replies.is_empty();
        let message = self.messages.get_mut(&seq).filter(|it| it.deleted.is_none() || continues(it));
        let message = message.ok_or(Code::NO_TARGET)?;
        match *op {
            Op::Edit(..) if message.author != by => return Err(Code::FORBIDDEN),
            Op::Delete(..) if message.author != by && by != 1 => return Err(Code::FORBIDDEN),
            Op::Edit(..) => (message.text, message.edited) = (format!("edit {next}"), Some(next)),
            Op::Delete(..) => (message.deleted, message.is_pinned) = (Some(next), false),
            Op::Pin(..) if by != 1 => return Err(Code::FORBIDDEN),
            Op::Pin(_, _, is_pinned) if message.is_pinned == is_pinned => return Err(Code::UNCHANGED),
            Op::Pin(_, _, is_pinned) => message.is_pinned = is_pinned,
            Op::Reply(..) if message.is_reply => return Err(Code::NO_TARGET),
            Op::Reply(..) => {
                message.replies.push(next);
                let reply =
                    Message { author: by, text: "reply".into(), is_reply: true, ..Message::default() };
                self.messages.insert(next, reply);
            }
            Op::React(_, _, is_added, emoji) => {
                let users = message.reactions.iter_mut().find(|(other, _)| *other == emoji);
                match (users, is_added) {
                    (Some((_, users)), _) if users.contains(&by) == is_added => return Err(Code::UNCHANGED),
                    (None, false) => return Err(Code::UNCHANGED),
                    (Some((_, users)), true) => users.push(by),
                    (Some((_, users)), false) => users.retain(|other| *other != by),
                    (None, true) => message.reactions.push((emoji, vec![by])),
                }
                message.reactions.retain(|(_, users)| !users.is_empty());
            }
            _ => unreachable!("a change"),
        }
        self.head = next;
        Ok(())
    }
}

struct Scene {
    replica: Replica,
    model: Model,
    next_id: u64,
}

impl Scene {
    fn act(&mut self, op: &Op) -> Result<(), TestCaseError> {
        self.next_id += 1;
        match *op {
            Op::Send(author) => {
                self.model.head += 1;
                let text = format!("message {}", self.model.head);
                self.replica.one(publish(channel(1), user(author), self.next_id, text.clone().into()));
                self.model.messages.insert(self.model.head, Message { author, text, ..Message::default() });
            }
            Op::Edit(by, back)
            | Op::Delete(by, back)
            | Op::React(by, back, ..)
            | Op::Pin(by, back, _)
            | Op::Reply(by, back) => {
                let target = self.model.head.saturating_sub(back).max(1);
                let content = match *op {
                    Op::Edit(..) => edit(target, &format!("edit {}", self.model.head + 1)),
                    Op::React(_, _, is_added, emoji) => react(target, is_added, EMOJI[emoji]),
                    Op::Pin(_, _, is_pinned) => Content::pin(Seq(target), is_pinned),
                    Op::Reply(..) => reply(target, "reply"),
                    _ => Content::deletion(Seq(target)),
                };
                let outcome = self.replica.one(publish(channel(1), user(by), self.next_id, content));
                let wanted = match self.model.change(target, by, op) {
                    Ok(()) => published(self.model.head, self.replica.ts),
                    Err(code) => refused(code),
                };
                prop_assert_eq!(outcome, wanted, "{:?}", op);
            }
            Op::Retain(keep) => {
                let floor = (self.model.head + 1).saturating_sub(keep);
                let retain = Command::Retain(Retain { channel: channel(1), floor: Seq(floor) });
                prop_assert_eq!(self.replica.one(retain), Outcome::Done);
                self.model.messages = self.model.messages.split_off(&floor);
            }
            Op::Flush => self.replica.flush(),
            Op::WriteOnly if self.replica.machines.may_cut() => self.replica.write_without_flush(),
            Op::WriteOnly => {}
            Op::Crash => self.replica.crash_and_replay(),
        }
        Ok(())
    }

    /// Compares what a member sees now with the model.
    fn compare(&mut self, reader: u8) -> Result<(), TestCaseError> {
        let page = page(&mut self.replica, channel(1), reader, true);
        prop_assert_eq!(page.head, Seq(self.model.head));
        let mut changes = page.changes.iter().peekable();
        for event in &page.events {
            let change = changes.next_if(|change| change.seq == event.seq).cloned().unwrap_or_default();
            let Some(message) = self.model.messages.get(&event.seq.0) else { continue };
            let (state, by, text) = match (message.deleted, message.edited) {
                (Some(by), _) => (ContentState::Erased, by, ""),
                (None, Some(by)) => (ContentState::Edited, by, &*message.text),
                (None, None) => (ContentState::Sent, 0, &*message.text),
            };
            prop_assert_eq!(change.replies as usize, message.replies.len());
            prop_assert_eq!((change.state, change.by.0, &event.body[..]), (state, by, text.as_bytes()));
            let reactions = message.reactions.iter().filter(|_| message.deleted.is_none());
            let reactions =
                reactions.map(|(emoji, users)| (EMOJI[*emoji], users.len(), users.contains(&reader)));
            let found = change.reactions.iter().map(|one| (&*one.emoji, one.count as usize, one.is_own));
            prop_assert_eq!(found.collect::<Vec<_>>(), reactions.collect::<Vec<_>>());
        }
        let pinned = self.model.messages.iter().filter(|(_, message)| message.is_pinned).map(|(&seq, _)| seq);
        let pinned: Vec<_> = pinned.collect();
        self.compare_list(reader, |before| Selection::Pinned { before }, &pinned)?;
        for (first, message) in self.model.messages.clone() {
            let thread = |before| Selection::Thread { first: Seq(first), before };
            self.compare_list(reader, thread, &message.replies)?;
        }
        Ok(())
    }

    /// Compares a list with the wanted messages, in pages of three.
    fn compare_list(
        &mut self,
        reader: u8,
        selection: impl Fn(Seq) -> Selection,
        wanted: &[u64],
    ) -> Result<(), TestCaseError> {
        let mut before = Seq(0);
        for page in wanted.rchunks(3) {
            let (found, _) = list(&mut self.replica, reader, selection(before), 3);
            prop_assert_eq!(&found, &page.iter().rev().copied().collect::<Vec<_>>());
            before = Seq(page[0]);
        }
        let (rest, more) = list(&mut self.replica, reader, selection(before), 3);
        prop_assert!(!more && (before == Seq(0) || rest.is_empty()), "{:?}", rest);
        Ok(())
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn members_see_what_the_model_has(ops in prop::collection::vec(op(), 1..150), is_tiny: bool) {
        let tiny = MemoryLimits { event_bytes: 0, object_bytes: 0 };
        let mut replica = Replica::with_memory(if is_tiny { tiny } else { MemoryLimits::default() });
        replica.one(group(1, &[1, 2, 3]));
        let model = Model { messages: BTreeMap::new(), head: 3 };
        let mut scene = Scene { replica, model, next_id: 0 };
        for op in &ops {
            scene.act(op)?;
        }
        for reader in 1..4 {
            scene.compare(reader)?;
        }
    }
}

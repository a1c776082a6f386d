//! What clients send: messages, and edits, deletions, reactions, pins and replies to earlier ones.

use throng_wire::attributes::{APPLICATION_ATTRIBUTE_MIN, Attributes};
use throng_wire::{Content, ContentState, Event as ChannelEvent, EventChange, EventKind, Reaction, Seq};

use super::World;
use crate::check;
use crate::check::{Change, Query, REPLIES, What};

/// Emoji that clients use, and the variation selectors with which they spell them.
const EMOJI: [&str; 3] = ["❤", "✌", "☀"];
const SELECTORS: [&str; 3] = ["", "\u{fe0e}", "\u{fe0f}"];

/// Number of messages in a row during which members prefer the same one for pins and deletions.
const SAME_TARGET: usize = 16;

impl World {
    /// Draws a client's next send to a channel, and the change that it asks for.
    pub(super) fn next_send(&mut self, actor: usize, number: usize) -> (Content, Option<Change>) {
        // Texts are unique, and none is part of another.
        let text = format!("<{actor}/{}>", self.actors[actor].sent);
        let messages = self.messages.get(&number).map_or(&[][..], Vec::as_slice);
        let own: Vec<u64> =
            messages.iter().filter(|(author, _)| *author == actor).map(|(_, seq)| *seq).collect();
        let is_moderated = self.scenario.is_moderated;
        let what = self.rng.below(10);
        let target = match what {
            // Rights decide about pins and about deletions of any message. With few targets, they affect each other.
            2 | 5 if is_moderated && !messages.is_empty() && self.rng.chance(300_000) => {
                messages[(messages.len() - 1) / SAME_TARGET * SAME_TARGET].1
            }
            0..=2 if !own.is_empty() => own[self.rng.below(own.len() as u64) as usize],
            3..=5 if !messages.is_empty() => messages[self.rng.below(messages.len() as u64) as usize].1,
            _ => return (self.next_message(actor, number, text), None),
        };
        let (content, what) = match what {
            0 | 1 => (Content::edit(Seq(target), text.clone()), What::Edit(text.clone().into_bytes())),
            2 => (Content::deletion(Seq(target)), What::Delete),
            5 if (is_moderated || self.channels[number].1[0] == actor) && self.rng.chance(300_000) => {
                (Content::pin(Seq(target), self.rng.chance(700_000)), What::Pin)
            }
            5 => {
                let attributes = Attributes::NONE.with_thread(Seq(target)).expect("short");
                (Content { attributes, ..Content::from(text.clone()) }, What::Reply)
            }
            _ => {
                let emoji = EMOJI[self.rng.below(3) as usize];
                let is_added = self.rng.chance(700_000);
                let spelled = [emoji, SELECTORS[self.rng.below(3) as usize]].concat();
                let content = Content::reaction(Seq(target), Reaction { is_added, emoji: &spelled });
                (content, What::React(emoji.to_owned(), is_added))
            }
        };
        // The model tells sends apart by sender and content, and most changes have no room for a unique text.
        let channel = self.channels[number].0;
        if self.actors[actor].contents.iter().any(|((to, _), sent)| *to == channel && *sent == content) {
            return (self.next_message(actor, number, text), None);
        }
        (content, Some(Change { target, what }))
    }

    /// A message. Some have an attribute of the application.
    fn next_message(&mut self, actor: usize, number: usize, text: String) -> Content {
        let noted = (self.actors[actor].sent % 2 == 1).then_some((APPLICATION_ATTRIBUTE_MIN, &b"red"[..]));
        let attributes = Attributes::new(noted).expect("a few bytes");
        self.add_references(actor, number, Content { attributes, ..Content::from(text) })
    }

    /// The member number of a client. The first members are numbered in the order of CREATE.
    pub(super) fn member_of(&self, actor: usize, number: usize) -> u32 {
        let place = self.channels[number].1.iter().position(|member| *member == actor);
        place.expect("guests do not send") as u32 + 1
    }

    /// The model's form of a client's send.
    pub(super) fn known_as(&self, actor: usize, number: usize, content: &Content) -> Vec<u8> {
        identity((number, self.member_of(actor, number)), content.kind, &content.attributes, &content.body)
    }

    /// Handles an event of a page.
    pub(super) fn page_shows(
        &mut self,
        actor: usize,
        query: &Query,
        head: u64,
        event: &ChannelEvent,
        change: Option<&EventChange>,
    ) -> check::Content {
        let content = match change.map_or(ContentState::Sent, |change| change.state) {
            ContentState::Sent => check::Content::Sent(content_of(query.channel, event)),
            ContentState::Erased => check::Content::Erased,
            ContentState::Edited if event.kind == EventKind::SETTINGS && event.body.is_empty() => {
                check::Content::Renamed
            }
            ContentState::Edited if !query.is_current && event.body.is_empty() => check::Content::Replaced,
            ContentState::Edited => {
                let by = change.map_or(0, |change| change.by.0);
                check::Content::Edited(by, event.body.to_vec())
            }
        };
        if event.kind == EventKind::MESSAGE && content != check::Content::Erased {
            self.model.quotes(
                query.channel,
                event.seq.0,
                event.attributes.as_ref().reply_to().map(|seq| seq.0),
            );
        }
        let reactions = change.map_or(&[][..], |change| &change.reactions);
        let plain = |emoji: &str| emoji.chars().take(1).collect::<String>();
        let reactions = reactions.iter().map(|one| (plain(&one.emoji), (u64::from(one.count), one.is_own)));
        let replies = change.map_or(0, |change| u64::from(change.replies));
        let thread = (replies > 0).then(|| (REPLIES.to_owned(), (replies, false)));
        let reactions =
            (query.is_current && event.kind == EventKind::MESSAGE).then(|| reactions.chain(thread).collect());
        // A former member does not see the events that have erased a text.
        if query.member {
            self.model.shows((actor, query.channel), event.seq.0, Some(head), &content, reactions);
        }
        content
    }
}

/// The content of an event of a channel in the form that the model uses.
pub(super) fn content_of(number: usize, event: &ChannelEvent) -> Vec<u8> {
    identity((number, event.sender.0), event.kind, &event.attributes, &event.body)
}

fn identity(
    (number, sender): (usize, u32),
    kind: EventKind,
    attributes: &Attributes,
    body: &[u8],
) -> Vec<u8> {
    let head = format!("channel {number}, member {sender}, kind {}: ", kind.0);
    [head.as_bytes(), attributes.as_ref().as_bytes(), body].concat()
}

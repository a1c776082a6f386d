//! What clients send: messages, and edits, deletions, reactions, pins and replies to earlier ones.

use bytes::Bytes;
use throng_wire::attributes::{APPLICATION_ATTRIBUTE_MIN, Attributes};
use throng_wire::{Content, ContentState, Event as ChannelEvent, EventChange, EventKind, Reaction, Seq};

use super::World;
use crate::check;
use crate::check::{Change, Query, REPLIES, What};

/// Emoji that clients use.
const EMOJI: [&str; 3] = ["a", "b", "c"];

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
            _ => {
                let content = message(&text, self.actors[actor].sent % 2 == 1);
                return (self.add_references(actor, number, content), None);
            }
        };
        let (content, what) = match what {
            0 | 1 => {
                let content = Content::edit(Seq(target), text.clone()).expect("short");
                (content, What::Edit(text.into_bytes()))
            }
            2 => (noted(Content::deletion(Seq(target)), &text), What::Delete),
            5 if (is_moderated || self.channels[number].1[0] == actor) && self.rng.chance(300_000) => {
                let content = Content::pin(Seq(target), self.rng.chance(700_000));
                (noted(content, &text), What::Pin)
            }
            5 => {
                let attributes = Attributes::NONE.with_thread(Seq(target)).expect("short");
                (Content { attributes, ..Content::from(text) }, What::Reply)
            }
            _ => {
                let (emoji, is_added) = (EMOJI[self.rng.below(3) as usize], self.rng.chance(700_000));
                let content = Content::reaction(Seq(target), Reaction { is_added, emoji });
                (noted(content, &text), What::React(emoji.to_owned(), is_added))
            }
        };
        (content, Some(Change { target, what }))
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
            ContentState::Sent => check::Content::Sent(content_of(event)),
            ContentState::Erased => check::Content::Erased,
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
        let reactions =
            reactions.iter().map(|one| (one.emoji.to_string(), (u64::from(one.count), one.is_own)));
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

/// A message. Some have an attribute of the application.
fn message(text: &str, has_attribute: bool) -> Content {
    let body = Bytes::from(text.to_owned());
    let noted = has_attribute.then_some((APPLICATION_ATTRIBUTE_MIN, &body[..]));
    let attributes = Attributes::new(noted).expect("a few bytes");
    Content { attributes, body, ..Content::default() }
}

/// Adds a text that makes a change unique.
fn noted(content: Content, text: &str) -> Content {
    let known = content.attributes.as_ref();
    let attributes = Attributes::new(known.iter().chain([(APPLICATION_ATTRIBUTE_MIN, text.as_bytes())]));
    Content { attributes: attributes.expect("a few bytes"), ..content }
}

/// The content of an event in the form that the model uses.
pub(super) fn content_of(event: &ChannelEvent) -> Vec<u8> {
    match event.kind {
        EventKind::JOINED | EventKind::LEFT => [b"kind ", &[event.kind.0][..], &event.body].concat(),
        _ => known_as(&event.attributes, &event.body),
    }
}

/// The model's form of a send.
pub(super) fn known_as(attributes: &Attributes, body: &[u8]) -> Vec<u8> {
    [attributes.as_ref().as_bytes(), body].concat()
}

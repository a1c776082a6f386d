//! Adds mentions and quotes to messages.

use throng_wire::attributes::EVERYONE;
use throng_wire::{Content, MemberNo, Seq};

use super::World;

/// Maximum number of messages with mentions that a client sends to a channel. An inbox counts exactly up to 64 runs of
/// mentions, and a channel has at most five senders.
const MENTIONS_MAX: usize = 12;

impl World {
    /// Makes some messages mention members or quote an event.
    pub(super) fn add_references(&mut self, actor: usize, number: usize, mut content: Content) -> Content {
        if !self.scenario.has_references || self.rng.chance(600_000) {
            return content;
        }
        let fed = self.model.fed(actor, number);
        let has_quote = fed > 0 && self.rng.chance(400_000);
        if has_quote {
            let quoted = Seq(self.rng.between(1, fed));
            content.attributes = content.attributes.with_reply_to(quoted).expect("a few bytes");
        }
        let (members, clients) = self.draw_mentions(actor, number);
        if !members.is_empty() {
            content.attributes = content.attributes.with_mentions(&members).expect("a few bytes");
        }
        // The text is used again if the outbox is full, but with the same attributes it mentions the same clients.
        if has_quote || !members.is_empty() {
            self.model.refers(&self.known_as(actor, number, &content), clients);
        }
        content
    }

    /// Draws the numbers in a mention, and the clients that they stand for. The sender may be among them.
    fn draw_mentions(&mut self, actor: usize, number: usize) -> (Vec<MemberNo>, Vec<usize>) {
        let (channel, members, _) = &self.channels[number];
        let sent = self.actors[actor].contents.iter().filter(|((to, _), _)| to == channel);
        if sent.filter(|(_, sent)| !sent.attributes.as_ref().mentions().is_empty()).count() >= MENTIONS_MAX {
            return (Vec::new(), Vec::new());
        }
        if !self.scenario.plan.has_large_channels() && self.rng.chance(250_000) {
            return (vec![EVERYONE], (0..self.scenario.clients).collect());
        }
        (1..).map(MemberNo).zip(members.iter().copied()).filter(|_| self.rng.chance(500_000)).unzip()
    }
}

//! Mentions and quotes: inboxes count mentions like a recount without deleted messages (SPEC W-READ-6, W-MEN-2), and
//! edits keep quotes (W-CHG-4).

use std::collections::BTreeMap;

use super::{Body, Model, Shown};

/// Everything that was observed about mentions and quotes.
#[derive(Debug, Default)]
pub(super) struct References {
    /// By message with mentions or a quote: the clients that it mentions.
    pub(super) mentioned: BTreeMap<Body, Vec<usize>>,
    /// By (channel, number of a message): the event that it quotes.
    quoted: BTreeMap<(usize, u64), Option<u64>>,
}

impl Model {
    /// Records that a message has mentions or a quote, and which clients it mentions.
    pub fn refers(&mut self, body: &[u8], mentioned: Vec<usize>) {
        self.references.mentioned.insert(body.to_vec(), mentioned);
    }

    /// Checks the quote of a message, as it was sent or after an edit.
    pub fn quotes(&mut self, channel: usize, seq: u64, quoted: Option<u64>) {
        match self.references.quoted.insert((channel, seq), quoted) {
            None => self.chat.quotes += u64::from(quoted.is_some()),
            Some(before) if before == quoted => {}
            Some(before) => self.broken(format!("channel {channel} #{seq} quotes {before:?} and {quoted:?}")),
        }
    }

    /// Finds mention counts that differ from a recount. An inbox may learn the head of a large channel before the
    /// mentions and deletions up to there.
    pub(super) fn miscounted_mentions(&mut self) -> Vec<String> {
        let mut problems = Vec::new();
        for (&(client, channel), all) in &self.unread.shown {
            for shown in all.values() {
                let Some((due, deleted)) = self.recount_mentions(client, channel, shown) else { continue };
                self.chat.mentions += u64::from(due > 0);
                let possible = if shown.is_large { 0..=due + deleted } else { due..=due };
                if !possible.contains(&shown.mentions) {
                    problems.push(format!(
                        "mentions: client {client} channel {channel}: {shown:?}, expected {due}"
                    ));
                }
            }
        }
        problems
    }

    /// Describes a wrong number of mentions in the newest state of an inbox.
    pub(super) fn lost_mention(&self, client: usize, channel: usize) -> Option<String> {
        let (_, shown) = self.unread.shown.get(&(client, channel))?.last_key_value()?;
        let (due, _) =
            self.recount_mentions(client, channel, shown).filter(|(due, _)| shown.mentions != *due)?;
        Some(format!("mentions: client {client} channel {channel} stays at {shown:?}, expected {due}"))
    }

    /// Counts the mentions by others above the mark: those that remain, and those in deleted messages. `None` if the
    /// content of one of these events is unknown.
    fn recount_mentions(&self, client: usize, channel: usize, shown: &Shown) -> Option<(u64, u64)> {
        let log = self.logs.get(&channel)?;
        let counts = |body: &Body| {
            self.references.mentioned.get(body).is_some_and(|mentioned| mentioned.contains(&client))
                && self.sends.get(body).is_some_and(|sent| sent.client != client)
        };
        let unread = (shown.read + 1..=shown.head).map(|seq| Some((seq, log.get(&seq)?)));
        let unread: Vec<_> = unread.collect::<Option<_>>()?;
        let deleted: Vec<_> = unread.iter().filter_map(|(_, body)| self.deleted_by(body)).collect();
        let mentions = unread.iter().filter(|(_, body)| counts(body));
        let gone = mentions.clone().filter(|(seq, _)| deleted.contains(seq)).count() as u64;
        Some((mentions.count() as u64 - gone, gone))
    }
}

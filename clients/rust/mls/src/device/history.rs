//! The decrypted messages of a device.

use std::collections::BTreeMap;

use mls_rs::mls_rs_codec::{self, MlsDecode, MlsEncode, MlsSize};
use throng_search_core::{Query, texts_in};
use throng_wire::emoji::is_same;
use throng_wire::frame::{Fetch, Freshness};
use throng_wire::limits::{ATTRIBUTES_MAX, MEMBER_EMOJI_MAX, MESSAGE_EMOJI_MAX};
use throng_wire::{
    AttributesRef, ChannelId, Code, Content, Epoch, Event, EventKind, Reaction, ReactionCount, Seq, ServerTs,
    UserId,
};

use crate::device::chat::UNKNOWN_HISTORY;
use crate::device::{Device, decoded, encoded};
use crate::host::{Changes, Error};
use crate::limits::{EXPIRE_EVERY, ROWS_AT_ONCE, TAG_BYTES};

/// Why a device cannot read an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unreadable {
    #[error("this device has not got that far yet")]
    Pending,
    #[error("it was sent before this device joined, and no reader has passed on its key")]
    Earlier,
    #[error("it was deleted or replaced")]
    Erased,
    #[error("this device had lost the keys of the chat")]
    Lost,
    #[error("it is damaged")]
    Damaged,
    #[error("it comes from a device that its sender's key has not signed")]
    Untrusted,
}

/// The kinds of the records that stand for events which could not be read.
const FAILURES: [(u8, Unreadable); 5] = [
    (255, Unreadable::Lost),
    (254, Unreadable::Damaged),
    (UNTRUSTED_MESSAGE, Unreadable::Untrusted),
    (252, Unreadable::Earlier),
    (UNTRUSTED_REACTION, Unreadable::Untrusted),
];
const UNTRUSTED_MESSAGE: u8 = 253;
const UNTRUSTED_REACTION: u8 = 251;

/// An event as its sender has written it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decrypted {
    /// Proven by the signature. Show this user, or check that the event's member number stands for it.
    pub sender: UserId,
    pub content: Content,
}

impl Decrypted {
    fn matches(&self, query: &Query) -> bool {
        let Content { attributes, body, .. } = &self.content;
        query.from.as_ref().is_none_or(|from| *from == self.sender.to_string())
            && (!query.has_file || attributes.as_ref().blobs().next().is_some())
            && (query.phrases.is_empty() || query.snippet(&texts_in(body, attributes)).is_some())
    }
}

/// The content of a ciphertext (SPEC W-KEY-3).
#[derive(Clone, Debug, Default, PartialEq, Eq, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Plaintext {
    pub(crate) kind: u8,
    pub(crate) attributes: Vec<u8>,
    pub(crate) body: Vec<u8>,
    /// The key of its envelope, and a tag for each user to whom it was sent. Both are empty for a deletion.
    pub(crate) key: Vec<u8>,
    pub(crate) addressees: Vec<[u8; TAG_BYTES]>,
}

impl Plaintext {
    pub(crate) fn of(content: &Content) -> Self {
        let attributes = content.attributes.as_ref().as_bytes().to_vec();
        Self { kind: content.kind.0, attributes, body: content.body.to_vec(), ..Self::default() }
    }

    /// A record for an event that could not be read; `None` if the reason goes without saying. That of an edit
    /// replaces the earlier text.
    pub(crate) fn of_failure(reason: Unreadable, kind: EventKind) -> Option<Self> {
        let is_needed =
            kind == EventKind::EDIT || (kind == EventKind::MESSAGE && reason != Unreadable::Earlier);
        FAILURES
            .iter()
            .find(|(_, other)| is_needed && *other == reason)
            .map(|&(kind, _)| Self { kind, ..Self::default() })
    }

    /// Its record under a key that is not trusted, of which only the text is shown. If the user may still accept that key, the
    /// attributes hold it and the plaintext for [`Device::release`].
    pub(crate) fn untrusted(self, acceptable: Option<[u8; 32]>) -> Result<Self, Error> {
        let attributes = acceptable.map_or(Ok(Vec::new()), |key| encoded(&(key, &self)))?;
        let kind = if self.is_reaction() { UNTRUSTED_REACTION } else { UNTRUSTED_MESSAGE };
        Ok(Self { kind, attributes, body: self.body, ..Self::default() })
    }

    /// Whether it agrees with what the server has acted on, and has the form of its kind.
    pub(crate) fn fits(&self, kind: EventKind, outer: AttributesRef<'_>) -> bool {
        let Ok(inner) = AttributesRef::decode(&self.attributes) else { return false };
        (self.kind, inner.target()) == (kind.0, outer.target())
            && self.attributes.len() <= ATTRIBUTES_MAX
            && (kind != EventKind::MESSAGE || inner.thread() == outer.thread())
            && (kind != EventKind::REACTION || self.reaction().is_some())
    }

    fn is_reaction(&self) -> bool {
        [EventKind::REACTION.0, UNTRUSTED_REACTION].contains(&self.kind)
    }

    fn reaction(&self) -> Option<Reaction<'_>> {
        Reaction::decode(&self.body).ok().filter(|_| self.is_reaction())
    }

    fn failure(&self) -> Option<Unreadable> {
        FAILURES.iter().find(|(kind, _)| *kind == self.kind).map(|(_, reason)| *reason)
    }
}

/// A message or a change of one, in the vault and in the archive (SPEC W-KEY-14).
#[derive(Clone, Debug, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Record {
    pub(crate) channel: [u8; 16],
    /// The message that it is or changes.
    target: u64,
    pub(crate) seq: u64,
    pub(crate) ts: u64,
    pub(crate) sender: [u8; 16],
    pub(crate) plaintext: Plaintext,
}

impl Record {
    pub(crate) fn new(
        channel: ChannelId,
        (seq, ts, target): (Seq, ServerTs, Option<Seq>),
        sender: UserId,
        plaintext: Plaintext,
    ) -> Self {
        let target = target.unwrap_or(seq).0;
        Self { channel: channel.0, target, seq: seq.0, ts: ts.0, sender: sender.0, plaintext }
    }

    fn key(&self, table: u8) -> Vec<u8> {
        [&prefix(table, ChannelId(self.channel), self.target)[..], &self.seq.to_be_bytes()].concat()
    }

    fn is(&self, kind: EventKind) -> bool {
        self.plaintext.kind == kind.0
    }

    /// Whether this record makes another one of the same message needless.
    fn replaces(&self, other: &Self) -> bool {
        // A server that was restored from a backup gives a later message the same number.
        let succeeds = |one: &Self, two: &Self| one.seq == one.target && one.ts > two.ts;
        // Of two failures, the one that has kept more of the message counts.
        let detail =
            |it: &Plaintext| it.failure().map_or(usize::MAX, |_| it.attributes.len() + it.body.len());
        let order = |it: &Self| (it.ts, it.seq, detail(&it.plaintext));
        match (self.plaintext.reaction(), other.plaintext.reaction()) {
            _ if succeeds(self, other) || succeeds(other, self) => succeeds(self, other),
            _ if self.is(EventKind::DELETE) || other.is(EventKind::DELETE) => self.is(EventKind::DELETE),
            (Some(one), Some(two)) => {
                order(self) >= order(other)
                    && (self.is(EventKind::REACTION) || !other.is(EventKind::REACTION))
                    && self.sender == other.sender
                    && is_same(one.emoji, two.emoji)
            }
            (None, None) => order(self) >= order(other),
            _ => false,
        }
    }

    pub(crate) fn decrypted(&self) -> Result<Decrypted, Unreadable> {
        let Plaintext { kind, attributes, body, .. } = &self.plaintext;
        self.plaintext.failure().map_or(Ok(()), Err)?;
        let attributes = AttributesRef::decode(attributes).map_err(|_| Unreadable::Damaged)?.into();
        let content = Content { kind: EventKind(*kind), attributes, body: body.clone().into() };
        Ok(Decrypted { sender: UserId(self.sender), content })
    }
}

pub(crate) const HISTORY: u8 = b'm';
pub(crate) const UNARCHIVED: u8 = b'a';
pub(crate) const MISSED: u8 = b'w';
/// The time of the last [`Device::expire`].
pub(crate) const EXPIRED: &[u8] = b"x";

pub(crate) fn prefix(table: u8, channel: ChannelId, target: u64) -> Vec<u8> {
    [&[table], &channel.0[..], &target.to_be_bytes()].concat()
}

impl Device {
    /// Adds a record to `changes`, and deletes those that it replaces. The order in which records arrive does not matter.
    pub(crate) fn record(
        &self,
        changes: &mut Changes,
        record: &Record,
        is_archived: bool,
    ) -> Result<(), Error> {
        let known = self.records(changes, ChannelId(record.channel), record.target)?;
        let is_alike =
            |other: &&Record| (other.plaintext.kind, other.sender) == (record.plaintext.kind, record.sender);
        let reactions = known.iter().filter(is_alike).filter(|other| !record.replaces(other)).count();
        // Removed reactions have records too.
        let is_excess = record.plaintext.is_reaction() && reactions >= 4 * MEMBER_EMOJI_MAX;
        if is_excess || known.iter().any(|other| other.replaces(record)) {
            return Ok(());
        }
        for other in known.iter().filter(|other| record.replaces(other)) {
            changes.extend([HISTORY, UNARCHIVED].map(|table| (other.key(table), None)));
        }
        if !is_archived && record.plaintext.failure().is_none() {
            changes.insert(record.key(UNARCHIVED), Some(encoded(record)?));
        }
        changes.insert(record.key(HISTORY), Some(encoded(record)?));
        Ok(())
    }

    /// Makes the messages count that were sent under a key before it was accepted.
    pub(super) fn release(&mut self, user: UserId, key: &[u8; 32]) -> Result<(), Error> {
        let mut changes = Changes::new();
        let mut after = Vec::new();
        loop {
            let mut rows = self.vault.scan(&[HISTORY], &after, ROWS_AT_ONCE)?;
            for record in rows.iter().filter_map(|(_, row)| decoded::<Record>(row)) {
                if record.sender == user.0
                    && record.plaintext.failure() == Some(Unreadable::Untrusted)
                    && let Some(plaintext) = record.plaintext.attributes.strip_prefix(key).and_then(decoded)
                {
                    self.record(&mut changes, &Record { plaintext, ..record }, false)?;
                }
            }
            let Some((last, _)) = rows.pop() else { return Ok(self.vault.write(changes)?) };
            after = last;
        }
    }

    /// Deletes the records of a channel's messages below a number.
    pub(crate) fn erase(&mut self, channel: ChannelId, floor: Seq) -> Result<(), Error> {
        self.erase_in(&[HISTORY, UNARCHIVED, MISSED], channel, floor)
    }

    pub(crate) fn erase_in(&mut self, tables: &[u8], channel: ChannelId, floor: Seq) -> Result<(), Error> {
        for &table in tables {
            let all = [&[table], &channel.0[..]].concat();
            let end = prefix(table, channel, floor.0);
            loop {
                let keys = self.vault.scan(&all, &[], ROWS_AT_ONCE)?.into_iter().map(|(key, _)| key);
                let gone: Changes = keys.filter(|key| *key < end).map(|key| (key, None)).collect();
                if gone.is_empty() {
                    break;
                }
                self.vault.write(gone)?;
            }
        }
        Ok(())
    }

    /// Deletes the messages that the server no longer has for this user: those past retention, and those of deleted groups,
    /// which the archive may have brought back. It asks once for each channel, and does nothing if it has run within a day.
    ///
    /// # Errors
    /// See [`Error`]. The next call begins again.
    pub async fn expire(&mut self) -> Result<(), Error> {
        if !self.has_passed(self.get(EXPIRED)?.unwrap_or(0), EXPIRE_EVERY) {
            return Ok(());
        }
        let mut after = Vec::new();
        while let Some((key, _)) = self.vault.scan(&[HISTORY], &after, 1)?.pop() {
            let Some(channel) = key[1..].first_chunk().copied().map(ChannelId) else { break };
            let epoch = Epoch(UNKNOWN_HISTORY);
            let freshness = Freshness::Linearizable;
            let fetch = Fetch { channel, after: Seq(0), epoch, limit: 1, freshness, is_current: false };
            let floor = match self.ask(fetch).await {
                Ok(answer) => answer.map_or_else(|reset| reset.floor, |_| Seq(0)),
                Err(Error::Refused(Code::NOT_FOUND, _)) => Seq(u64::MAX),
                Err(error) => return Err(error),
            };
            self.erase(channel, floor)?;
            after = [prefix(HISTORY, channel, u64::MAX), vec![u8::MAX; 8]].concat();
        }
        Ok(self.vault.write([(EXPIRED.to_vec(), Some(encoded(&self.host.now().0)?))].into())?)
    }

    /// The records of a message as they will be after these changes, oldest first.
    pub(crate) fn records(
        &self,
        changes: &Changes,
        channel: ChannelId,
        target: u64,
    ) -> Result<Vec<Record>, Error> {
        let prefix = prefix(HISTORY, channel, target);
        let stored = self.vault.scan(&prefix, &[], usize::MAX)?;
        let mut rows: BTreeMap<_, _> = stored.iter().map(|(key, value)| (key, Some(value))).collect();
        let changed = changes.range(prefix.clone()..).take_while(|(key, _)| key.starts_with(&prefix));
        rows.extend(changed.map(|(key, value)| (key, value.as_ref())));
        Ok(rows.into_values().filter_map(|row| Record::mls_decode(&mut &row?[..]).ok()).collect())
    }

    /// The newest content of a message, which is that of an edit if it has one.
    ///
    /// # Errors
    /// [`Error::Vault`].
    pub fn message(&self, channel: ChannelId, seq: Seq) -> Result<Result<Decrypted, Unreadable>, Error> {
        self.message_since(channel, seq, ServerTs(0))
    }

    /// The text of an [`Unreadable::Untrusted`] message, if its sender has posted it under an unknown key. That may be a key that
    /// is not accepted yet, one that the sender has replaced since, or a forgery, so show it only with a warning.
    ///
    /// # Errors
    /// [`Error::Vault`].
    pub fn unverified_text(&self, channel: ChannelId, seq: Seq) -> Result<Option<String>, Error> {
        let mut all =
            self.records(&Changes::new(), channel, seq.0)?.into_iter().map(|record| record.plaintext);
        let found = all.find(|it| it.kind == UNTRUSTED_MESSAGE && !it.body.is_empty());
        Ok(found.map(|it| String::from_utf8_lossy(&it.body).into_owned()))
    }

    fn message_since(
        &self,
        channel: ChannelId,
        seq: Seq,
        since: ServerTs,
    ) -> Result<Result<Decrypted, Unreadable>, Error> {
        let records = self.records(&Changes::new(), channel, seq.0)?;
        Ok(match records.iter().rfind(|record| record.ts >= since.0 && !record.plaintext.is_reaction()) {
            Some(record) if record.is(EventKind::DELETE) => Err(Unreadable::Erased),
            Some(record) => record.decrypted(),
            None if self.cursor(channel)? < seq.0 => Err(Unreadable::Pending),
            None => Err(Unreadable::Earlier),
        })
    }

    /// The plaintext of a message, edit or reaction, once [`Self::update`] has passed it.
    ///
    /// # Errors
    /// [`Error::Vault`].
    pub fn reveal(&self, channel: ChannelId, event: &Event) -> Result<Result<Decrypted, Unreadable>, Error> {
        let Some(target) = event.attributes.as_ref().target() else {
            return self.message_since(channel, event.seq, event.ts);
        };
        let records = self.records(&Changes::new(), channel, target.0)?;
        let found = records.iter().find(|record| record.seq == event.seq.0);
        Ok(found.map_or(Err(Unreadable::Erased), Record::decrypted))
    }

    /// The reactions to a message.
    ///
    /// # Errors
    /// [`Error::Vault`].
    pub fn reactions(&self, channel: ChannelId, seq: Seq) -> Result<Vec<ReactionCount>, Error> {
        let mut counts: Vec<ReactionCount> = Vec::new();
        let records = self.records(&Changes::new(), channel, seq.0)?;
        for record in records.iter().filter(|record| record.is(EventKind::REACTION)) {
            let Some(Reaction { is_added: true, emoji }) = record.plaintext.reaction() else { continue };
            let is_own = record.sender == self.user.0;
            match counts.iter_mut().find(|count| is_same(&count.emoji, emoji)) {
                Some(count) => (count.count, count.is_own) = (count.count + 1, count.is_own || is_own),
                None => counts.push(ReactionCount { emoji: emoji.into(), count: 1, is_own }),
            }
        }
        counts.truncate(MESSAGE_EMOJI_MAX);
        Ok(counts)
    }

    /// The newest messages on this device that match a query by the rules of the server's search; oldest first. A device
    /// knows no names, so `from` must be the id of a user, and `chat` is ignored. The default query matches all messages.
    ///
    /// # Errors
    /// [`Error::Vault`].
    pub fn search(
        &self,
        channel: ChannelId,
        query: &Query,
        limit: usize,
    ) -> Result<Vec<(Seq, Decrypted)>, Error> {
        let prefix = [&[HISTORY], &channel.0[..]].concat();
        let mut found = Vec::new();
        let mut after = Vec::new();
        loop {
            let rows = self.vault.scan(&prefix, &after, ROWS_AT_ONCE)?;
            for record in rows.iter().filter_map(|(_, row)| Record::mls_decode(&mut &row[..]).ok()) {
                if !record.plaintext.is_reaction() && query.times().contains(&ServerTs(record.ts)) {
                    let hit = record.decrypted().ok().filter(|message| message.matches(query));
                    found.extend(hit.map(|hit| (Seq(record.target), hit)));
                }
            }
            found.drain(..found.len().saturating_sub(limit));
            let Some((last, _)) = rows.into_iter().next_back() else { return Ok(found) };
            after = last;
        }
    }
}

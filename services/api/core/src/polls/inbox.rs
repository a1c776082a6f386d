//! A client's position in its inbox, and the times at which a poll reads the inbox again.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use throng_base::Instant;
use throng_wire::frame::{SyncEntry, Synced};
use throng_wire::limits::SYNC_ENTRIES_MAX;
use throng_wire::{UserSeq, varint};

use super::cursors::{BadCursor, Input, Owner, digest};
use super::mirror::Mirror;
use crate::limits::{POLL_LARGE_PAUSE, POLL_RETRY, POLL_SYNC_PAUSE};

/// A position in an inbox. The events of large channels do not move the inbox, so it includes their heads.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InboxCursor {
    pub(super) user_seq: UserSeq,
    /// Whether the inbox has ever listed a large channel.
    has_large: bool,
    /// A digest of id and head for each large channel that the last sync listed.
    large: Vec<u32>,
}

impl InboxCursor {
    /// Reads the text that [`InboxCursor::text`] has returned for this owner.
    ///
    /// # Errors
    /// Why the cursor cannot be continued.
    pub fn parse(owner: Owner, text: &str) -> Result<Self, BadCursor> {
        let bytes = URL_SAFE_NO_PAD.decode(text).map_err(|_| BadCursor::Malformed)?;
        let mut input = Input(&bytes);
        owner.check(&mut input)?;
        Self::read(&mut input)
    }

    /// Returns a text of at most 1,100 characters for URLs.
    pub fn text(&self, owner: Owner) -> String {
        let mut bytes = Vec::new();
        owner.write(&mut bytes);
        self.write(&mut bytes);
        URL_SAFE_NO_PAD.encode(bytes)
    }

    /// Returns the position after which to sync.
    pub fn user_seq(&self) -> UserSeq {
        self.user_seq
    }

    pub(super) fn write(&self, out: &mut Vec<u8>) {
        varint::encode(self.user_seq.0, out);
        out.push(self.has_large.into());
        varint::encode(self.large.len() as u64, out);
        out.extend(self.large.iter().flat_map(|digest| digest.to_be_bytes()));
    }

    pub(super) fn read(input: &mut Input<'_>) -> Result<Self, BadCursor> {
        let user_seq = UserSeq(input.number()?);
        let has_large = input.array()? != [0];
        let large = (0..input.count(SYNC_ENTRIES_MAX)?).map(|_| input.array().map(u32::from_be_bytes));
        Ok(Self { user_seq, has_large, large: large.collect::<Result<_, _>>()? })
    }

    /// Moves past the answer to a SYNC. Returns the rows that are new to the client.
    fn advance(&mut self, Synced { cursor, more, mut entries }: Synced) -> Vec<SyncEntry> {
        let head = |entry: &SyncEntry| digest(entry.channel.0.into_iter().chain(entry.head.0.to_be_bytes()));
        let large: Vec<u32> = entries.iter().filter(|entry| entry.is_large).map(head).collect();
        entries.retain(|entry| entry.user_seq > self.user_seq || !self.large.contains(&head(entry)));
        self.user_seq = self.user_seq.max(cursor);
        self.has_large |= !large.is_empty();
        if !more {
            self.large = large; // SPEC W-SYNC-5: only the last page has all of them
        }
        entries
    }
}

/// Decides when a request reads the inbox.
#[derive(Debug)]
pub struct InboxWatch {
    /// The session's hints and inbox position before the last sync. `None` if a sync is due whatever they are.
    seen: Option<(u64, UserSeq)>,
    /// The same for the sync in flight.
    asked: (u64, UserSeq),
    not_before: Instant,
    /// Whether large channels are read without a hint, which may take 30 s (SPEC W-SYNC-5).
    is_eager: bool,
    synced_at: Instant,
}

impl InboxWatch {
    /// For a client that wants all changes soon. The first sync is due at once.
    pub fn eager() -> Self {
        let zero = Instant::ZERO;
        Self { seen: None, asked: Default::default(), not_before: zero, is_eager: true, synced_at: zero }
    }

    /// For a client of the poll transport, which learns of large channels as late as over a socket.
    pub(super) fn lazy(mirror: &Mirror, cursor: &InboxCursor) -> Self {
        let has_large = cursor.has_large || mirror.has_large;
        let seen = (!has_large).then_some((mirror.hints_synced, cursor.user_seq));
        Self { seen, is_eager: false, ..Self::eager() }
    }

    /// Returns when to sync next, unless there is no reason.
    pub fn due(&self, mirror: &Mirror, cursor: &InboxCursor) -> Option<Instant> {
        let is_behind = |(hints, inbox)| mirror.hints != hints || mirror.inbox > cursor.user_seq.max(inbox);
        match self.seen.is_none_or(is_behind) {
            true => Some(self.not_before),
            false => (self.is_eager && cursor.has_large).then(|| self.synced_at + POLL_LARGE_PAUSE),
        }
    }

    /// Notes the start of a sync. Until its answer is passed to [`InboxWatch::finish`], it counts as failed.
    pub fn begin(&mut self, now: Instant, mirror: &Mirror) {
        self.seen = None;
        self.asked = (mirror.hints, mirror.inbox);
        self.synced_at = now;
        self.not_before = now + POLL_RETRY;
    }

    /// Moves the cursor past the answer. Returns the rows that are new to the client.
    pub fn finish(
        &mut self,
        mirror: &mut Mirror,
        cursor: &mut InboxCursor,
        synced: Synced,
    ) -> Vec<SyncEntry> {
        self.not_before = self.synced_at;
        if !synced.more {
            self.seen = Some(self.asked);
            self.not_before += POLL_SYNC_PAUSE;
            mirror.hints_synced = mirror.hints_synced.max(self.asked.0);
        }
        let news = cursor.advance(synced);
        mirror.has_large |= cursor.has_large;
        news
    }
}

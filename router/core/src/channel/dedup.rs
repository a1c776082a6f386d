//! A channel's record of the sends of one device (contract C3).
//!
//! ```text
//!   client_msg_id ──►  remembered, same content ─► the original number        (a retry)
//!                      remembered, other content ─► CONFLICT
//!                      not remembered, ≤ floor  ─► UNKNOWN_OUTCOME            (never a second copy)
//!                      follows one not stored   ─► OUT_OF_ORDER
//!                      may be a retry of a send in an evicted record ─► UNKNOWN_OUTCOME
//!                      no place in the window   ─► TOO_MANY_INFLIGHT
//!                      otherwise                ─► new
//! ```
//!
//! Every attempt names the device's oldest open send, where the window begins. All sends below it are finished, so the
//! floor rises to it, and a late attempt of such a send is not stored. A full record makes room by forgetting its
//! lowest id. That id is always finished, because a send that would push an open one out of the window is refused. One
//! place stays reserved for the oldest send until it is stored. A device that repeats refused sends therefore always
//! gets a final answer, in whatever order its sends arrive.
//!
//! Records of devices that have not sent for a long time are evicted. When such a device returns, it may retry up to a
//! window of sends that the evicted record held. Its new record stores none of them: see [`Record::complete_from`].

use bytes::BufMut;
use throng_base::planted::{Bug, is_planted};
use throng_wire::Attempt;
use throng_wire::ids::{ClientMsgId, Seq, ServerTs};

use crate::codec::{Corrupt, Reader, put_var};
use crate::limits::REMEMBERED_PER_DEVICE;

/// A send that is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Sent {
    pub(crate) id: ClientMsgId,
    pub(crate) seq: Seq,
    pub(crate) ts: ServerTs,
    /// First 8 bytes of the content hash. They tell a retry from a reused number; only the sender could forge a
    /// collision. [`ERASED`] if the content was erased.
    pub(crate) hash: u64,
}

/// Replaces the hash of an erased content. Every retry of the send then counts as the same.
const ERASED: u64 = 0;

/// The result of looking up a send in the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lookup {
    /// Stored by an earlier attempt.
    Remembered { seq: Seq, ts: ServerTs },
    /// The number was used with other content.
    Conflict,
    /// Older than the record reaches, so the outcome is unknown.
    Forgotten,
    /// A retry of a send that may be stored: the record that held it may have been evicted.
    Evicted,
    /// The send that must come before it is not stored yet.
    TooEarly,
    /// The window has no free place.
    Beyond,
    /// Not stored yet.
    New,
}

/// The record cannot tell yet which sends are newer than the eviction.
const UNSURE: ClientMsgId = ClientMsgId(u64::MAX);

/// One device's record. It outlives the membership of its user.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Record {
    /// Ids up to this one are no longer accepted.
    floor: Option<ClientMsgId>,
    /// A retry below this id may belong to a send that an evicted record held. 0 if no record was evicted, [`UNSURE`]
    /// until the device has stored a full window since.
    complete_from: ClientMsgId,
    /// The channel's newest event when the device last sent.
    pub(crate) used: Seq,
    /// Sends in the order they were stored. Invariant: at most [`REMEMBERED_PER_DEVICE`], ids distinct, numbers rising.
    window: Vec<Sent>,
}

impl Record {
    /// A new record for a device that has none. If other records of the member were evicted, this device's may have
    /// been among them.
    pub(crate) fn new(has_evicted: bool) -> Self {
        let complete_from = if has_evicted { UNSURE } else { ClientMsgId(0) };
        Self { complete_from, ..Self::default() }
    }

    /// Decides what to do with a send.
    pub(crate) fn look_up(&self, id: ClientMsgId, attempt: &Attempt, hash: u64) -> Lookup {
        match self.window.iter().rev().find(|sent| sent.id == id) {
            Some(sent) if sent.hash == hash || sent.hash == ERASED => {
                Lookup::Remembered { seq: sent.seq, ts: sent.ts }
            }
            Some(_) => Lookup::Conflict,
            None if self.is_decided(id) => Lookup::Forgotten,
            None if attempt.after.is_some_and(|after| !self.is_decided(after)) => Lookup::TooEarly,
            None if attempt.is_retry && id < self.complete_from => Lookup::Evicted,
            None if !self.has_place(id, attempt.oldest) => Lookup::Beyond,
            None => Lookup::New,
        }
    }

    /// Whether an id is stored or can no longer be stored.
    fn is_decided(&self, id: ClientMsgId) -> bool {
        self.floor.is_some_and(|floor| id <= floor) || self.window.iter().any(|sent| sent.id == id)
    }

    /// Whether storing `id` would push no id that is still needed out of the window and leave a place for the oldest
    /// open one.
    fn has_place(&self, id: ClientMsgId, oldest: ClientMsgId) -> bool {
        let stored = self.window.iter().filter(|sent| sent.id >= oldest).count();
        let kept = usize::from(oldest != id && !self.is_decided(oldest));
        stored + kept < REMEMBERED_PER_DEVICE
    }

    /// Remembers a send that was [`Lookup::New`]. The device has final answers for all ids below `oldest`.
    pub(crate) fn remember(&mut self, sent: Sent, oldest: ClientMsgId) {
        let is_new = self.floor.is_none_or(|floor| sent.id > floor);
        assert!(is_new || is_planted(Bug::DedupByWallClock), "only a new send is remembered");
        assert!(self.window.last().is_none_or(|last| last.seq < sent.seq), "numbers rise");
        if self.window.len() == REMEMBERED_PER_DEVICE {
            self.forget_lowest();
        }
        self.used = sent.seq;
        self.window.reserve_exact(REMEMBERED_PER_DEVICE - self.window.len());
        self.window.push(sent);
        self.floor = self.floor.max(oldest.0.checked_sub(1).map(ClientMsgId));
        assert!(self.window.len() <= REMEMBERED_PER_DEVICE);
        if self.complete_from == UNSURE && self.window.len() == REMEMBERED_PER_DEVICE {
            // At most one window of sends was open when the record was evicted (SPEC W-PUB-7). If one of them is not
            // among these 16, one of these is newer than all of them, and so is every id above it (SPEC W-PUB-1).
            let highest = self.window.iter().map(|sent| sent.id).max().expect("the window is full");
            self.complete_from = ClientMsgId(highest.0 + 1);
        }
    }

    /// Rules out that this send is ever stored, because its outcome cannot be determined.
    pub(crate) fn give_up(&mut self, id: ClientMsgId, head: Seq) {
        self.floor = self.floor.max(Some(id));
        self.used = head;
    }

    /// Whether the record has this send.
    pub(crate) fn remembers(&self, id: ClientMsgId) -> bool {
        self.window.iter().any(|sent| sent.id == id)
    }

    /// Removes the hash of a send's content.
    pub(crate) fn forget_content(&mut self, id: ClientMsgId) {
        self.window.iter_mut().filter(|sent| sent.id == id).for_each(|sent| sent.hash = ERASED);
    }

    fn forget_lowest(&mut self) {
        let lowest =
            self.window.iter().enumerate().min_by_key(|(_, sent)| sent.id).expect("the window is full");
        let at = lowest.0;
        let id = lowest.1.id;
        self.window.remove(at);
        self.floor = self.floor.max(Some(id));
    }

    /// Appends the row: floor + 1, `complete_from`, `used`, then id, seq, ts and hash of each send.
    pub(crate) fn encode(&self, out: &mut impl BufMut) {
        put_var(out, self.floor.map_or(0, |floor| floor.0.wrapping_add(1)));
        put_var(out, self.complete_from.0);
        put_var(out, self.used.0);
        put_var(out, self.window.len() as u64);
        for sent in &self.window {
            put_var(out, sent.id.0);
            put_var(out, sent.seq.0);
            put_var(out, sent.ts.0);
            out.put_u64(sent.hash);
        }
    }

    /// Reads a row.
    pub(crate) fn decode(bytes: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(bytes);
        let floor = reader.var("device.floor")?.checked_sub(1).map(ClientMsgId);
        let complete_from = ClientMsgId(reader.var("device.complete_from")?);
        let used = Seq(reader.var("device.used")?);
        let count = reader.count(11, "device.count")?;
        if count > REMEMBERED_PER_DEVICE {
            return Err(Corrupt("device.count"));
        }
        let mut window: Vec<Sent> = Vec::with_capacity(REMEMBERED_PER_DEVICE);
        for _ in 0..count {
            let sent = Sent {
                id: ClientMsgId(reader.var("device.id")?),
                seq: Seq(reader.var("device.seq")?),
                ts: ServerTs(reader.var("device.ts")?),
                hash: reader.u64("device.hash")?,
            };
            if window.last().is_some_and(|last| last.seq >= sent.seq) {
                return Err(Corrupt("device.seq"));
            }
            window.push(sent);
        }
        reader.end("device")?;
        Ok(Self { floor, complete_from, used, window })
    }

    /// Approximate memory used by one record. The window is allocated as a whole, or a full cache would go on growing.
    pub(crate) const BYTES: usize = 96 + REMEMBERED_PER_DEVICE * size_of::<Sent>();
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn id(id: u64) -> ClientMsgId {
        ClientMsgId(id)
    }

    /// An attempt made while `oldest` is the oldest open send.
    fn open_since(oldest: u64) -> Attempt {
        Attempt { oldest: id(oldest), after: None, is_retry: false }
    }

    impl Record {
        /// Applies a send whose content hash is 7.
        fn send(&mut self, sent: u64, attempt: Attempt) -> Lookup {
            let lookup = self.look_up(id(sent), &attempt, 7);
            if lookup == Lookup::New {
                let sent = Sent { id: id(sent), seq: self.used.next(), ts: ServerTs(5), hash: 7 };
                self.remember(sent, attempt.oldest);
            }
            lookup
        }
    }

    /// Sends the ids one by one, each answered before the next.
    fn stored(ids: impl IntoIterator<Item = u64>) -> Record {
        let mut record = Record::default();
        ids.into_iter().for_each(|id| assert_eq!(record.send(id, open_since(id)), Lookup::New, "{id}"));
        record
    }

    #[test]
    fn a_retry_gets_the_original_number_and_other_content_a_conflict() {
        let record = stored([3, 9]);
        let remembered = |seq| Lookup::Remembered { seq: Seq(seq), ts: ServerTs(5) };
        assert_eq!(record.look_up(id(3), &open_since(3), 7), remembered(1));
        assert_eq!(record.look_up(id(9), &open_since(9), 7), remembered(2));
        assert_eq!(record.look_up(id(9), &open_since(9), 8), Lookup::Conflict);
        let mut erased = record.clone();
        erased.forget_content(id(9));
        assert_eq!(erased.look_up(id(9), &open_since(9), 8), remembered(2));
        assert_eq!(erased.look_up(id(3), &open_since(3), 8), Lookup::Conflict);
    }

    #[test]
    fn a_finished_send_is_never_new() {
        let mut record = stored([3, 9]);
        for finished in [0, 4, 8] {
            assert_eq!(record.send(finished, open_since(finished)), Lookup::Forgotten, "{finished}");
        }
        let mut record = stored(1..=17);
        assert_eq!(record.send(1, open_since(1)), Lookup::Forgotten);
        assert!(matches!(record.send(2, open_since(2)), Lookup::Remembered { .. }));
        assert_eq!(record.send(18, open_since(18)), Lookup::New);
    }

    #[test]
    fn a_refused_send_keeps_its_place_however_many_follow() {
        for refused in 1..=16 {
            let mut record = stored(100..=150);
            let first = 200;
            let straggler = first + refused - 1;
            // Everything before it is stored and answered, so the window begins at the refused one.
            (first..straggler).for_each(|id| assert_eq!(record.send(id, open_since(first)), Lookup::New));
            let later = (straggler + 1..straggler + 100).map(|id| record.send(id, open_since(straggler)));
            let later: Vec<_> = later.collect();
            assert_eq!(later.iter().position(|lookup| *lookup == Lookup::Beyond), Some(15), "{refused}");
            assert!(later[15..].iter().all(|lookup| *lookup == Lookup::Beyond));
            assert_eq!(record.send(straggler, open_since(straggler)), Lookup::New);
            for id in straggler..straggler + 16 {
                assert!(matches!(record.send(id, open_since(straggler)), Lookup::Remembered { .. }), "{id}");
            }
        }
    }

    #[test]
    fn a_send_in_order_waits_for_the_one_before_it() {
        let mut record = stored([5]);
        let after = |after| Attempt { after: Some(id(after)), ..open_since(6) };
        assert_eq!(record.send(7, after(6)), Lookup::TooEarly);
        assert_eq!(record.send(8, after(7)), Lookup::TooEarly);
        assert_eq!(record.send(6, open_since(6)), Lookup::New);
        assert_eq!(record.send(8, after(7)), Lookup::TooEarly);
        assert_eq!(record.send(7, after(6)), Lookup::New);
        assert_eq!(record.send(8, after(7)), Lookup::New);
        // 9 was finally refused, and the attempt of 10 names itself as the oldest.
        assert_eq!(record.send(10, open_since(10)), Lookup::New);
        assert_eq!(record.send(11, Attempt { after: Some(id(9)), ..open_since(9) }), Lookup::New);
    }

    #[test]
    fn a_send_whose_outcome_is_unknown_is_never_stored() {
        let mut record = Record::default();
        record.give_up(id(7), Seq(3));
        assert_eq!(record.send(7, open_since(7)), Lookup::Forgotten);
        assert_eq!(record.send(8, open_since(7)), Lookup::New);
    }

    #[test]
    fn a_record_takes_its_memory_with_the_first_send() {
        assert_eq!([1, 5, 40].map(|last| stored(1..=last).window.capacity()), [REMEMBERED_PER_DEVICE; 3]);
    }

    #[test]
    fn rows_round_trip() {
        for record in [Record::default(), Record::new(true), stored(1..=3), stored(0..=40)] {
            let mut row = Vec::new();
            record.encode(&mut row);
            assert_eq!(Record::decode(&row), Ok(record));
            assert!(Record::decode(&row[..row.len() - 1]).is_err());
        }
    }
}

//! The sends of one session into one channel, and the contents of their bodies.

use std::collections::VecDeque;

use bytes::{BufMut, Bytes, BytesMut};
use throng_base::{Instant, Rng};
use throng_wire::limits::INFLIGHT_PER_CHANNEL_MAX;
use throng_wire::{ChannelId, ClientMsgId, Seq};

use crate::fleet::SessionNo;
use crate::limits::REMEMBERED;

/// First bytes of every binary body.
const MAGIC: u32 = 0x7468_726f;

/// Size of magic, lane, counter and two instants.
pub(crate) const BODY_MIN: usize = 4 + 4 + 8 + 8 + 8;

/// The digits of a stamp in a text. They are punctuation, so a search index gets no words from them.
const DIGITS: &[u8; 32] = br##"!"#$%&'()*+,-./:;<=>?@[\]^_`{|}~"##;

/// The digits of each field there, [`BODY_MIN`] in all. They hold 33 million lanes and 13 days.
const WIDTHS: [usize; 4] = [5, 7, 10, 10];

/// The data in a message body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Stamp {
    pub(crate) lane: u32,
    /// Number of the send in its lane, starting at 0.
    pub(crate) counter: u64,
    /// Time when the schedule wanted to send it.
    pub(crate) intended: Instant,
    /// Time when it was passed to the client machine.
    pub(crate) handed: Instant,
}

impl Stamp {
    /// Creates a body of `len` bytes.
    pub(crate) fn encode(&self, len: usize) -> Bytes {
        let mut body = BytesMut::with_capacity(len.max(BODY_MIN));
        body.put_u32(MAGIC);
        body.put_u32(self.lane);
        body.put_u64(self.counter);
        body.put_u64(self.intended.0);
        body.put_u64(self.handed.0);
        // Random filler, so that no part of the path can compress it.
        let mut filler = self.filler();
        while body.len() < len {
            let word = filler.next_u64().to_le_bytes();
            body.put_slice(&word[..(len - body.len()).min(8)]);
        }
        body.freeze()
    }

    /// Creates a text of `len` bytes, with consecutive ones of these words. There must be at least one.
    pub(crate) fn encode_text(&self, len: usize, words: &[String]) -> Bytes {
        let mut body = BytesMut::with_capacity(len.max(BODY_MIN));
        let fields = [self.lane.into(), self.counter, self.intended.0, self.handed.0];
        for (field, width) in fields.into_iter().zip(WIDTHS) {
            body.extend((0..width).rev().map(|place| DIGITS[(field >> (5 * place)) as usize % DIGITS.len()]));
        }
        let first = self.filler().below(words.len() as u64) as usize;
        for word in words[first..].iter().chain(words.iter().cycle()) {
            if body.len() + word.len() >= len {
                break;
            }
            body.put_u8(b' ');
            body.put_slice(word.as_bytes());
        }
        body.resize(len.max(BODY_MIN), b'.');
        body.freeze()
    }

    fn filler(&self) -> Rng {
        Rng::new(self.counter ^ u64::from(self.lane) << 40)
    }

    fn decode_text(mut body: &[u8]) -> Option<Self> {
        let append = |field: u64, digit| Some(field << 5 | DIGITS.binary_search(digit).ok()? as u64);
        let [lane, counter, intended, handed] =
            WIDTHS.map(|width| body.split_off(..width)?.iter().try_fold(0, append));
        Some(Self {
            lane: lane? as u32,
            counter: counter?,
            intended: Instant(intended?),
            handed: Instant(handed?),
        })
    }

    /// Parses a body. Returns `None` if this generator did not create it.
    pub(crate) fn decode(body: &[u8]) -> Option<Self> {
        let word =
            |at: usize| body.get(at..at + 8)?.first_chunk::<8>().map(|bytes| u64::from_be_bytes(*bytes));
        let head = word(0)?;
        if head >> 32 != u64::from(MAGIC) {
            return Self::decode_text(body);
        }
        Some(Self {
            lane: head as u32,
            counter: word(8)?,
            intended: Instant(word(16)?),
            handed: Instant(word(24)?),
        })
    }
}

struct PendingSend {
    id: ClientMsgId,
    counter: u64,
    intended: Instant,
    /// When the send left the client, if the channel's window shows this.
    sent: Option<Instant>,
    is_acked: bool,
    body: Bytes,
    copies: Copies,
}

/// How often to repeat a send.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Copies {
    /// Total number of copies, not counting the first transmission.
    pub(crate) all: u32,
    /// Number of copies that are sent only after the first ack.
    pub(crate) later: u32,
}

/// An expected ack.
pub(crate) struct Acked {
    pub(crate) intended: Instant,
    pub(crate) sent: Instant,
    /// Number of copies to send now.
    pub(crate) later: u32,
    pub(crate) body: Bytes,
}

/// Missing answers to the copies of an acknowledged send.
struct Owed {
    id: ClientMsgId,
    counter: u64,
    left: u32,
    body: Bytes,
}

/// What to do about missing answers to the copies of a send.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Remind {
    /// All copies were answered.
    Settled,
    /// Send this body again, this many times.
    Again(Bytes, u32),
    /// The channel may have forgotten the send. This many answers are waived.
    GiveUp(u32),
}

/// One session's sends into one channel.
pub(crate) struct Lane {
    pub(crate) session: SessionNo,
    pub(crate) channel: ChannelId,
    /// Number of sends so far.
    pub(crate) handed: u64,
    /// Same order as the machine's window: entries are only removed from the front.
    pending: VecDeque<PendingSend>,
    /// Ids by counter, ascending. Even a send without copies can get several answers, because the client repeats it
    /// if the first answer takes long.
    ids: Vec<ClientMsgId>,
    owed: VecDeque<Owed>,
    /// Number in the channel of each send, by counter. 0 means that there is no ack yet.
    pub(crate) seqs: Vec<u64>,
    /// Number of sends that were permanently refused.
    pub(crate) refused: u64,
}

impl Lane {
    pub(crate) fn new(session: SessionNo, channel: ChannelId) -> Self {
        Self {
            session,
            channel,
            handed: 0,
            pending: VecDeque::new(),
            ids: Vec::new(),
            owed: VecDeque::new(),
            seqs: Vec::new(),
            refused: 0,
        }
    }

    /// Records a send with the id `id`.
    pub(crate) fn sent(
        &mut self,
        now: Instant,
        id: ClientMsgId,
        intended: Instant,
        body: Bytes,
        copies: Copies,
    ) {
        let counter = self.handed;
        self.handed += 1;
        self.seqs.push(0);
        let sent = (self.pending.len() < INFLIGHT_PER_CHANNEL_MAX).then_some(now);
        let body = if copies.all > 0 { body } else { Bytes::new() };
        self.ids.push(id);
        self.pending.push_back(PendingSend { id, counter, intended, sent, is_acked: false, body, copies });
    }

    /// Records the first ack of a send. Returns `None` if the ack was not expected.
    pub(crate) fn acked(&mut self, now: Instant, id: ClientMsgId, seq: Seq) -> Option<Acked> {
        let send = self.find(id)?;
        let counter = send.counter as usize;
        let copies = send.copies;
        let body = core::mem::take(&mut send.body);
        let intended = send.intended;
        let sent = send.sent.unwrap_or(now);
        let acked = Acked { intended, sent, later: copies.later, body: body.clone() };
        self.seqs[counter] = seq.0;
        if copies.all > 0 {
            self.owed.push_back(Owed { id, counter: counter as u64, left: copies.all, body });
        }
        self.advance(now);
        Some(acked)
    }

    /// Records a permanent refusal. Returns false if it was not expected.
    pub(crate) fn refused(&mut self, now: Instant, id: ClientMsgId) -> bool {
        let is_known = self.find(id).is_some();
        self.refused += u64::from(is_known);
        self.advance(now);
        is_known
    }

    /// Records the answer to a copy. Returns whether it has the same number as the first answer, or `None` if the
    /// send is unknown.
    pub(crate) fn copy_answered(&mut self, id: ClientMsgId, seq: Seq) -> Option<bool> {
        if let Some(owed) = self.owed.iter_mut().find(|owed| owed.id == id) {
            owed.left = owed.left.saturating_sub(1);
        }
        self.owed.retain(|owed| owed.left > 0);
        let counter = self.ids.binary_search(&id).ok()?;
        Some(self.seqs[counter] == seq.0)
    }

    /// Called some time after the copies of a send were sent.
    pub(crate) fn remind(&mut self, id: ClientMsgId) -> Remind {
        let Some(at) = self.owed.iter().position(|owed| owed.id == id) else { return Remind::Settled };
        let owed = &self.owed[at];
        if self.handed - owed.counter <= REMEMBERED as u64 {
            return Remind::Again(owed.body.clone(), owed.left);
        }
        let left = owed.left;
        self.owed.remove(at);
        Remind::GiveUp(left)
    }

    /// Number of missing answers to copies.
    pub(crate) fn owed(&self) -> u64 {
        self.owed.iter().map(|owed| u64::from(owed.left)).sum()
    }

    /// The intended time of each send without an answer, and when it left the client.
    pub(crate) fn waiting(&self) -> impl Iterator<Item = (Instant, Option<Instant>)> {
        self.pending.iter().filter(|send| !send.is_acked).map(|send| (send.intended, send.sent))
    }

    /// Number of sends without an answer.
    pub(crate) fn unanswered(&self) -> usize {
        self.pending.iter().filter(|send| !send.is_acked).count()
    }

    pub(crate) fn is_quiet(&self) -> bool {
        self.pending.is_empty()
    }

    /// Finds an unanswered send and marks it as answered. Returns `None` if there is no such send.
    fn find(&mut self, id: ClientMsgId) -> Option<&mut PendingSend> {
        let at = self.pending.binary_search_by_key(&id, |send| send.id).ok()?;
        let send = &mut self.pending[at];
        if core::mem::replace(&mut send.is_acked, true) {
            return None;
        }
        Some(send)
    }

    fn advance(&mut self, now: Instant) {
        while self.pending.front().is_some_and(|send| send.is_acked) {
            self.pending.pop_front();
        }
        for send in self.pending.iter_mut().take(INFLIGHT_PER_CHANNEL_MAX) {
            send.sent.get_or_insert(now);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_has_its_stamp_its_size_and_whole_words() {
        let day = Instant::from_millis(86_400_000);
        let stamp = Stamp {
            lane: crate::limits::MEMBERSHIPS_MAX as u32,
            counter: 1 << 30,
            intended: day,
            handed: Instant(day.0 + 1),
        };
        for (len, end) in [(32, ""), (38, "......"), (47, " schön schön.")] {
            let body = stamp.encode_text(len, &["schön".into()]);
            assert_eq!((Stamp::decode(&body), &body[BODY_MIN..]), (Some(stamp), end.as_bytes()));
        }
    }

    #[test]
    fn bodies_carry_their_stamp() {
        let stamp = Stamp { lane: 7, counter: 9, intended: Instant(11), handed: Instant(13) };
        for len in [0, BODY_MIN, 33, 128] {
            let body = stamp.encode(len);
            assert_eq!(body.len(), len.max(BODY_MIN));
            assert_eq!(Stamp::decode(&body), Some(stamp));
        }
        assert_eq!(Stamp::decode(b"from another sender, long enough to be one of ours"), None);
        assert_eq!(Stamp::decode(b""), None);
    }

    #[test]
    fn a_send_that_waits_for_the_window_counts_as_sent_when_the_window_moves() {
        let mut lane = Lane::new(0, ChannelId::NIL);
        for n in 1..=17 {
            let copies = Copies { all: u32::from(n == 17), later: 0 };
            lane.sent(Instant::from_millis(n), ClientMsgId(n), Instant::ZERO, Bytes::new(), copies);
        }
        assert_eq!(
            lane.acked(Instant::from_millis(50), ClientMsgId(1), Seq(1)).expect("sent").sent,
            Instant::from_millis(1)
        );
        assert_eq!(
            lane.acked(Instant::from_millis(60), ClientMsgId(17), Seq(2)).expect("sent").sent,
            Instant::from_millis(50)
        );
        assert!(lane.acked(Instant::from_millis(60), ClientMsgId(17), Seq(2)).is_none());
        assert_eq!(lane.unanswered(), 15);
    }

    #[test]
    fn copies_must_match_until_the_channel_may_have_forgotten_them() {
        let mut lane = Lane::new(0, ChannelId::NIL);
        let send = |lane: &mut Lane, n: u64, all| {
            let copies = Copies { all, later: 0 };
            lane.sent(Instant::ZERO, ClientMsgId(n), Instant::ZERO, Bytes::new(), copies);
            assert!(lane.acked(Instant::ZERO, ClientMsgId(n), Seq(n)).is_some());
        };
        send(&mut lane, 1, 0);
        assert_eq!(
            lane.copy_answered(ClientMsgId(1), Seq(1)),
            Some(true),
            "the client repeated it on its own"
        );
        send(&mut lane, 2, 3);
        assert_eq!(lane.copy_answered(ClientMsgId(2), Seq(2)), Some(true));
        assert_eq!(lane.copy_answered(ClientMsgId(2), Seq(3)), Some(false));
        assert_eq!(lane.copy_answered(ClientMsgId(9), Seq(3)), None);
        assert_eq!((lane.owed(), lane.remind(ClientMsgId(2))), (1, Remind::Again(Bytes::new(), 1)));
        (3..=10).for_each(|n| send(&mut lane, n, 0));
        assert_eq!(lane.remind(ClientMsgId(2)), Remind::GiveUp(1));
        assert_eq!((lane.owed(), lane.remind(ClientMsgId(2))), (0, Remind::Settled));
        assert_eq!(lane.copy_answered(ClientMsgId(2), Seq(2)), Some(true));
    }
}

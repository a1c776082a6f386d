//! Queuing frames in queues, and sending them.
//!
//! | Frames | When the queue is full |
//! |---|---|
//! | answers | always queued: space was reserved when the request was accepted |
//! | deliveries, LAGGED | dropped, and the session is owed one LAGGED per channel (contract C4) |
//! | everything else | the session is closed as a slow consumer, because it causes more output than it reads |

use bytes::Bytes;
use throng_base::{Instant, Key};
use throng_wire::frame::Lagged;
use throng_wire::{ChannelId, Code, Frame, Seq};

use crate::gateway::Gateway;
use crate::gateway::encode::Encoded;
use crate::limits::{OWED_CHANNELS_MAX, QUEUE_SLACK};
use crate::owed::{Debt, Owed};
use crate::session::FLAG_DIRTY;
use crate::session_queue::Lane;

/// Returns what to queue for a session in place of the deliveries of a channel.
#[cfg(feature = "faults")]
pub(crate) type Tamper = Box<dyn FnMut(Key, ChannelId, Bytes) -> Vec<Bytes> + Send>;

impl Gateway {
    /// Returns the unsent bytes of a session in order, for vectored writes.
    pub fn chunks(&self, session: Key) -> impl Iterator<Item = &[u8]> {
        let queue = self.sessions.get(session).and_then(|session| session.queue.as_deref());
        queue.into_iter().flat_map(|queue| queue.chunks())
    }

    /// Returns the number of bytes waiting for a session's transport.
    pub fn queue_len(&self, session: Key) -> usize {
        self.sessions.get(session).map_or(0, |session| session.queued())
    }

    /// Handles a write: the transport accepted the first `written` bytes of [`Gateway::chunks`].
    pub fn handle_written(&mut self, now: Instant, session: Key, written: usize) {
        let Some(record) = self.sessions.get_mut(session) else { return };
        let Some(queue) = &mut record.queue else { return };
        queue.advance(written);
        let owed_channels = queue.owed.channels();
        if queue.is_empty() {
            record.queue = None; // an idle session has no queue
        }
        self.queued -= written;
        if owed_channels > OWED_CHANNELS_MAX {
            return self.close(now, session, Code::SLOW_CONSUMER);
        }
        self.pay(now, session);
        self.unpark(now, session);
    }

    /// Appends up to `max` unsent bytes to `out` and counts them as sent. For transports that copy anyway (TLS, QUIC).
    pub fn pull(&mut self, now: Instant, session: Key, out: &mut Vec<u8>, max: usize) -> usize {
        let before = out.len();
        for chunk in self.chunks(session) {
            let room = max - (out.len() - before);
            out.extend_from_slice(&chunk[..chunk.len().min(room)]);
            if chunk.len() >= room {
                break;
            }
        }
        let taken = out.len() - before;
        self.handle_written(now, session, taken);
        taken
    }

    /// Queues bytes at the end, regardless of limits.
    pub(crate) fn push(&mut self, now: Instant, key: Key, bytes: Bytes) {
        self.push_on(now, key, Lane::Ordered, bytes);
    }

    pub(crate) fn push_on(&mut self, now: Instant, key: Key, lane: Lane, bytes: Bytes) {
        let stamp = self.stamp(now);
        let Some(session) = self.sessions.get_mut(key) else { return };
        self.queued += bytes.len();
        let had_queue = session.queue.is_some();
        session.queue.get_or_insert_default().push(bytes, lane, stamp);
        if session.raise(FLAG_DIRTY) {
            self.dirty.push_back(key);
            if had_queue {
                self.note_backlog(now, key);
            }
        }
        self.arm_age(now, key);
    }

    /// Queues an answer for which space was reserved.
    pub(crate) fn answer(&mut self, now: Instant, key: Key, frame: &Frame<'_>) {
        let Some(session) = self.sessions.get(key).filter(|session| session.is_open()) else { return };
        let bytes = Encoded::of(frame).on(session.transport);
        self.push_on(now, key, Lane::of(frame), bytes);
    }

    /// Queues a frame without a reservation. A session that causes more of these than it reads is closed.
    pub(crate) fn push_unreserved(&mut self, now: Instant, key: Key, frame: &Frame<'_>) {
        let Some(session) = self.sessions.get(key) else { return };
        let bytes = Encoded::of(frame).on(session.transport);
        self.push_bytes_unreserved(now, key, Lane::of(frame), bytes);
    }

    /// Does the same as [`Gateway::push_unreserved`] for bytes that are already encoded or are not a frame (WebSocket
    /// pings and pongs).
    pub(crate) fn push_bytes_unreserved(&mut self, now: Instant, key: Key, lane: Lane, bytes: Bytes) {
        let Some(session) = self.sessions.get(key) else { return };
        // An unauthenticated session is only sent WELCOME and pongs.
        let answers = if session.is_open() { self.config.queue_bytes + self.config.answer_bytes } else { 0 };
        if session.promised() > answers * session.growth() + 2 * QUEUE_SLACK {
            return self.close(now, key, Code::SLOW_CONSUMER);
        }
        self.push_on(now, key, lane, bytes);
    }

    /// Queues deliveries up to `seq`, or drops them and owes the session a LAGGED.
    pub(crate) fn deliver_to(
        &mut self,
        now: Instant,
        key: Key,
        channel: ChannelId,
        seq: Seq,
        frame: &Encoded,
    ) {
        let Some(session) = self.sessions.get_mut(key).filter(|session| session.is_open()) else { return };
        let held = session.footprint();
        let len = frame.len(session.transport);
        let loop_is_full = self.queued + len > self.config.queued_total;
        let is_full = held > 0 && (loop_is_full || held + len > self.config.queue_bytes);
        // An owed LAGGED has to go first, or the client would see the channel's head move backwards.
        if is_full || session.queue.as_ref().is_some_and(|queue| queue.owed.has_head(&channel)) {
            session.queue.get_or_insert_default().owed.add_head(channel, seq);
            self.counters.deliveries_dropped += frame.frames();
            return;
        }
        self.counters.deliveries += frame.frames();
        let bytes = frame.on(session.transport);
        #[cfg(feature = "faults")]
        if let Some(tamper) = &mut self.tamper {
            let frames = tamper(key, channel, bytes);
            return frames.into_iter().for_each(|bytes| self.push_on(now, key, Lane::Delivery, bytes));
        }
        self.push_on(now, key, Lane::Delivery, bytes);
    }

    /// Passes all deliveries through `tamper`, to test clients against a faulty server.
    #[cfg(feature = "faults")]
    pub fn tamper_with_deliveries(&mut self, tamper: Tamper) {
        self.tamper = Some(tamper);
    }

    /// Announces events of a subscribed channel, now or as soon as there is space.
    pub(crate) fn lag(&mut self, now: Instant, key: Key, channel: ChannelId, head: Seq) {
        self.send_owed_digest(now, key, channel); // it has older events (SPEC W-DIG-2)
        self.owe(now, key, |owed| owed.add_head(channel, head));
    }

    /// Adds to the debts of a session, and pays them if there is space.
    pub(crate) fn owe(&mut self, now: Instant, key: Key, add: impl FnOnce(&mut Owed)) {
        let Some(session) = self.sessions.get_mut(key).filter(|session| session.is_open()) else { return };
        add(&mut session.queue.get_or_insert_default().owed);
        self.pay(now, key);
    }

    /// Sends a LAGGED that makes the client sync its inbox.
    pub(crate) fn lag_all(&mut self, now: Instant, key: Key) {
        let Some(session) = self.sessions.get(key).filter(|session| session.is_open()) else { return };
        let lagged = Lagged::All { user_seq: session.registration.user_seq() };
        self.counters.lagged += 1;
        self.push_unreserved(now, key, &Frame::Lagged(lagged));
    }

    /// Sends the LAGGED frames that are owed, once half of the queue is free. With less room, their heads would soon be out
    /// of date.
    fn pay(&mut self, now: Instant, key: Key) {
        let mut room = self.config.queue_bytes / 2;
        while let Some(debt) = self.next_debt(key, room) {
            room = self.config.queue_bytes;
            match debt {
                Debt::Head(channel, head) => {
                    self.counters.lagged += 1;
                    self.push_unreserved(now, key, &Frame::Lagged(Lagged::Channel { channel, head }));
                }
                Debt::Inbox => self.lag_all(now, key),
            }
        }
    }

    /// Takes a debt of a session whose queue holds at most `room` bytes.
    fn next_debt(&mut self, key: Key, room: usize) -> Option<Debt> {
        let queue = self.sessions.get_mut(key)?.queue.as_mut()?;
        (queue.footprint() <= room).then(|| queue.owed.pop()).flatten()
    }
}

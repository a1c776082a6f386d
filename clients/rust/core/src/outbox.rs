//! The sends of one channel, in the order of their ids.
//!
//! ```text
//!   Ready ──transmit──► InFlight ──ACK or final refusal──► Done (leaves when everything before it is done)
//!     ▲                    │
//!     └── refusal to retry, time-out, lost connection ────┘   always under the same id
//! ```
//!
//! The window is the first `w` entries, *including* those that are already done. So fewer than 16 ids of this channel
//! lie between the oldest unanswered send and the newest transmitted one (SPEC W-PUB-7). It is not enough to count
//! unanswered sends: if send 1 is refused and 2 to 17 are stored, the shard would have to forget one of them to store
//! 1.

use std::collections::VecDeque;

use core::time::Duration;
use throng_base::Instant;
use throng_wire::limits::INFLIGHT_PER_CHANNEL_MAX;
use throng_wire::{Attempt, ClientMsgId, Code, Content};

use crate::saved::SavedSend;
use crate::uplink::Question;

/// Why a send that names an event is given up after a restore.
pub const RESTORED: &str = "The server was restored from a backup, so this may name another message now. Look at the chat, and do it again.";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Ready,
    InFlight(Question),
    Done,
}

/// One send.
#[derive(Clone, Debug)]
pub(crate) struct Send {
    pub(crate) id: ClientMsgId,
    pub(crate) content: Content,
    phase: Phase,
    /// Whether an earlier attempt may have been stored (SPEC W-PUB-13).
    pub(crate) may_be_stored: bool,
    /// Position at which it ended when it was first sent on this connection ([`crate::uplink::Uplink::position`]), or
    /// 0 if it has not been sent.
    position: u64,
}

impl Send {
    pub(crate) fn new(id: ClientMsgId, content: Content) -> Self {
        Self { id, content, phase: Phase::Ready, may_be_stored: false, position: 0 }
    }

    /// Restores a saved send. It may have been transmitted before it was saved.
    pub(crate) fn restore(saved: &SavedSend) -> Self {
        let phase = if saved.answered { Phase::Done } else { Phase::Ready };
        let send = Self::new(saved.client_msg_id, saved.content.clone());
        Self { phase, may_be_stored: true, ..send }
    }

    pub(crate) fn is_answered(&self) -> bool {
        self.phase == Phase::Done
    }
}

/// The sends of one channel.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outbox {
    /// Invariant: sorted by id, and the first entry is not done.
    queue: VecDeque<Send>,
    /// Nothing is transmitted before this instant, so that sends that were refused together are repeated in order.
    pause: Option<Instant>,
    /// Number of refusals in a row, for the backoff.
    tries: u32,
    /// Invariant: number of sends that were transmitted and not yet answered.
    in_flight: usize,
}

impl Outbox {
    pub(crate) fn push(&mut self, send: Send) {
        assert!(
            self.queue.back().is_none_or(|last| last.id < send.id),
            "ids rise per device, so per channel too"
        );
        if send.is_answered() && self.queue.is_empty() {
            return; // no earlier send waits, so its place in the window is free
        }
        self.queue.push_back(send);
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.queue.is_empty()
    }

    /// Number of sends that were transmitted and not yet answered.
    pub(crate) fn in_flight(&self) -> usize {
        self.in_flight
    }

    /// Whether there is a send to transmit now.
    pub(crate) fn has_work(&self, window: usize, now: Instant) -> bool {
        self.pause.is_none_or(|until| until <= now)
            && self
                .queue
                .iter()
                .take(window.min(INFLIGHT_PER_CHANNEL_MAX))
                .any(|send| send.phase == Phase::Ready)
    }

    /// Takes the next send to transmit. The frame begins at `position`.
    pub(crate) fn transmit(&mut self, window: usize, question: Question, position: u64) -> Option<&Send> {
        if self.pause.is_some_and(|until| until > question.since) {
            return None;
        }
        self.pause = None;
        let window = window.min(INFLIGHT_PER_CHANNEL_MAX);
        let send = self.queue.iter_mut().take(window).find(|send| send.phase == Phase::Ready)?;
        send.phase = Phase::InFlight(question);
        if send.position == 0 {
            send.position = position + send.content.len() as u64;
        }
        self.in_flight += 1;
        Some(send)
    }

    /// Describes this attempt for PUBLISH: where the window begins, which earlier send must be stored first, and
    /// whether it is a retry.
    pub(crate) fn attempt(&self, id: ClientMsgId, in_order: bool) -> Attempt {
        let window = || self.queue.iter().take_while(|send| send.id <= id);
        let before = window().filter(|send| send.id < id && send.phase != Phase::Done).last();
        Attempt {
            oldest: window().next().map_or(id, |send| send.id),
            after: before.filter(|_| in_order).map(|send| send.id),
            is_retry: window().last().is_none_or(|send| send.id != id || send.may_be_stored),
        }
    }

    /// Whether a send is waiting to be transmitted.
    pub(crate) fn is_waiting(&self, id: ClientMsgId) -> bool {
        self.position(id).is_some_and(|at| self.queue[at].phase == Phase::Ready)
    }

    /// Marks a send as answered. Returns the size of its content and the position up to which the server has received
    /// everything, or `None` if the send is unknown or already done.
    pub(crate) fn finish(&mut self, id: ClientMsgId) -> Option<(usize, u64)> {
        let at = self.position(id)?;
        let send = &mut self.queue[at];
        if send.phase == Phase::Done {
            return None;
        }
        self.in_flight -= usize::from(send.phase != Phase::Ready);
        send.phase = Phase::Done;
        let content = core::mem::take(&mut send.content);
        let position = send.position;
        self.tries = 0;
        while self.queue.front().is_some_and(|send| send.phase == Phase::Done) {
            self.queue.pop_front();
        }
        if self.queue.is_empty() {
            self.queue = VecDeque::new(); // an idle machine owns no buffer
        }
        Some((content.len(), position))
    }

    /// Schedules a refused send for another attempt. `delay` maps the number of refusals in a row to a pause of the
    /// whole channel. Returns false if the send is not in flight.
    pub(crate) fn refused(
        &mut self,
        id: ClientMsgId,
        code: Code,
        now: Instant,
        delay: impl FnOnce(u32) -> Duration,
    ) -> bool {
        let Some(at) = self.position(id) else { return false };
        let send = &mut self.queue[at];
        let Phase::InFlight(_) = send.phase else { return false };
        send.phase = Phase::Ready;
        send.may_be_stored |= !code.changed_nothing();
        self.in_flight -= 1;
        // Refusals that arrive during the pause belong to the same burst and do not extend it.
        if self.pause.is_none_or(|until| until <= now) {
            self.pause = Some(now + delay(self.tries));
            self.tries = self.tries.saturating_add(1);
        }
        true
    }

    /// Marks everything in flight for transmission on the next connection.
    pub(crate) fn connection_lost(&mut self) {
        for send in &mut self.queue {
            send.position = 0;
            if let Phase::InFlight(_) = send.phase {
                send.phase = Phase::Ready;
                send.may_be_stored = true;
            }
        }
        self.in_flight = 0;
        self.pause = None;
    }

    /// Ends a pause that is over, and marks sends whose answer was lost for retransmission. `settled` is
    /// [`crate::uplink::Uplink::settled`].
    pub(crate) fn expire(&mut self, now: Instant, settled: Instant) {
        self.pause = self.pause.filter(|&until| until > now);
        for send in self.queue.iter_mut().take(INFLIGHT_PER_CHANNEL_MAX) {
            if let Phase::InFlight(question) = &mut send.phase
                && question.is_lost(now, settled)
            {
                send.phase = Phase::Ready;
                send.may_be_stored = true;
                self.in_flight -= 1;
            }
        }
    }

    /// When to call [`Outbox::expire`] next.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        let oldest = self.queue.iter().take(INFLIGHT_PER_CHANNEL_MAX).filter_map(|send| match send.phase {
            Phase::InFlight(question) => Some(question.look_at),
            Phase::Ready | Phase::Done => None,
        });
        oldest.chain(self.pause).min()
    }

    /// All sends in the queue, sorted by id. Includes sends that are done, because they count towards the window.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Send> {
        self.queue.iter()
    }

    fn position(&self, id: ClientMsgId) -> Option<usize> {
        self.queue.binary_search_by_key(&id, |send| send.id).ok()
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;

    const TIMEOUT: Duration = Duration::from_secs(10);

    fn outbox(n: u64) -> Outbox {
        let mut outbox = Outbox::default();
        (1..=n).for_each(|id| outbox.push(Send::new(ClientMsgId(id), Bytes::from_static(b"x").into())));
        outbox
    }

    fn transmit_all(outbox: &mut Outbox, now: Instant) -> Vec<u64> {
        let question = Question::new(now, TIMEOUT);
        core::iter::from_fn(|| outbox.transmit(16, question, 0).map(|send| send.id.0)).collect()
    }

    #[test]
    fn the_window_spans_sixteen_ids_even_when_the_middle_is_done() {
        let mut outbox = outbox(40);
        assert_eq!(transmit_all(&mut outbox, Instant::ZERO), (1..=16).collect::<Vec<_>>());
        (2..=16).for_each(|id| assert_eq!(outbox.finish(ClientMsgId(id)), Some((1, 1))));
        assert_eq!(
            transmit_all(&mut outbox, Instant::ZERO),
            [],
            "1 is unanswered: 17 would push it out of memory"
        );
        assert_eq!(outbox.finish(ClientMsgId(1)), Some((1, 1)));
        assert_eq!(transmit_all(&mut outbox, Instant::ZERO), (17..=32).collect::<Vec<_>>());
    }

    #[test]
    fn sends_that_are_not_in_flight_are_waiting() {
        let mut outbox = outbox(17);
        assert!(outbox.is_waiting(ClientMsgId(1)));
        transmit_all(&mut outbox, Instant::ZERO);
        assert!(!outbox.is_waiting(ClientMsgId(16)) && outbox.is_waiting(ClientMsgId(17)));
        outbox.finish(ClientMsgId(1));
        assert!(!outbox.is_waiting(ClientMsgId(1)));
        outbox.refused(ClientMsgId(2), Code::BUSY, Instant::ZERO, |_| Duration::ZERO);
        assert!(outbox.is_waiting(ClientMsgId(2)));
    }

    #[test]
    fn refused_sends_pause_the_channel_and_are_repeated_in_order_under_their_ids() {
        let mut outbox = outbox(3);
        transmit_all(&mut outbox, Instant::ZERO);
        for id in [3, 1] {
            assert!(outbox.refused(ClientMsgId(id), Code::BUSY, Instant::ZERO, |_| Duration::from_secs(1)));
        }
        assert_eq!(transmit_all(&mut outbox, Instant::from_millis(999)), []);
        assert_eq!(outbox.deadline(), Some(Instant::from_millis(1000)));
        assert_eq!(transmit_all(&mut outbox, Instant::from_millis(1000)), [1, 3]);
    }

    #[test]
    fn silence_and_lost_connections_make_sends_ready_again() {
        let mut outbox = outbox(2);
        transmit_all(&mut outbox, Instant::ZERO);
        let settled = Instant::from_millis(1);
        outbox.expire(Instant::from_millis(9_999), settled);
        assert_eq!(transmit_all(&mut outbox, Instant::from_millis(9_999)), []);
        outbox.expire(Instant::from_millis(10_000), settled);
        assert_eq!(transmit_all(&mut outbox, Instant::from_millis(10_000)), [1, 2]);
        outbox.connection_lost();
        assert_eq!(transmit_all(&mut outbox, Instant::from_millis(10_001)), [1, 2]);
    }

    /// SPEC W-PUB-7, W-PUB-12, W-PUB-13.
    #[test]
    fn an_attempt_carries_the_window_the_previous_send_and_whether_it_may_be_a_repeat() {
        let id = ClientMsgId;
        let mut outbox = outbox(4);
        transmit_all(&mut outbox, Instant::ZERO);
        assert_eq!(outbox.attempt(id(1), true), Attempt::first(id(1)));
        let third = Attempt { oldest: id(1), after: Some(id(2)), is_retry: false };
        assert_eq!(outbox.attempt(id(3), true), third);
        outbox.finish(id(2));
        assert_eq!(outbox.attempt(id(3), true), Attempt { after: Some(id(1)), ..third });
        assert_eq!(outbox.attempt(id(3), false), Attempt { after: None, ..third });
        assert!(outbox.refused(id(3), Code::BUSY, Instant::ZERO, |_| Duration::ZERO));
        assert!(!outbox.attempt(id(3), true).is_retry, "BUSY: nothing was done");
        outbox.finish(id(1));
        assert!(outbox.refused(id(4), Code::UNAVAILABLE, Instant::ZERO, |_| Duration::ZERO));
        assert_eq!(
            outbox.attempt(id(4), true),
            Attempt { oldest: id(3), after: Some(id(3)), is_retry: true }
        );
        outbox.connection_lost();
        assert_eq!(outbox.attempt(id(3), true), Attempt::first(id(3)), "it was not in flight");
    }

    #[test]
    fn a_second_answer_is_not_counted() {
        let mut outbox = outbox(1);
        transmit_all(&mut outbox, Instant::ZERO);
        assert_eq!(outbox.finish(ClientMsgId(1)), Some((1, 1)));
        assert_eq!(outbox.finish(ClientMsgId(1)), None);
        assert!(!outbox.refused(ClientMsgId(1), Code::BUSY, Instant::ZERO, |_| Duration::ZERO));
        assert!(outbox.is_empty());
    }
}

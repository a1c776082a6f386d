//! The queue of one session: bytes waiting to be sent, and the LAGGED frames that it is owed.

use std::collections::VecDeque;

use bytes::Bytes;
use throng_wire::frame::ErrorScope;
use throng_wire::link::Op;
use throng_wire::{Frame, RequestId};

use crate::limits::OVERTAKING_MAX;
use crate::owed::Owed;
use crate::stamp::Stamp;

/// Frames in the order in which they are sent. A session has a queue only while something is queued or owed.
///
/// ```text
///   front (may be partly sent) │ answers, pages, … │ deliveries
///                                                  ▲
///                              urgent frames go here, at most OVERTAKING_MAX bytes of them
/// ```
#[derive(Debug, Default)]
pub(crate) struct SessionQueue {
    segments: VecDeque<Segment>,
    /// Number of deliveries at the end of `segments`.
    deliveries: usize,
    /// Bytes that have overtaken the first of these deliveries.
    overtaken: usize,
    /// Invariant: the sum of the segments' lengths minus `front_sent`.
    bytes: usize,
    /// Bytes of the first segment that have been sent.
    front_sent: usize,
    pub(crate) owed: Owed,
    /// Requests waiting until there is space for their large answers. Invariant: together with those in flight, at most
    /// the limit on unanswered requests.
    parked: VecDeque<(RequestId, Op)>,
}

/// Priority of a frame. Frames of the same lane keep their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lane {
    /// Overtakes deliveries, because it is small and the client is waiting for it.
    Urgent,
    /// Keeps its place in the queue.
    Ordered,
    /// Events, and LAGGED, which must stay in order with them (SPEC W-LAG-1).
    Delivery,
}

impl Lane {
    /// Returns the lane of a frame. SPEC W-DEL-3, W-ORD-6: an ACK may come before or after the event itself, and
    /// answers may come in any order.
    pub(crate) fn of(frame: &Frame<'_>) -> Self {
        match frame {
            Frame::Ack(_) | Frame::Ping(_) | Frame::Pong(_) | Frame::Goaway(_) => Self::Urgent,
            Frame::Expiring(_) | Frame::Renewed(_) => Self::Urgent,
            Frame::Error(error) if matches!(error.scope, ErrorScope::Publish(..)) => Self::Urgent,
            Frame::Deliver(_)
            | Frame::Digest(_)
            | Frame::Lagged(_)
            | Frame::TypingUpdate(_)
            | Frame::Signaled(_)
            | Frame::SeenBy(_) => Self::Delivery,
            _ => Self::Ordered,
        }
    }
}

#[derive(Debug)]
struct Segment {
    bytes: Bytes,
    queued_at: Stamp,
}

/// Memory used by a queued frame in addition to its bytes: its segment, in a queue that grows by a quarter at a time,
/// and the reference count of the shared bytes.
const SEGMENT_COST: usize = size_of::<Segment>() * 5 / 4 + 24;

impl SessionQueue {
    pub(crate) fn bytes(&self) -> usize {
        self.bytes
    }

    /// Returns the memory used, in bytes. Frames shared with other sessions count in full.
    pub(crate) fn footprint(&self) -> usize {
        self.bytes + self.segments.len() * SEGMENT_COST
    }

    pub(crate) fn push(&mut self, bytes: Bytes, lane: Lane, now: Stamp) {
        if bytes.is_empty() {
            return;
        }
        if self.segments.len() == self.segments.capacity() {
            self.segments.reserve_exact((self.segments.len() / 4).max(4));
        }
        self.bytes += bytes.len();
        let overtakes = lane == Lane::Urgent && self.overtaken + bytes.len() <= OVERTAKING_MAX;
        if overtakes && self.deliveries > 0 {
            // A frame that is partly sent has to be finished first.
            let at = (self.segments.len() - self.deliveries).max(usize::from(self.front_sent > 0));
            self.overtaken += bytes.len();
            self.deliveries = self.segments.len() - at;
            self.segments.insert(at, Segment { bytes, queued_at: now });
            return;
        }
        self.segments.push_back(Segment { bytes, queued_at: now });
        if lane == Lane::Delivery {
            self.deliveries += 1;
        } else {
            self.count_deliveries(0);
        }
    }

    fn count_deliveries(&mut self, deliveries: usize) {
        if deliveries < self.deliveries {
            self.overtaken = 0;
        }
        self.deliveries = deliveries;
    }

    /// Returns when the oldest unsent byte was queued.
    pub(crate) fn oldest(&self) -> Option<Stamp> {
        let first_delivery = self.segments.get(self.segments.len() - self.deliveries);
        let oldest = self.segments.front().into_iter().chain(first_delivery);
        oldest.map(|segment| segment.queued_at).min()
    }

    /// Returns the unsent bytes in order.
    pub(crate) fn chunks(&self) -> impl Iterator<Item = &[u8]> {
        self.segments.iter().enumerate().map(|(i, segment)| match i {
            0 => &segment.bytes[self.front_sent..],
            _ => &segment.bytes[..],
        })
    }

    /// Removes the first `written` bytes, which have been sent.
    pub(crate) fn advance(&mut self, written: usize) {
        assert!(written <= self.bytes, "a driver cannot write more than it was given");
        self.bytes -= written;
        let mut left = written + self.front_sent;
        while let Some(front) = self.segments.front() {
            if left < front.bytes.len() {
                break;
            }
            left -= front.bytes.len();
            self.segments.pop_front();
        }
        self.front_sent = left;
        self.count_deliveries(self.deliveries.min(self.segments.len()));
        assert!(!self.segments.is_empty() || (left == 0 && self.bytes == 0), "bytes are counted right");
    }

    /// Discards everything except a frame that is partly sent, so that a final CLOSE starts at a frame boundary.
    /// Returns the number of bytes freed.
    pub(crate) fn truncate(&mut self) -> usize {
        let before = self.bytes;
        self.segments.truncate(usize::from(self.front_sent > 0));
        self.count_deliveries(self.deliveries.min(self.segments.len()));
        self.bytes = self.segments.front().map_or(0, |front| front.bytes.len() - self.front_sent);
        self.owed = Owed::default();
        before - self.bytes
    }

    /// Holds a request back until there is space for its answer.
    pub(crate) fn park(&mut self, request: RequestId, op: Op) {
        self.parked.push_back((request, op));
    }

    pub(crate) fn first_parked(&self) -> Option<&Op> {
        self.parked.front().map(|(_, op)| op)
    }

    pub(crate) fn unpark(&mut self) -> Option<(RequestId, Op)> {
        self.parked.pop_front()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.segments.is_empty() && self.owed.is_empty() && self.parked.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_leave_in_order_however_the_writes_are_split() {
        let mut queue = SessionQueue::default();
        for text in ["one", "two", "three", ""] {
            queue.push(Bytes::from_static(text.as_bytes()), Lane::Ordered, Stamp(1));
        }
        let mut sent = Vec::new();
        for step in [1, 4, 0, 2, 4] {
            let all: Vec<u8> = queue.chunks().flatten().copied().collect();
            sent.extend_from_slice(&all[..step]);
            queue.advance(step);
            assert_eq!(queue.bytes(), 11 - sent.len());
        }
        assert_eq!((sent.as_slice(), queue.is_empty()), (&b"onetwothree"[..], true));
    }

    #[test]
    fn truncation_keeps_a_partly_written_segment() {
        let mut queue = SessionQueue::default();
        queue.push(Bytes::from_static(b"abc"), Lane::Delivery, Stamp(1));
        queue.push(Bytes::from_static(b"def"), Lane::Delivery, Stamp(2));
        queue.advance(1);
        assert_eq!((queue.truncate(), queue.bytes()), (3, 2));
        queue.advance(2);
        queue.push(Bytes::from_static(b"ghi"), Lane::Ordered, Stamp(3));
        assert_eq!((queue.truncate(), queue.is_empty()), (3, true));
    }

    /// Returns everything queued, as text.
    fn text(queue: &SessionQueue) -> String {
        String::from_utf8(queue.chunks().flatten().copied().collect()).expect("ASCII")
    }

    #[test]
    fn urgent_frames_overtake_only_deliveries() {
        let mut queue = SessionQueue::default();
        let steps = [("D1 ", Lane::Delivery), ("P ", Lane::Ordered), ("D2 ", Lane::Delivery)];
        for (text, lane) in steps {
            queue.push(Bytes::from_static(text.as_bytes()), lane, Stamp(1));
        }
        for (at, name) in ["A1 ", "A2 "].into_iter().enumerate() {
            queue.push(Bytes::from_static(name.as_bytes()), Lane::Urgent, Stamp(5 + at as u32));
        }
        queue.push(Bytes::from_static(b"D3 "), Lane::Delivery, Stamp(7));
        assert_eq!(text(&queue), "D1 P A1 A2 D2 D3 ");
        queue.advance("D1 P A1 A2 D".len());
        queue.push(Bytes::from_static(b"A3 "), Lane::Urgent, Stamp(8));
        assert_eq!(text(&queue), "2 A3 D3 ", "a frame that is partly out is finished first");
        assert_eq!(queue.oldest(), Some(Stamp(1)));
        queue.advance(2);
        assert_eq!(queue.oldest(), Some(Stamp(7)), "the delivery is older than what overtook it");
    }

    #[test]
    fn a_delivery_is_not_overtaken_forever() {
        let mut queue = SessionQueue::default();
        queue.push(Bytes::from_static(b"D"), Lane::Delivery, Stamp(1));
        for _ in 0..OVERTAKING_MAX {
            queue.push(Bytes::from_static(b"AA"), Lane::Urgent, Stamp(2));
        }
        assert_eq!(text(&queue).find('D'), Some(OVERTAKING_MAX));
        assert_eq!(queue.bytes(), 1 + 2 * OVERTAKING_MAX);
    }
}

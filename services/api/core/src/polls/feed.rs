//! A session's view of one channel, and its difference from a client's cursor.

use std::collections::VecDeque;

use throng_base::Instant;
use throng_wire::frame::{Lagged, Progress, SeenBy, TypingUpdate};
use throng_wire::{ChannelId, Frame, MemberNo, Seq};

use super::cursors::{Followed, digest};
use super::mirror::{Ticket, append};
use crate::limits::{POLL_EVENT_LIFE, POLL_EVENT_OVERHEAD, POLL_TYPING_LIFE};

/// The state of a subscription, as a request sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Following {
    /// The shard has not confirmed it yet.
    Pending,
    /// The channel has this head, and the session learns of every later event.
    At(Seq),
    /// The user is not a member.
    Refused,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    /// Not subscribed. The shard may be asked from this time on.
    Idle(Instant),
    Asking,
    Live,
    /// The shard has refused. Requests with a later ticket ask again.
    Refused(Ticket),
}

#[derive(Debug)]
pub(super) struct Feed {
    pub(super) standing: Standing,
    pub(super) head: Seq,
    /// The event by which the user has left; 0 for a member.
    pub(super) left_at: Seq,
    /// Whether a client wants the events as frames.
    pub(super) keeps_events: bool,
    /// Consecutive DELIVER frames, and when they arrived.
    events: VecDeque<(Seq, Instant, Box<[u8]>)>,
    /// The members who are typing, and the time of that report. `None` before the first report.
    pub(super) typing: Option<(Vec<MemberNo>, Instant)>,
    /// The flag `stopped` of a TYPING that waits for the subscription (SPEC W-TYP-1).
    pub(super) deferred_typing: Option<bool>,
    /// In the order of the members' numbers.
    pub(super) marks: Vec<(MemberNo, Progress)>,
    /// When a mark that the session already had has last risen.
    marks_rose_at: Instant,
    pub(super) used_at: Instant,
}

impl Feed {
    pub(super) fn new(now: Instant) -> Self {
        Self {
            standing: Standing::Idle(now),
            head: Seq(0),
            left_at: Seq(0),
            keeps_events: false,
            events: VecDeque::new(),
            typing: None,
            deferred_typing: None,
            marks: Vec::new(),
            marks_rose_at: Instant::ZERO,
            used_at: now,
        }
    }

    /// Keeps a DELIVER if it fits into `room`, which is the number of bytes that the session may still keep.
    pub(super) fn keep(&mut self, now: Instant, seq: Seq, frame: &[u8], room: &mut usize) {
        if self.events.back().is_some_and(|(last, ..)| last.next() != seq) {
            self.forget_through(Seq(u64::MAX), room);
        }
        let size = frame.len() + POLL_EVENT_OVERHEAD;
        while size > *room
            && let Some(&(oldest, ..)) = self.events.front()
        {
            self.forget_through(oldest, room);
        }
        if size <= *room {
            *room -= size;
            self.events.push_back((seq, now, frame.into()));
        }
    }

    pub(super) fn forget_through(&mut self, seq: Seq, room: &mut usize) {
        while let Some((.., frame)) = self.events.pop_front_if(|(oldest, ..)| *oldest <= seq) {
            *room += frame.len() + POLL_EVENT_OVERHEAD;
        }
        if self.events.is_empty() {
            self.events = VecDeque::new();
        }
    }

    /// Drops the events whose content may have been erased without the session's knowledge.
    pub(super) fn forget_stale(&mut self, now: Instant, room: &mut usize) {
        let has_missed = self.events.back().is_some_and(|(last, ..)| *last < self.head);
        let stale =
            self.events.iter().take_while(|(_, at, _)| has_missed || now.since(*at) > POLL_EVENT_LIFE);
        self.forget_through(stale.last().map_or(Seq(0), |(seq, ..)| *seq), room);
    }

    /// Merges marks, and adds at most `room` further members.
    pub(super) fn mark(&mut self, now: Instant, marks: &[(MemberNo, Progress)], mut room: usize) {
        for &(member, progress) in marks {
            match self.marks.binary_search_by_key(&member, |(member, _)| *member) {
                Ok(at) if self.marks[at].1.max(progress) != self.marks[at].1 => {
                    self.marks[at].1 = self.marks[at].1.max(progress);
                    self.marks_rose_at = now;
                }
                Err(at) if room > 0 => {
                    room -= 1;
                    self.marks.insert(at, (member, progress));
                }
                _ => {}
            }
        }
    }

    /// Returns who is typing, unless that is not known.
    pub(super) fn typists(&self, now: Instant) -> Option<&[MemberNo]> {
        let report = self.typing.as_ref().filter(|(_, at)| now.since(*at) < POLL_TYPING_LIFE);
        report.map(|(members, _)| &members[..])
    }

    /// Appends the events that a client lacks, or announces them (SPEC W-POLL-3).
    pub(super) fn write_events(&self, client: &mut Followed, out: &mut Vec<u8>) {
        for (seq, _, frame) in &self.events {
            if *seq == client.position.next() {
                out.extend_from_slice(frame);
                client.position = *seq;
            }
        }
        announce(client, self.head, out);
    }

    /// Appends the typing and the marks that a client lacks. `since` is when its request began.
    pub(super) fn write_hints(&self, now: Instant, since: Instant, client: &mut Followed, out: &mut Vec<u8>) {
        let channel = client.channel;
        if let Some(members) = self.typists(now) {
            let bytes = members.iter().flat_map(|member| member.0.to_be_bytes());
            let typing = if members.is_empty() { 0 } else { digest(bytes).max(1) };
            // Clients need the repetitions of a list (SPEC W-TYP-5).
            let is_repeated = typing != 0 && self.typing.as_ref().is_some_and(|(_, at)| *at > since);
            if typing != client.typing || is_repeated {
                client.typing = typing;
                append(out, &Frame::TypingUpdate(TypingUpdate { channel, members: members.to_vec() }));
            }
        }
        // Another gateway may have sent marks of members that this one does not know.
        let marks = self.marks.iter().flat_map(|(_, marks)| [marks.read.0, marks.received.0]);
        let sum = marks.fold(0, u64::saturating_add);
        if sum > client.marks || self.marks_rose_at > since {
            client.marks = client.marks.max(sum);
            append(out, &Frame::SeenBy(SeenBy { channel, marks: self.marks.clone() }));
        }
    }
}

/// Appends a LAGGED if a client does not know of this event.
pub(super) fn announce(client: &mut Followed, head: Seq, out: &mut Vec<u8>) {
    if head > client.position {
        client.position = head;
        lagged(client.channel, head, out);
    }
}

pub(super) fn lagged(channel: ChannelId, head: Seq, out: &mut Vec<u8>) {
    append(out, &Frame::Lagged(Lagged::Channel { channel, head }));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_that_are_no_longer_kept_are_announced() {
        // SPEC W-POLL-3.
        let mut feed = Feed::new(Instant::ZERO);
        let mut room = 3 * (1 + POLL_EVENT_OVERHEAD);
        (1..=5).for_each(|seq| feed.keep(Instant::ZERO, Seq(seq), &[seq as u8], &mut room));
        feed.head = Seq(5);
        let answer = |position| {
            let mut client = Followed { position: Seq(position), ..Followed::default() };
            let mut out = Vec::new();
            feed.write_events(&mut client, &mut out);
            assert_eq!(client.position, Seq(5));
            out
        };
        let mut announced = Vec::new();
        lagged(ChannelId::NIL, Seq(5), &mut announced);
        assert_eq!([answer(1), answer(2), answer(4), answer(5)], [announced, vec![3, 4, 5], vec![5], vec![]]);
        feed.forget_through(Seq(5), &mut room);
        assert_eq!(room, 3 * (1 + POLL_EVENT_OVERHEAD));
    }
}

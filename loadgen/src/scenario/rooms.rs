//! Rooms are groups of sessions that share a channel. Each session must receive all events of its room, once and in
//! order.
//!
//! The first session of a room creates the channel and writes. The others listen; in some scenarios, the first does
//! too.

use std::collections::VecDeque;
use std::time::Duration;

use bytes::Bytes;
use throng_base::Instant;
use throng_client_core::{ClientEvent, RequestError, Start};
use throng_wire::frame::{ChannelClass, Create, Join, Op};
use throng_wire::limits::CREATE_MEMBERS_MAX;
use throng_wire::{ChannelId, ClientMsgId, Event, EventKind, Seq, UserId};

use super::driver::{Driver, Task};
use crate::check::Checks;
use crate::exit::Failure;
use crate::fleet::SessionNo;
use crate::identity::new_group_ids;
use crate::lane::Stamp;
use crate::limits::SET_UP_MAX;

/// How often to call [`Rooms::set_up`].
const SET_UP_PACE: Duration = Duration::from_millis(10);

/// Number and size of the rooms.
#[derive(Clone, Copy, Debug)]
pub(super) struct Plan {
    pub(super) rooms: usize,
    /// Number of sessions per room. Sessions are numbered room by room.
    pub(super) size: usize,
    /// Whether the writer is subscribed too.
    pub(super) writer_listens: bool,
}

impl Plan {
    /// Plans as many rooms as `sessions` need. All sessions listen.
    pub(super) fn of(sessions: usize, size: usize) -> Self {
        Self { rooms: sessions.div_ceil(size).max(1), size, writer_listens: true }
    }

    pub(super) fn sessions(&self) -> usize {
        self.rooms * self.size
    }
}

/// A step in setting up a room.
#[derive(Clone, Copy, Debug)]
enum Step {
    Make(usize),
    /// Joins a session. CREATE can only name some of the members, so the others join on their own.
    Join(SessionNo),
    Subscribe(SessionNo),
}

struct Room {
    channel: ChannelId,
    joined: usize,
    /// The newest event when the first listener subscribed, after all had joined. Later events are checked.
    base: Option<u64>,
    /// Every event after `base`, as the first session that received it saw it.
    seen: Vec<Bytes>,
    /// Sends, sorted by id, each with the number from its ack, or 0 if there is none yet.
    sends: Vec<(ClientMsgId, u64)>,
    unanswered: usize,
}

impl Room {
    /// The newest event that any session has received.
    fn head(&self) -> u64 {
        self.base.unwrap_or(0) + self.seen.len() as u64
    }
}

/// A session in a room.
#[derive(Clone, Copy, Default)]
struct Seat {
    /// Number of the last event it received.
    at: u64,
    /// Whether it has been subscribed at least once.
    has_begun: bool,
    /// Whether it is subscribed on its current connection.
    is_up: bool,
}

pub(super) struct Rooms {
    plan: Plan,
    rooms: Vec<Room>,
    seats: Vec<Seat>,
    steps: VecDeque<Step>,
    /// Number of steps without an answer.
    in_flight: usize,
    /// Number of sessions that have been subscribed at least once.
    begun: usize,
    pub(super) checks: Checks,
    pub(super) failed: Option<String>,
}

impl Rooms {
    pub(super) fn new(plan: Plan) -> Self {
        let mut group_id = new_group_ids();
        let mut room = || Room {
            channel: group_id(),
            joined: 0,
            base: None,
            seen: Vec::new(),
            sends: Vec::new(),
            unanswered: 0,
        };
        Self {
            plan,
            rooms: (0..plan.rooms).map(|_| room()).collect(),
            seats: vec![Seat::default(); plan.sessions()],
            steps: (0..plan.rooms).map(Step::Make).collect(),
            in_flight: 0,
            begun: 0,
            checks: Checks::default(),
            failed: None,
        }
    }

    pub(super) fn plan(&self) -> Plan {
        self.plan
    }

    /// Number of sessions that listen.
    fn listeners(&self) -> usize {
        self.plan.rooms * (self.plan.size - usize::from(!self.plan.writer_listens))
    }

    /// Whether all listeners are subscribed, or setting up has failed.
    fn are_set_up(&self) -> bool {
        self.begun == self.listeners() || self.failed.is_some()
    }

    /// Starts the next steps of the setup.
    fn set_up(&mut self, driver: &mut Driver) {
        while self.in_flight < SET_UP_MAX
            && let Some(step) = self.steps.pop_front()
        {
            self.in_flight += 1;
            let (session, request) = match step {
                Step::Make(room) => (room * self.plan.size, self.creation(driver, room)),
                Step::Join(session) => {
                    let channel = self.room_of(session).channel;
                    (session, Op::Join(Join { channel, user: UserId::NIL }))
                }
                Step::Subscribe(session) => {
                    let channel = self.room_of(session).channel;
                    let done =
                        driver.fleet.act(session, |client, now| client.subscribe(now, channel, Start::Head));
                    assert!(done.is_ok(), "a session has one channel");
                    continue;
                }
            };
            let asked = driver.fleet.act(session, |client, now| client.request(now, request));
            assert!(asked.is_ok(), "a session has one request at a time");
        }
    }

    fn room_of(&self, session: SessionNo) -> &Room {
        &self.rooms[session / self.plan.size]
    }

    fn creation(&self, driver: &Driver, room: usize) -> Op {
        let first = room * self.plan.size;
        let named = (first + 1..first + self.plan.size).take(CREATE_MEMBERS_MAX);
        Op::Create(Create {
            channel: self.rooms[room].channel,
            class: ChannelClass::Open,
            members: named.map(|session| driver.identities.user(session)).collect(),
        })
    }

    fn answered(&mut self, session: SessionNo, error: Option<RequestError>) {
        self.in_flight -= 1;
        let number = session / self.plan.size;
        let place = session % self.plan.size;
        match error {
            None => {}
            Some(RequestError::Timeout) => {
                self.steps.push_back(if place == 0 { Step::Make(number) } else { Step::Join(session) });
                return;
            }
            Some(error) => {
                self.failed = Some(error.to_string());
                return;
            }
        }
        let sessions = number * self.plan.size..(number + 1) * self.plan.size;
        let room = &mut self.rooms[number];
        if place == 0 {
            room.joined = self.plan.size.min(CREATE_MEMBERS_MAX + 1);
            self.steps.extend(sessions.clone().skip(room.joined).map(Step::Join));
        } else {
            room.joined += 1;
        }
        if room.joined == self.plan.size {
            // Subscribe only after all have joined. Otherwise, each join is delivered to every member.
            let silent = usize::from(!self.plan.writer_listens);
            self.steps.extend(sessions.skip(silent).map(Step::Subscribe));
        }
    }

    /// Sends a message to a room. Returns false if the writer has too many unanswered sends.
    pub(super) fn publish(
        &mut self,
        driver: &mut Driver,
        number: usize,
        intended: Instant,
        body: usize,
    ) -> bool {
        let room = &mut self.rooms[number];
        let counter = room.sends.len() as u64;
        let stamp = Stamp { lane: number as u32, counter, intended, handed: driver.fleet.now() };
        let channel = room.channel;
        let body = stamp.encode(body);
        let session = number * self.plan.size;
        let Ok(id) = driver.fleet.act(session, |client, now| client.publish(now, channel, body)) else {
            return false;
        };
        room.sends.push((id, 0));
        room.unanswered += 1;
        true
    }

    /// The last event that a session has received.
    pub(super) fn position(&self, session: SessionNo) -> Seq {
        Seq(self.seats[session].at)
    }

    /// Whether all messages to a room are acknowledged.
    pub(super) fn is_answered(&self, room: usize) -> bool {
        self.rooms[room].unanswered == 0
    }

    /// Handles an event of a session. If it delivers a message, returns the data from its body.
    pub(super) fn event(&mut self, session: SessionNo, event: &ClientEvent) -> Option<Stamp> {
        if session >= self.seats.len() {
            return None; // not in a room
        }
        match event {
            ClientEvent::Delivered { event, .. } => return self.delivered(session, event),
            ClientEvent::Acked { client_msg_id, seq, .. } => self.acked(session, *client_msg_id, *seq),
            ClientEvent::Subscribed { head, .. } => self.subscribed(session, *head),
            ClientEvent::Answered { result, .. } => self.answered(session, result.as_ref().err().cloned()),
            ClientEvent::Disconnected { .. } => self.seats[session].is_up = false,
            ClientEvent::SendFailed { .. } => self.checks.lost_track += 1,
            ClientEvent::Reset { .. } | ClientEvent::SubscriptionEnded { .. } => self.checks.resets += 1,
            _ => {}
        }
        None
    }

    fn subscribed(&mut self, session: SessionNo, head: Seq) {
        let seat = &mut self.seats[session];
        seat.is_up = true;
        if !core::mem::replace(&mut seat.has_begun, true) {
            seat.at = head.0;
            self.rooms[session / self.plan.size].base.get_or_insert(head.0);
            self.begun += 1;
            self.in_flight -= 1;
        }
    }

    fn delivered(&mut self, session: SessionNo, event: &Event) -> Option<Stamp> {
        let seat = &mut self.seats[session];
        let checks = &mut self.checks;
        checks.events_checked += 1;
        if event.seq.0 <= seat.at {
            checks.duplicates += 1;
            return None;
        }
        checks.gaps += event.seq.0 - seat.at - 1;
        seat.at = event.seq.0;
        let room = &mut self.rooms[session / self.plan.size];
        let place = (event.seq.0 - room.base.unwrap_or(0)).saturating_sub(1) as usize;
        match room.seen.get(place) {
            Some(body) => checks.content_mismatches += u64::from(*body != event.body),
            None => {
                room.seen.resize(place, Bytes::new()); // a gap, counted above
                room.seen.push(event.body.clone());
            }
        }
        (event.kind == EventKind::MESSAGE).then(|| Stamp::decode(&event.body)).flatten()
    }

    fn acked(&mut self, session: SessionNo, id: ClientMsgId, seq: Seq) {
        let room = &mut self.rooms[session / self.plan.size];
        match room.sends.binary_search_by_key(&id, |(id, _)| *id) {
            Ok(at) if room.sends[at].1 == 0 => {
                room.sends[at].1 = seq.0;
                room.unanswered -= 1;
            }
            _ => self.checks.ack_mismatches += 1,
        }
    }

    /// Whether every session is subscribed and has every acknowledged event, and no send is unanswered.
    pub(super) fn are_in_sync(&self) -> bool {
        self.rooms.iter().enumerate().all(|(number, room)| {
            let head = room.head();
            let acked = room.sends.last().map_or(0, |(_, seq)| *seq);
            let all = self.listening(number).all(|seat| seat.is_up && seat.at == head);
            room.unanswered == 0 && acked <= head && all
        })
    }

    /// The sessions of a room that must receive everything.
    fn listening(&self, room: usize) -> impl Iterator<Item = &Seat> {
        let first = room * self.plan.size + usize::from(!self.plan.writer_listens);
        self.seats[first..(room + 1) * self.plan.size].iter()
    }

    /// Counts what is missing at the end: sends without an ack, acknowledged sends that were not delivered or had
    /// different content, and events that a session never received.
    pub(super) fn count_missing(&mut self) {
        for number in 0..self.rooms.len() {
            let room = &self.rooms[number];
            let begun = self.listening(number).filter(|seat| seat.has_begun);
            let behind: u64 = begun.map(|seat| room.head().saturating_sub(seat.at)).sum();
            self.checks.undelivered += behind;
            self.checks.unanswered += room.unanswered as u64;
            for (counter, (_, seq)) in room.sends.iter().enumerate().filter(|(_, (_, seq))| *seq != 0) {
                let body = seq.checked_sub(room.base.unwrap_or(0) + 1);
                let body = body.and_then(|place| room.seen.get(place as usize));
                let stamp = body.and_then(|body| Stamp::decode(body));
                self.checks.lost += u64::from(stamp.is_none_or(|stamp| stamp.counter != counter as u64));
            }
        }
    }

    /// Number of events in the channels since all sessions joined.
    pub(super) fn events(&self) -> u64 {
        self.rooms.iter().map(|room| room.seen.len() as u64).sum()
    }

    /// Returns an error if a room could not be set up.
    pub(super) fn check_set_up(&mut self) -> Result<(), Failure> {
        match self.failed.take() {
            Some(failed) => Err(Failure::preflight(format!("cannot set up a room: {failed}"))),
            None => Ok(()),
        }
    }
}

/// The part of a run that creates the rooms and subscribes their sessions.
pub(super) struct SetUp<'a> {
    rooms: &'a mut Rooms,
    /// Least time between two batches of steps.
    gap: Duration,
    next: Instant,
}

impl<'a> SetUp<'a> {
    pub(super) fn new(rooms: &'a mut Rooms, gap: Duration) -> Self {
        Self { rooms, gap, next: Instant::ZERO }
    }
}

impl Task for SetUp<'_> {
    fn event(&mut self, _: &mut Driver, session: SessionNo, event: ClientEvent) {
        self.rooms.event(session, &event);
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        if now >= self.next && driver.fleet.open() == self.rooms.plan.sessions() {
            self.rooms.set_up(driver);
            self.next = now + self.gap;
        }
        Some(self.next.max(now + SET_UP_PACE))
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        self.rooms.are_set_up()
    }

    fn line(&mut self) -> String {
        "setting up rooms".into()
    }
}

#[cfg(test)]
mod tests {
    use throng_wire::{MemberNo, ServerTs};

    use super::*;

    /// A room with a writer and two listeners, who subscribed at event 3.
    fn rooms() -> Rooms {
        let mut rooms = Rooms::new(Plan { rooms: 1, size: 3, writer_listens: false });
        let channel = rooms.rooms[0].channel;
        rooms.in_flight = 2;
        for session in 1..3 {
            rooms.event(
                session,
                &ClientEvent::Subscribed { messages: 0, channel, head: Seq(3), member: MemberNo(1) },
            );
        }
        assert!(rooms.are_set_up() && rooms.are_in_sync());
        rooms
    }

    fn deliver(rooms: &mut Rooms, session: SessionNo, seq: u64, counter: u64) -> Option<Stamp> {
        let stamp = Stamp { lane: 0, counter, intended: Instant::ZERO, handed: Instant::ZERO };
        let event = crate::check::message(seq, stamp.encode(0));
        rooms.event(
            session,
            &ClientEvent::Delivered {
                state: throng_wire::ContentState::Sent,
                messages: 0,
                channel: rooms.rooms[0].channel,
                event,
            },
        )
    }

    #[test]
    fn a_room_is_in_sync_when_all_sessions_have_the_newest_event() {
        let mut rooms = rooms();
        assert!(deliver(&mut rooms, 1, 4, 0).is_some_and(|stamp| stamp.counter == 0));
        assert!(!rooms.are_in_sync());
        deliver(&mut rooms, 2, 4, 0);
        assert!(rooms.are_in_sync());
        rooms.count_missing();
        assert_eq!(rooms.checks.violations(), 0);
    }

    #[test]
    fn each_fault_has_its_name() {
        let checks = |deliveries: &[(SessionNo, u64, u64)]| {
            let mut rooms = rooms();
            deliveries.iter().for_each(|&(session, seq, counter)| {
                deliver(&mut rooms, session, seq, counter);
            });
            rooms.count_missing();
            rooms.checks
        };
        assert_eq!(checks(&[(1, 4, 0), (2, 4, 0), (1, 4, 0)]).duplicates, 1);
        assert_eq!(checks(&[(1, 4, 0), (1, 5, 1), (2, 5, 1)]).gaps, 1);
        assert_eq!(checks(&[(1, 4, 0), (2, 4, 1)]).content_mismatches, 1);
        assert_eq!(checks(&[(1, 4, 0)]).undelivered, 1);
    }

    #[test]
    fn an_acknowledged_send_must_have_been_seen_under_its_number() {
        let mut rooms = rooms();
        let channel = rooms.rooms[0].channel;
        rooms.rooms[0].sends.push((ClientMsgId(1), 0));
        rooms.rooms[0].unanswered = 1;
        let client_msg_id = ClientMsgId(1);
        let ts = ServerTs(0);
        rooms.event(0, &ClientEvent::Acked { channel, client_msg_id, seq: Seq(4), ts, duplicate: false });
        assert!(!rooms.are_in_sync(), "no session has received it");
        rooms.count_missing();
        assert_eq!((rooms.checks.lost, rooms.checks.unanswered), (1, 0));
    }
}

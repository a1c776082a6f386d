//! WebTransport (SPEC §3): who may begin a session, and the datagrams for typing and presence. In all other respects its
//! sessions are those of [`crate::Transport::Stream`].
//!
//! A datagram may be lost or late. A list of those who are typing expires by itself. A change of presence does not, so
//! the next tick of the watch lists repeats it on the stream (SPEC W-WT-8).

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::net::IpAddr;

use throng_base::{Instant, Key};
use throng_wire::frame::{PresenceStatus, PresenceUpdate, Split, UserPresence, split};
use throng_wire::http3::{Fault, PATH, Request};
use throng_wire::limits::DATAGRAM_MAX;
use throng_wire::{Code, Frame, UserId, varint};

use crate::Denial;
use crate::gateway::connect::CloseReason;
use crate::gateway::encode::Encoded;
use crate::gateway::{Gateway, upgrade};
use crate::limits::DATAGRAMS_QUEUED_MAX;
use crate::session::Transport;

/// The sessions over WebTransport. Other sessions take no space here.
#[derive(Debug, Default)]
pub(crate) struct WebSessions {
    /// `None` for a client that accepts no datagrams.
    sessions: BTreeMap<Key, Option<Counts>>,
    /// The users whose presence a session has got only in datagrams. They are confirmed before the session's watch list
    /// changes, which limits their number.
    unconfirmed: BTreeMap<Key, BTreeSet<UserId>>,
    outgoing: VecDeque<(Key, Vec<u8>)>,
}

/// The numbers by which a client recognises late datagrams (SPEC W-WT-7).
#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    datagrams: u64,
    /// PRESENCE_UPDATEs on the stream.
    updates: u64,
}

impl WebSessions {
    pub(crate) fn remove(&mut self, key: Key) {
        self.sessions.remove(&key);
        self.unconfirmed.remove(&key);
    }

    /// Notes that a PRESENCE_UPDATE was queued on a session's stream.
    pub(crate) fn note_update(&mut self, key: Key) {
        if let Some(Some(counts)) = self.sessions.get_mut(&key) {
            counts.updates += 1;
        }
    }
}

impl Gateway {
    /// Decides whether a request may begin a session.
    ///
    /// # Errors
    /// The HTTP status of the refusal, and a sentence for the client's developer.
    pub fn handle_webtransport_request(
        &mut self,
        now: Instant,
        peer: IpAddr,
        request: &Request,
    ) -> Result<(), (u16, &'static str)> {
        let origin = request.origin.as_deref();
        let is_of_gateway = |origin: &str| self.is_gateway_origin(origin);
        let (status, denial, detail) = if request.path != PATH {
            (404, Denial::WebTransport, request.path.as_str())
        } else if !request.is_webtransport {
            (400, Denial::WebTransport, "")
        } else if !upgrade::is_allowed(&self.config, origin, &request.authority, is_of_gateway) {
            (403, Denial::Origin, origin.unwrap_or_default())
        } else {
            return Ok(());
        };
        self.note_denial(now, denial, Some(peer), detail);
        Err((status, denial.sentence()))
    }

    /// Counts and reports a connection that the driver has closed.
    pub fn handle_http3_fault(&mut self, now: Instant, peer: Option<IpAddr>, fault: Fault) {
        self.note_denial(now, Denial::Http3, peer, &fault.to_string());
    }

    /// Notes that a session from [`Gateway::handle_connect`] uses WebTransport.
    pub fn handle_webtransport(&mut self, session: Key, has_datagrams: bool) {
        self.web.sessions.insert(session, has_datagrams.then(Counts::default));
    }

    /// Returns the number of sessions over WebTransport.
    pub fn webtransport_count(&self) -> usize {
        self.web.sessions.len()
    }

    /// Handles a client's datagram (SPEC W-WT-6).
    pub fn handle_datagram(&mut self, now: Instant, session: Key, datagram: &[u8]) {
        let stamp = self.stamp(now);
        let Some(record) = self.sessions.get_mut(session).filter(|record| record.is_open()) else { return };
        record.hear(stamp, self.config.rate);
        record.lower(crate::session::FLAG_ASKED);
        self.counters.datagrams_in += 1;
        match split(datagram, DATAGRAM_MAX) {
            Ok(Split::Frame { consumed, payload })
                if consumed == datagram.len()
                    && matches!(Frame::decode(&datagram[payload.clone()]), Ok(Some(Frame::Typing(_)))) =>
            {
                self.frame(now, session, &datagram[payload]);
            }
            _ => {
                let close = CloseReason { reason: "a datagram must be one TYPING", ..Code::PROTOCOL.into() };
                self.close(now, session, close);
            }
        }
    }

    /// Returns the next datagram to send. A driver with WebTransport calls it until it returns `None`, after the outputs.
    pub fn poll_datagram(&mut self) -> Option<(Key, Vec<u8>)> {
        self.web.outgoing.pop_front()
    }

    /// Sends a frame as a datagram. Returns false if it has to use the stream.
    pub(crate) fn send_datagram(&mut self, key: Key, frame: &Encoded) -> bool {
        let Some(Some(counts)) = self.web.sessions.get_mut(&key) else { return false };
        let mut datagram = Vec::new();
        varint::encode(counts.datagrams + 1, &mut datagram);
        varint::encode(counts.updates, &mut datagram);
        datagram.extend_from_slice(&frame.on(Transport::Stream));
        let is_open = self.sessions.get(key).is_some_and(|session| session.is_open());
        if !is_open || datagram.len() > DATAGRAM_MAX || self.web.outgoing.len() >= DATAGRAMS_QUEUED_MAX {
            return false;
        }
        counts.datagrams += 1;
        self.counters.datagrams_out += 1;
        self.web.outgoing.push_back((key, datagram));
        true
    }

    /// Sends changes of presence as a datagram if possible, and otherwise on the stream.
    pub(crate) fn hint_presence(&mut self, now: Instant, key: Key, users: Vec<UserPresence>) {
        if self.web.sessions.contains_key(&key) {
            let update = PresenceUpdate { request: None, users: users.clone() };
            if self.send_datagram(key, &Encoded::of(&Frame::PresenceUpdate(update))) {
                let changed = users.iter().map(|presence| presence.user);
                return self.web.unconfirmed.entry(key).or_default().extend(changed);
            }
        }
        self.report_presence(now, key, users);
    }

    /// Sends on the stream the present state of the users that a session has got only in datagrams.
    pub(crate) fn confirm_presence(&mut self, now: Instant, key: Key) {
        let Some(users) = self.web.unconfirmed.remove(&key) else { return };
        let known = self.watch.presences(key).filter(|known| known.status != PresenceStatus::Unknown);
        let known: Vec<_> = known.filter(|known| users.contains(&known.user)).collect();
        if !known.is_empty() {
            self.report_presence(now, key, known);
        }
    }

    /// Does the same for all sessions.
    pub(crate) fn confirm_all_presence(&mut self, now: Instant) {
        while let Some((&key, _)) = self.web.unconfirmed.first_key_value() {
            self.confirm_presence(now, key);
        }
    }
}

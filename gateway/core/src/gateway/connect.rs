//! Opening and closing sessions.

use std::net::IpAddr;

use bytes::Bytes;
use throng_base::{Instant, Key};
use throng_wire::frame::Close;
use throng_wire::link::ToRouter;
use throng_wire::{Code, Frame};

use crate::gateway::Gateway;
use crate::gateway::encode::{Encoded, websocket_close};
use crate::limits::CLOSE_LINGER;
use crate::session::{FLAG_GAVE_WAY, FLAG_LEFT, Session, Transport, session_ref};
use crate::{Denial, Output, Phase};

/// The reason for closing, as sent to the client.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CloseReason {
    pub(crate) code: Code,
    /// Close code on WebSocket. It is derived from `code` unless RFC 6455 has a more specific one.
    pub(crate) websocket: u16,
    pub(crate) reason: &'static str,
    pub(crate) retry_after_ms: u32,
}

impl From<Code> for CloseReason {
    fn from(code: Code) -> Self {
        Self { code, websocket: code.websocket(), reason: "", retry_after_ms: 0 }
    }
}

impl From<Denial> for CloseReason {
    fn from(denial: Denial) -> Self {
        Self { reason: denial.sentence(), ..denial.code().into() }
    }
}

impl Gateway {
    /// Registers an accepted transport. From here on the driver passes its bytes to [`Gateway::handle_bytes`].
    ///
    /// # Errors
    /// The code to close the transport with: `OVERLOADED` or `GOING_AWAY`.
    pub fn handle_connect(&mut self, now: Instant, transport: Transport, peer: IpAddr) -> Result<Key, Code> {
        let is_announced = transport == Transport::WebSocket && self.config.proxies.announces(peer);
        self.connect(now, transport, peer, is_announced)
    }

    /// Registers a connection that returns from the HTTP service because its next request is for the WebSocket. `peer` is
    /// that of [`Output::HandOver`]. It has the limits of a new connection, but its PROXY header has been read.
    ///
    /// # Errors
    /// The same as for [`Gateway::handle_connect`].
    pub fn handle_return(&mut self, now: Instant, peer: IpAddr) -> Result<Key, Code> {
        self.connect(now, Transport::WebSocket, peer, false)
    }

    fn connect(
        &mut self,
        now: Instant,
        transport: Transport,
        peer: IpAddr,
        is_announced: bool,
    ) -> Result<Key, Code> {
        // A TCP connection may be for HTTP. If not, its upgrade is refused with the address of another gateway.
        if let Some(denial) = self.obstacle()
            && (transport != Transport::WebSocket || !self.is_listening())
        {
            self.counters.refused += 1;
            self.note_denial(now, denial, Some(peer), "");
            return Err(denial.code());
        }
        match self.admit(now, transport, peer, is_announced) {
            Ok(key) => {
                self.counters.connects += 1;
                Ok(key)
            }
            Err(denial) => {
                self.counters.refused += 1;
                self.note_denial(now, denial, Some(peer), "");
                Err(denial.code())
            }
        }
    }

    fn admit(
        &mut self,
        now: Instant,
        transport: Transport,
        peer: IpAddr,
        is_announced: bool,
    ) -> Result<Key, Denial> {
        let stamp = self.stamp(now);
        let proxies = &self.config.proxies;
        let is_proxied = is_announced || (transport == Transport::WebSocket && proxies.forwards(peer));
        // The address of a client behind a proxy is checked once the proxy has named it; see `proxies`.
        if !is_proxied {
            self.check_address(now, peer)?;
        }
        if !self.make_room(now) {
            return Err(Denial::NoRoom);
        }
        let timeout = match transport {
            Transport::WebSocket | Transport::Json => self.config.upgrade_timeout,
            Transport::Stream => self.config.auth_timeout,
        };
        let deadline = self.clock.deadline(now, timeout);
        let decoder = throng_ws::Decoder::new(throng_ws::Role::Server);
        let mut session = Session::new(transport, decoder, stamp, deadline, self.config.rate);
        // Early enough to detect the first silence too, so that the session never needs a second timer.
        let armed = deadline.min(self.silence_deadline(&session));
        session.armed = armed;
        let key = self.insert_session(session).ok_or(Denial::NoRoom)?;
        match is_proxied {
            true => self.admission.enter_proxied(stamp, key, peer, is_announced),
            false => self.admission.enter(stamp, key, peer),
        }
        self.sockets += usize::from(matches!(transport, Transport::WebSocket | Transport::Json));
        self.timers.insert(self.clock.instant(armed), key);
        Ok(key)
    }

    /// Checks the limits for a new session from this address.
    pub(crate) fn check_address(&mut self, now: Instant, client: IpAddr) -> Result<(), Denial> {
        if !self.admission.has_room_for(client, self.config.unauthenticated_per_ip) {
            return Err(Denial::AddressCrowded);
        }
        let stamp = self.stamp(now);
        self.connect_rates.admit(stamp, client)
    }

    /// Makes room for one more session, evicting the oldest unauthenticated one if necessary. Returns false if there is
    /// no room.
    ///
    /// Above the limit on unauthenticated sessions, the oldest is evicted immediately. When the total number of sessions
    /// or memory is the limit, it is evicted only after `GREETING_MIN`: otherwise a crowd of clients would keep cutting
    /// off each other's handshakes and none would ever finish.
    pub(crate) fn make_room(&mut self, now: Instant) -> bool {
        let mut has_place = self.sessions.len() - self.given_way < self.config.sessions_max as usize;
        // Closed sessions count for no user, so one token could otherwise fill all slots with sessions that are refused.
        if !has_place && let Some(&closed) = self.lingering.first() {
            self.abort(closed);
            has_place = true;
        }
        let fits = has_place && self.budget.admit();
        let oldest = match fits {
            true => self.admission.oldest_above(self.config.unauthenticated_max),
            false => self.admission.oldest_overdue(self.stamp(now)),
        };
        if let Some(oldest) = oldest {
            self.give_way(now, oldest);
        }
        fits || oldest.is_some()
    }

    /// Drops an unauthenticated session in favour of a newer one. It gets no CLOSE, because that would have to wait
    /// until the client reads it.
    fn give_way(&mut self, now: Instant, key: Key) {
        self.note_close(now, key, Some(Code::OVERLOADED), "");
        self.begin_closing(now, key, Code::OVERLOADED);
        self.abort(key);
    }

    /// Drops the transport of a closed session. Its slot counts as free at once.
    fn abort(&mut self, key: Key) {
        self.lingering.remove(&key);
        if self.sessions.get_mut(key).is_some_and(|session| session.raise(FLAG_GAVE_WAY)) {
            self.given_way += 1;
        }
        self.outputs.push_back(Output::Abort { session: key });
    }

    /// Handles the loss of a transport, for whatever reason. Call it exactly once for every session, also after
    /// [`Output::Close`] and [`Output::Abort`].
    pub fn handle_disconnect(&mut self, now: Instant, session: Key) {
        if self.phase(session) == Some(Phase::Open) {
            self.note_close(now, session, None, "");
        }
        self.retire(session);
        if let Some(gone) = self.sessions.remove(session) {
            self.tenants.remove(&session);
            self.attached.remove(&session);
            self.web.remove(session);
            self.lingering.remove(&session);
            assert!(gone.subscriptions.is_empty(), "subscriptions end before their session");
            self.given_way -= usize::from(gone.has(FLAG_GAVE_WAY));
            self.sockets -= usize::from(matches!(gone.transport, Transport::WebSocket | Transport::Json));
            self.queued -= gone.queued();
            let partial = if gone.is_stranger() { &mut self.strangers_partial } else { &mut self.partial };
            *partial -= gone.partial();
        }
    }

    /// Removes a session from all registries, so that it gets no more deliveries, answers or hints.
    fn retire(&mut self, key: Key) {
        self.admission.leave(key.index);
        self.registering.remove(&key);
        self.renews.forget(key);
        self.watch.clear(key);
        self.blockers.set(key, Vec::new());
        while let Some(subscription) = self.sessions.get(key).and_then(|session| session.subscriptions.last())
        {
            let channel = subscription.channel;
            self.hub.leave(channel, &mut self.sessions, key.index);
            self.drop_unused(channel);
        }
        let Some(session) = self.sessions.get_mut(key) else { return };
        if session.registration.end() {
            let user = session.user;
            let is_final = session.has(FLAG_LEFT);
            if let Some(node) = self.routes.leader(self.routes.shard(user.slot())) {
                let tenant = self.tenant(key);
                let message = ToRouter::Unregister { tenant, user, session: session_ref(key), is_final };
                self.outputs.push_back(Output::ToRouter { node, message });
            }
        }
    }

    /// Notes that the end of the session has no grace period, as after CLOSE or a logout (SPEC W-PRES-3).
    pub(crate) fn note_left(&mut self, key: Key) {
        if let Some(session) = self.sessions.get_mut(key) {
            session.raise(FLAG_LEFT);
        }
    }

    /// Closes a session with the given code.
    pub(crate) fn close(&mut self, now: Instant, key: Key, why: impl Into<CloseReason>) {
        let why = why.into();
        self.close_saying(now, key, why, why.reason);
    }

    /// Closes a session with a CLOSE that has more details than the reason for the log.
    pub(crate) fn close_saying(&mut self, now: Instant, key: Key, why: CloseReason, details: &str) {
        if why.code == Code::TOKEN_INVALID {
            self.note_left(key); // the token was revoked by a logout
        }
        let Some(session) = self.sessions.get(key) else { return };
        let phase = session.phase;
        let transport = session.transport;
        if phase == Phase::Closing {
            return;
        }
        let final_bytes: Vec<Bytes> = match phase {
            Phase::Upgrade => vec![self.refer(crate::gateway::upgrade::refusal_of(why.code, why.reason))],
            _ => last_frames(why, details, transport),
        };
        self.note_close(now, key, Some(why.code), why.reason);
        self.begin_closing(now, key, why.code);
        for bytes in final_bytes {
            self.push(now, key, bytes);
        }
        self.outputs.push_back(Output::Close { session: key, code: why.code });
    }

    /// Answers the peer's WebSocket close frame with the same code, once (RFC 6455 §5.5.1).
    pub(crate) fn close_echo(&mut self, now: Instant, key: Key, code: Option<u16>) {
        // Browsers close with another code when a page is left or loaded again, so the user may return at once.
        if code == Some(Code::NORMAL.websocket()) {
            self.note_left(key);
        }
        self.note_close(now, key, Some(Code::NORMAL), "");
        self.begin_closing(now, key, Code::NORMAL);
        self.push(now, key, websocket_close(code, ""));
        self.outputs.push_back(Output::Close { session: key, code: Code::NORMAL });
    }

    /// Ends the HTTP exchange of a connection that did not become a session.
    pub(crate) fn close_http(&mut self, now: Instant, key: Key, response: Bytes) {
        self.begin_closing(now, key, Code::NORMAL);
        self.push(now, key, response);
        self.outputs.push_back(Output::Close { session: key, code: Code::NORMAL });
    }

    fn begin_closing(&mut self, now: Instant, key: Key, code: Code) {
        self.retire(key);
        let deadline = self.clock.deadline(now, CLOSE_LINGER);
        let Some(session) = self.sessions.get_mut(key) else { return };
        assert_ne!(session.phase, Phase::Closing, "a session closes once");
        session.phase = Phase::Closing;
        session.deadline = deadline;
        self.lingering.insert(key);
        if code == Code::SLOW_CONSUMER {
            // A slow consumer is unlikely to read what is queued, so free the memory now.
            self.queued -= session.queue.as_mut().map_or(0, |queue| queue.truncate());
        }
        self.arm(key, deadline);
    }
}

/// Returns the last frames of a session: CLOSE on both transports, followed on WebSocket by the close frame that
/// RFC 6455 requires.
fn last_frames(why: CloseReason, details: &str, transport: Transport) -> Vec<Bytes> {
    let CloseReason { code, websocket, reason, retry_after_ms } = why;
    let close =
        Encoded::of(&Frame::Close(Close { code, rule: code.rule(), retry_after_ms, reason: details }))
            .on(transport);
    match transport {
        Transport::WebSocket | Transport::Json => vec![close, websocket_close(Some(websocket), reason)],
        Transport::Stream => vec![close],
    }
}

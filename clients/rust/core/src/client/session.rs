//! The life cycle of a connection: transport, greeting, session, and how each of them ends.

use core::time::Duration;
use std::sync::Arc;

use bytes::BytesMut;
use throng_base::Instant;
use throng_wire::code::ClientRule;
use throng_wire::frame::{Auth, Close, Frame, Goaway, Hello, Welcome};
use throng_wire::limits::{BODY_MAX_DEFAULT, INFLIGHT_PER_CHANNEL_MAX};
use throng_wire::{ClientMsgId, Code, Epoch};

use super::timeout::speak_after;
use super::{Client, Login, Phase, Terms};
use crate::codec::{Closed, Codec, CodecError};
use crate::config::Config;
use crate::endpoint::{Endpoint, Scheme};
use crate::event::{ClientEvent, Output, Reason, Session};
use crate::hints::Hints;
use crate::limits::OPEN_MAX;
use crate::marks::Marks;
use crate::outbox::RESTORED;
use crate::uplink::Uplink;

/// The protocol version this client speaks.
pub(super) const VERSION: u16 = 1;

impl Terms {
    /// Terms that apply until WELCOME arrives.
    pub(super) fn before_welcome(now: Instant) -> Self {
        Self {
            heartbeat: Duration::from_secs(5),
            inflight_max: INFLIGHT_PER_CHANNEL_MAX as u16,
            requests_max: OPEN_MAX as u16,
            body_max: BODY_MAX_DEFAULT as u32,
            epoch: Epoch(0),
            leave_at: None,
            last_sent: now,
            speak_after: Duration::ZERO,
            last_heard: now,
            uplink: Uplink::default(),
            asked_at: None,
            is_suspect: false,
            alarms: 0,
            late_at: now,
            endpoint_index: 0,
            awaiting_since: None,
            pong: None,
        }
    }
}

impl Client {
    /// Reports that the transport to the endpoint of the last [`Output::Connect`] is open. For WebSocket this is the
    /// TCP or TLS connection (the machine does the upgrade); for QUIC it is the bidirectional stream.
    pub fn handle_connected(&mut self, now: Instant) {
        self.connected(now, None);
    }

    /// `established` is the scheme of a transport that the driver has made ready for frames.
    pub(super) fn connected(&mut self, now: Instant, established: Option<Scheme>) {
        let Phase::Connecting { deadline } = self.phase else { return };
        assert!(self.codec.is_none() && self.outgoing.is_empty(), "one transport at a time");
        let endpoint = self.endpoint.take().expect("connect() chose one");
        let mut codec = match established {
            Some(scheme) => Codec::established(scheme, &mut self.rng),
            None => Codec::open(&endpoint, &mut self.rng, &mut self.outgoing),
        };
        if codec.is_ready() {
            greet(&mut codec, &mut self.outgoing, &self.config, &self.login, &self.ticket, &self.hints);
            self.shows_token = true;
        }
        self.codec = Some(codec);
        self.phase = Phase::Greeting { deadline };
        self.terms.last_heard = now;
        self.flush(now);
    }

    /// Reports that the transport failed, could not be opened, or was closed by the server. `text` is a readable
    /// reason.
    pub fn handle_disconnected(&mut self, now: Instant, text: &str) {
        if matches!(self.phase, Phase::Connecting { .. } | Phase::Greeting { .. } | Phase::Open { .. }) {
            self.codec = None;
            self.outgoing = BytesMut::new();
            self.connection_ended(now, Reason::Transport(text.into()), Duration::ZERO);
        }
    }

    /// Ends the session, and opens none until [`Client::resume`]. Sends, requests and subscriptions are kept for the next one.
    pub fn pause(&mut self, now: Instant) {
        match self.phase {
            Phase::Paused | Phase::Done => return,
            Phase::Parked => {}
            _ => {
                self.end_spare();
                self.leave(now, Reason::Paused);
            }
        }
        self.phase = Phase::Paused;
    }

    /// Connects at once after [`Client::pause`], however often earlier attempts have failed.
    pub fn resume(&mut self, now: Instant) {
        if self.phase == Phase::Paused {
            self.failures = 0;
            self.phase = if self.refused.is_some() { Phase::Parked } else { Phase::Waiting { until: now } };
        }
    }

    /// Whether the client waits for [`Client::resume`].
    pub fn is_paused(&self) -> bool {
        self.phase == Phase::Paused
    }

    /// Takes bytes from the transport, split in any way. They are unmasked and parsed in place.
    pub fn handle_bytes(&mut self, now: Instant, input: &mut [u8]) {
        let Some(mut codec) = self.codec.take() else { return };
        self.expire_alarms(now);
        self.terms.last_heard = now;
        self.terms.asked_at = None;
        self.end_suspicion();
        let was_ready = codec.is_ready();
        let mut control = BytesMut::new();
        let result = codec.feed(input, &mut control, |payload| self.handle_payload(now, payload));
        if self.is_connected() {
            self.outgoing.extend_from_slice(&control);
            if !was_ready && codec.is_ready() && result.is_ok() {
                greet(&mut codec, &mut self.outgoing, &self.config, &self.login, &self.ticket, &self.hints);
                self.shows_token = true;
            }
        }
        self.bytes_handled(now, codec, result);
        self.work(now);
    }

    /// Stores the session's codec again after a read, or ends the session if the bytes closed it.
    pub(super) fn bytes_handled(&mut self, now: Instant, codec: Codec, result: Result<(), CodecError>) {
        if !self.is_connected() {
            return;
        }
        self.codec = Some(codec);
        match result {
            Ok(()) => {}
            Err(CodecError::Closed(closed)) => self.server_closed(now, closed, ""),
            Err(CodecError::Upgrade(status)) => self.fail(now, Reason::Upgrade(status)),
            Err(CodecError::Protocol(text)) => self.fail(now, Reason::Protocol(text)),
        }
    }

    pub(super) fn is_connected(&self) -> bool {
        matches!(self.phase, Phase::Greeting { .. } | Phase::Open { .. })
    }

    pub(super) fn welcome(&mut self, now: Instant, welcome: &Welcome<'_>) -> Result<(), CodecError> {
        let Phase::Greeting { .. } = self.phase else {
            return Err(CodecError::Protocol("a second WELCOME".into()));
        };
        if welcome.version != VERSION {
            return Err(CodecError::Protocol(format!("version {} was not offered", welcome.version)));
        }
        self.phase = Phase::Open { since: now };
        // Shorter than 0.1 s, heartbeats would flood the server. Longer than 1 h, they would be useless.
        let heartbeat = Duration::from_millis(u64::from(welcome.heartbeat_ms.clamp(100, 3_600_000)));
        self.terms = Terms {
            heartbeat,
            speak_after: speak_after(heartbeat, &mut self.rng),
            inflight_max: welcome.inflight_max.clamp(1, INFLIGHT_PER_CHANNEL_MAX as u16),
            requests_max: welcome.requests_max.max(OPEN_MAX as u16),
            body_max: welcome.body_max,
            epoch: welcome.epoch,
            alarms: self.terms.alarms,
            late_at: self.terms.late_at,
            endpoint_index: self.next_endpoint,
            ..Terms::before_welcome(now)
        };
        self.ticket = welcome.ticket.into();
        if self.next_client_msg_id == ClientMsgId(0) {
            self.next_client_msg_id = ClientMsgId((welcome.time_ms * 1_000).max(1));
        }
        self.redirect.take();
        self.inbox.wanted |= self.config.inbox;
        self.emit(ClientEvent::Connected(Session {
            server: welcome.server.into(),
            user: welcome.user,
            device: welcome.device,
            body_max: welcome.body_max as usize,
            rate_max: (welcome.rate > 0).then_some(welcome.rate),
            epoch: welcome.epoch,
            time_ms: welcome.time_ms,
        }));
        if ![Epoch(0), welcome.epoch].contains(&core::mem::replace(&mut self.last_epoch, welcome.epoch)) {
            self.drop_references();
        }
        Ok(())
    }

    /// Gives up the marks and sends that name events of an earlier history (SPEC W-RST-4).
    fn drop_references(&mut self) {
        self.marks = Marks::default();
        let mut stale = Vec::new();
        for (&channel, state) in self.channels.iter() {
            let sends = state.outbox().iter().filter(|send| send.content.attributes.as_ref().names_event());
            stale.extend(sends.map(|send| (channel, send.id, send.may_be_stored)));
        }
        for (channel, client_msg_id, may_be_stored) in stale {
            self.remove_send(channel, client_msg_id);
            let code = if may_be_stored { Code::UNKNOWN_OUTCOME } else { Code::STALE_EPOCH };
            self.emit(ClientEvent::SendFailed { channel, client_msg_id, code, detail: RESTORED.into() });
        }
    }

    /// Handles GOAWAY: leaves at a random time in the first three quarters of the grace period, so that the sessions
    /// of a draining server do not reach the other servers all at once.
    pub(super) fn go_away(&mut self, now: Instant, goaway: &Goaway<'_>) {
        let endpoints = goaway.endpoints.iter().filter_map(|url| url.parse::<Endpoint>().ok());
        let given = self.login.endpoints.iter().map(|endpoint| &**endpoint);
        let endpoints = endpoints.filter(|endpoint| endpoint.may_replace(given.clone()));
        let endpoints = endpoints.filter(|endpoint| !endpoint.scheme.is_http()); // SPEC W-GO-4
        let endpoints = endpoints.map(Arc::new).collect();
        *self.redirect.make() = endpoints;
        if !goaway.ticket.is_empty() {
            self.ticket = goaway.ticket.into();
        }
        let wait_ms = self.rng.between(0, u64::from(goaway.after_ms) * 3 / 4);
        self.terms.leave_at = Some(now + Duration::from_millis(wait_ms));
    }

    /// Sends CLOSE and disconnects, either to move to another server or to end the client.
    pub(super) fn leave(&mut self, now: Instant, reason: Reason) {
        if self.is_open() {
            // The next session may be days away, and the other devices would show the chat as unread until then.
            self.marks.hurry(now);
            self.work_marks(now);
        }
        if let Some(codec) = self.codec.as_mut().filter(|codec| codec.is_ready()) {
            let code = if reason == Reason::GoAway { Code::GOING_AWAY } else { Code::NORMAL };
            let close = Close { code, rule: code.rule(), retry_after_ms: 0, reason: "" };
            codec.encode(&Frame::Close(close), &mut self.outgoing);
            codec.seal(&mut self.outgoing);
            codec.close(code, &mut self.outgoing);
        }
        if self.is_connected() || matches!(self.phase, Phase::Connecting { .. }) {
            self.disconnect();
        }
        self.connection_ended(now, reason, Duration::ZERO);
    }

    /// Handles CLOSE, a WebSocket close, or an ERROR that requires a new token.
    pub(super) fn server_closed(&mut self, now: Instant, closed: Closed, text: &str) {
        let Closed { code, rule, retry_after } = closed;
        self.disconnect();
        self.connection_ended(now, Reason::Closed { code, rule, text: text.into() }, retry_after);
    }

    /// Drops a broken connection and schedules the next attempt.
    pub(super) fn fail(&mut self, now: Instant, reason: Reason) {
        self.disconnect();
        self.connection_ended(now, reason, Duration::ZERO);
    }

    /// The driver still sends the bytes in `outgoing`: it reads them when it handles this output.
    fn disconnect(&mut self) {
        self.outputs.make().push_back(Output::Disconnect);
        self.codec = None;
    }

    /// Resets the state for the next connection, and decides whether there will be one.
    fn connection_ended(&mut self, now: Instant, reason: Reason, retry_after: Duration) {
        assert!(self.codec.is_none());
        if let Phase::Open { since } = self.phase
            && now.since(since) >= self.config.stable_after
        {
            self.failures = 0;
        }
        self.forget_connection(now);
        let rule = match reason {
            Reason::Local => ClientRule::GiveUp,
            Reason::Closed { rule, .. } => rule,
            _ => ClientRule::Resume,
        };
        if let Reason::Closed { code, .. } = reason
            && rule == ClientRule::Reauthenticate
            && self.shows_token
        {
            self.refused = Some(code); // so that the next connection does not send this token again
        }
        if rule == ClientRule::GiveUp || self.refused.is_some() || !self.is_connecting_elsewhere() {
            self.end_spare();
        }
        match (rule, self.refused) {
            (ClientRule::GiveUp, _) => {
                self.phase = Phase::Done;
                self.emit(ClientEvent::Closed { reason });
            }
            (_, Some(code)) => {
                self.phase = Phase::Parked;
                let detail = match reason {
                    Reason::Closed { rule: ClientRule::Reauthenticate, text, .. } => text,
                    _ => String::new(),
                };
                self.emit(ClientEvent::TokenRefused { code, detail });
            }
            (_, None) => self.reconnect_later(now, reason, retry_after),
        }
    }

    /// Marks everything that was requested, subscribed or sent on the last connection for repetition on the next.
    pub(super) fn forget_connection(&mut self, now: Instant) {
        self.channels.connection_lost();
        self.requests.connection_lost(now);
        self.marks.connection_lost(now);
        self.hints.connection_lost(now);
        self.renewal.take();
        self.inbox.asked = None;
        self.inbox.pause = None;
    }

    fn reconnect_later(&mut self, now: Instant, reason: Reason, retry_after: Duration) {
        let mut delay = Duration::ZERO;
        if reason != Reason::GoAway && !self.is_connecting_elsewhere() {
            // After GOAWAY the client has already waited for a random time, and nothing failed.
            delay = self.config.reconnect.delay(self.failures, retry_after, &mut self.rng);
            self.failures = self.failures.saturating_add(1);
        }
        let retry_at = now + delay;
        self.phase = Phase::Waiting { until: retry_at };
        self.emit(ClientEvent::Disconnected { reason, retry_at });
    }

    /// Asks the driver to open a transport to the next endpoint.
    pub(super) fn connect(&mut self, now: Instant) {
        assert!(self.codec.is_none());
        self.outgoing = BytesMut::new(); // drop the bytes that the last transport did not accept
        if self.continue_elsewhere(now) {
            return;
        }
        let endpoint = self.next_endpoint();
        self.endpoint = Some(Arc::clone(&endpoint));
        self.phase = Phase::Connecting { deadline: now + self.config.connect_timeout };
        self.outputs.make().push_back(Output::Connect { endpoint });
    }

    /// Returns the next endpoint to try: those from GOAWAY first, then the configured ones in turn.
    pub(super) fn next_endpoint(&mut self) -> Arc<Endpoint> {
        self.redirect.get_mut().and_then(|named| named.pop_front()).unwrap_or_else(|| {
            self.next_endpoint = (self.next_endpoint + 1) % self.login.endpoints.len();
            Arc::clone(&self.login.endpoints[self.next_endpoint])
        })
    }
}

/// Sends HELLO and AUTH together.
pub(super) fn greet(
    codec: &mut Codec,
    out: &mut BytesMut,
    config: &Config,
    login: &Login,
    ticket: &[u8],
    hints: &Hints,
) {
    let hello = Hello { version_min: VERSION, version_max: VERSION, client: &config.name };
    codec.encode(&Frame::Hello(hello), out);
    codec.encode(&Frame::Auth(Auth { token: &login.token, ticket, is_invisible: hints.is_invisible }), out);
    codec.seal(out);
}

//! One connection of an endpoint.

use std::collections::VecDeque;

use quinn_proto::{Connection, ConnectionError, Dir, Event, StreamEvent, StreamId};
use throng_base::Instant;
use throng_wire::http3::Fault;

use super::timers::Alarm;
use super::web::{Web, WebEvent, take_datagrams};
use super::{QuicEvent, QuicKey};

/// The state of a connection as its owner knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// Accepted from a client, which has to open its stream by this time. The owner has not been notified yet.
    Accepted { open_by: Instant },
    /// Started here, without a stream yet.
    Begun,
    /// The stream is open.
    Open,
    /// The WebTransport session is over for the owner. The connection is closed at this time.
    Leaving { close_by: Instant },
    /// The connection is over for the owner, although last packets may still be sent.
    Over,
}

impl Phase {
    pub(super) fn deadline(self) -> Option<Instant> {
        match self {
            Self::Accepted { open_by: deadline } | Self::Leaving { close_by: deadline } => Some(deadline),
            Self::Begun | Self::Open | Self::Over => None,
        }
    }

    pub(super) fn is_over(self) -> bool {
        matches!(self, Self::Leaving { .. } | Self::Over)
    }
}

pub(super) struct QuicConnection {
    pub(super) key: QuicKey,
    pub(super) quic: Connection,
    /// The stream that carries all data.
    pub(super) stream: Option<StreamId>,
    /// Only with HTTP/3.
    pub(super) web: Option<Box<Web>>,
    pub(super) phase: Phase,
    pub(super) alarm: Alarm,
    /// Whether the connection is queued for sending.
    pub(super) is_touched: bool,
}

/// Why the endpoint closes a connection by itself.
pub(super) enum Ending {
    /// The client has ended its WebTransport session.
    ByClient,
    /// A connection without WebTransport has more than its one stream (SPEC W-QUIC-2).
    SecondStream,
    Fault(Fault),
}

impl QuicConnection {
    pub(super) fn new(key: QuicKey, quic: Connection, phase: Phase) -> Self {
        Self { key, quic, stream: None, web: None, phase, alarm: Alarm::NONE, is_touched: false }
    }

    /// Moves the connection's events to the queues.
    pub(super) fn take_events(
        &mut self,
        events: &mut VecDeque<QuicEvent>,
        web_events: &mut VecDeque<WebEvent>,
    ) -> Result<(), Ending> {
        while let Some(event) = self.quic.poll() {
            match event {
                Event::HandshakeDataReady => {
                    self.web = Some(Box::default());
                    Web::greet(&mut self.quic).map_err(Ending::Fault)?;
                }
                Event::Connected | Event::Stream(StreamEvent::Available { .. }) => self.open(events),
                Event::Stream(StreamEvent::Opened { dir }) => {
                    self.open(events);
                    while let Some(id) = self.quic.streams().accept(dir) {
                        let web = self.web.as_mut().ok_or(Ending::SecondStream)?;
                        web.read(&mut self.quic, id).map_err(Ending::Fault)?;
                    }
                }
                Event::Stream(StreamEvent::Readable { id }) => match &mut self.web {
                    Some(web) if self.stream != Some(id) => {
                        web.read(&mut self.quic, id).map_err(Ending::Fault)?;
                    }
                    _ => self.push(id, events, QuicEvent::Readable),
                },
                Event::Stream(StreamEvent::Writable { id }) => self.push(id, events, QuicEvent::Writable),
                Event::Stream(StreamEvent::Finished { .. }) if self.web.is_some() => {} // see `QuicEndpoint::finish`
                Event::Stream(StreamEvent::Finished { id } | StreamEvent::Stopped { id, .. }) => {
                    self.push(id, events, QuicEvent::Finished);
                }
                Event::DatagramReceived => {
                    let owner = (self.web.is_some() && self.phase == Phase::Open).then_some(self.key);
                    take_datagrams(&mut self.quic, owner, web_events);
                }
                Event::ConnectionLost { reason } => self.lose(&reason, events),
                Event::DatagramsUnblocked => {} // sending never waits
            }
        }
        let Some(web) = &mut self.web else { return Ok(()) };
        if let Some(request) = web.take_request() {
            web_events.push_back(WebEvent::Request(self.key, self.quic.remote_address().ip(), request));
        }
        // Chromium confirms the end of a session at once, but notifies the page in a later task. If it reads the close of
        // the connection in between, the page gets "Connection lost" instead of the code.
        if web.has_ended() && !self.phase.is_over() {
            return Err(Ending::ByClient);
        }
        self.open(events);
        Ok(())
    }

    fn push(&self, stream: StreamId, events: &mut VecDeque<QuicEvent>, event: fn(QuicKey) -> QuicEvent) {
        if self.phase == Phase::Open && self.stream == Some(stream) {
            events.push_back(event(self.key));
        }
    }

    /// Opens the stream on the client, or accepts it on the server.
    fn open(&mut self, events: &mut VecDeque<QuicEvent>) {
        if self.stream.is_some() || self.quic.is_handshaking() {
            return;
        }
        self.stream = match (self.phase, &self.web) {
            (Phase::Accepted { .. }, Some(web)) => web.session_stream(),
            (Phase::Accepted { .. }, None) => self.quic.streams().accept(Dir::Bi),
            (Phase::Begun, _) => self.quic.streams().open(Dir::Bi),
            (Phase::Open | Phase::Leaving { .. } | Phase::Over, _) => None,
        };
        if self.stream.is_some() {
            let accepted = self.phase != Phase::Begun;
            self.phase = Phase::Open;
            events.push_back(QuicEvent::Opened(self.key, self.quic.remote_address()));
            if accepted {
                // Data that arrived with the opening is not reported separately.
                events.push_back(QuicEvent::Readable(self.key));
            }
        }
    }

    fn lose(&mut self, reason: &ConnectionError, events: &mut VecDeque<QuicEvent>) {
        tracing::debug!(%reason, "a QUIC connection is over");
        let code = match reason {
            ConnectionError::ApplicationClosed(close) => Some(close.error_code.into_inner()),
            _ => None,
        };
        if matches!(self.phase, Phase::Begun | Phase::Open) {
            events.push_back(QuicEvent::Closed(self.key, code));
        }
        self.phase = Phase::Over;
    }
}

//! One connection of an endpoint.

use std::collections::VecDeque;

use quinn_proto::{Connection, ConnectionError, Dir, Event, StreamEvent, StreamId};
use throng_base::Instant;

use super::timers::Alarm;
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
    /// The connection is over for the owner, although last packets may still be sent.
    Over,
}

pub(super) struct QuicConnection {
    pub(super) key: QuicKey,
    pub(super) quic: Connection,
    /// The stream that carries all data.
    pub(super) stream: Option<StreamId>,
    pub(super) phase: Phase,
    pub(super) alarm: Alarm,
    /// Whether the connection is queued for sending.
    pub(super) is_touched: bool,
}

impl QuicConnection {
    pub(super) fn new(key: QuicKey, quic: Connection, phase: Phase) -> Self {
        Self { key, quic, stream: None, phase, alarm: Alarm::NONE, is_touched: false }
    }

    /// Moves the connection's events to `events`.
    pub(super) fn take_events(&mut self, events: &mut VecDeque<QuicEvent>) {
        while let Some(event) = self.quic.poll() {
            match event {
                Event::Connected
                | Event::Stream(StreamEvent::Opened { .. } | StreamEvent::Available { .. }) => {
                    self.open(events);
                }
                Event::Stream(StreamEvent::Readable { id }) => self.push(id, events, QuicEvent::Readable),
                Event::Stream(StreamEvent::Writable { id }) => self.push(id, events, QuicEvent::Writable),
                Event::Stream(StreamEvent::Finished { id } | StreamEvent::Stopped { id, .. }) => {
                    self.push(id, events, QuicEvent::Finished);
                }
                Event::ConnectionLost { reason } => self.lose(&reason, events),
                // TLS data is not used, and datagrams are disabled.
                Event::HandshakeDataReady | Event::DatagramReceived | Event::DatagramsUnblocked => {}
            }
        }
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
        self.stream = match self.phase {
            Phase::Accepted { .. } => self.quic.streams().accept(Dir::Bi),
            Phase::Begun => self.quic.streams().open(Dir::Bi),
            Phase::Open | Phase::Over => None,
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

//! One QUIC session, which moves bytes between its stream and the state machine. It has no buffers: input passes
//! through the loop's buffer, and output is written from the queue.

use std::collections::VecDeque;

use throng_base::{Instant, Key};
use throng_runtime::Read;
use throng_runtime::quic::{Gone, QuicKey};
use throng_wire::Code;

use super::QuicLoop;
use crate::limits::{QUIC_READS_PER_TURN, QUIC_WRITE_BYTES};

/// The state of a session's stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// Bytes flow in both directions.
    Open,
    /// The client has ended its direction, and the state machine has been notified.
    Ended,
    /// The session is over. The queue is still sent, then the connection is closed with this code.
    Closing(Code),
    /// Everything has been written. The connection is closed once the client has acknowledged it, because closing
    /// discards data in flight.
    Finishing(Code),
}

pub(super) struct Session {
    /// Generation of the session's key.
    generation: u32,
    pub(super) link: QuicKey,
    state: State,
    /// Whether the session is in [`Sessions::unread`].
    is_unread: bool,
}

impl Session {
    /// Marks the session as over. Its queue is still sent.
    pub(super) fn close(&mut self, code: Code) {
        if !matches!(self.state, State::Finishing(_)) {
            self.state = State::Closing(code);
        }
    }
}

#[derive(Default)]
pub(super) struct Sessions {
    /// Sessions, by the index of their key.
    sessions: Vec<Option<Session>>,
    /// Session keys, by the index of their connection.
    keys: Vec<Option<Key>>,
    /// Sessions whose streams have bytes left to read. Invariant: each appears once.
    pub(super) unread: VecDeque<Key>,
}

impl Sessions {
    /// Adds a session.
    pub(super) fn enter(&mut self, key: Key, link: QuicKey) {
        let session = key.index as usize;
        let connection = link.index as usize;
        if self.sessions.len() <= session {
            self.sessions.resize_with(session + 1, || None);
        }
        if self.keys.len() <= connection {
            self.keys.resize(connection + 1, None);
        }
        let entry = Session { generation: key.generation, link, state: State::Open, is_unread: false };
        let before = self.sessions[session].replace(entry);
        assert!(before.is_none(), "the machine reuses an index only after the disconnect");
        self.keys[connection] = Some(key);
    }

    /// Returns the session, unless the key is stale.
    pub(super) fn get_mut(&mut self, key: Key) -> Option<&mut Session> {
        let session = self.sessions.get_mut(key.index as usize)?.as_mut()?;
        (session.generation == key.generation).then_some(session)
    }

    /// Returns the session of a connection, if it still has one.
    pub(super) fn key_of(&mut self, link: QuicKey) -> Option<Key> {
        let key = (*self.keys.get(link.index as usize)?)?;
        (self.get_mut(key)?.link == link).then_some(key)
    }

    fn remove(&mut self, key: Key) -> Option<QuicKey> {
        let link = self.get_mut(key)?.link;
        self.sessions[key.index as usize] = None;
        self.keys[link.index as usize] = None;
        Some(link)
    }

    fn postpone(&mut self, key: Key) {
        if let Some(session) = self.get_mut(key)
            && !std::mem::replace(&mut session.is_unread, true)
        {
            self.unread.push_back(key);
        }
    }
}

impl QuicLoop {
    /// Passes bytes to the state machine in a bounded number of reads. While the loop is congested nothing is read, so
    /// the stream's flow-control window closes.
    pub(super) fn read(&mut self, key: Key, now: Instant) {
        if self.engine.is_congested() {
            return self.sessions.postpone(key);
        }
        for _ in 0..QUIC_READS_PER_TURN {
            let Some(session) = self.sessions.get_mut(key).filter(|session| session.state == State::Open)
            else {
                return;
            };
            match self.endpoint.read(session.link, &mut self.incoming) {
                Ok(Read::Bytes(bytes)) => {
                    self.engine.machine.handle_bytes(now, key, &mut self.incoming[..bytes]);
                }
                Ok(Read::Blocked) if self.engine.machine.owes_answer(key) => return,
                Ok(Read::Blocked) => return self.endpoint.acknowledge(session.link),
                Ok(Read::Closed) => {
                    session.state = State::Ended;
                    return self.engine.machine.handle_end(now, key);
                }
                Err(Gone) => return self.end(key, Code::NORMAL, now),
            }
        }
        self.sessions.postpone(key);
    }

    /// Continues with a session that has unread bytes.
    pub(super) fn read_on(&mut self, key: Key, now: Instant) {
        if let Some(session) = self.sessions.get_mut(key) {
            session.is_unread = false;
            self.read(key, now);
        }
    }

    /// Sends as much of the queue as flow control allows.
    pub(super) fn write(&mut self, key: Key, now: Instant) {
        let Some(session) = self.sessions.get_mut(key) else { return };
        let link = session.link;
        loop {
            self.outgoing.clear();
            for chunk in self.engine.machine.chunks(key) {
                let room = QUIC_WRITE_BYTES - self.outgoing.len();
                self.outgoing.extend_from_slice(&chunk[..chunk.len().min(room)]);
                if chunk.len() >= room {
                    break;
                }
            }
            if self.outgoing.is_empty() {
                break;
            }
            let Ok(written) = self.endpoint.write(link, &self.outgoing) else {
                return self.end(key, Code::NORMAL, now);
            };
            if written > 0 {
                self.engine.machine.handle_written(now, key, written);
            }
            if written < self.outgoing.len() {
                return; // until the client accepts more
            }
        }
        if let State::Closing(code) = session.state {
            session.state = State::Finishing(code);
            if self.endpoint.finish(link) == Err(Gone) {
                self.end(key, code, now);
            }
        }
    }

    /// Ends a session that did not read its last frames or was evicted. An evicted client got no CLOSE frame, so the
    /// code has to ask it to reconnect.
    pub(super) fn abort(&mut self, key: Key, now: Instant) {
        let Some(session) = self.sessions.get_mut(key) else { return };
        let code = match session.state {
            State::Finishing(code) | State::Closing(code) => code,
            State::Open | State::Ended => Code::OVERLOADED,
        };
        self.end(key, code, now);
    }

    /// Handles a stream that has ended: the client has received everything or has stopped reading.
    pub(super) fn finished(&mut self, key: Key, now: Instant) {
        let Some(session) = self.sessions.get_mut(key) else { return };
        let code = match session.state {
            State::Finishing(code) | State::Closing(code) => code,
            State::Open | State::Ended => Code::NORMAL,
        };
        self.end(key, code, now);
    }

    /// Closes the connection. The QUIC application error code is the code itself (SPEC: codes).
    pub(super) fn end(&mut self, key: Key, code: Code, now: Instant) {
        if let Some(link) = self.sessions.remove(key) {
            self.endpoint.close(now, link, code.0.into());
            self.engine.machine.handle_disconnect(now, key);
        }
    }

    /// Removes the session of a connection that is already closed.
    pub(super) fn leave(&mut self, key: Key, now: Instant) {
        if self.sessions.remove(key).is_some() {
            self.engine.machine.handle_disconnect(now, key);
        }
    }
}

//! Operations of a connection's owner: reading, writing and closing.

use bytes::Bytes;
use quinn_proto::{ReadError, VarInt, WriteError};
use throng_base::Instant;

use super::connection::{Phase, QuicConnection};
use super::endpoint::QuicEndpoint;
use super::{Gone, QuicKey};
use crate::Read;

impl QuicEndpoint {
    /// Copies received bytes into `buffer`. [`Read::Closed`] means that the peer has ended the stream.
    ///
    /// # Errors
    /// [`Gone`].
    pub fn read(&mut self, key: QuicKey, buffer: &mut [u8]) -> Result<Read, Gone> {
        // This includes connections that the peer has closed, so that earlier data can still be read.
        let connection =
            self.connections.get_mut(key.index).filter(|connection| connection.key == key).ok_or(Gone)?;
        let mut stream = connection.quic.recv_stream(connection.stream.ok_or(Gone)?);
        let mut chunks = stream.read(true).map_err(|_| Gone)?;
        let mut filled = 0;
        let outcome = loop {
            if filled == buffer.len() {
                break Ok(Read::Bytes(filled));
            }
            match chunks.next(buffer.len() - filled) {
                Ok(Some(chunk)) => {
                    buffer[filled..filled + chunk.bytes.len()].copy_from_slice(&chunk.bytes);
                    filled += chunk.bytes.len();
                }
                // The next read reports the end of the stream again.
                _ if filled > 0 => break Ok(Read::Bytes(filled)),
                Ok(None) => break Ok(Read::Closed),
                Err(ReadError::Blocked) => break Ok(Read::Blocked),
                Err(ReadError::Reset(_)) => break Err(Gone),
            }
        };
        if chunks.finalize().should_transmit() {
            self.touch(key.index);
        }
        outcome
    }

    /// Acknowledges what has arrived with the next flush. Call it if no answer will follow soon. The ACK would otherwise
    /// wait for a timer, and for a second pass over the connection's state.
    pub fn acknowledge(&mut self, key: QuicKey) {
        if let Some(connection) = self.connection(key) {
            connection.quic.skip_ack_delay();
            self.touch(key.index);
        }
    }

    /// Queues bytes to send and returns how many were accepted. If that is not all, [`QuicEvent::Writable`] follows.
    ///
    /// # Errors
    /// [`Gone`].
    pub fn write(&mut self, key: QuicKey, bytes: &[u8]) -> Result<usize, Gone> {
        let connection = self.connection(key).ok_or(Gone)?;
        let mut stream = connection.quic.send_stream(connection.stream.ok_or(Gone)?);
        let mut written = 0;
        while written < bytes.len() {
            match stream.write(&bytes[written..]) {
                Ok(count) => written += count,
                // quinn-proto reports a writable stream only after a write was blocked, hence the loop.
                Err(WriteError::Blocked) => break,
                Err(_) => return Err(Gone),
            }
        }
        self.touch(key.index);
        Ok(written)
    }

    /// Ends the outgoing direction of the stream. [`QuicEvent::Finished`] follows once the peer has acknowledged
    /// everything. With WebTransport it does not: a browser acknowledges bytes before the page has read them, and discards
    /// them when the session ends. Wait for the client to close.
    ///
    /// # Errors
    /// [`Gone`]: there is nothing to wait for.
    pub fn finish(&mut self, key: QuicKey) -> Result<(), Gone> {
        let connection = self.connection(key).ok_or(Gone)?;
        connection.quic.send_stream(connection.stream.ok_or(Gone)?).finish().map_err(|_| Gone)?;
        self.touch(key.index);
        Ok(())
    }

    /// Closes a connection with an application error code. Data that the peer has not acknowledged is discarded, and no
    /// further events follow.
    pub fn close(&mut self, now: Instant, key: QuicKey, code: u32) {
        match self.connection(key).map(|connection| connection.web.is_some()) {
            Some(true) => self.close_web(now, key, code),
            Some(false) => self.cut(now, key, code),
            None => {}
        }
    }

    /// Closes the QUIC connection itself.
    pub(super) fn cut(&mut self, now: Instant, key: QuicKey, code: u32) {
        let Some(connection) = self.connections.get_mut(key.index) else { return };
        connection.quic.close(self.clock.to_std(now), VarInt::from_u32(code), Bytes::new());
        self.retire(now, key, Phase::Over);
    }

    /// Moves a connection to one of the phases in which it is over for its owner.
    pub(super) fn retire(&mut self, now: Instant, key: QuicKey, phase: Phase) {
        let Some(connection) = self.connections.get_mut(key.index) else { return };
        let before = std::mem::replace(&mut connection.phase, phase);
        if matches!(before, Phase::Accepted { .. }) {
            self.openings.leave(now, key, phase);
        }
        self.touch(key.index);
    }

    /// Closes all connections; see [`QuicEndpoint::close`].
    pub fn close_all(&mut self, now: Instant, code: u32) {
        let indices: Vec<_> = self.connections.indices().collect();
        for index in indices {
            if let Some(key) = self.connections.get_mut(index).map(|connection| connection.key) {
                self.close(now, key, code);
            }
        }
    }

    /// Returns the connection, unless it is over for its owner.
    pub(super) fn connection(&mut self, key: QuicKey) -> Option<&mut QuicConnection> {
        self.connections
            .get_mut(key.index)
            .filter(|connection| connection.key == key && !connection.phase.is_over())
    }
}

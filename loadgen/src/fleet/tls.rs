//! `wss` in the fleet's loop. An idle session only keeps its traffic secrets, so that a generator can hold as many
//! sessions as a gateway.

use std::io::{self, IoSlice};

use throng_runtime::Write;
use throng_runtime::tls::traffic::CONTENT_BYTES_MAX;

use super::Fleet;
use super::slot::{self, Slot};
use super::wire::Wire;

impl Fleet {
    /// Decrypts the first `bytes` of the buffer and passes the content to the session.
    pub(super) fn unseal(&mut self, slot: Slot, bytes: usize) {
        let Wire::Tcp { tls: Some(tunnel), .. } = &mut self.sessions[slot.number].transports[slot.side].wire
        else {
            return;
        };
        let was_handshaking = tunnel.is_handshaking();
        let mut plaintext = core::mem::take(&mut self.plaintext);
        let outcome = tunnel.receive(&mut self.buffer[..bytes], |data| plaintext.extend_from_slice(data));
        let is_up = was_handshaking && !tunnel.is_handshaking();
        // The next flight of the handshake, or an alert with the error.
        let flushed = self.send_sealed(slot);
        let now = self.clock.now();
        if is_up && outcome.is_ok() {
            self.sessions[slot.number].has_ticket = true;
            slot::connected(&mut self.sessions[slot.number].client, slot.side, now);
            self.service(slot.number, now);
        }
        if !plaintext.is_empty() && outcome.is_ok() {
            slot::bytes(&mut self.sessions[slot.number].client, slot.side, now, &mut plaintext);
            self.service(slot.number, now);
        }
        plaintext.clear();
        self.plaintext = plaintext;
        match (outcome, flushed) {
            (Ok(received), Ok(_)) if !received.closed => {}
            (Ok(_), Ok(_)) => self.lost(slot, "closed by the server"),
            (Err(error), _) => self.lost(slot, &error.to_string()),
            (_, Err(error)) => self.lost(slot, &error.to_string()),
        }
    }

    /// Encrypts and sends one record of the session's output. Returns true if there may be more to write.
    pub(super) fn write_sealed(&mut self, slot: Slot) -> bool {
        match self.send_sealed(slot) {
            Ok(true) => {}
            Ok(false) => return false,
            Err(error) => {
                self.lost(slot, &error.to_string());
                return false;
            }
        }
        let now = self.clock.now();
        let session = &mut self.sessions[slot.number];
        let outgoing = slot::outgoing(&session.client, slot.side);
        let Wire::Tcp { tls: Some(tunnel), .. } = &mut session.transports[slot.side].wire else {
            return false;
        };
        if outgoing.is_empty() || tunnel.is_handshaking() {
            return false;
        }
        let taken = outgoing.len().min(CONTENT_BYTES_MAX);
        if let Err(error) = tunnel.encrypt(&outgoing[..taken]) {
            self.lost(slot, &error.to_string());
            return false;
        }
        slot::sent(&mut session.client, slot.side, now, taken);
        self.service(slot.number, now);
        true
    }

    /// Sends records that are already encrypted. Returns whether the socket accepted all of them.
    fn send_sealed(&mut self, slot: Slot) -> io::Result<bool> {
        let Wire::Tcp { socket, blocked, tls: Some(tunnel), .. } =
            &mut self.sessions[slot.number].transports[slot.side].wire
        else {
            return Ok(false);
        };
        while !tunnel.unsent().is_empty() {
            match self.sockets.writev(socket, &[IoSlice::new(tunnel.unsent())])? {
                Write::Bytes(bytes) => {
                    self.traffic.sent_bytes += bytes as u64;
                    tunnel.advance(bytes);
                }
                Write::Blocked => {
                    *blocked = true;
                    self.watch(slot);
                    return Ok(false);
                }
            }
        }
        Ok(true)
    }
}

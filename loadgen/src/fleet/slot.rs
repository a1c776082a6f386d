//! Slots for a session's transports. While a session moves to another server, it has two: the second is established
//! before the first ends.

use throng_base::Instant;
use throng_client_core::Client;
use throng_runtime::Interest;

use super::wire::Wire;
use super::{Fleet, SessionNo};

/// One of a session's two transports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Slot {
    pub(super) number: SessionNo,
    /// 0 is the session's transport, 1 the second one.
    pub(super) side: usize,
}

/// Bit that marks the second transport in a poll token, above the session's number.
const SECOND: u64 = 1 << 31;

impl Slot {
    pub(super) fn first(number: SessionNo) -> Self {
        Self { number, side: 0 }
    }

    pub(super) fn second(number: SessionNo) -> Self {
        Self { number, side: 1 }
    }

    /// The other slot of the same session.
    pub(super) fn other(self) -> Self {
        Self { side: 1 - self.side, ..self }
    }

    /// Poll token of this slot. It contains the transport's generation, so that events of earlier transports are
    /// ignored.
    pub(super) fn token(self, generation: u32) -> u64 {
        let side = if self.side == 0 { 0 } else { SECOND };
        u64::from(generation) << 32 | side | self.number as u64
    }

    /// Slot and generation of a poll token.
    pub(super) fn of_token(token: u64) -> (Self, u32) {
        let side = usize::from(token & SECOND != 0);
        (Self { number: (token & (SECOND - 1)) as usize, side }, (token >> 32) as u32)
    }
}

/// A transport and its generation.
pub(super) struct Transport {
    pub(super) wire: Wire,
    /// Generation of the wire. No two wires of a session share one.
    pub(super) generation: u32,
}

impl Transport {
    pub(super) const NONE: Self = Self { wire: Wire::None, generation: 0 };
}

// The client machine has the same inputs for both transports.

pub(super) fn outgoing(client: &Client, side: usize) -> &[u8] {
    if side == 0 { client.outgoing() } else { client.second_outgoing() }
}

pub(super) fn sent(client: &mut Client, side: usize, now: Instant, bytes: usize) {
    if side == 0 { client.sent(now, bytes) } else { client.second_sent(bytes) }
}

pub(super) fn connected(client: &mut Client, side: usize, now: Instant) {
    if side == 0 { client.handle_connected(now) } else { client.handle_second_connected(now) }
}

pub(super) fn disconnected(client: &mut Client, side: usize, now: Instant, why: &str) {
    if side == 0 { client.handle_disconnected(now, why) } else { client.handle_second_disconnected(now) }
}

pub(super) fn bytes(client: &mut Client, side: usize, now: Instant, input: &mut [u8]) {
    if side == 0 { client.handle_bytes(now, input) } else { client.handle_second_bytes(now, input) }
}

impl Fleet {
    /// Swaps the session's two transports, and registers their sockets under the new tokens.
    pub(super) fn swap(&mut self, number: SessionNo) {
        self.sessions[number].transports.swap(0, 1);
        for slot in [Slot::first(number), Slot::second(number)] {
            let Transport { wire, generation } = &mut self.sessions[number].transports[slot.side];
            let renamed = match wire {
                Wire::None | Wire::Polls(_) => Ok(()),
                Wire::Quic { key, .. } => {
                    self.quic.enter(*key, slot);
                    Ok(())
                }
                Wire::Connecting { socket, .. } => {
                    self.sockets.rename(socket, slot.token(*generation), Interest::Write)
                }
                Wire::Tcp { socket, blocked, paused, .. } => {
                    let interest = Wire::interest(*blocked, *paused);
                    self.sockets.rename(socket, slot.token(*generation), interest)
                }
            };
            if let Err(error) = renamed {
                self.lost(slot, &error.to_string());
            }
        }
    }
}

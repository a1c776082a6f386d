//! PINGs that the application sends to measure the round trip to its gateway.

use throng_base::Instant;
use throng_wire::frame::{Frame, Ping};

use super::Client;
use crate::event::ClientEvent;
use crate::limits::OUTGOING_MAX;

impl Client {
    /// Sends a PING and returns its nonce. The answer is [`ClientEvent::Pong`] with this nonce or a higher one
    /// (SPEC W-HB-3), unless the session ends first. The PING counts towards the session's rate limit.
    ///
    /// Returns `None` if there is no session, or if too many bytes wait for the transport.
    pub fn ping(&mut self, now: Instant) -> Option<u64> {
        if !self.is_open() || self.outgoing.len() >= OUTGOING_MAX {
            return None;
        }
        let nonce = self.position();
        self.reports_pongs = true;
        self.transmit(&Frame::Ping(Ping { wants_answer: true, nonce }));
        self.flush(now);
        Some(nonce)
    }

    pub(super) fn pong(&mut self, now: Instant, nonce: u64) {
        self.terms.uplink.answered(now, nonce, self.answer_time());
        if self.reports_pongs {
            self.emit(ClientEvent::Pong { nonce });
        }
    }
}

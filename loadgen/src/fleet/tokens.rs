//! A session needs its token only while it connects. The token would be a quarter of an idle session's memory.

use bytes::Bytes;
use throng_base::Instant;

use super::wire::Wire;
use super::{Fleet, SessionNo};

impl Fleet {
    /// Frees the token of an established session, unless a second transport may still need it.
    pub(super) fn drop_token(&mut self, number: SessionNo, now: Instant) {
        let session = &mut self.sessions[number];
        let is_settled = session.client.is_open() && matches!(session.transports[1].wire, Wire::None);
        if self.tokens.is_some() && is_settled {
            session.has_token = false;
            session.client.set_token(now, Bytes::new());
        }
    }

    /// Signs a new token for a session whose own is about to expire.
    pub(super) fn renew_token(&mut self, number: SessionNo, now: Instant) {
        self.sessions[number].has_token = false;
        self.restore_token(number, now);
    }

    /// Signs the token again for a session that starts to connect. Sessions are numbered like users.
    pub(super) fn restore_token(&mut self, number: SessionNo, now: Instant) {
        let session = &mut self.sessions[number];
        if let Some(tokens) = &self.tokens
            && !core::mem::replace(&mut session.has_token, true)
        {
            session.client.set_token(now, tokens.sign(number));
        }
    }
}

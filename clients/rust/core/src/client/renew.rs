//! Gives the session a new token when the server announces the end of the present one (SPEC W-RENEW-6).
//!
//! ```text
//!   EXPIRING ─► has another token? ─ yes ─► RENEW ─► RENEWED
//!                  ▲    │ no                  │ ERROR, or no answer
//!                  └────┴─ TokenExpiring ◄────┘
//! ```

use core::time::Duration;

use bytes::Bytes;
use throng_base::Instant;
use throng_wire::RequestId;
use throng_wire::code::ClientRule;
use throng_wire::frame::{ErrorFrame, Expiring, Frame, Renew};

use super::Client;
use crate::event::ClientEvent;
use crate::requests::Owner;

/// Minimum time between two requests to the application for a token, in milliseconds.
const ASK_PAUSE_MS: u32 = 1_000;

/// The state from EXPIRING until RENEWED or the end of the session.
#[derive(Debug, Default)]
pub(super) struct Renewal {
    expires_at: Instant,
    /// When to take the next step; `None` while a RENEW is unanswered.
    due: Option<Instant>,
    tries: u32,
    /// The token of the latest RENEW.
    sent: Bytes,
    /// Whether the server has refused that token.
    is_refused: bool,
}

impl Client {
    pub(super) fn expiring(&mut self, now: Instant, Expiring { expires_in_ms }: Expiring) {
        if self.renewal.get().is_none() {
            let expires_at = now + Duration::from_millis(expires_in_ms.into());
            *self.renewal.make() = Renewal { expires_at, due: Some(now), ..Renewal::default() };
        }
    }

    /// Notes that the application has set another token.
    pub(super) fn token_changed(&mut self, now: Instant) {
        if let Some(due) = self.renewal.get_mut().and_then(|renewal| renewal.due.as_mut()) {
            *due = now;
        }
    }

    pub(super) fn renewal_deadline(&self) -> Option<Instant> {
        self.renewal.get()?.due.filter(|_| self.is_open() && self.may_request())
    }

    /// Sends RENEW, or asks the application for a token. This continues after the expiry, because a server may keep the
    /// session while no tokens can be issued (SPEC W-AUTH-8).
    pub(super) fn work_renewal(&mut self, now: Instant) {
        if self.renewal_deadline().is_none_or(|due| due > now) {
            return;
        }
        let token = self.login.token.clone();
        let question = self.question(now);
        let renewal = self.renewal.make();
        if self.shows_token || token.is_empty() || (renewal.is_refused && renewal.sent == token) {
            let expires_in = renewal.expires_at.max(now).since(now);
            self.retry_renewal(now, ASK_PAUSE_MS);
            return self.emit(ClientEvent::TokenExpiring { expires_in });
        }
        renewal.due = None;
        renewal.sent = token.clone();
        renewal.is_refused = false;
        let request = self.requests.add_own(question, Owner::Renew);
        self.transmit(&Frame::Renew(Renew { request, token: &token }));
    }

    pub(super) fn renewed(&mut self, request: RequestId) {
        if !matches!(self.requests.owner(request), Some(Owner::Renew)) {
            return;
        }
        self.requests.finish(request);
        self.shows_token = self.renewal.take().is_some_and(|renewal| renewal.sent == self.login.token);
        self.emit(ClientEvent::TokenRenewed);
    }

    pub(super) fn renewal_refused(&mut self, now: Instant, request: RequestId, error: &ErrorFrame<'_>) {
        self.requests.finish(request);
        let is_refused = matches!(error.rule, ClientRule::Reauthenticate | ClientRule::GiveUp);
        self.renewal.make().is_refused = is_refused;
        self.retry_renewal(now, error.retry_after_ms.max(if is_refused { ASK_PAUSE_MS } else { 0 }));
    }

    /// Plans the next step.
    pub(super) fn retry_renewal(&mut self, now: Instant, at_least_ms: u32) {
        let delay = self.retry_delay(at_least_ms);
        if let Some(renewal) = self.renewal.get_mut() {
            renewal.due = Some(now + delay(renewal.tries));
            renewal.tries = renewal.tries.saturating_add(1);
        }
    }
}

//! Rate limits for the frames of a session and of its person.
//!
//! Each frame is charged to the allowance of its session (`session/allowance.rs`). A frame that comes too early is
//! refused with RATE_LIMITED, and a session that exhausts its allowance is closed. The price of an accepted frame is then charged
//! to the person, for all of their sessions on this loop. If that allowance is used up, the frame is refused in the same way, and
//! the session has still paid for it.
//!
//! PING, PONG, CLOSE and UNSUBSCRIBE are never refused, so that other sessions of the same user cannot make an idle
//! session time out (SPEC W-HB-3). They are charged only to the session, as are WebSocket pings and pongs.
//!
//! A session may send as many SUBSCRIBEs above its rate as it may have subscriptions, because a client that reconnects
//! subscribes to all its channels at once. An UNSUBSCRIBE that ends a subscription is free, since there cannot be
//! more of them than SUBSCRIBEs.

use core::num::NonZeroU8;
use core::time::Duration;

use throng_base::{Instant, Key};
use throng_wire::allowance::{Grants, Limit, Payer, Price, of_answer, reads, signals};
use throng_wire::frame::{Answer, ErrorScope, Frame, Op, Publish, request_of};
use throng_wire::link::Refusal;
use throng_wire::{Tenant, UserId};

use crate::gateway::Gateway;
use crate::gateway::denial::Denial;
use crate::session::{Charge, Session};
use crate::stamp::TICK;

/// The shortest retry delay for a person whose allowance is used up. Clients repeat many requests at once, and each attempt
/// counts for their session.
const PERSON_PAUSE: Duration = Duration::from_secs(1);

/// The price of a frame; `None` stands for one that is unknown or malformed.
fn price_of(frame: Option<&Frame<'_>>) -> Price {
    match frame {
        Some(Frame::Request(_, op)) => op.info().price,
        Some(Frame::Publish(_)) => Publish::PRICE,
        Some(Frame::Read(_) | Frame::Typing(_)) => signals(1),
        // A watch list asks up to one shard for each user, and a new token has a signature to check.
        Some(Frame::Presence(_) | Frame::Renew(_)) => signals(5),
        _ => reads(1),
    }
}

impl Gateway {
    /// Replaces the list of users with larger allowances.
    pub fn handle_grants(&mut self, grants: Grants) {
        self.grants = grants;
    }

    pub(crate) fn grant(&self, tenant: Tenant, user: UserId) -> Option<NonZeroU8> {
        self.grants.get(&(tenant, user)).copied()
    }

    /// Charges a frame to its session and its person; returns false if the frame was refused.
    pub(crate) fn admit_frame(
        &mut self,
        now: Instant,
        key: Key,
        frame: Option<&Frame<'_>>,
        payload: &[u8],
    ) -> bool {
        let early_ms = match frame {
            Some(Frame::Request(_, Op::Subscribe(_))) if self.may_come_back(key) => None,
            Some(Frame::Unsubscribe(frame)) if self.is_subscribed(key, &frame.channel) => return true,
            Some(Frame::Unsubscribe(_) | Frame::Ping(_) | Frame::Pong(_) | Frame::Close(_)) => {
                self.take_of_session(now, key);
                return true;
            }
            _ => self.take_of_session(now, key),
        };
        // The level of a session is updated once per tick.
        let refusal =
            early_ms.map(|ms| Refusal::over(Limit::Frames, Duration::from_millis(ms.into()) + TICK));
        let Some(refusal) = refusal.or_else(|| self.take_of_person(now, key, price_of(frame))) else {
            return true;
        };
        if let Some(scope) = self.sessions.get(key).and_then(|session| answer_scope(session, payload)) {
            self.send_refusal(now, key, scope, refusal);
        }
        false
    }

    /// Charges the bytes of an answer to the person's reads.
    pub(crate) fn charge_answer(&mut self, now: Instant, key: Key, answer: &Answer) {
        if let Some(payer) = self.config.allowances.reads.and_then(|_| self.payer(key)) {
            let growth = self.sessions.get(key).map_or(1, Session::growth);
            self.balances.charge(now, payer, of_answer(growth * answer.size()));
        }
    }

    /// Uses up one of the session's free SUBSCRIBEs; returns false if none is left.
    fn may_come_back(&mut self, key: Key) -> bool {
        self.sessions.get_mut(key).is_some_and(|session| session.allowance.take_free_subscribe())
    }

    /// Charges one frame to the session. If it came too early, returns by how many milliseconds.
    pub(crate) fn take_of_session(&mut self, now: Instant, key: Key) -> Option<u32> {
        let rate = self.config.rate?;
        let session = self.sessions.get_mut(key)?;
        match session.allowance.charge(rate) {
            Charge::Accepted => None,
            Charge::Early(wait_ms) => Some(wait_ms),
            Charge::Exhausted => {
                self.handle_denial(now, key, Denial::FrameRate, "");
                Some(0)
            }
        }
    }

    fn take_of_person(&mut self, now: Instant, key: Key, price: Price) -> Option<Refusal> {
        let wait = self.balances.take(now, self.payer(key)?, price).err()?;
        Some(Refusal::over(price.allowance(), wait.max(PERSON_PAUSE)))
    }

    /// Returns `None` unless the session is authenticated.
    fn payer(&self, key: Key) -> Option<Payer> {
        let &Session { user, device, .. } = self.sessions.get(key).filter(|session| session.is_open())?;
        let tenant = self.tenant(key);
        Some(Payer::new(tenant, user, self.grant(tenant, user)).on(device))
    }
}

/// Returns what an ERROR about this frame refers to; `None` if the client expects no answer.
fn answer_scope(session: &Session, payload: &[u8]) -> Option<ErrorScope> {
    if !session.is_open() {
        return None;
    }
    if let Some(request) = request_of(payload) {
        return Some(ErrorScope::Request(request));
    }
    match Frame::decode(payload).ok()?? {
        Frame::Publish(publish) => Some(ErrorScope::Publish(publish.channel, publish.client_msg_id)),
        _ => None,
    }
}

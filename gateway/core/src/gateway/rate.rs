//! Rate limits for the frames of a session and of its user.
//!
//! Each frame is charged to the allowance of its session (`session/allowance.rs`). A frame that comes too early is
//! refused with RATE_LIMITED, and a session that exhausts its allowance is closed. Accepted frames are also charged to a
//! bucket shared by all sessions of the user on this loop. If that is empty, the frame is refused in the same way, and
//! the session has still paid for it. A smaller bucket of the device comes first, so that a stolen token cannot silence
//! the user's other devices.
//!
//! PING, PONG, CLOSE and UNSUBSCRIBE are never refused, so that other sessions of the same user cannot make an idle
//! session time out (SPEC W-HB-3). They are charged only to the session, as are WebSocket pings and pongs.
//!
//! A session may send as many SUBSCRIBEs for free as it may have subscriptions, because a client that reconnects
//! subscribes to all its channels at once. An UNSUBSCRIBE that ends a subscription is free too, since there cannot be
//! more of them than SUBSCRIBEs.

use throng_base::{Instant, Key};
use throng_wire::Code;
use throng_wire::frame::{ErrorScope, Frame, Op, request_of};

use crate::gateway::Gateway;
use crate::gateway::denial::Denial;
use crate::session::{Charge, Session};
use crate::stamp::TICK;

/// Retry delay sent to a client whose user's bucket is empty. It is long, because the user's other sessions compete for
/// the same tokens.
const USER_PAUSE_MS: u32 = 1_000;

/// How a frame is charged.
pub(crate) enum Price {
    /// The frame is free.
    Free,
    /// The frame costs one unit and is always handled.
    Counted,
    /// The frame costs one unit and is refused above the rate.
    Refusable,
}

impl Gateway {
    /// Returns how a frame of this session is charged.
    pub(crate) fn price(&mut self, key: Key, frame: &Frame<'_>) -> Price {
        match frame {
            Frame::Request(_, Op::Subscribe(_)) if self.may_come_back(key) => Price::Free,
            Frame::Unsubscribe(frame) if self.is_subscribed(key, &frame.channel) => Price::Free,
            Frame::Unsubscribe(_) | Frame::Ping(_) | Frame::Pong(_) | Frame::Close(_) => Price::Counted,
            _ => Price::Refusable,
        }
    }

    /// Uses up one of the session's free SUBSCRIBEs; returns false if none is left.
    fn may_come_back(&mut self, key: Key) -> bool {
        self.sessions.get_mut(key).is_some_and(|session| session.allowance.take_free_subscribe())
    }

    /// Charges one frame to the session and its user; returns false if the frame was refused.
    pub(crate) fn within_rate(&mut self, now: Instant, key: Key, payload: &[u8]) -> bool {
        let Some(wait_ms) = self.take_of_session(now, key).or_else(|| self.take_of_user(now, key)) else {
            return true;
        };
        let scope = self.sessions.get(key).and_then(|session| answer_scope(session, payload));
        if let Some(scope) = scope {
            // Levels are updated once per tick, so add one tick.
            self.refuse(now, key, scope, Code::RATE_LIMITED, wait_ms + TICK.as_millis() as u32);
        }
        false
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

    /// Charges one frame to the user of an authenticated session. If the bucket is empty, returns the retry delay in
    /// milliseconds.
    fn take_of_user(&mut self, now: Instant, key: Key) -> Option<u32> {
        let stamp = self.stamp(now);
        let &Session { user, device, .. } = self.sessions.get(key).filter(|session| session.is_open())?;
        // Users of different tenants may have the same id.
        let user = (self.tenant(key).0, user);
        let [by_device, by_user] = self.user_rates.as_mut()?;
        let has_some = by_device.take(stamp, (user, device)) && by_user.take(stamp, user);
        (!has_some).then_some(USER_PAUSE_MS)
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

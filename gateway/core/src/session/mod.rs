//! The record of one session: 128 bytes while it is idle, plus a few for each subscription.

mod allowance;
pub(crate) mod phase;
mod registration;
mod tail;
mod unanswered;

use throng_base::Key;
use throng_wire::{DeviceId, UserId};

pub(crate) use allowance::Charge;
pub(crate) use registration::Registration;
pub(crate) use tail::Tail;

use crate::Rate;
use crate::limits::JSON_GROWTH;
use crate::session_queue::SessionQueue;
use crate::stamp::Stamp;
use allowance::Allowance;
use phase::Phase;
use unanswered::Unanswered;

/// The kind of transport that a session uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transport {
    /// RFC 6455: an HTTP upgrade, then frames in binary messages.
    WebSocket,
    /// RFC 6455 with frames as JSON in text messages. A `WebSocket` session becomes this in its upgrade.
    Json,
    /// A byte stream that carries frames directly (one bidirectional QUIC stream).
    Stream,
}

/// One subscription in the session's list. It refers to the entry in the channel's list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SubscriptionRef {
    /// Index of the channel in the hub.
    pub(crate) channel: u32,
    /// Index in the channel's list. Invariant: that entry refers to this session.
    pub(crate) place: u32,
}

/// One session. Fields that only apply in some phases are zero in the others.
pub(crate) struct Session {
    /// The user from the token; nil before authentication.
    pub(crate) user: UserId,
    /// The device from the token.
    pub(crate) device: DeviceId,
    /// Bytes waiting to be sent; `None` while idle.
    pub(crate) queue: Option<Box<SessionQueue>>,
    /// An incomplete frame or HTTP head; `None` while idle.
    pub(crate) tail: Option<Box<Tail>>,
    /// Channels that the session is subscribed to.
    pub(crate) subscriptions: Vec<SubscriptionRef>,
    /// WebSocket decoder (16 bytes); unused on a stream.
    pub(crate) decoder: throng_ws::Decoder,
    /// When the last bytes arrived, or when WELCOME was sent if that is later. Invariant: `allowance` has the level of
    /// this time.
    last_heard: Stamp,
    /// Deadline of the phase. In `Open` it is the token's expiry.
    pub(crate) deadline: Stamp,
    /// When the session's timer fires. Invariant: the timer wheel has an entry for this time. Entries for other times
    /// are stale.
    pub(crate) armed: Stamp,
    pub(crate) unanswered: Unanswered,
    pub(crate) allowance: Allowance,
    pub(crate) registration: Registration,
    pub(crate) phase: Phase,
    pub(crate) transport: Transport,
    /// Whether WELCOME has named a longer heartbeat interval than that of an empty gateway.
    pub(crate) has_grown_heartbeat: bool,
    /// A combination of the `FLAG_` constants.
    flags: u8,
}

/// An `Output::Write` is pending.
pub(crate) const FLAG_DIRTY: u8 = 1;
/// A timer watches the age of the queue.
pub(crate) const FLAG_AGING: u8 = 2;
/// The session was evicted. Only its transport is left, until the driver has dropped it.
pub(crate) const FLAG_GAVE_WAY: u8 = 4;

/// The session's bytes arrive without TLS although TLS is required.
pub(crate) const FLAG_EXPOSED: u8 = 8;
/// The session was silent and has been sent a ping. Its timer fires when the answer is due.
pub(crate) const FLAG_ASKED: u8 = 16;

/// The connection is for the HTTP service. All further input is kept for it.
pub(crate) const FLAG_FOR_HTTP: u8 = 32;
/// The user appears offline while this session exists.
pub(crate) const FLAG_INVISIBLE: u8 = 64;
/// There is no reason to wait for a reconnection: the user has ended the session, or its silence has lasted that long.
pub(crate) const FLAG_LEFT: u8 = 128;

const _: () = assert!(size_of::<Session>() <= 120, "128 bytes with its generation in the slab");
const _: () = assert!(size_of::<SubscriptionRef>() == 8);

impl Session {
    pub(crate) fn new(
        transport: Transport,
        decoder: throng_ws::Decoder,
        now: Stamp,
        deadline: Stamp,
        rate: Option<Rate>,
    ) -> Self {
        Self {
            user: UserId::NIL,
            device: DeviceId(0),
            queue: None,
            tail: None,
            subscriptions: Vec::new(),
            decoder,
            last_heard: now,
            deadline,
            armed: deadline,
            unanswered: Unanswered::default(),
            allowance: Allowance::full(rate),
            registration: Registration::default(),
            phase: match transport {
                Transport::WebSocket | Transport::Json => Phase::Upgrade,
                Transport::Stream => Phase::Hello,
            },
            transport,
            has_grown_heartbeat: false,
            flags: 0,
        }
    }

    pub(crate) fn has(&self, flag: u8) -> bool {
        self.flags & flag != 0
    }

    /// Sets a flag; returns whether it was clear.
    pub(crate) fn raise(&mut self, flag: u8) -> bool {
        let was_clear = !self.has(flag);
        self.flags |= flag;
        was_clear
    }

    pub(crate) fn lower(&mut self, flag: u8) {
        self.flags &= !flag;
    }

    pub(crate) fn toggle(&mut self, flag: u8) {
        self.flags ^= flag;
    }

    /// Notes that bytes arrived, and adds the allowance gained since the last ones.
    pub(crate) fn hear(&mut self, now: Stamp, rate: Option<Rate>) {
        self.allowance.refill(rate, self.last_heard, now);
        self.last_heard = now;
    }

    pub(crate) fn last_heard(&self) -> Stamp {
        self.last_heard
    }

    /// Returns whether the session may get deliveries, answers and hints.
    pub(crate) fn is_open(&self) -> bool {
        self.phase == Phase::Open
    }

    /// Returns whether the session has a verified token and has not been closed.
    pub(crate) fn needs_registration(&self) -> bool {
        matches!(self.phase, Phase::Registering | Phase::Open)
    }

    /// Returns whether the session is unauthenticated.
    pub(crate) fn is_stranger(&self) -> bool {
        self.user == UserId::NIL
    }

    /// Returns the number of bytes in its queue.
    pub(crate) fn queued(&self) -> usize {
        self.queue.as_ref().map_or(0, |queue| queue.bytes())
    }

    /// Returns the memory held by its queue, in bytes. Many small frames take more than their content.
    pub(crate) fn footprint(&self) -> usize {
        self.queue.as_ref().map_or(0, |queue| queue.footprint())
    }

    /// Returns the memory held by its queue and reserved for answers, in bytes.
    pub(crate) fn promised(&self) -> usize {
        self.footprint() + self.unanswered.reserved()
    }

    /// Returns how many times larger than its reservation a large answer may be.
    pub(crate) fn growth(&self) -> usize {
        if self.transport == Transport::Json { JSON_GROWTH } else { 1 }
    }

    /// Returns the number of bytes in its tail.
    pub(crate) fn partial(&self) -> usize {
        self.tail.as_ref().map_or(0, |tail| tail.len())
    }

    /// Returns the index of a channel in the session's list of subscriptions.
    pub(crate) fn subscription_to(&self, channel: u32) -> Option<usize> {
        self.subscriptions.iter().position(|subscription| subscription.channel == channel)
    }
}

/// Returns the reference by which routers know a session.
pub(crate) fn session_ref(key: Key) -> throng_wire::link::SessionRef {
    throng_wire::link::SessionRef(key.to_u64())
}

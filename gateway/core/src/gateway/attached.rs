//! Sessions without a socket, which the HTTP service keeps for polls (SPEC §18).
//!
//! They exchange frames like a QUIC stream, but begin with verified claims and need no heartbeats.

use std::net::IpAddr;

use throng_base::{Instant, Key};
use throng_wire::frame::{Listen, Op, Register};
use throng_wire::{Code, UserSeq};

use crate::gateway::Gateway;
use crate::session::{Session, Transport};
use crate::stamp::TICK;
use crate::{Claims, Denial, Phase};

/// The client that begins such a session.
#[derive(Clone, Copy, Debug)]
pub struct Applicant {
    /// The claims of a token that the caller has verified.
    pub claims: Claims,
    /// The address whose connect rate is charged.
    pub client: IpAddr,
    /// Whether the session replaces one that its device has with an older token. The high-water mark does not apply then.
    pub is_successor: bool,
}

/// What distinguishes such a session from others.
#[derive(Debug)]
pub(crate) struct Attached {
    /// Whether the session has no effect on its user's presence, which holds until it sends PRESENCE (SPEC W-POLL-8).
    is_passive: bool,
}

impl Attached {
    /// Makes the session count for presence. Returns whether that is a change.
    pub(crate) fn activate(&mut self) -> bool {
        core::mem::take(&mut self.is_passive)
    }
}

impl Gateway {
    /// Begins a session for a poll. Its first frame is WELCOME or CLOSE. `elsewhere` counts [`Gateway::admitted`] of the
    /// other loops.
    ///
    /// # Errors
    /// `OVERLOADED` or `GOING_AWAY`.
    pub fn handle_attach(&mut self, now: Instant, applicant: Applicant, elsewhere: u64) -> Result<Key, Code> {
        let Applicant { claims, client, is_successor } = applicant;
        let stamp = self.stamp(now);
        let admitted = match self.drain {
            Some(_) => Err(Denial::Draining),
            None if is_successor => Ok(()),
            None => self.check_mark(|| elsewhere),
        };
        if let Err(denial) = admitted.and_then(|()| self.connect_rates.admit(stamp, client)) {
            self.note_denial(now, denial, Some(client), "");
            return Err(denial.code());
        }
        let deadline = self.clock.deadline(now, self.config.auth_timeout);
        let decoder = throng_ws::Decoder::new(throng_ws::Role::Server);
        let mut session = Session::new(Transport::Stream, decoder, stamp, deadline, self.config.rate);
        session.phase = Phase::Verifying;
        let Some(key) = self.make_room(now).then(|| self.insert_session(session)).flatten() else {
            self.note_denial(now, Denial::NoRoom, Some(client), "");
            return Err(Code::OVERLOADED);
        };
        self.arm(key, deadline);
        self.attached.insert(key, Attached { is_passive: true });
        self.handle_authenticated(now, key, Ok(claims), &[]);
        Ok(key)
    }

    /// Returns the newest position of its user's inbox that a session knows.
    pub fn inbox_position(&self, session: Key) -> UserSeq {
        self.sessions.get(session).map_or(UserSeq(0), |session| session.registration.user_seq())
    }

    /// Returns the request that registers a session.
    pub(crate) fn registration(&self, key: Key, register: Register) -> Op {
        match self.attached.get(&key).is_some_and(|attached| attached.is_passive) {
            true => Op::Listen(Listen { session: register.session, issued_s: register.issued_s }),
            false => Op::Register(register),
        }
    }

    /// Treats a silent session as alive. The driver reports its end.
    pub(crate) fn keep_attached(&mut self, now: Instant, key: Key) {
        let stamp = self.stamp(now);
        let Some(session) = self.sessions.get_mut(key) else { return };
        session.hear(stamp, self.config.rate);
        self.arm(key, stamp.after(TICK)); // a timer that fires early is set to the next deadline
    }

    /// Closes all of them at the start of a drain. A poll cannot move to another gateway while it waits.
    pub(crate) fn close_attached(&mut self, now: Instant) {
        let keys: Vec<Key> = self.attached.keys().copied().collect();
        keys.into_iter().for_each(|key| self.close(now, key, Code::GOING_AWAY));
    }
}

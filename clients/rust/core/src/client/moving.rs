//! Moves to another server without interruption: the new session starts before the old one ends (SPEC W-GO-1).
//!
//! ```text
//!   GOAWAY ─ random wait ─► Connecting ─transport─► Greeting ─WELCOME─► SWAP ─► Leaving ─► gone
//!              the session continues on the old server                     │     all subscriptions are back,
//!                                                                           │     or it takes too long
//!                         subscribe by cursor, repeat unanswered sends ◄────┘
//! ```
//!
//! After the swap, the client sends everything to the new server but still reads from both. Deliveries and ACKs from
//! the old server count; feeds and outboxes ignore duplicates. A failure during the move only costs the second
//! transport. If the old server closes too early, the client continues with the new transport alone.
//!
//! A late answer to a PING begins a move too, because a killed process sends no reset over UDP, and a cut sends none at all. Any
//! data from the old server cancels that move (decision 0087).

use std::sync::Arc;

use bytes::{Buf, BytesMut};
use throng_base::Instant;
use throng_wire::Code;
use throng_wire::code::ClientRule;
use throng_wire::frame::{Close, Frame, Welcome};

use super::session::{VERSION, greet};
use super::{Client, Phase};
use crate::codec::{Closed, Codec, CodecError};
use crate::endpoint::{Endpoint, Scheme};
use crate::event::{ClientEvent, Output, Second};

/// The second transport, next to that of the session.
#[derive(Debug)]
pub(super) struct Spare {
    pub(super) stage: MoveState,
    deadline: Instant,
    outgoing: BytesMut,
}

#[derive(Debug)]
pub(super) enum MoveState {
    Connecting(Arc<Endpoint>),
    Greeting(Codec),
    /// The transport of the old session. It is read until the new session has all subscriptions.
    Leaving(Codec),
}

impl Client {
    /// Reports that the transport to the endpoint of the last [`Second::Connect`] is open.
    pub fn handle_second_connected(&mut self, now: Instant) {
        self.second_connected(now, None);
    }

    pub(super) fn second_connected(&mut self, now: Instant, established: Option<Scheme>) {
        let Some(mut spare) = self.spare.take() else { return };
        if let MoveState::Connecting(endpoint) = &spare.stage {
            let mut codec = match established {
                Some(scheme) => Codec::established(scheme, &mut self.rng),
                None => Codec::open(endpoint, &mut self.rng, &mut spare.outgoing),
            };
            if codec.is_ready() {
                greet(&mut codec, &mut spare.outgoing, &self.config, &self.login, &self.ticket, &self.hints);
                self.spare_shows_token = true;
            }
            spare.stage = MoveState::Greeting(codec);
        }
        self.spare = Some(spare);
        self.work(now);
    }

    /// Reports that the second transport failed, could not be opened, or was closed by the server.
    pub fn handle_second_disconnected(&mut self, now: Instant) {
        if let Some(spare) = self.spare.take() {
            self.spare_failed(now, &spare.stage, Closed::WITHOUT_CODE);
        }
        self.work(now);
    }

    /// Takes bytes from the second transport, split in any way.
    pub fn handle_second_bytes(&mut self, now: Instant, input: &mut [u8]) {
        let Some(Spare { stage, deadline, outgoing }) = self.spare.take().map(|spare| *spare) else { return };
        match stage {
            MoveState::Connecting(_) => unreachable!("a transport is reported before its bytes"),
            MoveState::Greeting(codec) => self.greeting_bytes(now, codec, (deadline, outgoing), input),
            MoveState::Leaving(codec) => self.leaving_bytes(now, codec, (deadline, outgoing), input),
        }
        self.work(now);
    }

    /// Bytes to write to the second transport, oldest first.
    pub fn second_outgoing(&self) -> &[u8] {
        self.spare.as_ref().map_or(&[], |spare| &spare.outgoing)
    }

    /// Reports that the second transport accepted the first `bytes` of [`Client::second_outgoing`].
    ///
    /// # Panics
    /// Panics if `second_outgoing` was shorter than that.
    pub fn second_sent(&mut self, bytes: usize) {
        if let Some(spare) = &mut self.spare {
            spare.outgoing.advance(bytes);
        }
    }

    /// Starts to connect to another server while the session continues.
    pub(super) fn begin_move(&mut self, now: Instant) {
        self.terms.leave_at = None;
        if self.is_connecting_elsewhere() {
            return;
        }
        self.end_spare(); // the previous move has not finished
        let endpoint = self.next_endpoint();
        let deadline = now + self.config.connect_timeout;
        let stage = MoveState::Connecting(Arc::clone(&endpoint));
        self.spare = Some(Box::new(Spare { stage, deadline, outgoing: BytesMut::new() }));
        self.outputs.make().push_back(Output::Second(Second::Connect { endpoint }));
    }

    /// Stays with a server that has answered late.
    pub(super) fn end_suspicion(&mut self) {
        if core::mem::take(&mut self.terms.is_suspect) && self.is_open() {
            self.terms.leave_at = None;
            // Otherwise the next move might begin with this very server.
            self.next_endpoint = self.terms.endpoint_index;
            self.end_spare();
        }
    }

    /// Whether a move may begin that the server has not asked for.
    pub(super) fn may_move(&self) -> bool {
        let is_settled = self.spare.is_none() && self.terms.leave_at.is_none() && self.refused.is_none();
        self.is_open() && self.config.overlap && is_settled
    }

    /// Whether the client is establishing the next session.
    pub(super) fn is_connecting_elsewhere(&self) -> bool {
        self.spare.as_ref().is_some_and(|spare| !matches!(spare.stage, MoveState::Leaving(_)))
    }

    /// Makes the second transport the only one, because the session ended before the next one was established.
    /// Without this, a busy server would get a second connection attempt from every client that ran out of time.
    /// Returns false if there is no second transport.
    pub(super) fn continue_elsewhere(&mut self, now: Instant) -> bool {
        if !self.is_connecting_elsewhere() {
            return false;
        }
        let Some(Spare { stage, deadline, outgoing }) = self.spare.take().map(|spare| *spare) else {
            return false;
        };
        self.phase = match stage {
            MoveState::Connecting(endpoint) => {
                self.endpoint = Some(endpoint);
                Phase::Connecting { deadline }
            }
            MoveState::Greeting(codec) | MoveState::Leaving(codec) => {
                self.codec = Some(codec);
                Phase::Greeting { deadline }
            }
        };
        self.outgoing = outgoing;
        self.shows_token = self.spare_shows_token;
        self.terms.last_heard = now;
        self.outputs.make().push_back(Output::Second(Second::Swap));
        true
    }

    pub(super) fn spare_deadline(&self) -> Option<Instant> {
        self.spare.as_ref().map(|spare| spare.deadline)
    }

    pub(super) fn expire_spare(&mut self, now: Instant) {
        if self.spare_deadline().is_some_and(|deadline| deadline <= now) {
            self.drop_spare(now, Closed::WITHOUT_CODE);
        }
    }

    /// Leaves the old server once every subscription has moved, and otherwise writes what is due on the second
    /// transport.
    pub(super) fn tend_spare(&mut self, now: Instant) {
        let Some(spare) = &self.spare else { return };
        let is_leaving = matches!(spare.stage, MoveState::Leaving(_));
        if is_leaving && !self.requests.is_subscribing() && self.channels.all_feeds_stand() {
            self.drop_spare(now, Closed::WITHOUT_CODE);
        } else if !spare.outgoing.is_empty() {
            self.outputs.make().push_back(Output::Second(Second::Write));
        }
    }

    /// Closes the second transport. Before the swap, this schedules another attempt.
    fn drop_spare(&mut self, now: Instant, closed: Closed) {
        if let Some(stage) = self.end_spare() {
            self.spare_failed(now, &stage, closed);
        }
    }

    /// Closes the second transport, with CLOSE if it had a session.
    pub(super) fn end_spare(&mut self) -> Option<MoveState> {
        let mut spare = self.spare.take()?;
        if let MoveState::Leaving(codec) = &mut spare.stage {
            let code = Code::NORMAL;
            let rule = ClientRule::GiveUp;
            let close = Close { code, rule, retry_after_ms: 0, reason: "" };
            codec.encode(&Frame::Close(close), &mut spare.outgoing);
            codec.seal(&mut spare.outgoing);
            codec.close(code, &mut spare.outgoing);
        }
        let last_bytes = spare.outgoing.split().freeze();
        self.outputs.make().push_back(Output::Second(Second::Disconnect { last_bytes }));
        Some(spare.stage)
    }

    /// Handles the loss of the second transport. Before the swap, the client follows the rule in the CLOSE that ended
    /// it (SPEC W-ERR-2). The current session continues in any case, until its server ends it.
    fn spare_failed(&mut self, now: Instant, stage: &MoveState, closed: Closed) {
        let Closed { code, rule, retry_after } = closed;
        if matches!(stage, MoveState::Leaving(_)) || !self.is_open() {
            return;
        }
        match rule {
            ClientRule::GiveUp => return,
            ClientRule::Reauthenticate if self.spare_shows_token => {
                self.refused = Some(code);
                self.emit(ClientEvent::TokenRefused { code, detail: String::new() });
            }
            ClientRule::Reauthenticate | ClientRule::Retry | ClientRule::Resume => {}
        }
        let delay = self.config.reconnect.delay(self.failures, retry_after, &mut self.rng);
        self.failures = self.failures.saturating_add(1);
        self.terms.leave_at = Some(now + delay);
    }

    /// Handles the new server's reply to the greeting. On WELCOME, this becomes the session's transport; the rest of
    /// `input` already belongs to the new session.
    fn greeting_bytes(
        &mut self,
        now: Instant,
        mut codec: Codec,
        (deadline, mut outgoing): (Instant, BytesMut),
        input: &mut [u8],
    ) {
        let was_ready = codec.is_ready();
        let mut control = BytesMut::new();
        let mut has_moved = false;
        let result = codec.feed(input, &mut control, |payload| {
            if has_moved {
                return self.handle_payload(now, payload);
            }
            match Frame::decode(payload)? {
                None => Ok(()),
                Some(Frame::Welcome(welcome)) if welcome.version == VERSION => {
                    has_moved = true;
                    self.swap(now, deadline, core::mem::take(&mut outgoing), &welcome)
                }
                Some(Frame::Close(close)) => Err(CodecError::Closed(Closed::from(&close))),
                Some(_) => Err(CodecError::Protocol("a frame before WELCOME".into())),
            }
        });
        if has_moved {
            if self.is_connected() {
                self.outgoing.extend_from_slice(&control);
            }
            return self.bytes_handled(now, codec, result);
        }
        outgoing.extend_from_slice(&control);
        if !was_ready && codec.is_ready() {
            greet(&mut codec, &mut outgoing, &self.config, &self.login, &self.ticket, &self.hints);
            self.spare_shows_token = true;
        }
        self.spare = Some(Box::new(Spare { stage: MoveState::Greeting(codec), deadline, outgoing }));
        match result {
            Ok(()) => {}
            Err(CodecError::Closed(closed)) => self.drop_spare(now, closed),
            Err(_) => self.drop_spare(now, Closed::WITHOUT_CODE),
        }
    }

    /// Swaps the roles of the two transports.
    fn swap(
        &mut self,
        now: Instant,
        deadline: Instant,
        outgoing: BytesMut,
        welcome: &Welcome<'_>,
    ) -> Result<(), CodecError> {
        let old_outgoing = core::mem::replace(&mut self.outgoing, outgoing);
        self.shows_token = self.spare_shows_token;
        // Without a codec, the old session has just ended.
        self.spare = self.codec.take().map(|old| {
            let leave_by = now + self.config.move_timeout;
            Box::new(Spare { stage: MoveState::Leaving(old), deadline: leave_by, outgoing: old_outgoing })
        });
        self.outputs.make().push_back(Output::Second(Second::Swap));
        self.forget_connection(now);
        self.phase = Phase::Greeting { deadline };
        self.welcome(now, welcome)
    }

    /// Handles bytes from the old server.
    fn leaving_bytes(
        &mut self,
        now: Instant,
        mut codec: Codec,
        (deadline, mut outgoing): (Instant, BytesMut),
        input: &mut [u8],
    ) {
        let mut control = BytesMut::new();
        let uplink = self.terms.uplink;
        let result = codec.feed(input, &mut control, |payload| match Frame::decode(payload)? {
            // The old session's heartbeat, GOAWAY and token no longer matter.
            None | Some(Frame::Ping(_) | Frame::Pong(_) | Frame::Goaway(_) | Frame::Expiring(_)) => Ok(()),
            Some(Frame::Close(close)) => Err(CodecError::Closed(Closed::from(&close))),
            Some(Frame::Welcome(_)) => Err(CodecError::Protocol("a second WELCOME".into())),
            // Both sessions may push the same event. Only the new one is checked for irregularities.
            Some(Frame::Digest(digest)) if self.is_open() => {
                self.digested(digest);
                Ok(())
            }
            Some(Frame::Deliver(deliver)) if self.is_open() => {
                self.delivered(&deliver);
                Ok(())
            }
            Some(_) => self.handle_payload(now, payload),
        });
        self.terms.uplink = uplink; // what the old server received says nothing about the new one
        outgoing.extend_from_slice(&control);
        self.spare = Some(Box::new(Spare { stage: MoveState::Leaving(codec), deadline, outgoing }));
        if result.is_err() {
            self.drop_spare(now, Closed::WITHOUT_CODE);
        }
    }
}

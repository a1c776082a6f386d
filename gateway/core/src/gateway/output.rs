//! Effects that a gateway loop asks its driver to carry out.

use std::net::IpAddr;

use throng_base::Key;
use throng_wire::link::{Answer, Refusal, ToRouter};
use throng_wire::{Code, NodeId};

use crate::{Denial, SendReport};

/// An effect for the driver to carry out. Match it exhaustively, without a `_` arm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// The queue has bytes to send. Take them with [`crate::Gateway::chunks`] and [`crate::Gateway::handle_written`]
    /// (or [`crate::Gateway::pull`]) until it is empty or the transport accepts no more, then continue when the
    /// transport is writable again. This output is not repeated until it has been polled, however much is queued in the
    /// meantime.
    Write {
        /// The session with bytes to send.
        session: Key,
    },
    /// The session is over. Send what its queue holds, then close the transport (TCP: shut down writing and read to
    /// the end; QUIC: close with the code as application error), then call [`crate::Gateway::handle_disconnect`].
    Close {
        /// The session to close.
        session: Key,
        /// The reason for closing.
        code: Code,
    },
    /// Drop the transport without sending anything more, then call [`crate::Gateway::handle_disconnect`]. The session
    /// was evicted or took too long to close.
    Abort {
        /// The session to drop.
        session: Key,
    },
    /// The connection's first request is for the HTTP service: pass on the transport with the bytes that
    /// [`crate::Gateway::take_request`] returns, then call [`crate::Gateway::handle_disconnect`].
    HandOver {
        /// The session to pass on.
        session: Key,
        /// The client, or the HTTP proxy that names the client in each request.
        peer: IpAddr,
    },
    /// Verify the token and call [`crate::Gateway::handle_authenticated`], immediately or later. For a session that is
    /// open, the token is that of a RENEW and has no ticket. A session has at most one of these at a time.
    Authenticate {
        /// The session to authenticate.
        session: Key,
        /// The token, as received.
        token: Vec<u8>,
        /// The ticket, as received. Clients may send one from an earlier session, arbitrary bytes or nothing.
        ticket: Vec<u8>,
    },
    /// A client was refused: log it. There is at most one report per reason every
    /// [`crate::limits::DENIAL_REPORT_EVERY`].
    Denied {
        /// The reason for the refusal.
        denial: Denial,
        /// The client's address, if known.
        peer: Option<IpAddr>,
        /// The value that was refused, unescaped. May be empty.
        detail: String,
        /// How many other clients were refused for the same reason since the last report.
        others: u64,
    },
    /// A request that was passed to [`crate::Gateway::handle_request`] has its result.
    Answered {
        /// The ticket of the request.
        ticket: u64,
        result: Result<Answer, Refusal>,
    },
    /// A message that was passed to a router is acknowledged or has failed. Record how long its sender has waited.
    Sent {
        /// Where it spent its time.
        report: SendReport,
    },
    /// Send a message to a node whose link is up. Messages to one node must keep their order.
    ToRouter {
        /// The receiving node.
        node: NodeId,
        /// The message to send.
        message: ToRouter,
    },
}

//! Polls (SPEC §18, [decision 0087](../../../../../docs/decisions/0087-transports-race.md)).
//!
//! ```text
//!   gateway loop ── frames ──► Mirror: what the session knows now
//!                                 │ compare
//!   request ── cursors ──────► Poll ──► the difference, and new cursors
//! ```
//!
//! A request never consumes news, so several requests can share a session, and a lost response costs nothing.

mod call;
mod cursors;
mod feed;
mod inbox;
mod mirror;
mod poll;
mod signals;
#[cfg(test)]
mod tests;

pub use call::Call;
pub use cursors::{BadCursor, Owner};
pub use feed::Following;
pub use inbox::{InboxCursor, InboxWatch};
pub use mirror::{Ended, Mirror, Ticket};
pub use poll::{Expiry, Poll};

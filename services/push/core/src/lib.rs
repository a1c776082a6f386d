//! The core of push notifications: which request is sent when, and what is in it.
//!
//! ```text
//!   router ─ PushNotice ─► Sender ─ Send ─► driver ─ HTTPS ─► push service of a browser, APNs, FCM, or the operator's webhook
//!          ◄ PushReport ─┘    ▲               │
//!                             └── Outcome ────┘
//! ```
//!
//! [`Sender`] retries and paces deliveries, [`webpush`] encrypts payloads (RFC 8291), and [`vapid`] and [`webhook`]
//! authenticate requests. [`apns`] and [`fcm`] have the formats of Apple and Google. This crate uses no sockets, clocks or
//! randomness.

pub mod apns;
pub mod fcm;
mod hosts;
pub mod limits;
mod payload;
mod sender;
mod unread;
mod users;
pub mod vapid;
pub mod webhook;
pub mod webpush;

pub use payload::{payload, topic};
pub use sender::{Counters, Outcome, Output, Request, Sender};

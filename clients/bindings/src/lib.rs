//! Throng's SDK for Kotlin, Swift and Python ([guide](../../../docs/use/phones.md)). UniFFI exports the public items, and their
//! comments become those of each language.
//!
//! ```text
//!   Client ─► ChatList ◄─ the inbox ◄─────────────────────────────────┐
//!      └────► Chat ─► Timeline ◄─ history, subscription, decryption ◄─┤ session: throng-client
//!               └───► outbox ─► upload ─► encryption ─────────────────┘
//! ```
//!
//! Connections, retries and encryption are those of `throng-client`. This crate adds what every app would build on it: a stored
//! login, an outbox for messages that need an upload or encryption first, and lists that a screen can show as they are.

mod chat;
mod client;
mod encryption;
mod error;
mod feed;
mod folder;
mod handle;
mod limits;
mod list;
mod options;
mod outbox;
mod people;
mod runtime;
mod session;
mod timeline;

pub use chat::{Chat, Link};
pub use client::{Client, Statuses, connect, log_in, resume, sign_up, with_login};
pub use encryption::KeyState;
pub use error::ThrongError;
pub use feed::{Access, FileInfo, Message, MessageKind, Reaction, ReaderChange};
pub use list::{ChatList, ChatListState, ChatRow};
pub use options::Options;
pub use outbox::{Attachment, Draft, SendKind, Unsent};
pub use people::{Member, Person};
pub use runtime::prepare_exit;
pub use session::{Status, TokenSource};
pub use timeline::{Timeline, TimelineState};

uniffi::setup_scaffolding!();

//! Writes mails in the reader's language, and hands them to an SMTP server. The HTTP service decides who gets which mail, and
//! keeps the queue (decision 0152).
//!
//! | File | Contents |
//! |---|---|
//! | `language.rs` | the languages, and the choice among them |
//! | `catalogue.rs` | the texts, from the Fluent files in `locales/` |
//! | `letter.rs` | the kinds of mail, and their paragraphs |
//! | `page.rs` | paragraphs as plain text and as HTML |
//! | `addresses.rs` | addresses and the greeting, as SMTP needs them |
//! | `smtp.rs` | headers, the connection, and the commands |
//! | `failure.rs` | the meaning of a refusal |

mod addresses;
mod catalogue;
mod failure;
mod language;
mod letter;
pub mod limits;
mod page;
mod smtp;

pub use failure::Failure;
pub use language::Language;
pub use letter::{Chat, Letter, Message, Topic};
pub use smtp::{Encryption, InvalidServer, Server, ServerOptions};

//! The rules of search that the index and the HTTP service share. `docs/use/search.md` describes them for users.
//!
//! This crate uses no sockets, threads, files or clocks.

pub mod limits;
mod query;
mod snippet;
mod words;

pub use query::{Phrase, Query, QueryError};
pub use snippet::{Piece, texts_of};
pub use words::{Word, Words};

//! The rules of search, for messages in the index and on a device, and for the names of people and groups.
//! `docs/use/search.md` describes them for users. `vectors.json` has their examples, which also bind the TypeScript SDK.
//!
//! This crate uses no sockets, threads, files or clocks.

pub mod limits;
mod names;
mod query;
mod snippet;
#[cfg(test)]
mod vectors;
mod words;

pub use names::{FoldedName, NameQuery};
pub use query::{Phrase, Query, QueryError};
pub use snippet::{Piece, texts_in, texts_of};
pub use words::{Word, Words};

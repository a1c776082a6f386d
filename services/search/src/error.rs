//! Failures of the index.

use std::panic::{AssertUnwindSafe, catch_unwind};

#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    #[error(transparent)]
    Index(#[from] tantivy::TantivyError),
    #[error(transparent)]
    Files(#[from] std::io::Error),
    #[error(transparent)]
    State(#[from] throng_router_core::Fatal),
    #[error("{0}")]
    Unusable(&'static str),
    #[error("the file {0} is damaged")]
    Damaged(std::path::PathBuf),
}

/// tantivy trusts its files, and may panic if they are damaged.
pub(crate) fn guarded<T>(body: impl FnOnce() -> Result<T, Error>) -> Result<T, Error> {
    catch_unwind(AssertUnwindSafe(body)).unwrap_or(Err(Error::Unusable("a panic, which printed itself")))
}

//! The files of backups. `throng backup` and the nodes write them, and `throng restore` reads them. [`manifest`] lists them.

pub(crate) mod blobs;
mod bucket;
mod delta;
pub(crate) mod ledger_name;
pub(crate) mod manifest;
pub(crate) mod name;
pub(crate) mod part;
mod reader;
pub(crate) mod record;
pub(crate) mod repository;
pub(crate) mod rows;
pub(crate) mod seal;
pub(crate) mod secret;
pub(crate) mod shard;
pub(crate) mod source;
pub(crate) mod target;

//! Requests and answers of the operations port, shared by the node and the commands.

pub(crate) mod ask;
pub(crate) mod backup;
pub(crate) mod buckets;
pub(crate) mod drain;
pub(crate) mod manifest;
pub(crate) mod members;
pub(crate) mod overview;
pub(crate) mod ready;
pub(crate) mod replica;
pub(crate) mod rows;
pub(crate) mod scrub;
pub(crate) mod seal;
pub(crate) mod status;
pub(crate) mod store_view;
pub(crate) mod users;

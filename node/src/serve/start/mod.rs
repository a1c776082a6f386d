//! Prepares a process for its roles: its log, its credentials, and its place in the cluster.

pub(crate) mod clock;
mod contact;
pub(crate) mod facts;
pub(crate) mod former;
pub(crate) mod issuers;
pub(crate) mod join;
pub(crate) mod links;
pub(crate) mod logging;
pub(crate) mod peer_tls;
pub(crate) mod place;

//! The roles of a process, and the connections between them.

pub(super) mod absent;
mod access;
pub(crate) mod acme;
pub(crate) mod check;
pub(crate) mod claim;
pub(crate) mod discovery;
pub(crate) mod drain;
mod forwarder;
pub(crate) mod gateways;
pub(crate) mod http;
mod pipes;
pub(crate) mod push;
pub(crate) mod router;
pub(crate) mod unused_accounts;
mod views;
mod workers;

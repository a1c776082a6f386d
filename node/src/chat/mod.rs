//! The commands that use a cluster as its clients do: chatting, export and tokens.

pub(crate) mod connect;
mod device;
pub(crate) mod export;
mod gateways;
pub(crate) mod names;
pub(crate) mod talk;
pub(crate) mod token;

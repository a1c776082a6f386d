//! All commands except `throng serve`.

pub(crate) mod backup;
pub(crate) mod cluster;
pub(crate) mod config;
pub(crate) mod connect;
pub(crate) mod db;
pub(crate) mod demo;
pub(crate) mod device;
pub(crate) mod doctor;
pub(crate) mod drain;
pub(crate) mod export;
mod gateways;
pub(crate) mod hold;
pub(crate) mod manuals;
pub(crate) mod members;
pub(crate) mod move_accounts;
mod names;
pub(crate) mod nodes;
pub(crate) mod operator;
mod shared_keys;
pub(crate) mod status;
pub(crate) mod talk;
pub(crate) mod token;
pub(crate) mod top;
pub(crate) mod user;
pub(crate) mod verify;

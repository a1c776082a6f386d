//! The commands that run nodes on this machine as child processes.

pub(crate) mod cluster;
pub(crate) mod demo;

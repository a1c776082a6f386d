//! The certificates and keys in the keys directory of a cluster.

pub(crate) mod certificate;
pub(crate) mod peer_certificates;
pub(crate) mod public;
pub(crate) mod reader;
pub(crate) mod shared_keys;
pub(crate) mod token_key;

//! Tests of the public interface.

mod chunking;
mod decoder;
mod handshake;
mod peer;

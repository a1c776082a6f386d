//! Test suites, scanners and clients of others, run against a real node. Their last results are in `results/`.

pub mod autobahn;
mod generators;
pub mod media;
pub mod openapi;
pub mod packages;
pub mod peers;
pub mod phones;
pub mod tls;

//! Why an answer of a node is not available.

use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

/// A request to an operations port has failed, or a ready file cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("no node answers at {0}: {1}")]
    Unreachable(SocketAddr, io::Error),
    #[error("{0} did not answer within {1:?}")]
    TimedOut(SocketAddr, Duration),
    #[error("{0} does not speak HTTP; is it the operations port?")]
    NotHttp(SocketAddr),
    #[error(
        "{0} does not accept this operator token; it needs the one in keys/ops.token of the node's data directory"
    )]
    Unauthorized(SocketAddr),
    #[error("{0} is on another machine, so it needs TLS and a token: {1}")]
    NoCredentials(SocketAddr, Box<dyn std::error::Error + Send + Sync>),
    #[error(
        "TLS with {0} has failed: {1}; it needs a valid peer certificate from the authority in peer-ca.pem"
    )]
    Tls(SocketAddr, io::Error),
    /// The status is neither 200 nor 401.
    #[error("{ops}{path}: HTTP/1.1 {status}: {}", body.trim())]
    Refused { ops: SocketAddr, path: String, status: ureq::http::StatusCode, body: String },
    #[error("{ops} did not return {expected}: {error}")]
    Malformed { ops: SocketAddr, expected: &'static str, error: serde_json::Error },
    #[error("cannot write {0}: {1}")]
    ReadyUnwritable(PathBuf, io::Error),
    #[error("{0} is malformed: {1}")]
    ReadyMalformed(PathBuf, serde_json::Error),
    #[error("{0} did not appear within {1:?}")]
    ReadyMissing(PathBuf, Duration),
    #[error("the node exited before it was ready; see its last log lines")]
    Exited,
}

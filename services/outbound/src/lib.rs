//! The HTTP client with which a node reaches other servers: push services, receivers of webhooks, OpenID providers, issuers
//! of tokens and collectors of traces.
//!
//! Users choose some of these URLs, so the client can refuse every address that is not public. It follows `HTTPS_PROXY` and
//! `NO_PROXY`.
//!
//! [`Endpoint`] sends requests to one URL. A caller that keeps connections to many hosts, or needs HTTP/2, uses
//! [`connection`].

mod address;
pub mod connection;
mod endpoint;
mod proxy;

pub use endpoint::Endpoint;

//! The HTTP service: accounts, logins, profiles, channels, messages, and the files of the chat app.
//!
//! ```text
//!   gateway loop ── Connection ──► threads "http-N" (hyper) ──────► guard: time limit, headers
//!   (first bytes were no WebSocket)                                   │
//!                                        accounts, people ◄───────────┴──► files, docs
//!                                          │        │
//!                      argon2 on blocking threads   Store: SQLite, or PostgreSQL
//! ```
//!
//! | File | Question it answers |
//! |---|---|
//! | `service.rs`, `connection.rs`, `pool.rs` | how connections arrive and how long they may stay |
//! | `exchange.rs` | how a connection waits without buffers, and returns to a gateway |
//! | `packed.rs` | how answers are compressed and validated |
//! | `app.rs` | which state the handlers share |
//! | `routes.rs` | which path leads where, and what every request and response goes through |
//! | `accounts.rs`, `devices.rs`, `people.rs`, `contacts.rs`, `channels/` | what the endpoints do |
//! | `admin/`, `links.rs` | what admins and moderators do; invitations and the other secret links |
//! | `oidc.rs`, `provider.rs` | how people log in through OpenID Connect |
//! | `personal/`, `jobs.rs`, `scan.rs` | how a person's data is exported and erased |
//! | `attempts.rs` | how often clients may try to sign up and log in |
//! | `fair_semaphore.rs` | whose request gets a core or the database next |
//! | `counters.rs` | what operators learn about requests and logins |
//! | `discovery.rs` | which gateways a client should use |
//! | `ice.rs` | which STUN and TURN servers calls use |
//! | `logout.rs` | how logins end and tokens are revoked |
//! | `polls/`, `poll_sessions.rs` | how requests wait for news |
//! | `media/`, `media_state.rs` | how the files of messages are uploaded, downloaded and collected |
//! | `integrations/`, `integration_state.rs` | how bots and backends call the service |
//! | `webhooks/` | how programs post messages, and receive events |
//! | `presence.rs` | who is online |
//! | `push.rs` | how devices subscribe to notifications |
//! | `caller.rs` | how operations on channels reach the shards |
//! | `problem.rs` | how errors are reported |
//! | `passwords.rs`, `store.rs` | how passwords are hashed and accounts stored |
//! | `store/{pool,monitor}.rs` | how connections to the database are kept, and whether it works |
//! | `store/{claim,owner}.rs` | whether it is the database of this cluster |
//! | `operator.rs` | what the operator can see and do |
//! | `keys.rs` | which keys verify access tokens |
//! | `files.rs`, `docs.rs` | the chat app, and the page to try the endpoints |
//!
//! The service keeps no state outside the database, except rate limits and the sessions of polls. The rules for names,
//! passwords and refresh tokens are in `throng-api-core`. The process that runs the service issues and verifies access
//! tokens, and passes operations on channels to the shards ([`Host`]).

mod accounts;
mod admin;
mod app;
mod attempts;
mod caller;
mod channels;
mod connection;
mod contacts;
mod cors;
mod counters;
mod devices;
mod discovery;
mod docs;
mod exchange;
mod extract;
mod feed;
mod files;
mod host;
mod ice;
mod integration_state;
mod integrations;
mod jobs;
mod keys;
pub mod limits;
mod links;
mod logout;
mod media;
mod media_state;
mod oidc;
mod operator;
mod options;
mod packed;
mod passwords;
mod people;
mod personal;
mod poll_counters;
mod poll_sessions;
mod polls;
mod pool;
mod preferences;
mod presence;
mod problem;
mod provider;
mod push;
mod random;
mod routes;
mod scan;
mod sender_ids;
mod service;
mod unread;
mod webhooks;

pub use connection::Connection;
pub use counters::Counters;
pub use discovery::{Discovery, DiscoveryOptions};
pub use host::{Answered, Host, Received, Uplink};
pub use operator::{Operator, OperatorError};
pub use options::{
    CallOptions, FeedOptions, Hashing, IntegrationOptions, MediaOptions, OidcOptions, Options, Push,
    RateLimits,
};
pub use poll_counters::PollCounters;
pub use service::{Port, Service};
pub use throng_api_core::discovery::{Known, Reach, Region, Regions};
pub use throng_api_core::limits::REGION_NETWORKS_MAX;
pub use throng_api_core::{Bearer, GuessLimits, Rate};

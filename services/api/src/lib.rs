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
//! Each row may use only the rows above it.
//!
//! | Place | Contents |
//! |---|---|
//! | `host.rs`, `connection.rs`, `problem.rs` | the process that runs the service, the connections that it hands over, and errors |
//! | `app/` | the options and the state that handlers share, the extractors, and the way to the shards (`caller.rs`) |
//! | `people/` | profiles, contacts, presence, preferences, push subscriptions, servers for calls |
//! | `accounts/` | sign-up, logins, devices, OpenID Connect, secret links |
//! | `polls/`, `media/` | requests that wait for news; the files of messages |
//! | `channels/` | channels, members, messages, search, the first screen |
//! | `previews/` | the previews of links in messages |
//! | `mail/` | addresses, requests for a reset, summaries, and the delivery of the queue |
//! | `integrations/` | bots, backends and webhooks |
//! | `personal/` | the export and the erasure of a person's data |
//! | `admin/` | what admins, moderators and the operator do |
//! | `scim/` | the accounts that a company's directory creates, changes and disables |
//! | `server/` | threads, routes, background tasks, the chat app's files, and the page to try the endpoints |
//!
//! The service keeps no state outside the database (`throng-database`), except rate limits, previews and the sessions of polls.
//! The rules for names, passwords and refresh tokens are in `throng-api-core`. The process that runs the service issues and
//! verifies access tokens, and passes operations on channels to the shards ([`Host`]).

mod accounts;
mod admin;
mod app;
mod channels;
mod connection;
mod host;
mod integrations;
pub mod limits;
mod mail;
mod media;
mod people;
mod personal;
mod polls;
mod previews;
mod problem;
mod random;
mod scim;
mod server;

pub use admin::import::{ImportError, ImportedFile, Newcomer, Placed};
pub use admin::operator::{Operator, OperatorError};
pub use app::counters::Counters;
pub use app::discovery::{Discovery, DiscoveryOptions, is_forwarded};
pub use app::options::{
    CallOptions, FeedOptions, Hashing, IntegrationOptions, MailOptions, MediaOptions, OidcOptions, Options,
    Push, RateLimits, StaticFiles,
};
pub use app::policy::{FactorRule, LoginPolicy};
pub use app::poll_counters::PollCounters;
pub use connection::Connection;
pub use host::{Answered, Host, Received, Uplink};
pub use personal::ledger::{LedgerLag, write_ledgers};
pub use server::{Port, Service};
pub use throng_api_core::discovery::{Known, Reach, Region, Regions};
pub use throng_api_core::limits::REGION_NETWORKS_MAX;
pub use throng_api_core::{Bearer, GuessLimits, Rate};

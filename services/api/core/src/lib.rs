//! The rules of the HTTP service, without I/O.
//!
//! | File | Question it answers |
//! |---|---|
//! | `names.rs` | which names, display names and passwords are accepted, and in which form they are stored |
//! | `address.rs` | which mail addresses are accepted |
//! | `bearer.rs` | whose access token a request has |
//! | `refresh.rs` | what happens when a client presents a refresh token |
//! | `reserved.rs`, `weak.rs` | which names and passwords people cannot choose |
//! | `guesses.rs` | how often a password may be guessed |
//! | `fair_queue.rs` | whose request gets a core or the database next |
//! | `discovery/` | which gateways a client should use |
//! | `finding.rs` | which people and groups a part of a name finds |
//! | `invitations.rs` | what the code of an invitation link says |
//! | `scopes.rs` | which requests bots and backends may make |
//! | `form.rs` | which fields a form has |
//! | `slack/` | which message the payload of an incoming webhook becomes |
//! | `prose.rs` | which parts of a message are not code |
//! | `previews/` | which link of a message gets a preview, and what its page says |
//! | `meeting.rs` | which addresses for meetings are accepted |
//! | `sends.rs` | under which device and number a message is sent |
//! | `polls/` | what a poll returns, given its cursors and the state of its session |
//! | `scim/` | how the users, changes and filters of SCIM are read |
//! | `limits.rs` | the numbers, with their reasons |
//!
//! The driver is the crate `throng-api`. It owns the clock and the connections, and uses `throng-database`.

mod address;
mod bearer;
pub mod discovery;
mod fair_queue;
pub mod finding;
pub mod form;
mod guesses;
mod invitations;
pub mod limits;
mod meeting;
mod names;
pub mod polls;
pub mod previews;
mod prose;
mod refresh;
mod reserved;
pub mod scim;
pub mod scopes;
mod sends;
pub mod slack;
mod weak;

pub use address::{Address, InvalidAddress};
pub use bearer::Bearer;
pub use fair_queue::FairQueue;
pub use guesses::{Guess, GuessLimits, Guesses, Target};
pub use invitations::{InvitationKey, InvitationLink, Newcomer};
pub use meeting::meeting_url;
pub use names::{DisplayName, Invalid, Name, Password};
pub use refresh::{Login, RefreshId, RefreshKey, RefreshOutcome};
pub use sends::{RequestIds, Sender, Senders};
pub use throng_base::{Rate, Rates};

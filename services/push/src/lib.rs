//! Sends push notifications to devices without a session.
//!
//! ```text
//!   router loop ─ PushNotice ─► Service: one thread with the machine of `throng-push-core`
//!               ◄ PushReport ──┘     └─ a task per request ─► push services of browsers (RFC 8030), APNs, FCM, webhook
//! ```
//!
//! [`Service::start`] starts the thread, and [`Port::give`] passes a notice to it. The service has no state that
//! must survive: the notifications are in the shards of their users.

mod answer;
mod apps;
mod client;
mod keys;
mod options;
mod providers;
mod request;
mod service;

pub use answer::retry_after;
pub use apps::{ApnsSettings, App, AppSettings};
pub use keys::{Identity, VapidKey};
pub use options::{Options, Webhook};
pub use service::{Figures, Port, Service};
pub use throng_push_core::Counters;
pub use throng_push_core::webhook::signature;

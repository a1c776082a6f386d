//! The operator's apps, which APNs and FCM reach over HTTP/2 (decision 0055). Each has one token in a process, and one
//! connection in a service.

mod app;
mod client;
mod credentials;
mod shared;

pub use app::{ApnsSettings, App, AppSettings};
pub(crate) use client::AppClient;

//! `[push]`: notifications to devices without a session.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde::Deserialize;
use throng_push::{ApnsSettings, AppSettings, Webhook};

use crate::error::Failure;

/// Shortest secret of the webhook, bytes.
const SECRET_MIN: usize = 24;

/// Longest name or id of an app, and longest text of its notifications, bytes. Apple accepts payloads of 4 KiB.
const APP_TEXT_MAX: usize = 200;

/// The push services of Chrome's stable channel, every other Chromium, Firefox, Safari and Edge.
const SERVICES: [&str; 5] = [
    "fcm.googleapis.com",
    "jmt17.google.com",
    "*.push.services.mozilla.com",
    "*.push.apple.com",
    "*.notify.windows.com",
];

/// `[push]` as written.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct PushSection {
    enabled: Option<bool>,
    contact: Option<String>,
    webhook: Option<String>,
    webhook_secret: Option<String>,
    allow_private: bool,
    services: Option<Vec<String>>,
    apns: BTreeMap<String, ApnsSection>,
    fcm: BTreeMap<String, FcmSection>,
}

/// `[push.apns.NAME]` as written.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ApnsSection {
    key: PathBuf,
    key_id: String,
    team_id: String,
    bundle_id: String,
    sandbox: Option<bool>,
    text: Option<String>,
}

/// `[push.fcm.NAME]` as written.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct FcmSection {
    account: PathBuf,
}

/// How notifications are sent.
#[derive(Clone, Debug)]
pub(crate) struct PushSettings {
    /// Whether this node sends notifications and accepts subscriptions.
    pub(crate) enabled: bool,
    /// The operator's address for push services, `mailto:` or `https:`.
    pub(crate) contact: Option<String>,
    /// The apps that APNs and FCM reach, with their names.
    pub(crate) apps: Vec<(String, AppSettings)>,
    /// Where notifications for other providers go.
    pub(crate) webhook: Option<Webhook>,
    /// Whether subscriptions may lead to private addresses, for tests.
    pub(crate) allow_private: bool,
    /// Hosts of the push services that devices may choose. An asterisk at the beginning stands for any text.
    pub(crate) services: Vec<String>,
}

impl PushSection {
    /// Applies the defaults and checks the addresses.
    ///
    /// # Errors
    /// [`Failure::Config`] if an address has the wrong form, or the webhook has no secret.
    pub(crate) fn resolve(self) -> Result<PushSettings, Failure> {
        let refuse = |text: &str| Err(Failure::Config(text.into()));
        let is_one_of =
            |text: &str, schemes: [&str; 2]| schemes.iter().any(|scheme| text.starts_with(scheme));
        if self.contact.as_deref().is_some_and(|contact| !is_one_of(contact, ["mailto:", "https:"])) {
            return refuse("push.contact starts with neither mailto: nor https:");
        }
        let webhook = match (self.webhook, self.webhook_secret) {
            (None, None) => None,
            (Some(url), Some(secret)) if secret.len() >= SECRET_MIN => {
                if !is_one_of(&url, ["https://", "http://"]) {
                    return refuse("push.webhook is not an http URL");
                }
                Some(Webhook { url, secret: secret.into_bytes() })
            }
            _ => return refuse("push.webhook and push.webhook_secret (at least 24 bytes) go together"),
        };
        let enabled = self.enabled.unwrap_or(true);
        let contact = self.contact;
        let allow_private = self.allow_private;
        let known = if allow_private { &["*"][..] } else { &SERVICES };
        let services = self.services.unwrap_or_else(|| known.iter().map(|&host| host.into()).collect());
        let is_host = |name: &str| {
            name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'.' | b'-'))
                && !name.is_empty()
        };
        let is_pattern = |name: &String| name == "*" || is_host(name.strip_prefix("*.").unwrap_or(name));
        if !services.iter().all(is_pattern) {
            return refuse(
                "push.services has something other than host names in lower case, \"*.example\" and \"*\"",
            );
        }
        Ok(PushSettings {
            enabled,
            contact,
            apps: apps(self.apns, self.fcm)?,
            webhook,
            allow_private,
            services,
        })
    }
}

fn apps(
    apns: BTreeMap<String, ApnsSection>,
    fcm: BTreeMap<String, FcmSection>,
) -> Result<Vec<(String, AppSettings)>, Failure> {
    if let Some(name) = apns.keys().find(|name| fcm.contains_key(*name)) {
        return Err(Failure::Config(format!("push.apns.{name} and push.fcm.{name} need different names")));
    }
    let is_id = |id: &&String| {
        (1..=APP_TEXT_MAX).contains(&id.len())
            && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte))
    };
    let ids = apns.iter().flat_map(|(name, app)| [name, &app.key_id, &app.team_id, &app.bundle_id]);
    if let Some(id) = ids.chain(fcm.keys()).find(|id| !is_id(id)) {
        return Err(Failure::Config(format!(
            "push: {id:?} is not the name or id of an app; use letters, digits, '.', '-' and '_'"
        )));
    }
    let apns = apns.into_iter().map(|(name, app)| {
        let ApnsSection { key, key_id, team_id, bundle_id, sandbox, text } = app;
        let is_sandbox = sandbox == Some(true);
        let text = text.unwrap_or_else(|| "New message".into());
        if !(1..=APP_TEXT_MAX).contains(&text.len()) {
            return Err(Failure::Config(format!(
                "push.apns.{name}.text must have 1 to {APP_TEXT_MAX} bytes"
            )));
        }
        Ok((name, AppSettings::Apns(ApnsSettings { key, key_id, team_id, bundle_id, is_sandbox, text })))
    });
    apns.chain(fcm.into_iter().map(|(name, app)| Ok((name, AppSettings::Fcm(app.account))))).collect()
}

//! An app with its key, and all that differs between its two possible providers.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use std::{fmt, io};

use bytes::Bytes;
use http_body_util::Full;
use hyper::header::{AUTHORIZATION, CONTENT_TYPE};
use hyper::{Request, Response};
use serde_json::Value;
use throng_push_core::limits::FCM_PAUSE;
use throng_push_core::{Outcome, apns, fcm};
use throng_runtime::unix_millis;

use super::credentials::{ApnsKey, ServiceAccount, Token};
use super::shared::Shared;
use crate::answer::retry_after;

/// Age from which a refused token is replaced. Apple refuses all requests of a server that does so earlier.
const APNS_TOKEN_AGE_MIN: Duration = Duration::from_secs(20 * 60);
const FCM_TOKEN_AGE_MIN: Duration = Duration::from_secs(2);

/// How an app is reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AppSettings {
    Apns(ApnsSettings),
    /// The JSON file of a service account.
    Fcm(PathBuf),
}

/// An app for Apple's devices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApnsSettings {
    /// The `.p8` file.
    pub key: PathBuf,
    pub key_id: String,
    pub team_id: String,
    pub bundle_id: String,
    /// Whether it is a development build, for which Apple has other servers and device tokens.
    pub is_sandbox: bool,
    /// The text of every notification.
    pub text: String,
}

impl AppSettings {
    /// Whether a text has the form of a device token.
    pub fn accepts(&self, token: &str) -> bool {
        match self {
            Self::Apns(_) => apns::is_token(token),
            Self::Fcm(_) => token.bytes().all(|byte| byte.is_ascii_graphic()),
        }
    }
}

enum Provider {
    Apns(ApnsSettings, Box<ApnsKey>),
    Fcm(Box<ServiceAccount>),
}

/// An app whose key was read.
pub struct App {
    pub(crate) name: String,
    provider: Provider,
    token: Shared<Token>,
    /// Whether the provider has accepted a notification. From then on, a refused device token is not due to the settings.
    is_proven: AtomicBool,
}

impl App {
    /// Reads the key.
    ///
    /// # Errors
    /// Its file cannot be read, or has something else. The error names the setting.
    pub fn load(name: &str, settings: &AppSettings) -> io::Result<Self> {
        let (setting, path, expected) = match settings {
            AppSettings::Apns(apns) => (format!("apns.{name}.key"), &apns.key, "a .p8 key from Apple"),
            AppSettings::Fcm(path) => {
                (format!("fcm.{name}.account"), path, "the JSON file of a service account")
            }
        };
        let failed = |why: String| io::Error::other(format!("push.{setting}: {}: {why}", path.display()));
        let bytes =
            throng_runtime::text::read_value(path).map_err(|error| failed(error.to_string()))?.into_bytes();
        let provider = match settings {
            AppSettings::Apns(apns) => {
                ApnsKey::read(&bytes).map(|key| Provider::Apns(apns.clone(), key.into()))
            }
            AppSettings::Fcm(_) => ServiceAccount::read(&bytes).map(|account| Provider::Fcm(account.into())),
        };
        let provider = provider.ok_or_else(|| failed(format!("this is not {expected}")))?;
        Ok(Self { name: name.to_owned(), provider, token: Shared::new(), is_proven: AtomicBool::new(false) })
    }

    pub(super) fn origin(&self) -> &'static str {
        match &self.provider {
            Provider::Apns(apns, _) if apns.is_sandbox => "https://api.sandbox.push.apple.com",
            Provider::Apns(..) => "https://api.push.apple.com",
            Provider::Fcm(_) => "https://fcm.googleapis.com",
        }
    }

    pub(super) async fn token(&self) -> io::Result<Arc<Token>> {
        let make = async {
            match &self.provider {
                Provider::Apns(apns, key) => key.token(&apns.key_id, &apns.team_id, now_s()),
                Provider::Fcm(account) => account.token(now_s()).await,
            }
        };
        self.token.get(|token| token.valid_s.contains(&now_s()), make).await
    }

    /// Returns `None` for a device token that was registered while the app had another provider.
    pub(super) fn request(
        &self,
        notification: &throng_push_core::Request,
        token: &Token,
    ) -> Option<Request<Full<Bytes>>> {
        let (request, body) = match &self.provider {
            Provider::Apns(settings, _) => {
                let device = Some(notification.subscription.address()).filter(|it| apns::is_token(it))?;
                let (fields, body) =
                    apns::message(notification, &settings.bundle_id, &settings.text, now_s());
                let request = Request::post(format!("{}/3/device/{device}", self.origin()));
                (fields.into_iter().fold(request, |request, (name, value)| request.header(name, value)), body)
            }
            Provider::Fcm(account) => {
                let url = format!("{}/v1/projects/{}/messages:send", self.origin(), account.project);
                (
                    Request::post(url).header(CONTENT_TYPE, "application/json;charset=utf-8"),
                    fcm::message(notification),
                )
            }
        };
        request.header(AUTHORIZATION, &token.authorization).body(body.to_string().into()).ok()
    }

    /// The outcome of a request without an answer.
    pub(super) fn unanswered(&self) -> Outcome {
        Outcome::Failed(matches!(self.provider, Provider::Fcm(_)).then_some(FCM_PAUSE))
    }

    /// Returns the outcome, and its reason if the operator should know it. Drops the token if the provider has refused it.
    pub(super) async fn judge(
        &self,
        answer: &Response<Value>,
        token: &Arc<Token>,
    ) -> (Outcome, Option<String>) {
        let status = answer.status().as_u16();
        let body = answer.body();
        let wish = retry_after(answer);
        let is_proven = self.is_proven.load(Ordering::Relaxed);
        let ((outcome, reason), refusal, age_min) = match self.provider {
            Provider::Apns(..) => (apns::judge(status, body, wish, is_proven), 403, APNS_TOKEN_AGE_MIN),
            Provider::Fcm(_) => (fcm::judge(status, body, wish, is_proven), 401, FCM_TOKEN_AGE_MIN),
        };
        self.is_proven.fetch_or(outcome == Outcome::Accepted, Ordering::Relaxed);
        if status == refusal && outcome != Outcome::Refused {
            self.token.discard(token, age_min).await;
        }
        let hint = match reason {
            "InvalidProviderToken" => "; check key, key_id and team_id",
            "ExpiredProviderToken" => "; check the clock of this machine",
            "BadDeviceToken" => "; check sandbox, which builds from Xcode need",
            "DeviceTokenNotForTopic" | "TopicDisallowed" | "BadTopic" => "; check bundle_id",
            "SENDER_ID_MISMATCH" | "PERMISSION_DENIED" => "; check the project and the rights of the account",
            _ => "",
        };
        let is_routine = outcome == Outcome::Accepted || (outcome == Outcome::Gone && hint.is_empty());
        let message =
            body["error"]["message"].as_str().map(|text| format!(" ({text:.300})")).unwrap_or_default();
        (outcome, (!is_routine).then(|| format!("it answered {status} {reason:.80}{message}{hint}")))
    }
}

impl fmt::Debug for App {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("App").field("name", &self.name).finish_non_exhaustive()
    }
}

fn now_s() -> u64 {
    unix_millis() / 1_000
}

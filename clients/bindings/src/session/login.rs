//! Tokens, and the HTTP requests that carry them.

use std::sync::{Arc, Mutex};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use throng_client::ClientOptions;
use throng_client::api::{Api, ApiError, Method};

use super::Session;
use crate::error::{Result, ThrongError};
use crate::runtime::{lock, random};

/// The key of the [`Login`] in the folder.
pub(crate) const LOGIN: &str = "login";

/// Gets tokens from your backend, if your product has its own users.
#[uniffi::export(with_foreign)]
#[async_trait::async_trait]
pub trait TokenSource: Send + Sync {
    /// Returns a new token for the same user and device. Throw `LoggedOut` to end the client and delete its data. After any other
    /// error, the client asks again.
    async fn token(&self) -> std::result::Result<String, ThrongError>;
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Login {
    /// Empty until the first session of a backend's user.
    pub(crate) user: String,
    /// The app's own id of a backend's user. It is empty for an account.
    pub(crate) subject: String,
    pub(crate) access_token: String,
    /// Only accounts have one.
    pub(crate) refresh_token: Option<String>,
    /// Set while a refresh is unanswered. If the retry had another id, the server would treat the token as stolen.
    pub(crate) request_id: Option<String>,
}

impl Login {
    /// Reads the answer to any way of logging in.
    pub(crate) fn of_answer(answer: &Value) -> Option<Self> {
        let text = |value: &Value| value.as_str().map(String::from);
        Some(Self {
            user: text(&answer["profile"]["id"])?,
            subject: String::new(),
            access_token: text(&answer["access_token"])?,
            refresh_token: Some(text(&answer["refresh_token"])?),
            request_id: None,
        })
    }
}

pub(crate) struct Tokens {
    /// Locked during a refresh.
    login: tokio::sync::Mutex<Login>,
    source: Option<Arc<dyn TokenSource>>,
}

impl Tokens {
    pub(crate) fn new(login: Login, source: Option<Arc<dyn TokenSource>>) -> Self {
        Self { login: login.into(), source }
    }

    pub(crate) fn are_of_account(&self) -> bool {
        self.source.is_none()
    }

    pub(crate) async fn current(&self) -> String {
        self.login.lock().await.access_token.clone()
    }
}

/// Requests to the server, with one connection that is kept between them.
pub(crate) struct Http {
    options: ClientOptions,
    idle: Mutex<Option<Api>>,
}

impl Http {
    pub(crate) fn new(options: ClientOptions) -> Self {
        Self { options, idle: Mutex::default() }
    }

    /// The outer error is about the options.
    pub(crate) async fn ask(
        &self,
        token: &str,
        method: Method,
        path: &str,
        body: Option<&Value>,
    ) -> Result<std::result::Result<Value, ApiError>> {
        let idle = lock(&self.idle).take();
        let mut api = idle.map_or_else(|| Api::new(&self.options), Ok)?;
        api.set_token(token);
        let answer = api.ask(method, path, body).await;
        *lock(&self.idle) = Some(api);
        Ok(answer)
    }

    pub(crate) fn disconnect(&self) {
        lock(&self.idle).take();
    }
}

impl Session {
    /// Returns a token that is newer than this one.
    pub(crate) async fn token_after(&self, old: &str) -> Result<String> {
        let mut login = self.tokens.login.lock().await;
        if login.access_token == old {
            let renewed = match &self.tokens.source {
                Some(source) => source.token().await.map(|token| login.access_token = token),
                None => self.refresh(&mut login).await,
            };
            if renewed == Err(ThrongError::LoggedOut) {
                self.end(ThrongError::LoggedOut);
            }
            renewed?;
            self.files.set_token(&login.access_token);
            self.folder.put(LOGIN, &*login)?;
        }
        Ok(login.access_token.clone())
    }

    async fn refresh(&self, login: &mut Login) -> Result<()> {
        if login.request_id.is_none() {
            login.request_id = Some(format!("{:032x}", u128::from_be_bytes(random()?)));
        }
        self.folder.put(LOGIN, login)?;
        let body = json!({"refresh_token": login.refresh_token, "request_id": login.request_id});
        let answer = match self.http.ask("", Method::POST, "/v1/token", Some(&body)).await? {
            // Only Throng's own refusal counts. The login page of a hotel's network must not delete anything.
            Err(ApiError::Refused { status: 401, code: Some(_), .. }) => return Err(ThrongError::LoggedOut),
            answer => answer.map_err(ThrongError::unavailable)?,
        };
        login.access_token = String::deserialize(&answer["access_token"])?;
        login.refresh_token = Some(String::deserialize(&answer["refresh_token"])?);
        login.request_id = None;
        Ok(())
    }

    /// Makes a request as the user, with a new token if the server refuses the present one.
    pub(crate) async fn ask(&self, method: Method, path: &str, body: Option<&Value>) -> Result<Value> {
        let token = self.tokens.current().await;
        match self.http.ask(&token, method.clone(), path, body).await? {
            Err(ApiError::Refused { status: 401, .. }) => {
                Ok(self.http.ask(&self.token_after(&token).await?, method, path, body).await??)
            }
            answer => Ok(answer?),
        }
    }

    pub(crate) async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T> {
        Ok(serde_json::from_value(self.ask(Method::GET, path, None).await?)?)
    }

    /// Runs a transfer, and once more with a new token if the server refuses the present one.
    pub(crate) async fn transfer<T, F>(&self, transfer: impl Fn() -> F) -> Result<T>
    where
        F: Future<Output = std::result::Result<T, throng_client::files::FileError>>,
    {
        let token = self.tokens.current().await;
        match transfer().await {
            Err(throng_client::files::FileError::Refused { status: 401, .. }) => {
                self.token_after(&token).await?;
                Ok(transfer().await?)
            }
            result => Ok(result?),
        }
    }
}

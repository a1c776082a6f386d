//! Requests that are repeated while a leader changes or a gateway restarts.

use std::time::Duration;

use anyhow::{Context, Result};
use serde::de::DeserializeOwned;
use throng_client::ClientOptions;
use throng_client::api::{Api, ApiError};
use throng_client::files::Files;
use tokio::time::{Instant, sleep};

const PATIENCE: Duration = Duration::from_secs(60);
const PAUSE: Duration = Duration::from_millis(500);

pub(super) struct Server {
    api: Api,
    pub(super) files: Files,
}

impl Server {
    pub(super) fn new(options: &ClientOptions) -> Result<Self> {
        Ok(Self { api: Api::new(options)?, files: Files::new(options)? })
    }

    pub(super) async fn get<T: DeserializeOwned>(&mut self, path: &str) -> Result<T> {
        self.insist(path, true).await
    }

    /// Does not wait for a server that cannot be reached, because its address may be wrong.
    pub(super) async fn get_once<T: DeserializeOwned>(&mut self, path: &str) -> Result<T> {
        self.insist(path, false).await
    }

    async fn insist<T: DeserializeOwned>(&mut self, path: &str, reconnects: bool) -> Result<T> {
        let end = Instant::now() + PATIENCE;
        loop {
            match self.api.get(path).await {
                Err(ApiError::Refused { status: 429 | 500.., .. }) if Instant::now() < end => {}
                Err(ApiError::Network(_)) if reconnects && Instant::now() < end => {}
                Err(error @ ApiError::Network(_)) => return Err(error).context("cannot reach the --server"),
                answer => return serde_json::from_value(answer?).context("the server's answer is malformed"),
            }
            sleep(PAUSE).await;
        }
    }
}

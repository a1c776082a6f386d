//! The session that probes one node.
//!
//! A session stores one message. Every probe removes its pin, and then reads it. That PUBLISH takes the whole way of a
//! message, through the log of a majority. It is answered with UNCHANGED, since there is no pin, so nothing grows.

use std::fmt::Display;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use throng_base::Rng;
use throng_client::{Client, ClientOptions, ConnectError, Cursor};
use throng_gateway_core::PROBE_TENANT;
use throng_ops::client;
use throng_ops::status::Status;
use throng_runtime::unix_millis;
use throng_tokens::ISSUER;
use throng_tokens::keyring::Keyring;
use throng_wire::frame::Freshness;
use throng_wire::{ChannelId, DeviceId, Seq, UserId};
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use super::{Target, tls};
use crate::sources::Sources;

/// Shortest and longest pause between two probes, milliseconds. It is random, so that no regular fault falls between
/// them, and long enough for the rate that the profile `strict` allows.
const PAUSE_MS: (u64, u64) = (750, 1_750);

/// Time after which a probe or an attempt to connect is lost.
const ANSWER_MAX: Duration = Duration::from_secs(4);

/// A session ends before its token does.
const SESSION_MAX: Duration = Duration::from_secs(3_000);
const TOKEN_SECONDS: u64 = 3_600;

/// After this many probes, a session ends if another key signs tokens. The node may not know that key.
const KEY_CHECK_EVERY: u32 = 16;

/// Pause after finding that a node cannot be probed from here.
const UNFIT_PAUSE: Duration = Duration::from_secs(60);

pub(super) struct Prober {
    pub(super) sources: Arc<Sources>,
    pub(super) keys: PathBuf,
    pub(super) node: u64,
    pub(super) target: Target,
}

/// Why there is no session.
enum NoSession {
    Failed(String),
    /// The node cannot be probed from here.
    Unfit(String),
}

struct Session {
    client: Client,
    channel: ChannelId,
    message: Seq,
}

impl Prober {
    /// Probes until the task is aborted.
    pub(super) async fn run(self) {
        let mut rng = Rng::new(unix_millis() ^ self.node);
        let mut pause = || sleep(Duration::from_millis(rng.between(PAUSE_MS.0, PAUSE_MS.1)));
        loop {
            let began = Instant::now();
            let key_id = self.key_id();
            match self.connect().await {
                Ok(session) => {
                    for turn in (1_u32..).take_while(|_| began.elapsed() < SESSION_MAX) {
                        pause().await;
                        if !self.probe(&session).await
                            || (turn.is_multiple_of(KEY_CHECK_EVERY) && self.key_id() != key_id)
                        {
                            break;
                        }
                    }
                    let _ = timeout(ANSWER_MAX, session.client.close()).await; // dropping it closes the socket too
                }
                Err(NoSession::Failed(why)) => self.lose(None, why).await,
                Err(NoSession::Unfit(why)) => {
                    tracing::warn!(node = self.node, why, "cannot probe a node");
                    self.sources.probes.forget(self.node);
                    sleep(UNFIT_PAUSE).await;
                }
            }
            pause().await;
        }
    }

    fn key_id(&self) -> Option<String> {
        Some(
            Keyring::read(&self.keys, Duration::ZERO)
                .ok()?
                .into_signer(unix_millis() / 1_000)
                .key_id()
                .to_owned(),
        )
    }

    /// Returns whether the probe was answered.
    async fn probe(&self, Session { client, channel, message }: &Session) -> bool {
        let began = Instant::now();
        let exchange = async {
            client.pin(*channel, *message, false).await?;
            let before = Cursor::after(Seq(message.0.saturating_sub(1)));
            client.fetch(*channel, before, 1, Freshness::AtLeast(*message)).await
        };
        let why = match timeout(ANSWER_MAX, exchange).await {
            Ok(Ok(_)) => {
                self.sources.probes.add(self.node, Some(began.elapsed()), None);
                return true;
            }
            Ok(Err(error)) => error.to_string(),
            Err(_) => format!("no answer within {ANSWER_MAX:?}"),
        };
        self.lose(Some(began.elapsed()), why).await;
        false
    }

    /// Records a lost probe, unless the node refuses clients on purpose.
    async fn lose(&self, took: Option<Duration>, why: String) {
        let is_at_mark = |status: &Status| {
            status.gateways.iter().any(|it| it.is_self && it.is_gateway() && it.sessions >= it.mark)
        };
        match self
            .status()
            .await
            .is_ok_and(|status| (status.is_draining && !status.is_cut_off) || is_at_mark(&status))
        {
            true => self.sources.probes.forget(self.node),
            false => self.sources.probes.add(self.node, took, Some(why)),
        }
    }

    async fn status(&self) -> Result<Status, NoSession> {
        let failed = |error: &dyn Display| NoSession::Failed(error.to_string());
        let ops = self.target.ops.ok_or_else(|| failed(&"its operations port is not known"))?;
        let status = spawn_blocking(move || client::status(ops)).await.map_err(|error| failed(&error))?;
        status.map_err(|error| failed(&error))
    }

    async fn connect(&self) -> Result<Session, NoSession> {
        let unfit = |error: &dyn Display| NoSession::Unfit(error.to_string());
        let address = self.target.client;
        let now_s = unix_millis() / 1_000;
        let subject = format!("probe {} {}", self.sources.ready.node, self.node);
        let minter =
            Keyring::read(&self.keys, Duration::ZERO).map_err(|error| unfit(&error))?.into_signer(now_s);
        let token = minter.for_tenant(PROBE_TENANT).mint(&subject, DeviceId(1), now_s, TOKEN_SECONDS);
        let mut options = ClientOptions::new([format!("{}://{address}", self.target.scheme)], token);
        options.connect_timeout = ANSWER_MAX;
        options.invisible = true;
        options.is_fixed = true;
        let client =
            match Client::connect_through(tls::dialer().map_err(|error| unfit(&error))?, options).await {
                Ok((client, _)) => client,
                Err(ConnectError::Token(code, _)) => {
                    let own = self.sources.ready.node;
                    let why = format!(
                        "it refuses the tokens of node {own} ({code}); all nodes need the same token keys"
                    );
                    return Err(NoSession::Failed(why));
                }
                Err(error) => return Err(NoSession::Failed(format!("{address}: {error}"))),
            };
        match timeout(ANSWER_MAX, Session::begin(client, UserId::of(ISSUER, &subject))).await {
            Ok(begun) => begun.map_err(|error| NoSession::Failed(error.to_string())),
            Err(_) => Err(NoSession::Failed(format!("no answer within {ANSWER_MAX:?}"))),
        }
    }
}

impl Session {
    async fn begin(client: Client, user: UserId) -> Result<Self, throng_client::Error> {
        let channel = client.open(user).await?.channel;
        let message = client.publish(channel, "probe").await?.seq;
        Ok(Self { client, channel, message })
    }
}

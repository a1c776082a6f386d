//! One request's use of a session.

use std::hash::Hash;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use throng_api_core::Bearer;
use throng_api_core::polls::{Ended, Expiry, Mirror, Owner, Ticket};
use throng_base::Instant;
use throng_wire::UserSeq;
use throng_wire::frame::{self, ResetInbox, Synced};
use throng_wire::limits::SYNC_ENTRIES_MAX;
use tokio::sync::watch;
use tokio::time::{sleep, timeout_at};

use crate::app::extract::{Client, Peer, access_token, expiry_of};
use crate::app::poll_counters::Kind;
use crate::app::poll_sessions::{Session, Sessions, TokenKey};
use crate::app::{App, Limiter};
use crate::limits::{EXPIRY_NOTICE_MAX, POLL_RATE_PAUSE, POLL_RATE_PAUSES};
use crate::problem::Problem;

/// The parts of a request that it needs to wait, in addition to its [`Bearer`].
pub(crate) struct Visitor {
    app: Arc<App>,
    token: String,
    peer: Arc<Peer>,
    client: IpAddr,
}

impl FromRequestParts<Arc<App>> for Visitor {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let Client(client) = Client::from_request_parts(parts, app).await?;
        let peer = parts.extensions.get::<Arc<Peer>>().expect("the service adds it to every request");
        let token = access_token(&parts.headers).unwrap_or_default();
        Ok(Self { app: Arc::clone(app), token: token.to_owned(), peer: Arc::clone(peer), client })
    }
}

/// A request that has a session. Dropping it frees its place.
pub(crate) struct Visit {
    app: Arc<App>,
    bearer: Bearer,
    key: TokenKey,
    session: Arc<Session>,
    changed: watch::Receiver<()>,
    pub(crate) ticket: Ticket,
    peer: Arc<Peer>,
    client: IpAddr,
}

impl Visitor {
    /// Joins the session of the token. Calls have their own rate, so that a busy chat cannot keep its members from sending.
    ///
    /// # Errors
    /// RATE_LIMITED, or the reason why the session was refused.
    pub(crate) async fn join(self, bearer: Bearer, is_call: bool) -> Result<Visit, Problem> {
        if bearer.is_service {
            let sentence = "A service token cannot wait for events. Set an outgoing webhook.";
            return Err(Problem::new(throng_wire::Code::UNSUPPORTED, sentence));
        }
        let Self { app, token, peer, client } = self;
        let Bearer { tenant, user, device, issued_s, .. } = bearer;
        let key =
            TokenKey { user: (tenant, user), device, issued_s, expires_s: expiry_of(&token).unwrap_or(0) };
        pace(&app.device_polls, (key, is_call)).await?;
        let session = Sessions::enter(&app, key, &token, client)?;
        let changed = session.changed.subscribe();
        let ticket = session.with(Mirror::enter);
        let mut visit = Visit { app, bearer, key, session, changed, ticket, peer, client };
        while visit.with(|_, mirror| mirror.is_open())? == Ok(false) {
            visit.wait(None).await;
        }
        visit.app.polls.prove(key);
        // A device can get a new token every second. A revoked one does not get here, so it cannot use up this rate.
        pace(&visit.app.device_polls, (tenant, user, device, is_call)).await?;
        pace(&visit.app.person_polls, (tenant, user.person(), user.is_program(), is_call)).await?;
        Ok(visit)
    }
}

/// Charges a request. A client that polls too often waits a little, and then gets more events at once.
async fn pace(rate: &Limiter, who: impl Hash + Copy) -> Result<(), Problem> {
    let mut pauses = 0..POLL_RATE_PAUSES;
    while let Err(problem) = rate.take(who) {
        pauses.next().ok_or(problem)?;
        sleep(POLL_RATE_PAUSE).await;
    }
    Ok(())
}

impl Visit {
    /// Applies the limits for polls instead of those for other requests. The body must have been read: the limits for polls
    /// count only the requests of open sessions, and a request that waits for its body outlasts its session.
    pub(crate) fn begin_wait(&self) {
        self.peer.slot.begin_wait(self.client);
    }

    /// Asks the user's shard whether the login has ended. A session that was kept learns of that only some time after the
    /// logout was confirmed, or not at all while its gateway is cut off from that shard.
    ///
    /// # Errors
    /// Those of [`App::check_login`].
    pub(crate) async fn check_login(&self) -> Result<(), Problem> {
        Box::pin(self.app.check_login(self.bearer)).await
    }

    pub(crate) fn now(&self) -> Instant {
        self.app.polls.clock.now()
    }

    pub(crate) fn owner(&self) -> Owner {
        Owner { tenant: self.bearer.tenant, user: self.bearer.user, epoch: self.app.host.epoch() }
    }

    /// Returns when the token expires. The notice differs between devices, whose tokens may all be equally old.
    pub(crate) fn expiry(&self) -> Expiry {
        let TokenKey { device, issued_s, expires_s, .. } = self.key;
        let longest =
            (Duration::from_secs(expires_s.saturating_sub(issued_s).into()) / 3).min(EXPIRY_NOTICE_MAX);
        Expiry { at_s: expires_s, notice: longest - longest * (device.0 % 64) as u32 / 128 }
    }

    /// Uses the mirror of the session.
    ///
    /// # Errors
    /// The session has ended.
    pub(crate) fn with<T>(&mut self, act: impl FnOnce(Instant, &mut Mirror) -> T) -> Result<T, Ended> {
        self.changed.mark_unchanged();
        let result = self.session.with(|mirror| mirror.is_open().map(|_| act(self.now(), mirror)));
        result.inspect_err(|_| self.app.polls.remove(self.key, &self.session))
    }

    /// Waits until the session has received something since the last call of [`Visit::with`], or until this time.
    pub(crate) async fn wait(&mut self, until: Option<Instant>) {
        let until = until.map(|until| self.app.polls.clock.to_std(until));
        // The channel cannot close, because the session has its sender.
        let _ = match until {
            Some(until) => timeout_at(until.into(), self.changed.changed()).await.ok(),
            None => Some(self.changed.changed().await),
        };
    }

    /// Reads the inbox.
    pub(crate) fn sync(
        &self,
        after: UserSeq,
    ) -> impl Future<Output = Result<Result<Synced, ResetInbox>, Problem>> + Send + use<> {
        let epoch = self.app.host.epoch();
        let limit = SYNC_ENTRIES_MAX as u16;
        self.app.ask(self.bearer, frame::Sync { after, epoch, limit, newest: false })
    }

    /// Reports a body that violates the protocol.
    pub(crate) fn count_violation(&self, ended: &Ended) {
        self.app.counters.count_bad_poll(self.client, self.bearer, ended);
    }

    pub(crate) fn count_wakeup(&self, kind: Kind, has_data: bool) {
        self.app.counters.polls.count_wakeup(kind, has_data);
    }
}

impl Drop for Visit {
    fn drop(&mut self) {
        self.session.with(|mirror| mirror.leave(self.ticket));
        Sessions::leave(&self.app, self.key, &self.session);
        self.peer.slot.end_wait(self.client);
    }
}

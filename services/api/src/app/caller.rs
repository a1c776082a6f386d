//! Operations on channels and inboxes. The shards carry them out with the same checks and errors as for frames.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use throng_api_core::Bearer;
use throng_runtime::thread_cpu_time;
use throng_wire::allowance::reads;
use throng_wire::frame::{Ask, Expected, Fetch, Freshness, Inbox, Page, ResetChannel, Synced};
use throng_wire::link::Refusal;
use throng_wire::{Cause, ChannelId, Code, DeviceId, Seq, Tenant, UserId};
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use crate::app::App;
use crate::app::extract::Verified;
use crate::limits::{CPU_TIME_PER_READ, LONG_WORK_PER_PERSON, OPERATION_TIME_MAX};
use crate::problem::Problem;

/// A user who may carry out operations.
pub(crate) struct Caller {
    pub(crate) app: Arc<App>,
    pub(crate) bearer: Bearer,
}

impl FromRequestParts<Arc<App>> for Caller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        Unchecked::from_request_parts(parts, app).await?.check().await
    }
}

/// A caller who sends a message. If the login cannot be checked, the message counts as refused.
pub(crate) struct Author(pub(crate) Caller);

impl FromRequestParts<Arc<App>> for Author {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let caller = Caller::from_request_parts(parts, app).await;
        caller.map(Self).inspect_err(|problem| app.counters.count_refused_send(problem))
    }
}

/// A user with a valid token, whose login may have ended.
pub(crate) struct Unchecked(Caller);

impl FromRequestParts<Arc<App>> for Unchecked {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let Verified(bearer) = Verified::from_request_parts(parts, app).await?;
        app.allowances.admit(bearer)?;
        Ok(Self(Caller { app: Arc::clone(app), bearer }))
    }
}

impl Unchecked {
    /// Checks the login.
    ///
    /// # Errors
    /// Those of [`App::check_login`], and RATE_LIMITED.
    pub(crate) async fn check(self) -> Result<Caller, Problem> {
        self.0.app.check_login(self.0.bearer).await?;
        self.0.app.allowances.pay(self.0.bearer)?;
        Ok(self.0)
    }

    /// Does the same as [`Unchecked::check`], and reads the user's inbox in the same round trip, once for each request.
    pub(crate) async fn check_and_read<const N: usize>(
        self,
        requests: [Inbox; N],
    ) -> Result<(Caller, [impl Future<Output = Result<Synced, Problem>> + Send; N]), Problem> {
        let asked = requests.map(|request| self.0.ask(request));
        Ok((self.check().await?, asked))
    }
}

impl App {
    /// Sends an operation to its shard, at once. The future returns the answer.
    ///
    /// # Errors
    /// The shard's refusal, or UNAVAILABLE after [`OPERATION_TIME_MAX`].
    pub(crate) fn ask<R: Ask>(
        &self,
        from: Bearer,
        request: R,
    ) -> impl Future<Output = Result<R::Answer, Problem>> + Send + use<R> {
        let answered = self.host.carry_out(from, request.into());
        async move {
            let late =
                || Problem::new(Code::UNAVAILABLE, "The shard did not answer in time. The outcome is open.");
            let answer = timeout(OPERATION_TIME_MAX, answered).await.map_err(|_| late())??;
            // The log must not contain messages, so it does not get the answer.
            R::Answer::take(answer)
                .ok_or_else(|| Problem::internal(&"a shard gave an answer of the wrong kind"))
        }
    }
}

impl Caller {
    pub(crate) fn id(&self) -> (Tenant, UserId) {
        (self.bearer.tenant, self.bearer.user)
    }

    /// Does the same as [`App::ask`] for this user.
    pub(crate) fn ask<R: Ask>(
        &self,
        request: R,
    ) -> impl Future<Output = Result<R::Answer, Problem>> + Send + use<R> {
        self.ask_as(self.bearer.device, request)
    }

    /// Does the same, but under another device of the user.
    pub(crate) fn ask_as<R: Ask>(
        &self,
        device: DeviceId,
        request: R,
    ) -> impl Future<Output = Result<R::Answer, Problem>> + Send + use<R> {
        self.app.ask(Bearer { device, ..self.bearer }, request)
    }

    /// Charges reads in addition to the price of the route.
    pub(crate) fn charge(&self, units: usize) {
        self.app.allowances.charge(self.bearer, reads(u32::try_from(units).unwrap_or(u32::MAX)));
    }

    /// Runs long work on a blocking thread, and charges its CPU time. The person's turn lasts until then, even if the client
    /// disconnects.
    pub(crate) async fn in_turn<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let entrant = self.app.workers.enter(self.bearer, LONG_WORK_PER_PERSON);
        let entrant = entrant
            .ok_or_else(|| Problem::too_often("costly requests at the same time", Duration::from_secs(1)))?;
        let turn = entrant.turn().await;
        let thread = Arc::clone(&self.app.work_threads).acquire_owned().await;
        let caller = Self { app: Arc::clone(&self.app), bearer: self.bearer };
        let running = spawn_blocking(move || {
            let _held = (turn, entrant, thread);
            let began = thread_cpu_time();
            let result = work();
            caller
                .charge(thread_cpu_time().saturating_sub(began).div_duration_f64(CPU_TIME_PER_READ) as usize);
            result
        });
        running.await.map_err(|error| Problem::internal(&error))
    }

    pub(crate) async fn is_bot(&self) -> Result<bool, Problem> {
        match self.app.accounts_of(self.bearer.tenant).await? {
            Some(store) => Ok(store.is_bot(self.bearer.user).await?),
            None => Ok(false),
        }
    }

    /// Reads events after `after`, oldest first.
    pub(crate) fn fetch(
        &self,
        channel: ChannelId,
        after: Seq,
        limit: u16,
    ) -> impl Future<Output = Result<Result<Page, ResetChannel>, Problem>> + Send + use<> {
        let epoch = self.app.host.epoch();
        let freshness = Freshness::Linearizable;
        self.ask(Fetch { channel, after, epoch, limit, freshness, is_current: true })
    }
}

impl From<Refusal> for Problem {
    fn from(refusal: Refusal) -> Self {
        if let Some(limit) = refusal.limit {
            return Self::over(limit.name(), Duration::from_millis(refusal.retry_after_ms.into()));
        }
        let meaning = refusal.code.info().map_or("The server refused the request.", |info| info.meaning);
        let sentence = refusal.cause.map_or(meaning, Cause::sentence);
        let problem = Self::new(refusal.code, sentence);
        match refusal.retry_after_ms {
            0 => problem,
            wait_ms => problem.with_retry_after(Duration::from_millis(wait_ms.into())),
        }
    }
}

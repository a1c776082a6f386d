//! The state that handlers share.

pub(crate) mod allowances;
mod attempts;
pub(crate) mod caller;
pub(crate) mod claims;
pub(crate) mod compression;
pub(crate) mod connections;
pub(crate) mod counters;
pub(crate) mod discovery;
pub(crate) mod extract;
mod feed;
mod guest_routes;
pub(crate) mod guests;
pub(crate) mod integrations;
mod logout;
pub(crate) mod mail;
pub(crate) mod media;
pub(crate) mod options;
mod passwords;
pub(crate) mod policy;
pub(crate) mod poll_counters;
pub(crate) mod poll_sessions;
pub(crate) mod previews;
mod probes;
pub(crate) mod provider;
pub(crate) mod publish;
mod response_buffers;
pub(crate) mod scan;
mod sealer;
mod sender_ids;
pub(crate) mod team;
pub(crate) mod turns;

use std::io;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use throng_api_core::{Bearer, InvitationKey, Rate, Rates, RefreshKey, RequestIds, Senders};
use throng_base::site_of;
use throng_database::fair_semaphore::{current_client, for_client};
use throng_database::{ACCOUNTS_TENANT, Database, Monitor, Person, Store};
use throng_runtime::Clock;
use throng_wire::{Code, Tenant, UserId, frame};
use tokio::sync::{Notify, Semaphore, watch};

use crate::app::allowances::Allowances;
use crate::app::attempts::Attempts;
use crate::app::counters::Counters;
use crate::app::discovery::Discovery;
use crate::app::integrations::Integrations;
use crate::app::mail::Mail;
use crate::app::media::Files;
use crate::app::options::{CallOptions, FeedOptions, Options, Push};
use crate::app::passwords::Passwords;
use crate::app::policy::LoginPolicy;
use crate::app::poll_sessions::Sessions;
use crate::app::previews::Previews;
use crate::app::probes::Probes;
use crate::app::provider::Provider;
use crate::app::sealer::Sealer;
use crate::app::sender_ids::SenderIds;
use crate::app::turns::Turns;
use crate::host::Host;
use crate::limits::{
    DATABASE_LOG_EVERY, EXPORTS, NEW_BOTS, POLLING_DEVICES, PROMPT_REFUSALS, PROVIDER_LOGIN_LIFE,
    SCIM_REQUESTS, STAFF_ACTIONS,
};
use crate::problem::Problem;
use crate::random::random;

/// State of the service.
pub(crate) struct App {
    pub(crate) host: Arc<dyn Host>,
    pub(crate) counters: Arc<Counters>,
    pub(crate) passwords: Passwords,
    pub(crate) refresh: RefreshKey,
    pub(crate) invitations: InvitationKey,
    pub(crate) feed: Option<FeedOptions>,
    pub(crate) discovery: Arc<Discovery>,
    pub(crate) attempts: Attempts,
    pub(crate) allowances: Allowances,
    /// Requests that cannot be charged to a person, by device or by address.
    pub(crate) by_client: Limiter,
    /// Requests above a limit, by site.
    pub(crate) refusals: Limiter,
    /// Polls and calls of one device, and of all devices of a person.
    pub(crate) device_polls: Limiter,
    pub(crate) person_polls: Limiter,
    /// Bots and incoming webhooks, by their creator.
    pub(crate) new_bots: Limiter,
    pub(crate) integrations: Integrations,
    pub(crate) previews: Previews,
    pub(crate) calls: CallOptions,
    pub(crate) request_ids: RequestIds,
    pub(crate) senders: Mutex<Senders>,
    pub(crate) sender_ids: SenderIds,
    pub(crate) polls: Sessions,
    pub(crate) searchers: Turns,
    pub(crate) workers: Turns,
    /// The blocking threads for long work. One person takes at most one, and there are at least two.
    pub(crate) work_threads: Arc<Semaphore>,
    pub(crate) probes: Probes,
    pub(crate) probe_tenant: Option<Tenant>,
    /// `None` if this server has no place for files.
    pub(crate) files: Option<Files>,
    /// How long a token of any issuer is accepted at most.
    pub(crate) token_life: Duration,
    /// Whether anyone could create an account when the database was last asked.
    pub(crate) is_open: Arc<AtomicBool>,
    pub(crate) url: Option<String>,
    own_policy: LoginPolicy,
    cluster_policy: watch::Receiver<Option<LoginPolicy>>,
    /// Encrypts the secrets of second factors.
    pub(crate) factors: Sealer,
    pub(crate) provider: Option<Provider>,
    /// `None` if this server sends no mail.
    pub(crate) mail: Option<Mail>,
    /// A mail was queued here.
    pub(crate) new_mail: Notify,
    /// Downloads of exports, by account.
    pub(crate) exports: Limiter,
    /// Entries in the audit log, by admin or moderator.
    pub(crate) staff_actions: Limiter,
    pub(crate) scim_requests: Limiter,
    /// An erasure was requested here.
    pub(crate) new_job: Notify,
    /// Why the ledger of the latest backup lacks entries.
    pub(crate) ledger_failure: Mutex<Option<String>>,
    /// `None` if this server sends no notifications.
    pub(crate) push: Option<Push>,
    pub(crate) idle: Duration,
    pub(crate) origins: Vec<String>,
    database: Database,
    /// When a request was last logged because there is no database.
    lack_logged: Mutex<Option<Instant>>,
    /// `None` without a database.
    pub(crate) monitor: Option<Monitor>,
}

/// A rate limit for many clients.
pub(crate) struct Limiter {
    clock: Clock,
    rates: Mutex<Rates>,
    /// The name of the attempts in a refusal.
    attempts: &'static str,
}

impl Limiter {
    pub(crate) fn new(clock: Clock, rate: Rate, attempts: &'static str) -> io::Result<Self> {
        let seed = u64::from_be_bytes(random()?);
        Ok(Self { clock, rates: Mutex::new(Rates::new(seed, rate)), attempts })
    }

    /// Counts an attempt.
    ///
    /// # Errors
    /// RATE_LIMITED with the time to wait.
    pub(crate) fn take(&self, who: impl std::hash::Hash) -> Result<(), Problem> {
        let mut rates = self.rates.lock().unwrap_or_else(PoisonError::into_inner);
        rates.take(self.clock.now(), who).map_err(|wait| Problem::too_often(self.attempts, wait))
    }

    /// Counts further attempts, even if fewer are left.
    fn charge(&self, who: impl std::hash::Hash, units: u32) {
        self.rates.lock().unwrap_or_else(PoisonError::into_inner).charge(self.clock.now(), who, units);
    }
}

impl App {
    pub(crate) fn new(options: Options, host: Arc<dyn Host>) -> io::Result<Self> {
        // A restore ends the links to groups, because its backup does not know which ones were revoked later.
        let invitations = InvitationKey::new(&[&options.secret[..], &host.epoch().0.to_be_bytes()].concat());
        let clock = Clock::new();
        let rates = options.rates;
        let Rate { every, burst } = rates.polls;
        Ok(Self {
            host,
            counters: Arc::default(),
            passwords: Passwords::new(options.hashing)
                .map_err(|error| io::Error::other(error.to_string()))?,
            refresh: RefreshKey::new(&options.secret),
            invitations,
            feed: options.feed,
            discovery: options.discovery,
            calls: options.calls,
            attempts: Attempts::new(clock, &rates)?,
            allowances: Allowances::new(clock, &rates)?,
            by_client: Limiter::new(clock, rates.account, "requests for the limit allowances.account")?,
            refusals: Limiter::new(clock, PROMPT_REFUSALS, "refusals")?,
            device_polls: Limiter::new(clock, rates.polls, "polls of this device (allowances.polls)")?,
            person_polls: Limiter::new(
                clock,
                Rate { every: every / POLLING_DEVICES, burst: burst.saturating_mul(POLLING_DEVICES) },
                "polls of this person (allowances.polls)",
            )?,
            new_bots: Limiter::new(clock, NEW_BOTS, "new bots and webhooks")?,
            integrations: Integrations::new(options.integrations, &options.secret),
            previews: Previews::new(clock)?,
            request_ids: RequestIds::new(&options.secret),
            senders: Mutex::default(),
            sender_ids: SenderIds::default(),
            polls: Sessions::new(clock),
            searchers: Turns::default(),
            workers: Turns::default(),
            work_threads: Arc::new(Semaphore::new((options.threads / 2).max(2))),
            probes: Probes::default(),
            probe_tenant: options.probe_tenant,
            files: options.media.map(|media| Files::new(media, &options.secret)).transpose()?,
            token_life: options.token_life,
            is_open: Arc::new(options.policy.sign_up.into()),
            url: options.url,
            own_policy: options.policy,
            cluster_policy: options.cluster_policy,
            factors: Sealer::new(&options.secret, "throng second factors"),
            provider: options.oidc.map(|oidc| Provider::new(oidc, &options.secret)),
            mail: options.mail.map(|mail| Mail::new(mail, &options.secret, clock)).transpose()?,
            new_mail: Notify::new(),
            exports: Limiter::new(clock, EXPORTS, "exports")?,
            staff_actions: Limiter::new(clock, STAFF_ACTIONS, "administrative actions")?,
            scim_requests: Limiter::new(clock, SCIM_REQUESTS, "requests of the SCIM client")?,
            new_job: Notify::new(),
            ledger_failure: Mutex::default(),
            push: options.push,
            idle: options.idle,
            origins: options.origins,
            monitor: Store::new(&options.database).map(|store| Monitor::new(store, options.claim)),
            database: options.database,
            lack_logged: Mutex::default(),
        })
    }

    /// Returns the database. Waits a short time if it has not been opened yet.
    ///
    /// # Errors
    /// UNAVAILABLE if it is down, or if the configuration has no suitable database.
    pub(crate) async fn store(&self) -> Result<&Store, Problem> {
        match (&self.monitor, &self.database) {
            (Some(monitor), _) => monitor.store().await.ok_or_else(|| {
                Problem::new(Code::UNAVAILABLE, "The database of accounts is not available.")
                    .with_retry_after(Duration::from_secs(5))
            }),
            (None, Database::None(reason)) => {
                let mut logged = self.lack_logged.lock().unwrap_or_else(PoisonError::into_inner);
                if logged.is_none_or(|at| at.elapsed() >= DATABASE_LOG_EVERY) {
                    *logged = Some(Instant::now());
                    tracing::error!(reason, "refused a request for accounts: this process has no database");
                }
                Err(Problem::turned_off(reason))
            }
            (None, _) => unreachable!("every database has a monitor"),
        }
    }

    /// How long the logins of an account last at most.
    pub(crate) fn login_life(&self, is_from_provider: bool) -> Duration {
        match &self.provider {
            _ if !is_from_provider => self.policy().login_life,
            provider => provider.as_ref().map_or(PROVIDER_LOGIN_LIFE, |it| it.options.login_life),
        }
    }

    /// Records an action on an account or the server before it is carried out. The operator is the nil `actor`. The copy in
    /// the audit log of the process outlasts a restore.
    pub(crate) async fn record(
        &self,
        actor: UserId,
        action: &str,
        user: UserId,
        detail: &str,
    ) -> Result<(), Problem> {
        self.store().await?.log(actor, action, user, detail).await?;
        let [actor, user] = [actor, user].map(|id| (id != UserId::NIL).then(|| id.to_string()));
        self.host.audit_admin(action, serde_json::json!({ "actor": actor, "user": user, "detail": detail }));
        Ok(())
    }

    /// Whether this process has a database of accounts.
    pub(crate) fn has_database(&self) -> bool {
        !matches!(self.database, Database::None(_))
    }

    /// Returns the person who sends a request.
    ///
    /// # Errors
    /// TOKEN_INVALID if the login has ended, FORBIDDEN for a user without an account, and RATE_LIMITED.
    pub(crate) async fn person(&self, bearer: Bearer) -> Result<Person, Problem> {
        self.allowances.admit(bearer)?;
        let person = self.account_of(bearer).await?;
        self.allowances.pay(bearer)?;
        Ok(person)
    }

    /// Charges a device at the client's site. A thief has the same device id as its owner, and must not use up the
    /// requests with which the owner ends the login.
    pub(crate) fn admit_device(&self, device: impl std::hash::Hash) -> Result<(), Problem> {
        self.by_client.take(at_site(device))
    }

    /// Does the same as [`App::person`], but charges only the device. It is for the requests with which people take back their accounts:
    /// no other device, logged in or not, can use up the rate that they need.
    pub(crate) async fn owner(&self, bearer: Bearer) -> Result<Person, Problem> {
        self.pay_by_device(bearer)?;
        self.account_of(bearer).await
    }

    /// Does the same as [`App::person`], but returns `None` for a user of a backend.
    pub(crate) async fn any_person(&self, bearer: Bearer) -> Result<Option<Person>, Problem> {
        self.allowances.admit(bearer)?;
        let person = self.account_if_any(bearer).await?;
        self.allowances.pay(bearer)?;
        Ok(person)
    }

    async fn account_of(&self, bearer: Bearer) -> Result<Person, Problem> {
        self.account_if_any(bearer).await?.ok_or_else(no_account)
    }

    async fn account_if_any(&self, bearer: Bearer) -> Result<Option<Person>, Problem> {
        let person = self.store().await?.person_on(bearer.user, bearer.device).await?;
        if let Some(person) = person.filter(|_| bearer.tenant == ACCOUNTS_TENANT) {
            return Ok(Some(person));
        }
        if self.has_login(bearer).await? == Some(false) {
            return Err(login_ended());
        }
        self.check_login(bearer).await.map(|()| None)
    }

    /// Returns the database if a user of this tenant can have an account in it.
    ///
    /// # Errors
    /// UNAVAILABLE if it cannot be opened.
    pub(crate) async fn accounts_of(&self, tenant: Tenant) -> Result<Option<&Store>, Problem> {
        match tenant != ACCOUNTS_TENANT || !self.has_database() {
            true => Ok(None),
            false => self.store().await.map(Some),
        }
    }

    /// Returns whether the device of an account is logged in; `None` if this process knows no account of the user.
    pub(crate) async fn has_login(&self, bearer: Bearer) -> Result<Option<bool>, Problem> {
        match self.accounts_of(bearer.tenant).await? {
            Some(store) => Ok(store.has_login(bearer.user, bearer.device).await?),
            None => Ok(None),
        }
    }

    /// Checks that the login of a device has not ended. The user's shard knows that before any end is confirmed, so this
    /// needs no database (decision 0086).
    ///
    /// # Errors
    /// TOKEN_INVALID if it has ended, and UNAVAILABLE if that cannot be checked.
    pub(crate) async fn check_login(&self, bearer: Bearer) -> Result<(), Problem> {
        match bearer.is_service {
            true => Ok(()),
            false => self.check_token(bearer, login_ended).await,
        }
    }

    /// Does the same for the token of a service.
    pub(crate) async fn check_service(&self, service: Bearer) -> Result<(), Problem> {
        self.check_token(service, || Problem::new(Code::TOKEN_INVALID, "This service token was revoked."))
            .await
    }

    /// Checks that a service does not act for a user who is erased, or is being erased. Its messages would outlast the erasure.
    pub(crate) async fn check_not_erased(&self, acting: Bearer) -> Result<(), Problem> {
        let erased = || Problem::new(Code::FORBIDDEN, "This user was erased. Use a new subject.");
        // Only an erasure revokes a token from the future.
        self.check_token(Bearer { issued_s: u32::MAX - 1, ..acting }, erased).await
    }

    async fn check_token(&self, bearer: Bearer, revoked: fn() -> Problem) -> Result<(), Problem> {
        match self.ask(bearer, frame::CheckToken { issued_s: bearer.issued_s }).await {
            Err(problem) if problem.is(Code::TOKEN_INVALID) => Err(revoked()),
            checked => checked.map(drop),
        }
    }

    pub(crate) async fn close(&self) {
        if let Some(monitor) = &self.monitor {
            monitor.close().await;
        }
    }
}

pub(crate) fn no_account() -> Problem {
    Problem::new(Code::FORBIDDEN, "This token is valid, but its user has no account on this server.")
}

fn at_site(device: impl std::hash::Hash) -> impl std::hash::Hash {
    (device, current_client().map(site_of))
}

/// Runs a change to its end, even if the client disconnects. Otherwise, a login could end without its sessions.
pub(crate) async fn finish<T: Send + 'static>(
    change: impl Future<Output = Result<T, Problem>> + Send + 'static,
) -> Result<T, Problem> {
    tokio::spawn(for_client(current_client(), change))
        .await
        .unwrap_or_else(|error| Err(Problem::internal(&error)))
}

/// The answer to the tokens of a device that is logged out.
pub(crate) fn login_ended() -> Problem {
    Problem::new(Code::TOKEN_INVALID, "This login has ended. Log in again.")
}

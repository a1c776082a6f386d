//! The operator's view of accounts, and changes to them. The process checks the operator's right before it calls these.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use throng_api_core::polls::Ended;
use throng_api_core::{DisplayName, Name, Password};
use throng_wire::{Code, DeviceId, Tenant, UserId};
use tokio::runtime::Handle;

use crate::accounts::{name_is_taken, new_account};
use crate::app::{ACCOUNTS_TENANT, App};
use crate::limits::ACCOUNTS_PAGE_MAX;
use crate::problem::Problem;
use crate::store::{Health, Listed, Monitor};

/// The operator's place in the queue for hashes. No client has this address.
const OPERATOR: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);

/// Why a request of the operator has failed.
#[derive(Debug, thiserror::Error)]
pub enum OperatorError {
    /// The service has refused it, with the sentence that a client would get.
    #[error("{0}")]
    Refused(String),
    /// The service's thread has ended.
    #[error("The HTTP service has stopped.")]
    Stopped,
}

/// The service as the operations port uses it. Cheap to clone.
///
/// A change that fails may have been made in part, and can be repeated.
#[derive(Clone)]
pub struct Operator {
    app: Arc<App>,
    /// The runtime of the service, to which the connections to the database belong.
    runtime: Handle,
}

#[expect(clippy::missing_errors_doc, reason = "the type describes them")]
impl Operator {
    pub(crate) fn new(app: Arc<App>, runtime: Handle) -> Self {
        Self { app, runtime }
    }

    /// Ends all polls and streams, because the process reaches no node. Their clients can then try another server.
    pub fn end_polls(&self) {
        self.app
            .polls
            .end_all(&Ended::new(Code::UNAVAILABLE, "This server reaches no other node of its cluster."));
    }

    /// Returns the state of the database; `None` without a database.
    pub fn health(&self) -> Option<Health> {
        self.app.monitor.as_ref().map(Monitor::health)
    }

    /// Creates an account, also if sign-up is closed or the name is reserved.
    pub async fn add(
        &self,
        name: String,
        display_name: Option<String>,
        password: String,
    ) -> Result<UserId, OperatorError> {
        self.run(async move |app| {
            let (name, password) = (Name::parse(&name)?, Password::parse(&password)?);
            password.check_strength(&name)?;
            let display_name =
                display_name.map_or(Ok(DisplayName::from(&name)), |it| DisplayName::parse(&it))?;
            let account = new_account(&app, OPERATOR, &name, &display_name, password).await?;
            let is_added = app.store().await?.add(&account, None).await?;
            is_added.then_some(account.user).ok_or_else(name_is_taken)
        })
        .await
    }

    /// Returns accounts in the order of their names, at most [`ACCOUNTS_PAGE_MAX`].
    pub async fn list(&self, after: Option<String>, limit: u32) -> Result<Vec<Listed>, OperatorError> {
        self.run(async move |app| {
            let after = after.as_deref().map(Name::parse).transpose()?;
            Ok(app.store().await?.list(after.as_ref(), limit.min(ACCOUNTS_PAGE_MAX)).await?)
        })
        .await
    }

    /// Returns the user of an account.
    pub async fn find(&self, name: String) -> Result<UserId, OperatorError> {
        self.run(async move |app| user_named(&app, &Name::parse(&name)?).await).await
    }

    /// Ends all logins of an account and the keys of its bots, refuses new logins, and removes its photo.
    pub async fn disable(&self, name: String) -> Result<(), OperatorError> {
        self.run(async move |app| {
            let user = user_named(&app, &Name::parse(&name)?).await?;
            app.disable(user).await
        })
        .await
    }

    /// Lets a disabled account log in again.
    pub async fn enable(&self, name: String) -> Result<(), OperatorError> {
        self.run(async move |app| {
            let user = user_named(&app, &Name::parse(&name)?).await?;
            Ok(app.store().await?.enable(user).await?)
        })
        .await
    }

    /// Replaces the password of an account, and ends all its logins.
    pub async fn set_password(&self, name: String, password: String) -> Result<(), OperatorError> {
        self.run(async move |app| {
            let (name, password) = (Name::parse(&name)?, Password::parse(&password)?);
            password.check_strength(&name)?;
            let user = user_named(&app, &name).await?;
            if app.store().await?.is_bot(user).await? {
                return Err(Problem::new(Code::UNSUPPORTED, "A bot has keys, and no password."));
            }
            let hash = app.passwords.hash(OPERATOR, password).await?;
            app.store().await?.reset_password(user, &hash).await?;
            app.end_all_logins(ACCOUNTS_TENANT, user).await
        })
        .await
    }

    /// Ends the login of an account on one device. It is an error if the device has no login.
    pub async fn end_login(&self, user: UserId, device: DeviceId) -> Result<(), OperatorError> {
        self.run(async move |app| {
            let unknown =
                || Problem::new(Code::NOT_FOUND, format!("The account has no login on device {device}."));
            app.end_login(user, device).await?.then_some(()).ok_or_else(unknown)
        })
        .await
    }

    /// Ends the logins and revokes the tokens of one device or all devices of a user, who need not have an account.
    pub async fn log_out(
        &self,
        tenant: Tenant,
        user: UserId,
        device: Option<DeviceId>,
    ) -> Result<(), OperatorError> {
        self.run(async move |app| match device {
            Some(device) => app.revoke_device(tenant, user, device).await,
            None => app.end_all_logins(tenant, user).await,
        })
        .await
    }

    /// Revokes the tokens of a service that were issued until now, and stops the webhooks that they have set.
    pub async fn revoke_service(&self, tenant: Tenant, service: UserId) -> Result<(), OperatorError> {
        self.run(async move |app| app.revoke_service(tenant, service).await).await
    }

    /// Runs a task on the service's thread. It continues if the caller gives up.
    async fn run<T: Send + 'static, F>(&self, task: impl FnOnce(Arc<App>) -> F) -> Result<T, OperatorError>
    where
        F: Future<Output = Result<T, Problem>> + Send + 'static,
    {
        match self.runtime.spawn(task(Arc::clone(&self.app))).await {
            Ok(result) => result.map_err(|problem| OperatorError::Refused(problem.into_detail())),
            Err(_) => Err(OperatorError::Stopped),
        }
    }
}

async fn user_named(app: &App, name: &Name) -> Result<UserId, Problem> {
    let person = app.store().await?.person_named(name).await?;
    let unknown = || Problem::new(Code::NOT_FOUND, format!("No account has the name {}.", name.as_str()));
    person.map(|person| person.user).ok_or_else(unknown)
}

impl std::fmt::Debug for Operator {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Operator").finish_non_exhaustive()
    }
}

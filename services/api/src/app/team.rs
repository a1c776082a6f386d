//! Colleagues and default groups (decision 0011).

use futures_util::future::join_all;
use throng_api_core::Bearer;
use throng_database::{ACCOUNTS_TENANT, DefaultGroup, SignUp};
use throng_wire::frame::{Invitation, Join, Redeem};
use throng_wire::{Seq, UserId, varint};

use crate::app::App;
use crate::problem::Problem;

/// An invitation that holds as long as its inviter may add people. Revoking the links of a group does not end it.
pub(crate) fn standing_invitation(inviter: UserId) -> Invitation {
    Invitation { inviter, head: Seq(varint::MAX) }
}

impl App {
    /// Whether strangers cannot sign up, and this account has not come as one.
    pub(crate) async fn is_colleague(&self, user: UserId) -> Result<bool, Problem> {
        Ok(self.sign_up().await? != SignUp::Open && self.store().await?.is_admitted(user).await?)
    }

    /// Whether the provider can dismiss this account unnoticed. The links that it makes to the server must then end with its login.
    pub(crate) async fn depends_on_groups(&self, user: UserId) -> Result<bool, Problem> {
        let options = self.provider.as_ref().map(|provider| &provider.options);
        let has_groups = options.is_some_and(|it| !it.user_groups.is_empty() || !it.admin_groups.is_empty());
        Ok(has_groups && self.store().await?.listed(user).await?.is_some_and(|it| it.is_from_provider))
    }

    /// Lets an account join the default groups, unless it has done so. After a failure, its next login or refresh tries again.
    pub(crate) async fn welcome(&self, user: UserId) {
        if let Err(problem) = self.join_default_groups(user).await {
            tracing::warn!(%user, ?problem, "a new account has not joined all default groups yet");
        }
    }

    async fn join_default_groups(&self, user: UserId) -> Result<(), Problem> {
        let store = self.store().await?;
        if !store.is_newcomer(user).await? {
            return Ok(());
        }
        let is_admitted = store.is_admitted(user).await?;
        let newcomer = Bearer::of(ACCOUNTS_TENANT, user);
        let join = |DefaultGroup { channel, inviter, .. }| async move {
            let joined = match is_admitted {
                true => {
                    self.ask(newcomer, Redeem { channel, invitation: standing_invitation(inviter) }).await
                }
                // A stranger gets only into the groups that anyone can join.
                false => self.ask(newcomer, Join { channel, user }).await,
            };
            match joined {
                Err(problem) if problem.is_final() && !is_admitted => Ok(()),
                Err(problem) if problem.is_final() => {
                    tracing::warn!(%user, %channel, ?problem, "a default group has refused a new account");
                    Ok(())
                }
                joined => joined.map(drop),
            }
        };
        let groups = store.default_groups().await?.into_iter().filter(|group| group.has_admin);
        join_all(groups.map(join)).await.into_iter().collect::<Result<(), _>>()?;
        Ok(store.end_newcomer(user).await?)
    }
}

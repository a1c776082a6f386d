//! Colleagues and default groups (decision 0141).

use futures_util::future::join_all;
use throng_api_core::Bearer;
use throng_database::{ACCOUNTS_TENANT, DefaultGroup, SignUp};
use throng_wire::frame::{Invitation, Redeem};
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
        let join = |DefaultGroup { channel, inviter, .. }| async move {
            let invitation = standing_invitation(inviter);
            match self.ask(Bearer::of(ACCOUNTS_TENANT, user), Redeem { channel, invitation }).await {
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

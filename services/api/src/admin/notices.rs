//! The server's notices to accounts. They are messages in a direct chat, so every client shows them, they cause a notification,
//! and they are still there at the next login.

use std::sync::Arc;

use futures_util::future::join_all;
use throng_api_core::Bearer;
use throng_database::{ACCOUNTS_TENANT, NOTIFIER, Queue};
use throng_runtime::unix_millis;
use throng_wire::frame::{ChannelClass, Create, Flag, FlagChange};
use throng_wire::{ChannelId, UserId};

use super::Staff;
use crate::app::App;
use crate::app::caller::Caller;
use crate::app::publish::publish_notice;
use crate::limits::REPORT_NOTICE_EVERY;
use crate::problem::Problem;

/// Sends a notice, unless one with this key was sent before.
pub(super) async fn notify(
    app: &Arc<App>,
    user: UserId,
    key: Option<String>,
    text: String,
) -> Result<(), Problem> {
    let [reader, notifier] = [user, NOTIFIER]
        .map(|user| Caller { app: Arc::clone(app), bearer: Bearer::of(ACCOUNTS_TENANT, user) });
    let channel = ChannelId::direct_in(ACCOUNTS_TENANT, user, NOTIFIER);
    // The reader opens the chat, so that it is not a request.
    reader.ask(Create { channel, class: ChannelClass::Direct, members: vec![NOTIFIER] }).await?;
    publish_notice(&notifier, channel, key, text).await?;
    // An intruder may have archived it. A new chat is not in the inbox yet, so this can fail.
    let _ = reader.ask(Flag { channel, change: FlagChange::Archived(false) }).await;
    Ok(())
}

/// Tells the staff of a report about a user. The report is stored, so a failure is only logged.
pub(super) async fn announce_report(app: &Arc<App>, staff: &[UserId], reported: UserId) {
    let handlers = staff.iter().filter(|handler| !reported.belongs_to(**handler));
    for result in join_all(Vec::from_iter(handlers.map(|handler| remind(app, *handler)))).await {
        if let Err(problem) = result {
            tracing::warn!(?problem, "a moderator was not notified of a report");
        }
    }
}

/// The notice has nothing of the report, because it outlasts that.
async fn remind(app: &Arc<App>, handler: UserId) -> Result<(), Problem> {
    let Some(oldest) = app.store().await?.reports(Queue::Moderators, "", handler, 1).await?.pop() else {
        return Ok(());
    };
    let period = unix_millis().saturating_sub(oldest.created_ms) / REPORT_NOTICE_EVERY.as_millis() as u64;
    let text = "A new report is waiting for a moderator.".to_owned();
    notify(app, handler, Some(format!("report {} {period}", oldest.id)), text).await
}

impl Staff {
    /// Tells a person who is making a link to their account. Call it first, so that no such link exists without the notice.
    pub(super) async fn announce_link(&self, user: UserId, effect: &str) -> Result<(), Problem> {
        let maker = match self.app.store().await?.people(&[self.user()]).await?.pop() {
            Some(admin) => format!("The admin `@{}`", admin.name),
            None => "The operator".to_owned(),
        };
        let text = format!(
            "{maker} has made a link that {effect}. If you did not ask for it, change your password, which ends the link, \
             and tell the operator of this server."
        );
        notify(&self.app, user, None, text).await
    }
}

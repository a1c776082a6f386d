//! Gives the belongings of a disabled person to someone else. No one gets into a chat by that (decision 0154).

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_database::{ACCOUNTS_TENANT, Person};
use throng_wire::frame::{ChannelClass, Leave, Measure, Memberships, Moderate, Role};
use throng_wire::{ChannelId, Code, UserId};
use utoipa::ToSchema;

use super::belongings::{self, Belonging, Thing, account, membership, stranded};
use super::notices::notify;
use super::{Admin, Staff};
use crate::app::caller::Caller;
use crate::app::extract::{Json, Path};
use crate::app::finish;
use crate::app::publish::publish_notice;
use crate::problem::Problem;

/// Who gets the belongings of a disabled person.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewHandover {
    /// The name or the id of a person.
    #[schema(example = "bob")]
    to: String,
    /// The ids of some belongings. By default, all are handed over.
    only: Option<Vec<String>>,
    /// Also hands over bots with private chats that the person is not in. Only the operator can set it.
    #[serde(default)]
    with_private_chats: bool,
    /// Your own.
    #[serde(default)]
    password: String,
}

/// The result of a handover.
#[derive(Serialize, ToSchema)]
pub(super) struct Handover {
    results: Vec<HandoverResult>,
}

/// The result for one group, webhook or bot.
#[derive(Serialize, ToSchema)]
struct HandoverResult {
    belonging: Belonging,
    outcome: HandoverOutcome,
}

/// `not_member`: the person is not in the group, has not accepted it, or is muted there. `private_chats`: the bot is in private
/// chats without the person. `too_many`: the person has as many bots or webhooks as an account can have.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum HandoverOutcome {
    Done,
    NotMember,
    PrivateChats,
    TooMany,
}

/// Hand over the groups, webhooks and bots of a disabled person
///
/// A group or a webhook goes only to a member of the group, and a bot only to someone who is in all its private chats. The rest
/// stays as it is, and can go to someone else. The paths of webhooks and the keys of bots keep working. The disabled person
/// leaves the groups of a bot that has a new owner.
#[utoipa::path(post, path = "/v1/admin/people/{person}/handover", tag = "administration", responses(
    (status = 200, description = "The outcome for each belonging.", body = Handover),
    (status = 404, description = "There is no such account or belonging.", body = Problem),
    (status = 422, description = "The account is not disabled, or the new owner is disabled, a guest or a bot.", body = Problem),
), request_body = NewHandover)]
pub(super) async fn hand_over(
    Admin(admin): Admin,
    Path(person): Path<String>,
    Json(new): Json<NewHandover>,
) -> Result<Json<Handover>, Problem> {
    admin.require(!new.with_private_chats, "Only the operator hands over a bot with its private chats.")?;
    admin.confirm(&new.password).await?;
    let leaver = admin.leaver(&person).await?;
    let heir = admin.find(new.to.trim().trim_start_matches('@')).await?.person;
    if !admin.app.store().await?.may_inherit(heir.user).await? {
        return Err(Problem::new(Code::UNSUPPORTED, "The new owner cannot be disabled, a guest or a bot."));
    }
    let mut chosen = belongings::of(&admin.app, leaver.user).await?;
    if let Some(only) = &new.only {
        if let Some(id) = only.iter().find(|id| chosen.iter().all(|it| it.id != **id)) {
            return Err(Problem::new(
                Code::NOT_FOUND,
                format!("@{} has nothing with the id {id:.40}.", leaver.name),
            ));
        }
        chosen.retain(|it| only.contains(&it.id));
    }
    admin.record("hand over", leaver.user, &heir.user.to_string()).await?;
    let transfer = Transfer { admin, leaver, heir, with_private_chats: new.with_private_chats };
    finish(transfer.run(chosen)).await.map(Json)
}

struct Transfer {
    admin: Staff,
    leaver: Person,
    heir: Person,
    with_private_chats: bool,
}

impl Transfer {
    async fn run(self, chosen: Vec<Belonging>) -> Result<Handover, Problem> {
        let mut results = Vec::new();
        for belonging in chosen {
            let outcome = match belonging.thing {
                Thing::Group(channel) => self.group(channel).await?,
                Thing::Webhook(hook, channel) => self.webhook(hook, channel).await?,
                Thing::Bot(bot) => self.bot(bot).await?,
            };
            results.push(HandoverResult { belonging, outcome });
        }
        if results.iter().any(|it| it.outcome == HandoverOutcome::Done) {
            let text = format!(
                "An admin has handed groups, webhooks or bots of `@{0}` over to you. `@{0}` may still know the addresses of the \
                 webhooks and the keys of the bots, so replace those soon.",
                self.leaver.name
            );
            // The handover is stored, and a repeated request would not send the notice either.
            if let Err(problem) = notify(&self.admin.app, self.heir.user, None, text).await {
                tracing::warn!(?problem, "the new owner was not notified of a handover");
            }
        }
        self.leave_groups_of_bots().await?;
        Ok(Handover { results })
    }

    /// A bot keeps its id, so whoever removed the leaver from a group would remove it too (SPEC W-MOD-8). Leaving does not. The
    /// only owner of a group cannot be removed, and leaves when the group is handed over.
    async fn leave_groups_of_bots(&self) -> Result<(), Problem> {
        let app = &self.admin.app;
        let user = self.leaver.user;
        for bot in app.store().await?.former_bots(user).await? {
            for channel in app.ask(account(bot), Memberships).await?.channels {
                if !channel.is_direct()
                    && membership(app, bot, channel).await?.is_some()
                    && membership(app, user, channel).await?.is_some()
                    && stranded(app, user, channel).await?.is_none()
                {
                    app.ask(account(user), Leave { channel, user }).await?;
                }
            }
        }
        Ok(())
    }

    /// The members see both changes of roles. The leaver becomes a member, because no one could remove an owner.
    async fn group(&self, channel: ChannelId) -> Result<HandoverOutcome, Problem> {
        let app = &self.admin.app;
        let appoint = Moderate { channel, user: self.heir.user, measure: Measure::Role(Role::Owner) };
        match app.ask(Bearer::service(ACCOUNTS_TENANT), appoint).await {
            Err(problem) if problem.is_final() => return Ok(HandoverOutcome::NotMember),
            appointed => appointed?,
        };
        let user = self.leaver.user;
        app.ask(account(user), Moderate { channel, user, measure: Measure::Role(Role::Member) }).await?;
        Ok(HandoverOutcome::Done)
    }

    async fn webhook(&self, hook: UserId, channel: ChannelId) -> Result<HandoverOutcome, Problem> {
        let app = &self.admin.app;
        if membership(app, self.heir.user, channel).await?.is_none() {
            return Ok(HandoverOutcome::NotMember);
        }
        let is_done =
            app.store().await?.hand_over_hook(hook, self.leaver.user, self.heir.user, self.most()).await?;
        Ok(if is_done { HandoverOutcome::Done } else { HandoverOutcome::TooMany })
    }

    /// The owner of a bot can make a key that reads all its chats. So the bot names its new owner in those that are private.
    async fn bot(&self, bot: UserId) -> Result<HandoverOutcome, Problem> {
        let app = &self.admin.app;
        let chats = app.ask(account(bot), Memberships).await?;
        let mut private = Vec::new();
        let mut is_shared = chats.is_complete;
        for channel in chats.channels {
            if membership(app, bot, channel).await?.is_none_or(|it| it.class != ChannelClass::Open) {
                is_shared = is_shared && membership(app, self.heir.user, channel).await?.is_some();
                private.push(channel);
            }
            if !is_shared && !self.with_private_chats {
                break;
            }
        }
        if !is_shared && !self.with_private_chats {
            return Ok(HandoverOutcome::PrivateChats);
        }
        if !app.store().await?.hand_over_bot(bot, self.leaver.user, self.heir.user, self.most()).await? {
            return Ok(HandoverOutcome::TooMany);
        }
        let sender = Caller { app: Arc::clone(app), bearer: account(bot) };
        for channel in private {
            let text = format!(
                "This bot has a new owner, `@{}`, who can read this chat through it.",
                self.heir.name
            );
            if let Err(problem) = publish_notice(&sender, channel, None, text).await {
                tracing::warn!(%bot, %channel, ?problem, "a bot could not name its new owner");
            }
        }
        Ok(HandoverOutcome::Done)
    }

    fn most(&self) -> u32 {
        self.admin.app.integrations.options.bots_per_account.into()
    }
}

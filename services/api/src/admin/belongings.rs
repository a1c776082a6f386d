//! The groups, incoming webhooks and bots that a disabled person has left behind.

use std::cmp::Reverse;

use futures_util::{StreamExt, TryStreamExt, stream};
use serde::Serialize;
use throng_api_core::Bearer;
use throng_database::{ACCOUNTS_TENANT, Incoming, Person};
use throng_wire::frame::{Describe, MemberList, Members, Memberships, Role, Settings};
use throng_wire::limits::MEMBERS_PAGE_MAX;
use throng_wire::{ChannelId, Code, MemberNo, UserId};
use utoipa::ToSchema;

use super::{Admin, Staff};
use crate::app::App;
use crate::app::extract::{Json, Path};
use crate::limits::{
    HANDOVER_CANDIDATES_MAX, HANDOVER_GROUPS_MAX, HANDOVER_MEMBER_PAGES_MAX, JOB_CHANNELS_IN_FLIGHT,
};
use crate::problem::Problem;

/// A group, an incoming webhook or a bot that needs a new owner.
#[derive(Serialize, ToSchema)]
pub(super) struct Belonging {
    kind: BelongingKind,
    /// Id of the channel, or of the user who sends its messages.
    pub(super) id: String,
    /// Empty for a group without a name.
    name: String,
    /// Of a webhook: the name of its group.
    #[serde(skip_serializing_if = "Option::is_none")]
    group: Option<String>,
    /// Of a group: the names of up to five members who could own it, its admins first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    candidates: Vec<String>,
    #[serde(skip)]
    pub(super) thing: Thing,
}

#[derive(Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
enum BelongingKind {
    Group,
    Webhook,
    Bot,
}

#[derive(Clone, Copy)]
pub(super) enum Thing {
    Group(ChannelId),
    Webhook(UserId, ChannelId),
    Bot(UserId),
}

/// The belongings of a disabled person.
#[derive(Serialize, ToSchema)]
pub(super) struct Belongings {
    belongings: Vec<Belonging>,
}

impl Belonging {
    fn new(thing: Thing, name: &str) -> Self {
        let (kind, id) = match thing {
            Thing::Group(channel) => (BelongingKind::Group, channel.to_string()),
            Thing::Webhook(user, _) => (BelongingKind::Webhook, user.to_string()),
            Thing::Bot(user) => (BelongingKind::Bot, user.to_string()),
        };
        Self { kind, id, name: name.to_owned(), group: None, candidates: Vec::new(), thing }
    }
}

/// List the groups, webhooks and bots of a disabled person
///
/// It has up to 100 groups that have no other owner. Their names may be private, so the request is in the audit log.
#[utoipa::path(get, path = "/v1/admin/people/{person}/belongings", tag = "administration", responses(
    (status = 200, description = "Groups, then webhooks, then bots.", body = Belongings),
    (status = 422, description = "The account is not that of a disabled person.", body = Problem),
))]
pub(super) async fn list_belongings(
    Admin(admin): Admin,
    Path(person): Path<String>,
) -> Result<Json<Belongings>, Problem> {
    let leaver = admin.leaver(&person).await?.user;
    admin.record("list belongings", leaver, "").await?;
    Ok(Json(Belongings { belongings: of(&admin.app, leaver).await? }))
}

impl Staff {
    pub(super) async fn leaver(&self, text: &str) -> Result<Person, Problem> {
        let account = self.find(text).await?;
        match account.person.is_disabled && !account.person.is_bot && account.erasure.is_none() {
            true => Ok(account.person),
            false => Err(Problem::new(
                Code::UNSUPPORTED,
                "This needs the account of a person that is disabled, and not erased.",
            )),
        }
    }
}

pub(super) async fn of(app: &App, leaver: UserId) -> Result<Vec<Belonging>, Problem> {
    let store = app.store().await?;
    let mut channels = app.ask(account(leaver), Memberships).await?.channels;
    channels.retain(|channel| !channel.is_direct());
    let groups =
        stream::iter(channels).map(|channel| stranded(app, leaver, channel)).buffered(JOB_CHANNELS_IN_FLIGHT);
    let groups = groups.try_filter_map(|group| std::future::ready(Ok(group)));
    let mut all: Vec<_> = groups.take(HANDOVER_GROUPS_MAX).try_collect().await?;
    for hook in store.incoming_of((ACCOUNTS_TENANT, ChannelId::NIL), Some(leaver)).await? {
        // One that was made without a password has ended with its login.
        let Incoming { user, channel, name, device: None, .. } = hook else { continue };
        if let Some(group) = membership(app, user, channel).await? {
            let group = Some(group.values().name.into());
            all.push(Belonging { group, ..Belonging::new(Thing::Webhook(user, channel), &name) });
        }
    }
    all.extend(
        store.bots_of(leaver).await?.iter().map(|bot| Belonging::new(Thing::Bot(bot.user), &bot.name)),
    );
    Ok(all)
}

/// Returns a group if the leaver owns it, and no person who can log in does.
pub(super) async fn stranded(
    app: &App,
    leaver: UserId,
    channel: ChannelId,
) -> Result<Option<Belonging>, Problem> {
    let Some(group) = membership(app, leaver, channel).await?.filter(|it| it.role == Role::Owner) else {
        return Ok(None);
    };
    let mut members = Vec::new();
    let mut after = MemberNo(0);
    for _ in 0..HANDOVER_MEMBER_PAGES_MAX {
        let request = Members { channel, after, limit: MEMBERS_PAGE_MAX as u16, list: MemberList::Present };
        let page = app.ask(account(leaver), request).await?;
        after = page.members.last().map_or(after, |last| last.member);
        members.extend(page.members.iter().filter(|it| !it.user.is_program()).copied());
        if !page.more {
            break;
        }
    }
    members.sort_by_key(|member| Reverse(member.role));
    let store = app.store().await?;
    let mut found = Belonging::new(Thing::Group(channel), &group.values().name);
    for member in members {
        if store.may_inherit(member.user).await? {
            if member.role == Role::Owner {
                return Ok(None);
            }
            found.candidates.extend(store.people(&[member.user]).await?.pop().map(|person| person.name));
        }
        if found.candidates.len() == HANDOVER_CANDIDATES_MAX {
            break;
        }
    }
    Ok(Some(found))
}

/// Returns a channel as a user sees it; `None` if the user is not a member.
pub(super) async fn membership(
    app: &App,
    user: UserId,
    channel: ChannelId,
) -> Result<Option<Settings>, Problem> {
    match app.ask(account(user), Describe { channel }).await {
        Err(problem) if problem.is(Code::NOT_FOUND) => Ok(None),
        described => described.map(Some),
    }
}

pub(super) fn account(user: UserId) -> Bearer {
    Bearer::of(ACCOUNTS_TENANT, user)
}

//! The directory of open groups. A consumer of the feed keeps an index in the database, and each hit is read from its shard.

use std::cmp::Reverse;

use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use throng_api_core::Bearer;
use throng_api_core::finding::{self, Rank};
use throng_database::Found;
use throng_wire::frame::{ChangeKinds, Consumer, Summarize, Summary};
use throng_wire::{ChannelId, ChannelSettings, Code, Tenant};
use utoipa::ToSchema;

use crate::app::App;
use crate::app::caller::Caller;
use crate::app::extract::{Json, Query};
use crate::app::options::FeedOptions;
use crate::limits::FOUND_MAX;
use crate::people::found;
use crate::problem::Problem;

/// A group as those see it who are not members.
#[derive(Serialize, ToSchema)]
pub(crate) struct Group {
    /// Id of the channel.
    #[schema(example = "00112233445566778899aabbccddeeff")]
    id: String,
    #[schema(example = "Book club")]
    name: String,
    topic: String,
    avatar: String,
    /// How many members it has.
    members: u64,
    /// True if it takes no more messages. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    archived: Option<bool>,
}

impl Group {
    pub(super) fn new(channel: ChannelId, summary: &Summary) -> Self {
        let ChannelSettings { name, topic, avatar, rules, .. } =
            ChannelSettings::read(summary.settings.as_ref());
        Self {
            id: channel.to_string(),
            name: name.into(),
            topic: topic.into(),
            avatar: avatar.into(),
            members: summary.members,
            archived: rules.is_archived.then_some(true),
        }
    }
}

/// Up to 20 groups, the best first.
#[derive(Serialize, ToSchema)]
pub(crate) struct Groups {
    groups: Vec<Group>,
    /// The `cursor` of the next page, if there is one. It can also follow a short page.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
    /// False if groups may be missing, because `q` selects too many or a shard did not answer. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    complete: Option<bool>,
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Wanted {
    /// Parts of the name, in any order. Without it, you get the largest groups that are not archived.
    #[serde(default)]
    q: String,
    /// The `next` of the previous page, with the same `q`.
    cursor: Option<String>,
}

/// Find open groups
///
/// The directory has the open channels with a name and the setting `listed`. Changes may take some seconds to appear.
#[utoipa::path(get, path = "/v1/directory", tag = "channels", responses(
    (status = 200, description = "The groups that were found.", body = Groups),
    (status = 422, description = "The cursor is not the `next` of a page.", body = Problem),
), params(Wanted))]
pub(crate) async fn find_groups(
    caller: Caller,
    Query(wanted): Query<Wanted>,
) -> Result<Json<Groups>, Problem> {
    let app = &caller.app;
    let tenant = caller.bearer.tenant;
    let offset = found::offset(wanted.cursor.as_deref())?;
    let store = app.store().await?;
    let query = finding::Query::new(&wanted.q);
    let Found { hits, is_complete } = match &query {
        Some(query) => {
            let mut found = store.groups_like(tenant, query).await?;
            found.hits.drain(..offset.min(found.hits.len()));
            found
        }
        None if wanted.q.trim().is_empty() => {
            Found { hits: store.largest_groups(tenant, offset, FOUND_MAX + 1).await?, is_complete: true }
        }
        None => found::nothing(),
    };
    let (hits, next) = found::page(hits.into_iter(), offset);
    let read = join_all(hits.iter().map(|hit| app.listed_group(tenant, hit.channel))).await;
    // A shard that does not answer must not hide the groups of the others.
    let complete = (!is_complete || read.iter().any(Result::is_err)).then_some(false);
    let mut groups: Vec<_> = read.into_iter().flatten().flatten().collect();
    let rank = |name: &str| query.as_ref().map_or(Some(Rank::default()), |query| query.rank(name));
    groups.retain(|group| rank(&group.name).is_some() && (query.is_some() || group.archived.is_none()));
    groups.sort_by_cached_key(|group| (rank(&group.name), Reverse(group.members)));
    Ok(Json(Groups { groups, next, complete }))
}

impl App {
    /// Keeps the index until the task is aborted.
    pub(crate) async fn keep_directory(&self, feed: FeedOptions) {
        let of = (Consumer::Directory, ChangeKinds::SUMMARY);
        self.consume(feed, of, |change, _| self.index_group(change.tenant, change.channel)).await;
    }

    /// Makes the index agree with the shard of a channel.
    pub(super) async fn index_group(&self, tenant: Tenant, channel: ChannelId) -> Result<(), Problem> {
        if channel.is_direct() {
            return Ok(());
        }
        let group = self.listed_group(tenant, channel).await?;
        let entry = group.as_ref().map(|group| (group.name.as_str(), group.members));
        Ok(self.store().await?.list_group(tenant, channel, entry).await?)
    }

    async fn listed_group(&self, tenant: Tenant, channel: ChannelId) -> Result<Option<Group>, Problem> {
        let summary = match self.ask(Bearer::service(tenant), Summarize { channel, invitation: None }).await {
            Err(problem) if problem.is(Code::NOT_FOUND) => return Ok(None),
            summary => summary?,
        };
        let is_listed = ChannelSettings::read(summary.settings.as_ref()).is_listed;
        Ok(Some(Group::new(channel, &summary))
            .filter(|group| is_listed && !group.name.is_empty() && group.members > 0))
    }
}

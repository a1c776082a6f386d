//! The directory of open groups. A consumer of the feed keeps an index in the database, and each hit is read from its shard.

use std::cmp::Reverse;

use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use throng_api_core::{Bearer, finding};
use throng_wire::frame::{ChangeKinds, Consumer, Summarize, Summary};
use throng_wire::{ChannelId, ChannelSettings, Code, Tenant};
use utoipa::ToSchema;

use crate::app::App;
use crate::app::caller::Caller;
use crate::app::extract::{Json, Query};
use crate::app::options::FeedOptions;
use crate::limits::FOUND_MAX;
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
}

impl Group {
    pub(super) fn new(channel: ChannelId, summary: &Summary) -> Self {
        let ChannelSettings { name, topic, avatar, .. } = ChannelSettings::read(summary.settings.as_ref());
        Self {
            id: channel.to_string(),
            name: name.into(),
            topic: topic.into(),
            avatar: avatar.into(),
            members: summary.members,
        }
    }
}

/// Up to 20 groups, the best first.
#[derive(Serialize, ToSchema)]
pub(crate) struct Groups {
    groups: Vec<Group>,
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Wanted {
    /// A part of the name. Without it, you get the largest groups.
    #[serde(default)]
    q: String,
}

/// Find open groups
///
/// The directory has the open channels with a name and the setting `listed`. Changes may take some seconds to appear.
#[utoipa::path(get, path = "/v1/directory", tag = "channels", responses(
    (status = 200, description = "The groups that were found.", body = Groups),
), params(Wanted))]
pub(crate) async fn find_groups(
    caller: Caller,
    Query(wanted): Query<Wanted>,
) -> Result<Json<Groups>, Problem> {
    let app = &caller.app;
    let tenant = caller.bearer.tenant;
    let query = finding::Query::new(&wanted.q);
    if query.is_none() && !wanted.q.trim().is_empty() {
        return Ok(Json(Groups { groups: Vec::new() }));
    }
    let candidates = app.store().await?.groups_like(tenant, query.as_ref()).await?;
    let rank = move |name: &str| query.as_ref().map_or(Some(0), |query| query.rank(name));
    let ranking = rank.clone();
    let ranking = candidates.into_iter().filter_map(move |(channel, name)| Some((ranking(&name)?, channel)));
    let mut ranked = caller.in_turn(|| Vec::from_iter(ranking)).await?;
    ranked.sort_by_key(|(rank, _)| *rank);
    let read =
        join_all(ranked.into_iter().take(FOUND_MAX).map(|(_, channel)| app.listed_group(tenant, channel)))
            .await;
    // A shard that does not answer must not hide the groups of the others.
    let mut groups: Vec<_> = read.into_iter().flatten().flatten().collect();
    groups.retain(|group| rank(&group.name).is_some());
    groups.sort_by_cached_key(|group| (rank(&group.name), Reverse(group.members)));
    Ok(Json(Groups { groups }))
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

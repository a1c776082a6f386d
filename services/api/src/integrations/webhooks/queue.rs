//! Reads the feed, and notes the heads of the channels that webhooks watch.

use std::collections::BTreeMap;

use futures_util::future::try_join_all;
use futures_util::{StreamExt, stream};
use throng_api_core::Bearer;
use throng_wire::frame::{ChangeKinds, ChannelChange, Consumer, Describe, ReadFeed};
use throng_wire::{ChannelId, Code, Seq, ShardId, Tenant};
use tokio::time::Instant;

use crate::app::App;
use crate::app::options::FeedOptions;
use crate::limits::{QUEUE_CHANNELS_IN_FLIGHT, QUEUE_EVERY, QUEUE_SHARDS_IN_FLIGHT};
use crate::problem::Problem;

pub(crate) async fn run(app: &App, feed: FeedOptions) {
    let mut swept = Instant::now();
    loop {
        app.await_round(QUEUE_EVERY).await;
        let Ok(store) = app.store().await else { continue };
        let Ok(watched) = store.watched_shards().await else { continue };
        // The cursors of the other shards move now and then, so that a first webhook does not begin with a scan.
        let is_sweep = swept.elapsed() > feed.read_every * app.consumers();
        if is_sweep {
            swept = Instant::now();
        }
        let is_watched = |shard: u32| watched.contains(&None) || watched.contains(&Some(shard));
        let shards = Vec::from_iter((0..feed.shards).filter(|&shard| is_sweep || is_watched(shard)));
        let read = |shard| {
            let first = ReadFeed {
                slot: ShardId(shard).first_slot(feed.shards),
                consumer: Consumer::Webhooks,
                kinds: ChangeKinds::EVENTS,
                after: None,
                is_awaited: is_watched(shard),
            };
            app.read_shard(first, move |changes, _| note(app, ShardId(shard), changes))
        };
        stream::iter(shards).for_each_concurrent(QUEUE_SHARDS_IN_FLIGHT, read).await;
    }
}

/// The webhooks are read after the changes, so one that is older than an event cannot miss it.
async fn note(app: &App, shard: ShardId, mut changes: Vec<ChannelChange>) -> Result<(), Problem> {
    let store = app.store().await?;
    let watched = store.watched(shard).await?;
    changes.retain(|it| [None, Some(it.channel)].into_iter().any(|of| watched.contains(&(it.tenant.0, of))));
    let channels = Vec::from_iter(BTreeMap::from_iter(changes.iter().map(|it| (it.channel, it.tenant))));
    for channels in channels.chunks(QUEUE_CHANNELS_IN_FLIGHT) {
        let asked = Vec::from_iter(channels.iter().map(|&(channel, tenant)| head(app, tenant, channel)));
        let heads = Vec::from_iter(try_join_all(asked).await?.into_iter().flatten());
        if !heads.is_empty() && store.queue(app.host.epoch(), &heads).await? {
            app.integrations.news.notify_one();
        }
    }
    Ok(())
}

async fn head(
    app: &App,
    tenant: Tenant,
    channel: ChannelId,
) -> Result<Option<(Tenant, ChannelId, Seq)>, Problem> {
    match app.ask(Bearer::service(tenant), Describe { channel }).await {
        Err(problem) if problem.is(Code::NOT_FOUND) => Ok(None),
        described => Ok(Some((tenant, channel, described?.head))),
    }
}

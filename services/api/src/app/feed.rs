//! Runs a consumer of the feed (decision 0092). Every process with the consumer takes part, so its work must be harmless
//! when it is done twice.

use std::time::Duration;

use throng_api_core::Bearer;
use throng_wire::frame::{ChangeKinds, ChannelChange, Consumed, Consumer, FeedPage, ReadFeed};
use throng_wire::{ShardId, Tenant};
use tokio::time::sleep;

use crate::app::App;
use crate::app::options::FeedOptions;
use crate::limits::FEED_PAGES_MAX;
use crate::problem::Problem;
use crate::random::rng;

impl App {
    /// Passes each change of these kinds to `handle`, with the open bucket of its page, until the task is aborted. After an
    /// error, the next round begins at the stored cursor.
    pub(crate) async fn consume<F: Future<Output = Result<(), Problem>>>(
        &self,
        feed: FeedOptions,
        (consumer, kinds): (Consumer, ChangeKinds),
        handle: impl Fn(ChannelChange, u64) -> F,
    ) {
        let handle = &handle;
        let handle_page = |changes: Vec<ChannelChange>, open| async move {
            for change in changes {
                handle(change, open).await?;
            }
            Ok(())
        };
        loop {
            self.await_round(feed.read_every).await;
            for slot in (0..feed.shards).map(|shard| ShardId(shard).first_slot(feed.shards)) {
                let first = ReadFeed { slot, consumer, kinds, after: None, is_awaited: false };
                self.read_shard(first, handle_page).await;
            }
        }
    }

    /// Number of processes that take part.
    pub(crate) fn consumers(&self) -> u32 {
        self.discovery.read(|registry, _| {
            registry.all().filter(|known| known.lost.is_none() && known.report.has_http).count().max(1) as u32
        })
    }

    /// Waits so that the cluster has one round in this time, however many processes it has.
    pub(crate) async fn await_round(&self, every: Duration) {
        sleep(every * self.consumers() * rng().between(75, 125) as u32 / 100).await;
    }

    /// Passes the changes of one shard to `handle`, in pages that are not empty.
    pub(crate) async fn read_shard<F: Future<Output = Result<(), Problem>>>(
        &self,
        first: ReadFeed,
        handle: impl Fn(Vec<ChannelChange>, u64) -> F,
    ) {
        if let Err(problem) = self.catch_up(first, handle).await {
            let ReadFeed { consumer, slot, .. } = first;
            tracing::debug!(
                ?consumer,
                slot = slot.0,
                detail = problem.into_detail(),
                "feed: a round has failed"
            );
        }
    }

    async fn catch_up<F: Future<Output = Result<(), Problem>>>(
        &self,
        first: ReadFeed,
        handle: impl Fn(Vec<ChannelChange>, u64) -> F,
    ) -> Result<(), Problem> {
        let service = Bearer::service(Tenant(0));
        let ReadFeed { slot, consumer, mut after, .. } = first;
        let mut is_in_open_bucket = false;
        for _ in 0..FEED_PAGES_MAX {
            let page = self.ask(service, ReadFeed { after, ..first }).await?;
            let resume = page.resume.filter(|_| !is_in_open_bucket);
            is_in_open_bucket |= page.ends_in_open_bucket();
            let FeedPage { changes, next, open, .. } = page;
            if !changes.is_empty() {
                handle(changes, open).await?;
            }
            if let Some(cursor) = resume {
                self.ask(service, Consumed { slot, consumer, cursor }).await?;
            }
            let Some(next) = next else { break };
            after = Some(next);
        }
        Ok(())
    }
}

//! Runs a consumer of the feed (decision 0092). Every process with the consumer takes part, so its work must be harmless
//! when it is done twice.

use throng_base::Rng;
use throng_wire::frame::{ChangeKinds, ChannelChange, Consumed, Consumer, FeedPage, ReadFeed};
use throng_wire::{ShardId, Slot, Tenant};
use tokio::time::sleep;

use crate::app::App;
use crate::host::Bearer;
use crate::limits::FEED_PAGES_MAX;
use crate::problem::Problem;

impl App {
    /// Passes each change of these kinds to `handle`, with the open bucket of its page, until the task is aborted. After an
    /// error, the next round begins at the stored cursor.
    pub(crate) async fn consume<F: Future<Output = Result<(), Problem>>>(
        &self,
        of: (Consumer, ChangeKinds),
        handle: impl Fn(ChannelChange, u64) -> F,
    ) {
        let mut rng = Rng::new(crate::random::random().map_or(0, u64::from_be_bytes));
        let Some(feed) = self.feed else { return };
        loop {
            // The work of the cluster does not grow with its processes.
            let processes = self.discovery.read(|registry, _| {
                registry.all().filter(|known| known.lost.is_none() && known.report.has_http).count().max(1)
            });
            sleep(feed.read_every * processes as u32 * rng.between(75, 125) as u32 / 100).await;
            for shard in (0..feed.shards).map(ShardId) {
                if let Err(problem) = self.catch_up(shard.first_slot(feed.shards), of, &handle).await {
                    tracing::debug!(consumer = ?of.0, %shard, detail = problem.into_detail(), "feed: a round has failed");
                }
            }
        }
    }

    async fn catch_up<F: Future<Output = Result<(), Problem>>>(
        &self,
        slot: Slot,
        (consumer, kinds): (Consumer, ChangeKinds),
        handle: &impl Fn(ChannelChange, u64) -> F,
    ) -> Result<(), Problem> {
        let (service, mut after, mut is_in_open_bucket) = (Bearer::service(Tenant(0)), None, false);
        for _ in 0..FEED_PAGES_MAX {
            let page = self.ask(service, ReadFeed { slot, consumer, kinds, after }).await?;
            let resume = page.resume.filter(|_| !is_in_open_bucket);
            is_in_open_bucket |= page.ends_in_open_bucket();
            let FeedPage { changes, next, open, .. } = page;
            for change in changes {
                handle(change, open).await?;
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

//! Deletes the blobs that the shards have released, as a consumer of the feed.

use throng_api_core::Bearer;
use throng_wire::BlobId;
use throng_wire::frame::{ChangeKinds, ChannelChange, Collected, Consumer, ListReleased};
use throng_wire::limits::BLOBS_COLLECTED_MAX;

use crate::app::App;
use crate::app::counters::FileEvent;
use crate::app::media::Files;
use crate::app::options::FeedOptions;
use crate::limits::COLLECTION_STEPS_MAX;
use crate::problem::Problem;

impl App {
    /// Collects until the task is aborted.
    pub(crate) async fn collect_blobs(&self, feed: FeedOptions) {
        let files = self.files.as_ref().expect("only a server with files collects them");
        self.consume(feed, (Consumer::Collector, ChangeKinds::BLOBS), |change, open| {
            self.collect(files, change, open)
        })
        .await;
    }

    /// Blobs that remain return with a later bucket, so they do not hold up the other channels.
    async fn collect(
        &self,
        files: &Files,
        ChannelChange { tenant, channel, .. }: ChannelChange,
        bucket: u64,
    ) -> Result<(), Problem> {
        let service = Bearer::service(tenant);
        let mut after = BlobId::NIL;
        for step in 1..=COLLECTION_STEPS_MAX {
            let released = self.ask(service, ListReleased { channel, after, bucket }).await?.blobs;
            let Some(last) = released.last().map(|blob| blob.id) else { break };
            let mut blobs = Vec::new();
            for &blob in &released {
                if files.media.delete(blob).await.map_err(|error| self.problem_of(error)).is_ok() {
                    self.counters.count_file(FileEvent::Deleted, &blob.id);
                    blobs.push(blob.id);
                }
            }
            let is_full = released.len() == BLOBS_COLLECTED_MAX;
            let has_more = blobs.len() < released.len() || (is_full && step == COLLECTION_STEPS_MAX);
            self.ask(service, Collected { channel, blobs, has_more }).await?;
            after = last;
        }
        Ok(())
    }
}

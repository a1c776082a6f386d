//! Deletes the blobs that the shards have released. Every process with a store takes part, because deleting twice is harmless.

use throng_base::Rng;
use throng_wire::frame::{Collected, ListReleased, Released};
use throng_wire::{DeviceId, ShardId, Slot, Tenant, UserId};
use tokio::time::sleep;

use crate::app::App;
use crate::counters::FileEvent;
use crate::host::Bearer;
use crate::limits::COLLECTION_STEPS_MAX;
use crate::media_state::Files;
use crate::problem::Problem;

/// The requests of collection act for no user.
const NO_ONE: Bearer = Bearer { tenant: Tenant(0), user: UserId::NIL, device: DeviceId(0), issued_s: 0 };

impl App {
    /// Collects until the task is aborted.
    pub(crate) async fn collect_blobs(&self) {
        let Some(files) = &self.files else { return };
        let mut rng = Rng::new(crate::random::random().map_or(0, u64::from_be_bytes));
        loop {
            // The work of the cluster does not grow with its processes.
            let processes = self.discovery.read(|registry, _| {
                registry.all().filter(|known| known.lost.is_none() && known.report.has_http).count().max(1)
            });
            sleep(files.options.collect_every * processes as u32 * rng.between(75, 125) as u32 / 100).await;
            for shard in (0..files.options.shards).map(ShardId) {
                let _ = self.collect(files, shard.first_slot(files.options.shards)).await; // the next round repeats it
            }
        }
    }

    async fn collect(&self, files: &Files, slot: Slot) -> Result<(), Problem> {
        for _ in 0..COLLECTION_STEPS_MAX {
            let Released { blobs, has_expired } = self.ask(NO_ONE, ListReleased { slot }).await?;
            let mut deleted = Vec::new();
            for blob in blobs {
                // A blob that cannot be deleted must not hold up the others.
                if files.media.delete(blob).await.map_err(|error| self.problem_of(error)).is_ok() {
                    self.counters.count_file(FileEvent::Deleted, &blob.id);
                    deleted.push(blob);
                }
            }
            if deleted.is_empty() && !has_expired {
                break;
            }
            self.ask(NO_ONE, Collected { slot, blobs: deleted }).await?;
        }
        Ok(())
    }
}

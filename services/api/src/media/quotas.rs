//! Limits on the total size of the files of a user and of a tenant. Each shard counts its own, so a check asks all of them.

use axum::http::StatusCode;
use futures_util::{StreamExt, TryStreamExt, stream};
use throng_wire::frame::{Usage, Used};
use throng_wire::{Code, ShardId};

use crate::caller::Caller;
use crate::counters::FileEvent;
use crate::limits::USAGE_SHARDS_IN_FLIGHT;
use crate::problem::Problem;

impl Caller {
    /// Checks that this many more kilobytes fit.
    pub(super) async fn check_quotas(&self, kilobytes: u64) -> Result<(), Problem> {
        let options = &self.app.files()?.options;
        let Some(feed) = self.app.feed.filter(|_| options.user_kb_max.or(options.tenant_kb_max).is_some())
        else {
            return Ok(());
        };
        let asked = stream::iter(0..feed.shards)
            .map(|shard| self.ask(Usage { slot: ShardId(shard).first_slot(feed.shards) }));
        let all: Vec<Used> = asked.buffer_unordered(USAGE_SHARDS_IN_FLIGHT).try_collect().await?;
        let exceeded = |most: Option<u64>, part: fn(&Used) -> u64| {
            most.filter(|most| all.iter().map(part).fold(kilobytes, u64::saturating_add) > *most)
                .map(|most| most / 1_000)
        };
        let sentence = match (
            exceeded(options.user_kb_max, |used| used.user_kb),
            exceeded(options.tenant_kb_max, |used| used.tenant_kb),
        ) {
            (Some(mb), _) => {
                format!("Your files would take more than your {mb} MB. Delete some messages with files.")
            }
            (None, Some(mb)) => format!("The files of all users would take more than their {mb} MB."),
            (None, None) => return Ok(()),
        };
        self.app.counters.count_file(
            FileEvent::OverQuota,
            &format_args!("tenant {}, user {}", self.bearer.tenant.0, self.bearer.user),
        );
        Err(Problem::new(Code::LIMIT, sentence).with_status(StatusCode::INSUFFICIENT_STORAGE))
    }
}

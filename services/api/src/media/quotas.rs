//! Limits on the total size of the files of a user and of a tenant. Each shard counts its own, so a check asks all of them.

use axum::http::StatusCode;
use futures_util::{StreamExt, TryStreamExt, stream};
use throng_api_core::Bearer;
use throng_wire::frame::{Usage, Used};
use throng_wire::{Code, ShardId};

use crate::app::App;
use crate::app::caller::Caller;
use crate::app::counters::FileEvent;
use crate::limits::USAGE_SHARDS_IN_FLIGHT;
use crate::problem::Problem;

impl App {
    /// Returns how much a user and its tenant store in all shards.
    pub(crate) async fn usage(&self, of: Bearer) -> Result<Used, Problem> {
        let shards = self.feed.map_or(0, |feed| feed.shards);
        let asked = stream::iter(0..shards)
            .map(|shard| self.ask(of, Usage { slot: ShardId(shard).first_slot(shards) }));
        let all: Vec<Used> = asked.buffer_unordered(USAGE_SHARDS_IN_FLIGHT).try_collect().await?;
        let sum = |part: fn(&Used) -> u64| all.iter().map(part).fold(0, u64::saturating_add);
        Ok(Used { user_kb: sum(|used| used.user_kb), tenant_kb: sum(|used| used.tenant_kb) })
    }
}

impl Caller {
    /// Returns how many more kilobytes fit.
    pub(super) async fn free_kilobytes(&self) -> Result<u64, Problem> {
        let options = &self.app.files()?.options;
        if options.user_kb_max.or(options.tenant_kb_max).is_none() {
            return Ok(u64::MAX);
        }
        let used = self.app.usage(self.bearer).await?;
        let free = |most: Option<u64>, used: u64| most.map_or(u64::MAX, |most| most.saturating_sub(used));
        Ok(free(options.user_kb_max, used.user_kb).min(free(options.tenant_kb_max, used.tenant_kb)))
    }

    /// Checks that this many more kilobytes fit.
    pub(super) async fn check_quotas(&self, kilobytes: u64) -> Result<(), Problem> {
        let options = &self.app.files()?.options;
        if options.user_kb_max.or(options.tenant_kb_max).is_none() {
            return Ok(());
        }
        let used = self.app.usage(self.bearer).await?;
        let exceeded = |most: Option<u64>, used: u64| {
            most.filter(|most| used.saturating_add(kilobytes) > *most).map(|most| most / 1_000)
        };
        let sentence = match (
            exceeded(options.user_kb_max, used.user_kb),
            exceeded(options.tenant_kb_max, used.tenant_kb),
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

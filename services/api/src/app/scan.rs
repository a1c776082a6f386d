//! Goes through all channels of a tenant, shard by shard.

use std::fmt;

use throng_api_core::Bearer;
use throng_wire::frame::{ChangeKinds, Consumer, FeedCursor, ReadFeed};
use throng_wire::{ChannelId, ShardId, Tenant, varint};

use crate::app::App;
use crate::problem::Problem;

/// A shard, and the last id of it that was passed. That may be the id of another tenant's channel.
#[derive(Clone, Copy, Default)]
pub(crate) struct Scan(u32, Option<ChannelId>);

impl Scan {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (shard, after) = text.split_once(' ')?;
        Some(Self(shard.parse().ok()?, after.parse().ok()))
    }

    pub(crate) fn is_within_shard(self) -> bool {
        self.1.is_some()
    }

    pub(crate) fn next_shard(self) -> Self {
        Self(self.0 + 1, None)
    }

    /// Returns the next channels, perhaps none, and where the rest begins. Those of the last seconds may be missing.
    pub(crate) async fn step(
        self,
        app: &App,
        tenant: Tenant,
    ) -> Result<(Vec<ChannelId>, Option<Self>), Problem> {
        let Self(shard, after) = self;
        let shards = app.feed.map_or(0, |feed| feed.shards);
        if shard >= shards {
            return Ok((Vec::new(), None));
        }
        let scan = ReadFeed {
            slot: ShardId(shard).first_slot(shards),
            consumer: Consumer::Webhooks,
            kinds: ChangeKinds::EVENTS,
            after: Some(FeedCursor { epoch: app.host.epoch(), bucket: varint::MAX, is_scan: true, after }),
            is_awaited: true,
        };
        let page = app.ask(Bearer::service(tenant), scan).await?;
        let channels = page.changes.iter().filter(|it| it.tenant == tenant).map(|it| it.channel);
        let after = page.next.and_then(|next| next.after);
        let shard = shard + u32::from(after.is_none());
        Ok((channels.collect(), (shard < shards).then_some(Self(shard, after))))
    }
}

impl fmt::Display for Scan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ", self.0)?;
        self.1.map_or(Ok(()), |after| write!(f, "{after}"))
    }
}

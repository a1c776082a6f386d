//! How many members of a channel have it open, and how far they have read (SPEC §11, AUDIENCE;
//! [decision 0059](../../../../docs/decisions/0059-large-channels-are-followed.md)).
//!
//! ```text
//!   READ ─► user's shard ─► channel's shard: sample ── summary, every 5 s ──► gateways ─► AUDIENCE, if it is news
//!                                  ▲                                             │
//!                                  └─────────── number of subscribers ───────────┘
//! ```

use core::hash::BuildHasher;
use std::collections::{BTreeMap, VecDeque};

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::frame::Audience;
use throng_wire::ids::{ChannelId, Seq, ShardId};
use throng_wire::limits::READERS_MAX;
use throng_wire::link::{GatewayId, ToGateway};
use throng_wire::peer::ReaderMark;

use super::sample::Sample;
use super::{Output, Receipts};
use crate::context::Context;
use crate::hash::Keyed;
use crate::limits::{AUDIENCE_PACE, AUDIENCES_MAX};

#[derive(Debug, Default)]
struct Census {
    members: usize,
    readers: Sample,
    /// The answers to the last round; `None` before the first one. There is at most one for each link.
    online: Option<BTreeMap<GatewayId, u32>>,
    /// The summary that all subscribers were sent.
    sent: Option<Audience>,
}

#[derive(Debug, Default)]
pub(super) struct Audiences {
    /// At most [`AUDIENCES_MAX`].
    channels: BTreeMap<ChannelId, Census>,
    /// Invariant: one entry for each channel. Those that are due come first.
    due: VecDeque<(Instant, ChannelId)>,
}

impl Audiences {
    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.due.front().map(|&(at, _)| at)
    }

    /// Counts a mark without looking up the member: only the inboxes of members report marks.
    pub(super) fn marked(&mut self, keyed: Keyed, mark: &ReaderMark) {
        if let Some(census) = self.channels.get_mut(&mark.channel).filter(|_| mark.progress.read > Seq(0)) {
            census.readers.add(keyed.hash_one(mark.user), mark.progress.read);
        }
    }
}

impl Receipts {
    /// Handles a new subscriber who wants the summaries of a channel with this many members.
    pub(crate) fn handle_audience_wanted(&mut self, now: Instant, channel: ChannelId, members: usize) {
        let Audiences { channels, due } = &mut self.audiences;
        if let Some(census) = channels.get_mut(&channel) {
            census.sent = None;
        } else if channels.len() < AUDIENCES_MAX {
            channels.insert(channel, Census { members, ..Census::default() });
            due.push_front((now, channel));
        }
    }

    /// Handles a gateway's number of subscribers.
    pub(crate) fn handle_online(&mut self, gateway: GatewayId, channel: &ChannelId, count: u32) {
        if let Some(online) = self.audiences.channels.get_mut(channel).and_then(|it| it.online.as_mut()) {
            online.insert(gateway, count);
        }
    }

    /// Begins the rounds that are due, and drops the channels that need no more.
    pub(crate) fn send_audiences(
        &mut self,
        cx: &Context<'_, impl StateRead>,
        has_subscribers: impl Fn(ShardId, &ChannelId) -> bool,
    ) {
        let Audiences { channels, due } = &mut self.audiences;
        while let Some(&(_, channel)) = due.front().filter(|(at, _)| *at <= cx.now) {
            due.pop_front();
            let census = channels.get_mut(&channel).expect("it has a time");
            census.members = cx.machines.cached_members(&channel).unwrap_or(census.members);
            if census.members <= READERS_MAX || !has_subscribers(cx.channel_shard(&channel), &channel) {
                channels.remove(&channel);
                continue;
            }
            due.push_back((cx.now + AUDIENCE_PACE, channel));
            let members = census.members as u32;
            let answers = census.online.replace(BTreeMap::new());
            let online = answers.iter().flat_map(BTreeMap::values).copied().fold(0, u32::saturating_add);
            let summary = Audience {
                channel,
                members,
                online: online.min(members),
                reads: census.readers.counts(members),
            };
            let is_news = answers.is_some() && census.sent.replace(summary.clone()) != census.sent;
            self.outputs.push_back(Output::ToSubscribers {
                channel,
                message: ToGateway::Audience { summary, is_news },
            });
        }
    }
}

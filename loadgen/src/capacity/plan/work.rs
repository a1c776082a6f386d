//! The work that one message of a profile causes. The ratio of two of these carries measured costs over to another mix
//! and another number of nodes (docs/operate/capacity.md).

use crate::capacity::costs::Costs;
use crate::profile::{Group, Profile};

/// Bytes that an event takes in addition to its body: in a table file, and in a frame.
const ROW_BYTES: f64 = 70.0;
const FRAME_BYTES: f64 = 40.0;

/// Bytes of the other rows that a message changes: in its channel, and for each member.
const CHANNEL_BYTES: f64 = 250.0;
const MEMBER_BYTES: f64 = 100.0;

/// CPU time of three nodes near saturation, in microseconds. Only their ratios matter.
const MESSAGE_US: f64 = 95.0;
const KILOBYTE_US: f64 = 100.0;
const MEMBER_US: f64 = 27.0;
const DELIVERY_US: f64 = 4.0;
const READ_US: f64 = 30.0;
const ACTION_US: f64 = 85.0;

/// The share of that time which grows with the share of requests that cross a link. This is an allowance.
const LINK_SHARE: f64 = 0.5;

/// The share of the CPU time that gateway loops take; the rest grows with the replicas. This is an allowance.
pub(super) const GATEWAY_CPU_SHARE: f64 = 0.3;

/// Means per message.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Work {
    pub(super) body_bytes: f64,
    pub(super) members: f64,
    pub(super) deliveries: f64,
    pub(super) reads: f64,
    pub(super) read_events: f64,
    /// Read marks, typing indicators, changes of presence and renewed tokens.
    pub(super) actions: f64,
    /// Not per message: the channels to which a session subscribes when it connects.
    pub(super) subscriptions: f64,
}

impl Work {
    pub(super) fn of(profile: &Profile) -> Self {
        let mean =
            |of: fn(&Group) -> usize| profile.groups.iter().map(|it| it.share * of(it) as f64).sum::<f64>();
        let deliveries = mean(|group| group.size.saturating_sub(group.offline));
        let activity = profile.activity;
        Self {
            body_bytes: profile.messages.iter().map(|it| it.share * it.bytes as f64).sum(),
            members: mean(|group| group.size),
            deliveries,
            reads: profile.read_ratio,
            read_events: profile.read_ratio * f64::from(profile.reads.page),
            actions: (deliveries - 1.0) * activity.read_marks
                + activity.typing
                + activity.presence
                + activity.renewals,
            subscriptions: profile
                .groups
                .iter()
                .filter(|it| it.online() > 1)
                .map(|it| it.per_session as f64)
                .sum(),
        }
    }

    /// Bytes of one replica, without compression.
    pub(super) fn disk_bytes(&self) -> f64 {
        self.body_bytes + ROW_BYTES
    }

    /// Bytes that one replica flushes. Most of them replace older rows.
    pub(super) fn flushed_bytes(&self) -> f64 {
        self.disk_bytes() + CHANNEL_BYTES + MEMBER_BYTES * self.members
    }

    pub(super) fn cpu(&self) -> f64 {
        MESSAGE_US
            + KILOBYTE_US * self.body_bytes / 1e3
            + MEMBER_US * self.members
            + DELIVERY_US * self.deliveries
            + READ_US * self.reads
            + ACTION_US * self.actions
    }

    /// The CPU time for the subscriptions of a new session, in the unit of [`Work::cpu`]. Each counts as a read.
    pub(super) fn subscribing_cpu(&self) -> f64 {
        READ_US * self.subscriptions
    }

    /// Requests with their answers, and deliveries. The sender's delivery stands for its request.
    pub(super) fn exchanges(&self) -> f64 {
        self.deliveries + self.reads + self.actions
    }

    /// Scales the traffic and the reads in `costs`, which were measured with other work.
    pub(super) fn scale(&self, measured: &Self, costs: &mut Costs) {
        let ratio = |of: fn(&Self) -> f64| of(self) / of(measured);
        costs.client_sent_bytes_per_message *=
            ratio(|it| it.body_bytes + FRAME_BYTES * (1.0 + it.reads + it.actions));
        let out = ratio(|it| (it.body_bytes + FRAME_BYTES) * (it.deliveries + it.read_events));
        costs.client_received_bytes_per_message *= out;
        costs.peer_bytes_per_message *= out;
        let blocks = costs.block_reads_per_message.filter(|_| measured.reads > 0.0);
        costs.block_reads_per_message = blocks.map(|blocks| blocks * ratio(|it| it.reads));
    }
}

/// CPU time with so many nodes, relative to that with three, where two of three requests cross a link.
pub(super) fn spread_cost(nodes: f64) -> f64 {
    1.0 - LINK_SHARE + LINK_SHARE * 1.5 * (nodes - 1.0) / nodes
}

//! Outgoing messages for each gateway, and the policy for gateways that cannot keep up.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use throng_base::Key;
use throng_router_core::loops::LoopId;
use throng_wire::ChannelId;
use throng_wire::event::EventKind;
use throng_wire::limits::PEER_BATCH_TARGET;
use throng_wire::link::{Answer, GatewayId, Reply, ToGateway};
use throng_wire::push::PushNotice;

use crate::limits::{GATEWAY_BATCH_MAX, GATEWAY_DELIVERIES_MAX, GATEWAY_HINTS_MAX, GATEWAY_MESSAGES_MAX};
use crate::meter::Unsent;

/// Receives messages for a gateway loop in this process.
pub trait GatewaySink: Send {
    /// Passes on a batch without blocking.
    ///
    /// # Errors
    /// Returns the batch if the loop's queue is full.
    fn try_send(&mut self, batch: Vec<ToGateway>) -> Result<(), Vec<ToGateway>>;
}

/// How to reach a gateway.
pub(crate) enum Reach {
    /// In this process.
    Local(Box<dyn GatewaySink>),
    /// Over the accepted link with this key.
    Remote(Key),
    /// Over the link with this key at another loop.
    Relayed(LoopId, Key),
}

/// Outgoing messages of one gateway.
pub(crate) struct GatewayOut {
    pub(crate) reach: Reach,
    pending: VecDeque<ToGateway>,
    /// Channels with a LAGGED message in `pending`. Until it is sent, further dropped deliveries need no second one.
    lagged: BTreeSet<ChannelId>,
    /// When the timings in `pending` were made.
    pub(crate) unsent: Unsent,
}

/// Whether to keep a gateway connected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Disposition {
    Keep,
    CutOff,
}

impl GatewayOut {
    pub(crate) fn new(reach: Reach) -> Self {
        Self { reach, pending: VecDeque::new(), lagged: BTreeSet::new(), unsent: Unsent::default() }
    }

    /// Queues a message. A delivery above the limit is replaced by LAGGED at the same position (contract C4: nothing is
    /// dropped silently). The gateway then ignores the channel until it subscribes again, so further deliveries can be
    /// dropped without notice. A removal is never dropped, because the gateway learns about permissions only from this
    /// stream (contract C7). Typing, marks of readers and presence are dropped first: the first two are soon outdated,
    /// and gateways ask again for the presence of the users that their sessions watch.
    pub(crate) fn push(&mut self, message: ToGateway) -> Disposition {
        let message = match message {
            ToGateway::Typing { .. }
            | ToGateway::SeenBy { .. }
            | ToGateway::Audience { .. }
            | ToGateway::Presence { .. }
            | ToGateway::SharedPresence { .. }
            | ToGateway::Gateways { .. }
                if self.pending.len() >= GATEWAY_HINTS_MAX =>
            {
                return Disposition::Keep;
            }
            ToGateway::Counted { .. } | ToGateway::Signal { .. }
                if self.pending.len() >= GATEWAY_DELIVERIES_MAX =>
            {
                return Disposition::Keep;
            }
            ToGateway::Deliver { channel, event, .. }
                if self.pending.len() >= GATEWAY_DELIVERIES_MAX && event.kind != EventKind::LEFT =>
            {
                if !self.lagged.insert(channel) {
                    return Disposition::Keep;
                }
                ToGateway::Lagged { channel, head: event.seq }
            }
            other => other,
        };
        if let ToGateway::Reply(Reply { result: Ok(Answer::Subscribed(_)), .. }) = &message {
            // After this message some channel is subscribed again, so the next dropped delivery needs a new LAGGED.
            self.lagged.clear();
        }
        self.pending.push_back(message);
        if self.pending.len() > GATEWAY_MESSAGES_MAX { Disposition::CutOff } else { Disposition::Keep }
    }

    pub(crate) fn has_pending(&self) -> bool {
        !self.pending.is_empty()
    }

    /// The next batch.
    pub(crate) fn next_batch(&mut self) -> Option<Vec<ToGateway>> {
        if self.pending.is_empty() {
            return None;
        }
        let mut bytes = 0;
        let fits = |message: &&ToGateway| {
            bytes += weight(message);
            bytes <= PEER_BATCH_TARGET
        };
        let size = self.pending.iter().take(GATEWAY_BATCH_MAX).take_while(fits).count().max(1);
        let batch: Vec<ToGateway> = self.pending.drain(..size).collect();
        for message in &batch {
            if let ToGateway::Lagged { channel, .. } = message {
                self.lagged.remove(channel);
            }
        }
        Some(batch)
    }

    /// Puts back a batch for which there was no room.
    pub(crate) fn put_back(&mut self, batch: Vec<ToGateway>) {
        for message in batch.into_iter().rev() {
            self.pending.push_front(message);
        }
    }
}

/// Approximate size of a message on a link, in bytes.
fn weight(message: &ToGateway) -> usize {
    const OVERHEAD: usize = 128;
    OVERHEAD
        + match message {
            ToGateway::Deliver { event, .. } => event.content_len(),
            ToGateway::Reply(Reply { result: Ok(answer), .. }) => answer.size(),
            ToGateway::Signal { signal, .. } => signal.kind.len() + signal.body.len(),
            ToGateway::Leads { shards } => shards.len() * OVERHEAD,
            ToGateway::Nodes { nodes } => nodes.len() * OVERHEAD,
            ToGateway::Gateways { gateways } => gateways.len() * 2 * OVERHEAD,
            ToGateway::Presence { users, .. } | ToGateway::SharedPresence { users, .. } => {
                users.len() * OVERHEAD
            }
            ToGateway::LoggedOut { revocation, .. } => revocation.device_count() * 8,
            ToGateway::Audience { summary, .. } => summary.reads.len() * 16,
            ToGateway::SeenBy { marks, .. } => marks.len() * 44,
            ToGateway::Blockers { users, .. } => users.len() * OVERHEAD,
            ToGateway::Push { notice: PushNotice::Due { devices, .. } } => {
                devices.iter().map(|(_, subscription)| OVERHEAD + subscription.address().len()).sum()
            }
            ToGateway::Push { notice: PushNotice::Ended { devices, .. } } => devices.len() * 8,
            ToGateway::Reply(Reply { result: Err(_), .. })
            | ToGateway::Push { notice: PushNotice::Cancelled { .. } }
            | ToGateway::Lagged { .. }
            | ToGateway::Withheld { .. }
            | ToGateway::Counted { .. }
            | ToGateway::Hint { .. }
            | ToGateway::ReadUpdate { .. }
            | ToGateway::ReadsHidden { .. }
            | ToGateway::Evicted { .. }
            | ToGateway::PresenceGap
            | ToGateway::Typing { .. }
            | ToGateway::Timing(_)
            | ToGateway::Unknown => 0,
        }
}

/// All gateways, by id.
pub(crate) type Gateways = BTreeMap<GatewayId, GatewayOut>;

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use throng_wire::{Attributes, Event, MemberNo, Seq, ServerTs, Tenant, UserId};

    use super::*;

    struct Never;

    impl GatewaySink for Never {
        fn try_send(&mut self, batch: Vec<ToGateway>) -> Result<(), Vec<ToGateway>> {
            Err(batch)
        }
    }

    fn event(seq: u64, kind: EventKind) -> ToGateway {
        let event = Event {
            seq: Seq(seq),
            kind,
            sender: MemberNo(1),
            ts: ServerTs(1),
            origin: None,
            attributes: Attributes::NONE,
            body: Bytes::new(),
        };
        ToGateway::Deliver { channel: ChannelId([1; 16]), event, sender: UserId::NIL }
    }

    #[test]
    fn dropped_deliveries_become_one_lagged_in_their_place_and_removals_stay() {
        let mut gateway = GatewayOut::new(Reach::Local(Box::new(Never)));
        let limit = GATEWAY_DELIVERIES_MAX as u64;
        for seq in 1..=limit + 10 {
            assert_eq!(gateway.push(event(seq, EventKind::MESSAGE)), Disposition::Keep);
        }
        assert_eq!(gateway.push(event(limit + 11, EventKind::LEFT)), Disposition::Keep);
        let mut all = Vec::new();
        while let Some(batch) = gateway.next_batch() {
            all.extend(batch);
        }
        assert!(!gateway.has_pending());
        let lagged = ToGateway::Lagged { channel: ChannelId([1; 16]), head: Seq(limit + 1) };
        assert_eq!(all[limit as usize..], [lagged, event(limit + 11, EventKind::LEFT)]);
        assert_eq!(gateway.push(event(limit + 12, EventKind::MESSAGE)), Disposition::Keep);
        assert_eq!(gateway.next_batch(), Some(vec![event(limit + 12, EventKind::MESSAGE)]));
    }

    #[test]
    fn typing_and_presence_are_dropped_before_any_delivery() {
        let mut gateway = GatewayOut::new(Reach::Local(Box::new(Never)));
        let typing = ToGateway::Typing { channel: ChannelId([1; 16]), members: Vec::new() };
        let presence = ToGateway::Presence { tenant: Tenant(0), users: Vec::new() };
        let seen = ToGateway::SeenBy { channel: ChannelId([1; 16]), marks: Vec::new() }; // SPEC W-SEEN-4
        gateway.push(typing.clone());
        gateway.push(presence.clone());
        (3..=GATEWAY_HINTS_MAX as u64).for_each(|seq| {
            gateway.push(event(seq, EventKind::MESSAGE));
        });
        for hint in [typing, seen, presence] {
            assert_eq!(gateway.push(hint), Disposition::Keep);
        }
        gateway.push(event(GATEWAY_HINTS_MAX as u64 + 1, EventKind::MESSAGE));
        assert_eq!(gateway.pending.len(), GATEWAY_HINTS_MAX + 1);
        assert!(matches!(gateway.pending.back(), Some(ToGateway::Deliver { .. })));
    }

    #[test]
    fn a_drop_after_a_new_subscription_is_reported_again() {
        let mut gateway = GatewayOut::new(Reach::Local(Box::new(Never)));
        let limit = GATEWAY_DELIVERIES_MAX as u64;
        (1..=limit + 1).for_each(|seq| {
            gateway.push(event(seq, EventKind::MESSAGE));
        });
        let answer = Answer::Subscribed(throng_wire::frame::Subscribed {
            channel: ChannelId([1; 16]),
            messages: 0,
            head: Seq(limit + 1),
            member: MemberNo(1),
        });
        gateway.push(ToGateway::Reply(Reply { id: 1, result: Ok(answer) }));
        gateway.push(event(limit + 2, EventKind::MESSAGE));
        let lagged = |head| ToGateway::Lagged { channel: ChannelId([1; 16]), head: Seq(head) };
        let tail: Vec<_> = gateway.pending.iter().skip(limit as usize).cloned().collect();
        assert_eq!((&tail[0], &tail[2]), (&lagged(limit + 1), &lagged(limit + 2)));
    }

    #[test]
    fn batches_are_cut_by_bytes() {
        let mut gateway = GatewayOut::new(Reach::Local(Box::new(Never)));
        for seq in 1..=40 {
            let body = Bytes::from(vec![0; 64 * 1024]);
            let kind = EventKind::MESSAGE;
            let sender = MemberNo(1);
            let ts = ServerTs(1);
            let event =
                Event { seq: Seq(seq), kind, sender, ts, origin: None, attributes: Attributes::NONE, body };
            gateway.push(ToGateway::Deliver { channel: ChannelId([1; 16]), event, sender: UserId::NIL });
        }
        let sizes: Vec<usize> =
            core::iter::from_fn(|| gateway.next_batch()).map(|batch| batch.len()).collect();
        assert_eq!((sizes.iter().sum::<usize>(), sizes[0]), (40, 15));
    }

    #[test]
    fn a_gateway_that_accepts_nothing_is_disconnected() {
        let mut gateway = GatewayOut::new(Reach::Local(Box::new(Never)));
        let dispositions =
            (0..=GATEWAY_MESSAGES_MAX as u64).map(|seq| gateway.push(event(seq, EventKind::LEFT)));
        assert_eq!(dispositions.filter(|disposition| *disposition == Disposition::CutOff).count(), 1);
    }
}

//! A loop's gateways, with their leases and their offers to send notifications.

use throng_base::{Instant, Key};
use throng_router_core::loops::LoopId;
use throng_wire::discovery::GatewayReport;
use throng_wire::link::{GatewayId, ToGateway, ToRouter};
use throng_wire::push::{PushNotice, PushReport};

use super::{Driver, inbound_token};
use crate::error::RouterError;
use crate::gateways::{Disposition, GatewayOut, Reach};
use crate::handle::siblings::Passed;
use crate::limits::RETRY_FULL;

impl Driver {
    /// Handles a message that concerns this loop.
    pub(super) fn handle_gateway(&mut self, now: Instant, gateway: GatewayId, message: ToRouter) {
        match message {
            ToRouter::Report { report, wants_list } => self.handle_report(now, gateway, report, wants_list),
            ToRouter::PushOffer if self.gateways.contains_key(&gateway) => self.note_push_offer(now, gateway),
            ToRouter::Push { report } if self.push_link() == Some(gateway) => {
                self.router.handle_push(now, report)
            }
            message => self.router.handle_gateway(now, gateway, message),
        }
    }

    fn handle_report(
        &mut self,
        now: Instant,
        gateway: GatewayId,
        report: Option<Box<GatewayReport>>,
        wants_list: bool,
    ) {
        let Some(out) = self.gateways.get(&gateway) else { return };
        let renewed = report.map(|report| self.leases.renew(now, gateway, *report));
        match (renewed, &out.reach) {
            (Some(Err(reason)), &Reach::Remote(key)) => self.inbound.note_refusal(now, key, reason),
            (Some(Err(reason)), &Reach::Relayed(to, key)) => {
                self.siblings.pass(to, Passed::Refused(key, reason))
            }
            _ => {}
        }
        if wants_list && let Some(gateways) = self.leases.answer(now, gateway) {
            self.queue_for_gateway(now, gateway, ToGateway::Gateways { gateways });
        }
    }

    /// Whether this connection is the gateway's current link, not one that was replaced.
    pub(super) fn is_current(&self, gateway: GatewayId, key: Key) -> bool {
        matches!(self.gateways.get(&gateway), Some(GatewayOut { reach: Reach::Remote(link), .. }) if *link == key)
    }

    pub(super) fn gateway_down(&mut self, now: Instant, gateway: GatewayId) {
        if let Some(out) = self.gateways.remove(&gateway) {
            self.leases.end(gateway);
            self.router.handle_gateway_down(now, gateway);
            self.change_push_offers(now, |offers| offers.retain(|other| *other != gateway));
            if let Reach::Remote(key) = out.reach {
                // The gateway is already reported as gone, so the events of the close are discarded.
                self.inbound.close(key, &mut Vec::new());
                self.siblings.pass_to_all(|| Passed::GatewayDown(gateway));
            }
        }
    }

    /// The link of the process that sends this node's notifications, unless the node does so itself.
    fn push_link(&self) -> Option<GatewayId> {
        self.push_offers.as_ref()?.first().copied()
    }

    fn note_push_offer(&mut self, now: Instant, link: GatewayId) {
        self.change_push_offers(now, |offers| {
            if !offers.contains(&link) {
                offers.push(link);
            }
        });
    }

    fn change_push_offers(&mut self, now: Instant, change: impl FnOnce(&mut Vec<GatewayId>)) {
        let before = self.push_link();
        if let Some(offers) = &mut self.push_offers {
            change(offers);
        }
        if self.push_link() != before {
            match self.push_link() {
                _ if self.siblings.own != LoopId::FIRST => {} // one line per node
                Some(_) => tracing::info!("a process with the push role sends this node's notifications"),
                None => tracing::warn!(
                    "lost the process with the push role, so this node sends its notifications"
                ),
            }
            self.router.handle_push_replaced(now);
        }
    }

    /// Passes a notice to the push service. If it has no room, a notification that is due is repeated later.
    pub(super) fn push(&mut self, now: Instant, notice: PushNotice) {
        let due = if let PushNotice::Due { key, .. } = &notice { Some(*key) } else { None };
        if let Some(link) = self.push_link() {
            if due.is_none() {
                (self.drivers.push)(notice.clone()); // the node's own service may still have it
            }
            return self.queue_for_gateway(now, link, ToGateway::Push { notice });
        }
        if !(self.drivers.push)(notice)
            && let Some(key) = due
        {
            self.router.handle_push(now, PushReport::Busy { key });
        }
    }

    pub(super) fn queue_for_gateway(&mut self, now: Instant, gateway: GatewayId, message: ToGateway) {
        let Some(out) = self.gateways.get_mut(&gateway) else { return };
        if out.push(message) == Disposition::CutOff {
            match out.reach {
                Reach::Local(_) => self.stop = Some(Err(RouterError::GatewayStuck)),
                Reach::Relayed(to, key) => self.siblings.pass(to, Passed::CutOff(gateway, key)),
                Reach::Remote(_) => {}
            }
            tracing::error!(?gateway, "gateway accepts no messages, disconnecting it");
            self.gateway_down(now, gateway);
        }
    }

    pub(super) fn flush_gateway(&mut self, now: Instant, gateway: GatewayId) {
        let Some(out) = self.gateways.get_mut(&gateway) else { return };
        while let Some(mut batch) = out.next_batch() {
            let hand_over = self.meter.complete(&mut batch, &mut out.unsent);
            match &mut out.reach {
                Reach::Local(sink) => {
                    if let Err(batch) = sink.try_send(batch) {
                        out.put_back(batch);
                        self.retry_at = Some(now + RETRY_FULL);
                        return;
                    }
                }
                &mut Reach::Relayed(to, _) if self.siblings.is_full(to) => {
                    out.put_back(batch);
                    self.retry_at = Some(now + RETRY_FULL);
                    return;
                }
                &mut Reach::Relayed(to, key) => {
                    self.siblings.pass(to, Passed::ToGateway(gateway, key, batch))
                }
                Reach::Remote(key) => {
                    let key = *key;
                    // The link holds encoded bytes only up to a quarter of its limit. The rest waits here, where
                    // deliveries can still become LAGGED.
                    if self.inbound.queued_bytes(key) > crate::limits::LINK_BYTES_MAX / 4 {
                        out.put_back(batch);
                        self.retry_at = Some(now + RETRY_FULL);
                        break;
                    }
                    if !self.inbound.send(key, batch) {
                        self.gateway_down(now, gateway);
                        return;
                    }
                }
            }
            if let Some(hand_over) = hand_over {
                self.meter.handed_over(hand_over, &mut out.unsent);
            }
        }
        if let Some(GatewayOut { reach: Reach::Remote(key), .. }) = self.gateways.get(&gateway) {
            self.inbound.flush(*key, &self.poller, inbound_token(*key), &mut self.arrived);
        }
    }
}

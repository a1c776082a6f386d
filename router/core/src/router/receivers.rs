//! Chooses the gateways that get the changes of presence: one of each process, which passes them on to the others.

use std::collections::BTreeMap;

use throng_wire::frame::UserPresence;
use throng_wire::ids::Tenant;
use throng_wire::link::{GatewayId, ToGateway};

#[derive(Debug, Default)]
pub(super) struct Receivers {
    /// Each linked gateway, with its process if it has named one.
    gateways: BTreeMap<GatewayId, Option<GatewayId>>,
    /// The receiver of each process. It stays until its link ends, because changes on two links could overtake each other.
    by_process: BTreeMap<GatewayId, GatewayId>,
}

impl Receivers {
    pub(super) fn add(&mut self, gateway: GatewayId) {
        self.gateways.insert(gateway, None);
    }

    /// Records the process of a gateway. It cannot change while the link lasts.
    pub(super) fn share(&mut self, gateway: GatewayId, process: GatewayId) {
        if let Some(named @ None) = self.gateways.get_mut(&gateway) {
            *named = Some(process);
            self.by_process.entry(process).or_insert(gateway);
        }
    }

    /// Removes a gateway. If it was the receiver of its process, returns its successor.
    pub(super) fn remove(&mut self, gateway: GatewayId) -> Option<GatewayId> {
        let process = self.gateways.remove(&gateway)??;
        if self.by_process[&process] != gateway {
            return None;
        }
        self.by_process.remove(&process);
        let (&successor, _) = self.gateways.iter().find(|(_, named)| **named == Some(process))?;
        self.by_process.insert(process, successor);
        Some(successor)
    }

    /// The number of copies of each change.
    pub(super) fn count(&self) -> usize {
        self.by_process.len() + self.unshared().count()
    }

    /// The messages that take these changes to all gateways.
    pub(super) fn copies(
        &self,
        tenant: Tenant,
        users: &[UserPresence],
    ) -> impl Iterator<Item = (GatewayId, ToGateway)> {
        let shared = move |&gateway| (gateway, ToGateway::SharedPresence { tenant, users: users.to_vec() });
        let single = move |gateway| (gateway, ToGateway::Presence { tenant, users: users.to_vec() });
        self.by_process.values().map(shared).chain(self.unshared().map(single))
    }

    fn unshared(&self) -> impl Iterator<Item = GatewayId> {
        self.gateways.iter().filter(|(_, process)| process.is_none()).map(|(gateway, _)| *gateway)
    }
}

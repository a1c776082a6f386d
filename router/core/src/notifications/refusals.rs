//! The subscriptions whose latest notification their provider has refused, so that devices can show it. A new leader learns
//! of them with their next notification.

use std::collections::BTreeMap;

use throng_wire::ids::DeviceId;

use crate::context::Who;
use crate::limits::PUSH_REFUSALS_MAX;

/// The address of each such subscription. At most [`PUSH_REFUSALS_MAX`].
#[derive(Debug, Default)]
pub(super) struct Refusals(BTreeMap<(Who, DeviceId), String>);

impl Refusals {
    pub(super) fn insert(&mut self, who: Who, device: DeviceId, address: String) {
        if self.0.len() == PUSH_REFUSALS_MAX {
            self.0.pop_first();
        }
        self.0.insert((who, device), address);
    }

    /// Forgets a refusal because of a new attempt, which is reported if it is refused too.
    pub(super) fn remove(&mut self, who: Who, device: DeviceId) {
        self.0.remove(&(who, device));
    }

    pub(super) fn retain(&mut self, keep: impl Fn(Who) -> bool) {
        self.0.retain(|(who, _), _| keep(*who));
    }

    pub(super) fn contains(&self, who: Who, device: DeviceId, address: &str) -> bool {
        self.0.get(&(who, device)).is_some_and(|refused| refused == address)
    }
}

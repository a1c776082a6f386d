//! Which tokens of a user a logout revokes.

use crate::ids::DeviceId;

/// Tokens of one user that are no longer accepted (SPEC W-AUTH-4). Newer tokens stay valid, so a user or a device whose
/// tokens come from another issuer can log in again under the same id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Revocation {
    /// The devices, at most [`crate::limits::LOG_OUT_DEVICES_MAX`]; `None` for all devices of the user.
    pub devices: Option<Vec<DeviceId>>,
    /// Tokens that were issued before this time are revoked, Unix seconds.
    pub issued_before_s: u32,
}

impl Revocation {
    /// Whether a token of this device that was issued at this time is revoked.
    pub fn covers(&self, device: DeviceId, issued_s: u32) -> bool {
        issued_s < self.issued_before_s && self.devices.as_ref().is_none_or(|some| some.contains(&device))
    }

    /// The number of devices that it names.
    pub fn device_count(&self) -> usize {
        self.devices.as_ref().map_or(0, Vec::len)
    }
}

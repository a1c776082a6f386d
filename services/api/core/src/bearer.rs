//! The sender of a request.

use throng_wire::{DeviceId, Reach, Tenant, UserId};

/// The user and the device that an access token belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bearer {
    pub tenant: Tenant,
    pub user: UserId,
    pub device: DeviceId,
    /// When the token was issued, Unix seconds.
    pub issued_s: u32,
    /// Whether the request has a service token. Its rate and revocation are checked instead of the user's.
    pub is_service: bool,
    /// As it was when the token was issued.
    pub reach: Reach,
}

impl Bearer {
    /// Returns the server itself as a caller in one tenant.
    pub fn service(tenant: Tenant) -> Self {
        Self::of(tenant, UserId::SERVICE)
    }

    /// Returns a user for whom the server acts, without a token.
    pub fn of(tenant: Tenant, user: UserId) -> Self {
        Self { tenant, user, device: DeviceId(0), issued_s: 0, is_service: false, reach: Reach::Usual }
    }
}

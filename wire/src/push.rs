//! Push notifications: how to reach a device that has no session, and what the router and a push service tell
//! each other.

use crate::ids::{ChannelId, DeviceId, Seq, Tenant, UserId};

/// Where a device gets push notifications.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PushSubscription {
    /// Web Push: a browser's subscription (RFC 8030, RFC 8291).
    Web {
        /// The URL of the subscription, at most [`crate::limits::PUSH_ADDRESS_MAX`] bytes.
        endpoint: String,
        /// Public key of the browser: an uncompressed point of P-256.
        p256dh: [u8; 65],
        /// Authentication secret of the browser.
        auth: [u8; 16],
        /// Whether an app receives it, through UnifiedPush.
        is_app: bool,
    },
    /// One of the operator's apps, which APNs or FCM reaches.
    App {
        /// Its name in the settings.
        app: String,
        /// The device's address at that provider, at most [`crate::limits::PUSH_ADDRESS_MAX`] bytes.
        token: String,
    },
    /// Another provider, which the operator's webhook reaches.
    Webhook {
        /// The device's address at that provider, at most [`crate::limits::PUSH_ADDRESS_MAX`] bytes.
        token: String,
    },
}

impl PushSubscription {
    /// The part that identifies the subscription.
    pub fn address(&self) -> &str {
        match self {
            Self::Web { endpoint, .. } => endpoint,
            Self::App { token, .. } | Self::Webhook { token } => token,
        }
    }

    /// Whether the device gets badges and removals. A browser must show a notification for every push message.
    pub fn is_app(&self) -> bool {
        matches!(self, Self::App { .. } | Self::Web { is_app: true, .. })
    }
}

/// A user in a channel. There is at most one open notification for each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PushKey {
    pub tenant: Tenant,
    /// The user to notify.
    pub user: UserId,
    /// The channel with an unread message.
    pub channel: ChannelId,
}

/// Router to push service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PushNotice {
    /// Notify a user. This replaces an open notification with the same key.
    Due {
        /// The user and the channel.
        key: PushKey,
        /// The newest event of the channel.
        seq: Seq,
        /// Whether the devices have to remove the notification of that event, because the user has read it.
        is_removal: bool,
        /// Number of channels whose notification the user has not read. Only apps get it.
        badge: u32,
        /// The devices to notify.
        devices: Vec<(DeviceId, PushSubscription)>,
    },
    /// Do not send this notification any more: the user has read the channel, or another node sends it.
    Cancelled {
        /// The user and the channel.
        key: PushKey,
    },
    /// Stop sending to these devices, which were logged out.
    Ended { tenant: Tenant, user: UserId, devices: Vec<DeviceId> },
}

/// Push service to router.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PushReport {
    /// The notification was sent to all devices, or given up.
    Finished {
        /// The user and the channel.
        key: PushKey,
        /// The event that the newest notice named.
        seq: Seq,
    },
    /// The push service has no room for a notice. The router repeats it.
    Busy {
        /// The user and the channel.
        key: PushKey,
    },
    /// The notification keeps failing, and others need its room. The router repeats it later.
    Postponed {
        /// The user and the channel.
        key: PushKey,
        /// The event that the newest notice named.
        seq: Seq,
    },
    /// The provider does not know a subscription any more.
    Gone {
        tenant: Tenant,
        user: UserId,
        device: DeviceId,
        /// See [`PushSubscription::address`]. The device may have a newer subscription by now.
        address: String,
    },
    /// The provider has refused a notification for good. The subscription stays, because the cause may be in the server.
    Refused {
        tenant: Tenant,
        user: UserId,
        device: DeviceId,
        /// See [`PushSubscription::address`].
        address: String,
    },
}

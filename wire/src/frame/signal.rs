//! SIGNAL and SIGNALED: messages between members that are never stored (SPEC §20).

use bytes::Bytes;

use super::layout::{Opaque, Text, layout};
use crate::ids::{ChannelId, DeviceId, Seq, UserId};
use crate::limits::{SIGNAL_BODY_MAX, TEXT_MAX};

layout! {
    /// SIGNAL: passes a body to the sessions that other members have at this moment.
    pub struct Signal {
        channel: ChannelId,
        /// The recipient; [`UserId::NIL`] for all members.
        user: UserId,
        /// The only device to reach; [`Signal::ALL_DEVICES`] for all.
        device: DeviceId,
        /// The call that the sender is in, or 0. With all members as recipients, the signal is its ring.
        call: Seq,
        /// The meaning of the body. Kinds that begin with `throng.` belong to the SDKs.
        kind: Box<str> as Text<TEXT_MAX>,
        body: Bytes as Opaque<SIGNAL_BODY_MAX>,
    }

    /// SIGNALED: a signal has arrived.
    pub struct Signaled {
        channel: ChannelId,
        /// The sender.
        user: UserId,
        /// The sender's device.
        device: DeviceId,
        /// The call that this device is in, or 0.
        call: Seq,
        kind: Box<str> as Text<TEXT_MAX>,
        body: Bytes as Opaque<SIGNAL_BODY_MAX>,
    }
}

impl Signal {
    /// Stands for all devices of the recipient.
    pub const ALL_DEVICES: DeviceId = DeviceId(0);

    /// A signal for all devices of a member, outside any call.
    pub fn new(channel: ChannelId, user: UserId, kind: &str, body: impl Into<Bytes>) -> Self {
        Self { channel, user, device: Self::ALL_DEVICES, call: Seq(0), kind: kind.into(), body: body.into() }
    }

    /// Whether it is the ring of a call.
    pub fn is_ring(&self) -> bool {
        self.call != Seq(0) && self.user == UserId::NIL
    }
}

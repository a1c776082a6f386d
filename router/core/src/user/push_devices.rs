//! The devices of a user that get push notifications.

use bytes::BufMut;
use throng_wire::ids::{ChannelId, DeviceId, Seq};
use throng_wire::push::PushSubscription;

use crate::codec::{Corrupt, Reader};
use crate::entry::{Field, read_list};
use crate::limits::{PUSH_DEVICES_MAX, PUSH_SHOWN_MAX};

/// First byte of the row.
const ROW_VERSION: u8 = 1;

/// Push subscriptions by device. Most users have none, and then there is no row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PushDevices {
    /// The newest last. Invariant: at most [`PUSH_DEVICES_MAX`], each device and each address once.
    devices: Vec<(DeviceId, PushSubscription)>,
    /// The notifications that apps may show, the newest last. Invariant: each channel once, and none without an app.
    shown: Vec<(ChannelId, Seq)>,
    /// Whether they changed since the last flush batch was cut.
    pub(super) is_dirty: bool,
}

impl PushDevices {
    /// Sets or ends the subscription of a device. If there are too many, the oldest one ends. An address that another
    /// device had moves to this one: a browser keeps its subscription when its user logs in again.
    pub(crate) fn set(&mut self, device: DeviceId, subscription: Option<PushSubscription>) {
        let new = subscription.as_ref().map(PushSubscription::address);
        self.devices.retain(|(other, known)| *other != device && Some(known.address()) != new);
        self.devices.extend(subscription.map(|subscription| (device, subscription)));
        let excess = self.devices.len().saturating_sub(PUSH_DEVICES_MAX);
        self.devices.drain(..excess);
        self.clear_without_apps();
        self.is_dirty = true;
    }

    /// Ends the subscription of a device unless it has a newer one.
    pub(crate) fn end(&mut self, device: DeviceId, address: &str) {
        self.retain(|other, known| other != device || known.address() != address);
    }

    /// Ends the subscriptions of devices that were logged out.
    pub(crate) fn log_out(&mut self, devices: &[DeviceId]) {
        self.retain(|device, _| !devices.contains(&device));
    }

    fn retain(&mut self, keep: impl Fn(DeviceId, &PushSubscription) -> bool) {
        let before = self.devices.len();
        self.devices.retain(|(device, subscription)| keep(*device, subscription));
        self.is_dirty |= self.devices.len() < before;
        self.clear_without_apps();
    }

    fn clear_without_apps(&mut self) {
        if !self.devices.iter().any(|(_, subscription)| subscription.is_app()) {
            self.shown.clear();
        }
    }

    /// Records that the user's apps may show a notification.
    pub(crate) fn show(&mut self, channel: ChannelId, seq: Seq) {
        self.take_shown(channel);
        if self.shown.len() == PUSH_SHOWN_MAX {
            self.shown.remove(0);
        }
        self.shown.push((channel, seq));
        self.clear_without_apps();
        self.is_dirty = true;
    }

    /// Forgets the notification of a channel, and returns the event that it named.
    pub(crate) fn take_shown(&mut self, channel: ChannelId) -> Option<Seq> {
        let place = self.shown().position(|other| other == channel)?;
        self.is_dirty = true;
        Some(self.shown.remove(place).1)
    }

    pub(crate) fn shown(&self) -> impl Iterator<Item = ChannelId> {
        self.shown.iter().map(|(channel, _)| *channel)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.devices.is_empty()
    }

    pub(crate) fn all(&self) -> &[(DeviceId, PushSubscription)] {
        &self.devices
    }

    /// Memory used by the list.
    pub(crate) fn bytes(&self) -> usize {
        let texts: usize = self.devices.iter().map(|(_, subscription)| subscription.address().len()).sum();
        self.devices.capacity() * size_of::<(DeviceId, PushSubscription)>()
            + texts
            + self.shown.capacity() * size_of::<(ChannelId, Seq)>()
    }

    pub(super) fn encode(&self, out: &mut impl BufMut) {
        out.put_u8(ROW_VERSION);
        self.devices.put(out);
        self.shown.put(out);
    }

    pub(super) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(row);
        if reader.u8("push.version")? != ROW_VERSION {
            return Err(Corrupt("push.version"));
        }
        let devices = read_list(&mut reader, PUSH_DEVICES_MAX, "push.devices")?;
        let shown = read_list(&mut reader, PUSH_SHOWN_MAX, "push.shown")?;
        reader.end("push")?;
        Ok(Self { devices, shown, is_dirty: false })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn web(name: &str) -> PushSubscription {
        PushSubscription::Web {
            endpoint: format!("https://push.example/{name}"),
            p256dh: [4; 65],
            auth: [7; 16],
            is_app: true,
        }
    }

    #[test]
    fn a_device_and_an_address_have_one_subscription() {
        let mut push = PushDevices::default();
        push.set(DeviceId(1), Some(web("a")));
        push.set(DeviceId(1), Some(web("b")));
        assert_eq!(push.all(), [(DeviceId(1), web("b"))]);
        push.set(DeviceId(2), Some(web("b")));
        assert_eq!(push.all(), [(DeviceId(2), web("b"))], "the same browser, after a new login");
        push.end(DeviceId(2), web("a").address());
        assert!(!push.is_empty(), "an older address");
        push.end(DeviceId(2), web("b").address());
        assert!(push.is_empty());
    }

    #[test]
    fn the_list_is_bounded_and_round_trips() {
        let mut push = PushDevices::default();
        push.set(DeviceId(0), Some(PushSubscription::Webhook { token: "apns:é".into() }));
        for n in 1..=PUSH_DEVICES_MAX as u64 {
            push.set(DeviceId(n), Some(web(&n.to_string())));
        }
        push.set(DeviceId(99), Some(PushSubscription::Webhook { token: "apns:é".into() }));
        assert_eq!(push.all().len(), PUSH_DEVICES_MAX);
        assert_eq!(push.all()[0].0, DeviceId(2), "the oldest have ended");
        (0..=200).for_each(|n| push.show(ChannelId([n; 16]), Seq(1)));
        assert_eq!((push.shown().count(), push.take_shown(ChannelId([0; 16]))), (PUSH_SHOWN_MAX, None));
        let mut row = Vec::new();
        push.encode(&mut row);
        push.is_dirty = false;
        assert_eq!(PushDevices::decode(&row), Ok(push));
        for len in 0..row.len() {
            assert!(PushDevices::decode(&row[..len]).is_err());
        }
    }
}

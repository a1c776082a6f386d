//! The ids that the HTTP service chooses for its clients: of channels, and of the devices under which it sends
//! messages.
//!
//! A channel recognizes a repeated send by its device and number, and a device numbers its sends in rising order
//! (contract C3). HTTP clients have no such numbers, so the service sends under its own devices:
//!
//! ```text
//!   with an Idempotency-Key   a device for each key, derived from it       a repeated request is the same send
//!   without one               a device from a pool, for one send at a time   every request is another send
//! ```
//!
//! A channel keeps a record for each device of a member, and evicts the oldest above 1,024. The pool therefore has only
//! as many devices as there were sends at the same time.

use ring::hmac;
use throng_wire::{ChannelId, ClientMsgId, DeviceId, Tenant, UserId};

use crate::limits::SENDERS_KEPT;

/// The next send of a device that sends one message at a time.
#[derive(Debug, PartialEq, Eq)]
pub struct Sender {
    pub device: DeviceId,
    /// The number of the send.
    pub id: ClientMsgId,
}

impl Sender {
    /// Returns a new device, whose id has to be random.
    pub fn new(device: DeviceId) -> Self {
        Self { device, id: ClientMsgId(1) }
    }
}

/// Derives ids from the `Idempotency-Key` of a request. A repeated request gets the same ids, on every node with the
/// same secret. Other users cannot compute them, and therefore cannot create a channel under an id first.
#[derive(Debug)]
pub struct RequestIds(hmac::Key);

impl RequestIds {
    /// Derives the key from a secret, so that other uses of the secret cannot produce ids.
    pub fn new(secret: &[u8]) -> Self {
        let key = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, secret), b"throng request ids");
        Self(hmac::Key::new(hmac::HMAC_SHA256, key.as_ref()))
    }

    /// Returns the sender of a message.
    pub fn sender(&self, user: (Tenant, UserId), device: DeviceId, key: &str) -> Sender {
        let tag = self.tag(b's', user, device, key);
        let device = tag.as_ref()[..8].try_into().expect("a tag has 32 bytes");
        Sender::new(DeviceId(u64::from_be_bytes(device)))
    }

    /// Returns the id of a new channel.
    pub fn channel(&self, user: (Tenant, UserId), device: DeviceId, key: &str) -> ChannelId {
        let tag = self.tag(b'c', user, device, key);
        ChannelId::group(tag.as_ref()[..16].try_into().expect("a tag has 32 bytes"))
    }

    fn tag(&self, purpose: u8, (tenant, user): (Tenant, UserId), device: DeviceId, key: &str) -> hmac::Tag {
        let named =
            [&[purpose][..], &tenant.0.to_be_bytes(), &user.0, &device.0.to_be_bytes(), key.as_bytes()]
                .concat();
        hmac::sign(&self.0, &named)
    }
}

/// Devices without a send in progress.
#[derive(Debug, Default)]
pub struct Senders {
    idle: Vec<Sender>,
}

impl Senders {
    /// Takes a device. `None` if all are sending: then create one with [`Sender::new`].
    pub fn take(&mut self) -> Option<Sender> {
        self.idle.pop()
    }

    /// Returns a device whose send has a final result. If the result is unknown, drop the device instead: a later send
    /// would declare the open one finished.
    pub fn put_back(&mut self, sender: Sender) {
        if self.idle.len() < SENDERS_KEPT {
            self.idle.push(Sender { id: ClientMsgId(sender.id.0 + 1), ..sender });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_belongs_to_one_device_of_one_user() {
        let [alice, bob] = [1, 2].map(|n| (Tenant(0), UserId([n; 16])));
        let ids = RequestIds::new(b"secret");
        let other_tenant = (Tenant(1), alice.1);
        let sender = ids.sender(alice, DeviceId(1), "a");
        let channel = ids.channel(alice, DeviceId(1), "a");
        assert_eq!(RequestIds::new(b"secret").sender(alice, DeviceId(1), "a"), sender);
        assert_ne!(RequestIds::new(b"other").sender(alice, DeviceId(1), "a"), sender);
        for (user, device, key) in [(bob, 1, "a"), (other_tenant, 1, "a"), (alice, 2, "a"), (alice, 1, "b")] {
            assert_ne!(ids.sender(user, DeviceId(device), key), sender);
            assert_ne!(ids.channel(user, DeviceId(device), key), channel);
        }
    }

    #[test]
    fn a_device_sends_one_message_at_a_time_with_rising_numbers() {
        let mut senders = Senders::default();
        assert_eq!(senders.take(), None);
        senders.put_back(Sender::new(DeviceId(7)));
        let second = senders.take().expect("it was put back");
        assert_eq!(second, Sender { device: DeviceId(7), id: ClientMsgId(2) });
        assert_eq!(senders.take(), None);
    }
}

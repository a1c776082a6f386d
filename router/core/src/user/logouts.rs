//! Revoked tokens of a user that have not expired yet.

use bytes::BufMut;
use throng_wire::Revocation;
use throng_wire::ids::{DeviceId, ServerTs};

use crate::codec::{Corrupt, Reader, put_var};
use crate::limits::LOGGED_OUT_MAX;

/// The revocations of a user. Gateways verify only the signature and the claims of a token, so a revoked one is refused
/// when its session registers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Logouts {
    /// Invariant: at most [`LOGGED_OUT_MAX`], each device once.
    entries: Vec<Logout>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Logout {
    /// `None` for all devices.
    device: Option<DeviceId>,
    /// Tokens that were issued before this time are revoked, Unix seconds.
    issued_before_s: u32,
    /// When the last of these tokens expires.
    until: ServerTs,
}

impl Logouts {
    /// Adds revoked tokens that are valid until `until`, and forgets those that have expired.
    pub(crate) fn add(&mut self, now: ServerTs, revocation: &Revocation, until: ServerTs) {
        self.entries.retain(|entry| entry.until > now);
        let all = Logout { device: None, issued_before_s: revocation.issued_before_s, until };
        match &revocation.devices {
            None => self.merge(all),
            Some(devices) => {
                devices.iter().for_each(|&device| self.merge(Logout { device: Some(device), ..all }))
            }
        }
        // Dropping an entry would make its tokens valid again, so the oldest one is extended to all devices. Those that
        // are still logged in get new tokens.
        let now_s = u32::try_from(now.0.div_ceil(1_000)).unwrap_or(u32::MAX);
        while self.entries.len() > LOGGED_OUT_MAX {
            let of_devices = self.entries.iter().enumerate().filter(|(_, entry)| entry.device.is_some());
            let (at, _) = of_devices
                .min_by_key(|(_, entry)| entry.issued_before_s)
                .expect("only one is for all devices");
            let Logout { issued_before_s, until, .. } = self.entries.remove(at);
            self.merge(Logout { device: None, issued_before_s: issued_before_s.min(now_s), until });
        }
    }

    fn merge(&mut self, new: Logout) {
        match self.entries.iter_mut().find(|entry| entry.device == new.device) {
            None => self.entries.push(new),
            Some(entry) => {
                entry.issued_before_s = entry.issued_before_s.max(new.issued_before_s);
                entry.until = entry.until.max(new.until);
            }
        }
    }

    /// Whether a token of this device that was issued at `issued_s` is revoked.
    pub(crate) fn covers(&self, device: DeviceId, issued_s: u32, now: ServerTs) -> bool {
        self.entries.iter().any(|entry| {
            entry.device.is_none_or(|one| one == device)
                && issued_s < entry.issued_before_s
                && entry.until > now
        })
    }

    pub(crate) fn encode(&self, out: &mut impl BufMut) {
        put_var(out, self.entries.len() as u64);
        for entry in &self.entries {
            put_var(out, entry.until.0);
            out.put_u32(entry.issued_before_s);
            out.put_u8(u8::from(entry.device.is_some()));
            if let Some(device) = entry.device {
                out.put_u64(device.0);
            }
        }
    }

    pub(crate) fn decode(reader: &mut Reader<'_>) -> Result<Self, Corrupt> {
        let count = reader.count(6, "user.logouts")?;
        if count > LOGGED_OUT_MAX {
            return Err(Corrupt("user.logouts"));
        }
        let entry = |_| {
            let until = ServerTs(reader.var("logout.until")?);
            let issued_before_s = reader.u32("logout.issued")?;
            let device = match reader.u8("logout.scope")? {
                0 => None,
                1 => Some(DeviceId(reader.u64("logout.device")?)),
                _ => return Err(Corrupt("logout.scope")),
            };
            Ok(Logout { device, issued_before_s, until })
        };
        Ok(Self { entries: (0..count).map(entry).collect::<Result<_, Corrupt>>()? })
    }

    /// Memory used by the list.
    pub(crate) fn bytes(&self) -> usize {
        self.entries.capacity() * size_of::<Logout>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of_devices(numbers: core::ops::Range<u64>, issued_before_s: u32) -> Revocation {
        Revocation { devices: Some(numbers.map(DeviceId).collect()), issued_before_s }
    }

    #[test]
    fn older_tokens_of_a_device_are_revoked_until_they_expire() {
        let mut logouts = Logouts::default();
        logouts.add(ServerTs(1_000), &of_devices(1..3, 1), ServerTs(2_000));
        let is_out = |logouts: &Logouts, device, now| logouts.covers(DeviceId(device), 0, ServerTs(now));
        assert!(is_out(&logouts, 1, 1_999) && is_out(&logouts, 2, 1_999));
        assert!(!is_out(&logouts, 1, 2_000) && !is_out(&logouts, 3, 1_000));
        assert!(!logouts.covers(DeviceId(1), 1, ServerTs(1_000)), "a newer token");
        logouts.add(ServerTs(1_500), &of_devices(2..4, 1), ServerTs(2_500));
        logouts.add(ServerTs(1_500), &of_devices(2..3, 0), ServerTs(1_600));
        assert!(is_out(&logouts, 2, 2_499), "a later logout never shortens an earlier one");
        logouts.add(ServerTs(2_000), &Revocation { devices: None, issued_before_s: 2 }, ServerTs(3_000));
        assert!(is_out(&logouts, 9, 2_999) && !logouts.covers(DeviceId(9), 2, ServerTs(2_000)));
        assert_eq!(logouts.entries.len(), 3, "the tokens of device 1 have expired");
        let mut row = Vec::new();
        logouts.encode(&mut row);
        assert_eq!(Logouts::decode(&mut Reader::new(&row)), Ok(logouts));
    }

    #[test]
    fn a_full_list_makes_no_revoked_token_valid_again() {
        let mut logouts = Logouts::default();
        let count = 2 * LOGGED_OUT_MAX as u64;
        for second in 0..count {
            let revocation = of_devices(second..second + 1, second as u32 + 1);
            logouts.add(ServerTs(second * 1_000), &revocation, ServerTs((second + 900) * 1_000));
        }
        assert_eq!(logouts.entries.len(), LOGGED_OUT_MAX);
        let now = ServerTs(count * 1_000);
        assert!((0..count).all(|second| logouts.covers(DeviceId(second), second as u32, now)));
        assert!(!logouts.covers(DeviceId(count), count as u32 - 10, now), "a recent token of another device");
    }
}

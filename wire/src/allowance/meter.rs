//! One rate for each person, which neither a bot nor a single device can use up.
//!
//! ```text
//!   shared, 3/4     the person's devices, bots and webhooks
//!   reserve, 1/4    only the person's own devices, while the shared part is empty
//!   device, 3/4     a further limit on each of these devices
//! ```

use core::num::NonZeroU8;
use core::time::Duration;
use std::collections::BTreeMap;

use throng_base::{Instant, Rate, Rates};

use crate::ids::{DeviceId, PersonId, Tenant, UserId};

/// The users and backends to whom an administrator has given separate allowances and budgets, each with the factor by which these
/// are larger.
pub type Grants = BTreeMap<(Tenant, UserId), NonZeroU8>;

#[derive(Clone, Copy, Debug, Hash)]
enum Holder {
    Person(PersonId),
    Granted(UserId),
}

/// The only key that a [`Meter`] accepts.
#[derive(Clone, Copy, Debug)]
pub struct Payer {
    /// The last part tells apart several balances of one meter.
    key: (Tenant, Holder, u8),
    factor: NonZeroU8,
    has_reserve: bool,
    device: Option<DeviceId>,
}

impl Payer {
    /// The person behind a user; with a grant, the user alone.
    pub fn new(tenant: Tenant, user: UserId, grant: Option<NonZeroU8>) -> Self {
        let holder = if grant.is_some() { Holder::Granted(user) } else { Holder::Person(user.person()) };
        let has_reserve = grant.is_some() || !user.is_program();
        Self { key: (tenant, holder, 0), factor: grant.unwrap_or(NonZeroU8::MIN), has_reserve, device: None }
    }

    /// Also limits the device, so that a stolen token cannot silence the others.
    #[must_use]
    pub fn on(self, device: DeviceId) -> Self {
        Self { device: self.has_reserve.then_some(device), ..self }
    }

    /// Selects another balance of the same size. The ordinary one is 0.
    #[must_use]
    pub fn with_balance(mut self, number: u8) -> Self {
        self.key.2 = number;
        self
    }
}

/// The balances of all people for one rate.
#[derive(Debug)]
pub struct Meter {
    shared: Rates,
    /// `None` if the burst is too small to be divided.
    reserve: Option<Rates>,
    devices: Rates,
}

impl Meter {
    /// Creates full balances. The seed must be secret.
    pub fn new(seed: u64, rate: Rate) -> Self {
        let part =
            |burst| Rates::new(seed, Rate { every: rate.every.saturating_mul(rate.burst) / burst, burst });
        let quarter = rate.burst / 4;
        Self {
            shared: part(rate.burst - quarter),
            reserve: (quarter > 0).then(|| part(quarter)),
            devices: part(rate.burst - quarter),
        }
    }

    /// Checks that anything is left for a payer.
    ///
    /// # Errors
    /// The time until there is.
    pub fn check(&self, now: Instant, payer: Payer) -> Result<(), Duration> {
        self.check_for(now, payer, 1)
    }

    /// Does the same, but offers the reserve only if that has all these units. A thief then cannot leave a debt in it.
    ///
    /// # Errors
    /// The time until the request would pass.
    pub fn check_for(&self, now: Instant, payer: Payer, units: u32) -> Result<(), Duration> {
        let units = units.div_ceil(payer.factor.get().into());
        let of_person = self.shared.check(now, payer.key).err().and_then(|wait| match &self.reserve {
            Some(reserve) if payer.has_reserve => {
                reserve.check_for(now, payer.key, units).err().map(|other| other.min(wait))
            }
            _ => Some(wait),
        });
        of_person.max(self.device_wait(now, payer)).map_or(Ok(()), Err)
    }

    /// Takes units, even if fewer are left. The debt of a device that has used up its part stays out of the reserve.
    pub fn charge(&mut self, now: Instant, payer: Payer, units: u32) {
        if units == 0 {
            return;
        }
        let needs_reserve = payer.has_reserve
            && self.shared.check(now, payer.key).is_err()
            && self.device_wait(now, payer).is_none();
        let rates = self.reserve.as_mut().filter(|_| needs_reserve).unwrap_or(&mut self.shared);
        rates.charge_fraction(now, payer.key, units, payer.factor);
        if let Some(device) = payer.device {
            self.devices.charge_fraction(now, (payer.key, device), units, payer.factor);
        }
    }

    fn device_wait(&self, now: Instant, payer: Payer) -> Option<Duration> {
        self.devices.check(now, (payer.key, payer.device?)).err()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OWNER: UserId = UserId([1; 16]);

    fn meter() -> Meter {
        Meter::new(7, Rate { every: Duration::from_secs(3), burst: 40 })
    }

    fn payer(user: UserId, device: u64) -> Payer {
        Payer::new(Tenant(0), user, None).on(DeviceId(device))
    }

    fn drain(meter: &mut Meter, at_s: u64, payer: Payer) -> usize {
        let now = Instant::from_millis(at_s * 1_000);
        (0..1_000).filter(|_| meter.check(now, payer).map(|()| meter.charge(now, payer, 1)).is_ok()).count()
    }

    #[test]
    fn bots_and_devices_together_get_one_rate() {
        let mut meter = meter();
        let all = [OWNER.bot([1; 3]), OWNER.webhook([2; 3]), OWNER, OWNER];
        let mut round = |at_s| [0, 1, 2, 3].map(|n| drain(&mut meter, at_s, payer(all[n], n as u64)));
        assert_eq!([round(0), round(12)], [[30, 0, 10, 0], [3, 0, 1, 0]]);
        assert_eq!(drain(&mut meter, 12, Payer::new(Tenant(1), OWNER, None)), 40, "another tenant");
    }

    #[test]
    fn the_debt_of_a_bot_or_of_one_device_leaves_the_reserve() {
        for greedy in [payer(OWNER.bot([1; 3]), 1), payer(OWNER, 1)] {
            let mut meter = meter();
            (0..2).for_each(|_| meter.charge(Instant::ZERO, greedy, 100));
            assert_eq!(meter.check(Instant::ZERO, greedy), Err(Duration::from_secs(4 * 171)));
            assert_eq!(drain(&mut meter, 0, payer(OWNER, 2)), 10);
        }
    }

    #[test]
    fn the_reserve_can_refuse_what_would_overdraw_it() {
        let mut meter = meter();
        meter.charge(Instant::ZERO, payer(OWNER, 1), 100);
        assert_eq!(
            [10, 11].map(|units| meter.check_for(Instant::ZERO, payer(OWNER, 2), units).is_ok()),
            [true, false]
        );
    }

    #[test]
    fn a_grant_is_larger_and_costs_the_owner_nothing() {
        let mut meter = meter();
        let granted = Payer::new(Tenant(0), OWNER.bot([1; 3]), NonZeroU8::new(10));
        drain(&mut meter, 0, granted);
        assert_eq!(drain(&mut meter, 12, granted), 40);
        assert_eq!(drain(&mut meter, 12, payer(OWNER, 1)), 30);
    }
}

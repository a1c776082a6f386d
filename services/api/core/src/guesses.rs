//! Limits on wrong passwords that a stranger cannot turn against the owner of an account.
//!
//! | Bucket | Who uses it up | When it is empty |
//! |---|---|---|
//! | name and address | one address | that address waits |
//! | name | all addresses together | each site uses its reserve for the name |
//! | name and site (the reserve) | the addresses of one site | that site waits, while the name's bucket is empty too |
//! | device | a logged-in device that confirms the password | each site uses its reserve for the device, which a thief may share with the owner |
//!
//! An attempt is charged before its password is checked, so that parallel guesses cannot exceed a limit. The caller
//! refunds it unless the password was wrong.

use core::net::IpAddr;
use core::time::Duration;

use throng_base::{Instant, Rate, Rates, network_of, site_of};
use throng_wire::{DeviceId, UserId};

use crate::names::Name;

/// How many passwords may be wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GuessLimits {
    /// For one name from one address, and from one logged-in device.
    pub per_client: Rate,
    /// For one name from all addresses. It must be above `per_client`, so that one address cannot use it up.
    pub per_name: Rate,
    /// For one name or device from one site, after its other limit is used up.
    pub reserve_per_site: Rate,
}

impl Default for GuessLimits {
    /// An account can be tried 8,640 times a day, and 24 more times from each site.
    fn default() -> Self {
        Self {
            per_client: Rate { every: Duration::from_secs(30), burst: 10 },
            per_name: Rate { every: Duration::from_secs(10), burst: 30 },
            reserve_per_site: Rate { every: Duration::from_secs(3_600), burst: 3 },
        }
    }
}

/// The password that a client claims to know.
#[derive(Clone, Copy, Debug)]
pub enum Target<'a> {
    /// That of the account with this name, to log in.
    Name(&'a Name),
    /// That of the account to which this device is logged in.
    Device(UserId, DeviceId),
}

/// An attempt that has been charged.
#[derive(Debug)]
pub struct Guess<'a> {
    target: Target<'a>,
    client: IpAddr,
    is_from_reserve: bool,
}

/// The buckets of all names and devices.
#[derive(Debug)]
pub struct Guesses {
    by_address: Rates,
    by_name: Rates,
    reserves: Rates,
    by_device: Rates,
}

impl Guesses {
    /// Creates full buckets. The seed must be secret.
    pub fn new(seed: u64, limits: GuessLimits) -> Self {
        Self {
            by_address: Rates::new(seed, limits.per_client),
            by_name: Rates::new(seed, limits.per_name),
            reserves: Rates::new(seed, limits.reserve_per_site),
            by_device: Rates::new(seed, limits.per_client),
        }
    }

    /// Charges an attempt.
    ///
    /// # Errors
    /// The time after which the client may try again. Nothing is charged then.
    pub fn begin<'a>(
        &mut self,
        now: Instant,
        client: IpAddr,
        target: Target<'a>,
    ) -> Result<Guess<'a>, Duration> {
        let mut is_from_reserve = false;
        match target {
            Target::Device(user, device) => {
                if let Err(wait) = self.by_device.take(now, (user, device)) {
                    self.reserves
                        .take(now, (user, device, site_of(client)))
                        .map_err(|other| other.min(wait))?;
                    is_from_reserve = true;
                }
            }
            Target::Name(name) => {
                self.by_address.check(now, (name, network_of(client)))?;
                if let Err(wait) = self.by_name.take(now, name) {
                    self.reserves.take(now, (name, site_of(client))).map_err(|other| other.min(wait))?;
                    is_from_reserve = true;
                }
                self.by_address.charge(now, (name, network_of(client)), 1);
            }
        }
        Ok(Guess { target, client, is_from_reserve })
    }

    /// Refunds an attempt whose password was right, or was never checked.
    pub fn refund(&mut self, Guess { target, client, is_from_reserve }: Guess<'_>) {
        match target {
            Target::Device(user, device) if is_from_reserve => {
                self.reserves.refund((user, device, site_of(client)))
            }
            Target::Device(user, device) => self.by_device.refund((user, device)),
            Target::Name(name) => {
                self.by_address.refund((name, network_of(client)));
                match is_from_reserve {
                    true => self.reserves.refund((name, site_of(client))),
                    false => self.by_name.refund(name),
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_of_guesses_from_many_sites_is_bounded_and_never_locks_the_owner_out() {
        let mut guesses = Guesses::new(7, GuessLimits::default());
        let name = Name::parse("bob").expect("a name");
        let mut wrong = 0;
        for second in 0..86_400_u32 {
            let now = Instant::from_millis(1_000 * u64::from(second));
            let attacker = IpAddr::from([10, 0, (second % 7) as u8, (second % 251) as u8]);
            wrong += u32::from(guesses.begin(now, attacker, Target::Name(&name)).is_ok());
            if second % 60 == 0 {
                let login = guesses.begin(now, IpAddr::from([192, 0, 2, 1]), Target::Name(&name));
                guesses.refund(login.expect("the owner may try"));
            }
        }
        assert!((8_640..=8_640 + 30 + 7 * (24 + 3)).contains(&wrong), "{wrong}");
    }
}

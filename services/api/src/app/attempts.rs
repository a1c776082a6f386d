//! Attempts to create an account or to prove a password: their limits, their log lines and their counters.

use std::io;
use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};

use throng_api_core::{Guesses, Password, Target};
use throng_base::{network_of, site_of};
use throng_runtime::Clock;
use throng_wire::Code;

use crate::app::counters::Outcome;
use crate::app::options::RateLimits;
use crate::app::{App, Limiter};
use crate::problem::Problem;
use crate::random::random;

/// The limits of clients that have not proved who they are.
pub(crate) struct Attempts {
    clock: Clock,
    by_address: Limiter,
    /// The first halves of logins through the provider. They count apart, so that each such login is one attempt.
    starts_by_address: Limiter,
    sign_ups_by_site: Limiter,
    guesses: Mutex<Guesses>,
}

impl Attempts {
    pub(crate) fn new(clock: Clock, rates: &RateLimits) -> io::Result<Self> {
        Ok(Self {
            clock,
            by_address: Limiter::new(clock, rates.attempts_per_address, "attempts from this address")?,
            starts_by_address: Limiter::new(clock, rates.attempts_per_address, "attempts from this address")?,
            sign_ups_by_site: Limiter::new(clock, rates.sign_ups_per_site, "new accounts from this network")?,
            guesses: Mutex::new(Guesses::new(u64::from_be_bytes(random()?), rates.guesses)),
        })
    }

    fn guesses(&self) -> MutexGuard<'_, Guesses> {
        self.guesses.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl App {
    /// Charges an attempt to create an account. Each account has its own budgets, so the site is charged too.
    ///
    /// # Errors
    /// RATE_LIMITED.
    pub(crate) fn admit_sign_up(&self, client: IpAddr) -> Result<(), Problem> {
        self.attempts.by_address.take(network_of(client))?;
        self.admit_new_account(client)
    }

    /// Charges only the site, for a new account whose login was charged to the address already.
    ///
    /// # Errors
    /// RATE_LIMITED.
    pub(crate) fn admit_new_account(&self, client: IpAddr) -> Result<(), Problem> {
        self.attempts.sign_ups_by_site.take(site_of(client))
    }

    /// Charges the beginning of a login through the provider.
    ///
    /// # Errors
    /// RATE_LIMITED.
    pub(crate) fn admit_start(&self, client: IpAddr) -> Result<(), Problem> {
        let admitted = self.attempts.starts_by_address.take(network_of(client));
        admitted.inspect_err(|_| self.counters.count_login(Outcome::Throttled, client, None))
    }

    /// Charges an attempt to log in, before the database is asked.
    ///
    /// # Errors
    /// RATE_LIMITED.
    pub(crate) fn admit_login(&self, client: IpAddr) -> Result<(), Problem> {
        let admitted = self.attempts.by_address.take(network_of(client));
        admitted.inspect_err(|_| self.counters.count_login(Outcome::Throttled, client, None))
    }

    /// Records a login with a name or a password that no account can have, and returns its answer.
    pub(crate) fn impossible_login(&self, client: IpAddr) -> Problem {
        self.counters.count_login(Outcome::Wrong, client, None);
        Problem::wrong_login()
    }

    /// Returns whether a password matches the hash of an account. `None` stands for a name without an account.
    ///
    /// # Errors
    /// RATE_LIMITED after too many wrong passwords, and BUSY.
    pub(crate) async fn verify(
        &self,
        client: IpAddr,
        target: Target<'_>,
        password: Password,
        hash: Option<String>,
    ) -> Result<bool, Problem> {
        let account = hash.is_some().then(|| match target {
            Target::Name(name) => name.as_str().to_owned(),
            Target::Device(user, _) => user.to_string(),
        });
        let count = |outcome| self.counters.count_login(outcome, client, account.as_deref());
        let guess = self.attempts.guesses().begin(self.attempts.clock.now(), client, target);
        let guess = guess
            .map_err(|wait| Problem::too_often("wrong passwords", wait))
            .inspect_err(|_| count(Outcome::Throttled))?;
        let matches = self.passwords.matches(client, password, hash).await;
        if !matches!(matches, Ok(false)) {
            self.attempts.guesses().refund(guess);
        }
        match &matches {
            Ok(true) => count(Outcome::Accepted),
            Ok(false) => count(Outcome::Wrong),
            Err(problem) if problem.is(Code::BUSY) => count(Outcome::Busy),
            Err(_) => {} // an internal error, which is logged already
        }
        matches
    }
}

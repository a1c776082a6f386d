//! The prices of requests, and their payers (SPEC W-LIM-5, decision 0120). Gateways and the HTTP service count the *allowances*
//! for reads, writes and signals. Routers count the *budgets* for what stays.

mod meter;

use core::time::Duration;

pub use meter::{Grants, Meter, Payer};
use throng_base::{Instant, Rate};

/// An answer costs one more read for each such number of bytes.
pub const BYTES_PER_READ: usize = 4_096;

/// A limit that can refuse a request with RATE_LIMITED.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    Reads,
    Writes,
    Signals,
    Frames,
    StoredBytes,
    NewChats,
    AddedPeople,
    Uploads,
    SignalBytes,
    NewCalls,
    /// Slow mode, or the rate of commits and relays (SPEC W-KEY-16).
    ChannelPace,
}

impl Limit {
    /// All limits with their names, in the order of their numbers.
    const ALL: [(Self, &str); 11] = [
        (Self::Reads, "allowances.reads"),
        (Self::Writes, "allowances.writes"),
        (Self::Signals, "allowances.signals"),
        (Self::Frames, "allowances.frames"),
        (Self::StoredBytes, "budgets.stored_mb"),
        (Self::NewChats, "budgets.new_chats"),
        (Self::AddedPeople, "budgets.added_people"),
        (Self::Uploads, "budgets.uploaded_mb"),
        (Self::SignalBytes, "budgets.signals"),
        (Self::NewCalls, "budgets.new_calls"),
        (Self::ChannelPace, "channel.pace"),
    ];

    /// The limit with a number; `None` if only newer programs know it.
    pub fn from_number(number: u32) -> Option<Self> {
        Self::ALL.get(number as usize).map(|(limit, _)| *limit)
    }

    /// The name of its setting, which is the `detail` of the ERROR.
    pub fn name(self) -> &'static str {
        Self::ALL[self as usize].1
    }
}

/// The price of a request or a route, apart from the bytes of its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Price {
    /// Invariant: reads, writes or signals.
    allowance: Limit,
    pub units: u32,
    /// Unless this is 0, the request also costs its own size and this many bytes from the budget for stored bytes.
    pub stored_bytes: usize,
}

/// The price of a request that only servers send. The frame or the route that causes it has been charged.
pub const PAID: Price = reads(0);

/// The price of a request that changes nothing.
pub const fn reads(units: u32) -> Price {
    Price { allowance: Limit::Reads, units, stored_bytes: 0 }
}

/// The price of a request that changes something.
pub const fn writes(units: u32) -> Price {
    Price { allowance: Limit::Writes, units, stored_bytes: 0 }
}

/// The price of what clients send without being asked to: typing, read marks, presence and the signals of calls.
pub const fn signals(units: u32) -> Price {
    Price { allowance: Limit::Signals, units, stored_bytes: 0 }
}

impl Price {
    /// Sets [`Self::stored_bytes`].
    #[must_use]
    pub const fn storing(self, stored_bytes: usize) -> Self {
        Self { stored_bytes, ..self }
    }

    /// The allowance from which the units are taken.
    pub fn allowance(self) -> Limit {
        self.allowance
    }
}

/// The allowances of each person. `None` means unlimited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Allowances {
    pub reads: Option<Rate>,
    pub writes: Option<Rate>,
    pub signals: Option<Rate>,
}

/// The remaining allowances of all people.
#[derive(Debug)]
pub struct Balances([Option<Meter>; 3]);

impl Balances {
    /// Creates full balances. The seed must be secret.
    pub fn new(seed: u64, Allowances { reads, writes, signals }: Allowances) -> Self {
        Self([reads, writes, signals].map(|rate| rate.map(|rate| Meter::new(seed, rate))))
    }

    /// Charges a request. It passes while anything is left of its allowance, and may overdraw it.
    ///
    /// # Errors
    /// The time until it would pass.
    pub fn take(&mut self, now: Instant, payer: Payer, price: Price) -> Result<(), Duration> {
        self.check(now, payer, price).map(|()| self.charge(now, payer, price))
    }

    /// Does the same without charging.
    ///
    /// # Errors
    /// The time until the request would pass.
    pub fn check(&self, now: Instant, payer: Payer, price: Price) -> Result<(), Duration> {
        self.0[price.allowance as usize].as_ref().map_or(Ok(()), |meter| meter.check(now, payer))
    }

    /// Charges work that has been done.
    pub fn charge(&mut self, now: Instant, payer: Payer, price: Price) {
        if let Some(meter) = &mut self.0[price.allowance as usize] {
            meter.charge(now, payer, price.units);
        }
    }
}

/// The price of an answer of this size.
pub fn of_answer(bytes: usize) -> Price {
    reads(u32::try_from(bytes / BYTES_PER_READ).unwrap_or(u32::MAX))
}

//! Limits the number of lines about refused requests.

use std::time::Instant;

use super::limits::{QUOTA, QUOTA_PERIOD};

pub(super) struct Quota {
    period_began: Instant,
    used: u32,
    omitted: u64,
}

impl Quota {
    pub(super) fn new(now: Instant) -> Self {
        Self { period_began: now, used: 0, omitted: 0 }
    }

    /// Counts a request. If it gets a line, returns the number of requests omitted since the previous line.
    pub(super) fn admit(&mut self, now: Instant) -> Option<u64> {
        if now.duration_since(self.period_began) >= QUOTA_PERIOD {
            self.period_began = now;
            self.used = 0;
        }
        if self.used == QUOTA {
            self.omitted += 1;
            return None;
        }
        self.used += 1;
        Some(std::mem::take(&mut self.omitted))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_line_of_a_period_counts_the_omitted_requests() {
        let now = Instant::now();
        let mut quota = Quota::new(now);
        assert_eq!((0..QUOTA + 7).filter_map(|_| quota.admit(now)).count(), QUOTA as usize);
        assert_eq!([(); 2].map(|()| quota.admit(now + QUOTA_PERIOD)), [Some(7), Some(0)]);
    }
}

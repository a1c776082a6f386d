//! How much a node collects before it flushes ([decision 0029](../../../../docs/decisions/0029-background-threads-yield.md)).

/// A factor on the state store's write buffers and first level, and on every limit that must follow them. It belongs to one node,
/// and may differ at each start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BufferScale(u8);

impl BufferScale {
    /// Flushes of 512 MiB into a first level of 4 GiB. A restart would take too long with more.
    pub const MAX: Self = Self(16);

    /// Returns the nearest scale from 1 to [`Self::MAX`].
    pub fn new(factor: u64) -> Self {
        Self(factor.clamp(1, Self::MAX.0.into()) as u8)
    }

    /// Returns the factor.
    pub fn get(self) -> u8 {
        self.0
    }

    /// Multiplies a size or a count.
    pub fn times(self, base: usize) -> usize {
        base.saturating_mul(self.0.into())
    }

    /// Returns what each step above the first adds up to.
    pub fn extra(self, per_step: u64) -> u64 {
        u64::from(self.0 - 1) * per_step
    }
}

impl Default for BufferScale {
    fn default() -> Self {
        Self(1)
    }
}

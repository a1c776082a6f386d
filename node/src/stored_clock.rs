//! The last trusted time of a node, in its data directory (decision 0118).

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;

use serde::{Deserialize, Serialize};
use throng_base::{CLOCK_TOLERANCE_MS, ClockReading, TrustedClock};

/// The file in the data directory, and its name while it is written.
pub(crate) const CLOCK_FILES: [&str; 2] = ["CLOCK", "CLOCK.tmp"];

/// The content of the file.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Stored {
    confirmed_ms: i64,
    /// The kernel's id of the boot for which the other fields are valid.
    boot: String,
    booted_ms: i64,
    downtime_ms: i64,
    is_lower_bound: bool,
    /// [`Stored::checksum`]. One wrong digit in a time could otherwise delete years of messages.
    checksum: i64,
}

impl Stored {
    /// Takes the clock of a running node.
    pub(crate) fn new(
        TrustedClock { booted_ms, downtime_ms, is_lower_bound }: TrustedClock,
        confirmed_ms: u64,
    ) -> Self {
        Self {
            confirmed_ms: confirmed_ms as i64,
            boot: boot_id(),
            booted_ms,
            downtime_ms,
            is_lower_bound,
            checksum: 0,
        }
    }

    /// Lets a restored node start as if it had been off since this time.
    pub(crate) fn off_since(unix_ms: u64) -> Self {
        Self { confirmed_ms: unix_ms as i64, ..Self::default() }
    }

    pub(crate) fn write(self, dir: &Path) -> io::Result<()> {
        let [path, draft] = CLOCK_FILES.map(|name| dir.join(name));
        let mut file = File::create(&draft)?;
        file.write_all(&serde_json::to_vec(&Self { checksum: self.checksum(), ..self })?)?;
        file.sync_all()?;
        fs::rename(draft, path)
    }

    /// Returns `None` if the file is missing or damaged.
    pub(crate) fn read(dir: &Path) -> Option<Self> {
        let stored: Self = serde_json::from_slice(&fs::read(dir.join(CLOCK_FILES[0])).ok()?).ok()?;
        let times = [stored.confirmed_ms, stored.booted_ms, stored.downtime_ms];
        (times.iter().all(|ms| (0..1 << 48).contains(ms)) && stored.checksum == stored.checksum())
            .then_some(stored)
    }

    fn checksum(&self) -> i64 {
        self.confirmed_ms ^ self.booted_ms ^ self.downtime_ms
    }

    pub(crate) fn resume(self, now: ClockReading) -> TrustedClock {
        let Self { confirmed_ms, boot, booted_ms, downtime_ms, is_lower_bound, .. } = self;
        // A virtual machine that returns to a snapshot keeps the id of its boot, but not its uptime.
        let has_gone_back = booted_ms + now.uptime_ms < confirmed_ms - CLOCK_TOLERANCE_MS;
        match !boot.is_empty() && boot == boot_id() && !has_gone_back {
            true => TrustedClock { booted_ms, downtime_ms, is_lower_bound },
            false => TrustedClock::after_boot(now, confirmed_ms),
        }
    }
}

/// Returns an empty text if /proc is not mounted.
fn boot_id() -> String {
    fs::read_to_string("/proc/sys/kernel/random/boot_id").unwrap_or_default().trim().to_owned()
}

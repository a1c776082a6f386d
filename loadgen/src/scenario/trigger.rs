//! The shell command of `--trigger`.

use std::process::{Child, Command};

use super::driver::Driver;
use crate::exit::Failure;
use crate::job::POLL;

/// A running command. It prints its own errors. Dropping it kills its shell.
pub(super) struct Trigger(Child);

impl Trigger {
    pub(super) fn start(command: &str) -> Result<Self, Failure> {
        let child = Command::new("sh").args(["-c", command]).spawn();
        child.map(Self).map_err(|error| Failure::preflight(format!("--trigger: {error}")))
    }

    pub(super) fn has_ended(&mut self) -> bool {
        !matches!(self.0.try_wait(), Ok(None))
    }

    /// Waits for its end, unless the run is interrupted: the report must not wait for a command that hangs.
    pub(super) fn wait(mut self, driver: &Driver) {
        while !self.has_ended() && !driver.fleet.is_interrupted() {
            std::thread::sleep(POLL);
        }
    }
}

impl Drop for Trigger {
    fn drop(&mut self) {
        // Both only fail if the process has already ended.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

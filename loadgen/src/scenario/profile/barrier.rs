//! Keeps the sessions of an agent or a thread idle until the others have come as far. Otherwise, one would measure while
//! another still connects or already disconnects.

use std::fs::File;
use std::path::Path;
use std::time::Duration;

use throng_base::Instant;
use throng_client_core::ClientEvent;

use super::Run;
use super::users::Users;
use crate::exit::Failure;
use crate::fleet::SessionNo;
use crate::limits::TIME_MAX;
use crate::scenario::driver::{Driver, Task};

const CHECK_EVERY: Duration = Duration::from_millis(10);

struct Barrier<'a, 'b> {
    file: &'a Path,
    users: &'a mut Users<'b>,
}

impl Run<'_> {
    /// Creates the file, and waits until the parent process has removed it. Returns whether the run continues.
    pub(super) fn wait_for_others(&mut self, file: Option<&Path>) -> Result<bool, Failure> {
        let Some(file) = file else { return Ok(true) };
        File::create(file).map_err(|error| Failure::preflight(format!("{}: {error}", file.display())))?;
        let end = self.driver.drive(&mut Barrier { file, users: &mut self.users }, TIME_MAX)?;
        Ok(end.note(&mut self.report, "waiting for the other generators"))
    }
}

impl Task for Barrier<'_, '_> {
    fn event(&mut self, driver: &mut Driver, session: SessionNo, event: ClientEvent) {
        self.users.event(driver, session, event);
    }

    fn due(&mut self, _: &mut Driver, now: Instant) -> Option<Instant> {
        Some(now + CHECK_EVERY)
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        !self.file.exists()
    }

    fn line(&mut self) -> String {
        "waiting for the other generators".into()
    }
}

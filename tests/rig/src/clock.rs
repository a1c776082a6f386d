//! A system clock for single processes that a test can set.

use std::os::unix::fs::symlink;
use std::process::Command;

use anyhow::Result;

use crate::file::{self, Folder};
use crate::process::output_of;

/// A clock that is right until [`FakeClock::set_error`].
pub struct FakeClock(Folder);

impl FakeClock {
    /// Compiles the library that replaces the clock.
    pub fn new() -> Result<Self> {
        let folder = Folder::new()?;
        file::write(folder.join("clock.c"), include_str!("clock.c"))?;
        let link = format!("-DLINK=\"{}\"", folder.join("error").display());
        let mut compiler = Command::new("cc");
        output_of(
            compiler.current_dir(&*folder).args(["-shared", "-fPIC", &link, "-o", "clock.so", "clock.c"]),
        )?;
        Ok(Self(folder))
    }

    /// Gives a command this clock.
    pub fn install(&self, mut command: Command) -> Command {
        command.env("LD_PRELOAD", self.0.join("clock.so"));
        command
    }

    /// Sets the clock ahead of the true time, or behind it if the number is negative.
    pub fn set_error(&self, seconds: i64) -> Result<()> {
        symlink(seconds.to_string(), self.0.join("next"))?;
        Ok(std::fs::rename(self.0.join("next"), self.0.join("error"))?)
    }
}

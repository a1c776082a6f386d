//! Notes on disk until when a node ran, so that its next process knows how long it was down.

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;

use throng_runtime::{create_private_dir, unix_millis};

use super::HISTORY_DIR;
use super::limits::ALIVE_EVERY;
use super::report::LastRun;

/// Holds a Unix time in milliseconds. It is overwritten in place, which also works on a full disk, and is not synced.
const ALIVE: &str = "alive";

/// Exists if the last process was asked to stop.
const STOPPED: &str = "stopped";

/// Returns how the last process ended, and notes that this one runs until it ends.
pub(super) fn start(dir: &Path) -> Option<LastRun> {
    let until_unix_ms = fs::read_to_string(dir.join(ALIVE)).ok().and_then(|text| text.trim().parse().ok());
    let was_stopped = fs::remove_file(dir.join(STOPPED)).is_ok();
    if let Err(error) = keep_alive(dir) {
        tracing::warn!(%error, dir = %dir.display(), "cannot note that this node runs");
    }
    Some(LastRun { until_unix_ms: until_unix_ms?, was_stopped })
}

fn keep_alive(dir: &Path) -> io::Result<()> {
    create_private_dir(dir)?;
    let file = File::options().write(true).create(true).truncate(false).open(dir.join(ALIVE))?;
    let note = move || file.write_all_at(format!("{:020}\n", unix_millis()).as_bytes(), 0);
    note()?;
    let repeat = move || {
        loop {
            std::thread::sleep(ALIVE_EVERY);
            let _ = note(); // a failing disk is reported by the log and the state
        }
    };
    std::thread::Builder::new().name("throng-alive".into()).spawn(repeat).map(drop)
}

/// Notes in the data directory of a node with storage that it was asked to stop.
pub fn note_planned_stop(data_dir: &Path) {
    if let Err(error) = File::create(data_dir.join(HISTORY_DIR).join(STOPPED)) {
        tracing::warn!(%error, "cannot note that this stop is planned");
    }
}

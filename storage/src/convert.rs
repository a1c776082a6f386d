//! Converts a data directory to the present data format (decision 0146).
//!
//! ```text
//!   copy state/ to state.27/ ──► convert the copy ──► replace FORMAT ──► remove state/ ──► rename state.27/ to state/
//!   └──── the previous program opens the directory ────┘└───────── the new program opens the directory ─────────┘
//! ```
//!
//! The copy shares the table files through hard links, because RocksDB never changes them. It therefore needs disk space
//! only for the rows that the conversion writes.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use throng_storage_core::state::StateError;

use crate::durable::{remove_dir, rename_synced, sync_dir, write_synced};
use crate::error::{Doing, OpenError};
use crate::format::{FORMAT, Format};
use crate::version::{FORMAT_VERSION, FORMAT_VERSION_MIN};

/// The folder of the state store.
pub(crate) const STATE_DIR: &str = "state";

/// Changes the closed state store in a folder from one data format to the next, and flushes it. It works on a copy, so it
/// may fail or be killed at any point.
type Conversion = fn(&Path) -> Result<(), StateError>;

/// One conversion for each data format after [`FORMAT_VERSION_MIN`], oldest first.
pub(crate) const CONVERSIONS: &[Conversion] = &[
    #[cfg(feature = "next-format")]
    crate::state::next_format::convert,
];

const _: () = assert!(
    FORMAT_VERSION == FORMAT_VERSION_MIN + CONVERSIONS.len() as u32,
    "every data format needs a conversion from the one before"
);

/// Returns the folder that has the state store in the given format. It is `state`, except at the end of a conversion.
pub fn state_dir(dir: &Path, format: &Format) -> PathBuf {
    let copy = copy_dir(dir, format.version);
    if copy.exists() { copy } else { dir.join(STATE_DIR) }
}

fn copy_dir(dir: &Path, version: u32) -> PathBuf {
    dir.join(format!("{STATE_DIR}.{version}"))
}

/// Completes or discards an interrupted conversion, and then applies the conversions that the directory lacks. The caller
/// holds the directory's lock.
///
/// # Errors
/// [`OpenError::Conversion`] if the directory still has its old format, which the previous program can open.
pub(crate) fn convert(dir: &Path, format: Format, conversions: &[Conversion]) -> Result<Format, OpenError> {
    settle(dir, format.version)?;
    let state = dir.join(STATE_DIR);
    if !state.is_dir() {
        return Err(OpenError::Incomplete { path: state });
    }
    let from = format.version;
    let missing = &conversions[(from - FORMAT_VERSION_MIN) as usize..];
    if missing.is_empty() {
        return Ok(format);
    }
    let to = from + missing.len() as u32;
    tracing::warn!(
        from,
        to,
        "converting the data directory; afterwards, the previous program cannot open it"
    );
    let format = Format { version: to, ..format };
    let copy = copy_dir(dir, to);
    if let Err(why) = prepare(dir, &copy, &format, missing) {
        let _ = remove_dir(&copy); // otherwise the next start of either program removes it
        return Err(OpenError::Conversion { dir: dir.to_owned(), from, to, why: why.to_string() });
    }
    rename_synced(&copy.join(FORMAT), &dir.join(FORMAT)).doing("replace", &dir.join(FORMAT))?;
    settle(dir, to)?;
    tracing::info!(from, to, "converted the data directory");
    Ok(format)
}

/// Makes a durable, converted copy of the state store, with the new FORMAT file in it.
fn prepare(dir: &Path, copy: &Path, format: &Format, conversions: &[Conversion]) -> io::Result<()> {
    fs::create_dir(copy)?;
    for entry in fs::read_dir(dir.join(STATE_DIR))? {
        let entry = entry?;
        let to = copy.join(entry.file_name());
        let is_table = to.extension().is_some_and(|extension| extension == "sst");
        // Some file systems have no hard links.
        if !is_table || fs::hard_link(entry.path(), &to).is_err() {
            fs::copy(entry.path(), &to)?;
            File::open(&to)?.sync_all()?;
        }
    }
    conversions.iter().try_for_each(|conversion| conversion(copy)).map_err(io::Error::other)?;
    write_synced(&copy.join(FORMAT), format.text().as_bytes())?;
    sync_dir(copy)?;
    sync_dir(dir)
}

/// Puts the copy that FORMAT names in the place of the old state store, and removes copies in other formats.
fn settle(dir: &Path, version: u32) -> Result<(), OpenError> {
    for entry in fs::read_dir(dir).doing("list", dir)? {
        let copy = entry.doing("list", dir)?.path();
        let number = copy.extension().and_then(|number| number.to_str()?.parse().ok());
        match number.filter(|number| copy == copy_dir(dir, *number)) {
            Some(number) if number == version => {
                let state = dir.join(STATE_DIR);
                sync_dir(dir).doing("sync", dir)?; // FORMAT must be durable before the old rows are removed
                remove_dir(&state).doing("remove", &state)?;
                rename_synced(&copy, &state).doing("rename", &copy)?;
            }
            Some(_) => remove_dir(&copy).doing("remove", &copy)?,
            None => {}
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use tempfile::TempDir;
    use throng_storage_core::state::{Change, StateRead, Table};
    use throng_wire::NodeId;

    use super::*;
    use crate::state::next_format;
    use crate::{OpenOptions, Opened};

    const NEXT: u32 = FORMAT_VERSION + 1;
    const ROW: Bytes = Bytes::from_static(b"a row with a key that is longer than the prefix");

    fn open(dir: &Path) -> Result<Opened, OpenError> {
        let mut options = OpenOptions::new([7; 16], NodeId(1), 4);
        options.log.segment_bytes = 12 << 20;
        crate::open(dir, &options)
    }

    /// A directory with one event.
    fn filled() -> (TempDir, Format) {
        let dir = tempfile::tempdir().expect("a directory");
        let Opened { state, format, .. } = open(dir.path()).expect("formatted");
        state.write_batch(&vec![Change::Put(Table::Events, ROW, ROW)]).expect("written");
        state.flush_all().expect("flushed");
        (dir, format)
    }

    /// The conversions of a program with one more data format.
    fn with(conversion: Conversion) -> Vec<Conversion> {
        [CONVERSIONS, &[conversion]].concat()
    }

    #[track_caller]
    fn assert_is_old(dir: &Path) {
        let state = open(dir).expect("the previous program opens it").state;
        assert_eq!(state.get(Table::Events, &ROW), Ok(Some(ROW)));
        assert!(!copy_dir(dir, NEXT).exists());
    }

    #[track_caller]
    fn assert_is_new(dir: &Path) {
        assert!(matches!(open(dir), Err(OpenError::OtherVersion { found: NEXT, .. })));
        assert_eq!(next_format::event(&dir.join(STATE_DIR), &ROW).as_deref(), Some(&*ROW));
        assert!(!copy_dir(dir, NEXT).exists());
    }

    #[test]
    fn a_conversion_keeps_the_rows_and_happens_once() {
        let (dir, format) = filled();
        let converted = convert(dir.path(), format.clone(), &with(next_format::convert)).expect("converted");
        assert_eq!(converted, Format { version: NEXT, ..format });
        assert_is_new(dir.path());
        convert(dir.path(), converted, &with(|_| panic!("it is converted again"))).expect("nothing to do");
    }

    #[test]
    fn a_conversion_that_meets_a_full_disk_leaves_the_directory_to_the_previous_program() {
        let (dir, format) = filled();
        let fails = |copy: &Path| next_format::convert(copy).and(Err(StateError("No space left".into())));
        let error = convert(dir.path(), format, &with(fails)).expect_err("it fails").to_string();
        assert!(error.contains("No space left") && error.contains("previous program"), "{error}");
        assert!(!copy_dir(dir.path(), NEXT).exists(), "the space is free again");
        assert_is_old(dir.path());
    }

    #[test]
    fn a_conversion_that_is_killed_after_any_step_is_discarded_or_completed() {
        for steps in 0..4 {
            let (dir, old) = filled();
            let dir = dir.path();
            let new = Format { version: NEXT, ..old.clone() };
            let copy = copy_dir(dir, NEXT);
            let rest: [&dyn Fn() -> io::Result<()>; 3] = [
                &|| fs::rename(copy.join(FORMAT), dir.join(FORMAT)),
                &|| fs::remove_file(dir.join("state/CURRENT")),
                &|| fs::remove_dir_all(dir.join(STATE_DIR)),
            ];
            prepare(dir, &copy, &new, &[next_format::convert]).expect("prepared");
            rest[..steps].iter().try_for_each(|step| step()).expect("done");
            if steps == 0 {
                assert_is_old(dir);
            }
            let found = if steps == 0 { old } else { new };
            assert_eq!(state_dir(dir, &found) == copy, steps > 0);
            convert(dir, found, &with(next_format::convert)).expect("the new program opens it");
            assert_is_new(dir);
        }
    }
}

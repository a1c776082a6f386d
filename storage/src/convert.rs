//! Converts a data directory to the present data format (decision 0146).
//!
//! ```text
//!   copy the files of state/ ──► convert ──► replace ──► remove the ──► rename the copy ──► move its files
//!   to state/converting-to-27/   the copy    FORMAT      old files      to converted-to-27/  up to state/
//!   └─ the previous program opens it ────┘   └─────────── the new program opens the directory ───────────┘
//! ```
//!
//! Everything happens within `state`, because it may be a mount point or a link to another disk.
//! The copy shares the table files through hard links, because RocksDB never changes them. It therefore needs disk space
//! only for the rows that the conversion writes.

use std::ffi::OsString;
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

/// The name of the copy, followed by its format, while the old files exist.
const CONVERTING: &str = "converting-to-";

/// The name of the copy while its files move into their place.
const CONVERTED: &str = "converted-to-";

/// The name of the new FORMAT file until the conversion takes effect.
const NEXT_FORMAT: &str = "FORMAT.next";

/// Whether the state store can be read only after [`open`](crate::open) has converted it, or has completed its conversion.
pub fn needs_conversion(dir: &Path, format: &Format) -> bool {
    let has = |name| copy_dir(dir, name, format.version).exists();
    format.version < FORMAT_VERSION || has(CONVERTING) || has(CONVERTED)
}

fn copy_dir(dir: &Path, name: &str, version: u32) -> PathBuf {
    dir.join(STATE_DIR).join(format!("{name}{version}"))
}

/// Completes or discards an interrupted conversion, and then applies the conversions that the directory lacks. The caller
/// holds the directory's lock.
///
/// # Errors
/// [`OpenError::Conversion`] if the directory still has its old format, which the previous program can open.
pub(crate) fn convert(dir: &Path, format: Format, conversions: &[Conversion]) -> Result<Format, OpenError> {
    let state = dir.join(STATE_DIR);
    if !state.is_dir() {
        return Err(OpenError::Incomplete { path: state });
    }
    let settle = |version| settle(dir, version).doing("complete the conversion in", &state);
    settle(format.version)?;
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
    if let Err(why) = prepare(dir, &format, missing) {
        let _ = settle(from); // otherwise the next start of either program removes the copy
        return Err(OpenError::Conversion { dir: dir.to_owned(), from, to, why: why.to_string() });
    }
    rename_synced(&dir.join(NEXT_FORMAT), &dir.join(FORMAT)).doing("replace", &dir.join(FORMAT))?;
    settle(to)?;
    tracing::info!(from, to, "converted the data directory");
    Ok(format)
}

/// Makes a durable, converted copy of the state store, and the new FORMAT file.
fn prepare(dir: &Path, format: &Format, conversions: &[Conversion]) -> io::Result<()> {
    let state = dir.join(STATE_DIR);
    let copy = copy_dir(dir, CONVERTING, format.version);
    fs::create_dir(&copy)?;
    for name in files_in(&state)? {
        let [from, to] = [&state, &copy].map(|folder| folder.join(&name));
        let is_table = to.extension().is_some_and(|extension| extension == "sst");
        // Some file systems have no hard links.
        if !is_table || fs::hard_link(&from, &to).is_err() {
            fs::copy(&from, &to)?;
            File::open(&to)?.sync_all()?;
        }
    }
    conversions.iter().try_for_each(|conversion| conversion(&copy)).map_err(io::Error::other)?;
    sync_dir(&copy)?;
    sync_dir(&state)?;
    write_synced(&dir.join(NEXT_FORMAT), format.text().as_bytes())
}

/// Puts the copy in the format that FORMAT names in the place of the old files, and removes copies in other formats. Every
/// step can be repeated.
fn settle(dir: &Path, version: u32) -> io::Result<()> {
    let state = dir.join(STATE_DIR);
    let [converting, converted] = [CONVERTING, CONVERTED].map(|name| copy_dir(dir, name, version));
    if converting.exists() {
        sync_dir(dir)?; // FORMAT must be durable before the old rows are removed
        files_in(&state)?.iter().try_for_each(|name| fs::remove_file(state.join(name)))?;
        sync_dir(&state)?;
        rename_synced(&converting, &converted)?;
    }
    if converted.exists() {
        files_in(&converted)?
            .iter()
            .try_for_each(|name| fs::rename(converted.join(name), state.join(name)))?;
        sync_dir(&state)?;
        fs::remove_dir(&converted)?;
    }
    for entry in fs::read_dir(&state)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with(CONVERTING) {
            remove_dir(&entry.path())?;
        }
    }
    let next_format = dir.join(NEXT_FORMAT);
    if next_format.exists() { fs::remove_file(next_format) } else { Ok(()) }
}

/// Lists the files of RocksDB. It has no folders, so any folder is a copy or belongs to the file system.
fn files_in(folder: &Path) -> io::Result<Vec<OsString>> {
    let entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    Ok(entries.iter().filter(|entry| !entry.path().is_dir()).map(fs::DirEntry::file_name).collect())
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

    fn has_remains(dir: &Path) -> bool {
        [copy_dir(dir, CONVERTING, NEXT), copy_dir(dir, CONVERTED, NEXT), dir.join(NEXT_FORMAT)]
            .iter()
            .any(|it| it.exists())
    }

    #[track_caller]
    fn assert_is_old(dir: &Path) {
        let state = open(dir).expect("the previous program opens it").state;
        assert_eq!(state.get(Table::Events, &ROW), Ok(Some(ROW)));
        assert!(!has_remains(dir));
    }

    #[track_caller]
    fn assert_is_new(dir: &Path) {
        assert!(matches!(open(dir), Err(OpenError::OtherVersion { found: NEXT, .. })));
        assert_eq!(next_format::event(&dir.join(STATE_DIR), &ROW).as_deref(), Some(&*ROW));
        assert!(!has_remains(dir));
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
    fn a_conversion_keeps_a_link_to_another_disk_and_the_copies_of_an_operator() {
        let (dir, format) = filled();
        let dir = dir.path();
        let disk = tempfile::tempdir().expect("a directory");
        fs::rename(dir.join(STATE_DIR), disk.path().join("rows")).expect("moved");
        std::os::unix::fs::symlink(disk.path().join("rows"), dir.join(STATE_DIR)).expect("linked");
        let others = [format!("state.{NEXT}"), "state.20270104".into(), "state/lost+found".into()]
            .map(|name| dir.join(name));
        others.iter().try_for_each(fs::create_dir).expect("created");
        convert(dir, format, &with(next_format::convert)).expect("converted");
        assert_is_new(dir);
        assert!(dir.join(STATE_DIR).is_symlink() && others.iter().all(|other| other.exists()));
    }

    #[test]
    fn a_conversion_that_meets_a_full_disk_leaves_the_directory_to_the_previous_program() {
        let (dir, format) = filled();
        let fails = |copy: &Path| next_format::convert(copy).and(Err(StateError("No space left".into())));
        let error = convert(dir.path(), format, &with(fails)).expect_err("it fails").to_string();
        assert!(error.contains("No space left") && error.contains("previous program"), "{error}");
        assert!(!has_remains(dir.path()), "the space is free again");
        assert_is_old(dir.path());
    }

    #[test]
    fn a_conversion_that_is_killed_after_any_step_is_discarded_or_completed() {
        for steps in 0..=6 {
            let (dir, old) = filled();
            let dir = dir.path();
            let new = Format { version: NEXT, ..old.clone() };
            let state = dir.join(STATE_DIR);
            let [converting, converted] = [CONVERTING, CONVERTED].map(|name| copy_dir(dir, name, NEXT));
            let move_up = |name: &OsString| fs::rename(converted.join(name), state.join(name));
            let rest: [&dyn Fn() -> io::Result<()>; 6] = [
                &|| fs::rename(dir.join(NEXT_FORMAT), dir.join(FORMAT)),
                &|| fs::remove_file(state.join("CURRENT")),
                &|| files_in(&state)?.iter().try_for_each(|name| fs::remove_file(state.join(name))),
                &|| fs::rename(&converting, &converted),
                &|| move_up(&"CURRENT".into()),
                &|| files_in(&converted)?.iter().try_for_each(move_up),
            ];
            prepare(dir, &new, &[next_format::convert]).expect("prepared");
            rest[..steps].iter().try_for_each(|step| step()).expect("done");
            if steps == 0 {
                assert_is_old(dir);
            }
            let found = if steps == 0 { old } else { new };
            assert_eq!(needs_conversion(dir, &found), steps > 0);
            convert(dir, found, &with(next_format::convert)).expect("the new program opens it");
            assert_is_new(dir);
        }
    }
}

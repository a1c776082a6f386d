//! The files of an export, in a zip file or in a folder. A name that the export contains is only ever looked up in the list
//! of these files, so it never becomes a path.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, BufReader, Read, Seek};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use anyhow::{Context, Result, anyhow, ensure};
use unicode_normalization::UnicodeNormalization;
use walkdir::WalkDir;
use zip::ZipArchive;

use super::limits::{DEPTH_MAX, FILES_MAX, UNPACKED_BYTES_FREE, UNPACKED_RATIO_MAX};

pub(super) struct Archive {
    zip: Option<Mutex<ZipArchive<BufReader<File>>>>,
    files: BTreeMap<String, Entry>,
}

struct Entry {
    size: u64,
    location: Location,
}

enum Location {
    Zip(usize),
    Disk(PathBuf),
}

impl Archive {
    /// Opens a zip file, a folder, or a file of JSON Lines with the folder `data` next to it.
    pub(super) fn open(path: &Path) -> Result<Self> {
        let mut archive = Self { zip: None, files: BTreeMap::new() };
        if path.metadata()?.is_dir() {
            archive.add_folder(path, path)?;
        } else if is_json(path) {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            archive.add(
                &name,
                Entry { size: path.metadata()?.len(), location: Location::Disk(path.to_owned()) },
            )?;
            let data = path.with_file_name("data");
            if data.is_dir() {
                archive.add_folder(&data, &path.with_file_name(""))?;
            }
        } else {
            archive.add_zip(File::open(path)?)?;
        }
        Ok(archive)
    }

    /// Symbolic links are left out, because they could lead to any file of the machine.
    fn add_folder(&mut self, folder: &Path, base: &Path) -> Result<()> {
        for entry in WalkDir::new(folder).max_depth(DEPTH_MAX + 2) {
            let entry = entry?;
            if entry.file_type().is_file() {
                let name = entry.path().strip_prefix(base)?.to_string_lossy().into_owned();
                self.add(
                    &name,
                    Entry { size: entry.metadata()?.len(), location: Location::Disk(entry.into_path()) },
                )?;
            }
        }
        Ok(())
    }

    fn add_zip(&mut self, file: File) -> Result<()> {
        let unpacked_max = file.metadata()?.len().saturating_mul(UNPACKED_RATIO_MAX) + UNPACKED_BYTES_FREE;
        let mut zip = ZipArchive::new(BufReader::new(file)).map_err(|error| {
            anyhow!("it is not a zip file, or it is cut off ({error}); unpack any other archive, and name its folder")
        })?;
        let mut unpacked = 0_u64;
        for index in 0..zip.len() {
            let file = zip.by_index_raw(index)?;
            unpacked = unpacked.saturating_add(file.size());
            ensure!(
                unpacked <= unpacked_max,
                "it unpacks to more than {UNPACKED_RATIO_MAX} times its size; if you trust it, unpack it and name the folder"
            );
            if file.is_file() {
                // Slack writes UTF-8 without the flag for it.
                let name = String::from_utf8_lossy(file.name_raw()).replace('\\', "/");
                self.add(&name, Entry { size: file.size(), location: Location::Zip(index) })?;
            }
        }
        self.zip = Some(Mutex::new(zip));
        Ok(())
    }

    fn add(&mut self, name: &str, entry: Entry) -> Result<()> {
        ensure!(name.matches('/').count() <= DEPTH_MAX, "{name:?} is in more than {DEPTH_MAX} folders");
        ensure!(self.files.len() < FILES_MAX, "it has more than {FILES_MAX} files");
        let is_of_macos = |part: &str| part == "__MACOSX" || part.starts_with("._");
        if !name.split('/').any(is_of_macos) {
            self.files.insert(normal(name), entry);
        }
        Ok(())
    }

    /// The names of the files that begin like this, in order.
    pub(super) fn names(&self, start: &str) -> impl Iterator<Item = &str> + use<'_> {
        let start = normal(start);
        self.files
            .range(start.clone()..)
            .map(|(name, _)| name.as_str())
            .take_while(move |name| name.starts_with(&start))
    }

    /// The name of the file that begins like this, unless there are several.
    pub(super) fn only(&self, start: &str) -> Option<&str> {
        let mut names = self.names(start);
        names.next().filter(|_| names.next().is_none())
    }

    /// The size of a file; `None` if there is no such file.
    pub(super) fn size(&self, name: &str) -> Option<u64> {
        self.files.get(&normal(name)).map(|entry| entry.size)
    }

    /// Passes the contents of a file to `read`. They end at the declared size, and the last read checks a zip file's checksum.
    pub(super) fn read<T>(&self, name: &str, read: impl FnOnce(&mut dyn Read) -> Result<T>) -> Result<T> {
        let entry = self.files.get(&normal(name)).with_context(|| format!("{name:?} is missing"))?;
        let unreadable = || format!("cannot read {name:?}");
        match &entry.location {
            Location::Disk(path) => read(&mut File::open(path).with_context(unreadable)?),
            Location::Zip(index) => {
                let mut zip = self
                    .zip
                    .as_ref()
                    .expect("it has listed the file")
                    .lock()
                    .unwrap_or_else(PoisonError::into_inner);
                read(&mut zip.by_index(*index).with_context(unreadable)?.take(entry.size.saturating_add(1)))
            }
        }
    }

    /// Returns a file that can be read again, and while other files are read.
    pub(super) fn extract(&self, name: &str) -> Result<File> {
        if let Some(Entry { location: Location::Disk(path), .. }) = self.files.get(&normal(name)) {
            return Ok(File::open(path)?);
        }
        let mut copy = tempfile::tempfile()?;
        self.read(name, |file| Ok(io::copy(file, &mut copy)?))?;
        copy.rewind()?;
        Ok(copy)
    }
}

/// macOS decomposes the letters of a name when it unpacks an archive.
pub(super) fn normal(name: &str) -> String {
    let name = name.trim_start_matches("./");
    if name.is_ascii() { name.to_owned() } else { name.nfc().collect() }
}

pub(super) fn is_json(path: &Path) -> bool {
    path.extension().is_some_and(|it| it.eq_ignore_ascii_case("jsonl") || it.eq_ignore_ascii_case("json"))
}

//! Temporary directories, and file operations whose errors name the file.

use std::fs::{self, File};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};
use std::{env, io, mem, process};

use anyhow::{Context, Result};
use serde::de::DeserializeOwned;

/// A temporary directory that is removed when the value is dropped.
pub struct Folder(PathBuf);

impl Folder {
    /// Creates a directory. The process id and a counter make its name unique.
    pub fn new() -> Result<Self> {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let name = format!("throng-rig-{}-{}", process::id(), COUNT.fetch_add(1, Ordering::Relaxed));
        let path = env::temp_dir().join(name);
        let _ = fs::remove_dir_all(&path); // a killed process with the same id may have left it
        create_dir(path).map(Self)
    }

    /// Returns the path and leaves the directory in place.
    pub fn keep(mut self) -> PathBuf {
        let path = mem::take(&mut self.0);
        mem::forget(self);
        path
    }

    /// Writes a file in the directory. Returns its path, as an argument for a program.
    pub fn write(&self, name: &str, text: &str) -> Result<String> {
        let path = self.join(name);
        write(&path, text).map(|()| path.display().to_string())
    }
}

impl Deref for Folder {
    type Target = Path;

    fn deref(&self) -> &Path {
        &self.0
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0); // if this fails, the system removes the files later
    }
}

/// Runs an operation on a path, and adds the path to its error.
pub fn at<T>(path: impl AsRef<Path>, operation: impl FnOnce(&Path) -> io::Result<T>) -> Result<T> {
    operation(path.as_ref()).with_context(|| path.as_ref().display().to_string())
}

/// Reads a text.
pub fn read(path: impl AsRef<Path>) -> Result<String> {
    at(path, |path| fs::read_to_string(path))
}

/// Reads JSON.
pub fn json<T: DeserializeOwned>(path: impl AsRef<Path>) -> Result<T> {
    at(path, |path| Ok(serde_json::from_slice(&fs::read(path)?)?))
}

/// Creates or replaces a file.
pub fn write(path: impl AsRef<Path>, contents: impl AsRef<[u8]>) -> Result<()> {
    at(path, |path| fs::write(path, contents))
}

/// Opens a new or emptied file for writing.
pub fn create(path: impl AsRef<Path>) -> Result<File> {
    at(path, |path| File::create(path))
}

/// Creates a directory with its parents, and returns its absolute path.
pub fn create_dir(path: impl AsRef<Path>) -> Result<PathBuf> {
    at(path, |path| fs::create_dir_all(path).and_then(|()| path.canonicalize()))
}

/// The paths in a directory, sorted.
pub fn entries(folder: impl AsRef<Path>) -> Result<Vec<PathBuf>> {
    let mut paths: Vec<_> = at(folder, Path::read_dir)?.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    Ok(paths)
}

/// The paths of all files and directories below a directory.
pub fn tree(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut paths = entries(folder)?;
    for inner in paths.clone().iter().filter(|path| path.is_dir()) {
        paths.extend(tree(inner)?);
    }
    Ok(paths)
}

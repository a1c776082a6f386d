//! Lists the files of the chat app, to be embedded in the binary.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// Where the chat app's build writes its files. They are committed, so that `cargo build` needs no Node.js.
const DIST: &str = "../../clients/chat/dist";

fn main() -> io::Result<()> {
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo sets it")).join(DIST);
    let mut files = Vec::new();
    if root.exists() {
        println!("cargo::rerun-if-changed={DIST}");
        find(&root, &mut files)?;
    } else {
        println!("cargo::rerun-if-changed=build.rs");
    }
    files.sort();
    let mut list = String::from("&[\n");
    for file in &files {
        let name = file.strip_prefix(&root).expect("found below it").to_string_lossy();
        writeln!(list, "({name:?}, include_bytes!({:?})),", file.to_string_lossy())
            .expect("a string has room");
    }
    list.push(']');
    fs::write(PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it")).join("chat.rs"), list)
}

/// Collects all files below a directory, except hidden ones.
fn find(dir: &Path, files: &mut Vec<PathBuf>) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with('.') {
            continue;
        }
        match entry.file_type()?.is_dir() {
            true => find(&entry.path(), files)?,
            false => files.push(entry.path()),
        }
    }
    Ok(())
}

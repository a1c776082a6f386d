//! Copies the source of quinn-proto to `OUT_DIR` and applies the patch.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// The version in `Cargo.toml`, as cargo names its folder.
const ORIGINAL: &str = "quinn-proto-0.11.19";

/// Names the crate's folder if it is not in cargo's home, for example after `cargo vendor`.
const SOURCE: &str = "THRONG_QUINN_PROTO_SOURCE";

const PATCH: &str = include_str!("idle-memory.patch");

fn main() -> Result<()> {
    println!("cargo::rerun-if-env-changed={SOURCE}");
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or("cargo sets OUT_DIR")?);
    let original = find().ok_or(format!("{ORIGINAL} is not in cargo's home; set {SOURCE} to its folder"))?;
    copy(&original.join("src"), &out.join("src"))?;
    for part in PATCH.split("\n--- a/").skip(1) {
        let (name, hunks) = part.split_once('\n').ok_or("a file without hunks")?;
        let patched = apply(&fs::read_to_string(out.join(name))?, hunks);
        fs::write(out.join(name), patched.ok_or(format!("the patch does not fit {name}"))?)?;
    }
    // `include!` allows no inner attributes. These are only lints and documentation.
    let root = fs::read_to_string(out.join("src/lib.rs"))?;
    let is_inner = |line: &str| line.starts_with("#![") || line.starts_with("//!");
    let root: String = root.split_inclusive('\n').filter(|line| !is_inner(line)).collect();
    Ok(fs::write(out.join("src/lib.rs"), root)?)
}

/// Returns the folder of the original. Cargo unpacks all dependencies before it runs a build script.
fn find() -> Option<PathBuf> {
    if let Some(folder) = env::var_os(SOURCE) {
        return Some(folder.into());
    }
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(env::home_dir()?.join(".cargo")))?;
    let registries = fs::read_dir(home.join("registry/src")).ok()?.flatten();
    registries.map(|registry| registry.path().join(ORIGINAL)).find(|folder| folder.is_dir())
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        match entry.file_type()?.is_dir() {
            true => copy(&entry.path(), &to.join(entry.file_name()))?,
            false => fs::write(to.join(entry.file_name()), fs::read(entry.path())?)?,
        }
    }
    Ok(())
}

/// Applies the hunks of a unified diff. Returns `None` unless every line is exactly where the diff expects it.
fn apply(original: &str, hunks: &str) -> Option<String> {
    let old = original.lines().collect::<Vec<_>>();
    let mut new = Vec::new();
    let mut at = 0;
    for line in hunks.lines().skip_while(|line| !line.starts_with("@@")) {
        if let Some(range) = line.strip_prefix("@@ -") {
            let start = range.split([',', ' ']).next()?.parse::<usize>().ok()?.checked_sub(1)?;
            new.extend(old.get(at..start)?);
            at = start;
            continue;
        }
        let (mark, text) = line.split_at_checked(1).unwrap_or((" ", ""));
        if mark != "+" {
            old.get(at).filter(|found| **found == text)?;
            at += 1;
        }
        if mark != "-" {
            new.push(text);
        }
    }
    new.extend(&old[at..]);
    Some(new.join("\n") + "\n")
}

//! Embeds the files of a folder in a program.
//!
//! A build script could list them too, but cargo compiles all of a package again when its script runs. With a macro, only the
//! target that calls it depends on the files.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use proc_macro::TokenStream;

/// Expands to a `&[(&str, &[u8])]` with the path and the contents of each file below a folder, except hidden ones. The
/// argument is a plain string literal: the path of the folder from the caller's `Cargo.toml`.
///
/// The caller is compiled again when one of these files changes or disappears. A new file alone does not cause that, but
/// the change of the file that refers to it does.
#[proc_macro]
pub fn folder(path: TokenStream) -> TokenStream {
    let package = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    let root = package.join(path.to_string().trim_matches('"'));
    let code = list(&root).unwrap_or_else(|error| {
        format!("compile_error!({:?})", format!("cannot embed {}: {error}", root.display()))
    });
    code.parse().expect("names and paths are escaped")
}

fn list(root: &Path) -> io::Result<String> {
    let mut files = Vec::new();
    find(root, &mut files)?;
    // Without any file, nothing would make cargo compile the caller again.
    if files.is_empty() {
        return Err(io::Error::other("it has no files"));
    }
    files.sort();
    let mut list = String::from("&[");
    for file in &files {
        let name = file.strip_prefix(root).expect("found below it").to_string_lossy();
        write!(list, "({name:?}, include_bytes!({:?})),", file.to_string_lossy()).expect("a string has room");
    }
    Ok(list + "]")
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

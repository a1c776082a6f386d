//! Embeds the files of a folder, and the id of the commit, in a program.
//!
//! A build script could do this too, but cargo compiles all of a package again when its script runs. With a macro, only the
//! target that calls it depends on the files.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

use proc_macro::TokenStream;

/// Expands to a `&[(&str, &[u8])]` with the path and the contents of each file below a folder, except hidden ones. The
/// argument is a plain string literal: the path of the folder from the caller's `Cargo.toml`.
///
/// The caller is compiled again when one of these files changes or disappears. A new file alone does not cause that, but
/// the change of the file that refers to it does.
#[proc_macro]
pub fn folder(path: TokenStream) -> TokenStream {
    let root = resolve(&path);
    let code = list(&root).unwrap_or_else(|error| {
        format!("compile_error!({:?})", format!("cannot embed {}: {error}", root.display()))
    });
    code.parse().expect("names and paths are escaped")
}

/// Expands to the abbreviated id of the commit of a git clone, with `-dirty` if tracked files have changes, or to `"unknown"`.
/// The argument is the path of the clone, as for [`folder!`].
///
/// The caller is compiled again after a commit or a checkout.
#[proc_macro]
pub fn commit(path: TokenStream) -> TokenStream {
    let root = resolve(&path);
    let git = |args: &[&str]| {
        // Without GIT_DIR, sources that were unpacked in another clone would get its commit.
        let output =
            Command::new("git").current_dir(&root).env("GIT_DIR", ".git").args(args).output().ok()?;
        output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
    };
    let id =
        git(&["describe", "--always", "--dirty", "--abbrev=8", "--exclude=*"]).unwrap_or("unknown".into());
    let mut code = String::new();
    for name in ["HEAD", "logs/HEAD"] {
        let file = git(&["rev-parse", "--git-path", name]).map(|file| root.join(file));
        if let Some(file) = file.filter(|file| file.is_file()) {
            code += &format!("const _: &[u8] = include_bytes!({:?});", file.to_string_lossy());
        }
    }
    format!("{{ {code} {id:?} }}").parse().expect("the id and the paths are escaped")
}

fn resolve(path: &TokenStream) -> PathBuf {
    let package = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    package.join(path.to_string().trim_matches('"'))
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

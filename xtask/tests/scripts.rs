//! `./x` and its scripts on machines that lack something, and after an interruption.

use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;
use std::process::{Command, Output};

use throng_rig::file::{self, Folder};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

fn script(name: &str) -> Command {
    let mut command = Command::new("/bin/bash");
    command.arg(Path::new(ROOT).join(name));
    command
}

fn write_program(folder: &Folder, name: &str, body: &str) {
    let path = folder.write(name, &format!("#!/bin/sh\n{body}\n")).expect("a file");
    fs::set_permissions(path, Permissions::from_mode(0o755)).expect("our own file");
}

/// The lines of standard error, after checking the exit code.
fn errors(output: &Output, code: i32) -> Vec<&str> {
    assert_eq!(output.status.code(), Some(code), "{output:?}");
    str::from_utf8(&output.stderr).expect("text").lines().collect()
}

#[test]
fn a_user_without_a_compiler_or_root_gets_one_sentence_and_a_command() {
    let tools = Folder::new().expect("a folder");
    symlink("/usr/bin/dirname", tools.join("dirname")).expect("a link");
    write_program(&tools, "id", "echo 1000");
    write_program(&tools, "flock", "exit 0");
    write_program(&tools, "apt-get", "exit 1");

    let output = script("x").arg("run").env("PATH", &*tools).output().expect("bash starts");

    let [sentence, command] = errors(&output, 2)[..] else { panic!("{output:?}") };
    assert!(sentence.contains("needs root"), "{sentence}");
    assert!(command.contains("sudo apt-get install --no-install-recommends g++"), "{command}");
}

#[test]
fn a_cache_that_cannot_be_written_gets_one_sentence_and_a_command() {
    let output = script("x").arg("rocksdb").env("THRONG_CACHE", "/proc/cache").output().expect("bash starts");

    let [sentence, command] = errors(&output, 2)[..] else { panic!("{output:?}") };
    assert!(sentence.contains("may not write to /proc/cache"), "{sentence}");
    assert!(command.contains("chown"), "{command}");
}

#[test]
fn an_interrupted_build_of_rocksdb_keeps_its_finished_units() {
    let sources = Folder::new().expect("a folder");
    let out = Folder::new().expect("a folder");
    let names = ["db/a.cc", "db/b.cc", "db/c.cc", "logging/a.cc", "logging/b.cc", "logging/c.cc"];
    for folder in ["rocksdb/db", "rocksdb/logging"] {
        file::create_dir(sources.join(folder)).expect("a folder");
    }
    // All texts have the same length, so that each file stays in its unit.
    let write = |name: &str, text: &str| sources.write(&format!("rocksdb/{name}"), text).expect("a file");
    sources.write("rocksdb_lib_sources.txt", &(names.join("\n") + "\n")).expect("a file");
    sources.write("build_version.cc", "").expect("a file");
    let build =
        || script("xtask/rocksdb.sh").args([&*sources, &*sources, &*out]).output().expect("bash starts");

    for name in names {
        write(name, if name == "logging/c.cc" { "#error\n" } else { "//good\n" });
    }
    assert!(!build().status.success());
    assert!(!out.join("librocksdb.a").exists());

    // The second build succeeds only if it compiles the missing unit, and no other.
    for name in names {
        write(name, if name == "logging/c.cc" { "//good\n" } else { "#error\n" });
    }
    let output = build();
    assert!(output.status.success() && out.join("librocksdb.a").exists(), "{output:?}");
}

#[test]
fn the_progress_of_cargo_hides_no_message_and_no_failure() {
    let tools = Folder::new().expect("a folder");
    let cargo = r"echo '{}'
printf '   Compiling a v1\n    Building [=>   ] 1/9: a   \r      \rerror: it is wrong\n\n  help\n' >&2
exit 101";
    write_program(&tools, "cargo", cargo);
    let path = format!("{}:/usr/bin:/bin", tools.display());

    let output = script("xtask/cargo.sh").arg("build").env("PATH", path).output().expect("bash starts");

    let messages = Vec::from_iter(errors(&output, 101).into_iter().filter(|line| !line.starts_with("./x:")));
    assert_eq!(messages, ["error: it is wrong", "", "  help"]);
    assert_eq!(output.stdout, b"{}\n");
}

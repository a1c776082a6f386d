//! `./x` and its scripts on machines that lack something, and after an interruption.

use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Command, Output};

use throng_rig::file::{self, Folder};
use throng_rig::process::{Process, signal};
use throng_rig::wait::{PATIENCE, wait, wait_for};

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
fn a_user_with_another_rust_and_without_rustup_gets_one_sentence_and_a_command() {
    let tools = Folder::new().expect("a folder");
    for name in ["dirname", "sed"] {
        symlink(Path::new("/usr/bin").join(name), tools.join(name)).expect("a link");
    }
    for name in ["flock", "c++", "cargo"] {
        write_program(&tools, name, "exit 0");
    }
    write_program(&tools, "rustc", "echo rustc 1.63.0");
    let mut x = script("x");
    x.arg("run").env("PATH", &*tools).env("HOME", &*tools).env("LIBCLANG_PATH", "/");

    let output = x.output().expect("bash starts");

    let [sentence, command] = errors(&output, 2)[..] else { panic!("{output:?}") };
    assert!(sentence.contains("install rustup"), "{sentence}");
    assert!(command.contains("apt-get install curl && curl"), "{command}");
}

#[test]
fn a_cache_that_cannot_be_written_gets_one_sentence_and_a_command() {
    let output = script("x").arg("rocksdb").env("THRONG_CACHE", "/proc/cache").output().expect("bash starts");

    let [sentence, command] = errors(&output, 2)[..] else { panic!("{output:?}") };
    assert!(sentence.contains("may not write to /proc/cache"), "{sentence}");
    assert!(command.contains("chown"), "{command}");
}

/// One source for each unit of RocksDB.
const SOURCES: [&str; 6] = ["db/a.cc", "db/b.cc", "db/c.cc", "logging/a.cc", "logging/b.cc", "logging/c.cc"];

/// Creates a crate that is laid out as that of RocksDB.
fn rocksdb_crate() -> Folder {
    let sources = Folder::new().expect("a folder");
    for folder in ["rocksdb/db", "rocksdb/logging"] {
        file::create_dir(sources.join(folder)).expect("a folder");
    }
    for name in SOURCES {
        sources.write(&format!("rocksdb/{name}"), "//good\n").expect("a file");
    }
    sources.write("rocksdb_lib_sources.txt", &(SOURCES.join("\n") + "\n")).expect("a file");
    sources.write("build_version.cc", "").expect("a file");
    sources
}

#[test]
fn ctrl_c_stops_the_compilers_of_rocksdb() {
    let sources = rocksdb_crate();
    let tools = Folder::new().expect("a folder");
    let pid_file = tools.join("pid");
    write_program(&tools, "c++", &format!("echo $$ >{}; exec sleep 200", pid_file.display()));
    let path = format!("{}:{}", tools.display(), std::env::var("PATH").expect("it is set"));
    let mut command = script("xtask/rocksdb.sh");
    command.args([&*sources, &*sources, &*tools]).env("PATH", path).process_group(0);
    let build = Process::start_quiet(&mut command).expect("bash starts");
    let read_pid = || fs::read_to_string(&pid_file).ok()?.trim().parse::<u32>().ok();
    let compiler = wait_for("a compiler starts", PATIENCE, read_pid).expect("in time");

    signal(-i64::from(build.id()), "INT").expect("the group exists");

    // A process that has ended has no program, even before its parent has waited for it.
    wait("it ends", PATIENCE, || fs::read_link(format!("/proc/{compiler}/exe")).is_err()).expect("in time");
}

#[test]
fn an_interrupted_build_of_rocksdb_keeps_its_finished_units() {
    let sources = rocksdb_crate();
    let out = Folder::new().expect("a folder");
    // All texts have the same length, so that each file stays in its unit.
    let write = |name: &str, text: &str| sources.write(&format!("rocksdb/{name}"), text).expect("a file");
    let build =
        || script("xtask/rocksdb.sh").args([&*sources, &*sources, &*out]).output().expect("bash starts");

    write("logging/c.cc", "#error\n");
    assert!(!build().status.success());
    assert!(!out.join("librocksdb.a").exists());

    // The second build succeeds only if it compiles the missing unit, and no other.
    for name in SOURCES {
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

#[test]
fn only_the_test_programs_of_the_quick_build_lose_their_optimisation() {
    let is_lowered = |arguments: &str| {
        let output =
            script("xtask/rustc.sh").arg("echo").args(arguments.split(' ')).output().expect("bash starts");
        output.stdout.ends_with(b" -Copt-level=0\n")
    };
    assert!(is_lowered("lib.rs -C opt-level=1 -C embed-bitcode=no --test"));
    assert!(!is_lowered("lib.rs -C opt-level=1 -C embed-bitcode=no"));
    assert!(!is_lowered("lib.rs -C opt-level=3 -C embed-bitcode=no --test"));
}

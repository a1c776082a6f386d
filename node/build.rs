//! Gives the program the same native libraries however it is built. The load generator uses this script too.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

/// libstdc++ calls this for `std::random_device`. glibc has it only from 2.36 on, which would exclude Ubuntu 22.04.
const ARC4RANDOM: &str = r#"
#include <stdlib.h>
#include <unistd.h>
__attribute__((visibility("hidden"))) unsigned arc4random(void) {
    unsigned value;
    if (getentropy(&value, sizeof value) != 0) abort();
    return value;
}
"#;

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-env-changed=RUSTC_LINKER");
    let folder = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    link_statically(&folder)
}

/// Links the C++ library and the unwinder statically, so that the program needs only glibc (docs/decisions/0061).
///
/// rustc asks for `-lstdc++` and `-lgcc_s` by name, so `-static-libstdc++` has no effect. Instead, the linker finds two scripts
/// with those names first, and they lead to the archives.
fn link_statically(folder: &Path) -> io::Result<()> {
    // Some distributions have a separate package for the archive. Without it, only `./x package` fails.
    if !["libstdc++.a", "libgcc_eh.a"].into_iter().all(is_installed) {
        return Ok(());
    }
    fs::write(folder.join("arc4random.c"), ARC4RANDOM)?;
    run(compiler().current_dir(folder).args(["-O2", "-fPIC", "-c", "arc4random.c"]))?;
    fs::write(folder.join("libstdc++.so"), "INPUT(arc4random.o -l:libstdc++.a)\n")?;
    fs::write(folder.join("libgcc_s.so"), "GROUP(-lgcc_eh -lgcc)\n")?;
    println!("cargo::rustc-link-arg-bins=-L{}", folder.display());
    Ok(())
}

fn run(command: &mut Command) -> io::Result<()> {
    let has_succeeded = command.status()?.success();
    has_succeeded.then_some(()).ok_or_else(|| io::Error::other(format!("{command:?} has failed")))
}

fn is_installed(archive: &str) -> bool {
    let found = compiler().arg(format!("-print-file-name={archive}")).output();
    found.is_ok_and(|found| Path::new(String::from_utf8_lossy(&found.stdout).trim()).is_file())
}

fn compiler() -> Command {
    Command::new(env::var_os("RUSTC_LINKER").unwrap_or_else(|| "cc".into()))
}

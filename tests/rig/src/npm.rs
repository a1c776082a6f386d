//! npm packages. Those for foreign clients and for servers in benchmarks are downloaded once into the cache, and those
//! of this repository are installed and built in their folders.

use std::env::consts::ARCH;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::file;
use crate::process::run;
use crate::python::made_once;

const BUN: &str = "1.5.0";

/// The folder of the TypeScript SDK.
pub const SDK: &str = "clients/typescript";

/// Path of the `node_modules` directory that contains `NAME@VERSION` and its dependencies.
pub fn modules(package: &str) -> Result<PathBuf> {
    let folder = made_once(&format!("npm-{}", package.replace('/', "-")), |folder| {
        let mut npm = Command::new("npm");
        npm.args(["install", "--silent", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix"]);
        run(npm.arg(folder).arg(package))
    })?;
    Ok(folder.join("node_modules"))
}

/// npm in a package of this repository.
pub fn command(package: &Path) -> Command {
    let mut command = Command::new("npm");
    command.current_dir(package);
    command
}

/// Installs the locked dependencies of a package of this repository, unless they are installed. `npm ci` begins by
/// deleting `node_modules`, which another step may be using.
pub fn install(package: &Path) -> Result<()> {
    let _lock = lock(package)?;
    let wanted = file::read(package.join("package-lock.json"))?;
    // This copy is written last, so an interrupted installation is repeated.
    let installed = package.join("node_modules/.installed-lock.json");
    if fs::read_to_string(&installed).is_ok_and(|text| text == wanted) {
        return Ok(());
    }
    run(command(package).args(["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--silent"]))?;
    file::write(installed, wanted)
}

/// Builds `dist/` of the TypeScript SDK, unless it is up to date. Several steps may call this at the same time.
pub fn build_sdk() -> Result<()> {
    let package = Path::new(SDK);
    install(package)?;
    let _lock = lock(package)?;
    run(command(package).args(["run", "--silent", "build"]))
}

/// Waits until no other step installs or builds a package, and keeps them out until the result is dropped.
fn lock(package: &Path) -> Result<File> {
    file::at(package.join("package.json"), |path| {
        let manifest = File::open(path)?;
        manifest.lock()?;
        Ok(manifest)
    })
}

/// Path of Bun, a JavaScript runtime that includes LSQUIC.
pub fn bun() -> Result<PathBuf> {
    let name = format!("@oven/bun-linux-{}", if ARCH == "x86_64" { "x64" } else { ARCH });
    Ok(modules(&format!("{name}@{BUN}"))?.join(name).join("bin/bun"))
}

//! npm packages for foreign clients and for servers in benchmarks. They are downloaded once into the cache.

use std::env::consts::ARCH;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::process::run;
use crate::python::made_once;

const BUN: &str = "1.4.5";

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

/// Installs the locked dependencies of a package of this repository.
pub fn install(package: &Path) -> Result<()> {
    run(command(package).args(["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--silent"]))
}

/// Path of Bun, a JavaScript runtime that includes LSQUIC.
pub fn bun() -> Result<PathBuf> {
    let name = format!("@oven/bun-linux-{}", if ARCH == "x86_64" { "x64" } else { ARCH });
    Ok(modules(&format!("{name}@{BUN}"))?.join(name).join("bin/bun"))
}

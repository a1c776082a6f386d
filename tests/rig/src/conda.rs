//! Programs from conda-forge. They are downloaded once into the cache.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};

use crate::process::run;
use crate::python::made_once;

/// The directory with the programs of these packages, each given as `NAME=VERSION`.
pub fn programs(packages: &[&str]) -> Result<PathBuf> {
    let folder = made_once(&packages.join("-"), |folder| {
        let mut install = Command::new("micromamba");
        install.args(["create", "--yes", "--quiet", "--channel", "conda-forge"]).args(packages);
        run(install.arg("--prefix").arg(folder.join("env")))
            .with_context(|| format!("this check needs micromamba, to install {}", packages.join(", ")))
    })?;
    Ok(folder.join("env/bin"))
}

//! `./x advisories`: cargo-deny checks our dependencies against a clone of RustSec's database, if there is one.

use std::env;
use std::path::{PathBuf, absolute};
use std::process::Command;

use anyhow::Result;
use throng_rig::conda;
use throng_rig::file::{self, Folder};
use throng_rig::process::{output_of, succeeds};
use throng_rig::tally::Tally;

const CARGO_DENY: &str = "cargo-deny=0.19.0";
const DATABASE: &str = "https://github.com/rustsec/advisory-db";

/// Without a database, nothing is counted. A wrong `RUSTSEC_DB` is a failure.
pub(crate) fn run() -> Result<Tally> {
    let usual = env::home_dir().map(|home| home.join(".cargo/advisory-db")).filter(|path| path.exists());
    let Some(clone) = env::var_os("RUSTSEC_DB").map(PathBuf::from).or(usual) else {
        println!("advisories were NOT checked; clone {DATABASE} to ~/.cargo/advisory-db, or set RUSTSEC_DB");
        return Ok(Tally::default());
    };
    let date = output_of(Command::new("git").arg("-C").arg(&clone).args(["log", "-1", "--format=%cs"]))?;
    println!("advisories up to {}", date.trim());
    // cargo-deny makes its own copy, which git takes from the clone.
    let folder = Folder::new()?;
    let section = format!("[advisories]\ndb-path = '{}'\ndb-urls = ['{DATABASE}']\n", folder.display());
    let config = folder.write("deny.toml", &file::read("deny.toml")?.replace("[advisories]\n", &section))?;
    let mut deny = Command::new(conda::programs(&[CARGO_DENY])?.join("cargo-deny"));
    deny.env("GIT_CONFIG_COUNT", "1").env("GIT_CONFIG_VALUE_0", DATABASE);
    deny.env("GIT_CONFIG_KEY_0", format!("url.{}.insteadOf", absolute(clone)?.display()));
    Ok(Tally::one(succeeds(deny.args(["--locked", "check", "--config", &config, "advisories"]))?))
}

//! Installs both programs from the last commit as someone without a checkout does, and runs them (docs/operate/install.md).

use std::env;
use std::process::Command;

use anyhow::{Result, ensure};
use throng_rig::file::Folder;
use throng_rig::http;
use throng_rig::process::{self, cargo};
use throng_rig::server::Server;
use throng_rig::tally::Tally;

use super::{line_of, tree};

/// What `./x` and `.cargo/config.toml` give to a build.
const OWN_VARIABLES: [&str; 3] = ["CFLAGS", "ROCKSDB_LIB_DIR", "ROCKSDB_STATIC"];

/// Compiles everything again, including RocksDB.
pub(crate) fn run() -> Result<Tally> {
    let root = Folder::new()?;
    let url = format!("file://{}", env::current_dir()?.display());
    let commit = line_of("git", &["rev-parse", "HEAD"])?;
    let mut install = cargo();
    install.args(["install", "--locked", "--git", &url, "--rev", &commit, "throng-node", "throng-loadgen"]);
    install.arg("--root").arg(&*root).arg("--target-dir").arg(root.join("target")).current_dir(&*root);
    for name in OWN_VARIABLES {
        install.env_remove(name);
    }
    process::run(&mut install)?;
    let programs = root.join("bin");
    for name in ["throng", "throng-loadgen"] {
        tree::glibc_minor(&line_of("objdump", &["-p", &programs.join(name).to_string_lossy()])?)?;
    }
    let node = Server::start(&programs.join("throng"), &[])?;
    ensure!(
        http::get(node.websocket(), "/")?.body.contains("<script"),
        "the program does not serve the chat app"
    );
    let mut guides = Command::new(env::current_exe()?);
    guides.args(["readme", "docs/use/http.md", "docs/use/files.md", "docs/operate/operations.md"]);
    Ok(Tally::one(process::succeeds(guides.env("THRONG_PROGRAMS", programs).env_remove("THRONG_BIN"))?))
}

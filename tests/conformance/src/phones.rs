//! `./x phones`: notifications through stand-ins for APNs and FCM. The checks are in `tests/conformance/phones`.

use std::process::Command;

use anyhow::Result;
use throng_rig::npm;
use throng_rig::options::Options;
use throng_rig::process::{counted, read_plain_line};
use throng_rig::programs::THRONG;
use throng_rig::tally::Tally;

/// Exact versions, so that failures are caused by our changes.
const JOSE: &str = "jose@6.3.3";
const APN: &str = "@parse/node-apn@8.2.0";
const FIREBASE: &str = "firebase-admin@14.7.0";

/// Notifies `--people N`.
pub fn run(args: &[String]) -> Result<Tally> {
    let people = Options::read(args, &["--people"])?.get("--people", 100_u64)?;
    let mut node = Command::new("node");
    node.arg("tests/conformance/phones/main.mjs").arg(people.to_string());
    node.env("THRONG_BIN", std::path::absolute(THRONG.build()?)?).env("JOSE_MODULES", npm::modules(JOSE)?);
    node.env("APN_MODULES", npm::modules(APN)?).env("FIREBASE_MODULES", npm::modules(FIREBASE)?);
    counted(&mut node, read_plain_line)
}

/// The long version.
pub fn night() -> Result<Tally> {
    run(&["--people", "10000"].map(str::to_owned))
}

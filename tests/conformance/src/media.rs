//! `./x media`: files with tus-js-client and a real S3 server. The checks are in `tests/conformance/media`.

use std::process::Command;

use anyhow::Result;
use throng_rig::options::Options;
use throng_rig::process::{counted, read_plain_line};
use throng_rig::programs::THRONG;
use throng_rig::tally::Tally;
use throng_rig::{conda, npm, seed};

/// Exact versions, so that failures are caused by our changes.
const SEAWEEDFS: &str = "seaweedfs=4.18";
const TUS: &str = "tus-js-client@4.3.1";
const AWS: &str = "aws4fetch@1.0.20";

/// Uploads `--mib N` with `--cuts N`, and kills a node at every `--stride N`-th step, from one that the seed chooses.
pub fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--mib", "--cuts", "--stride"])?;
    let stride = options.get("--stride", 12_u64)?.max(1);
    let numbers = [options.get("--mib", 64)?, options.get("--cuts", 6)?, 1 + seed::get()? % stride, stride];
    let mut node = Command::new("node");
    node.arg("tests/conformance/media/main.mjs").args(numbers.map(|number| number.to_string()));
    node.env("THRONG_BIN", std::path::absolute(THRONG.build()?)?)
        .env("WEED_BIN", conda::programs(&[SEAWEEDFS])?.join("weed"));
    node.env("TUS_MODULES", npm::modules(TUS)?).env("AWS_MODULES", npm::modules(AWS)?);
    counted(&mut node, read_plain_line)
}

/// The long version: 1 GiB with 20 cuts, and a kill at every step.
pub fn night() -> Result<Tally> {
    run(&["--mib", "1024", "--cuts", "20", "--stride", "1"].map(str::to_owned))
}

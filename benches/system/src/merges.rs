//! `./x bench merges`: how often merges rewrite a byte in a large state, and their CPU time, by the scale of the write buffers.

use std::process::Command;

use anyhow::{Context, Result};
use serde_json::Value;
use throng_rig::file::Folder;
use throng_rig::generator::number;
use throng_rig::options::Options;
use throng_rig::process::output_of;
use throng_rig::programs::READS;
use throng_rig::tally::Tally;
use throng_rig::{results, table};

/// The headings, the fields, and their units.
const COLUMNS: [(&str, &str, f64); 5] = [
    ("State, GB", "/state_bytes", 1e9),
    ("Flushed, GB", "/flushed_bytes", 1e9),
    ("Rewrites of a byte", "/rewrites", 1.0),
    ("ns for a merged byte", "/cpu_ns_per_merged_byte", 1.0),
    ("ns for a flushed byte, with its merges", "/cpu_ns_per_flushed_byte", 1.0),
];

pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--gb", "--scales"])?;
    let gb = options.given("--gb").unwrap_or("20");
    let scales = options.given("--scales").unwrap_or("1,8");
    let folder = Folder::new()?;
    let mut merges = Command::new(READS.build()?);
    merges.arg("merges").arg(folder.join("data")).args(["--gb", gb, "--scales", scales]);
    let result: Value = serde_json::from_str(&output_of(&mut merges)?).context("throng-reads")?;
    let mut rows = Vec::new();
    for row in result["rows"].as_array().context("throng-reads has printed no rows")? {
        let mut cells = vec![row["scale"].to_string()];
        for (_, field, unit) in COLUMNS {
            cells.push(format!("{:.1}", number(row, field)? / unit));
        }
        rows.push(cells);
    }
    let head = Vec::from_iter(["Scale"].into_iter().chain(COLUMNS.map(|(heading, ..)| heading)));
    println!("{}", table::markdown(&head, &rows));
    results::write("merges", result)?;
    Ok(Tally::one(true))
}

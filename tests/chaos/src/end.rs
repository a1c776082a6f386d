//! The end of a campaign: the error that stopped it, if any, its result file and its tally.

use std::time::Instant;

use anyhow::Result;
use serde_json::{Value, json};
use throng_rig::results;
use throng_rig::tally::Tally;

use super::{Extent, Programs};

/// Counts an early end as a failure. In the long form, also writes `benches/results/NAME.json` with `figures` (an
/// object), seed, commit, duration and tally.
pub(super) fn end(
    name: &str,
    options: &Extent,
    programs: &Programs,
    begin: Instant,
    outcome: Result<()>,
    mut tally: Tally,
    figures: Value,
) -> Result<Tally> {
    if let Err(reason) = &outcome {
        println!("chaos: {reason:#}");
        tally += Tally::FAIL;
    }
    if options.keeps {
        let mut results = json!({
            "seed": options.seed, "built_from": programs.commit, "seconds": begin.elapsed().as_secs(),
            "passed": tally.passed, "failed": tally.failed,
            "ended_early": outcome.err().map(|reason| format!("{reason:#}")),
        });
        if let (Some(all), Value::Object(figures)) = (results.as_object_mut(), figures) {
            all.extend(figures);
        }
        results::write(name, results)?;
    }
    Ok(tally)
}

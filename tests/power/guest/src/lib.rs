//! Power cuts (`docs/internals/power-cut.md`). A virtual machine runs a node under load and records its disk. The
//! host then mounts and checks every state that a power cut could have left.

mod machine;

use std::process::Command;

use anyhow::{Result, bail, ensure};
use serde_json::{Value, json};
use throng_rig::process::succeeds;
use throng_rig::programs::POWER;
use throng_rig::tally::Tally;
use throng_rig::{file, results};

use machine::{Guest, Load};

/// Directory for images and recordings, for investigating failures.
const FOLDER: &str = "target/power";

/// Default number of points: one recording of about 20 s of load.
const POINTS: usize = 80;
const LOAD: Load = Load { millis: 2_500, syncs: true };

/// Number of recordings per night, each with a different seed. There are 1,000 points in total.
const NIGHT_RECORDINGS: u64 = 5;
const NIGHT_POINTS: usize = 200;
const NIGHT_LOAD: Load = Load { millis: 5_000, syncs: true };
/// A planted bug that acknowledges before the sync. The test must detect it.
const PLANTED: Load = Load { millis: 2_500, syncs: false };
const PLANTED_POINTS: usize = 100;

/// `./x power [--points N] [--seed S] [--planted]`.
pub fn run(args: &[String]) -> Result<Tally> {
    let mut points = POINTS;
    let mut seed = 1;
    let is_planted = args.iter().any(|word| word == "--planted");
    let mut words = args.iter().filter(|word| *word != "--planted");
    while let Some(word) = words.next() {
        let number = words.next().and_then(|text| text.parse::<u64>().ok());
        match (word.as_str(), number) {
            ("--points", Some(number)) => points = number as usize,
            ("--seed", Some(number)) => seed = number,
            _ => bail!("usage: ./x power [--points N] [--seed S] [--planted]"),
        }
    }
    if is_planted {
        let found = record_and_replay("planted", &PLANTED, seed, points)?;
        return Ok(Tally::one(is_found_out(&found)));
    }
    let found = record_and_replay("short", &LOAD, seed, points)?;
    Ok(tally(&found))
}

/// Whether the replay detected losses.
fn is_found_out(planted: &Value) -> bool {
    planted["lost"].as_u64() > Some(0)
}

/// `./x night power`: checks 1,000 points and the planted bug, and writes `benches/results/power.json`.
pub fn night(_: &[String]) -> Result<Tally> {
    let mut runs = Vec::new();
    let mut sum = Tally::default();
    for seed in 1..=NIGHT_RECORDINGS {
        let found = record_and_replay("night", &NIGHT_LOAD, seed, NIGHT_POINTS)?;
        sum += tally(&found);
        runs.push(found);
    }
    let planted = record_and_replay("planted", &PLANTED, 1, PLANTED_POINTS)?;
    sum += Tally::one(is_found_out(&planted));
    let total = |name: &str| runs.iter().filter_map(|run| run[name].as_u64()).sum::<u64>();
    let totals = json!({
        "points": total("points"), "acknowledged": total("acknowledged"),
        "points_with_partial_writes": total("points_with_partial_writes"),
        "points_with_torn_log": total("points_with_torn_log"),
        "lost": total("lost"), "refused": total("refused"), "other_failures": total("other_failures"),
    });
    results::write(
        "power",
        json!({ "total": totals, "recordings": runs, "planted_ack_before_sync": planted }),
    )?;
    Ok(sum)
}

/// Counts the points that passed and failed.
fn tally(found: &Value) -> Tally {
    let count = |name: &str| found[name].as_u64().unwrap_or(0);
    let failed = count("lost") + count("refused") + count("other_failures");
    Tally { passed: count("points") - failed, failed }.or_failed(true)
}

/// Records once, replays the recording at `points` points, and returns the counts of the replay.
fn record_and_replay(name: &str, load: &Load, seed: u64, points: usize) -> Result<Value> {
    let program = POWER.build()?;
    let folder = file::create_dir(format!("{FOLDER}/{name}-{seed}"))?;
    let guest = Guest::new(&folder, &program)?;
    guest.record(load, seed)?;
    let result = folder.join("result.json");
    // Use a separate mount namespace, so that the mounts always disappear with the replay.
    let mut replay = Command::new("unshare");
    replay.args(["--mount", "--propagation", "private"]).arg(&program).arg("replay");
    replay.arg(guest.base()).arg(guest.recording()).args([seed.to_string(), points.to_string()]).arg(&result);
    ensure!(
        succeeds(&mut replay)?,
        "the replay failed (it needs root to mount file systems); see its last lines"
    );
    let found: Value = file::json(&result)?;
    if tally(&found).failed == 0 || !load.syncs {
        guest.remove_images()?;
    }
    Ok(found)
}

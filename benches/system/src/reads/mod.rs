//! `./x bench reads`: measures whether reading history gets slower as the history grows. One node for each size runs
//! at the same time, and `throng-reads` reads from them in turns.

mod store;
mod table;

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use throng_rig::options::Options;
use throng_rig::process::output_of;
use throng_rig::programs::{READS, THRONG};
use throng_rig::results;
use throng_rig::tally::Tally;

use store::Store;

/// The sizes that the requirement names. Only a run with these writes the result file.
const SIZES: &str = "1e7,1e8";

/// Messages in each channel, unless the number of channels is given.
const CHANNEL_MESSAGES: u64 = 1_000;

/// Reads from each node in each case.
const READS_DEFAULT: u32 = 3_000;

/// One way to read. The fields are arguments of `throng-reads read`.
#[derive(Clone, Copy)]
struct Case {
    age: &'static str,
    limit: u16,
    page_cache: &'static str,
}

/// The cases that drop the page cache come last, because loading it again takes long.
const CASES: [Case; 6] = [
    Case { age: "hot", limit: 1, page_cache: "warm" },
    Case { age: "hot", limit: 50, page_cache: "warm" },
    Case { age: "cold", limit: 1, page_cache: "warm" },
    Case { age: "cold", limit: 50, page_cache: "warm" },
    Case { age: "cold", limit: 1, page_cache: "dropped" },
    Case { age: "cold", limit: 50, page_cache: "dropped" },
];

const WARM_UP: Case = Case { age: "cold", limit: 1, page_cache: "load" };

/// Measures all cases. A case passes if the client's median at every size is close to that at the first size, and a read
/// needs few bytes from files.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--messages", "--channels", "--reads"])?;
    let sizes = parse_sizes(&options.get("--messages", SIZES.to_owned())?)?;
    let reads = options.get("--reads", READS_DEFAULT)?;
    let throng = THRONG.build()?;
    let program = READS.build()?;
    let channels = |messages: u64| options.get("--channels", messages / CHANNEL_MESSAGES);
    let stores = sizes.iter().map(|&messages| Store::fill(&program, &throng, messages, channels(messages)?));
    let stores = stores.collect::<Result<Vec<_>>>()?;
    measure(&program, &stores, WARM_UP, reads, 0)?;
    let mut cases = Vec::new();
    let mut tally = Tally::default();
    for (case, seed) in CASES.into_iter().zip(1..) {
        let points = measure(&program, &stores, case, reads, seed)?;
        tally += Tally::one(table::is_flat(&points));
        cases.push(json!({
            "age": case.age, "limit": case.limit, "page_cache": case.page_cache, "points": points,
        }));
    }
    println!("\n{}", table::format(&cases));
    if sizes == parse_sizes(SIZES)? {
        let stores: Vec<_> = stores.iter().map(Store::description).collect();
        let name = if options.given("--channels").is_some() { "reads-long-channels" } else { "reads" };
        results::write(name, json!({ "reads_per_point": reads, "stores": stores, "cases": cases }))?;
    }
    Ok(tally)
}

/// Returns what the client and the node have measured for each store.
fn measure(program: &Path, stores: &[Store], case: Case, reads: u32, seed: u64) -> Result<Vec<Value>> {
    let before = stores.iter().map(Store::counters).collect::<Result<Vec<_>>>()?;
    let Case { age, limit, page_cache } = case;
    let words =
        format!("read --age {age} --limit {limit} --page-cache {page_cache} --reads {reads} --seed {seed}");
    let nodes = stores.iter().map(Store::argument);
    let mut points: Vec<Value> =
        serde_json::from_str(&output_of(Command::new(program).args(words.split(' ')).args(nodes))?)
            .context("throng-reads")?;
    for ((point, store), before) in points.iter_mut().zip(stores).zip(&before) {
        point["messages"] = store.messages().into();
        point["node"] = store.reads_since(before, reads.into())?;
    }
    Ok(points)
}

/// Parses numbers such as `1e6,2500000`.
fn parse_sizes(text: &str) -> Result<Vec<u64>> {
    let size = |word: &str| {
        let size = word.parse::<f64>().ok().filter(|size| (1e3..=1e10).contains(size) && size % 1e3 == 0.0);
        size.map(|size| size as u64)
            .with_context(|| format!("--messages {word}: use multiples of 1000 up to 1e10"))
    };
    let sizes = text.split(',').map(size).collect::<Result<Vec<_>>>()?;
    ensure!(sizes.len() >= 2, "--messages needs at least two sizes to compare");
    Ok(sizes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_at_least_two_multiples_of_a_thousand() {
        assert_eq!(parse_sizes("1e6,25000").expect("valid"), [1_000_000, 25_000]);
        for wrong in ["", "1e6", "1e6,many", "1e6,1500", "0,1e6", "1e6,inf"] {
            assert!(parse_sizes(wrong).is_err(), "{wrong}");
        }
    }
}

//! `./x bench interfaces`: measures the CPU time of every interface with a small store, and with one that is ten times
//! as large. The two nodes run at the same time, and take turns.

mod cases;
mod cost;
mod store;
mod table;

use anyhow::{Context, Result, ensure};
use serde_json::{Map, json};
use throng_rig::options::Options;
use throng_rig::programs::{LOADGEN, READS, THRONG};
use throng_rig::tally::Tally;
use throng_rig::{npm, results};

use self::cases::{CASES, Case, EXPORT_ALL};
use self::store::{Programs, Store};
use self::table::Row;

/// Chats of others in the small store. Only a run of all cases with this number writes the result file.
const CHATS: u32 = 2_000;

/// The sizes of the two stores, in multiples of the small one.
const SCALES: [u32; 2] = [1, 10];

/// Measures the cases. One passes if its cost grows no faster than its job.
pub(super) fn run(args: &[String]) -> Result<Tally> {
    let options = Options::read(args, &["--only", "--chats", "--rounds"])?;
    let only = options.given("--only");
    let chats = options.get("--chats", CHATS)?;
    let rounds = options.get("--rounds", 3_u32)?;
    ensure!((1..=100_000).contains(&chats), "--chats {chats}: use 1 to 100000");
    ensure!((1..=5).contains(&rounds), "--rounds {rounds}: use 1 to 5, because a person gets five exports");
    let cases = select(only.unwrap_or_default())?;
    let programs = Programs { throng: THRONG.build()?, loadgen: LOADGEN.build()?, reads: READS.build()? };
    if cases.iter().any(|case| case.name.starts_with("typescript")) {
        npm::build_sdk()?;
    }
    let [small, large] = SCALES;
    let mut stores = [Store::fill(&programs, chats, small)?, Store::fill(&programs, chats, large)?];
    let mut rows = Vec::new();
    for case in cases {
        let row = measure(case, &mut stores, rounds).context(case.name)?;
        println!("{}", row.cells().join("  "));
        rows.push(row);
    }
    println!("\n{}", table::format(&rows));
    let mut tally = Tally::default();
    for row in &rows {
        tally += Tally::one(row.keeps_pace());
    }
    let sizes = stores.each_ref().map(Store::chats);
    let export = rows.iter().find(|row| row.case.name == EXPORT_ALL).map(|row| table::Export::of(row, sizes));
    if let Some(export) = &export {
        println!("{export}");
        tally += export.tally();
    }
    if only.is_none() && chats == CHATS {
        let cases = Map::from_iter(rows.iter().map(|row| (row.case.name.to_owned(), row.to_json())));
        let export = export.map(|export| export.to_json());
        results::write("interfaces", json!({ "chats": sizes, "cases": cases, "export": export }))?;
    }
    Ok(tally)
}

/// The cases whose names begin with a text.
fn select(start: &str) -> Result<Vec<&'static Case>> {
    let cases = Vec::from_iter(CASES.iter().filter(|case| case.name.starts_with(start)));
    let names = Vec::from_iter(CASES.iter().map(|case| case.name));
    ensure!(!cases.is_empty(), "--only {start}: known are {}", names.join(", "));
    Ok(cases)
}

fn measure(case: &'static Case, stores: &mut [Store<'_>; 2], rounds: u32) -> Result<Row> {
    let mut costs = [Vec::new(), Vec::new()];
    for _ in 0..rounds {
        for (store, costs) in stores.iter_mut().zip(&mut costs) {
            store.await_idle()?;
            costs.push((case.measure)(store)?);
        }
    }
    Ok(Row { case, costs })
}

//! The results of one load: their medians, the targets, and the files that keep them.

use std::collections::BTreeMap;

use anyhow::Result;
use serde_json::{Value, json};
use throng_rig::generator::number;
use throng_rig::table::{grouped, markdown, median};
use throng_rig::tally::Tally;
use throng_rig::{file, results};

use super::home::STATE_PER_CACHE;

pub(super) const CPU: &str = "CPU time per message, µs";
pub(super) const SUSTAINED: &str = "sustained rate, messages/s";
pub(super) const KNEE: &str = "highest rate within the objectives, messages/s";
pub(super) const P50: &str = "delivery p50, ms";
pub(super) const P99: &str = "delivery p99, ms";

const SYSTEMS: [&str; 3] = ["Throng", "baseline", "JetStream"];

/// A bar for one figure of a load, relative to another system.
struct Target {
    load: &'static str,
    figure: &'static str,
    other: &'static str,
    is_met: fn(f64, f64) -> bool,
}

const TARGETS: [Target; 7] = [
    Target { load: "direct", figure: CPU, other: "JetStream", is_met: |ours, theirs| ours <= 0.5 * theirs },
    Target { load: "direct", figure: P50, other: "JetStream", is_met: |ours, theirs| ours <= theirs + 1.0 },
    Target { load: "curve", figure: CPU, other: "JetStream", is_met: |ours, theirs| ours <= theirs },
    Target { load: "curve", figure: P50, other: "JetStream", is_met: |ours, theirs| ours <= theirs + 1.0 },
    Target {
        load: "curve",
        figure: P99,
        other: "JetStream",
        is_met: |ours, theirs| ours <= (1.25 * theirs).max(theirs + 2.0),
    },
    Target { load: "lived-in", figure: CPU, other: "baseline", is_met: |ours, theirs| ours <= 0.85 * theirs },
    Target { load: "lived-in", figure: KNEE, other: "baseline", is_met: |ours, theirs| ours >= theirs },
];

pub(super) type Figures = BTreeMap<&'static str, f64>;

/// One measurement of one system.
#[derive(Default)]
pub(super) struct Round {
    pub(super) figures: Figures,
    /// The same by rate.
    pub(super) curve: BTreeMap<u32, Figures>,
    /// The claim of a search, and its interval log.
    pub(super) claim: Option<[String; 2]>,
}

/// The value of each round, by figure and system.
#[derive(Default)]
struct Table(BTreeMap<&'static str, BTreeMap<&'static str, Vec<f64>>>);

impl Table {
    fn add(&mut self, system: &'static str, figures: Figures) {
        for (figure, value) in figures {
            self.0.entry(figure).or_default().entry(system).or_default().push(value);
        }
    }

    fn values(&self, figure: &str, system: &str) -> Option<Vec<f64>> {
        self.0.get(figure)?.get(system).cloned()
    }

    /// Results show only the present build.
    fn forget_baseline(&mut self) {
        self.0.values_mut().for_each(|systems| drop(systems.remove("baseline")));
    }

    /// Prints the medians, and compares them with the targets of the load.
    fn report(&self, load: &str, title: &str) -> Tally {
        let of = |figure: &str, system: &str| self.values(figure, system).map(median);
        let write = |value: f64| if value < 100.0 { format!("{value:.1}") } else { grouped(value) };
        let row = |figure: &&str| {
            let cells = SYSTEMS.map(|system| of(figure, system).map(write).unwrap_or_default());
            [(*figure).to_owned()].into_iter().chain(cells).collect()
        };
        let rows = Vec::from_iter(self.0.keys().map(row));
        println!("\n{}", markdown(&[&[title][..], &SYSTEMS].concat(), &rows));
        let mut tally = Tally::default();
        for Target { figure, other, is_met, .. } in TARGETS.iter().filter(|target| target.load == load) {
            let Some((ours, theirs)) = of(figure, "Throng").zip(of(figure, other)) else { continue };
            let is_met = is_met(ours, theirs);
            println!("{figure}: {:.2} × {other}, {}", ours / theirs, if is_met { "met" } else { "missed" });
            tally += Tally::one(is_met);
        }
        tally
    }
}

#[derive(Default)]
pub(super) struct Rounds {
    figures: Table,
    /// The same by rate.
    curve: BTreeMap<u32, Table>,
    /// The claims of this build, with their CPU times.
    claims: Vec<(f64, [String; 2])>,
}

impl Rounds {
    pub(super) fn add(&mut self, system: &'static str, Round { figures, curve, claim }: Round) {
        self.claims.extend(claim.filter(|_| system == "Throng").map(|claim| (figures[CPU], claim)));
        if !figures.is_empty() {
            println!("{system}: {figures:.1?}");
        }
        self.figures.add(system, figures);
        for (rate, figures) in curve {
            println!("{system} at {rate} a second: {figures:.1?}");
            self.curve.entry(rate).or_default().add(system, figures);
        }
    }

    /// Prints the medians, and writes them into a file together with `result`. A full run also keeps its median claim.
    pub(super) fn report(mut self, load: &str, mut result: Value, is_full: bool) -> Result<Tally> {
        let state = number(&result, "/states/Throng/state_per_cache")?;
        println!("the state is {state:.1} times as large as the caches; the target is {STATE_PER_CACHE}");
        let mut tally = Tally::one(state >= STATE_PER_CACHE);
        if self.curve.is_empty() {
            tally += self.figures.report(load, load);
            self.figures.forget_baseline();
            result["figures"] = json!(self.figures.0);
        } else {
            for (rate, table) in &mut self.curve {
                tally += table.report(load, &format!("{rate} a second"));
                table.forget_baseline();
                result["curve"][rate.to_string()] = json!(table.0);
            }
            result["plot"] = self.plot();
        }
        results::write(&format!("chat-{}", if is_full { load } else { "short" }), result)?;
        self.claims.sort_by(|one, other| one.0.total_cmp(&other.0));
        if let Some((_, [claim, hlog])) = self.claims.get(self.claims.len() / 2).filter(|_| is_full) {
            file::write(format!("{}/{load}.toml", results::CAPACITY_FOLDER), claim)?;
            file::write(format!("{}/{load}.hlog", results::CAPACITY_FOLDER), hlog)?;
        }
        Ok(tally)
    }

    /// The medians, for `throng-loadgen plot`. A round that has ended before a rate counts as the slowest there.
    fn plot(&self) -> Value {
        let line = |system| {
            let rounds = self.curve.values().next()?.values(P99, system)?.len();
            let point = |(rate, table): (&u32, &Table)| {
                let mut values = table.values(P99, system)?;
                values.resize(rounds, f64::INFINITY);
                Some((*rate, median(values))).filter(|(_, ms)| ms.is_finite())
            };
            Some(json!({ "name": system, "points": Vec::from_iter(self.curve.iter().filter_map(point)) }))
        };
        let lines = Vec::from_iter(SYSTEMS.into_iter().filter_map(line));
        json!({ "title": "Time to deliver, p99", "x": "direct messages per second", "unit": "ms", "lines": lines })
    }
}

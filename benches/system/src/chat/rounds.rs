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
pub(super) const P99: &str = "delivery p99, ms";

const SYSTEMS: [&str; 3] = ["Throng", "baseline", "JetStream"];

/// A load and its figure, the system that it is compared with, and the range that Throng's share of it should be in.
const TARGETS: [(&str, &str, &str, f64, f64); 4] = [
    ("direct", CPU, "JetStream", 0.0, 1.0),
    ("cold", CPU, "baseline", 0.0, 0.7),
    ("cold", SUSTAINED, "baseline", 1.3, f64::MAX),
    ("cold", KNEE, "baseline", 1.5, f64::MAX),
];

/// One measurement of one system.
#[derive(Default)]
pub(super) struct Round {
    pub(super) figures: BTreeMap<&'static str, f64>,
    /// The p99 of deliveries in milliseconds, by rate.
    pub(super) curve: BTreeMap<u32, f64>,
    /// The claim of a search, and its interval log.
    pub(super) claim: Option<[String; 2]>,
}

#[derive(Default)]
pub(super) struct Rounds {
    /// The value of each round, by figure and system.
    figures: BTreeMap<&'static str, BTreeMap<&'static str, Vec<f64>>>,
    /// The same by system and rate.
    curves: BTreeMap<&'static str, BTreeMap<u32, Vec<f64>>>,
    /// The claims of this build, with their CPU times.
    claims: Vec<(f64, [String; 2])>,
}

impl Rounds {
    pub(super) fn add(&mut self, system: &'static str, Round { figures, curve, claim }: Round) {
        self.claims.extend(claim.filter(|_| system == "Throng").map(|claim| (figures[CPU], claim)));
        for (figure, value) in figures {
            println!("{system}, {figure}: {value:.1}");
            self.figures.entry(figure).or_default().entry(system).or_default().push(value);
        }
        for (rate, ms) in curve {
            println!("{system} at {rate} a second, {P99}: {ms:.1}");
            self.curves.entry(system).or_default().entry(rate).or_default().push(ms);
        }
    }

    /// Prints the medians, and writes them into a file together with `result`. A full run also keeps its median claim.
    pub(super) fn report(mut self, load: &str, mut result: Value, is_full: bool) -> Result<Tally> {
        let of = |figure: &str, system: &str| Some(median(self.figures.get(figure)?.get(system)?.clone()));
        let write = |value: f64| if value < 100.0 { format!("{value:.1}") } else { grouped(value) };
        let row = |figure: &&str| {
            let cells = SYSTEMS.map(|system| of(figure, system).map(write).unwrap_or_default());
            [(*figure).to_owned()].into_iter().chain(cells).collect()
        };
        let rows = Vec::from_iter(self.figures.keys().map(row));
        println!("\n{}", markdown(&[&[load][..], &SYSTEMS].concat(), &rows));
        let state = number(&result, "/states/Throng/state_per_cache")?;
        println!("the state is {state:.1} times as large as the caches; the target is {STATE_PER_CACHE}");
        let mut tally = Tally::one(state >= STATE_PER_CACHE);
        for (_, figure, other, least, most) in TARGETS.into_iter().filter(|target| target.0 == load) {
            let Some((ours, theirs)) = of(figure, "Throng").zip(of(figure, other)) else { continue };
            let ratio = ours / theirs;
            let is_met = (least..=most).contains(&ratio);
            println!("{figure}: {ratio:.2} × {other}, {}", if is_met { "met" } else { "missed" });
            tally += Tally::one(is_met);
        }
        if self.curves.is_empty() {
            result["figures"] = json!(self.figures);
        } else {
            result["curves"] = json!(self.curves);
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
            let curve = self.curves.get(system)?;
            let rounds = curve.values().next()?.len();
            let point = |(rate, values): (&u32, &Vec<f64>)| {
                let mut values = values.clone();
                values.resize(rounds, f64::INFINITY);
                Some((*rate, median(values))).filter(|(_, ms)| ms.is_finite())
            };
            Some(json!({ "name": system, "points": Vec::from_iter(curve.iter().filter_map(point)) }))
        };
        let lines = Vec::from_iter(SYSTEMS.into_iter().filter_map(line));
        json!({ "title": "Time to deliver, p99", "x": "direct messages per second", "unit": "ms", "lines": lines })
    }
}

//! The measurements and the assumptions behind a plan.

use std::collections::BTreeSet;

use super::report::percent;
use super::sizing::{Inputs, Plan};
use super::transports::SessionCosts;
use crate::capacity::claim::Record;
use crate::capacity::units::number;

/// The most shards that were measured (benches/results/cost-curve.json).
const SHARDS_MEASURED: f64 = 1_024.0;

/// Returns sentences. The first says how far the plan extrapolates.
pub(super) fn of(record: &Record, source: &str, inputs: &Inputs, plan: &Plan) -> Vec<String> {
    let rate = inputs.measured_rate;
    let sessions = record.claim.sessions as f64;
    let [more_rate, more_sessions] = [plan.peak_rate / rate, plan.sessions / sessions].map(number);
    let measured =
        Vec::from_iter(BTreeSet::from_iter(record.claim.transports.iter().map(String::as_str))).join(" and ");
    let reads = number(record.profile.read_ratio);
    let mix =
        Vec::from_iter(inputs.transports.iter().map(|(name, share)| format!("{} {name}", percent(*share))));
    let nodes = inputs.cluster.nodes;
    let mut all = vec![
        format!("This is an extrapolation to {more_rate} times the measured rate and {more_sessions} times the sessions."),
        format!("Measured in {source}: {}/s and {} sessions on {nodes} nodes.", number(rate), number(sessions)),
        format!("That was with {measured} and a read ratio of {reads}. The plan assumes {}, and an even load.", mix.join(" and ")),
        "Not included: backups, calls and packet headers. Queries, merges, gateways, PostgreSQL and files rest on assumptions.".into(),
        "Before you buy machines, run `search` on three of them. docs/operate/capacity.md lists the assumptions.".into(),
    ];
    for name in inputs.transports.keys().filter(|name| SessionCosts::measured(name).is_none()) {
        all.push(format!(
            "The costs of a session over {name} were not measured. It counts as wss, which is too little."
        ));
    }
    if plan.connect_rate == 0.0 {
        all.push("Sessions stay connected. For phones, pass --session-life.".into());
    }
    if record.profile.past.is_none() {
        all.push(
            "The measured users had no past, so their chats were in memory. Real ones cost more.".into(),
        );
    }
    if plan.shards > SHARDS_MEASURED {
        all.push(format!("No cluster with more than {} shards has been measured.", number(SHARDS_MEASURED)));
    }
    if inputs.highest_rate.is_none() {
        all.push("The search did not reach the limit of the cluster, so only CPU time and memory decide the nodes.".into());
    }
    if inputs.unsaturated.is_empty() {
        all.push(
            "The claim has no CPU times below saturation. Nodes with little load use more than planned."
                .into(),
        );
    }
    if inputs.work != inputs.measured_work {
        all.push("The mix differs from the measured one, so its costs come from a model.".into());
    }
    let replicas = inputs.replicas as u64;
    let zones = inputs.zones as u64;
    if zones > 1 && replicas.div_ceil(zones) * 2 >= replicas {
        all.push(format!(
            "With {replicas} replicas in {zones} zones, shards lose their majority with a zone."
        ));
    }
    all
}

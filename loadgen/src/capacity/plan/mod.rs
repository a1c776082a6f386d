//! `plan`: extrapolates the costs of a claim to a number of users.

mod ceilings;
mod services;
mod sizing;
#[cfg(test)]
mod tests;
mod work;

use std::path::PathBuf;

use throng_runtime::outln;

use super::claim::Record;
use super::cli::PlanArgs;
use super::knee::Limit;
use super::units::{bytes, number, prefixed};
use crate::exit::{Exit, Failure};
use crate::profile::Profile;
use ceilings::Ceiling;
use sizing::{Habits, Inputs, Line, Plan, Size};
use work::Work;

/// `LOOPS_MAX` of a node.
const LOOPS_MAX: u64 = 16;

/// The memory of a general-purpose machine for each of its cores, in bytes.
const MEMORY_PER_CORE: u64 = 4_000_000_000;

/// The most shards that were measured (benches/results/cost-curve.json).
const SHARDS_MEASURED: f64 = 1_024.0;

pub(super) fn run(args: &PlanArgs) -> Result<Exit, Failure> {
    let (record, source) = median_claim(&args.from)?;
    let inputs = inputs(args, &record)?;
    let plan = Plan::of(&inputs).map_err(Failure::usage)?;
    let nodes = number(plan.nodes);
    let cores = number(inputs.cores);
    let memory = bytes(inputs.memory_bytes);
    let disk = bytes(plan.disk_bytes);
    let shards = number(plan.shards);
    outln!(
        "Plan for profile {}: {nodes} × {cores} cores, {memory} of memory, {disk} of disk; {shards} shards\n",
        args.profile.as_ref().unwrap_or(&record.profile.name)
    );
    for Line { name, value, formula } in &plan.lines {
        outln!("{name:<16} {value:>15} = {formula}");
    }
    show_nodes(&inputs, &plan);
    outln!("\n{:<24}{:>15}{:>13}{:>11}", "what breaks first", "need", "limit", "used");
    for Ceiling { name, need, limit, used } in ceilings::of(&inputs, &plan) {
        let verdict = if used > 1.0 { "  exceeded" } else { "" };
        outln!("{name:<24}{need:>15}{limit:>13}{:>9} %{verdict}", number((100.0 * used).round()));
    }
    show_caveats(&record, &source, &inputs, &plan);
    Ok(Exit::Passed)
}

/// Returns the claim with the median CPU time, and where it is from. It has a cluster and costs.
fn median_claim(given: &[PathBuf]) -> Result<(Record, String), Failure> {
    let default = [PathBuf::from("capacity.toml")];
    if given.is_empty() && !default[0].exists() {
        return Ok((Record::built_in()?, "the built-in claim".into()));
    }
    let mut claims = Vec::new();
    for path in if given.is_empty() { &default } else { given } {
        let record = Record::read(path)?;
        let source = path.display().to_string();
        let Some(costs) = record.costs.as_ref().filter(|_| record.cluster.is_some()) else {
            let advice = "repeat the search with --ops for every node and gateway";
            return Err(Failure::usage(format!("{source}: it has no costs; {advice}")));
        };
        claims.push((costs.cpu_seconds_per_message, (record, source)));
    }
    claims.sort_by(|one, other| one.0.total_cmp(&other.0));
    Ok(claims.swap_remove(claims.len() / 2).1)
}

fn inputs(args: &PlanArgs, record: &Record) -> Result<Inputs, Failure> {
    let (cluster, mut costs) =
        record.cluster.clone().zip(record.costs.clone()).expect("the claim was checked");
    let given = args.profile.as_deref().map(|name| Profile::load(name, None, None)).transpose()?;
    let profile = given.as_ref().unwrap_or(&record.profile);
    let measured_work = Work::of(&record.profile);
    let work = Work::of(profile);
    work.scale(&measured_work, &mut costs);
    let replicas = args.replicas.unwrap_or(cluster.replicas) as f64;
    costs.peer_bytes_per_message *= replicas / cluster.replicas as f64;
    let cores = args.cores.unwrap_or(cluster.cores).max(1);
    let memory = args.memory.unwrap_or(cores.saturating_mul(MEMORY_PER_CORE));
    let users = args.users.map(|users| Size::Users(users as f64));
    let sustained = record.sustained.messages_per_second.max(1) as f64;
    Ok(Inputs {
        size: users.unwrap_or(Size::MessagesPerDay(args.messages_per_day.unwrap_or(0) as f64)),
        habits: Habits {
            online_share: profile.online_share,
            devices_per_user: profile.devices_per_user,
            think_seconds: profile.think_time,
            peak_factor: profile.peak_factor,
            renewals: profile.activity.renewals,
            presence: profile.activity.presence,
        },
        measured_rate: sustained,
        highest_rate: (record.sustained.limit == Limit::Cluster).then_some(sustained),
        measured_work,
        work,
        cores: cores as f64,
        memory_bytes: memory as f64,
        cache_bytes: args.cache.unwrap_or(memory / 4) as f64,
        loops: args.loops.unwrap_or(if cores > 2 { cores } else { 1 }).min(LOOPS_MAX) as f64,
        disk_bytes: args.disk.map(|bytes| bytes as f64),
        file_share: args.file_share,
        file_bytes: args.file_size as f64,
        heartbeat_seconds: f64::from(args.heartbeat_ms) / 1e3,
        has_search: !args.no_search,
        was_text_measured: record.profile.text.is_some(),
        replicas,
        zones: args.zones as f64,
        retention_days: args.retention as f64,
        headroom: args.headroom,
        costs,
        cluster,
    })
}

/// Shows the load of one node, normally and with a zone lost.
fn show_nodes(inputs: &Inputs, plan: &Plan) {
    let mut cases = vec![("all zones", plan.nodes)];
    if inputs.zones > 1.0 {
        cases.push(("one zone lost", plan.nodes - plan.nodes / inputs.zones));
    }
    let head = ["nodes", "sessions", "usable CPU", "memory", "network in", "network out"].map(str::to_owned);
    let row = |name: &str, cells: [String; 6]| {
        outln!("{name:<20}{}", cells.map(|cell| format!("{cell:>13}")).concat())
    };
    outln!("");
    row("per node at the peak", head);
    for (name, nodes) in cases {
        let cpu = format!("{:.0} %", 100.0 * plan.cores / nodes / plan.usable_cores);
        let memory = bytes(plan.base_bytes + plan.session_bytes / nodes);
        let [inward, outward] = [plan.bits_in, plan.bits_out].map(|bits| prefixed(bits / nodes, "bit/s"));
        row(name, [number(nodes), number((plan.sessions / nodes).ceil()), cpu, memory, inward, outward]);
    }
}

fn show_caveats(record: &Record, source: &str, inputs: &Inputs, plan: &Plan) {
    let claim = &record.claim;
    let cluster = &inputs.cluster;
    let rate = inputs.measured_rate;
    let sessions = claim.sessions as f64;
    let more_rate = number(plan.peak_rate / rate);
    let more_sessions = number(plan.sessions / sessions);
    outln!(
        "\nThis is an extrapolation to {more_rate} times the measured rate and {more_sessions} times the sessions."
    );
    outln!(
        "- Measured in {source}: {}/s and {} sessions on {} nodes.",
        number(rate),
        number(sessions),
        cluster.nodes
    );
    let transports = claim.transports.join(" and ");
    let reads = number(record.profile.read_ratio);
    outln!("- That was with {transports} and a read ratio of {reads}. The plan assumes an even load.");
    outln!(
        "- Not included: backups, calls and packet headers. Queries, merges, gateways, PostgreSQL and files rest on assumptions."
    );
    outln!(
        "- Before you buy machines, run `search` on three of them. docs/operate/capacity.md lists the assumptions."
    );
    if record.profile.past.is_none() {
        outln!("- The measured users had no past, so their chats were in memory. Real ones cost more.");
    }
    if plan.shards > SHARDS_MEASURED {
        outln!("- No cluster with more than {} shards has been measured.", number(SHARDS_MEASURED));
    }
    if inputs.highest_rate.is_none() {
        outln!(
            "- The search did not reach the limit of the cluster, so only CPU time and memory decide the nodes."
        );
    }
    if inputs.work != inputs.measured_work {
        outln!("- The mix differs from the measured one, so its costs come from a model.");
    }
    let replicas = inputs.replicas as u64;
    if inputs.zones > 1.0 && replicas.div_ceil(inputs.zones as u64) * 2 >= replicas {
        outln!(
            "- With {replicas} replicas in {} zones, shards lose their majority with a zone.",
            inputs.zones
        );
    }
}

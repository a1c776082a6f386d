//! `plan`: extrapolates the costs of a claim to a number of users.

mod services;
mod sizing;
#[cfg(test)]
mod tests;

use throng_runtime::outln;

use super::claim::Record;
use super::cli::PlanArgs;
use super::knee::Limit;
use super::units::{bytes, number, prefixed};
use crate::exit::{Exit, Failure};
use crate::profile::Profile;
use sizing::{Habits, Inputs, Line, Plan, Size};

/// Number of nodes that the metadata of a cluster can hold (`META_NODES_MAX` of the router).
const NODES_MAX: f64 = 256.0;

pub(super) fn run(args: &PlanArgs) -> Result<Exit, Failure> {
    let record = Record::read(&args.from)?;
    let inputs = inputs(args, &record)?;
    let plan = Plan::of(&inputs).map_err(Failure::usage)?;
    let (nodes, cores, memory) = (number(plan.nodes), number(inputs.cores), bytes(inputs.memory_bytes));
    outln!(
        "Plan for profile {}: {nodes} nodes, each with {cores} cores and {memory} of memory\n",
        record.profile.name
    );
    for Line { name, value, formula } in &plan.lines {
        outln!("{name:<16} {value:>15} = {formula}");
    }
    show_nodes(&inputs, &plan);
    show_caveats(&record, &inputs, &plan);
    Ok(Exit::Passed)
}

fn inputs(args: &PlanArgs, record: &Record) -> Result<Inputs, Failure> {
    let failure = |why: &str| Failure::usage(format!("{}: {why}", args.from.display()));
    let (Some(cluster), Some(costs)) = (record.cluster.clone(), record.costs.clone()) else {
        return Err(failure("it has no costs; repeat the search with --ops for every node and gateway"));
    };
    let given = args.profile.as_deref().map(|name| Profile::load(name, None, None)).transpose()?;
    let profile = given.as_ref().unwrap_or(&record.profile);
    let differences = differences(&record.profile, profile).join(", ");
    if let Some(asked) = args.profile.as_ref().filter(|_| !differences.is_empty()) {
        let advice = format!("omit --profile, or run `search --profile {asked}`");
        return Err(failure(&format!(
            "the measured profile differs from {asked} in {differences}; {advice}"
        )));
    }
    let users = args.users.map(|users| Size::Users(users as f64));
    Ok(Inputs {
        size: users.unwrap_or(Size::MessagesPerDay(args.messages_per_day.unwrap_or(0) as f64)),
        habits: Habits {
            online_share: profile.online_share,
            devices_per_user: profile.devices_per_user,
            think_seconds: profile.think_time,
            peak_factor: profile.peak_factor,
            renewals: profile.activity.renewals,
        },
        claimed_rate: record.claim.messages_per_second as f64,
        knee: (record.search.limit == Limit::Cluster).then_some(record.search.knee_per_second.max(1) as f64),
        cores: args.cores.unwrap_or(cluster.cores).max(1) as f64,
        memory_bytes: args.memory.unwrap_or(record.machine.memory_bytes) as f64,
        loops: args.loops as f64,
        disk_bytes: args.disk.map(|bytes| bytes as f64),
        file_bytes_per_message: args.file_share * args.file_size as f64,
        zones: args.zones as f64,
        retention_days: args.retention as f64,
        headroom: args.headroom,
        costs,
        cluster,
    })
}

/// The keys that affect the costs and differ between two profiles.
fn differences(measured: &Profile, asked: &Profile) -> Vec<String> {
    let ratios = format!("read_ratio ({} measured, {} asked)", measured.read_ratio, asked.read_ratio);
    let keys = [
        ("groups".into(), measured.groups != asked.groups),
        ("messages".into(), measured.messages != asked.messages),
        ("reads".into(), measured.reads != asked.reads),
        ("activity".into(), measured.activity != asked.activity),
        (ratios, measured.read_ratio != asked.read_ratio),
    ];
    keys.into_iter().filter_map(|(key, differs)| differs.then_some(key)).collect()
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

fn show_caveats(record: &Record, inputs: &Inputs, plan: &Plan) {
    let (claim, cluster) = (&record.claim, &inputs.cluster);
    let (rate, sessions) = (inputs.claimed_rate, claim.sessions as f64);
    let (more_rate, more_sessions) = (number(plan.peak_rate / rate), number(plan.sessions / sessions));
    outln!(
        "\nThis is an extrapolation to {more_rate} times the measured rate and {more_sessions} times the sessions."
    );
    outln!("- Measured: {}/s and {} sessions on {} nodes.", number(rate), number(sessions), cluster.nodes);
    let (transports, reads) = (claim.transports.join(" and "), number(record.profile.read_ratio));
    outln!("- The costs are for {transports} and a read ratio of {reads}. They assume an even load.");
    outln!(
        "- Not included: push, search, backups and packet headers. Gateways, PostgreSQL and files rest on assumptions."
    );
    outln!(
        "- Before you buy machines, run `search` on three of them. docs/operate/capacity.md lists the assumptions."
    );
    if record.profile.past.is_none() {
        outln!("- The measured users had no past, so their chats were in memory. Real ones cost more.");
    }
    if inputs.knee.is_none() {
        outln!(
            "- The search did not reach the limit of the cluster, so only CPU time and memory decide the nodes."
        );
    }
    if inputs.costs.disk_bytes_per_message.is_none() {
        outln!(
            "- The disk is an ESTIMATE: the search wrote too little to measure it, so this counts the bytes sent."
        );
    }
    let replicas = cluster.replicas;
    if inputs.zones > 1.0 && replicas.div_ceil(inputs.zones as u64) * 2 >= replicas {
        outln!(
            "- With {replicas} replicas in {} zones, shards lose their majority with a zone.",
            inputs.zones
        );
    }
    let slots = f64::from(throng_wire::ids::SLOTS);
    if plan.nodes > NODES_MAX || plan.shards > slots {
        outln!(
            "- One cluster has at most {NODES_MAX} nodes and {} shards. This plan exceeds that.",
            number(slots)
        );
    }
}

//! Words for the diagnosis.

use throng_runtime::latency::Stage;

/// Returns `12 ms`, `1.5 s` or `4 min`.
pub(super) fn duration(ms: f64) -> String {
    match ms {
        ..1e3 => format!("{ms:.0} ms"),
        ..1e4 => format!("{:.1} s", ms / 1e3),
        ..1e5 => format!("{:.0} s", ms / 1e3),
        _ => format!("{:.0} min", ms / 6e4),
    }
}

/// Returns `Node 2 does not answer` or `Nodes 1, 2 and 3 do not answer`.
pub(super) fn do_not_answer(ids: &[u64]) -> String {
    let ids: Vec<_> = ids.iter().map(u64::to_string).collect();
    match ids.as_slice() {
        [] => String::new(),
        [only] => format!("Node {only} does not answer"),
        [others @ .., last] => format!("Nodes {} and {last} do not answer", others.join(", ")),
    }
}

/// Returns `Local sync on node 2`, or `Local sync on several nodes` without a node.
pub(super) fn stage_at(stage: Stage, node: Option<u64>) -> String {
    let mut name = stage.info().name.replace("fan_", "fan-").replace('_', " ");
    name[..1].make_ascii_uppercase();
    match (stage, node) {
        (Stage::Link, Some(node)) => format!("{name} to node {node}"),
        (_, Some(node)) => format!("{name} on node {node}"),
        (_, None) => format!("{name} on several nodes"),
    }
}

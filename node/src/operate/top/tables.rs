//! The tables of `throng top`. Times are milliseconds, and `>` marks what the diagnosis names.

use throng_ops::overview::{Client, Node, Overview};
use throng_runtime::latency::services::OBJECTIVES;
use throng_runtime::latency::{MESSAGE_STAGES, Stage};

/// Lines that remain for the clients if there are many nodes: a gap, a heading and two rows.
const CLIENT_LINES_MIN: usize = 4;

/// Formats milliseconds in at most five characters.
pub(super) fn ms(ms: Option<f64>) -> String {
    match ms {
        None => "-".to_owned(),
        Some(ms @ ..1.0) => format!("{ms:.2}"),
        Some(ms @ ..10.0) => format!("{ms:.1}"),
        Some(ms) => format!("{ms:.0}"),
    }
}

fn mark(is_named: bool) -> char {
    if is_named { '>' } else { ' ' }
}

pub(super) fn stages(overview: &Overview) -> Vec<String> {
    let row = |stage: Stage| {
        let name = stage.info().name;
        let times = overview.figures.latencies.get(name).cloned().unwrap_or_default();
        let mark = mark(overview.diagnosis.stages.iter().any(|slow| slow == name));
        format!("{mark} {name:<13}{:>6}{:>6}", ms(times.quantile(0.5)), ms(times.tail()))
    };
    let heading = format!("  {:<13}{:>6}{:>6}", "5 min, ms", "p50", "p99");
    [heading].into_iter().chain(MESSAGE_STAGES.into_iter().chain([Stage::Message]).map(row)).collect()
}

/// Returns the p99 of what users wait for apart from messages.
pub(super) fn services(overview: &Overview) -> String {
    let tail = |name: &str| ms(overview.figures.latencies.get(name).and_then(|times| times.tail()));
    OBJECTIVES.map(|(stage, _)| format!("{} {}", stage.info().name, tail(stage.info().name))).join(", ")
}

/// Returns at most `most` lines. If not all nodes fit, those that need attention come first.
pub(super) fn nodes_and_clients(overview: &Overview, most: usize) -> Vec<String> {
    let is_named = |node: &Node| overview.diagnosis.node == Some(node.id);
    let mut nodes = overview.nodes.iter().collect::<Vec<_>>();
    let room = most - 1 - CLIENT_LINES_MIN;
    if nodes.len() > room {
        nodes.sort_by_key(|node| (!is_named(node), node.silent.is_none(), node.drain.is_none()));
        nodes.truncate(room - 1);
    }
    let mut lines = vec!["  Node sessions leads   p99  sync  loop cpu wait".to_owned()];
    lines.extend(
        nodes
            .iter()
            .map(|node| format!("{} {:<4}{}", mark(is_named(node)), node.id, figures(overview, node))),
    );
    let hidden = overview.nodes.len() - nodes.len();
    lines.extend((hidden > 0).then(|| format!("  and {hidden} more: see --once")));
    lines.extend([String::new(), "  Slowest clients node ACK, ms unread, ms queued".to_owned()]);
    lines.extend(overview.clients.iter().map(client));
    lines.truncate(most);
    lines
}

fn figures(overview: &Overview, node: &Node) -> String {
    if let Some(silent) = &node.silent {
        return format!(
            " silent; last seen {} s ago",
            overview.unix_ms.saturating_sub(silent.since_unix_ms) / 1_000
        );
    }
    if let Some(drain) = node.drain {
        return format!("{:>9} draining: {} of {} moved", node.sessions, drain.moved, drain.of);
    }
    let leads = overview.shards.iter().filter(|shard| shard.leader == node.id).count();
    let [own, sync, late] = [node.own_ms, node.sync_ms, node.loop_ms].map(ms);
    format!("{:>9}{leads:>6}{own:>6}{sync:>6}{late:>6}{:>7.0} %", node.sessions, 100.0 * node.cpu_wait)
}

fn client(client: &Client) -> String {
    let [ours, unread] = [client.ours_ms, client.unread_ms].map(|time| ms((time > 0.0).then_some(time)));
    let kibibytes = client.queued_bytes / 1_024;
    format!("  {:<15.15}{:>5}{ours:>8}{unread:>11}{kibibytes:>6}K", client.user, client.node)
}

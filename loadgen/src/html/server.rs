//! The sections about the server: stages, and sessions with their memory.

use std::fmt::Write;

use super::latency;
use super::markup::{escape, figures, row, section, split, table, title};
use crate::report::Report;
use crate::server::{Breakdown, Node, Row};
use crate::units::{count, millis, percent};

const STAGES_QUESTION: &str = "Where does the time go?";

const HINT: &str = "<p class=\"soft\">Add <code>--ops HOST:PORT</code> for each node to see its stages.</p>";

const EXPLANATION: &str = "<p class=\"soft\">Each loop of the server measures its own stages. The mean is per \
    message, so the means add up; percentiles do not. The server cannot see the way between client and gateway, so \
    the generator measures that with PINGs in the same run.</p>";

const MEMORY_NOTE: &str = "<p class=\"soft\">The node counts the bytes of its sessions, with an estimate for the \
    kernel. Growth is that of the whole process since before the first connect, so it includes stored messages and \
    caches.</p>";

pub(super) fn stages(report: &Report) -> String {
    let Some(server) = &report.server else {
        return section(STAGES_QUESTION, "Not measured", HINT);
    };
    let errors = server.nodes.iter().filter_map(|node| node.error.as_deref());
    let errors = errors
        .map(|error| format!("<p><mark>Incomplete</mark> {}</p>", escape(error)))
        .collect::<Vec<_>>()
        .concat();
    let breakdown = &server.breakdown;
    let Some(top) = breakdown.stages.iter().max_by(|a, b| a.per_message_ms.total_cmp(&b.per_message_ms))
    else {
        return section(STAGES_QUESTION, "The nodes measured no messages", &errors);
    };
    let share = percent(top.per_message_ms / breakdown.stages_ms.max(f64::MIN_POSITIVE));
    let answer = match &breakdown.round_trip {
        Some(way) if way.mean_ms > breakdown.stages_ms => {
            "Mostly on the way to and from the gateway's loop".into()
        }
        _ => format!("{} takes {share} of the time in the server", title(top.name)),
    };
    let comparison =
        breakdown.comparison().map(|sentence| format!("<p><b>{sentence}</b></p>")).unwrap_or_default();
    section(
        STAGES_QUESTION,
        &answer,
        &split(&waterfall(breakdown, top.name), &(errors + &comparison + EXPLANATION)),
    )
}

/// A table in which the bar of each stage starts where the previous one ends.
fn waterfall(breakdown: &Breakdown, top: &str) -> String {
    let rows = breakdown.rows();
    let scale_ms = rows.iter().map(|row| row.start_ms + row.mean_ms).fold(f64::MIN_POSITIVE, f64::max);
    let mut html = String::from(
        "<table><thead><tr><th scope=\"col\">Stage</th><td class=\"wide\"></td><th scope=\"col\">Mean</th>\
        <th scope=\"col\">p50</th><th scope=\"col\">p99</th></tr></thead><tbody>\n",
    );
    html.extend(rows.iter().map(|row| bar_row(row, scale_ms, row.name == top)));
    html + "</tbody></table>\n"
}

fn bar_row(row: &Row<'_>, scale_ms: f64, is_top: bool) -> String {
    let start = row.start_ms / scale_ms * 100.0;
    let width = row.mean_ms / scale_ms * 100.0;
    let sum = if row.summary.is_none() { " class=\"sum\"" } else { "" };
    let top = if is_top { " top" } else { "" };
    let [p50, p99] =
        row.summary.map(|summary| [summary.p50_ms, summary.p99_ms].map(millis)).unwrap_or_default();
    format!(
        "<tr{sum}><th scope=\"row\">{}</th><td class=\"wide\"><span class=\"gauge{top}\">\
        <span style=\"margin-inline-start:{start:.2}%;inline-size:{width:.2}%\"></span></span></td>\
        <td>{}</td><td>{p50}</td><td>{p99}</td></tr>\n",
        title(row.name),
        millis(row.mean_ms)
    )
}

pub(super) fn sessions(report: &Report) -> String {
    let nodes = report.server.as_ref().map_or(&[][..], |server| &server.nodes);
    let costs: Vec<_> = nodes.iter().filter_map(Node::session_cost).collect();
    let sessions: f64 = costs.iter().map(|cost| cost.sessions as f64).sum();
    let mut answer = format!("{} sessions", count(report.sessions as u64));
    if !costs.is_empty() {
        let bytes: f64 = costs.iter().map(|cost| cost.bytes() as f64 * cost.sessions as f64).sum();
        let _ = write!(answer, ", {} bytes each in the gateway", count((bytes / sessions) as u64));
    }
    let mut transports = report.transports.clone();
    transports.sort_unstable();
    transports.dedup();
    let mut items = vec![
        ("Connected in".to_owned(), format!("{:.1} s", report.connections.connect_s)),
        ("Disconnects".to_owned(), count(report.connections.lost)),
        ("Channels".to_owned(), count(report.channels as u64)),
        ("Transports".to_owned(), transports.join(", ")),
    ];
    let memory = report.memory.iter();
    items.extend(memory.map(|one| {
        (format!("{}, per session", title(one.process)), format!("{:.0} bytes", one.bytes_per_session))
    }));
    let memory = if costs.is_empty() { String::new() } else { memory_table(nodes) };
    section("Under which load?", &answer, &split(&(memory + &figures(&items)), &latency::rates(report)))
}

fn memory_table(nodes: &[Node]) -> String {
    let rows = nodes.iter().filter_map(|node| {
        let cost = node.session_cost()?;
        let parts = cost.parts.iter().filter(|(_, bytes)| *bytes > 0);
        let parts: Vec<_> =
            parts.map(|(name, bytes)| format!("{}&nbsp;{}", escape(name), count(*bytes))).collect();
        let name = format!("{}<br><small>{}</small>", escape(&node.address), parts.join(" · "));
        let growth = cost.resident_growth.map_or_else(|| "unknown".into(), count);
        Some(row(&name, &[count(cost.sessions), count(cost.bytes()), growth]))
    });
    table(&["Node", "Sessions", "Bytes each", "Growth each"], rows) + MEMORY_NOTE
}

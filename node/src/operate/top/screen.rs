//! Lays out an overview as lines of text.

use throng_ops::overview::Overview;

use super::past::summary;
use super::tables::{self, ms};
use super::text::{WIDTH, wrap};
use crate::chat::talk::format::escaped;

/// Lines of the tables in a terminal. With the other lines and one for the cursor, they make 24.
const TABLE_LINES: usize = 12;

/// The newest incidents that are listed outside a terminal.
const INCIDENTS_SHOWN: usize = 10;

/// How much to show.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fit {
    /// What fits into 80 columns and 24 lines.
    Terminal,
    Everything,
}

/// Returns the lines, with the headline first. Text from the node is escaped.
pub(super) fn screen(overview: &Overview, fit: Fit) -> Vec<String> {
    let most = |lines| if fit == Fit::Terminal { lines } else { usize::MAX };
    let diagnosis = &overview.diagnosis;
    let mut lines = wrap(&format!("{}: {}", diagnosis.level.word(), diagnosis.headline), "", most(1));
    lines.extend(wrap(&diagnosis.reason, "", most(3)));
    lines.extend(wrap(&figures(overview), "", most(1)));
    let left = tables::stages(overview);
    let right = tables::nodes_and_clients(overview, most(TABLE_LINES));
    lines.extend(wrap(&tables::services(overview), "p99, ms ", most(1)));
    for row in 0..left.len().max(right.len()) {
        let [left, right] = [&left, &right].map(|lines| lines.get(row).map_or("", String::as_str));
        let line = escaped(&format!("{left:<30}{right}"));
        lines.push(line.trim_end().chars().take(most(WIDTH)).collect());
    }
    // In a terminal, the newest incident takes the line of the bytes.
    let incidents = overview.incidents.iter().take(most(1).min(INCIDENTS_SHOWN));
    let is_crowded = fit == Fit::Terminal && !overview.incidents.is_empty();
    let present = summaries(overview).into_iter().filter(|(label, _)| !is_crowded || *label != "Bytes");
    for (label, text) in present.chain(incidents.map(|incident| ("Past", summary(incident)))) {
        let text = if text.is_empty() { "none" } else { &text };
        lines.extend(wrap(text, &format!("{label:<8}"), most(1)));
    }
    lines
}

fn figures(Overview { figures, .. }: &Overview) -> String {
    format!(
        "{:.1} sent/s, p99 {} ms, {} refused, {} sessions, {:.0} % of error budget left",
        figures.messages as f64 / figures.seconds,
        ms(figures.latencies.get("message").and_then(|times| times.tail())),
        figures.refused,
        figures.sessions,
        100.0 * figures.budget_left,
    )
}

fn summaries(overview: &Overview) -> [(&'static str, String); 5] {
    let Overview { diagnosis, shards, closes, bytes, room, .. } = overview;
    let alerts = diagnosis.alerts.iter().map(|alert| format!("{} ({})", alert.title, alert.place));
    let leaderless = shards.iter().filter(|shard| shard.leader == 0).count();
    let lag = shards.iter().map(|shard| shard.lag).max().unwrap_or(0);
    let closes = closes.iter().map(|closes| format!("{} {}", closes.count, closes.code));
    let mut parts: Vec<_> = bytes.iter().filter(|(_, bytes)| **bytes > 0).collect();
    parts.sort_by_key(|(_, bytes)| std::cmp::Reverse(**bytes));
    let sum = (!parts.is_empty()).then(|| format!("{} per session", bytes.values().sum::<u64>()));
    let parts = parts.into_iter().map(|(name, bytes)| format!("{name} {bytes}"));
    [
        ("Alerts", list(alerts)),
        (
            "Shards",
            format!("{}, {leaderless} without a leader, followers up to {lag} entries behind", shards.len()),
        ),
        ("Closes", list(closes)),
        ("Bytes", list(sum.into_iter().chain(parts))),
        ("Room", room.answer.clone()),
    ]
}

fn list(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use throng_ops::overview::incidents::Incident;
    use throng_ops::overview::{Client, Node};

    #[test]
    fn a_large_cluster_with_hostile_texts_fits_a_terminal_and_keeps_the_slow_node() {
        let hostile = "\x1b[2J very\nlong ".repeat(50);
        let mut overview = Overview::default();
        overview.diagnosis.reason = hostile.clone();
        overview.diagnosis.node = Some(29);
        overview.diagnosis.headline = hostile.clone();
        overview.room.answer = hostile.clone();
        overview.incidents = vec![Incident { headline: hostile.clone(), ..Incident::default() }; 3];
        overview.nodes = (1..30).map(|id| Node { id, ..Node::default() }).collect();
        overview.clients = vec![Client { user: hostile, ..Client::default() }; 10];
        let lines = screen(&overview, Fit::Terminal);
        assert!(lines.len() < 24, "{lines:#?}");
        assert!(lines.iter().all(|line| line.chars().count() < 80 && !line.contains(char::is_control)));
        assert!(lines.iter().any(|line| line.contains("> 29 ")), "{lines:#?}");
        assert!(screen(&overview, Fit::Everything).len() > 29 + 10);
    }
}

//! The latency by transport and by stage of the rate, and the sessions that came and went.

use super::markup::{escape, row, section, table, title};
use crate::report::Report;
use crate::rows::Table;

pub(super) fn render(report: &Report) -> String {
    let mut html = String::new();
    for phase in &report.phases {
        if let Some(rows) = Table::of_transports(&report.by_transport, phase.name) {
            let answer = format!("Corrected latency in the phase {}", phase.name);
            html += &section("Does the transport matter?", &answer, &markup(&rows));
        }
    }
    if let Some(rows) = Table::of_stages(&report.by_stage) {
        html += &section("Does the rate matter?", "Corrected latency in each stage", &markup(&rows));
    }
    if let Some(churn) = &report.churn {
        let lines =
            String::from_iter(churn.lines().iter().map(|line| ["<p>", &title(line), "</p>"].concat()));
        html += &section("Who was away?", "Sessions came and went", &lines);
    }
    html
}

fn markup(rows: &Table) -> String {
    let titles = Vec::from_iter(rows.titles.iter().copied().map(title));
    let titles = Vec::from_iter(titles.iter().map(String::as_str));
    table(&titles, rows.rows.iter().map(|cells| row(&escape(&cells[0]), &cells[1..])))
}

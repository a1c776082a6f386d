//! Compares the sizes of each case, and formats the table.

use serde_json::Value;
use throng_rig::table::{grouped, markdown};

use super::store::SOURCES;

/// How far the client's median may differ from that at the first size (requirement M17).
const TOLERANCE: f64 = 0.3;

/// The mean number of bytes that a read may take from files.
const FILE_BYTES_MAX: f64 = 25_000.0;

const HEAD: [&str; 10] = [
    "read",
    "messages",
    "client p50, µs",
    "change",
    "client p99, µs",
    "node, memory",
    "node, cache",
    "node, disk",
    "file bytes per read",
    "floor p50, µs",
];

/// Whether all points are within both limits.
pub(super) fn is_flat(points: &[Value]) -> bool {
    points.iter().all(|point| change(&points[0], point).abs() <= TOLERANCE && reads_little(point))
}

fn reads_little(point: &Value) -> bool {
    number(&point["node"]["file_bytes_per_read"]) <= FILE_BYTES_MAX
}

pub(super) fn format(cases: &[Value]) -> String {
    let mut rows = Vec::new();
    for case in cases {
        let word = |name: &str| case[name].as_str().unwrap_or_default();
        let name = format!("{}, {}, page cache {}", word("age"), case["limit"], word("page_cache"));
        let points = case["points"].as_array().map_or(&[][..], Vec::as_slice);
        rows.extend(points.iter().map(|point| row(&name, &points[0], point)));
    }
    markdown(&HEAD, &rows) + "\nThe node's columns show the share of reads from a source and their p50 in µs."
}

fn row(name: &str, first: &Value, point: &Value) -> Vec<String> {
    let node = &point["node"];
    let change = change(first, point);
    let reads: f64 = SOURCES.iter().filter_map(|source| node[source]["count"].as_f64()).sum();
    let source = |source: &str| match node[source]["count"].as_f64() {
        Some(count) => format!("{:.0} %: {:.1}", count / reads * 100.0, number(&node[source]["p50_us"])),
        None => "-".to_owned(),
    };
    let mut row = vec![
        name.to_owned(),
        grouped(number(&point["messages"])),
        grouped(number(&point["client"]["p50_us"])),
        format!("{:+.0} %{}", change * 100.0, if change.abs() <= TOLERANCE { "" } else { ", missed" }),
        grouped(number(&point["client"]["p99_us"])),
    ];
    row.extend(SOURCES.map(source));
    row.push(
        grouped(number(&node["file_bytes_per_read"])) + if reads_little(point) { "" } else { ", missed" },
    );
    row.push(format!("{:.1}", number(&point["floor"]["p50_us"])));
    row
}

/// The relative change of the client's median.
fn change(first: &Value, point: &Value) -> f64 {
    number(&point["client"]["p50_us"]) / number(&first["client"]["p50_us"]) - 1.0
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or(f64::NAN)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_median_that_is_much_higher_or_lower_or_absent_misses_the_bar() {
        let reading = |p50: f64, bytes: u32| json!({ "client": { "p50_us": p50 }, "node": { "file_bytes_per_read": bytes } });
        let point = |p50| reading(p50, 25_000);
        assert!(is_flat(&[100.0, 129.0, 71.0].map(point)));
        assert!(!is_flat(&[100.0, 131.0, 100.0].map(point)));
        assert!(!is_flat(&[100.0, 100.0, 69.0].map(point)));
        assert!(!is_flat(&[point(100.0), reading(100.0, 25_001)]));
        assert!(!is_flat(&[point(100.0), Value::Null]));
    }
}

//! The section about latency: for each kind, its course over time, its percentile curve and its table.

use hdrhistogram::Histogram;

use super::axis::Axis;
use super::chart::{Chart, Line};
use super::markup::{row, section, table, title};
use crate::latency::{PERCENTILES, ms};
use crate::report::Report;
use crate::slo::Objective;
use crate::timeline::{Point, Series};
use crate::units::{count, millis};

/// Number of segments in a percentile curve.
const CURVE_STEPS: u32 = 60;

/// A longer time without values interrupts a line, in seconds.
const GAP_S: f64 = 0.5;

/// The values of one kind. With phases, the histograms are those of the last phase.
pub(super) struct Kind<'a> {
    pub(super) series: &'a Series,
    pub(super) corrected: &'a Histogram<u64>,
    uncorrected: Option<&'a Histogram<u64>>,
}

pub(super) fn kinds(report: &Report) -> Vec<Kind<'_>> {
    let kind = |series| {
        let series: &Series = series;
        let histograms =
            report.phases.last().and_then(|phase| phase.pair(series.kind)).map(|pair| &pair.histograms);
        let corrected = histograms.map_or(&series.total, |histograms| &histograms.corrected);
        Kind { series, corrected, uncorrected: histograms.map(|histograms| &histograms.uncorrected) }
    };
    report.latency.all().iter().map(kind).filter(|kind| !kind.corrected.is_empty()).collect()
}

pub(super) fn render(report: &Report, objectives: &[Objective]) -> String {
    let kinds = kinds(report);
    let Some(first) = kinds.first() else { return String::new() };
    let answer = format!("99 % within {} ({})", first.at(99.0), first.series.kind);
    let mut body: String = kinds.iter().map(|kind| kind.render(objectives)).collect();
    body += "<p class=\"soft\">Corrected latency counts from the time at which a message was due, so it includes any \
        wait before the send. Uncorrected latency counts from the send. The warm-up is not included.";
    if let [_, .., last] = report.phases.as_slice() {
        body += &format!(" Curves and tables show the last phase, {}.", last.name);
    }
    section("How long does it take?", &answer, &(body + "</p>"))
}

/// A chart of the number of values per second.
pub(super) fn rates(report: &Report) -> String {
    // A short period at the end of a phase has too few values for a rate.
    let points =
        |series: &Series| series.points.iter().copied().filter(|point| point.length_s() >= GAP_S).collect();
    let all: Vec<(&str, Vec<Point>)> =
        report.latency.all().iter().map(|series| (series.kind, points(series))).collect();
    let every: Vec<Point> = all.iter().flat_map(|(_, points)| points).copied().collect();
    let Some(highest) = every.iter().map(Point::per_second).reduce(f64::max) else { return String::new() };
    let lines = all.iter().zip(["main", "low", "faint"].into_iter().cycle());
    let lines =
        lines.map(|((kind, points), class)| over_time(kind, class, points, Point::per_second)).collect();
    let description = format!("Operations per second over time, at most {highest:.0}");
    let x = &time_axis(&every);
    let y = &Axis::linear(0.0, highest * 1.15, "");
    Chart { title: "Per second".into(), description, x, y, lines }.render()
}

impl Kind<'_> {
    pub(super) fn at(&self, percentile: f64) -> String {
        millis(ms(self.corrected.value_at_percentile(percentile)))
    }

    fn render(&self, objectives: &[Objective]) -> String {
        let aims: Vec<_> =
            objectives.iter().filter_map(|objective| objective.percentile_of(self.series.kind)).collect();
        let seen = self.series.points.iter().flat_map(|point| [point.p50_ms, point.max_ms]);
        let lowest = ms(self.uncorrected.unwrap_or(self.corrected).value_at_percentile(1.0));
        let y = Axis::latency(seen.chain([lowest]).chain(aims.iter().map(|(_, limit)| *limit)));
        format!(
            "<div class=\"kind\">{}{}{}</div>\n",
            self.course(&y, &aims),
            self.curve(&y, &aims),
            self.table()
        )
    }

    fn course(&self, y: &Axis, aims: &[(f64, f64)]) -> String {
        let points = &self.series.points;
        let mut lines = vec![
            over_time("p50", "low", points, |point| point.p50_ms),
            over_time("p99", "main", points, |point| point.p99_ms),
            over_time("max", "faint", points, |point| point.max_ms),
        ];
        let across = |&(percentile, limit): &(f64, f64)| Line {
            name: if percentile < 100.0 {
                format!("objective for p{percentile}")
            } else {
                "objective for max".into()
            },
            class: "aim",
            runs: vec![vec![(0.0, limit), (f64::MAX, limit)]],
        };
        lines.extend(aims.iter().map(across));
        let worst = millis(points.iter().map(|point| point.p99_ms).fold(0.0, f64::max));
        let title = format!("{} over time", title(self.series.kind));
        Chart {
            description: format!("{title}; the highest p99 is {worst}"),
            title,
            x: &time_axis(points),
            y,
            lines,
        }
        .render()
    }

    fn curve(&self, y: &Axis, aims: &[(f64, f64)]) -> String {
        // The last of n values is at log10(n) nines.
        let nines = (self.corrected.len() as f64).log10().max(1.0);
        let line = |name: &str, class, histogram: &Histogram<u64>| {
            let steps = (0..=CURVE_STEPS).map(|step| nines * f64::from(step) / f64::from(CURVE_STEPS));
            let value =
                |at: f64| histogram.value_at_quantile(if at < nines { 1.0 - 10f64.powf(-at) } else { 1.0 });
            Line { name: name.into(), class, runs: vec![steps.map(|at| (at, ms(value(at)))).collect()] }
        };
        let mut lines = vec![line("corrected", "main", self.corrected)];
        lines.extend(self.uncorrected.map(|histogram| line("uncorrected", "low", histogram)));
        if !aims.is_empty() {
            let dot = |&(percentile, limit): &(f64, f64)| vec![(-(1.0 - percentile / 100.0).log10(), limit)];
            lines.push(Line { name: "objective".into(), class: "aim", runs: aims.iter().map(dot).collect() });
        }
        let title = format!("{} by percentile", title(self.series.kind));
        let description = format!("{title}: p50 is {}, the maximum {}", self.at(50.0), self.at(100.0));
        Chart { title, description, x: &Axis::nines(nines), y, lines }.render()
    }

    fn table(&self) -> String {
        let histograms: Vec<_> = [self.corrected].into_iter().chain(self.uncorrected).collect();
        let cells = |cell: &dyn Fn(&Histogram<u64>) -> String| -> Vec<String> {
            histograms.iter().map(|histogram| cell(histogram)).collect()
        };
        let rows = PERCENTILES.into_iter().map(|(percentile, name)| {
            row(name, &cells(&|histogram| millis(ms(histogram.value_at_percentile(percentile)))))
        });
        let mean = row("mean", &cells(&|histogram| millis(histogram.mean() / 1e6)));
        let measured = format!("{} values", count(self.corrected.len()));
        table(&[measured.as_str(), "Corrected", "Uncorrected"][..=histograms.len()], rows.chain([mean]))
    }
}

fn time_axis(points: &[Point]) -> Axis {
    let first = points.iter().map(|point| point.from_s).reduce(f64::min).unwrap_or(0.0);
    Axis::linear(first, points.iter().map(|point| point.to_s).fold(0.0, f64::max), " s")
}

fn over_time(name: &str, class: &'static str, points: &[Point], value: fn(&Point) -> f64) -> Line {
    let runs = points.chunk_by(|one, next| next.from_s - one.to_s < GAP_S);
    let runs =
        runs.map(|run| run.iter().map(|point| (point.from_s.midpoint(point.to_s), value(point))).collect());
    Line { name: name.into(), class, runs: runs.collect() }
}

//! `plot`: draws the object `results.plot` of a benchmark's result as a file of SVG.

use std::fmt::Write;
use std::path::Path;

use anyhow::ensure;
use serde::Deserialize;
use serde_json::Value;
use throng_runtime::out;

use super::axis::Axis;
use super::chart::{Chart, Line};
use super::markup::escape;
use crate::exit::{Exit, Failure};

const CLASSES: [&str; 3] = ["first", "second", "third"];

/// A picture cannot know the colours of the page around it, so it has a background.
const STYLE: &str = include_str!("plot.css");

#[derive(Deserialize)]
struct Plot {
    title: String,
    /// The label of the horizontal axis.
    x: String,
    /// The unit of the vertical axis, which is logarithmic for `ms`.
    unit: String,
    lines: Vec<Series>,
}

#[derive(Deserialize)]
struct Series {
    name: String,
    points: Vec<(f64, f64)>,
}

pub(crate) fn run(path: &Path) -> Result<Exit, Failure> {
    let plot = read(path).map_err(|error| Failure::usage(format!("{}: {error}", path.display())))?;
    out!("{}", plot.render());
    Ok(Exit::Passed)
}

fn read(path: &Path) -> anyhow::Result<Plot> {
    let file: Value = serde_json::from_str(&throng_runtime::text::read(path)?)?;
    ensure!(file["results"]["plot"].is_object(), "it has no results.plot");
    let plot = Plot::deserialize(&file["results"]["plot"])?;
    ensure!((1..=CLASSES.len()).contains(&plot.lines.len()), "a plot has one to three lines");
    ensure!(
        plot.points().all(|(x, y)| x.min(y) >= 0.0 && x.max(y) < 1e15),
        "a point is negative or too large"
    );
    Ok(plot)
}

impl Plot {
    fn points(&self) -> impl Iterator<Item = (f64, f64)> {
        self.lines.iter().flat_map(|line| &line.points).copied()
    }

    fn render(&self) -> String {
        let [title, across, unit] = [&self.title, &self.x, &self.unit].map(|text| escape(text));
        let x = &Axis::linear(0.0, self.points().map(|(x, _)| x).fold(0.0, f64::max) * 1.05, "");
        let values = self.points().map(|(_, y)| y);
        let y = &match &*unit {
            "ms" => Axis::latency(values),
            _ => Axis::linear(0.0, values.fold(0.0, f64::max) * 1.15, &format!(" {unit}")),
        };
        let lines = self.lines.iter().zip(CLASSES).map(|(Series { name, points }, class)| {
            let dots = points.iter().map(|point| vec![*point]);
            Line { name: escape(name), class, runs: dots.chain([points.clone()]).collect() }
        });
        let chart =
            Chart { description: format!("{title}, by {across}"), title, x, y, lines: lines.collect() };
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"720\" viewBox=\"-12 -50 544 304\" role=\"img\">\n\
            <title>{}</title>\n<style>\n{STYLE}</style>\n\
            <rect class=\"paper\" x=\"-12\" y=\"-50\" width=\"544\" height=\"304\"/>\n\
            <text class=\"title\" x=\"62\" y=\"-26\">{}</text>\n\
            <text x=\"284\" y=\"243\" text-anchor=\"middle\">{across}</text>\n",
            chart.description, chart.title
        );
        for (Line { name, class, .. }, left) in chart.lines.iter().zip([62, 210, 358]) {
            let key = format!("<path class=\"{class}\" d=\"M{left} -7h22\"/>");
            let _ = writeln!(svg, "{key}<text x=\"{}\" y=\"-3\">{name}</text>", left + 28);
        }
        svg + &chart.drawing() + "</svg>\n"
    }
}

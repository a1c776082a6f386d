//! Line charts as inline SVG.

use std::fmt::Write;

use super::axis::Axis;

/// Size of the picture, and the edges of the plot in it.
const WIDTH: f64 = 520.0;
const HEIGHT: f64 = 230.0;
const LEFT: f64 = 62.0;
const RIGHT: f64 = 506.0;
const TOP: f64 = 10.0;
const BOTTOM: f64 = 206.0;

/// A line, which may have gaps.
pub(super) struct Line {
    pub(super) name: String,
    /// A class of `style.css`. Classes differ in width or dashes, not only in colour.
    pub(super) class: &'static str,
    /// Runs of connected points. A single point is drawn as a dot.
    pub(super) runs: Vec<Vec<(f64, f64)>>,
}

pub(super) struct Chart<'a> {
    pub(super) title: String,
    /// Replaces the picture for a screen reader.
    pub(super) description: String,
    pub(super) x: &'a Axis,
    pub(super) y: &'a Axis,
    pub(super) lines: Vec<Line>,
}

impl Chart<'_> {
    pub(super) fn render(&self) -> String {
        let mut html = format!("<figure><figcaption><b>{}</b>", self.title);
        for Line { name, class, runs } in &self.lines {
            let is_dots = runs.iter().all(|run| run.len() == 1);
            let (dot, path) = if is_dots { (" dot", "M10 4h0") } else { ("", "M1 4h18") };
            let key = format!(
                "<svg viewBox=\"0 0 20 8\" aria-hidden=\"true\"><path class=\"{class}{dot}\" d=\"{path}\"/></svg>"
            );
            let _ = write!(html, "<span>{key} {name}</span>");
        }
        let _ = write!(
            html,
            "</figcaption><svg viewBox=\"0 0 {WIDTH} {HEIGHT}\" role=\"img\" aria-label=\"{}\">",
            self.description
        );
        html + &self.drawing() + "</svg></figure>\n"
    }

    /// The grid and the lines, as elements of SVG.
    pub(super) fn drawing(&self) -> String {
        let mut svg = self.grid();
        for line in &self.lines {
            svg.extend(line.runs.iter().map(|run| self.path(line.class, run)));
        }
        svg
    }

    fn grid(&self) -> String {
        let width = RIGHT - LEFT;
        let height = BOTTOM - TOP;
        let mut svg = format!("<rect x=\"{LEFT}\" y=\"{TOP}\" width=\"{width}\" height=\"{height}\"/>");
        for (value, label) in &self.y.ticks {
            let y = self.down(*value);
            let _ = write!(svg, "<path class=\"grid\" d=\"M{LEFT} {y:.1}H{RIGHT}\"/>");
            let _ = write!(
                svg,
                "<text x=\"{}\" y=\"{:.1}\" text-anchor=\"end\">{label}</text>",
                LEFT - 6.0,
                y + 4.0
            );
        }
        for (value, label) in &self.x.ticks {
            let x = self.across(*value);
            let _ = write!(svg, "<path class=\"grid\" d=\"M{x:.1} {TOP}V{BOTTOM}\"/>");
            let anchor = if x > RIGHT - 12.0 { "end" } else { "middle" };
            let _ = write!(
                svg,
                "<text x=\"{x:.1}\" y=\"{}\" text-anchor=\"{anchor}\">{label}</text>",
                BOTTOM + 17.0
            );
        }
        svg
    }

    fn path(&self, class: &str, run: &[(f64, f64)]) -> String {
        let points: Vec<_> =
            run.iter().map(|(x, y)| format!("{:.1} {:.1}", self.across(*x), self.down(*y))).collect();
        let dot = if run.len() == 1 { " dot" } else { "" };
        format!("<path class=\"{class}{dot}\" d=\"M{}h0\"/>\n", points.join(" "))
    }

    fn across(&self, value: f64) -> f64 {
        LEFT + self.x.place(value) * (RIGHT - LEFT)
    }

    fn down(&self, value: f64) -> f64 {
        BOTTOM - self.y.place(value) * (BOTTOM - TOP)
    }
}

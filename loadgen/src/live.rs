//! Progress on standard error: a view that is redrawn in place on a terminal, and one line per second elsewhere.

use std::collections::VecDeque;
use std::io::{IsTerminal, Write};
use std::time::Duration;

use hdrhistogram::Histogram;
use throng_runtime::errln;

use crate::latency::ms;
use crate::timeline::{Point, Series, Timeline};
use crate::units::{count, millis};

/// Width of the view in characters.
const COLUMNS: usize = 80;

const BARS: [char; 8] = ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];

/// Where progress is shown.
pub(crate) enum Live {
    Quiet,
    Lines,
    Terminal { drawn_lines: usize },
}

/// The state of a run at one moment.
pub(crate) struct Progress<'a> {
    pub(crate) elapsed: Duration,
    pub(crate) part: String,
    /// Number of established sessions, and of all sessions.
    pub(crate) sessions: (usize, usize),
    pub(crate) lag: &'a Histogram<u64>,
    pub(crate) timeline: &'a Timeline,
    /// The scenario's own description. Two spaces separate its items.
    pub(crate) detail: &'a str,
}

impl Live {
    pub(crate) fn new(is_quiet: bool) -> Self {
        if is_quiet {
            return Self::Quiet;
        }
        let can_redraw =
            std::io::stderr().is_terminal() && std::env::var_os("TERM").is_none_or(|term| term != "dumb");
        if can_redraw { Self::Terminal { drawn_lines: 0 } } else { Self::Lines }
    }

    pub(crate) fn show(&mut self, progress: &Progress<'_>) {
        match self {
            Self::Quiet => {}
            Self::Lines => {
                let (open, all) = progress.sessions;
                errln!(
                    "{:>5.0}s  sessions {open}/{all}  {}",
                    progress.elapsed.as_secs_f64(),
                    progress.detail
                );
            }
            Self::Terminal { .. } => self.replace(&progress.view()),
        }
    }

    /// Removes the view, so that other output can follow.
    pub(crate) fn clear(&mut self) {
        self.replace(&[]);
    }

    fn replace(&mut self, lines: &[String]) {
        let Self::Terminal { drawn_lines } = self else { return };
        let mut text = match core::mem::replace(drawn_lines, lines.len()) {
            0 => String::new(),
            up => format!("\r\x1b[{up}A\x1b[J"),
        };
        if !lines.is_empty() {
            // Wrapping is off while drawing, so that the number of lines is right in a narrow terminal too.
            text += &format!("\x1b[?7l{}\n\x1b[?7h", lines.join("\n"));
        }
        // There is no other place to report that standard error is closed.
        let _ = std::io::stderr().write_all(text.as_bytes());
    }
}

impl Progress<'_> {
    fn view(&self) -> Vec<String> {
        let (open, all) = self.sessions;
        let mut status = format!("sessions {} of {}", count(open as u64), count(all as u64));
        if !self.lag.is_empty() {
            let p99 = ms(self.lag.value_at_percentile(99.0));
            let max = ms(self.lag.max());
            status += &format!("   generator lag p99 {}, max {}", millis(p99), millis(max));
        }
        let mut lines =
            vec![format!("\x1b[1m{}\x1b[0m   {} s elapsed", self.part, self.elapsed.as_secs()), status];
        if !self.timeline.all().is_empty() {
            lines.push(format!("{:<8}{:>12}{:>12}{:>12}   p99 over time", "", "per second", "p50", "p99"));
            lines.extend(self.timeline.all().iter().filter_map(row));
        }
        lines.extend(wrap(self.detail).iter().map(|line| format!("\x1b[2m{line}\x1b[0m")));
        lines
    }
}

fn row(series: &Series) -> Option<String> {
    let last = series.recent.back()?;
    let rate = count(last.per_second().round() as u64);
    let [p50, p99] =
        [last.p50_ms, last.p99_ms].map(|ms| if last.count == 0 { "-".into() } else { millis(ms) });
    Some(format!("{:<8}{rate:>12}{p50:>12}{p99:>12}   {}", series.kind, sparkline(&series.recent)))
}

/// Draws the p99 of each point, from zero to the highest of them. A point without values is a gap.
fn sparkline(points: &VecDeque<Point>) -> String {
    let highest = points.iter().map(|point| point.p99_ms).fold(f64::MIN_POSITIVE, f64::max);
    let bar = |point: &Point| BARS[(point.p99_ms / highest * (BARS.len() - 1) as f64).round() as usize];
    points.iter().map(|point| if point.count == 0 { ' ' } else { bar(point) }).collect()
}

/// Breaks a description into lines between its items.
fn wrap(detail: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for item in detail.split("  ") {
        match lines.last_mut() {
            Some(line) if line.len() + 2 + item.len() <= COLUMNS => *line += &format!("  {item}"),
            _ => lines.push(item.into()),
        }
    }
    lines
}

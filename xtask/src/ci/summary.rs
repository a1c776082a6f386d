//! What `./x ci` prints: the output of each step when it ends, and finally the failures, the slowest tests and the times.

use std::cmp::Reverse;

use throng_rig::tally::Tally;

use super::pool::Outcome;

/// Lines that are repeated of a failed step. A step lists what has failed, with the reasons, at its end.
const FAILURE_LINES: usize = 250;

/// Number of the slowest tests that are named for each step.
const SLOWEST: usize = 10;

/// The steps that have ended.
#[derive(Default)]
pub(super) struct Summary(Vec<Outcome>);

impl Summary {
    pub(super) fn add(&mut self, outcome: Outcome) {
        println!("\n=== {}: {}\n{}", outcome.name, outcome.tally, outcome.output);
        self.0.push(outcome);
    }

    /// Prints the summary, and returns the sum of all steps.
    pub(super) fn close(self) -> Tally {
        for Outcome { name, output, .. } in &self.0 {
            for (index, (ms, test)) in slowest(output).into_iter().enumerate() {
                if index == 0 {
                    println!("\n=== slowest tests of {name}");
                }
                println!("{:>7.1} s  {test}", ms as f64 / 1e3);
            }
        }
        for Outcome { name, output, .. } in self.0.iter().filter(|outcome| outcome.tally.failed > 0) {
            let lines = Vec::from_iter(output.lines());
            println!(
                "\n=== failed: {name}\n{}",
                lines[lines.len().saturating_sub(FAILURE_LINES)..].join("\n")
            );
        }
        println!("\n=== steps\n{:<12} {:>6} {:>6} {:>7} {:>7}", "", "passed", "failed", "wall s", "CPU s");
        let mut sum = Tally::default();
        for Outcome { name, tally, wall, cpu_seconds, .. } in self.0 {
            let Tally { passed, failed } = tally;
            println!("{name:<12} {passed:>6} {failed:>6} {:>7} {cpu_seconds:>7.0}", wall.as_secs());
            sum += tally;
        }
        sum
    }
}

/// The slowest tests with their milliseconds. `./x test` and Node.js both print them as `NAME (12.3ms)`.
fn slowest(output: &str) -> Vec<(u64, &str)> {
    let timed = output.lines().filter_map(|line| {
        let (name, ms) = line.strip_suffix("ms)")?.rsplit_once(" (")?;
        Some((ms.parse::<f64>().ok()? as u64, name.trim_start_matches([' ', '✔'])))
    });
    let mut timed = Vec::from_iter(timed);
    timed.sort_by_key(|(ms, _)| Reverse(*ms));
    timed.truncate(SLOWEST);
    timed
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_times_of_both_runners() {
        let output = "✔ it works (C1) (12.5ms)\n  serve a::b (3000ms)\nwaited (many ms)\n";
        assert_eq!(slowest(output), [(3000, "serve a::b"), (12, "it works (C1)")]);
    }
}

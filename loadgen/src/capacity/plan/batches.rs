//! The CPU time of small batches. The costs of a claim are those at saturation, where a loop's rounds are fullest. With less
//! load, it runs nearly as many rounds for fewer messages.

use super::sizing::{Inputs, Plan, cores};
use crate::capacity::claim::Record;
use crate::capacity::units::number;

/// A trial of the search below saturation.
#[derive(Clone, Copy, Debug)]
pub(super) struct Point {
    /// Its share of the sustained rate.
    pub(super) load: f64,
    /// The cores that all nodes used beyond the cost of as many messages at saturation.
    pub(super) cores: f64,
}

/// Returns the trials that have a CPU time, by rising load.
pub(super) fn points(record: &Record, saturated_seconds: f64) -> Vec<Point> {
    let sustained = record.sustained.messages_per_second as f64;
    let trials = record.trials.iter().filter(|trial| trial.is_steady() && trial.acked_per_second < sustained);
    let mut points = Vec::from_iter(trials.filter_map(|trial| {
        let more_seconds = (trial.cpu_seconds_per_message? - saturated_seconds).max(0.0);
        Some(Point { load: trial.acked_per_second / sustained, cores: trial.acked_per_second * more_seconds })
    }));
    points.sort_by(|one, other| one.load.total_cmp(&other.load));
    points
}

/// Interpolates between the points. An idle loop and a saturated one need nothing more.
fn cores_at(points: &[Point], load: f64) -> f64 {
    let below = points.iter().rfind(|point| point.load <= load).unwrap_or(&Point { load: 0.0, cores: 0.0 });
    let above = points.iter().find(|point| point.load > load).unwrap_or(&Point { load: 1.0, cores: 0.0 });
    below.cores + (above.cores - below.cores) * (load - below.load) / (above.load - below.load)
}

impl Plan {
    /// Returns the cores to add to `busy`, which are spread over so many nodes.
    pub(super) fn small_batches(&mut self, inputs: &Inputs, nodes: f64, busy: f64) -> f64 {
        let loops = nodes * inputs.loops;
        let saturated = inputs.measured_rate * inputs.costs.cpu_seconds_per_message;
        let load = busy / loops / (saturated / inputs.measured_loops);
        if inputs.unsaturated.is_empty() || load >= 1.0 {
            return 0.0;
        }
        let each = cores_at(&inputs.unsaturated, load) / inputs.measured_loops;
        let formula = "{} router loops × {} cores more, as measured at {} times the sustained rate";
        self.note("small batches", cores(loops * each), formula, &[loops, each, load].map(number));
        loops * each
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cores_rise_from_an_idle_loop_to_the_trials_and_fall_toward_saturation() {
        let points = [Point { load: 0.25, cores: 3.0 }, Point { load: 0.5, cores: 2.0 }];
        let loads = [0.0, 0.125, 0.25, 0.375, 0.75];
        assert_eq!(loads.map(|load| cores_at(&points, load)), [0.0, 1.5, 3.0, 2.5, 1.0]);
    }
}

//! The reasons why a measurement is unfit to plan with.

use serde_json::Value;

use super::knee::Limit;
use super::sustained::Sustained;
use crate::limits::{FIT_SATURATION_S_MIN, FIT_TRIAL_S_MIN};
use crate::report;

/// `report` is that of the saturated trial, `knee` what limited the trials at fixed rates, and `trial_s` their length.
pub(super) fn reasons(report: &Value, sustained: &Sustained, knee: Limit, trial_s: f64) -> Vec<String> {
    let is_server_quick = report["connections"]["to_quick_builds"].as_u64().is_some_and(|count| count > 0);
    let mut reasons = Vec::from_iter(report::quick_builds(is_server_quick).map(String::from));
    let saturated_s = sustained.duration_seconds;
    if sustained.limit == Limit::Generator || knee == Limit::Generator {
        reasons.push("the generator was saturated before the cluster".into());
    }
    if matches!(sustained.limit, Limit::MaxRate | Limit::Refused) {
        reasons.push("the cluster was not saturated, and a message costs more in small batches".into());
    }
    if sustained.is_still_busy {
        reasons.push("the nodes were still busy after the saturation, so a message may cost more".into());
    }
    if saturated_s < FIT_SATURATION_S_MIN {
        reasons.push(format!("the saturation took {saturated_s} s, less than {FIT_SATURATION_S_MIN} s"));
    }
    if trial_s < FIT_TRIAL_S_MIN {
        reasons.push(format!("each trial took {trial_s} s, less than {FIT_TRIAL_S_MIN} s"));
    }
    reasons
}

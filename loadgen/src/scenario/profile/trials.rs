//! Trials at several rates with the same sessions and channels, for `search` and `verify`.

use std::time::Duration;

use throng_base::Rng;

use super::throttle::Throttle;
use super::{Kind, Run, prepare, send};
use crate::exit::{Exit, Failure};
use crate::latency::Latency;
use crate::limits::RATES;
use crate::profile::Workload;
use crate::report::{Report, warn_of_quick_builds};
use crate::scenario::cli::{Load, ProfileArgs};
use crate::scenario::note_violations;
use crate::slo::{self, Objective};

/// The start of a trial is not measured, because the queues fill in it.
const LEAD_IN: Duration = Duration::from_secs(2);

/// A run between two trials. Each returns its own report, or fails if it ended early or found a violation.
pub(crate) struct Trials<'a> {
    run: Run<'a>,
    workload: &'a Workload,
    load: &'a Load,
    objectives: Vec<Objective>,
    rng: Rng,
    /// Whether the last trial has left nothing to wait for.
    is_drained: bool,
}

impl Trials<'_> {
    /// Sets up the channels, warms up at the rate of the workload, runs `task`, and checks the histories.
    pub(crate) fn with<T>(
        args: &ProfileArgs,
        workload: &Workload,
        task: impl FnOnce(&mut Trials<'_>) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let load = &args.load();
        let mut rng = Rng::new(workload.seed);
        let run = prepare(&args.common, load, workload, &mut rng)?;
        let (last, objectives) = args.common.slo.iter().cloned().partition(Objective::needs_histories);
        let mut trials = Trials { run, workload, load, objectives, rng, is_drained: false };
        trials.run.set_up()?;
        let report = trials.take_report()?;
        passed(&report)?;
        warn_of_quick_builds(report.connections.to_quick_builds > 0);
        trials.saturate(workload.rate, load.warmup)?;
        let result = task(&mut trials)?;
        if trials.is_drained {
            trials.run.driver.begin_trial();
            trials.run.verify()?;
            let mut report = trials.take_report()?;
            slo::judge(&last, &mut report);
            passed(&report)?;
        }
        trials.run.driver.fleet.close();
        Ok(result)
    }

    /// The highest rate that the gateways allow and the generator can check.
    pub(crate) fn rate_max(&self) -> f64 {
        self.workload.rate_max(self.run.users.allowed)
    }

    /// Sends at a rate, whatever the cluster answers, and judges the objectives.
    pub(crate) fn at(&mut self, rate: f64, duration: Duration) -> Result<Report, Failure> {
        if let Some(gap_s) = self.workload.renewal_gap_s(rate) {
            self.run.driver.identities.set_renewal_gap(gap_s);
        }
        self.run.start_churn();
        let mut report = self.trial(rate, duration)?;
        slo::judge(&self.objectives, &mut report);
        Ok(report)
    }

    /// Sends as fast as the cluster answers, up to a rate. The target in the report is what was left of that.
    pub(crate) fn saturate(&mut self, rate: f64, duration: Duration) -> Result<Report, Failure> {
        let requests = rate * (1.0 + self.workload.profile.read_ratio);
        self.run.users.throttle = Some(Throttle::new(self.run.driver.fleet.now(), requests));
        self.run.start_churn();
        self.trial(rate, duration)
    }

    /// Only keeps the sessions alive.
    pub(crate) fn rest(&mut self, duration: Duration) -> Result<Report, Failure> {
        self.trial(*RATES.start(), duration)
    }

    fn trial(&mut self, rate: f64, duration: Duration) -> Result<Report, Failure> {
        let Run { driver, users, .. } = &mut self.run;
        driver.begin_trial();
        users.sender.last_refusal = None;
        users.chats.latency = Latency::new();
        if let Some(reads) = &mut users.reads {
            reads.latency = Latency::new();
            reads.failed = 0;
            reads.last_error = None;
        }
        let load = Load { duration, warmup: LEAD_IN.min(duration / 10), ..self.load.clone() };
        self.is_drained = send(&mut self.run, self.workload, rate, &[], &load, &mut self.rng)?;
        self.take_report()
    }

    fn take_report(&mut self) -> Result<Report, Failure> {
        let Run { driver, users, report, .. } = &mut self.run;
        let mut report =
            core::mem::replace(report, Report::new(Kind::PROFILE.name, driver.identities.run_id()));
        driver.describe(&mut report);
        report.server = driver.observer.take_pages(&driver.fleet);
        report.checks = Some(users.sender.checks.clone());
        note_violations(&mut report);
        if driver.fleet.is_finishing() {
            report.outcome(Exit::Interrupted, "interrupted");
        }
        // A lower rate would not remedy the other outcomes.
        if !matches!(report.exit(), Exit::Objective | Exit::Saturated) {
            passed(&report)?;
        }
        Ok(report)
    }
}

fn passed(report: &Report) -> Result<(), Failure> {
    let reasons = report.reasons.join("; ");
    match (report.exit(), &report.checks) {
        (Exit::Passed, _) => Ok(()),
        (Exit::Incorrect, Some(checks)) => {
            Err(Failure::new(Exit::Incorrect, format!("{reasons}: {}", checks.line())))
        }
        (exit, _) => Err(Failure::new(exit, reasons)),
    }
}

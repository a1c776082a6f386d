//! `profile`: the traffic of a kind of application, with direct chats, groups and history reads. `messenger` and
//! `publish` use the same [`Run`] with fixed channels and even schedules.
//!
//! ```text
//!   connect ─► set up ─► send and read ─► drain ─► verify
//!              set_up    sender, reads, hints      histories      chats: what each member received
//!                        devices
//! ```

mod barrier;
mod chats;
mod devices;
mod hints;
mod histories;
mod kind;
mod reads;
mod run;
mod set_up;
mod throttle;
mod trials;
mod users;

use std::time::Duration;

use throng_base::Rng;

use super::cli::{Common, Load, ProfileArgs};
use super::driver::End;
use super::sender::{Model, Sender};
use crate::exit::{Exit, Failure};
use crate::fleet::Traffic;
use crate::pace::{Pace, Slope};
use crate::profile::{Layout, Mix, Stage, Workload};

use devices::Devices;
use hints::Hints;
pub(super) use kind::Kind;
use reads::Reads;
pub(super) use run::Run;
use throttle::Throttle;
pub(crate) use trials::Trials;
use users::State;

pub(super) fn run(args: &ProfileArgs) -> Result<Exit, Failure> {
    let workload = Workload::new(&args.options)?;
    let load = args.load();
    let mut rng = Rng::new(workload.seed);
    let mut run = prepare(&args.common, &load, &workload, &mut rng)?;
    let barrier = args.common.credentials.barrier.as_deref();
    if run.set_up()? && run.wait_for_others(barrier)? {
        let slopes = workload.profile.slopes(load.warmup.min(load.duration / 2), load.duration);
        run.start_churn();
        let is_complete = send(&mut run, &workload, workload.rate, &slopes, &load, &mut rng)?;
        run.print_phase();
        if is_complete {
            run.verify()?;
            if !run.report.has_ended_early {
                run.wait_for_others(barrier)?;
            }
        }
    }
    run.conclude()
}

fn prepare<'a>(
    common: &'a Common,
    load: &'a Load,
    workload: &'a Workload,
    rng: &mut Rng,
) -> Result<Run<'a>, Failure> {
    let profile = &workload.profile;
    let layout = || Layout::new(profile, rng.fork(0));
    let mut run = Run::new(&Kind::PROFILE, common, load, profile.devices(), Some(workload), layout)?;
    let users = &mut run.users;
    let report = &mut run.report;
    let layout = &users.chats.layout;
    let mix = users.sender.mix.insert(Mix::new(profile, layout, rng.fork(1)));
    users.reads = Some(Reads::new(profile.reads, mix.fork(rng.fork(2)), rng.fork(3)));
    let mix = mix.fork(rng.fork(6));
    users.hints = Some(Hints::new(profile.activity, profile.devices(), mix.clone(), rng.fork(7)));
    users.devices = profile.churn.map(|churn| Devices::new(churn, profile.devices(), mix, rng.fork(8)));
    report.body_bytes = workload.body_bytes();
    let in_effect = report.profile.insert(workload.clone());
    if !common.route.transport.is_empty() {
        in_effect.profile.transports.clear();
    }
    Ok(run)
}

/// Gives each stage its row. `slopes` do not include the warm-up.
fn add_stages(sender: &mut Sender, stages: &[Stage], slopes: &[Slope], rate: f64) {
    let mut start = sender.measure_from;
    for (stage, slope) in stages.iter().zip(slopes) {
        let end = start + Duration::from_secs_f64(slope.seconds);
        sender.rows.add_stage(&stage.name, start..end, rate * Slope::mean(&[*slope]));
        start = end;
    }
}

/// Sends and reads at random times, and waits for the answers. Returns whether the histories can be verified. Searches
/// for the highest rate overload the cluster on purpose, so late answers miss the objective but are no violation.
fn send(
    run: &mut Run<'_>,
    workload: &Workload,
    rate: f64,
    slopes: &[Slope],
    load: &Load,
    rng: &mut Rng,
) -> Result<bool, Failure> {
    let Run { driver, users, report, .. } = run;
    let now = driver.fleet.now();
    let until = now + load.duration;
    let pace = |rate: f64, rng: Rng| Pace::poisson(now, rate, load.duration, rng).along(slopes);
    users.sender.begin(now, load, Model::Open(pace(rate, rng.fork(4))));
    let measured = slopes.get(1..).unwrap_or_default();
    add_stages(&mut users.sender, &workload.profile.stages, measured, rate);
    if let Some(reads) = &mut users.reads {
        reads.pace = Some(pace(rate * workload.profile.read_ratio, rng.fork(5)));
    }
    if let Some(hints) = &mut users.hints {
        hints.begin(now, rate, load.duration, slopes);
    }
    users.state = State::Send { until: Some(until) };
    driver.fleet.traffic = Traffic::default();
    let mut end = driver.drive(users, load.duration + load.drain)?;
    report.activity = users.hints.as_ref().map(|hints| hints.echoes);
    let stopped = driver.fleet.now().min(until);
    users.stop_sending();
    if end == End::Over {
        // If the schedule has ended late, it has used a part of the time for draining.
        end = driver.drive(users, (stopped + load.drain).since(driver.fleet.now()))?;
    }
    report.traffic = Some(driver.fleet.traffic);
    users.sender.end(stopped);
    let share = users.throttle.take().as_ref().map_or(1.0, Throttle::share);
    run.close_phase("rate", Some(rate * Slope::mean(measured) * share));
    let Run { driver, users, report, .. } = run;
    if end != End::TimeUp {
        return Ok(end.note(report, Kind::PROFILE.draining));
    }
    let missing = users.missing();
    report
        .outcome(Exit::Objective, format!("the load is too high: after --drain {:?}, {missing}", load.drain));
    report.has_ended_early = !users.has_stalled(driver);
    Ok(!report.has_ended_early)
}

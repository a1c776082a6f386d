//! `profile`: the traffic of a kind of application, with direct chats, groups and history reads.
//!
//! ```text
//!   connect ─► set up ─► send and read ─► drain ─► verify
//!              set_up    sender, reads             histories      chats: what each member received
//! ```

mod chats;
mod histories;
mod reads;
mod set_up;
mod users;

use std::time::Duration;

use throng_base::Rng;
use throng_client_core::Config;

use super::play::SET_UP;
use super::sender::{Model, Sender};
use super::stage::{End, Stage};
use crate::exit::{Exit, Failure};
use crate::fleet::Traffic;
use crate::pace::Pace;
use crate::print::{out, outln};
use crate::profile::{Layout, Mix, Workload};
use crate::report::{Pair, Report};
use crate::scenario::cli::{Load, ProfileArgs};

use chats::Chats;
use histories::Histories;
use reads::Reads;
use users::{Part, Users};

/// Time limit for reading all histories at the end.
const VERIFY: Duration = Duration::from_secs(600);

/// Requests do not expire before the run ends, so that a slow read counts with its whole latency.
const REQUEST_DEADLINE: Duration = Duration::from_secs(24 * 3600);

pub(super) fn run(args: &ProfileArgs) -> Result<Exit, Failure> {
    let workload = Workload::new(&args.options)?;
    let (profile, load) = (&workload.profile, args.load());
    let config = Config { request_deadline: REQUEST_DEADLINE, ..Config::default() };
    let mut stage = Stage::new(&args.common, profile.sessions, config)?;
    let mut rng = Rng::new(workload.seed);
    let layout = Layout::new(profile, rng.fork(0));
    let mut sender = Sender::new(&load, workload.seed, stage.fleet.now())?;
    sender.mix = Some(Mix::new(profile, &layout, rng.fork(1)));
    let reads = Reads::new(profile.reads, Mix::new(profile, &layout, rng.fork(2)), rng.fork(3));
    let mut report = Report::new("profile", stage.identities.run_id());
    (report.channels, report.body_bytes) = (layout.channels.len(), workload.body_bytes());
    report.profile = Some(workload.clone());
    let chats = Chats::new(&stage.identities, layout, profile.sessions, &mut sender.lanes);
    let mut users = Users::new(&workload, chats, sender, reads);

    let connected = stage.connect(profile.sessions, |user| user, &mut users)?;
    if connected.note(&mut report, "connecting")
        && set_up(&mut stage, &mut users, &mut report)?
        && send(&mut stage, &mut users, &load, rng, &mut report)?
    {
        verify(&mut stage, &mut users, &mut report)?;
    }
    outln!("checks: {}", users.sender.checks.line());
    report.checks = Some(users.sender.checks.clone());
    super::conclude(stage, report, &args.common)
}

/// Creates the channels and subscribes their members. Returns whether the run continues.
fn set_up(stage: &mut Stage, users: &mut Users<'_>, report: &mut Report) -> Result<bool, Failure> {
    users.part = Part::SetUp;
    let end = if users.failed.is_none() { stage.drive(users, SET_UP)? } else { End::Over };
    if let Some(why) = users.failed.take() {
        return Err(Failure::preflight(why));
    }
    Ok(end.note(report, "setting up the channels") && end == End::Over)
}

/// Sends and reads on schedule, and waits for the answers. Returns whether the histories can be verified.
fn send(
    stage: &mut Stage,
    users: &mut Users<'_>,
    load: &Load,
    mut rng: Rng,
    report: &mut Report,
) -> Result<bool, Failure> {
    let (now, workload) = (stage.fleet.now(), users.workload);
    let until = now + load.duration;
    users.sender.begin(now, load, Model::Open(Pace::poisson(now, workload.rate, load.duration, rng.fork(4))));
    users.reads.pace = Some(Pace::poisson(now, workload.read_rate(), load.duration, rng.fork(5)));
    users.part = Part::Send { until };
    stage.fleet.traffic = Traffic::default();
    let mut end = stage.drive(users, load.duration + load.drain)?;
    report.traffic = Some(stage.fleet.traffic);
    let stopped = stage.fleet.now().min(until);
    (users.sender.model, users.reads.pace, users.part) = (Model::Off, None, Part::Drain);
    if end == End::Over {
        // If the schedule has ended late, it has used a part of the time for draining.
        end = stage.drive(users, (stopped + load.drain).since(stage.fleet.now()))?;
    }
    users.sender.end(stopped);
    users.reads.close(&users.sender, stage.fleet.now());
    users.sender.close(stage.fleet.now());
    stage.take_interval(users);
    phase(users, report);
    if end != End::TimeUp {
        return Ok(end.note(report, "sending"));
    }
    let missing = users.missing();
    report
        .outcome(Exit::Objective, format!("the load is too high: after --drain {:?}, {missing}", load.drain));
    report.has_ended_early = !users.has_stalled(stage);
    Ok(!report.has_ended_early)
}

/// Prints the results of the sending and adds them to the report.
fn phase(users: &Users<'_>, report: &mut Report) {
    let Users { sender, reads, chats, workload, .. } = users;
    let has_reads = workload.read_rate() > 0.0;
    let mut phase = sender.phase("rate", "open", Some(workload.rate));
    phase.deliver = Some(Pair::of(&chats.latency));
    phase.read = has_reads.then(|| Pair::of(&reads.latency));
    (phase.delivered, phase.reads, phase.read_events) = (chats.delivered, reads.answered, reads.events);
    outln!(
        "{} sent, {} acked ({:.0} per second), {} delivered, {} pages read with {} events",
        phase.sent,
        phase.acked,
        phase.acked_per_s,
        phase.delivered,
        phase.reads,
        phase.read_events
    );
    out!(
        "{}{}",
        sender.ack.table("ack latency"),
        chats.latency.table("delivery latency, to the other members")
    );
    if has_reads {
        out!("{}", reads.latency.table("read latency"));
    }
    if let Some(code) = sender.last_refusal {
        report.outcome(Exit::Objective, format!("{} sends refused (last: {code})", sender.refused));
    }
    if let Some(error) = reads.last_error {
        report.outcome(Exit::Objective, format!("{} reads failed (last: {error})", reads.failed));
    }
    report.phases.push(phase);
}

/// Compares every history with the acks, and with the deliveries to every member.
fn verify(stage: &mut Stage, users: &mut Users<'_>, report: &mut Report) -> Result<(), Failure> {
    let mut histories = Histories::new(&users.chats, &mut users.sender);
    let end = stage.drive(&mut histories, VERIFY)?;
    if end.note(report, "reading the histories") {
        users.sender.checks.history_errors += histories.unverified() as u64;
    }
    Ok(())
}

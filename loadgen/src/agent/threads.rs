//! `run profile --threads`: splits a run among processes on this machine, as `spread` does among agents. Unlike the
//! threads of one process, they do not share a limit of file descriptors.

use std::ffi::OsString;
use std::io;
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::time::Duration;

use super::follow::follow;
use super::remote::{Remote, Updates};
use super::sum::Outputs;
use super::{Order, Update, coordinator};
use crate::exit::{Exit, Failure};
use crate::job::{Child, Job, option};
use crate::limits::CONNECTING_MAX;
use crate::profile::{Profile, Workload};
use crate::report::Report;
use crate::scenario::{Common, ProfileArgs};
use crate::{identity, output};

pub(crate) fn run(args: &ProfileArgs, threads: u8) -> Result<Exit, Failure> {
    let Common { slo, json, hlog, quiet, run_id, ops, hgrm, html, .. } = &args.common;
    if !ops.is_empty() || hgrm.is_some() || html.is_some() {
        return Err(Failure::usage("--ops, --hgrm and --html need --threads 1"));
    }
    let workload = Workload::new(&args.options)?;
    if workload.profile.past.is_some() {
        return Err(Failure::usage(
            "a profile with a [past] needs --threads 1: threads would share its users",
        ));
    }
    output::check(&[("--json", json), ("--hlog", hlog)])?;
    let run_id = run_id.clone().unwrap_or_else(identity::new_run_id);
    let mut whole = Job {
        // The rate replaces the think time. The one that follows from a low rate would be too long for a profile.
        profile: Profile { think_time: 1.0, ..workload.profile },
        route: args.common.route.clone(),
        rate: workload.rate,
        duration: args.options.duration,
        warmup: args.options.warmup,
        seed: workload.seed,
        run_id: Some(run_id.clone()),
    };
    whole.route.ramp = whole.route.ramp.div_ceil(threads.into());
    let invalid = |why: anyhow::Error| Failure::usage(format!("{}: {why} of a thread", args.options.profile));
    let jobs = whole.split(threads.into()).map_err(invalid)?;
    let mut started = Vec::new();
    let mut sessions_before = 0;
    for job in &jobs {
        started.push(start(started.len() + 1, options(args, threads, sessions_before))?);
        sessions_before += job.profile.devices();
    }
    let report = Report::new("profile", &run_id);
    coordinator::run(report, jobs, started, &Outputs { slo, json, hlog, is_quiet: *quiet })
}

/// The options that are not part of a [`Job`].
fn options(args: &ProfileArgs, threads: u8, sessions_before: usize) -> Vec<OsString> {
    let seconds = |time: Duration| time.as_secs_f64().to_string();
    let mut options = args.common.credentials.options();
    options.push(option("sessions-before", sessions_before.to_string()));
    // A gateway evicts QUIC handshakes beyond that number, so all threads together keep to it.
    options.push(option("connecting-max", (CONNECTING_MAX / usize::from(threads)).to_string()));
    options.push(option("drain", seconds(args.options.drain)));
    options.push(option("poll-interval", seconds(args.common.poll_interval)));
    options.extend(args.common.busy_poll.then(|| OsString::from("--busy-poll")));
    options
}

fn start(number: usize, options: Vec<OsString>) -> Result<(Remote, Updates), Failure> {
    let (orders, ordered) = mpsc::channel();
    let (updates, updated) = mpsc::sync_channel(0);
    std::thread::Builder::new()
        .spawn(move || serve(&options, &ordered, &updates))
        .map_err(|error| Failure::preflight(format!("cannot start thread {number}: {error}")))?;
    Ok((Remote::thread(number, orders), Updates::Thread(updated)))
}

/// Does what an agent does. It only fails if the coordinator has stopped listening.
fn serve(
    options: &[OsString],
    orders: &Receiver<io::Result<Order>>,
    updates: &SyncSender<Update>,
) -> io::Result<()> {
    let send = |update: Update| updates.send(update).map_err(|_| io::Error::from(io::ErrorKind::BrokenPipe));
    let Ok(Ok(Order::Run(job))) = orders.recv() else { return Ok(()) };
    let last = match Child::start(&job, options) {
        Ok(child) => follow(child, orders, || false, send)?,
        Err(failure) => Update::Failed(failure.text),
    };
    send(last)
}

//! `spread`: splits a run among agents and follows them until all have ended.

use std::io;
use std::sync::mpsc::{self, SyncSender};
use std::time::Instant;

use anyhow::anyhow;
use throng_runtime::errln;

use super::cli::SpreadArgs;
use super::intervals::Intervals;
use super::limits::{AGENTS_MAX, HEARTBEAT, UPDATE_BYTES_MAX};
use super::protocol::{Receiver, Secret};
use super::remote::Remote;
use super::{Order, Update, sum};
use crate::exit::{Exit, Failure};
use crate::hlog::Stream;
use crate::job::{Job, POLL, Stop};
use crate::profile::Profile;
use crate::report::Report;
use crate::{identity, output};

/// The number of an agent, and what its connection returned.
type Received = (usize, io::Result<Update>);

struct Coordinator {
    agents: Vec<Remote>,
    intervals: Intervals,
    started: Instant,
}

pub(super) fn run(args: &SpreadArgs) -> Result<Exit, Failure> {
    output::check(&[("--json", &args.json), ("--hlog", &args.hlog)])?;
    let secret = Secret::read(&args.secret)?;
    let run_id = identity::new_run_id();
    let jobs = split(args, &run_id)?;
    let (agents, receivers): (Vec<_>, Vec<_>) = reserve(&args.agents, &secret)?.into_iter().unzip();
    let stop = Stop::watch()?;
    let hlog = args.hlog.clone().map(Stream::start).transpose();
    let hlog =
        hlog.map_err(|error| Failure::preflight(format!("cannot start a thread for --hlog: {error}")))?;
    let mut report = Report::new("spread", &run_id);
    report.sessions = jobs.iter().map(|job| job.profile.sessions).sum();
    report.targets = args.route.targets.clone();
    let rate = jobs.iter().map(|job| job.rate).sum();
    let mut coordinator =
        Coordinator { agents, intervals: Intervals::new(hlog, args.quiet), started: Instant::now() };
    coordinator.follow(jobs, receivers, &stop);
    report.elapsed_s = coordinator.started.elapsed().as_secs_f64();
    if stop.is_requested() {
        report.outcome(Exit::Interrupted, "interrupted");
    }
    Ok(sum::conclude(args, report, rate, &coordinator.agents, coordinator.intervals))
}

/// Gives each agent its share of the sessions and of the rate, its own users and its own seed.
fn split(args: &SpreadArgs, run_id: &str) -> Result<Vec<Job>, Failure> {
    let profile = Profile::load(&args.profile, args.sessions, args.read_ratio)?;
    let sessions = profile.sessions;
    let agents = args.agents.len();
    if agents > AGENTS_MAX {
        return Err(Failure::usage(format!("a run may have at most {AGENTS_MAX} agents")));
    }
    let rate = args.rate.unwrap_or(sessions as f64 / profile.think_time);
    let job = |number: usize| {
        let share = sessions / agents + usize::from(number < sessions % agents);
        let profile = Profile { sessions: share, ..profile.clone() };
        profile
            .check_channels()
            .map_err(|why| Failure::usage(format!("{}: {why} of an agent", args.profile)))?;
        Ok(Job {
            profile,
            route: args.route.clone(),
            rate: rate * share as f64 / sessions as f64,
            duration: args.duration,
            warmup: args.warmup,
            seed: u64::from(args.seed) + number as u64,
            run_id: Some(format!("{run_id}-{number}")),
        })
    };
    (0..agents).map(job).collect()
}

/// Reserves all agents at the same time, because a reserved agent does not wait long for its job.
fn reserve(addresses: &[String], secret: &Secret) -> Result<Vec<(Remote, Receiver)>, Failure> {
    std::thread::scope(|scope| {
        let threads: Vec<_> =
            addresses.iter().map(|address| scope.spawn(|| Remote::reserve(address, secret))).collect();
        threads.into_iter().map(|thread| thread.join().expect("reserving does not panic")).collect()
    })
}

/// Forwards an agent's messages until its connection ends.
fn forward(number: usize, mut receiver: Receiver, queue: &SyncSender<Received>) {
    loop {
        let update = receiver.receive(UPDATE_BYTES_MAX);
        let is_last = update.is_err();
        if queue.send((number, update)).is_err() || is_last {
            return;
        }
    }
}

impl Coordinator {
    fn follow(&mut self, jobs: Vec<Job>, receivers: Vec<Receiver>, stop: &Stop) {
        let (queue, updates) = mpsc::sync_channel(self.agents.len());
        for (number, (job, receiver)) in jobs.into_iter().zip(receivers).enumerate() {
            self.agents[number].order(&Order::Run(Box::new(job)));
            let queue = queue.clone();
            std::thread::spawn(move || forward(number, receiver, &queue));
        }
        let mut last_heartbeat = Instant::now();
        let mut is_interrupted = false;
        while self.agents.iter().any(Remote::is_running) {
            if let Ok((number, update)) = updates.recv_timeout(POLL) {
                self.handle(number, update);
            }
            if stop.is_requested() && !is_interrupted {
                is_interrupted = true;
                self.order_all(&Order::Interrupt);
            }
            if last_heartbeat.elapsed() >= HEARTBEAT {
                last_heartbeat = Instant::now();
                self.order_all(&Order::Hello);
            }
            self.intervals.close(self.started.elapsed());
        }
        self.intervals.finish();
    }

    fn order_all(&mut self, order: &Order) {
        self.agents.iter_mut().for_each(|agent| agent.order(order));
    }

    fn handle(&mut self, number: usize, update: io::Result<Update>) {
        if !self.agents[number].is_running() {
            return;
        }
        let result = match update {
            Ok(Update::Intervals(lines)) => match self.add(number, &lines) {
                Ok(()) => return,
                Err(why) => Err(why),
            },
            Ok(Update::Ready) => return,
            Ok(Update::Report(report)) => Ok(report),
            Ok(Update::Failed(why)) => Err(anyhow!(why)),
            Err(error) => Err(error.into()),
        };
        self.agents[number].end(result);
        if let Some(error) = &self.agents[number].error {
            // The others alone do not make the requested load.
            errln!(
                "throng-loadgen: {error}; its intervals so far are kept, and the other agents stop sending"
            );
            self.order_all(&Order::Finish);
        }
    }

    fn add(&mut self, number: usize, lines: &str) -> anyhow::Result<()> {
        for line in lines.split_inclusive('\n') {
            if let Some((from, to)) = self.intervals.add(line, self.started.elapsed())? {
                let Remote { address, measured, .. } = &mut self.agents[number];
                if measured.is_none() && !self.intervals.is_quiet {
                    errln!("agent {address} is measuring");
                }
                *measured = Some((measured.map_or(from, |(first, _)| first), to));
            }
        }
        Ok(())
    }
}

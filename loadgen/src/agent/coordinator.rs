//! Gives each agent or thread its job, and follows them until all have ended.

use std::io;
use std::sync::mpsc::{self, SyncSender};
use std::time::Instant;

use anyhow::anyhow;
use throng_runtime::errln;

use super::intervals::Intervals;
use super::limits::HEARTBEAT;
use super::remote::{Remote, Updates};
use super::sum::{self, Outputs};
use super::{Order, Update};
use crate::exit::{Exit, Failure};
use crate::hlog::Stream;
use crate::job::{Job, POLL, Stop};
use crate::report::Report;

/// The number of an agent, and what its connection returned.
type Received = (usize, io::Result<Update>);

struct Coordinator {
    agents: Vec<Remote>,
    intervals: Intervals,
    started: Instant,
}

/// Runs each job on its agent, and concludes `report` with the sums.
pub(super) fn run(
    mut report: Report,
    jobs: Vec<Job>,
    agents: Vec<(Remote, Updates)>,
    outputs: &Outputs<'_>,
) -> Result<Exit, Failure> {
    let (agents, receivers): (Vec<_>, Vec<_>) = agents.into_iter().unzip();
    let stop = Stop::watch()?;
    let hlog = outputs.hlog.clone().map(Stream::start).transpose();
    let hlog =
        hlog.map_err(|error| Failure::preflight(format!("cannot start a thread for --hlog: {error}")))?;
    report.sessions = jobs.iter().map(|job| job.profile.devices()).sum();
    report.targets = jobs.first().map(|job| job.route.targets.clone()).unwrap_or_default();
    let rate = jobs.iter().map(|job| job.rate).sum();
    let mut coordinator =
        Coordinator { agents, intervals: Intervals::new(hlog, outputs.is_quiet), started: Instant::now() };
    coordinator.follow(jobs, receivers, &stop);
    report.elapsed_s = coordinator.started.elapsed().as_secs_f64();
    if stop.is_requested() {
        report.note(Err(Failure::interrupted()));
    }
    Ok(sum::conclude(outputs, report, rate, &coordinator.agents, coordinator.intervals))
}

/// Forwards an agent's messages until its connection ends.
fn forward(number: usize, mut receiver: Updates, queue: &SyncSender<Received>) {
    loop {
        let update = receiver.receive();
        let is_last = update.is_err();
        if queue.send((number, update)).is_err() || is_last {
            return;
        }
    }
}

impl Coordinator {
    fn follow(&mut self, jobs: Vec<Job>, receivers: Vec<Updates>, stop: &Stop) {
        let (queue, updates) = mpsc::sync_channel(self.agents.len());
        for (number, (job, receiver)) in jobs.into_iter().zip(receivers).enumerate() {
            self.agents[number].order(&Order::Run(Box::new(job)));
            let queue = queue.clone();
            std::thread::spawn(move || forward(number, receiver, &queue));
        }
        let mut last_heartbeat = Instant::now();
        let mut is_interrupted = false;
        let mut is_finishing = false;
        while self.agents.iter().any(Remote::is_running) {
            if let Ok((number, update)) = updates.recv_timeout(POLL) {
                self.handle(number, update);
                self.release();
            }
            if stop.is_requested() && !is_interrupted {
                is_interrupted = true;
                self.order_all(&Order::Interrupt);
            }
            if stop.is_finishing() && !is_finishing {
                is_finishing = true;
                self.order_all(&Order::Finish);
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

    /// Lets the agents continue if all that still run are waiting.
    fn release(&mut self) {
        if self.agents.iter().all(|agent| agent.is_waiting || !agent.is_running()) {
            self.order_all(&Order::Continue);
            self.agents.iter_mut().for_each(|agent| agent.is_waiting = false);
        }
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
            Ok(Update::Progress(lines)) => {
                for line in lines.lines().filter(|_| !self.intervals.is_quiet) {
                    errln!("{}: {line}", self.agents[number].name);
                }
                return;
            }
            Ok(Update::Waiting) => {
                self.agents[number].is_waiting = true;
                return;
            }
            Ok(Update::Report(report)) => Ok(report),
            Ok(Update::Failed(why)) => Err(anyhow!(why)),
            Err(error) => Err(error.into()),
        };
        self.agents[number].end(result);
        if let Some(error) = &self.agents[number].error {
            // The others alone do not make the requested load.
            errln!("throng-loadgen: {error}; its intervals so far are kept, and the others stop sending");
            self.order_all(&Order::Finish);
        }
    }

    fn add(&mut self, number: usize, lines: &str) -> anyhow::Result<()> {
        for line in lines.split_inclusive('\n') {
            if let Some((from, to)) = self.intervals.add(line, self.started.elapsed())? {
                let Remote { name, measured, .. } = &mut self.agents[number];
                if measured.is_none() && !self.intervals.is_quiet {
                    errln!("{name} is measuring");
                }
                *measured = Some((measured.map_or(from, |(first, _)| first), to));
            }
        }
        Ok(())
    }
}

//! `spread`: splits a run among agents.

use super::cli::SpreadArgs;
use super::coordinator;
use super::limits::AGENTS_MAX;
use super::protocol::Secret;
use super::remote::{Remote, Updates};
use super::sum::Outputs;
use crate::exit::{Exit, Failure};
use crate::job::Job;
use crate::profile::Profile;
use crate::report::Report;
use crate::{identity, output};

pub(super) fn run(args: &SpreadArgs) -> Result<Exit, Failure> {
    output::check(&[("--json", &args.json), ("--hlog", &args.hlog)])?;
    let secret = Secret::read(&args.secret)?;
    let run_id = identity::new_run_id();
    let jobs = split(args, &run_id)?;
    let agents = reserve(&args.agents, &secret)?;
    let outputs = Outputs { slo: &args.slo, json: &args.json, hlog: &args.hlog, is_quiet: args.quiet };
    coordinator::run(Report::new("spread", &run_id), jobs, agents, &outputs)
}

fn split(args: &SpreadArgs, run_id: &str) -> Result<Vec<Job>, Failure> {
    let profile = Profile::load(&args.profile, args.sessions, args.read_ratio)?;
    if args.agents.len() > AGENTS_MAX {
        return Err(Failure::usage(format!("a run may have at most {AGENTS_MAX} agents")));
    }
    let whole = Job {
        rate: args.rate.unwrap_or(profile.sessions as f64 / profile.think_time),
        profile,
        route: args.route.clone(),
        duration: args.duration,
        warmup: args.warmup,
        seed: args.seed.into(),
        run_id: Some(run_id.into()),
    };
    whole
        .split(args.agents.len())
        .map_err(|why| Failure::usage(format!("{}: {why} of an agent", args.profile)))
}

/// Reserves all agents at the same time, because a reserved agent does not wait long for its job.
fn reserve(addresses: &[String], secret: &Secret) -> Result<Vec<(Remote, Updates)>, Failure> {
    std::thread::scope(|scope| {
        let threads: Vec<_> =
            addresses.iter().map(|address| scope.spawn(|| Remote::reserve(address, secret))).collect();
        threads.into_iter().map(|thread| thread.join().expect("reserving does not panic")).collect()
    })
}

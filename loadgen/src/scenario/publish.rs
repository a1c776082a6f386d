//! `publish`: measures how many messages per second become durable, and how long that takes.

use super::cli::PublishArgs;
use super::profile::{Kind, Run};
use crate::exit::{Exit, Failure};
use crate::profile::Layout;

pub(super) fn run(args: &PublishArgs) -> Result<Exit, Failure> {
    let sessions = args.sessions.clamp(1, args.channels.max(1));
    let layout = || Layout::solo(args.channels, sessions);
    let mut run = Run::new(&Kind::PUBLISH, &args.common, &args.load, sessions, None, layout)?;
    if run.set_up()? && send(&mut run, args)? {
        run.verify()?;
    }
    run.conclude()
}

/// Runs the phases that the options ask for. Returns whether the run continues.
fn send(run: &mut Run<'_>, args: &PublishArgs) -> Result<bool, Failure> {
    let mut rate = args.load.rate;
    let has_max = args.find_max || (rate.is_none() && args.unloaded.is_none());
    if has_max && !run.saturate(args.window.into())? {
        return Ok(false);
    }
    if args.find_max {
        rate = run.report.phases.last().map(|phase| phase.acked_per_s / 2.0).filter(|rate| *rate >= 1.0);
    }
    for (name, rate) in [("rate", rate), ("unloaded", args.unloaded)] {
        if let Some(rate) = rate
            && !run.send_at(name, rate)?
        {
            return Ok(false);
        }
    }
    Ok(true)
}

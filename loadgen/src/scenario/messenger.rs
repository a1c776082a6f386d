//! `messenger`: pairs of users write to each other, and all of their events are checked.

use std::time::Duration;

use super::cli::{Load, MessengerArgs};
use super::profile::{Kind, Run};
use crate::exit::{Exit, Failure};
use crate::profile::Layout;

/// Default number of pairs.
const PAIRS: usize = 500;

/// Default number of messages per second, over all pairs.
const RATE: f64 = 2000.0;

pub(super) fn run(args: &MessengerArgs) -> Result<Exit, Failure> {
    let pairs = args.pairs.or(args.sessions.map(|sessions| sessions / 2)).unwrap_or(PAIRS).max(1);
    let rate = args.load.rate.unwrap_or(RATE);
    // With a fixed number of messages, the rate determines the duration.
    let duration =
        args.load.messages.map_or(args.load.duration, |n| Duration::from_secs_f64(n as f64 / rate));
    let load = Load { duration, ..args.load.clone() };
    let mut run = Run::new(&Kind::MESSENGER, &args.common, &load, pairs * 2, None, || Layout::pairs(pairs))?;
    if run.set_up()? && run.send_at("rate", rate)? {
        run.verify()?;
    }
    run.conclude()
}

//! The counts and sizes that a scenario may have. They are checked before memory is taken for them.

use std::fmt::Display;
use std::ops::RangeInclusive;
use std::time::Duration;

use throng_wire::limits::BODY_MAX_CAP;

use super::cli::{GatewayScenario, Load, RoomsArgs, Scenario, WavesArgs};
use crate::exit::Failure;
use crate::limits::{COPIES_MAX, COUNTS, DELIVERIES_MAX, SESSION_BYTES_MIN, TIME_MAX};
use crate::procfs;
use crate::profile::value;

/// A profile and the past of a fill have their own rules.
pub(super) fn check(scenario: &Scenario) -> Result<(), Failure> {
    match scenario {
        Scenario::Profile { .. } | Scenario::Fill(_) => Ok(()),
        Scenario::Push(args) => count("--users", args.users),
        Scenario::Idle(args) => count("--sessions", args.sessions),
        Scenario::Messenger(args) => {
            count("--pairs", args.pairs.unwrap_or(1))?;
            count("--sessions", args.sessions.unwrap_or(1))?;
            load(&args.load)
        }
        Scenario::Publish(args) => {
            count("--channels", args.channels)?;
            load(&args.load)?;
            fit(args.channels, "channels", SESSION_BYTES_MIN)
        }
        Scenario::Readback(args) => count("--pairs", args.pairs),
        Scenario::Storm(args) => seats(args.sessions, args.room),
        Scenario::Transports(args) => rooms(&args.rooms, args.duration),
        Scenario::Failover(args) => rooms(&args.rooms, args.duration),
        Scenario::Gateway(scenario) => gateway(scenario),
    }
}

/// Fails if this machine cannot hold so many things of at least `bytes` each.
pub(super) fn fit(count: usize, things: &str, bytes: u64) -> Result<(), Failure> {
    let needed_mb = (count as u64).saturating_mul(bytes) / 1_000_000;
    match procfs::meminfo("MemTotal").map(|total| total / 1_000_000) {
        Some(total_mb) if needed_mb > total_mb => Err(Failure::preflight(format!(
            "{count} {things} need at least {needed_mb} MB of memory, but this machine has {total_mb} MB"
        ))),
        _ => Ok(()),
    }
}

fn gateway(scenario: &GatewayScenario) -> Result<(), Failure> {
    match scenario {
        GatewayScenario::Fanout(args) => waves(&args.waves),
        GatewayScenario::Plain(args) => waves(&args.waves),
        GatewayScenario::Slow(args) => rooms(&args.rooms, args.duration),
        GatewayScenario::Drain(args) => rooms(&args.rooms, args.within),
        GatewayScenario::Crowd(args) => {
            count("--crowd", args.crowd)?;
            rooms(&args.rooms, args.duration)
        }
        GatewayScenario::Rebind(args) => {
            count("--moves", args.moves as usize)?;
            time("--every times --moves", args.every.saturating_mul(args.moves))?;
            rooms(&args.rooms, args.every)
        }
        GatewayScenario::Handshakes(args) => {
            within("--slow", args.slow, 0..=*COUNTS.end())?;
            count("--rate times --duration", (args.rate * args.duration.as_secs_f64()).round() as usize)
        }
        #[cfg(feature = "nats")]
        GatewayScenario::Nats(args) => {
            count("--streams", args.streams)?;
            count("--subjects", args.subjects)?;
            count("--connections", args.connections)?;
            count("--window", args.window)?;
            load(&args.load)?;
            fit(args.subjects, "subjects", SESSION_BYTES_MIN)
        }
    }
}

fn load(load: &Load) -> Result<(), Failure> {
    within("--body", load.body, 0..=BODY_MAX_CAP)?;
    within("--dup", load.dup, 0..=COPIES_MAX)?;
    within("--dup-min", load.dup_min, 0..=COPIES_MAX)?;
    let Some(messages) = load.messages else { return time("--duration", load.duration) };
    within("--messages", messages, 1..=DELIVERIES_MAX as u64)?;
    let Some(rate) = load.rate else { return Ok(()) };
    within("--messages divided by --rate", messages as f64 / rate, 0.0..=TIME_MAX.as_secs_f64())
}

fn waves(args: &WavesArgs) -> Result<(), Failure> {
    count("--subscribers", args.subscribers)?;
    within("--body", args.body, 0..=BODY_MAX_CAP)?;
    time("--duration", args.duration)
}

/// `measured` is the time in which the scenario sends.
fn rooms(args: &RoomsArgs, measured: Duration) -> Result<(), Failure> {
    within("--body", args.body, 0..=BODY_MAX_CAP)?;
    if (args.rate * measured.as_secs_f64()).round() < 1.0 {
        return Err(Failure::usage(format!("--rate {} sends no message in {measured:?}", args.rate)));
    }
    seats(args.sessions, args.room)
}

fn seats(sessions: usize, room: usize) -> Result<(), Failure> {
    count("--sessions", sessions)?;
    count("--room", room)?;
    fit(sessions.next_multiple_of(room), "sessions", SESSION_BYTES_MIN)
}

fn count(option: &str, count: usize) -> Result<(), Failure> {
    within(option, count, COUNTS)
}

fn time(option: &str, time: Duration) -> Result<(), Failure> {
    within(&format!("{option} in seconds"), time.as_secs_f64(), 0.001..=TIME_MAX.as_secs_f64())
}

fn within<T: PartialOrd + Display>(option: &str, given: T, range: RangeInclusive<T>) -> Result<(), Failure> {
    value(option, given, range).map_err(Failure::usage)
}

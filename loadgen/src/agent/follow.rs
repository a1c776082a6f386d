//! Passes orders to the process of a job, and its progress, intervals and report back.

use std::io;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::Instant;

use rustix::process::Signal;

use super::limits::{HEARTBEAT, INTERVALS_BYTES_MAX};
use super::{Order, Update};
use crate::job::{Child, POLL};

/// Sends the child's intervals, and returns the last update. Every return drops the child, which kills it.
pub(super) fn follow(
    mut child: Child,
    orders: &Receiver<io::Result<Order>>,
    is_stopped: impl Fn() -> bool,
    mut send: impl FnMut(Update) -> io::Result<()>,
) -> io::Result<Update> {
    let mut last_sent = Instant::now();
    let mut has_begun = false;
    let mut is_waiting = false;
    loop {
        let order = orders.recv_timeout(POLL);
        if is_stopped() {
            return Ok(Update::Failed("it was stopped".into()));
        }
        match order {
            Ok(Ok(Order::Continue)) => {
                child.release()?;
                has_begun = true;
                is_waiting = false;
            }
            Ok(Ok(Order::Finish)) => child.signal(Signal::USR1),
            Ok(Ok(Order::Interrupt)) => child.signal(Signal::INT),
            Ok(Err(error)) => return Err(error),
            Err(RecvTimeoutError::Disconnected) => return Err(io::ErrorKind::BrokenPipe.into()),
            Ok(Ok(Order::Hello | Order::Run(_))) | Err(RecvTimeoutError::Timeout) => {}
        }
        if !has_begun
            && let lines = child.progress.take(INTERVALS_BYTES_MAX)
            && !lines.is_empty()
        {
            send(Update::Progress(lines))?;
        }
        if !is_waiting && child.is_waiting() {
            is_waiting = true;
            send(Update::Waiting)?;
        }
        // In this order, the log is complete if there is a report.
        let report = child.poll();
        let lines = child.intervals.take(INTERVALS_BYTES_MAX);
        if let Some(report) = report.filter(|_| lines.is_empty()) {
            return Ok(report.map_or_else(|failure| Update::Failed(failure.text), Update::Report));
        }
        if !lines.is_empty() || last_sent.elapsed() >= HEARTBEAT {
            send(Update::Intervals(lines))?;
            last_sent = Instant::now();
        }
    }
}

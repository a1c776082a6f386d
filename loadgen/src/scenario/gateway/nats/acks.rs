//! Tracks messages in flight and their answers.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::future::Future;

use throng_base::Instant;
use throng_runtime::Clock;
use tokio::sync::Notify;

use crate::lane::Stamp;
use crate::latency::Latency;
use crate::report::Pair;

#[derive(Clone, Copy)]
struct PendingSend {
    intended: Instant,
    sent: Instant,
}

struct Inner {
    /// Indexed by the number in the reply subject. `None` means free.
    pending: Vec<Option<PendingSend>>,
    free: Vec<usize>,
    ack: Latency,
    deliver: Latency,
    delivered: u64,
    measure_from: Instant,
    measure_until: Instant,
    acked: u64,
    measured: u64,
    refused: u64,
    last_refusal: String,
    /// Assigned numbers by stream.
    numbers: BTreeMap<String, Vec<u64>>,
}

/// Answers from the servers. Shared by the sender and the readers of all connections, on one thread.
pub(super) struct Acks {
    clock: Clock,
    inner: RefCell<Inner>,
    answered: Notify,
}

impl Acks {
    /// `clock` must be that of the sender.
    pub(super) fn new(clock: Clock) -> Self {
        let inner = Inner {
            pending: Vec::new(),
            free: Vec::new(),
            ack: Latency::new(),
            deliver: Latency::new(),
            delivered: 0,
            measure_from: Instant::ZERO,
            measure_until: Instant::ZERO,
            acked: 0,
            measured: 0,
            refused: 0,
            last_refusal: String::new(),
            numbers: BTreeMap::new(),
        };
        Self { clock, inner: RefCell::new(inner), answered: Notify::new() }
    }

    /// Starts a phase with empty histograms.
    pub(super) fn begin(&self, from: Instant, until: Instant) {
        let mut inner = self.inner.borrow_mut();
        inner.ack = Latency::new();
        inner.measured = 0;
        inner.measure_from = from;
        inner.measure_until = until;
    }

    /// Records a send. Returns the number for its reply subject.
    pub(super) fn begin_flight(&self, intended: Instant, sent: Instant) -> usize {
        let mut inner = self.inner.borrow_mut();
        let send = Some(PendingSend { intended, sent });
        if let Some(number) = inner.free.pop() {
            inner.pending[number] = send;
            return number;
        }
        inner.pending.push(send);
        inner.pending.len() - 1
    }

    /// Handles an answer: `{"stream":"S","seq":7}` or `{"error":{…}}`.
    pub(super) fn answer(&self, subject: &str, payload: &[u8]) {
        let now = self.clock.now();
        let mut inner = self.inner.borrow_mut();
        let number = subject.rsplit('.').next().and_then(|number| number.parse::<usize>().ok());
        let Some(number) = number.filter(|&number| number < inner.pending.len()) else { return };
        let Some(send) = inner.pending[number].take() else { return };
        inner.free.push(number);
        match parse(payload) {
            Some((stream, seq)) => inner.acked(now, send, stream, seq),
            None => {
                inner.refused += 1;
                inner.last_refusal = String::from_utf8_lossy(payload).into_owned();
            }
        }
        self.answered.notify_one();
    }

    /// Handles a message that a stream has passed on.
    pub(super) fn deliver(&self, body: &[u8]) {
        let now = self.clock.now();
        let mut inner = self.inner.borrow_mut();
        let Some(stamp) = Stamp::decode(body) else { return };
        inner.delivered += 1;
        if stamp.intended >= inner.measure_from {
            inner.deliver.record(now.since(stamp.intended), now.since(stamp.handed));
        }
    }

    pub(super) fn delivered(&self) -> u64 {
        self.inner.borrow().delivered
    }

    pub(super) fn deliveries(&self) -> Pair {
        Pair::of(&self.inner.borrow().deliver)
    }

    /// Waits for an answer or for `other`.
    pub(super) async fn wait(&self, other: impl Future<Output = ()>) {
        tokio::select! {
            () = self.answered.notified() => {}
            () = other => {}
        }
    }

    pub(super) fn in_flight(&self) -> usize {
        let inner = self.inner.borrow();
        inner.pending.len() - inner.free.len()
    }

    pub(super) fn acked(&self) -> u64 {
        self.inner.borrow().acked
    }

    /// Returns the latency, the number of acks in the measured time, and the table to print.
    pub(super) fn measured(&self) -> (Pair, u64, String) {
        let inner = self.inner.borrow();
        (Pair::of(&inner.ack), inner.measured, inner.ack.table("ack latency"))
    }

    /// Returns the number of refused sends and the last reason.
    pub(super) fn refused(&self) -> Option<(u64, String)> {
        let inner = self.inner.borrow();
        (inner.refused > 0).then(|| (inner.refused, inner.last_refusal.clone()))
    }

    /// Returns how many numbers were assigned twice.
    pub(super) fn numbers_twice(&self) -> u64 {
        let mut inner = self.inner.borrow_mut();
        let twice = inner.numbers.values_mut().map(|numbers| {
            numbers.sort_unstable();
            numbers.windows(2).filter(|pair| pair[0] == pair[1]).count() as u64
        });
        twice.sum()
    }
}

impl Inner {
    fn acked(&mut self, now: Instant, send: PendingSend, stream: &str, seq: u64) {
        self.acked += 1;
        self.measured += u64::from(now >= self.measure_from && now < self.measure_until);
        if send.intended >= self.measure_from {
            self.ack.record(now.since(send.intended), now.since(send.sent));
        }
        match self.numbers.get_mut(stream) {
            Some(numbers) => numbers.push(seq),
            None => drop(self.numbers.insert(stream.to_owned(), vec![seq])),
        }
    }
}

/// Parses stream and number of an ack. This is done by hand, because a JSON parser would be the generator's largest
/// cost.
fn parse(payload: &[u8]) -> Option<(&str, u64)> {
    let text = std::str::from_utf8(payload).ok().filter(|text| !text.contains("\"error\""))?;
    let after = |key: &str| text.split_once(key).map(|(_, after)| after);
    let stream = after("\"stream\":")?.trim_start().strip_prefix('"')?.split('"').next()?;
    let digits = after("\"seq\":")?.trim_start();
    let end = digits.find(|c: char| !c.is_ascii_digit()).unwrap_or(digits.len());
    Some((stream, digits[..end].parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn acks_and_refusals_are_distinguished() {
        assert_eq!(parse(br#"{"stream":"throng-0", "seq":17}"#), Some(("throng-0", 17)));
        assert_eq!(parse(br#"{"error":{"code":503,"err_code":10008},"stream":"x","seq":0}"#), None);
        assert_eq!(parse(b"\xff"), None);
    }
}

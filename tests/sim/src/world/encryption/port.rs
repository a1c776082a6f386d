//! The host and the vault of a simulated device.

use core::future::poll_fn;
use core::task::Poll;
use core::time::Duration;
use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};

use futures_util::future::BoxFuture;
use throng_base::{Instant, Rng};
use throng_mls::{Changes, Error, Host, MemoryVault, Vault};
use throng_wire::frame::{Answer, Op};
use throng_wire::{ChannelId, Content, Seq, ServerTs};

use super::Reply;
use crate::node::WALL_START_MS;

/// There is only one thread, but hosts and vaults must be `Send`.
#[derive(Default)]
pub(super) struct Shared<T>(Arc<Mutex<T>>);

impl<T> Shared<T> {
    pub(super) fn new(value: T) -> Self {
        Self(Arc::new(Mutex::new(value)))
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, T> {
        self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl Vault for Shared<MemoryVault> {
    fn scan(&self, prefix: &[u8], after: &[u8], limit: usize) -> io::Result<Vec<(Vec<u8>, Vec<u8>)>> {
        self.lock().scan(prefix, after, limit)
    }

    fn write(&mut self, changes: Changes) -> io::Result<()> {
        self.lock().write(changes)
    }
}

pub(super) enum Call {
    Ask(Op),
    Publish(ChannelId, Content),
    Wake(Instant),
    LogOut,
}

/// Where a script leaves its calls, and finds their results.
#[derive(Clone)]
pub(super) struct Port(Shared<Slots>);

struct Slots {
    now: Instant,
    rng: Rng,
    /// Number of calls so far.
    called: u64,
    calls: Vec<(u64, Call)>,
    results: BTreeMap<u64, Result<Reply, Error>>,
    /// For the report of a run that does not end.
    state: String,
}

impl Port {
    pub(super) fn new(rng: Rng) -> Self {
        let (calls, results, state) = Default::default();
        Self(Shared::new(Slots { now: Instant::ZERO, rng, called: 0, calls, results, state }))
    }

    pub(super) fn set_time(&self, now: Instant) {
        self.0.lock().now = now;
    }

    pub(super) fn take_calls(&self) -> Vec<(u64, Call)> {
        core::mem::take(&mut self.0.lock().calls)
    }

    pub(super) fn answer(&self, call: u64, result: Result<Reply, Error>) {
        self.0.lock().results.insert(call, result);
    }

    pub(super) fn state(&self) -> String {
        self.0.lock().state.clone()
    }

    pub(super) fn set_state(&self, state: String) {
        self.0.lock().state = state;
    }

    pub(super) fn push(&self, call: Call) -> u64 {
        let slots = &mut *self.0.lock();
        slots.called += 1;
        slots.calls.push((slots.called, call));
        slots.called
    }

    async fn call(&self, call: Call) -> Result<Reply, Error> {
        let number = self.push(call);
        poll_fn(|context| {
            context.waker().wake_by_ref(); // a set of futures polls only those that were woken
            self.0.lock().results.remove(&number).map_or(Poll::Pending, Poll::Ready)
        })
        .await
    }
}

impl Host for Port {
    fn ask(&self, request: Op) -> BoxFuture<'_, Result<Answer, Error>> {
        Box::pin(async move {
            let Reply::Answer(answer) = self.call(Call::Ask(request)).await? else {
                unreachable!("it is a request")
            };
            Ok(answer)
        })
    }

    fn publish(&self, channel: ChannelId, content: Content) -> BoxFuture<'_, Result<(Seq, ServerTs), Error>> {
        Box::pin(async move {
            let Reply::Ack(seq, ts) = self.call(Call::Publish(channel, content)).await? else {
                unreachable!("it is a send")
            };
            Ok((seq, ts))
        })
    }

    fn sleep(&self, time: Duration) -> BoxFuture<'_, ()> {
        let end = self.0.lock().now + time;
        self.push(Call::Wake(end));
        Box::pin(poll_fn(move |_| if self.0.lock().now >= end { Poll::Ready(()) } else { Poll::Pending }))
    }

    fn now(&self) -> ServerTs {
        ServerTs(WALL_START_MS + self.0.lock().now.as_millis())
    }

    fn random(&self) -> [u8; 32] {
        let rng = &mut self.0.lock().rng;
        core::array::from_fn(|_| rng.next_u64() as u8)
    }
}

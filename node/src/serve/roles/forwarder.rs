//! Passes operations of the HTTP service to the gateway loops, which are linked to all routers, and returns connections.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};

use throng_api::{Answered, Bearer};
use throng_gateway::{GatewayHandle, HttpConnection, LoopInput, ServiceRequest};
use throng_gateway_core::Requester;
use throng_gateway_core::limits::{BUSY_RETRY_MS, UNAVAILABLE_RETRY_MS};
use throng_runtime::latency::ThreadKind;
use throng_wire::link::{Op, Refusal};
use throng_wire::{Code, UserId};
use tokio::sync::oneshot;

/// The gateway loops of this process. The HTTP service starts before them.
#[derive(Debug, Default)]
pub(crate) struct Forwarder {
    loops: OnceLock<Vec<GatewayHandle>>,
    /// Number of connections that were returned, by which the loops take turns.
    returned: AtomicUsize,
}

impl Forwarder {
    /// Sets the loops, once they run.
    pub(crate) fn connect(&self, loops: Vec<GatewayHandle>) {
        self.loops.set(loops).expect("the loops start once");
    }

    /// Sends an operation to its shard. The loop answers within its time limit for requests.
    pub(crate) fn carry_out(&self, from: Bearer, op: Op) -> Answered {
        let (sender, receiver) = oneshot::channel();
        // The receiver is gone if the client has given up.
        let reply = Box::new(move |result| drop(sender.send(result)));
        let Bearer { tenant, user, device, reach, .. } = from;
        let request = ServiceRequest { from: Requester { tenant, user, device, reach }, op, reply };
        let sent = match self.loop_of(from.user) {
            Some(handle) => handle.send(LoopInput::Request(Box::new(request))).map_err(|_| busy()),
            None => Err(unavailable()),
        };
        Box::pin(async move {
            sent?;
            receiver.await.unwrap_or_else(|_| Err(unavailable())) // the loop has ended
        })
    }

    /// Returns false if the loops do not run yet, or the queue of one is full.
    pub(crate) fn send_to_all(&self, input: impl Fn() -> LoopInput) -> bool {
        self.loops.get().is_some_and(|loops| loops.iter().all(|handle| handle.send(input()).is_ok()))
    }

    /// Returns a connection to a WebSocket loop. It is closed if the queue of that loop is full.
    pub(crate) fn give_back(&self, connection: HttpConnection) {
        let loops =
            self.loops.get().into_iter().flatten().filter(|it| it.thread_kind() == ThreadKind::WebSocket);
        let turn = self.returned.fetch_add(1, Ordering::Relaxed) % loops.clone().count().max(1);
        if let Some(handle) = loops.clone().nth(turn) {
            let _ = handle.send(LoopInput::Return(Box::new(connection)));
        }
    }

    /// Returns the loop for a user's operations. They all use the same one, so they keep their order.
    pub(crate) fn loop_of(&self, user: UserId) -> Option<&GatewayHandle> {
        let loops = self.loops.get()?;
        loops.get(usize::from(user.slot().0) % loops.len().max(1))
    }
}

fn busy() -> Refusal {
    Refusal::new(Code::BUSY, BUSY_RETRY_MS)
}

fn unavailable() -> Refusal {
    Refusal::new(Code::UNAVAILABLE, UNAVAILABLE_RETRY_MS)
}

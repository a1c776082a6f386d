//! The threads that serve connections. A connection moves to a transfer thread while it carries a file, so that no other
//! request waits for that.

use std::future::poll_fn;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::Poll;

use futures_util::future::BoxFuture;
use tokio::runtime::{Builder, Handle};
use tokio::sync::oneshot;

/// A thread with a runtime. It ends when this is dropped.
pub(super) struct Worker {
    pub(super) runtime: Handle,
    _keep_running: oneshot::Sender<()>,
}

impl Worker {
    pub(super) fn start(name: String) -> io::Result<Self> {
        let runtime = Builder::new_current_thread().enable_all().build()?;
        let (keep_running, dropped) = oneshot::channel();
        let worker = Self { runtime: runtime.handle().clone(), _keep_running: keep_running };
        std::thread::Builder::new().name(name).spawn(move || {
            let _ = runtime.block_on(dropped);
            runtime.shutdown_background();
        })?;
        Ok(worker)
    }
}

/// The two threads of a connection, and the choice between them. Its socket stays registered with the first.
pub(super) struct Threads {
    requests: Handle,
    transfers: Handle,
    is_transfer: AtomicBool,
}

impl Threads {
    pub(super) fn new(requests: Handle, transfers: Handle) -> Arc<Self> {
        Arc::new(Self { requests, transfers, is_transfer: AtomicBool::new(false) })
    }

    /// Runs the future of the connection to its end, always on the thread that it has last chosen.
    pub(super) fn spawn(self: Arc<Self>, mut serving: BoxFuture<'static, ()>) {
        let is_transfer = self.is_transfer.load(Ordering::Relaxed);
        let thread = if is_transfer { self.transfers.clone() } else { self.requests.clone() };
        thread.spawn(async move {
            let moves = poll_fn(|cx| match serving.as_mut().poll(cx) {
                Poll::Pending if self.is_transfer.load(Ordering::Relaxed) == is_transfer => Poll::Pending,
                polled => Poll::Ready(polled.is_pending()),
            });
            if moves.await {
                self.spawn(serving);
            }
        });
    }

    /// Returns on the chosen thread.
    pub(super) async fn choose(&self, is_transfer: bool) {
        if self.is_transfer.swap(is_transfer, Ordering::Relaxed) != is_transfer {
            tokio::task::yield_now().await;
        }
    }
}

//! Sends the sessions' requests for gateways on a separate thread, so that they do not delay the fleet's loop.

use std::io;
use std::sync::{Arc, mpsc};
use std::time::Instant;

use bytes::Bytes;
use throng_client::{Dialer, Discovered, Discovery, Endpoint, Roots};
use throng_runtime::Waker;
use tokio::sync::Mutex;
use tokio::sync::mpsc::{Receiver, Sender, channel};

use crate::limits::{DISCOVERIES_MAX, DISCOVERIES_WAITING_MAX, DISCOVERY_AGE_MAX};

/// The request of one session.
pub(super) struct Question {
    /// Identifies the transport that waits for the answer.
    pub(super) slot: u64,
    pub(super) token: Bytes,
    pub(super) region: Option<Arc<str>>,
    pub(super) since: Instant,
}

/// The `slot` of a question, with its result.
pub(super) type Answer = (u64, anyhow::Result<Discovered>);

/// The queues of the thread, which ends when they are dropped.
pub(super) struct Asker {
    pub(super) questions: Sender<Question>,
    /// Has at most one answer for each question, and the fleet empties it in each turn.
    pub(super) answers: mpsc::Receiver<Answer>,
}

impl Asker {
    pub(super) fn start(url: Arc<Endpoint>, roots: &Roots, waker: Waker) -> io::Result<Self> {
        let dialer = Dialer::new(roots)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let (questions, queue) = channel(DISCOVERIES_WAITING_MAX);
        let (replies, answers) = mpsc::channel();
        let queue = Arc::new(Mutex::new(queue));
        let mut workers = tokio::task::JoinSet::new();
        for _ in 0..DISCOVERIES_MAX {
            let discovery = Discovery::new(dialer.clone(), Arc::clone(&url));
            workers.spawn_on(
                work(discovery, Arc::clone(&queue), replies.clone(), waker.clone()),
                runtime.handle(),
            );
        }
        std::thread::Builder::new()
            .name("discovery".into())
            .spawn(move || runtime.block_on(workers.join_all()))?;
        Ok(Self { questions, answers })
    }
}

/// Sends one request after the other over a connection that it keeps.
async fn work(
    mut discovery: Discovery,
    queue: Arc<Mutex<Receiver<Question>>>,
    replies: mpsc::Sender<Answer>,
    waker: Waker,
) {
    loop {
        let Some(Question { slot, token, region, since }) = queue.lock().await.recv().await else { return };
        let result = loop {
            if since.elapsed() > DISCOVERY_AGE_MAX {
                break Err(anyhow::anyhow!("no answer in time"));
            }
            match discovery.ask(&token, region.as_deref()).await {
                Ok(discovered) => break Ok(discovered),
                Err(refusal) => match refusal
                    .retry_after
                    .filter(|wait| (..DISCOVERY_AGE_MAX).contains(wait) && !wait.is_zero())
                {
                    Some(wait) => tokio::time::sleep(wait).await,
                    None => break Err(refusal.into()),
                },
            }
        };
        let _ = replies.send((slot, result));
        waker.wake();
    }
}

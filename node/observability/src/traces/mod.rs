//! Sends a trace of each sampled message to an OpenTelemetry collector (OTLP/HTTP; docs/operate/observability.md).
//!
//! ```text
//!   gateway loops ─ notes ─► queue ─► thread: spans.rs, otlp.rs ─ POST /v1/traces ─► collector
//! ```
//!
//! A leader reports its stage times with its answer, so the gateway builds the trace up to the ACK. Deliveries and
//! push notifications are added by the processes that send them. Traces are dropped if the queue is full or a request fails.

mod otlp;
mod spans;

use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::http::{HeaderValue, StatusCode, header};
use throng_gateway::Sample;
use throng_ops::status::TracesView;
use throng_outbound::Endpoint;
use throng_runtime::follow::Followed;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{broadcast, mpsc};

pub use self::otlp::Origin;
use self::otlp::{Encoder, Rejected, Traced};
use super::notes::Collected;
use crate::settings::TraceSettings;

/// Samples that wait for the collector, 1 MB. A loop takes at most 128 per second.
const QUEUE_MAX: usize = 4_096;

/// Traces in one request, about 300 kB.
const BATCH_MAX: usize = 256;

/// Time limit for a request, with its connection. This is the default of the OpenTelemetry SDKs.
const REQUEST_TIME_MAX: Duration = Duration::from_secs(10);

/// Pause after a request that failed.
const PAUSE: Duration = Duration::from_secs(1);

/// Minimum time between two log lines about dropped traces.
const WARN_EVERY: Duration = Duration::from_secs(60);

/// Counts traces since the start of the process.
#[derive(Debug, Default)]
pub struct TraceCounts {
    sent: AtomicU64,
    dropped: AtomicU64,
    warned: Mutex<Option<Instant>>,
}

impl TraceCounts {
    pub(crate) fn view(&self) -> TracesView {
        TracesView { sent: self.sent.load(Ordering::Relaxed), dropped: self.dropped.load(Ordering::Relaxed) }
    }

    fn count_dropped(&self, traces: u64, reason: &str) {
        let dropped = self.dropped.fetch_add(traces, Ordering::Relaxed) + traces;
        let mut warned = self.warned.lock().unwrap_or_else(PoisonError::into_inner);
        if warned.is_none_or(|at| at.elapsed() >= WARN_EVERY) {
            *warned = Some(Instant::now());
            tracing::warn!(reason, dropped, "cannot send traces to traces.endpoint");
        }
    }
}

/// Starts to send the samples in `notes`. The process does not wait for the thread when it exits.
///
/// # Errors
/// The system cannot start a thread.
pub fn start(
    settings: &TraceSettings,
    origin: Origin,
    seed: u64,
    notes: broadcast::Receiver<Collected>,
) -> io::Result<Arc<TraceCounts>> {
    let mut headers = settings.headers.clone();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/x-protobuf"));
    let endpoint = Endpoint::new(&settings.url, headers)?;
    let encoder = Encoder::new(origin, settings.has_user_ids, seed);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let counts = Arc::<TraceCounts>::default();
    let (queue, queued) = mpsc::channel(QUEUE_MAX);
    let exporter = Exporter { endpoint, encoder, counts: Arc::clone(&counts) };
    let thread = std::thread::Builder::new().name("traces".into());
    thread.spawn(move || runtime.block_on(exporter.run(queued)))?;
    tokio::spawn(enqueue(notes, Arc::clone(&settings.followed), queue, Arc::clone(&counts)));
    Ok(counts)
}

async fn enqueue(
    mut notes: broadcast::Receiver<Collected>,
    followed: Arc<Followed>,
    queue: mpsc::Sender<Traced>,
    counts: Arc<TraceCounts>,
) {
    loop {
        let collected = match notes.recv().await {
            Ok(collected) => collected,
            Err(RecvError::Lagged(_)) => continue, // not expected: the sender runs on this thread, once a second
            Err(RecvError::Closed) => return,
        };
        let messages = collected.iter().flat_map(|(part, notes)| {
            let is_sampled = |it: &Sample| {
                notes.samples.iter().any(|other| (other.channel, other.seq) == (it.channel, it.seq))
            };
            let others = notes.followed.iter().filter(move |it| !is_sampled(it));
            notes.samples.iter().chain(others).map(|sample| Traced::Message(*part, *sample))
        });
        let all = messages.chain(followed.take().into_iter().map(Traced::Hop));
        let lost = all.filter(|traced| queue.try_send(*traced).is_err()).count();
        if lost > 0 {
            counts.count_dropped(lost as u64, "the collector is too slow");
        }
    }
}

#[derive(Debug, thiserror::Error)]
enum ExportError {
    #[error("no answer within {REQUEST_TIME_MAX:?}")]
    TimedOut,
    #[error(transparent)]
    Connection(#[from] io::Error),
    #[error("the collector answered {0}")]
    Status(StatusCode),
    #[error(transparent)]
    Rejected(#[from] Rejected),
}

struct Exporter {
    endpoint: Endpoint,
    encoder: Encoder,
    counts: Arc<TraceCounts>,
}

impl Exporter {
    async fn run(mut self, mut queued: mpsc::Receiver<Traced>) {
        let mut batch = Vec::new();
        while queued.recv_many(&mut batch, BATCH_MAX).await > 0 {
            match self.send(&batch).await {
                Ok(()) => {
                    self.counts.sent.fetch_add(batch.len() as u64, Ordering::Relaxed);
                }
                Err(reason) => {
                    self.counts.count_dropped(batch.len() as u64, &reason.to_string());
                    tokio::time::sleep(PAUSE).await;
                }
            }
            batch.clear();
        }
    }

    async fn send(&mut self, batch: &[Traced]) -> Result<(), ExportError> {
        let request = self.endpoint.post(self.encoder.encode(batch).into());
        let answer = tokio::time::timeout(REQUEST_TIME_MAX, request).await;
        let answer = answer.map_err(|_| ExportError::TimedOut)?;
        match answer? {
            (status, body) if status.is_success() => Ok(otlp::check_answer(&body)?),
            (status, _) => Err(ExportError::Status(status)),
        }
    }
}

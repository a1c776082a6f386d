//! The service's thread: passes notices to the machine, and runs a task for each request.

use std::collections::HashMap;
use std::future::pending;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::JoinHandle;
use std::time::{Instant, SystemTime};

use throng_outbound::connection::{Idle, tls_config};
use throng_push_core::limits::REQUESTS_MAX;
use throng_push_core::{Counters, Outcome, Output, Request, Sender};
use throng_runtime::Clock;
use throng_runtime::follow::Hop;
use throng_runtime::latency::{Stage, services};
use throng_wire::push::{PushNotice, PushReport, PushSubscription};
use tokio::sync::{mpsc, watch};
use tokio::time::sleep;

use crate::apps::AppClient;
use crate::client::Client;
use crate::options::Options;
use crate::providers::{Provider, Providers};

/// Notices that wait for the thread. A router checks 500 users at a time, each with at most 32 open notifications.
const NOTICES_MAX: usize = 16_384;

/// Unused connections to all push services.
const IDLE_CONNECTIONS_MAX: usize = 64;

/// The running service. Stop it with [`Service::stop`].
#[derive(Debug)]
pub struct Service {
    port: Port,
    stop: watch::Sender<bool>,
    thread: JoinHandle<()>,
}

/// Passes notices to the service. Cheap to clone; never blocks.
#[derive(Clone, Debug)]
pub struct Port(mpsc::Sender<PushNotice>);

impl Port {
    /// Passes on a notice; returns `false` if the service has no room, or has stopped.
    pub fn give(&self, notice: PushNotice) -> bool {
        self.0.try_send(notice).is_ok()
    }
}

/// Numbers for operators, since the start. Several services can share them.
#[derive(Debug, Default)]
pub struct Figures {
    sent: AtomicU64,
    failed: AtomicU64,
    dropped: AtomicU64,
    gone: AtomicU64,
    providers: Mutex<Providers>,
}

impl Figures {
    /// Returns the present numbers.
    pub fn read(&self) -> Counters {
        let read = |number: &AtomicU64| number.load(Ordering::Relaxed);
        Counters {
            sent: read(&self.sent),
            failed: read(&self.failed),
            dropped: read(&self.dropped),
            gone: read(&self.gone),
        }
    }

    /// Describes a provider that is down, if there is one.
    pub fn outage(&self) -> Option<String> {
        self.providers().outage(Instant::now())
    }

    /// Records a request that has just ended. `pool` is that of its connection.
    fn record(&self, request: &Request, pool: &str, began: Instant, outcome: Outcome) {
        let has_failed = matches!(outcome, Outcome::Failed(_) | Outcome::Deferred(_)); // a refusal may be about one device
        services::record(Stage::Push, began, has_failed);
        let provider = match &request.subscription {
            PushSubscription::Webhook { .. } => Provider::Webhook,
            PushSubscription::App { app, .. } => Provider::App(app.clone()),
            PushSubscription::Web { .. } => Provider::Web(pool.to_owned()),
        };
        let is_late = Some(began.elapsed()) > services::objective(Stage::Push);
        let is_bad = has_failed || is_late || outcome == Outcome::Refused; // a wrong key or secret refuses all
        self.providers().record(Instant::now(), provider, request.key.user, is_bad);
    }

    fn providers(&self) -> MutexGuard<'_, Providers> {
        self.providers.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds what a service has counted in the meantime.
    fn add(&self, before: Counters, now: Counters) {
        self.sent.fetch_add(now.sent - before.sent, Ordering::Relaxed);
        self.failed.fetch_add(now.failed - before.failed, Ordering::Relaxed);
        self.dropped.fetch_add(now.dropped - before.dropped, Ordering::Relaxed);
        self.gone.fetch_add(now.gone - before.gone, Ordering::Relaxed);
    }
}

impl Service {
    /// Starts the service on its own thread. `report` gets its reports and may block; nothing may wait for both this
    /// thread and the receiver of the reports.
    ///
    /// # Errors
    /// The system cannot provide a thread or a file descriptor.
    pub fn start(
        options: Options,
        figures: Arc<Figures>,
        report: impl Fn(PushReport) + Send + 'static,
    ) -> io::Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let (port, notices) = mpsc::channel(NOTICES_MAX);
        let (stop, stopped) = watch::channel(false);
        let tls = tls_config()?;
        let apps = options.apps.iter().map(|app| (app.name.clone(), AppClient::new(app, &tls))).collect();
        let client = Arc::new(Client { tls, apps, options, logged: Default::default() });
        let thread = std::thread::Builder::new().name("push".into()).spawn(move || {
            runtime.block_on(run(client, notices, stopped, &figures, report));
            runtime.shutdown_background(); // a name may still be resolved
        })?;
        Ok(Self { port: Port(port), stop, thread })
    }

    /// Returns a handle for passing notices.
    pub fn port(&self) -> Port {
        self.port.clone()
    }

    /// Stops the service. Notifications that were not sent stay in their shards.
    pub fn stop(self) {
        self.stop.send_replace(true);
        if self.thread.join().is_err() {
            tracing::error!("the push service panicked");
        }
    }
}

/// The end of a request, with the connection and its pool if it can be used again.
type Ended = (u64, Outcome, Option<(String, Idle)>);

async fn run(
    client: Arc<Client>,
    mut notices: mpsc::Receiver<PushNotice>,
    mut stopped: watch::Receiver<bool>,
    figures: &Arc<Figures>,
    report: impl Fn(PushReport),
) {
    let clock = Clock::new();
    let mut sender = Sender::new(client.options.seed, clock.now());
    let (ended, mut ends) = mpsc::channel::<Ended>(REQUESTS_MAX);
    let mut counted = Counters::default();
    let mut idle: HashMap<String, Vec<Idle>> = HashMap::new();
    loop {
        while let Some(output) = sender.poll_output() {
            match output {
                Output::Report(said) => report(said),
                Output::Send(request) => begin(&client, Arc::clone(figures), request, &mut idle, &ended),
            }
        }
        figures.add(std::mem::replace(&mut counted, sender.counters()), sender.counters());
        let next = sender.poll_timeout().map(|at| at.since(clock.now()));
        let timer = async {
            match next {
                Some(time) => sleep(time).await,
                None => pending().await,
            }
        };
        tokio::select! {
            Some(notice) = notices.recv() => sender.handle_notice(clock.now(), notice),
            _ = stopped.changed() => return, // an error means that the handle was dropped
            Some((id, outcome, connection)) = ends.recv() => {
                sender.handle_outcome(clock.now(), id, outcome);
                keep(&mut idle, connection);
            }
            () = timer => {}
        }
        sender.handle_timeout(clock.now());
    }
}

/// Sends a request in a separate task.
fn begin(
    client: &Arc<Client>,
    figures: Arc<Figures>,
    request: Request,
    idle: &mut HashMap<String, Vec<Idle>>,
    ended: &mpsc::Sender<Ended>,
) {
    let pool = client.pool_of(&request);
    let connection = idle.get_mut(&pool).and_then(|connections| {
        connections.retain(Idle::is_usable);
        connections.pop()
    });
    let client = Arc::clone(client);
    let ended = ended.clone();
    tokio::spawn(async move {
        let began = Instant::now();
        let message = (request.key.channel, request.seq);
        let (outcome, connection) = client.send(&request, connection).await;
        figures.record(&request, &pool, began, outcome);
        if let Some(followed) =
            client.options.followed.as_ref().filter(|it| !request.is_removal && it.contains(message))
        {
            let error = match outcome {
                Outcome::Accepted => None,
                Outcome::Gone => Some("gone"),
                Outcome::Refused => Some("refused"),
                Outcome::Failed(_) | Outcome::Deferred(_) => Some("failed"),
            };
            followed.note(Hop {
                name: "push",
                message,
                ended: SystemTime::now(),
                took: began.elapsed(),
                error,
            });
        }
        let connection = connection.map(|connection| (pool, connection));
        let _ = ended.send((request.id, outcome, connection)).await; // an error means that the service stops
    });
}

fn keep(idle: &mut HashMap<String, Vec<Idle>>, connection: Option<(String, Idle)>) {
    let Some((pool, connection)) = connection else { return };
    if idle.values().map(Vec::len).sum::<usize>() >= IDLE_CONNECTIONS_MAX {
        idle.values_mut().for_each(|connections| connections.retain(Idle::is_usable));
        idle.retain(|_, connections| !connections.is_empty());
    }
    if idle.values().map(Vec::len).sum::<usize>() < IDLE_CONNECTIONS_MAX {
        idle.entry(pool).or_default().push(connection);
    }
}

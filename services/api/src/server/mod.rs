//! The service's threads, and how connections are spread over them.

mod chat_app;
mod cors;
mod docs;
mod document;
mod exchange;
mod forms;
mod jobs;
mod prices;
mod routes;
mod threads;

use std::io;
use std::ops::Range;
use std::sync::Arc;
use std::thread::JoinHandle;

use hyper_util::service::TowerToHyperService;
use tokio::runtime::{Builder, Handle};
use tokio::sync::{mpsc, watch};
use tokio::time::timeout;

use crate::admin::operator::Operator;
use crate::app::App;
use crate::app::connections::ConnectionPool;
use crate::app::counters::Counters;
use crate::app::extract::Peer;
use crate::app::options::Options;
use crate::connection::Connection;
use crate::host::Host;
use crate::limits::{BLOCKING_THREADS_MAX, CONNECTIONS_WAITING, STOP_TIME_MAX};
use crate::server::exchange::{Server, end_of};
use crate::server::jobs::Jobs;
use crate::server::threads::{Threads, Worker};

/// The running service. Stop it with [`Service::stop`].
#[derive(Debug)]
pub struct Service {
    port: Port,
    operator: Operator,
    counters: Arc<Counters>,
    stop: watch::Sender<bool>,
    thread: JoinHandle<()>,
}

/// Passes connections to the service. Cheap to clone; never blocks.
#[derive(Clone, Debug)]
pub struct Port(mpsc::Sender<Connection>);

impl Port {
    /// Passes on a connection. It is closed immediately if the service has stopped or its queue is full.
    pub fn serve(&self, connection: Connection) {
        let _ = self.0.try_send(connection);
    }
}

impl Service {
    /// Starts the service on its own threads.
    ///
    /// If the database cannot be opened, the service logs the reason and keeps trying. Until it succeeds, requests that
    /// need the database are answered UNAVAILABLE.
    ///
    /// # Errors
    /// The options are out of range, or the system cannot provide a thread, a file descriptor or random bytes.
    pub fn start(options: Options, host: Arc<dyn Host>) -> io::Result<Self> {
        let runtime =
            Builder::new_current_thread().enable_all().max_blocking_threads(BLOCKING_THREADS_MAX).build()?;
        let start = |kind, numbers: Range<usize>| -> io::Result<Vec<_>> {
            numbers.map(|number| Worker::start(format!("{kind}-{number}"))).collect()
        };
        let others = start("http", 1..options.threads)?;
        let transfers = start("transfer", 0..options.threads.div_ceil(2).max(1))?;
        let Options { connections_max, connection_time_max, chat_app, .. } = options;
        let app = Arc::new(App::new(options, host)?);
        let counters = Arc::clone(&app.counters);
        let pool = ConnectionPool::new(connections_max, Arc::clone(&counters));
        let (port, connections) = mpsc::channel(CONNECTIONS_WAITING);
        let (stop, stopped) = watch::channel(false);
        let operator = Operator::new(Arc::clone(&app), runtime.handle().clone());
        let thread = std::thread::Builder::new().name("http-0".into()).spawn(move || {
            let router = TowerToHyperService::new(routes::router(&app, chat_app));
            let server = Arc::new(Server { app, router, connection_time_max, stopped });
            let threads: Vec<_> =
                others.iter().map(|other| &other.runtime).chain([runtime.handle()]).collect();
            runtime.block_on(run(server, &pool, connections, &threads, &transfers));
            runtime.shutdown_background(); // a password hash may still be running
        })?;
        Ok(Self { port: Port(port), operator, counters, stop, thread })
    }

    /// Returns a handle for passing connections.
    pub fn port(&self) -> Port {
        self.port.clone()
    }

    /// Returns a handle for the operations port.
    pub fn operator(&self) -> Operator {
        self.operator.clone()
    }

    /// Returns the figures of the service, which it keeps up to date.
    pub fn counters(&self) -> Arc<Counters> {
        Arc::clone(&self.counters)
    }

    /// Returns whether the service has ended without being stopped, which is a bug: its thread or a background task has
    /// failed.
    pub fn is_finished(&self) -> bool {
        self.thread.is_finished()
    }

    /// Stops the service. Requests in progress may finish within [`STOP_TIME_MAX`].
    pub fn stop(self) {
        self.stop.send_replace(true);
        if self.thread.join().is_err() {
            tracing::error!("the HTTP service panicked");
        }
    }
}

async fn run(
    server: Arc<Server>,
    pool: &Arc<ConnectionPool>,
    mut connections: mpsc::Receiver<Connection>,
    threads: &[&Handle],
    transfers: &[Worker],
) {
    let app = &server.app;
    let mut stopped = server.stopped.clone();
    let mut jobs = Jobs::start(app);
    // Each connection holds a copy of the sender, so the channel closes when the last one has ended.
    let (open, mut all_closed) = mpsc::channel::<()>(1);
    for (&thread, transfer) in threads.iter().cycle().zip(transfers.iter().cycle()) {
        let connection = tokio::select! {
            connection = connections.recv() => connection,
            () = end_of(&mut stopped) => None,
            task = jobs.failure() => {
                tracing::error!(task, "a background task has ended, so the HTTP service stops");
                None
            }
        };
        let Some(connection) = connection else { break };
        let (slot, evicted) = pool.admit(connection.peer);
        let peer = Arc::new(Peer { address: connection.peer, has_tls: connection.tls.is_some(), slot });
        let server = Arc::clone(&server);
        let open = open.clone();
        let threads = Threads::new(thread.clone(), transfer.runtime.clone());
        Arc::clone(&threads).spawn(Box::pin(async move {
            tokio::select! {
                _ = server.serve(connection, peer, &threads) => {}
                _ = evicted => {}
            }
            drop(open);
        }));
    }
    drop(open);
    let _ = timeout(STOP_TIME_MAX, all_closed.recv()).await;
    drop(jobs);
    // A database that does not answer must not keep the node from stopping.
    let _ = timeout(STOP_TIME_MAX, app.close()).await;
}

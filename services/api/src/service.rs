//! The service's thread and the connections on it.

use std::io;
use std::pin::pin;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::Duration;

use axum::Router;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::{Service as _, service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use tokio::sync::{mpsc, watch};
use tokio::time::{sleep, timeout};

use crate::app::App;
use crate::connection::Connection;
use crate::counters::Counters;
use crate::extract::Peer;
use crate::host::Host;
use crate::limits::{
    CONNECTION_TIME_MAX, CONNECTIONS_MAX, CONNECTIONS_WAITING, READ_BUFFER_BYTES, REQUEST_TIME_MAX,
    STOP_TIME_MAX,
};
use crate::operator::Operator;
use crate::options::Options;
use crate::pool::Pool;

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
    /// Starts the service on its own thread.
    ///
    /// If the database cannot be opened, the service logs the reason and keeps trying. Until it succeeds, requests that
    /// need the database are answered UNAVAILABLE.
    ///
    /// # Errors
    /// The options are out of range, or the system cannot provide a thread, a file descriptor or random bytes.
    pub fn start(options: Options, host: Arc<dyn Host>) -> io::Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let app = Arc::new(App::new(options, host)?);
        let counters = Arc::clone(&app.counters);
        let (port, connections) = mpsc::channel(CONNECTIONS_WAITING);
        let (stop, stopped) = watch::channel(false);
        let operator = Operator::new(Arc::clone(&app), runtime.handle().clone());
        let thread = std::thread::Builder::new().name("http".into()).spawn(move || {
            runtime.block_on(run(app, connections, stopped));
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

    /// Returns whether the thread has ended without being stopped, which is a bug.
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

async fn run(app: Arc<App>, mut connections: mpsc::Receiver<Connection>, mut stopped: watch::Receiver<bool>) {
    let router = crate::routes::router(&app);
    let pool = Pool::new(CONNECTIONS_MAX, Arc::clone(&app.counters));
    let watched = Arc::clone(&app);
    let monitoring = tokio::spawn(async move {
        if let Some(monitor) = &watched.monitor {
            monitor.run().await;
        }
    });
    let swept = Arc::clone(&app);
    let sweeping = tokio::spawn(async move { swept.sweep_logins().await });
    // Each connection holds a copy of the sender, so the channel closes when the last one has ended.
    let (open, mut all_closed) = mpsc::channel::<()>(1);
    loop {
        let connection = tokio::select! {
            connection = connections.recv() => connection,
            () = end_of(&mut stopped) => None,
        };
        let Some(connection) = connection else { break };
        let (slot, evicted) = pool.admit(connection.peer());
        let peer = Arc::new(Peer { address: connection.peer(), has_tls: connection.has_tls(), slot });
        let (router, stopped, open, idle) = (router.clone(), stopped.clone(), open.clone(), app.idle);
        tokio::spawn(async move {
            tokio::select! {
                () = serve(connection, peer, router, idle, stopped) => {}
                _ = evicted => {}
            }
            drop(open);
        });
    }
    drop(open);
    let _ = timeout(STOP_TIME_MAX, all_closed.recv()).await;
    monitoring.abort();
    sweeping.abort();
    // A database that does not answer must not keep the node from stopping.
    let _ = timeout(STOP_TIME_MAX, app.close()).await;
}

/// Waits until the service is stopped.
async fn end_of(stopped: &mut watch::Receiver<bool>) {
    let _ = stopped.wait_for(|is_stopped| *is_stopped).await; // an error means that the handle was dropped
}

/// Serves the requests of a connection until the client closes it or is idle for too long, or the connection reaches
/// its maximum age.
async fn serve(
    connection: Connection,
    peer: Arc<Peer>,
    router: Router,
    idle: Duration,
    mut stopped: watch::Receiver<bool>,
) {
    let Ok(wire) = connection.open() else { return };
    let router = TowerToHyperService::new(router);
    let service = service_fn(move |mut request: hyper::Request<Incoming>| {
        request.extensions_mut().insert(Arc::clone(&peer));
        router.call(request)
    });
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(idle).max_buf_size(READ_BUFFER_BYTES);
    let mut serving = pin!(http.serve_connection(TokioIo::new(wire), service));
    tokio::select! {
        _ = &mut serving => return, // an error only means that the connection has failed
        () = sleep(CONNECTION_TIME_MAX) => {}
        () = end_of(&mut stopped) => {}
    }
    serving.as_mut().graceful_shutdown();
    let _ = timeout(REQUEST_TIME_MAX, serving).await;
}

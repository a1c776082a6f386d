//! Accepts the connections of the operations port, with TLS and without.

use std::collections::VecDeque;
use std::io;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::Router;
use axum::extract::{ConnectInfo, Request};
use axum::serve::Listener;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::{Service, service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use throng_ops::tls::is_local;
use throng_runtime::tls::PeerTls;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;

/// Time limit for the handshake, and for the head of each request. It also ends idle connections.
const SILENCE_MAX: Duration = Duration::from_secs(30);

/// Connections that have had no more than health checks answered. A new one replaces the oldest, so that they can neither use
/// up the descriptors of the process nor keep others out.
const UNAUTHENTICATED_MAX: usize = 256;

/// The first byte of a TLS connection (RFC 8446 §5.1). No HTTP request begins with it.
const HANDSHAKE_RECORD: u8 = 22;

/// How a request has arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Transport {
    /// Without TLS, from this machine.
    Local,
    /// Without TLS, from another machine.
    Plain,
    Tls,
}

/// The connection of a request.
#[derive(Clone, Debug)]
pub(super) struct Caller {
    pub(super) transport: Transport,
    is_authenticated: Arc<AtomicBool>,
}

impl Caller {
    /// Keeps the connection from being replaced by a new one.
    pub(super) fn set_authenticated(&self) {
        self.is_authenticated.store(true, Ordering::Relaxed);
    }
}

trait Stream: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Stream for T {}

#[derive(Clone)]
struct Server {
    tls: Option<PeerTls>,
    routes: TowerToHyperService<Router>,
    ended: watch::Receiver<()>,
}

/// Serves routes until `end` completes, and then finishes the open requests.
pub(crate) async fn serve(
    mut tcp: TcpListener,
    tls: Option<PeerTls>,
    routes: Router,
    end: impl Future<Output = ()>,
) {
    let (ending, ended) = watch::channel(());
    let server = Server { tls, routes: TowerToHyperService::new(routes), ended };
    let accept = async move {
        let mut unauthenticated = VecDeque::<(JoinHandle<_>, Arc<AtomicBool>)>::new();
        loop {
            let (stream, address) = Listener::accept(&mut tcp).await;
            unauthenticated.retain(|(task, is_authenticated)| {
                !task.is_finished() && !is_authenticated.load(Ordering::Relaxed)
            });
            if unauthenticated.len() == UNAUTHENTICATED_MAX {
                unauthenticated.pop_front().expect("the limit is above 0").0.abort();
            }
            let is_authenticated = Arc::default();
            let task = tokio::spawn(server.clone().serve(stream, address, Arc::clone(&is_authenticated)));
            unauthenticated.push_back((task, is_authenticated));
        }
    };
    tokio::select! {
        () = accept => {}
        () = end => {}
    }
    ending.send_replace(());
    ending.closed().await;
}

impl Server {
    async fn serve(
        mut self,
        stream: TcpStream,
        address: SocketAddr,
        is_authenticated: Arc<AtomicBool>,
    ) -> io::Result<()> {
        let (stream, transport) = timeout(SILENCE_MAX, handshake(stream, address, self.tls)).await??;
        let caller = Caller { transport, is_authenticated };
        let service = service_fn(move |mut request: Request<Incoming>| {
            request.extensions_mut().insert(ConnectInfo(address));
            request.extensions_mut().insert(caller.clone());
            self.routes.call(request)
        });
        let mut http = http1::Builder::new();
        http.timer(TokioTimer::new()).header_read_timeout(SILENCE_MAX);
        let mut connection = pin!(http.serve_connection(TokioIo::new(stream), service));
        tokio::select! {
            served = &mut connection => return served.map_err(io::Error::other),
            Ok(()) = self.ended.changed() => connection.as_mut().graceful_shutdown(),
        }
        connection.await.map_err(io::Error::other)
    }
}

async fn handshake(
    stream: TcpStream,
    address: SocketAddr,
    tls: Option<PeerTls>,
) -> io::Result<(Box<dyn Stream>, Transport)> {
    stream.set_nodelay(true)?;
    let mut first = [0];
    stream.peek(&mut first).await?;
    if let ([HANDSHAKE_RECORD], Some(tls)) = (first, tls) {
        return Ok((Box::new(TlsAcceptor::from(tls.operations()).accept(stream).await?), Transport::Tls));
    }
    let transport = if is_local(address, stream.local_addr()?) { Transport::Local } else { Transport::Plain };
    Ok((Box::new(stream), transport))
}

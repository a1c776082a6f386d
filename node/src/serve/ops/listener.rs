//! Accepts the connections of the operations port, with TLS and without.

use std::collections::VecDeque;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use axum::Router;
use axum::extract::connect_info::Connected;
use axum::extract::{ConnectInfo, Request};
use axum::middleware::map_request;
use axum::serve::{IncomingStream, Listener};
use throng_ops::tls::is_local;
use throng_runtime::tls::PeerTls;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::{AbortHandle, JoinSet};
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;

/// Time limit for the first byte of a connection, and its handshake.
const HANDSHAKE_TIME_MAX: Duration = Duration::from_secs(30);

/// Connections in that state. A new one replaces the oldest, so that silent ones cannot keep health checks out.
const HANDSHAKES_MAX: usize = 1_024;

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

/// The other end of a connection.
#[derive(Clone, Copy, Debug)]
pub(super) struct Caller {
    pub(super) address: SocketAddr,
    pub(super) transport: Transport,
}

trait Stream: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Stream for T {}

type Accepted = (Box<dyn Stream>, Caller);

struct Acceptor {
    tcp: TcpListener,
    tls: Option<PeerTls>,
    handshakes: JoinSet<io::Result<Accepted>>,
    /// The same tasks, the oldest first.
    order: VecDeque<AbortHandle>,
}

/// Serves routes until `end` completes, and then finishes the open requests.
pub(crate) async fn serve(
    tcp: TcpListener,
    tls: Option<PeerTls>,
    routes: Router,
    end: impl Future<Output = ()> + Send + 'static,
) -> io::Result<()> {
    let acceptor = Acceptor { tcp, tls, handshakes: JoinSet::new(), order: VecDeque::new() };
    let routes = routes.layer(map_request(add_address)).into_make_service_with_connect_info::<Caller>();
    axum::serve(acceptor, routes).with_graceful_shutdown(end).await
}

/// Gives the audit log the address in its usual form.
async fn add_address(ConnectInfo(caller): ConnectInfo<Caller>, mut request: Request) -> Request {
    request.extensions_mut().insert(ConnectInfo(caller.address));
    request
}

impl Acceptor {
    fn begin(&mut self, stream: TcpStream, address: SocketAddr) {
        self.order.retain(|task| !task.is_finished());
        if self.order.len() == HANDSHAKES_MAX {
            self.order.pop_front().expect("the limit is above 0").abort();
        }
        let handshake = timeout(HANDSHAKE_TIME_MAX, handshake(stream, address, self.tls.clone()));
        self.order.push_back(self.handshakes.spawn(async move { handshake.await? }));
    }
}

impl Listener for Acceptor {
    type Io = Box<dyn Stream>;
    type Addr = Caller;

    async fn accept(&mut self) -> Accepted {
        loop {
            tokio::select! {
                (stream, address) = Listener::accept(&mut self.tcp) => self.begin(stream, address),
                Some(ended) = self.handshakes.join_next() => match ended.unwrap_or_else(|evicted| Err(evicted.into())) {
                    Ok(accepted) => return accepted,
                    Err(error) => tracing::debug!(%error, "operations port: a handshake has failed"),
                },
            }
        }
    }

    fn local_addr(&self) -> io::Result<Caller> {
        Ok(Caller { address: self.tcp.local_addr()?, transport: Transport::Plain })
    }
}

impl Connected<IncomingStream<'_, Acceptor>> for Caller {
    fn connect_info(stream: IncomingStream<'_, Acceptor>) -> Self {
        *stream.remote_addr()
    }
}

async fn handshake(stream: TcpStream, address: SocketAddr, tls: Option<PeerTls>) -> io::Result<Accepted> {
    stream.set_nodelay(true)?;
    let mut first = [0];
    stream.peek(&mut first).await?;
    if let ([HANDSHAKE_RECORD], Some(tls)) = (first, tls) {
        let stream = TlsAcceptor::from(tls.operations()).accept(stream).await?;
        return Ok((Box::new(stream), Caller { address, transport: Transport::Tls }));
    }
    let transport = if is_local(address, stream.local_addr()?) { Transport::Local } else { Transport::Plain };
    Ok((Box::new(stream), Caller { address, transport }))
}

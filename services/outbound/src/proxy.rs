//! The proxy for `https:` requests that `HTTPS_PROXY` and `NO_PROXY` name, with the rules of curl.

use std::io;
use std::sync::LazyLock;

use bytes::Bytes;
use http_body_util::Empty;
use hyper::client::conn::http1;
use hyper::header::{HOST, PROXY_AUTHORIZATION};
use hyper::upgrade::Upgraded;
use hyper::{Request, Uri};
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;

static PROXIES: LazyLock<Matcher> = LazyLock::new(Matcher::from_env);

/// Returns the proxy for a URL, if there is one.
pub(crate) fn of(uri: &Uri) -> Option<Intercept> {
    PROXIES.intercept(uri)
}

/// Opens a tunnel to `host:port` (RFC 9110 §9.3.6).
pub(crate) async fn tunnel(proxy: &Intercept, authority: &str) -> io::Result<TokioIo<Upgraded>> {
    let opened = open(proxy, authority).await;
    opened.map_err(|error| io::Error::other(format!("the proxy {}: {error}", proxy.uri())))
}

async fn open(proxy: &Intercept, authority: &str) -> io::Result<TokioIo<Upgraded>> {
    let uri = proxy.uri();
    let host = uri.host().filter(|_| uri.scheme_str() == Some("http"));
    let host = host.ok_or_else(|| io::Error::other("its URL must begin with http://"))?;
    let stream = TcpStream::connect(format!("{host}:{}", uri.port_u16().unwrap_or(80))).await?;
    stream.set_nodelay(true)?;
    let (mut requests, connection) =
        http1::handshake(TokioIo::new(stream)).await.map_err(io::Error::other)?;
    tokio::spawn(connection.with_upgrades()); // the request reports its error
    let mut request = Request::connect(authority).header(HOST, authority);
    if let Some(credentials) = proxy.basic_auth() {
        request = request.header(PROXY_AUTHORIZATION, credentials);
    }
    let request = request.body(Empty::<Bytes>::new()).map_err(io::Error::other)?;
    let response = requests.send_request(request).await.map_err(io::Error::other)?;
    if !response.status().is_success() {
        return Err(io::Error::other(format!("it answered {}", response.status())));
    }
    hyper::upgrade::on(response).await.map(TokioIo::new).map_err(io::Error::other)
}

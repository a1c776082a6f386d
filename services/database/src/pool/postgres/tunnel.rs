//! TLS to a server whose authority the URL names.
//!
//! The driver always trusts the authorities of the system as well, and accepts neither a TLS configuration nor an open
//! stream. So this module makes the TLS connection, and the driver reaches it through a Unix socket that has no file.

use std::io;
use std::net::IpAddr;
use std::sync::Arc;

use rustls::pki_types::ServerName;
use rustls::{CertificateError, ClientConfig};
use sqlx::ConnectOptions;
use sqlx::postgres::{PgConnectOptions, PgConnection};
use tokio::io::{AsyncReadExt, AsyncWriteExt, copy, split};
use tokio::net::{TcpStream, UnixListener, UnixStream};
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

/// The message SSLRequest of PostgreSQL's protocol: its length, and the code 80877103.
const SSL_REQUEST: [u8; 8] = [0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f];

/// Connects to the host of `options`, at `address` if there is one.
pub(super) async fn connect(
    options: PgConnectOptions,
    address: Option<IpAddr>,
    config: &Arc<ClientConfig>,
) -> Result<PgConnection, sqlx::Error> {
    let server = handshake(&options, address, config).await?;
    let folder = format!("\0throng-{:016x}", crate::random()?);
    let listener = UnixListener::bind(format!("{folder}/.s.PGSQL.{}", options.get_port()))?;
    let relaying = async {
        tokio::spawn(relay(accept_own(listener).await?, server));
        Ok::<_, sqlx::Error>(())
    };
    let options = options.socket(folder);
    Ok(tokio::try_join!(options.connect(), relaying)?.0)
}

async fn handshake(
    options: &PgConnectOptions,
    address: Option<IpAddr>,
    config: &Arc<ClientConfig>,
) -> Result<TlsStream<TcpStream>, sqlx::Error> {
    let host = options.get_host().trim_matches(['[', ']']);
    let name = ServerName::try_from(host.to_owned()).map_err(|error| sqlx::Error::Tls(error.into()))?;
    let mut stream = match address {
        Some(address) => TcpStream::connect((address, options.get_port())).await?,
        None => TcpStream::connect((host, options.get_port())).await?,
    };
    stream.set_nodelay(true)?;
    stream.write_all(&SSL_REQUEST).await?;
    if stream.read_u8().await? != b'S' {
        return Err(sqlx::Error::Tls("the server does not support TLS".into()));
    }
    let connected = TlsConnector::from(Arc::clone(config)).connect(name, stream).await;
    connected.map_err(explain)
}

fn explain(error: io::Error) -> sqlx::Error {
    let cause = error.get_ref().and_then(|cause| cause.downcast_ref::<rustls::Error>());
    if matches!(cause, Some(rustls::Error::InvalidCertificate(CertificateError::UnknownIssuer))) {
        let step = "add its authority to sslrootcert or ~/.postgresql/root.crt, or write sslrootcert=system for a public one";
        return sqlx::Error::Tls(format!("{error}; {step}").into());
    }
    sqlx::Error::Tls(error.into())
}

/// An abstract socket has no permissions, and another process must not borrow this one's certificate.
async fn accept_own(listener: UnixListener) -> io::Result<UnixStream> {
    loop {
        let (stream, _) = listener.accept().await?;
        if stream.peer_cred()?.pid() == Some(std::process::id().cast_signed()) {
            return Ok(stream);
        }
    }
}

/// Ends as soon as either side does, so that a silent server keeps no socket open. The driver notices the end.
async fn relay(mut driver: UnixStream, server: TlsStream<TcpStream>) {
    let (mut from_driver, mut to_driver) = driver.split();
    let (mut from_server, mut to_server) = split(server);
    tokio::select! {
        _ = copy(&mut from_driver, &mut to_server) => {}
        _ = copy(&mut from_server, &mut to_driver) => {}
    }
}

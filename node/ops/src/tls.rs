//! TLS and credentials for the operations ports of other machines.

use std::io::{Read, Write};
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};
use std::sync::{Arc, OnceLock};

use rustls::{ClientConfig, ClientConnection, StreamOwned};
use ureq::Agent;
use ureq::config::Config;
use ureq::unversioned::resolver::DefaultResolver;
use ureq::unversioned::transport::{
    Buffers, ConnectionDetails, Connector, LazyBuffers, NextTimeout, TcpConnector, Transport,
    TransportAdapter,
};

use crate::Error;

/// The environment variable that names a keys directory for commands.
pub const KEYS_VARIABLE: &str = "THRONG_KEYS";

/// The file in that directory with the authority of the cluster.
pub const CA_FILE: &str = "peer-ca.pem";

/// The file in that directory with the token that can only read.
pub const READING_TOKEN_FILE: &str = "ops-read.token";

/// Where a process accepts a new peer certificate with its key, as PEM. The signature of the authority permits the change, so
/// the request needs only the reading token, and a timer never shows the operator token to a gateway.
pub const RENEWAL_PATH: &str = "/certificate";

/// How a client verifies a port, and identifies itself.
pub struct Credentials {
    pub tls: Arc<ClientConfig>,
    /// For requests that only read.
    pub token: String,
}

/// The credentials of a process, or why they cannot be loaded.
pub type Loaded = Result<Credentials, Box<dyn std::error::Error + Send + Sync>>;

static LOADER: OnceLock<Box<dyn Fn() -> Loaded + Send + Sync>> = OnceLock::new();

/// Sets the credentials of this process. `load` is called for each connection that needs them, so their files can change.
/// Only the first call has an effect.
pub fn provide(load: impl Fn() -> Loaded + Send + Sync + 'static) {
    LOADER.get_or_init(|| Box::new(load));
}

/// Whether a connection from one address to the other stays on this machine. Such a connection needs no TLS, so commands on
/// a node still work when its certificate has expired or its clock is wrong.
pub fn is_local(from: SocketAddr, to: SocketAddr) -> bool {
    to.ip().to_canonical().is_loopback() || to.ip().is_unspecified() || from.ip() == to.ip()
}

/// Returns the credentials of this process, or `None` for a port on this machine.
pub(crate) fn credentials(ops: SocketAddr) -> Result<Option<Credentials>, Error> {
    let any = SocketAddr::new(
        if ops.is_ipv4() { Ipv4Addr::UNSPECIFIED.into() } else { Ipv6Addr::UNSPECIFIED.into() },
        0,
    );
    // This sends nothing, but lets the kernel choose the source address.
    let source =
        UdpSocket::bind(any).and_then(|socket| socket.connect(ops).and_then(|()| socket.local_addr()));
    if is_local(source.unwrap_or(any), ops) {
        return Ok(None);
    }
    let loaded = LOADER.get().map_or_else(|| Err("this process has no credentials".into()), |load| load());
    loaded.map(Some).map_err(|error| Error::NoCredentials(ops, error))
}

/// Returns an agent whose connections use TLS. The connector of ureq would expect the address in the certificate.
pub(crate) fn agent(config: Config, ops: SocketAddr, tls: Arc<ClientConfig>) -> Agent {
    let connector = ().chain(TcpConnector::default()).chain(TlsConnector { ops, tls });
    Agent::with_parts(config, connector, DefaultResolver::default())
}

#[derive(Debug)]
struct TlsConnector {
    ops: SocketAddr,
    tls: Arc<ClientConfig>,
}

impl<In: Transport> Connector<In> for TlsConnector {
    type Out = TlsTransport;

    fn connect(
        &self,
        details: &ConnectionDetails<'_>,
        tcp: Option<In>,
    ) -> Result<Option<TlsTransport>, ureq::Error> {
        let Some(tcp) = tcp else { return Ok(None) };
        let mut socket = TransportAdapter::new(tcp.boxed(), Arc::clone(&details.current_time));
        socket.set_timeout(details.timeout);
        let mut session = ClientConnection::new(Arc::clone(&self.tls), self.ops.ip().into())
            .map_err(std::io::Error::other)?;
        session.complete_io(&mut socket)?;
        let buffers =
            LazyBuffers::new(details.config.input_buffer_size(), details.config.output_buffer_size());
        Ok(Some(TlsTransport { stream: StreamOwned::new(session, socket), buffers }))
    }
}

struct TlsTransport {
    stream: StreamOwned<ClientConnection, TransportAdapter>,
    buffers: LazyBuffers,
}

impl Transport for TlsTransport {
    fn buffers(&mut self) -> &mut dyn Buffers {
        &mut self.buffers
    }

    fn transmit_output(&mut self, amount: usize, timeout: NextTimeout) -> Result<(), ureq::Error> {
        self.stream.sock.set_timeout(timeout);
        self.stream.write_all(&self.buffers.output()[..amount])?;
        Ok(self.stream.flush()?)
    }

    fn await_input(&mut self, timeout: NextTimeout) -> Result<bool, ureq::Error> {
        self.stream.sock.set_timeout(timeout);
        let read = self.stream.read(self.buffers.input_append_buf())?;
        self.buffers.input_appended(read);
        Ok(read > 0)
    }

    fn is_open(&mut self) -> bool {
        self.stream.sock.get_mut().is_open()
    }

    fn is_tls(&self) -> bool {
        true
    }
}

impl std::fmt::Debug for TlsTransport {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("TlsTransport").finish_non_exhaustive()
    }
}

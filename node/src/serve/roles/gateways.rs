//! The gateway role: loops for WebSocket and loops for QUIC. The api role has only the former, which
//! pass on all connections to the HTTP service and its operations to the routers.

use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use std::{io, thread};

use throng_base::Tick;
use throng_gateway::tls::{CurrentCertificates, Domain, ServedCertificate, TicketSecret};
use throng_gateway::{
    GatewayHandle, GatewayThread, HttpService, LoopConfig, LoopInput, QuicOptions, RemoteRouters, Routers,
    TcpOptions, TokenVerifier, spawn_quic, spawn_tcp,
};
use throng_gateway_core::{Claims, Denial, GatewayConfig};
use throng_router::RouterInput;
use throng_runtime::build;
use throng_runtime::quic::QuicSocket;
use throng_runtime::tls::Look;
use throng_runtime::{Backend, ListenOptions, listen, unix_millis};
use throng_tokens::Tokens;
use throng_tokens::keyring::Half;
use throng_wire::link::GatewayId;

use super::router::RouterRole;
use crate::error::Failure;
use crate::keys::certificate::{self, BrowserCertificates};
use crate::keys::public;
use crate::random::random_id;
use crate::random::random_u64;
use crate::serve::start::facts::ClusterFacts;
use crate::serve::start::links::{Remote, ToLocalGateway, ToLocalRouter};
use crate::settings::config::Config;
use crate::settings::memory::MemoryLimit;

struct Verifier(Arc<Tokens>);

impl TokenVerifier for Verifier {
    fn is_known(&self, token: &[u8], ticket: &[u8]) -> bool {
        self.0.is_known(token, ticket)
    }

    fn verify(&self, token: &[u8], is_known: bool, now_unix_ms: u64) -> Result<Claims, Denial> {
        self.0.verify(token, is_known, now_unix_ms)
    }

    fn ticket(&self, token: &[u8]) -> Vec<u8> {
        self.0.ticket(token).as_ref().to_vec()
    }
}

/// Pause between two attempts to stop a loop.
const STOP_RETRY: Duration = Duration::from_millis(10);

/// The running loops.
pub(crate) struct GatewayRole {
    threads: Vec<GatewayThread>,
    quic_loops: usize,
    backend: Backend,
    websocket: SocketAddr,
    certificate: ServedCertificate,
    /// `None` with the operator's certificate.
    for_browsers: Option<BrowserCertificates>,
    /// The grace that all loops know; `None` if some may have another one.
    grace: Option<Duration>,
}

/// The sockets of the role: one port for both WebSocket and QUIC, with a separate socket for each loop.
pub(crate) struct Ports {
    listeners: Vec<TcpListener>,
    sockets: Vec<QuicSocket>,
    address: SocketAddr,
}

impl Ports {
    /// Returns the address for sessions; `None` if the port serves only HTTP.
    pub(crate) fn address(&self) -> Option<SocketAddr> {
        (!self.sockets.is_empty()).then_some(self.address)
    }
}

/// Settings and handles that all loops share.
struct Plan<'a> {
    config: &'a Config,
    machine: GatewayConfig,
    cluster: &'a ClusterFacts,
    router: Option<&'a RouterRole>,
    remote: Remote,
    verifier: Arc<dyn TokenVerifier>,
}

impl GatewayRole {
    pub(crate) fn start(
        config: &Config,
        ports: Ports,
        cluster: &ClusterFacts,
        router: Option<&RouterRole>,
        remote: Remote,
        tokens: &Arc<Tokens>,
        http: Option<Arc<dyn HttpService>>,
    ) -> Result<Self, Failure> {
        let machine = GatewayConfig {
            server: format!("node {}{}", config.node, if build::IS_QUICK { build::QUICK_SUFFIX } else { "" }),
            shards: cluster.shards,
            epoch: cluster.epoch,
            home: router.map(|_| config.node),
            has_websocket: config.roles.gateway,
            is_local: config.clients.is_local(config.listen),
            consent: config.consent,
            requires_ticket: config.discovery.requires_ticket,
            max_age: config.discovery.max_age,
            body_max: config.body_max,
            heartbeat: config.heartbeat(config.loops),
            upgrade_timeout: Duration::from_millis(config.handshake_ms.into()),
            auth_timeout: Duration::from_millis(config.handshake_ms.into()),
            ..config.clients.of_loop(config.sessions_max, config.loops as u32)
        };
        machine.check().map_err(|sentence| Failure::Config(sentence.into()))?;
        let (chain, key) = certificate::paths(config.tls.as_ref(), &config.keys)?;
        let files = format!("certificate {} with key {}", chain.display(), key.display());
        let bad = |e| Failure::runtime(&files, e);
        let secret = match public::half(config) {
            Half::Private => throng_tokens::shared_secret(&config.keys)?,
            Half::Public => [random_id()?, random_id()?].concat(),
        };
        let tickets = TicketSecret::shared(&secret);
        let domains = domains(config);
        let certificate = ServedCertificate::load(chain, key, domains, tickets).map_err(bad)?;
        let for_browsers = BrowserCertificates::start(config, &certificate)?;
        let Ports { listeners, sockets, address } = ports;
        let plan = Plan {
            config,
            machine,
            cluster,
            router,
            remote,
            verifier: Arc::new(Verifier(Arc::clone(tokens))),
        };
        let tls = certificate.tcp_config().map_err(bad)?;
        let backend = backend(config)?;
        // Consecutive ids spread the links over the router loops of other nodes.
        let first_id = random_u64()?;
        let id = |place: usize| GatewayId(first_id.wrapping_add(place as u64));
        let mut threads = Vec::new();
        for (index, listener) in listeners.into_iter().enumerate() {
            let options = TcpOptions {
                listener,
                tls: Some(Arc::clone(&tls)),
                plaintext: config.listen.ip().is_loopback(),
                backend,
                http: http.clone(),
            };
            let name = format!("gateway-{index}");
            threads.push(plan.spawn((name, id(threads.len())), |config| spawn_tcp(config, options))?);
        }
        let name = format!("{} {address}", config.node);
        let quic_loops = sockets.len();
        let server = certificate.quic_config().map_err(bad)?.with_reset_key(&secret, &name);
        let connects = config.clients.of_loop(config.sessions_max, quic_loops.max(1) as u32).connects;
        let heartbeat = config.heartbeat(quic_loops);
        for (index, socket) in sockets.into_iter().enumerate() {
            let options = QuicOptions { socket, server: server.clone() };
            threads.push(plan.spawn((format!("quic-{index}"), id(threads.len())), |mut config| {
                config.machine.connects = connects;
                config.machine.heartbeat = heartbeat;
                config.machine.has_http = http.is_some();
                spawn_quic(config, options)
            })?);
        }
        let loops = Vec::from_iter(threads.iter().map(|thread| thread.handle().clone()));
        for handle in &loops {
            let _ = handle.send(LoopInput::Loops(loops.clone())); // a loop that misses it keeps getting its own copies
        }
        Ok(Self { threads, quic_loops, backend, websocket: address, certificate, for_browsers, grace: None })
    }

    pub(crate) fn certificates(&self) -> Arc<CurrentCertificates> {
        self.certificate.current()
    }

    pub(crate) fn backend(&self) -> Backend {
        self.backend
    }

    pub(crate) fn quic_loops(&self) -> usize {
        self.quic_loops
    }

    pub(crate) fn websocket(&self) -> SocketAddr {
        self.websocket
    }

    pub(crate) fn quic(&self) -> Option<SocketAddr> {
        (self.quic_loops > 0).then_some(self.websocket)
    }

    pub(crate) fn handles(&self) -> Vec<GatewayHandle> {
        self.threads.iter().map(|thread| thread.handle().clone()).collect()
    }

    /// Measures the memory use of the node and reports it to every loop.
    pub(crate) fn report_memory(&self, limit: &MemoryLimit) {
        let sockets = |thread: &GatewayThread| thread.handle().stats().sockets.load(Ordering::Relaxed);
        let memory = limit.measure(self.threads.iter().map(sockets).sum(), self.threads.len() as u32);
        for thread in &self.threads {
            let _ = thread.handle().send(LoopInput::Memory(memory)); // a loop with a full queue gets the next report
        }
    }

    /// Notifies every loop if the time by which sessions of accounts may outlast their tokens has changed.
    pub(crate) fn set_grace(&mut self, grace: Duration) {
        if self.grace != Some(grace) {
            let refused =
                self.threads.iter().filter(|thread| thread.handle().send(LoopInput::Grace(grace)).is_err());
            self.grace = (refused.count() == 0).then_some(grace); // otherwise the next call tries again
        }
    }

    /// Loads the certificate again if its files have changed, and replaces that for browsers when it is due.
    pub(crate) fn reload_certificate(&mut self) -> Option<anyhow::Result<()>> {
        if let Some(Err(error)) =
            self.for_browsers.as_mut().map(|own| own.rotate(unix_millis(), &self.certificate))
        {
            tracing::warn!(%error, "cannot replace the certificate for WebTransport");
        }
        match self.certificate.look() {
            Look::Unchanged => None,
            Look::Reloaded => {
                tracing::info!("client-facing certificate renewed");
                Some(Ok(()))
            }
            Look::Refused(error) => {
                let why = std::error::Error::source(&error).map(ToString::to_string).unwrap_or_default();
                tracing::warn!(%error, why, "cannot use the new client-facing certificate, keeping the old one");
                Some(Err(error.into()))
            }
        }
    }

    /// Returns an error if a loop has stopped.
    pub(crate) fn check(&mut self) -> Result<(), Failure> {
        match self.threads.iter().position(GatewayThread::is_finished) {
            None => Ok(()),
            Some(index) => match self.threads.swap_remove(index).join() {
                Ok(()) => Err(Failure::Runtime("a gateway loop stopped unexpectedly".into())),
                Err(error) => Err(Failure::runtime("a gateway loop failed", error)),
            },
        }
    }

    /// Stops the loops and closes the remaining sessions.
    pub(crate) fn stop(self) {
        for thread in &self.threads {
            // The queue may be full for a while.
            while !thread.is_finished() && thread.handle().send(LoopInput::Stop).is_err() {
                thread::sleep(STOP_RETRY);
            }
        }
        for thread in self.threads {
            if let Err(error) = thread.join() {
                tracing::warn!(%error, "a gateway loop stopped with an error");
            }
        }
    }
}

impl Plan<'_> {
    /// Starts a loop and connects it to the local router.
    fn spawn(
        &self,
        (name, id): (String, GatewayId),
        spawn: impl FnOnce(LoopConfig) -> io::Result<GatewayThread>,
    ) -> Result<GatewayThread, Failure> {
        let config = LoopConfig {
            name: name.clone(),
            id,
            machine: self.machine.clone(),
            seed: random_u64()?,
            routers: self.routers(id, &name),
            tick: Tick::new(self.config.commit_delay, self.config.loops),
            verifier: Arc::clone(&self.verifier),
            followed: self.config.traces.as_ref().map(|traces| Arc::clone(&traces.followed)),
            objective: self.config.latency.is_recorded.then_some(self.config.latency.objective),
        };
        let thread = spawn(config).map_err(|e| Failure::runtime(format!("cannot start {name}"), e))?;
        if let Some(router) = self.router {
            let node = self.config.node;
            // The loop must know the link before the first message from the router arrives.
            let _ = thread.handle().send(LoopInput::RouterUp(node));
            for router in router.handle().all() {
                let sink = ToLocalGateway { node, gateway: thread.handle().clone() };
                router.send(RouterInput::GatewayUp(id, Box::new(sink)));
            }
        }
        Ok(thread)
    }

    fn routers(&self, gateway: GatewayId, name: &str) -> Routers {
        let remote = RemoteRouters {
            nodes: self.remote.nodes.clone(),
            cluster: self.cluster.id,
            shards: self.cluster.shards,
            epoch: self.cluster.epoch,
            founding: self.cluster.founding.clone(),
            name: format!("node {} {name}", self.config.node),
            tls: self.remote.tls.clone(),
        };
        match self.router {
            None => Routers::Remote(remote),
            Some(router) => Routers::Both {
                node: self.config.node,
                local: Box::new(ToLocalRouter { gateway, router: router.handle().clone() }),
                remote,
            },
        }
    }
}

fn domains(config: &Config) -> Vec<Arc<Domain>> {
    config.acme.as_ref().map(|acme| acme.domains.clone()).unwrap_or_default()
}

/// Returns the configured I/O back end, or by default io_uring if it is available and epoll otherwise.
fn backend(config: &Config) -> Result<Backend, Failure> {
    let probed = config.backend.unwrap_or(Backend::IoUring).probe();
    match (config.backend, probed) {
        (Some(backend), Ok(())) => Ok(backend),
        (None, Ok(())) => Ok(Backend::IoUring),
        (Some(backend), Err(error)) => Err(Failure::runtime(
            format!("the {backend} back end is not available on this machine; use epoll"),
            error,
        )),
        (None, Err(error)) => {
            tracing::info!(%error, "io_uring is not available, using epoll, which needs a file descriptor per session");
            Ok(Backend::Epoll)
        }
    }
}

/// Binds the client port. With port 0, tries several ports until one is free for both TCP and UDP.
///
/// # Errors
/// [`Failure::Runtime`] with the address and the protocol for which it is in use.
pub(crate) fn bind(config: &Config) -> Result<Ports, Failure> {
    let wanted = config.listen;
    let failed = |what: &str, e: io::Error| {
        let hint = match e.kind() {
            io::ErrorKind::PermissionDenied => "a port below 1024 needs root or CAP_NET_BIND_SERVICE",
            _ => "is another node running?",
        };
        Failure::runtime(format!("cannot listen on {wanted} ({what}); {hint}"), e)
    };
    // With SO_REUSEPORT, a second process could silently share the port. This first bind without it detects that.
    let probe = |address| listen(address, ListenOptions::default());
    let mut tries = 0;
    loop {
        tries += 1;
        let first = probe(wanted).map_err(|e| failed("TCP", e))?;
        let address = first.local_addr().map_err(|e| failed("TCP", e))?;
        drop(first);
        let sockets =
            if config.roles.gateway { quic_sockets(address, config.quic_loops) } else { Ok(Vec::new()) };
        let sockets = match sockets {
            Ok(sockets) => sockets,
            Err(_) if wanted.port() == 0 && tries < 16 => continue,
            Err(error) => return Err(failed("UDP", error)),
        };
        let listeners = (0..config.loops)
            .map(|_| listen(address, ListenOptions { reuse_port: true }))
            .collect::<Result<Vec<_>, _>>()
            .map_err(|e| failed("TCP", e))?;
        return Ok(Ports { listeners, sockets, address });
    }
}

/// Binds one socket per loop, or a single one if the kernel cannot route packets to the right loop.
fn quic_sockets(address: SocketAddr, loops: usize) -> io::Result<Vec<QuicSocket>> {
    match QuicSocket::group(address, loops) {
        Err(error) if loops > 1 && error.kind() != io::ErrorKind::AddrInUse => {
            tracing::warn!(%error, "QUIC loops cannot share a port on this machine, using a single loop");
            QuicSocket::group(address, 1)
        }
        outcome => outcome,
    }
}

/// Starts the echo listener for conformance tests on a separate thread.
pub(crate) fn start_echo(address: SocketAddr, config: &Config) -> Result<SocketAddr, Failure> {
    let backend = backend(config)?;
    let failed = |e| Failure::runtime(format!("cannot listen on {address} (echo)"), e);
    let listener = listen(address, ListenOptions::default()).map_err(failed)?;
    let bound = listener.local_addr().map_err(failed)?;
    thread::Builder::new()
        .name("ws-echo".into())
        .spawn(move || {
            if let Err(error) = throng_gateway::echo::serve(listener, backend) {
                tracing::error!(%error, "echo listener failed");
            }
        })
        .map_err(failed)?;
    Ok(bound)
}

//! Connections that never complete their handshake. One third sends nothing, one third a WebSocket upgrade byte by
//! byte, and one third a TLS ClientHello. Connections that the server closes are replaced.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use throng_runtime::{ConnectOptions, Event, Interest, Poller, Read, Stream, Write, connect};

use crate::identity;

/// Interval between two bytes of a connection.
const ROUND: Duration = Duration::from_secs(1);

/// Time between two steps.
const STEP: Duration = Duration::from_millis(2);

/// Number of new connections per step. This is 2,500 per second, the rate at which a server closes 10,000 connections
/// if it gives each of them 4 s.
const CONNECTS_PER_STEP: usize = 5;

/// First source address, well above those of the normal sessions.
const FIRST_SOURCE: usize = 200_000;

const UPGRADE: &[u8] =
    b"GET /v1/ws HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n";

/// Record header, handshake header and version. The rest of the 512 bytes would be random (RFC 8446 4.1.2).
const CLIENT_HELLO: &[u8] =
    &[0x16, 3, 1, 2, 0, 1, 0, 1, 0xfc, 3, 3, 0x5a, 0x5a, 0x5a, 0x5a, 0x5a, 0x5a, 0x5a, 0x5a];

struct Slow {
    stream: Stream,
    sent: usize,
}

/// The slow connections. They run on a separate thread, so that they do not delay the measurements.
pub(super) struct Slowloris {
    shared: Arc<Shared>,
    thread: Option<JoinHandle<io::Result<()>>>,
}

#[derive(Default)]
struct Shared {
    is_over: AtomicBool,
    open: AtomicUsize,
    begun: AtomicUsize,
}

impl Slowloris {
    /// Starts to open `count` connections.
    pub(super) fn start(target: SocketAddr, count: usize) -> io::Result<Self> {
        let shared = Arc::new(Shared::default());
        let mut crowd = Crowd::new(target, count, Arc::clone(&shared))?;
        let thread = thread::Builder::new().name("slow".into()).spawn(move || crowd.run())?;
        Ok(Self { shared, thread: Some(thread) })
    }

    /// Number of open connections.
    pub(super) fn open(&self) -> usize {
        self.shared.open.load(Ordering::Relaxed)
    }

    /// Number of connections that were started. Those beyond `count` replaced others that the server had closed.
    pub(super) fn begun(&self) -> usize {
        self.shared.begun.load(Ordering::Relaxed)
    }

    /// Closes all connections.
    ///
    /// # Errors
    /// Returns the error if the thread ended early.
    pub(super) fn stop(mut self) -> io::Result<()> {
        self.shared.is_over.store(true, Ordering::Relaxed);
        let thread = self.thread.take().expect("taken here alone");
        thread.join().unwrap_or_else(|_| Err(io::Error::other("the thread of slow connections panicked")))
    }
}

struct Crowd {
    target: SocketAddr,
    poller: Poller,
    ready: Vec<Event>,
    all: Vec<Option<Slow>>,
    /// Free places for connections.
    free: Vec<usize>,
    /// Connection to send the next byte on.
    next: usize,
    shared: Arc<Shared>,
}

impl Crowd {
    fn new(target: SocketAddr, count: usize, shared: Arc<Shared>) -> io::Result<Self> {
        Ok(Self {
            target,
            poller: Poller::new()?,
            ready: Vec::new(),
            all: (0..count).map(|_| None).collect(),
            free: (0..count).rev().collect(),
            next: 0,
            shared,
        })
    }

    fn run(&mut self) -> io::Result<()> {
        while !self.shared.is_over.load(Ordering::Relaxed) {
            self.step()?;
            thread::sleep(STEP);
        }
        Ok(())
    }

    /// Replaces closed connections and sends the bytes that are due.
    fn step(&mut self) -> io::Result<()> {
        self.find_ended()?;
        for _ in 0..CONNECTS_PER_STEP {
            let Some(place) = self.free.pop() else { break };
            let source = identity::source(self.target, FIRST_SOURCE + place, None);
            let stream = connect(self.target, ConnectOptions { source })?;
            self.poller.register(&stream, place as u64, Interest::Read)?;
            self.all[place] = Some(Slow { stream, sent: 0 });
            self.shared.begun.fetch_add(1, Ordering::Relaxed);
        }
        self.shared.open.store(self.all.len() - self.free.len(), Ordering::Relaxed);
        let due = (self.all.len() * STEP.as_millis() as usize).div_ceil(ROUND.as_millis() as usize);
        for _ in 0..due {
            self.next = (self.next + 1) % self.all.len();
            self.send_byte(self.next);
        }
        Ok(())
    }

    fn find_ended(&mut self) -> io::Result<()> {
        self.poller.wait(&mut self.ready, Some(Duration::ZERO))?;
        for event in core::mem::take(&mut self.ready) {
            let place = event.token as usize;
            let Some(slow) = &mut self.all[place] else { continue };
            if !matches!(slow.stream.read(&mut [0; 512]), Ok(Read::Bytes(_) | Read::Blocked)) {
                self.all[place] = None;
                self.free.push(place);
            }
        }
        Ok(())
    }

    fn send_byte(&mut self, place: usize) {
        let text = [b"".as_slice(), UPGRADE, CLIENT_HELLO][place % 3];
        let Some(slow) = &mut self.all[place] else { return };
        // If this fails, the poller reports the connection.
        if let Some(byte) = text.get(slow.sent)
            && matches!(slow.stream.write(&[*byte]), Ok(Write::Bytes(1)))
        {
            slow.sent += 1;
        }
    }
}

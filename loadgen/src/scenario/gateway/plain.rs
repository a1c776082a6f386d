//! `plain`: sends the waves of `fanout` through a plain WebSocket server, to measure other servers with the same
//! generator. It connects one client after the other; this part is not measured.

use std::io::{ErrorKind, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use bytes::BytesMut;
use throng_base::{Instant, Rng};
use throng_runtime::outln;
use throng_runtime::{Clock, Event, Interest, Poller};
use throng_ws::handshake::{Key, RequestOptions, parse_response, request};
use throng_ws::{Decoder, Header, Item, Limits, Opcode, Role, apply_mask, encode_header};

use super::waves::Waves;
use crate::check::Checks;
use crate::exit::{Exit, Failure};
use crate::figures::Figures;
use crate::job::{POLL, Stop};
use crate::lane::Stamp;
use crate::limits::{DESCRIPTORS_SPARE, READ_BYTES};
use crate::procfs;
use crate::report::Report;
use crate::scenario::cli::PlainArgs;

/// A server that sends nothing for this long has failed.
const SILENCE_MAX: Duration = Duration::from_secs(10);

/// Size limit for messages from the server. Our own messages are not longer.
const MESSAGE_MAX: u32 = 1 << 20;

struct Subscriber {
    stream: TcpStream,
    decoder: Decoder,
    /// The beginning of an incomplete header.
    tail: Vec<u8>,
    /// The beginning of an incomplete message.
    message: Vec<u8>,
    /// Counter of the next expected message.
    next: u64,
}

struct Plain {
    clock: Clock,
    poller: Poller,
    subscribers: Vec<Subscriber>,
    publisher: TcpStream,
    rng: Rng,
    waves: Waves,
    body: usize,
    /// Number of published messages.
    sent: u64,
    checks: Checks,
}

pub(super) fn run(args: &PlainArgs) -> Result<Exit, Failure> {
    let needed = args.waves.subscribers as u64 + DESCRIPTORS_SPARE;
    if throng_runtime::raise_nofile_limit() < needed {
        return Err(Failure::preflight(format!("{needed} file descriptors are needed (ulimit -n)")));
    }
    let mut report = Report::new("plain", "");
    report.sessions = args.waves.subscribers;
    report.channels = 1;
    report.body_bytes = args.waves.body;
    report.targets = vec![args.target.to_string()];
    let failed = |error: std::io::Error| Failure::preflight(format!("{}: {error}", args.target));
    let stop = Stop::watch()?;
    let mut plain = match Plain::connect(args, &stop) {
        Err(_) if stop.is_requested() => {
            report.note(Err(Failure::interrupted()));
            return crate::scenario::conclude_comparison(report, &args.json);
        }
        connected => connected.map_err(failed)?,
    };
    let begun = plain.clock.now();
    report.note(plain.run(&stop));
    report.elapsed_s = plain.clock.now().since(begun).as_secs_f64();
    report.generator.cpu = procfs::thread_cpu_seconds() / report.elapsed_s;
    outln!("checks: {}", plain.checks.line());
    report.checks = Some(plain.checks);
    if let Some(figures) = plain.waves.figures() {
        figures.print();
        report.figures = Some(Figures::Fanout(figures));
    }
    crate::scenario::conclude_comparison(report, &args.json)
}

impl Plain {
    fn connect(args: &PlainArgs, stop: &Stop) -> std::io::Result<Self> {
        let clock = Clock::new();
        let poller = Poller::new()?;
        let mut rng = Rng::new(throng_runtime::unix_millis());
        let mut subscribers = Vec::new();
        for number in 0..args.waves.subscribers {
            let (stream, tail) = open(args.target, "/subscribe", &mut rng, stop)?;
            stream.set_nonblocking(true)?;
            poller.register(&stream, number as u64, Interest::Read)?;
            let decoder = Decoder::new(Role::Client);
            subscribers.push(Subscriber { stream, decoder, tail, message: Vec::new(), next: 0 });
        }
        let (publisher, _) = open(args.target, "/publish", &mut rng, stop)?;
        let waves = Waves::new(&args.waves, clock.now());
        let body = args.waves.body;
        let checks = Checks::default();
        Ok(Self { clock, poller, subscribers, publisher, rng, waves, body, sent: 0, checks })
    }

    fn run(&mut self, stop: &Stop) -> Result<(), Failure> {
        let lost = |error: std::io::Error| Failure { exit: Exit::TargetLost, text: error.to_string() };
        let mut ready = Vec::<Event>::new();
        let mut buffer = vec![0; READ_BYTES];
        let mut last_input = self.clock.now();
        while !stop.is_requested() {
            let now = self.clock.now();
            let due = self.waves.due(now)?;
            if self.waves.is_over() {
                return Ok(());
            }
            if due > 0 {
                self.publish(now, due).map_err(lost)?;
            }
            self.poller.wait(&mut ready, Some(POLL)).map_err(lost)?;
            if !ready.is_empty() {
                last_input = now;
            } else if now.since(last_input) > SILENCE_MAX {
                return Err(lost(ErrorKind::TimedOut.into()));
            }
            for event in &ready {
                self.read(event.token as usize, &mut buffer).map_err(lost)?;
            }
        }
        Err(Failure::interrupted())
    }

    /// Publishes a burst with a single write, as a Throng session does.
    fn publish(&mut self, now: Instant, messages: usize) -> std::io::Result<()> {
        let mut out = BytesMut::new();
        for _ in 0..messages {
            let stamp = Stamp { lane: 0, counter: self.sent, intended: now, handed: now };
            let mut body = BytesMut::from(stamp.encode(self.body));
            let mask = (self.rng.next_u64() as u32).to_ne_bytes();
            encode_header(
                &mut out,
                Header { fin: true, opcode: Opcode::Binary, len: body.len(), mask: Some(mask) },
            );
            let _ = apply_mask(&mut body, mask);
            out.extend_from_slice(&body);
            self.sent += 1;
        }
        self.publisher.write_all(&out)
    }

    /// Reads one buffer of data. The poller reports the socket again if there is more.
    fn read(&mut self, number: usize, buffer: &mut [u8]) -> std::io::Result<()> {
        let subscriber = &mut self.subscribers[number];
        let bytes = match subscriber.stream.read(buffer) {
            Ok(0) => return Err(ErrorKind::ConnectionAborted.into()),
            Ok(bytes) => bytes,
            Err(error) if error.kind() == ErrorKind::WouldBlock => return Ok(()),
            Err(error) => return Err(error),
        };
        let now = self.clock.now();
        let waves = &mut self.waves;
        let checks = &mut self.checks;
        subscriber.feed(&mut buffer[..bytes], |next, message| {
            let Some(stamp) = Stamp::decode(message) else {
                checks.content_mismatches += 1;
                return;
            };
            checks.events_checked += 1;
            if stamp.counter < *next {
                checks.duplicates += 1;
                return;
            }
            checks.gaps += stamp.counter - *next;
            *next = stamp.counter + 1;
            waves.delivered(now, &stamp);
        })
    }
}

impl Subscriber {
    /// Passes every complete message to `take`, with the expected counter.
    fn feed(&mut self, input: &mut [u8], mut take: impl FnMut(&mut u64, &[u8])) -> std::io::Result<()> {
        let mut joined = core::mem::take(&mut self.tail);
        let input = if joined.is_empty() {
            input
        } else {
            joined.extend_from_slice(input);
            &mut joined[..]
        };
        let limits = Limits::new(MESSAGE_MAX);
        let mut used = 0;
        while let Some((bytes, item)) = self.decoder.decode(&mut input[used..], &limits).map_err(broken)? {
            if let Item::Data { payload, end, .. } = item {
                let piece = &input[used..][payload];
                match (self.message.is_empty(), end) {
                    (true, true) => take(&mut self.next, piece),
                    (_, is_last) => {
                        self.message.extend_from_slice(piece);
                        if is_last {
                            take(&mut self.next, &core::mem::take(&mut self.message));
                        }
                    }
                }
            }
            used += bytes;
        }
        self.tail = input[used..].to_vec();
        Ok(())
    }
}

fn broken(error: throng_ws::ProtocolError) -> std::io::Error {
    std::io::Error::new(ErrorKind::InvalidData, error.reason())
}

/// Opens a connection and upgrades it. Also returns the bytes after the server's response.
fn open(target: SocketAddr, path: &str, rng: &mut Rng, stop: &Stop) -> std::io::Result<(TcpStream, Vec<u8>)> {
    let mut nonce = [0u8; 16];
    nonce[..8].copy_from_slice(&rng.next_u64().to_le_bytes());
    nonce[8..].copy_from_slice(&rng.next_u64().to_le_bytes());
    let key = Key::from_nonce(nonce);
    let host = target.to_string();
    let mut stream = TcpStream::connect(target)?;
    stream.set_nodelay(true)?;
    stream.set_read_timeout(Some(POLL))?;
    let mut head = BytesMut::new();
    request(&mut head, &key, &RequestOptions { host: &host, path, protocols: &[], origin: None });
    stream.write_all(&head)?;
    let mut answer = Vec::new();
    let mut buffer = [0; 4096];
    let began = std::time::Instant::now();
    while !stop.is_requested() {
        let bytes = match stream.read(&mut buffer) {
            Err(error) if matches!(error.kind(), ErrorKind::Interrupted | ErrorKind::WouldBlock) => {
                if began.elapsed() > SILENCE_MAX {
                    return Err(ErrorKind::TimedOut.into());
                }
                continue;
            }
            read => read?,
        };
        if bytes == 0 {
            return Err(ErrorKind::ConnectionAborted.into());
        }
        answer.extend_from_slice(&buffer[..bytes]);
        let response = parse_response(&answer, &key, &[]).map_err(std::io::Error::other)?;
        if let Some(head) = response.map(|response| response.consumed) {
            return Ok((stream, answer.split_off(head)));
        }
    }
    Err(ErrorKind::Interrupted.into())
}

//! Tests of our implementation with rustls at the other end.

use std::io::{Read, Write};
use std::sync::Arc;

use bytes::BytesMut;
use rustls::pki_types::{PrivatePkcs8KeyDer, ServerName};
use rustls::{
    AlertDescription, ClientConfig, ClientConnection, Connection, Error, HandshakeKind, RootCertStore,
    ServerConfig, ServerConnection, SupportedCipherSuite, version,
};
use throng_base::Rng;

use super::{State, Tunnel};
use crate::limits::TLS_CLIENT_HANDSHAKE_BYTES_MAX;
use crate::resident_bytes;
use crate::tls::traffic::Side;
use crate::tls::{Session, TlsError};

const SIDES: [Side; 2] = [Side::Client, Side::Server];

fn localhost() -> ServerName<'static> {
    "localhost".try_into().expect("a name")
}

/// The suites of TLS 1.3. Other crates may compile in those of TLS 1.2.
fn suites() -> Vec<SupportedCipherSuite> {
    crate::tls::provider().cipher_suites.into_iter().filter(|suite| suite.tls13().is_some()).collect()
}

fn configs(suites: &[SupportedCipherSuite]) -> (Arc<ServerConfig>, Arc<ClientConfig>) {
    let made = rcgen::generate_simple_self_signed(vec!["localhost".to_owned()]).expect("made");
    let key = PrivatePkcs8KeyDer::from(made.signing_key.serialize_der());
    let mut provider = crate::tls::provider();
    provider.cipher_suites = suites.to_vec();
    let provider = Arc::new(provider);
    let mut roots = RootCertStore::empty();
    roots.add(made.cert.der().clone()).expect("a certificate");
    let server = ServerConfig::builder_with_provider(Arc::clone(&provider))
        .with_protocol_versions(&[&version::TLS13])
        .expect("ring has it")
        .with_no_client_auth()
        .with_single_cert(vec![made.cert.der().clone()], key.into())
        .expect("they fit");
    let client = ClientConfig::builder_with_provider(provider)
        .with_protocol_versions(&[&version::TLS13])
        .expect("ring has it")
        .with_root_certificates(roots)
        .with_no_client_auth();
    (Arc::new(server), Arc::new(client))
}

/// A session between our implementation and rustls.
struct Ends {
    ours: Tunnel,
    theirs: Connection,
    we_got: Vec<u8>,
    they_got: Vec<u8>,
}

impl Ends {
    fn new(side: Side, configs: &(Arc<ServerConfig>, Arc<ClientConfig>)) -> Self {
        let (server, client) = configs;
        let (ours, theirs) = match side {
            Side::Client => (
                Tunnel::dial(client, localhost()).expect("made"),
                ServerConnection::new(Arc::clone(server)).expect("made").into(),
            ),
            Side::Server => (
                Tunnel::accept(server),
                ClientConnection::new(Arc::clone(client), localhost()).expect("made").into(),
            ),
        };
        Self { ours, theirs, we_got: Vec::new(), they_got: Vec::new() }
    }

    fn established(side: Side, configs: &(Arc<ServerConfig>, Arc<ClientConfig>)) -> Self {
        let mut ends = Self::new(side, configs);
        for _ in 0..8 {
            ends.carry(usize::MAX);
        }
        assert!(!ends.ours.is_handshaking() && !ends.theirs.is_handshaking());
        ends
    }

    /// Returns the ciphertext that rustls wants to send.
    fn what_they_say(&mut self) -> Vec<u8> {
        let mut bytes = Vec::new();
        while self.theirs.wants_write() {
            self.theirs.write_tls(&mut bytes).expect("into memory");
        }
        bytes
    }

    fn we_receive(&mut self, bytes: &[u8]) -> Result<bool, TlsError> {
        let mut bytes = bytes.to_vec();
        let received = self.ours.receive(&mut bytes, |data| self.we_got.extend_from_slice(data))?;
        Ok(received.closed)
    }

    /// Passes our output to rustls.
    fn they_receive(&mut self) -> Result<bool, Error> {
        let mut has_ended = false;
        while !self.ours.unsent().is_empty() {
            let taken = self.theirs.read_tls(&mut self.ours.unsent()).expect("from memory");
            self.ours.advance(taken);
            has_ended = self.theirs.process_new_packets()?.peer_has_closed();
            let _ = self.theirs.reader().read_to_end(&mut self.they_got); // stops when it would block or at the end
        }
        Ok(has_ended)
    }

    /// Transfers everything in both directions, to our side in pieces of this size.
    fn carry(&mut self, piece: usize) {
        self.they_receive().expect("sound");
        for bytes in self.what_they_say().chunks(piece) {
            self.we_receive(bytes).expect("sound");
        }
    }
}

#[test]
fn data_crosses_with_rustls_at_the_other_end() {
    for (seed, suite) in (1..).zip(suites()) {
        let configs = configs(&[suite]);
        let mut rng = Rng::new(seed);
        for side in SIDES {
            let mut ends = Ends::established(side, &configs);
            let mut we_sent = Vec::new();
            let mut they_sent = Vec::new();
            for _ in 0..300 {
                let longest = 1 << rng.between(0, 14);
                let mut data = vec![0; rng.between(0, longest) as usize];
                data.fill_with(|| rng.next_u64() as u8);
                match rng.between(0, 9) {
                    0 => ends.theirs.refresh_traffic_keys().expect("established"),
                    1 => match &mut ends.ours.state {
                        State::Established(traffic) => traffic.renew(),
                        _ => panic!("established"),
                    },
                    2..=5 => {
                        ends.theirs.writer().write_all(&data).expect("room");
                        they_sent.extend(data);
                    }
                    _ => {
                        ends.ours.encrypt(&data).expect("established");
                        we_sent.extend(data);
                    }
                }
                ends.carry(rng.between(1, 20_000) as usize);
            }
            assert!(ends.they_got == we_sent && ends.we_got == they_sent, "{side:?} {suite:?}");
        }
    }
}

#[test]
fn data_may_arrive_with_the_end_of_the_handshake() {
    let configs = configs(&suites());
    let mut ends = Ends::new(Side::Server, &configs);
    ends.theirs.writer().write_all(b"early").expect("room");
    ends.carry(usize::MAX); // hello
    ends.they_receive().expect("sound");
    let last = ends.what_they_say();
    assert!(ends.ours.is_handshaking());
    ends.we_receive(&last).expect("sound");
    assert_eq!(ends.we_got, b"early");
    ends.carry(usize::MAX); // tickets
}

#[test]
fn an_idle_session_owns_no_other_memory() {
    let configs = configs(&suites());
    for side in SIDES {
        let mut ends = Ends::established(side, &configs);
        for _ in 0..2 {
            // The size of `Tunnel` is asserted next to its definition, and `Traffic` contains no pointer.
            assert!(matches!(ends.ours.state, State::Established(_)) && ends.ours.buffers.is_none());
            ends.theirs.writer().write_all(b"ping").expect("room");
            let record = ends.what_they_say();
            ends.we_receive(&record[..10]).expect("sound");
            assert_eq!(ends.ours.buffers.as_ref().map(|buffers| buffers.tail.len()), Some(10));
            ends.we_receive(&record[10..]).expect("sound");
            ends.ours.encrypt(b"pong").expect("established");
            ends.carry(usize::MAX);
        }
    }
}

#[test]
fn a_returning_client_resumes_its_session() {
    let configs = configs(&suites());
    let kinds = [(); 3].map(|()| Ends::established(Side::Client, &configs).theirs.handshake_kind());
    let resumed = Some(HandshakeKind::Resumed);
    assert_eq!(kinds, [Some(HandshakeKind::Full), resumed, resumed]);
}

#[test]
fn a_stream_may_be_split_anywhere() {
    let configs = configs(&suites());
    for side in SIDES {
        let stream = |ends: &mut Ends| {
            for data in [&b"one"[..], b"two", b"three"] {
                ends.theirs.writer().write_all(data).expect("room");
                ends.theirs.refresh_traffic_keys().expect("established");
            }
            ends.what_they_say()
        };
        let len = stream(&mut Ends::established(side, &configs)).len();
        for cut in 0..=len {
            let mut ends = Ends::established(side, &configs);
            let bytes = stream(&mut ends);
            ends.we_receive(&bytes[..cut]).expect("sound");
            assert!(b"onetwothree".starts_with(&ends.we_got));
            ends.we_receive(&bytes[cut..]).expect("sound");
            assert_eq!(ends.we_got, b"onetwothree");
        }
    }
}

#[test]
fn both_sides_can_end_it() {
    let configs = configs(&suites());
    for side in SIDES {
        let mut ends = Ends::established(side, &configs);
        ends.theirs.writer().write_all(b"last").expect("room");
        ends.theirs.send_close_notify();
        let bytes = ends.what_they_say();
        assert!(ends.we_receive(&bytes).expect("sound"));
        assert_eq!(ends.we_got, b"last");
        assert!(ends.we_receive(b"anything").expect("not looked at"));
        ends.ours.encrypt(b"bye").expect("our direction is open");
        ends.they_receive().expect("sound");
        ends.ours.close_notify().expect("open");
        assert!(ends.they_receive().expect("sound"));
        assert_eq!(ends.they_got, b"bye");
    }
}

#[test]
fn a_changed_byte_ends_the_session_with_an_alert() {
    let configs = configs(&suites());
    for side in SIDES {
        for at in 0..5 + 4 + 1 + 16 {
            let mut ends = Ends::established(side, &configs);
            ends.theirs.writer().write_all(b"data").expect("room");
            let mut bytes = ends.what_they_say();
            bytes[at] ^= 1;
            bytes.extend([0; 600]); // in case the length field has grown
            let Err(TlsError::Refused(alert)) = ends.we_receive(&bytes) else { panic!("byte {at}") };
            let expected = match at {
                0 => AlertDescription::UnexpectedMessage,
                _ => AlertDescription::BadRecordMac,
            };
            assert_eq!((alert, ends.we_got.len()), (expected, 0), "byte {at}");
            assert_eq!(ends.they_receive(), Err(Error::AlertReceived(expected)));
            assert!(ends.ours.encrypt(b"more").is_err() && matches!(ends.ours.state, State::Over));
        }
    }
}

#[test]
fn a_failed_handshake_is_reported_to_the_peer() {
    let configs = configs(&suites());
    let mut server = Tunnel::accept(&configs.0);
    assert!(server.receive(&mut b"\x16\x09\x09\x00\x05hello".to_vec(), |_| ()).is_err());
    assert_eq!(server.unsent().first(), Some(&0x15), "an alert record");

    let stranger = self::configs(&suites());
    let mut ends = Ends::new(Side::Client, &(stranger.0, configs.1));
    ends.they_receive().expect("sound");
    let answer = ends.what_they_say();
    let error = ends.we_receive(&answer).expect_err("signed by an unknown authority");
    assert!(matches!(error, TlsError::Rustls(Error::InvalidCertificate(_))), "{error:?}");
    assert!(matches!(ends.they_receive(), Err(Error::AlertReceived(_))));
}

/// Returns a record with this type and content.
fn record(kind: u8, content: &[u8]) -> Vec<u8> {
    let [high, low] = (content.len() as u16).to_be_bytes();
    [&[kind, 3, 1, high, low], content].concat()
}

#[test]
fn an_endless_hello_is_refused_at_the_limit() {
    let configs = configs(&suites());
    // A ClientHello of 64,000 bytes starts with a record that uses up all or nearly all of the room.
    for left in 0..8 {
        let mut hello = vec![1, 0, 0xfa, 0];
        hello.resize(8 * 1024 - 5 - left, 0);
        for next in [[0; 5], [0x16, 3, 1, 0, 1], [24, 3, 1, 0, 1]] {
            let mut server = Tunnel::accept(&configs.0);
            assert!(server.receive(&mut record(0x16, &hello), |_| ()).is_ok());
            let mut outcome = Ok(());
            for _ in 0..10 {
                outcome =
                    outcome.and_then(|()| server.receive(&mut [&next[..], &[0]].concat(), |_| ()).map(drop));
            }
            assert!(outcome.is_err(), "{left} bytes left, {next:?}");
        }
    }
    assert!(Tunnel::accept(&configs.0).receive(&mut record(0x16, &[0; 9000])[..5], |_| ()).is_err());
}

#[test]
fn an_unfinished_handshake_has_an_exact_limit_of_bytes() {
    let configs = configs(&suites());
    for left in 0..8 {
        let mut hello = vec![1, 0, 0xfa, 0];
        hello.resize(TLS_CLIENT_HANDSHAKE_BYTES_MAX - 5 - left, 0);
        let mut server = Tunnel::accept(&configs.0);
        assert!(server.receive(&mut record(0x16, &hello), |_| ()).is_ok());
        let next = record(0x16, &[0; 20]);
        let taken = next.iter().take_while(|byte| server.receive(&mut [**byte], |_| ()).is_ok()).count();
        assert!(taken <= left, "{taken} bytes where {left} were left");
    }
}

/// Creates a comparable session that keeps rustls but has freed its buffers.
fn kept_by_rustls((server, client): &(Arc<ServerConfig>, Arc<ClientConfig>)) -> Session {
    let mut session = Session::accept(Arc::clone(server)).expect("made");
    let mut client = ClientConnection::new(Arc::clone(client), localhost()).expect("made");
    while client.is_handshaking() || !session.is_established() {
        client.write_tls(session.received()).expect("into memory");
        session.open(&mut BytesMut::new()).expect("sound");
        let answer = session.take_sealed();
        client.read_tls(&mut &answer[..]).expect("from memory");
        client.process_new_packets().expect("sound");
    }
    session.release();
    session
}

/// Returns the average memory that one of many values takes in this process, in bytes.
fn each<T>(make: impl Fn() -> Box<T>) -> u64 {
    const SESSIONS: u64 = 5_000;
    drop((0..500).map(|_| make()).collect::<Vec<_>>());
    let before = resident_bytes();
    let kept: Vec<_> = (0..SESSIONS).map(|_| make()).collect();
    let grown = resident_bytes().saturating_sub(before);
    drop(kept);
    grown / SESSIONS
}

#[test]
#[ignore = "a measurement: cargo test -p throng-runtime --lib -- --ignored --nocapture cost_of_an_idle"]
fn cost_of_an_idle_session() {
    let configs = configs(&suites());
    let secrets = each(|| Box::new(Ends::established(Side::Server, &configs).ours));
    let rustls = each(|| Box::new(kept_by_rustls(&configs)));
    let handshake = each(|| {
        let mut ends = Ends::new(Side::Server, &configs);
        let hello = ends.what_they_say();
        ends.we_receive(&hello).expect("sound");
        assert!(ends.ours.is_handshaking());
        Box::new(ends.ours)
    });
    println!(
        "{secrets} bytes an idle session; {rustls} with rustls kept (unbuffered API); {handshake} a handshake"
    );
    assert!(secrets <= 200, "128 and the allocator's own");
}

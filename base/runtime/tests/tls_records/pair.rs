//! Passes one stream to our record layer and to rustls. A script determines the contents of the stream. It has the
//! right keys, so that it can test what happens after decryption, and it may corrupt any part. Used by a test and by
//! the fuzz target `tls_records`.

use std::io::{Read, Write};
use std::sync::{Arc, Mutex, OnceLock};

use rustls::pki_types::PrivatePkcs8KeyDer;
use rustls::{
    ClientConfig, ClientConnection, ContentType, KeyLog, RootCertStore, ServerConfig, ServerConnection,
    version,
};
use throng_runtime::tls::traffic::{Direction, Side, Suite, Traffic};

/// Fewer than the consecutive records without data that either side accepts. The two count them slightly differently.
const RECORDS_MAX: usize = 24;

/// Longer than any record, so that neither side waits for more.
static ZEROS: [u8; 20_000] = [0; 20_000];

/// The result of reading the stream on one side.
#[derive(Debug, Default, PartialEq, Eq)]
struct Outcome {
    data: Vec<u8>,
    has_ended: bool,
    has_failed: bool,
}

/// Runs a script on both and panics if the results differ. Returns whether the session was still open at the end and
/// had carried data.
pub(crate) fn compare(script: &[u8]) -> bool {
    let mut script = Script(script);
    let (suite, mut theirs, [client, server]) = shake_hands(usize::from(script.byte() % 3));
    let direction = |secret: &[u8]| Direction::new(suite, secret, 0).expect("of the suite's length");
    let mut ours = Traffic::new(suite, Side::Server, direction(&client), direction(&server));
    let piece = usize::from(script.byte()) * 8 + 1;
    let stream = script.stream(suite, direction(&client));

    let mut by_us = Outcome::default();
    let mut by_them = Outcome::default();
    let mut tail = Vec::new();
    let mut partial = Vec::new();
    for piece in stream.chunks(piece) {
        open(&mut ours, &mut tail, &mut partial, piece, &mut by_us);
        read(&mut theirs, piece, &mut by_them);
    }
    if by_us.has_failed != by_them.has_failed {
        // One side checks the header first, the other the complete record.
        open(&mut ours, &mut tail, &mut partial, &ZEROS, &mut by_us);
        read(&mut theirs, &ZEROS, &mut by_them);
    }
    assert_eq!(by_us, by_them);
    if !by_us.has_failed {
        // If both have the same keys and record numbers, their output is identical, also after key updates.
        let mut sealed = Vec::new();
        let mut expected = Vec::new();
        ours.seal(ContentType::ApplicationData, b"answer", &mut sealed);
        theirs.writer().write_all(b"answer").expect("room");
        while theirs.wants_write() {
            theirs.write_tls(&mut expected).expect("into memory");
        }
        assert_eq!(sealed, expected);
    }
    !by_us.has_failed && !by_us.data.is_empty()
}

fn open(ours: &mut Traffic, tail: &mut Vec<u8>, partial: &mut Vec<u8>, more: &[u8], outcome: &mut Outcome) {
    if outcome.has_failed {
        return;
    }
    tail.extend_from_slice(more);
    let opened = ours.receive(tail, partial, |said| outcome.data.extend_from_slice(said.data()));
    tail.drain(..opened.used);
    match opened.is_open {
        Ok(is_open) => outcome.has_ended = !is_open,
        Err(_) => outcome.has_failed = true,
    }
}

fn read(theirs: &mut ServerConnection, mut more: &[u8], outcome: &mut Outcome) {
    while !more.is_empty() && !outcome.has_ended && !outcome.has_failed {
        theirs.read_tls(&mut more).expect("from memory, and its buffer is emptied");
        match theirs.process_new_packets() {
            Ok(state) => outcome.has_ended = state.peer_has_closed(),
            Err(_) => outcome.has_failed = true,
        }
        let _ = theirs.reader().read_to_end(&mut outcome.data); // stops when it would block or at the end
    }
}

/// The bytes that control the script. Once they are used up, zeros follow.
struct Script<'a>(&'a [u8]);

impl Script<'_> {
    fn byte(&mut self) -> u8 {
        let Some((first, rest)) = self.0.split_first() else { return 0 };
        self.0 = rest;
        *first
    }

    fn bytes(&mut self, len: usize) -> Vec<u8> {
        (0..len).map(|_| self.byte()).collect()
    }

    fn stream(&mut self, suite: Suite, mut client: Direction) -> Vec<u8> {
        let mut stream = Vec::new();
        let mut ready = client.ready(suite);
        for _ in 0..RECORDS_MAX {
            if self.0.is_empty() {
                break;
            }
            let start = stream.len();
            match self.byte() % 16 {
                // Data, sometimes long.
                0..=3 => {
                    let len = usize::from(self.byte()) << (self.byte() % 8);
                    let content = self.bytes(len.min(1 << 14));
                    ready.seal(ContentType::ApplicationData, &content, &mut stream);
                }
                4 | 5 => {
                    ready.seal(ContentType::Handshake, &[24, 0, 0, 1, self.byte() % 3], &mut stream);
                    ready.update();
                }
                // Any encrypted content except empty handshake messages: RFC 8446 §5.4 forbids them, but rustls only
                // counts them.
                6..=9 => {
                    let kind = self.byte() % 32;
                    let len = usize::from(self.byte() % 16) + 1;
                    let content = tamed(self.bytes(len));
                    ready.seal(kind.into(), &content, &mut stream);
                }
                // The same with padding, or with nothing but padding.
                10 | 11 => {
                    let len = usize::from(self.byte() % 16);
                    let zeros = usize::from(self.byte());
                    let mut content = self.bytes(len);
                    content.extend([1, 23]);
                    content.resize(content.len() + zeros, 0);
                    ready.seal(ContentType::Unknown(0), &content, &mut stream);
                }
                12 => {
                    let content = tamed(vec![self.byte() % 4, self.byte()]);
                    ready.seal(ContentType::Alert, &content, &mut stream);
                }
                13 => {
                    ready.seal(ContentType::ApplicationData, b"spoilt", &mut stream);
                    // Leave type and version alone: they are authenticated (RFC 8446 §5.2), but rustls ignores them.
                    let at = start + 3 + usize::from(self.byte()) % (stream.len() - start - 3);
                    stream[at] ^= self.byte();
                }
                14 => {
                    let len = usize::from(self.byte());
                    stream.extend(self.bytes(len));
                }
                _ => {
                    ready.seal(ContentType::ApplicationData, b"cut", &mut stream);
                    stream.truncate(start + usize::from(self.byte()) % (stream.len() - start));
                }
            }
        }
        stream
    }
}

/// Removes the alert `user_canceled`. rustls accepts four of them, whereas we count them as records without data.
fn tamed(mut content: Vec<u8>) -> Vec<u8> {
    if let [1, what @ 90] = &mut content[..] {
        *what = 0;
    }
    content
}

/// The first traffic secrets of a session, for client and server.
#[derive(Debug, Default)]
struct Secrets([Mutex<Vec<u8>>; 2]);

impl KeyLog for Secrets {
    fn log(&self, label: &str, _client_random: &[u8], secret: &[u8]) {
        let at =
            ["CLIENT_TRAFFIC_SECRET_0", "SERVER_TRAFFIC_SECRET_0"].iter().position(|known| *known == label);
        if let Some(at) = at {
            *self.0[at].lock().expect("no panic while it is borrowed") = secret.to_vec();
        }
    }
}

/// Returns a rustls server after its handshake, and the secrets.
fn shake_hands(suite: usize) -> (Suite, ServerConnection, [Vec<u8>; 2]) {
    static CONFIGS: OnceLock<Vec<(ServerConfig, Arc<ClientConfig>)>> = OnceLock::new();
    let (server, client) = &CONFIGS.get_or_init(configs)[suite];
    let mut server = server.clone();
    let secrets = Arc::new(Secrets::default());
    server.key_log = Arc::clone(&secrets) as _;
    let mut server = ServerConnection::new(Arc::new(server)).expect("made");
    let name = "localhost".try_into().expect("a name");
    let mut client = ClientConnection::new(Arc::clone(client), name).expect("made");
    while client.is_handshaking() || server.is_handshaking() {
        let mut bytes = Vec::new();
        client.write_tls(&mut bytes).expect("into memory");
        server.read_tls(&mut &bytes[..]).expect("from memory");
        server.process_new_packets().expect("sound");
        bytes.clear();
        while server.wants_write() {
            server.write_tls(&mut bytes).expect("into memory");
        }
        let mut bytes = &bytes[..];
        while !bytes.is_empty() {
            client.read_tls(&mut bytes).expect("from memory");
            client.process_new_packets().expect("sound");
        }
    }
    let suite = server.negotiated_cipher_suite().and_then(|suite| Suite::of(suite.suite()));
    let secrets =
        secrets.0.each_ref().map(|secret| secret.lock().expect("no panic while it is borrowed").clone());
    (suite.expect("one of ring's"), server, secrets)
}

/// Returns the configurations for each cipher suite.
fn configs() -> Vec<(ServerConfig, Arc<ClientConfig>)> {
    let made = rcgen::generate_simple_self_signed(vec!["localhost".to_owned()]).expect("made");
    let mut roots = RootCertStore::empty();
    roots.add(made.cert.der().clone()).expect("a certificate");
    let of = |suite| {
        let mut provider = throng_runtime::tls::provider();
        provider.cipher_suites = vec![suite];
        let provider = Arc::new(provider);
        let key = PrivatePkcs8KeyDer::from(made.signing_key.serialize_der());
        let mut server = ServerConfig::builder_with_provider(Arc::clone(&provider))
            .with_protocol_versions(&[&version::TLS13])
            .expect("ring has it")
            .with_no_client_auth()
            .with_single_cert(vec![made.cert.der().clone()], key.into())
            .expect("they fit");
        server.send_tls13_tickets = 0; // both sides start with record 0
        let client = ClientConfig::builder_with_provider(provider)
            .with_protocol_versions(&[&version::TLS13])
            .expect("ring has it")
            .with_root_certificates(roots.clone())
            .with_no_client_auth();
        (server, Arc::new(client))
    };
    throng_runtime::tls::provider()
        .cipher_suites
        .into_iter()
        .filter(|suite| suite.tls13().is_some())
        .map(of)
        .collect()
}

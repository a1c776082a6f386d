//! Certificates that change while a gateway is running, and tickets that are accepted by another gateway.

use std::fs;
use std::io::ErrorKind::{BrokenPipe, ConnectionReset, UnexpectedEof};
use std::io::Write;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustls::pki_types::CertificateDer;
use rustls::{ClientConfig, ClientConnection, HandshakeKind};
use throng_gateway::tls::{ALPN_TCP, Certificate, CertificateError, Domain, ServedCertificate, TicketSecret};
use throng_gateway::{Routers, TcpOptions, spawn_tcp};
use throng_runtime::tls::{ALPN_ACME, Look};
use throng_runtime::{ListenOptions, listen};

use crate::fixture::{PATIENCE, Running, backend, client_of, config, machine};
use crate::router::InProcess;

/// Writes a new certificate for localhost and returns a client that trusts only this one.
fn issue([chain, key]: &[PathBuf; 2]) -> Arc<ClientConfig> {
    let made = rcgen::generate_simple_self_signed(vec!["localhost".to_owned()]).expect("made");
    fs::write(key, made.signing_key.serialize_pem()).expect("written");
    fs::write(chain, made.cert.pem()).expect("written");
    client(made.cert.der())
}

fn client(root: &CertificateDer<'static>) -> Arc<ClientConfig> {
    Arc::new(client_of(root, ALPN_TCP))
}

fn paths(dir: &Path) -> [PathBuf; 2] {
    ["cert.pem", "key.pem"].map(|name| dir.join(name))
}

fn load([chain, key]: [PathBuf; 2]) -> ServedCertificate {
    ServedCertificate::load(chain, key, Vec::new(), TicketSecret::shared(b"of the cluster")).expect("sound")
}

fn serve(certificate: &ServedCertificate) -> Running {
    let (sink, start) = InProcess::new();
    let listener =
        listen("127.0.0.1:0".parse().expect("an address"), ListenOptions::default()).expect("listening");
    let address = listener.local_addr().expect("bound");
    let tls = Some(certificate.tcp_config().expect("sound"));
    let config = config(machine(), Routers::InProcess(Box::new(sink)));
    let options = TcpOptions { listener, tls, plaintext: false, backend: backend(), http: None };
    let running = Running::new(address, spawn_tcp(config, options).expect("started"));
    start(running.handle());
    running
}

/// Does a handshake and waits for an answer, so that the ticket has arrived too.
fn visit(gateway: &Running, config: &Arc<ClientConfig>) -> Result<HandshakeKind, std::io::Error> {
    let mut stream = TcpStream::connect(gateway.address).expect("connected");
    stream.set_read_timeout(Some(PATIENCE)).expect("set");
    let name = "localhost".try_into().expect("a name");
    let mut client = ClientConnection::new(Arc::clone(config), name).expect("made");
    let mut tls = rustls::Stream::new(&mut client, &mut stream);
    tls.write_all(b"GET / HTTP/1.1\r\nHost: x\r\n\r\n")?;
    std::io::Read::read(&mut tls, &mut [0; 64])?;
    Ok(client.handshake_kind().expect("it is done"))
}

#[test]
fn a_renewed_certificate_is_served_without_a_restart() {
    let dir = tempfile::tempdir().expect("a directory");
    let files = paths(dir.path());
    let old = issue(&files);
    let mut certificate = load(files.clone());
    let gateway = serve(&certificate);
    visit(&gateway, &old).expect("trusted");
    assert!(matches!(certificate.look(), Look::Unchanged));

    let new = issue(&files);
    assert!(visit(&gateway, &new).is_err(), "the files have not been checked yet");
    assert!(matches!(certificate.look(), Look::Reloaded));
    visit(&gateway, &new).expect("trusted");

    // First a key that does not match, then no key at all. Each is reported once, and the last valid pair stays in use.
    let other = tempfile::tempdir().expect("a directory");
    issue(&paths(other.path()));
    fs::copy(&paths(other.path())[1], &files[1]).expect("copied");
    assert!(matches!(certificate.look(), Look::Refused(CertificateError::Mismatch)));
    assert!(matches!(certificate.look(), Look::Unchanged));
    fs::write(&files[1], "half a fi").expect("written");
    assert!(matches!(certificate.look(), Look::Refused(CertificateError::Key(_))));
    visit(&gateway, &new).expect("still trusted");
}

#[test]
fn the_validation_of_a_domain_gets_a_handshake_and_nothing_else() {
    let dir = tempfile::tempdir().expect("a directory");
    let [chain, key] = paths(dir.path());
    let domain = Arc::new(Domain::new("localhost".into()));
    let ordinary = issue(&paths(dir.path()));
    domain.answer_challenge(Certificate::from_pem_files(&chain, &key).ok()).expect("sound");
    let certificate = ServedCertificate::load(chain, key, vec![domain], TicketSecret::shared(b"any"));
    let gateway = serve(&certificate.expect("sound"));
    visit(&gateway, &ordinary).expect("answered");

    let mut authority = ClientConfig::clone(&ordinary);
    authority.alpn_protocols = vec![ALPN_ACME.into()];
    let error = visit(&gateway, &Arc::new(authority)).expect_err("no answer");
    assert!(matches!(error.kind(), UnexpectedEof | ConnectionReset | BrokenPipe), "{error}");
}

#[test]
fn a_ticket_of_one_gateway_is_valid_at_another() {
    let dir = tempfile::tempdir().expect("a directory");
    let files = paths(dir.path());
    let client = issue(&files);
    let [one, two] = [load(files.clone()), load(files)].map(|certificate| serve(&certificate));
    assert_eq!(visit(&one, &client).expect("trusted"), HandshakeKind::Full);
    assert_eq!(visit(&two, &client).expect("trusted"), HandshakeKind::Resumed);
    assert_eq!(visit(&one, &client).expect("trusted"), HandshakeKind::Resumed);
}

#[test]
fn a_chain_that_is_out_of_date_is_reported_and_replaces_no_valid_one() {
    let dir = tempfile::tempdir().expect("a directory");
    let files = paths(dir.path());
    issue(&files);
    let mut valid = load(files.clone());
    let during = |(from, to)| {
        let mut params = rcgen::CertificateParams::default();
        [params.not_before, params.not_after] = [from, to].map(|year| rcgen::date_time_ymd(year, 1, 1));
        params
    };
    let [before, past, now, future] = [(1998, 1999), (2000, 2001), (2000, 3000), (2999, 3000)];
    let invalid =
        [[past, now, now], [future, now, now], [now, before, now], [now, future, now], [now, now, past]];
    let with_old_cross_signature = [now, now, before];
    for years in invalid.into_iter().chain([with_old_cross_signature]) {
        let mut chain = years.map(during);
        chain[1..]
            .iter_mut()
            .for_each(|issuer| issuer.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained));
        let key = rcgen::KeyPair::generate().expect("made");
        let chain = chain.map(|params| params.self_signed(&key).expect("made").pem());
        for (file, pem) in files.iter().zip([chain.concat(), key.serialize_pem()]) {
            fs::write(file, pem).expect("written");
        }
        let is_taken = matches!(valid.look(), Look::Reloaded);
        let (_, life) = load(files.clone()).current().lives().remove(0);
        let is_valid = life.expect("known").contains(throng_runtime::unix_millis() / 1_000);
        assert_eq!([is_taken, is_valid], [years == with_old_cross_signature; 2], "{years:?}");
    }
}

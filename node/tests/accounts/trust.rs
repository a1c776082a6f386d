//! Which servers get the password of the database.

use std::fs;
use std::io::{self, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::Arc;

use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair};
use rustls::pki_types::PrivatePkcs8KeyDer;
use rustls::{ServerConfig, ServerConnection, StreamOwned};
use throng_rig::process::Process;

use crate::rig::{self, PATIENCE};

type Authority = CertifiedIssuer<'static, KeyPair>;

fn authority(name: &str) -> Authority {
    let mut params = CertificateParams::default();
    params.distinguished_name.push(DnType::CommonName, name);
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    CertifiedIssuer::self_signed(params, KeyPair::generate().expect("a key")).expect("signed")
}

fn server(authority: &Authority, host: &str) -> ServerConnection {
    let key = KeyPair::generate().expect("a key");
    let params = CertificateParams::new([host.to_owned()]).expect("a name");
    let chain = vec![params.signed_by(&key, authority).expect("signed").der().clone()];
    let config = ServerConfig::builder_with_provider(Arc::new(throng_runtime::tls::provider()))
        .with_safe_default_protocol_versions()
        .expect("ring supports them")
        .with_no_client_auth()
        .with_single_cert(chain, PrivatePkcs8KeyDer::from(key.serialize_der()).into());
    ServerConnection::new(Arc::new(config.expect("the key fits"))).expect("valid settings")
}

/// Begins PostgreSQL's protocol with TLS, and asks for the password in plain text.
fn ask_for_password(mut stream: TcpStream, tls: ServerConnection) -> io::Result<[u8; 12]> {
    stream.set_read_timeout(Some(PATIENCE))?;
    stream.read_exact(&mut [0; 8])?;
    stream.write_all(b"S")?;
    let mut stream = StreamOwned::new(tls, stream);
    let mut length = [0; 4];
    stream.read_exact(&mut length)?;
    stream.read_exact(&mut vec![0; u32::from_be_bytes(length) as usize - 4])?;
    stream.write_all(b"R\0\0\0\x08\0\0\0\x03")?;
    let mut answer = [0; 12];
    stream.read_exact(&mut answer).map(|()| answer)
}

#[test]
fn only_a_server_of_the_named_authority_gets_the_password() {
    let [own, public] = ["own", "public"].map(authority);
    for (query, issuer, host, is_trusted) in [
        ("sslmode=verify-full&sslrootcert=own.pem", &own, "db.example", true),
        ("sslmode=verify-full&sslrootcert=own.pem", &own, "other.example", false),
        ("sslmode=verify-full&sslrootcert=own.pem", &public, "db.example", false),
        ("sslmode=verify-ca&sslrootcert=own.pem", &own, "other.example", true),
        ("sslmode=verify-ca&sslrootcert=own.pem", &public, "other.example", false),
        ("sslmode=require&sslrootcert=own.pem", &public, "db.example", false),
        ("sslrootcert=system", &public, "db.example", true),
        ("sslrootcert=system", &public, "other.example", false),
    ] {
        let dir = tempfile::tempdir().expect("a directory");
        for (name, text) in
            [("own.pem", own.pem()), ("public.pem", public.pem()), ("pw", "\u{feff}secret \r\n".into())]
        {
            fs::write(dir.path().join(name), text).expect("written");
        }
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        listener.set_nonblocking(true).expect("a socket");
        let port = listener.local_addr().expect("an address").port();
        let url = format!("postgres://chat@db.example:{port}/chat?hostaddr=127.0.0.1&{query}");
        let mut serve = rig::serve(&dir.path().join("data"));
        serve.current_dir(&dir).args(["--shards", "1"]).env("SSL_CERT_FILE", "public.pem");
        serve.env("THRONG_ACCOUNTS__DATABASE", url).env("THRONG_ACCOUNTS__PASSWORD_FILE", "pw");
        let _node = Process::start_quiet(&mut serve).expect("it starts");
        let (stream, _) = rig::wait("the node connects", || listener.accept().ok());
        let answer = ask_for_password(stream, server(issuer, host)).ok();
        assert_eq!(answer, is_trusted.then_some(*b"p\0\0\0\x0bsecret\0"), "{query} with {host}");
    }
}

//! Pebble, the test authority of Let's Encrypt, with its name server and a load balancer in front of the gateways.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};
use std::thread;

use rustls::{ClientConnection, StreamOwned};
use serde_json::json;
use throng_client::{Roots, tls_config};
use throng_rig::process::Process;

use crate::rig::{self, own_address, wait};

/// The validity period of certificates, seconds.
pub(super) const LIFE_S: u64 = 21;

/// A name that leads only to the first gateway, and one that leads nowhere.
pub(super) const OWN_NAME: &str = "first.example";
pub(super) const LOST_NAME: &str = "lost.example";

pub(super) struct Pebble {
    _processes: [Process; 2],
    /// The section `[acme]` for it.
    pub(super) settings: String,
    /// The root of the certificates that it issues.
    pub(super) root: PathBuf,
    pub(super) balancer: Arc<Balancer>,
}

/// Passes the authority's connections to the gateways in turn. Pebble makes three for a challenge, and all must succeed.
#[derive(Default)]
pub(super) struct Balancer {
    pub(super) gateways: OnceLock<[String; 3]>,
    pub(super) turns: AtomicUsize,
}

impl Balancer {
    fn pass(&self, mut client: TcpStream) -> io::Result<()> {
        let mut hello = [0; 4096];
        let length = client.peek(&mut hello)?;
        let index = match String::from_utf8_lossy(&hello[..length]) {
            hello if hello.contains(LOST_NAME) => return Ok(()),
            hello if hello.contains(OWN_NAME) => 0,
            _ => self.turns.fetch_add(1, Ordering::Relaxed) % 3,
        };
        let mut gateway = TcpStream::connect(&self.gateways.wait()[index])?;
        let mut from = client.try_clone()?;
        let mut to = gateway.try_clone()?;
        thread::spawn(move || (io::copy(&mut from, &mut to), to.shutdown(Shutdown::Both)));
        io::copy(&mut gateway, &mut client).and(client.shutdown(Shutdown::Both))
    }
}

impl Pebble {
    pub(super) fn start(dir: &Path) -> Self {
        let [acme, management, dns, unused] = [(); 4].map(|()| own_address());
        let listener = TcpListener::bind(rig::LOOPBACK).expect("a port");
        let balancer = Arc::<Balancer>::default();
        let port = listener.local_addr().expect("bound").port();
        let shared = Arc::clone(&balancer);
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let balancer = Arc::clone(&shared);
                thread::spawn(move || balancer.pass(client));
            }
        });
        let write =
            |name, text: &str| fs::write(dir.join(name), text).map(|()| dir.join(name)).expect("written");
        let host = acme.split(':').next().expect("an address");
        let own = rcgen::generate_simple_self_signed([host.to_owned()]).expect("a certificate");
        let certificate = write("pebble.pem", &own.cert.pem());
        let key = write("pebble.key", &own.signing_key.serialize_pem());
        let config = json!({"pebble": {
            "listenAddress": acme, "managementListenAddress": management, "certificate": certificate, "privateKey": key,
            "tlsPort": port, "certificateValidityPeriod": LIFE_S,
        }});
        let mut names = Command::new("pebble-challtestsrv");
        let mut pebble = Command::new("pebble");
        names.args([
            "-dns01",
            &dns,
            "-management",
            &unused,
            "-http01=",
            "-https01=",
            "-tlsalpn01=",
            "-defaultIPv6=",
        ]);
        pebble
            .args(["-strict", "-dnsserver", &dns, "-config"])
            .arg(write("pebble.json", &config.to_string()));
        pebble.envs([("PEBBLE_VA_NOSLEEP", "1"), ("PEBBLE_AUTHZREUSE", "0")]);
        let _processes = [(names, "dns.log"), (pebble, "pebble.log")].map(|(mut command, log)| {
            Process::start_logged(&mut command, File::create(dir.join(log)).expect("a log"))
                .expect("Pebble is installed")
        });
        let answer = wait("Pebble answers", || get(&management, host, &certificate, "/roots/0")).1;
        let root = write("root.pem", &answer[answer.find("-----BEGIN").expect("a certificate")..]);
        let settings = format!(
            "[acme]\ndirectory = 'https://{acme}/dir'\nroots = {certificate:?}\ncontact = 'mailto:a@b.example'\n"
        );
        Self { _processes, settings, root, balancer }
    }
}

/// Returns the certificate of a server and its answer, if the certificate is valid for `name` under `root`.
pub(super) fn get(address: &str, name: &str, root: &Path, path: &str) -> Option<(Vec<u8>, String)> {
    let config = tls_config(&Roots::Files(vec![root.into()]), throng_runtime::tls::provider(), None);
    let session = ClientConnection::new(config.expect("a root"), name.to_owned().try_into().expect("a name"));
    let mut stream = StreamOwned::new(session.ok()?, TcpStream::connect(address).ok()?);
    let mut answer = Vec::new();
    stream.sock.set_read_timeout(Some(rig::PATIENCE)).expect("a socket");
    stream
        .write_all(format!("GET {path} HTTP/1.1\r\nHost: {name}\r\nConnection: close\r\n\r\n").as_bytes())
        .ok()?;
    let _ = stream.read_to_end(&mut answer); // the end may lack close_notify
    let certificate = stream.conn.peer_certificates()?[0].to_vec();
    answer.starts_with(b"HTTP/1.1 200").then(|| (certificate, String::from_utf8_lossy(&answer).into_owned()))
}

//! The server's side of a TLS handshake. No bytes cause a panic, however they are split, and a client that exceeds the
//! buffer limit before the handshake is complete is refused. The seeds are OpenSSL's messages and an endless hello.

#![no_main]

use std::sync::{Arc, OnceLock};

use libfuzzer_sys::fuzz_target;
use rustls::pki_types::PrivatePkcs8KeyDer;
use rustls::{ServerConfig, version};
use throng_runtime::limits::TLS_CLIENT_HANDSHAKE_BYTES_MAX;
use throng_runtime::tls::Tunnel;

/// The first bytes of an input determine the lengths of the pieces into which the rest is split.
const LENGTHS: usize = 4;

fuzz_target!(|input: &[u8]| {
    let Some((lengths, mut rest)) = input.split_first_chunk::<LENGTHS>() else { return };
    let mut tunnel = Tunnel::accept(config());
    let mut said = 0;
    for length in lengths.iter().cycle() {
        if rest.is_empty() {
            break;
        }
        // Squared, so that pieces range from single bytes to the whole input.
        let length = 1 + usize::from(*length).pow(2);
        let (piece, later) = rest.split_at(length.min(rest.len()));
        rest = later;
        said += piece.len();
        let received = tunnel.receive(&mut piece.to_vec(), |_| panic!("data from a client without keys"));
        tunnel.advance(tunnel.unsent().len());
        if received.is_err() {
            break;
        }
        assert!(tunnel.is_handshaking(), "done without keys");
        assert!(said <= TLS_CLIENT_HANDSHAKE_BYTES_MAX, "{said} bytes were accepted");
    }
});

/// The configuration that gateways use.
fn config() -> &'static Arc<ServerConfig> {
    static CONFIG: OnceLock<Arc<ServerConfig>> = OnceLock::new();
    CONFIG.get_or_init(|| {
        let made = rcgen::generate_simple_self_signed(vec!["localhost".to_owned()]).expect("made");
        let key = PrivatePkcs8KeyDer::from(made.signing_key.serialize_der());
        let mut config = ServerConfig::builder_with_provider(Arc::new(throng_runtime::tls::provider()))
            .with_protocol_versions(&[&version::TLS13])
            .expect("ring has it")
            .with_no_client_auth()
            .with_single_cert(vec![made.cert.der().clone()], key.into())
            .expect("they fit");
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Arc::new(config)
    })
}

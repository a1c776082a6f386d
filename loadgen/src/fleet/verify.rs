//! Verifies each certificate once for all sessions.
//!
//! Verifying a chain takes as long as a signature, and the result is the same for 100,000 clients that reconnect at
//! once. Each handshake still checks that the server has the certificate's key.

use std::io;
use std::sync::{Arc, Mutex, PoisonError};

use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::ServerCertVerifier;
use rustls::crypto::CryptoProvider;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::{ClientConfig, Error};
use throng_client::{Roots, root_store, tls_config};
use throng_runtime::tls::server_verifier;

/// How long a result is reused, in seconds. The certificate may expire in the meantime.
const HOLDS_S: u64 = 60;

/// Creates a configuration that trusts `roots`, which may be empty. See [`tls_config`].
///
/// # Errors
/// Returns an error if the certificates cannot be read.
pub(super) fn config(
    roots: &Roots,
    provider: CryptoProvider,
    alpn: Option<&[u8]>,
) -> io::Result<Arc<ClientConfig>> {
    let store = Arc::new(root_store(roots)?);
    if store.is_empty() {
        return tls_config(roots, provider, alpn); // without certificates, this machine can still use plain WebSocket
    }
    let verifier = WebPkiServerVerifier::builder_with_provider(store, Arc::new(provider.clone())).build();
    let algorithms = provider.signature_verification_algorithms;
    let mut config = Arc::unwrap_or_clone(tls_config(roots, provider, alpn)?);
    let verifier = Remembering { verifier: verifier.map_err(io::Error::other)?, last: Mutex::default() };
    let verifier =
        server_verifier(algorithms, move |own, others, name, now| verifier.check(own, others, name, now));
    config.dangerous().set_certificate_verifier(verifier);
    Ok(Arc::new(config))
}

#[derive(Debug)]
struct Remembering {
    verifier: Arc<dyn ServerCertVerifier>,
    last: Mutex<Option<Verified>>,
}

/// A successful verification: the chain, starting with the server's certificate, the server name and the time.
#[derive(Debug)]
struct Verified {
    chain: Vec<CertificateDer<'static>>,
    name: ServerName<'static>,
    at: UnixTime,
}

impl Verified {
    fn is_for(&self, chain: &[&CertificateDer<'_>], name: &ServerName<'_>, now: UnixTime) -> bool {
        self.name == *name
            && now.as_secs().checked_sub(self.at.as_secs()).is_some_and(|age| age < HOLDS_S)
            && self.chain.iter().eq(chain.iter().copied())
    }
}

impl Remembering {
    fn check(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        now: UnixTime,
    ) -> Result<(), Error> {
        let chain: Vec<_> = std::iter::once(end_entity).chain(intermediates).collect();
        let mut last = self.last.lock().unwrap_or_else(PoisonError::into_inner);
        if last.as_ref().is_some_and(|last| last.is_for(&chain, server_name, now)) {
            return Ok(());
        }
        self.verifier.verify_server_cert(end_entity, intermediates, server_name, &[], now)?;
        let chain = chain.into_iter().map(|certificate| certificate.clone().into_owned()).collect();
        *last = Some(Verified { chain, name: server_name.to_owned(), at: now });
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};
    use std::time::Duration;

    use super::*;

    #[test]
    fn a_verified_chain_is_cached_for_its_name_only_and_not_forever() {
        let calls = Arc::new(AtomicUsize::new(0));
        let counted = Arc::clone(&calls);
        let algorithms = throng_runtime::tls::provider().signature_verification_algorithms;
        let verifier = server_verifier(algorithms, move |own, _, _, _| {
            counted.fetch_add(1, Ordering::Relaxed);
            if own.is_empty() { Err(Error::General("empty".into())) } else { Ok(()) }
        });
        let remembering = Remembering { verifier, last: Mutex::default() };
        let certificate = |bytes: &[u8]| CertificateDer::from(bytes.to_vec());
        let asks = |own: &[u8], others: &[&[u8]], name: &'static str, at_s: u64| {
            let before = calls.load(Ordering::Relaxed);
            let others = others.iter().map(|der| certificate(der));
            let name = ServerName::try_from(name).expect("a name");
            let now = UnixTime::since_unix_epoch(Duration::from_secs(at_s));
            let is_good =
                remembering.check(&certificate(own), &others.collect::<Vec<_>>(), &name, now).is_ok();
            (is_good, calls.load(Ordering::Relaxed) > before)
        };
        let good = true;
        let refused = false;
        assert_eq!(asks(b"a", &[b"ca"], "one", 100), (good, true));
        assert_eq!(asks(b"a", &[b"ca"], "one", 159), (good, false));
        assert_eq!(asks(b"a", &[b"ca"], "one", 160), (good, true), "a minute is over");
        assert_eq!(asks(b"a", &[b"ca"], "two", 160), (good, true), "another name");
        assert_eq!(asks(b"a", &[], "two", 160), (good, true), "a shorter chain");
        assert_eq!(asks(b"b", &[], "two", 160), (good, true), "another certificate");
        assert_eq!(asks(b"b", &[], "two", 100), (good, true), "the clock was put back");
        assert_eq!(asks(b"", &[], "two", 160), (refused, true));
        assert_eq!(asks(b"", &[], "two", 160), (refused, true), "what was refused is not remembered");
    }
}

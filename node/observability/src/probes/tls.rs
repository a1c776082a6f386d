//! TLS for probes. They dial the address of a node, but its certificate has the public name of the service, so they
//! accept any. An impostor gains a token for an hour, of a tenant that has no users.

use std::io;
use std::sync::Arc;

use throng_client::{Dialer, Roots, tls_config};
use throng_runtime::tls::server_verifier;

pub(super) fn dialer() -> io::Result<Dialer> {
    let none = Roots::Files(Vec::new());
    let provider = throng_runtime::tls::provider();
    let any_certificate = server_verifier(provider.signature_verification_algorithms, |_, _, _, _| Ok(()));
    let mut config = Arc::unwrap_or_clone(tls_config(&none, provider, None)?);
    config.dangerous().set_certificate_verifier(any_certificate);
    Ok(Dialer::new(&none)?.with_wss_config(Arc::new(config)))
}

//! The certificate for wss and QUIC: a configured one, or a development certificate created in the keys directory.
//! For WebTransport, browsers do not accept the latter. They get short-lived ones, which they know by their hashes.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use rcgen::{CertificateParams, KeyPair, PKCS_ECDSA_P256_SHA256};
use ring::digest::{SHA256, digest};
use throng_gateway::tls::{Certificate, ServedCertificate};
use throng_tokens::write_private;

use crate::error::Failure;
use crate::settings::config::Config;

/// File of the development certificate in the keys directory. Clients on this machine read it to trust the server.
pub(crate) const DEV_CERT_FILE: &str = "dev-cert.pem";
pub(crate) const DEV_KEY_FILE: &str = "dev-key.pem";

const HOUR_MS: u64 = 3_600_000;
const DAY_MS: u64 = 24 * HOUR_MS;
/// How long a certificate for browsers is announced, and then how long it is presented.
const TURN_MS: u64 = 5 * DAY_MS;
/// It is valid for a day longer at both ends, for clocks that are wrong. Browsers allow 14 days in all.
const LIFE_MS: u64 = 2 * TURN_MS + 2 * DAY_MS;

/// Returns the paths of the certificate chain and the private key. If none are configured, creates a development
/// certificate on first use, valid only for `localhost`, 127.0.0.1 and ::1.
///
/// # Errors
/// [`Failure::Runtime`] if the development certificate cannot be created.
pub(crate) fn paths(
    configured: Option<&(PathBuf, PathBuf)>,
    keys: &Path,
) -> Result<(PathBuf, PathBuf), Failure> {
    if let Some(configured) = configured {
        return Ok(configured.clone());
    }
    let chain = keys.join(DEV_CERT_FILE);
    let key = keys.join(DEV_KEY_FILE);
    if !chain.exists() || !key.exists() {
        make(&chain, &key, keys)?;
    }
    Ok((chain, key))
}

fn make(chain: &Path, key: &Path, keys: &Path) -> Result<(), Failure> {
    throng_runtime::create_private_dir(keys)
        .map_err(|e| Failure::runtime(format!("cannot create {}", keys.display()), e))?;
    let names = vec!["localhost".to_owned(), "127.0.0.1".to_owned(), "::1".to_owned()];
    let failed = |e: rcgen::Error| Failure::runtime("cannot create a development certificate", e);
    // The key type is explicit because a handshake with a P-384 key takes four times as long.
    let pair = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256).map_err(failed)?;
    let certificate =
        CertificateParams::new(names).and_then(|params| params.self_signed(&pair)).map_err(failed)?;
    write_private(key, pair.serialize_pem().as_bytes())?;
    Ok(write_private(chain, certificate.pem().as_bytes())?)
}

/// The certificates that a gateway makes for WebTransport if the operator has set none (SPEC W-WT-9). They exist only in
/// memory.
pub(crate) struct BrowserCertificates {
    /// The one that is announced but not yet presented, its hash, and when it was made (Unix milliseconds).
    next: Option<(Certificate, String, u64)>,
    /// The hashes of the current and the next one, for discovery.
    hashes: Arc<Mutex<String>>,
}

impl BrowserCertificates {
    /// Makes the first two certificates, if they are needed.
    pub(crate) fn start(config: &Config, served: &ServedCertificate) -> Result<Option<Self>, Failure> {
        if config.tls.is_some() || config.acme.is_some() || !config.roles.gateway {
            return Ok(None);
        }
        let mut own = Self { next: None, hashes: Arc::clone(&config.discovery.certificate_hashes) };
        own.rotate(throng_runtime::unix_millis(), served)?;
        Ok(Some(own))
    }

    /// Presents the next certificate if that is due, and announces a new one.
    pub(crate) fn rotate(&mut self, now_ms: u64, served: &ServedCertificate) -> Result<(), Failure> {
        if self.next.as_ref().is_some_and(|&(.., made_ms)| (made_ms..made_ms + TURN_MS).contains(&now_ms)) {
            return Ok(());
        }
        let (current, hash) = match self.next.take() {
            Some((next, hash, made_ms)) if now_ms.abs_diff(made_ms + TURN_MS) < HOUR_MS => (next, hash),
            // At the start, after the machine has slept, and after its clock was set back.
            _ => short_lived(now_ms)?,
        };
        let (next, next_hash) = short_lived(now_ms)?;
        served.show_browsers(&current).map_err(|e| Failure::runtime("certificate for WebTransport", e))?;
        *self.hashes.lock().unwrap_or_else(PoisonError::into_inner) = format!("{hash} {next_hash}");
        self.next = Some((next, next_hash, now_ms));
        Ok(())
    }
}

/// Makes a certificate that browsers accept by its hash: with a P-256 key and an extension (the name).
fn short_lived(now_ms: u64) -> Result<(Certificate, String), Failure> {
    let failed = |e: rcgen::Error| Failure::runtime("cannot create a certificate for WebTransport", e);
    let pair = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256).map_err(failed)?;
    let mut params = CertificateParams::new(["localhost".to_owned()]).map_err(failed)?;
    params.not_before =
        rcgen::date_time_ymd(1970, 1, 1) + Duration::from_millis(now_ms.saturating_sub(DAY_MS));
    params.not_after = params.not_before + Duration::from_millis(LIFE_MS);
    let certificate = params.self_signed(&pair).map_err(failed)?.der().clone();
    let hash = digest(&SHA256, &certificate).as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
    let key = pair.serialize_der().try_into().expect("rcgen writes PKCS #8");
    Ok((Certificate::new(vec![certificate], key), hash))
}

#[cfg(test)]
mod tests {
    use throng_gateway::tls::TicketSecret;

    use super::*;

    /// SPEC W-WT-9.
    #[test]
    fn a_certificate_for_browsers_is_announced_before_its_turn_and_never_presented_outside_its_life() {
        let keys = tempfile::tempdir().expect("a directory");
        let (chain, key) = paths(None, keys.path()).expect("made");
        let served =
            ServedCertificate::load(chain, key, Vec::new(), TicketSecret::shared(&[7; 32])).expect("loaded");
        let mut own = BrowserCertificates { next: None, hashes: Arc::default() };
        let mut on_day = |day: u64| -> Vec<String> {
            own.rotate((20_000 + day) * DAY_MS, &served).expect("made");
            own.hashes.lock().expect("no panic").split(' ').map(str::to_owned).collect()
        };
        let first = on_day(0);
        assert_eq!(on_day(4), first);
        let second = on_day(5);
        assert!(second[0] == first[1] && !first.contains(&second[1]));
        let after_sleep = on_day(17);
        assert!(!second.contains(&after_sleep[0]), "the announced one has expired");
        assert!(!after_sleep.contains(&on_day(15)[0]), "neither is valid yet");
    }
}

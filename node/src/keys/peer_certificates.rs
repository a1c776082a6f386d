//! Certificates for the links between nodes and gateways, signed by a private authority of the cluster.
//!
//! ```text
//!   keys/peer-ca.pem, peer-ca-key.pem     the authority; its key is needed only to issue certificates
//!   keys/node-1.pem, node-1-key.pem  …    one per node
//!   keys/gateway.pem, gateway-key.pem     for processes with only the gateway role
//! ```

use std::path::Path;
use std::time::Duration;

use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer,
    KeyPair, KeyUsagePurpose, date_time_ymd,
};
use throng_ops::tls::CA_FILE;
use throng_runtime::tls::operations::SHARED_NAME;
use throng_runtime::tls::{PeerKind, PeerName, PeerTlsFiles};
use throng_runtime::unix_millis;
use throng_tokens::replace_private;
use throng_wire::{ClusterId, NodeId};

use crate::error::Failure;

pub(crate) const CA_KEY_FILE: &str = "peer-ca-key.pem";

/// Default lifetime of a certificate, days.
pub(crate) const DAYS_DEFAULT: u64 = 30;

/// Lifetime of the authority, days. It is long because its key never leaves the directory, and because a change of
/// authority requires a period with two of them (docs/operate/security.md).
const CA_DAYS: u32 = 3650;

/// Certificates are valid from slightly before their creation, to allow for clocks that are behind.
const SKEW: Duration = Duration::from_secs(3600);

const DAY: Duration = Duration::from_secs(86_400);

/// Returns the certificate files of a node or gateway in the keys directory.
pub(crate) fn files(keys: &Path, member: PeerKind) -> PeerTlsFiles {
    let stem = match member {
        PeerKind::Node(node) => format!("node-{node}"),
        PeerKind::Gateway => "gateway".to_owned(),
    };
    PeerTlsFiles {
        certificate: keys.join(format!("{stem}.pem")),
        key: keys.join(format!("{stem}-key.pem")),
        authorities: keys.join(CA_FILE),
    }
}

/// Issues certificates for all nodes and for gateways. Creates the authority on first use.
///
/// # Errors
/// [`Failure::Runtime`] with the file that cannot be read or written.
pub(crate) fn issue(keys: &Path, cluster: [u8; 16], nodes: &[NodeId], days: u64) -> Result<(), Failure> {
    throng_runtime::create_private_dir(keys)
        .map_err(|e| Failure::runtime(format!("cannot create {}", keys.display()), e))?;
    let authority = authority(keys, cluster)?;
    let members = nodes.iter().map(|node| PeerKind::Node(*node)).chain([PeerKind::Gateway]);
    for kind in members {
        let life = DAY * u32::try_from(days).expect("a few thousand at most");
        let issued = sign(&authority, PeerName { cluster, kind }, life)?;
        let files = files(keys, kind);
        // A node that reads the files between the two writes sees a key that does not match. It keeps its old files and
        // retries.
        replace(&files.key, &issued.key)?;
        replace(&files.certificate, &issued.certificate)?;
    }
    Ok(())
}

/// Replaces certificates that are missing, unusable or in the last third of their lifetime.
///
/// # Errors
/// As [`issue`].
pub(crate) fn refresh(keys: &Path, cluster: [u8; 16], nodes: &[NodeId]) -> Result<(), Failure> {
    let now = unix_millis() / 1000;
    let is_good = |kind: PeerKind| {
        throng_runtime::tls::PeerTls::load(&files(keys, kind)).is_ok_and(|tls| {
            let life = tls.life();
            tls.name() == PeerName { cluster, kind }
                && life.left(now) > (life.not_after - life.not_before) / 3
        })
    };
    let mut members = nodes.iter().map(|node| PeerKind::Node(*node)).chain([PeerKind::Gateway]);
    if members.all(is_good) { Ok(()) } else { issue(keys, cluster, nodes, DAYS_DEFAULT) }
}

/// Returns the parameters of the authority. They depend only on the cluster, so the key file is enough to recreate it.
fn authority_params(cluster: [u8; 16]) -> CertificateParams {
    let mut params = CertificateParams::default();
    params.distinguished_name = DistinguishedName::new();
    params.distinguished_name.push(DnType::CommonName, format!("Throng peers of {}", ClusterId(cluster)));
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    live(&mut params, DAY * CA_DAYS);
    params
}

fn authority(keys: &Path, cluster: [u8; 16]) -> Result<Issuer<'static, KeyPair>, Failure> {
    let path = keys.join(CA_FILE);
    let key_path = keys.join(CA_KEY_FILE);
    let params = authority_params(cluster);
    if path.exists() && key_path.exists() {
        let unusable =
            |e: &dyn std::fmt::Display| Failure::runtime(format!("cannot use {}", key_path.display()), e);
        let pem = throng_runtime::text::read(&key_path).map_err(|e| unusable(&e))?;
        let key = KeyPair::from_pem(&pem).map_err(|e| unusable(&e))?;
        // Otherwise good certificates would be replaced by ones that no member accepts.
        let id = ClusterId(cluster).to_string();
        let has = |der: &[u8], part: &[u8]| der.windows(part.len()).any(|window| window == part);
        let known =
            throng_runtime::tls::pem::certificates(&path).map_err(|e| Failure::runtime(path.display(), e))?;
        if !known.iter().any(|der| has(der, key.public_key_raw()) && has(der, id.as_bytes())) {
            return Err(unusable(&format_args!("{CA_FILE} has no authority of cluster {id} with this key")));
        }
        return Ok(Issuer::new(params, key));
    }
    if path.exists() {
        return Err(Failure::Runtime(format!(
            "{} exists without {}; certificates can be issued only where the key of the authority is",
            path.display(),
            key_path.display()
        )));
    }
    let made = |e: rcgen::Error| Failure::runtime("cannot create an authority", e);
    let key = KeyPair::generate().map_err(made)?;
    let certificate = params.self_signed(&key).map_err(made)?;
    replace(&key_path, &key.serialize_pem())?;
    replace(&path, &certificate.pem())?;
    Ok(Issuer::new(params, key))
}

/// A certificate and its new key, as PEM.
pub(crate) struct Issued {
    pub(crate) certificate: String,
    pub(crate) key: String,
}

/// Issues one certificate with an authority that exists. It writes no file.
///
/// # Errors
/// [`Failure`] if the directory has no usable authority.
pub(crate) fn issue_one(keys: &Path, name: PeerName, life: Duration) -> Result<Issued, Failure> {
    if !keys.join(CA_FILE).exists() {
        return Err(Failure::Config(format!(
            "{} has no authority; set --data-dir as for `throng cluster certs`",
            keys.display()
        )));
    }
    sign(&authority(keys, name.cluster)?, name, life)
}

fn sign(authority: &Issuer<'_, KeyPair>, name: PeerName, life: Duration) -> Result<Issued, Failure> {
    let failed = |e: rcgen::Error| Failure::runtime(format!("cannot create a certificate for {name}"), e);
    let mut params =
        CertificateParams::new(vec![name.to_string(), SHARED_NAME.to_owned()]).map_err(failed)?;
    params.distinguished_name = DistinguishedName::new();
    params.distinguished_name.push(DnType::OrganizationName, "Throng");
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    params.extended_key_usages =
        vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
    params.use_authority_key_identifier_extension = true;
    live(&mut params, life);
    let key = KeyPair::generate().map_err(failed)?;
    let certificate = params.signed_by(&key, authority).map_err(failed)?;
    Ok(Issued { certificate: certificate.pem(), key: key.serialize_pem() })
}

fn live(params: &mut CertificateParams, life: Duration) {
    let now = date_time_ymd(1970, 1, 1) + Duration::from_millis(unix_millis());
    params.not_before = now - SKEW;
    params.not_after = now + life;
}

fn replace(path: &Path, text: &str) -> Result<(), Failure> {
    Ok(replace_private(path, text.as_bytes())?)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use throng_runtime::tls::PeerTls;

    use super::*;

    #[test]
    fn every_member_gets_its_certificate_and_renewal_keeps_the_authority() {
        let place = tempfile::tempdir().expect("a directory");
        let dir = place.path().join("keys");
        let cluster = [7; 16];
        let nodes = [NodeId(1), NodeId(2)];
        issue(&dir, cluster, &nodes, 2).expect("issued");
        let authority = fs::read(dir.join(CA_FILE)).expect("made");
        let load = |kind| PeerTls::load(&files(&dir, kind)).expect("sound");
        for kind in [PeerKind::Node(NodeId(1)), PeerKind::Node(NodeId(2)), PeerKind::Gateway] {
            let tls = load(kind);
            assert_eq!(tls.name(), PeerName { cluster, kind });
            let life = tls.life();
            assert_eq!(life.not_after - life.not_before, 2 * 86_400 + 3600);
        }
        let before = load(PeerKind::Gateway).life();
        issue(&dir, cluster, &nodes, DAYS_DEFAULT).expect("issued again");
        assert!(load(PeerKind::Gateway).life().not_after > before.not_after);
        assert_eq!(fs::read(dir.join(CA_FILE)).expect("kept"), authority);
    }

    #[test]
    fn nothing_is_issued_for_another_cluster_or_with_another_key() {
        let dir = tempfile::tempdir().expect("a directory");
        issue(dir.path(), [7; 16], &[], 1).expect("issued");
        assert!(issue(dir.path(), [8; 16], &[], 1).is_err());
        replace(&dir.path().join(CA_KEY_FILE), &KeyPair::generate().expect("a key").serialize_pem())
            .expect("written");
        assert!(issue(dir.path(), [7; 16], &[], 1).is_err());
    }

    #[test]
    fn only_their_owner_can_read_keys_and_their_directory() {
        use std::os::unix::fs::PermissionsExt;
        let place = tempfile::tempdir().expect("a directory");
        let keys = place.path().join("keys");
        issue(&keys, [7; 16], &[NodeId(1)], 2).expect("issued");
        let mode = |path: &Path| fs::metadata(path).expect("there").permissions().mode() & 0o777;
        assert_eq!(mode(&keys), 0o700);
        for entry in fs::read_dir(&keys).expect("there") {
            let path = entry.expect("an entry").path();
            assert_eq!(mode(&path), 0o600, "{}", path.display());
        }
    }

    #[test]
    fn refreshing_issues_only_what_is_due() {
        let dir = tempfile::tempdir().expect("a directory");
        let cluster = [7; 16];
        let nodes = [NodeId(1)];
        let certificate = || fs::read(dir.path().join("node-1.pem")).expect("there");
        refresh(dir.path(), cluster, &nodes).expect("issued");
        let first = certificate();
        refresh(dir.path(), cluster, &nodes).expect("nothing to do");
        assert_eq!(certificate(), first);
        fs::remove_file(dir.path().join("gateway.pem")).expect("removed");
        refresh(dir.path(), cluster, &nodes).expect("issued");
        assert_ne!(certificate(), first);

        fs::remove_file(dir.path().join(CA_KEY_FILE)).expect("removed");
        refresh(dir.path(), cluster, &nodes).expect("what is good needs no authority");
        let said = issue(dir.path(), cluster, &nodes, 1).expect_err("no key").to_string();
        assert!(said.contains("peer-ca-key.pem"), "{said}");
    }
}

//! QUIC packet keys that are stored as key material.
//!
//! A ring key that is ready for use takes 560 bytes, and a connection holds six of them (two directions, the next key
//! update of each, header protection). Here only the 32 bytes of key material are stored, and rustls sets up the key
//! for each packet. That takes about 200 ns per packet, compared with several microseconds for sending it, and saves
//! 3 KB per connection.

use std::sync::LazyLock;

use rustls::crypto::cipher::{AeadKey, Iv};
use rustls::crypto::{CryptoProvider, ring};
use rustls::quic::{Algorithm, HeaderProtectionKey, PacketKey, Tag};
use rustls::{CipherSuiteCommon, Error, SupportedCipherSuite, Tls13CipherSuite};

/// Length of the keys that are stored this way, in bytes: AES-256-GCM and ChaCha20-Poly1305. rustls has no public
/// constructor for keys of another length, so those of AES-128-GCM stay ready for use.
const KEY_BYTES: usize = 32;

/// Length of a header protection sample in all suites of TLS 1.3, in bytes (RFC 9001 §5.4.3 and §5.4.4).
const SAMPLE_BYTES: usize = 16;

/// The suites in the order of preference. The first two have compact keys, and the second needs SHA-384, which makes a
/// handshake slower.
static PREFERRED: [SupportedCipherSuite; 3] = [
    ring::cipher_suite::TLS13_CHACHA20_POLY1305_SHA256,
    ring::cipher_suite::TLS13_AES_256_GCM_SHA384,
    ring::cipher_suite::TLS13_AES_128_GCM_SHA256,
];

/// Created once, because rustls needs suites with a static lifetime.
static SUITES: LazyLock<Vec<SupportedCipherSuite>> =
    LazyLock::new(|| PREFERRED.into_iter().filter_map(resting).collect());

/// Returns the crypto provider for the TLS configurations of QUIC servers and clients: ring, with compact keys.
pub fn provider() -> CryptoProvider {
    CryptoProvider { cipher_suites: SUITES.clone(), ..crate::tls::provider() }
}

/// Returns the suite with compact keys; `None` if it does not support QUIC.
fn resting(suite: SupportedCipherSuite) -> Option<SupportedCipherSuite> {
    let suite = suite.tls13()?;
    let algorithm = suite.quic?;
    if algorithm.aead_key_len() != KEY_BYTES {
        return Some(SupportedCipherSuite::Tls13(suite));
    }
    let probe = algorithm.packet_key([0; KEY_BYTES].into(), [0; 12].into());
    let facts: &'static Facts = Box::leak(Box::new(Facts {
        algorithm,
        tag_len: probe.tag_len(),
        confidentiality_limit: probe.confidentiality_limit(),
        integrity_limit: probe.integrity_limit(),
    }));
    let common = CipherSuiteCommon {
        suite: suite.common.suite,
        hash_provider: suite.common.hash_provider,
        confidentiality_limit: suite.common.confidentiality_limit,
    };
    let quic: &'static Resting = Box::leak(Box::new(Resting(facts)));
    let hkdf_provider = suite.hkdf_provider;
    let aead_alg = suite.aead_alg;
    let suite = Tls13CipherSuite { common, hkdf_provider, aead_alg, quic: Some(quic) };
    Some(SupportedCipherSuite::Tls13(Box::leak(Box::new(suite))))
}

/// Properties shared by all keys of a suite.
struct Facts {
    algorithm: &'static dyn Algorithm,
    tag_len: usize,
    confidentiality_limit: u64,
    integrity_limit: u64,
}

/// Creates compact keys.
struct Resting(&'static Facts);

impl Algorithm for Resting {
    fn packet_key(&self, key: AeadKey, iv: Iv) -> Box<dyn PacketKey> {
        Box::new(RestingPacketKey { facts: self.0, key, iv })
    }

    fn header_protection_key(&self, key: AeadKey) -> Box<dyn HeaderProtectionKey> {
        Box::new(RestingHeaderKey { algorithm: self.0.algorithm, key })
    }

    fn aead_key_len(&self) -> usize {
        self.0.algorithm.aead_key_len()
    }

    fn fips(&self) -> bool {
        self.0.algorithm.fips()
    }
}

/// Copies key material, which rustls does not allow to be cloned. Both copies are zeroed when dropped.
fn copy(key: &AeadKey) -> AeadKey {
    let mut bytes = [0; KEY_BYTES];
    bytes.copy_from_slice(key.as_ref());
    bytes.into()
}

struct RestingPacketKey {
    facts: &'static Facts,
    key: AeadKey,
    iv: Iv,
}

impl RestingPacketKey {
    fn ready(&self) -> Box<dyn PacketKey> {
        let mut iv = [0; 12];
        iv.copy_from_slice(self.iv.as_ref());
        self.facts.algorithm.packet_key(copy(&self.key), iv.into())
    }
}

impl PacketKey for RestingPacketKey {
    fn encrypt_in_place(&self, number: u64, header: &[u8], payload: &mut [u8]) -> Result<Tag, Error> {
        self.ready().encrypt_in_place(number, header, payload)
    }

    fn decrypt_in_place<'a>(
        &self,
        number: u64,
        header: &[u8],
        payload: &'a mut [u8],
    ) -> Result<&'a [u8], Error> {
        self.ready().decrypt_in_place(number, header, payload)
    }

    fn tag_len(&self) -> usize {
        self.facts.tag_len
    }

    fn confidentiality_limit(&self) -> u64 {
        self.facts.confidentiality_limit
    }

    fn integrity_limit(&self) -> u64 {
        self.facts.integrity_limit
    }
}

struct RestingHeaderKey {
    algorithm: &'static dyn Algorithm,
    key: AeadKey,
}

impl HeaderProtectionKey for RestingHeaderKey {
    fn encrypt_in_place(&self, sample: &[u8], first: &mut u8, number: &mut [u8]) -> Result<(), Error> {
        self.algorithm.header_protection_key(copy(&self.key)).encrypt_in_place(sample, first, number)
    }

    fn decrypt_in_place(&self, sample: &[u8], first: &mut u8, number: &mut [u8]) -> Result<(), Error> {
        self.algorithm.header_protection_key(copy(&self.key)).decrypt_in_place(sample, first, number)
    }

    fn sample_len(&self) -> usize {
        SAMPLE_BYTES
    }
}

#[cfg(test)]
mod tests {
    use rustls::Side;
    use rustls::quic::{Keys, Version};

    use super::*;

    /// Encrypts a packet with one set of keys and protects its header.
    fn seal(keys: &Keys) -> Vec<u8> {
        let mut packet = [&[0x43, 1, 2, 3, 4][..], &[9; 20]].concat();
        let (header, payload) = packet.split_at_mut(5);
        let tag = keys.local.packet.encrypt_in_place(654_360_564, header, payload).expect("sealed");
        packet.extend_from_slice(tag.as_ref());
        let (header, payload) = packet.split_at_mut(5);
        let (first, number) = header.split_at_mut(1);
        keys.local.header.encrypt_in_place(&payload[..SAMPLE_BYTES], &mut first[0], number).expect("hidden");
        packet
    }

    #[test]
    fn stored_keys_encrypt_and_decrypt_like_those_of_rustls() {
        assert_eq!(SUITES.len(), 3);
        for (ours, theirs) in SUITES.iter().zip(PREFERRED) {
            let make = |suite: &SupportedCipherSuite, side| {
                let suite = suite.tls13().expect("TLS 1.3");
                Keys::initial(Version::V1, suite, suite.quic.expect("QUIC"), b"8394c8f03e515708", side)
            };
            let packet = seal(&make(ours, Side::Client));
            assert_eq!(packet, seal(&make(&theirs, Side::Client)), "{ours:?}");
            let server = make(ours, Side::Server);
            let mut opened = packet;
            let (header, payload) = opened.split_at_mut(5);
            let (first, number) = header.split_at_mut(1);
            let sample = payload[..server.remote.header.sample_len()].to_vec();
            server.remote.header.decrypt_in_place(&sample, &mut first[0], number).expect("shown");
            assert_eq!(header, [0x43, 1, 2, 3, 4]);
            let plain = server.remote.packet.decrypt_in_place(654_360_564, header, payload).expect("opened");
            assert_eq!(plain, [9; 20]);
        }
    }

    #[test]
    fn a_stored_key_is_small() {
        assert!(size_of::<RestingPacketKey>() <= 64, "{}", size_of::<RestingPacketKey>());
        assert!(size_of::<RestingHeaderKey>() <= 64, "{}", size_of::<RestingHeaderKey>());
    }
}

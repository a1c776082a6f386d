//! A value with a device's signature and certificate, which can be checked outside the group (SPEC W-KEY-9).

use ed25519_dalek::{Signature, Signer, SigningKey, VerifyingKey};
use mls_rs::identity::SigningIdentity;
use mls_rs::identity::basic::BasicCredential;
use mls_rs::mls_rs_codec::{self, MlsDecode, MlsEncode, MlsSize};

use crate::identity::Certificate;

#[derive(MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Signed {
    #[mls_codec(with = "mls_rs_codec::byte_vec")]
    pub(crate) content: Vec<u8>,
    signature_key: [u8; 32],
    #[mls_codec(with = "mls_rs_codec::byte_vec")]
    credential: Vec<u8>,
    signature: [u8; 64],
}

impl Signed {
    pub(crate) fn new(key: &SigningKey, credential: Vec<u8>, label: &[u8], content: Vec<u8>) -> Self {
        let signature = key.sign(&[label, &content].concat()).to_bytes();
        Self { content, signature_key: key.verifying_key().to_bytes(), credential, signature }
    }

    /// The device that has signed it; `None` if the signature or the certificate is not valid.
    pub(crate) fn signer(&self, label: &[u8]) -> Option<Certificate> {
        let key = VerifyingKey::from_bytes(&self.signature_key).ok()?;
        key.verify_strict(&[label, &self.content].concat(), &Signature::from_bytes(&self.signature)).ok()?;
        let credential = BasicCredential::new(self.credential.clone()).into_credential();
        Certificate::verified(&SigningIdentity::new(credential, self.signature_key.to_vec().into()))
    }
}

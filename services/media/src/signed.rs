//! The signed parts of URLs. They contain all that a process needs to serve them.

use std::io;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use ring::rand::SystemRandom;
use serde::Serialize;
use serde::de::DeserializeOwned;
use throng_wire::frame::Blob;
use throng_wire::{BlobId, ChannelId, DeviceId, Seq, Tenant, UserId};

use crate::Variant;
use crate::limits::OVERHEAD_BYTES;

/// An upload that has begun. The shard knows whose it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Upload {
    /// Its id follows from `nonce` and the key. The uploader learns it only at the end, so no message can name a blob that
    /// is incomplete.
    pub blob: Blob,
    nonce: [u8; 16],
    /// In bytes. While the length is deferred, this is the most that the upload may have.
    pub size: u64,
    pub length: Length,
    pub name: Option<String>,
    /// Whether a picture is kept as it is.
    pub as_file: bool,
    /// Unix seconds.
    pub expires_s: u64,
}

/// When the uploader states the length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Length {
    /// At the beginning.
    Declared,
    /// Later, and not yet.
    Deferred,
    /// Later, and it has. The id of the blob still has the size that was reserved.
    Supplied,
}

/// The permission to download a blob.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grant {
    pub blob: Blob,
    pub variant: Variant,
    /// The message that names the blob. It is 0 if a process of version 0.1 has signed.
    pub seq: Seq,
    /// Name and media type, as the message states them.
    pub name: Option<String>,
    pub media_type: Option<String>,
    /// Whose allowance pays for the download.
    pub payer: Option<(UserId, DeviceId)>,
    /// Unix seconds.
    pub expires_s: u64,
}

/// Signs and verifies with keys that all processes of a cluster derive from their secret.
#[derive(Debug)]
pub struct Signer {
    ids: hmac::Key,
    uploads: hmac::Key,
    /// For uploads with a deferred length, which a process of version 0.1 must not take for declared ones.
    streams: hmac::Key,
    /// A moderator who opens a reported file must not learn the id of its channel, so grants are encrypted.
    grants: LessSafeKey,
    nonces: hmac::Key,
}

impl Signer {
    /// Derives the keys.
    pub fn new(secret: &[u8]) -> Self {
        let master = hmac::Key::new(hmac::HMAC_SHA256, secret);
        let key =
            |label: &str| hmac::Key::new(hmac::HMAC_SHA256, hmac::sign(&master, label.as_bytes()).as_ref());
        let grants = UnboundKey::new(&CHACHA20_POLY1305, hmac::sign(&master, b"throng download").as_ref());
        let grants = LessSafeKey::new(grants.expect("the key has 32 bytes"));
        Self {
            ids: key("throng blob id"),
            uploads: key("throng upload"),
            streams: key("throng stream"),
            grants,
            nonces: key("throng nonce"),
        }
    }

    /// Draws a new upload without a name.
    ///
    /// # Errors
    /// The system has no random bytes.
    pub fn begin(&self, tenant: Tenant, channel: ChannelId, size: u64, expires_s: u64) -> io::Result<Upload> {
        let nonce = random()?;
        let blob = Blob { tenant, channel, id: self.id_of(size, &nonce) };
        Ok(Upload { blob, nonce, size, length: Length::Declared, name: None, as_file: false, expires_s })
    }

    /// Returns the last segment of the URL of an upload.
    pub fn sign_upload(&self, upload: &Upload) -> String {
        let Upload { blob, nonce, size, length, name, as_file, expires_s } = upload;
        let key = if *length == Length::Declared { &self.uploads } else { &self.streams };
        sign(key, &(blob.tenant.0, blob.channel.to_string(), nonce, size, name, as_file, expires_s))
    }

    /// Returns `None` if the text is forged or has expired.
    pub fn verify_upload(&self, text: &str, now_s: u64) -> Option<Upload> {
        let keys = [(&self.uploads, Length::Declared), (&self.streams, Length::Deferred)];
        let (fields, length) =
            keys.into_iter().find_map(|(key, length)| Some((verify(key, text)?, length)))?;
        let (tenant, channel, nonce, size, name, as_file, expires_s): (_, String, _, _, _, _, _) = fields;
        let blob =
            Blob { tenant: Tenant(tenant), channel: channel.parse().ok()?, id: self.id_of(size, &nonce) };
        (now_s < expires_s).then_some(Upload { blob, nonce, size, length, name, as_file, expires_s })
    }

    /// Returns the last segment of the URL of a download.
    pub fn sign_grant(&self, grant: &Grant) -> String {
        let Grant { blob, variant, seq, name, media_type, payer, expires_s } = grant;
        let ids = [blob.channel.to_string(), blob.id.to_string()];
        let payer = payer.map(|(user, device)| (user.to_string(), device.0));
        let mut bytes = to_json(&(blob.tenant.0, ids, variant, name, media_type, payer, expires_s));
        // Only equal grants share a nonce. It also carries `seq`, because processes of version 0.1 refuse further fields.
        let nonce = self.masked(&bytes, nonce_of(*seq));
        self.grants
            .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut bytes)
            .expect("a grant is short");
        URL_SAFE_NO_PAD.encode([&nonce[..], &bytes].concat())
    }

    /// Returns `None` if the text is forged or has expired.
    pub fn verify_grant(&self, text: &str, now_s: u64) -> Option<Grant> {
        let mut bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
        let (nonce, sealed) = bytes.split_first_chunk_mut()?;
        let json =
            self.grants.open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), sealed).ok()?;
        let seq = Seq(u64::from_be_bytes(*self.masked(json, *nonce).first_chunk()?));
        let (tenant, [channel, id], variant, name, media_type, payer, expires_s): (
            _,
            [String; 2],
            _,
            _,
            _,
            Option<(String, _)>,
            _,
        ) = serde_json::from_slice(json).ok()?;
        let blob = Blob { tenant: Tenant(tenant), channel: channel.parse().ok()?, id: id.parse().ok()? };
        let payer = payer.and_then(|(user, device)| Some((user.parse().ok()?, DeviceId(device))));
        (now_s < expires_s).then_some(Grant { blob, variant, seq, name, media_type, payer, expires_s })
    }

    /// Combines a value with the MAC of a grant's fields. Doing that twice gives the value back.
    fn masked(&self, fields: &[u8], value: [u8; NONCE_LEN]) -> [u8; NONCE_LEN] {
        let mask = hmac::sign(&self.nonces, fields);
        std::array::from_fn(|at| value[at] ^ mask.as_ref()[at])
    }

    fn id_of(&self, size: u64, nonce: &[u8; 16]) -> BlobId {
        BlobId::new(
            size.saturating_add(OVERHEAD_BYTES),
            *hmac::sign(&self.ids, nonce).as_ref().first_chunk().expect("32 bytes hold 16"),
        )
    }
}

fn nonce_of(seq: Seq) -> [u8; NONCE_LEN] {
    std::array::from_fn(|at| seq.0.to_be_bytes().get(at).copied().unwrap_or(0))
}

fn to_json(fields: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(fields).expect("plain fields always serialize")
}

fn sign(key: &hmac::Key, fields: &impl Serialize) -> String {
    let json = to_json(fields);
    URL_SAFE_NO_PAD.encode([hmac::sign(key, &json).as_ref(), &json].concat())
}

fn verify<T: DeserializeOwned>(key: &hmac::Key, text: &str) -> Option<T> {
    let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
    let (tag, json) = bytes.split_at_checked(ring::digest::SHA256_OUTPUT_LEN)?;
    hmac::verify(key, json, tag).ok()?;
    serde_json::from_slice(json).ok()
}

pub(crate) fn random() -> io::Result<[u8; 16]> {
    let drawn = ring::rand::generate(&SystemRandom::new());
    Ok(drawn.map_err(|_| io::Error::other("the system has no random bytes"))?.expose())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_is_valid_for_its_purpose_its_cluster_and_its_time() {
        let signer = Signer::new(b"secret");
        let other = Signer::new(b"other");
        let upload = signer.begin(Tenant(3), ChannelId([1; 16]), 9, 100).expect("random bytes");
        let grant = Grant {
            blob: upload.blob,
            variant: Variant::Thumbnail,
            seq: Seq(0x0102_0304_0506),
            name: None,
            media_type: None,
            payer: Some((UserId([4; 16]), DeviceId(5))),
            expires_s: 100,
        };
        let of_upload = signer.sign_upload(&upload);
        let of_grant = signer.sign_grant(&grant);
        assert_eq!(signer.verify_upload(&of_upload, 99), Some(upload));
        assert_eq!(signer.verify_grant(&of_grant, 99), Some(grant));
        assert_eq!(
            (signer.verify_upload(&of_upload, 100), signer.verify_grant(&of_grant, 100)),
            (None, None)
        );
        assert_eq!((signer.verify_upload(&of_grant, 99), signer.verify_grant(&of_upload, 99)), (None, None));
        assert_eq!((other.verify_upload(&of_upload, 99), other.verify_grant(&of_grant, 99)), (None, None));
        let shown = URL_SAFE_NO_PAD.decode(&of_grant).expect("base64");
        assert!(!String::from_utf8_lossy(&shown).contains("01010101"), "a grant hides its channel");
        assert!((0..of_grant.len()).all(|length| signer.verify_grant(&of_grant[..length], 99).is_none()));
    }
}

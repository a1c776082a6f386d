//! Reads the files of an encrypted backup, by the descriptions in `src/archive/seal.rs` and `src/archive/part.rs`.

use std::fs;
use std::num::NonZeroU32;
use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use ring::{hmac, pbkdf2};
use serde_json::Value;
use throng_rig::file;

use crate::integrations::text;

const STORED_CHUNK_BYTES: usize = (64 << 10) + 16;

/// HKDF-Expand for one block.
fn expand(key: &[u8], purpose: &[u8], name: &str) -> hmac::Tag {
    let mut info = purpose.to_vec();
    info.extend_from_slice(name.as_bytes());
    info.push(1);
    hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), &info)
}

pub(super) fn contents(backup: &Path, name: &str, secret: &Path) -> Vec<u8> {
    let manifest: Value = file::json(backup.join("MANIFEST.json")).expect("a manifest");
    let seal = &manifest["manifest"]["seal"];
    let salt = STANDARD.decode(text(&seal["salt"])).expect("base64");
    let rounds = NonZeroU32::new(seal["rounds"].as_u64().expect("a number") as u32).expect("positive");
    let secret = fs::read(secret).expect("readable");
    let mut series_key = [0; 32];
    pbkdf2::derive(pbkdf2::PBKDF2_HMAC_SHA256, rounds, &salt, secret.trim_ascii(), &mut series_key);
    let chain_key = expand(&series_key, b"chain", text(&seal["chain"]));

    let mut stored = fs::read(backup.join(name)).expect("readable");
    let key = expand(chain_key.as_ref(), &stored[..16], name);
    let key = LessSafeKey::new(UnboundKey::new(&AES_256_GCM, key.as_ref()).expect("256 bits"));
    let mut contents = Vec::new();
    for (number, chunk) in stored[16..].chunks_mut(STORED_CHUNK_BYTES).enumerate() {
        let mut nonce = [0_u8; 12];
        nonce[..8].copy_from_slice(&(number as u64).to_be_bytes());
        nonce[11] = u8::from(chunk.len() < STORED_CHUNK_BYTES);
        let opened = key.open_in_place(Nonce::assume_unique_for_key(nonce), Aad::empty(), chunk);
        contents.extend_from_slice(opened.expect("authentic"));
    }
    contents
}

//! Encryption of a payload for a browser (RFC 8291), in the content coding `aes128gcm` (RFC 8188).

use ring::aead::{AES_128_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hkdf::{HKDF_SHA256, KeyType, Salt};

/// Size of a record as stated in the header. A payload is one record, so any value above its length is right.
const RECORD_BYTES: u32 = 4_096;

/// Longest payload, bytes: the record has also a delimiter and an authentication tag. Push services accept no more.
pub const PAYLOAD_MAX: usize = RECORD_BYTES as usize - 17 - 16 - 4 - 1 - 65;

/// The values that both sides know. The driver draws the salt and the key pair, new for each message.
#[derive(Clone, Copy, Debug)]
pub struct Keys<'a> {
    /// The shared secret of the key pair and the browser's key (ECDH with P-256).
    pub shared: &'a [u8],
    /// Public key of the pair, an uncompressed point.
    pub sender: &'a [u8; 65],
    /// Public key of the browser, an uncompressed point.
    pub browser: &'a [u8; 65],
    /// Authentication secret of the browser.
    pub auth: &'a [u8; 16],
    /// Random.
    pub salt: &'a [u8; 16],
}

/// Length of a derived key, bytes.
struct Len(usize);

impl KeyType for Len {
    fn len(&self) -> usize {
        self.0
    }
}

fn derive<const N: usize>(salt: &[u8], secret: &[u8], info: &[&[u8]]) -> [u8; N] {
    let mut key = [0; N];
    let expanded = Salt::new(HKDF_SHA256, salt).extract(secret);
    let okm = expanded.expand(info, Len(N)).expect("HKDF returns up to 8,160 bytes");
    okm.fill(&mut key).expect("the length is the same");
    key
}

/// Encrypts a payload of at most [`PAYLOAD_MAX`] bytes; returns the body of the request.
///
/// # Panics
/// If the payload is longer.
pub fn encrypt(keys: &Keys<'_>, payload: &[u8]) -> Vec<u8> {
    assert!(payload.len() <= PAYLOAD_MAX, "payloads name an event and have a fixed format");
    let input: [u8; 32] = derive(keys.auth, keys.shared, &[b"WebPush: info\0", keys.browser, keys.sender]); // RFC 8291 §3.4
    let key: [u8; 16] = derive(keys.salt, &input, &[b"Content-Encoding: aes128gcm\0"]); // RFC 8188 §2.2
    let nonce: [u8; NONCE_LEN] = derive(keys.salt, &input, &[b"Content-Encoding: nonce\0"]);
    let mut record = [payload, &[2]].concat(); // the delimiter of the last record
    let key = LessSafeKey::new(UnboundKey::new(&AES_128_GCM, &key).expect("16 bytes"));
    key.seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut record)
        .expect("a record is short");
    let mut body = Vec::with_capacity(16 + 4 + 1 + 65 + record.len());
    body.extend_from_slice(keys.salt);
    body.extend_from_slice(&RECORD_BYTES.to_be_bytes());
    body.push(keys.sender.len() as u8);
    body.extend_from_slice(keys.sender);
    body.extend_from_slice(&record);
    body
}

#[cfg(test)]
mod tests {
    use base64::Engine;
    use base64::engine::general_purpose::URL_SAFE_NO_PAD;

    use super::*;

    fn bytes<const N: usize>(text: &str) -> [u8; N] {
        URL_SAFE_NO_PAD.decode(text).expect("base64url").try_into().expect("the right length")
    }

    /// RFC 8291 §5 and appendix A.
    #[test]
    fn the_example_of_the_standard_gives_the_same_bytes() {
        let keys = Keys {
            shared: &bytes::<32>("kyrL1jIIOHEzg3sM2ZWRHDRB62YACZhhSlknJ672kSs"),
            sender: &bytes(
                "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8",
            ),
            browser: &bytes(
                "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
            ),
            auth: &bytes("BTBZMqHH6r4Tts7J_aSIgg"),
            salt: &bytes("DGv6ra1nlYgDCS1FRnbzlw"),
        };
        let body = encrypt(&keys, b"When I grow up, I want to be a watermelon");
        let expected = "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS\
                        6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a\
                        -fN";
        assert_eq!(URL_SAFE_NO_PAD.encode(body), expected);
    }
}

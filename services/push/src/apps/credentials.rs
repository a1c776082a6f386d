//! The keys of apps, and the tokens with which a server proves that it has them.

use std::io;
use std::ops::Range;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hyper::HeaderMap;
use hyper::header::{CONTENT_TYPE, HeaderValue};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, RSA_PKCS1_SHA256, RsaKeyPair};
use rustls::pki_types::PrivatePkcs8KeyDer;
use rustls::pki_types::pem::PemObject;
use serde_json::{Value, json};
use throng_outbound::Endpoint;

/// Apple refuses a token that is an hour old, and a new one within 20 minutes.
const APNS_TOKEN_S: u64 = 40 * 60;

/// The longest life of Google's tokens.
const FCM_TOKEN_S: u64 = 3_600;

const FCM_SCOPE: &str = "https://www.googleapis.com/auth/firebase.messaging";

/// A value of the field `Authorization`.
pub(super) struct Token {
    pub(super) authorization: String,
    /// When it may be used, Unix seconds. A clock that was corrected in either direction leads to a new token.
    pub(super) valid_s: Range<u64>,
}

impl Token {
    fn new(authorization: String, now_s: u64, life_s: u64) -> Self {
        Self { authorization, valid_s: now_s.saturating_sub(60)..now_s + life_s }
    }
}

/// A key from Apple's developer account.
pub(super) struct ApnsKey(EcdsaKeyPair);

impl ApnsKey {
    pub(super) fn read(pem: &[u8]) -> Option<Self> {
        let key = PrivatePkcs8KeyDer::from_pem_slice(pem).ok()?;
        EcdsaKeyPair::from_pkcs8(
            &ECDSA_P256_SHA256_FIXED_SIGNING,
            key.secret_pkcs8_der(),
            &SystemRandom::new(),
        )
        .ok()
        .map(Self)
    }

    pub(super) fn token(&self, key_id: &str, team_id: &str, now_s: u64) -> io::Result<Token> {
        let signed = signed_part(
            json!({"alg": "ES256", "typ": "JWT", "kid": key_id}),
            json!({"iss": team_id, "iat": now_s}),
        );
        let signature = self.0.sign(&SystemRandom::new(), signed.as_bytes()).map_err(cannot_sign)?;
        Ok(Token::new(format!("bearer {signed}.{}", URL_SAFE_NO_PAD.encode(signature)), now_s, APNS_TOKEN_S))
    }
}

/// A service account of Google.
pub(super) struct ServiceAccount {
    pub(super) project: String,
    email: String,
    token_url: String,
    key: RsaKeyPair,
}

impl ServiceAccount {
    pub(super) fn read(json: &[u8]) -> Option<Self> {
        let account: Value = serde_json::from_slice(json).ok()?;
        let text = |name: &str| account[name].as_str().map(str::to_owned);
        let key = PrivatePkcs8KeyDer::from_pem_slice(text("private_key")?.as_bytes()).ok()?;
        Some(Self {
            project: text("project_id")?,
            email: text("client_email")?,
            token_url: text("token_uri").filter(|url| url.starts_with("https://"))?,
            key: RsaKeyPair::from_pkcs8(key.secret_pkcs8_der()).ok()?,
        })
    }

    /// Exchanges a signed assertion for an access token (RFC 7523 §2.1).
    pub(super) async fn token(&self, now_s: u64) -> io::Result<Token> {
        let Self { email, token_url, key, .. } = self;
        let claims = json!({"iss": email, "scope": FCM_SCOPE, "aud": token_url, "iat": now_s, "exp": now_s + FCM_TOKEN_S});
        let signed = signed_part(json!({"alg": "RS256", "typ": "JWT"}), claims);
        let mut signature = vec![0; key.public().modulus_len()];
        key.sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), signed.as_bytes(), &mut signature)
            .map_err(cannot_sign)?;
        let grant = "urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer";
        let form = format!("grant_type={grant}&assertion={signed}.{}", URL_SAFE_NO_PAD.encode(signature));
        let fields = HeaderMap::from_iter([(
            CONTENT_TYPE,
            HeaderValue::from_static("application/x-www-form-urlencoded"),
        )]);
        let refused = |why: String| io::Error::other(format!("no access token from {token_url}: {why}"));
        let answer = Endpoint::new(token_url, fields)?.post(form.into()).await;
        let (status, body) = answer.map_err(|error| refused(error.to_string()))?;
        let body: Value = serde_json::from_slice(&body).unwrap_or_default();
        let Some(token) = body["access_token"].as_str().filter(|_| status.is_success()) else {
            let reason = body["error_description"].as_str().unwrap_or_default();
            return Err(refused(format!("it answered {} {reason:.200}", status.as_u16())));
        };
        let life_s = body["expires_in"].as_u64().unwrap_or(FCM_TOKEN_S).clamp(4, FCM_TOKEN_S);
        Ok(Token::new(format!("Bearer {token}"), now_s, life_s * 3 / 4))
    }
}

fn signed_part(header: Value, claims: Value) -> String {
    [header, claims].map(|part| URL_SAFE_NO_PAD.encode(part.to_string())).join(".")
}

fn cannot_sign(_: ring::error::Unspecified) -> io::Error {
    io::Error::other("cannot sign a token")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Apple refuses a token that is an hour old, and a new one within 20 minutes.
    #[test]
    fn a_token_for_apple_is_used_for_twenty_minutes_but_not_for_an_hour() {
        let algorithm = &ECDSA_P256_SHA256_FIXED_SIGNING;
        let random = SystemRandom::new();
        let document = EcdsaKeyPair::generate_pkcs8(algorithm, &random).expect("random bytes");
        let key = ApnsKey(EcdsaKeyPair::from_pkcs8(algorithm, document.as_ref(), &random).expect("valid"));
        let now_s = 1_790_000_000;
        let token = key.token("key", "team", now_s).expect("signed");
        let is_used = |time_s| token.valid_s.contains(&time_s);
        assert!(is_used(now_s) && is_used(now_s + 20 * 60) && !is_used(now_s + 59 * 60));
        assert!(!is_used(now_s - 10 * 60), "the clock was set back");
    }
}

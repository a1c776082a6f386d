//! How this server identifies itself to push services (VAPID, RFC 8292): a short-lived token, signed with ES256.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::json;

use crate::limits::VAPID_TIME;

/// Returns the part of the token that is signed. `origin` is the scheme and host of the push service, and `contact` the
/// `mailto:` or `https:` address of the operator, which some push services require.
pub fn claims(origin: &str, contact: Option<&str>, now_s: u64) -> String {
    let mut claims = json!({"aud": origin, "exp": now_s + VAPID_TIME.as_secs()});
    if let Some(contact) = contact {
        claims["sub"] = contact.into();
    }
    let encode = |part: &str| URL_SAFE_NO_PAD.encode(part);
    format!("{}.{}", encode(r#"{"typ":"JWT","alg":"ES256"}"#), encode(&claims.to_string()))
}

/// Returns the value of the field `Authorization` for a signed token.
pub fn authorization(claims: &str, signature: &[u8], public_key: &[u8]) -> String {
    let signature = URL_SAFE_NO_PAD.encode(signature);
    let key = URL_SAFE_NO_PAD.encode(public_key);
    format!("vapid t={claims}.{signature}, k={key}")
}

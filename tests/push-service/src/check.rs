//! Checks the headers of a request, as push services do.

use std::time::{SystemTime, UNIX_EPOCH};

use axum::http::{HeaderMap, StatusCode};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::signature::{ECDSA_P256_SHA256_FIXED, UnparsedPublicKey};
use serde_json::Value;

/// The answer to a wrong request.
pub(crate) type Fault = (StatusCode, String);

/// Checks TTL, urgency, topic, content coding and the token of the server. Returns the token's subject.
pub(crate) fn headers(headers: &HeaderMap, origin: &str) -> Result<String, Fault> {
    let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
    let wrong = |fault: &str| Err((StatusCode::BAD_REQUEST, fault.to_owned()));
    if text("ttl").and_then(|ttl| ttl.parse::<u32>().ok()).is_none() {
        return wrong("no TTL (RFC 8030 §5.2)");
    }
    if text("content-encoding") != Some("aes128gcm") {
        return wrong("the content coding is not aes128gcm (RFC 8291 §4)");
    }
    if text("urgency").is_some_and(|urgency| !["very-low", "low", "normal", "high"].contains(&urgency)) {
        return wrong("an unknown urgency (RFC 8030 §5.3)");
    }
    let is_topic = |topic: &str| topic.len() <= 32 && URL_SAFE_NO_PAD.decode(topic).is_ok();
    if text("topic").is_some_and(|topic| !is_topic(topic)) {
        return wrong("the topic is not base64url of up to 32 characters (RFC 8030 §5.4)");
    }
    let token = text("authorization").and_then(|value| value.strip_prefix("vapid "));
    subject(token.unwrap_or_default(), origin).map_err(|fault| (StatusCode::FORBIDDEN, fault.to_owned()))
}

/// Checks `t=TOKEN, k=KEY` (RFC 8292 §3), and returns the subject.
fn subject(credentials: &str, origin: &str) -> Result<String, &'static str> {
    let mut parts = credentials.split(',').map(str::trim);
    let mut part = |name: &str| parts.next().and_then(|part| part.strip_prefix(name));
    let (token, key) = part("t=").zip(part("k=")).ok_or("no VAPID token and key")?;
    let (signed, signature) = token.rsplit_once('.').ok_or("the token has no signature")?;
    let decode = |text: &str| URL_SAFE_NO_PAD.decode(text).map_err(|_| "not base64url");
    UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, decode(key)?)
        .verify(signed.as_bytes(), &decode(signature)?)
        .map_err(|_| "the signature is wrong")?;
    let (header, claims) = signed.split_once('.').ok_or("the token has no claims")?;
    let json = |text: &str| serde_json::from_slice::<Value>(&decode(text)?).map_err(|_| "not JSON");
    if json(header)?["alg"] != "ES256" {
        return Err("the algorithm is not ES256");
    }
    let claims = json(claims)?;
    let now = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |time| time.as_secs());
    let expiry = claims["exp"].as_u64().unwrap_or(0);
    if claims["aud"] != origin {
        return Err("the token is for another push service");
    }
    if expiry <= now || expiry > now + 24 * 3_600 {
        return Err("the token has expired, or is valid for more than a day");
    }
    // The standard makes the subject optional. Apple demands one, and refuses hosts that are not public.
    let subject = claims["sub"].as_str().unwrap_or_default();
    let is_address = subject.starts_with("mailto:") || subject.starts_with("https://");
    let is_private = ["localhost", ".local", ".invalid"].iter().any(|end| subject.ends_with(end));
    if !is_address || is_private {
        return Err("BadJwtToken: the subject is not a public URL or mailto: address");
    }
    Ok(subject.to_owned())
}

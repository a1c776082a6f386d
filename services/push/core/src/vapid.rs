//! How this server identifies itself to push services (VAPID, RFC 8292): a short-lived token, signed with ES256.

use std::collections::BTreeMap;
use std::ops::Range;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::json;

use crate::limits::{VAPID_TIME, VAPID_TOKENS_MAX, VAPID_USE};

/// The subject of a server without a public name. Apple demands one, and this domain belongs to no one (RFC 2606 §3).
const ANONYMOUS: &str = "mailto:nobody@example.com";

/// Top-level domains that are not in the public DNS.
const PRIVATE_DOMAINS: [&str; 9] =
    ["arpa", "example", "home", "internal", "invalid", "lan", "local", "localhost", "test"];

/// Chooses the subject of the tokens: the operator's `contact`, or else one of the server's own `urls`. Apple refuses every
/// token whose subject has no public host name.
pub fn subject(contact: Option<&str>, urls: &[&str]) -> String {
    let contact = contact.filter(|contact| public_host(contact).is_some()).map(str::to_owned);
    let own = || urls.iter().find_map(|url| public_host(url)).map(|host| format!("https://{host}"));
    contact.or_else(own).unwrap_or_else(|| ANONYMOUS.to_owned())
}

/// Returns the host of a URL or of a `mailto:` address, if it is a public name.
fn public_host(address: &str) -> Option<&str> {
    let (_, rest) = address.split_once(if address.starts_with("mailto:") { "@" } else { "://" })?;
    let host = rest.split(['/', ':', '?', '#']).next()?;
    let (_, top) = host.rsplit_once('.')?;
    let is_public = top.starts_with(|letter: char| letter.is_ascii_alphabetic())
        && !PRIVATE_DOMAINS.iter().any(|private| top.eq_ignore_ascii_case(private));
    (is_public && !address.contains([' ', '<', '>'])).then_some(host)
}

/// The values of `Authorization` by origin, and when each may be used (Unix seconds).
#[derive(Debug, Default)]
pub struct Tokens(BTreeMap<String, (Range<u64>, String)>);

impl Tokens {
    /// Returns the value for a push service.
    ///
    /// # Errors
    /// That of `make`, which is called if there is no value, or the clock has left its time in either direction.
    pub fn get<E>(
        &mut self,
        origin: &str,
        now_s: u64,
        make: impl FnOnce() -> Result<String, E>,
    ) -> Result<String, E> {
        if let Some((_, value)) = self.0.get(origin).filter(|(valid_s, _)| valid_s.contains(&now_s)) {
            return Ok(value.clone());
        }
        let value = make()?;
        self.0.retain(|_, (valid_s, _)| valid_s.contains(&now_s));
        if self.0.len() < VAPID_TOKENS_MAX {
            let valid_s = now_s.saturating_sub(60)..now_s + VAPID_USE.as_secs();
            self.0.insert(origin.to_owned(), (valid_s, value.clone()));
        }
        Ok(value)
    }
}

/// Returns the part of the token that is signed. `origin` is the scheme and host of the push service.
pub fn claims(origin: &str, subject: &str, now_s: u64) -> String {
    let claims = json!({"aud": origin, "exp": now_s + VAPID_TIME.as_secs(), "sub": subject});
    let encode = |part: &str| URL_SAFE_NO_PAD.encode(part);
    format!("{}.{}", encode(r#"{"typ":"JWT","alg":"ES256"}"#), encode(&claims.to_string()))
}

/// Returns the value of the field `Authorization` for a signed token.
pub fn authorization(claims: &str, signature: &[u8], public_key: &[u8]) -> String {
    let signature = URL_SAFE_NO_PAD.encode(signature);
    let key = URL_SAFE_NO_PAD.encode(public_key);
    format!("vapid t={claims}.{signature}, k={key}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_subject_always_has_a_public_host() {
        let urls = ["", "http://127.0.0.1:4400", "https://[::1]", "https://chat.example.org:8443/app"];
        for good in ["mailto:ann@example.org", "https://example.org/contact"] {
            assert_eq!(subject(Some(good), &urls), good);
        }
        for bad in
            ["mailto:ann@localhost", "mailto:a@pi.LOCAL", "mailto: <a@example.org>", "https://a.invalid"]
        {
            assert_eq!(subject(Some(bad), &urls), "https://chat.example.org");
        }
        assert_eq!(subject(None, &urls[..3]), ANONYMOUS);
    }

    #[test]
    fn a_token_is_used_for_more_than_an_hour_and_replaced_before_it_expires() {
        let mut tokens = Tokens::default();
        let mut made_at =
            |origin: &str, now_s: u64| tokens.get(origin, now_s, || Ok::<_, ()>(now_s.to_string()));
        assert_eq!(made_at("a", 1_000), Ok("1000".into()));
        assert_eq!(made_at("b", 1_001), Ok("1001".into()));
        assert_eq!(made_at("a", 5_000), Ok("1000".into()));
        assert_eq!(made_at("a", 40_000), Ok("40000".into()));
        assert_eq!(made_at("a", 2_000), Ok("2000".into()), "the clock was set back");
    }
}

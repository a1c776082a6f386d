//! The client of an OpenID provider: the authorization code flow with PKCE (OpenID Connect Core 1.0 §3.1, RFC 7636).
//!
//! The server keeps nothing between the two halves of a login. The app holds a random *flow*, from which `state`, `nonce`
//! and the verifier are derived with the cluster's secret. So any process can complete a login, and a code is worthless
//! outside the window that has asked for it.

use std::io;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Instant;

use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use bytes::Bytes;
use ring::hmac;
use serde::Deserialize;
use serde_json::Value;
use throng_outbound::Endpoint;
use throng_runtime::unix_millis;
use tokio::time::timeout;

use crate::app::integrations::hash_of;
use crate::app::options::OidcOptions;
use crate::host::Host;
use crate::limits::{
    FLOW_LIFE, PROVIDER_CLOCK_SKEW, PROVIDER_FAILURES_MIN, PROVIDER_METADATA_LIFE, PROVIDER_TIME_MAX,
};

/// The refusal that anyone can cause, so it says nothing about the provider.
const BAD_CODE: &str = "its code was used, or has expired";

#[derive(Debug)]
pub(crate) enum Failure {
    /// The provider does not work, or is not the one of the settings. The text is for the operator.
    Unavailable(String),
    /// This login is not valid.
    Refused(&'static str),
}

pub(crate) struct Provider {
    pub(crate) options: OidcOptions,
    key: hmac::Key,
    metadata: Mutex<Option<(Arc<Metadata>, Instant)>>,
    /// The times and reasons of the last logins that it has failed, since the last one that has succeeded.
    failures: Mutex<Vec<(Instant, String)>>,
}

/// OpenID Connect Discovery 1.0 §3.
#[derive(Deserialize)]
struct Metadata {
    issuer: String,
    authorization_endpoint: String,
    token_endpoint: String,
    jwks_uri: String,
    userinfo_endpoint: Option<String>,
}

/// A person whom the provider has authenticated.
pub(crate) struct Authenticated {
    /// A digest of `iss` and `sub`. Names and addresses can pass to other people.
    pub(crate) identity: String,
    claims: Value,
    access_token: String,
}

impl Authenticated {
    /// When the person last proved who they are; `None` if the provider ignores `max_age`, which requires `auth_time` (OpenID
    /// Connect Core §3.1.2.1).
    pub(crate) fn time_ms(&self, options: &OidcOptions) -> Option<u64> {
        let stated = self.claims["auth_time"].as_f64().map(|seconds| (seconds * 1_000.0) as u64);
        stated.or(options.assume_fresh.then_some(u64::MAX)).map(|time_ms| time_ms.min(unix_millis()))
    }
}

impl Provider {
    pub(crate) fn new(options: OidcOptions, secret: &[u8]) -> Self {
        Self {
            options,
            key: hmac::Key::new(hmac::HMAC_SHA256, secret),
            metadata: Mutex::default(),
            failures: Mutex::default(),
        }
    }

    /// Returns why no one can log in. If the provider is down, people never come back from it, so it has to be asked.
    pub(crate) async fn outage(&self) -> Option<String> {
        if let Err(Failure::Unavailable(reason)) = self.metadata().await {
            return Some(reason);
        }
        let failures = self.failures.lock().unwrap_or_else(PoisonError::into_inner);
        let (at, reason) = failures.first().filter(|_| failures.len() == PROVIDER_FAILURES_MIN)?;
        (at.elapsed() < FLOW_LIFE).then(|| reason.clone())
    }

    fn note(&self, failure: Option<&Failure>) {
        let mut failures = self.failures.lock().unwrap_or_else(PoisonError::into_inner);
        match failure {
            None => failures.clear(),
            Some(Failure::Refused(BAD_CODE)) => {}
            Some(Failure::Refused(reason)) => failures.insert(0, (Instant::now(), (*reason).to_owned())),
            Some(Failure::Unavailable(reason)) => failures.insert(0, (Instant::now(), reason.clone())),
        }
        failures.truncate(PROVIDER_FAILURES_MIN);
    }

    fn derive(&self, label: &str, flow: &str) -> String {
        URL_SAFE_NO_PAD.encode(hmac::sign(&self.key, format!("throng oidc {label} {flow}").as_bytes()))
    }

    /// Returns a new flow, and the URL at which the person logs in. A fresh login must not rely on a session there.
    pub(crate) async fn begin(
        &self,
        random: &str,
        is_fresh: bool,
        redirect_uri: Option<&str>,
    ) -> Result<(String, String), Failure> {
        let listed = self.options.redirect_uris.iter().find(|uri| redirect_uri.is_none_or(|it| it == *uri));
        let redirect_uri =
            listed.ok_or(Failure::Refused("accounts.oidc.redirect_uris lacks its redirect_uri"))?;
        let flow = format!("{}.{random}.{redirect_uri}", unix_millis() + FLOW_LIFE.as_millis() as u64);
        let endpoint = &self.metadata().await?.authorization_endpoint;
        let max_age = if is_fresh { 0 } else { self.options.login_life.as_secs() };
        let query = form(&[
            ("response_type", "code"),
            ("scope", "openid profile"),
            ("client_id", &self.options.client_id),
            ("redirect_uri", redirect_uri),
            ("max_age", &max_age.to_string()),
            ("state", &self.derive("state", &flow)),
            ("nonce", &self.derive("nonce", &flow)),
            ("code_challenge", &hash_of(&self.derive("verifier", &flow))),
            ("code_challenge_method", "S256"),
        ]);
        Ok((flow, format!("{endpoint}{}{query}", if endpoint.contains('?') { '&' } else { '?' })))
    }

    /// Checks the query with which the provider has sent the person back, and exchanges its code.
    pub(crate) async fn complete(
        &self,
        host: &dyn Host,
        flow: &str,
        query: &str,
    ) -> Result<Authenticated, Failure> {
        let field = |name: &str| {
            form_urlencoded::parse(query.as_bytes()).find(|it| it.0 == name).map(|it| it.1.into_owned())
        };
        let expires_ms = flow.split('.').next().and_then(|time| time.parse().ok()).unwrap_or(0);
        let is_ours =
            field("state").is_some_and(|state| hash_of(&state) == hash_of(&self.derive("state", flow)));
        require(is_ours, "its state is not that of this window")?;
        require(unix_millis() < expires_ms, "it took too long")?;
        require(field("iss").is_none_or(|it| it == self.options.issuer), "it comes from another issuer")?; // RFC 9207
        let code = field("code").filter(|code| !code.is_empty()).ok_or(Failure::Refused(
            match field("error").as_deref() {
                Some("access_denied") => "it was cancelled or not allowed at the provider",
                Some(_) => "the provider has sent an error, which is in the address of this page",
                None => "its query has no code",
            },
        ))?;
        let person = self.redeem(host, flow, &code).await;
        self.note(person.as_ref().err());
        person
    }

    async fn redeem(&self, host: &dyn Host, flow: &str, code: &str) -> Result<Authenticated, Failure> {
        let metadata = self.metadata().await?;
        let tokens = self.exchange(&metadata.token_endpoint, code, flow).await?;
        // The keys are never stale, and only someone with a valid code can cause this request.
        let keys = get(&metadata.jwks_uri, None).await?;
        let [id_token, access_token] =
            ["id_token", "access_token"].map(|it| tokens[it].as_str().unwrap_or_default());
        let claims = host.open_signed(id_token, keys.to_string().as_bytes());
        let claims = claims.ok_or(Failure::Refused(
            "no RS256, ES256 or EdDSA key of the provider has signed its ID token",
        ))?;
        let identity = self.identity(&claims, flow, unix_millis())?;
        Ok(Authenticated { identity, claims, access_token: access_token.to_owned() })
    }

    /// Checks the claims of an ID token (§3.1.3.7).
    fn identity(&self, claims: &Value, flow: &str, now_ms: u64) -> Result<String, Failure> {
        let OidcOptions { issuer, client_id, .. } = &self.options;
        let audiences = claims["aud"].as_array().map_or(std::slice::from_ref(&claims["aud"]), Vec::as_slice);
        let is_party = claims.get("azp").map_or(audiences.len() == 1, |party| party == client_id);
        let time = |name: &str| claims[name].as_f64().map_or(0, |seconds| (seconds * 1_000.0) as u64);
        let skew = PROVIDER_CLOCK_SKEW.as_millis() as u64;
        let subject = claims["sub"].as_str().unwrap_or_default();
        require(claims["iss"] == *issuer, "its ID token is from another issuer")?;
        require(
            is_party && audiences.iter().any(|it| it == client_id),
            "its ID token is for another client",
        )?;
        require(claims["nonce"] == self.derive("nonce", flow), "its ID token has another nonce")?;
        require(
            time("nbf") <= now_ms + skew && now_ms < time("exp").saturating_add(skew),
            "its ID token is not valid at this time",
        )?;
        require(!subject.is_empty(), "its ID token has no subject")?;
        Ok(hash_of(&format!("{issuer}\0{subject}")))
    }

    /// Returns the claims with the person's names. Many providers have them only at the UserInfo endpoint (§5.3).
    pub(crate) async fn profile(&self, person: &Authenticated) -> Result<Value, Failure> {
        let metadata = self.metadata().await?;
        let url =
            metadata.userinfo_endpoint.as_ref().filter(|_| person.claims["preferred_username"].is_null());
        let Some(url) = url else { return Ok(person.claims.clone()) };
        let info = get(url, Some(format!("Bearer {}", person.access_token))).await?;
        require(info["sub"] == person.claims["sub"], "its profile is that of another subject").map(|()| info)
    }

    fn recent_metadata(&self, now: Instant) -> Option<Arc<Metadata>> {
        let (metadata, fetched) = self.metadata.lock().unwrap_or_else(PoisonError::into_inner).clone()?;
        (now.duration_since(fetched) < PROVIDER_METADATA_LIFE).then_some(metadata)
    }

    async fn metadata(&self) -> Result<Arc<Metadata>, Failure> {
        if let Some(metadata) = self.recent_metadata(Instant::now()) {
            return Ok(metadata);
        }
        let url = format!("{}/.well-known/openid-configuration", self.options.issuer.trim_end_matches('/'));
        let found: Metadata =
            serde_json::from_value(get(&url, None).await?).map_err(|why| unavailable(&url, why))?;
        if found.issuer != self.options.issuer {
            return Err(unavailable(
                &url,
                format!("it names the issuer {:?}, which differs from the setting", found.issuer),
            ));
        }
        let all = [&found.authorization_endpoint, &found.token_endpoint, &found.jwks_uri];
        if let Some(plain) =
            all.into_iter().chain(&found.userinfo_endpoint).find(|it| !Endpoint::is_confidential(it))
        {
            return Err(unavailable(&url, format!("{plain:?} is not an https URL")));
        }
        let mut known = self.metadata.lock().unwrap_or_else(PoisonError::into_inner);
        Ok(Arc::clone(&known.insert((Arc::new(found), Instant::now())).0))
    }

    async fn exchange(&self, url: &str, code: &str, flow: &str) -> Result<Value, Failure> {
        let OidcOptions { client_id, client_secret, .. } = &self.options;
        let redirect_uri = flow.splitn(3, '.').last().unwrap_or_default();
        let verifier = self.derive("verifier", flow);
        let mut fields = vec![
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", redirect_uri),
            ("code_verifier", &verifier),
        ];
        fields.extend(client_secret.is_none().then_some(("client_id", client_id.as_str())));
        // Both parts are URL-encoded first (RFC 6749 §2.3.1).
        let credentials =
            client_secret.as_ref().map(|secret| form(&[(client_id, secret)]).replacen('=', ":", 1));
        let authorization = credentials.map(|credentials| format!("Basic {}", STANDARD.encode(credentials)));
        match request(url, authorization, Some(form(&fields).into())).await? {
            (StatusCode::OK, tokens) => Ok(tokens),
            (_, answer) if answer["error"] == "invalid_grant" => Err(Failure::Refused(BAD_CODE)),
            (status, answer) => Err(unavailable(
                url,
                format!("it answered {status}, error {:.60}", answer["error"].to_string()),
            )),
        }
    }
}

async fn get(url: &str, authorization: Option<String>) -> Result<Value, Failure> {
    match request(url, authorization, None).await? {
        (StatusCode::OK, answer @ Value::Object(_)) => Ok(answer),
        (status, _) => Err(unavailable(url, format!("it answered {status} instead of a JSON document"))),
    }
}

/// Posts a form, or gets a document. An answer that is not JSON becomes null.
async fn request(
    url: &str,
    authorization: Option<String>,
    form: Option<Bytes>,
) -> Result<(StatusCode, Value), Failure> {
    let exchange = async {
        let mut headers = HeaderMap::new();
        if let Some(value) = authorization {
            headers.insert(header::AUTHORIZATION, value.try_into().map_err(io::Error::other)?);
        }
        let Some(form) = form else { return Endpoint::new(url, headers)?.get().await };
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/x-www-form-urlencoded"));
        Endpoint::new(url, headers)?.post(form).await
    };
    let answer = timeout(PROVIDER_TIME_MAX, exchange).await.unwrap_or_else(|late| Err(late.into()));
    let (status, body) = answer.map_err(|why| unavailable(url, why))?;
    Ok((status, serde_json::from_slice(&body).unwrap_or_default()))
}

fn form(fields: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
}

fn require(condition: bool, otherwise: &'static str) -> Result<(), Failure> {
    if condition { Ok(()) } else { Err(Failure::Refused(otherwise)) }
}

fn unavailable(url: &str, why: impl std::fmt::Display) -> Failure {
    Failure::Unavailable(format!("{url}: {why}"))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::json;

    use super::*;

    /// Returns a client that has fetched the metadata at this time.
    fn with_metadata(fetched: Instant) -> Provider {
        let metadata = Metadata {
            issuer: "https://id/".into(),
            authorization_endpoint: "https://id/login".into(),
            token_endpoint: "https://id/token".into(),
            jwks_uri: "https://id/keys".into(),
            userinfo_endpoint: None,
        };
        let options = OidcOptions { redirect_uris: vec!["https://chat/".into()], ..OidcOptions::default() };
        Provider {
            metadata: Mutex::new(Some((Arc::new(metadata), fetched))),
            ..Provider::new(options, b"secret")
        }
    }

    #[test]
    fn the_metadata_of_the_provider_is_kept_for_a_minute() {
        let fetched = Instant::now();
        let provider = with_metadata(fetched);
        assert!(provider.recent_metadata(fetched + Duration::from_secs(59)).is_some());
        assert!(provider.recent_metadata(fetched + Duration::from_secs(60)).is_none());
    }

    #[tokio::test]
    async fn a_new_flow_ends_in_ten_minutes() {
        // Metadata from the future stays recent, however slow the test is.
        let provider = with_metadata(Instant::now() + Duration::from_hours(24));
        let before_ms = unix_millis();
        let (flow, _) = provider.begin("random", false, None).await.expect("the metadata is known");
        let ends = before_ms + 600_000..=unix_millis() + 600_000;
        let expires_ms: u64 =
            flow.split('.').next().and_then(|time| time.parse().ok()).expect("it begins with a time");
        assert!(ends.contains(&expires_ms), "{flow} {ends:?}");
    }

    #[tokio::test]
    async fn an_outage_is_a_provider_without_metadata_or_three_failed_logins_in_a_row() {
        assert!(Provider::new(OidcOptions::default(), b"secret").outage().await.is_some());
        let provider = with_metadata(Instant::now() + Duration::from_hours(24));
        for _ in 0..3 {
            provider.note(Some(&Failure::Refused(BAD_CODE)));
            assert_eq!(provider.outage().await, None);
            provider.note(Some(&Failure::Unavailable("invalid_client".into())));
        }
        assert_eq!(provider.outage().await.as_deref(), Some("invalid_client"));
        provider.note(None);
        assert_eq!(provider.outage().await, None);
    }

    /// An honest provider issues none of these, so the test with a real one cannot.
    #[test]
    fn an_id_token_with_any_wrong_claim_is_refused() {
        let options =
            OidcOptions { issuer: "https://id/".into(), client_id: "chat".into(), ..OidcOptions::default() };
        let provider = Provider::new(options, b"secret");
        let nonce = provider.derive("nonce", "flow");
        let accepts = |name: &str, value: &Value| {
            let mut claims =
                json!({"iss": "https://id/", "aud": "chat", "sub": "7", "exp": 1_060, "nonce": nonce});
            claims[name] = value.clone();
            provider.identity(&claims, "flow", 1_000_000).is_ok()
        };
        assert!(accepts("aud", &json!(["chat"])) && accepts("azp", &json!("chat")));
        let wrong = json!({
            "iss": ["https://id", null], "aud": ["mail", ["chat", "mail"], [], null], "azp": ["mail"], "sub": ["", 7],
            "exp": [900, "1060", null], "nbf": [2_000], "nonce": [provider.derive("nonce", "other"), null],
        });
        for (name, values) in wrong.as_object().expect("an object") {
            values
                .as_array()
                .expect("a list")
                .iter()
                .for_each(|value| assert!(!accepts(name, value), "{name} {value}"));
        }
    }

    #[test]
    fn a_login_without_auth_time_is_fresh_only_if_the_operator_assumes_so() {
        let time_ms = |claims, assume_fresh| {
            let person = Authenticated { identity: String::new(), claims, access_token: String::new() };
            person.time_ms(&OidcOptions { assume_fresh, ..OidcOptions::default() })
        };
        assert_eq!([false, true].map(|assumes| time_ms(json!({}), assumes).is_some()), [false, true]);
        assert_eq!(time_ms(json!({"auth_time": 7}), true), Some(7_000));
    }
}

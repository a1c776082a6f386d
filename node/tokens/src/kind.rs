//! Tells the access tokens of an issuer from the other tokens that it signs with the same keys (RFC 8725 §2.8).
//!
//! Few issuers declare the type as RFC 9068 asks, so the claims decide too. A token without any mark is an access token,
//! because backends write only the claims that we need.

use serde_json::{Map, Value};

/// Claims that OpenID Connect Core defines for ID tokens (§2, §3.1.3.6, §3.3.2.11).
const IDENTITY_CLAIMS: [&str; 4] = ["nonce", "auth_time", "at_hash", "c_hash"];

/// The purpose for which a token was issued.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Access,
    /// An ID token. It reports a login to an app, and appears in the URLs of logouts.
    Identity,
    /// A notice to an app, such as a logout token (RFC 8417).
    Event,
}

impl Kind {
    pub(crate) fn of(header: &Map<String, Value>, claims: &Map<String, Value>) -> Self {
        // Keycloak has the type in the claim `typ`, and Cognito in `token_use`.
        let types = [header.get("typ"), claims.get("typ"), claims.get("token_use")];
        let declared = types.into_iter().find_map(|name| Self::named(name?.as_str()?));
        let has_any = |names: &[&str]| names.iter().any(|name| claims.contains_key(*name));
        match declared {
            Some(kind) => kind,
            None if claims.get("events").is_some_and(Value::is_object) => Self::Event,
            // Some access tokens repeat `nonce` or `auth_time`, but only they have scopes.
            None if has_any(&IDENTITY_CLAIMS) && !has_any(&["scope", "scp"]) => Self::Identity,
            None => Self::Access,
        }
    }

    fn named(name: &str) -> Option<Self> {
        match name.to_ascii_lowercase().trim_start_matches("application/") {
            "at+jwt" | "bearer" | "access" => Some(Self::Access),
            "id_token+jwt" | "id" => Some(Self::Identity),
            "logout+jwt" | "secevent+jwt" | "logout" => Some(Self::Event),
            _ => None,
        }
    }
}

//! Issuers of tokens that the operator trusts, such as an identity provider.

use std::fs;
use std::time::Duration;

use ring::digest::{SHA256, digest};
use serde_json::{Map, Value};
use throng_gateway_core::Denial;
use throng_wire::{DeviceId, Tenant};

use super::jwk::{self, KeySetError, PublicKey};
use super::jwt::{Parts, decoded};
use super::kind::Kind;
use crate::Error;
use crate::settings::IssuerSettings;

/// How often keys at a URL are downloaded. A key that its issuer has withdrawn is accepted for this long.
pub const KEYS_REFRESH: Duration = Duration::from_mins(5);

/// A trusted issuer with its keys.
#[derive(Clone)]
pub(crate) struct Issuer {
    /// The `iss` of its tokens.
    pub(crate) name: String,
    /// What their `aud` must include.
    pub(crate) audience: String,
    pub(crate) keys: Vec<PublicKey>,
    /// Whether the keys come from a URL.
    is_downloaded: bool,
    /// The claim that distinguishes the devices of a user.
    device: String,
    accept_id_tokens: bool,
    /// Tenant of its users. An issuer cannot choose it, so that it has no access to other customers.
    tenant: Tenant,
}

impl IssuerSettings {
    /// Reads the keys as a start does.
    ///
    /// # Errors
    /// The file cannot be read or has no suitable key.
    pub fn check(&self) -> Result<(), Error> {
        Issuer::read(self).map(drop)
    }

    /// Replaces the file of keys in one step.
    ///
    /// # Errors
    /// The set has no suitable key, or the file cannot be written.
    pub fn store_keys(&self, set: &[u8]) -> Result<(), KeySetError> {
        jwk::read_set(set)?;
        let partial = self.keys.with_extension("part");
        self.keys.parent().map_or(Ok(()), throng_runtime::create_private_dir)?;
        fs::write(&partial, set)?;
        Ok(fs::rename(partial, &self.keys)?)
    }
}

impl Issuer {
    /// Reads the keys of an issuer.
    ///
    /// # Errors
    /// The file cannot be read or has no suitable key.
    pub(crate) fn read(settings: &IssuerSettings) -> Result<Self, Error> {
        let IssuerSettings { issuer, audience, keys: path, url, device, accept_id_tokens, tenant } =
            settings.clone();
        let keys = throng_runtime::text::read(&path).map_err(KeySetError::from);
        let keys = keys.and_then(|set| jwk::read_set(set.as_bytes()));
        let keys = if url.is_some() { Ok(keys.unwrap_or_default()) } else { keys };
        let keys = keys.map_err(|error| Error::IssuerKeys { issuer: issuer.clone(), path, error })?;
        Ok(Self {
            name: issuer,
            audience,
            keys,
            is_downloaded: url.is_some(),
            device,
            accept_id_tokens,
            tenant,
        })
    }

    /// Whether a token of this time may have a key that has not been downloaded yet.
    pub(crate) fn may_lack_key(&self, issued_s: Option<f64>, now_unix_ms: u64) -> bool {
        let is_recent = |issued_s| issued_s + 2.0 * KEYS_REFRESH.as_secs_f64() > (now_unix_ms / 1_000) as f64;
        self.is_downloaded && (self.keys.is_empty() || issued_s.is_some_and(is_recent))
    }

    /// Returns the device and the tenant of a token that this issuer has signed, if its kind gives access.
    pub(crate) fn owner(&self, parts: &Parts<'_>) -> Result<(DeviceId, Tenant), Denial> {
        let header = decoded(parts.header).ok_or(Denial::TokenMalformed)?;
        let claims = decoded(parts.claims).ok_or(Denial::TokenMalformed)?;
        match Kind::of(&header, &claims) {
            Kind::Access => {}
            Kind::Identity if self.accept_id_tokens => {}
            Kind::Identity | Kind::Event => return Err(Denial::TokenKind),
        }
        Ok((self.device_of(&claims).ok_or(Denial::TokenDevice)?, self.tenant))
    }

    /// Returns the device of a token. A device id is used as it is, and any other text is hashed.
    fn device_of(&self, claims: &Map<String, Value>) -> Option<DeviceId> {
        let text = claims.get(&self.device)?.as_str().filter(|text| !text.is_empty())?;
        text.parse().ok().or_else(|| {
            let hash = digest(&SHA256, format!("throng-device\0{}\0{text}", self.name).as_bytes());
            Some(DeviceId(u64::from_be_bytes(hash.as_ref().first_chunk().copied()?)))
        })
    }
}

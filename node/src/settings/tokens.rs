//! `[tokens]`: the keys and issuers of tokens.

use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::time::Duration;

use serde::Deserialize;
use throng_wire::Tenant;

use super::keep::milliseconds;
use crate::error::Failure;
use crate::identity::ISSUER;

/// How long a key is accepted by default after its successor has begun to sign.
const OVERLAP: Duration = Duration::from_secs(24 * 3_600);

/// The longest life of a token by default.
const LIFE_MAX: Duration = Duration::from_secs(24 * 3_600);

/// What `life_max` may be: from the life of the tokens of probes to a year, in milliseconds.
const LIFE_RANGE_MS: RangeInclusive<u64> = 3_600_000..=365 * 24 * 3_600_000;

/// `[tokens]` as written.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct TokensSection {
    overlap: Option<String>,
    life_max: Option<String>,
    issuers: Vec<IssuerSection>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct IssuerSection {
    issuer: String,
    audience: String,
    keys: PathBuf,
    device: Option<String>,
    #[serde(default)]
    tenant: u32,
}

/// The keys and issuers of tokens.
#[derive(Clone, Debug)]
pub(crate) struct TokenSettings {
    /// How long a key is accepted after its successor has begun to sign.
    pub(crate) overlap: Duration,
    /// The longest time for which a token of any issuer may be valid.
    pub(crate) life_max: Duration,
    /// Trusted issuers apart from the cluster itself.
    pub(crate) issuers: Vec<IssuerSettings>,
}

impl Default for TokenSettings {
    fn default() -> Self {
        Self { overlap: Duration::ZERO, life_max: LIFE_MAX, issuers: Vec::new() }
    }
}

/// A trusted issuer.
#[derive(Clone, Debug)]
pub(crate) struct IssuerSettings {
    /// The `iss` of its tokens.
    pub(crate) issuer: String,
    /// What their `aud` must include.
    pub(crate) audience: String,
    /// File with its public keys, a JSON Web Key Set.
    pub(crate) keys: PathBuf,
    /// The claim that distinguishes the devices of a user.
    pub(crate) device: String,
    /// Tenant of its users.
    pub(crate) tenant: Tenant,
}

impl TokensSection {
    /// Applies the defaults and checks the names.
    ///
    /// # Errors
    /// [`Failure::Config`] with the wrong setting.
    pub(crate) fn resolve(self) -> Result<TokenSettings, Failure> {
        let refuse = |why: String| Err(Failure::Config(format!("tokens.{why}")));
        let overlap = match &self.overlap {
            None => OVERLAP,
            Some(text) => match milliseconds(text) {
                Some(overlap_ms) => Duration::from_millis(overlap_ms),
                None => {
                    return refuse(format!(
                        "overlap {text:?} is not a time; use for example \"1d\" or \"2h\""
                    ));
                }
            },
        };
        let life_max = match self.life_max.as_deref().map(milliseconds) {
            None => LIFE_MAX,
            Some(Some(life_ms)) if LIFE_RANGE_MS.contains(&life_ms) => Duration::from_millis(life_ms),
            Some(_) => return refuse("life_max must be a time from \"1h\" to \"365d\"".into()),
        };
        let mut issuers: Vec<IssuerSettings> = Vec::new();
        for IssuerSection { issuer, audience, keys, device, tenant } in self.issuers {
            let is_taken = issuer == ISSUER || issuers.iter().any(|other| other.issuer == issuer);
            if is_taken || issuer.is_empty() || issuer.chars().any(char::is_control) {
                return refuse(format!("issuers: {issuer:?} is empty, listed twice or the cluster itself"));
            }
            let device = device.unwrap_or_else(|| "dev".to_owned());
            issuers.push(IssuerSettings { issuer, audience, keys, device, tenant: Tenant(tenant) });
        }
        Ok(TokenSettings { overlap, life_max, issuers })
    }
}

//! `[tokens]`: the keys and issuers of tokens.

use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::Deserialize;
use throng_outbound::Endpoint;
use throng_tokens::{ISSUER, IssuerSettings, TokenSettings};
use throng_wire::{Tenant, UserId};

use crate::duration::milliseconds;
use crate::error::Failure;

/// How long a key is accepted by default after its successor has begun to sign.
const OVERLAP: Duration = Duration::from_secs(24 * 3_600);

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
    accept_id_tokens: bool,
    #[serde(default)]
    tenant: u32,
}

impl TokensSection {
    /// Applies the defaults and checks the names.
    ///
    /// # Errors
    /// [`Failure::Config`] with the wrong setting.
    pub(crate) fn resolve(self, data_dir: &Path) -> Result<TokenSettings, Failure> {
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
            None => TokenSettings::default().life_max,
            Some(Some(life_ms)) if LIFE_RANGE_MS.contains(&life_ms) => Duration::from_millis(life_ms),
            Some(_) => return refuse("life_max must be a time from \"1h\" to \"365d\"".into()),
        };
        let mut issuers: Vec<IssuerSettings> = Vec::new();
        for IssuerSection { issuer, audience, keys, device, accept_id_tokens, tenant } in self.issuers {
            let is_taken = issuer == ISSUER || issuers.iter().any(|other| other.issuer == issuer);
            if is_taken || issuer.is_empty() || issuer.chars().any(char::is_control) {
                return refuse(format!("issuers: {issuer:?} is empty, listed twice or the cluster itself"));
            }
            let device = device.unwrap_or_else(|| "dev".to_owned());
            let url = keys.to_str().filter(|keys| keys.contains("://")).map(str::to_owned);
            if url.as_ref().is_some_and(|url| !Endpoint::is_confidential(url)) {
                return refuse(format!("issuers: the keys of {issuer:?} must be a file or an https URL"));
            }
            let copy = |url: &String| data_dir.join(format!("issuer-{}.json", UserId::of(&issuer, url)));
            let keys = url.as_ref().map_or(keys, copy);
            issuers.push(IssuerSettings {
                issuer,
                audience,
                keys,
                url,
                device,
                accept_id_tokens,
                tenant: Tenant(tenant),
            });
        }
        Ok(TokenSettings { overlap, life_max, issuers })
    }
}

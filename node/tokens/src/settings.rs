//! Which tokens are accepted.

use std::path::PathBuf;
use std::time::Duration;

use throng_wire::Tenant;

/// The longest life of a token by default.
const LIFE_MAX: Duration = Duration::from_secs(24 * 3_600);

/// The keys and issuers of tokens.
#[derive(Clone, Debug)]
pub struct TokenSettings {
    /// How long a key is accepted after its successor has begun to sign.
    pub overlap: Duration,
    /// The longest time for which a token of any issuer may be valid.
    pub life_max: Duration,
    /// Trusted issuers apart from the cluster itself.
    pub issuers: Vec<IssuerSettings>,
}

impl Default for TokenSettings {
    fn default() -> Self {
        Self { overlap: Duration::ZERO, life_max: LIFE_MAX, issuers: Vec::new() }
    }
}

/// A trusted issuer.
#[derive(Clone, Debug)]
pub struct IssuerSettings {
    /// The `iss` of its tokens.
    pub issuer: String,
    /// What their `aud` must include.
    pub audience: String,
    /// File with its public keys, a JSON Web Key Set.
    pub keys: PathBuf,
    /// Where the process downloads that file, which may be missing until then.
    pub url: Option<String>,
    /// The claim that distinguishes the devices of a user.
    pub device: String,
    /// Whether its ID tokens count as access tokens.
    pub accept_id_tokens: bool,
    /// Tenant of its users.
    pub tenant: Tenant,
}

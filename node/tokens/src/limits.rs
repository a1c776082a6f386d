//! Limits of the operator token, of signature checks, and of the cache of verified tokens.

/// Minimum length of the operator token. It keeps tokens that an operator chose by hand hard to guess.
pub(crate) const TOKEN_MIN: usize = 32;

/// Maximum length of the operator token. It has to fit into one header line.
pub(crate) const TOKEN_MAX: usize = 256;

/// Number of verified tokens in each of the two generations of their cache. Both together take 4.3 MB when they are full.
pub(crate) const VERIFIED_PER_GENERATION: usize = 50_000;

/// Number of an issuer's keys with which one token is checked, because anyone can send a token. A `kid` usually leaves one.
pub(crate) const CANDIDATE_KEYS_MAX: usize = 16;

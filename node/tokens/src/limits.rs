//! Limits of the operator token.

/// Minimum length. It keeps tokens that an operator chose by hand hard to guess.
pub(crate) const TOKEN_MIN: usize = 32;

/// Maximum length. The token has to fit into one header line.
pub(crate) const TOKEN_MAX: usize = 256;

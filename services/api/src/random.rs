//! Random numbers from the operating system.

use std::io;

use ring::rand::{SecureRandom, SystemRandom};
use throng_base::Rng;

use crate::problem::Problem;

/// Returns random bytes.
pub(crate) fn random<const N: usize>() -> io::Result<[u8; N]> {
    let mut bytes = [0; N];
    let filled = SystemRandom::new().fill(&mut bytes);
    filled.map_err(|_| io::Error::other("the system returned no random bytes"))?;
    Ok(bytes)
}

/// Does the same for a request.
pub(crate) fn random_bytes<const N: usize>() -> Result<[u8; N], Problem> {
    random().map_err(|error| Problem::internal(&error))
}

/// Returns `N` random bytes in hexadecimal.
pub(crate) fn random_hex<const N: usize>() -> Result<String, Problem> {
    Ok(random_bytes::<N>()?.iter().map(|byte| format!("{byte:02x}")).collect())
}

/// Returns a generator for pauses.
pub(crate) fn rng() -> Rng {
    Rng::new(random().map_or(0, u64::from_be_bytes))
}

//! Random numbers from the operating system.

use std::io;

use ring::rand::{SecureRandom, SystemRandom};

/// Returns random bytes.
pub(crate) fn random<const N: usize>() -> io::Result<[u8; N]> {
    let mut bytes = [0; N];
    let filled = SystemRandom::new().fill(&mut bytes);
    filled.map_err(|_| io::Error::other("the system returned no random bytes"))?;
    Ok(bytes)
}

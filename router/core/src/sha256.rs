//! SHA-256 (FIPS 180-4). Every replica hashes at least three blocks per message. ring has vector code for processors
//! without the SHA instructions, on which the portable code of `sha2` took a fifth of a busy node's CPU time.

use ring::digest::{Context, SHA256};

#[derive(Clone)]
pub(crate) struct Sha256(Context);

impl Sha256 {
    pub(crate) fn new() -> Self {
        Self(Context::new(&SHA256))
    }

    /// The first `N` bytes of the hash of the joined parts.
    pub(crate) fn of<const N: usize>(parts: &[&[u8]]) -> [u8; N] {
        let mut sha = Self::new();
        parts.iter().for_each(|part| sha.update(part));
        sha.finish()
    }

    pub(crate) fn update(&mut self, bytes: &[u8]) {
        if !bytes.is_empty() {
            self.0.update(bytes);
        }
    }

    /// The first `N` bytes of the hash.
    pub(crate) fn finish<const N: usize>(self) -> [u8; N] {
        const { assert!(N <= 32) };
        *self.0.finish().as_ref().first_chunk().expect("the hash has 32 bytes")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_hash_like_the_example_of_fips_180() {
        assert_eq!(u64::from_be_bytes(Sha256::of(&[b"a", b"", b"bc"])), 0xba78_16bf_8f01_cfea);
    }
}

//! The operator's secret for backups: a passphrase or random bytes, in a file.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs::File;
use std::num::NonZeroU32;
use std::path::{Path, PathBuf};

use ring::pbkdf2;
use throng_runtime::text;

use crate::error::Failure;

/// Maximum number of rounds accepted from a manifest, so that a forged one cannot block the command for long.
const ROUNDS_MAX: u32 = 100_000_000;

/// Minimum length of a secret, bytes. Shorter ones are too easy to guess.
const SECRET_MIN: usize = 16;

/// Maximum length of a secret, bytes. A larger file is probably not a secret.
const SECRET_MAX: u64 = 64 << 10;

/// A form of the secret, a salt and a number of rounds.
type Input = (usize, Vec<u8>, NonZeroU32);

pub(crate) struct Secret {
    path: PathBuf,
    /// The secret without what an editor adds, which new backups use. Then the bytes of the file if they differ, which
    /// backups of version 0.1 have used.
    forms: Vec<Vec<u8>>,
    /// All backups of a series share a salt, so a command stretches the secret once.
    stretched: RefCell<BTreeMap<Input, [u8; 32]>>,
}

impl Secret {
    /// Reads the file once, so it may be a pipe.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the file cannot be read, [`Failure::Config`] if the secret is too short.
    pub(crate) fn read(path: &Path) -> Result<Self, Failure> {
        let bytes = File::open(path)
            .and_then(|file| text::read_bytes(file, SECRET_MAX))
            .map_err(|error| Failure::runtime(format!("cannot read the secret {}", path.display()), error))?;
        // Random bytes have no clean form.
        let clean = text::decode(&bytes).ok().map(|text| text.trim().replace("\r\n", "\n").into_bytes());
        let mut forms = Vec::from_iter(clean.into_iter().chain([bytes.trim_ascii_end().to_vec()]));
        forms.dedup();
        forms.retain(|form| form.len() >= SECRET_MIN);
        if forms.is_empty() {
            return Err(Failure::Config(format!(
                "{} must contain a secret of {SECRET_MIN} bytes to 64 KiB, for example from `openssl rand -base64 32`",
                path.display()
            )));
        }
        Ok(Self { path: path.to_owned(), forms, stretched: RefCell::default() })
    }

    /// Returns a key for each form of the secret, by PBKDF2-HMAC-SHA256. Returns no key if the rounds are out of range.
    pub(super) fn keys<'a>(&'a self, salt: &'a [u8], rounds: u32) -> impl Iterator<Item = [u8; 32]> + 'a {
        let rounds = NonZeroU32::new(rounds).filter(|rounds| rounds.get() <= ROUNDS_MAX);
        self.forms.iter().enumerate().filter_map(move |(place, form)| {
            let rounds = rounds?;
            let stretch = || {
                let mut key = [0; 32];
                pbkdf2::derive(pbkdf2::PBKDF2_HMAC_SHA256, rounds, salt, form, &mut key);
                key
            };
            Some(*self.stretched.borrow_mut().entry((place, salt.to_vec(), rounds)).or_insert_with(stretch))
        })
    }

    pub(super) fn mismatch(&self) -> Failure {
        Failure::Runtime(format!("{} is not the secret that the backup was made with", self.path.display()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> Result<Secret, Failure> {
        let file = tempfile::NamedTempFile::new().expect("a file");
        std::fs::write(&file, bytes).expect("written");
        Secret::read(file.path())
    }

    #[test]
    fn a_secret_is_the_same_however_it_was_saved_and_its_bytes_still_count() {
        let clean = "0123456789\nabcdef";
        let wide = "\u{feff}0123456789\r\nabcdef\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
        for saved in ["\u{feff}0123456789\nabcdef\n".into(), "\n 0123456789\r\nabcdef \r\n".into(), wide] {
            let saved: Vec<u8> = saved;
            assert_eq!(read(&saved).expect("valid").forms, [clean.as_bytes(), saved.trim_ascii_end()]);
        }
        assert_eq!(read(&[0x80; 16]).expect("valid").forms, [[0x80; 16]]);
    }

    #[test]
    fn lengths_and_rounds_out_of_range_are_refused() {
        assert!(read(b"0123456789abcde\n\n").is_err());
        assert!(read(&vec![b'a'; SECRET_MAX as usize + 1]).is_err());
        let secret = read(b"0123456789abcdef\n").expect("long enough");
        assert_eq!([0, 1, ROUNDS_MAX + 1].map(|rounds| secret.keys(b"salt", rounds).count()), [0, 1, 0]);
    }
}

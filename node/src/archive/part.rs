//! The contents of one file of a backup, which is plain or encrypted.
//!
//! ```text
//!   encrypted file   salt: 16 bytes, full chunks, one shorter chunk that may be empty
//!   chunk            AES-256-GCM of 64 KiB, with its tag
//!   key              HKDF of the chain's key, the salt and the name of the file
//!   nonce            the number of the chunk, and whether it is the last
//! ```
//!
//! This is the STREAM construction of Hoang, Reyhanitabar, Rogaway and Vizár (2015). A chunk opens only at its place in its
//! file, and no byte is returned before its chunk is authenticated. Each attempt to write a file has a new salt.

use std::fs::File;
use std::io::{self, ErrorKind, Read, Seek, SeekFrom, Write};
use std::os::unix::fs::FileExt;
use std::sync::Arc;

use ring::aead::{Aad, LessSafeKey, MAX_TAG_LEN, NONCE_LEN, Nonce};
use ring::digest::{Context, SHA256};
use throng_ops::backup::ChainKey;

use super::manifest::Checksum;
use super::seal::{cipher, derive};
use crate::random::random_id;

const SALT_BYTES: usize = 16;
const CHUNK_BYTES: usize = 64 << 10;
const STORED_CHUNK_BYTES: usize = CHUNK_BYTES + MAX_TAG_LEN;

/// Reads the contents of a file.
pub(crate) struct Part {
    file: Arc<File>,
    cipher: Option<Arc<LessSafeKey>>,
    /// In the contents.
    position: u64,
    /// The number of the decrypted chunk in `chunk`.
    number: Option<u64>,
    chunk: Vec<u8>,
}

impl Part {
    pub(super) fn open(file: Arc<File>, name: &str, key: Option<&ChainKey>) -> io::Result<Self> {
        let read_salt = |key| {
            let mut salt = [0; SALT_BYTES];
            file.read_exact_at(&mut salt, 0).map(|()| Arc::new(file_cipher(key, &salt, name)))
        };
        let cipher = key.map(read_salt).transpose()?;
        Ok(Self { file, cipher, position: 0, number: None, chunk: Vec::new() })
    }

    /// Returns another reader, which is at the beginning.
    pub(crate) fn reader(&self) -> Self {
        let file = Arc::clone(&self.file);
        Self { file, cipher: self.cipher.clone(), position: 0, number: None, chunk: Vec::new() }
    }
}

impl Read for Part {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = match &self.cipher {
            None => self.file.read_at(buffer, self.position)?,
            Some(cipher) => {
                let number = self.position / CHUNK_BYTES as u64;
                if self.number != Some(number) {
                    self.number = None;
                    decrypt(&self.file, cipher, number, &mut self.chunk)?;
                    self.number = Some(number);
                }
                let offset = (self.position % CHUNK_BYTES as u64) as usize;
                self.chunk.get(offset..).unwrap_or_default().read(buffer)?
            }
        };
        self.position += read as u64;
        Ok(read)
    }
}

impl Seek for Part {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.position = match to {
            SeekFrom::Start(position) => position,
            SeekFrom::Current(by) => self.position.checked_add_signed(by).ok_or(ErrorKind::InvalidInput)?,
            SeekFrom::End(_) => return Err(ErrorKind::Unsupported.into()),
        };
        Ok(self.position)
    }
}

/// Writes the contents of an empty file.
pub(super) struct Writer<'a> {
    file: &'a File,
    cipher: Option<LessSafeKey>,
    /// The number of the chunk that is collected in `chunk`.
    number: u64,
    chunk: Vec<u8>,
    /// Of what was stored.
    sha: Context,
    bytes: u64,
}

impl<'a> Writer<'a> {
    pub(super) fn new(file: &'a File, name: &str, key: Option<&ChainKey>) -> io::Result<Self> {
        let chunk = Vec::with_capacity(STORED_CHUNK_BYTES);
        let mut writer = Self { file, cipher: None, number: 0, chunk, sha: Context::new(&SHA256), bytes: 0 };
        if let Some(key) = key {
            let salt = random_id().map_err(io::Error::other)?;
            writer.chunk.extend_from_slice(&salt);
            writer.store()?;
            writer.cipher = Some(file_cipher(key, &salt, name));
        }
        Ok(writer)
    }

    pub(super) fn write(&mut self, mut bytes: &[u8]) -> io::Result<()> {
        while !bytes.is_empty() {
            let (fitting, rest) = bytes.split_at(bytes.len().min(CHUNK_BYTES - self.chunk.len()));
            self.chunk.extend_from_slice(fitting);
            if self.chunk.len() == CHUNK_BYTES {
                self.store()?;
            }
            bytes = rest;
        }
        Ok(())
    }

    /// Returns the checksum of the file as it is stored, which can be compared without the secret.
    pub(super) fn finish(mut self) -> io::Result<Checksum> {
        self.store().map(|()| Checksum::new(self.bytes, self.sha))
    }

    fn store(&mut self) -> io::Result<()> {
        if let Some(cipher) = &self.cipher {
            let nonce = nonce(self.number, self.chunk.len() < CHUNK_BYTES);
            cipher.seal_in_place_append_tag(nonce, Aad::empty(), &mut self.chunk).expect("a chunk is short");
            self.number += 1;
        }
        self.file.write_all(&self.chunk)?;
        self.sha.update(&self.chunk);
        self.bytes += self.chunk.len() as u64;
        self.chunk.clear();
        Ok(())
    }
}

fn decrypt(file: &File, cipher: &LessSafeKey, number: u64, chunk: &mut Vec<u8>) -> io::Result<()> {
    let start = number.saturating_mul(STORED_CHUNK_BYTES as u64).saturating_add(SALT_BYTES as u64);
    let length = file.metadata()?.len().saturating_sub(start).min(STORED_CHUNK_BYTES as u64) as usize;
    chunk.resize(length, 0);
    file.read_exact_at(chunk, start)?;
    let opened = cipher.open_in_place(nonce(number, length < STORED_CHUNK_BYTES), Aad::empty(), chunk);
    opened.map_err(|_| io::Error::new(ErrorKind::InvalidData, "it is damaged: it cannot be decrypted"))?;
    chunk.truncate(length - MAX_TAG_LEN);
    Ok(())
}

fn file_cipher(key: &ChainKey, salt: &[u8; SALT_BYTES], name: &str) -> LessSafeKey {
    cipher(&derive(&key.0, &[salt, name.as_bytes()]))
}

fn nonce(number: u64, is_last: bool) -> Nonce {
    let mut nonce = [0; NONCE_LEN];
    nonce[..8].copy_from_slice(&number.to_be_bytes());
    nonce[NONCE_LEN - 1] = is_last.into();
    Nonce::assume_unique_for_key(nonce)
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: ChainKey = ChainKey([7; 32]);

    fn encrypted(contents: &[u8]) -> Vec<u8> {
        let file = tempfile::NamedTempFile::new().expect("a file");
        let mut writer = Writer::new(file.as_file(), "rows", Some(&KEY)).expect("begun");
        contents.chunks(50_000).try_for_each(|piece| writer.write(piece)).expect("written");
        assert_eq!(writer.finish().expect("written"), Checksum::of(file.as_file()).expect("readable"));
        std::fs::read(file).expect("readable")
    }

    fn decrypted(stored: &[u8], name: &str, key: &ChainKey, from: usize) -> io::Result<Vec<u8>> {
        let mut file = tempfile::tempfile()?;
        file.write_all(stored)?;
        let mut part = Part::open(file.into(), name, Some(key))?;
        let mut contents = Vec::new();
        part.seek_relative(from as i64)?;
        part.read_to_end(&mut contents).map(|_| contents)
    }

    #[test]
    fn contents_of_any_length_are_read_from_any_position() {
        for length in [0, 1, CHUNK_BYTES - 1, CHUNK_BYTES, CHUNK_BYTES + 1, 3 * CHUNK_BYTES] {
            let contents = Vec::from_iter((0..length).map(|place| (place % 251) as u8));
            let stored = encrypted(&contents);
            assert!(stored != encrypted(&contents), "no key is used twice");
            for from in [0, length / 2, length] {
                assert!(decrypted(&stored, "rows", &KEY, from).expect("intact") == contents[from..]);
            }
        }
    }

    #[test]
    fn a_changed_truncated_extended_reordered_or_renamed_file_is_refused() {
        let stored = encrypted(&vec![1; 2 * CHUNK_BYTES + 5]);
        let (salt, chunks) = stored.split_at(SALT_BYTES);
        let [first, second, last] = Vec::from_iter(chunks.chunks(STORED_CHUNK_BYTES))[..] else {
            panic!("it has three chunks");
        };
        let mut damaged = vec![
            [salt, second, first, last].concat(),
            [salt, first, last].concat(),
            [salt, first, second].concat(),
            [&stored[..], &[0]].concat(),
            stored[..stored.len() - 1].to_vec(),
            salt.to_vec(),
        ];
        for place in [0, SALT_BYTES, stored.len() / 2, stored.len() - 1] {
            let mut changed = stored.clone();
            changed[place] ^= 1;
            damaged.push(changed);
        }
        for (case, bytes) in damaged.iter().enumerate() {
            assert!(decrypted(bytes, "rows", &KEY, 0).is_err(), "case {case}");
        }
        assert!(decrypted(&stored, "names", &KEY, 0).is_err());
        assert!(decrypted(&stored, "rows", &ChainKey([8; 32]), 0).is_err());
    }
}

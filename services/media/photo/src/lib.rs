//! Makes the thumbnail and the placeholder of a photo, and removes its metadata.
//!
//! Decoders of pictures are a classic target of attacks, so this runs in a child process with a sandbox
//! ([decision 0090](../../../../docs/decisions/0090-shards-know-the-blobs-without-a-message.md)). It reads the photo from
//! standard input, and writes this to standard output, with numbers of 32 bits in big-endian order:
//!
//! ```text
//!   width │ height │ length │ placeholder │ length │ thumbnail │ the photo without metadata
//! ```
//!
//! A picture of which no faithful thumbnail can be made has an empty placeholder and thumbnail, and no size.

mod limits;
mod metadata;
mod sandbox;
mod thumbnail;

use std::io::{self, Read, Write};

use bytes::Bytes;

pub use crate::sandbox::has_seccomp;

/// Why a photo cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("it is malformed or of a rare format, and its position cannot be removed")]
    Metadata,
    #[error(transparent)]
    Io(#[from] io::Error),
}

/// Limits this process for good, and converts one photo from standard input to standard output.
///
/// # Errors
/// [`Error`]. A process that exceeds a limit is ended by a signal instead.
pub fn run() -> Result<(), Error> {
    let input = confine_and_read()?;
    let cleaned = metadata::remove(&input, thumbnail::orientation(&input)).ok_or(Error::Metadata)?;
    let photo = cleaned.bytes;
    let made = cleaned.is_sound.then(|| thumbnail::make(&input).ok()).flatten().unwrap_or_default();
    let length = |bytes: &[u8]| (bytes.len() as u32).to_be_bytes();
    let width = made.width.to_be_bytes();
    let height = made.height.to_be_bytes();
    let placeholder = &made.placeholder[..];
    let thumbnail = &made.thumbnail[..];
    let mut out = io::stdout().lock();
    for part in
        [&width[..], &height, &length(placeholder), placeholder, &length(thumbnail), thumbnail, &photo]
    {
        out.write_all(part)?;
    }
    Ok(out.flush()?)
}

/// Does the same as [`run`], but writes only a thumbnail of at most 32 KiB, or nothing if it cannot make one.
///
/// # Errors
/// [`Error::Io`].
pub fn run_small() -> Result<(), Error> {
    let made = thumbnail::make_small(&confine_and_read()?).unwrap_or_default();
    let mut out = io::stdout().lock();
    out.write_all(&made.thumbnail)?;
    Ok(out.flush()?)
}

fn confine_and_read() -> io::Result<Bytes> {
    sandbox::enter()?;
    let mut input = Vec::new();
    io::stdin().read_to_end(&mut input)?;
    Ok(input.into())
}

//! Makes a small copy of a picture from another server, in the child process for photos. Nothing is stored.

use std::process::Stdio;

use tokio::io::{AsyncReadExt, AsyncWriteExt};

use crate::Media;
use crate::limits::SMALL_PICTURE_BYTES_MAX;
use crate::names::{PHOTO_TYPES, sniff};
use crate::turns::turn;

/// A JPEG or a PNG that the child has encoded itself.
#[derive(Debug)]
pub struct SmallPicture {
    pub media_type: &'static str,
    pub bytes: Vec<u8>,
}

impl Media {
    /// Returns `None` if the picture cannot be decoded. The caller sets the time limit: dropping the future ends the child.
    pub async fn shrink(&self, picture: &[u8]) -> Option<SmallPicture> {
        if !PHOTO_TYPES.contains(&sniff(picture)) {
            return None;
        }
        // A stranger has chosen the picture, so it must not hold up people's ordinary photos.
        let _slow = turn(&self.slow_photos).await.ok()?;
        let mut child = self.converter().arg("--small").stderr(Stdio::null()).spawn().ok()?;
        let (mut input, output) = child.stdin.take().zip(child.stdout.take()).expect("they are piped");
        input.write_all(picture).await.ok()?;
        drop(input);
        let mut bytes = Vec::new();
        output.take(SMALL_PICTURE_BYTES_MAX as u64 + 1).read_to_end(&mut bytes).await.ok()?;
        let media_type = sniff(&bytes);
        let is_valid =
            bytes.len() <= SMALL_PICTURE_BYTES_MAX && matches!(media_type, "image/jpeg" | "image/png");
        (is_valid && child.wait().await.ok()?.success()).then_some(SmallPicture { media_type, bytes })
    }
}

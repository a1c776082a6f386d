//! Runs the child process that converts a photo. `throng-photo` describes its output, which is not trusted.

use std::io::{self, ErrorKind};
use std::pin::pin;
use std::process::Stdio;

use bytes::{Bytes, BytesMut};
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt, TryStreamExt, stream};
use object_store::ObjectStoreExt;
use throng_wire::attributes::File;
use throng_wire::frame::Blob;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::process::{Child, ChildStdout, Command};
use tokio::time::{Instant, timeout};

use crate::blocks::Blocks;
use crate::limits::{
    CHUNK_BYTES, PHOTO_BYTES_MAX, PHOTO_LOGGED_TIME, PHOTO_QUICK_TIME, PHOTO_TIME_MAX, PLACEHOLDER_BYTES_MAX,
    THUMBNAIL_BYTES_MAX,
};
use crate::turns::turn;
use crate::upload::at_most;
use crate::{Error, Media, Variant};

/// Length of the child's reason for a refusal, in bytes.
const REASON_BYTES_MAX: u64 = 200;

type Chunks = BoxStream<'static, Result<Bytes, Error>>;

impl Media {
    /// Writes a photo without metadata and its thumbnail, and completes its description. Its cost cannot be told from its
    /// bytes, so it gets a short attempt first. Costly photos then wait only for each other.
    pub(crate) async fn convert(
        &self,
        blob: Blob,
        photo: impl Fn() -> Chunks,
        file: &mut File,
    ) -> Result<(), Error> {
        let quick = turn(&self.quick_photos).await?;
        {
            let mut attempt = pin!(self.attempt(blob, photo(), file));
            if let Ok(done) = timeout(PHOTO_QUICK_TIME, &mut attempt).await {
                return done;
            }
            drop(quick);
            if let Ok(_slow) = self.slow_photos.try_acquire() {
                return finish_slowly(attempt).await;
            }
        }
        let _slow = turn(&self.slow_photos).await?;
        finish_slowly(self.attempt(blob, photo(), file)).await
    }

    pub(crate) fn converter(&self) -> Command {
        let mut command = Command::new(&self.photo_command.0);
        command.arg(self.photo_command.1).env_clear().kill_on_drop(true);
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        command
    }

    async fn attempt(&self, blob: Blob, mut photo: Chunks, file: &mut File) -> Result<(), Error> {
        let mut child = self.converter().stderr(Stdio::piped()).spawn()?;
        let (mut input, mut output) = child.stdin.take().zip(child.stdout.take()).expect("they are piped");
        // A child that ends early is noticed by its short output.
        while let Some(chunk) = photo.try_next().await?
            && input.write_all(&chunk).await.is_ok()
        {}
        drop(input);
        let Ok(thumbnail) = read_head(&mut output, file).await else { return Err(refusal(child).await) };
        // The output of a child that fails must not replace the photo that another attempt has finished.
        let verdict = stream::once(async move {
            if child.wait().await?.success() { Ok(Bytes::new()) } else { Err(refusal(child).await) }
        });
        let rest = Blocks::new(at_most(2 * PHOTO_BYTES_MAX, chunks_of(output)).chain(verdict));
        let original = self.path(blob, Variant::Original);
        file.size = Some(self.store.write(&original, &self.parts_prefix(blob), rest).await?);
        if let Some(thumbnail) = thumbnail {
            self.store.objects.put(&self.path(blob, Variant::Thumbnail), thumbnail.into()).await?;
        }
        Ok(())
    }
}

async fn finish_slowly(attempt: impl Future<Output = Result<(), Error>>) -> Result<(), Error> {
    let began = Instant::now();
    // The child has its own limit on processor time, so only a busy machine makes it this slow.
    let done = timeout(PHOTO_TIME_MAX, attempt).await.unwrap_or(Err(Error::Busy));
    if began.elapsed() >= PHOTO_LOGGED_TIME {
        tracing::info!(ms = began.elapsed().as_millis(), "a photo has taken long");
    }
    done
}

/// Reads all that precedes the photo, and returns the thumbnail if there is one.
async fn read_head(output: &mut ChildStdout, file: &mut File) -> io::Result<Option<Vec<u8>>> {
    let size = [output.read_u32().await?, output.read_u32().await?];
    let placeholder = read_field(output, PLACEHOLDER_BYTES_MAX).await?;
    let thumbnail = read_field(output, THUMBNAIL_BYTES_MAX).await?;
    let has_preview = !placeholder.is_empty();
    [file.width, file.height] = size.map(|side| has_preview.then_some(side.into()));
    file.placeholder = has_preview.then_some(placeholder);
    Ok(has_preview.then_some(thumbnail))
}

async fn read_field(output: &mut ChildStdout, length_max: u32) -> io::Result<Vec<u8>> {
    let length = Some(output.read_u32().await?).filter(|length| *length <= length_max);
    let mut field = vec![0; length.ok_or(ErrorKind::InvalidData)? as usize];
    output.read_exact(&mut field).await?;
    Ok(field)
}

fn chunks_of(output: ChildStdout) -> impl Stream<Item = Result<Bytes, Error>> {
    stream::try_unfold(output, |mut output| async move {
        let mut chunk = BytesMut::with_capacity(CHUNK_BYTES);
        Ok((output.read_buf(&mut chunk).await? > 0).then(|| (chunk.freeze(), output)))
    })
}

async fn refusal(mut child: Child) -> Error {
    let mut said = Vec::new();
    if let Some(errors) = child.stderr.take() {
        let _ = errors.take(REASON_BYTES_MAX).read_to_end(&mut said).await; // the reason is optional
    }
    let said = String::from_utf8_lossy(&said);
    let reason = said.lines().next().and_then(|line| line.strip_prefix("throng: "));
    Error::BadPhoto(reason.unwrap_or("it cannot be decoded within the limits on time and memory").to_owned())
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;
    use std::time::Duration;

    use futures_util::future::join_all;
    use throng_wire::{BlobId, ChannelId, ClusterId, Epoch, History, Tenant};

    use super::*;
    use crate::{Location, Options};

    #[tokio::test]
    async fn photos_that_never_end_do_not_hold_up_others() {
        let dir = tempfile::tempdir().expect("a directory");
        let script = dir.path().join("convert");
        std::fs::write(&script, "#!/bin/sh\nread seconds\nexec /bin/sleep $seconds").expect("written");
        std::fs::set_permissions(&script, PermissionsExt::from_mode(0o700)).expect("it is ours");
        let location = Location::Folder(dir.path().into());
        let photo_command = (script, "");
        let history = History { cluster: ClusterId([1; 16]), epoch: Epoch(1) };
        let media = Media::new(Options {
            location,
            public_endpoint: None,
            photo_command,
            photos_at_once: 1,
            history,
            record: None,
        });
        let media = media.expect("a folder");
        let blob = Blob { tenant: Tenant(0), channel: ChannelId([1; 16]), id: BlobId([2; 16]) };
        let convert = async |seconds: &'static str| {
            media.convert(blob, || stream::iter([Ok(seconds.into())]).boxed(), &mut File::default()).await
        };
        tokio::select! {
            biased;
            _ = convert("600\n") => panic!("one person's photo has held up a slow one"),
            _ = async { tokio::time::sleep(PHOTO_QUICK_TIME).await; convert("1\n").await } => {}
        }
        // On a busy machine, even the quick one may overrun its first attempt.
        let quick = async { while timeout(Duration::from_secs(5), convert("0\n")).await.is_err() {} };
        tokio::select! {
            biased;
            () = tokio::time::sleep(PHOTO_TIME_MAX * 3 / 4) => panic!("the quick photo waits"),
            _ = join_all(["600\n"; 3].map(&convert)) => panic!("the slow photos have ended"),
            () = quick => {}
        }
    }
}

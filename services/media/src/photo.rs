//! Runs the child process that converts a photo. `throng-photo` describes its output, which is not trusted.

use std::io::{self, ErrorKind};
use std::process::Stdio;

use bytes::{Bytes, BytesMut};
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt, TryStreamExt, stream};
use object_store::ObjectStoreExt;
use throng_wire::attributes::File;
use throng_wire::frame::Blob;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::process::{Child, ChildStdout, Command};
use tokio::time::timeout;

use crate::blocks::Blocks;
use crate::limits::{
    CHUNK_BYTES, PHOTO_BYTES_MAX, PHOTO_TIME_MAX, PLACEHOLDER_BYTES_MAX, THUMBNAIL_BYTES_MAX,
};
use crate::upload::at_most;
use crate::{Error, Media, Variant};

/// Length of the child's reason for a refusal, in bytes.
const REASON_BYTES_MAX: u64 = 200;

type Chunks = BoxStream<'static, Result<Bytes, Error>>;

impl Media {
    /// Writes a photo without metadata and its thumbnail, and completes its description.
    pub(crate) async fn convert(&self, blob: Blob, photo: Chunks, file: &mut File) -> Result<(), Error> {
        let _permit = timeout(PHOTO_TIME_MAX, self.photo_permits.acquire()).await.map_err(|_| Error::Busy)?;
        let mut command = Command::new(&self.photo_command.0);
        command.arg(self.photo_command.1).env_clear().kill_on_drop(true);
        let child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        // The child has its own limit on processor time, so only a busy machine makes it this slow.
        timeout(PHOTO_TIME_MAX, self.exchange(child, blob, photo, file)).await.map_err(|_| Error::Busy)?
    }

    async fn exchange(
        &self,
        mut child: Child,
        blob: Blob,
        mut photo: Chunks,
        file: &mut File,
    ) -> Result<(), Error> {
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
        self.store.objects.put(&self.path(blob, Variant::Thumbnail), thumbnail.into()).await?;
        Ok(())
    }
}

/// Reads all that precedes the photo, and returns the thumbnail.
async fn read_head(output: &mut ChildStdout, file: &mut File) -> io::Result<Vec<u8>> {
    (file.width, file.height) =
        (Some(output.read_u32().await?.into()), Some(output.read_u32().await?.into()));
    file.placeholder = Some(read_field(output, PLACEHOLDER_BYTES_MAX).await?);
    read_field(output, THUMBNAIL_BYTES_MAX).await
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

//! Signed URLs, and downloads that resume with ranges.

use std::io::{self, SeekFrom};
use std::path::{Path, PathBuf};

use reqwest::header::RANGE;
use reqwest::{Method, StatusCode, Url};
use serde_json::Value;
use throng_wire::limits::FILES_MAX;
use throng_wire::{BlobId, ChannelId, Seq};
use tokio::fs;
use tokio::io::{AsyncSeekExt, AsyncWriteExt};

use super::Files;
use super::error::FileError;
use super::limits::STALL_MAX;
use super::requests::{Response, ask};
use super::retries::Retries;

/// Where a file can be loaded for five minutes. The URLs are absolute and may lead to an S3 server, so send no token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub id: BlobId,
    pub url: String,
    /// Only photos have one.
    pub thumbnail_url: Option<String>,
}

impl Files {
    /// Returns the links to the files of a message, in its order.
    ///
    /// # Errors
    /// [`FileError::Refused`] with status 404 if the user cannot read such a message, or it has no files; otherwise see
    /// [`FileError`].
    pub async fn links(&self, channel: ChannelId, message: Seq) -> Result<Vec<Link>, FileError> {
        let mut retries = Retries::default();
        loop {
            match self.ask_links(channel, message).await {
                Ok(links) => return Ok(links),
                Err(error) => retries.pause(error).await?,
            }
        }
    }

    /// Downloads a file of a message to `path`, and replaces what is there. `progress` gets the number of bytes received.
    ///
    /// Until the file is complete, its bytes are in `ID.part` in the same folder. If the future is dropped or fails, that
    /// file stays, and the next call continues it. Run only one download of a file to a folder at a time.
    ///
    /// # Errors
    /// As for [`Files::links`].
    pub async fn download(
        &self,
        channel: ChannelId,
        message: Seq,
        file: BlobId,
        path: impl AsRef<Path>,
        mut progress: impl FnMut(u64),
    ) -> Result<(), FileError> {
        let path = path.as_ref();
        // The bytes of an id never change, so a part with this name is always a beginning of them.
        let part = path.with_file_name(format!("{file}.part"));
        let mut download = Download { channel, message, file, part, retries: Retries::default() };
        while let Err(error) = self.download_rest(&mut download, &mut progress).await {
            download.retries.pause(error).await?;
        }
        fs::rename(&download.part, path).await.map_err(FileError::Local)
    }

    async fn download_rest(
        &self,
        download: &mut Download,
        progress: &mut impl FnMut(u64),
    ) -> Result<(), FileError> {
        // Each attempt gets a new link, because a download can outlast one.
        let links = self.ask_links(download.channel, download.message).await?;
        let link = links.iter().find(|link| link.id == download.file).ok_or(FileError::NoSuchFile)?;
        // The last byte is loaded again, because the range after a complete part would be refused.
        let wanted = fs::metadata(&download.part).await.map_or(0, |part| part.len().saturating_sub(1));
        let mut response = match self.get(&link.url, wanted).await {
            // RFC 9110 §14.1.1: only an empty file lacks the first byte.
            Err(FileError::Refused { status: 416, .. }) if wanted == 0 => {
                return open_at(&download.part, 0).await.map(drop).map_err(FileError::Local);
            }
            response => response?,
        };
        let (mut offset, size) = match response.0.status() {
            StatusCode::PARTIAL_CONTENT => {
                let size = response.header("content-range").and_then(|range| size_in(range, wanted));
                (wanted, Some(size.ok_or(FileError::Invalid("Content-Range"))?))
            }
            StatusCode::OK => (0, None), // RFC 9110 §14.2: a server may ignore the range
            _ => return Err(FileError::Invalid("status of a download")),
        };
        let mut part = open_at(&download.part, offset).await.map_err(FileError::Local)?;
        while let Some(chunk) = response.chunk().await? {
            part.write_all(&chunk).await.map_err(FileError::Local)?;
            // Without this, a write could still be pending when the next attempt measures the part.
            part.flush().await.map_err(FileError::Local)?;
            offset += chunk.len() as u64;
            download.retries.reach(offset);
            progress(offset);
        }
        if size.is_some_and(|size| size != offset) {
            return Err(FileError::network("the response has only a part of the file"));
        }
        part.sync_all().await.map_err(FileError::Local)
    }

    /// Asks for the bytes from `offset` on, without the token.
    async fn get(&self, url: &str, offset: u64) -> Result<Response, FileError> {
        let url = signed(url).ok_or(FileError::Invalid("URL of a file"))?;
        ask(self.http.client.get(url).header(RANGE, format!("bytes={offset}-")), STALL_MAX).await
    }

    async fn ask_links(&self, channel: ChannelId, message: Seq) -> Result<Vec<Link>, FileError> {
        let request = self.request(Method::GET, &format!("/v1/channels/{channel}/messages/{message}/files"));
        let answer = ask(request, STALL_MAX).await?.json().await?;
        let absolute = |url: &Value| {
            let url = url.as_str()?;
            Some(if url.starts_with('/') { format!("{}{url}", self.http.base) } else { url.to_owned() })
        };
        let link = |file: &Value| {
            let id = file["id"].as_str()?.parse().ok()?;
            Some(Link { id, url: absolute(&file["url"])?, thumbnail_url: absolute(&file["thumbnail_url"]) })
        };
        let links: Option<Vec<Link>> =
            answer["files"].as_array().and_then(|files| files.iter().take(FILES_MAX).map(link).collect());
        links.ok_or(FileError::Invalid("list of links"))
    }
}

struct Download {
    channel: ChannelId,
    message: Seq,
    file: BlobId,
    part: PathBuf,
    retries: Retries,
}

/// Opens a file to append to its first `length` bytes.
async fn open_at(path: &Path, length: u64) -> io::Result<fs::File> {
    let mut file = fs::File::options().create(true).write(true).truncate(false).open(path).await?;
    file.set_len(length).await?;
    file.seek(SeekFrom::Start(length)).await?;
    Ok(file)
}

/// Reads the URL of a link, which must have no credentials.
fn signed(url: &str) -> Option<Url> {
    Url::parse(url)
        .ok()
        .filter(|url| matches!(url.scheme(), "http" | "https") && !url.authority().contains('@'))
}

/// Returns the size of the file in a `Content-Range` that begins at `offset`.
fn size_in(range: &str, offset: u64) -> Option<u64> {
    range.strip_prefix(&format!("bytes {offset}-"))?.split_once('/')?.1.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_signed_url_keeps_its_host_and_its_query() {
        let url = "https://s3.example/a%20b/?sign=x%2Fy/";
        assert_eq!(signed(url).expect("valid").as_str(), url);
        for url in ["quic://a.example/x", "https://user@a.example/x", "file:///etc/passwd", "x"] {
            assert!(signed(url).is_none(), "{url}");
        }
    }
}

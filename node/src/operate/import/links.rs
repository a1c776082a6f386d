//! Fetches the files to which an export only links, with the guards of outgoing webhooks. They are kept in a folder, together
//! with a mark for each one that is gone, so that every run of an import sees the same files.

use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use axum::http::{HeaderMap, StatusCode, header};
use http_body_util::BodyExt;
use tempfile::NamedTempFile;
use throng_outbound::Endpoint;
use tokio::runtime::{Builder, Runtime};
use tokio::time::{sleep, timeout};
use url::Url;

use super::limits::{DOWNLOAD_PAUSE_MAX, DOWNLOAD_PAUSES_MAX, DOWNLOAD_SILENCE_MAX, REDIRECTS_MAX};
use super::report::Fate;
use super::source::Attachment;
use crate::checksum::sha256;

pub(super) struct Links {
    folder: PathBuf,
    /// Hosts that need neither TLS nor a public address.
    private_origins: Vec<Url>,
    runtime: Runtime,
    /// Whether any link has led to its file, and whether any has not.
    has_found: AtomicBool,
    has_missed: AtomicBool,
}

enum Fetched {
    File(NamedTempFile),
    Gone,
    Forbidden,
}

impl Links {
    pub(super) fn new(folder: &Path, private_origins: &[Url]) -> Result<Self> {
        fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
        let runtime = Builder::new_current_thread().enable_all().build()?;
        Ok(Self {
            folder: folder.to_owned(),
            private_origins: private_origins.to_vec(),
            runtime,
            has_found: AtomicBool::new(false),
            has_missed: AtomicBool::new(false),
        })
    }

    /// Fails if all files are gone. That has one cause, and no later run could add them to their messages.
    pub(super) fn check_some_work(&self) -> Result<()> {
        ensure!(
            self.has_found.load(Ordering::Relaxed) || !self.has_missed.load(Ordering::Relaxed),
            "no link leads to its file, as when the export's token is revoked; export again, delete the files *.gone in {} \
             to try again, or leave out --fetch-files to import without the files",
            self.folder.display()
        );
        Ok(())
    }

    pub(super) fn path(&self, file: &Attachment) -> PathBuf {
        self.folder.join(sha256(&mut file.url.as_bytes()).expect("it reads from memory"))
    }

    /// Fails if a later attempt may succeed.
    pub(super) fn fetch(&self, file: &Attachment, bytes_max: u64) -> Result<Fate> {
        let path = self.path(file);
        let mark = path.with_extension("gone");
        if !path.exists() && !mark.exists() {
            let failed = || {
                format!(
                    "cannot fetch {:?}; try again, or create {} to go on without it",
                    file.name,
                    mark.display()
                )
            };
            match self.runtime.block_on(self.download(file, bytes_max)).with_context(failed)? {
                Fetched::File(copy) => drop(copy.persist(&path)?),
                Fetched::Gone => drop(File::create(mark)?),
                Fetched::Forbidden => {
                    return Ok(Fate::LeftOut("its link is not an https URL with a public address"));
                }
            }
        }
        if path.exists() {
            self.has_found.store(true, Ordering::Relaxed);
            return Ok(Fate::Imported);
        }
        self.has_missed.store(true, Ordering::Relaxed);
        Ok(Fate::LeftOut("its link no longer leads to it"))
    }

    async fn download(&self, file: &Attachment, bytes_max: u64) -> Result<Fetched> {
        let Ok(mut url) = Url::parse(&file.url) else { return Ok(Fetched::Forbidden) };
        let mut redirects = 0;
        let mut pauses = 0;
        while redirects <= REDIRECTS_MAX {
            let is_trusted = self.private_origins.iter().any(|trusted| trusted.origin() == url.origin());
            let endpoint =
                if is_trusted { Endpoint::new } else { Endpoint::public }(url.as_str(), HeaderMap::new());
            let Some(endpoint) = endpoint.ok().filter(|endpoint| !endpoint.is_forbidden()) else {
                return Ok(Fetched::Forbidden);
            };
            let response = timeout(DOWNLOAD_SILENCE_MAX, endpoint.download()).await??;
            let status = response.status();
            if let Some(next) = response.headers().get(header::LOCATION).filter(|_| status.is_redirection()) {
                url = url.join(next.to_str()?)?;
                redirects += 1;
            } else if let Some(pause) = pause_in(response.headers())
                && status == StatusCode::TOO_MANY_REQUESTS
                && pauses < DOWNLOAD_PAUSES_MAX
            {
                sleep(pause).await;
                pauses += 1;
            } else if status.is_server_error() || status == StatusCode::TOO_MANY_REQUESTS {
                bail!("its host answers {status}");
            } else if status == StatusCode::OK {
                // Without a valid token, Slack answers with a page to log in.
                let is_page = response
                    .headers()
                    .get(header::CONTENT_TYPE)
                    .is_some_and(|it| it.as_bytes().starts_with(b"text/html"));
                let copy = self.save(response.into_body(), bytes_max).await?;
                let is_file = |(_, size): &(_, u64)| !is_page || file.size == Some(*size);
                return Ok(copy.filter(is_file).map_or(Fetched::Gone, |(copy, _)| Fetched::File(copy)));
            } else {
                break;
            }
        }
        Ok(Fetched::Gone)
    }

    /// Returns the file and its size; `None` if it is too large.
    async fn save(
        &self,
        mut body: hyper::body::Incoming,
        bytes_max: u64,
    ) -> Result<Option<(NamedTempFile, u64)>> {
        let mut copy = NamedTempFile::new_in(&self.folder)?;
        let mut size = 0;
        while let Some(frame) = timeout(DOWNLOAD_SILENCE_MAX, body.frame()).await? {
            let bytes = frame?.into_data().unwrap_or_default();
            size += bytes.len() as u64;
            if size > bytes_max {
                return Ok(None);
            }
            copy.write_all(&bytes)?;
        }
        copy.as_file().sync_data()?;
        Ok(Some((copy, size)))
    }
}

/// The pause that a host asks for, unless it is too long.
fn pause_in(headers: &HeaderMap) -> Option<Duration> {
    let seconds = headers.get(header::RETRY_AFTER)?.to_str().ok()?.parse().ok()?;
    Some(Duration::from_secs(seconds)).filter(|pause| *pause <= DOWNLOAD_PAUSE_MAX)
}

//! `throng send --file`.

use std::io::{IsTerminal, Write, stderr};
use std::path::Path;
use std::time::Duration;

use throng_client::ConnectError;
use throng_client::files::{FileError, Files, Treatment, Upload};
use throng_runtime::errln;
use throng_wire::{Content, Seq};

use super::conversation::Conversation;
use super::format::escaped;
use super::{failed, patiently};
use crate::cli::SendArgs;
use crate::error::Failure;

/// How long a command that has failed tries to delete its uploads. The server deletes the rest after a day.
const CLEANUP_MAX: Duration = Duration::from_secs(10);

impl Conversation {
    /// Uploads the files and sends them in one message. After a failure or Ctrl-C, it deletes the uploads.
    pub(super) async fn send_files(&self, args: &SendArgs, content: Content) -> Result<Seq, Failure> {
        let files = Files::new(&self.options).map_err(|error| match error {
            ConnectError::NoEndpoint => Failure::Config(
                "files do not travel over QUIC; use --transport ws or wss, or an https URL".into(),
            ),
            error => failed("cannot upload files", &error),
        })?;
        let mut uploads = Vec::new();
        let sent = tokio::select! {
            sent = self.upload_and_send(&files, args, content, &mut uploads) => sent,
            Ok(()) = tokio::signal::ctrl_c() => Err(Failure::Runtime("interrupted".into())),
        };
        if sent.is_err() {
            let cancelled = futures_util::future::join_all(uploads.iter().map(|upload| files.cancel(upload)));
            let _ = tokio::time::timeout(CLEANUP_MAX, cancelled).await;
        }
        sent
    }

    async fn upload_and_send(
        &self,
        files: &Files,
        args: &SendArgs,
        content: Content,
        uploads: &mut Vec<Upload>,
    ) -> Result<Seq, Failure> {
        let treatment = if args.as_file { Treatment::AsFile } else { Treatment::Photo };
        // All uploads begin first, so that a wrong path is reported before any bytes are sent.
        for path in &args.files {
            let begun =
                patiently("the upload has not begun yet", files.begin(self.channel, path, treatment)).await;
            uploads.push(begun.map_err(|error| not_uploaded(path, &error))?);
        }
        let mut uploaded = Vec::new();
        for (upload, path) in uploads.iter().zip(&args.files) {
            let file = files.upload(upload, meter(path, upload.size())).await;
            let file = file.map_err(|error| not_uploaded(path, &error))?;
            let is_picture = file.media_type.as_deref().is_some_and(throng_media::is_picture);
            if is_picture && !args.as_file && file.placeholder.is_none() {
                errln!("{} is sent as a file without a preview", escaped(&path.to_string_lossy()));
            }
            uploaded.push(file);
        }
        let attributes = content.attributes.with_files_fitted(&uploaded);
        let attributes =
            attributes.map_err(|e| failed("the files do not fit into one message; send fewer", &e))?;
        self.store(Content { attributes, ..content }).await
    }
}

fn not_uploaded(path: &Path, error: &FileError) -> Failure {
    let advice = if matches!(error, FileError::Metadata) { "; --as-file sends it as it is" } else { "" };
    Failure::Runtime(escaped(&format!("cannot upload {}: {error}{advice}", path.display())))
}

/// Returns a function that shows the progress of an upload, if standard error is a terminal.
fn meter(path: &Path, size: u64) -> impl FnMut(u64) {
    let name = escaped(&path.to_string_lossy());
    let is_watched = stderr().is_terminal();
    let mut shown = None;
    move |bytes| {
        let percent = bytes.saturating_mul(100) / size.max(1);
        if is_watched && shown.replace(percent) != Some(percent) {
            let _ = write!(stderr(), "\r{name}: {percent:3} %{}", if bytes == size { "\n" } else { "" });
        }
    }
}

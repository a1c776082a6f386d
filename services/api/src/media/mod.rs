//! The files of messages (docs/use/files.md). `throng-media` has the bytes, and the shards know which blobs are needed.
//!
//! ```text
//!   upload ─► AddBlob ─► parts ─► finish ─► id ─► a message names it ─► FETCH ─► signed URL ─► download
//!   collector: feed ─► ListReleased ─► delete ─► Collected
//! ```

mod buffered;
mod collector;
pub(crate) mod copies;
pub(crate) mod downloads;
mod file;
mod places;
pub(crate) mod portraits;
mod quotas;
mod streams;
pub(crate) mod tus;
pub(crate) mod uploads;

use axum::http::{Method, StatusCode};
use throng_media::Error;
use throng_wire::Code;

pub(crate) use self::file::File;
use crate::app::App;
use crate::app::counters::FileEvent;
use crate::app::media::Files;
use crate::problem::Problem;

/// The answer of a process that has no store.
const NO_STORE: &str = "This server does not store files. All its processes need the same media.store.";

/// Returns whether a request may take long, and its handler reads the body as it arrives.
pub(crate) fn is_upload(method: &Method, path: &str) -> bool {
    let below_channel = path.strip_prefix("/v1/channels/").and_then(|rest| rest.split_once('/'));
    path.starts_with("/v1/uploads/")
        || (method == Method::POST && matches!(below_channel, Some((_, "files"))))
}

impl App {
    pub(crate) fn files(&self) -> Result<&Files, Problem> {
        self.files.as_ref().ok_or_else(|| Problem::new(Code::UNSUPPORTED, NO_STORE))
    }

    /// Converts an error of the store, and tells the operator of it.
    pub(crate) fn problem_of(&self, error: Error) -> Problem {
        let sentence = format!("The request failed, because {error}.");
        let (event, problem) = match &error {
            Error::NotFound => return Problem::new(Code::NOT_FOUND, sentence),
            Error::Offset(_) => return Problem::new(Code::CONFLICT, sentence),
            Error::LoggedOut => return crate::app::login_ended(),
            Error::TooLong => return Problem::new(Code::BODY_TOO_LARGE, sentence),
            Error::TooManyParts => return Problem::new(Code::LIMIT, sentence),
            Error::BadPhoto(_) => (
                FileEvent::BadPhoto,
                Problem::new(Code::UNSUPPORTED, format!("{sentence} Send it as a file.")),
            ),
            Error::Busy => (FileEvent::Failed, Problem::new(Code::BUSY, sentence)),
            Error::Full => {
                let problem = Problem::new(Code::LIMIT, "The server has no room for this file.");
                (FileEvent::Failed, problem.with_status(StatusCode::INSUFFICIENT_STORAGE))
            }
            Error::Foreign(_) => (
                FileEvent::Failed,
                Problem::new(Code::UNAVAILABLE, "This server may only read its store of files."),
            ),
            Error::Store(_) => {
                (FileEvent::Failed, Problem::new(Code::UNAVAILABLE, "The store of files is not available."))
            }
        };
        if let (Error::Full | Error::Store(_), Some(files)) = (&error, &self.files) {
            files.media.suspect();
        }
        self.counters.count_file(event, &error);
        problem
    }
}

fn now_s() -> u64 {
    throng_runtime::unix_millis() / 1_000
}

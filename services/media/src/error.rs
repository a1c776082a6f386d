//! Errors of uploads and downloads.

/// Why an upload or a download has failed.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("the file does not exist, or was deleted with its message")]
    NotFound,
    /// The store has this many bytes of the upload, and the request assumes another number.
    #[error("the upload has {0} bytes")]
    Offset(u64),
    #[error("the request has more bytes than the upload lacks")]
    TooLong,
    #[error("the upload has too many parts")]
    TooManyParts,
    /// With the reason, for the uploader.
    #[error("the photo or video is refused: {0}")]
    BadPhoto(String),
    #[error("the login has ended")]
    LoggedOut,
    #[error("too many photos are waiting")]
    Busy,
    #[error("the disk is almost full")]
    Full,
    /// With the owner, for the operator.
    #[error(
        "the store of files belongs to {0}, so this cluster only reads it; if that owner is gone for good, run \
         `throng adopt-files`"
    )]
    Foreign(String),
    #[error("{0}")]
    Store(Box<dyn std::error::Error + Send + Sync>),
}

impl From<object_store::Error> for Error {
    fn from(error: object_store::Error) -> Self {
        match error {
            object_store::Error::NotFound { .. } => Self::NotFound,
            error => Self::Store(error.into()),
        }
    }
}

impl From<std::io::Error> for Error {
    fn from(error: std::io::Error) -> Self {
        Self::Store(error.into())
    }
}

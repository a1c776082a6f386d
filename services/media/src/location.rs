//! The setting that names a store.

use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;

/// Where objects are stored: a path, `s3://BUCKET/PREFIX`, or `https://HOST/BUCKET/PREFIX`. The prefix is optional.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Location {
    Folder(PathBuf),
    Bucket(BucketUrl),
}

/// A place in a bucket of S3. The credentials and the region come from the `AWS_*` variables of the environment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BucketUrl {
    /// `None` for the one in `AWS_ENDPOINT_URL`, or else that of AWS.
    pub(crate) endpoint: Option<String>,
    pub(crate) name: String,
    pub(crate) prefix: String,
}

/// A text that is neither a path nor the URL of a bucket. The error does not repeat it, because it may contain a password.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "expected a path, s3://BUCKET/PREFIX or https://HOST/BUCKET/PREFIX, without credentials, and with only A-Z, a-z, 0-9 and -._ in names"
)]
pub struct BadLocation;

impl Location {
    /// Returns the folder with this name in this one.
    pub fn join(&self, name: &str) -> Self {
        match self {
            Self::Folder(path) => Self::Folder(path.join(name)),
            Self::Bucket(url) => {
                let prefix = format!("{}/{name}", url.prefix.trim_end_matches('/'));
                Self::Bucket(BucketUrl { prefix: prefix.trim_start_matches('/').to_owned(), ..url.clone() })
            }
        }
    }

    /// Returns the folder that contains this one.
    pub fn parent(&self) -> Self {
        match self {
            Self::Folder(path) => {
                Self::Folder(path.join("..").canonicalize().unwrap_or_else(|_| path.join("..")))
            }
            Self::Bucket(url) => {
                let (prefix, _) = url.prefix.trim_end_matches('/').rsplit_once('/').unwrap_or_default();
                Self::Bucket(BucketUrl { prefix: prefix.to_owned(), ..url.clone() })
            }
        }
    }
}

impl FromStr for Location {
    type Err = BadLocation;

    fn from_str(text: &str) -> Result<Self, BadLocation> {
        let Some((scheme, rest)) = text.split_once("://") else {
            return if text.is_empty() { Err(BadLocation) } else { Ok(Self::Folder(text.into())) };
        };
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._:[]".contains(&byte);
        let mut segments = rest.trim_end_matches('/').split('/');
        if segments.clone().any(|it| it.trim_matches('.').is_empty() || !it.bytes().all(is_plain)) {
            return Err(BadLocation);
        }
        let endpoint = match scheme {
            "s3" => None,
            "http" | "https" => segments.next().map(|host| format!("{scheme}://{host}")),
            _ => return Err(BadLocation),
        };
        let name = segments.next().ok_or(BadLocation)?.to_owned();
        Ok(Self::Bucket(BucketUrl { endpoint, name, prefix: segments.collect::<Vec<_>>().join("/") }))
    }
}

impl fmt::Display for Location {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Folder(path) => path.display().fmt(out),
            Self::Bucket(BucketUrl { endpoint, name, prefix }) => {
                let url = format!("{}/{name}/{prefix}", endpoint.as_deref().unwrap_or("s3:/"));
                out.write_str(url.trim_end_matches('/'))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_location_is_a_path_or_names_a_bucket() {
        for text in ["a/b", "s3://b", "s3://b/p/q", "http://[::1]:8333/b", "https://s3.example.com/b/p"] {
            assert_eq!(text.parse::<Location>().map(|it| it.to_string()).as_deref(), Ok(text));
        }
        for text in ["", "s3://", "https://host", "https://key:secret@host/b", "s3://b/../c", "ftp://h/b"] {
            assert_eq!(text.parse::<Location>(), Err(BadLocation), "{text}");
        }
    }
}

//! What S3 needs beyond `object_store`: multipart uploads that can be found after a crash, and URLs for clients.

use std::sync::Arc;
use std::time::Duration;

use futures_util::{StreamExt, TryStreamExt, stream};
use object_store::aws::{AmazonS3, AmazonS3Builder, AmazonS3ConfigKey};
use object_store::multipart::MultipartStore;
use object_store::path::Path;
use object_store::signer::{Method, SignedUrlOptions, Signer};
use object_store::{
    BackoffConfig, ClientConfigKey, MultipartId, ObjectStore, ObjectStoreExt, PutPayload, RetryConfig,
};

use crate::blocks::Blocks;
use crate::limits::{S3_REQUEST_TIME_MAX, S3_RETRIES, S3_RETRY_TIME_MAX, S3_SILENCE_MAX};
use crate::location::BucketUrl;
use crate::{Error, aws_variables};

/// The ending of an object with the key and the id of an open multipart upload. A list of objects does not show those.
const NOTE: &str = "multipart";

#[derive(Debug)]
pub(crate) struct Bucket {
    pub(crate) s3: Arc<AmazonS3>,
    /// The bucket at the address that clients use, which is part of a signature.
    public: AmazonS3,
    /// The beginning of all signed URLs.
    pub(crate) public_url: String,
}

/// The retries of requests that a user waits for.
pub(crate) fn retries_for_users() -> RetryConfig {
    RetryConfig { max_retries: S3_RETRIES, retry_timeout: S3_RETRY_TIME_MAX, ..RetryConfig::default() }
}

/// One failed request discards a backup or a restore, so these last about half a minute, and long downloads can resume.
pub(crate) fn retries_for_backups() -> RetryConfig {
    let backoff = BackoffConfig { init_backoff: Duration::from_secs(1), ..BackoffConfig::default() };
    RetryConfig { backoff, max_retries: 10, retry_timeout: S3_REQUEST_TIME_MAX }
}

impl Bucket {
    pub(crate) fn new(
        url: &BucketUrl,
        public_endpoint: Option<&str>,
        retry: RetryConfig,
    ) -> Result<Self, Error> {
        // reqwest takes the provider of the process. An error means that there is one already.
        let _ = throng_runtime::tls::outbound_provider().install_default();
        url.check_variables().map_err(|bad| Error::Store(bad.into()))?;
        let builder = aws_variables::builder();
        let seconds = |time: Duration| format!("{}s", time.as_secs());
        let endpoint = url.endpoint.clone().unwrap_or_else(|| default_endpoint(&builder));
        let builder = builder
            .with_bucket_name(&url.name)
            .with_virtual_hosted_style_request(false)
            .with_allow_http(true)
            .with_disable_bulk_delete(true) // Google's and Alibaba's stores lack it, and a blob has few objects
            .with_retry(retry)
            .with_config(AmazonS3ConfigKey::Client(ClientConfigKey::Timeout), seconds(S3_REQUEST_TIME_MAX))
            .with_config(AmazonS3ConfigKey::Client(ClientConfigKey::ReadTimeout), seconds(S3_SILENCE_MAX));
        let at =
            |endpoint: &str| builder.clone().with_config(AmazonS3ConfigKey::S3Endpoint, endpoint).build();
        let s3 = at(&endpoint)?;
        let public = public_endpoint.map(at).transpose()?.unwrap_or_else(|| s3.clone());
        let public_url =
            format!("{}/{}/", public_endpoint.unwrap_or(&endpoint).trim_end_matches('/'), url.name);
        Ok(Self { s3: Arc::new(s3), public, public_url })
    }

    /// Returns a URL whose answer has these header fields.
    pub(crate) async fn sign(
        &self,
        path: &Path,
        life: Duration,
        fields: &[(&str, &str)],
    ) -> Result<String, Error> {
        let query = fields.iter().map(|(name, value)| (format!("response-{name}"), *value));
        let options = SignedUrlOptions::new().with_query(query);
        Ok(self.public.signed_url_opts(Method::GET, path, life, &options).await?.into())
    }

    /// Writes an object. While that takes several requests, there is a note next to `draft`.
    pub(crate) async fn write(&self, to: &Path, draft: &Path, blocks: &mut Blocks<'_>) -> Result<(), Error> {
        let first = blocks.next(blocks.part_bytes).await?;
        if first.content_length() < blocks.part_bytes {
            self.s3.put(to, first).await?;
            return Ok(());
        }
        let note = Path::from(format!("{draft}.{NOTE}"));
        let id = self.s3.create_multipart(to).await?;
        let written = async {
            self.s3.put(&note, format!("{to}\n{id}").into()).await?;
            self.write_parts(to, &id, first, blocks).await
        };
        let written = written.await;
        if written.is_ok() || self.abort(to, &id).await.is_ok() {
            let _ = self.s3.delete(&note).await; // otherwise it goes with its prefix
        }
        // If an answer was lost, the repeated request no longer finds the upload. That is no reason for a client to give up.
        written.map_err(|error| match error {
            Error::NotFound => Error::Store("the store has lost an upload before it was complete".into()),
            error => error,
        })
    }

    async fn write_parts(
        &self,
        to: &Path,
        id: &MultipartId,
        mut block: PutPayload,
        blocks: &mut Blocks<'_>,
    ) -> Result<(), Error> {
        let mut parts = Vec::new();
        while block.content_length() > 0 {
            parts.push(self.s3.put_part(to, id, parts.len(), block).await?);
            block = blocks.next(blocks.part_bytes).await?;
        }
        self.s3.complete_multipart(to, id, parts).await?;
        Ok(())
    }

    /// Deletes the objects with a prefix, and the multipart uploads that they note.
    pub(crate) async fn delete_all(&self, prefix: &Path) -> Result<(), Error> {
        let paths: Vec<_> = self.s3.list(Some(prefix)).map_ok(|object| object.location).try_collect().await?;
        for note in &paths {
            if note.extension() == Some(NOTE) {
                let text = match self.s3.get(note).await {
                    Err(object_store::Error::NotFound { .. }) => continue, // its writer has finished
                    found => found?.bytes().await?,
                };
                if let Some((to, id)) = String::from_utf8_lossy(&text).split_once('\n') {
                    self.abort(&to.into(), &id.into()).await?;
                }
            }
        }
        self.s3.delete_stream(stream::iter(paths).map(Ok).boxed()).try_collect::<Vec<_>>().await?;
        Ok(())
    }

    async fn abort(&self, to: &Path, id: &MultipartId) -> Result<(), Error> {
        match self.s3.abort_multipart(to, id).await {
            Ok(()) | Err(object_store::Error::NotFound { .. }) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }
}

impl crate::Location {
    /// Adds the server that `s3://` stands for in this process. In another one, it may be a server of strangers.
    pub fn with_endpoint(&self) -> Self {
        let Self::Bucket(url) = self else { return self.clone() };
        let endpoint = url.endpoint.clone().unwrap_or_else(|| default_endpoint(&aws_variables::builder()));
        Self::Bucket(BucketUrl { endpoint: Some(endpoint.trim_end_matches('/').to_owned()), ..url.clone() })
    }
}

fn default_endpoint(from_environment: &AmazonS3Builder) -> String {
    let get = |key| from_environment.get_config_value(&key);
    let region = get(AmazonS3ConfigKey::Region).unwrap_or_else(|| "us-east-1".into());
    let given = get(AmazonS3ConfigKey::S3Endpoint).or_else(|| get(AmazonS3ConfigKey::Endpoint));
    given.unwrap_or_else(|| format!("https://s3.{region}.amazonaws.com"))
}

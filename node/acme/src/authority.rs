//! The certificate authority, and the HTTP client for it.

use std::error::Error;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::SystemTime;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use http_body_util::{BodyExt, Limited};
use hyper::header::RETRY_AFTER;
use hyper::{HeaderMap, Request, Response, Uri};
use instant_acme::{BodyWrapper, BytesResponse, HttpClient, LetsEncrypt};
use rustls::pki_types::CertificateDer;
use rustls::{ClientConfig, RootCertStore};

use crate::limits::{ANSWER_BYTES_MAX, REQUEST_TIME_MAX, RETRY_AFTER_MAX_S};

/// Where certificates are ordered.
#[derive(Clone, Debug)]
pub struct Authority {
    /// The URL of its directory.
    pub directory: String,
    pub(crate) contact: Option<String>,
    /// `None` for those of the system.
    roots: Option<Vec<CertificateDer<'static>>>,
}

/// The argument of [`Authority::new`] that is wrong.
#[derive(Debug, thiserror::Error)]
pub enum InvalidAuthority {
    #[error("directory is not an https URL")]
    Directory,
    #[error("contact does not start with mailto:")]
    Contact,
    #[error("roots is not a readable PEM file with certificates")]
    Roots,
}

impl Authority {
    /// Checks the arguments. The default is Let's Encrypt. `roots` are trusted for the connection to the authority.
    ///
    /// # Errors
    /// [`InvalidAuthority`].
    pub fn new(
        directory: Option<&str>,
        contact: Option<&str>,
        roots: Option<&Path>,
    ) -> Result<Self, InvalidAuthority> {
        let directory = directory.unwrap_or(LetsEncrypt::Production.url());
        if !directory.parse::<Uri>().is_ok_and(|url| url.scheme_str() == Some("https"))
            || directory.contains('@')
        {
            return Err(InvalidAuthority::Directory);
        }
        if contact.is_some_and(|contact| !contact.starts_with("mailto:")) {
            return Err(InvalidAuthority::Contact);
        }
        let read = |file| throng_runtime::tls::pem::certificates(file).map_err(|_| InvalidAuthority::Roots);
        Ok(Self {
            directory: directory.into(),
            contact: contact.map(Into::into),
            roots: roots.map(read).transpose()?,
        })
    }

    /// Returns a client for one order. It follows `HTTPS_PROXY` and `NO_PROXY`, and stores in `retry_after_s` how long the
    /// last refusal has asked it to wait.
    pub(crate) fn client(&self, retry_after_s: Arc<AtomicU64>) -> anyhow::Result<Box<dyn HttpClient>> {
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(
            self.roots.clone().unwrap_or_else(|| rustls_native_certs::load_native_certs().certs),
        );
        anyhow::ensure!(
            !roots.is_empty(),
            "this system trusts no certificates; install ca-certificates or set acme.roots"
        );
        let tls = ClientConfig::builder_with_provider(Arc::new(throng_runtime::tls::outbound_provider()))
            .with_safe_default_protocol_versions()?
            .with_root_certificates(roots)
            .with_no_client_auth();
        let client = reqwest::Client::builder().tls_backend_preconfigured(tls).https_only(true);
        Ok(Box::new(Client { http: client.timeout(REQUEST_TIME_MAX).build()?, retry_after_s }))
    }
}

#[derive(Clone)]
struct Client {
    http: reqwest::Client,
    /// The errors of the library do not have the headers of their answers.
    retry_after_s: Arc<AtomicU64>,
}

impl Client {
    async fn send(
        self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> Result<BytesResponse, Box<dyn Error + Send + Sync>> {
        let (head, body) = request.into_parts();
        let body = body.collect().await?.to_bytes();
        let sent = self.http.execute(Request::from_parts(head, body).try_into()?).await;
        let response = sent
            .map_err(|error| format!("it cannot be reached: {}", anyhow::Error::from(error).root_cause()))?;
        if !response.status().is_success() {
            self.retry_after_s.store(retry_after_s(response.headers()).unwrap_or(0), Ordering::Relaxed);
        }
        let is_json = response
            .headers()
            .get("content-type")
            .and_then(|kind| kind.to_str().ok())
            .is_some_and(|kind| kind.contains("json"));
        if response.status().is_server_error() || !(response.status().is_success() || is_json) {
            return Err(format!("it answered {}", response.status()).into());
        }
        Ok(Response::<reqwest::Body>::from(response).map(|body| Limited::new(body, ANSWER_BYTES_MAX)).into())
    }
}

/// Reads a number of seconds or a date (RFC 8555 §6.6, RFC 9110 §10.2.3).
fn retry_after_s(headers: &HeaderMap) -> Option<u64> {
    let text = headers.get(RETRY_AFTER)?.to_str().ok()?;
    let until_date = || httpdate::parse_http_date(text).ok()?.duration_since(SystemTime::now()).ok();
    let seconds: u64 = text.parse().ok().or_else(|| Some(until_date()?.as_secs() + 1))?;
    Some(seconds.min(RETRY_AFTER_MAX_S))
}

impl HttpClient for Client {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> BoxFuture<'static, Result<BytesResponse, instant_acme::Error>> {
        let sent = self.clone().send(request);
        Box::pin(async { sent.await.map_err(instant_acme::Error::Other) })
    }
}

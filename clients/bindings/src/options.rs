//! Where a client connects, and where it keeps its data.

use throng_client::{ClientOptions, Roots};

use crate::error::{Result, ThrongError};

/// Where the server is, and where the client keeps its data.
#[derive(Clone, Debug, uniffi::Record)]
pub struct Options {
    /// The address of the server, such as `https://chat.example.com`.
    pub url: String,
    /// A private folder of the app, for one user of one server. Exclude it from backups: a device with old keys loses messages.
    pub folder: String,
    /// The name of this device in the user's list of devices.
    #[uniffi(default = "App")]
    pub device_name: String,
    /// PEM files with the only certificates to trust. Without any, the client trusts the authorities of Mozilla's list.
    #[uniffi(default = [])]
    pub certificates: Vec<String>,
}

impl Options {
    pub(crate) fn of_client(&self, token: &str) -> Result<ClientOptions> {
        let url = self.url.trim_end_matches('/');
        if !(url.starts_with("https://") || url.starts_with("http://")) || url.ends_with("/v1") {
            return Err(ThrongError::invalid(format!(
                "{url:?} is not a server's address. Give one such as https://chat.example.com."
            )));
        }
        let roots = match &self.certificates[..] {
            [] => Roots::Certificates(webpki_root_certs::TLS_SERVER_ROOT_CERTS),
            files => Roots::Files(files.iter().map(Into::into).collect()),
        };
        Ok(ClientOptions { roots, ..ClientOptions::new([url], token) })
    }
}

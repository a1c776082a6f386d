//! The `AWS_*` variables of the environment. A secret that was made with `echo` ends in a line break, and Compose sets a missing
//! one to an empty text.

use object_store::aws::{AmazonS3Builder, AmazonS3ConfigKey as Key};
use reqwest::Url;

/// The name of a variable that no request could be made with. Its value may be a secret.
#[derive(Debug, thiserror::Error)]
pub enum BadVariable {
    #[error("{0} has a space or a character that is not ASCII; copy it again")]
    Characters(String),
    #[error("{0} must be a URL such as https://HOST or http://HOST:PORT")]
    Endpoint(String),
}

/// Returns each variable that `object_store` knows and that is not blank, without the blanks around its value.
fn given() -> impl Iterator<Item = (String, Key, String)> {
    std::env::vars_os().filter_map(|(name, value)| {
        let name = name.into_string().ok().filter(|name| name.starts_with("AWS_"))?;
        let key = name.to_ascii_lowercase().parse().ok()?;
        let value = value.to_str()?.trim_start_matches('\u{feff}').trim();
        (!value.is_empty()).then(|| (name, key, value.to_owned()))
    })
}

pub(crate) fn builder() -> AmazonS3Builder {
    given().fold(AmazonS3Builder::new(), |builder, (_, key, value)| builder.with_config(key, value))
}

impl crate::BucketUrl {
    /// Checks the variables that requests to this bucket use. `object_store` panics on those that do not fit into a request.
    pub fn check_variables(&self) -> Result<(), BadVariable> {
        let is_url = |text: &str| Url::parse(text).is_ok_and(|url| matches!(url.scheme(), "http" | "https"));
        given().try_for_each(|(name, key, value)| match key {
            Key::Endpoint | Key::S3Endpoint if self.endpoint.is_some() => Ok(()),
            Key::Endpoint | Key::S3Endpoint if !is_url(&value) => Err(BadVariable::Endpoint(name)),
            Key::Endpoint
            | Key::S3Endpoint
            | Key::AccessKeyId
            | Key::Token
            | Key::Region
            | Key::DefaultRegion
                if !value.bytes().all(|byte| byte.is_ascii_graphic()) =>
            {
                Err(BadVariable::Characters(name))
            }
            _ => Ok(()),
        })
    }
}

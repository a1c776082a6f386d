//! `[traces]`: where the traces of sampled messages go.

use std::collections::BTreeMap;
use std::num::NonZeroU64;
use std::sync::Arc;

use axum::http::{HeaderName, HeaderValue};
use serde::Deserialize;
use throng_observability::settings::{LatencySettings, TraceSettings};
use throng_outbound::Endpoint;
use throng_runtime::follow::Followed;

use crate::error::Failure;

/// The path for traces in OTLP/HTTP.
const PATH: &str = "/v1/traces";

const FOLLOW_ONE_IN: NonZeroU64 = NonZeroU64::new(1_000).expect("not zero");

/// The section as written.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct TracesSection {
    endpoint: Option<String>,
    headers: BTreeMap<String, String>,
    user_ids: bool,
    follow_one_in: Option<NonZeroU64>,
}

impl TracesSection {
    /// Checks the URL and the headers. Returns `None` without an endpoint.
    ///
    /// # Errors
    /// [`Failure::Config`] with the wrong setting, but without its value, which may be secret.
    pub(crate) fn resolve(&self, latency: &LatencySettings) -> Result<Option<TraceSettings>, Failure> {
        let Some(endpoint) = &self.endpoint else { return Ok(None) };
        if !latency.is_recorded {
            return Err(Failure::Config("traces.endpoint needs latency.record = true".into()));
        }
        let endpoint = endpoint.trim_end_matches('/');
        let url = format!("{}{PATH}", endpoint.strip_suffix(PATH).unwrap_or(endpoint));
        if endpoint.contains(['?', '#']) || Endpoint::check(endpoint).is_err() {
            return Err(Failure::Config(
                "traces.endpoint must be an http or https URL without a user or a query, such as \
                 \"http://collector:4318\""
                    .into(),
            ));
        }
        let headers = self.headers.iter().map(|(name, value)| header(name, value));
        let one_in = self.follow_one_in.unwrap_or(FOLLOW_ONE_IN);
        Ok(Some(TraceSettings {
            url,
            headers: headers.collect::<Result<_, _>>()?,
            has_user_ids: self.user_ids,
            follow_one_in: one_in.get(),
            followed: Arc::new(Followed::new(one_in)),
        }))
    }
}

fn header(name: &str, value: &str) -> Result<(HeaderName, HeaderValue), Failure> {
    let (Ok(name), Ok(mut value)) = (HeaderName::try_from(name), HeaderValue::try_from(value)) else {
        return Err(Failure::Config(format!("traces.headers: {name:?} is not a valid HTTP header")));
    };
    value.set_sensitive(true);
    Ok((name, value))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::latency::LatencySection;

    fn url(section: &str) -> Result<String, String> {
        let latency = LatencySection::default().resolve(None).expect("the defaults");
        let settings = toml::from_str::<TracesSection>(section).expect("TOML").resolve(&latency);
        settings.map(|settings| settings.expect("an endpoint").url).map_err(|failure| failure.to_string())
    }

    #[test]
    fn the_path_is_added_once() {
        for endpoint in ["https://a:1/otlp", "https://a:1/otlp/", "https://a:1/otlp/v1/traces"] {
            assert_eq!(url(&format!("endpoint = {endpoint:?}")).as_deref(), Ok("https://a:1/otlp/v1/traces"));
        }
    }

    #[test]
    fn errors_do_not_repeat_secrets() {
        for section in [
            "endpoint = 'secret:4318'",
            "endpoint = 'http://me:secret@collector'",
            "endpoint = 'http://collector?key=secret'",
            "endpoint = 'http://collector'\nheaders = { key = \"secret\\n\" }",
        ] {
            let error = url(section).expect_err(section);
            assert!(error.contains("traces.") && !error.contains("secret"), "{error}");
        }
    }
}

//! `[drain]`: how clients are moved to other gateways.

use std::time::Duration;

use serde::Deserialize;
use throng_client::Endpoint;
use throng_gateway_core::DrainPlan;

use crate::error::Failure;

/// `[drain]` as written.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct DrainSection {
    pub(crate) per_second: Option<u32>,
    pub(crate) after_ms: Option<u64>,
    notice_ms: Option<u64>,
    pub(crate) endpoints: Vec<String>,
}

/// How sessions are moved unless `throng drain` overrides it.
#[derive(Clone, Debug)]
pub(crate) struct DrainSettings {
    /// Rate, time limit and destinations.
    pub(crate) plan: DrainPlan,
    /// Delay between failing `/readyz` and refusing connects.
    pub(crate) notice: Duration,
}

impl DrainSection {
    /// Applies the defaults and checks the ranges.
    ///
    /// # Errors
    /// [`Failure::Config`] with the setting that is out of range.
    pub(crate) fn resolve(self) -> Result<DrainSettings, Failure> {
        let refuse = |sentence: String| Failure::Config(format!("drain: {sentence}"));
        let notice = Duration::from_millis(self.notice_ms.unwrap_or(0));
        if notice > Duration::from_secs(60) {
            return Err(Failure::Config("drain.notice_ms must be at most 60000".into()));
        }
        let plan = DrainPlan {
            per_second: self.per_second.unwrap_or(2_000),
            after: Duration::from_millis(self.after_ms.unwrap_or(10_000)),
            endpoints: complete(&self.endpoints).map_err(|error| refuse(error.to_string()))?,
        };
        plan.check().map_err(|sentence| refuse(sentence.into()))?;
        Ok(DrainSettings { plan, notice })
    }
}

/// Completes endpoints to URLs with port and path. A host without a scheme becomes two URLs, one for WebSocket and one
/// for QUIC, because every gateway accepts both.
pub(crate) fn complete(endpoints: &[String]) -> anyhow::Result<Vec<String>> {
    let mut urls = Vec::new();
    for text in endpoints {
        let forms = match text.contains("://") {
            true => vec![text.clone()],
            false => ["wss", "quic"].map(|scheme| format!("{scheme}://{text}")).to_vec(),
        };
        for form in forms {
            let endpoint: Endpoint = form.parse()?;
            anyhow::ensure!(!endpoint.scheme.is_http(), "{form:?} is not an endpoint for WebSocket or QUIC");
            urls.push(endpoint.to_string());
        }
    }
    Ok(urls)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endpoints_are_completed() {
        let complete = |text: &str| complete(&[text.to_owned()]);
        for (text, urls) in [
            ("wss://b.example", &["wss://b.example:4400/v1/ws"][..]),
            ("wss://b.example:443/chat", &["wss://b.example:443/chat"]),
            ("quic://b.example", &["quic://b.example:4400"]),
            ("b.example:443", &["wss://b.example:443/v1/ws", "quic://b.example:443"]),
        ] {
            assert_eq!(complete(text).expect(text), urls);
        }
        assert!(complete("http://b.example").is_err() && complete("").is_err());
    }

    #[test]
    fn wrong_settings_are_named() {
        let section = |per_second, endpoint: &str| DrainSection {
            per_second: Some(per_second),
            endpoints: vec![endpoint.to_owned()],
            ..DrainSection::default()
        };
        for (section, word) in [(section(0, "wss://b"), "rate"), (section(1, "http://b"), "http://b")] {
            let said = section.resolve().expect_err(word).to_string();
            assert!(said.contains("drain: ") && said.contains(word), "{said}");
        }
        assert!(section(1, "wss://b").resolve().is_ok());
    }
}

//! Chooses the format of `/metrics` from the `Accept` header (RFC 9110 §12.5.1).

use prometheus_client::encoding::prometheus_text;

const PROTOBUF: &str =
    "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited";

/// The media ranges that include the text format.
const TEXT_RANGES: [&str; 3] = ["text/plain", "text/*", "*/*"];

/// A format of `/metrics`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    /// Prometheus's text format, version 0.0.4. It has classic histograms only.
    Text,
    /// Prometheus's protobuf format, with native and classic histograms.
    Protobuf,
}

impl Format {
    /// Returns protobuf if the client names it and does not rank text higher.
    pub(super) fn preferred(accept: &str) -> Self {
        let best = |includes: fn(&str) -> bool| {
            accept.split(',').filter(|range| includes(range)).map(weight).fold(0.0, f32::max)
        };
        let protobuf = best(|range| parts(PROTOBUF).all(|wanted| parts(range).any(|part| part == wanted)));
        let text = best(|range| parts(range).any(|part| TEXT_RANGES.contains(&part)));
        if protobuf > 0.0 && protobuf >= text { Self::Protobuf } else { Self::Text }
    }

    pub(super) fn content_type(self) -> &'static str {
        match self {
            Self::Text => prometheus_text::CONTENT_TYPE,
            Self::Protobuf => PROTOBUF,
        }
    }
}

/// Splits a media range into its type and its parameters.
fn parts(range: &str) -> impl Iterator<Item = &str> {
    range.split(';').map(str::trim)
}

fn weight(range: &str) -> f32 {
    parts(range).find_map(|part| part.strip_prefix("q=")).map_or(1.0, |q| q.parse().unwrap_or(0.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn protobuf_is_sent_only_to_clients_that_prefer_it() {
        let protobuf = PROTOBUF.replace(' ', "");
        for (accept, expected) in [
            (String::new(), Format::Text),
            ("*/*".into(), Format::Text),
            ("application/openmetrics-text;version=1.0.0,text/plain;q=0.5".into(), Format::Text),
            ("application/vnd.google.protobuf".into(), Format::Text),
            (PROTOBUF.into(), Format::Protobuf),
            (format!("{protobuf};q=0.6,text/plain;version=0.0.4;q=0.3,*/*;q=0.2"), Format::Protobuf),
            (format!("text/plain;q=0.5, {protobuf};q=0.4"), Format::Text),
            (format!("{protobuf};q=0"), Format::Text),
            (format!("{protobuf};q=NaN,;;,"), Format::Text),
        ] {
            assert_eq!(Format::preferred(&accept), expected, "{accept}");
        }
    }
}

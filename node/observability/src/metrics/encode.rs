//! Passes the series of all metrics to the encoders of `prometheus-client`.

use std::fmt;

use prometheus_client::collector::Collector;
use prometheus_client::encoding::{
    DescriptorEncoder, MetricEncoder, NativeHistogram, NativeHistogramBuckets, NoLabelSet,
    prometheus_protobuf, prometheus_text,
};
use prometheus_client::metrics::MetricType;
use prometheus_client::registry::Registry;

use super::buckets::{Buckets, SCHEMA};
use super::format::Format;
use super::metric::{Metric, Value};
use super::scrape::Scrape;
use super::table;

/// Upper bound of the native bucket for zeros: 2⁻¹²⁸, as in Prometheus's own clients.
const ZERO_THRESHOLD: f64 = 2.938_735_877_055_719e-39;

/// Returns the body of `/metrics`, or `None` if the encoder fails.
pub(super) fn page(scrape: Scrape, format: Format) -> Option<Vec<u8>> {
    let mut registry = Registry::default();
    registry.register_collector(Box::new(scrape));
    match format {
        Format::Protobuf => prometheus_protobuf::encode_to_vec(&registry).ok(),
        Format::Text => {
            let mut text = String::new();
            prometheus_text::encode(&mut text, &registry).ok()?;
            Some(text.into_bytes())
        }
    }
}

impl Collector for Scrape {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> fmt::Result {
        table::all().iter().try_for_each(|metric| encode_metric(&mut encoder, metric, self))
    }
}

fn encode_metric(encoder: &mut DescriptorEncoder<'_>, metric: &Metric, scrape: &Scrape) -> fmt::Result {
    let series = (metric.read)(scrape);
    if series.is_empty() {
        return Ok(());
    }
    // The encoder appends this suffix to the names of counters.
    let name = metric.name.strip_suffix("_total").unwrap_or(metric.name);
    let mut family = encoder.encode_descriptor(name, metric.help, None, metric.kind)?;
    for (labels, value) in series {
        let labels: Vec<(&str, String)> = metric.labels.iter().copied().zip(labels).collect();
        encode_value(&mut family.encode_family(&labels)?, metric.kind, &value)?;
    }
    Ok(())
}

fn encode_value(encoder: &mut MetricEncoder<'_>, kind: MetricType, value: &Value) -> fmt::Result {
    match (value, kind) {
        (Value::Whole(count), MetricType::Counter) => {
            encoder.encode_counter::<NoLabelSet, _, f64>(count, None)
        }
        (Value::Real(sum), MetricType::Counter) => encoder.encode_counter::<NoLabelSet, _, f64>(sum, None),
        (Value::Whole(number), _) => encoder.encode_gauge(number),
        (Value::Real(number), _) => encoder.encode_gauge(number),
        (Value::Histogram(buckets), _) => encode_histogram(encoder, buckets),
    }
}

fn encode_histogram(encoder: &mut MetricEncoder<'_>, buckets: &Buckets) -> fmt::Result {
    let native = NativeHistogram {
        schema: SCHEMA,
        zero_threshold: ZERO_THRESHOLD,
        zero_count: buckets.zeros,
        negative: NativeHistogramBuckets { spans: &[], deltas: &[] },
        positive: NativeHistogramBuckets { spans: &buckets.spans, deltas: &buckets.deltas },
        created: None,
    };
    encoder.encode_histogram_with_native::<NoLabelSet>(
        buckets.sum,
        buckets.count,
        &buckets.classic,
        None,
        native,
    )
}

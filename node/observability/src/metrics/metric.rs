//! A row of the table of metrics: name, meaning, labels, and how to read the values from a [`Scrape`].

use prometheus_client::metrics::MetricType;

use super::buckets::Buckets;
use super::scrape::Scrape;

/// The value of a series.
#[derive(Debug)]
pub(super) enum Value {
    Whole(u64),
    Real(f64),
    Histogram(Buckets),
}

/// The series of a metric: the values of its labels, in the order of [`Metric::labels`], and the value.
pub(super) type Series = Vec<(Vec<String>, Value)>;

/// A metric.
pub(super) struct Metric {
    /// The full name. That of a counter ends in `_total`.
    pub(super) name: &'static str,
    pub(super) help: &'static str,
    pub(super) kind: MetricType,
    pub(super) labels: &'static [&'static str],
    /// Returns no series if this node does not have the metric.
    pub(super) read: Box<dyn Fn(&Scrape) -> Series>,
}

/// Declares a gauge without labels. `read` returns `None` if this node does not have it.
pub(super) fn gauge<V: Into<Value>>(
    name: &'static str,
    help: &'static str,
    read: impl Fn(&Scrape) -> Option<V> + 'static,
) -> Metric {
    let series = move |scrape: &Scrape| Vec::from_iter(read(scrape).map(|value| (Vec::new(), value.into())));
    labelled(MetricType::Gauge, name, &[], help, series)
}

/// Like [`gauge`], for a number that only grows while the process runs.
pub(super) fn counter<V: Into<Value>>(
    name: &'static str,
    help: &'static str,
    read: impl Fn(&Scrape) -> Option<V> + 'static,
) -> Metric {
    Metric { kind: MetricType::Counter, ..gauge(name, help, read) }
}

/// Declares a metric with labels. Their values must come from a fixed set, never from clients.
pub(super) fn labelled(
    kind: MetricType,
    name: &'static str,
    labels: &'static [&'static str],
    help: &'static str,
    read: impl Fn(&Scrape) -> Series + 'static,
) -> Metric {
    Metric { name, help, kind, labels, read: Box::new(read) }
}

/// Returns the series of a metric with one label.
pub(super) fn by_label<'a>(counts: impl IntoIterator<Item = (&'a String, &'a u64)>) -> Series {
    counts.into_iter().map(|(label, count)| (vec![label.clone()], Value::Whole(*count))).collect()
}

impl From<u64> for Value {
    fn from(number: u64) -> Self {
        Self::Whole(number)
    }
}

impl From<usize> for Value {
    fn from(number: usize) -> Self {
        Self::Whole(number as u64)
    }
}

impl From<bool> for Value {
    fn from(is_true: bool) -> Self {
        Self::Whole(is_true.into())
    }
}

impl From<f64> for Value {
    fn from(number: f64) -> Self {
        Self::Real(number)
    }
}

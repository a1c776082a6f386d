//! The metrics of the certificates for clients.

use prometheus_client::metrics::MetricType::{Counter, Gauge};
use throng_runtime::tls::CertificateLife;

use super::metric::{Metric, Series, labelled};
use super::scrape::Scrape;

pub(super) fn all() -> Vec<Metric> {
    vec![
        labelled(
            Gauge,
            "throng_public_certificate_expiry_seconds",
            &["name"],
            "Seconds until a certificate for clients expires; 0 without a valid one. The name is a domain or `tls_cert`.",
            |s| by_name(s, seconds_left),
        ),
        labelled(
            Gauge,
            "throng_public_certificate_life_seconds",
            &["name"],
            "The whole validity period of a certificate for clients.",
            |s| by_name(s, |life| life.left(life.not_before)),
        ),
        labelled(
            Counter,
            "throng_acme_orders_total",
            &["outcome"],
            "Certificates that this process has ordered.",
            |s| {
                s.orders
                    .into_iter()
                    .flatten()
                    .map(|(outcome, count)| (vec![outcome.to_owned()], count.into()))
                    .collect()
            },
        ),
    ]
}

fn by_name(scrape: &Scrape, seconds: fn(CertificateLife) -> u64) -> Series {
    scrape
        .certificates
        .iter()
        .map(|(name, life)| (vec![name.clone()], life.map_or(0, seconds).into()))
        .collect()
}

fn seconds_left(life: CertificateLife) -> u64 {
    let now = throng_runtime::unix_millis() / 1_000;
    if life.contains(now) { life.left(now) } else { 0 }
}

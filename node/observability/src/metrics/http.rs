//! The metrics of the HTTP service.

use prometheus_client::metrics::MetricType::Counter;

use super::metric::{Metric, Series, counter, gauge, labelled};

pub(super) fn all() -> Vec<Metric> {
    requests().into_iter().chain(accounts()).collect()
}

fn requests() -> Vec<Metric> {
    vec![
        labelled(Counter, "throng_http_requests_total", &["status"], "HTTP requests, by status.", |s| {
            series(s.http.iter().flat_map(|http| &http.responses))
        }),
        gauge("throng_http_connections", "Open HTTP connections.", |s| Some(s.http.as_ref()?.connections)),
        counter("throng_http_evictions_total", "HTTP connections closed to make room for others.", |s| {
            Some(s.http.as_ref()?.evictions)
        }),
        labelled(
            Counter,
            "throng_files_total",
            &["outcome"],
            "Files: stored, deleted, bad_photo or failed.",
            |s| series(s.http.iter().flat_map(|http| &http.files)),
        ),
        labelled(
            Counter,
            "throng_webhook_requests_total",
            &["outcome"],
            "Incoming webhooks: posted or refused. Outgoing ones: delivered, failed, or refused for their URL.",
            |s| series(s.http.iter().flat_map(|http| &http.webhooks)),
        ),
        gauge("throng_polls", "Polls, calls and streams of server-sent events in progress.", |s| {
            Some(s.http.as_ref()?.polls)
        }),
        gauge("throng_poll_sessions", "Sessions that are kept for polls.", |s| {
            Some(s.http.as_ref()?.poll_sessions)
        }),
        counter("throng_polls_refused_total", "Polls and calls whose body was refused with CLOSE.", |s| {
            Some(s.http.as_ref()?.bad_polls)
        }),
        labelled(
            Counter,
            "throng_poll_wakeups_total",
            &["kind", "data"],
            "Answers to polls (events, updates, frames) and on streams, with and without data.",
            |s| {
                let counts = s.http.iter().flat_map(|http| http.poll_wakeups.iter().copied());
                counts.map(|(labels, count)| (labels.map(str::to_owned).to_vec(), count.into())).collect()
            },
        ),
    ]
}

fn accounts() -> Vec<Metric> {
    vec![
        labelled(
            Counter,
            "throng_logins_total",
            &["outcome"],
            "Attempts to log in or to confirm a password: accepted, wrong, throttled or busy.",
            |s| series(s.http.iter().flat_map(|http| &http.logins)),
        ),
        labelled(
            Counter,
            "throng_account_changes_total",
            &["kind"],
            "Sign-ups, new passwords, logouts, reports, changes of bots, keys, webhooks and second factors, key permits; refused codes, links and administration.",
            |s| series(s.http.iter().flat_map(|http| &http.account_changes)),
        ),
        labelled(
            Counter,
            "throng_oidc_logins_total",
            &["outcome"],
            "Logins through the OpenID provider: accepted, refused or unavailable.",
            |s| series(s.http.iter().flat_map(|http| &http.oidc_logins)),
        ),
        counter("throng_issuer_key_failures_total", "Failed downloads of the keys of issuers.", |s| {
            Some(s.failed_key_downloads)
        }),
        counter(
            "throng_job_failures_total",
            "Failed exports, and failed turns of erasures and retention.",
            |s| Some(s.http.as_ref()?.job_failures),
        ),
    ]
}

fn series<'a>(counts: impl Iterator<Item = &'a (&'static str, u64)>) -> Series {
    counts.map(|&(label, count)| (vec![label.to_owned()], count.into())).collect()
}

//! The metrics of discovery, and of the transports that clients choose.

use prometheus_client::metrics::MetricType::{Counter, Gauge};
use throng_ops::status::GatewayView;
use throng_wire::discovery::GatewayState;

use super::metric::{Metric, counter, gauge, labelled};

pub(super) fn all() -> Vec<Metric> {
    vec![
        labelled(Gauge, "throng_gateways", &["state"], "Gateways that this process knows, by state.", |s| {
            let states = GatewayState::ALL.map(GatewayState::label).into_iter().chain([GatewayView::LOST]);
            let count =
                |state| s.status.gateways.iter().filter(|it| it.state == state && it.is_gateway()).count();
            states.map(|state| (vec![state.to_owned()], count(state).into())).collect()
        }),
        gauge(
            "throng_gateways_free_ratio",
            "Free share of the gateways that clients can find. At 0, none accepts a session.",
            |s| GatewayView::free_share(&s.status.gateways),
        ),
        gauge("throng_gateway_sessions_high", "Sessions at which this gateway is full.", |s| {
            Some(s.status.gateways.iter().find(|gateway| gateway.is_self)?.mark)
        }),
        labelled(
            Counter,
            "throng_discoveries_total",
            &["outcome"],
            "Answers of discovery: listed or empty.",
            |s| by_label(&s.discoveries),
        ),
        counter("throng_sessions_aged_total", "Sessions asked to move because of the maximum age.", |s| {
            Some(s.aged)
        }),
        labelled(
            Gauge,
            "throng_transport_sessions",
            &["transport"],
            "Client sessions, without polls.",
            |s| by_label(&s.transports),
        ),
        labelled(
            Counter,
            "throng_datagrams_total",
            &["direction"],
            "Datagrams of WebTransport: in or out.",
            |s| by_label(&s.datagrams),
        ),
        labelled(
            Counter,
            "throng_signals_total",
            &["outcome"],
            "Signals for sessions, such as those of calls: queued or dropped.",
            |s| by_label(&s.signals),
        ),
    ]
}

fn by_label<T: From<u64>>(counts: &[(&str, u64)]) -> Vec<(Vec<String>, T)> {
    counts.iter().map(|&(label, count)| (vec![label.to_owned()], count.into())).collect()
}

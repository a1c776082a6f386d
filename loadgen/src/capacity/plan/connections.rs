//! The CPU time that depends on transports: heartbeats, connects, and the packets of messages.

use throng_wire::limits::heartbeat_for;

use super::sizing::{Inputs, Plan, cores, rate};
use super::transports::ROUTER_CONNECT_US;
use crate::capacity::units::number;

/// Clients send a heartbeat after this share of the interval, on average.
const SENT_AFTER: f64 = 0.8;

/// The number of moments at which the intervals of a filling gateway are sampled.
const SAMPLES: u32 = 1_000;

impl Plan {
    /// Each of the `nodes` has a gateway.
    pub(super) fn connections(&mut self, inputs: &Inputs, nodes: f64) {
        self.connection_cores = self.heartbeats(inputs, nodes) + self.connects(inputs) + self.packets(inputs);
    }

    /// Counts every session as idle, although one that has just sent something else skips its heartbeat.
    fn heartbeats(&mut self, inputs: &Inputs, nodes: f64) -> f64 {
        let each = (self.sessions / nodes).ceil();
        let interval = inputs.heartbeat_seconds.unwrap_or_else(|| default_interval(inputs, each));
        self.heartbeat_rate = self.sessions / (SENT_AFTER * interval);
        let formula = "{} sessions / ({} × {} s), with {} sessions on a node";
        let numbers = [self.sessions, SENT_AFTER, interval, each].map(number);
        self.note("heartbeat rate", rate(self.heartbeat_rate), formula, &numbers);

        let factors = [self.heartbeat_rate, inputs.session.heartbeat_us, inputs.slowness];
        let busy = factors.iter().product::<f64>() / 1e6;
        self.note("heartbeats", cores(busy), "{}/s × {} µs × {} for the processor", &factors.map(number));
        busy
    }

    fn connects(&mut self, inputs: &Inputs) -> f64 {
        let per_session = inputs.habits.connects_per_second;
        if per_session == 0.0 {
            return 0.0;
        }
        self.connect_rate = self.sessions * per_session;
        let numbers = [self.sessions, 1.0 / per_session].map(number);
        self.note("connect rate", rate(self.connect_rate), "{} sessions / {} s of life", &numbers);

        let gateway_us = inputs.session.connect_us;
        let time_per_work = inputs.costs.cpu_seconds_per_message * 1e6 / inputs.measured_work.cpu();
        let chats_us = inputs.work.subscribing_cpu() * time_per_work;
        let busy = self.connect_rate * ((gateway_us + ROUTER_CONNECT_US) * inputs.slowness + chats_us) / 1e6;
        let formula =
            "{}/s × (({} µs in gateways + {} in routers) × {} for the processor + {} µs to subscribe)";
        let numbers = [self.connect_rate, gateway_us, ROUTER_CONNECT_US, inputs.slowness, chats_us];
        self.note("connects", cores(busy), formula, &numbers.map(number));
        busy
    }

    /// A request or a delivery costs as much more as a heartbeat does. Cheaper transports earn no discount, because the
    /// measured packets may have been batched.
    fn packets(&mut self, inputs: &Inputs) -> f64 {
        let more_us = inputs.session.heartbeat_us - inputs.measured_session.heartbeat_us;
        if more_us <= 0.0 {
            return 0.0;
        }
        let factors = [self.peak_rate, inputs.work.exchanges(), more_us, inputs.slowness];
        let busy = factors.iter().product::<f64>() / 1e6;
        let formula = "{}/s × {} requests and deliveries × {} µs more than measured × {} for the processor";
        self.note("transports", cores(busy), formula, &factors.map(number));
        busy
    }
}

/// The harmonic mean of the intervals on a gateway with so many sessions, in seconds. A session keeps the interval that it
/// got when it connected, so without churn, the earlier ones have shorter intervals.
fn default_interval(inputs: &Inputs, sessions: f64) -> f64 {
    let interval = |share: f64| heartbeat_for((sessions * share) as u64).as_secs_f64();
    if inputs.habits.connects_per_second > 0.0 {
        return interval(1.0);
    }
    let samples = f64::from(SAMPLES);
    samples / (0..SAMPLES).map(|sample| 1.0 / interval((f64::from(sample) + 0.5) / samples)).sum::<f64>()
}

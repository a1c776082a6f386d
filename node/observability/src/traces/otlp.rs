//! The messages of OTLP, the protocol of OpenTelemetry.

use std::collections::BTreeMap;
use std::time::UNIX_EPOCH;

use opentelemetry_proto::tonic::collector::trace::v1::{
    ExportTraceServiceRequest, ExportTraceServiceResponse,
};
use opentelemetry_proto::tonic::common::v1::any_value::Value;
use opentelemetry_proto::tonic::common::v1::{AnyValue, InstrumentationScope, KeyValue};
use opentelemetry_proto::tonic::resource::v1::Resource;
use opentelemetry_proto::tonic::trace::v1::span::SpanKind;
use opentelemetry_proto::tonic::trace::v1::status::StatusCode;
use opentelemetry_proto::tonic::trace::v1::{ResourceSpans, ScopeSpans, Span, Status};
use prost::Message;
use throng_base::Rng;
use throng_gateway::Sample;
use throng_ops::ready::Ready;
use throng_runtime::follow::{Hop, numbers_of};
use throng_runtime::latency::ThreadKind;
use throng_wire::{ChannelId, NodeId, Seq};

use super::spans::{Role, place};

/// The part of a trace that one process knows.
#[derive(Clone, Copy)]
pub(super) enum Traced {
    Message(ThreadKind, Sample),
    Hop(Hop),
}

/// The process that sends the traces.
pub struct Origin {
    cluster: String,
    /// Its `service.instance.id`.
    instance: String,
    /// The node whose router is in this process.
    home: Option<NodeId>,
}

impl Origin {
    /// A process without a router has no node number, so its name consists of its host name and a port.
    pub fn new(cluster: String, ready: &Ready) -> Self {
        let home = ready.peer.map(|_| NodeId(ready.node));
        let other = || {
            let (role, port) =
                ready.websocket.map_or(("push", ready.ops.port()), |it| ("gateway", it.port()));
            format!("{role}-{}-{port}", rustix::system::uname().nodename().to_string_lossy())
        };
        Self { cluster, instance: home.map_or_else(other, instance_of), home }
    }
}

fn instance_of(node: NodeId) -> String {
    format!("node-{node}")
}

/// Turns samples into requests.
pub(super) struct Encoder {
    origin: Origin,
    has_user_ids: bool,
    ids: Rng,
}

impl Encoder {
    pub(super) fn new(origin: Origin, has_user_ids: bool, seed: u64) -> Self {
        Self { origin, has_user_ids, ids: Rng::new(seed) }
    }

    /// Returns the body of a request.
    pub(super) fn encode(&mut self, batch: &[Traced]) -> Vec<u8> {
        let mut by_instance = BTreeMap::<String, Vec<Span>>::new();
        for traced in batch {
            let own = by_instance.entry(self.origin.instance.clone()).or_default();
            match traced {
                Traced::Hop(hop) => own.push(self.hop(hop)),
                Traced::Message(part, sample) => {
                    let (at_gateway, at_leader) = self.trace(*part, sample);
                    own.extend(at_gateway);
                    by_instance.entry(instance_of(sample.leader)).or_default().extend(at_leader);
                }
            }
        }
        by_instance.retain(|_, spans| !spans.is_empty());
        let resource_spans =
            by_instance.into_iter().map(|(name, spans)| self.resource(name, spans)).collect();
        ExportTraceServiceRequest { resource_spans }.encode_to_vec()
    }

    /// Returns the spans of the gateway and those of the leader.
    fn trace(&mut self, part: ThreadKind, sample: &Sample) -> (Vec<Span>, Vec<Span>) {
        let is_local = self.origin.home == Some(sample.leader);
        let (trace_id, root) = match sample.seq {
            Some(seq) => self.ids_of((sample.channel, seq)),
            None => ([self.id(), self.id()].concat(), self.id()),
        };
        let commit = self.id();
        let began = sample.unix_us * 1_000;
        let mut at_gateway = Vec::new();
        let mut at_leader = Vec::new();
        for placed in place(sample, is_local) {
            let (spans, span_id, parent_span_id, kind) = match placed.role {
                Role::Message => (&mut at_gateway, root.clone(), Vec::new(), SpanKind::Server),
                Role::GatewayStage => (&mut at_gateway, self.id(), root.clone(), SpanKind::Internal),
                Role::Commit if is_local => {
                    (&mut at_leader, commit.clone(), root.clone(), SpanKind::Internal)
                }
                Role::Commit => (&mut at_leader, commit.clone(), root.clone(), SpanKind::Server),
                Role::LeaderStage => (&mut at_leader, self.id(), commit.clone(), SpanKind::Internal),
            };
            let is_root = placed.role == Role::Message;
            spans.push(Span {
                trace_id: trace_id.clone(),
                span_id,
                parent_span_id,
                name: placed.name.into(),
                kind: kind.into(),
                start_time_unix_nano: began + placed.start.as_nanos() as u64,
                end_time_unix_nano: began + placed.end.as_nanos() as u64,
                attributes: if is_root { self.attributes(part, sample) } else { Vec::new() },
                status: sample.refusal.filter(|_| is_root).map(|code| error(code.label())),
                ..Span::default()
            });
        }
        (at_gateway, at_leader)
    }

    fn hop(&mut self, hop: &Hop) -> Span {
        let (trace_id, parent_span_id) = self.ids_of(hop.message);
        let end = hop.ended.duration_since(UNIX_EPOCH).unwrap_or_default();
        Span {
            trace_id,
            span_id: self.id(),
            parent_span_id,
            name: hop.name.into(),
            kind: SpanKind::Consumer.into(),
            start_time_unix_nano: end.saturating_sub(hop.took).as_nanos() as u64,
            end_time_unix_nano: end.as_nanos() as u64,
            status: hop.error.map(error),
            ..Span::default()
        }
    }

    /// Returns the ids of a stored message's trace and root span, which are the same in all processes of the cluster.
    fn ids_of(&self, message: (ChannelId, Seq)) -> (Vec<u8>, Vec<u8>) {
        let salt =
            self.origin.cluster.bytes().fold(0, |hash, byte| Rng::new(hash ^ u64::from(byte)).next_u64());
        let mut numbers = numbers_of(salt, message);
        let [high, low, root] = [(); 3].map(|()| numbers.next_u64().max(1).to_be_bytes());
        ([high, low].concat(), root.to_vec())
    }

    /// Returns eight random bytes. An id of only zeros would be invalid.
    fn id(&mut self) -> Vec<u8> {
        self.ids.next_u64().max(1).to_be_bytes().to_vec()
    }

    fn attributes(&self, part: ThreadKind, sample: &Sample) -> Vec<KeyValue> {
        let mut attributes = vec![
            text("throng.channel", sample.channel),
            text("throng.transport", part.name()),
            attribute("throng.leader", Value::IntValue(sample.leader.0 as i64)),
            attribute("throng.weight", Value::DoubleValue(sample.weight)),
        ];
        attributes.extend(self.has_user_ids.then(|| text("user.id", sample.user)));
        attributes
    }

    /// All processes describe a node with the same attributes, so that a back end sees one resource.
    fn resource(&self, instance: String, spans: Vec<Span>) -> ResourceSpans {
        let attributes = vec![
            text("service.name", "throng"),
            text("service.namespace", &self.origin.cluster),
            text("service.instance.id", instance),
        ];
        let name = "throng".into();
        let version = env!("CARGO_PKG_VERSION").into();
        let scope = Some(InstrumentationScope { name, version, ..InstrumentationScope::default() });
        ResourceSpans {
            resource: Some(Resource { attributes, ..Resource::default() }),
            scope_spans: vec![ScopeSpans { scope, spans, ..ScopeSpans::default() }],
            ..ResourceSpans::default()
        }
    }
}

fn error(message: &str) -> Status {
    Status { code: StatusCode::Error.into(), message: message.into() }
}

fn text(key: &str, value: impl ToString) -> KeyValue {
    attribute(key, Value::StringValue(value.to_string()))
}

fn attribute(key: &str, value: Value) -> KeyValue {
    KeyValue { key: key.into(), value: Some(AnyValue { value: Some(value) }), ..KeyValue::default() }
}

#[derive(Debug, thiserror::Error)]
#[error("the collector rejected {spans} spans: {reason:.200}")]
pub(super) struct Rejected {
    spans: i64,
    reason: String,
}

/// Reads the body of a successful answer. Some collectors send none, or one in another format.
pub(super) fn check_answer(body: &[u8]) -> Result<(), Rejected> {
    let partial = ExportTraceServiceResponse::decode(body).ok().and_then(|answer| answer.partial_success);
    match partial.filter(|partial| partial.rejected_spans > 0) {
        Some(partial) => Err(Rejected { spans: partial.rejected_spans, reason: partial.error_message }),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use opentelemetry_proto::tonic::collector::trace::v1::ExportTracePartialSuccess;
    use throng_wire::Code;

    use super::super::spans::tests::sample;
    use super::*;

    #[test]
    fn a_refusal_is_the_status_of_the_root_and_the_user_is_left_out() {
        let origin = Origin { cluster: "c".into(), instance: "node-1".into(), home: Some(NodeId(1)) };
        let refused = Sample { refusal: Some(Code::UNAVAILABLE), ..sample([1, 9, 0, 0, 0, 0, 0, 0, 0, 2]) };
        let body = Encoder::new(origin, false, 1).encode(&[Traced::Message(ThreadKind::Quic, refused)]);
        let request = ExportTraceServiceRequest::decode(&body[..]).expect("a request");
        let [gateway] = &request.resource_spans[..] else { panic!("the leader has no spans: {request:?}") };
        let root = &gateway.scope_spans[0].spans[0];
        assert_eq!(root.status, Some(Status { code: 2, message: "unavailable".into() }));
        let keys: Vec<_> = root.attributes.iter().map(|attribute| attribute.key.as_str()).collect();
        assert_eq!(keys, ["throng.channel", "throng.transport", "throng.leader", "throng.weight"]);
    }

    #[test]
    fn rejected_spans_are_reported() {
        let partial = ExportTracePartialSuccess { rejected_spans: 3, error_message: "too old".into() };
        let answer = ExportTraceServiceResponse { partial_success: Some(partial) }.encode_to_vec();
        assert_eq!(
            check_answer(&answer).expect_err("rejected").to_string(),
            "the collector rejected 3 spans: too old"
        );
        assert!(check_answer(b"").is_ok() && check_answer(b"{}").is_ok());
    }
}

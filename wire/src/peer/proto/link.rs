//! The envelopes of messages between gateways and routers. Only those on the path of a send have protobuf fields; the
//! others are bytes in the layout of frames.

use bytes::Bytes;

use super::Id;

/// A request of a user, or a notice. The fields of the operation are part of the message itself, without nesting,
/// because every PUBLISH takes this form.
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct ToRouter {
    #[prost(uint64, tag = "1")]
    pub(crate) id: u64,
    #[prost(message, required, tag = "2")]
    pub(crate) user: Id,
    #[prost(fixed64, tag = "3")]
    pub(crate) device: u64,
    #[prost(uint32, tag = "4")]
    pub(crate) tenant: u32,
    #[prost(bool, tag = "5")]
    pub(crate) needs_consent: bool,
    #[prost(uint32, tag = "6")]
    pub(crate) grant: u32,
    #[prost(bool, tag = "7")]
    pub(crate) is_of_backend: bool,
    #[prost(oneof = "RouterOp", tags = "10, 11, 12")]
    pub(crate) op: Option<RouterOp>,
}

#[derive(Clone, PartialEq, prost::Oneof)]
pub(crate) enum RouterOp {
    #[prost(message, tag = "10")]
    Publish(Publish),
    /// Number, flags and fields.
    #[prost(bytes = "bytes", tag = "11")]
    Request(Bytes),
    /// Number and fields.
    #[prost(bytes = "bytes", tag = "12")]
    Notice(Bytes),
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Publish {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(uint64, tag = "2")]
    pub(crate) client_msg_id: u64,
    #[prost(uint32, tag = "3")]
    pub(crate) kind: u32,
    #[prost(bytes = "bytes", tag = "4")]
    pub(crate) body: Bytes,
    /// Distances as in [`crate::Attempt::distances`].
    #[prost(uint64, tag = "5")]
    pub(crate) oldest: u64,
    #[prost(uint64, tag = "6")]
    pub(crate) after: u64,
    #[prost(bool, tag = "7")]
    pub(crate) is_retry: bool,
    #[prost(bytes = "vec", tag = "8")]
    pub(crate) attributes: Vec<u8>,
}

/// An answer (`id` names the request) or a pushed message. It is not nested for the same reason as [`ToRouter`].
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct ToGateway {
    #[prost(uint64, tag = "1")]
    pub(crate) id: u64,
    #[prost(oneof = "GatewayWhat", tags = "2, 10, 11, 12, 13, 14")]
    pub(crate) what: Option<GatewayWhat>,
}

#[derive(Clone, PartialEq, prost::Oneof)]
pub(crate) enum GatewayWhat {
    #[prost(message, tag = "2")]
    Refusal(Refusal),
    #[prost(message, tag = "10")]
    Published(Published),
    /// Number, flags and fields.
    #[prost(bytes = "bytes", tag = "11")]
    Answer(Bytes),
    /// Number and fields.
    #[prost(bytes = "bytes", tag = "12")]
    Notice(Bytes),
    #[prost(message, tag = "13")]
    Deliver(Deliver),
    #[prost(message, tag = "14")]
    Timing(Timing),
}

/// Times are in microseconds.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Timing {
    #[prost(uint32, tag = "1")]
    pub(crate) sends: u32,
    #[prost(uint32, tag = "2")]
    pub(crate) propose: u32,
    #[prost(uint32, tag = "3")]
    pub(crate) local_sync: u32,
    #[prost(uint32, tag = "4")]
    pub(crate) quorum: u32,
    #[prost(uint32, tag = "5")]
    pub(crate) apply: u32,
    #[prost(uint32, tag = "6")]
    pub(crate) fan_out: u32,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Refusal {
    #[prost(uint32, tag = "1")]
    pub(crate) code: u32,
    #[prost(uint32, tag = "2")]
    pub(crate) retry_after_ms: u32,
    #[prost(uint64, optional, tag = "3")]
    pub(crate) leader: Option<u64>,
    #[prost(uint32, optional, tag = "4")]
    pub(crate) limit: Option<u32>,
    #[prost(uint32, optional, tag = "5")]
    pub(crate) cause: Option<u32>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Published {
    #[prost(uint64, tag = "1")]
    pub(crate) seq: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) ts: u64,
    #[prost(bool, tag = "3")]
    pub(crate) duplicate: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Deliver {
    #[prost(message, required, tag = "1")]
    pub(crate) channel: Id,
    #[prost(message, required, tag = "2")]
    pub(crate) sender: Id,
    #[prost(message, required, tag = "3")]
    pub(crate) event: Event,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Event {
    #[prost(uint64, tag = "1")]
    pub(crate) seq: u64,
    #[prost(uint32, tag = "2")]
    pub(crate) kind: u32,
    #[prost(uint32, tag = "3")]
    pub(crate) sender: u32,
    #[prost(uint64, tag = "4")]
    pub(crate) ts: u64,
    #[prost(message, optional, tag = "5")]
    pub(crate) origin: Option<Origin>,
    #[prost(bytes = "bytes", tag = "6")]
    pub(crate) body: Bytes,
    #[prost(bytes = "vec", tag = "7")]
    pub(crate) attributes: Vec<u8>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Origin {
    #[prost(fixed64, tag = "1")]
    pub(crate) device: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) client_msg_id: u64,
}

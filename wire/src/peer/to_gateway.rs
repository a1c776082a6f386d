//! [`ToGateway`] to protobuf and back.

use super::packed::{pack_answer, unpack};
use super::proto::{self, GatewayWhat, kind, ts};
use crate::attributes::AttributesRef;
use crate::error::DecodeError;
use crate::event::{Event, Origin};
use crate::frame::Published;
use crate::ids::{ChannelId, ClientMsgId, DeviceId, MemberNo, NodeId, UserId};
use crate::link::{Answer, Refusal, Reply, ToGateway};
use crate::timing::Timing;

impl From<&ToGateway> for proto::ToGateway {
    fn from(message: &ToGateway) -> Self {
        let push = |what| Self { id: 0, what: Some(what) };
        match message {
            ToGateway::Reply(reply) => Self { id: reply.id, what: Some((&reply.result).into()) },
            ToGateway::Deliver { channel, event, sender } => push(GatewayWhat::Deliver(proto::Deliver {
                channel: channel.0.into(),
                sender: sender.0.into(),
                event: event.into(),
            })),
            &ToGateway::Timing(Timing { sends, propose, local_sync, quorum, apply, fan_out }) => {
                push(GatewayWhat::Timing(proto::Timing {
                    sends,
                    propose,
                    local_sync,
                    quorum,
                    apply,
                    fan_out,
                }))
            }
            notice => Self { id: 0, what: notice.pack_notice().map(GatewayWhat::Notice) },
        }
    }
}

impl From<&Result<Answer, Refusal>> for GatewayWhat {
    fn from(result: &Result<Answer, Refusal>) -> Self {
        match result {
            &Ok(Answer::Published(Published { seq, ts, duplicate })) => {
                Self::Published(proto::Published { seq: seq.0, ts: ts.0, duplicate })
            }
            Ok(answer) => Self::Answer(pack_answer(answer)),
            Err(refusal) => Self::Refusal(proto::Refusal {
                code: refusal.code.0.into(),
                retry_after_ms: refusal.retry_after_ms,
                leader: refusal.leader.map(|node| node.0),
                limit: refusal.limit.map(|limit| limit as u32),
                cause: refusal.cause.map(|cause| cause as u32),
            }),
        }
    }
}

impl From<&Event> for proto::Event {
    fn from(event: &Event) -> Self {
        Self {
            seq: event.seq.0,
            kind: event.kind.0.into(),
            sender: event.sender.0,
            ts: event.ts.0,
            origin: event.origin.map(|origin| proto::Origin {
                device: origin.device.0,
                client_msg_id: origin.client_msg_id.0,
            }),
            attributes: event.attributes.as_ref().as_bytes().to_vec(),
            body: event.body.clone(),
        }
    }
}

impl TryFrom<proto::ToGateway> for ToGateway {
    type Error = DecodeError;

    fn try_from(message: proto::ToGateway) -> Result<Self, DecodeError> {
        let id = message.id;
        match known(message) {
            Err(DecodeError::Unknown(_)) if id == 0 => Ok(Self::Unknown),
            Err(error @ DecodeError::Unknown(_)) => {
                let refusal = Refusal::new(error.code(), 0);
                Ok(Self::Reply(Reply { id, result: Err(refusal) }))
            }
            result => result,
        }
    }
}

/// Converts a message; fails with [`DecodeError::Unknown`] if only newer programs know it.
fn known(message: proto::ToGateway) -> Result<ToGateway, DecodeError> {
    let reply = |result| ToGateway::Reply(Reply { id: message.id, result });
    // Protobuf skips unknown variants as if the field were absent.
    Ok(match message.what.ok_or(DecodeError::Unknown("what"))? {
        GatewayWhat::Deliver(deliver) => ToGateway::Deliver {
            channel: ChannelId(deliver.channel.into()),
            sender: UserId(deliver.sender.into()),
            event: deliver.event.try_into()?,
        },
        GatewayWhat::Timing(proto::Timing { sends, propose, local_sync, quorum, apply, fan_out }) => {
            ToGateway::Timing(Timing { sends, propose, local_sync, quorum, apply, fan_out })
        }
        GatewayWhat::Published(published) => {
            let seq = proto::seq(published.seq)?;
            let ts = ts(published.ts)?;
            reply(Ok(Published { seq, ts, duplicate: published.duplicate }.into()))
        }
        GatewayWhat::Refusal(proto::Refusal { code, retry_after_ms, leader, limit, cause }) => {
            let limit = limit.and_then(crate::allowance::Limit::from_number);
            reply(Err(Refusal {
                code: proto::code(code)?,
                retry_after_ms,
                leader: leader.map(NodeId),
                limit,
                cause: cause.and_then(crate::Cause::from_number),
            }))
        }
        GatewayWhat::Answer(bytes) => reply(Ok(unpack(&bytes, Answer::reader)?)),
        GatewayWhat::Notice(bytes) => ToGateway::unpack_notice(&bytes)?,
    })
}

impl TryFrom<proto::Event> for Event {
    type Error = DecodeError;

    fn try_from(event: proto::Event) -> Result<Self, DecodeError> {
        let origin = event.origin.map(|origin| {
            let client_msg_id = ClientMsgId(proto::number(origin.client_msg_id, "client_msg_id")?);
            Ok::<_, DecodeError>(Origin { device: DeviceId(origin.device), client_msg_id })
        });
        Ok(Self {
            seq: proto::seq(event.seq)?,
            kind: kind(event.kind)?,
            sender: MemberNo(event.sender),
            ts: ts(event.ts)?,
            origin: origin.transpose()?,
            attributes: AttributesRef::decode(&event.attributes)?.into(),
            body: event.body,
        })
    }
}

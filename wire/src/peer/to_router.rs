//! [`ToRouter`] to protobuf and back.

use super::packed::{pack_op, unpack};
use super::proto::{self, RouterOp};
use crate::attempt::Attempt;
use crate::attributes::AttributesRef;
use crate::error::DecodeError;
use crate::ids::{ChannelId, ClientMsgId, DeviceId, Tenant, UserId};
use crate::link::{Op, Request, ToRouter};

impl From<&ToRouter> for proto::ToRouter {
    fn from(message: &ToRouter) -> Self {
        match message {
            ToRouter::Request(request) => Self {
                id: request.id,
                tenant: request.tenant.0,
                user: request.user.0.into(),
                device: request.device.0,
                needs_consent: request.needs_consent,
                is_of_backend: request.is_of_backend,
                grant: request.grant.map_or(0, |factor| factor.get().into()),
                op: Some((&request.op).into()),
            },
            ToRouter::Unknown { id } => Self { id: *id, ..Self::default() },
            notice => Self { op: notice.pack_notice().map(RouterOp::Notice), ..Self::default() },
        }
    }
}

impl From<&Op> for RouterOp {
    fn from(op: &Op) -> Self {
        match op {
            Op::Publish { channel, client_msg_id, attempt, kind, attributes, body } => {
                let (oldest, after) = attempt.distances(*client_msg_id);
                Self::Publish(proto::Publish {
                    channel: channel.0.into(),
                    client_msg_id: client_msg_id.0,
                    kind: kind.0.into(),
                    body: body.clone(),
                    oldest,
                    after,
                    is_retry: attempt.is_retry,
                    attributes: attributes.as_ref().as_bytes().to_vec(),
                })
            }
            op => Self::Request(pack_op(op)),
        }
    }
}

impl TryFrom<proto::ToRouter> for ToRouter {
    type Error = DecodeError;

    fn try_from(message: proto::ToRouter) -> Result<Self, DecodeError> {
        let id = message.id;
        match known(message) {
            Err(DecodeError::Unknown(_)) => Ok(Self::Unknown { id }),
            result => result,
        }
    }
}

/// Converts a message; fails with [`DecodeError::Unknown`] if only newer programs know it.
fn known(message: proto::ToRouter) -> Result<ToRouter, DecodeError> {
    let proto::ToRouter { id, user, device, tenant, needs_consent, is_of_backend, grant, op } = message;
    // Protobuf skips unknown variants as if the field were absent.
    let op = match op.ok_or(DecodeError::Unknown("op"))? {
        RouterOp::Publish(publish) => publish.try_into()?,
        RouterOp::Request(bytes) => unpack(&bytes, Op::reader)?,
        RouterOp::Notice(bytes) => return ToRouter::unpack_notice(&bytes),
    };
    let tenant = Tenant(tenant);
    let user = UserId(user.into());
    let device = DeviceId(device);
    let grant = core::num::NonZeroU8::new(u8::try_from(grant).unwrap_or(u8::MAX));
    Ok(ToRouter::Request(Request { id, tenant, user, device, needs_consent, is_of_backend, grant, op }))
}

impl TryFrom<proto::Publish> for Op {
    type Error = DecodeError;

    fn try_from(publish: proto::Publish) -> Result<Self, DecodeError> {
        let client_msg_id = ClientMsgId(proto::number(publish.client_msg_id, "client_msg_id")?);
        let attempt = Attempt::from_distances(client_msg_id, publish.oldest, publish.after, publish.is_retry);
        Ok(Self::Publish {
            channel: ChannelId(publish.channel.into()),
            client_msg_id,
            attempt: attempt.ok_or(DecodeError::BadValue("oldest"))?,
            kind: proto::kind(publish.kind)?,
            attributes: AttributesRef::decode(&publish.attributes)?.into(),
            body: publish.body,
        })
    }
}

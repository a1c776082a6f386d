//! The layout of a send. It is written from borrowed parts.

use bytes::{BufMut, Bytes};
use throng_wire::attributes::APPLICATION_ATTRIBUTE_MIN;
use throng_wire::event::EventKind;
use throng_wire::ids::{ChannelId, ClientMsgId, DeviceId, Tenant, UserId};
use throng_wire::{Attempt, Attributes, AttributesRef};

use super::command::PUBLISH;
use super::{EntryBuilder, EntryError, FIRST_VERSION, Field, Publish};
use crate::codec::{Corrupt, Reader, put_bytes, put_var};
use crate::salt::Salt;

/// Whether this program knows a send of this kind with these attributes. A newer program may store others, and a replica
/// that refused such a send would differ from then on.
pub(crate) fn knows_content(kind: EventKind, attributes: AttributesRef<'_>) -> bool {
    match kind {
        EventKind::MESSAGE if attributes.iter().all(|(id, _)| id >= APPLICATION_ATTRIBUTE_MIN) => true,
        EventKind::JOINED | EventKind::LEFT => true, // refused at apply: only the server creates them
        EventKind::MESSAGE | EventKind::EDIT | EventKind::DELETE | EventKind::REACTION | EventKind::PIN => {
            attributes.are_supported()
        }
        _ => false,
    }
}

impl EntryBuilder {
    /// Adds a send.
    pub fn publish(
        &mut self,
        channel: ChannelId,
        (tenant, user): (Tenant, UserId),
        device: DeviceId,
        (id, attempt): (ClientMsgId, Attempt),
        salt: Salt,
        (kind, attributes, body): (EventKind, AttributesRef<'_>, &[u8]),
    ) {
        assert!(knows_content(kind, attributes), "the router refuses what this program does not know");
        let out = self.begin(PUBLISH, FIRST_VERSION);
        out.put_slice(&channel.0);
        put_var(out, u64::from(tenant.0));
        out.put_slice(&user.0);
        out.put_u64(device.0);
        put_var(out, id.0);
        let (oldest, after) = attempt.distances(id);
        out.put_u8(u8::from(attempt.is_retry));
        put_var(out, oldest);
        put_var(out, after);
        out.put_slice(&salt.0);
        out.put_u8(kind.0);
        put_bytes(out, attributes.as_bytes());
        put_bytes(out, body);
    }
}

impl Publish {
    pub(super) fn add_to(&self, entry: &mut EntryBuilder) {
        let sender = (self.tenant, self.user);
        let id = (self.client_msg_id, self.attempt);
        let content = (self.kind, self.attributes.as_ref(), &self.body[..]);
        entry.publish(self.channel, sender, self.device, id, self.salt, content);
    }

    pub(super) fn read(reader: &mut Reader<'_>) -> Result<Self, EntryError> {
        let channel = ChannelId(reader.array("publish.channel")?);
        let tenant = reader.tenant("publish.tenant")?;
        let user = UserId(reader.array("publish.user")?);
        let device = DeviceId(reader.u64("publish.device")?);
        let client_msg_id = ClientMsgId(reader.var("publish.id")?);
        let is_retry = reader.bool("publish.retry")?;
        let oldest = reader.var("publish.oldest")?;
        let after = reader.var("publish.after")?;
        let attempt = Attempt::from_distances(client_msg_id, oldest, after, is_retry);
        let attempt = attempt.ok_or(Corrupt("publish.oldest"))?;
        let salt = Salt(reader.array("publish.salt")?);
        let kind = EventKind(reader.u8("publish.kind")?);
        let attributes = Attributes::read(reader, "publish.attributes")?;
        // The body stays in the cache of recent events. A slice would keep its whole entry there, uncounted.
        let body = Bytes::copy_from_slice(reader.bytes("publish.body")?);
        if !knows_content(kind, attributes.as_ref()) {
            return Err(EntryError::UnknownContent);
        }
        Ok(Self { channel, tenant, user, device, client_msg_id, attempt, kind, salt, attributes, body })
    }
}

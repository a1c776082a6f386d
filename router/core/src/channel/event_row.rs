//! The row of an event.

use bytes::{BufMut, Bytes};
use throng_wire::attributes::Attributes;
use throng_wire::event::{Event, EventKind, Origin};
use throng_wire::ids::{ClientMsgId, DeviceId, MemberNo, Seq, ServerTs};

use super::chain::{Seal, StoredEvent};
use crate::codec::{Corrupt, Reader, put_bytes, put_var};
use crate::entry::Field;
use crate::salt::Salt;

/// First byte of the row.
const ROW_VERSION: u8 = 1;

/// Flag bits of an event row: which optional fields it has.
const ORIGIN: u8 = 1;
const ATTRIBUTES: u8 = 2;
const SALT: u8 = 4;
const SEAL: u8 = 8;

/// Appends an event row: version, kind, flags, sender, stamp, messages, the fields selected by the flags, then the
/// body.
pub(super) fn encode_event(stored: &StoredEvent, out: &mut impl BufMut) {
    let Event { seq: _, kind, sender, ts, origin, attributes, body } = &stored.event;
    let attributes = attributes.as_ref();
    let (sealed, seal) = match &stored.seal {
        Seal::Salt(Salt::NONE) => (0, None),
        Seal::Salt(Salt(salt)) => (SALT, Some(salt)),
        Seal::Erased(seal) => (SEAL, Some(seal)),
        Seal::Edited(seal) => (SALT | SEAL, Some(seal)),
    };
    out.put_u8(ROW_VERSION);
    out.put_u8(kind.0);
    let known = if origin.is_some() { ORIGIN } else { 0 };
    out.put_u8(known | if attributes.is_empty() { 0 } else { ATTRIBUTES } | sealed);
    put_var(out, u64::from(sender.0));
    put_var(out, ts.0);
    put_var(out, stored.messages);
    if let Some(origin) = origin {
        out.put_u64(origin.device.0);
        put_var(out, origin.client_msg_id.0);
    }
    if !attributes.is_empty() {
        put_bytes(out, attributes.as_bytes());
    }
    if let Some(seal) = seal {
        out.put_slice(seal);
    }
    out.put_slice(body);
}

/// Reads an event row; the body shares the row's memory.
pub(crate) fn decode_event(seq: Seq, row: &Bytes) -> Result<StoredEvent, Corrupt> {
    let mut reader = Reader::new(row);
    if reader.u8("event.version")? != ROW_VERSION {
        return Err(Corrupt("event.version"));
    }
    let kind = EventKind(reader.u8("event.kind")?);
    let flags = reader.u8("event.flags")?;
    if flags & !(ORIGIN | ATTRIBUTES | SALT | SEAL) != 0 {
        return Err(Corrupt("event.flags"));
    }
    let sender = u32::try_from(reader.var("event.sender")?).map_err(|_| Corrupt("event.sender"))?;
    let ts = ServerTs(reader.var("event.ts")?);
    let messages = reader.var("event.messages")?;
    let origin = match flags & ORIGIN {
        0 => None,
        _ => Some(Origin {
            device: DeviceId(reader.u64("event.device")?),
            client_msg_id: ClientMsgId(reader.var("event.id")?),
        }),
    };
    let attributes = match flags & ATTRIBUTES {
        0 => Attributes::NONE,
        _ => Attributes::read(&mut reader, "event.attributes")?,
    };
    let seal = match flags & (SALT | SEAL) {
        0 => Seal::Salt(Salt::NONE),
        SALT => Seal::Salt(Salt(reader.array("event.salt")?)),
        SEAL => Seal::Erased(reader.array("event.seal")?),
        _ => Seal::Edited(reader.array("event.seal")?),
    };
    let body = row.slice(reader.position()..);
    let event = Event { seq, kind, sender: MemberNo(sender), ts, origin, attributes, body };
    if messages < u64::from(event.counts_as_message()) {
        return Err(Corrupt("event.messages"));
    }
    Ok(StoredEvent { event, messages, seal })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn events_round_trip(
            seq in 1..u64::MAX, kind: u8, sender: u32, ts in 0..1u64 << 48, from: Option<(u64, u64)>, body: Vec<u8>,
            value: Option<Vec<u8>>, messages in 1..u64::MAX, seal: Option<([u8; 16], Option<bool>)>,
        ) {
            let origin = from.map(|(device, id)| Origin { device: DeviceId(device), client_msg_id: ClientMsgId(id) });
            let attributes = value.iter().map(|value| (64, &value[..]));
            let event = Event {
                seq: Seq(seq), kind: EventKind(kind), sender: MemberNo(sender), ts: ServerTs(ts), origin,
                attributes: Attributes::new(attributes).expect("short"), body: body.into(),
            };
            let seal = match seal {
                None => Seal::Salt(Salt::NONE),
                Some((bytes, None)) => Seal::Salt(Salt(bytes)),
                Some((bytes, Some(true))) => Seal::Erased(bytes),
                Some((bytes, Some(false))) => Seal::Edited(bytes),
            };
            let stored = StoredEvent { event, messages, seal };
            let mut row = Vec::new();
            encode_event(&stored, &mut row);
            prop_assert_eq!(decode_event(Seq(seq), &row.into()), Ok(stored));
        }
    }
}

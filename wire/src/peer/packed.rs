//! Requests, answers and notices in the layout of frames, inside a protobuf envelope.
//!
//! Like frames, they can grow at their end (SPEC W-FRAME-8).

use core::net::SocketAddr;

use bytes::{Bytes, BytesMut};

use super::proto;
use crate::error::DecodeError;
use crate::frame::codec::{Decoder, head};
use crate::frame::fields::Writer;
use crate::frame::layout::{AtMost, Layout, simple};
use crate::ids::{NodeId, ShardId};
use crate::limits::*;
use crate::link::{Answer, Op, ToGateway, ToRouter};

/// Room for a message without lists.
pub(super) const SMALL: usize = 64;

pub(super) fn pack_op(op: &Op) -> Bytes {
    pack([op.info().number, op.flags()], op.size(), |out| op.write(out))
}

pub(super) fn pack_answer(answer: &Answer) -> Bytes {
    pack([answer.id().0, answer.flags()], answer.size(), |out| answer.write(out))
}

fn pack(head: [u8; 2], size: usize, write: impl FnOnce(&mut BytesMut)) -> Bytes {
    let mut out = BytesMut::with_capacity(head.len() + size);
    out.raw(&head);
    write(&mut out);
    out.freeze()
}

/// Decodes a request or an answer. If that fails, a newer program may have used a new number, flag or value. Only this
/// request is refused then, and the link stays.
pub(super) fn unpack<T>(bytes: &[u8], reader: fn(u8) -> Option<Decoder<T>>) -> Result<T, DecodeError> {
    let value = head(bytes).ok().and_then(|(number, flags, fields)| reader(number)?(flags, fields).ok());
    value.ok_or(DecodeError::Unknown("request"))
}

/// Numbers the variants of an enum that are notices, and lists their fields as [`crate::frame::layout::layout!`] does.
macro_rules! notices {
    ($type:ident $(except $others:pat)?, $($number:literal $variant:ident { $($field:ident $(as $form:ty)?),* })*) => {
        const _: () = {
            use bytes::{Bytes, BytesMut};
            use $crate::error::DecodeError;
            use $crate::frame::fields::{Reader, Writer};
            use $crate::frame::layout::{Form, form};

            impl $type {
                /// Returns `None` for a message that has its own form.
                pub(super) fn pack_notice(&self) -> Option<Bytes> {
                    match self {
                        $(Self::$variant { $($field),* } => {
                            let mut out = BytesMut::with_capacity($crate::peer::packed::SMALL);
                            out.byte($number);
                            $(<form!($($form)?)>::write($field, &mut out);)*
                            Some(out.freeze())
                        })*
                        $($others => None,)?
                    }
                }

                pub(super) fn unpack_notice(bytes: &[u8]) -> Result<Self, DecodeError> {
                    let fields = &mut Reader::new(bytes);
                    match fields.byte()? {
                        $($number => Ok(Self::$variant {
                            $($field: <form!($($form)?)>::read(0, fields, stringify!($field))?),*
                        }),)*
                        _ => Err(DecodeError::Unknown("notice")),
                    }
                }
            }
        };
    };
}
pub(super) use notices;

notices! {
    ToRouter except Self::Request(_) | Self::Unknown { .. },
    1 Unsubscribe { channel }
    2 Unregister { tenant, user, session, is_final }
    3 Typing { tenant, user, channel, has_stopped }
    4 Presence { tenant, users as AtMost<PEER_PRESENCES_MAX> }
    5 Report { report, wants_list }
    6 Audience { channel, online }
    7 SharePresence { process }
    20 PushOffer {}
    21 Push { report }
}

notices! {
    ToGateway except Self::Reply(_) | Self::Timing(_) | Self::Deliver { .. } | Self::Unknown,
    1 Lagged { channel, head }
    2 Withheld { channel, seq }
    3 Hint { session, channel, head, user_seq }
    4 ReadUpdate { session, entry }
    5 Typing { channel, members as AtMost<TYPING_MEMBERS_MAX> }
    6 SeenBy { channel, marks as AtMost<READERS_MAX> }
    7 Presence { tenant, users as AtMost<PEER_PRESENCES_MAX> }
    8 ReadsHidden { session, is_hidden }
    9 Blockers { session, users as AtMost<BLOCKERS_MAX> }
    10 LoggedOut { session, revocation }
    11 Evicted { session }
    12 Leads { shards as AtMost<PEER_ROWS_MAX> }
    13 Nodes { nodes as AtMost<PEER_NODES_MAX> }
    14 Gateways { gateways as AtMost<GATEWAYS_MAX> }
    15 Counted { channel, seq, count }
    16 Audience { summary, is_news }
    17 Signal { session, signal }
    18 SharedPresence { tenant, users as AtMost<PEER_PRESENCES_MAX> }
    19 PresenceGap {}
    20 Push { notice }
}

simple! {
    ShardId: 1, |shard, out| shard.0.write(out), |fields| proto::shard(fields.u32("shard")?);
    NodeId: 8, |node, out| out.u64(node.0), |fields| fields.u64().map(NodeId);

    SocketAddr: 1, |address, out| out.text(&address.to_string()), |fields| {
        fields.text(TEXT_MAX, "address")?.parse().map_err(|_| DecodeError::BadValue("address"))
    };

    (ShardId, Option<NodeId>, u64): 10, |lead, out| {
        (lead.0, lead.1).write(out);
        out.u64(lead.2);
    }, |fields| Ok((ShardId::read(0, fields)?, Layout::read(0, fields)?, fields.u64()?));
}

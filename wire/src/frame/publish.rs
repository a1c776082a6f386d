//! PUBLISH and ACK.

use super::event::{
    FLAG_ATTRIBUTES, KIND_MASK, attributes_flag, kind_flags, read_attributes, read_kind, write_attributes,
    write_kind,
};
use super::fields::{Reader, Writer};
use super::layout::{Layout, layout};
use crate::attempt::Attempt;
use crate::attributes::AttributesRef;
use crate::error::DecodeError;
use crate::event::EventKind;
use crate::ids::{ChannelId, ClientMsgId, Seq, ServerTs};

/// PUBLISH: a send. Answered by ACK, or by ERROR with the same channel and client_msg_id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Publish<'a> {
    /// The target channel.
    pub channel: ChannelId,
    /// The id that the client gave the send; rises per device.
    pub client_msg_id: ClientMsgId,
    /// How this attempt relates to the device's other sends.
    pub attempt: Attempt,
    /// The kind of event. [`crate::Action::read`] tells what the send asks for.
    pub kind: EventKind,
    /// The part of the content that servers may read.
    pub attributes: AttributesRef<'a>,
    /// The content.
    pub body: &'a [u8],
}

/// ACK: the send is synced to disk on a majority of replicas and has its final number (contract C2).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ack {
    /// The channel of the send.
    pub channel: ChannelId,
    /// The id that the client gave the send.
    pub client_msg_id: ClientMsgId,
    /// Its number in the channel.
    pub seq: Seq,
    /// Time stamp of the shard.
    pub ts: ServerTs,
    /// Whether an earlier attempt had stored the send; `seq` is then the original number.
    pub duplicate: bool,
}

layout! {
    /// A shard's answer to a send, which the gateway turns into ACK.
    #[derive(Copy)]
    pub struct Published {
        seq: Seq,
        ts: ServerTs,
        /// Whether an earlier attempt had stored the send.
        duplicate: bool,
    }
}

/// PUBLISH: an earlier attempt may have been stored.
const FLAG_TRY: u8 = 0x20;

/// PUBLISH: the field `after` is present.
const FLAG_ORDERED: u8 = 0x40;

impl<'a> Layout<'a> for Publish<'a> {
    const FLAGS: u8 = KIND_MASK | FLAG_ATTRIBUTES | FLAG_TRY | FLAG_ORDERED;

    fn flags(&self) -> u8 {
        let retry = if self.attempt.is_retry { FLAG_TRY } else { 0 };
        let ordered = if self.attempt.after.is_some() { FLAG_ORDERED } else { 0 };
        kind_flags(self.kind) | attributes_flag(self.attributes) | retry | ordered
    }

    fn write(&self, out: &mut impl Writer) {
        write_kind(self.kind, out);
        out.raw(&self.channel.0);
        out.varint(self.client_msg_id.0);
        let (oldest, after) = self.attempt.distances(self.client_msg_id);
        out.varint(oldest);
        if self.attempt.after.is_some() {
            out.varint(after);
        }
        write_attributes(self.attributes, out);
        out.raw(self.body);
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        let kind = read_kind(flags, fields)?;
        let channel = fields.channel()?;
        let client_msg_id = fields.client_msg_id()?;
        let oldest = fields.varint()?;
        let after = match flags & FLAG_ORDERED {
            0 => 0,
            _ => Some(fields.varint()?).filter(|&after| after > 0).ok_or(DecodeError::BadValue("after"))?,
        };
        let attempt = Attempt::from_distances(client_msg_id, oldest, after, flags & FLAG_TRY != 0);
        let attempt = attempt.ok_or(DecodeError::BadValue("oldest"))?;
        let attributes = read_attributes(flags, fields)?;
        Ok(Self { channel, client_msg_id, attempt, kind, attributes, body: fields.rest() })
    }
}

/// ACK: an earlier attempt had stored the send.
const FLAG_DUPLICATE: u8 = 0x01;

impl<'a> Layout<'a> for Ack {
    const FLAGS: u8 = FLAG_DUPLICATE;

    fn flags(&self) -> u8 {
        if self.duplicate { FLAG_DUPLICATE } else { 0 }
    }

    fn write(&self, out: &mut impl Writer) {
        out.raw(&self.channel.0);
        out.varint(self.client_msg_id.0);
        out.varint(self.seq.0);
        out.u48(self.ts.0);
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            channel: fields.channel()?,
            client_msg_id: fields.client_msg_id()?,
            seq: fields.seq()?,
            ts: fields.ts()?,
            duplicate: flags & FLAG_DUPLICATE != 0,
        })
    }
}

//! Peer frames: messages between the processes of a cluster over the peer port.
//!
//! ```text
//!   length: varint │ type: 0x80… │ flags: 0 │ protobuf, delimited by lengths where there are several messages
//! ```
//!
//! The framing is the same as for client frames. The payload is protobuf, so that fields can be added while different
//! versions run together. Requests, answers and notices keep the layout of frames inside it (`packed.rs`).
//!
//! The prost types are private, and [`PeerFrame::decode`] returns only checked values. No later stage therefore gets a
//! number that cannot be sent on to a client. Raft messages have separate types, which `storage-core` converts to those
//! of the raft crate, so that crate's parser never processes bytes from the network.

mod hello;
mod packed;
mod proto;
mod push;
mod raft;
mod router;
mod snapshot;
mod to_gateway;
mod to_router;

use bytes::{Buf, BufMut, BytesMut};
use prost::Message;

pub use hello::{PeerHello, PeerRefused, PeerRole, PeerVersions};
pub use raft::{RaftBatch, RaftEntry, RaftMessage};
pub use router::{
    Admission, ChannelHead, Decision, InboxRow, Joined, OwnRun, ReaderMark, Retraction, RouterMessage,
    Shared, Subject, ThreadReply,
};
pub use snapshot::{RaftConf, SnapshotMessage, SnapshotRow};

use crate::error::DecodeError;
use crate::limits::PEER_BATCH_MESSAGES_MAX;
use crate::link::{ToGateway, ToRouter};
use crate::varint;

const HELLO: u8 = 0x80;
const HELLO_ACK: u8 = 0x81;
const REFUSED: u8 = 0x82;
const PING: u8 = 0x83;
const PONG: u8 = 0x84;
const RAFT: u8 = 0x90;
const TO_ROUTER: u8 = 0x91;
const TO_GATEWAY: u8 = 0x92;
const ROUTER: u8 = 0x93;
const SNAPSHOT: u8 = 0x94;

/// One frame between processes of a cluster.
#[derive(Clone, Debug, PartialEq)]
pub enum PeerFrame {
    /// First frame of the side that connected.
    Hello(PeerHello),
    /// First frame of the side that accepted the connection, if the hello is valid.
    HelloAck(PeerHello),
    /// The hello is not acceptable; the link is closed after this frame.
    Refused(PeerRefused),
    /// Checks the link; answered by [`PeerFrame::Pong`].
    Ping(u64),
    /// Answer to [`PeerFrame::Ping`], with the sender's trusted time in Unix milliseconds, or 0 if it has none.
    /// The highest bit is set if that time is not confirmed.
    Pong(u64),
    /// Raft messages of all groups for one node.
    Raft(RaftBatch),
    /// Gateway to router, in order.
    ToRouter(Vec<ToRouter>),
    /// Router to gateway, in order.
    ToGateway(Vec<ToGateway>),
    /// Router to router.
    Router(RouterMessage),
    /// Part of a snapshot transfer.
    Snapshot(SnapshotMessage),
}

impl PeerFrame {
    /// Appends the frame, including its length.
    pub fn encode(&self, out: &mut BytesMut) {
        match self {
            Self::Hello(hello) => one(HELLO, &proto::Hello::from(hello), out),
            Self::HelloAck(hello) => one(HELLO_ACK, &proto::Hello::from(hello), out),
            Self::Refused(refused) => one(REFUSED, &proto::Refused::from(refused), out),
            Self::Ping(nonce) => one(PING, &proto::Nonce { nonce: *nonce }, out),
            Self::Pong(nonce) => one(PONG, &proto::Nonce { nonce: *nonce }, out),
            Self::Raft(batch) => many::<proto::Raft, _>(RAFT, &batch.messages, out),
            Self::ToRouter(batch) => many::<proto::ToRouter, _>(TO_ROUTER, batch, out),
            Self::ToGateway(batch) => many::<proto::ToGateway, _>(TO_GATEWAY, batch, out),
            Self::Router(message) => one(ROUTER, &proto::Router { notice: message.pack_notice() }, out),
            Self::Snapshot(message) => one(SNAPSHOT, &proto::Snapshot::from(message), out),
        }
    }

    /// Decodes a payload (the bytes after the length field). Returns `None` if only newer programs know the frame or
    /// the message in it; skip such a frame. Unknown messages between gateways and routers are returned, because
    /// requests among them must be answered ([`ToRouter::Unknown`], [`ToGateway::Unknown`]).
    ///
    /// Bodies share the memory of a [`bytes::Bytes`] payload. From a `&[u8]`, each body is copied to separate memory,
    /// which is better for bodies that are kept: a shared body keeps its whole batch in memory.
    ///
    /// # Errors
    /// [`DecodeError`]; the link is closed.
    pub fn decode(mut payload: impl Buf) -> Result<Option<Self>, DecodeError> {
        if payload.remaining() < 2 {
            return Err(DecodeError::ShortFrame);
        }
        let type_ = payload.get_u8();
        let flags = payload.get_u8();
        if flags != 0 {
            return Err(DecodeError::BadFlags(flags));
        }
        Ok(Some(match type_ {
            HELLO => Self::Hello(read::<proto::Hello>(payload)?.try_into()?),
            HELLO_ACK => Self::HelloAck(read::<proto::Hello>(payload)?.try_into()?),
            REFUSED => Self::Refused(read::<proto::Refused>(payload)?.try_into()?),
            PING => Self::Ping(read::<proto::Nonce>(payload)?.nonce),
            PONG => Self::Pong(read::<proto::Nonce>(payload)?.nonce),
            RAFT => Self::Raft(RaftBatch { messages: read_many::<proto::Raft, _>(payload)? }),
            TO_ROUTER => Self::ToRouter(read_many::<proto::ToRouter, _>(payload)?),
            TO_GATEWAY => Self::ToGateway(read_many::<proto::ToGateway, _>(payload)?),
            ROUTER => {
                match read::<proto::Router>(payload)?.notice.as_deref().map(RouterMessage::unpack_notice) {
                    None | Some(Err(DecodeError::Unknown(_))) => return Ok(None),
                    Some(message) => Self::Router(message?),
                }
            }
            SNAPSHOT => match read::<proto::Snapshot>(payload)?.try_into() {
                Err(DecodeError::Unknown(_)) => return Ok(None),
                message => Self::Snapshot(message?),
            },
            0 => return Err(DecodeError::TypeZero),
            _ => return Ok(None),
        }))
    }
}

/// Appends the head of a frame, and returns the place for its fields. Writing to a slice is faster: `BytesMut` calls
/// `memcpy` even for one byte.
fn head(type_: u8, fields_len: usize, out: &mut BytesMut) -> &mut [u8] {
    let length = 2 + fields_len;
    out.reserve(varint::len(length as u64) + length);
    varint::encode(length as u64, out);
    out.put_u8(type_);
    out.put_u8(0);
    let start = out.len();
    out.resize(start + fields_len, 0);
    &mut out[start..]
}

/// A frame with one message.
fn one(type_: u8, message: &impl Message, out: &mut BytesMut) {
    message.encode_raw(&mut head(type_, message.encoded_len(), out));
}

/// A frame with any number of messages, each after its length. This is protobuf's usual way of streaming: a batch can
/// be read message by message instead of being collected twice.
fn many<'a, P: Message + From<&'a T>, T>(type_: u8, batch: &'a [T], out: &mut BytesMut) {
    assert!(batch.len() <= PEER_BATCH_MESSAGES_MAX, "senders cut batches");
    let messages: Vec<(usize, P)> = batch
        .iter()
        .map(|value| {
            let message = P::from(value);
            (message.encoded_len(), message)
        })
        .collect();
    let fields_len = messages.iter().map(|(len, _)| prost::length_delimiter_len(*len) + len).sum();
    let mut fields = head(type_, fields_len, out);
    for (len, message) in &messages {
        prost::encoding::encode_varint(*len as u64, &mut fields);
        message.encode_raw(&mut fields);
    }
}

fn read<P: Message + Default>(payload: impl Buf) -> Result<P, DecodeError> {
    P::decode(payload).map_err(|_| DecodeError::Protobuf)
}

fn read_many<P, T>(mut payload: impl Buf) -> Result<Vec<T>, DecodeError>
where
    P: Message + Default,
    T: TryFrom<P, Error = DecodeError>,
{
    let mut batch = Vec::new();
    while payload.has_remaining() {
        if batch.len() == PEER_BATCH_MESSAGES_MAX {
            return Err(DecodeError::OverLimit("batch", PEER_BATCH_MESSAGES_MAX));
        }
        let message = P::decode_length_delimited(&mut payload).map_err(|_| DecodeError::Protobuf)?;
        batch.push(message.try_into()?);
    }
    Ok(batch)
}

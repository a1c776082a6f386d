//! Messages from newer programs. An unknown message never closes the link.

use bytes::{BufMut, BytesMut};
use proptest::collection::vec;
use proptest::prelude::*;
use prost::encoding::{WireType, encode_key, encode_varint};
use throng_wire::link::{Refusal, Reply, SessionRef, ToGateway, ToRouter};
use throng_wire::peer::{PeerHello, PeerRole, PeerVersions};
use throng_wire::{Code, Epoch, PeerFrame, Tenant, UserId};

const TO_ROUTER: u8 = 0x91;
const TO_GATEWAY: u8 = 0x92;
const ROUTER: u8 = 0x93;
const SNAPSHOT: u8 = 0x94;

/// A protobuf field with a number that no message of this program uses.
fn unknown_field() -> impl Strategy<Value = Vec<u8>> {
    (100u32..10_000, any::<u64>(), vec(any::<u8>(), 0..40), 0..4).prop_map(|(tag, number, bytes, kind)| {
        let mut out = Vec::new();
        match kind {
            0 => {
                encode_key(tag, WireType::Varint, &mut out);
                encode_varint(number, &mut out);
            }
            1 => {
                encode_key(tag, WireType::SixtyFourBit, &mut out);
                out.put_u64_le(number);
            }
            2 => {
                encode_key(tag, WireType::ThirtyTwoBit, &mut out);
                out.put_u32_le(number as u32);
            }
            _ => {
                encode_key(tag, WireType::LengthDelimited, &mut out);
                encode_varint(bytes.len() as u64, &mut out);
                out.put_slice(&bytes);
            }
        }
        out
    })
}

/// A message between gateway and router whose variant is the unknown field, preceded by its length.
fn message(id: u64, unknown: &[u8]) -> Vec<u8> {
    let mut fields = Vec::new();
    encode_key(1, WireType::Varint, &mut fields);
    encode_varint(id, &mut fields);
    fields.extend_from_slice(unknown);
    let mut out = Vec::new();
    encode_varint(fields.len() as u64, &mut out);
    [out, fields].concat()
}

/// A frame's payload: type, flags, fields.
fn payload(type_: u8, fields: &[u8]) -> Vec<u8> {
    [&[type_, 0], fields].concat()
}

/// The fields of a frame that this program encodes.
fn fields_of(frame: &PeerFrame) -> Vec<u8> {
    let mut out = BytesMut::new();
    frame.encode(&mut out);
    assert!(out[0] < 64, "the length takes one byte");
    out[3..].to_vec()
}

proptest! {
    #[test]
    fn unknown_requests_are_answered_and_notices_skipped(id in 0u64..1 << 40, unknown in unknown_field()) {
        let tenant = Tenant(0);
        let user = UserId([7; 16]);
        let session = SessionRef(3);
        let known = ToRouter::Unregister { tenant, user, session, is_final: true };
        let after = fields_of(&PeerFrame::ToRouter(vec![known.clone()]));
        let frame = payload(TO_ROUTER, &[message(id, &unknown), after].concat());
        let expected = PeerFrame::ToRouter(vec![ToRouter::Unknown { id }, known]);
        prop_assert_eq!(PeerFrame::decode(&frame[..]), Ok(Some(expected)));
    }

    #[test]
    fn unknown_answers_are_refusals_and_pushes_skipped(id in 0u64..1 << 40, unknown in unknown_field()) {
        let known = ToGateway::Leads { shards: Vec::new() };
        let after = fields_of(&PeerFrame::ToGateway(vec![known.clone()]));
        let frame = payload(TO_GATEWAY, &[message(id, &unknown), after].concat());
        let refusal = Refusal::new(Code::UNSUPPORTED, 0);
        let first = match id {
            0 => ToGateway::Unknown,
            _ => ToGateway::Reply(Reply { id, result: Err(refusal) }),
        };
        prop_assert_eq!(PeerFrame::decode(&frame[..]), Ok(Some(PeerFrame::ToGateway(vec![first, known]))));
    }

    #[test]
    fn unknown_messages_between_nodes_and_unknown_frames_are_skipped(
        unknown in unknown_field(), type_ in 0x95u8.., fields in vec(any::<u8>(), 0..40),
    ) {
        prop_assert_eq!(PeerFrame::decode(&payload(ROUTER, &unknown)[..]), Ok(None));
        prop_assert_eq!(PeerFrame::decode(&payload(SNAPSHOT, &unknown)[..]), Ok(None));
        prop_assert_eq!(PeerFrame::decode(&payload(type_, &fields)[..]), Ok(None));
    }

    #[test]
    fn an_unknown_variant_inside_a_request_makes_the_request_unknown(id in 1u64..1 << 40, unknown in unknown_field()) {
        const REQUEST: u32 = 11;
        let mut fetch = Vec::new();
        encode_key(REQUEST, WireType::LengthDelimited, &mut fetch);
        // A FETCH of ten events with an unknown variant of freshness.
        let fields = [&[0x10, 0x03][..], &[7; 16], &[0, 1, 10], &unknown].concat();
        encode_varint(fields.len() as u64, &mut fetch);
        fetch.extend_from_slice(&fields);
        let frame = payload(TO_ROUTER, &message(id, &fetch));
        let expected = PeerFrame::ToRouter(vec![ToRouter::Unknown { id }]);
        prop_assert_eq!(PeerFrame::decode(&frame[..]), Ok(Some(expected)));
    }

    #[test]
    fn a_hello_of_an_unknown_role_can_be_refused(unknown in unknown_field()) {
        let hello = PeerFrame::Hello(PeerHello {
            versions: PeerVersions { min: 1, max: 7 },
            role: PeerRole::Unknown,
            cluster: [0; 16],
            shards: 8,
            epoch: Epoch(1),
            node_name: String::new(),
            founded: None,
            address: None,
            first_shard: throng_wire::ShardId(0),
        });
        let frame = payload(0x80, &[fields_of(&hello), unknown].concat());
        prop_assert_eq!(PeerFrame::decode(&frame[..]), Ok(Some(hello)));
    }
}

#[test]
fn a_link_uses_the_newest_version_that_both_ends_speak() {
    let speaks = |min, max| PeerVersions { min, max };
    for (ours, theirs, used) in [
        (speaks(1, 1), speaks(1, 1), Some(1)),
        (speaks(1, 3), speaks(2, 5), Some(3)),
        (speaks(1, 3), speaks(1, 1), Some(1)),
        (speaks(1, 1), speaks(2, 3), None),
        (speaks(4, 5), speaks(2, 3), None),
    ] {
        assert_eq!(ours.negotiate(theirs), used, "{ours} and {theirs}");
        assert_eq!(theirs.negotiate(ours), used, "{theirs} and {ours}");
    }
}

//! Transport parameters for which quinn-proto has no setting.

use quinn_proto::VarInt;
use quinn_proto::coding::Codec as _;
use quinn_proto::transport_parameters::TransportParameters;

use crate::limits::QUIC_ACK_DELAY_MAX_MS;

/// `max_ack_delay` (RFC 9000 §18.2).
const ACK_DELAY: VarInt = VarInt::from_u32(0x0b);

/// `active_connection_id_limit`: how many ids a peer is willing to store (RFC 9000 §18.2).
const ID_LIMIT: VarInt = VarInt::from_u32(0x0e);

/// Number of ids that a peer has at a time: the one in use, and one for when its address changes (RFC 9000 §9.5), after
/// which it gets another. quinn-proto issues as many as the peer can store, usually five, and keeps each in two maps,
/// which takes 300 bytes more per connection.
const IDS: u8 = 2;

/// Encodes our own parameters, and adds the delay of ACKs. quinn-proto leaves that out, because it has the default.
pub(super) fn encode(parameters: &TransportParameters) -> Vec<u8> {
    let mut delay = Vec::new();
    VarInt::from_u32(QUIC_ACK_DELAY_MAX_MS).encode(&mut delay);
    let mut bytes = Vec::new();
    parameters.write(&mut bytes);
    ACK_DELAY.encode(&mut bytes);
    VarInt::from_u32(delay.len() as u32).encode(&mut bytes);
    bytes.extend(delay);
    bytes
}

/// Returns a peer's transport parameters with the limit lowered to [`IDS`].
pub(super) fn with_fewer_ids(parameters: &[u8]) -> Vec<u8> {
    let mut changed = parameters.to_vec();
    let mut rest = parameters;
    // Leave malformed parameters as they are: quinn-proto reports the error.
    while let (Ok(id), Ok(len)) = (VarInt::decode(&mut rest), VarInt::decode(&mut rest)) {
        let start = parameters.len() - rest.len();
        let Some((mut value, behind)) = rest.split_at_checked(len.into_inner() as usize) else { break };
        let place = start..start + value.len();
        if id == ID_LIMIT && VarInt::decode(&mut value).is_ok_and(|limit| limit > IDS.into()) {
            // The first two bits of a varint encode its length, which stays the same.
            let place = &mut changed[place];
            place[0] &= 0b1100_0000;
            place[1..].fill(0);
            place[place.len() - 1] |= IDS;
        }
        rest = behind;
    }
    changed
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_peer_gets_two_ids_whatever_it_requests() {
        let idle = [1, 2, 0x40, 0x64];
        for (wanted, given) in [
            (&[5][..], &[2][..]),
            (&[0x40, 5], &[0x40, 2]),
            (&[0x80, 0, 1, 0], &[0x80, 0, 0, 2]),
            (&[2], &[2]),
            (&[1], &[1]), // an error, left for quinn-proto to report
            (&[], &[]),
        ] {
            let parameters = |limit: &[u8]| [&idle[..], &[0x0e, limit.len() as u8], limit, &idle].concat();
            assert_eq!(with_fewer_ids(&parameters(wanted)), parameters(given));
        }
        for damaged in [&[0x0e, 9, 5][..], &[0x0e], &[0xff], &[]] {
            assert_eq!(with_fewer_ids(damaged), damaged);
        }
    }
}

//! The parts of MLS messages (RFC 9420 §6) that can be read without keys (SPEC §22).

use crate::attributes::{AttributesRef, FILES, MENTIONS, SILENT, TARGET, THREAD};
use crate::ids::{ChannelId, UserId};
use crate::varint;

/// The version and the wire format of an `MLSMessage`. The last two also name cipher suite 1.
const PUBLIC_MESSAGE: &[u8] = &[0, 1, 0, 1];
const PRIVATE_MESSAGE: &[u8] = &[0, 1, 0, 2];
const WELCOME: &[u8] = &[0, 1, 0, 3, 0, 1];
const KEY_PACKAGE: &[u8] = &[0, 1, 0, 5, 0, 1, 0, 1];

const BASIC_CREDENTIAL: &[u8] = &[0, 1];
const APPLICATION: u8 = 1;

/// The id of the MLS group with which a reset ends this key epoch (SPEC W-KEY-2).
pub fn group_id(channel: &ChannelId, key_epoch: u64) -> Vec<u8> {
    [&channel.0[..], &key_epoch.to_be_bytes()].concat()
}

/// The key epoch that an epoch of an MLS group stands for; `None` if the group is not one of this channel.
pub fn key_epoch(channel: &ChannelId, group_id: &[u8], epoch: u64) -> Option<u64> {
    u64::from_be_bytes(group_id.strip_prefix(&channel.0)?.try_into().ok()?).checked_add(epoch)
}

/// The key epoch of an encrypted body; `None` if it is not an application message of this channel (SPEC W-KEY-3).
pub fn key_epoch_of(channel: &ChannelId, body: &[u8]) -> Option<u64> {
    let (key_epoch, rest) = framed(channel, body.strip_prefix(PRIVATE_MESSAGE)?)?;
    (rest.first() == Some(&APPLICATION)).then_some(key_epoch)
}

/// The `authenticated_data` of an encrypted body, which is the envelope of SPEC W-KEY-3.
pub fn envelope_of<'a>(channel: &ChannelId, body: &'a [u8]) -> Option<&'a [u8]> {
    let (_, rest) = framed(channel, body.strip_prefix(PRIVATE_MESSAGE)?)?;
    vector(&mut rest.strip_prefix(&[APPLICATION])?)
}

/// The bytes that a user key signs to certify a device (SPEC W-KEY-9).
pub fn signed_device(user: UserId, signature_key: &[u8], name: &[u8]) -> Vec<u8> {
    [b"throng device\0", &user.0[..], signature_key, name].concat()
}

/// The bytes that a device signs to append a segment to the archive (SPEC W-KEY-14).
pub fn signed_segment(segment: &[u8]) -> Vec<u8> {
    [b"throng segment\0", segment].concat()
}

/// Whether attributes have only what servers need: no quote, no description of a file, and nothing of the application.
pub fn are_bare(attributes: AttributesRef<'_>) -> bool {
    attributes.iter().all(|(id, value)| match id {
        FILES => value.len() == 17 * attributes.blobs().count(),
        id => matches!(id, TARGET | THREAD | MENTIONS | SILENT),
    })
}

/// Whether the data of a commit begins with a `PublicMessage` of this key epoch, or for a reset with a Welcome.
pub(crate) fn begins_commit(channel: &ChannelId, key_epoch: u64, is_reset: bool, data: &[u8]) -> bool {
    if is_reset {
        return data.is_empty() || data.starts_with(WELCOME);
    }
    let named = data.strip_prefix(PUBLIC_MESSAGE).and_then(|rest| framed(channel, rest));
    key_epoch > 0 && named.is_some_and(|(named, _)| named == key_epoch)
}

/// The short name of a device's signature key: its first 30 bits.
pub fn key_id(signature_key: &[u8]) -> u32 {
    signature_key.first_chunk().map_or(0, |first| u32::from_be_bytes(*first) >> 2)
}

/// Whose a key package says that it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Owner<'a> {
    pub user: UserId,
    pub user_key: [u8; 32],
    pub signature_key: [u8; 32],
    /// The rest of the credential: the user key's signature, followed by the device's name.
    pub proof: &'a [u8],
}

impl<'a> Owner<'a> {
    /// `None` if the package does not have the form of SPEC W-KEY-10.
    pub fn of(package: &'a [u8]) -> Option<Self> {
        let mut rest = package.strip_prefix(KEY_PACKAGE)?;
        let [_init_key, _encryption_key, signature_key] = [(); 3].map(|()| vector(&mut rest));
        let mut credential = rest.strip_prefix(BASIC_CREDENTIAL)?;
        let (user, identity) = vector(&mut credential)?.split_first_chunk()?;
        let (&user_key, proof) = identity.split_first_chunk()?;
        let signature_key = signature_key?.try_into().ok()?;
        Some(Self { user: UserId(*user), user_key, signature_key, proof })
    }
}

/// Reads group id and epoch.
fn framed<'a>(channel: &ChannelId, mut rest: &'a [u8]) -> Option<(u64, &'a [u8])> {
    let group_id = vector(&mut rest)?;
    let (epoch, rest) = rest.split_first_chunk()?;
    Some((key_epoch(channel, group_id, u64::from_be_bytes(*epoch))?, rest))
}

/// Takes a vector from the front. Its length has the form of our varints (RFC 9420 §2.1.2).
fn vector<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = usize::try_from(varint::decode(rest).ok()?).ok()?;
    let value;
    (value, *rest) = rest.split_at_checked(length)?;
    Some(value)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn any_bytes_after_a_header_can_be_read(rest in prop::collection::vec(0..34u8, 0..150)) {
            let _ = Owner::of(&[KEY_PACKAGE, &rest].concat());
            let _ = key_epoch_of(&ChannelId::NIL, &[PRIVATE_MESSAGE, &[24], &[0; 16], &rest].concat());
            let _ = envelope_of(&ChannelId::NIL, &[PRIVATE_MESSAGE, &[24], &[0; 32], &[1], &rest].concat());
        }
    }
}

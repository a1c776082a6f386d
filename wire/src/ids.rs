//! Identifiers and counters. Each has its own type so that they cannot be mixed up.

use core::fmt;
use core::str::FromStr;

use sha2::{Digest, Sha256};

/// Slots that channel and user ids hash to. A shard owns a contiguous range of them.
pub const SLOTS: u32 = 1 << 16;

macro_rules! id128 {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
        pub struct $name(pub [u8; 16]);

        impl $name {
            /// Size on the wire in bytes.
            pub const LEN: usize = 16;

            /// The all-zero id, which identifies nothing.
            pub const NIL: Self = Self([0; 16]);

            /// The slot that this id hashes to.
            pub fn slot(&self) -> Slot {
                slot_of(&self.0)
            }
        }

        text_form!($name);
    };
}

/// The text form of an id (SPEC W-ID-4): its bytes as lower-case hexadecimal digits.
macro_rules! text_form {
    ($name:ident) => {
        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, concat!(stringify!($name), "({})"), self)
            }
        }

        impl FromStr for $name {
            type Err = ParseIdError;

            fn from_str(text: &str) -> Result<Self, ParseIdError> {
                parse(text).map(Self)
            }
        }
    };
}

macro_rules! number {
    ($(#[$doc:meta])* $name:ident($inner:ty)) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
        pub struct $name(pub $inner);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, concat!(stringify!($name), "({})"), self.0)
            }
        }
    };
}

id128! {
    /// A channel id. For a direct channel it is computed by [`ChannelId::direct`]; for other channels, the creator
    /// makes it with [`ChannelId::group`].
    ChannelId
}

id128! {
    /// A user id, computed by [`UserId::of`] from the token's issuer and subject.
    UserId
}

id128! {
    /// The id of an uploaded file within its channel. The HTTP service draws it.
    BlobId
}

impl BlobId {
    /// An id that begins with the size of its blob, so that a shard can count sizes without a row for each blob.
    pub fn new(bytes: u64, mut random: [u8; 16]) -> Self {
        random[..4].copy_from_slice(&u32::try_from(bytes.div_ceil(1_000)).unwrap_or(u32::MAX).to_be_bytes());
        Self(random)
    }

    /// The size of the blob, rounded up.
    pub fn kilobytes(self) -> u64 {
        u32::from_be_bytes([self.0[0], self.0[1], self.0[2], self.0[3]]).into()
    }
}

/// The text form of a cluster id. Elsewhere the id is a plain 16-byte array, because it is only compared and never
/// looked up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct ClusterId(pub [u8; 16]);

text_form!(ClusterId);

/// A user's device. The client draws the id, and its token contains it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct DeviceId(pub u64);

impl fmt::Display for DeviceId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

impl fmt::Debug for DeviceId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "DeviceId({self})")
    }
}

impl FromStr for DeviceId {
    type Err = ParseIdError;

    fn from_str(text: &str) -> Result<Self, ParseIdError> {
        parse(text).map(u64::from_be_bytes).map(Self)
    }
}

/// The id of an event among those of all channels, for links. As text, it sorts by time (SPEC W-ID-5).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId {
    /// When the event was stored.
    pub ts: ServerTs,
    /// Its number in the channel.
    pub seq: Seq,
    pub channel: ChannelId,
}

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:012x}{:016x}{}", self.ts.0, self.seq.0, self.channel)
    }
}

impl FromStr for MessageId {
    type Err = ParseIdError;

    fn from_str(text: &str) -> Result<Self, ParseIdError> {
        let id: [u8; 30] = parse(text)?;
        let number = |bytes: &[u8]| bytes.iter().fold(0, |value, &byte| value << 8 | u64::from(byte));
        let channel = ChannelId(id[14..].try_into().expect("16 of 30 bytes are left"));
        Ok(Self { ts: ServerTs(number(&id[..6])), seq: Seq(number(&id[6..14])), channel })
    }
}

/// The text is not a valid id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("an id of this kind has {digits} hexadecimal digits, in lower case")]
pub struct ParseIdError {
    /// Number of digits in an id of this type.
    digits: usize,
}

/// Parses the text form of an id of `N` bytes. Only one form is accepted, so equal ids have equal texts.
fn parse<const N: usize>(text: &str) -> Result<[u8; N], ParseIdError> {
    let error = ParseIdError { digits: 2 * N };
    let (pairs, rest) = text.as_bytes().as_chunks::<2>();
    if pairs.len() != N || !rest.is_empty() {
        return Err(error);
    }
    let digit = |digit: u8| match digit {
        b'0'..=b'9' => Ok(digit - b'0'),
        b'a'..=b'f' => Ok(digit - b'a' + 10),
        _ => Err(error),
    };
    let mut id = [0; N];
    for (byte, &[high, low]) in id.iter_mut().zip(pairs) {
        *byte = digit(high)? << 4 | digit(low)?;
    }
    Ok(id)
}

number! {
    /// Position of an event in its channel: 1, 2, 3 … without gaps. 0 means "before the first".
    Seq(u64)
}
number! {
    /// Position in a user's inbox. 0 means "before the first".
    UserSeq(u64)
}
number! {
    /// The id that a client gives a send. It rises per device and is stored in the client's outbox. At most 2⁶² − 1.
    ClientMsgId(u64)
}
number! {
    /// A member's number in its channel, assigned at the first join and never reused in that channel.
    MemberNo(u32)
}
number! {
    /// One of several customers who share a cluster, as named in their tokens; 0 if the token names none. Ids of users
    /// do not depend on it.
    Tenant(u32)
}
number! {
    /// Time stamp set by the shard, in Unix milliseconds. It never falls within a channel. At most 2⁴⁸ − 1.
    ServerTs(u64)
}

impl ServerTs {
    /// The latest time on the wire (48 bits). As the end of a mute or a ban, it means "for good".
    pub const MAX: Self = Self((1 << 48) - 1);
}
number! {
    /// History epoch. Each restore from a backup draws a new one, and cursors of another epoch are answered with RESET.
    Epoch(u64)
}
number! {
    /// A node of the cluster, from 1.
    NodeId(u64)
}
number! {
    /// A shard: one Raft group owning a contiguous range of slots, from 0.
    ShardId(u32)
}
number! {
    /// One of [`SLOTS`] hash values.
    Slot(u16)
}
number! {
    /// The id that a client gives a request; the answer echoes it. At most 2⁶² − 1.
    RequestId(u64)
}

/// A user together with that user's bots and incoming webhooks. It is the key of limits, quotas and sanctions, and consists of
/// the eight bytes with which all their ids begin (SPEC W-ID-1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PersonId(pub [u8; 8]);

impl PersonId {
    /// The first and the last id that the person and their programs can have.
    pub fn ids(self) -> (UserId, UserId) {
        [0, 0xff]
            .map(|rest| UserId(core::array::from_fn(|at| self.0.get(at).copied().unwrap_or(rest))))
            .into()
    }
}

/// How the ids of programs end.
const BOT: [u8; 5] = [0xbc; 5];
const WEBHOOK: [u8; 5] = [0xbb; 5];

/// How the ids of backends end.
const BACKEND: [u8; 6] = [0xbd; 6];

impl UserId {
    /// The server as a caller (decision 0092). No token has this id, and no channel has it as a member.
    pub const SERVICE: Self = Self::NIL;

    /// An id for a bot of this user: its first eight bytes, a number, and five bytes 0xbc (SPEC W-ID-1).
    #[must_use]
    pub fn bot(self, number: [u8; 3]) -> Self {
        self.program(number, BOT)
    }

    /// The same for an incoming webhook, whose last five bytes are 0xbb.
    #[must_use]
    pub fn webhook(self, number: [u8; 3]) -> Self {
        self.program(number, WEBHOOK)
    }

    fn program(mut self, number: [u8; 3], kind: [u8; 5]) -> Self {
        self.0[8..11].copy_from_slice(&number);
        self.0[11..].copy_from_slice(&kind);
        self
    }

    /// The id under which a backend with a service token is revoked, and owns webhooks. It is never a member.
    #[must_use]
    pub fn backend(mut self) -> Self {
        self.0[10..].copy_from_slice(&BACKEND);
        self
    }

    /// Whether this is the id of a backend, or [`Self::SERVICE`].
    pub fn is_service(self) -> bool {
        self == Self::SERVICE || self.0.ends_with(&BACKEND)
    }

    /// Whether this is the id of an incoming webhook.
    pub fn is_webhook(self) -> bool {
        self.0.ends_with(&WEBHOOK)
    }

    /// Whether this is the id of a bot or an incoming webhook.
    pub fn is_program(self) -> bool {
        self.is_webhook() || self.0.ends_with(&BOT)
    }

    /// Whether this is that user, or a bot or an incoming webhook of that user.
    pub fn belongs_to(self, user: Self) -> bool {
        self == user || (self.is_program() && !user.is_program() && self.person() == user.person())
    }

    /// The person who is this user, or who owns this bot or incoming webhook.
    pub fn person(self) -> PersonId {
        PersonId(core::array::from_fn(|at| self.0[at]))
    }

    /// The id under which the blobs of the user's profile are kept. It has the slot of the user.
    pub fn profile(self) -> ChannelId {
        ChannelId(self.0)
    }

    /// The id of the user whom `issuer` identifies as `subject`: the first 16 bytes of SHA-256("throng-user" 0x00
    /// issuer 0x00 subject) (SPEC W-ID-1).
    pub fn of(issuer: &str, subject: &str) -> Self {
        Self(hash16(&[b"throng-user", issuer.as_bytes(), subject.as_bytes()]))
    }
}

/// The first bit of a channel id, reserved for direct channels. Anyone who knows two users can compute the id of their
/// direct channel, and could otherwise create a group under it first.
const DIRECT_BIT: u8 = 0x80;

/// The last bytes of the id of an encrypted channel.
const ENCRYPTED_MARK: [u8; 5] = [0xe2; 5];

impl ChannelId {
    /// The id of the direct channel between two users, in either order, or of the self channel if both are the same:
    /// the first 16 bytes of SHA-256("throng-direct" 0x00 low high) with the first bit set (SPEC W-ID-2).
    pub fn direct(a: UserId, b: UserId) -> Self {
        Self::direct_in(Tenant(0), a, b)
    }

    /// Like [`Self::direct`], but for a tenant: the same two users have a different channel in each tenant.
    pub fn direct_in(tenant: Tenant, a: UserId, b: UserId) -> Self {
        let (low, high) = if a <= b { (a, b) } else { (b, a) };
        let mut pair = [0u8; 36];
        pair[..16].copy_from_slice(&low.0);
        pair[16..32].copy_from_slice(&high.0);
        pair[32..].copy_from_slice(&tenant.0.to_be_bytes());
        let named = if tenant == Tenant(0) { &pair[..32] } else { &pair };
        let mut id = hash16(&[b"throng-direct", named]);
        id[0] |= DIRECT_BIT;
        Self(id)
    }

    /// The id of a group or open channel, made from 128 random bits of its creator with the first bit cleared (SPEC
    /// W-ID-2).
    pub fn group(mut bits: [u8; 16]) -> Self {
        bits[0] &= !DIRECT_BIT;
        Self(bits)
    }

    /// The id of an encrypted channel: that of a direct channel or a group, with a mark at its end (SPEC W-KEY-1). No server
    /// can therefore pass such a channel off as a plain one.
    pub fn encrypted(mut self) -> Self {
        self.0[16 - ENCRYPTED_MARK.len()..].copy_from_slice(&ENCRYPTED_MARK);
        self
    }

    /// Whether the channel is encrypted from end to end.
    pub fn is_encrypted(&self) -> bool {
        self.0.ends_with(&ENCRYPTED_MARK)
    }

    /// The plain and the encrypted channel between two users.
    pub fn of_pair(tenant: Tenant, a: UserId, b: UserId) -> [Self; 2] {
        let plain = Self::direct_in(tenant, a, b);
        [plain, plain.encrypted()]
    }

    /// Whether the id is reserved for direct and self channels.
    pub fn is_direct(&self) -> bool {
        self.0[0] & DIRECT_BIT != 0
    }
}

impl Seq {
    /// The next position.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl ShardId {
    /// The shard that owns `slot` in a cluster formatted with `shards` shards.
    pub fn of_slot(slot: Slot, shards: u32) -> Self {
        assert!(shards > 0 && shards <= SLOTS, "a cluster has 1 to 65,536 shards");
        Self((u64::from(slot.0) * u64::from(shards) / u64::from(SLOTS)) as u32)
    }

    /// The lowest slot of this shard.
    pub fn first_slot(self, shards: u32) -> Slot {
        let first = (u64::from(self.0) * u64::from(SLOTS)).div_ceil(u64::from(shards));
        let slot = Slot(u16::try_from(first).expect("a shard's range begins below 2^16"));
        assert_eq!(Self::of_slot(slot, shards), self, "the first slot belongs to its shard");
        slot
    }

    /// The shard that owns a channel.
    pub fn of_channel(channel: &ChannelId, shards: u32) -> Self {
        Self::of_slot(channel.slot(), shards)
    }

    /// The shard that owns a user's inbox.
    pub fn of_user(user: &UserId, shards: u32) -> Self {
        Self::of_slot(user.slot(), shards)
    }
}

/// Joins the parts with zero bytes and takes the first 16 bytes of their SHA-256.
fn hash16(parts: &[&[u8]]) -> [u8; 16] {
    let mut sha = Sha256::new();
    for (i, part) in parts.iter().enumerate() {
        if i > 0 {
            sha.update([0u8]);
        }
        sha.update(part);
    }
    let mut id = [0u8; 16];
    id.copy_from_slice(&sha.finalize()[..16]);
    id
}

/// FNV-1a (64 bit) folded to 16 bits (SPEC W-ID-3). Ids are hashes or random numbers, so a keyed hash would not help: a
/// client that chooses group ids can pick their slots under any published function.
fn slot_of(id: &[u8; 16]) -> Slot {
    let mut hash: u64 = 0xcbf2_9ce4_8422_2325;
    for &byte in id {
        hash = (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
    }
    Slot((hash ^ (hash >> 16) ^ (hash >> 32) ^ (hash >> 48)) as u16)
}

/// Identifies one gateway loop in the cluster. The number is drawn at random when the loop starts, so a restarted
/// gateway has a new one. Each gateway loop has its own links.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct GatewayId(pub u64);

/// The data of one cluster since its founding or its last restore. Databases and stores of files name their owner by it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct History {
    pub cluster: ClusterId,
    pub epoch: Epoch,
}

impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cluster {} in history epoch {}", self.cluster, self.epoch)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn an_id_has_one_text(user: [u8; 16], device: u64, text in "[0-9a-fA-F]{16}|[0-9a-f]{31,33}|.{0,40}") {
            // SPEC W-ID-4.
            prop_assert_eq!(UserId(user).to_string().parse(), Ok(UserId(user)));
            prop_assert_eq!(DeviceId(device).to_string().parse(), Ok(DeviceId(device)));
            if let Ok(id) = text.parse::<ChannelId>() {
                prop_assert_eq!(id.to_string(), text.as_str());
            }
            if let Ok(id) = text.parse::<DeviceId>() {
                prop_assert_eq!(id.to_string(), text);
            }
        }
    }

    proptest! {
        #[test]
        fn message_ids_sort_by_time_and_then_by_number(
            (ts, other) in (0..1u64 << 48, 0..1u64 << 48), (seq, next) in (1..9u64, 1..9u64), channel: [[u8; 16]; 2],
        ) {
            // SPEC W-ID-5
            let id = |ts, seq, channel| MessageId { ts: ServerTs(ts), seq: Seq(seq), channel: ChannelId(channel) };
            let ids = [id(ts, seq, channel[0]), id(other, next, channel[1]), id(ts, next, channel[1])];
            for one in ids {
                prop_assert_eq!(one.to_string().parse(), Ok(one));
                for two in ids {
                    prop_assert_eq!(one.to_string().cmp(&two.to_string()), one.cmp(&two));
                }
            }
        }
    }

    #[test]
    fn direct_channel_is_symmetric_and_distinct_from_self_channels() {
        let a = UserId::of("throng", "alice");
        let b = UserId::of("throng", "bob");
        assert_eq!(ChannelId::direct(a, b), ChannelId::direct(b, a));
        assert_ne!(ChannelId::direct(a, a), ChannelId::direct(a, b));
    }

    #[test]
    fn no_group_can_have_the_id_of_a_direct_channel() {
        // SPEC W-ID-2. The number of pairs is large enough to include hashes with and without the first bit set.
        for n in 0..64 {
            let a = UserId([n; 16]);
            let b = UserId([n ^ 0xff; 16]);
            for direct in [ChannelId::direct(a, b), ChannelId::direct(a, a)] {
                assert!(direct.is_direct());
                let group = ChannelId::group(direct.0);
                assert!(!group.is_direct());
                assert_eq!((group.0[0] | DIRECT_BIT, &group.0[1..]), (direct.0[0], &direct.0[1..]));
                assert_eq!(ChannelId::group(group.0), group, "a clear bit stays clear");
            }
        }
    }

    #[test]
    fn shards_cover_all_slots_in_order() {
        for shards in [1, 3, 64, 1024, SLOTS] {
            assert_eq!(ShardId::of_slot(Slot(0), shards), ShardId(0));
            assert_eq!(ShardId::of_slot(Slot(u16::MAX), shards), ShardId(shards - 1));
        }
    }
}

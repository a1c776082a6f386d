//! The delivery service of MLS (SPEC §22): the devices of users, the commits of channels, and archives.

use bytes::Bytes;

use super::layout::{AtMost, Bit, Opaque, layout};
use crate::ids::{ChannelId, DeviceId, Seq, UserId};
use crate::limits::{
    ARCHIVE_PAGE_MAX, ARCHIVE_SEGMENT_MAX, COMMIT_PIECE_MAX, COMMIT_PIECES_MAX, ENCRYPTED_MEMBERS_MAX,
    ENROLLED_DEVICES_MAX, KEY_PACKAGE_MAX, KEY_PACKAGES_MAX, LEAVES_MAX, RELAY_MAX,
};
use crate::mls;

layout! {
    /// ENROLL: lists the sender's device, and replaces its key packages.
    pub struct Enroll {
        /// Whether the user key may differ from the stored one. That needs a permit, and ends the entries of all other devices.
        replaces: bool as Bit<0x01>,
        /// Rises with each new set of packages, so that a repeated request does not bring back claimed ones.
        batch: u64,
        /// Handed out when there is no other.
        last_resort: KeyPackage,
        packages: Vec<KeyPackage> as AtMost<KEY_PACKAGES_MAX>,
    }

    /// An `MLSMessage` with a key package (RFC 9420 §10).
    pub struct KeyPackage {
        data: Bytes as Opaque<KEY_PACKAGE_MAX>,
    }

    /// DEVICES: lists the enrolled devices of a user, each with its package of last resort.
    #[derive(Copy)]
    pub struct Devices {
        user: UserId,
    }

    /// CLAIM: like DEVICES, but takes a package that no one else gets from each device that has one.
    pub struct Claim {
        user: UserId,
        /// The key ids of devices from which to take none.
        known: Vec<u32> as AtMost<ENROLLED_DEVICES_MAX>,
    }

    /// DEVICE_LIST: the answer to DEVICES and CLAIM.
    #[derive(Default)]
    pub struct DeviceList {
        /// The public key that signs the user's devices. Empty if the user has never enrolled one.
        user_key: Bytes as Opaque<32>,
        devices: Vec<EnrolledDevice> as AtMost<ENROLLED_DEVICES_MAX>,
    }

    /// A device that takes part in encrypted channels.
    pub struct EnrolledDevice {
        device: DeviceId,
        /// The number of its packages that no one has claimed. Only DEVICES about the own user gets it; otherwise 0.
        stock: u32,
        package: KeyPackage,
    }

    /// KEYS: asks for the key epoch of a channel, and what the next commit has to do.
    #[derive(Copy)]
    pub struct Keys {
        channel: ChannelId,
        /// The key id of the sender's device.
        key: u32,
    }

    /// KEY_STATE: the answer to KEYS.
    pub struct KeyState {
        /// Whether messages are refused until the next commit.
        is_stale: bool as Bit<0x01>,
        /// The number of commits so far.
        key_epoch: u64,
        /// The key epoch that the oldest stored commit ends.
        oldest: u64,
        /// The number of changes of members and devices so far.
        changes: u64,
        head: Seq,
        /// The first commit that has added the sender's key, by the key epoch that it ends and by its event. Both are 0 if
        /// no commit has added it.
        first_epoch: u64,
        first_seq: Seq,
        /// The tenant of the channel, with which a device checks the id of a direct channel.
        tenant: u32,
        /// The present members. Empty for a former one.
        members: Vec<KeyHolder> as AtMost<ENCRYPTED_MEMBERS_MAX>,
    }

    /// A member of an encrypted channel.
    #[derive(Copy)]
    pub struct KeyHolder {
        user: UserId,
        /// Whether the user has joined, or has other devices, since the last commit looked.
        has_changed: bool,
    }

    /// COMMIT: stores a piece of a commit and its Welcome. The last piece begins the next key epoch.
    pub struct Commit {
        channel: ChannelId,
        /// The key epoch that it ends.
        key_epoch: u64,
        /// [`KeyState::changes`] before the sender has listed the devices.
        changes: u64,
        piece: u32,
        summary: CommitSummary,
        data: Bytes as Opaque<COMMIT_PIECE_MAX>,
    }

    /// What all pieces of a commit have in common. Their data is the commit, followed by the Welcome.
    pub struct CommitSummary {
        /// Drawn by the sender, who recognises its commit by it.
        id: u64,
        pieces: u32,
        /// The length of the commit; 0 for a reset, which replaces the MLS group by a new one.
        commit_bytes: u32,
        /// The key ids of the devices that the Welcome is for, and after a reset also that of the sender.
        added: Vec<u32> as AtMost<LEAVES_MAX>,
    }

    /// READ_COMMIT: asks for a piece of the commit that has ended a key epoch.
    #[derive(Copy)]
    pub struct ReadCommit {
        channel: ChannelId,
        key_epoch: u64,
        piece: u32,
    }

    /// COMMIT_PIECE: the answer to READ_COMMIT.
    pub struct CommitPiece {
        summary: CommitSummary,
        data: Bytes as Opaque<COMMIT_PIECE_MAX>,
    }

    /// RELAY: adds an event with which a device asks for the keys of messages, or passes them on.
    pub struct Relay {
        channel: ChannelId,
        data: Bytes as Opaque<RELAY_MAX>,
    }

    /// ARCHIVE: appends a segment to the sender's archive.
    pub struct Archive {
        segment: Segment,
        /// The device's signature of [`mls::signed_segment`]. It is not stored, so a reader cannot repeat the request.
        signature: Bytes as Opaque<64>,
    }

    /// History that only the user's recovery key opens.
    pub struct Segment {
        data: Bytes as Opaque<ARCHIVE_SEGMENT_MAX>,
    }

    /// READ_ARCHIVE: asks for segments of the sender's archive, oldest first.
    #[derive(Copy)]
    pub struct ReadArchive {
        /// The number of the first; 0 for the oldest.
        from: u64,
    }

    /// ARCHIVE_PAGE: the answer to READ_ARCHIVE. It is empty at the end.
    pub struct ArchivePage {
        /// The number of the segment after these.
        next: u64,
        segments: Vec<Segment> as AtMost<ARCHIVE_PAGE_MAX>,
    }
}

layout! {
    /// Lets the caller's device replace the user key for some minutes (SPEC W-KEY-11).
    pub struct PermitKey;
}

impl Commit {
    /// Whether this piece has the form of SPEC W-KEY-6.
    pub fn is_well_formed(&self) -> bool {
        let piece = self.piece as usize;
        let pieces = self.summary.pieces as usize;
        let commit_bytes = self.summary.commit_bytes as usize;
        if piece >= pieces || pieces > COMMIT_PIECES_MAX {
            return false;
        }
        let fits = match piece + 1 == pieces {
            true => commit_bytes <= piece * COMMIT_PIECE_MAX + self.data.len(),
            false => self.data.len() == COMMIT_PIECE_MAX,
        };
        fits && (piece > 0
            || mls::begins_commit(&self.channel, self.key_epoch, commit_bytes == 0, &self.data))
    }

    /// The requests that store a commit and its Welcome, in their order.
    pub fn pieces(&self, commit: &[u8], welcome: &[u8]) -> Vec<Self> {
        let data = Bytes::from([commit, welcome].concat());
        let pieces = data.len().div_ceil(COMMIT_PIECE_MAX).max(1);
        let summary = CommitSummary {
            pieces: pieces as u32,
            commit_bytes: commit.len() as u32,
            ..self.summary.clone()
        };
        let piece = |at: usize| {
            let data = data.slice(at * COMMIT_PIECE_MAX..data.len().min((at + 1) * COMMIT_PIECE_MAX));
            Self { piece: at as u32, summary: summary.clone(), data, ..*self }
        };
        (0..pieces).map(piece).collect()
    }
}

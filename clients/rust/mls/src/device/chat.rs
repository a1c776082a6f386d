//! A device's state of one encrypted channel.

use std::collections::BTreeSet;

use mls_rs::mls_rs_codec::{self, MlsDecode, MlsEncode, MlsSize};
use throng_wire::frame::{Fetch, Freshness, Keys};
use throng_wire::mls::key_id;
use throng_wire::{ChannelId, Epoch, Event, Seq, UserId, varint};

use crate::device::archive::restored_key;
use crate::device::history::Plaintext;
use crate::device::relay::Relays;
use crate::device::{Device, encoded};
use crate::host::{Changes, Error};
use crate::identity::Certificate;
use crate::identity::suite::{Group, Snapshot};
use crate::limits::{CHATS_CACHED, LOOK_BACK, TREE_WIDTH_MAX};

/// Why a device is not in the group of the present key epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, MlsSize, MlsEncode, MlsDecode)]
#[repr(u8)]
pub(crate) enum Absence {
    /// It has never been. The next commit adds it.
    #[default]
    New = 0u8,
    /// A commit has left it out.
    Removed = 1u8,
    /// The others take it for a member, but it could not follow. Only a reset brings it back.
    Lost = 2u8,
}

/// A commit that may have been stored. It is repeated until its key epoch has ended.
#[derive(Clone, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Pending {
    pub(crate) id: u64,
    pub(crate) changes: u64,
    pub(crate) added: Vec<u32>,
    pub(crate) commit: Vec<u8>,
    pub(crate) welcome: Vec<u8>,
    /// The group after it.
    pub(crate) next: Snapshot,
}

/// The row of a channel, without its group.
#[derive(Clone, Default, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Progress {
    /// The key of the device that this is about.
    signature_key: Vec<u8>,
    /// The last event that was handled, and the epoch of the server's history.
    pub(crate) cursor: u64,
    pub(crate) history: u64,
    /// The time of that event. After a restore, later events have the same numbers.
    pub(crate) ts: u64,
    pub(crate) key_epoch: u64,
    pub(crate) absence: Absence,
    /// Whether the leaves are known to be the devices of the members.
    pub(crate) is_reviewed: bool,
    /// Whether an event suggests that the group needs a commit.
    pub(crate) is_due: bool,
    /// Whether a member has left since the last review. It may have put other leaves into the group before.
    pub(crate) has_lost_member: bool,
    /// Users whose leaves the next review compares with the server's lists. If it is full, that review compares all.
    pub(crate) doubted: Vec<[u8; 16]>,
    /// The members who had a user key but no leaf at the last review, with those keys.
    pub(crate) awaited: Vec<([u8; 16], [u8; 32])>,
    /// The members without a user key whom this device's user has agreed to leave out.
    pub(crate) waived: Vec<[u8; 16]>,
    /// The commits that the device has read since it lost its place in the group.
    pub(crate) futile: u64,
    pub(crate) relays: Relays,
    /// Own sends in this key epoch.
    pub(crate) sends: u32,
    /// When the device got its keys in the group; 0 if it needs new ones before it sends.
    pub(crate) keyed: u64,
    /// When it last came back after it was left out.
    pub(crate) returned: u64,
    pub(crate) pending: Option<Pending>,
    /// The ciphertexts of sends without an answer. A sender cannot decrypt its own messages.
    pub(crate) unconfirmed: Vec<(Vec<u8>, Plaintext)>,
}

/// The value of [`Progress::history`] before the server has named it. A cursor with it gets RESET.
pub(crate) const UNKNOWN_HISTORY: u64 = varint::MAX;

pub(crate) struct Chat {
    pub(crate) id: ChannelId,
    pub(crate) progress: Progress,
    pub(crate) group: Option<Group>,
    /// The rows that are written together with the state.
    pub(crate) changes: Changes,
    /// The key packages whose private keys are deleted then.
    pub(crate) used: Vec<Vec<u8>>,
}

impl Chat {
    /// The devices in the group, with their leaf indexes.
    pub(crate) fn leaves(&self) -> Vec<(u32, Certificate)> {
        let members = self.group.iter().flat_map(|group| group.roster().members_iter());
        members
            .filter_map(|member| Some((member.index, Certificate::of(&member.signing_identity)?)))
            .collect()
    }

    /// The users to whom a message is sent, with their keys.
    pub(crate) fn addressees(&self) -> BTreeSet<([u8; 16], [u8; 32])> {
        let present = self.leaves().into_iter().map(|(_, leaf)| (leaf.user.0, leaf.user_key));
        present.chain(self.progress.awaited.iter().copied()).collect()
    }

    pub(crate) fn leave(&mut self, absence: Absence) {
        self.group = None;
        self.progress.absence = absence;
        self.progress.is_due = true;
        self.progress.relays.has_missed = true;
    }

    pub(crate) fn doubt(&mut self, user: UserId) {
        if !self.doubts(user) {
            self.progress.doubted.push(user.0);
        }
    }

    pub(crate) fn doubts(&self, user: UserId) -> bool {
        self.progress.doubted.contains(&user.0) || self.progress.doubted.len() >= TREE_WIDTH_MAX as usize
    }

    pub(crate) fn device_at(&self, index: u32) -> Option<Certificate> {
        Certificate::of(&self.group.as_ref()?.member_at_index(index)?.signing_identity)
    }

    pub(crate) fn fetch(&self, after: u64, limit: u16) -> Fetch {
        let epoch = Epoch(self.progress.history);
        Fetch {
            channel: self.id,
            after: Seq(after),
            epoch,
            limit,
            freshness: Freshness::Linearizable,
            is_current: false,
        }
    }
}

fn key_of(id: ChannelId) -> Vec<u8> {
    [b"c", &id.0[..]].concat()
}

impl Device {
    /// Takes the state of a channel. If it is not given back to [`Self::put_chat`], the next call reads the vault again.
    pub(crate) async fn take_chat(&mut self, id: ChannelId) -> Result<Chat, Error> {
        if let Some(chat) = self.chats.remove(&id) {
            return Ok(chat);
        }
        match self.stored_chat(id)? {
            Some(chat) => Ok(chat),
            None => self.begin_chat(id).await,
        }
    }

    fn stored_chat(&self, id: ChannelId) -> Result<Option<Chat>, Error> {
        let mls = self.mls()?;
        let row = self.get::<(Progress, Option<Snapshot>)>(&key_of(id))?;
        let row = row.filter(|(progress, _)| progress.signature_key == mls.certificate.signature_key);
        Ok(row.map(|(progress, snapshot)| {
            let progress = Progress { is_reviewed: false, ..progress };
            let mut chat = Chat { id, progress, group: None, changes: Changes::new(), used: Vec::new() };
            match snapshot.map(|snapshot| mls.load(snapshot)) {
                Some(None) => chat.leave(Absence::Lost),
                group => chat.group = group.flatten(),
            }
            chat
        }))
    }

    /// Begins before the first commit that has added this device, or else at the head. If the archive ends earlier, it begins
    /// there, to learn what was edited or deleted since. It also looks back for messages that the archive lacks.
    pub(crate) async fn begin_chat(&self, id: ChannelId) -> Result<Chat, Error> {
        let signature_key = self.mls()?.certificate.signature_key.clone();
        let state = self.ask(Keys { channel: id, key: key_id(&signature_key) }).await?;
        let (cursor, key_epoch) = match state.first_seq.0 {
            0 => (state.head.0, state.key_epoch),
            seq => (seq - 1, state.first_epoch),
        };
        let cursor = cursor.min(self.get(&restored_key(id))?.unwrap_or(cursor)).saturating_sub(LOOK_BACK);
        let ts = self.host.now().0;
        let progress = Progress {
            signature_key,
            cursor,
            ts,
            key_epoch,
            history: UNKNOWN_HISTORY,
            ..Progress::default()
        };
        Ok(Chat { id, progress, group: None, changes: [(restored_key(id), None)].into(), used: Vec::new() })
    }

    /// Writes the state, and what was decrypted with it, in one transaction.
    pub(crate) fn save(&mut self, chat: &mut Chat) -> Result<(), Error> {
        let snapshot = chat.group.as_mut().map(|group| self.mls()?.save(group)).transpose()?;
        let mut changes = core::mem::take(&mut chat.changes);
        changes.insert(key_of(chat.id), Some([encoded(&chat.progress)?, encoded(&snapshot)?].concat()));
        let used = core::mem::take(&mut chat.used);
        if used.is_empty() {
            return Ok(self.vault.write(changes)?);
        }
        self.keys.iter_mut().for_each(|(own, _)| own.packages.retain(|it| !used.contains(&it.reference)));
        self.save_own(changes)
    }

    /// Keeps a state that was saved in memory.
    pub(crate) fn put_chat(&mut self, chat: Chat) {
        if self.chats.len() >= CHATS_CACHED {
            self.chats.pop_first();
        }
        self.chats.insert(chat.id, chat);
    }

    /// The devices that can read a channel in the key epoch that this one has reached. Empty if it is not among them.
    ///
    /// # Errors
    /// [`Error::Vault`] or [`Error::Locked`].
    pub fn devices(&self, channel: ChannelId) -> Result<Vec<Certificate>, Error> {
        let leaves = self.stored_chat(channel)?.map(|chat| chat.leaves()).unwrap_or_default();
        Ok(leaves.into_iter().map(|(_, certificate)| certificate).collect())
    }

    /// The members without a device who can later ask for what this device sends. Show them next to [`Self::devices`].
    ///
    /// # Errors
    /// [`Error::Vault`] or [`Error::Locked`].
    pub fn awaited(&self, channel: ChannelId) -> Result<Vec<UserId>, Error> {
        let Some(chat) = self.stored_chat(channel)? else { return Ok(Vec::new()) };
        let leaves = chat.leaves();
        let users = chat.progress.awaited.iter().map(|(user, _)| UserId(*user));
        Ok(users.filter(|user| leaves.iter().all(|(_, leaf)| leaf.user != *user)).collect())
    }

    /// The key epoch that this device has reached, and a value that all devices in that epoch have (RFC 9420 §8.7).
    ///
    /// # Errors
    /// [`Error::Vault`] or [`Error::Locked`].
    pub fn authenticator(&self, channel: ChannelId) -> Result<Option<(u64, Vec<u8>)>, Error> {
        let of = |chat: &Chat| {
            Some((chat.progress.key_epoch, chat.group.as_ref()?.epoch_authenticator().ok()?.to_vec()))
        };
        match self.chats.get(&channel) {
            Some(chat) => Ok(of(chat)),
            None => Ok(self.stored_chat(channel)?.as_ref().and_then(of)),
        }
    }

    /// The last event of a channel that this device has handled.
    ///
    /// # Errors
    /// [`Error::Vault`].
    pub fn cursor(&self, channel: ChannelId) -> Result<u64, Error> {
        Ok(self.place(channel)?.0)
    }

    /// Whether [`Self::update`] has passed an event.
    ///
    /// # Errors
    /// [`Error::Vault`].
    pub fn has_handled(&self, channel: ChannelId, event: &Event) -> Result<bool, Error> {
        self.place(channel).map(|(cursor, ts)| cursor >= event.seq.0 && ts >= event.ts.0)
    }

    fn place(&self, channel: ChannelId) -> Result<(u64, u64), Error> {
        match self.chats.get(&channel) {
            Some(chat) => Ok((chat.progress.cursor, chat.progress.ts)),
            None => Ok(self.get::<Progress>(&key_of(channel))?.map_or((0, 0), |it| (it.cursor, it.ts))),
        }
    }
}

//! The keys of other users. The first one seen is trusted, and a change needs the user's consent.

use std::collections::BTreeSet;

use mls_rs::mls_rs_codec::{self, MlsDecode, MlsEncode, MlsSize};
use throng_wire::frame::{Devices, Keys, Open};
use throng_wire::{ChannelId, Code, Seq, ServerTs, Tenant, UserId};
use unicode_normalization::UnicodeNormalization;

use crate::device::envelope::digest;
use crate::device::history::{Plaintext, Record, UNARCHIVED};
use crate::device::{Device, decoded, encoded};
use crate::host::{Changes, Error};
use crate::identity::{self, Certificate};
use crate::limits::SIGHTED_MAX;

#[derive(Clone, Copy, PartialEq, Eq, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Trust {
    pub(crate) key: [u8; 32],
    /// The key that the server lists instead.
    pub(crate) offered: Option<[u8; 32]>,
    /// When the user accepted the key; 0 if it is simply the first one.
    accepted: u64,
}

fn key_of(user: UserId) -> Vec<u8> {
    [b"u", &user.0[..]].concat()
}

/// The kinds of the records with which keys and names go to the archive (SPEC W-KEY-20). Otherwise, a new device would accept any
/// key as the first.
const PINNED_KEY: u8 = 1;
const PINNED_NAME: u8 = 2;
const OFFERED_KEY: u8 = 4;

fn pin(kind: u8, user: UserId, value: &[u8], ts: u64) -> Result<(Vec<u8>, Option<Vec<u8>>), Error> {
    let plaintext = Plaintext { kind, body: value.to_vec(), ..Plaintext::default() };
    let record = Record::new(ChannelId::NIL, (Seq(0), ServerTs(ts), None), user, plaintext);
    Ok(([&[UNARCHIVED], &ChannelId::NIL.0[..], &user.0, &[kind], value].concat(), Some(encoded(&record)?)))
}

/// A key that the user has not accepted follows the trusted one.
fn pins_of(user: UserId, trust: Trust) -> Result<Changes, Error> {
    let offered = trust.offered.map(|key| (OFFERED_KEY, key));
    [(PINNED_KEY, trust.key)]
        .into_iter()
        .chain(offered)
        .map(|(kind, key)| pin(kind, user, &key, trust.accepted))
        .collect()
}

impl Device {
    fn set_trust(&mut self, user: UserId, trust: Trust) -> Result<(), Error> {
        // No event tells the chats that their leaves may no longer be trusted.
        self.chats.values_mut().for_each(|chat| chat.progress.is_reviewed = false);
        let mut changes = pins_of(user, trust)?;
        changes.insert(key_of(user), Some(encoded(&trust)?));
        Ok(self.vault.write(changes)?)
    }

    fn note_name(&mut self, hash: &[u8], user: UserId, accepts: bool) -> Result<bool, Error> {
        let key = [b"n", hash].concat();
        if let Some(known) = self.get::<[u8; 16]>(&key)?.filter(|_| !accepts) {
            return Ok(known == user.0);
        }
        self.vault
            .write([(key, Some(user.0.to_vec())), pin(PINNED_NAME, user, hash, accepts.into())?].into())?;
        Ok(true)
    }

    /// Marks all keys and names as not archived.
    pub(super) fn pin_again(&mut self) -> Result<(), Error> {
        let mut pins = Vec::new();
        for (row, trust) in self.vault.scan(b"u", &[], usize::MAX)? {
            if let Some((user, trust)) = decoded(&row[1..]).zip(decoded(&trust)) {
                pins.extend(pins_of(UserId(user), trust)?.into_iter().map(Ok));
            }
        }
        for (row, user) in self.vault.scan(b"n", &[], usize::MAX)? {
            pins.extend(decoded(&user).map(|user| pin(PINNED_NAME, UserId(user), &row[1..], 0)));
        }
        Ok(self.vault.write(pins.into_iter().collect::<Result<_, _>>()?)?)
    }

    /// Takes a key or a name from the archive. It replaces only the keys of the `adopted` users, which come from the same reading.
    /// In any other conflict the user must decide, because a stolen device may have written the record.
    pub(super) fn adopt(&mut self, record: &Record, adopted: &mut BTreeSet<UserId>) -> Result<(), Error> {
        let user = UserId(record.sender);
        let key = <[u8; 32]>::try_from(&record.plaintext.body[..]).ok();
        let Some(key) = key.filter(|_| user != self.user) else { return Ok(()) };
        let kept =
            self.trust_in(user)?.filter(|known| known.accepted >= record.ts || !adopted.contains(&user));
        match (record.plaintext.kind, kept) {
            (PINNED_NAME, _) => self.note_name(&key, user, record.ts > 0).map(drop),
            (PINNED_KEY, None) => {
                adopted.insert(user);
                self.set_trust(user, Trust { key, offered: None, accepted: record.ts })
            }
            (kind @ (PINNED_KEY | OFFERED_KEY), Some(known))
                if known.accepted <= record.ts && (kind == OFFERED_KEY || known.key != key) =>
            {
                self.set_trust(user, Trust { offered: known.offered.or(Some(key)), ..known })
            }
            _ => Ok(()),
        }
    }

    /// Opens the encrypted channel that two users have next to their plain one.
    ///
    /// # Errors
    /// See [`Error`].
    pub async fn open_direct(&mut self, peer: UserId) -> Result<ChannelId, Error> {
        let channel = self.ask(Open { peer, is_encrypted: true }).await?.channel;
        match self.peer(channel).await? == Some(peer) {
            true => Ok(channel),
            false => Err(Error::lie("the id of the chat")),
        }
    }

    /// The other user of an encrypted direct channel; `None` for a group. It follows from the id, and never changes (SPEC
    /// W-KEY-1). Show this user, and not the class and the peer that the server names.
    ///
    /// # Errors
    /// [`Error::Refused`] with [`Code::PROTOCOL`] if no member fits the id; otherwise see [`Error`].
    pub async fn peer(&mut self, channel: ChannelId) -> Result<Option<UserId>, Error> {
        if !channel.is_direct() || !channel.is_encrypted() {
            return Ok(None);
        }
        let key = [b"p", &channel.0[..]].concat();
        if let Some(pinned) = self.get(&key)? {
            return Ok(Some(UserId(pinned)));
        }
        let state = self.ask(Keys { channel, key: 0 }).await?;
        let fits = |peer: &UserId| {
            ChannelId::direct_in(Tenant(state.tenant), self.user, *peer).encrypted() == channel
        };
        let peer =
            state.members.iter().map(|it| it.user).find(fits).ok_or_else(|| Error::lie("the members"))?;
        self.vault.write([(key, Some(peer.0.to_vec()))].into())?;
        Ok(Some(peer))
    }

    /// Whether a name stands for the same user as before. The first user is remembered, and with `accepts` another one.
    ///
    /// # Errors
    /// [`Error::Vault`].
    pub fn check_name(&mut self, name: &str, user: UserId, accepts: bool) -> Result<bool, Error> {
        let hash = digest::<32>(name.nfkc().collect::<String>().to_lowercase().as_bytes());
        self.note_name(&hash, user, accepts)
    }

    /// Whether a device is trusted, and is not that of a third user in a direct channel.
    pub(crate) async fn may_speak(
        &mut self,
        channel: ChannelId,
        sender: &Certificate,
    ) -> Result<bool, Error> {
        let is_party =
            sender.user == self.user || self.peer(channel).await?.is_none_or(|peer| peer == sender.user);
        Ok(is_party && self.is_trusted(sender).await?)
    }

    pub(crate) fn trust_in(&self, user: UserId) -> Result<Option<Trust>, Error> {
        match user == self.user {
            true => Ok(Some(Trust { key: self.mls()?.certificate.user_key, offered: None, accepted: 0 })),
            false => self.get(&key_of(user)),
        }
    }

    /// A member may have forged a leaf, so its key is not trusted. Another first key still counts as a change.
    pub(super) fn sight(&mut self, user: UserId, key: [u8; 32]) {
        if self.sighted.len() >= SIGHTED_MAX {
            self.sighted.clear();
        }
        self.sighted.entry(user).or_insert(key);
    }

    /// Takes the key that the server lists for a user. A change back is a change too: others may have written in between.
    pub(crate) fn note_key(&mut self, user: UserId, listed: &[u8]) -> Result<Option<Trust>, Error> {
        let before = self.trust_in(user)?;
        let listed = <[u8; 32]>::try_from(listed).ok();
        let Some(key) = before.map(|trust| trust.key).or(listed) else { return Ok(None) };
        let has_had_other = self.sighted.get(&user).is_some_and(|sighted| *sighted != key);
        let offered = before.map_or(has_had_other.then_some(key), |trust| trust.offered);
        let trust = Trust {
            key,
            offered: listed.filter(|listed| *listed != key || offered.is_some()).or(offered),
            accepted: before.map_or(0, |trust| trust.accepted),
        };
        if before != Some(trust) && user != self.user {
            self.set_trust(user, trust)?;
        }
        Ok(Some(trust))
    }

    /// Whether a device is under the trusted key of its user, or under a changed one that waits to be accepted.
    pub(crate) async fn is_trusted(&mut self, sender: &Certificate) -> Result<bool, Error> {
        let is_other = sender.user != self.user;
        let covers = |trust: Trust| {
            trust.key == sender.user_key || (is_other && trust.offered == Some(sender.user_key))
        };
        if self.trust_in(sender.user)?.is_some_and(covers) {
            return Ok(true);
        }
        let listed = self.ask(Devices { user: sender.user }).await?.user_key;
        Ok(self.note_key(sender.user, &listed)?.is_some_and(covers))
    }

    /// Whether the server lists another key for a user than the one that this device trusts.
    ///
    /// # Errors
    /// [`Error::Vault`] or [`Error::Locked`].
    pub fn has_changed(&self, user: UserId) -> Result<bool, Error> {
        Ok(self.trust_in(user)?.is_some_and(|trust| trust.offered.is_some()))
    }

    /// Accepts the changed key of a user. Pass the [`Self::code`] that was compared, because the key may have changed again.
    ///
    /// # Errors
    /// [`Error::KeyChanged`] if that is not the code of the present key; [`Error::Vault`] or [`Error::Locked`].
    pub fn trust(&mut self, user: UserId, code: &str) -> Result<(), Error> {
        let Some(Trust { offered: Some(key), accepted, .. }) = self.trust_in(user)? else { return Ok(()) };
        if self.code_of(user, key)? != code {
            return Err(Error::KeyChanged(user));
        }
        self.release(user, &key)?;
        self.set_trust(
            user,
            Trust { key, offered: None, accepted: self.host.now().0.max(accepted.saturating_add(1)) },
        )
    }

    /// The 60 digits that this user and another one both see, unless one of them has a forged key. After a change, they are
    /// those of the new key.
    ///
    /// # Errors
    /// [`Error::Refused`] with [`Code::NOT_FOUND`] if the other user has no key.
    pub async fn code(&mut self, user: UserId) -> Result<String, Error> {
        let listed = self.ask(Devices { user }).await?.user_key;
        let missing = || {
            Error::Refused(Code::NOT_FOUND, "This user has no key yet. Ask them to set up encryption.".into())
        };
        let trust = self.note_key(user, &listed)?.ok_or_else(missing)?;
        self.code_of(user, trust.offered.unwrap_or(trust.key))
    }

    fn code_of(&self, user: UserId, key: [u8; 32]) -> Result<String, Error> {
        identity::code([(self.user, self.mls()?.certificate.user_key), (user, key)])
    }
}

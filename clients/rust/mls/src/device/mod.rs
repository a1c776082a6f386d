//! A device: its keys, its entry at the server, and its rows in the vault.
//!
//! ```text
//!   d                        the device        u │ user                      what it knows of a user's key
//!   c │ channel              a group           m │ channel │ target │ seq    a message, or a change of one
//!   p │ channel              its other user    a │ channel │ target │ seq    the same, until it is archived
//!   r │ channel              the newest event that the archive has had
//!   t │ channel              its readers       w │ channel │ seq             a missed event, until its key is granted
//!   n │ name                 the user who has had it
//!   b │ channel              the users of its member numbers
//! ```

mod archive;
mod chat;
mod commit;
mod envelope;
pub(crate) mod history;
mod posters;
pub(crate) mod readers;
mod receive;
mod relay;
mod send;
mod trust;

use core::sync::atomic::{AtomicU32, Ordering};
use core::time::Duration;
use std::collections::BTreeMap;

use ed25519_dalek::SigningKey;
use mls_rs::ExtensionList;
use mls_rs::crypto::HpkeSecretKey;
use mls_rs::mls_rs_codec::{self, MlsDecode, MlsEncode, MlsSize};
use mls_rs_core::key_package::KeyPackageData;
use throng_wire::frame::{Ask, DeviceList, Devices, Enroll, Expected, KeyPackage};
use throng_wire::{Cause, ChannelId, Code, UserId};

use crate::device::archive::{ArchiveKey, Shares};
use crate::device::chat::Chat;
use crate::host::{Changes, Error, Host, Vault};
use crate::identity::signed::Signed;
use crate::identity::suite::{Mls, failed};
use crate::identity::{Certificate, RecoveryKey};
use crate::limits::{
    PACKAGE_START, PACKAGES_KEPT, RECOVERY_TIME, REFILL_EVERY, RESTOCK_EVERY, STOCK, STOCK_MIN,
};

const OWN: &[u8] = b"d";

/// Whether a device can take part in encrypted channels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// The user has no key yet: call [`Device::set_up`].
    New,
    /// The user has a key, and this device is not enrolled under it: call [`Device::recover`].
    Locked,
    Ready,
}

/// The row of the device.
#[derive(Clone, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Own {
    seed: [u8; 32],
    certificate: Vec<u8>,
    pub(crate) archive: ArchiveKey,
    /// The time of the last ENROLL; 0 until it is confirmed.
    stocked: u64,
    batch: u64,
    /// The epoch of the server's history for which it has enrolled again.
    pub(crate) history: u64,
    /// Set until [`Device::set_up`] has returned the recovery key, and until [`Device::recover`] has read the archive.
    is_unseen: bool,
    is_restoring: bool,
    /// Oldest first.
    pub(crate) packages: Vec<Package>,
}

/// The private keys of a key package.
#[derive(Clone, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Package {
    pub(crate) reference: Vec<u8>,
    pub(crate) data: KeyPackageData,
    pub(crate) is_last_resort: bool,
}

/// One device of a user. Any of its futures may be dropped: the next call continues from the vault.
pub struct Device {
    pub(crate) user: UserId,
    pub(crate) host: Box<dyn Host>,
    pub(crate) vault: Box<dyn Vault>,
    pub(crate) keys: Option<(Own, Mls)>,
    /// States that are as in the vault.
    pub(crate) chats: BTreeMap<ChannelId, Chat>,
    /// Users for whom the server has listed a device without a valid certificate.
    pub(crate) refused: Vec<UserId>,
    granted: Shares,
    /// The secret of the archive, with which it opens the grants for earlier devices, and the time when it got that.
    recovered: Option<(HpkeSecretKey, u64)>,
    /// The first keys that trees have had for users.
    sighted: BTreeMap<UserId, [u8; 32]>,
    requests: AtomicU32,
}

impl Device {
    /// Continues from a vault, which may be empty. Call [`Self::standing`] next.
    ///
    /// # Errors
    /// [`Error::Vault`], or [`Error::Locked`] if the vault is another user's.
    pub fn open(user: UserId, host: Box<dyn Host>, vault: Box<dyn Vault>) -> Result<Self, Error> {
        let chats = BTreeMap::new();
        let requests = AtomicU32::new(0);
        let mut device = Self {
            user,
            host,
            vault,
            keys: None,
            chats,
            refused: Vec::new(),
            granted: Shares::default(),
            recovered: None,
            sighted: BTreeMap::new(),
            requests,
        };
        if let Some(own) = device.get::<Own>(OWN)? {
            let mls = Mls::new(&own.seed, own.certificate.clone())?;
            if mls.certificate.user != user {
                return Err(Error::Locked);
            }
            device.keys = Some((own, mls));
        }
        Ok(device)
    }

    /// Compares the device with its entry at the server, and enrolls new key packages if they are due. Call it at every start,
    /// and every few minutes.
    ///
    /// # Errors
    /// See [`Error`].
    pub async fn standing(&mut self) -> Result<Standing, Error> {
        self.recovered = self.recovered.take().filter(|(_, at)| !self.has_passed(*at, RECOVERY_TIME));
        let DeviceList { user_key, devices } = self.ask(Devices { user: self.user }).await?;
        // A new session may be with a server that was restored.
        self.chats.values_mut().for_each(|chat| chat.progress.is_reviewed = false);
        let is_current =
            |(_, mls): &&(Own, Mls)| user_key.is_empty() || user_key == mls.certificate.user_key[..];
        let Some((own, _)) = self.keys.as_ref().filter(is_current) else {
            return Ok(if user_key.is_empty() { Standing::New } else { Standing::Locked });
        };
        if own.is_unseen || own.is_restoring {
            return Ok(if own.is_unseen { Standing::New } else { Standing::Locked });
        }
        // By its bytes, because the thief of a token can enroll a damaged copy. An MLSMessage has a header of four bytes.
        let is_own =
            |bytes: &[u8]| own.packages.iter().any(|one| bytes.get(4..) == Some(&one.data.key_package_bytes));
        let listed = devices.iter().rfind(|device| is_own(&device.package.data));
        let every = listed.map(|device| if device.stock < STOCK_MIN { REFILL_EVERY } else { RESTOCK_EVERY });
        if every.is_none_or(|every| self.has_passed(own.stocked, every)) {
            self.enroll(false).await?;
        }
        Ok(Standing::Ready)
    }

    /// Gives the user a new key, and enrolls this device under it. The user must keep the result: it is stored nowhere. With
    /// `replaces`, this is allowed if the user has a key. All other devices are then locked, and others see the change.
    ///
    /// # Errors
    /// [`Error::Refused`] with [`Code::CONFLICT`] if the user has a key and `replaces` is false, and with [`Code::FORBIDDEN`] if
    /// the device has no permit from `POST /v1/me/key-permit`.
    pub async fn set_up(&mut self, name: &str, replaces: bool) -> Result<RecoveryKey, Error> {
        let listed = self.ask(Devices { user: self.user }).await?.user_key;
        let replaces = replaces
            || self.keys.iter().any(|(own, mls)| own.is_unseen && listed == mls.certificate.user_key[..]);
        if !replaces && !listed.is_empty() {
            return Err(Cause::OtherUserKey.into());
        }
        self.drain().await?;
        let key = RecoveryKey(*self.host.random().first_chunk().expect("32 bytes hold 16"));
        let (own, mls) = self.certified(&key, name)?;
        self.enroll_as((Own { is_unseen: true, ..own }, mls), replaces).await?;
        self.archive_all()?;
        self.finish().map(|()| key)
    }

    /// Enrolls this device under the user's key, and reads the history from the archive. Channels that it updates in the
    /// next ten minutes also get the keys that were granted to earlier devices: see [`Self::update_all`].
    ///
    /// # Errors
    /// [`Error::WrongKey`]; otherwise see [`Error`]. The call may be repeated.
    pub async fn recover(&mut self, key: &RecoveryKey, name: &str) -> Result<(), Error> {
        let (own, mls) = self.certified(key, name)?;
        if self.ask(Devices { user: self.user }).await?.user_key != mls.certificate.user_key[..] {
            return Err(Error::WrongKey);
        }
        if self.keys.as_ref().is_none_or(|(_, old)| old.certificate.user_key != mls.certificate.user_key) {
            self.drain().await?;
            self.archive_all()?;
            self.keys = Some((Own { is_restoring: true, ..own }, mls));
        }
        self.enroll(false).await?;
        self.restore(key).await?;
        self.finish()
    }

    /// Like [`Self::recover`], after someone else has replaced the user's key: makes this earlier one the user's again.
    /// It needs a permit, as [`Self::set_up`] does.
    ///
    /// # Errors
    /// [`Error::WrongKey`] if it opens nothing in the archive; otherwise see [`Error`]. The call may be repeated.
    pub async fn take_back(&mut self, key: &RecoveryKey, name: &str) -> Result<(), Error> {
        if !self.restore(key).await? {
            return Err(Error::WrongKey);
        }
        let keys = self.certified(key, name)?;
        if self.certificate().is_some_and(|old| old.user_key != keys.1.certificate.user_key) {
            self.drain().await?;
            self.archive_all()?;
        }
        self.enroll_as(keys, true).await
    }

    /// Enrolls with new keys. The device keeps its old ones if the server refuses.
    async fn enroll_as(&mut self, keys: (Own, Mls), replaces: bool) -> Result<(), Error> {
        let before = self.keys.replace(keys);
        let result = self.enroll(replaces).await;
        if before.is_some() && matches!(result, Err(Error::Refused(Code::FORBIDDEN | Code::CONFLICT, _))) {
            self.keys = before;
            self.save_own(Changes::new())?;
        }
        result
    }

    fn finish(&mut self) -> Result<(), Error> {
        self.keys.iter_mut().for_each(|(own, _)| (own.is_unseen, own.is_restoring) = (false, false));
        self.save_own(Changes::new())
    }

    /// The certificate of this device; `None` if it has never enrolled.
    pub fn certificate(&self) -> Option<&Certificate> {
        self.keys.as_ref().map(|(_, mls)| &mls.certificate)
    }

    /// Returns, once, the users for whom the server has listed a device that their key has not signed. It was left out.
    pub fn take_refused(&mut self) -> Vec<UserId> {
        core::mem::take(&mut self.refused)
    }

    fn certified(&mut self, key: &RecoveryKey, name: &str) -> Result<(Own, Mls), Error> {
        let seed = self.host.random();
        let signature_key = SigningKey::from_bytes(&seed).verifying_key();
        let certificate = key.certify(self.user, signature_key.as_bytes(), name)?;
        let archive = ArchiveKey::of(key, self.user)?.0;
        let mls = Mls::new(&seed, certificate.clone())?;
        self.chats.clear();
        Ok((
            Own {
                seed,
                certificate,
                archive,
                stocked: 0,
                batch: 0,
                history: 0,
                is_unseen: false,
                is_restoring: false,
                packages: Vec::new(),
            },
            mls,
        ))
    }

    /// Makes new key packages. Their private keys are on disk before anyone can claim them.
    pub(crate) async fn enroll(&mut self, replaces: bool) -> Result<(), Error> {
        let now = self.host.now().0;
        let period = RESTOCK_EVERY.as_millis() as u64;
        if self.own()?.batch / period < now / period {
            self.pin_again()?; // a full archive drops its oldest records
        }
        let (own, mls) = self.keys.as_mut().ok_or(Error::Locked)?;
        let mut packages = Vec::new();
        for left in (0..=STOCK).rev() {
            let package = mls.client.generate_key_package_message(
                ExtensionList::new(),
                ExtensionList::new(),
                Some(PACKAGE_START.into()),
            )?;
            packages.push(KeyPackage { data: package.to_bytes()?.into() });
            for (reference, data) in mls.packages.key_packages() {
                mls.packages.delete(&reference);
                own.packages.push(Package { reference, data, is_last_resort: left == 0 });
            }
        }
        own.packages.drain(..own.packages.len().saturating_sub(PACKAGES_KEPT));
        own.stocked = 0;
        own.batch = now.max(own.batch + 1);
        let batch = own.batch;
        let last_resort = packages.pop().expect("there is one more than the stock");
        self.save_own(Changes::new())?;
        self.ask(Enroll { replaces, batch, last_resort, packages }).await?;
        self.keys.iter_mut().for_each(|(own, _)| own.stocked = now);
        self.save_own(Changes::new())
    }

    /// Writes the row of the device together with other changes.
    pub(crate) fn save_own(&mut self, mut changes: Changes) -> Result<(), Error> {
        changes.insert(OWN.to_vec(), Some(encoded(self.own()?)?));
        Ok(self.vault.write(changes)?)
    }

    fn own(&self) -> Result<&Own, Error> {
        self.keys.as_ref().map(|(own, _)| own).ok_or(Error::Locked)
    }

    /// Encodes a signed value.
    fn sign(&self, label: &[u8], content: &impl MlsEncode) -> Result<Vec<u8>, Error> {
        let Own { seed, certificate, .. } = self.own()?;
        encoded(&Signed::new(&SigningKey::from_bytes(seed), certificate.clone(), label, encoded(content)?))
    }

    pub(crate) fn mls(&self) -> Result<&Mls, Error> {
        self.keys.as_ref().map(|(_, mls)| mls).ok_or(Error::Locked)
    }

    /// The number of requests since the last call.
    pub fn take_requests(&mut self) -> u32 {
        core::mem::take(self.requests.get_mut())
    }

    pub(crate) async fn ask<R: Ask>(&self, request: R) -> Result<R::Answer, Error> {
        self.requests.fetch_add(1, Ordering::Relaxed);
        R::Answer::take(self.host.ask(request.into()).await?).ok_or_else(|| Error::lie("a request"))
    }

    /// Reads a row. One that is damaged counts as missing.
    pub(crate) fn get<T: MlsDecode>(&self, key: &[u8]) -> Result<Option<T>, Error> {
        let row = self.vault.scan(key, &[], 1)?.pop();
        Ok(row.and_then(|(_, value)| decoded(&value)))
    }

    /// Reads a row as it will be after these changes.
    fn staged<T: MlsDecode>(&self, changes: &Changes, key: &[u8]) -> Result<Option<T>, Error> {
        match changes.get(key) {
            Some(row) => Ok(row.as_ref().and_then(|value| decoded(value))),
            None => self.get(key),
        }
    }

    /// A start that lies as far in the future was read from a wrong clock, and counts too.
    pub(crate) fn has_passed(&self, since_ms: u64, time: Duration) -> bool {
        self.host.now().0.abs_diff(since_ms) >= time.as_millis() as u64 || since_ms == 0
    }

    pub(crate) fn random(&self) -> u64 {
        u64::from_be_bytes(*self.host.random().first_chunk().expect("32 bytes hold 8"))
    }

    /// Waits for a random part of this time.
    pub(crate) async fn sleep_up_to(&self, time: Duration) {
        self.host.sleep(time * (self.random() % 1_000) as u32 / 1_000).await;
    }
}

pub(crate) fn encoded(value: &impl MlsEncode) -> Result<Vec<u8>, Error> {
    value.mls_encode_to_vec().map_err(failed)
}

/// Reads a value from the beginning of these bytes.
fn decoded<T: MlsDecode>(mut bytes: &[u8]) -> Option<T> {
    T::mls_decode(&mut bytes).ok()
}

//! The devices that commands send from. Each has a file with a counter, which a command locks while it uses the device.
//!
//! ```text
//!   DATA-DIR/devices/USER-ID/DEVICE         the next client_msg_id, as decimal text
//!   DATA-DIR/devices/USER-ID/DEVICE.keys    its vault, if it has used an encrypted conversation
//! ```
//!
//! A command takes the first free device, so there are as many devices as commands ever ran at the same time. SPEC
//! W-PUB-1 requires the counter on stable storage, so that ids never depend on a clock.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Read};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use throng_client::SavedState;
use throng_wire::{ClientMsgId, DeviceId, UserId};

use crate::chat::token::random_device;
use crate::error::Failure;

/// Number of ids that a command reserves before it sends. No command needs more, and the ids last for 2⁴² runs.
const RESERVED: u64 = 1 << 20;

/// A device that this process may send from.
pub(crate) struct Device {
    pub(crate) id: DeviceId,
    /// The next id to use, if known.
    next: Option<ClientMsgId>,
    /// The locked file. `None` if the directory is not writable; the device is then used only once.
    file: Option<File>,
}

/// How a command uses its device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Use {
    /// Sends, so no other command may use the device at the same time.
    Send,
    /// Only reads, so it may share the device.
    Read,
}

impl Device {
    /// Returns a device for a command.
    ///
    /// # Errors
    /// As [`Self::take`].
    pub(crate) fn of(
        data_dir: &Path,
        user: UserId,
        wanted: Option<DeviceId>,
        purpose: Use,
    ) -> Result<Self, Failure> {
        if purpose == Use::Send {
            return Self::take(data_dir, user, wanted);
        }
        let first = || known(&folder(data_dir, user)).first().map(|&(id, _)| id);
        let id = wanted.or_else(first).map_or_else(random_device, Ok)?;
        Ok(Self { id, next: None, file: None })
    }

    /// Locks the requested device, or a free one if none was requested.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if another command is using the requested device.
    fn take(data_dir: &Path, user: UserId, wanted: Option<DeviceId>) -> Result<Self, Failure> {
        let folder = folder(data_dir, user);
        match wanted {
            Some(id) => Self::named(&folder, id),
            None => Self::free(&folder),
        }
    }

    fn named(folder: &Path, id: DeviceId) -> Result<Self, Failure> {
        let path = folder.join(id.to_string());
        match open(&path) {
            Ok(Some(mut file)) => Ok(Self { id, next: read(&mut file), file: Some(file) }),
            Ok(None) => Err(Failure::Runtime(format!(
                "another command is using device {id}; leave --device out to use a free one"
            ))),
            Err(_) => Ok(Self { id, next: None, file: None }),
        }
    }

    fn free(folder: &Path) -> Result<Self, Failure> {
        for (id, path) in known(folder) {
            // A crash can leave a file without a counter. Such a device is skipped, because its used ids are unknown.
            if let Ok(Some(mut file)) = open(&path)
                && let Some(next) = read(&mut file)
            {
                return Ok(Self { id, next: Some(next), file: Some(file) });
            }
        }
        let id = random_device()?;
        let file = open(&folder.join(id.to_string())).ok().flatten();
        Ok(Self { id, next: Some(ClientMsgId(1)), file })
    }

    /// Returns the saved state for the client.
    pub(crate) fn saved(&self) -> Option<SavedState> {
        self.next.map(|next| SavedState { next_client_msg_id: next, ..SavedState::default() })
    }

    /// Reserves ids before the first send, so that the next command starts above all of them. `next` is the client's
    /// next id.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the file cannot be written.
    pub(crate) fn reserve(&mut self, next: ClientMsgId) -> Result<(), Failure> {
        let Some(file) = &mut self.file else { return Ok(()) };
        // The length is fixed, so each write replaces the previous one completely.
        let text = format!("{:020}\n", next.0.saturating_add(RESERVED));
        let written = file.write_all_at(text.as_bytes(), 0).and_then(|()| file.sync_data());
        written.map_err(|e| Failure::runtime(format!("cannot save the counter of device {}", self.id), e))
    }
}

fn folder(data_dir: &Path, user: UserId) -> PathBuf {
    data_dir.join("devices").join(user.to_string())
}

/// Returns the place for the vault of a device, and makes its folder.
pub(crate) fn vault_path(data_dir: &Path, user: UserId, device: DeviceId) -> io::Result<PathBuf> {
    let folder = folder(data_dir, user);
    throng_runtime::create_private_dir(&folder).map(|()| folder.join(format!("{device}.keys")))
}

/// Returns the file with the id of the encrypted group that a user knows by this name.
pub(crate) fn group_path(data_dir: &Path, user: UserId, name: &str) -> PathBuf {
    let hash = UserId::of("group", name);
    folder(data_dir, user).join(format!("{hash}.group"))
}

/// Returns the existing devices in a fixed order: first those with a vault, by its age.
fn known(folder: &Path) -> Vec<(DeviceId, PathBuf)> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut known: Vec<_> =
        entries.filter_map(|entry| Some((entry.file_name().to_str()?.parse().ok()?, entry.path()))).collect();
    known.sort_by_cached_key(|(id, path): &(DeviceId, PathBuf)| {
        let vault = fs::metadata(path.with_extension("keys")).ok();
        (vault.is_none(), vault.and_then(|vault| vault.created().ok()), *id)
    });
    known
}

/// Opens and locks the file of a device. Returns `None` if another command holds the lock.
fn open(path: &Path) -> io::Result<Option<File>> {
    if let Some(folder) = path.parent() {
        throng_runtime::create_private_dir(folder)?;
    }
    let file = OpenOptions::new().read(true).write(true).create(true).truncate(false).open(path)?;
    match file.try_lock() {
        Ok(()) => Ok(Some(file)),
        Err(fs::TryLockError::WouldBlock) => Ok(None),
        Err(fs::TryLockError::Error(error)) => Err(error),
    }
}

fn read(file: &mut File) -> Option<ClientMsgId> {
    let mut text = String::new();
    file.take(64).read_to_string(&mut text).ok()?;
    text.trim_end().parse().ok().filter(|next| (1..=throng_wire::varint::MAX).contains(next)).map(ClientMsgId)
}

#[cfg(test)]
mod tests {
    use super::*;

    const USER: UserId = UserId([7; 16]);

    #[test]
    fn a_device_is_kept_and_its_ids_rise() {
        let dir = tempfile::tempdir().expect("a directory");
        let mut first = Device::take(dir.path(), USER, None).expect("a device");
        let next = first.saved().expect("a new device has sent nothing").next_client_msg_id;
        assert_eq!(next, ClientMsgId(1));
        first.reserve(next).expect("written");
        let id = first.id;
        drop(first);
        let again = Device::take(dir.path(), USER, None).expect("a device");
        let next = again.saved().expect("its counter was saved").next_client_msg_id;
        assert_eq!((again.id, next), (id, ClientMsgId(1 + RESERVED)));
    }

    #[test]
    fn concurrent_commands_use_different_devices() {
        let dir = tempfile::tempdir().expect("a directory");
        let mut both = [(); 2].map(|()| Device::take(dir.path(), USER, None).expect("a device"));
        both.iter_mut().for_each(|device| device.reserve(ClientMsgId(1)).expect("written"));
        let mut ids = both.each_ref().map(|device| device.id);
        assert_ne!(ids[0], ids[1]);
        assert!(Device::take(dir.path(), USER, Some(ids[0])).is_err(), "it is in use");
        assert!(Device::of(dir.path(), USER, Some(ids[0]), Use::Read).is_ok());
        drop(both);
        let mut again =
            [(); 2].map(|()| Device::take(dir.path(), USER, None).expect("a device")).map(|device| device.id);
        again.sort_unstable();
        ids.sort_unstable();
        assert_eq!(again, ids);
    }

    #[test]
    fn a_device_without_a_saved_counter_is_not_reused_automatically() {
        let dir = tempfile::tempdir().expect("a directory");
        let lost = Device::take(dir.path(), USER, None).expect("a device").id;
        assert_ne!(Device::take(dir.path(), USER, None).expect("a device").id, lost);
        let named = Device::take(dir.path(), USER, Some(lost)).expect("free");
        assert_eq!(named.saved(), None, "the server's clock decides");
    }
}

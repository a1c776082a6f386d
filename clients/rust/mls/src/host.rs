//! The interfaces through which a device reaches the server and the disk.

use core::time::Duration;
use std::collections::BTreeMap;
use std::io;

use futures_util::future::BoxFuture;
use throng_wire::frame::{Answer, Op};
use throng_wire::{Cause, ChannelId, Code, Content, Seq, ServerTs, UserId};

/// Why an operation of a device has failed.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The server refused it for good. The text says what was wrong, and what to change.
    #[error("refused: {0}: {1}")]
    Refused(Code, String),
    /// No answer arrived, or other devices kept changing the keys. It is safe to try again, unless it was a send.
    #[error("the server did not answer in time")]
    Unavailable,
    /// The device is not enrolled under the user's present key.
    #[error("this device needs the recovery key")]
    Locked,
    /// The recovery key belongs to another user, or to an earlier user key.
    #[error("this is not the recovery key of this user")]
    WrongKey,
    /// Nothing is sent to this member until [`crate::Device::trust`] has accepted the new key.
    #[error("the key of user {0} has changed")]
    KeyChanged(UserId),
    /// The other user of a direct channel could not read the message.
    #[error("user {0} has no device that is set up for encryption")]
    NoDevice(UserId),
    /// These members of a group could never read the message. [`crate::Device::send_without`] agrees to that.
    #[error("{} of the members have not set up encryption", .0.len())]
    NoKey(Vec<UserId>),
    #[error("cannot use the stored keys: {0}")]
    Vault(#[from] io::Error),
    #[error("MLS: {0}")]
    Mls(String),
}

impl Error {
    /// The server has answered in a way that the protocol rules out.
    pub(crate) fn lie(about: &str) -> Self {
        Self::Refused(
            Code::PROTOCOL,
            format!("The server's answer about {about} cannot be true. Tell its operator."),
        )
    }
}

impl From<Cause> for Error {
    fn from(cause: Cause) -> Self {
        Self::Refused(cause.code(), cause.sentence().into())
    }
}

impl From<mls_rs::error::MlsError> for Error {
    fn from(error: mls_rs::error::MlsError) -> Self {
        Self::Mls(error.to_string())
    }
}

/// The session, the clock and the randomness of a device.
pub trait Host: Send + Sync {
    /// Makes a request, and repeats it until there is a final answer.
    fn ask(&self, request: Op) -> BoxFuture<'_, Result<Answer, Error>>;

    /// Sends an event, and returns its number and time.
    fn publish(&self, channel: ChannelId, content: Content) -> BoxFuture<'_, Result<(Seq, ServerTs), Error>>;

    fn sleep(&self, time: Duration) -> BoxFuture<'_, ()>;

    fn now(&self) -> ServerTs;

    /// Bytes that are good enough for keys.
    fn random(&self) -> [u8; 32];
}

/// Rows to write; `None` deletes one.
pub type Changes = BTreeMap<Vec<u8>, Option<Vec<u8>>>;

/// Keeps the private keys and the plaintext of one device. Only one process may use it at a time.
pub trait Vault: Send + Sync {
    /// Up to `limit` rows whose keys begin with `prefix` and are above `after`, in the order of their keys.
    ///
    /// # Errors
    /// If the rows cannot be read.
    fn scan(&self, prefix: &[u8], after: &[u8], limit: usize) -> io::Result<Vec<(Vec<u8>, Vec<u8>)>>;

    /// Makes all changes durable, or none.
    ///
    /// # Errors
    /// If it has made none.
    fn write(&mut self, changes: Changes) -> io::Result<()>;
}

/// A vault that ends with the process.
#[derive(Clone, Debug, Default)]
pub struct MemoryVault(pub BTreeMap<Vec<u8>, Vec<u8>>);

impl Vault for MemoryVault {
    fn scan(&self, prefix: &[u8], after: &[u8], limit: usize) -> io::Result<Vec<(Vec<u8>, Vec<u8>)>> {
        let rows = self.0.range(prefix.max(after).to_vec()..).filter(|(key, _)| **key != after);
        let rows = rows.take_while(|(key, _)| key.starts_with(prefix)).take(limit);
        Ok(rows.map(|(key, value)| (key.clone(), value.clone())).collect())
    }

    fn write(&mut self, changes: Changes) -> io::Result<()> {
        for (key, value) in changes {
            match value {
                Some(value) => self.0.insert(key, value),
                None => self.0.remove(&key),
            };
        }
        Ok(())
    }
}

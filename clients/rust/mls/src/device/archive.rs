//! The history of a user at the server, for new devices (SPEC W-KEY-14). Devices have only the public key, so one that was
//! stolen reads nothing that the others archive later.

use std::collections::{BTreeMap, BTreeSet};

use ed25519_dalek::{Signature, Signer, SigningKey, VerifyingKey};
use futures_util::future::try_join_all;
use mls_rs::CipherSuiteProvider;
use mls_rs::crypto::{HpkeCiphertext, HpkePublicKey, HpkeSecretKey};
use mls_rs::mls_rs_codec::{self, MlsDecode, MlsEncode, MlsSize};
use throng_wire::frame::{Archive, ReadArchive, Segment};
use throng_wire::limits::{ARCHIVE_PAGE_MAX, ARCHIVE_SEGMENT_MAX};
use throng_wire::{ChannelId, UserId, mls, varint};

use crate::device::history::{EXPIRED, HISTORY, Record, UNARCHIVED};
use crate::device::{Device, encoded};
use crate::host::{Changes, Error};
use crate::identity::RecoveryKey;
use crate::identity::suite::{failed, suite};
use crate::limits::{
    BATCH_BYTES, DAY, OPEN_BATCHES_MAX, RANGES_AT_ONCE, ROWS_AT_ONCE, SHARE_BYTES, SHARES_MAX,
};

/// A segment begins with the encapsulated key of its batch, its index, and the number of segments.
const HEADER: usize = 32 + 2;

/// The public key of an archive, with the signature of its user's key.
#[derive(Clone, MlsSize, MlsEncode, MlsDecode)]
pub(super) struct PublicKey {
    pub(super) bytes: [u8; 32],
    signature: [u8; 64],
}

impl PublicKey {
    fn signed(bytes: &[u8]) -> Vec<u8> {
        [b"throng archive\0", bytes].concat()
    }

    pub(super) fn is_signed_by(&self, user_key: &[u8; 32]) -> bool {
        let signature = Signature::from_bytes(&self.signature);
        VerifyingKey::from_bytes(user_key)
            .is_ok_and(|key| key.verify_strict(&Self::signed(&self.bytes), &signature).is_ok())
    }

    pub(super) fn hpke(&self) -> HpkePublicKey {
        self.bytes.to_vec().into()
    }
}

/// The keys for writing the archive.
#[derive(Clone, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct ArchiveKey {
    pub(super) public: PublicKey,
    /// A secret, so that the server cannot add records.
    info: [u8; 32],
}

impl ArchiveKey {
    pub(crate) fn of(key: &RecoveryKey, user: UserId) -> Result<(Self, HpkeSecretKey), Error> {
        let (secret, public) =
            suite().kem_derive(&key.derive(user, "throng archive key")?).map_err(failed)?;
        let signature = key.user_key(user)?.sign(&PublicKey::signed(&public)).to_bytes();
        let public = PublicKey { bytes: public[..].try_into().map_err(failed)?, signature };
        Ok((Self { public, info: key.derive(user, "throng archive info")? }, secret))
    }
}

/// The row with the newest event of a channel that the archive has had.
pub(crate) fn restored_key(channel: ChannelId) -> Vec<u8> {
    [b"r", &channel.0[..]].concat()
}

/// The row with the [`Shares`] of the archive.
const SHARES: &[u8] = b"s";

/// The bytes that a device has archived or granted, by day and person. At most [`SHARES_MAX`] entries. The server drops the oldest
/// segments, so one sender must not be able to fill the archive.
#[derive(Default, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Shares(BTreeMap<(u64, [u8; 8]), u64>);

impl Shares {
    /// Counts a record for the archive of a user, and returns whether it may go there.
    fn admit(&mut self, user: UserId, row: &[u8]) -> bool {
        let Ok(Record { sender, seq, ts, .. }) = Record::mls_decode(&mut &*row) else { return false };
        seq == 0 || self.count(sender, ts, row.len()) || [user.0, UserId::NIL.0].contains(&sender)
    }

    /// Counts bytes for a user, and returns whether they are within the share of that day.
    pub(super) fn count(&mut self, who: [u8; 16], ts: u64, bytes: usize) -> bool {
        if self.0.len() >= SHARES_MAX {
            self.0.pop_first();
        }
        let share = self.0.entry((ts / DAY.as_millis() as u64, UserId(who).person().0)).or_default();
        *share += bytes as u64;
        *share <= SHARE_BYTES as u64
    }
}

impl Device {
    /// Another recovery key opens nothing that was archived so far.
    pub(super) fn archive_all(&mut self) -> Result<(), Error> {
        self.vault.write(Changes::from([(SHARES.to_vec(), None)]))?;
        self.pin_again()?;
        self.archive_again(&[HISTORY], Vec::new())
    }

    /// Marks the rows of the history with a prefix as not archived, from the one after a key.
    pub(crate) fn archive_again(&mut self, prefix: &[u8], mut after: Vec<u8>) -> Result<(), Error> {
        loop {
            let rows = self.vault.scan(prefix, &after, ROWS_AT_ONCE)?;
            let Some((last, _)) = rows.last() else { return Ok(()) };
            after = last.clone();
            let is_readable =
                |row: &[u8]| Record::mls_decode(&mut &*row).is_ok_and(|it| it.decrypted().is_ok());
            let readable = rows.into_iter().filter(|(_, row)| is_readable(row));
            self.vault.write(
                readable.map(|(key, row)| ([&[UNARCHIVED], &key[1..]].concat(), Some(row))).collect(),
            )?;
        }
    }

    /// Adds what this device has decrypted since the last call to the user's archive. Call it every few minutes, and before
    /// the program ends.
    ///
    /// # Errors
    /// See [`Error`]. The next call continues.
    pub async fn archive(&mut self) -> Result<(), Error> {
        let key = self.own()?.archive.clone();
        let signer = SigningKey::from_bytes(&self.own()?.seed);
        loop {
            let mut batch = Vec::new();
            let mut done = Changes::new();
            let mut shares: Shares = self.get(SHARES)?.unwrap_or_default();
            for (row, record) in self.vault.scan(&[UNARCHIVED], &[], ROWS_AT_ONCE)? {
                if batch.len() < BATCH_BYTES {
                    if shares.admit(self.user, &record) {
                        batch.extend(record);
                    }
                    done.insert(row, None);
                }
            }
            if done.is_empty() {
                return Ok(());
            }
            if batch.is_empty() {
                self.vault.write(done)?;
                continue;
            }
            let sealed = suite().hpke_seal(&key.public.hpke(), &key.info, None, &batch).map_err(failed)?;
            let parts = sealed.ciphertext.chunks(ARCHIVE_SEGMENT_MAX - HEADER);
            let count = parts.len() as u8;
            for (part, index) in parts.zip(0..) {
                let data = [&sealed.kem_output[..], &[index, count], part].concat();
                let signature = signer.sign(&mls::signed_segment(&data)).to_bytes().to_vec().into();
                self.ask(Archive { segment: Segment { data: data.into() }, signature }).await?;
            }
            done.insert(SHARES.to_vec(), Some(encoded(&shares)?));
            self.vault.write(done)?;
        }
    }

    /// Reads as many segments as a page has of short ones. Returns them, and the next number unless the archive has ended.
    async fn read_range(&self, mut from: u64) -> Result<(Vec<Segment>, Option<u64>), Error> {
        let end = from + ARCHIVE_PAGE_MAX as u64;
        let mut segments = Vec::new();
        while from < end {
            let page = self.ask(ReadArchive { from: from.min(varint::MAX) }).await?;
            let first = page.next.saturating_sub(page.segments.len() as u64);
            if page.segments.is_empty() || first < from {
                return Ok((segments, None));
            }
            segments.extend(page.segments.into_iter().take(end.saturating_sub(first) as usize));
            from = page.next.min(end).max(first);
        }
        Ok((segments, Some(from)))
    }

    /// Reads the whole archive, and returns whether it had a record. Batches that are incomplete, or are for another key, are skipped.
    pub(crate) async fn restore(&mut self, recovery: &RecoveryKey) -> Result<bool, Error> {
        let (key, secret) = ArchiveKey::of(recovery, self.user)?;
        let mut open = Vec::<([u8; 32], BTreeMap<u8, Vec<u8>>)>::new();
        let mut adopted = BTreeSet::new();
        let mut from = 0;
        let mut newest = BTreeMap::<_, u64>::new();
        loop {
            let starts = (from..).step_by(ARCHIVE_PAGE_MAX).take(if from == 0 { 1 } else { RANGES_AT_ONCE });
            let ranges = try_join_all(starts.map(|start| self.read_range(start))).await?;
            let mut changes = Changes::new();
            for segment in ranges.iter().flat_map(|(segments, _)| segments) {
                let Some((id, [index, count, part @ ..])) = segment.data.split_first_chunk() else {
                    continue;
                };
                let known = open.iter().position(|(other, _)| other == id);
                let mut parts = known.map(|at| open.remove(at).1).unwrap_or_default();
                parts.insert(*index, part.to_vec());
                if parts.len() < usize::from(*count) {
                    open.drain(..open.len().saturating_sub(OPEN_BATCHES_MAX));
                    open.push((*id, parts));
                    continue;
                }
                let sealed = HpkeCiphertext {
                    kem_output: id.to_vec(),
                    ciphertext: parts.into_values().flatten().collect(),
                };
                let batch = suite().hpke_open(&sealed, &secret, &key.public.hpke(), &key.info, None);
                let batch = batch.unwrap_or_default();
                let mut rest = &batch[..];
                while let Ok(record) = Record::mls_decode(&mut rest) {
                    if record.channel == ChannelId::NIL.0 {
                        self.adopt(&record, &mut adopted)?;
                        continue;
                    }
                    self.record(&mut changes, &record, true)?;
                    let seq = newest.entry(record.channel).or_default();
                    *seq = record.seq.max(*seq);
                    changes.insert(restored_key(ChannelId(record.channel)), Some(encoded(seq)?));
                }
            }
            self.vault.write(changes)?;
            let Some(&(_, Some(next))) = ranges.last() else {
                self.vault.write([(EXPIRED.to_vec(), None)].into())?;
                self.recovered = Some((secret, self.host.now().0));
                return Ok(!newest.is_empty());
            };
            from = next;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bot_uses_the_share_of_its_owner() {
        let bot = core::array::from_fn(|at| if at < 8 { 1 } else { 0xbc });
        let mut shares = Shares::default();
        assert_eq!([[1; 16], bot, [2; 16]].map(|who| shares.count(who, 0, SHARE_BYTES)), [true, false, true]);
    }
}

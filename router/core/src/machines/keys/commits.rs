//! The commits of a channel. They have their own rows, so that they outlast their events, and only those who need a Welcome
//! load it.

use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::frame::{Commit, CommitPiece, CommitSummary, KeyState, Keys, ReadCommit, Relay};
use throng_wire::ids::{ChannelId, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::peer::Decision;

use crate::channel::Piece;
use crate::fatal::Fatal;
use crate::limits::{COMMITS_EXPIRED_MAX, COMMITS_KEPT_MS};
use crate::machines::{Effects, Machines};
use crate::outcome::Outcome;
use crate::state::keys::{Key, tag};

/// The event of a commit, its time, and its summary.
pub(super) type Stored = (Seq, ServerTs, CommitSummary);

/// The key epoch that the first commit for a key has ended, and its event.
pub(super) type First = (u64, Seq);

impl<S: StateRead> Machines<S> {
    pub(in crate::machines) fn commit(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        (tenant, user, commit): &(Tenant, UserId, Commit),
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        let &Commit { channel: id, key_epoch, piece, ref summary, ref data, .. } = commit;
        let Some(key) = self.find_visible(shard, &id, *tenant)? else {
            return Ok(Outcome::Refused(Cause::NotMember));
        };
        let channel = self.channels.get_mut(key).expect("it was found");
        let before = channel.head;
        let disk = (&self.state as _, self.shards[shard.0 as usize].replica);
        let (replaced, is_last) = match channel.commit(disk, ts, (user, commit))? {
            Err(refusal) => return Ok(refusal),
            Ok(Piece::Repeated) => return Ok(Outcome::Stored),
            Ok(Piece::New { replaced, is_last }) => (replaced, is_last),
        };
        let seq = channel.head;
        let ts = channel.last_ts();
        self.channels.changed(key);
        self.record_appended(shard, key, before, effects)?;
        (1..replaced).for_each(|other| self.delete_row(&self.piece_key(&id, key_epoch, other)));
        self.put_row(&self.piece_key(&id, key_epoch, piece), data);
        if is_last {
            self.put_row(&self.commit_key(&id, key_epoch), &(seq, ts, summary.clone()));
            for added in &summary.added {
                let key = self.first_key(&id, *added);
                if self.get_row::<First>(&key)?.is_none() {
                    self.put_row(&key, &(key_epoch, seq));
                }
            }
        }
        Ok(Outcome::Stored)
    }

    pub(in crate::machines) fn relay(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        (tenant, user, Relay { channel, data }): (Tenant, UserId, Relay),
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        self.change(shard, (channel, tenant), effects, |channel, disk| channel.relay(disk, ts, &user, data))
    }

    /// Applies the report of a user's shard that the user has other devices.
    pub(in crate::machines) fn change_devices(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        decision: &Decision,
        effects: &mut impl Effects,
    ) -> Result<(), Fatal> {
        let Some(key) = self.find_visible(shard, &decision.channel, decision.tenant)? else { return Ok(()) };
        self.change(shard, (decision.channel, decision.tenant), effects, |channel, disk| {
            channel.change_devices(disk, ts, &decision.user).map(|()| Outcome::Done)
        })?;
        self.channels.changed(key); // there may be no event
        Ok(())
    }

    /// Deletes the commits that retention has passed and that are old enough (SPEC W-KEY-8); all of a closed channel.
    pub(in crate::machines) fn expire_commits(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        id: &ChannelId,
    ) -> Result<(), Fatal> {
        let Some(key) = self.find_own(shard, id)? else { return Ok(()) };
        let channel = self.channels.get(key).expect("it was found");
        let Some(keys) = &channel.keys else { return Ok(()) };
        let floor = channel.floor;
        let mut oldest = keys.oldest;
        let newest = keys.number;
        if channel.is_closed() {
            for tag in [tag::COMMIT, tag::COMMIT_PIECE, tag::FIRST_COMMIT] {
                self.delete_rows(&self.channel_key(id, tag));
            }
            return Ok(());
        }
        for key_epoch in (oldest..newest).take(COMMITS_EXPIRED_MAX) {
            let (seq, stored, summary) = self.stored_commit(id, key_epoch)?;
            if seq >= floor || stored.0 + COMMITS_KEPT_MS > ts.0 {
                break;
            }
            self.delete_row(&self.commit_key(id, key_epoch));
            (0..summary.pieces).for_each(|piece| self.delete_row(&self.piece_key(id, key_epoch, piece)));
            oldest += 1;
        }
        let channel = self.channels.get_mut(key).expect("it was found");
        channel.keys.iter_mut().for_each(|keys| keys.oldest = oldest);
        self.channels.changed(key);
        Ok(())
    }

    /// Answers KEYS for a present or former member.
    pub(crate) fn read_keys(
        &mut self,
        (tenant, user): (Tenant, UserId),
        &Keys { channel: id, key }: &Keys,
    ) -> Result<Result<KeyState, Cause>, Fatal> {
        let Some(view) = self.read_channel(&id, tenant, &user)? else { return Ok(Err(Cause::NotMember)) };
        let found = self.find_channel(&id)?.expect("it was read");
        let (channel, disk) = self.on_disk(found);
        let Some(keys) = channel.keys.as_ref().filter(|_| !channel.is_closed()) else {
            return Ok(Err(if id.is_encrypted() { Cause::NotMember } else { Cause::NotEncrypted }));
        };
        let first = self.get_row::<First>(&self.first_key(&id, key))?.filter(|(_, seq)| *seq <= view.head);
        let (first_epoch, first_seq) = first.unwrap_or_default();
        let head = view.head;
        let oldest = keys.oldest;
        let members = Vec::new();
        let former = KeyState {
            is_stale: true,
            key_epoch: 0,
            oldest,
            changes: 0,
            head,
            first_epoch,
            first_seq,
            tenant: tenant.0,
            members,
        };
        if !view.is_present {
            return Ok(Ok(former)); // it learns nothing of later changes (contract C7)
        }
        let is_stale = keys.is_stale();
        let members = channel.key_holders(disk, keys)?;
        Ok(Ok(KeyState { is_stale, key_epoch: keys.number, changes: keys.changes, members, ..former }))
    }

    /// Answers READ_COMMIT.
    pub(crate) fn read_commit(
        &mut self,
        (tenant, user): (Tenant, UserId),
        &ReadCommit { channel: id, key_epoch, piece }: &ReadCommit,
    ) -> Result<Result<CommitPiece, Cause>, Fatal> {
        let Some(view) = self.read_channel(&id, tenant, &user)? else { return Ok(Err(Cause::NotMember)) };
        let found = self.find_channel(&id)?.expect("it was read");
        let (channel, _) = self.on_disk(found);
        let is_stored =
            channel.keys.as_ref().is_some_and(|keys| (keys.oldest..keys.number).contains(&key_epoch));
        if !is_stored || channel.is_closed() {
            return Ok(Err(Cause::NoCommit));
        }
        let (seq, _, summary) = self.stored_commit(&id, key_epoch)?;
        if seq > view.head || piece >= summary.pieces {
            return Ok(Err(Cause::NoCommit));
        }
        let data = self.get_row(&self.piece_key(&id, key_epoch, piece))?;
        Ok(Ok(CommitPiece { summary, data: data.ok_or(Fatal::CorruptRow("commit: a piece is missing"))? }))
    }

    fn stored_commit(&self, id: &ChannelId, key_epoch: u64) -> Result<Stored, Fatal> {
        self.get_row(&self.commit_key(id, key_epoch))?.ok_or(Fatal::CorruptRow("commit: missing"))
    }

    fn commit_key(&self, id: &ChannelId, key_epoch: u64) -> Key {
        self.channel_key(id, tag::COMMIT).with(&key_epoch.to_be_bytes())
    }

    fn piece_key(&self, id: &ChannelId, key_epoch: u64, piece: u32) -> Key {
        self.channel_key(id, tag::COMMIT_PIECE).with(&key_epoch.to_be_bytes()).with(&piece.to_be_bytes())
    }

    fn first_key(&self, id: &ChannelId, key: u32) -> Key {
        self.channel_key(id, tag::FIRST_COMMIT).with(&key.to_be_bytes())
    }
}

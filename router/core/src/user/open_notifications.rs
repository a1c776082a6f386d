//! The open notifications of a shard's users: messages that a user with push subscriptions has not read yet.
//!
//! This is replicated state that follows from the entries of the log that exist anyway: an inbox update opens a
//! notification, and a read mark closes it. So it survives a change of leader, and a message to a user who is online
//! adds nothing to the log. Whether and when to send a notification is the leader's decision
//! ([decision 0055](../../../../docs/decisions/0055-notifications-are-unread-rows.md)).

use std::collections::{BTreeMap, BTreeSet};

use bytes::BufMut;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::frame::Mark;
use throng_wire::ids::{ChannelId, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::push::PushKey;

use crate::codec::{Corrupt, Reader, put_var};
use crate::entry::Field;
use crate::fatal::Fatal;
use crate::limits::{PUSH_OPEN_MAX, PUSH_OPEN_PER_USER_MAX, PUSH_SHOWN_MAX};
use crate::state::batch::Batch;
use crate::state::keys::{self, PREFIX_LEN, Replica};
use crate::state::scan_all;

/// A notification that was not sent yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Open {
    /// Position of the channel before the oldest message that the notification is about.
    pub(crate) from: Mark,
    /// Head of the channel when the newest message arrived.
    pub(crate) seq: Seq,
    /// When the newest message arrived in the inbox.
    pub(crate) since: ServerTs,
    /// Whether apps have to remove the notification of `seq`, which the user has read at `since`.
    pub(crate) is_removal: bool,
}

/// All open notifications of one shard.
#[derive(Clone, Debug, Default)]
pub(crate) struct OpenNotifications {
    /// Invariant: at most [`PUSH_OPEN_MAX`], and [`PUSH_OPEN_PER_USER_MAX`] of one user, without removals.
    open: BTreeMap<PushKey, Open>,
    /// Rows changed since the last batch was cut.
    dirty: BTreeSet<PushKey>,
}

impl OpenNotifications {
    /// Opens a notification, or replaces the open one. If the user has too many, the oldest one is dropped. Returns
    /// `false` if the shard has too many.
    pub(crate) fn add(&mut self, key: PushKey, open: Open) -> bool {
        let is_alike = |other: &Open| other.is_removal == open.is_removal;
        if !self.open.get(&key).is_some_and(is_alike) {
            let alike = || self.of((key.tenant, key.user)).filter(|(_, other)| is_alike(other));
            if alike().count() >= if open.is_removal { PUSH_SHOWN_MAX } else { PUSH_OPEN_PER_USER_MAX } {
                let (oldest, _) = alike().min_by_key(|(_, open)| open.since).expect("the user has several");
                self.remove(&oldest);
            }
            if self.open.len() >= PUSH_OPEN_MAX && !self.open.contains_key(&key) {
                return false;
            }
        }
        self.open.insert(key, open);
        self.dirty.insert(key);
        true
    }

    /// Closes a notification; returns whether it was open.
    pub(crate) fn remove(&mut self, key: &PushKey) -> bool {
        let was_open = self.open.remove(key).is_some();
        if was_open {
            self.dirty.insert(*key);
        }
        was_open
    }

    /// Closes a notification that was sent for the message at `seq`, unless a newer message has arrived.
    pub(crate) fn sent(&mut self, key: &PushKey, seq: Seq, is_removal: bool) -> bool {
        self.open.get(key).is_some_and(|open| open.seq <= seq && open.is_removal == is_removal)
            && self.remove(key)
    }

    pub(crate) fn get(&self, key: &PushKey) -> Option<Open> {
        self.open.get(key).copied()
    }

    /// The open notifications of a user.
    pub(crate) fn of(&self, (tenant, user): (Tenant, UserId)) -> impl Iterator<Item = (PushKey, Open)> {
        let at = |channel| PushKey { tenant, user, channel: ChannelId(channel) };
        self.open.range(at([0; 16])..=at([0xff; 16])).map(|(key, open)| (*key, *open))
    }

    /// The users with open notifications, in order.
    pub(crate) fn users(&self) -> BTreeSet<(Tenant, UserId)> {
        self.open.keys().map(|key| (key.tenant, key.user)).collect()
    }

    pub(crate) fn len(&self) -> usize {
        self.open.len()
    }

    /// Reads the rows of a shard.
    pub(crate) fn load(
        state: &impl StateRead,
        replica: Replica,
        shard: ShardId,
        shards: u32,
    ) -> Result<Self, Fatal> {
        let mut queue = Self::default();
        scan_all(state, &keys::pushes(replica, shard, shards), |key, value| {
            queue.open.insert(decode_key(key)?, Open::decode(value)?);
            Ok(())
        })?;
        Ok(queue)
    }

    /// Writes everything changed since the last batch into this one.
    pub(crate) fn cut(&mut self, replica: Replica, shard: ShardId, shards: u32, batch: &mut Batch) {
        for key in core::mem::take(&mut self.dirty) {
            let row = keys::push(replica, shard, shards, &key);
            match self.open.get(&key) {
                Some(open) => batch.put(Table::Objects, &row, |out| open.encode(out)),
                None => batch.delete(Table::Objects, &row),
            }
        }
    }
}

impl Open {
    fn encode(&self, out: &mut impl BufMut) {
        put_var(out, self.from.seq.0);
        put_var(out, self.from.messages);
        put_var(out, self.seq.0);
        put_var(out, self.since.0);
        self.is_removal.put(out);
    }

    pub(crate) fn decode(row: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(row);
        let from = Mark { seq: Seq(reader.var("push.from")?), messages: reader.var("push.messages")? };
        let open = Self {
            from,
            seq: Seq(reader.var("push.seq")?),
            since: ServerTs(reader.var("push.since")?),
            is_removal: Field::read(&mut reader, "push.removal")?,
        };
        reader.end("push")?;
        Ok(open)
    }
}

fn decode_key(key: &[u8]) -> Result<PushKey, Corrupt> {
    let mut reader = Reader::new(key);
    reader.take(PREFIX_LEN + 1, "push.key")?;
    let tenant = Tenant(reader.u32("push.key")?);
    let user = UserId(reader.array("push.key")?);
    let channel = ChannelId(reader.array("push.key")?);
    reader.end("push.key")?;
    Ok(PushKey { tenant, user, channel })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(user: u32, channel: u32) -> PushKey {
        let id = |n: u32| u128::from(n).to_be_bytes();
        PushKey { tenant: Tenant(0), user: UserId(id(user)), channel: ChannelId(id(channel)) }
    }

    fn open(seq: u64) -> Open {
        Open { from: Mark::default(), seq: Seq(seq), since: ServerTs(seq), is_removal: false }
    }

    #[test]
    fn a_newer_message_replaces_the_notification_and_outlives_the_older_one() {
        let mut queue = OpenNotifications::default();
        assert!(queue.add(key(1, 1), open(4)) && queue.add(key(1, 1), open(6)));
        assert_eq!(queue.of((Tenant(0), key(1, 1).user)).collect::<Vec<_>>(), [(key(1, 1), open(6))]);
        assert!(!queue.sent(&key(1, 1), Seq(4), false), "6 is still open");
        assert!(queue.sent(&key(1, 1), Seq(6), false));
        assert_eq!(queue.len(), 0);
    }

    #[test]
    fn a_user_and_a_shard_have_a_limited_number() {
        let mut queue = OpenNotifications::default();
        let last = PUSH_OPEN_PER_USER_MAX as u32;
        (0..=last).for_each(|n| assert!(queue.add(key(0, n), open(n.into()))));
        let left: Vec<_> = queue.of((Tenant(0), key(0, 0).user)).map(|(_, open)| open.seq.0).collect();
        assert_eq!((left.len(), left[0]), (PUSH_OPEN_PER_USER_MAX, 1), "the oldest is dropped");
        let room = (PUSH_OPEN_MAX - PUSH_OPEN_PER_USER_MAX) as u32;
        (1..=room).for_each(|user| assert!(queue.add(key(user, 1), open(1))));
        assert!(!queue.add(key(room + 1, 1), open(1)));
        assert!(queue.add(key(room, 1), open(2)), "it replaces one");
    }
}

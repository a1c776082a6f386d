//! The users of a shard who want to be notified of every message of a channel, also if it is large.
//!
//! The events of large channels move no inbox rows. For these users, the leader of their shard moves the rows itself when
//! it learns of new events. The list is replicated, so that a new leader finds it.

use std::collections::BTreeSet;

use bytes::BufMut;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ChannelId, ShardId, Tenant, UserId};

use crate::codec::{Corrupt, Reader};
use crate::fatal::Fatal;
use crate::limits::FOLLOWERS_MAX;
use crate::state::batch::Batch;
use crate::state::keys::{self, PREFIX_LEN, Replica};
use crate::state::scan_all;

/// The only value of a row; everything else is in the key.
const ROW: u8 = 1;

/// A user who follows a channel.
pub(crate) type Follower = (ChannelId, Tenant, UserId);

/// All followers of one shard.
#[derive(Clone, Debug, Default)]
pub(crate) struct Followers {
    /// Invariant: at most [`FOLLOWERS_MAX`].
    all: BTreeSet<Follower>,
    /// Rows changed since the last batch was cut.
    dirty: BTreeSet<Follower>,
}

impl Followers {
    /// Adds or removes a follower; returns whether that changed anything. A full list takes no more.
    pub(crate) fn set(&mut self, follower: Follower, follows: bool) -> bool {
        let has_changed = match follows {
            true => self.has_room() && self.all.insert(follower),
            false => self.all.remove(&follower),
        };
        if has_changed {
            self.dirty.insert(follower);
        }
        has_changed
    }

    pub(crate) fn contains(&self, follower: &Follower) -> bool {
        self.all.contains(follower)
    }

    pub(crate) fn has_room(&self) -> bool {
        self.all.len() < FOLLOWERS_MAX
    }

    /// The followers of a channel.
    pub(crate) fn of(&self, channel: ChannelId) -> impl Iterator<Item = (Tenant, UserId)> {
        let at = |tenant, user| (channel, Tenant(tenant), UserId(user));
        self.all.range(at(0, [0; 16])..=at(u32::MAX, [0xff; 16])).map(|&(_, tenant, user)| (tenant, user))
    }

    /// The channels with followers, in order.
    pub(crate) fn channels(&self) -> BTreeSet<ChannelId> {
        self.all.iter().map(|(channel, ..)| *channel).collect()
    }

    /// Reads the rows of a shard.
    pub(crate) fn load(
        state: &impl StateRead,
        replica: Replica,
        shard: ShardId,
        shards: u32,
    ) -> Result<Self, Fatal> {
        let mut followers = Self::default();
        scan_all(state, &keys::followers(replica, shard, shards), |key, value| {
            check_row(value)?;
            followers.all.insert(decode_key(key)?);
            Ok(())
        })?;
        Ok(followers)
    }

    /// Writes everything changed since the last batch into this one.
    pub(crate) fn cut(&mut self, replica: Replica, shard: ShardId, shards: u32, batch: &mut Batch) {
        for follower in core::mem::take(&mut self.dirty) {
            let key = keys::follower(replica, shard, shards, &follower);
            match self.all.contains(&follower) {
                true => batch.put(Table::Objects, &key, |out| out.put_u8(ROW)),
                false => batch.delete(Table::Objects, &key),
            }
        }
    }
}

/// Whether a row parses.
pub(crate) fn check_row(row: &[u8]) -> Result<(), Corrupt> {
    if *row == [ROW] { Ok(()) } else { Err(Corrupt("follower")) }
}

fn decode_key(key: &[u8]) -> Result<Follower, Corrupt> {
    let mut reader = Reader::new(key);
    reader.take(PREFIX_LEN + 1, "follower.key")?;
    let channel = ChannelId(reader.array("follower.key")?);
    let tenant = Tenant(reader.u32("follower.key")?);
    let user = UserId(reader.array("follower.key")?);
    reader.end("follower.key")?;
    Ok((channel, tenant, user))
}

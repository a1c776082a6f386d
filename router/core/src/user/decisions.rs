//! Decisions that a users' shard has to send to the shards that enforce them: replies to invitations, blocks, and
//! changes of devices. They are replicated state and travel with inbox updates, so none is lost when a leader changes.

use std::collections::BTreeMap;

use bytes::BufMut;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ChannelId, Seq, ShardId, Tenant, UserId};
use throng_wire::peer::{Decision, Subject};

use crate::codec::{Corrupt, Reader, put_var};
use crate::fatal::Fatal;
use crate::state::batch::Batch;
use crate::state::keys::{self, Replica};
use crate::state::scan_all;

/// A newer decision replaces an older one with the same key.
type Key = (ChannelId, Tenant, UserId, Subject);

/// The unsent decisions of one shard: at most two for each inbox row, and three for each person who was blocked.
#[derive(Clone, Debug, Default)]
pub(crate) struct Decisions {
    /// By the shard that enforces them. Invariant: no value is empty.
    by_dest: BTreeMap<ShardId, BTreeMap<Key, Decision>>,
    /// The changes since the last batch was cut; `None` for a decision that was removed.
    dirty: BTreeMap<Key, Option<Decision>>,
}

impl Decisions {
    pub(crate) fn add(&mut self, shards: u32, decision: Decision) {
        self.by_dest.entry(decision.dest(shards)).or_default().insert(key_of(&decision), decision);
        self.dirty.insert(key_of(&decision), Some(decision));
    }

    /// Removes a decision that its shard has applied, unless a newer one has replaced it.
    pub(crate) fn clear(&mut self, shards: u32, decision: &Decision) {
        let dest = decision.dest(shards);
        let key = key_of(decision);
        let Some(unsent) = self.by_dest.get_mut(&dest) else { return };
        if unsent.get(&key) == Some(decision) {
            unsent.remove(&key);
            self.dirty.insert(key, None);
        }
        if unsent.is_empty() {
            self.by_dest.remove(&dest);
        }
    }

    /// Whether this decision or its opposite is unsent.
    pub(crate) fn has(&self, shards: u32, decision: &Decision) -> bool {
        self.by_dest.get(&decision.dest(shards)).is_some_and(|unsent| unsent.contains_key(&key_of(decision)))
    }

    /// The unsent decisions for a shard.
    pub(crate) fn unsent(&self, dest: ShardId) -> impl Iterator<Item = Decision> {
        self.by_dest.get(&dest).into_iter().flat_map(BTreeMap::values).copied()
    }

    /// Shards with unsent decisions, in order.
    pub(crate) fn dests(&self) -> impl Iterator<Item = ShardId> {
        self.by_dest.keys().copied()
    }

    /// Reads the decisions of a shard.
    pub(crate) fn load(
        state: &impl StateRead,
        replica: Replica,
        shard: ShardId,
        shards: u32,
    ) -> Result<Self, Fatal> {
        let (mut decisions, begin) = (Self::default(), keys::decisions(replica, shard, shards));
        scan_all(state, &begin, |key, value| {
            let mut key = Reader::at(key, begin.len());
            let channel = ChannelId(key.array("decision.key")?);
            let tenant = Tenant(key.u32("decision.key")?);
            let user = UserId(key.array("decision.key")?);
            let subject = Subject::from_number(key.u8("decision.key")?).ok_or(Corrupt("decision.key"))?;
            let (other, head, is_accepted) = decode_row(value)?;
            decisions.add(shards, Decision { tenant, user, subject, channel, other, head, is_accepted });
            Ok(())
        })?;
        decisions.dirty.clear();
        Ok(decisions)
    }

    /// Writes everything changed since the last batch into this one.
    pub(crate) fn cut(&mut self, replica: Replica, shard: ShardId, shards: u32, batch: &mut Batch) {
        for (key, decision) in core::mem::take(&mut self.dirty) {
            let key = keys::decision(replica, shard, shards, key);
            match decision {
                None => batch.delete(Table::Objects, &key),
                Some(decision) => batch.put(Table::Objects, &key, |out| {
                    out.put_slice(&decision.other.0);
                    put_var(out, decision.head.0);
                    out.put_u8(u8::from(decision.is_accepted));
                }),
            }
        }
    }
}

fn key_of(decision: &Decision) -> Key {
    (decision.channel, decision.tenant, decision.user, decision.subject)
}

/// Reads a row: the other person, the head that the inbox knew, and whether the user has accepted.
pub(crate) fn decode_row(row: &[u8]) -> Result<(UserId, Seq, bool), Corrupt> {
    let mut reader = Reader::new(row);
    let other = UserId(reader.array("decision.other")?);
    let fields = (other, Seq(reader.var("decision.head")?), reader.bool("decision.accepted")?);
    reader.end("decision")?;
    Ok(fields)
}

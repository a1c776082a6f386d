//! The state of a shard other than its channels and users.

use core::ops::Range;
use std::collections::BTreeSet;

use throng_storage_core::entry::Conf;
use throng_storage_core::groups::limits::NO_REPLICA;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ChannelId, ShardId};

use crate::blobs::Blobs;
use crate::channel::outbox::Outbox;
use crate::entry::{Field, GroupLimits};
use crate::fatal::Fatal;
use crate::feed::{Feed, Source};
use crate::hash::Keyed;
use crate::state::applied::{Applied, AppliedRow, applied};
use crate::state::batch::Batch;
use crate::state::keys::{self, Replica};
use crate::state::scan_all;
use crate::user::followers::Followers;
use crate::user::open_notifications::OpenNotifications;

/// State of one shard.
pub(crate) struct Shard {
    pub(crate) replica: Replica,
    /// Invariant: rises by one with every entry of its group.
    pub(crate) applied: Applied,
    /// See [`AppliedRow::version`]. Never falls.
    pub(crate) version: u8,
    pub(crate) conf: Option<Conf>,
    /// The shards of its Raft group on this node; without a copy, only this one.
    pub(crate) group: Range<u32>,
    /// See [`AppliedRow::splits`].
    pub(super) splits: Vec<Applied>,
    pub(crate) outbox: Outbox,
    /// Open notifications of the shard's users.
    pub(crate) pushes: OpenNotifications,
    /// The limits for channels; `None` until a leader has stored them. Until then, the defaults apply and no
    /// channel is marked as large.
    pub(crate) limits: Option<GroupLimits>,
    are_limits_dirty: bool,
    /// The shard's users who want to be notified of every message of a channel.
    pub(crate) followers: Followers,
    pub(crate) blobs: Blobs,
    pub(super) feed: Feed,
    /// Closed channels that still have members or content.
    pub(super) closing: BTreeSet<ChannelId>,
    /// Whether anything was applied since the last batch was cut.
    pub(crate) is_dirty: bool,
    /// Where the next retention scan starts: the lowest key, without the replica number, that this round has not
    /// scanned. Soft state of a leader.
    pub(super) retention_from: Vec<u8>,
}

impl Shard {
    pub(super) fn load(
        state: &impl StateRead,
        shard: ShardId,
        shards: u32,
        replica: u32,
        keyed: Keyed,
    ) -> Result<Self, Fatal> {
        let row = applied(state, shard, replica)?;
        let outbox = Outbox::load(state, Replica(replica), shard, shards)?;
        let pushes = OpenNotifications::load(state, Replica(replica), shard, shards)?;
        let followers = Followers::load(state, Replica(replica), shard, shards)?;
        let limits = state.get(Table::Objects, &keys::limits(Replica(replica), shard, shards))?;
        let limits = limits.map(|row| GroupLimits::decode(&row)).transpose()?;
        let source = Source { shard, shards, replica };
        let blobs = Blobs::load(state, source)?;
        let feed = Feed::load(state, source, keyed)?;
        let mut closing = BTreeSet::new();
        let begin = source.key(keys::tag::CLOSING);
        scan_all(state, &begin, |key, _| {
            closing.insert(ChannelId::from_row(&key[begin.len()..], "closing.key")?);
            Ok(())
        })?;
        Ok(Self {
            outbox,
            pushes,
            followers,
            blobs,
            feed,
            closing,
            limits,
            ..Self::without_rows(source, row)
        })
    }

    /// Loads the metadata group, which has no outbox.
    pub(super) fn load_metadata(state: &impl StateRead, shard: ShardId, replica: u32) -> Result<Self, Fatal> {
        Ok(Self::without_rows(Source { shard, shards: shard.0, replica }, applied(state, shard, replica)?))
    }

    fn without_rows(source: Source, row: AppliedRow) -> Self {
        let Source { shard, shards, replica } = source;
        Self {
            replica: Replica(replica),
            group: if replica == NO_REPLICA { shard.0..shard.0 + 1 } else { row.shards(shard, shards) },
            applied: row.applied(),
            version: row.version,
            conf: row.conf,
            splits: row.splits,
            outbox: Outbox::default(),
            pushes: OpenNotifications::default(),
            limits: None,
            are_limits_dirty: false,
            followers: Followers::default(),
            blobs: Blobs::empty(source),
            feed: Feed::empty(source, Keyed::new(0)),
            closing: BTreeSet::new(),
            is_dirty: false,
            retention_from: Vec::new(),
        }
    }

    /// Sets the limits for channels.
    pub(super) fn limit(&mut self, limits: GroupLimits) {
        self.limits = Some(limits.within_range());
        self.are_limits_dirty = true;
    }

    /// Records that an entry of this machine version was applied.
    pub(super) fn advance(&mut self, at: Applied, version: u8) {
        self.applied = at;
        self.version = self.version.max(version);
        self.is_dirty = true;
    }

    /// Writes the applied index and the outbox; the objects' rows are in the same batch.
    pub(super) fn cut(&mut self, shard: ShardId, shards: u32, batch: &mut Batch) {
        if !core::mem::take(&mut self.is_dirty) {
            return;
        }
        self.outbox.cut(self.replica, shard, shards, batch);
        self.pushes.cut(self.replica, shard, shards, batch);
        self.followers.cut(self.replica, shard, shards, batch);
        if let Some(limits) = self.limits.filter(|_| core::mem::take(&mut self.are_limits_dirty)) {
            let key = keys::limits(self.replica, shard, shards);
            batch.put(Table::Objects, &key, |out| limits.put(out));
        }
        self.cut_row(shard, batch);
    }

    /// Writes the shard's own row.
    pub(super) fn cut_row(&self, shard: ShardId, batch: &mut Batch) {
        let Applied { index, term } = self.applied;
        let conf = self.conf.clone();
        let group = self.group.clone();
        let splits = self.splits.clone();
        let row = AppliedRow { index, term, version: self.version, conf, group, splits };
        batch.put_at(Table::Meta, &keys::shard_meta(shard, self.replica), |out| row.encode(out));
    }
}

//! Repeats in a restored store the legal holds and the erasures that its backup may lack (decision 0147). No node serves yet, so
//! the messages are never readable. The job of each erasure does the rest later.

use std::collections::BTreeMap;

use bytes::Bytes;
use throng_storage_core::state::{StateError, StateRead, WriteBatch};
use throng_wire::ids::{ChannelId, MemberNo, Seq, ServerTs, ShardId, Tenant, UserId};

use super::NoEffects;
use super::repair::{Logins, Repair};
use crate::channel::Channel;
use crate::entry::{EraseMessages, Hold, Thaw};
use crate::fatal::Fatal;
use crate::frozen::{ChapterError, Chapters};
use crate::limits::RECOUNT_MEMBERS;
use crate::state::{WithChapters, keys};

/// The erasures and changes of holds that came after a backup.
#[derive(Debug, Default)]
pub struct Repeats {
    /// When the hold of each channel was set or lifted, oldest first.
    pub holds: BTreeMap<ChannelId, Vec<(ServerTs, bool)>>,
    /// When each user was first erased. A person's programs have their own entries, unless they were handed over.
    pub erasures: BTreeMap<(Tenant, UserId), ServerTs>,
}

impl Repeats {
    /// Whether a channel, as it is in the backup, was on hold at this time.
    fn was_held(&self, channel: &Channel, at: ServerTs) -> bool {
        let last = self.holds.get(&channel.id).and_then(|changes| changes.iter().rfind(|(ts, _)| *ts <= at));
        last.map_or(channel.is_held, |(_, is_held)| *is_held)
    }
}

/// Changes a store after [`repair`](super::repair()), which compares the inboxes with the heads of the backup.
///
/// # Errors
/// [`Fatal`] if the store cannot be read or written.
pub fn repeat(
    state: impl StateRead,
    shards: u32,
    repeats: &Repeats,
    chapters: &dyn Chapters,
    write: impl FnMut(&WriteBatch) -> Result<(), StateError>,
) -> Result<(), Fatal> {
    if repeats.holds.is_empty() && repeats.erasures.is_empty() {
        return Ok(());
    }
    Repair::load(state, shards, Logins::Keep, write)?
        .scan(|repair, key, _| repair.repeat_in(key, repeats, chapters))
}

impl<S: StateRead, W: FnMut(&WriteBatch) -> Result<(), StateError>> Repair<S, W> {
    fn repeat_in(&mut self, key: &Bytes, repeats: &Repeats, chapters: &dyn Chapters) -> Result<(), Fatal> {
        let Some(id) = keys::channel_of_head(key) else { return Ok(()) };
        let channel = self.channel(id)?.expect("this is its head row");
        let is_held = repeats.was_held(&channel, ServerTs::MAX);
        let (erased, first) = self.erased_senders(&channel, repeats, is_held)?;
        if erased.is_empty() && is_held == channel.is_held {
            return Ok(());
        }
        self.set_hold(id, false)?;
        self.erase_from(&channel, &erased, first, chapters)?;
        self.set_hold(id, is_held)
    }

    /// Returns the members whose messages have to go, and the first event that may be one. A hold keeps only the messages that it
    /// has protected from the erasure.
    fn erased_senders(
        &self,
        channel: &Channel,
        repeats: &Repeats,
        is_held: bool,
    ) -> Result<(BTreeMap<MemberNo, UserId>, Seq), Fatal> {
        let mut erased = BTreeMap::new();
        let mut oldest = channel.head.next();
        let ever = channel.members.ever() as u32;
        for first in (1..=ever).step_by(RECOUNT_MEMBERS) {
            let numbers: Vec<_> = (first..=ever).take(RECOUNT_MEMBERS).map(MemberNo).collect();
            for member in channel.members.all_given(self.disk(channel.id), &numbers)? {
                let at = repeats.erasures.get(&(channel.tenant, member.user)).copied();
                if member.has_sent() && at.is_some_and(|at| !(is_held && repeats.was_held(channel, at))) {
                    erased.insert(member.number, member.user);
                    oldest = oldest.min(member.first_sent);
                }
            }
        }
        Ok((erased, oldest.max(channel.floor)))
    }

    fn erase_from(
        &mut self,
        channel: &Channel,
        erased: &BTreeMap<MemberNo, UserId>,
        mut next: Seq,
        chapters: &dyn Chapters,
    ) -> Result<(), Fatal> {
        let shard = ShardId::of_channel(&channel.id, self.machines.shard_count());
        let replica = self.replica_of(channel.id);
        while next <= channel.head {
            let pointer = channel.pointer_at(&self.machines.state, replica, next)?;
            let read =
                channel.messages_by_sender(&WithChapters(&self.machines.state, chapters), replica, next);
            let (senders, after) = match (read, &pointer) {
                // No one can read it. If it comes back, the job of the erasure is still waiting for it.
                (Err(Fatal::Chapter(ChapterError::Lost)), Some(pointer)) => {
                    (BTreeMap::new(), pointer.last.next())
                }
                (read, _) => read?,
            };
            if let Some(pointer) =
                pointer.filter(|_| senders.keys().any(|sender| erased.contains_key(sender)))
                && let Some(address) = pointer.address(channel.id)
            {
                let thaw =
                    Thaw { channel: channel.id, pointer, sealed: chapters.chapter(&address)?.sealed.clone() };
                self.machines.thaw(shard, channel.last_ts(), &thaw)?;
            }
            for (sender, messages) in senders {
                let Some(&user) = erased.get(&sender) else { continue };
                let command = EraseMessages { channel: channel.id, tenant: channel.tenant, user, messages };
                self.machines.erase_messages(shard, channel.last_ts(), &command, &mut NoEffects)?;
                self.machines.shard_mut(shard).is_dirty = true;
                self.count_change()?;
            }
            next = after;
        }
        Ok(())
    }

    fn set_hold(&mut self, channel: ChannelId, is_held: bool) -> Result<(), Fatal> {
        let shard = ShardId::of_channel(&channel, self.machines.shard_count());
        self.machines.hold(shard, &Hold { channel, is_held })?;
        self.machines.shard_mut(shard).is_dirty = true;
        self.count_change()
    }
}

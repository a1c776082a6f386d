//! Applies the committed entries of a Raft group to its shards.

use bytes::Bytes;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::entry::EntryKind;
use throng_storage_core::groups::Committed;
use throng_storage_core::state::StateRead;
use throng_wire::ids::ShardId;

use super::Router;
use crate::entry::{Content, EntryError, read_content};
use crate::fatal::Fatal;
use crate::machines::{Applied, Decoded};

impl<S: StateRead> Router<S> {
    /// Content that was decoded `earlier` is checked again, because the group may have split since.
    pub(super) fn decode(
        &self,
        group: ShardId,
        payload: &Bytes,
        earlier: Option<Content<Decoded>>,
    ) -> Result<Content<Decoded>, Fatal> {
        let shards = self.machines.group(group);
        match earlier.map_or_else(|| read_content(payload, |part| self.machines.decode(part)), Ok)? {
            Content::Parts(parts) if !parts.iter().all(|(shard, _)| shards.contains(&shard.0)) => {
                Err(EntryError::Corrupt("part.shard").into())
            }
            content => Ok(content),
        }
    }

    /// `content` has no parts for the metadata group and for a change of members.
    pub(super) fn apply(
        &mut self,
        group: ShardId,
        entry: &Committed,
        content: Content<Decoded>,
    ) -> Result<(), Fatal> {
        let before = self.machines.applied(group);
        let at = Applied { index: entry.index, term: entry.term };
        assert_eq!(at.index, before.index + 1, "entries are applied once, in order and without gaps");
        if entry.kind != EntryKind::Normal {
            let conf = self.groups.apply_conf(group, entry.index, &entry.payload)?;
            self.machines.set_conf(group, &conf);
        }
        match (self.is_meta(group), entry.kind) {
            (true, EntryKind::Normal) => self.apply_meta(at, &entry.payload, entry.proposal)?,
            (true, _) => self.apply_meta(at, &Bytes::new(), None)?,
            (false, EntryKind::Normal) => self.apply_content(group, entry, content)?,
            (false, _) => {
                self.machines.advance(group, at);
                self.meta.schedule(group, self.now);
            }
        }
        self.groups.handle_applied(self.now, group, entry.index);
        if is_planted(Bug::LogCutBeforeFlush) {
            self.groups.handle_flushed(self.now, group, entry.index);
        }
        if at.term != before.term && self.leaders.other(group).is_some() {
            self.shards_of(group).skip(1).for_each(|shard| self.announce_leader(shard));
        }
        self.look_at_checkpoint();
        Ok(())
    }

    fn apply_content(
        &mut self,
        group: ShardId,
        entry: &Committed,
        content: Content<Decoded>,
    ) -> Result<(), Fatal> {
        let at = Applied { index: entry.index, term: entry.term };
        let mut proposal = entry.proposal.and_then(|id| self.proposals(group).take(id));
        self.busy.extend(proposal.is_some().then_some(group)); // there is room for another proposal
        match content {
            Content::Parts(parts) => {
                for (number, (shard, part)) in parts.into_iter().enumerate() {
                    if self.machines.applied(shard) == at {
                        return Err(EntryError::Corrupt("part.shard").into());
                    }
                    self.outcomes.clear();
                    self.machines.apply_decoded(
                        shard,
                        at,
                        part,
                        &mut self.outcomes,
                        &mut recipients!(self),
                    )?;
                    if let Some(proposal) = &mut proposal {
                        self.answer_all(shard, core::mem::take(&mut proposal.waiters[number]), proposal);
                    }
                    self.exchange.handle_applied(&context!(self), shard);
                    self.continue_closing(shard);
                }
                self.machines.advance(group, at);
            }
            Content::Split { width } => {
                self.machines.advance(group, at);
                self.split(group, width);
            }
        }
        Ok(())
    }
}

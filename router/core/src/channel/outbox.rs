//! The outbox of a shard: which channels have moved, and for which other shards. It is replicated state, changed at
//! apply and cleared by a command, so that no inbox update is lost when the leader changes.
//!
//! A row records *that* a channel has unsent events for a shard, not which ones: what is sent is the head at the time
//! of sending. A busy channel therefore costs one row, however long the other shard is unreachable.
//!
//! Most rows live for about a second. So a small outbox is *packed* into one row of the state store, and only a backlog is stored
//! row by row. The form depends on nothing but the content, so that all replicas store the same.

use std::collections::BTreeMap;

use bytes::BufMut;
use throng_base::planted::{Bug, is_planted};
use throng_storage_core::state::{StateRead, Table};
use throng_wire::frame::Mark;
use throng_wire::ids::{ChannelId, MemberNo, Seq, ShardId};
use throng_wire::limits::{MENTIONS_OF_ALL_MAX, RETRACTIONS_MAX};
use throng_wire::peer::{Decision, Retraction, ThreadReply};

use super::unsent_replies::UnsentReplies;
use crate::codec::{Corrupt, Reader, put_var};
use crate::entry::{Field, read_list};
use crate::fatal::Fatal;
use crate::limits::{MEMBERS_EVER_MAX, OUTBOX_PACKED_BYTES};
use crate::runs::Runs;
use crate::state::batch::Batch;
use crate::state::keys::{self, Key, PREFIX_LEN, Replica, tag};
use crate::state::scan_all;
use crate::user::decisions::Decisions;
use crate::user::mentions::MentionOfAll;

/// Unsent events of one channel for one shard.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Row {
    /// The first unsent event that concerns all members.
    pub(crate) all_from: Option<Seq>,
    /// What only the rows of single members report. Invariant: no value is empty.
    pub(crate) members: BTreeMap<MemberNo, Personal>,
    /// Unsent mentions of everyone in a large channel. Invariant: at most [`MENTIONS_OF_ALL_MAX`].
    pub(crate) mentions: Vec<MentionOfAll>,
    /// Unsent ends of mentions. Invariant: at most [`RETRACTIONS_MAX`].
    pub(crate) retractions: Vec<Retraction>,
    /// Unsent replies in threads with followers.
    pub(crate) replies: UnsentReplies,
}

/// Unsent events that change only one member's inbox row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Personal {
    /// The member joined: the read mark begins at this event.
    pub(crate) joined: Option<Mark>,
    /// The member left by this event.
    pub(crate) left: Option<Seq>,
    /// The member accepted an invitation with this event.
    pub(crate) accepted: Option<Seq>,
    /// Messages that the member sent.
    pub(crate) own: Runs,
    /// Messages that mention the member.
    pub(crate) mentions: Runs,
    /// The newest event that deleted such a message, or is a reply in a thread that the member follows. In a large channel,
    /// nothing else makes the row due.
    pub(crate) concerned: Option<Seq>,
}

/// All unsent rows of one shard.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outbox {
    rows: BTreeMap<(ShardId, ChannelId), Row>,
    /// Rows changed since the last batch was cut, and whether they existed then.
    dirty: BTreeMap<(ShardId, ChannelId), bool>,
    /// Whether the state store has the rows in their packed form.
    is_packed: bool,
    /// What travels in the other direction, from users to channels.
    pub(crate) decisions: Decisions,
    /// The rows that the last entry has added or extended. A row may be listed twice.
    pub(crate) grown: Vec<(ShardId, ChannelId)>,
}

impl Outbox {
    /// Records an event that concerns all members.
    pub(crate) fn mark_all(&mut self, dest: ShardId, channel: ChannelId, seq: Seq) {
        if self.rows.get(&(dest, channel)).is_none_or(|row| row.all_from.is_none()) {
            self.change(dest, channel).all_from = Some(seq);
        } else {
            self.grown.push((dest, channel));
        }
    }

    /// Records an event that tells all members whether the channel is large. Earlier confirmations
    /// of the inboxes do not cover it.
    pub(crate) fn mark_size(&mut self, dest: ShardId, channel: ChannelId, seq: Seq) {
        self.change(dest, channel).all_from = Some(seq);
    }

    /// Records that a message of a large channel mentions everyone. It moves all rows, like a change of size.
    pub(crate) fn mark_everyone(&mut self, dest: ShardId, channel: ChannelId, mention: MentionOfAll) {
        self.mark_size(dest, channel, mention.0);
        let mentions = &mut self.change(dest, channel).mentions;
        if mentions.len() == MENTIONS_OF_ALL_MAX {
            mentions.remove(0);
        }
        mentions.push(mention);
    }

    /// Records that a member joined.
    pub(crate) fn mark_joined(&mut self, dest: ShardId, channel: ChannelId, member: MemberNo, joined: Mark) {
        let personal = self.personal(dest, channel, member);
        personal.joined = Some(joined);
        personal.left = None;
    }

    /// Records that a member left.
    pub(crate) fn mark_left(&mut self, dest: ShardId, channel: ChannelId, member: MemberNo, left: Seq) {
        self.personal(dest, channel, member).left = Some(left);
    }

    /// Records that a member accepted an invitation.
    pub(crate) fn mark_accepted(&mut self, dest: ShardId, channel: ChannelId, member: MemberNo, seq: Seq) {
        self.personal(dest, channel, member).accepted = Some(seq);
    }

    /// Records a decision of one of this shard's users.
    pub(crate) fn mark_decision(&mut self, shards: u32, decision: Decision) {
        self.decisions.add(shards, decision);
    }

    /// Records that a member sent a message.
    pub(crate) fn mark_own(&mut self, dest: ShardId, channel: ChannelId, member: MemberNo, seq: Seq) {
        self.personal(dest, channel, member).own.add_message(seq);
    }

    /// Records that a message mentions a member.
    pub(crate) fn mark_mention(&mut self, dest: ShardId, channel: ChannelId, member: MemberNo, seq: Seq) {
        self.personal(dest, channel, member).mentions.add_message(seq);
    }

    /// Records that a deleted message had mentioned a member or, without one, everyone.
    pub(crate) fn mark_retraction(
        &mut self,
        dest: ShardId,
        channel: ChannelId,
        member: Option<MemberNo>,
        retraction: Retraction,
    ) {
        match member {
            Some(member) => self.personal(dest, channel, member).concerned = Some(retraction.by),
            None => self.mark_size(dest, channel, retraction.by),
        }
        let retractions = &mut self.change(dest, channel).retractions;
        if retractions.len() == RETRACTIONS_MAX {
            retractions.remove(0);
        }
        retractions.push(retraction);
    }

    /// Records that a member follows the thread of a reply.
    pub(crate) fn mark_follower(&mut self, dest: ShardId, channel: ChannelId, member: MemberNo, reply: Seq) {
        self.personal(dest, channel, member).concerned = Some(reply);
    }

    /// Records a reply for the followers of its thread.
    pub(crate) fn mark_reply(&mut self, dest: ShardId, channel: ChannelId, reply: ThreadReply) {
        self.change(dest, channel).replies.push(reply);
    }

    fn personal(&mut self, dest: ShardId, channel: ChannelId, member: MemberNo) -> &mut Personal {
        self.change(dest, channel).members.entry(member).or_default()
    }

    fn change(&mut self, dest: ShardId, channel: ChannelId) -> &mut Row {
        if self.grown.last() != Some(&(dest, channel)) {
            self.grown.push((dest, channel));
        }
        self.dirty.entry((dest, channel)).or_insert_with(|| self.rows.contains_key(&(dest, channel)));
        self.rows.entry((dest, channel)).or_default()
    }

    /// The destination has stored everything up to `stored`. Events through `last` concern all members: for a large
    /// channel none after those that were recorded.
    pub(crate) fn clear(&mut self, dest: ShardId, channel: ChannelId, stored: Seq, last: Option<Seq>) {
        let Some(row) = self.rows.get_mut(&(dest, channel)) else { return };
        row.members.retain(|_, personal| {
            personal.clear(stored);
            *personal != Personal::default()
        });
        row.mentions.retain(|(seq, _)| *seq > stored);
        row.retractions.retain(|retraction| retraction.by > stored);
        row.replies.forget_through(stored);
        let next = Seq(stored.0.saturating_add(1));
        row.all_from = match last {
            Some(head) => row.all_from.map(|from| from.max(next)).filter(|&from| from <= head),
            None => row.all_from.filter(|&from| from >= next),
        };
        if row.members.is_empty() && row.all_from.is_none() {
            self.rows.remove(&(dest, channel));
        }
        self.dirty.entry((dest, channel)).or_insert(true);
    }

    /// The inboxes of these members have stored everything up to `stored`. If their runs stayed until the end of the pass,
    /// they could be merged with later ones, and an inbox cannot tell which part of a merged run it has counted.
    pub(crate) fn clear_page(
        &mut self,
        dest: ShardId,
        channel: ChannelId,
        stored: Seq,
        members: &[MemberNo],
    ) {
        let Some(row) = self.rows.get_mut(&(dest, channel)) else { return };
        for member in members {
            let Some(personal) = row.members.get_mut(member) else { continue };
            personal.clear(stored);
            if *personal == Personal::default() {
                row.members.remove(member);
            }
            self.dirty.entry((dest, channel)).or_insert(true);
        }
        if row.members.is_empty() && row.all_from.is_none() {
            self.rows.remove(&(dest, channel));
        }
    }

    /// All rows, by destination and channel.
    pub(crate) fn keys(&self) -> impl Iterator<Item = (ShardId, ChannelId)> {
        self.rows.keys().copied()
    }

    pub(crate) fn row(&self, dest: ShardId, channel: ChannelId) -> Option<&Row> {
        self.rows.get(&(dest, channel))
    }

    /// Reads the rows of a shard.
    pub(crate) fn load(
        state: &impl StateRead,
        replica: Replica,
        shard: ShardId,
        shards: u32,
    ) -> Result<Self, Fatal> {
        let mut outbox =
            Self { decisions: Decisions::load(state, replica, shard, shards)?, ..Self::default() };
        scan_all(state, &keys::outbox(replica, shard, shards), |key, value| {
            outbox.rows.insert(decode_key(key)?, Row::decode(value)?);
            Ok(())
        })?;
        if let Some(row) =
            state.get(Table::Objects, &Key::of_shard(replica, shard, shards, tag::PACKED_OUTBOX))?
        {
            outbox.rows = unpack(&row)?;
            outbox.is_packed = true;
        }
        Ok(outbox)
    }

    /// Writes everything changed since the last batch into this one.
    pub(crate) fn cut(&mut self, replica: Replica, shard: ShardId, shards: u32, batch: &mut Batch) {
        self.decisions.cut(replica, shard, shards, batch);
        let mut dirty = core::mem::take(&mut self.dirty);
        if dirty.is_empty() {
            return;
        }
        let packed = self.pack();
        let was_packed = core::mem::replace(&mut self.is_packed, packed.is_some());
        let key = Key::of_shard(replica, shard, shards, tag::PACKED_OUTBOX);
        match packed {
            Some(_) if was_packed && is_planted(Bug::PackedOutboxNotRewritten) => {}
            Some(row) => batch.put(Table::Objects, &key, |out| out.put_slice(&row)),
            None if was_packed => batch.delete(Table::Objects, &key),
            None => {}
        }
        if was_packed != self.is_packed {
            self.keys().for_each(|unchanged| _ = dirty.entry(unchanged).or_insert(true));
        }
        for ((dest, channel), existed) in dirty {
            let key = || keys::outbox_row(replica, shard, shards, dest, &channel);
            match self.rows.get(&(dest, channel)) {
                Some(row) if !self.is_packed => batch.put(Table::Objects, &key(), |out| row.encode(out)),
                _ if existed && !was_packed => batch.delete(Table::Objects, &key()),
                _ => {}
            }
        }
    }

    /// Returns all rows as one, unless there are none or too many.
    fn pack(&self) -> Option<Vec<u8>> {
        let mut out = Vec::new();
        for ((dest, channel), row) in &self.rows {
            out.put_u32(dest.0);
            out.put_slice(&channel.0);
            row.encode(&mut out);
            if out.len() > OUTBOX_PACKED_BYTES {
                return None;
            }
        }
        (!out.is_empty()).then_some(out)
    }
}

/// Reads the row of a packed outbox.
pub(super) fn unpack(row: &[u8]) -> Result<BTreeMap<(ShardId, ChannelId), Row>, Corrupt> {
    let mut reader = Reader::new(row);
    let mut rows = BTreeMap::new();
    while reader.left() > 0 {
        rows.insert(read_key(&mut reader)?, Row::read(&mut reader)?);
    }
    Ok(rows)
}

impl Personal {
    /// The oldest unsent event.
    fn oldest(&self) -> Option<Seq> {
        let first = |runs: &Runs| runs.runs().first().map(|run| run.first);
        let joined = self.joined.map(|joined| joined.seq);
        let all = [joined, self.left, self.accepted, self.concerned, first(&self.own), first(&self.mentions)];
        all.into_iter().flatten().min()
    }

    /// The destination has stored everything up to `stored`.
    fn clear(&mut self, stored: Seq) {
        self.joined = self.joined.filter(|joined| joined.seq > stored);
        self.left = self.left.filter(|left| *left > stored);
        self.accepted = self.accepted.filter(|accepted| *accepted > stored);
        self.concerned = self.concerned.filter(|by| *by > stored);
        self.own.forget_through(stored);
        self.mentions.forget_through(stored);
    }

    fn encode(&self, out: &mut impl BufMut) {
        let joined = self.joined.unwrap_or_default(); // no event has number 0
        put_var(out, joined.seq.0);
        put_var(out, joined.messages);
        put_var(out, self.left.map_or(0, |seq| seq.0));
        put_var(out, self.accepted.map_or(0, |seq| seq.0));
        self.own.encode(out);
        self.mentions.encode(out);
        put_var(out, self.concerned.map_or(0, |seq| seq.0));
    }

    fn decode(reader: &mut Reader<'_>) -> Result<Self, Corrupt> {
        let joined =
            Mark { seq: Seq(reader.var("outbox.joined")?), messages: reader.var("outbox.messages")? };
        let left = Seq(reader.var("outbox.left")?);
        Ok(Self {
            joined: Some(joined).filter(|joined| joined.seq > Seq(0)),
            left: Some(left).filter(|left| *left > Seq(0)),
            accepted: Some(Seq(reader.var("outbox.accepted")?)).filter(|accepted| *accepted > Seq(0)),
            own: Runs::decode(reader)?,
            mentions: Runs::decode(reader)?,
            concerned: Some(Seq(reader.var("outbox.concerned")?)).filter(|by| *by > Seq(0)),
        })
    }
}

impl Row {
    /// The oldest unsent event.
    pub(crate) fn oldest(&self) -> Option<Seq> {
        let mentions = self.mentions.iter().map(|(seq, _)| *seq);
        let retractions = self.retractions.iter().map(|retraction| retraction.by);
        let personal = self.members.values().filter_map(Personal::oldest);
        personal.chain(self.all_from).chain(mentions).chain(retractions).min()
    }

    fn encode(&self, out: &mut impl BufMut) {
        put_var(out, self.all_from.map_or(0, |seq| seq.0)); // no event has number 0
        put_var(out, self.members.len() as u64);
        for (member, personal) in &self.members {
            put_var(out, u64::from(member.0));
            personal.encode(out);
        }
        self.mentions.put(out);
        self.retractions.put(out);
        self.replies.put(out);
    }

    pub(crate) fn decode(bytes: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(bytes);
        let row = Self::read(&mut reader)?;
        reader.end("outbox").map(|()| row)
    }

    fn read(reader: &mut Reader<'_>) -> Result<Self, Corrupt> {
        let all_from = Some(Seq(reader.var("outbox.from")?)).filter(|seq| seq.0 > 0);
        let count = reader.count(6, "outbox.members")?;
        if count > MEMBERS_EVER_MAX {
            return Err(Corrupt("outbox.members"));
        }
        let mut members = BTreeMap::new();
        for _ in 0..count {
            let member = u32::try_from(reader.var("outbox.member")?).map_err(|_| Corrupt("outbox.member"))?;
            members.insert(MemberNo(member), Personal::decode(reader)?);
        }
        let mentions = read_list(reader, MENTIONS_OF_ALL_MAX, "outbox.mentions")?;
        let retractions = read_list(reader, RETRACTIONS_MAX, "outbox.retractions")?;
        let replies = Field::read(reader, "outbox.replies")?;
        Ok(Self { all_from, members, mentions, retractions, replies })
    }
}

fn decode_key(key: &[u8]) -> Result<(ShardId, ChannelId), Corrupt> {
    let mut reader = Reader::new(key);
    reader.take(PREFIX_LEN + 1, "outbox.key")?;
    let key = read_key(&mut reader)?;
    reader.end("outbox.key").map(|()| key)
}

fn read_key(reader: &mut Reader<'_>) -> Result<(ShardId, ChannelId), Corrupt> {
    Ok((ShardId(reader.u32("outbox.key")?), ChannelId(reader.array("outbox.key")?)))
}

#[cfg(test)]
mod tests {
    use throng_storage_core::state::{MemState, StateWrite};

    use super::*;

    fn channel(n: u8) -> ChannelId {
        ChannelId([n; 16])
    }

    #[test]
    fn rows_stay_until_everything_through_the_head_is_stored() {
        let mut outbox = Outbox::default();
        let dest = ShardId(2);
        outbox.mark_all(dest, channel(1), Seq(3));
        outbox.mark_all(dest, channel(1), Seq(4));
        let row = |outbox: &Outbox| outbox.row(dest, channel(1)).cloned();
        assert_eq!(row(&outbox).expect("marked").all_from, Some(Seq(3)));
        outbox.clear(dest, channel(1), Seq(3), Some(Seq(4)));
        assert_eq!(row(&outbox).expect("4 is unsent").all_from, Some(Seq(4)));
        outbox.clear(dest, channel(1), Seq(2), Some(Seq(4))); // a late confirmation
        assert_eq!(row(&outbox).expect("4 is unsent").all_from, Some(Seq(4)));
        outbox.mark_left(dest, channel(1), MemberNo(7), Seq(5));
        outbox.clear(dest, channel(1), Seq(4), Some(Seq(4)));
        let left = Personal { left: Some(Seq(5)), ..Personal::default() };
        assert_eq!(row(&outbox), Some(Row { members: [(MemberNo(7), left)].into(), ..Row::default() }));
        outbox.clear(dest, channel(1), Seq(5), Some(Seq(5)));
        assert_eq!(outbox.keys().next(), None);
    }

    #[test]
    fn a_small_outbox_takes_one_row_of_the_store_and_a_backlog_takes_many() {
        let mut state = MemState::default();
        let load = |state: &MemState| Outbox::load(state, Replica(0), ShardId(0), 1).expect("readable");
        let mut outbox = load(&state);
        let steps = [
            (0..9, 1),
            (5..20, 1),
            (9..909, 900),
            (10..920, 910),
            (915..930, 1),
            (0..0, 0),
            (0..900, 900),
            (0..0, 0),
        ];
        for (dests, stored) in steps {
            for (dest, id) in Vec::from_iter(outbox.keys().filter(|(dest, _)| !dests.contains(&dest.0))) {
                outbox.clear(dest, id, Seq(1), Some(Seq(1)));
            }
            dests.for_each(|dest| outbox.mark_all(ShardId(dest), channel(1), Seq(1)));
            let mut batch = Batch::default();
            outbox.cut(Replica(0), ShardId(0), 1, &mut batch);
            state.write(&batch.finish()).expect("written");
            assert_eq!(state.scan(Table::Objects, &[], &[1], usize::MAX).expect("readable").len(), stored);
            let loaded = load(&state);
            assert_eq!((&loaded.rows, loaded.is_packed), (&outbox.rows, outbox.is_packed));
        }
    }

    #[test]
    fn rows_round_trip() {
        let joined = Some(Mark { seq: Seq(2), messages: 1 });
        let mut busy = Personal { joined, left: Some(Seq(1 << 40)), ..Personal::default() };
        [5, 6, 900].into_iter().for_each(|seq| busy.own.add_message(Seq(seq)));
        busy.mentions.add_message(Seq(7));
        busy.accepted = Some(Seq(4));
        busy.concerned = Some(Seq(8));
        let retraction =
            Retraction { message: Seq(7), by: Seq(8), user: throng_wire::UserId([3; 16]), is_everyone: true };
        let left = Personal { left: Some(Seq(7)), ..Personal::default() };
        for row in [
            Row { all_from: Some(Seq(300)), ..Row::default() },
            Row { mentions: vec![(Seq(300), throng_wire::UserId([3; 16]))], ..Row::default() },
            Row { retractions: vec![retraction], ..Row::default() },
            Row { members: [(MemberNo(1), left), (MemberNo(900), busy)].into(), ..Row::default() },
        ] {
            let mut bytes = Vec::new();
            row.encode(&mut bytes);
            assert_eq!(Row::decode(&bytes), Ok(row));
        }
    }
}

//! The layout of an inbox update. Every message causes rows, so they omit what they can.

use bytes::BufMut;
use throng_wire::frame::ChannelClass;
use throng_wire::ids::UserId;
use throng_wire::limits::{
    MENTION_SENDERS_MAX, MENTIONS_OF_ALL_MAX, RETRACTIONS_MAX, THREAD_REPLIES_WEIGHT_MAX,
};
use throng_wire::peer::{Admission, InboxRow, Joined, Shared};

use super::{Field, InboxUpdate, read_list};
use crate::codec::{Corrupt, Reader, put_var};

/// Flags of a row in an inbox update: the fields it has.
const ROW_JOINED: u8 = 1;
const ROW_LEFT: u8 = 2;
const ROW_OWN: u8 = 4;
const ROW_MENTIONS: u8 = 8;
const ROW_LARGE: u8 = 16;
const ROW_SHARED: u8 = 32;

/// Flag of a row in an inbox update: it has tenant and channel of the row before it, and omits them.
const ROW_SAME_CHANNEL: u8 = 64;

impl Field for InboxUpdate {
    fn put(&self, out: &mut impl BufMut) {
        put_var(out, self.rows.len() as u64);
        let mut before = None;
        for row in &self.rows {
            let of = Some((row.tenant, row.channel));
            put_row(out, row, core::mem::replace(&mut before, of) == of);
        }
    }

    fn read(reader: &mut Reader<'_>, _: &'static str) -> Result<Self, Corrupt> {
        let count = reader.count(1 + UserId::LEN + 2, "inbox.count")?;
        let mut rows = Vec::with_capacity(count);
        for _ in 0..count {
            rows.push(read_row(reader, rows.last())?);
        }
        Ok(Self { rows })
    }
}

/// Appends a row of an inbox update. Most rows have only flags, user, head and number of messages.
fn put_row(out: &mut impl BufMut, row: &InboxRow, is_same_channel: bool) {
    let same = if is_same_channel { ROW_SAME_CHANNEL } else { 0 };
    let joined = if row.joined.is_some() { ROW_JOINED } else { 0 };
    let left = if row.has_left { ROW_LEFT } else { 0 };
    let own = if row.own.is_empty() { 0 } else { ROW_OWN };
    let mentions = if row.mentions.is_empty() { 0 } else { ROW_MENTIONS };
    let large = if row.is_large { ROW_LARGE } else { 0 };
    let shared = if row.shared.is_some() { ROW_SHARED } else { 0 };
    out.put_u8(same | joined | left | own | mentions | large | shared);
    if !is_same_channel {
        (row.tenant, row.channel).put(out);
    }
    (row.user, row.head, row.messages).put(out);
    if let Some(joined) = row.joined {
        (joined.class, joined.mark, joined.by, joined.admission.number()).put(out);
        if joined.class == ChannelClass::Direct {
            joined.peer.put(out);
        }
    }
    [&row.own, &row.mentions].into_iter().filter(|runs| !runs.is_empty()).for_each(|runs| runs.put(out));
    if let Some(shared) = &row.shared {
        shared.mentions.put(out);
        shared.senders.put(out);
        shared.silent.put(out);
        shared.retractions.put(out);
        shared.replies.put(out);
    }
}

fn read_row(reader: &mut Reader<'_>, before: Option<&InboxRow>) -> Result<InboxRow, Corrupt> {
    let flags = reader.u8("inbox.flags")?;
    if flags & !(ROW_JOINED | ROW_LEFT | ROW_OWN | ROW_MENTIONS | ROW_LARGE | ROW_SHARED | ROW_SAME_CHANNEL)
        != 0
    {
        return Err(Corrupt("inbox.flags"));
    }
    let (tenant, channel) = match flags & ROW_SAME_CHANNEL {
        0 => Field::read(reader, "inbox.channel")?,
        _ => before.map(|row| (row.tenant, row.channel)).ok_or(Corrupt("inbox.channel"))?,
    };
    let (user, head, messages) = Field::read(reader, "inbox.row")?;
    let joined = if flags & ROW_JOINED == 0 { None } else { Some(read_joined(reader)?) };
    let own = if flags & ROW_OWN == 0 { Vec::new() } else { Field::read(reader, "inbox.own")? };
    let mentions =
        if flags & ROW_MENTIONS == 0 { Vec::new() } else { Field::read(reader, "inbox.mentions")? };
    let shared = if flags & ROW_SHARED == 0 { None } else { Some(Box::new(read_shared(reader)?)) };
    let has_left = flags & ROW_LEFT != 0;
    let is_large = flags & ROW_LARGE != 0;
    Ok(InboxRow { tenant, user, channel, head, messages, joined, has_left, is_large, own, mentions, shared })
}

fn read_joined(reader: &mut Reader<'_>) -> Result<Joined, Corrupt> {
    let (class, mark, by, admission) = Field::read(reader, "joined")?;
    let admission = Admission::from_number(admission).ok_or(Corrupt("joined.admission"))?;
    let peer = if class == ChannelClass::Direct { Field::read(reader, "joined.peer")? } else { UserId::NIL };
    Ok(Joined { class, peer, mark, by, admission })
}

fn read_shared(reader: &mut Reader<'_>) -> Result<Shared, Corrupt> {
    Ok(Shared {
        mentions: read_list(reader, MENTIONS_OF_ALL_MAX, "shared.mentions")?,
        senders: read_list(reader, MENTION_SENDERS_MAX, "shared.senders")?,
        silent: Field::read(reader, "shared.silent")?,
        retractions: read_list(reader, RETRACTIONS_MAX, "shared.retractions")?,
        replies: read_list(reader, THREAD_REPLIES_WEIGHT_MAX, "shared.replies")?,
    })
}

//! Mentions of everyone in large channels. The outbox and an inbox update name each of them once for all members, and
//! the users' shard adds them to the rows
//! ([decision 0059](../../../docs/decisions/0059-large-channels-are-followed.md)).

use std::borrow::Cow;

use bytes::BufMut;
use throng_wire::ids::{Seq, UserId};
use throng_wire::peer::{InboxRow, OwnRun};

use crate::codec::{Corrupt, Reader, put_var};

/// A message that mentions everyone, and its sender.
pub(crate) type MentionOfAll = (Seq, UserId);

/// A row with those of the mentions that others sent while its owner was a member (SPEC W-READ-6).
pub(crate) fn with_mentions<'a>(row: &'a InboxRow, mentions: &[MentionOfAll]) -> Cow<'a, InboxRow> {
    let mut row = Cow::Borrowed(row);
    for &(seq, sender) in mentions {
        let joined = row.joined.map_or(Seq(0), |joined| joined.mark.seq);
        let place = row.mentions.partition_point(|run| run.last < seq);
        // The message may also mention the owner by number.
        let is_listed = row.mentions.get(place).is_some_and(|run| run.first <= seq);
        if sender != row.user && joined < seq && seq <= row.head && !is_listed {
            row.to_mut().mentions.insert(place, OwnRun { first: seq, last: seq, count: 1 });
        }
    }
    row
}

/// Appends mentions, in rows and in entries.
pub(crate) fn put_mentions(out: &mut impl BufMut, mentions: &[MentionOfAll]) {
    put_var(out, mentions.len() as u64);
    for (seq, sender) in mentions {
        put_var(out, seq.0);
        out.put_slice(&sender.0);
    }
}

/// Reads what [`put_mentions`] has written, at most `max` mentions.
pub(crate) fn read_mentions(reader: &mut Reader<'_>, max: usize) -> Result<Vec<MentionOfAll>, Corrupt> {
    let count = reader.count(1 + UserId::LEN, "everyone.count")?;
    if count > max {
        return Err(Corrupt("everyone.count"));
    }
    let mention = |_| Ok((Seq(reader.var("everyone.seq")?), UserId(reader.array("everyone.sender")?)));
    (0..count).map(mention).collect()
}

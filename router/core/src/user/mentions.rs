//! Mentions of everyone in large channels. The outbox and an inbox update name each of them once for all members, and
//! the users' shard adds them to the rows
//! ([decision 0059](../../../../docs/decisions/0059-large-channels-are-followed.md)).

use std::borrow::Cow;

use throng_wire::ids::{Seq, UserId};
use throng_wire::peer::{InboxRow, OwnRun};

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

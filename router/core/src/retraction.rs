//! Mentions whose messages were deleted (SPEC W-MEN-2), on their way from the channel's shard to the users' shards.

use throng_wire::ids::Seq;
use throng_wire::peer::{InboxRow, Retraction};

/// The deleted messages that mentioned the owner of a row. The inbox has handled the deletions through `known`, and a
/// former member learns of none after its row ends (contract C7).
pub(crate) fn retracted(row: &InboxRow, known: Seq, retractions: &[Retraction]) -> impl Iterator<Item = Seq> {
    let new = retractions.iter().filter(move |one| known < one.by && one.by <= row.head);
    new.filter(|one| (one.user == row.user) != one.is_everyone).map(|one| one.message)
}

//! Mentions whose messages were deleted (SPEC W-MEN-2), on their way from the channel's shard to the users' shards.

use bytes::BufMut;
use throng_wire::ids::{Seq, UserId};
use throng_wire::limits::RETRACTIONS_MAX;
use throng_wire::peer::{InboxRow, Retraction};

use crate::codec::{Corrupt, Reader, put_var};

/// The deleted messages that mentioned the owner of a row. The inbox has handled the deletions through `known`, and a
/// former member learns of none after its row ends (contract C7).
pub(crate) fn retracted(row: &InboxRow, known: Seq, retractions: &[Retraction]) -> impl Iterator<Item = Seq> {
    let new = retractions.iter().filter(move |one| known < one.by && one.by <= row.head);
    new.filter(|one| (one.user == row.user) != one.is_everyone).map(|one| one.message)
}

/// Appends retractions, in rows and in entries.
pub(crate) fn put_retractions(out: &mut impl BufMut, retractions: &[Retraction]) {
    put_var(out, retractions.len() as u64);
    for one in retractions {
        put_var(out, one.message.0);
        put_var(out, one.by.0);
        out.put_slice(&one.user.0);
        out.put_u8(one.is_everyone.into());
    }
}

/// Reads what [`put_retractions`] has written.
pub(crate) fn read_retractions(reader: &mut Reader<'_>) -> Result<Vec<Retraction>, Corrupt> {
    let count = reader.count(3 + UserId::LEN, "retraction.count")?;
    if count > RETRACTIONS_MAX {
        return Err(Corrupt("retraction.count"));
    }
    let retraction = |_| {
        Ok(Retraction {
            message: Seq(reader.var("retraction.message")?),
            by: Seq(reader.var("retraction.by")?),
            user: UserId(reader.array("retraction.user")?),
            is_everyone: reader.u8("retraction.everyone")? != 0,
        })
    };
    (0..count).map(retraction).collect()
}

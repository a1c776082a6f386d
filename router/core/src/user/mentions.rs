//! Which mentions of an inbox update count for a user. An update names mentions of everyone in a large channel, and those
//! whose messages were deleted (SPEC W-MEN-2), once for all members
//! ([decision 0059](../../../../docs/decisions/0059-large-channels-are-followed.md)).

use std::borrow::Cow;
use std::collections::BTreeSet;

use throng_wire::ids::{Seq, UserId};
use throng_wire::peer::{InboxRow, OwnRun, Retraction, Shared};

use super::User;
use crate::runs::{Runs, certain};

/// A message that mentions everyone, and its sender.
pub(crate) type MentionOfAll = (Seq, UserId);

/// A row with those of the mentions that others sent while its owner was a member (SPEC W-READ-6).
pub(crate) fn with_mentions<'a>(row: &'a InboxRow, mentions: &[MentionOfAll]) -> Cow<'a, InboxRow> {
    let mut row = Cow::Borrowed(row);
    for &(seq, sender) in mentions {
        let joined = row.joined.map_or(Seq(0), |joined| joined.mark.seq);
        let place = row.mentions.partition_point(|run| run.last < seq);
        if sender == row.user || seq <= joined || row.head < seq {
            continue;
        }
        let runs = &mut row.to_mut().mentions;
        match runs.get_mut(place).filter(|run| run.first <= seq) {
            // The message lies in a gap of a merged run.
            Some(run) => run.count += u64::from(run.count <= run.last.0 - run.first.0),
            None => runs.insert(place, OwnRun { first: seq, last: seq, count: 1 }),
        }
    }
    row
}

/// The deleted messages that mentioned the owner of a row. The inbox has handled the deletions through `known`, and a
/// former member learns of none after its row ends (contract C7).
pub(crate) fn retracted(row: &InboxRow, known: Seq, retractions: &[Retraction]) -> impl Iterator<Item = Seq> {
    let new = retractions.iter().filter(move |one| known < one.by && one.by <= row.head);
    new.filter(|one| (one.user == row.user) != one.is_everyone).map(|one| one.message)
}

impl User {
    /// If the user has blocked one of these senders, the messages that still count (SPEC W-BLK-3). Messages without a known
    /// sender are left out then too, so that a burst does not get through. `None` if all messages count.
    pub(crate) fn unblocked<'a>(
        &self,
        sent: impl Iterator<Item = &'a (Seq, UserId)> + Clone,
    ) -> Option<BTreeSet<Seq>> {
        let has_blocked = sent.clone().any(|(_, sender)| self.has_blocked(sender));
        has_blocked
            .then(|| sent.filter(|(_, sender)| !self.has_blocked(sender)).map(|(seq, _)| *seq).collect())
    }

    /// An update without the mentions whose senders the user has blocked.
    pub(crate) fn without_blocked<'a>(
        &self,
        mut row: Cow<'a, InboxRow>,
        shared: &Shared,
    ) -> Cow<'a, InboxRow> {
        if !row.mentions.is_empty()
            && let Some(counted) = self.unblocked(shared.senders.iter().chain(&shared.mentions))
        {
            let is_mention = |seq: &Seq| row.mentions.iter().any(|run| certain(run).contains(&seq.0));
            let mut kept = Runs::default();
            counted.into_iter().filter(is_mention).for_each(|seq| kept.add_message(seq));
            row.to_mut().mentions = kept.runs().to_vec();
        }
        row
    }
}

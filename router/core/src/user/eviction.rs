//! Makes room in a full inbox, at the cost of whoever filled it (SPEC W-CON-7).

use core::cmp::Reverse;
use std::collections::BTreeMap;

use throng_wire::ids::ChannelId;

use super::User;
use super::consent::State;
use super::entry::Entry;
use crate::limits::INBOX_EVICTED_ROWS;

impl User {
    /// Evicts refused and hidden rows, and if there are too few, chats. A chat returns when its channel moves. Open
    /// requests have their own limit. Followed channels stay, because the shard's list of followers refers to them.
    pub(super) fn evict(&mut self) {
        let rows = || self.rows.all().filter(|(_, row)| !row.follows());
        let unlisted = rows().filter(|(_, row)| row.state.is_refused() || row.state == State::Hidden);
        let chats = rows().filter(|(_, row)| row.state.is_chat());
        let evicted = greediest_first(unlisted).chain(greediest_first(chats)).take(INBOX_EVICTED_ROWS);
        for channel in evicted.collect::<Vec<_>>() {
            self.forget(channel);
        }
    }
}

/// Orders rows so that each is the one that moved longest ago among those of the person who has added the most of the
/// remaining ones.
pub(super) fn greediest_first<'a>(
    rows: impl Iterator<Item = (&'a ChannelId, &'a Entry)>,
) -> impl Iterator<Item = ChannelId> {
    let mut rows: Vec<_> =
        rows.map(|(channel, row)| (Reverse(0), row.user_seq, row.added_by, *channel)).collect();
    rows.sort_unstable_by_key(|&(_, position, ..)| Reverse(position));
    // The rank of a row is the number of rows from the same person that are at least as new.
    let mut counts: BTreeMap<_, u32> = BTreeMap::new();
    for (rank, _, by, _) in &mut rows {
        let count = counts.entry(by.person()).or_default();
        *count += 1;
        *rank = Reverse(*count);
    }
    rows.sort_unstable();
    rows.into_iter().map(|(.., channel)| channel)
}

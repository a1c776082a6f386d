//! The state that a client of the poll transport keeps for the server (SPEC W-POLL-2). It needs no signature: it only
//! names what to ask for, and the shards check every subscription.

use throng_wire::limits::WATCHED_USERS_MAX;
use throng_wire::{ChannelId, Epoch, Seq, Tenant, UserId, varint};

use super::inbox::InboxCursor;
use crate::limits::POLL_CHANNELS_MAX;

/// The user to whom cursors belong, and the history in which they are valid.
#[derive(Clone, Copy, Debug)]
pub struct Owner {
    pub tenant: Tenant,
    pub user: UserId,
    pub epoch: Epoch,
}

/// Why a cursor cannot be continued.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadCursor {
    Malformed,
    OtherUser,
    /// The cluster was restored from a backup.
    OtherEpoch,
}

impl Owner {
    fn tag(self) -> u32 {
        digest(self.user.0.into_iter().chain(self.tenant.0.to_be_bytes()))
    }

    pub(super) fn write(self, out: &mut Vec<u8>) {
        out.extend(self.tag().to_be_bytes());
        varint::encode(self.epoch.0, out);
    }

    pub(super) fn check(self, input: &mut Input<'_>) -> Result<(), BadCursor> {
        match (u32::from_be_bytes(input.array()?), input.number()?) {
            (tag, _) if tag != self.tag() => Err(BadCursor::OtherUser),
            (_, epoch) if epoch != self.epoch.0 => Err(BadCursor::OtherEpoch),
            _ => Ok(()),
        }
    }
}

/// Returns the FNV-1a hash of bytes. Equal digests only delay news until the next change.
pub(super) fn digest(bytes: impl IntoIterator<Item = u8>) -> u32 {
    bytes.into_iter().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

/// Bytes that have yet to be read.
pub(super) struct Input<'a>(pub(super) &'a [u8]);

impl<'a> Input<'a> {
    pub(super) fn number(&mut self) -> Result<u64, BadCursor> {
        varint::decode(&mut self.0).map_err(|_| BadCursor::Malformed)
    }

    /// Reads a number that is at most `most`.
    pub(super) fn count(&mut self, most: usize) -> Result<usize, BadCursor> {
        usize::try_from(self.number()?).ok().filter(|count| *count <= most).ok_or(BadCursor::Malformed)
    }

    pub(super) fn array<const N: usize>(&mut self) -> Result<[u8; N], BadCursor> {
        let (array, rest) = self.0.split_first_chunk().ok_or(BadCursor::Malformed)?;
        self.0 = rest;
        Ok(*array)
    }

    /// Reads a field of the type `bytes`.
    pub(super) fn field(&mut self) -> Result<&'a [u8], BadCursor> {
        let length = self.count(usize::MAX)?;
        let (field, rest) = self.0.split_at_checked(length).ok_or(BadCursor::Malformed)?;
        self.0 = rest;
        Ok(field)
    }
}

/// A client's position in one channel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Followed {
    pub(super) channel: ChannelId,
    /// The last event that was delivered or announced.
    pub(super) position: Seq,
    /// Digest of the members who are typing; 0 if there are none.
    pub(super) typing: u32,
    /// Sum of the members' marks, which never fall.
    pub(super) marks: u64,
    /// Digest of those parts of the inbox row that do not follow from events; 0 before the first row.
    pub(super) row: u32,
}

/// The watch list of a session, and whether its user is visible.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct WatchList {
    /// Tells apart the clients that share a token; 0 for polls with JSON.
    pub(super) client: u32,
    /// Counts the client's PRESENCE frames. Each one has the rights checked again, on every gateway (SPEC W-PRES-2).
    pub(super) generation: u8,
    pub(super) is_invisible: bool,
    pub(super) users: Vec<UserId>,
}

/// All soft state of a client. Ids change rarely and travel in `lists`; the rest is in `cursors`.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct State {
    pub(super) channels: Vec<Followed>,
    pub(super) watch: WatchList,
    /// For each watched user, the number of the status that the client has.
    pub(super) statuses: Vec<u8>,
    pub(super) inbox: InboxCursor,
    /// Expiry of the last token for which EXPIRING was sent, Unix seconds.
    pub(super) warned_s: u32,
    /// Digest of the last signal.
    pub(super) signal: u32,
}

impl State {
    pub(super) fn lists(&self, owner: Owner) -> Vec<u8> {
        let mut out = Vec::new();
        owner.write(&mut out);
        varint::encode(self.channels.len() as u64, &mut out);
        out.extend(self.channels.iter().flat_map(|followed| followed.channel.0));
        out.extend(self.watch.client.to_be_bytes());
        out.extend([self.watch.generation, self.watch.is_invisible.into()]);
        varint::encode(self.watch.users.len() as u64, &mut out);
        out.extend(self.watch.users.iter().flat_map(|user| user.0));
        out
    }

    pub(super) fn cursors(&self) -> Vec<u8> {
        let mut out = Vec::new();
        for &Followed { position, typing, marks, row, .. } in &self.channels {
            for number in [position.0, typing.into(), marks, row.into()] {
                varint::encode(number.min(varint::MAX), &mut out);
            }
        }
        out.extend(&self.statuses);
        out.extend(self.warned_s.to_be_bytes());
        out.extend(self.signal.to_be_bytes());
        self.inbox.write(&mut out);
        out
    }

    pub(super) fn read(owner: Owner, lists: &[u8], cursors: &[u8]) -> Result<Self, BadCursor> {
        let mut lists = Input(lists);
        let mut cursors = Input(cursors);
        let mut state = Self::default();
        owner.check(&mut lists)?;
        for _ in 0..lists.count(POLL_CHANNELS_MAX)? {
            state.channels.push(Followed {
                channel: ChannelId(lists.array()?),
                position: Seq(cursors.number()?),
                typing: cursors.number()? as u32,
                marks: cursors.number()?,
                row: cursors.number()? as u32,
            });
        }
        state.watch.client = u32::from_be_bytes(lists.array()?);
        let [generation, is_invisible] = lists.array()?;
        state.watch.generation = generation;
        state.watch.is_invisible = is_invisible != 0;
        for _ in 0..lists.count(WATCHED_USERS_MAX)? {
            state.watch.users.push(UserId(lists.array()?));
            state.statuses.extend(cursors.array::<1>()?);
        }
        state.warned_s = u32::from_be_bytes(cursors.array()?);
        state.signal = u32::from_be_bytes(cursors.array()?);
        state.inbox = InboxCursor::read(&mut cursors)?;
        // A channel that was listed twice would get its events twice.
        let is_sorted = state.channels.is_sorted_by(|a, b| a.channel < b.channel);
        is_sorted.then_some(state).ok_or(BadCursor::Malformed)
    }

    /// Returns the index of a channel, or else the index at which it belongs.
    pub(super) fn find(&self, channel: ChannelId) -> Result<usize, usize> {
        self.channels.binary_search_by_key(&channel, |followed| followed.channel)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_is_read_back_only_if_it_is_complete_and_has_the_same_owner() {
        // SPEC W-POLL-6.
        let owner = Owner { tenant: Tenant(0), user: UserId([1; 16]), epoch: Epoch(1) };
        let followed =
            Followed { channel: ChannelId([2; 16]), position: Seq(70), typing: !0, marks: 9, row: 3 };
        let watch = WatchList { client: 5, generation: 4, is_invisible: true, users: vec![UserId([3; 16])] };
        let state = State { channels: vec![followed], watch, statuses: vec![2], ..State::default() };
        let lists = state.lists(owner);
        let cursors = state.cursors();
        let read = |owner| State::read(owner, &lists, &cursors);
        assert_eq!(read(Owner { tenant: Tenant(1), ..owner }), Err(BadCursor::OtherUser));
        assert_eq!(read(Owner { epoch: Epoch(2), ..owner }), Err(BadCursor::OtherEpoch));
        assert!((0..lists.len()).all(|end| State::read(owner, &lists[..end], &cursors).is_err()));
        assert!((0..cursors.len()).all(|end| State::read(owner, &lists, &cursors[..end]).is_err()));
        assert_eq!(read(owner), Ok(state));
    }
}

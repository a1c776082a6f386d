//! Which channels are a user's chats ([decision 0077](../../../../docs/decisions/0077-chats-need-consent.md)).
//!
//! | Who added the user | The row is |
//! |---|---|
//! | a blocked person | hidden |
//! | a contact, or the peer of an accepted direct chat; anyone if the user is not invited | a chat |
//! | anyone else; anyone if the user had left the channel | a request |

use core::cmp::Reverse;

use throng_base::planted::{Bug, is_planted};
use throng_wire::frame::{ChannelClass, Consent, SyncEntry};
use throng_wire::ids::{ChannelId, UserId};
use throng_wire::limits::CHAT_REQUESTS_MAX;
use throng_wire::link::PeopleList;
use throng_wire::peer::{Admission, Decision, InboxRow, Subject};

use super::User;
use super::entry::Entry;
use super::eviction::greediest_first;

/// The state of a row, as decided by its owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    /// An ordinary chat.
    Accepted,
    /// A direct chat that the other user has not accepted.
    Awaited,
    /// An open request.
    Request,
    /// A request that was declined or withdrawn. Devices may have it, so SYNC lists it as left.
    Dismissed,
    /// A chat that a blocked person began. No device learns of it. The row keeps later updates from showing it.
    Hidden,
    /// A chat that the user had left before a blocked person added the user again. Devices keep listing it as left.
    Ignored,
}

impl State {
    pub(super) fn from_number(number: u8) -> Option<Self> {
        let all =
            [Self::Accepted, Self::Awaited, Self::Request, Self::Dismissed, Self::Hidden, Self::Ignored];
        all.get(usize::from(number)).copied()
    }

    /// The state as clients see it; `None` if they do not see the row.
    pub(super) fn consent(self) -> Option<Consent> {
        match self {
            Self::Accepted | Self::Ignored => Some(Consent::Given),
            Self::Awaited => Some(Consent::Awaited),
            Self::Request | Self::Dismissed => Some(Consent::Request),
            Self::Hidden => None,
        }
    }

    /// Whether the owner has accepted the chat, or did not have to.
    pub(super) fn is_chat(self) -> bool {
        matches!(self, Self::Accepted | Self::Awaited)
    }

    /// Whether devices list the row as left, although the user may still be a member.
    pub(super) fn is_refused(self) -> bool {
        matches!(self, Self::Dismissed | Self::Ignored)
    }
}

impl User {
    /// The state of a row after an update with a newer head (SPEC W-CON-2, W-CON-3, W-BLK-2).
    pub(super) fn state_after(&self, moved: &InboxRow) -> State {
        let admission = moved.joined.map_or(Admission::Complete, |joined| joined.admission);
        let row = self.rows.get(&moved.channel);
        let new_join = moved.joined.filter(|joined| row.is_none_or(|row| joined.mark.seq > row.reported));
        let state = match (new_join, row) {
            (Some(joined), _) => self.decide(moved.channel, joined.by, admission),
            (None, Some(row)) => self.reconsider(row, moved, admission),
            (None, None) => State::Accepted, // a chat that the inbox had evicted
        };
        match state {
            State::Accepted if admission == Admission::PeerInvited => State::Awaited,
            State::Request if moved.has_left => State::Dismissed,
            State::Hidden => match row.map(|row| row.state) {
                None | Some(State::Hidden) => State::Hidden,
                Some(State::Request | State::Dismissed) => State::Dismissed,
                Some(State::Accepted | State::Awaited | State::Ignored) => State::Ignored,
            },
            state => state,
        }
    }

    /// The state of a channel to which `by` has added the user.
    fn decide(&self, channel: ChannelId, by: UserId, admission: Admission) -> State {
        let is_overlooked = is_planted(Bug::BlockedGroupAppears) && !channel.is_direct();
        match admission {
            _ if self.has_blocked(&by) && !is_overlooked => State::Hidden,
            Admission::Complete | Admission::PeerInvited => State::Accepted,
            Admission::Invited if self.knows(by) => State::Accepted,
            Admission::Invited | Admission::InvitedBack => State::Request,
        }
    }

    fn knows(&self, other: UserId) -> bool {
        self.people.has(PeopleList::Contacts, &other) || self.has_chat_with(other)
    }

    /// Whether the user has accepted a plain or an encrypted direct channel with another one.
    pub(super) fn has_chat_with(&self, other: UserId) -> bool {
        ChannelId::of_pair(self.tenant, self.id, other).into_iter().any(|channel| self.is_chat(channel))
    }

    /// The state of a row whose membership goes on.
    fn reconsider(&self, row: &Entry, moved: &InboxRow, admission: Admission) -> State {
        let is_direct = row.class == ChannelClass::Direct;
        match row.state {
            State::Accepted | State::Awaited => State::Accepted,
            // The user has accepted in the channel, for instance by answering.
            State::Request if !admission.is_invited() => State::Accepted,
            State::Dismissed if is_direct && !admission.is_invited() => State::Accepted,
            State::Hidden if is_direct && !moved.own.is_empty() => State::Accepted,
            // A direct channel cannot be left, so a new message asks again.
            State::Dismissed | State::Hidden
                if is_direct && (moved.messages > row.messages || !admission.is_invited()) =>
            {
                self.decide(moved.channel, row.added_by, admission)
            }
            state => state,
        }
    }

    pub(crate) fn has_blocked(&self, other: &UserId) -> bool {
        self.people.blocks(other)
    }

    /// The state of a channel as clients see it; `None` if they see no row.
    pub(crate) fn consent(&self, channel: ChannelId) -> Option<Consent> {
        self.rows.get(&channel)?.state.consent()
    }

    /// Whether a channel is an ordinary chat of the user.
    pub(crate) fn is_chat(&self, channel: ChannelId) -> bool {
        self.rows.get(&channel).is_some_and(|row| row.state.is_chat())
    }

    /// The user's decision about a channel of which the user is a member, if the channel can act on it.
    pub(crate) fn reply(&self, channel: ChannelId) -> Option<Decision> {
        let row = self.rows.get(&channel).filter(|row| !row.has_left && row.state != State::Request)?;
        let is_accepted = row.state.is_chat();
        let subject = Subject::Invitation;
        let other = UserId::NIL;
        let head = row.reported;
        let reply =
            Decision { tenant: self.tenant, user: self.id, subject, channel, other, head, is_accepted };
        (is_accepted || row.class != ChannelClass::Direct).then_some(reply)
    }

    /// Accepts or declines an open request and returns its row; `None` if the channel is not one.
    pub(crate) fn answer_request(&mut self, channel: ChannelId, is_accepted: bool) -> Option<SyncEntry> {
        self.rows.get_mut(&channel).filter(|row| row.state == State::Request)?.state =
            if is_accepted { State::Accepted } else { State::Dismissed };
        self.renumber(channel);
        self.entry(channel)
    }

    /// The open requests, newest first.
    pub(crate) fn requests(&self) -> Vec<SyncEntry> {
        let mut requests: Vec<_> = self.request_rows().collect();
        requests.sort_by_key(|(_, row)| Reverse(row.arrived));
        requests.into_iter().filter_map(|(channel, _)| self.entry(*channel)).collect()
    }

    fn request_rows(&self) -> impl Iterator<Item = (&ChannelId, &Entry)> {
        self.rows.index.requests.iter().filter_map(|channel| Some((channel, self.rows.get(channel)?)))
    }

    /// The open requests that one person and their bots have made.
    pub(crate) fn requests_of(&self, other: &UserId) -> Vec<ChannelId> {
        self.request_rows()
            .filter(|(_, row)| row.added_by.belongs_to(*other))
            .map(|(channel, _)| *channel)
            .collect()
    }

    /// The request to decline if there are too many: the oldest of the person who has made the most.
    pub(crate) fn excess_request(&self) -> Option<ChannelId> {
        if self.rows.index.requests.len() <= CHAT_REQUESTS_MAX {
            return None;
        }
        greediest_first(self.request_rows()).next()
    }
}

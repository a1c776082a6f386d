//! Numbered requests, both from the application and from the machine itself.

use core::time::Duration;
use throng_base::Instant;
use throng_wire::frame::{
    ChannelClass, Configure, Create, Describe, Fetch, Flag, FlagChange, Frame, Freshness, Join, Leave, List,
    Measure, MemberList, Members, Mentions, Moderate, Online, Open, Selection, Sync,
};
use throng_wire::{Attributes, ChannelId, Epoch, MemberNo, RequestId, UserId, UserSeq};

use crate::saved::Cursor;
use crate::uplink::Question;

/// A request from the application. All requests are idempotent, so the machine repeats them until there is an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Create a group.
    Create {
        /// [`ChannelId::group`] of 128 random bits.
        channel: ChannelId,
        /// `Group` or `Open`.
        class: ChannelClass,
        /// The first members, in addition to the creator.
        members: Vec<UserId>,
    },
    /// Open the direct channel with another user, or the self channel.
    Open {
        /// The other user, or the user's own id for the self channel.
        peer: UserId,
    },
    /// Add a member.
    Join {
        /// Channel to join.
        channel: ChannelId,
        /// User to add. Nil means the user who makes the request.
        user: UserId,
    },
    /// Remove a member. A user who leaves (nil) also loses the subscription.
    Leave {
        /// Channel to leave.
        channel: ChannelId,
        /// User to remove. Nil means the user who makes the request.
        user: UserId,
    },
    /// List members.
    Members {
        /// Channel whose members to list.
        channel: ChannelId,
        /// Return members with a higher number than this. 0 starts at the beginning.
        after: MemberNo,
        /// Maximum number of members to return.
        limit: u16,
        /// Which users to list.
        list: MemberList,
    },
    /// Get the settings of a channel.
    Describe {
        /// Channel to describe.
        channel: ChannelId,
    },
    /// Change settings of a channel.
    Configure {
        /// Channel to change.
        channel: ChannelId,
        /// The changes, made by [`throng_wire::Setting::write_all`].
        changes: Attributes,
    },
    /// Change the role of a member, mute or ban.
    Moderate {
        /// The channel.
        channel: ChannelId,
        /// User to change. Nil means the user who makes the request.
        user: UserId,
        /// The change.
        measure: Measure,
    },
    /// Read a range of history.
    Fetch {
        /// Channel to read.
        channel: ChannelId,
        /// Return events after this position.
        cursor: Cursor,
        /// Maximum number of events to return.
        limit: u16,
        /// How fresh the answer must be.
        freshness: Freshness,
        /// Whether to return messages as they are now, with all edits, deletions and reactions applied.
        is_current: bool,
    },
    /// Change how a channel appears in the list of chats, and which of its messages notify the user.
    Flag {
        /// A channel of the user.
        channel: ChannelId,
        /// What to change.
        change: FlagChange,
    },
    /// List pinned messages, those of a thread, or events from a time on.
    List {
        /// A channel of the user.
        channel: ChannelId,
        /// Which events.
        selection: Selection,
        /// Maximum number of events to return, 1 to 50.
        limit: u16,
    },
    /// List messages that mention the user, newest first.
    Mentions {
        /// Return mentions with lower numbers. 0 begins with the newest.
        before: u64,
        /// Maximum number of mentions to return.
        limit: u16,
    },
    /// Ask which members of a channel are online.
    Online {
        /// A channel of the user.
        channel: ChannelId,
        /// Members, at most 1,000.
        users: Vec<UserId>,
    },
    /// List the channels with new events.
    Sync {
        /// Inbox cursor.
        after: UserSeq,
        /// Epoch of the cursor. `None` means the current one.
        epoch: Option<Epoch>,
        /// Maximum number of entries to return.
        limit: u16,
        /// Whether to list the channels with the newest events instead.
        newest: bool,
    },
}

impl Request {
    pub(crate) fn frame(&self, request: RequestId, current: Epoch) -> Frame<'static> {
        match *self {
            Self::Create { channel, class, ref members } => {
                Frame::Create(Create { request, channel, class, members: members.clone() })
            }
            Self::Open { peer } => Frame::Open(Open { request, peer }),
            Self::Join { channel, user } => Frame::Join(Join { request, channel, user }),
            Self::Leave { channel, user } => Frame::Leave(Leave { request, channel, user }),
            Self::Members { channel, after, limit, list } => {
                Frame::Members(Members { request, channel, after, limit, list })
            }
            Self::Describe { channel } => Frame::Describe(Describe { request, channel }),
            Self::Configure { channel, ref changes } => {
                Frame::Configure(Configure { request, channel, changes: changes.clone() })
            }
            Self::Moderate { channel, user, measure } => {
                Frame::Moderate(Moderate { request, channel, user, measure })
            }
            Self::Fetch { channel, cursor, limit, freshness, is_current } => {
                let (after, epoch) = (cursor.after, cursor.epoch.unwrap_or(current));
                Frame::Fetch(Fetch { request, channel, after, epoch, limit, freshness, is_current })
            }
            Self::List { channel, selection, limit } => {
                Frame::List(List { request, channel, selection, limit })
            }
            Self::Mentions { before, limit } => Frame::Mentions(Mentions { request, before, limit }),
            Self::Online { channel, ref users } => {
                Frame::Online(Online { request, channel, users: users.clone() })
            }
            Self::Flag { channel, change } => Frame::Flag(Flag { request, channel, change }),
            Self::Sync { after, epoch, limit, newest } => {
                Frame::Sync(Sync { request, after, epoch: epoch.unwrap_or(current), limit, newest })
            }
        }
    }
}

/// The part of the client that needs the answer.
#[derive(Clone, Debug)]
pub(crate) enum Owner {
    User(Box<Request>),
    Subscribe(ChannelId),
    Gap(ChannelId),
    Inbox,
    Watch,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Sent at this instant or later.
    Waiting {
        until: Instant,
    },
    Sent(Question),
}

#[derive(Clone, Debug)]
struct Pending {
    id: RequestId,
    owner: Owner,
    phase: Phase,
    /// Only used for requests from the application.
    deadline: Instant,
    tries: u32,
}

/// Requests without an answer.
#[derive(Clone, Debug, Default)]
pub(crate) struct Requests {
    /// Invariant: sorted by id.
    pending: Vec<Pending>,
    last_id: u64,
    own: usize,
}

impl Requests {
    /// Adds a request from the application, to be sent as soon as possible.
    pub(crate) fn add_user(&mut self, now: Instant, request: Request, deadline: Instant) -> RequestId {
        self.add(Owner::User(Box::new(request)), Phase::Waiting { until: now }, deadline)
    }

    /// Adds a request of the machine. The caller must send it immediately.
    pub(crate) fn add_own(&mut self, question: Question, owner: Owner) -> RequestId {
        assert!(!matches!(owner, Owner::User(_)));
        self.own += 1;
        self.add(owner, Phase::Sent(question), Instant(u64::MAX))
    }

    fn add(&mut self, owner: Owner, phase: Phase, deadline: Instant) -> RequestId {
        self.last_id += 1;
        let id = RequestId(self.last_id);
        self.pending.push(Pending { id, owner, phase, deadline, tries: 0 });
        id
    }

    /// Number of requests that were sent and not yet answered.
    pub(crate) fn open(&self) -> usize {
        self.pending.iter().filter(|pending| matches!(pending.phase, Phase::Sent(_))).count()
    }

    /// Number of unanswered requests from the application.
    pub(crate) fn user(&self) -> usize {
        self.pending.len() - self.own
    }

    /// Whether no request is unanswered.
    pub(crate) fn is_empty(&self) -> bool {
        self.pending.is_empty()
    }

    /// Returns what an answer is for, without ending the request.
    pub(crate) fn owner(&self, id: RequestId) -> Option<&Owner> {
        self.position(id).map(|at| &self.pending[at].owner)
    }

    /// Removes a request. Returns `None` if it is unknown or was already answered.
    pub(crate) fn finish(&mut self, id: RequestId) -> Option<Owner> {
        let pending = self.pending.remove(self.position(id)?);
        if !matches!(pending.owner, Owner::User(_)) {
            self.own -= 1;
        }
        if self.pending.is_empty() {
            self.pending = Vec::new(); // an idle machine owns no buffer
        }
        Some(pending.owner)
    }

    /// Schedules a request from the application for another attempt.
    pub(crate) fn retry(&mut self, id: RequestId, now: Instant, delay: impl FnOnce(u32) -> Duration) {
        if let Some(at) = self.position(id) {
            let pending = &mut self.pending[at];
            pending.phase = Phase::Waiting { until: now + delay(pending.tries) };
            pending.tries = pending.tries.saturating_add(1);
        }
    }

    /// Returns the next request from the application that is due.
    pub(crate) fn transmit(&mut self, question: Question, current: Epoch) -> Option<Frame<'static>> {
        let now = question.since;
        let due = |pending: &&mut Pending| matches!(pending.phase, Phase::Waiting { until } if until <= now);
        let pending = self.pending.iter_mut().find(due)?;
        pending.phase = Phase::Sent(question);
        let Owner::User(request) = &pending.owner else { unreachable!("own requests never wait") };
        Some(request.frame(pending.id, current))
    }

    /// Whether a SUBSCRIBE is in flight.
    pub(crate) fn is_subscribing(&self) -> bool {
        self.pending.iter().any(|pending| matches!(pending.owner, Owner::Subscribe(_)))
    }

    /// Reschedules the application's requests for the next connection. The machine's own requests are dropped, because
    /// it derives them from its cursors again.
    pub(crate) fn connection_lost(&mut self, now: Instant) {
        self.pending.retain(|pending| matches!(pending.owner, Owner::User(_)));
        self.own = 0;
        self.pending.iter_mut().for_each(|pending| pending.phase = Phase::Waiting { until: now });
    }

    /// Returns one request that has expired: an application's request past its deadline, or a request of the machine
    /// whose answer was lost. Application requests whose answer was lost are sent again. `settled` is
    /// [`crate::uplink::Uplink::settled`].
    pub(crate) fn expire(&mut self, now: Instant, settled: Instant) -> Option<(RequestId, Owner)> {
        for at in 0..self.pending.len() {
            let pending = &mut self.pending[at];
            let is_user = matches!(pending.owner, Owner::User(_));
            let is_lost = match &mut pending.phase {
                Phase::Sent(question) => question.is_lost(now, settled),
                Phase::Waiting { .. } => false,
            };
            if pending.deadline <= now || (is_lost && !is_user) {
                let id = pending.id;
                return self.finish(id).map(|owner| (id, owner));
            }
            if is_lost {
                pending.phase = Phase::Waiting { until: now };
            }
        }
        None
    }

    /// When to call [`Requests::expire`] next. Without `may_send`, requests that are not sent yet only need it at
    /// their deadline.
    pub(crate) fn deadline(&self, may_send: bool) -> Option<Instant> {
        let each = self.pending.iter().map(|pending| match pending.phase {
            Phase::Waiting { until } if may_send => until.min(pending.deadline),
            Phase::Waiting { .. } => pending.deadline,
            Phase::Sent(question) => question.look_at.min(pending.deadline),
        });
        each.min()
    }

    /// The application's requests, oldest first.
    pub(crate) fn user_requests(&self) -> impl Iterator<Item = (RequestId, &Request)> {
        self.pending.iter().filter_map(|pending| match &pending.owner {
            Owner::User(request) => Some((pending.id, &**request)),
            Owner::Subscribe(_) | Owner::Gap(_) | Owner::Inbox | Owner::Watch => None,
        })
    }

    fn position(&self, id: RequestId) -> Option<usize> {
        self.pending.binary_search_by_key(&id, |pending| pending.id).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TIMEOUT: Duration = Duration::from_secs(10);

    /// The server has received everything that was sent.
    const SETTLED: Instant = Instant(u64::MAX);

    fn question(at_ms: u64) -> Question {
        Question::new(Instant::from_millis(at_ms), TIMEOUT)
    }

    fn open() -> Request {
        Request::Open { peer: UserId::NIL }
    }

    #[test]
    fn a_user_request_is_repeated_under_its_number_until_its_deadline() {
        let mut requests = Requests::default();
        let id = requests.add_user(Instant::ZERO, open(), Instant::from_millis(30_000));
        let expected = Frame::Open(Open { request: id, peer: UserId::NIL });
        assert_eq!(requests.transmit(question(0), Epoch(1)), Some(expected.clone()));
        assert_eq!(requests.transmit(question(0), Epoch(1)), None);
        assert_eq!(requests.deadline(true), Some(Instant::from_millis(10_000)));
        assert!(requests.expire(Instant::from_millis(10_000), SETTLED).is_none());
        assert_eq!(requests.transmit(question(10_000), Epoch(1)), Some(expected.clone()));
        requests.connection_lost(Instant::from_millis(11_000));
        assert_eq!(requests.transmit(question(11_000), Epoch(1)), Some(expected));
        let expired = requests.expire(Instant::from_millis(30_000), SETTLED);
        assert!(matches!(expired, Some((expired, Owner::User(_))) if expired == id));
        assert_eq!(requests.deadline(true), None);
    }

    #[test]
    fn internal_requests_end_with_the_connection_or_after_silence() {
        let mut requests = Requests::default();
        let first = requests.add_own(question(0), Owner::Inbox);
        assert_eq!((requests.open(), requests.user()), (1, 0));
        assert!(
            matches!(requests.expire(Instant::from_millis(10_000), SETTLED), Some((id, Owner::Inbox)) if id == first)
        );
        let second = requests.add_own(question(0), Owner::Inbox);
        requests.connection_lost(Instant::ZERO);
        assert!(requests.finish(second).is_none());
        assert_eq!(requests.open(), 0);
    }
}

//! One waiting request of the poll transport: it compares the client's state with the session's (SPEC §18).

use core::time::Duration;

use throng_base::Instant;
use throng_wire::frame::{Answer, Expiring, Op, PresenceUpdate, ReadUpdate, Reset, SyncEntry, Synced};
use throng_wire::{Cause, ChannelId, Code, Frame, Seq, UserSeq, varint};

use super::call::{frames, misplaced};
use super::cursors::{BadCursor, Followed, Input, Owner, State, WatchList, digest};
use super::feed::{Following, announce, lagged};
use super::inbox::InboxWatch;
use super::mirror::{Ended, Mirror, Ticket, append, decode, refusal};
use crate::limits::{POLL_CHANNELS_MAX, POLL_HINT_DELAY, POLL_RETRY};

/// The version of the protocol that gateways speak.
const VERSION: u16 = 1;

/// When the token of a request expires.
#[derive(Clone, Copy, Debug)]
pub struct Expiry {
    /// Unix seconds.
    pub at_s: u32,
    /// How long before that the client is asked for a new token.
    pub notice: Duration,
}

/// A poll in progress.
#[derive(Debug)]
pub struct Poll {
    owner: Owner,
    ticket: Ticket,
    began: Instant,
    /// The wall clock at that time, Unix milliseconds.
    began_ms: u64,
    expiry: Expiry,
    state: State,
    /// Whether the state has other ids than the request had.
    has_new_lists: bool,
    /// Whether the request has frames. It then does not wait for news.
    has_frames: bool,
    /// Whether answers to these frames are missing.
    is_asking: bool,
    /// The channels of its SUBSCRIBE frames, unless an UNSUBSCRIBE follows.
    joining: Vec<ChannelId>,
    has_set_watch_list: bool,
    inbox: InboxWatch,
    /// Rows of the inbox that have yet to be compared.
    rows: Vec<SyncEntry>,
    /// When to check again, even if the session receives nothing.
    due: Option<Instant>,
    out: Vec<u8>,
}

impl From<BadCursor> for Ended {
    fn from(error: BadCursor) -> Self {
        match error {
            BadCursor::Malformed => Self::new(Code::PROTOCOL, "lists or cursors are malformed"),
            BadCursor::OtherUser => Self::new(Code::PROTOCOL, "the cursors belong to another user"),
            // The next WELCOME has the new epoch.
            BadCursor::OtherEpoch => Self::new(Code::GOING_AWAY, "the cursors are not from this history"),
        }
    }
}

impl Poll {
    /// Reads the body of a request, and passes its frames to the session. `unix_ms` is the wall clock.
    ///
    /// # Errors
    /// The body violates the protocol. The session is not affected.
    pub fn begin(
        (now, unix_ms): (Instant, u64),
        mirror: &mut Mirror,
        (ticket, owner, expiry): (Ticket, Owner, Expiry),
        body: &[u8],
    ) -> Result<Self, Ended> {
        let mut body = Input(body);
        let mut out = Vec::new();
        let lists = body.field()?;
        let cursors = body.field()?;
        let mut frames = frames(body.0, mirror.frame_max(), &mut out)?;
        let state = match (lists, &frames[..]) {
            ([], [Frame::Hello(hello), Frame::Auth(auth), ..]) => {
                if !(hello.version_min..=hello.version_max).contains(&VERSION) {
                    return Err(Ended::new(Code::VERSION, ""));
                }
                let mut state = State::default();
                // A client syncs after WELCOME in any case.
                state.watch.is_invisible = auth.is_invisible;
                state.inbox.user_seq = mirror.inbox;
                state.watch.client =
                    digest(unix_ms.to_be_bytes().into_iter().chain(ticket.0.to_be_bytes())).max(1);
                let refusals = core::mem::take(&mut out);
                mirror.write_welcome(unix_ms, &mut out);
                out.extend(refusals);
                frames.drain(..2);
                state
            }
            ([], _) => return Err(Ended::new(Code::PROTOCOL, "the first poll must have HELLO and AUTH")),
            _ => State::read(owner, lists, cursors)?,
        };
        let mut poll = Self {
            owner,
            ticket,
            began: now,
            began_ms: unix_ms,
            expiry,
            inbox: InboxWatch::lazy(mirror, &state.inbox),
            state,
            has_new_lists: lists.is_empty() || !frames.is_empty(),
            has_frames: !body.0.is_empty(),
            is_asking: true,
            joining: Vec::new(),
            has_set_watch_list: false,
            rows: Vec::new(),
            due: None,
            out,
        };
        frames.into_iter().try_for_each(|frame| poll.forward(now, mirror, frame))?;
        Ok(poll)
    }

    fn forward(&mut self, now: Instant, mirror: &mut Mirror, frame: Frame<'_>) -> Result<(), Ended> {
        let state = &mut self.state;
        match frame {
            Frame::Request(id, Op::Subscribe(subscribe)) => {
                let is_full = state.channels.len() + self.joining.len() >= POLL_CHANNELS_MAX;
                if state.find(subscribe.channel).is_err() && is_full {
                    append(&mut self.out, &refusal(id, Code::LIMIT, Cause::Subscriptions.sentence()));
                } else {
                    self.joining.push(subscribe.channel);
                    mirror.forward_subscribe(now, (self.ticket, id), subscribe);
                }
            }
            // Other requests may need the subscription. It ends when none has named it for a while.
            Frame::Unsubscribe(frame) => {
                self.joining.retain(|channel| *channel != frame.channel);
                state.channels.retain(|followed| followed.channel != frame.channel);
            }
            Frame::Presence(presence) => {
                let generation = state.watch.generation.wrapping_add(1);
                state.statuses = vec![0; presence.users.len()];
                state.watch = WatchList {
                    generation,
                    is_invisible: presence.is_invisible,
                    users: presence.users,
                    ..state.watch
                };
                let list = mirror.merge_visibility(now, &state.watch);
                mirror.forward_presence(now, Some((self.ticket, presence.request)), list);
            }
            _ => return Err(misplaced(&frame, "poll")),
        }
        Ok(())
    }

    /// Returns the position after which to sync, if that is due. Pass the answer to [`Poll::synced`].
    pub fn begin_sync(&mut self, now: Instant, mirror: &Mirror) -> Option<UserSeq> {
        self.inbox.due(mirror, &self.state.inbox).filter(|due| *due <= now && !self.has_frames)?;
        self.inbox.begin(now, mirror);
        Some(self.state.inbox.user_seq)
    }

    /// Handles the answer to a sync.
    pub fn synced(&mut self, mirror: &mut Mirror, synced: Synced) {
        self.rows.extend(self.inbox.finish(mirror, &mut self.state.inbox, synced));
    }

    /// Collects what the client lacks. Returns whether the response is due, which it also is if `is_late` and all frames
    /// are answered.
    pub fn check(&mut self, now: Instant, mirror: &mut Mirror, is_late: bool) -> bool {
        self.due = None;
        if self.is_asking {
            let Some(answers) = mirror.take_answers(self.ticket) else { return false };
            answers.iter().for_each(|answer| self.answered(answer));
            self.is_asking = false;
        }
        // Two clients with different lists must not take turns in setting them.
        if !self.has_set_watch_list || !mirror.has_watch_list() {
            self.has_set_watch_list = mirror.watch(now, &self.state.watch);
        }
        let is_settled = self.write_events(now, mirror) && self.has_set_watch_list;
        self.write_rows();
        mirror.signals.write(now, &mut self.state.signal, &mut self.out);
        let notice_at = self.write_expiring(now);
        let hints_at = self.began + POLL_HINT_DELAY;
        let is_due = is_late || self.has_frames;
        if is_due || !self.out.is_empty() || now >= hints_at {
            self.write_hints(now, mirror);
        }
        let timers =
            [(now < hints_at).then_some(hints_at), (!is_settled).then(|| now + POLL_RETRY), notice_at];
        self.due = timers.into_iter().chain([self.inbox.due(mirror, &self.state.inbox)]).flatten().min();
        is_due || !self.out.is_empty()
    }

    /// Returns when to call [`Poll::begin_sync`] and [`Poll::check`] again, even if the session receives nothing.
    pub fn poll_timeout(&self) -> Option<Instant> {
        self.due
    }

    /// Returns the body of the response, and whether it has any frames.
    pub fn finish(self) -> (Vec<u8>, bool) {
        let lists = if self.has_new_lists { self.state.lists(self.owner) } else { Vec::new() };
        let mut body = Vec::new();
        for field in [lists, self.state.cursors()] {
            varint::encode(field.len() as u64, &mut body);
            body.extend(field);
        }
        body.extend(&self.out);
        (body, !self.out.is_empty())
    }

    fn answered(&mut self, answer: &[u8]) {
        self.out.extend(answer);
        let state = &mut self.state;
        match decode(answer) {
            Some(Frame::Answer(_, Answer::Subscribed(subscribed)))
                if self.joining.contains(&subscribed.channel) =>
            {
                let followed = Followed {
                    channel: subscribed.channel,
                    position: subscribed.head,
                    ..Followed::default()
                };
                match state.find(followed.channel) {
                    Ok(at) => state.channels[at] = followed, // SPEC W-SEEN-4: all marks are sent again
                    Err(at) => state.channels.insert(at, followed),
                }
            }
            Some(Frame::Reset(Reset::Channel(_, reset))) => {
                state.channels.retain(|followed| followed.channel != reset.channel); // SPEC W-RST-2
            }
            Some(Frame::PresenceUpdate(update)) => {
                for (user, status) in state.watch.users.iter().zip(&mut state.statuses) {
                    let presence = update.users.iter().find(|presence| presence.user == *user);
                    *status = presence.map_or(0, |presence| presence.status.number());
                }
            }
            _ => {}
        }
    }

    /// Appends DELIVER and LAGGED for the client's channels. Returns whether the session is subscribed to all of them.
    fn write_events(&mut self, now: Instant, mirror: &mut Mirror) -> bool {
        let mut is_settled = true;
        let before = self.state.channels.len();
        self.state.channels.retain_mut(|client| {
            let following = mirror.follow(now, self.ticket, client.channel, client.position);
            is_settled &= following != Following::Pending;
            let Some(feed) = mirror.confirm(now, client.channel, client.position) else { return true };
            feed.write_events(client, &mut self.out);
            if feed.left_at != Seq(0) && feed.left_at == client.position {
                return false;
            }
            if following == Following::Refused {
                // The client fetches, and the page shows that the user has left (SPEC W-CH-5).
                lagged(client.channel, Seq(client.position.0.min(varint::MAX - 1) + 1), &mut self.out);
            }
            following != Following::Refused
        });
        self.has_new_lists |= self.state.channels.len() != before;
        is_settled
    }

    /// Appends the changes of the inbox, except those that follow from the events of subscribed channels.
    fn write_rows(&mut self) {
        for entry in core::mem::take(&mut self.rows) {
            let update = Frame::ReadUpdate(ReadUpdate { entry });
            let Ok(at) = self.state.find(entry.channel) else {
                append(&mut self.out, &update);
                lagged(entry.channel, entry.head, &mut self.out);
                continue;
            };
            let client = &mut self.state.channels[at];
            announce(client, entry.head, &mut self.out);
            let rest =
                SyncEntry { head: Seq(0), messages: 0, own: 0, mentions: 0, user_seq: UserSeq(0), ..entry };
            let row = digest(Frame::ReadUpdate(ReadUpdate { entry: rest }).encoded());
            if core::mem::replace(&mut client.row, row) != row {
                append(&mut self.out, &update);
            }
        }
    }

    /// Appends the typing, marks and presence that differ from the client's (SPEC W-POLL-4).
    fn write_hints(&mut self, now: Instant, mirror: &Mirror) {
        for client in &mut self.state.channels {
            if let Some(feed) = mirror.known(client.channel) {
                feed.write_hints(now, self.began, client, &mut self.out);
            }
        }
        let known = self.state.watch.users.iter().zip(&mut self.state.statuses);
        let changed = known.filter_map(|(user, status)| {
            let presence = mirror.presence_of(*user)?;
            (core::mem::replace(status, presence.status.number()) != *status).then_some(presence)
        });
        let users: Vec<_> = changed.collect();
        if !users.is_empty() {
            append(&mut self.out, &Frame::PresenceUpdate(PresenceUpdate { request: None, users }));
        }
    }

    /// Appends EXPIRING once for each token. Returns when that is due, if it is still to come.
    fn write_expiring(&mut self, now: Instant) -> Option<Instant> {
        let Expiry { at_s, notice } = self.expiry;
        if self.state.warned_s == at_s {
            return None;
        }
        let life = Duration::from_millis((u64::from(at_s) * 1_000).saturating_sub(self.began_ms));
        let left = life.saturating_sub(now.since(self.began));
        if left > notice {
            return Some(now + (left - notice));
        }
        self.state.warned_s = at_s;
        let expires_in_ms = u32::try_from(left.as_millis()).unwrap_or(u32::MAX);
        append(&mut self.out, &Frame::Expiring(Expiring { expires_in_ms }));
        None
    }
}

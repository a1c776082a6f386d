//! The channels of a run, and the events that each member has received.

use std::ops::Range;

use throng_base::Instant;
use throng_client_core::ClientEvent;
use throng_wire::frame::{Answer, Channel};
use throng_wire::{ChannelId, Event, EventKind, Seq};

use crate::check::Track;
use crate::fleet::SessionNo;
use crate::identity::{Identities, new_group_ids};
use crate::lane::{Lane, Stamp};
use crate::latency::Latency;
use crate::profile::Layout;
use crate::rows::Measure;
use crate::scenario::sender::Sender;

/// Members are numbered as in [`Layout`]. Each has the lane with its number, which names its session and channel. The only
/// member of a channel who is online does not subscribe, so the server need not have that channel in memory.
pub(super) struct Chats {
    pub(super) layout: Layout,
    /// The deliveries to each member.
    pub(super) tracks: Vec<Track>,
    /// The channels of each session with its member number, sorted by channel.
    by_session: Vec<Vec<(ChannelId, usize)>>,
    /// Latency of deliveries to members other than the sender.
    pub(super) latency: Latency,
    /// Number of messages delivered, including those to their senders.
    pub(super) delivered: u64,
}

impl Chats {
    /// Names the channels, and adds a lane for each member to `lanes`.
    pub(super) fn new(
        identities: &Identities,
        layout: Layout,
        sessions: usize,
        lanes: &mut Vec<Lane>,
    ) -> Self {
        let mut group_id = new_group_ids();
        let mut by_session = vec![Vec::new(); sessions];
        lanes.reserve_exact(layout.sessions.len());
        for (number, members) in layout.channels.iter().enumerate() {
            let channel = match layout.pair(number) {
                Some([one, other]) => ChannelId::direct(identities.user(one), identities.user(other)),
                None => group_id(),
            };
            for member in members.clone() {
                lanes.push(Lane::new(layout.sessions[member], channel));
                by_session[layout.sessions[member]].push((channel, member));
            }
        }
        by_session.iter_mut().for_each(|channels| channels.sort_unstable());
        let tracks = layout.sessions.iter().map(|_| Track::default()).collect();
        Self { layout, tracks, by_session, latency: Latency::new(), delivered: 0 }
    }

    /// The member that an event of a session concerns.
    pub(super) fn member_of(&self, session: SessionNo, event: &ClientEvent) -> Option<usize> {
        let channels = &self.by_session[session];
        let channel = channel_of(event)?;
        channels.binary_search_by_key(&channel, |(id, _)| *id).ok().map(|at| channels[at].1)
    }

    /// The members that a session is.
    pub(super) fn members_of(&self, session: SessionNo) -> Vec<usize> {
        self.by_session[session].iter().map(|(_, member)| *member).collect()
    }

    /// All members of the channel that `member` is in.
    pub(super) fn members_with(&self, member: usize) -> Range<usize> {
        self.layout.channels[self.layout.channel_of(member)].clone()
    }

    /// The other users in the direct chats of a session.
    pub(super) fn peers(&self, session: SessionNo) -> impl Iterator<Item = usize> {
        let channels = self.by_session[session].iter().map(|(_, member)| self.layout.channel_of(*member));
        channels
            .filter_map(|channel| self.layout.pair(channel))
            .flatten()
            .filter(move |user| *user != session)
    }

    /// The newest event that a member knows of.
    pub(super) fn head(&self, member: usize) -> Seq {
        Seq(self.tracks[member].head())
    }

    /// Checks a delivery. Returns its stamp if it is a message of another member from the measured time.
    pub(super) fn deliver(&mut self, sender: &mut Sender, member: usize, event: &Event) -> Option<Stamp> {
        self.tracks[member].delivered(event, &mut sender.checks);
        if event.kind != EventKind::MESSAGE {
            return None;
        }
        self.delivered += 1;
        Stamp::decode(&event.body)
            .filter(|stamp| stamp.lane as usize != member && stamp.intended >= sender.measure_from)
    }

    /// Records the latency of a delivery to a session.
    pub(super) fn measure(&mut self, sender: &mut Sender, now: Instant, session: SessionNo, stamp: Stamp) {
        self.latency.record(now.since(stamp.intended), now.since(stamp.handed));
        sender.rows.record(Measure::Deliver, session, stamp.intended, now);
    }

    /// For each channel, the number of deliveries that are missing up to its newest acknowledged or delivered event.
    pub(super) fn missing<'a>(&'a self, lanes: &'a [Lane]) -> impl Iterator<Item = u64> + 'a {
        self.layout.channels.iter().filter(|members| members.len() > 1).map(|members| {
            let heads = self.tracks[members.clone()].iter().map(Track::head);
            let acked = lanes[members.clone()].iter().filter_map(|lane| lane.seqs.iter().max().copied());
            let newest = heads.clone().chain(acked).max().unwrap_or(0);
            heads.map(|head| newest - head).sum()
        })
    }
}

/// The channel of an event that concerns one member.
fn channel_of(event: &ClientEvent) -> Option<ChannelId> {
    match *event {
        ClientEvent::Delivered { channel, .. }
        | ClientEvent::Acked { channel, .. }
        | ClientEvent::RepeatAcked { channel, .. }
        | ClientEvent::SendFailed { channel, .. }
        | ClientEvent::Subscribed { channel, .. }
        | ClientEvent::SubscriptionEnded { channel, .. }
        | ClientEvent::Reset { channel, .. }
        | ClientEvent::Answered { result: Ok(Answer::Channel(Channel { channel, .. })), .. } => Some(channel),
        _ => None,
    }
}

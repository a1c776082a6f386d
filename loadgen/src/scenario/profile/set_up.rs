//! Creates the channels and subscribes their members.

use std::collections::{HashMap, HashSet, VecDeque};

use throng_client_core::{Cursor, Start};
use throng_wire::frame::{ChannelClass, Create, Join, Op, Open};
use throng_wire::limits::CREATE_MEMBERS_MAX;
use throng_wire::{ChannelId, Seq, UserId};

use super::chats::Chats;
use super::kind::Audit;
use crate::check::Track;
use crate::lane::Lane;
use crate::profile::Layout;
use crate::scenario::driver::Driver;

/// Number of members that a group has after CREATE: the creator and those that it names.
const FOUNDERS_MAX: usize = CREATE_MEMBERS_MAX + 1;

/// A request of a member.
#[derive(Clone, Copy, Debug)]
enum Step {
    /// The first member opens the direct chat or creates the group.
    Create(usize),
    /// A member joins a group that is too large for CREATE.
    Join(usize),
    Subscribe(usize),
}

pub(super) struct SetUp {
    audit: Audit,
    steps: VecDeque<Step>,
    /// Number of steps without an answer.
    in_flight: usize,
    /// Number of members that have yet to join a large group, by its first member.
    joining: HashMap<usize, usize>,
    /// Members whose first subscription is in flight.
    subscribing: HashSet<usize>,
    /// Number of members that can begin to send.
    pub(super) ready: usize,
}

impl SetUp {
    pub(super) fn new(audit: Audit, chats: &Chats) -> Self {
        let layout = &chats.layout;
        let mut steps = VecDeque::new();
        let mut ready = 0;
        for (number, members) in layout.channels.iter().enumerate() {
            if !layout.has_past || layout.pair(number).is_none() {
                steps.push_back(Step::Create(members.start));
            } else if members.len() > 1 {
                steps.extend(members.clone().map(Step::Subscribe));
            } else {
                ready += 1;
            }
        }
        Self { audit, steps, in_flight: 0, joining: HashMap::new(), subscribing: HashSet::new(), ready }
    }

    /// Starts the next steps.
    pub(super) fn due(&mut self, driver: &mut Driver, chats: &Chats, lanes: &[Lane]) {
        while self.in_flight < driver.set_up_max
            && !driver.fleet.is_behind()
            && let Some(&step) = self.steps.front()
            && self.start(driver, chats, lanes, step)
        {
            self.steps.pop_front();
            self.in_flight += 1;
        }
    }

    /// Returns false if the session has too many unanswered requests.
    fn start(&mut self, driver: &mut Driver, chats: &Chats, lanes: &[Lane], step: Step) -> bool {
        let (Step::Create(member) | Step::Join(member) | Step::Subscribe(member)) = step;
        let Lane { session, channel, .. } = lanes[member];
        let request = match step {
            Step::Create(_) => creation(driver, &chats.layout, chats.layout.channel_of(member), channel),
            Step::Join(_) => Op::Join(Join { channel, user: UserId::NIL }),
            Step::Subscribe(_) => {
                self.subscribing.insert(member);
                let start = if self.audit == Audit::EveryMember {
                    Start::After(Cursor::default())
                } else {
                    Start::Head
                };
                return driver
                    .fleet
                    .act(session, |client, now| client.subscribe(now, channel, start))
                    .is_ok();
            }
        };
        driver.fleet.act(session, |client, now| client.request(now, request)).is_ok()
    }

    /// Handles the answer to the CREATE, OPEN or JOIN of a member.
    pub(super) fn joined(&mut self, chats: &mut Chats, member: usize, head: Seq) {
        self.in_flight -= 1;
        let members = chats.members_with(member);
        if members.len() == 1 {
            chats.tracks[member] = Track::after(head.0);
            self.ready += 1;
            return;
        }
        let offline = chats.layout.offline[chats.layout.channel_of(member)].len();
        let late = members.clone().skip(FOUNDERS_MAX - offline);
        let left = self.joining.remove(&members.start).map_or(late.len(), |left| left - 1);
        if member == members.start {
            self.steps.extend(late.map(Step::Join));
        }
        if left > 0 {
            self.joining.insert(members.start, left);
        } else {
            // Subscribe only after all have joined. Otherwise, each join is delivered to every member.
            self.steps.extend(members.map(Step::Subscribe));
        }
    }

    /// Handles SUBSCRIBED, which is also reported after a reconnect.
    pub(super) fn subscribed(&mut self, chats: &mut Chats, member: usize, head: Seq) {
        if self.subscribing.remove(&member) {
            if self.audit == Audit::FirstMember {
                chats.tracks[member] = Track::after(head.0);
            }
            self.in_flight -= 1;
            self.ready += 1;
        }
    }
}

/// The request with which the first member of a channel creates it.
fn creation(driver: &Driver, layout: &Layout, number: usize, channel: ChannelId) -> Op {
    if let Some([_, other]) = layout.pair(number) {
        return Op::Open(Open { peer: driver.identities.user(other), is_encrypted: false });
    }
    let online = layout.sessions[layout.channels[number].clone()].iter().skip(1).copied();
    let others: Vec<usize> = layout.offline[number].clone().chain(online).collect();
    // Users can join only an open channel on their own.
    let class = if others.len() >= FOUNDERS_MAX { ChannelClass::Open } else { ChannelClass::Group };
    let members = others.iter().take(FOUNDERS_MAX - 1).map(|user| driver.identities.user(*user)).collect();
    Op::Create(Create { channel, class, members })
}

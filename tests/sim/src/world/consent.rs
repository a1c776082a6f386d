//! Requests and blocks (SPEC W-CON-1 to W-CON-5, W-BLK-2): pairs of users play one encounter each, through random
//! gateways and without sessions, while both keep reading what they can see.

use core::time::Duration;

use throng_base::Rng;
use throng_gateway_core::Requester;
use throng_wire::frame::{
    ChannelClass, Consent, Create, Flag, FlagChange, Join, Leave, MemberList, MemberProgress, Members,
    MembersPage, Online, OnlineList, PresenceStatus, SetListed, Sync, SyncEntry, Synced, Users, Watch,
};
use throng_wire::link::{Answer, Op, PeopleList};
use throng_wire::{
    Attempt, Attributes, ChannelId, ClientMsgId, Code, DeviceId, Epoch, EventKind, MemberNo, Reach, Seq,
    Tenant, UserId, UserSeq,
};

use super::{Event, World};
use crate::check::consent::{Encounter, Listing, Reaction, Relation, Sight};
use crate::node::ASKING;

/// Tickets from here on belong to encounters.
pub(crate) const FIRST_TICKET: u64 = 1 << 32;

/// Number of different reads.
const READS: usize = 5;

/// Longest pause between two turns of a pair.
const PAUSE_MAX_MS: u64 = 400;

/// A step of an encounter. Each is repeated until it is confirmed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    /// The guest creates the group, in order to leave it.
    Found,
    Leave,
    List(PeopleList),
    Add,
    Write,
    /// The guest syncs until the request is there; a direct one with the host's message, which would renew it.
    Notice,
    React,
}

/// An operation in flight.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Asked {
    /// The step with this number.
    Step(usize),
    /// The read with this number.
    Read(usize),
}

/// The two users of an encounter, and how far they have got.
pub(crate) struct Pair {
    encounter: Encounter,
    tenant: Tenant,
    host: UserId,
    guest: UserId,
    channel: ChannelId,
    steps: Vec<Step>,
    /// Number of confirmed steps.
    done: usize,
    /// Number of attempts of the next step.
    attempts: u32,
    /// Whether there is nothing more to predict: a block has prevented the channel, or LEAVE was sent twice, and the other
    /// attempt can take effect at any time.
    is_void: bool,
    /// The last result of each read.
    sights: [Option<Sight>; READS],
}

impl Pair {
    pub(crate) fn draw(number: usize, rng: &mut Rng) -> Self {
        let asks = rng.chance(750_000);
        let is_direct = rng.chance(400_000);
        let had_left = !is_direct && rng.chance(400_000);
        let relations = [Relation::Stranger, Relation::Stranger, Relation::Contact, Relation::Blocked];
        let reactions =
            [Reaction::Ignore, Reaction::Accept, Reaction::Answer, Reaction::Decline, Reaction::Block];
        // A late repetition of the host's JOIN would invite a guest again who has declined.
        let relation = relations[rng.below(if had_left { 3 } else { 4 }) as usize];
        let reaction = reactions[rng.below(if had_left { 3 } else { 5 }) as usize];
        let encounter = Encounter { asks, is_direct, had_left, relation, reaction };
        let mut steps = if had_left { vec![Step::Found, Step::Leave] } else { Vec::new() };
        steps.extend(match relation {
            Relation::Stranger => None,
            Relation::Contact => Some(Step::List(PeopleList::Contacts)),
            Relation::Blocked => Some(Step::List(PeopleList::Blocked)),
        });
        steps.extend([Step::Add, Step::Write]);
        if encounter.arrival() == Listing::Request && reaction != Reaction::Ignore {
            steps.extend([Step::Notice, Step::React]);
        }
        let tenant = Tenant(ASKING.0 + u32::from(!asks));
        let [host, guest, group] =
            ["host", "guest", "group"].map(|name| UserId::of(name, &number.to_string()));
        let channel =
            if is_direct { ChannelId::direct_in(tenant, host, guest) } else { ChannelId::group(group.0) };
        let sights = [None; READS];
        Self { encounter, tenant, host, guest, channel, steps, done: 0, attempts: 0, is_void: false, sights }
    }

    fn step(&self, step: Step) -> (UserId, Op) {
        let Self { host, guest, channel, .. } = *self;
        let class = if channel.is_direct() { ChannelClass::Direct } else { ChannelClass::Group };
        let list = |list| (guest, Op::SetListed(SetListed { list, user: host, is_listed: true }));
        let flag =
            |is_accepted| (guest, Op::Flag(Flag { channel, change: FlagChange::Accepted(is_accepted) }));
        match (step, self.encounter.reaction) {
            (Step::Found, _) => (guest, Op::Create(Create { channel, class, members: vec![host] })),
            (Step::Leave, _) => (guest, Op::Leave(Leave { channel, user: guest })),
            (Step::List(name), _) => list(name),
            (Step::Add, _) if self.encounter.had_left => (host, Op::Join(Join { channel, user: guest })),
            (Step::Add, _) => (host, Op::Create(Create { channel, class, members: vec![guest] })),
            (Step::Write, _) => (host, message(channel)),
            (Step::Notice, _) | (Step::React, Reaction::Ignore) => self.read(0),
            (Step::React, Reaction::Accept) => flag(true),
            (Step::React, Reaction::Decline) => flag(false),
            (Step::React, Reaction::Answer) => (guest, message(channel)),
            (Step::React, Reaction::Block) => list(PeopleList::Blocked),
        }
    }

    fn read(&self, number: usize) -> (UserId, Op) {
        let Self { host, guest, channel, .. } = *self;
        match number {
            0 => (guest, Op::Sync(Sync { after: UserSeq(0), epoch: Epoch(1), limit: 10, newest: false })),
            1 => (host, Op::Watch(Watch { users: vec![guest] })),
            2 => (host, Op::Online(Online { channel, users: vec![guest] })),
            3 => (host, Op::MemberProgress(MemberProgress { user: guest, channel })),
            _ => (
                host,
                Op::Members(Members { channel, after: MemberNo(0), limit: 10, list: MemberList::Present }),
            ),
        }
    }

    fn sight(&self, answer: &Answer) -> Option<Sight> {
        Some(match answer {
            Answer::Synced(Synced { entries, .. }) => {
                Sight::Listing(entries.first().map_or(Listing::Absent, listing))
            }
            Answer::Users(Users { users }) => Sight::Watch(!users.is_empty()),
            Answer::OnlineList(OnlineList { states }) => {
                Sight::Online(states[0].0 != PresenceStatus::Unknown)
            }
            Answer::Progress(progress) => Sight::Marks(progress.received > Seq(0)),
            Answer::MembersPage(MembersPage { members, .. }) => {
                Sight::Member(members.iter().any(|one| one.user == self.guest))
            }
            _ => return None,
        })
    }

    fn confirm(&mut self, step: usize, answer: &Answer) {
        let has_message = |entry: &SyncEntry| entry.unread() == 1 || !entry.channel.is_direct();
        let is_there = |entry: &SyncEntry| listing(entry) == Listing::Request && has_message(entry);
        let is_early =
            matches!(answer, Answer::Synced(Synced { entries, .. }) if !entries.iter().any(is_there));
        if step == self.done && !is_early {
            self.is_void |= self.steps[step] == Step::Leave && self.attempts > 1;
            self.done = step + 1;
            self.attempts = 0;
        }
    }

    fn has_reacted(&self) -> bool {
        self.steps.get(self.done).is_none_or(|next| *next == Step::React && self.attempts > 0)
    }

    /// Whether the encounter is over, and the last reads have shown its outcome.
    fn is_settled(&self) -> bool {
        let is_final = |sight: &Option<Sight>| sight.is_some_and(|sight| self.encounter.is_final(sight));
        self.is_void || (self.done == self.steps.len() && self.sights.iter().all(is_final))
    }
}

fn listing(entry: &SyncEntry) -> Listing {
    match entry.consent {
        _ if entry.has_left => Listing::Ended,
        Consent::Request => Listing::Request,
        Consent::Given | Consent::Awaited => Listing::Chat,
    }
}

fn message(channel: ChannelId) -> Op {
    let client_msg_id = ClientMsgId(1);
    let attempt = Attempt { oldest: client_msg_id, after: None, is_retry: false };
    let kind = EventKind::MESSAGE;
    let attributes = Attributes::NONE;
    let body = "hello".into();
    Op::Publish { channel, client_msg_id, attempt, kind, attributes, body }
}

impl World {
    /// Sends the next step of a pair, and one of its reads.
    pub(crate) fn encounter(&mut self, number: usize) {
        let pair = &mut self.pairs[number];
        if pair.is_void {
            return;
        }
        let is_added = pair.steps[..pair.done].contains(&Step::Add);
        let done = pair.done;
        if let Some(&step) = pair.steps.get(done) {
            pair.attempts += 1;
            let step = pair.step(step);
            self.pair_asks(number, Asked::Step(done), step);
        }
        if is_added {
            let read = self.rng.below(READS as u64) as usize;
            self.pair_asks(number, Asked::Read(read), self.pairs[number].read(read));
        }
        let pause = Duration::from_millis(self.rng.between(1, PAUSE_MAX_MS));
        self.after(pause, Event::Encounter { number });
    }

    fn pair_asks(&mut self, number: usize, asked: Asked, (user, op): (UserId, Op)) {
        let node = self.rng.below(self.nodes.len() as u64) as usize;
        let now = self.nodes[node].local(self.now);
        let life = self.nodes[node].life;
        let from =
            Requester { tenant: self.pairs[number].tenant, user, device: DeviceId(1), reach: Reach::Usual };
        let ticket = FIRST_TICKET + self.pair_tickets.len() as u64;
        self.pair_tickets.push((number, asked));
        if let Some(process) = self.process(node, life) {
            process.gateway.handle_request(now, ticket, from, op);
            self.pump_node(node);
        }
    }

    /// Handles an answer.
    pub(crate) fn pair_answered(&mut self, ticket: u64, answer: &Answer) {
        let (number, asked) = self.pair_tickets[(ticket - FIRST_TICKET) as usize];
        let pair = &mut self.pairs[number];
        let sight = pair.sight(answer);
        if let Some(sight) = sight {
            self.model.chat.consent += 1;
            if !pair.encounter.allows(sight, pair.has_reacted()) {
                let text = format!("consent: pair {number} saw {sight:?} in {:?}", pair.encounter);
                self.model.violations.push(text);
            }
        }
        match asked {
            Asked::Step(step) => pair.confirm(step, answer),
            Asked::Read(read) => pair.sights[read] = sight,
        }
    }

    /// Handles a refusal. The operation is sent again, unless a block has reached the direct channel (SPEC W-BLK-1).
    pub(crate) fn pair_refused(&mut self, ticket: u64, code: Code) {
        let (number, asked) = self.pair_tickets[(ticket - FIRST_TICKET) as usize];
        let pair = &mut self.pairs[number];
        let Encounter { is_direct, relation, .. } = pair.encounter;
        let is_blocked = code == Code::FORBIDDEN && is_direct && relation == Relation::Blocked;
        match asked {
            Asked::Step(step) if is_blocked && step == pair.done => match pair.steps[step] {
                Step::Add => pair.is_void = true,
                _ => (pair.done, pair.attempts) = (step + 1, 0),
            },
            Asked::Step(_) | Asked::Read(_) => {}
        }
    }

    /// Lists the pairs that do not see the outcome of their encounter.
    pub(crate) fn unsettled(&self) -> Vec<String> {
        let unsettled = self.pairs.iter().enumerate().filter(|(_, pair)| !pair.is_settled());
        let describe = |(number, pair): (usize, &Pair)| {
            let Pair { encounter, sights, .. } = pair;
            format!(
                "consent: pair {number} is at {:?} of {encounter:?}: {sights:?}",
                pair.steps.get(pair.done)
            )
        };
        unsettled.map(describe).collect()
    }
}

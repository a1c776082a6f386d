//! Members change roles and settings, mute and ban, whether or not they have the right to.
//!
//! The creator of a channel stays its only owner, and its first members stay in it, because the checks of liveness
//! rely on them. Bans therefore apply to guests, and to an outsider who never connects.

use core::time::Duration;

use throng_wire::frame::{Configure, Join, Leave, Measure, Moderate, Op, Role};
use throng_wire::{ChannelId, ServerTs, Setting, UserId};

use super::{Event, World};
use crate::actor::Asked;

/// Longest pause between two requests about one channel.
const PAUSE_MAX_MS: u64 = 600;

/// Longest mute or ban that expires.
const RESTRICTION_MAX_MS: u64 = 1_500;

/// Maximum number of open requests of a client about one channel. This leaves room for its reads.
const OPEN_MAX: usize = 2;

impl World {
    pub(crate) fn moderate_soon(&mut self, number: usize) {
        if self.scenario.is_moderated {
            let delay = Duration::from_millis(self.rng.between(1, PAUSE_MAX_MS));
            self.after(delay, Event::Moderate { number });
        }
    }

    /// Makes the next request about a channel, and shows one of its replicas to the model.
    pub(crate) fn moderate(&mut self, number: usize) {
        let owner = self.channels[number].1[0];
        if !self.calm {
            let actor = if self.rng.chance(600_000) { owner } else { self.some_member(number) };
            let request = self.draw_request(actor, number);
            self.ask_about(actor, number, request);
            if let Some(node) = self.some_running_node() {
                self.inspect(node, number);
            }
        } else if let Some(waiting) = self.model.waiting_in(number) {
            let request = self.draw_relief(waiting, number);
            self.ask_about(owner, number, request);
        }
        self.moderate_soon(number);
    }

    /// Draws a request that removes a guest permanently.
    pub(crate) fn draw_removal(&mut self, channel: ChannelId, user: UserId) -> Op {
        match self.scenario.is_moderated && self.rng.chance(500_000) {
            true => Op::Moderate(Moderate { channel, user, measure: Measure::Ban(ServerTs::MAX) }),
            false => Op::Leave(Leave { channel, user }),
        }
    }

    fn ask_about(&mut self, actor: usize, number: usize, request: Op) {
        let asked = Asked::Moderate(number);
        if self.actors[actor].asked.values().filter(|open| **open == asked).count() < OPEN_MAX {
            self.ask(actor, request, asked);
        }
    }

    fn draw_request(&mut self, actor: usize, number: usize) -> Op {
        let channel = self.channels[number].0;
        let member = self.some_member(number);
        // The recount of unread messages allows for a channel that becomes large only once, when its guest joins.
        let is_outsider = !self.scenario.plan.has_large_channels() && self.rng.chance(400_000);
        let user = if is_outsider { UserId::of("throng", "outsider") } else { self.actors[member].user };
        let highest = if actor == self.channels[number].1[0] { Role::Admin } else { Role::Owner };
        let measure = match (is_outsider, self.rng.below(10)) {
            (true, 0..=3) => return Op::Join(Join { channel, user }),
            (true, 4) => return Op::Leave(Leave { channel, user }),
            (true, 5..=7) => Measure::Ban(self.draw_end(number)),
            (false, 0..=3) => return configure(channel, &[self.draw_setting()]),
            (_, 4 | 5 | 8) => Measure::Mute(self.draw_end(number)),
            _ => Measure::Role(self.one_of(&[Role::Reader, Role::Member, Role::Admin, highest])),
        };
        Op::Moderate(Moderate { channel, user, measure })
    }

    fn draw_setting(&mut self) -> Setting {
        let lowest = self.one_of(&[Role::Member, Role::Member, Role::Admin, Role::Owner]);
        match self.rng.below(9) {
            0 => Setting::Name(self.one_of(&["", "one", "two"]).into()),
            1 => Setting::Post(lowest),
            2 => Setting::Add(lowest),
            3 => Setting::MentionAll(lowest),
            4 => Setting::Rename(lowest),
            5 | 6 => Setting::HideHistory(self.rng.chance(750_000)),
            _ => Setting::SlowMode(self.one_of(&[0, 1, 1, 2])),
        }
    }

    /// Draws the end of a mute or a ban: in the past, never, or soon by the time of the channel.
    fn draw_end(&mut self, number: usize) -> ServerTs {
        match self.rng.below(10) {
            0 | 1 => ServerTs(0),
            2 => ServerTs::MAX,
            _ => ServerTs(self.model.newest_stamp(number) + self.rng.between(1, RESTRICTION_MAX_MS)),
        }
    }

    /// Draws a request that lifts a restriction of a client who still has open sends after the last fault. In slow
    /// mode, or with one refusal per round trip, its outbox might not drain before the time limit.
    fn draw_relief(&mut self, actor: usize, number: usize) -> Op {
        let channel = self.channels[number].0;
        let user = self.actors[actor].user;
        match self.rng.below(3) {
            0 => configure(channel, &[Setting::Post(Role::Member), Setting::SlowMode(0)]),
            1 => Op::Moderate(Moderate { channel, user, measure: Measure::Mute(ServerTs(0)) }),
            _ => Op::Moderate(Moderate { channel, user, measure: Measure::Role(Role::Admin) }),
        }
    }

    fn some_member(&mut self, number: usize) -> usize {
        let members = &self.channels[number].1;
        members[self.rng.below(members.len() as u64) as usize]
    }

    fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.rng.below(choices.len() as u64) as usize]
    }
}

fn configure(channel: ChannelId, settings: &[Setting]) -> Op {
    Op::Configure(Configure { channel, changes: Setting::write_all(settings).expect("a few bytes") })
}

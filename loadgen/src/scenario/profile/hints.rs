//! What users do besides messages and reads: read marks, typing and presence. The fleet renews their tokens.

use std::time::Duration;

use throng_base::{Instant, Rng};
use throng_client_core::ClientEvent;
use throng_wire::frame::Mark;
use throng_wire::limits::WATCHED_USERS_MAX;
use throng_wire::{ChannelId, EventKind};

use super::chats::Chats;
use crate::fleet::SessionNo;
use crate::lane::{Lane, Stamp};
use crate::limits::SENDS_PER_TURN;
use crate::pace::{Pace, Slope, uniform};
use crate::profile::{Activity, Mix};
use crate::report::Echoes;
use crate::scenario::driver::Driver;

pub(super) struct Hints {
    activity: Activity,
    mix: Mix,
    /// Draws the times and kinds of hints.
    rng: Rng,
    /// Draws the read marks. They follow the deliveries, whose order differs between runs.
    marks: Rng,
    /// The schedule of typing and presence together, while there is one.
    pub(super) pace: Option<Pace>,
    /// For each session that watches the peers of its direct chats: whether it is hidden from them.
    is_hidden: Vec<Option<bool>>,
    pub(super) echoes: Echoes,
}

impl Hints {
    pub(super) fn new(activity: Activity, sessions: usize, mix: Mix, mut rng: Rng) -> Self {
        let marks = rng.fork(0);
        let is_hidden = vec![None; sessions];
        Self { activity, mix, rng, marks, pace: None, is_hidden, echoes: Echoes::default() }
    }

    /// Starts the schedule, for `rate` messages per second.
    pub(super) fn begin(&mut self, now: Instant, rate: f64, duration: Duration, slopes: &[Slope]) {
        let rate = rate * (self.activity.typing + self.activity.presence);
        self.pace = Some(Pace::poisson(now, rate, duration, self.rng.fork(1)).along(slopes));
        self.echoes = Echoes::default();
    }

    /// Sends everything that is due. Returns when to call this again.
    pub(super) fn due(&mut self, driver: &mut Driver, lanes: &[Lane], now: Instant) -> Option<Instant> {
        let Activity { typing, presence, .. } = self.activity;
        for _ in 0..SENDS_PER_TURN {
            let pace = self.pace.as_mut()?;
            if pace.take(now).is_none() {
                return pace.wake();
            }
            if uniform(&mut self.rng) * (typing + presence) < typing {
                // The server ignores typing without a subscription, so draw among the members that have one.
                let Some(member) = self.mix.subscriber() else { continue };
                let Lane { session, channel, .. } = lanes[member];
                driver.fleet.act(session, |client, now| client.typing(now, channel));
            } else {
                let session = self.rng.below(self.is_hidden.len() as u64) as usize;
                let is_hidden = self.is_hidden[session].get_or_insert(false);
                *is_hidden = !*is_hidden;
                driver.fleet.act(session, |client, now| client.set_invisible(now, *is_hidden));
            }
        }
        Some(now)
    }

    /// Handles an event of a member.
    pub(super) fn member_event(
        &mut self,
        driver: &mut Driver,
        chats: &Chats,
        member: usize,
        event: &ClientEvent,
    ) {
        let session = chats.layout.sessions[member];
        match event {
            // All direct chats exist before the first subscription.
            ClientEvent::Subscribed { .. } if self.activity.presence > 0.0 => {
                self.watch(driver, chats, session)
            }
            ClientEvent::Delivered { channel, event, messages, .. } if event.kind == EventKind::MESSAGE => {
                let is_own = Stamp::decode(&event.body).is_some_and(|stamp| stamp.lane as usize == member);
                if !is_own && uniform(&mut self.marks) < self.activity.read_marks {
                    mark(driver, session, *channel, Mark { seq: event.seq, messages: *messages });
                }
            }
            _ => {}
        }
    }

    fn watch(&mut self, driver: &mut Driver, chats: &Chats, session: SessionNo) {
        if self.is_hidden[session].is_none() {
            self.is_hidden[session] = Some(false);
            let peers = chats.peers(session).take(WATCHED_USERS_MAX).map(|peer| driver.identities.user(peer));
            let peers = peers.collect();
            driver
                .fleet
                .act(session, |client, now| client.watch(now, peers))
                .expect("it is within the limit");
        }
    }

    /// For the progress line: the kinds of updates that have arrived, such as `receipts, typing`.
    pub(super) fn line(&self) -> String {
        let Echoes { receipts, typing, presence, renewals } = self.echoes;
        let kinds =
            [("receipts", receipts), ("typing", typing), ("presence", presence), ("renewals", renewals)];
        kinds.iter().filter(|(_, count)| *count > 0).map(|(name, _)| *name).collect::<Vec<_>>().join(", ")
    }

    /// Counts what the server sends because of this activity.
    pub(super) fn count(&mut self, event: &ClientEvent) {
        *match event {
            ClientEvent::SeenBy { .. } => &mut self.echoes.receipts,
            ClientEvent::Typing { members, .. } if !members.is_empty() => &mut self.echoes.typing,
            ClientEvent::Presence(_) => &mut self.echoes.presence,
            ClientEvent::TokenRenewed => &mut self.echoes.renewals,
            _ => return,
        } += 1;
    }
}

fn mark(driver: &mut Driver, session: SessionNo, channel: ChannelId, mark: Mark) {
    let added = driver.fleet.act(session, |client, now| client.mark_read(now, channel, mark));
    added.expect("a client holds marks for more channels than a session of a profile has");
}

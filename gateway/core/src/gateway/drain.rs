//! Draining without a reconnect storm: GOAWAY goes out at a steady rate, and sessions that are still connected at the
//! end of their grace period get a CLOSE.
//!
//! ```text
//!   sessions, by slab index   0 ············ closed ············ told ············ end
//!                                              ▲                   ▲
//!                       at the same rate, `after` behind ──┘       └── `per_second`
//! ```

use std::collections::VecDeque;
use std::time::Duration;

use bytes::Bytes;
use throng_base::{Instant, Key};
use throng_wire::frame::Goaway;
use throng_wire::limits::{ENDPOINTS_MAX, TEXT_MAX};
use throng_wire::{Code, Frame};

use crate::gateway::Gateway;
use crate::gateway::encode::Encoded;
use crate::limits::{DRAIN_AFTER_MAX, DRAIN_PACE, DRAIN_SCAN};
use crate::session::Transport;
use crate::session::phase::{Input, Step, react};
use crate::session_queue::Lane;

/// How a loop moves its clients to other gateways.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrainPlan {
    /// Maximum number of sessions per second that get GOAWAY, and also that are closed.
    pub per_second: u32,
    /// Grace period for each session to leave after its GOAWAY.
    pub after: Duration,
    /// URLs of the gateways to move to. Each session gets all URLs for its transport, rotated so that each comes first
    /// equally often. Without any, sessions get the choices of the current [`crate::Placement`].
    pub endpoints: Vec<String>,
}

impl DrainPlan {
    /// Checks that the values are within the limits of the protocol.
    ///
    /// # Errors
    /// One sentence for the operator.
    pub fn check(&self) -> Result<(), &'static str> {
        let rules = [
            (self.per_second >= 1, "a drain needs a rate of at least 1 session per second"),
            (self.after <= DRAIN_AFTER_MAX, "clients get at most 10 minutes to leave"),
            (self.endpoints.len() <= ENDPOINTS_MAX, "at most 8 endpoints"),
            (self.endpoints.iter().all(|url| url.len() <= TEXT_MAX), "an endpoint must be at most 256 bytes"),
        ];
        rules.iter().find(|(holds, _)| !holds).map_or(Ok(()), |(_, sentence)| Err(sentence))
    }

    fn goaways(&self, choices: &[Vec<String>]) -> Goaways {
        if self.endpoints.is_empty() {
            return Goaways::of_choices(self.after, choices);
        }
        Goaways::new(self.after, |transport| {
            let all = urls_for(transport, &self.endpoints);
            (0..all.len()).map(|first| [&all[first..], &all[..first]].concat()).collect()
        })
    }
}

fn urls_for(transport: Transport, urls: &[String]) -> Vec<&str> {
    let fits = |url: &&str| url.starts_with("quic:") == (transport == Transport::Stream);
    urls.iter().map(String::as_str).filter(fits).collect()
}

/// The encoded variants of GOAWAY for each transport. Neither list is empty.
#[derive(Debug)]
pub(crate) struct Goaways {
    websocket: Vec<Encoded>,
    stream: Vec<Encoded>,
}

impl Goaways {
    fn new<'a>(after: Duration, variants: impl Fn(Transport) -> Vec<Vec<&'a str>>) -> Self {
        let encode = |transport| {
            let mut variants = variants(transport);
            let after_ms = after.as_millis() as u32;
            variants.resize(variants.len().max(1), Vec::new());
            let goaway = |endpoints| Encoded::of(&Frame::Goaway(Goaway { after_ms, endpoints, ticket: &[] }));
            variants.into_iter().map(goaway).collect()
        };
        Self { websocket: encode(Transport::WebSocket), stream: encode(Transport::Stream) }
    }

    /// Encodes one variant for each choice of gateways.
    pub(crate) fn of_choices(after: Duration, choices: &[Vec<String>]) -> Self {
        Self::new(after, |transport| choices.iter().map(|urls| urls_for(transport, urls)).collect())
    }

    /// Returns the variant for the session at a slab index.
    pub(crate) fn for_session(&self, index: u32, transport: Transport) -> Bytes {
        let forms = match transport {
            Transport::WebSocket | Transport::Json => &self.websocket,
            Transport::Stream => &self.stream,
        };
        forms[index as usize % forms.len()].on(transport)
    }
}

/// Progress of a drain.
#[derive(Debug)]
pub(crate) struct Drain {
    plan: DrainPlan,
    goaways: Goaways,
    /// Slab index of the next session to send GOAWAY to. `closed` is the index of the next one to close.
    told: u32,
    closed: u32,
    /// For each step that sent GOAWAY: when the grace period ends, and the slab index before which it applies.
    /// Invariant: at most `after` / [`DRAIN_PACE`] + 1 entries, in ascending order of both.
    leaving: VecDeque<(Instant, u32)>,
    /// Unused fractions of the rate, for sending GOAWAY and for closing.
    telling: Credit,
    closing: Credit,
    /// When the next step is due; `None` once all sessions are closed.
    due: Option<Instant>,
}

/// Sessions that the rate still allows in the current step.
#[derive(Clone, Copy, Debug, Default)]
struct Credit {
    /// Nanoseconds times sessions per second; a session costs 10⁹.
    nanos: u64,
}

const SESSION: u64 = 1_000_000_000;

impl Credit {
    /// Adds the allowance of one step. A late step does not catch up: the rate is a cap, not an average.
    fn add_step(&mut self, per_second: u32) {
        self.nanos = self.nanos % SESSION + DRAIN_PACE.as_nanos() as u64 * u64::from(per_second);
    }

    fn take(&mut self) -> bool {
        let left = self.nanos.checked_sub(SESSION);
        self.nanos = left.unwrap_or(self.nanos);
        left.is_some()
    }

    fn is_spent(&self) -> bool {
        self.nanos < SESSION
    }
}

impl Drain {
    pub(crate) fn due(&self) -> Option<Instant> {
        self.due
    }

    /// Gives the remaining sessions these choices, unless the plan names gateways.
    pub(crate) fn redirect(&mut self, choices: &[Vec<String>]) {
        self.goaways = self.plan.goaways(choices);
    }
}

impl Gateway {
    /// Starts a drain. New connects are refused, authenticated sessions get GOAWAY, and all others are closed. Sessions
    /// still connected at the end of their grace period are closed with `GOING_AWAY`. A later plan applies to sessions
    /// that have not had their GOAWAY yet, and can only shorten the grace period of the others.
    ///
    /// # Panics
    /// If [`DrainPlan::check`] refuses the plan.
    pub fn handle_drain(&mut self, now: Instant, plan: DrainPlan) {
        if let Err(sentence) = plan.check() {
            panic!("{sentence}");
        }
        self.close_attached(now);
        let goaways =
            plan.goaways(self.placement.as_ref().map_or(&[][..], |placement| &placement.others[..]));
        if let Some(drain) = &mut self.drain {
            let leave_by = now + plan.after;
            drain.leaving.iter_mut().for_each(|(at, _)| *at = leave_by.min(*at));
            drain.due = drain.due.map(|due| due.min(now + DRAIN_PACE));
            drain.plan = plan;
            drain.goaways = goaways;
            return;
        }
        self.drain = Some(Drain {
            plan,
            goaways,
            told: 0,
            closed: 0,
            leaving: VecDeque::new(),
            telling: Credit::default(),
            closing: Credit::default(),
            due: Some(now),
        });
        self.drain_some(now);
    }

    /// Cancels a drain. Connects are admitted again, and the remaining sessions may stay, including those that already
    /// got GOAWAY.
    pub fn handle_undrain(&mut self) {
        self.drain = None;
    }

    /// Returns whether a drain is in progress or complete.
    pub fn is_draining(&self) -> bool {
        self.drain.is_some()
    }

    /// Runs one step of the drain if it is due.
    pub(crate) fn drain_some(&mut self, now: Instant) {
        let Some(mut drain) = self.drain.take_if(|drain| drain.due.is_some_and(|due| due <= now)) else {
            return;
        };
        // Connections that are accepted during a drain never become sessions.
        let end = self.sessions.index_end();
        self.send_goaways(now, &mut drain, end);
        self.close_some(now, &mut drain);
        drain.due = match drain.leaving.front() {
            None if drain.told >= end => None,
            Some((at, _)) if drain.told >= end => Some((*at).max(now + DRAIN_PACE)),
            _ => Some(now + DRAIN_PACE),
        };
        self.drain = Some(drain);
    }

    fn send_goaways(&mut self, now: Instant, drain: &mut Drain, end: u32) {
        drain.telling.add_step(drain.plan.per_second);
        let from = drain.told;
        let scan_end = from.saturating_add(DRAIN_SCAN).min(end);
        while drain.told < scan_end && !drain.telling.is_spent() {
            if self.send_goaway(now, drain.told, &drain.goaways) {
                drain.telling.take();
            }
            drain.told += 1;
        }
        if drain.told > from {
            drain.leaving.push_back((now + drain.plan.after, drain.told));
        }
    }

    /// Sends GOAWAY to the session at this index, or closes it if it is not authenticated. Returns false if there was
    /// nothing to do.
    fn send_goaway(&mut self, now: Instant, index: u32, goaways: &Goaways) -> bool {
        let Some(key) = self.sessions.key_at(index) else { return false };
        let Some(session) = self.sessions.get(key) else { return false };
        let transport = session.transport;
        match react(session.phase, Input::Drain) {
            Step::Close(code) => self.close(now, key, code),
            Step::Stay => {
                self.counters.sent_away += 1;
                self.push_bytes_unreserved(now, key, Lane::Urgent, goaways.for_session(index, transport));
            }
            Step::Go(_) | Step::Skip | Step::Refuse(_) | Step::Cut => return false,
        }
        true
    }

    fn close_some(&mut self, now: Instant, drain: &mut Drain) {
        drain.closing.add_step(drain.plan.per_second);
        while let Some(&(_, end)) = drain.leaving.front().filter(|(at, _)| *at <= now) {
            while drain.closed < end {
                let key = self.sessions.key_at(drain.closed).filter(|key| self.is_open(*key));
                if let Some(key) = key {
                    if !drain.closing.take() {
                        return;
                    }
                    self.close(now, key, Code::GOING_AWAY);
                }
                drain.closed += 1;
            }
            drain.leaving.pop_front();
        }
    }

    fn is_open(&self, key: Key) -> bool {
        self.sessions.get(key).is_some_and(|session| session.is_open())
    }
}

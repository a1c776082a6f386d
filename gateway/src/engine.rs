//! The part of a loop that all transports share: the state machine, its timers, the routers and token verification.

use std::collections::{BTreeMap, VecDeque};
use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use throng_base::{Instant, Key};
use throng_gateway_core::{Gateway, Output, Phase};
use throng_runtime::{Clock, state_files_max, unix_millis};
use throng_wire::Code;
use throng_wire::code::CODES;
use throng_wire::link::ToGateway;

use crate::config::{LoopConfig, Routers, TokenVerifier};
use crate::handle::attached::Pipes;
use crate::handle::{Inbox, LoopInput, LoopStats, Reply, ServiceRequest};
use crate::http::HttpConnection;
use crate::journal::Notes;
use crate::limits::{
    INPUT_MESSAGES_PER_TURN, INPUTS_PER_TURN, TOKENS_WAITING_MAX, VERIFICATIONS_PER_TURN, WALL_CLOCK_EVERY,
};
use crate::meter::{Meter, Reading};
use crate::presence::PresenceRelay;
use crate::report::Reporter;
use crate::routers::RouterPort;

/// An action that the transport has to carry out for a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// Send what is in the queue.
    Write(Key),
    /// The session is over: send what is in the queue, then close with this code.
    Close(Key, Code),
    /// Drop the transport immediately.
    Abort(Key),
    /// Pass the transport on to the HTTP service. The address is that of the client or an HTTP proxy.
    HandOver(Key, IpAddr),
}

/// Whether a loop continues.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Control {
    Run,
    Stop,
}

pub(crate) struct Engine {
    pub(crate) machine: Gateway,
    pub(crate) clock: Clock,
    pub(crate) routers: RouterPort,
    /// The descriptors that a state store in this process may need. It stops the node if it gets none.
    pub(crate) state_files: u64,
    verifier: Arc<dyn TokenVerifier>,
    /// Tokens whose signature has to be checked. Invariant: at most one per session.
    tokens: VecDeque<(Key, Vec<u8>)>,
    /// Receivers of the results of requests without a session, by ticket. The state machine bounds their number.
    replies: BTreeMap<u64, Reply>,
    next_ticket: u64,
    reporter: Reporter,
    presence: PresenceRelay,
    /// The other loops of this process, if it has a high-water mark.
    siblings: Vec<Arc<LoopStats>>,
    /// Connections that have returned from the HTTP service in this turn.
    pub(crate) returned: Vec<HttpConnection>,
    pipes: Pipes,
    inbox: Inbox,
    /// The last turn left inputs in the channel.
    more_inputs: bool,
    wall_clock_due: Instant,
    pub(crate) carried: Carried,
    /// `None` if the loop measures no times.
    meter: Option<Meter>,
    #[cfg(feature = "faults")]
    faults: Option<crate::faults::Faults>,
}

/// Memory that the transport holds for sessions, in bytes.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Carried {
    /// Connections. On QUIC this includes TLS.
    pub(crate) connections: usize,
    /// TLS sessions over TCP.
    pub(crate) tls: usize,
}

impl Engine {
    pub(crate) fn new(config: LoopConfig, inbox: Inbox) -> std::io::Result<Self> {
        let clock = Clock::aligned(); // for the ticks of decision 0104
        let home = config.machine.home;
        let meter = config.objective.map(|objective| {
            Meter::new(clock, &inbox.stats, inbox.thread_kind, objective, home, config.followed)
        });
        let now = clock.now();
        let mut machine = Gateway::new(config.machine, config.seed, now);
        machine.handle_wall_clock(now, unix_millis());
        Ok(Self {
            #[cfg(feature = "faults")]
            faults: crate::faults::Faults::plant(&mut machine)?,
            machine,
            clock,
            state_files: if matches!(config.routers, Routers::Remote(_)) { 0 } else { state_files_max() },
            routers: RouterPort::new(config.routers, config.id, config.seed, now)?,
            verifier: config.verifier,
            tokens: VecDeque::new(),
            replies: BTreeMap::new(),
            next_ticket: 0,
            reporter: Reporter::default(),
            presence: PresenceRelay::new(config.id),
            siblings: Vec::new(),
            returned: Vec::new(),
            pipes: Pipes::default(),
            inbox,
            more_inputs: false,
            wall_clock_due: now + WALL_CLOCK_EVERY,
            carried: Carried::default(),
            meter,
        })
    }

    /// Returns how long the loop may wait for events, at most `timeout`. Call [`Engine::begin_turn`] after that wait.
    pub(crate) fn begin_wait(&mut self, now: Instant, timeout: Duration, reading: Reading) -> Duration {
        self.meter.as_mut().map_or(timeout, |meter| meter.absence.begin_wait(now, timeout, reading))
    }

    /// Returns the time for the inputs of a turn.
    pub(crate) fn begin_turn(&mut self) -> Instant {
        let now = self.clock.now();
        self.measure(|meter| meter.absence.end_wait(now));
        now
    }

    /// Handles inputs from other threads and router links, verifies tokens and runs timers that are due. Without
    /// `may_read`, the caller knows that the descriptor of the links was not ready.
    pub(crate) fn turn(&mut self, now: Instant, may_read: bool) -> Control {
        #[cfg(feature = "faults")]
        self.faults.iter_mut().for_each(crate::faults::Faults::turn);
        if self.take_inputs(now) == Control::Stop {
            return Control::Stop;
        }
        if may_read || self.routers.poll_timeout(now).is_some_and(|due| due <= now) {
            for input in self.routers.turn(now) {
                self.take(now, input);
            }
        }
        self.verify_tokens(now);
        if now >= self.wall_clock_due {
            let due = self.wall_clock_due;
            self.measure(|meter| meter.timer(now, due));
            self.pipes.sweep(now, &mut self.machine);
            self.publish_notes();
            self.machine.handle_wall_clock(now, unix_millis());
            self.wall_clock_due = now + WALL_CLOCK_EVERY;
        }
        if self.machine.poll_timeout().is_some_and(|due| due <= now) {
            self.machine.handle_timeout(now);
        }
        Control::Run
    }

    fn take_inputs(&mut self, now: Instant) -> Control {
        let mut inputs = 0;
        let mut messages = 0;
        self.more_inputs = false;
        while let Ok(input) = self.inbox.receiver.try_recv() {
            inputs += 1;
            if let LoopInput::Router { messages: batch, .. } = &input {
                messages += batch.len();
            }
            if self.take(now, input) == Control::Stop {
                return Control::Stop;
            }
            if inputs >= INPUTS_PER_TURN || messages >= INPUT_MESSAGES_PER_TURN {
                self.more_inputs = true;
                break;
            }
        }
        Control::Run
    }

    fn take(&mut self, now: Instant, input: LoopInput) -> Control {
        match input {
            LoopInput::Router { node, mut messages, handed } => {
                self.measure(|meter| meter.note_arrival(handed, &messages));
                for message in &mut messages {
                    self.presence.handle_message(node, message);
                    if let ToGateway::Nodes { nodes } = message {
                        self.routers.update_nodes(now, node, nodes.clone());
                    } else if let ToGateway::Gateways { gateways } = message {
                        self.reporter.handle_list(std::mem::take(gateways));
                    }
                }
                self.machine.handle_router_batch(now, node, messages);
            }
            LoopInput::RouterUp(node) => {
                self.presence.handle_router_up(node, &mut self.routers);
                self.machine.handle_router_up(now, node);
            }
            LoopInput::RouterDown(node) => {
                self.routers.forget(node);
                self.presence.handle_router_down(node);
                self.machine.handle_router_down(now, node);
            }
            LoopInput::Loops(loops) => self.presence.handle_loops(loops, &mut self.routers),
            LoopInput::Relayed(node, message) => self.machine.handle_router(now, node, *message),
            LoopInput::Request(request) => {
                let ServiceRequest { from, op, reply } = *request;
                self.replies.insert(self.next_ticket, reply);
                self.machine.handle_request(now, self.next_ticket, from, op);
                self.next_ticket += 1;
            }
            LoopInput::Return(connection) => self.returned.push(*connection),
            LoopInput::Pipe(input) => {
                let elsewhere = self.admitted_elsewhere();
                self.pipes.take(now, &mut self.machine, *input, elsewhere);
                LoopStats::set(&self.inbox.stats.admitted, self.machine.admitted());
            }
            LoopInput::Memory(memory) => self.machine.handle_memory(now, memory),
            LoopInput::Report(report) => self.reporter.send(now, report, &mut self.routers),
            LoopInput::Placement(placement, siblings) => {
                self.machine.handle_placement(placement);
                self.siblings = siblings;
            }
            LoopInput::Drain(plan) => self.machine.handle_drain(now, plan),
            LoopInput::Grace(grace) => self.machine.handle_grace(grace),
            LoopInput::Grants(grants) => self.machine.handle_grants(grants),
            LoopInput::Limits(limits, seed) => self.machine.handle_limits(now, &limits, seed),
            LoopInput::Undrain => self.machine.handle_undrain(),
            LoopInput::Stop => return Control::Stop,
        }
        Control::Run
    }

    fn verify_tokens(&mut self, now: Instant) {
        let mut verified = 0;
        while verified < VERIFICATIONS_PER_TURN
            && let Some((session, token)) = self.tokens.pop_front()
        {
            // Skip clients that have given up. When very many connect at once, that is most of them.
            if self.machine.phase(session).is_some_and(|phase| phase != Phase::Closing) {
                verified += 1;
                self.verify(now, session, &token, false);
            }
        }
    }

    fn admitted_elsewhere(&self) -> u64 {
        self.siblings.iter().map(|stats| stats.admitted.load(Ordering::Relaxed)).sum()
    }

    fn verify(&mut self, now: Instant, session: Key, token: &[u8], is_known: bool) {
        let elsewhere = || self.admitted_elsewhere();
        let verdict = self.verifier.verify(token, is_known, unix_millis()).and_then(|claims| {
            self.machine.check_placement(session, &claims, is_known, elsewhere).map(|()| claims)
        });
        let next = if verdict.is_ok() { self.verifier.ticket(token) } else { Vec::new() };
        self.machine.handle_authenticated(now, session, verdict, &next);
        LoopStats::set(&self.inbox.stats.admitted, self.machine.admitted()); // other loops verify at the same time
    }

    /// Returns whether so many clients are waiting for their token check that more would only make all of them time
    /// out.
    pub(crate) fn is_crowded(&self) -> bool {
        self.tokens.len() >= TOKENS_WAITING_MAX
    }

    /// Returns the next action for the transport. Call it until it returns `None` after every batch of inputs, then
    /// call [`Engine::flush_routers`].
    pub(crate) fn poll_effect(&mut self, now: Instant) -> Option<Effect> {
        loop {
            match self.pipes.poll_output(now, &mut self.machine)? {
                Output::Write { session } => return Some(Effect::Write(session)),
                Output::Close { session, code } => return Some(Effect::Close(session, code)),
                Output::Abort { session } => return Some(Effect::Abort(session)),
                Output::HandOver { session, peer } => return Some(Effect::HandOver(session, peer)),
                // After an outage, all clients reconnect with a ticket, and their tokens are accepted without a
                // signature check.
                Output::Authenticate { session, token, ticket }
                    if self.verifier.is_known(&token, &ticket) =>
                {
                    self.verify(now, session, &token, true);
                }
                Output::Authenticate { session, token, .. } => self.tokens.push_back((session, token)),
                Output::ToRouter { node, message } => {
                    self.measure(|meter| meter.note_request(now, &message));
                    #[cfg(feature = "faults")]
                    if let Some(faults) = &mut self.faults {
                        let messages = faults.pass(now, &mut self.machine, (node, message));
                        messages.into_iter().for_each(|(node, message)| self.routers.push(node, message));
                        continue;
                    }
                    self.routers.push(node, message);
                }
                Output::Sent { report } => self.measure(|meter| meter.answered(report)),
                Output::Answered { ticket, result } => {
                    if let Some(reply) = self.replies.remove(&ticket) {
                        reply(result);
                    }
                }
                Output::Denied { denial, peer, detail, others } => {
                    let reason = denial.label();
                    let peer = peer.map(tracing::field::display);
                    tracing::warn!(reason, peer, ?detail, others, "client refused: {}", denial.sentence());
                }
            }
        }
    }

    /// Sends the messages of this turn to the routers and publishes the statistics.
    pub(crate) fn flush_routers(&mut self, now: Instant) {
        self.measure(|meter| meter.hand_over(now));
        self.routers.flush(now);
        let stats = &self.inbox.stats;
        let counters = self.machine.counters();
        LoopStats::set(&stats.sessions, self.machine.session_count() as u64);
        LoopStats::set(&stats.admitted, self.machine.admitted());
        LoopStats::set(&stats.indirect, counters.indirect);
        LoopStats::set(&stats.connects, counters.connects + counters.refused);
        LoopStats::set(&stats.is_full, self.machine.is_full().into());
        LoopStats::set(&stats.is_cut_off, self.machine.is_cut_off().into());
        LoopStats::set(&stats.reaches_leader, self.machine.reaches_leader().into());
        LoopStats::set(&stats.unreached_leader, self.machine.unreached_leader().map_or(0, |node| node.0));
        LoopStats::set(&stats.missed_leader, self.machine.missed_leader().map_or(0, |node| node.0));
        LoopStats::set(&stats.authenticated, counters.authenticated);
        LoopStats::set(&stats.deliveries, counters.deliveries);
        LoopStats::set(&stats.tokens_renewed, counters.tokens_renewed);
        LoopStats::set(&stats.pages_shared, counters.pages_shared);
        for (place, count) in stats.denials.0.iter().zip(counters.denials.0) {
            LoopStats::set(place, count);
        }
        LoopStats::set(&stats.deliveries_dropped, counters.deliveries_dropped);
        LoopStats::set(&stats.unknown_messages, counters.unknown);
        LoopStats::set(&stats.sockets, self.machine.socket_count() as u64);
        LoopStats::set(&stats.webtransport, self.machine.webtransport_count() as u64);
        LoopStats::set(&stats.datagrams_in, counters.datagrams_in);
        LoopStats::set(&stats.datagrams_out, counters.datagrams_out);
        let Carried { connections, tls } = self.carried;
        let held = self.machine.holdings();
        let of_machine =
            [held.sessions, held.subscriptions, held.queues, held.tails, held.timers, held.requests];
        let held = [connections, tls].into_iter().chain(of_machine);
        for (place, bytes) in stats.held.iter().zip(held) {
            LoopStats::set(place, bytes as u64);
        }
    }

    /// Ends a turn, after its last effect was carried out. `began` is the time that its inputs got.
    pub(crate) fn end_turn(&mut self, began: Instant) {
        let deliveries = self.machine.counters().deliveries;
        self.measure(|meter| meter.end_turn(began, deliveries));
    }

    fn measure(&mut self, note: impl FnOnce(&mut Meter)) {
        if let Some(meter) = &mut self.meter {
            note(meter);
        }
    }

    /// Publishes the counts by code, and the records about single messages and clients.
    fn publish_notes(&mut self) {
        let stats = &self.inbox.stats;
        let counters = self.machine.counters();
        for (place, info) in CODES.iter().enumerate() {
            LoopStats::set(&stats.closes.0[place], counters.closed(info.code));
            LoopStats::set(&stats.refused_sends.0[place], counters.refused_sends(info.code));
            LoopStats::set(&stats.refused_requests.0[place], counters.refused_requests(info.code));
        }
        LoopStats::set(&stats.signals, counters.signals);
        LoopStats::set(&stats.signals_dropped, counters.signals_dropped);
        LoopStats::set(&stats.aged, counters.aged);
        LoopStats::set(&stats.lost, counters.lost);
        LoopStats::set(&stats.acked_sends, counters.acked);
        LoopStats::set(&stats.failed_sends, counters.failed);
        LoopStats::set(&stats.retried_sends, counters.retried);
        stats.journal.add(|| Notes {
            samples: self.meter.as_mut().map(Meter::take_samples).unwrap_or_default(),
            followed: self.meter.as_mut().map(Meter::take_followed).unwrap_or_default(),
            closed: self.machine.take_closed(),
            backlogs: self.machine.take_backlogs(),
        });
    }

    /// Returns whether to stop reading from sessions, because a router's queue is full or memory is short.
    pub(crate) fn is_congested(&self) -> bool {
        self.routers.is_congested() || self.machine.is_resting()
    }

    /// Returns when [`Engine::turn`] has to be called next; `now` means immediately.
    pub(crate) fn poll_timeout(&self, now: Instant) -> Instant {
        if self.more_inputs || !self.tokens.is_empty() {
            return now;
        }
        [self.machine.poll_timeout(), self.routers.poll_timeout(now), Some(self.wall_clock_due)]
            .into_iter()
            .flatten()
            .min()
            .unwrap_or(self.wall_clock_due)
    }
}

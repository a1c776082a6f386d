//! An encrypted group (SPEC §22), whose devices run the real MLS client over a client machine each.
//!
//! ```text
//!   script (a future) ── Device ── Port ── World ── client machine ── cluster
//!        └──► Ledger: what each device has seen of each key epoch, and what was sent
//! ```
//!
//! `mls-rs` draws some secrets from the system. Their lengths are fixed, so a seed still gives the same events, with other bytes.

mod ledger;
mod port;
mod script;

use core::task::{Context, Waker};
use std::collections::BTreeMap;

use futures_util::future::LocalBoxFuture;
use throng_base::{Instant, Rng};
use throng_client_core::{ClientEvent, RequestError};
use throng_gateway_core::Requester;
use throng_mls::Error;
use throng_wire::frame::{Answer, LogOut};
use throng_wire::{ClientMsgId, Reach, RequestId, Revocation, Tenant};

use self::ledger::Ledger;
use self::port::{Call, Port, Shared};
use self::script::{Role, Script};
use super::{Event, World};
use crate::actor::{Actor, login_of};

/// No device waits for the answer to its logout.
pub(super) const LOGOUT_TICKET: u64 = super::consent::FIRST_TICKET - 1;

/// The devices of the group. Their actors follow those of the other users.
#[derive(Default)]
pub(crate) struct Circle {
    holders: Vec<Holder>,
    ledger: Shared<Ledger>,
}

struct Holder {
    port: Port,
    /// `None` when it has ended.
    script: Option<LocalBoxFuture<'static, ()>>,
    /// The numbers of the port's calls that the client machine is working on.
    requests: BTreeMap<RequestId, u64>,
    sends: BTreeMap<ClientMsgId, u64>,
}

impl Circle {
    /// Draws the users and their devices, and adds an actor for each device. Together they send this many messages.
    pub(crate) fn draw(messages: u64, nodes: usize, actors: &mut Vec<Actor>, rng: &mut Rng) -> Self {
        let mut devices = vec![
            (0, Role::Founder),
            (1, Role::Member),
            (2, Role::Guest),
            (3, Role::Sleeper),
            (4, Role::Latecomer),
        ];
        devices.extend((0..rng.between(1, 3)).map(|_| (rng.below(4) as usize, Role::Second)));
        let ledger = Shared::new(Ledger::new(messages, devices.len(), rng));
        let holders = devices.into_iter().map(|(user, role)| {
            let number = actors.len();
            let port = Port::new(rng.fork(1));
            let actor = Actor::new(
                format!("holder-{user}/{number}"),
                nodes,
                number.is_multiple_of(2),
                rng,
                Instant::ZERO,
            );
            actors.push(actor);
            let script = Script::new(user, role, port.clone(), ledger.clone(), rng.fork(2));
            Holder {
                port,
                script: Some(Box::pin(script.run())),
                requests: BTreeMap::new(),
                sends: BTreeMap::new(),
            }
        });
        Self { holders: holders.collect(), ledger }
    }

    /// Describes the devices that have not finished.
    pub(crate) fn unfinished(&self) -> Vec<String> {
        let running = self.holders.iter().enumerate().filter(|(_, holder)| holder.script.is_some());
        running
            .map(|(number, holder)| format!("MLS: device {number} has not finished: {}", holder.port.state()))
            .collect()
    }
}

impl World {
    /// Runs the script of a device until it waits, and passes its calls to the client machine.
    pub(crate) fn wake_holder(&mut self, actor: usize) {
        let now = self.now;
        let holder = &mut self.circle.holders[actor - self.scenario.clients];
        holder.port.set_time(now);
        holder
            .script
            .take_if(|script| script.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_ready());
        let machine = &mut self.actors[actor].machine;
        let mut wakes = Vec::new();
        let mut logs_out = false;
        for (number, call) in holder.port.take_calls() {
            match call {
                Call::Ask(op) => {
                    _ = holder.requests.insert(machine.request(now, op).expect("there is room"), number)
                }
                Call::Publish(channel, content) => {
                    holder
                        .sends
                        .insert(machine.publish(now, channel, content).expect("there is room"), number);
                }
                Call::Wake(at) => wakes.push(at),
                Call::LogOut => logs_out = true,
            }
        }
        wakes.into_iter().for_each(|at| self.at(at, Event::Holder { actor }));
        self.circle.ledger.lock().report(&mut self.model);
        self.pump_actor(actor);
        if logs_out {
            // It revokes no token, so the session stands for the next login too.
            let (user, device) = login_of(&self.actors[actor].name);
            let revocation = Revocation { devices: Some(vec![device]), issued_before_s: 0 };
            self.ask_as(
                Requester { tenant: Tenant(0), user, device, reach: Reach::Usual },
                LOGOUT_TICKET,
                LogOut { revocation, tokens_s: 1 }.into(),
            );
        }
    }

    /// Takes the answers for a device. Returns false for events that all clients handle alike.
    pub(crate) fn holder_event(&mut self, actor: usize, event: &ClientEvent) -> bool {
        let Some(number) = actor.checked_sub(self.scenario.clients) else { return false };
        let holder = &mut self.circle.holders[number];
        let (call, result) = match event {
            ClientEvent::Answered { request, result } => {
                let failed = |error| {
                    if let RequestError::Refused(code, detail) = error {
                        Error::Refused(code, detail)
                    } else {
                        Error::Unavailable
                    }
                };
                (holder.requests.remove(request), result.clone().map(Reply::Answer).map_err(failed))
            }
            ClientEvent::Acked { client_msg_id, seq, ts, .. } => {
                (holder.sends.remove(client_msg_id), Ok(Reply::Ack(*seq, *ts)))
            }
            ClientEvent::SendFailed { client_msg_id, code, detail, .. } => {
                (holder.sends.remove(client_msg_id), Err(Error::Refused(*code, detail.clone())))
            }
            ClientEvent::TokenExpiring { .. }
            | ClientEvent::TokenRefused { .. }
            | ClientEvent::Closed { .. } => return false,
            _ => return true,
        };
        holder.port.answer(call.expect("it was asked for"), result);
        self.at(self.now, Event::Holder { actor });
        true
    }
}

/// The result of a call.
enum Reply {
    Answer(Answer),
    Ack(throng_wire::Seq, throng_wire::ServerTs),
}

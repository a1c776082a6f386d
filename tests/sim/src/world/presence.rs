//! Presence (SPEC §17): every client watches the next one. After the last fault, all clients are connected, and everyone
//! must be seen online, whatever got lost before.

use std::collections::btree_map::Entry;

use throng_client_core::RequestError;
use throng_wire::frame::{Answer, Online, Op, Open, PresenceStatus, SyncEntry, UserPresence};

use super::World;
use crate::actor::Asked;

impl World {
    /// Opens the direct channel with the next client, without which the two may not watch each other.
    pub(crate) fn meet(&mut self, actor: usize) {
        let peer = self.actors[(actor + 1) % self.scenario.clients].user;
        self.ask(actor, Op::Open(Open { peer, is_encrypted: false }), Asked::Open);
    }

    /// Handles a direct channel in a client's inbox: its other user can be watched from now on.
    pub(crate) fn met(&mut self, actor: usize, entry: &SyncEntry) {
        let now = self.now;
        let state = &mut self.actors[actor];
        if let Entry::Vacant(new) = state.seen.entry(entry.peer) {
            new.insert(PresenceStatus::Unknown);
            state.machine.watch(now, state.seen.keys().copied().collect()).expect("a handful of users");
        }
    }

    /// Handles a report about a watched user.
    pub(crate) fn seen(&mut self, actor: usize, user: &UserPresence) {
        if self.actors[actor].seen.insert(user.user, user.status).is_none() {
            self.model
                .violations
                .push(format!("client {actor} was told about {}, whom it does not watch", user.user));
        }
    }

    /// Asks which members of a channel are online, for a user who was removed from it.
    pub(crate) fn peek(&mut self, actor: usize, number: usize) {
        let (channel, members, _) = self.channels[number].clone();
        let users = members.iter().map(|member| self.actors[*member].user).collect();
        self.ask(actor, Op::Online(Online { channel, users }), Asked::Online(number));
    }

    /// Handles the answer: the user may not even learn that the channel exists.
    pub(crate) fn peeked(&mut self, actor: usize, number: usize, result: &Result<Answer, RequestError>) {
        if let Ok(answer) = result {
            let text =
                format!("presence: client {actor} was removed from channel {number} and got {answer:?}");
            self.model.violations.push(text);
        }
    }

    /// Lists clients that do not see someone online who is.
    pub(crate) fn unseen(&self) -> Vec<String> {
        let clients = self.actors[..self.scenario.clients].iter().enumerate();
        let unseen = clients.filter_map(|(actor, state)| {
            let next = self.actors[(actor + 1) % self.scenario.clients].user;
            let wrong = state.seen.iter().find(|(_, status)| **status != PresenceStatus::Online);
            match wrong {
                None if state.seen.contains_key(&next) => None,
                _ => Some(format!(
                    "presence: client {actor} must see {next} and others online: {:?}",
                    state.seen
                )),
            }
        });
        unseen.collect()
    }
}

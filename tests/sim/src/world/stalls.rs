//! Clients that stop reading for a while, so that the queues of their sessions overflow.

use core::time::Duration;

use super::{Event, World};

/// Most stalls end before the client gives up its connection.
const STALL_MAX_MS: u64 = 2_500;

impl World {
    pub(crate) fn stall_some_client(&mut self) {
        if self.calm {
            return;
        }
        let actor = self.rng.below(self.actors.len() as u64) as usize;
        if let Some(connection) = self.actors[actor].connection.as_mut().filter(|it| !it.is_stalled) {
            connection.is_stalled = true;
            let resume = Event::Resume { actor, connection: connection.id };
            let lasts = Duration::from_millis(self.rng.between(20, STALL_MAX_MS));
            self.after(lasts, resume);
            self.faults.stalls += 1;
        }
        self.next_trouble(self.scenario.plan.stall_every, Event::Stall);
    }

    pub(crate) fn resume(&mut self, actor: usize, id: u64) {
        let Some(connection) = self.actors[actor].connection.as_mut().filter(|it| it.id == id) else {
            return;
        };
        connection.is_stalled = false;
        let node = connection.node;
        if let Some(session) =
            connection.session.filter(|it| self.sessions[node].get(it) == Some(&(actor, id)))
        {
            self.server_sends(node, session);
            self.pump_node(node);
        }
    }
}

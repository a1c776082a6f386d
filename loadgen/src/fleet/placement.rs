//! With an `http` or `https` target, each session asks discovery for its own list of gateways.
//!
//! ```text
//!   discovery ─► first gateway ─ lost ─► second ─ … ─► the target itself ─► discovery again; if it fails, the old list
//! ```
//!
//! A session holds 16 bytes for this: the numbers of its gateways in a table that all sessions share.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::io;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use throng_base::Instant;
use throng_client::{Discovered, Roots};
use throng_client_core::{ClientEvent, Endpoint, Reason};
use throng_wire::Code;

use super::discovery::{Asker, Question};
use super::slot::{Slot, Transport};
use super::wire::Wire;
use super::{Fleet, SessionNo};
use crate::identity::Discover;
use crate::limits::{ACCEPT_TIMEOUT, GATEWAYS_MAX, SESSION_GATEWAYS_MAX};

/// The requests to discovery in a run, and their results.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub(crate) struct Placed {
    pub(crate) requests: u64,
    pub(crate) failures: u64,
    pub(crate) last_failure: Option<String>,
    /// The sessions at the end of the run, by the URL of their gateway.
    pub(crate) gateways: BTreeMap<String, GatewayLoad>,
}

/// The sessions at one endpoint.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub(crate) struct GatewayLoad {
    pub(crate) region: String,
    pub(crate) sessions: u64,
    /// Number of those that have asked for another region.
    pub(crate) from_other_regions: u64,
}

impl Placed {
    /// Adds the figures of another generator.
    pub(crate) fn merge(mut self, other: Self) -> Self {
        self.requests += other.requests;
        self.failures += other.failures;
        self.last_failure = other.last_failure.or(self.last_failure);
        for (url, load) in other.gateways {
            let sum = self.gateways.entry(url).or_default();
            sum.sessions += load.sessions;
            sum.from_other_regions += load.from_other_regions;
            sum.region = load.region;
        }
        self
    }

    /// The lines of the summary.
    pub(crate) fn table(&self) -> String {
        let why = self.last_failure.as_ref().map(|why| format!(" (last: {why})")).unwrap_or_default();
        let mut text = format!("discovery: {} requests, {} failed{why}\n", self.requests, self.failures);
        for (url, GatewayLoad { sessions, from_other_regions, .. }) in &self.gateways {
            text += &format!("gateway {url}: {sessions} sessions, {from_other_regions} from other regions\n");
        }
        text
    }
}

/// The gateways of one session.
#[derive(Clone, Copy, Default)]
struct Place {
    /// The next one to try is first.
    list: [u16; SESSION_GATEWAYS_MAX],
    len: u8,
    /// Number of attempts before the session asks again. The last one goes to the target itself.
    left: u8,
    /// Number of its transport, which is also that of the target in the table.
    transport: u8,
    /// The gateway of the last attempt, and that of the session.
    attempted: u16,
    connected: u16,
}

const _: () = assert!(size_of::<Place>() == 16);

impl Place {
    /// Chooses the gateway of the next attempt. A session that is moving leaves out its own, if it knows another: that one
    /// may be silent, and would hold up the only attempt.
    fn advance(&mut self, is_moving: bool) {
        let list = &mut self.list[..usize::from(self.len)];
        let avoided = (is_moving && list.len() > 1).then_some(self.connected);
        let target = u16::from(self.transport);
        self.left -= 1;
        if self.left == 0 && avoided != Some(target) {
            self.attempted = target;
            return;
        }
        list.rotate_left(usize::from(avoided == Some(list[0])));
        self.attempted = list[0];
        list.rotate_left(1);
    }
}

pub(super) struct Placement {
    asker: Asker,
    discover: Discover,
    /// Endpoints with their regions. The target is first, once for each transport.
    table: Vec<(Arc<Endpoint>, String)>,
    numbers: HashMap<String, u16>,
    places: Vec<Place>,
    /// The attempts of the last [`ACCEPT_TIMEOUT`], oldest first: their deadlines, and the tokens of their slots.
    attempts: VecDeque<(Instant, u64)>,
    figures: Placed,
}

impl Placement {
    /// Returns the number of an endpoint in the table, or `None` if the table is full.
    fn number(&mut self, endpoint: &Arc<Endpoint>) -> Option<u16> {
        let url = endpoint.to_string();
        if !self.numbers.contains_key(&url) && self.table.len() < GATEWAYS_MAX {
            self.numbers.insert(url.clone(), self.table.len() as u16);
            self.table.push((Arc::clone(endpoint), String::new()));
        }
        self.numbers.get(&url).copied()
    }

    /// Keeps the endpoints of the session's transport. An empty list does not replace the old one.
    fn set_list(&mut self, number: SessionNo, discovered: &Discovered) {
        let scheme = self.discover.targets[usize::from(self.places[number].transport)].scheme;
        let mut len = 0;
        for gateway in &discovered.gateways {
            let endpoint = gateway.endpoints.iter().find(|endpoint| endpoint.scheme == scheme);
            let Some(known) =
                endpoint.filter(|_| len < SESSION_GATEWAYS_MAX).and_then(|one| self.number(one))
            else {
                continue;
            };
            self.table[usize::from(known)].1.clone_from(&gateway.region);
            let place = &mut self.places[number];
            place.list[len] = known;
            len += 1;
            place.len = len as u8;
        }
    }

    pub(super) fn event(&mut self, number: SessionNo, event: &ClientEvent) {
        let Some(place) = self.places.get_mut(number) else { return };
        match event {
            ClientEvent::Connected(_) => (place.connected, place.left) = (place.attempted, place.len + 1),
            // After a pause, the next gateway of the old list could be in another region.
            ClientEvent::Disconnected {
                reason: Reason::Closed { code: Code::TICKET_REQUIRED, .. } | Reason::Paused,
                ..
            } => place.left = 0,
            _ => {}
        }
    }
}

impl Fleet {
    /// Lets discovery place all sessions.
    pub(crate) fn discover(&mut self, discover: Discover, roots: &Roots) -> io::Result<()> {
        let asker = Asker::start(Arc::clone(&discover.url), roots, self.waker.clone())?;
        let table: Vec<_> =
            discover.targets.iter().map(|target| (Arc::clone(target), String::new())).collect();
        let numbers =
            table.iter().zip(0..).map(|((target, _), number)| (target.to_string(), number)).collect();
        self.placement = Some(Placement {
            asker,
            discover,
            table,
            numbers,
            places: Vec::new(),
            attempts: VecDeque::new(),
            figures: Placed::default(),
        });
        Ok(())
    }

    /// Counts the established sessions of each gateway. Returns `None` without discovery.
    pub(crate) fn placed(&self) -> Option<Placed> {
        let Placement { discover, table, places, figures, .. } = self.placement.as_ref()?;
        let mut placed = figures.clone();
        for (number, place) in places.iter().enumerate().filter(|(number, _)| self.sessions[*number].is_open)
        {
            let (endpoint, region) = &table[usize::from(place.connected)];
            let load = placed.gateways.entry(endpoint.to_string()).or_default();
            load.region.clone_from(region);
            load.sessions += 1;
            load.from_other_regions += u64::from(discover.region(number).is_some_and(|own| *own != **region));
        }
        Some(placed)
    }

    /// Returns the endpoint to connect to, in place of the one that the client asks for. With `None`, the slot waits for
    /// discovery: it has a generation, but no wire.
    pub(super) fn place(
        &mut self,
        slot: Slot,
        generation: u32,
        asked: &Arc<Endpoint>,
    ) -> Option<Arc<Endpoint>> {
        let Some(placement) = &mut self.placement else { return Some(Arc::clone(asked)) };
        if placement.places.len() <= slot.number {
            placement.places.resize(slot.number + 1, Place::default());
        }
        let Some(transport) = placement.discover.targets.iter().position(|target| Arc::ptr_eq(target, asked))
        else {
            // GOAWAY has named it.
            placement.places[slot.number].attempted = placement.number(asked).unwrap_or(0);
            return Some(Arc::clone(asked));
        };
        let place = &mut placement.places[slot.number];
        let session = &mut self.sessions[slot.number];
        place.transport = transport as u8;
        if place.left == 0 {
            placement.figures.requests += 1;
            let token = session.client.token().clone();
            let region = placement.discover.region(slot.number);
            let question =
                Question { slot: slot.token(generation), token, region, since: std::time::Instant::now() };
            if placement.asker.questions.try_send(question).is_ok() {
                session.transports[slot.side] = Transport { wire: Wire::None, generation };
                return None;
            }
            placement.figures.failures += 1;
            placement.figures.last_failure = Some("too many requests are waiting".into());
            place.left = place.len + 1;
        }
        place.advance(session.is_open);
        if place.len > 1 {
            placement.attempts.push_back((self.clock.now() + ACCEPT_TIMEOUT, slot.token(generation)));
        }
        let endpoint = Arc::clone(&placement.table[usize::from(place.attempted)].0);
        session.client.connect_instead(Arc::clone(&endpoint));
        Some(endpoint)
    }

    /// Ends the attempts that their gateway has not accepted in time.
    pub(super) fn expire_attempts(&mut self, now: Instant) {
        while let Some(placement) = &mut self.placement
            && let Some((_, token)) = placement.attempts.pop_front_if(|(deadline, _)| *deadline <= now)
        {
            let (Slot { number, .. }, generation) = Slot::of_token(token);
            let is_overdue =
                |one: &Transport| one.generation == generation && one.wire.is_opening(&self.http);
            if let Some(side) = self.sessions[number].transports.iter().position(is_overdue) {
                self.lost(Slot { number, side }, "the gateway has not accepted the connection in time");
            }
        }
    }

    /// Connects the sessions whose request has ended.
    pub(super) fn take_discovered(&mut self, now: Instant) {
        while let Some(placement) = &mut self.placement
            && let Ok((token, result)) = placement.asker.answers.try_recv()
        {
            let (Slot { number, .. }, generation) = Slot::of_token(token);
            let session = &mut self.sessions[number];
            if let Err(why) = &result {
                placement.figures.failures += 1;
                placement.figures.last_failure = Some(why.to_string());
            }
            // The session may have exchanged its transports, or given up on this one.
            let Some(side) = session.transports.iter().position(|one| one.generation == generation) else {
                continue;
            };
            if let Ok(discovered) = &result {
                session.client.set_ticket(&discovered.ticket);
                placement.set_list(number, discovered);
            }
            let place = &mut placement.places[number];
            place.left = place.len + 1;
            let target = Arc::clone(&placement.discover.targets[usize::from(place.transport)]);
            self.connect(Slot { number, side }, &target, now);
            self.service(number, now);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The attempts of a session until it asks discovery again. The target has the number 0.
    fn attempts(gateways: &[u16], connected: u16, is_moving: bool) -> Vec<u16> {
        let len = gateways.len() as u8;
        let mut place = Place { len, left: len + 1, connected, ..Place::default() };
        place.list[..gateways.len()].copy_from_slice(gateways);
        Vec::from_iter((0..=len).map(|_| {
            place.advance(is_moving);
            place.attempted
        }))
    }

    #[test]
    fn a_moving_session_tries_its_own_gateway_only_if_it_knows_no_other() {
        assert_eq!(attempts(&[1, 2, 3], 3, false), [1, 2, 3, 0]);
        assert_eq!(attempts(&[1, 2, 3], 3, true), [1, 2, 1, 0]);
        assert_eq!(attempts(&[1, 2, 0], 0, true), [1, 2, 1, 2]);
        assert_eq!(attempts(&[3], 3, true), [3, 0]);
        assert_eq!(attempts(&[], 0, true), [0]);
    }
}

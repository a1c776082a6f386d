//! The gateway's part in discovery: the high-water mark, tickets, and the addresses of other gateways.

use std::net::SocketAddr;
use std::sync::Arc;

use bytes::Bytes;
use throng_base::Key;
use throng_wire::Tenant;
use throng_wire::discovery::is_own_host;

use crate::gateway::Gateway;
use crate::limits::RETRY_AFTER_S;
use crate::{Claims, Denial, Phase};

/// The tenant with which nodes probe each other. Probes need no ticket.
pub const PROBE_TENANT: Tenant = Tenant(u32::MAX);

/// A loop's view of its process and of the other gateways. The driver replaces it with every report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placement {
    /// The address on which the process listens for clients.
    pub listen: SocketAddr,
    /// The most authenticated sessions that all loops may have together.
    pub mark: Option<u64>,
    /// Whether they have that many.
    pub is_at_mark: bool,
    /// Whether TCP connections are accepted during a drain, to refer their clients to other gateways.
    pub refers_in_drain: bool,
    /// Independent choices of other gateways, each a list of URLs that fits into GOAWAY, best first.
    pub others: Vec<Vec<String>>,
    /// The same for the gateways of this region, including this one.
    pub region: Vec<Vec<String>>,
    /// Whether another gateway of this region has room.
    pub has_room_nearby: bool,
    /// The origins of the pages that gateways serve, sorted.
    pub origins: Arc<[String]>,
}

impl Gateway {
    /// Takes over what the driver has learned.
    pub fn handle_placement(&mut self, placement: Arc<Placement>) {
        if let Some(drain) = &mut self.drain {
            drain.redirect(&placement.others);
        }
        self.placement = Some(placement);
    }

    /// Returns the number of sessions that count towards the high-water mark.
    pub fn admitted(&self) -> u64 {
        let others = self.admission.len() + self.lingering.len() + self.given_way;
        self.sessions.len().saturating_sub(others) as u64
    }

    /// Decides whether a session with a valid token may begin here. `elsewhere` counts [`Gateway::admitted`] of the other
    /// loops.
    ///
    /// # Errors
    /// It lacks a ticket that is required, or the process is at its mark.
    pub fn check_placement(
        &self,
        session: Key,
        claims: &Claims,
        has_ticket: bool,
        elsewhere: impl FnOnce() -> u64,
    ) -> Result<(), Denial> {
        if self.phase(session) != Some(Phase::Verifying) {
            return Ok(());
        }
        if self.config.requires_ticket && !has_ticket && claims.tenant != PROBE_TENANT {
            return Err(Denial::TicketRequired); // SPEC W-DISC-4
        }
        self.check_mark(elsewhere)
    }

    pub(crate) fn check_mark(&self, elsewhere: impl FnOnce() -> u64) -> Result<(), Denial> {
        match self.placement.as_ref().and_then(|placement| placement.mark) {
            Some(mark) if self.admitted() + elsewhere() >= mark => Err(Denial::AtMark),
            _ => Ok(()),
        }
    }

    /// Returns whether the driver should accept TCP connections.
    pub fn is_listening(&self) -> bool {
        self.drain.is_none() || self.placement.as_ref().is_some_and(|placement| placement.refers_in_drain)
    }

    /// Returns why no session can begin at present, although HTTP requests are served.
    pub(crate) fn obstacle(&self) -> Option<Denial> {
        match self.drain {
            Some(_) => Some(Denial::Draining),
            None => self.placement.as_ref().filter(|placement| placement.is_at_mark).map(|_| Denial::AtMark),
        }
    }

    /// Returns whether a gateway of the cluster serves the pages of this origin.
    pub(crate) fn is_gateway_origin(&self, origin: &str) -> bool {
        let has = |origins: &[String]| origins.binary_search_by(|known| known.as_str().cmp(origin)).is_ok();
        self.placement.as_ref().is_some_and(|placement| has(&placement.origins))
    }

    /// Counts an upgrade whose client knows this gateway under another address than its own. A proxy may have replaced
    /// the `Host`.
    pub(crate) fn note_host(&mut self, host: &str, is_forwarded: bool) {
        let is_own = self.placement.as_ref().is_none_or(|placement| is_own_host(placement.listen, host));
        self.counters.indirect += u64::from(is_forwarded || !is_own);
    }

    /// Adds to a response with status 503 when and where to try again (SPEC W-DISC-5).
    pub(crate) fn refer(&self, response: Bytes) -> Bytes {
        let Some(placement) = self.placement.as_ref().filter(|_| response.starts_with(b"HTTP/1.1 503"))
        else {
            return response;
        };
        let turn = (self.counters.connects as usize).checked_rem(placement.others.len());
        let other = turn.and_then(|turn| placement.others[turn].iter().find(|url| url.starts_with("ws")));
        let location = other.map_or(String::new(), |url| format!("Location: {url}\r\n"));
        let fields = format!("Retry-After: {RETRY_AFTER_S}\r\n{location}");
        let (status, rest) =
            response.split_at(response.iter().position(|byte| *byte == b'\n').map_or(0, |at| at + 1));
        [status, fields.as_bytes(), rest].concat().into()
    }
}

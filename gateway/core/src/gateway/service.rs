//! Requests from other parts of the process, such as the HTTP service. They have no session, but use the same routes,
//! time limits and table as the requests of clients.

use throng_base::{Instant, Key};
use throng_wire::link::{Op, Refusal};
use throng_wire::{Code, DeviceId, Reach, Tenant, UserId};

use crate::Output;
use crate::gateway::Gateway;
use crate::gateway::pending::Purpose;
use crate::limits::BUSY_RETRY_MS;

/// The session of a request that has none. No session has this key, because the slab never uses the last index.
const NO_SESSION: Key = Key { index: u32::MAX, generation: 0 };

/// The user for whom an operation is carried out. The caller has authenticated the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Requester {
    pub tenant: Tenant,
    pub user: UserId,
    pub device: DeviceId,
    pub reach: Reach,
}

impl Gateway {
    /// Sends an operation to the responsible shard. Its result is returned as [`Output::Answered`] with this ticket,
    /// exactly once and within [`crate::limits::REQUEST_TIMEOUT`] for each leader that is tried.
    pub fn handle_request(&mut self, now: Instant, ticket: u64, from: Requester, op: Op) {
        let code = if !op.info().callers.has_services() {
            Code::UNSUPPORTED
        } else if let Err(code) = op.check() {
            let refusal = Refusal::new(code, 0);
            return self.outputs.push_back(Output::Answered { ticket, result: Err(refusal) });
        } else if self.pending.has_room() {
            return self.dispatch(now, NO_SESSION, from, Purpose::Service(ticket), op);
        } else {
            Code::BUSY
        };
        let refusal = Refusal::new(code, BUSY_RETRY_MS);
        self.outputs.push_back(Output::Answered { ticket, result: Err(refusal) });
    }
}

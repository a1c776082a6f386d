//! Passes searches to the index of this node, and its answers back.

use throng_storage_core::state::StateRead;
use throng_wire::code::Code;
use throng_wire::frame::{Hits, Search};
use throng_wire::ids::{ShardId, Tenant, UserId};
use throng_wire::link::{Refusal, Request};

use super::{Output, Router};
use crate::context::Link;
use crate::feed::Source;
use crate::limits::BUSY_RETRY_MS;

/// Identifies an [`Output::Search`]. The router keeps nothing else about it.
#[derive(Clone, Copy, Debug)]
pub struct SearchToken(Link, u64);

/// A user's search in one copy of a shard.
#[derive(Clone, Debug)]
pub struct SearchRequest {
    pub source: Source,
    pub tenant: Tenant,
    pub user: UserId,
    pub search: Search,
}

impl<S: StateRead> Router<S> {
    pub(super) fn pass_search(&mut self, shard: ShardId, link: Link, request: &Request, search: Search) {
        let token = SearchToken(link, request.id);
        let &Request { tenant, user, .. } = request;
        let request = Box::new(SearchRequest { source: self.machines.source(shard), tenant, user, search });
        self.output(Output::Search { token, request });
    }

    /// Handles the answer to an [`Output::Search`].
    pub fn handle_searched(&mut self, SearchToken(link, id): SearchToken, result: Result<Hits, Code>) {
        let refusal = |code| Refusal::new(code, if code == Code::BUSY { BUSY_RETRY_MS } else { 0 });
        self.outputs.reply(&link, id, result.map(Into::into).map_err(refusal));
    }
}

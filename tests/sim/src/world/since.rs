//! Members read history from a time on.

use throng_client_core::RequestError;
use throng_wire::ServerTs;
use throng_wire::frame::{Answer, List, Listed, Op, Selection};

use super::World;
use crate::actor::Asked;
use crate::check::{Freshness, Query, TimeQuery};

/// Maximum number of events per read. It is small, so that many answers end before the head.
const LIMIT_MAX: u64 = 20;

impl World {
    /// Reads from the time of a random event, or from a millisecond before or after it.
    pub(super) fn read_since(&mut self, actor: usize, number: usize) {
        let seq = self.rng.between(0, self.model.fed(actor, number));
        let since = (self.model.stamp_through(number, seq) + self.rng.below(3)).saturating_sub(1);
        let channel = self.channels[number].0;
        let limit = self.rng.between(1, LIMIT_MAX) as u16;
        let request = Op::List(List { channel, selection: Selection::Since(ServerTs(since)), limit });
        let query = self.model.time_query(number, since);
        self.ask(actor, request, Asked::Since(query));
    }

    pub(super) fn since_answered(
        &mut self,
        actor: usize,
        query: TimeQuery,
        result: Result<Answer, RequestError>,
    ) {
        let (more, head, events, changes) = match result {
            Ok(Answer::Listed(Listed { more, head, events, changes, .. })) => (more, head.0, events, changes),
            Err(RequestError::Timeout | RequestError::Closed) => return,
            other => {
                return self.model.violations.push(format!("a member's LIST was answered with {other:?}"));
            }
        };
        // The events are shown as in a current page.
        let channel = query.channel;
        let freshness = Freshness::Linearizable;
        let page = Query { channel, after: 0, freshness, foreign: false, member: true, is_current: true };
        let mut seen = Vec::new();
        let mut changes = changes.iter().peekable();
        for event in &events {
            let change = changes.next_if(|change| change.seq == event.seq);
            seen.push((event.seq.0, event.ts.0, self.page_shows(actor, &page, head, event, change)));
        }
        self.model.read_since(actor, query, (head, more), &seen);
    }
}

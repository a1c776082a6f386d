//! Checks that reads are fresh enough and match the log.

use super::{Content, Model, Op, Returned};

/// The freshness that a read requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Freshness {
    /// No requirement.
    Stale,
    /// Includes at least this number.
    AtLeast(u64),
    /// Includes everything that was acknowledged to any client before the read started.
    Linearizable,
}

/// A read in flight.
#[derive(Clone, Debug)]
pub struct Query {
    /// The channel's number in the scenario.
    pub channel: usize,
    /// Events after this number are requested.
    pub after: u64,
    /// The required freshness.
    pub freshness: Freshness,
    /// Whether the cursor claims to belong to another history.
    pub foreign: bool,
    /// Whether the reader is a member for the whole run. Other readers may see less.
    pub member: bool,
    /// Whether the reader asks for messages as they are now.
    pub is_current: bool,
}

impl Model {
    /// Records that a client requests a range of a channel.
    pub fn asked(&mut self, client: usize, request: u64, query: Query) {
        let floor = self.told.get(&query.channel).copied().unwrap_or(0);
        if query.freshness == Freshness::Linearizable && query.member && !query.foreign {
            self.history.call(query.channel, key(client, request), Op::Read);
        }
        // The events that a linearizable read must include are determined here.
        let freshness = match query.freshness {
            Freshness::Linearizable if query.member => Freshness::AtLeast(floor),
            other => other,
        };
        self.queries.insert((client, request), Query { freshness, ..query });
    }

    /// Returns a client's read that is in flight.
    pub fn query(&self, client: usize, request: u64) -> Option<&Query> {
        self.queries.get(&(client, request))
    }

    /// Checks the answer to a read: the head that the reader may see, and the events as (number, timestamp, content).
    pub fn read(&mut self, client: usize, request: u64, head: u64, events: &[(u64, u64, Content)]) {
        let Some(query) = self.queries.remove(&(client, request)) else {
            return self.broken(format!("client {client} got a page that it did not ask for"));
        };
        let channel = query.channel;
        let after = query.after;
        if query.foreign {
            self.broken(format!(
                "C5: client {client}: a cursor of another history of channel {channel} was taken"
            ));
        }
        if let Freshness::AtLeast(floor) = query.freshness
            && query.member
            && head < floor
        {
            self.broken(format!(
                "C6: client {client} read channel {channel} through #{head}, due was #{floor}"
            ));
        }
        for (at, (seq, ts, content)) in events.iter().enumerate() {
            if *seq != after + 1 + at as u64 || *seq > head {
                self.broken(format!(
                    "C1: client {client} channel {channel}: a page after #{after} holds #{seq}"
                ));
            }
            let body = match content {
                Content::Sent(body) => Some(&body[..]),
                Content::Edited(..) | Content::Replaced | Content::Renamed | Content::Erased => None,
            };
            self.saw(client, channel, *seq, *ts, body);
        }
        if after < head && events.is_empty() {
            self.broken(format!(
                "C1: client {client} channel {channel}: nothing after #{after}, the head is #{head}"
            ));
        }
        self.told_head(client, channel, head);
        self.history.returns(channel, &key(client, request), Returned::Head(head));
        // Everything that a client has seen is committed, so later linearizable reads must include it.
        self.record_known(channel, head);
    }

    /// Checks a reset: the history cannot be continued from the cursor.
    pub fn read_reset(&mut self, client: usize, request: u64) {
        let Some(query) = self.queries.remove(&(client, request)) else { return };
        if !query.foreign && query.member && self.keep.is_none() {
            self.broken(format!("C5: client {client}'s cursor in channel {} was refused", query.channel));
        }
    }

    /// Checks a read that failed or got no answer. Members must not be refused.
    pub fn read_failed(&mut self, client: usize, request: u64, refusal: Option<&str>) {
        let Some(query) = self.queries.remove(&(client, request)) else { return };
        if let (Some(code), true) = (refusal, query.member) {
            self.broken(format!(
                "client {client}'s read of channel {} was refused with {code}",
                query.channel
            ));
        }
    }
}

fn key(client: usize, request: u64) -> Vec<u8> {
    format!("read {client} {request}").into_bytes()
}

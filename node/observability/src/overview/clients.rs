//! The clients that have waited, and those that were disconnected.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use throng_gateway::Notes;
use throng_ops::overview::{Client, Closed};
use throng_ops::status::LOST;
use throng_wire::{Code, UserId};

use super::limits::{CLIENTS_MAX, CLOSED_PER_CODE_MAX, LATE_USERS_MAX, PRESENT_MS, RECENT_MS};
use super::report::Report;
use super::tier::Tier;

/// The records of a node about single clients.
pub(super) struct Clients {
    node: u64,
    objective_ms: f64,
    slowest: Tier<Vec<Client>>,
    late: Tier<BTreeSet<UserId>>,
    closed: BTreeMap<&'static str, VecDeque<Closed>>,
}

impl Clients {
    pub(super) fn new(node: u64, objective_ms: f64) -> Self {
        let slots = RECENT_MS / PRESENT_MS + 1;
        let slowest = Tier::new(PRESENT_MS, slots);
        let late = Tier::new(PRESENT_MS, slots);
        Self { node, objective_ms, slowest, late, closed: BTreeMap::new() }
    }

    /// Adds what a gateway loop has noted.
    pub(super) fn add(&mut self, now: u64, notes: &Notes) {
        for sample in notes.samples.iter().filter(|sample| !sample.is_probe) {
            self.note_wait(now, sample.user, [sample.total().as_secs_f64() * 1e3, 0.0], 0);
        }
        for backlog in &notes.backlogs {
            self.note_wait(now, backlog.user, [0.0, backlog.waited.as_secs_f64() * 1e3], backlog.queued);
        }
        for closed in &notes.closed {
            let code = closed.code.map_or(LOST, Code::label);
            let last = self.closed.entry(code).or_default();
            last.truncate(CLOSED_PER_CODE_MAX - 1);
            last.push_front(Closed {
                unix_ms: closed.unix_ms,
                code: code.to_owned(),
                user: short(closed.user),
                node: self.node,
                detail: closed.reason.to_owned(),
            });
        }
    }

    fn note_wait(&mut self, now: u64, user: UserId, [ours_ms, unread_ms]: [f64; 2], queued: usize) {
        let node = self.node;
        let slowest_ms = ours_ms.max(unread_ms);
        let queued_bytes = queued as u64;
        let late = self.late.at(now);
        if slowest_ms > self.objective_ms && late.len() < LATE_USERS_MAX {
            late.insert(user);
        }
        let client = Client { user: short(user), node, slowest_ms, ours_ms, unread_ms, queued_bytes };
        rank(self.slowest.at(now), &client);
    }

    /// Fills in the parts of a report that are about clients.
    pub(super) fn describe(&self, now: u64, report: &mut Report) {
        let from = now.saturating_sub(RECENT_MS);
        for client in self.slowest.since(from).flat_map(|(_, clients)| clients) {
            rank(&mut report.clients, client);
        }
        let late: BTreeSet<_> = self.late.since(from).flat_map(|(_, users)| users).collect();
        report.waited = late.len() as u64;
        report.closed = self.closed.values().flatten().cloned().collect();
    }
}

/// Enters a client into a list of the slowest, which has one row for each user and node.
pub(super) fn rank(list: &mut Vec<Client>, client: &Client) {
    match list.iter_mut().find(|row| row.node == client.node && row.user == client.user) {
        Some(row) => {
            row.slowest_ms = row.slowest_ms.max(client.slowest_ms);
            row.ours_ms = row.ours_ms.max(client.ours_ms);
            row.unread_ms = row.unread_ms.max(client.unread_ms);
            row.queued_bytes = row.queued_bytes.max(client.queued_bytes);
        }
        None => list.push(client.clone()),
    }
    list.sort_by(|a, b| b.slowest_ms.total_cmp(&a.slowest_ms));
    list.truncate(CLIENTS_MAX);
}

/// Returns the last eight digits of an id: enough to find the user in a log, but not to address it.
fn short(user: UserId) -> String {
    let [.., a, b, c, d] = user.0;
    if user == UserId::NIL { String::new() } else { format!("{:08x}", u32::from_be_bytes([a, b, c, d])) }
}

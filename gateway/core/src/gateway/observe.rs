//! What operators can learn about single clients: how long a message took, who reads slowly, and who was disconnected.

use core::time::Duration;
use std::collections::BTreeMap;

use throng_base::{Instant, Key};
use throng_wire::link::{Answer, Op};
use throng_wire::{ChannelId, ClientMsgId, Code, DeviceId, EventKind, NodeId, Seq, Timing, UserId};

use crate::gateway::Gateway;
use crate::gateway::pending::Pending;
use crate::limits::{BACKLOGS_MAX, CLOSES_PER_CODE_MAX};
use crate::retries::{MessageId, Retries, SERVER_FAULTS};
use crate::{Output, PROBE_TENANT, Requester};

/// A message that a router has answered, or that got no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SendReport {
    /// When the gateway got the message. For one that was acknowledged after refusals, when it got the first attempt.
    pub since: Instant,
    /// The node to which it was sent last.
    pub node: NodeId,
    /// The sender.
    pub user: UserId,
    /// The channel to which it was sent.
    pub channel: ChannelId,
    /// Its number, if this attempt has stored it.
    pub seq: Option<Seq>,
    /// The time that it spent at that node, if the node reported it.
    pub timing: Option<Timing>,
    /// Why it failed; `None` if it was acknowledged.
    pub refusal: Option<Code>,
    /// Whether another node has sent it to test this one. It then counts in no figure about messages.
    pub is_probe: bool,
}

/// A session that has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Closed {
    /// When it ended, Unix time in milliseconds.
    pub unix_ms: u64,
    /// Its user; nil if it had not authenticated.
    pub user: UserId,
    /// Why it ended; `None` if the connection was lost without a close.
    pub code: Option<Code>,
    /// The explanation that the client got. May be empty.
    pub reason: &'static str,
    /// Bytes that it had not read.
    pub queued: usize,
}

/// A session whose transport does not accept what is queued for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backlog {
    pub user: UserId,
    pub device: DeviceId,
    /// The age of the oldest unsent byte, rounded down to 100 ms.
    pub waited: Duration,
    /// Unsent bytes.
    pub queued: usize,
}

#[derive(Debug, Default)]
pub(crate) struct Observations {
    /// Describes the next replies of each node. `sends` counts down.
    timings: BTreeMap<NodeId, Timing>,
    /// At most [`CLOSES_PER_CODE_MAX`] for each code, so that a frequent code does not hide a rare one.
    closed: BTreeMap<Option<Code>, Vec<Closed>>,
    /// At most [`BACKLOGS_MAX`], one for each device.
    backlogs: Vec<Backlog>,
    retries: Retries,
}

impl Gateway {
    /// Returns the first sessions that have ended with each code since the last call.
    pub fn take_closed(&mut self) -> Vec<Closed> {
        core::mem::take(&mut self.observations.closed).into_values().flatten().collect()
    }

    /// Returns the sessions that were furthest behind when something was queued for them since the last call.
    pub fn take_backlogs(&mut self) -> Vec<Backlog> {
        core::mem::take(&mut self.observations.backlogs)
    }

    pub(crate) fn note_timing(&mut self, node: NodeId, timing: Timing) {
        self.observations.timings.insert(node, timing);
    }

    /// Returns the timing of the next reply from a node. The replies that a timing describes follow it directly.
    pub(crate) fn take_timing(&mut self, node: NodeId) -> Option<Timing> {
        let timing = self.observations.timings.get_mut(&node)?;
        timing.sends = timing.sends.checked_sub(1)?;
        Some(*timing)
    }

    /// Discards the timing of a node whose link is down.
    pub(crate) fn forget_timing(&mut self, node: NodeId) {
        self.observations.timings.remove(&node);
    }

    /// Reports the end of a request if it is a message.
    pub(crate) fn report_send(
        &mut self,
        pending: &Pending,
        timing: Option<Timing>,
        result: Result<&Answer, Code>,
    ) {
        let Op::Publish { channel, client_msg_id, kind, .. } = pending.op else { return };
        let Requester { tenant, user, device, .. } = pending.from;
        let message = MessageId { user, device, channel, client_msg_id };
        let is_probe = tenant == PROBE_TENANT;
        let seq = match result {
            Ok(Answer::Published(published)) if !published.duplicate => Some(published.seq),
            _ => None,
        };
        // UNCHANGED is the expected answer to a probe.
        let refusal = result.err().filter(|code| !is_probe || *code != Code::UNCHANGED);
        let mut since = pending.since;
        match refusal {
            _ if is_probe => {}
            Some(code) => self.count_refusal(message, since, code),
            None => {
                let first_attempt = self.observations.retries.take(message, since);
                // The client has repeated a message whose first ACK was counted. After a change of leader, the
                // repetition is the gateway's own.
                if seq.is_none() && first_attempt.is_none() && pending.reroutes == 0 {
                    return;
                }
                self.counters.acked += 1;
                self.counters.retried += u64::from(first_attempt.is_some());
                since = first_attempt.unwrap_or(since);
            }
        }
        if kind == EventKind::REACTION && refusal.is_none() {
            return; // it may have waited on purpose (SPEC W-DIG-4), which must not count against the latency objective
        }
        let report = SendReport { since, node: pending.node, user, channel, seq, timing, refusal, is_probe };
        self.outputs.push_back(Output::Sent { report });
    }

    /// Counts a message that the gateway refuses without asking a router.
    pub(crate) fn note_refused_send(
        &mut self,
        now: Instant,
        key: Key,
        channel: ChannelId,
        client_msg_id: ClientMsgId,
        code: Code,
    ) {
        let Some(session) = self.sessions.get(key).filter(|_| self.tenant(key) != PROBE_TENANT) else {
            return;
        };
        let message = MessageId { user: session.user, device: session.device, channel, client_msg_id };
        self.count_refusal(message, now, code);
    }

    fn count_refusal(&mut self, message: MessageId, since: Instant, code: Code) {
        self.counters.count_refused_send(code);
        if SERVER_FAULTS.contains(&code) && self.observations.retries.note_refusal(message, since) {
            self.counters.failed += 1;
        }
    }

    /// Counts and notes the end of a session.
    pub(crate) fn note_close(&mut self, now: Instant, key: Key, code: Option<Code>, reason: &'static str) {
        match code {
            Some(code) => self.counters.count_close(code),
            None => self.counters.lost += 1,
        }
        let Some(session) = self.sessions.get(key) else { return };
        let closed = self.observations.closed.entry(code).or_default();
        if closed.len() < CLOSES_PER_CODE_MAX {
            let unix_ms = self.clock.wall_ms(now);
            let user = session.user;
            let queued = session.queued();
            closed.push(Closed { unix_ms, user, code, reason, queued });
        }
    }

    /// Notes a session that still has bytes from an earlier write.
    #[cold]
    pub(crate) fn note_backlog(&mut self, now: Instant, key: Key) {
        let Some(session) = self.sessions.get(key).filter(|session| session.is_open()) else { return };
        let Some(oldest) = session.queue.as_ref().and_then(|queue| queue.oldest()) else { return };
        let waited = self.stamp(now).at_least_since(oldest);
        if waited.is_zero() {
            return;
        }
        let backlog =
            Backlog { user: session.user, device: session.device, waited, queued: session.queued() };
        let backlogs = &mut self.observations.backlogs;
        backlogs.retain(|other| (other.user, other.device) != (backlog.user, backlog.device));
        backlogs.insert(backlogs.partition_point(|other| other.waited >= waited), backlog);
        backlogs.truncate(BACKLOGS_MAX);
    }
}

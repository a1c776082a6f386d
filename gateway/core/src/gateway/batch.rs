//! Messages from a router arrive in batches. Consecutive events of one channel leave as one message: encoded once,
//! queued once per session and written together.
//!
//! ```text
//!   DELIVER 7, ACK, DELIVER 8, DELIVER 9, HINT …  ─►  [7 8 9] to all readers, then ACK, then HINT …
//! ```

use throng_base::Instant;
use throng_wire::event::EventKind;
use throng_wire::link::{Answer, Reply, ToGateway};
use throng_wire::{ChannelId, Event, NodeId, UserId};

use crate::gateway::Gateway;
use crate::limits::{RUN_BYTES_MAX, SMALL_ANSWER};

/// Consecutive events that leave as one message.
struct Run {
    channel: ChannelId,
    sender: UserId,
    /// Invariant: not empty, consecutive numbers, and only the last event may be a LEFT or a reaction.
    events: Vec<Event>,
    /// Upper bound for the size of their frames. Invariant: at most [`RUN_BYTES_MAX`], unless there is only one event.
    bytes: usize,
    /// Acks that arrived between the events. They do not affect who reads a channel, so they may follow the run.
    acks: Vec<ToGateway>,
}

impl Gateway {
    /// Handles messages, in order, from a node whose link is up. Equivalent to calling [`Gateway::handle_router`] for
    /// each, with fewer copies.
    pub fn handle_router_batch(&mut self, now: Instant, node: NodeId, messages: Vec<ToGateway>) {
        let mut run: Option<Run> = None;
        for message in messages {
            match (message, run.as_mut()) {
                (ToGateway::Deliver { channel, event, sender }, before) => {
                    match before.filter(|run| run.takes(&channel, sender, &event)) {
                        Some(run) => run.push(event),
                        None => {
                            self.end_run(now, node, run.take());
                            run = Some(Run::new(channel, sender, event));
                        }
                    }
                }
                (message, Some(run)) if is_ack(&message) => run.acks.push(message),
                (message, _) => {
                    self.end_run(now, node, run.take());
                    self.handle_router(now, node, message);
                }
            }
        }
        self.end_run(now, node, run);
    }

    fn end_run(&mut self, now: Instant, node: NodeId, run: Option<Run>) {
        let Some(Run { channel, sender, events, acks, .. }) = run else { return };
        if self.routes.is_up(node) {
            self.deliver(now, node, channel, &events, sender);
        }
        for ack in acks {
            self.handle_router(now, node, ack);
        }
    }
}

impl Run {
    fn new(channel: ChannelId, sender: UserId, event: Event) -> Self {
        Self { channel, sender, bytes: size(&event), events: vec![event], acks: Vec::new() }
    }

    fn push(&mut self, event: Event) {
        self.bytes += size(&event);
        self.events.push(event);
    }

    fn takes(&self, channel: &ChannelId, sender: UserId, event: &Event) -> bool {
        let last = self.events.last().expect("a run has an event");
        self.channel == *channel
            && self.sender == sender
            && event.seq == last.seq.next()
            && !matches!(last.kind, EventKind::LEFT | EventKind::REACTION)
            && self.bytes + size(event) <= RUN_BYTES_MAX
    }
}

/// Whether this is an ack, or the timing of the acks that follow.
fn is_ack(message: &ToGateway) -> bool {
    matches!(message, ToGateway::Timing(_) | ToGateway::Reply(Reply { result: Ok(Answer::Published(_)), .. }))
}

/// Returns an upper bound for the DELIVER frame: [`SMALL_ANSWER`] is more than a frame needs in addition to its
/// content.
fn size(event: &Event) -> usize {
    SMALL_ANSWER + event.content_len()
}

//! A model of the guarantees to clients. It runs next to the system and compares them with what clients observe.
//!
//! The model knows the bodies (which are unique), the acknowledgements, the order of the events that each client
//! received, and the results of all reads. It shares no code with the system: a body is a byte string, a channel is a
//! number, a sequence is a `u64`, and calls are ordered as they happened.
//!
//! These guarantees are checked:
//! - C1: every channel's log is 1, 2, 3 …, and is the same for all clients.
//! - C2, C3: an acknowledged send is stored exactly once, under the acknowledged number.
//! - C4: a follower receives every event, without gaps.
//! - C5: a cursor is refused if and only if it belongs to another history.
//! - C6: a read is as fresh as requested.
//! - C7: a removed member sees nothing after the removal.
//! - A send comes after everything that was known when it was made.
//! - A read by time begins with the oldest event of that time or later.
//! - Inboxes report all channels with new events, and all read marks.
//! - Heads, floors, counts and marks in answers agree with the log, and reveal nothing hidden or after a removal.
//! - Unread and mention counts equal a recount.
//! - Pages show messages with all changes through their head, and erased texts are gone.
//! - Stored events, refusals and the state of replicas follow from the roles and settings of their channel.

mod changes;
pub mod consent;
mod history;
mod reads;
mod references;
mod replay;
mod rules;
mod since;
#[cfg(test)]
mod tests;
mod told;
mod unread;

use std::collections::BTreeMap;

use crate::counts::ChatCounts;

pub use changes::{Change, Content, REPLIES, Reactions, What};
pub use history::{History, Op, Returned, Step};
pub use reads::{Freshness, Query};
pub use rules::{Act, ChannelState, Rank, Settings, Status};
pub use since::TimeQuery;
pub use unread::Shown;

/// The content of an event.
type Body = Vec<u8>;

/// One send.
#[derive(Clone, Debug)]
struct Sent {
    channel: usize,
    client: usize,
    /// Number of sends before this one.
    earlier: usize,
    /// The highest number in the channel that any client knew when this was sent.
    floor: u64,
    acked: Option<u64>,
    /// Whether an attempt was refused. Later sends of the device do not wait for such a send.
    was_refused: bool,
}

/// Everything that was observed in a run.
#[derive(Default)]
pub struct Model {
    /// Number of sends that clients have begun.
    begun: usize,
    sends: BTreeMap<Body, Sent>,
    /// Sends that were refused. Another attempt of one may still be stored (SPEC W-PUB-15).
    refused: BTreeMap<Body, Sent>,
    /// By channel: the first body that any client saw at each number.
    logs: BTreeMap<usize, BTreeMap<u64, Body>>,
    /// By (client, channel): the last number that was delivered.
    feeds: BTreeMap<(usize, usize), u64>,
    /// By channel: the timestamp at each number.
    stamps: BTreeMap<usize, BTreeMap<u64, u64>>,
    /// By channel and number: the number of messages up to and including this event.
    counts: BTreeMap<usize, BTreeMap<u64, u64>>,
    /// By channel: the highest number that any client knows from an ack or a read.
    told: BTreeMap<usize, u64>,
    /// By (client, channel): the newest number that the inbox reported.
    inboxes: BTreeMap<(usize, usize), u64>,
    unread: unread::Inboxes,
    answers: told::Answers,
    changes: changes::Changes,
    references: references::References,
    /// By channel.
    observed: BTreeMap<usize, replay::Observed>,
    /// By (client, channel), for members that were removed permanently: the highest number they have seen.
    seen: BTreeMap<(usize, usize), u64>,
    /// By (client, channel): number of the event that removed the member permanently.
    removed: BTreeMap<(usize, usize), u64>,
    /// By (client, channel): number of the event that last added the member.
    joined: BTreeMap<(usize, usize), u64>,
    /// Minimum number of events that a channel keeps. `None` means that it keeps all.
    keep: Option<u64>,
    /// By channel: the highest floor that was reported. Events below it are deleted.
    floors: BTreeMap<usize, u64>,
    /// By channel, if it is known to be on hold: its first event.
    held: BTreeMap<usize, u64>,
    /// By (client, request).
    queries: BTreeMap<(usize, u64), Query>,
    /// Answered reads by time, each with the number of the last event that it left out.
    skipped: Vec<(TimeQuery, u64)>,
    history: History,
    /// Numbers of checked operations. They are complete after [`Self::finish`].
    pub chat: ChatCounts,
    /// Violated guarantees.
    pub violations: Vec<String>,
}

impl Model {
    /// Creates a model of channels that keep at least `keep` of their newest events, or all of them.
    pub fn new(keep: Option<u64>) -> Self {
        Self { keep, ..Self::default() }
    }

    fn broken(&mut self, text: String) {
        // One violation is enough to fail. A few more help to understand the problem.
        if self.violations.len() < 20 {
            self.violations.push(text);
        }
    }

    /// Records that a client put a message into its outbox.
    pub fn sent(&mut self, client: usize, channel: usize, body: &[u8]) {
        let floor = self.told.get(&channel).copied().unwrap_or(0);
        let sent = Sent { channel, client, earlier: self.begun, floor, acked: None, was_refused: false };
        self.begun += 1;
        let before = self.sends.insert(body.to_vec(), sent);
        assert!(before.is_none(), "the workload makes unique bodies");
        self.history.call(channel, body.to_vec(), Op::Publish);
    }

    /// Handles an ack (contract C2), which may be a repeated one (contract C3).
    pub fn acked(&mut self, body: &[u8], seq: u64) {
        let text = String::from_utf8_lossy(body).into_owned();
        self.stored_after_refusal(body, None);
        let Some(sent) = self.sends.get_mut(body) else {
            return self.broken(format!("an ack for {text}, which was never sent"));
        };
        match sent.acked {
            None => {
                sent.acked = Some(seq);
                let channel = sent.channel;
                self.record_known(channel, seq);
                self.history.returns(channel, body, Returned::Seq(seq));
            }
            Some(first) if first == seq => {}
            Some(first) => self.broken(format!("C3: {text} acknowledged as #{first} and as #{seq}")),
        }
    }

    /// Stops waiting for the ACK of a refused send. Clients may already have seen that another attempt was stored.
    fn give_up(&mut self, body: &[u8]) {
        let Some(sent) = self.sends.remove(body) else { return };
        let mut log = self.logs.get(&sent.channel).into_iter().flatten();
        let seen_at = log.find(|(_, stored)| *stored == body).map(|(seq, _)| *seq);
        self.refused.insert(body.to_vec(), Sent { was_refused: true, ..sent });
        if seen_at.is_some() {
            self.stored_after_refusal(body, seen_at);
        }
    }

    /// If the send was refused, another attempt of it was stored. Its client may never get the ACK.
    fn stored_after_refusal(&mut self, body: &[u8], seen_at: Option<u64>) {
        if let Some(sent) = self.refused.remove(body) {
            self.sends.insert(body.to_vec(), Sent { acked: seen_at, ..sent });
        }
    }

    fn record_known(&mut self, channel: usize, seq: u64) {
        let told = self.told.entry(channel).or_default();
        *told = (*told).max(seq);
    }

    /// Handles an event of a channel that the client follows from the start.
    pub fn delivered(&mut self, client: usize, channel: usize, seq: u64, ts: u64, body: &[u8]) {
        self.fed_with(client, channel, seq, ts, Some(body));
    }

    /// Handles an event whose body was erased before the client got it.
    pub fn delivered_erased(&mut self, client: usize, channel: usize, seq: u64, ts: u64, shown: &Content) {
        self.shows((client, channel), seq, None, shown, None);
        self.fed_with(client, channel, seq, ts, None);
    }

    fn fed_with(&mut self, client: usize, channel: usize, seq: u64, ts: u64, body: Option<&[u8]>) {
        let last = self.feeds.entry((client, channel)).or_default();
        let expected = *last + 1;
        *last = seq;
        if seq != expected {
            self.broken(format!("C1/C4: client {client} channel {channel}: #{seq} after #{}", expected - 1));
        }
        self.saw(client, channel, seq, ts, body);
    }

    /// Records that a client has seen an event, from a delivery or a read, perhaps without the body that was sent.
    fn saw(&mut self, client: usize, channel: usize, seq: u64, ts: u64, body: Option<&[u8]>) {
        let seen = self.seen.entry((client, channel)).or_default();
        *seen = (*seen).max(seq);
        let oldest = self.answers.oldest.entry((client, channel)).or_insert(seq);
        *oldest = (*oldest).min(seq);
        self.record_known(channel, seq);
        if let Some(body) = body {
            self.stored_after_refusal(body, Some(seq));
        }
        let log = self.logs.entry(channel).or_default();
        if let Some(body) = body
            && let known = log.entry(seq).or_insert_with(|| body.to_vec())
            && known != body
        {
            let a = String::from_utf8_lossy(known).into_owned();
            let b = String::from_utf8_lossy(body).into_owned();
            self.broken(format!("C1: channel {channel} #{seq} is {a} and {b}"));
        }
        let stamps = self.stamps.entry(channel).or_default();
        if stamps.insert(seq, ts).is_some_and(|before| before != ts) {
            self.broken(format!("C1: channel {channel} #{seq} has two stamps"));
        }
        let stamps = &self.stamps[&channel];
        if stamps.range(..seq).next_back().is_some_and(|(_, earlier)| *earlier > ts) {
            self.broken(format!("server_ts falls at channel {channel} #{seq}"));
        }
    }

    /// Checks a client's message count up to and including this event.
    pub fn counted(&mut self, channel: usize, seq: u64, is_message: bool, messages: u64) {
        let counts = self.counts.entry(channel).or_default();
        let before = if seq == 1 { Some(0) } else { counts.get(&(seq - 1)).copied() };
        let expected = before.map_or(messages, |before| before + u64::from(is_message));
        if counts.insert(seq, messages).is_some_and(|known| known != messages) || expected != messages {
            self.broken(format!(
                "channel {channel} has {messages} messages through #{seq}, due were {expected}"
            ));
        }
    }

    /// Records that the log removed a member at this number.
    pub fn removed(&mut self, client: usize, channel: usize, seq: u64) {
        let joined = self.joined.get(&(client, channel)).copied().unwrap_or(0);
        if joined < seq {
            self.removed.insert((client, channel), seq);
        }
    }

    /// Records that the log added a member at this number. This can happen again later, through an old request whose
    /// answer is no longer expected.
    pub fn joined(&mut self, client: usize, channel: usize, seq: u64) {
        let joined = self.joined.entry((client, channel)).or_default();
        *joined = (*joined).max(seq);
        let newest = *joined;
        self.answers.joins.entry((client, channel)).or_default().insert(seq);
        self.removed.retain(|who, at| *who != (client, channel) || *at > newest);
    }

    /// Records the head of a channel in a client's inbox.
    pub fn inbox(&mut self, client: usize, channel: usize, head: u64) {
        let known = self.inboxes.entry((client, channel)).or_default();
        *known = (*known).max(head);
    }

    /// Checks a reset of a client's feed to `floor`. This is legal if retention has deleted the next events, but not
    /// more than it may delete, or if the client may have been removed from the channel.
    pub fn reset(&mut self, client: usize, channel: usize, floor: u64, head: u64, may_end: bool) {
        // For a removed member, the reported head may be lower: it is the end of the history that the member may see.
        match self.keep.filter(|_| floor > 1) {
            _ if may_end => {}
            Some(keep) if floor + keep <= head + 1 => {}
            Some(keep) => self.broken(format!(
                "C5: client {client}: channel {channel} begins at #{floor} and ends at #{head}, {keep} events are to be kept"
            )),
            None => self.broken(format!(
                "C5: client {client} was told to reset channel {channel} although nothing was restored or deleted"
            )),
        }
        if let Some(held) = self.held.get(&channel).filter(|held| floor > **held) {
            let held = *held;
            self.broken(format!("channel {channel} was held at floor #{held} and begins at #{floor}"));
        }
        let known = self.floors.entry(channel).or_default();
        *known = (*known).max(floor);
        self.feeds.insert((client, channel), floor.saturating_sub(1));
        self.told_head(client, channel, head);
        self.record_known(channel, head);
    }

    /// Records that a channel is on hold, and that it began at `floor` at that time. `None` means that the state is
    /// unknown from here on, because it is being changed.
    pub fn held(&mut self, channel: usize, floor: Option<u64>) {
        self.changes.held.insert(channel);
        match floor {
            Some(floor) => self.held.insert(channel, floor),
            None => self.held.remove(&channel),
        };
    }

    /// Handles a permanent refusal of a send that does not depend on rights. For those, see [`Self::forbidden`].
    pub fn refused(&mut self, body: &[u8], code: &str) {
        if self.change_refused(body, code) {
            return;
        }
        self.broken(format!("{} was refused with {code}", String::from_utf8_lossy(body)));
    }

    /// The last number that was delivered to a client in a channel.
    pub fn fed(&self, client: usize, channel: usize) -> u64 {
        self.feeds.get(&(client, channel)).copied().unwrap_or(0)
    }

    /// Number of sends without an acknowledgement.
    pub fn open_sends(&self) -> usize {
        self.sends.values().filter(|sent| sent.acked.is_none()).count()
    }

    /// A client that has a send to this channel without an answer.
    pub fn waiting_in(&self, channel: usize) -> Option<usize> {
        self.sends
            .values()
            .find(|sent| sent.channel == channel && sent.acked.is_none())
            .map(|sent| sent.client)
    }

    /// The time stamp of the newest event that any client has seen in a channel.
    pub fn newest_stamp(&self, channel: usize) -> u64 {
        self.stamps.get(&channel).and_then(BTreeMap::last_key_value).map_or(0, |(_, ts)| *ts)
    }

    /// Number of acknowledged sends.
    pub fn acked_sends(&self) -> usize {
        self.sends.len() - self.open_sends()
    }

    /// Number of delivered events, over all clients.
    pub fn deliveries(&self) -> u64 {
        self.feeds.values().sum()
    }

    /// Returns the calls and returns by channel, and the violations.
    pub fn into_history(self) -> (History, Vec<String>) {
        (self.history, self.violations)
    }

    /// Whether every follower has all acknowledged events of its channels, in its feed and in its inbox, and whether
    /// the inbox shows its read marks.
    pub fn is_caught_up(&self, followers: &[(usize, usize)]) -> bool {
        self.laggard(followers).is_none()
    }

    /// Whether every follower has received all acknowledged events of its channels.
    pub fn is_fed(&self, followers: &[(usize, usize)]) -> bool {
        let newest = self.newest_acked();
        followers
            .iter()
            .all(|(client, channel)| self.fed(*client, *channel) >= newest.get(channel).copied().unwrap_or(0))
    }

    fn laggard(&self, followers: &[(usize, usize)]) -> Option<String> {
        let newest = self.newest_acked();
        followers.iter().find_map(|(client, channel)| {
            let known = |map: &BTreeMap<(usize, usize), u64>| map.get(&(*client, *channel)).copied().unwrap_or(0);
            let fed = known(&self.feeds);
            let inbox = known(&self.inboxes);
            let head = newest.get(channel).copied().unwrap_or(0);
            let behind = (fed < head || inbox < head).then(|| {
                format!("C4: client {client} has channel {channel} through #{fed}, its inbox #{inbox}, acknowledged is #{head}")
            });
            behind.or_else(|| self.lost_mark(*client, *channel)).or_else(|| self.lost_mention(*client, *channel))
        })
    }

    fn newest_acked(&self) -> BTreeMap<usize, u64> {
        let mut newest = BTreeMap::new();
        for sent in self.sends.values() {
            let head: &mut u64 = newest.entry(sent.channel).or_default();
            *head = (*head).max(sent.acked.unwrap_or(0));
        }
        newest
    }

    /// Runs the final checks, after all faults have ended.
    pub fn finish(&mut self, followers: &[(usize, usize)]) {
        if self.open_sends() > 0 {
            let open: Vec<_> = self.sends.iter().filter(|(_, sent)| sent.acked.is_none()).take(3).collect();
            let text = format!(
                "liveness: {} sends are unanswered after healing, for instance {open:?}",
                self.open_sends()
            );
            self.broken(text);
        }
        if let Some(text) = self.laggard(followers) {
            self.broken(text);
        }
        let problems = [
            self.misplaced(),
            self.disordered(),
            self.swapped(),
            self.seen_behind_removal(),
            self.heads_behind_removal(),
            self.wrongly_hidden(),
            self.wrong_counts(),
            self.miscounted(),
            self.miscounted_mentions(),
            self.wrongly_shown(),
            self.wrongly_skipped(),
            self.against_rules(),
        ];
        problems.into_iter().flatten().for_each(|problem| self.broken(problem));
    }

    /// Finds sends that are not stored under their acknowledged number, or that are stored twice.
    fn misplaced(&self) -> Vec<String> {
        let mut places: BTreeMap<(usize, &Body), Vec<u64>> = BTreeMap::new();
        for (channel, log) in &self.logs {
            log.iter().for_each(|(seq, body)| places.entry((*channel, body)).or_default().push(*seq));
        }
        let mut problems = Vec::new();
        for (body, sent) in &self.sends {
            let text = String::from_utf8_lossy(body);
            let places = places.get(&(sent.channel, body)).map_or(&[][..], Vec::as_slice);
            match (sent.acked, places) {
                (Some(seq), [at]) if seq == *at => {}
                (None, [] | [_]) => {}
                // Retention deleted it before any client saw it.
                (Some(seq), []) if self.floors.get(&sent.channel).is_some_and(|floor| seq < *floor) => {}
                (Some(seq), []) if self.was_erased(sent.channel, seq) => {}
                (Some(seq), places) => {
                    problems.push(format!("C2: {text} was acknowledged as #{seq}, found at {places:?}"));
                }
                (None, places) => problems.push(format!("C3: {text} is stored several times, at {places:?}")),
            }
        }
        problems
    }

    /// Finds sends that are stored before an event that was already known when they were made. A new event must never
    /// be inserted into the past.
    fn disordered(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for (channel, log) in &self.logs {
            for (seq, body) in log {
                let Some(sent) = self.sends.get(body).filter(|sent| *seq <= sent.floor) else { continue };
                let text = String::from_utf8_lossy(body);
                let client = sent.client;
                let floor = sent.floor;
                problems.push(format!(
                    "order: {text} of client {client} is at channel {channel} #{seq}, but #{floor} was known before it was sent"
                ));
            }
        }
        problems
    }

    /// Finds sends that are stored after a later send of the same device (SPEC W-PUB-12).
    fn swapped(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for (channel, log) in &self.logs {
            let mut newest: BTreeMap<usize, usize> = BTreeMap::new();
            for (seq, body) in log {
                let Some(sent) = self.sends.get(body).filter(|sent| !sent.was_refused) else { continue };
                let newest = newest.entry(sent.client).or_default();
                if sent.earlier < *newest {
                    let text = String::from_utf8_lossy(body);
                    let client = sent.client;
                    problems.push(format!(
                        "order: {text} at channel {channel} #{seq} was sent before one that client {client} has above it"
                    ));
                }
                *newest = sent.earlier.max(*newest);
            }
        }
        problems
    }

    fn seen_behind_removal(&self) -> Vec<String> {
        let beyond = |(key, at): (&(usize, usize), &u64)| {
            let seen = self.seen.get(key).copied().unwrap_or(0);
            (seen > *at).then(|| {
                format!(
                    "C7: client {} was removed from channel {} at #{at} and was shown #{seen}",
                    key.0, key.1
                )
            })
        };
        self.removed.iter().filter_map(beyond).collect()
    }
}

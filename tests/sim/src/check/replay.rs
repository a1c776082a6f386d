//! Replays the events of each channel through [`Rules`], and compares stored events, refusals and replicas with it.
//!
//! A replay ends before the first event that no client has received, because that event may have changed any rule.

use core::ops::RangeInclusive;
use std::collections::BTreeMap;

use super::Model;
use super::rules::{Act, ChannelState, HIDE_HISTORY, NAME, Rules};
use crate::counts::ChatCounts;

/// Stands for a name that was erased before any client saw it.
const UNSEEN: &[u8] = b"?";

/// A send that was refused with FORBIDDEN.
#[derive(Debug)]
struct Refusal {
    sender: u32,
    act: Act,
    /// The channel had this event before the send began.
    from: u64,
    /// Number of sends that had begun when the refusal arrived. All others were applied after it.
    begun: usize,
}

/// Everything that was observed about the rules of one channel.
#[derive(Debug, Default)]
pub(super) struct Observed {
    /// By number: sender, time stamp and effect.
    events: BTreeMap<u64, (u32, u64, Act)>,
    /// By head: node, floor and state of replicas.
    replicas: BTreeMap<u64, Vec<(usize, u64, ChannelState)>>,
    refusals: Vec<Refusal>,
}

impl Model {
    /// Records what a stored event does.
    pub fn acted(&mut self, channel: usize, seq: u64, sender: u32, ts: u64, act: Act) {
        self.observed.entry(channel).or_default().events.entry(seq).or_insert((sender, ts, act));
    }

    /// Records an event whose name was erased (SPEC W-SET-10). Clients change a name alone.
    pub fn named(&mut self, channel: usize, seq: u64, sender: u32, ts: u64) {
        self.acted(channel, seq, sender, ts, Act::Configure([(NAME, UNSEEN.to_vec())].into()));
    }

    /// Whether an event has set a name that a later one through `head` has replaced. `None` if events are unknown.
    pub(super) fn is_renamed(&self, channel: usize, seq: u64, head: u64) -> Option<bool> {
        let name = |act: &Act| match act {
            Act::Configure(changes) => changes.get(&NAME).map(|name| !name.is_empty()),
            _ => None,
        };
        let events = &self.observed.get(&channel)?.events;
        if name(&events.get(&seq)?.2) != Some(true) {
            return Some(false);
        }
        let mut later = events.range(seq + 1..).take_while(|(seq, _)| **seq <= head);
        let is_renamed = later.any(|(_, (.., act))| name(act).is_some());
        (is_renamed || self.has_all_acts(channel, seq..=head)).then_some(is_renamed)
    }

    /// Records the state of a replica that has the events from `floor` to `head`.
    pub fn replica_has(
        &mut self,
        node: usize,
        channel: usize,
        (floor, head): (u64, u64),
        state: ChannelState,
    ) {
        self.observed
            .entry(channel)
            .or_default()
            .replicas
            .entry(head)
            .or_default()
            .push((node, floor, state));
    }

    /// Handles a send that was refused with FORBIDDEN. A hold or the replay must explain it.
    pub fn forbidden(&mut self, body: &[u8], sender: u32, act: Act) {
        let Some(sent) = self.sends.get(body) else { return self.refused(body, "FORBIDDEN") };
        let may_be_held =
            matches!(act, Act::Edit(_) | Act::Delete(_)) && self.changes.held.contains(&sent.channel);
        if !may_be_held {
            let refusal = Refusal { sender, act, from: sent.floor, begun: self.begun };
            self.observed.entry(sent.channel).or_default().refusals.push(refusal);
        }
        self.give_up(body);
    }

    /// Whether clients have received all of these events.
    pub(super) fn has_all_acts(&self, channel: usize, mut events: RangeInclusive<u64>) -> bool {
        self.observed
            .get(&channel)
            .is_some_and(|observed| events.all(|seq| observed.events.contains_key(&seq)))
    }

    /// Whether a channel hid its history at an event. `None` if an earlier event is unknown.
    pub(super) fn hides_history(&self, channel: usize, seq: u64) -> Option<bool> {
        let events = &self.observed.get(&channel).filter(|_| self.has_all_acts(channel, 1..=seq))?.events;
        let newest = events.range(..seq).rev().find_map(|(_, (.., act))| match act {
            Act::Configure(changes) => changes.get(&HIDE_HISTORY),
            _ => None,
        });
        Some(newest.is_some_and(|value| value[..] == [1]))
    }

    /// Finds the first violation of the rules in each channel.
    pub(super) fn against_rules(&mut self) -> Vec<String> {
        let mut counts = ChatCounts::default();
        let problems = self.observed.iter().filter_map(|(channel, observed)| {
            let problem = self.first_violation(*channel, observed, &mut counts)?;
            Some(format!("rules: channel {channel}: {problem}"))
        });
        let problems = problems.collect();
        self.chat.add(&counts);
        problems
    }

    fn first_violation(
        &self,
        channel: usize,
        observed: &Observed,
        counts: &mut ChatCounts,
    ) -> Option<String> {
        let mut rules = Rules::default();
        let mut unexplained: Vec<_> =
            observed.refusals.iter().map(|one| (one, self.latest_head(channel, one))).collect();
        for (seq, (sender, ts, act)) in (1..=u64::MAX).map_while(|seq| observed.events.get_key_value(&seq)) {
            if !rules.allows(*sender, *ts, act) {
                return Some(format!(
                    "#{seq} is not allowed: {act:?} by member {sender} at {ts} in {rules:?}"
                ));
            }
            count(counts, &rules, *sender, act);
            rules.apply(*seq, *sender, *ts, act);
            for (node, floor, state) in observed.replicas.get(seq).into_iter().flatten() {
                let mut expected = rules.state(*floor);
                if let Some(name) = expected.settings.get_mut(&NAME).filter(|name| *name == UNSEEN) {
                    name.clone_from(state.settings.get(&NAME).unwrap_or(&Vec::new()));
                }
                if *state != expected {
                    return Some(format!("node {node} has {state:?} at #{seq}, expected {expected:?}"));
                }
                counts.states += 1;
            }
            // Until the next event, time can only add rights, so it is enough to check the time of this one.
            let before = unexplained.len();
            unexplained.retain(|(one, _)| *seq < one.from || rules.has_right(one.sender, *ts, &one.act));
            counts.forbidden += (before - unexplained.len()) as u64;
            if let Some((refusal, _)) = unexplained.iter().find(|(_, latest)| *latest == Some(*seq)) {
                return Some(format!("nothing through #{seq} explains {refusal:?}"));
            }
        }
        None
    }

    /// The highest head that a channel can have had at a refusal. `None` if no later send was stored.
    fn latest_head(&self, channel: usize, refusal: &Refusal) -> Option<u64> {
        let later =
            self.sends.values().filter(|sent| sent.channel == channel && sent.earlier >= refusal.begun);
        later.filter_map(|sent| sent.acked).min()?.checked_sub(1)
    }
}

/// Counts an allowed event before it is applied.
fn count(counts: &mut ChatCounts, rules: &Rules, sender: u32, act: &Act) {
    match act {
        Act::Post | Act::PostToAll => {
            counts.after_mutes += u64::from(rules.status(sender).muted_until > 0);
            counts.slowed += u64::from(rules.next_post(sender).is_some());
        }
        Act::Add(member) => counts.after_bans += u64::from(rules.status(*member).banned_until > 0),
        Act::Moderate(member, to) if to.rank != rules.status(*member).rank => counts.roles += 1,
        Act::Moderate(_, to) => {
            counts.mutes += u64::from(to.muted_until > 0);
            counts.bans += u64::from(to.banned_until > 0);
        }
        Act::Configure(_) => counts.settings += 1,
        Act::Pin(..) => counts.pins += 1,
        Act::Edit(_) | Act::Delete(_) | Act::React | Act::Remove(_) => {}
    }
}

#[cfg(test)]
#[path = "replay/tests.rs"]
mod tests;

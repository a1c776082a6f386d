//! Events that have arrived on devices but are not read yet (SPEC W-READ-7).
//!
//! Their numbers are stored in batches: one command per shard of users and interval, for any number of messages. Events
//! that the user reads in the meantime are left out, because a read mark includes the same information.

use std::collections::BTreeMap;

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::ids::{ChannelId, Seq, ShardId, Tenant, UserId};
use throng_wire::push::PushKey;

use super::{Output, Receipts};
use crate::context::Context;
use crate::entry::{Receipt, Received};
use crate::fatal::Fatal;
use crate::limits::{READERS_WAITING_MAX, RECEIPTS_MAX, RECEIPTS_PACE, RECEIPTS_PER_TURN};

impl Receipts {
    /// Events have arrived on a device. Only marks that rise are stored, and only if the user does not read soon.
    pub(crate) fn handle_arrival(
        &mut self,
        cx: &mut Context<'_, impl StateRead>,
        receipt: Receipt,
    ) -> Result<(), Fatal> {
        if is_needed(cx, receipt)? {
            self.arrivals.add(cx.now, cx.user_shard(&receipt.1), receipt);
        }
        Ok(())
    }

    /// Stores what has arrived on devices, without what has been read in the meantime.
    pub(super) fn store_arrivals(&mut self, cx: &mut Context<'_, impl StateRead>) -> Result<(), Fatal> {
        for (shard, marks) in self.arrivals.take(cx.now, cx.is_busy) {
            let mut rising = Vec::new();
            for mark @ (tenant, user, channel, seq) in marks {
                if seq > cx.machines.read_progress(tenant, &user, &channel)?.received {
                    rising.push(mark);
                }
            }
            for marks in rising.chunks(RECEIPTS_MAX) {
                self.outputs.push_back(Output::Store { shard, received: Received { marks: marks.to_vec() } });
            }
        }
        Ok(())
    }
}

/// Whether a mark rises, and either prevents a notification or is shown to others. Open channels show none.
fn is_needed(
    cx: &mut Context<'_, impl StateRead>,
    (tenant, user, channel, seq): Receipt,
) -> Result<bool, Fatal> {
    let key = PushKey { tenant, user, channel };
    if cx.machines.may_notify(&key) {
        return Ok(cx.machines.acknowledged(&key)? < seq);
    }
    let shown = cx.machines.read_progress(tenant, &user, &channel)?.received;
    Ok(shown != Seq(0) && shown < seq)
}

/// By the shard of the user.
type Marks = BTreeMap<(ShardId, Tenant, UserId, ChannelId), Seq>;

/// Marks that wait to be stored. All of it may be lost: clients report the next event, or read.
#[derive(Debug, Default)]
pub(super) struct Arrivals {
    waiting: Marks,
    /// The marks that are stored next. The others wait until these are gone, so that each gets its turn.
    leaving: Marks,
    /// When to store them; `None` if nothing waits.
    store_at: Option<Instant>,
}

impl Arrivals {
    fn add(&mut self, now: Instant, shard: ShardId, (tenant, user, channel, seq): Receipt) {
        if self.waiting.len() < READERS_WAITING_MAX {
            let mark = self.waiting.entry((shard, tenant, user, channel)).or_default();
            *mark = seq.max(*mark);
            self.store_at.get_or_insert(now + RECEIPTS_PACE);
        }
    }

    /// Takes the marks that are due, by shard. On a busy node, they wait.
    fn take(&mut self, now: Instant, is_busy: bool) -> BTreeMap<ShardId, Vec<Receipt>> {
        let mut marks: BTreeMap<_, Vec<_>> = BTreeMap::new();
        if self.store_at.is_none_or(|at| at > now) {
            return marks;
        }
        if !is_busy {
            if self.leaving.is_empty() {
                core::mem::swap(&mut self.leaving, &mut self.waiting);
            }
            let next = core::iter::from_fn(|| self.leaving.pop_first()).take(RECEIPTS_PER_TURN);
            for ((shard, tenant, user, channel), seq) in next {
                marks.entry(shard).or_default().push((tenant, user, channel, seq));
            }
        }
        let is_done = self.leaving.is_empty() && self.waiting.is_empty();
        self.store_at = (!is_done).then_some(now + RECEIPTS_PACE);
        marks
    }

    pub(super) fn poll_timeout(&self) -> Option<Instant> {
        self.store_at
    }

    /// Drops the marks of a shard that this node no longer serves.
    pub(super) fn forget(&mut self, gone: ShardId) {
        for marks in [&mut self.waiting, &mut self.leaving] {
            marks.retain(|(shard, ..), _| *shard != gone);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_batch_has_the_highest_mark_of_each_user_and_waits_while_the_node_is_busy() {
        let at = Instant::from_millis;
        let mut arrivals = Arrivals::default();
        let receipt = |user, seq| (Tenant(0), UserId([user; 16]), ChannelId([9; 16]), Seq(seq));
        for (shard, user, seq) in [(1, 1, 3), (1, 1, 5), (1, 1, 4), (2, 2, 7), (3, 3, 1)] {
            arrivals.add(at(0), ShardId(shard), receipt(user, seq));
        }
        arrivals.forget(ShardId(3));
        let pace = RECEIPTS_PACE.as_millis() as u64;
        assert!(arrivals.take(at(pace - 1), false).is_empty());
        assert!(arrivals.take(at(pace), true).is_empty());
        let batches = arrivals.take(at(2 * pace), false);
        assert_eq!(batches, [(ShardId(1), vec![receipt(1, 5)]), (ShardId(2), vec![receipt(2, 7)])].into());
        assert_eq!(arrivals.poll_timeout(), None);
    }

    #[test]
    fn many_marks_take_several_turns_and_new_ones_do_not_overtake() {
        let at = Instant::from_millis;
        let mut arrivals = Arrivals::default();
        let mark = |n: usize| (Tenant(0), UserId((n as u128).to_be_bytes()), ChannelId([9; 16]), Seq(1));
        (1..=RECEIPTS_PER_TURN + 1).for_each(|n| arrivals.add(at(0), ShardId(1), mark(n)));
        let mut taken = Vec::new();
        while let Some(next) = arrivals.poll_timeout() {
            let batch = arrivals.take(next, false).remove(&ShardId(1)).expect("there are more");
            if taken.is_empty() {
                arrivals.add(next, ShardId(1), mark(0));
            }
            taken.push((batch.len(), batch[0]));
        }
        let first = [(RECEIPTS_PER_TURN, mark(1)), (1, mark(RECEIPTS_PER_TURN + 1)), (1, mark(0))];
        assert_eq!(taken, first);
    }
}

//! Lets people take turns at long work. Each has one piece of it in progress or in the common queue, however many devices and
//! bots they use.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use throng_api_core::Bearer;
use throng_wire::{PersonId, Tenant};
use tokio::sync::OwnedMutexGuard;

type Key = (Tenant, PersonId);
type Turn = Arc<tokio::sync::Mutex<()>>;

/// The people with requests in progress, each with the number of these requests.
#[derive(Clone, Default)]
pub(crate) struct Turns(Arc<Mutex<HashMap<Key, (usize, Turn)>>>);

/// A request that counts for its person until this is dropped.
pub(crate) struct Entrant {
    turns: Turns,
    key: Key,
    turn: Turn,
}

impl Turns {
    /// Counts a request, unless its person has `most` already. Bots leave the last slot to their owner.
    pub(crate) fn enter(&self, Bearer { tenant, user, .. }: Bearer, most: usize) -> Option<Entrant> {
        let key = (tenant, user.person());
        let mut people = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if people.get(&key).is_some_and(|(count, _)| count + usize::from(user.is_program()) >= most) {
            return None;
        }
        let (count, turn) = people.entry(key).or_default();
        *count += 1;
        Some(Entrant { turns: self.clone(), key, turn: Arc::clone(turn) })
    }
}

impl Entrant {
    /// Waits until the person's earlier requests have had their turns.
    pub(crate) async fn turn(&self) -> OwnedMutexGuard<()> {
        Arc::clone(&self.turn).lock_owned().await
    }
}

impl Drop for Entrant {
    fn drop(&mut self) {
        let mut people = self.turns.0.lock().unwrap_or_else(PoisonError::into_inner);
        let others = people.remove(&self.key).filter(|(count, _)| *count > 1);
        people.extend(others.map(|(count, turn)| (self.key, (count - 1, turn))));
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;
    use throng_wire::UserId;

    use super::*;

    #[test]
    fn bots_share_the_turn_of_their_owner_and_leave_one_slot() {
        let turns = Turns::default();
        let enter = |user| turns.enter(Bearer::of(Tenant(0), user), 3);
        let owner = UserId([1; 16]);
        let bots = Vec::from_iter((0..5).filter_map(|number| enter(owner.bot([number; 3]))));
        assert_eq!(bots.len(), 2);
        let own = enter(owner).expect("the last slot");
        assert!(enter(owner).is_none());

        let running = bots[0].turn().now_or_never().expect("the first does not wait");
        assert!(own.turn().now_or_never().is_none());
        assert!(enter(UserId([2; 16])).expect("another person").turn().now_or_never().is_some());
        drop((running, bots, own));
        assert!(turns.0.lock().expect("no panic").is_empty());
    }
}

//! The user ids of recent senders. A member number never changes its user, so they stay valid.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use throng_wire::{ChannelId, MemberNo, UserId};

use crate::limits::SENDER_IDS_KEPT;

/// The senders that were read last, in two generations: the newer and the older.
#[derive(Default)]
pub(crate) struct SenderIds(Mutex<[HashMap<(ChannelId, MemberNo), UserId>; 2]>);

impl SenderIds {
    pub(crate) fn get(&self, key: (ChannelId, MemberNo)) -> Option<UserId> {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .iter()
            .find_map(|known| known.get(&key).copied())
    }

    pub(crate) fn insert(&self, key: (ChannelId, MemberNo), user: UserId) {
        let [newer, older] = &mut *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if newer.len() >= SENDER_IDS_KEPT {
            *older = std::mem::take(newer);
        }
        newer.insert(key, user);
    }
}

//! The replies in threads that one row of an outbox has not sent yet.

use std::collections::VecDeque;

use bytes::BufMut;
use throng_wire::ids::Seq;
use throng_wire::limits::THREAD_REPLIES_WEIGHT_MAX;
use throng_wire::peer::ThreadReply;

use crate::codec::{Corrupt, Reader, put_var};
use crate::entry::{Field, read_list};

/// Replies in rising order. Adding one costs the same however many are waiting.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct UnsentReplies {
    replies: VecDeque<ThreadReply>,
    /// Invariant: the sum of their weights, at most [`THREAD_REPLIES_WEIGHT_MAX`].
    weight: usize,
}

impl UnsentReplies {
    /// Adds the newest reply, and drops the oldest ones if there is no room.
    pub(super) fn push(&mut self, reply: ThreadReply) {
        self.weight += reply.weight();
        self.replies.push_back(reply);
        while let Some(dropped) = self.replies.pop_front_if(|_| self.weight > THREAD_REPLIES_WEIGHT_MAX) {
            self.weight -= dropped.weight();
        }
    }

    pub(super) fn forget_through(&mut self, seq: Seq) {
        while let Some(stored) = self.replies.pop_front_if(|one| one.reply.seq <= seq) {
            self.weight -= stored.weight();
        }
    }

    pub(crate) fn to_vec(&self) -> Vec<ThreadReply> {
        self.replies.iter().cloned().collect()
    }
}

impl Field for UnsentReplies {
    fn put(&self, out: &mut impl BufMut) {
        put_var(out, self.replies.len() as u64);
        self.replies.iter().for_each(|reply| reply.put(out));
    }

    fn read(reader: &mut Reader<'_>, name: &'static str) -> Result<Self, Corrupt> {
        let replies: Vec<ThreadReply> = read_list(reader, THREAD_REPLIES_WEIGHT_MAX, name)?;
        Ok(Self { weight: replies.iter().map(ThreadReply::weight).sum(), replies: replies.into() })
    }
}

//! The requests with which the HTTP service reads and marks the threads that a user follows (decision 0091).

use super::layout::{AtMost, layout};
use super::read::Mark;
use crate::ids::{ChannelId, Seq};
use crate::limits::THREADS_MAX;

layout! {
    /// List the threads that the caller follows, the newest reply first.
    pub struct Threads;
}

layout! {
    /// The answer to [`Threads`].
    pub struct ThreadList {
        threads: Vec<FollowedThread> as AtMost<THREADS_MAX>,
    }

    /// A thread in an inbox.
    #[derive(Copy)]
    pub struct FollowedThread {
        channel: ChannelId,
        /// The message that it begins with.
        first: Seq,
        /// The newest reply, and the number of replies.
        head: Mark,
        /// The newest reply that the user has read.
        read: Seq,
        unread: u64,
        /// Number of unread replies that mention the user.
        mentions: u64,
    }

    /// Find the newest reply of a thread up to an event. The answer has it with its number in the thread. Without such a
    /// reply, it has the event, or the head if that is lower, and 0.
    #[derive(Copy)]
    pub struct FindReply {
        channel: ChannelId,
        first: Seq,
        through: Seq,
    }

    /// Raise the caller's read mark in a thread.
    #[derive(Copy)]
    pub struct MarkThread {
        channel: ChannelId,
        first: Seq,
        /// An answer to [`FindReply`]; `None` to stop following the thread.
        mark: Option<Mark>,
    }
}

//! The threads of a channel: the numbers of their replies, and their followers (decision 0091).

use throng_wire::attributes::AttributesRef;
use throng_wire::event::Event;
use throng_wire::frame::{ChannelClass, Mark};
use throng_wire::ids::{MemberNo, Seq, UserId};
use throng_wire::peer::ThreadReply;

use super::changes::Changed;
use super::{Channel, Disk};
use crate::entry::HISTORY_VERSION;
use crate::fatal::Fatal;
use crate::limits::THREAD_FOLLOWERS_MAX;
use crate::state::HistoryRead;
use crate::state::keys::Replica;

impl Channel {
    /// Counts a reply in the row of the `first` message, and adds those who follow the thread because of it (SPEC W-THR-4).
    pub(super) fn add_reply(
        &self,
        disk: Disk<'_>,
        thread: &mut Changed,
        first: &Event,
        (sender, reply): (MemberNo, AttributesRef<'_>),
        version: u8,
    ) -> Result<(), Fatal> {
        thread.replies = thread.replies.saturating_add(1);
        let mut joining = reply.mentions();
        if thread.replies == 1 {
            joining.extend(self.invited_by(first).into_iter().chain([first.sender]));
        }
        for member in joining.into_iter().chain([sender]) {
            if self.members.present_user(disk, member)?.is_some() {
                thread.followers.retain(|other| *other != member);
                thread.followers.push(member);
            }
        }
        // The author is the oldest follower, and would be dropped first. An earlier version may have dropped it already.
        let is_full = thread.followers.len() >= THREAD_FOLLOWERS_MAX;
        if is_full && version >= HISTORY_VERSION && self.members.present_user(disk, first.sender)?.is_some() {
            thread.followers.retain(|other| *other != first.sender);
            thread.followers.push(first.sender);
        }
        thread.followers.drain(..thread.followers.len().saturating_sub(THREAD_FOLLOWERS_MAX));
        Ok(())
    }

    /// The followers of a thread that has just got a reply.
    pub(crate) fn followers(&self, first: Seq) -> &[MemberNo] {
        self.changes.in_memory(first).map_or(&[], |thread| &thread.followers)
    }

    /// The newest reply of a thread up to an event, with its number. `None` if there is none, or retention has deleted the
    /// first message.
    pub(crate) fn newest_reply(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        first: Seq,
        through: Seq,
    ) -> Result<Option<Mark>, Fatal> {
        if !(self.floor..=self.head).contains(&first) {
            return Ok(None);
        }
        let range = (first, through.min(self.head).next());
        let newest = self
            .changes
            .listed(&self.rows_at(state, replica, first)?, replica, &self.id, first, range, 1)?
            .pop();
        Ok(newest.map(|(seq, messages)| Mark { seq, messages }))
    }

    /// Describes a reply for the inboxes. `None` for other events, and if the first message is frozen, or retention has deleted it.
    pub(crate) fn thread_reply(
        &self,
        state: &impl HistoryRead,
        replica: Replica,
        event: &Event,
    ) -> Result<Option<ThreadReply>, Fatal> {
        let attributes = event.attributes.as_ref();
        let Some(first) = attributes.thread().filter(|first| *first >= self.floor) else { return Ok(None) };
        if self.is_frozen(state, replica, first)? {
            return Ok(None);
        }
        let number = self.changes.number_in(
            &self.rows_at(state, replica, first)?,
            replica,
            &self.id,
            (first, event.seq),
        )?;
        let Some(reply) = number.map(|messages| Mark { seq: event.seq, messages }) else { return Ok(None) };
        let start = self.stored(state, replica, first)?.event;
        let disk: Disk<'_> = (state, replica);
        let users = |members: Vec<MemberNo>| -> Result<Vec<UserId>, Fatal> {
            members
                .into_iter()
                .filter_map(|member| self.members.present_user(disk, member).transpose())
                .collect()
        };
        Ok(Some(ThreadReply {
            first,
            author: self.user_of(disk, start.sender)?,
            reply,
            sender: self.user_of(disk, event.sender)?,
            is_in_chat: event.counts_as_message(),
            is_silent: attributes.is_silent(),
            mentions_all: attributes.mentions_all(),
            mentioned: users(named_in(event))?,
            invited: if reply.messages == 1 || self.class == ChannelClass::Direct {
                users(self.invited_by(&start))?
            } else {
                Vec::new()
            },
        }))
    }

    /// Those who follow a thread because of its first message. In a direct channel, no one else would see a reply.
    fn invited_by(&self, first: &Event) -> Vec<MemberNo> {
        match self.class {
            ChannelClass::Direct => (1..=self.members.ever() as u32).map(MemberNo).collect(),
            ChannelClass::Group | ChannelClass::Open => named_in(first),
        }
    }
}

/// The members whom a message mentions, unless they were only online (SPEC W-ATT-8).
fn named_in(message: &Event) -> Vec<MemberNo> {
    let attributes = message.attributes.as_ref();
    if attributes.is_here() { Vec::new() } else { attributes.mentions() }
}

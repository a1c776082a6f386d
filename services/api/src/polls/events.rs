//! Waiting for the events of one channel.

use std::time::Duration;

use throng_api_core::limits::POLL_RETRY;
use throng_api_core::polls::Following;
use throng_wire::{ChannelId, MemberNo, Seq};

use super::visit::Visit;
use crate::problem::Problem;

impl Visit {
    /// Subscribes to a channel. Returns whether the session already knows that `after` is its newest event.
    pub(crate) fn is_at_head(&mut self, channel: ChannelId, after: Seq) -> Result<bool, Problem> {
        let ticket = self.ticket;
        Ok(self.with(|now, mirror| mirror.follow(now, ticket, channel, after))? == Following::At(after))
    }

    /// Waits until a channel has an event above `after`, or the time is over. Returns false if the user is not a member.
    ///
    /// # Errors
    /// The session has ended.
    pub(crate) async fn wait_for_event(
        &mut self,
        channel: ChannelId,
        after: Seq,
        wait: Duration,
    ) -> Result<bool, Problem> {
        let ticket = self.ticket;
        let deadline = self.now() + wait;
        while self.now() < deadline {
            let until = match self.with(|now, mirror| mirror.follow(now, ticket, channel, after))? {
                Following::At(head) if head > after => break,
                Following::At(_) => deadline,
                Following::Pending => deadline.min(self.now() + POLL_RETRY),
                Following::Refused => return Ok(false),
            };
            self.wait(Some(until)).await;
        }
        Ok(true)
    }

    /// Returns the members who are typing in a channel.
    pub(crate) fn typists(&mut self, channel: ChannelId) -> Result<Vec<MemberNo>, Problem> {
        Ok(self.with(|now, mirror| mirror.typists(now, channel))?)
    }
}

//! Deleting a group (SPEC W-CH-10).

use bytes::Bytes;
use throng_wire::code::Code;
use throng_wire::event::EventKind;
use throng_wire::frame::ChannelClass;
use throng_wire::ids::{MemberNo, Seq, ServerTs, UserId};

use super::Channel;
use super::rights::{Operation, authorize};
use super::settings::Settings;
use crate::limits::CLOSING_MEMBERS_MAX;

/// The CLOSED event, and its sender.
pub(super) type Closed = (Seq, MemberNo);

impl Channel {
    /// Erases the settings, and hides all earlier events.
    pub(crate) fn close(&mut self, ts: ServerTs, user: &UserId) -> Result<(), Code> {
        let actor = self.present_number(user).ok_or(Code::NOT_FOUND)?;
        if self.class == ChannelClass::Direct {
            return Err(Code::UNSUPPORTED);
        }
        authorize(self.role_of(actor, self.time(ts)), &self.rules(), self.is_held, Operation::Close)?;
        self.settings = Settings::erased();
        self.closed = Some(Box::new((self.append_own(ts, EventKind::CLOSED, actor, Bytes::new()), actor)));
        Ok(())
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.closed.is_some()
    }

    /// Removes the next members of a closed channel, and returns its CLOSED event. `None` if it is not closed.
    pub(crate) fn remove_some_members(&mut self, ts: ServerTs) -> Option<Seq> {
        let (seq, actor) = **self.closed.as_ref()?;
        let members: Vec<_> =
            self.members.iter_present().map(|(member, _)| member).take(CLOSING_MEMBERS_MAX).collect();
        members.into_iter().for_each(|member| self.remove_member(ts, member, actor));
        Some(seq)
    }
}

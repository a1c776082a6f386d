//! Deleting a group (SPEC W-CH-10).

use bytes::Bytes;
use throng_wire::cause::Cause;
use throng_wire::event::EventKind;
use throng_wire::frame::{ChannelClass, Role};
use throng_wire::ids::{MemberNo, Seq, ServerTs, UserId};

use super::rights::{Operation, authorize};
use super::settings::Settings;
use super::{Channel, Disk};
use crate::fatal::Fatal;
use crate::limits::CLOSING_MEMBERS_MAX;
use crate::outcome::Outcome;

/// The CLOSED event, its sender, and the last member who was removed since.
pub(super) type Closed = (Seq, MemberNo, MemberNo);

impl Channel {
    /// Erases the settings, and hides all earlier events. The service does it in the name of the first member.
    pub(crate) fn close(&mut self, disk: Disk<'_>, ts: ServerTs, user: &UserId) -> Result<Outcome, Fatal> {
        let (actor, role) = match self.members.find_present(disk, user)? {
            _ if *user == UserId::SERVICE && !self.is_reserved() => (MemberNo(1), Role::Owner),
            Some(member) => (member.number, self.role_of(&member, self.time(ts))),
            None => return Ok(Outcome::Refused(Cause::NotMember)),
        };
        if self.class == ChannelClass::Direct {
            return Ok(Outcome::Refused(Cause::Direct));
        }
        if let Err(cause) = authorize(role, &self.rules(), self.is_held, Operation::Close) {
            return Ok(Outcome::Refused(cause));
        }
        Ok(self.close_as(ts, actor))
    }

    /// Does the same for a group in which no one but this user ever was, whether or not the user still is.
    pub(crate) fn close_own(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        user: &UserId,
    ) -> Result<Outcome, Fatal> {
        let may_close = self.members.ever() == 1 && self.class != ChannelClass::Direct && !self.is_held;
        let member = self.members.find(disk, user)?.filter(|_| may_close);
        Ok(member.map_or(Outcome::Refused(Cause::NeedsOwner), |member| self.close_as(ts, member.number)))
    }

    fn close_as(&mut self, ts: ServerTs, actor: MemberNo) -> Outcome {
        self.settings = Settings::erased();
        self.call = None;
        let seq = self.append_own(ts, EventKind::CLOSED, actor, Bytes::new());
        self.closed = Some(Box::new((seq, actor, MemberNo(0))));
        Outcome::Stored
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.closed.is_some()
    }

    /// Removes the next members of a closed channel, and returns its CLOSED event. `None` if it is not closed.
    pub(crate) fn remove_some_members(&mut self, disk: Disk<'_>, ts: ServerTs) -> Result<Option<Seq>, Fatal> {
        let Some((seq, actor, last)) = self.closed.as_deref_mut() else { return Ok(None) };
        // A search from the beginning would pass the deleted rows of all earlier steps.
        let members = self.members.present_after(disk, *last, CLOSING_MEMBERS_MAX)?;
        *last = members.last().copied().unwrap_or(*last);
        let seq = *seq;
        let actor = *actor;
        for member in self.members.all_given(disk, &members)? {
            self.remove_member(disk, ts, member.number, actor)?;
        }
        Ok(Some(seq))
    }
}

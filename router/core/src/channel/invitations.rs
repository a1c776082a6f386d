//! Invitation links. A link is not stored: it names a member and an event, and the channel decides whether it still holds.

use throng_wire::cause::Cause;
use throng_wire::frame::{ChannelClass, Invitation};
use throng_wire::ids::ServerTs;

use super::rights::{Operation, authorize};
use super::{Channel, Disk};
use crate::entry::{Change, GroupLimits, Redeem};
use crate::fatal::Fatal;
use crate::outcome::Outcome;

impl Channel {
    /// Checks that the inviter has been a member since the link was made and may add people, and that it is not revoked.
    pub(crate) fn check_invitation(
        &self,
        disk: Disk<'_>,
        ts: ServerTs,
        Invitation { inviter, head }: Invitation,
    ) -> Result<Result<(), Cause>, Fatal> {
        Ok(self.members.find_present(disk, &inviter)?.ok_or(Cause::NotMember).and_then(|record| {
            if self.class == ChannelClass::Direct {
                return Err(Cause::Direct);
            }
            authorize(self.role_of(&record, self.time(ts)), &self.rules(), self.is_held, Operation::Add)?;
            let is_revoked = head.min(self.head) < self.invitations_from().max(record.added.mark.seq);
            if is_revoked || record.is_invited() { Err(Cause::InvitationEnded) } else { Ok(()) }
        }))
    }

    /// Lets a user join as in an open channel. Someone who has left needs a newer link, or leaving would prevent a removal.
    pub(crate) fn redeem(
        &mut self,
        disk: Disk<'_>,
        ts: ServerTs,
        limits: &GroupLimits,
        redeem: &Redeem,
    ) -> Result<Outcome, Fatal> {
        let &Redeem { channel, tenant, user, invitation } = redeem;
        let left = self.members.find(disk, &user)?.and_then(|record| record.left);
        // An invitation from beyond the head stands for all time, and is not newer than a removal.
        let has_left = left.is_some_and(|left| left.seq > invitation.head || invitation.head > self.head);
        if has_left || self.check_invitation(disk, ts, invitation)?.is_err() {
            return Ok(Outcome::Refused(Cause::NotMember));
        }
        self.admit(disk, ts, limits, &Change { channel, tenant, actor: user, user }, false)
    }
}

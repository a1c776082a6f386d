//! A group that becomes an open channel, and what those who join it can read (SPEC W-SET-15, W-SET-16).

use throng_wire::cause::Cause;
use throng_wire::frame::{ChannelClass, Mark, Role};
use throng_wire::ids::Seq;
use throng_wire::{Rules, Setting};

use super::outbox::Outbox;
use super::rights::{Operation, authorize};
use super::{Channel, Disk, MemberRecord};
use crate::fatal::Fatal;

impl Channel {
    /// Whether the channel began as a group, and is open now.
    pub(crate) fn is_opened(&self) -> bool {
        self.setting_values().is_some_and(|values| values.is_opened)
    }

    fn history_from(&self) -> Seq {
        self.setting_values().map_or(Seq(0), |values| values.history_from)
    }

    /// Checks and completes those changes of settings that only an owner may make.
    pub(super) fn check_opening(&self, role: Role, mut changes: Vec<Setting>) -> Result<Vec<Setting>, Cause> {
        if self.class == ChannelClass::Open {
            if changes.contains(&Setting::Open(false)) {
                return Err(Cause::StaysOpen);
            }
            changes.retain(|setting| *setting != Setting::Open(true));
        }
        let opens = changes.contains(&Setting::Open(true));
        if opens && self.id.is_encrypted() {
            return Err(Cause::OpenEncrypted);
        }
        let event = self.head.next();
        let asked = changes.extract_if(.., |setting| matches!(setting, Setting::HistoryFrom(_))).last();
        let from = match asked {
            Some(Setting::HistoryFrom(from)) => from.min(event),
            _ if opens => event,
            _ => return Ok(changes),
        };
        if opens || from != self.history_from() {
            authorize(role, &self.rules(), self.is_held, Operation::Open)?;
        }
        changes.push(Setting::HistoryFrom(from));
        Ok(changes)
    }

    /// The oldest event that a new or a former member can read after joining with event `joined`.
    pub(super) fn floor_after_joining(&self, record: &MemberRecord, joined: Seq) -> Seq {
        let from = self.history_from();
        match record.left {
            _ if self.rules().hides_history => joined,
            Some(left) if left.seq >= from => record.floor.min(from),
            _ => from,
        }
    }

    /// The rules for adding a former member. For one who would lose earlier events, the history is hidden.
    pub(super) fn rules_for_adding(&self, record: &MemberRecord) -> Rules {
        let hides_history = self.floor_after_joining(record, self.head.next()) > record.floor;
        Rules { hides_history, ..self.rules() }
    }

    /// Makes the inboxes learn the class again. They get it with a join, which every row of a large opened channel has.
    pub(crate) fn announce_class(&self, disk: Disk<'_>, outbox: &mut Outbox) -> Result<(), Fatal> {
        if self.is_large {
            self.dests().for_each(|dest| outbox.mark_size(dest, self.id, self.head));
            return Ok(());
        }
        let (members, _) = self.members.reached(disk, None, None)?; // a small channel has one page
        let now = Mark { seq: self.head, messages: self.messages };
        for member in self.members.all_given(disk, &members)? {
            outbox.mark_joined(self.dest_of(&member.user), self.id, member.number, now);
        }
        Ok(())
    }
}

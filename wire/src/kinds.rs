//! The rules of every kind of event: which attributes it may carry, and what erases it. The table in SPEC §5 is
//! generated from [`KINDS`] ([decision 0078](../../docs/decisions/0078-one-table-for-all-kinds-of-events.md)).

use crate::attributes::{
    APPLICATION_ATTRIBUTE_MIN, AttributesRef, FILES, HERE, MENTIONS, REPLY_TO, SILENT, SYSTEM, TARGET, THREAD,
};
use crate::event::EventKind;

/// The rules of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KindRules {
    /// The number on the wire.
    pub kind: EventKind,
    /// The name in the specification and in JSON.
    pub name: &'static str,
    /// The attributes that its events may have.
    pub carries: Carries,
    /// What erases the content of its events.
    pub erasure: Erasure,
}

/// The attributes that the events of a kind may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Carries {
    /// None. Only servers write these events.
    Nothing,
    /// Exactly one: [`TARGET`].
    Target,
    /// [`TARGET`], and perhaps [`MENTIONS`] of single members.
    TargetAndMentions,
    /// Any of [`THREAD`], [`REPLY_TO`], [`MENTIONS`], [`FILES`], [`SILENT`], [`SYSTEM`], [`HERE`] and those of the application.
    MessageAttributes,
}

/// What erases the content of an event, apart from retention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Erasure {
    /// Nothing. Such a kind has no attributes of the application, and the server checks its body.
    Never,
    /// An edit by the sender erases the body. A deletion by the sender or an admin also erases the attributes except
    /// [`THREAD`], and removes edits, reaction counts, files, pin, mentions and pending notifications.
    EditOrDeletion,
    /// The next edit or the deletion of its target.
    WithTarget,
    /// A new name, topic or avatar erases the previous one.
    Replacement,
}

/// All kinds that this version defines, by number.
pub const KINDS: [KindRules; 15] = {
    use Carries::{MessageAttributes, Nothing, Target, TargetAndMentions};
    use Erasure::{EditOrDeletion, Never, Replacement, WithTarget};
    const fn row(kind: EventKind, name: &'static str, carries: Carries, erasure: Erasure) -> KindRules {
        KindRules { kind, name, carries, erasure }
    }
    [
        row(EventKind::MESSAGE, "message", MessageAttributes, EditOrDeletion),
        row(EventKind::JOINED, "joined", Nothing, Never),
        row(EventKind::LEFT, "left", Nothing, Never),
        row(EventKind::EDIT, "edit", TargetAndMentions, WithTarget),
        row(EventKind::DELETE, "delete", Target, Never),
        row(EventKind::REACTION, "reaction", Target, Never),
        row(EventKind::SETTINGS, "settings", Nothing, Replacement),
        row(EventKind::ROLE, "role", Nothing, Never),
        row(EventKind::PIN, "pin", Target, Never),
        row(EventKind::CALL, "call", Nothing, Never),
        row(EventKind::ACCEPTED, "accepted", Nothing, Never),
        row(EventKind::CLOSED, "closed", Nothing, Never),
        row(EventKind::COMMIT, "commit", Nothing, Never),
        row(EventKind::DEVICES, "devices", Nothing, Never),
        row(EventKind::RELAY, "relay", Nothing, Never),
    ]
};

impl EventKind {
    /// The rules of this kind; `None` for the kinds of later versions.
    pub fn rules(self) -> Option<&'static KindRules> {
        KINDS.iter().find(|row| row.kind == self)
    }
}

impl KindRules {
    /// Whether a client may send an event of this kind with these attributes (SPEC W-KIND-1).
    pub fn accepts(&self, attributes: AttributesRef<'_>) -> bool {
        let mut ids = attributes.iter().map(|(id, _)| id);
        match self.carries {
            Carries::Nothing => false,
            Carries::Target => ids.eq([TARGET]),
            Carries::TargetAndMentions => {
                ids.filter(|id| *id != MENTIONS).eq([TARGET]) && !attributes.mentions_all()
            }
            Carries::MessageAttributes => ids.all(|id| {
                matches!(
                    id,
                    THREAD
                        | REPLY_TO
                        | MENTIONS
                        | FILES
                        | SILENT
                        | SYSTEM
                        | HERE
                        | APPLICATION_ATTRIBUTE_MIN..
                )
            }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kind_is_found_by_its_number() {
        assert!(KINDS.iter().all(|row| row.kind.rules() == Some(row)));
        assert_eq!(EventKind(u8::MAX).rules(), None);
    }

    #[test]
    fn every_attribute_that_users_choose_freely_can_be_erased() {
        for row in KINDS.iter().filter(|row| row.carries == Carries::MessageAttributes) {
            assert_ne!(row.erasure, Erasure::Never, "{}", row.name);
        }
    }
}

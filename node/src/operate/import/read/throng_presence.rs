//! `throng export` reads the members of a channel later than its head, so it may list some who had not yet joined. They must
//! not count as first members, who can read everything.

use std::collections::HashMap;

use anyhow::Result;

use crate::operate::import::report::Item;
use crate::operate::import::source::{Kind, PersonNo, Record, Source};

/// The memberships that follow from the events of a channel.
#[derive(Default)]
pub(super) struct Presence {
    /// Whether retention has left all events.
    is_whole: bool,
    last_time_us: Option<u64>,
    /// Whether each one who appears in them is a member at their end.
    is_present: HashMap<PersonNo, bool>,
}

impl Presence {
    pub(super) fn note(&mut self, kind: &str, record: &Record) {
        self.is_whole |= record.key == 1;
        self.last_time_us = Some(record.time_us);
        let is_present = self.is_present.entry(record.actor).or_insert(true);
        match kind {
            "joined" => *is_present = true,
            "left" => *is_present = false,
            _ => {}
        }
    }

    /// `people` has all members by their numbers.
    pub(super) fn correct(
        &self,
        source: &mut Source,
        chat: usize,
        people: &HashMap<u64, PersonNo>,
    ) -> Result<()> {
        let Some(time_us) = self.last_time_us else { return Ok(()) };
        let place = source.chats[chat].place;
        let mut people = Vec::from_iter(people.iter().map(|(number, person)| (*number, *person)));
        people.sort_unstable();
        let newest = people.iter().rposition(|(_, person)| self.is_present.contains_key(person));
        for (position, &(_, actor)) in people.iter().enumerate() {
            match self.is_present.get(&actor) {
                _ if !source.chats[chat].members.contains_key(&actor) => {}
                Some(true) => {}
                // Numbers rise, so this member has joined in the events that retention has dropped.
                None if Some(position) < newest => {}
                // This one may have, or may be new.
                None if !self.is_whole => {
                    let joined =
                        Record { place, kind: Kind::Join.into(), time_us, actor, ..Record::default() };
                    source.add(chat, &joined)?;
                }
                _ => {
                    source.chats[chat].members.remove(&actor);
                    source.report.leave_out(
                        Item::Membership,
                        place,
                        "it is newer than the export's last event",
                    )?;
                }
            }
        }
        Ok(())
    }
}

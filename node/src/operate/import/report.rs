//! Accounts for every record of the source: readers count what they find, and each such record later gets one fate.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs::File;
use std::io::{BufWriter, Write};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

/// A kind of record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Item {
    Person,
    Chat,
    Message,
    /// Someone has joined or left, or has another role.
    Membership,
    Reaction,
    Pin,
    File,
    Other,
}

impl Item {
    fn plural(self) -> &'static str {
        match self {
            Self::Person => "people",
            Self::Chat => "chats",
            Self::Message => "messages",
            Self::Membership => "memberships",
            Self::Reaction => "reactions",
            Self::Pin => "pins",
            Self::File => "files",
            Self::Other => "others",
        }
    }
}

/// The outcome for a record, with the reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fate {
    Imported,
    /// Imported, but not quite as it was.
    Changed(&'static str),
    LeftOut(&'static str),
}

/// Where a record is in the source.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct Place {
    /// The number that [`Report::file`] has given to the file.
    #[prost(uint32, tag = 1)]
    pub(super) file: u32,
    #[prost(uint32, tag = 2)]
    pub(super) line: u32,
}

#[derive(Default)]
pub(super) struct Report {
    files: Vec<String>,
    found: BTreeMap<Item, u64>,
    /// How many records had each fate, and the first of them.
    fates: BTreeMap<(Item, Fate), (u64, Place)>,
    /// Gets a line for each record that is changed or left out.
    list: Option<BufWriter<File>>,
}

impl Report {
    pub(super) fn new(list: Option<File>) -> Self {
        Self { list: list.map(BufWriter::new), ..Self::default() }
    }

    /// Gives a file of the source a number.
    pub(super) fn file(&mut self, name: &str) -> u32 {
        self.files.push(name.to_owned());
        self.files.len() as u32 - 1
    }

    pub(super) fn describe(&self, place: Place) -> String {
        format!("{:?}, line {}", self.files[place.file as usize], place.line)
    }

    /// Counts a record whose fate is still open.
    pub(super) fn find(&mut self, item: Item) {
        *self.found.entry(item).or_default() += 1;
    }

    /// Counts a record that goes no further.
    pub(super) fn leave_out(&mut self, item: Item, place: Place, reason: &'static str) -> Result<()> {
        self.find(item);
        self.settle(item, place, Fate::LeftOut(reason))
    }

    pub(super) fn settle(&mut self, item: Item, place: Place, fate: Fate) -> Result<()> {
        self.settle_with(item, place, fate, &[])
    }

    /// Also lists the name that the person had in the export, and that of their account.
    pub(super) fn settle_person(
        &mut self,
        place: Place,
        fate: Fate,
        name: &str,
        account: &str,
    ) -> Result<()> {
        self.settle_with(Item::Person, place, fate, &[("name", name), ("account", account)])
    }

    fn settle_with(&mut self, item: Item, place: Place, fate: Fate, fields: &[(&str, &str)]) -> Result<()> {
        self.fates.entry((item, fate)).or_insert((0, place)).0 += 1;
        let (Some(list), Fate::Changed(reason) | Fate::LeftOut(reason)) = (&mut self.list, fate) else {
            return Ok(());
        };
        let mut line = json!({
            "file": self.files[place.file as usize],
            "line": place.line,
            "kind": item.plural(),
            "imported": matches!(fate, Fate::Changed(_)),
            "reason": reason,
        });
        fields.iter().for_each(|&(field, text)| line[field] = Value::from(text));
        writeln!(list, "{line}").context("cannot write the --report")
    }

    /// Returns a table of the records, and their reasons.
    pub(super) fn finish(mut self) -> Result<String> {
        self.list.as_mut().map(Write::flush).transpose().context("cannot write the --report")?;
        let mut text = format!("{:12} {:>9} {:>9} {:>9}\n", "", "FOUND", "IMPORTED", "LEFT OUT");
        for (&item, &found) in &self.found {
            let count = |is_left_out: bool| -> u64 {
                let fates = self
                    .fates
                    .iter()
                    .filter(|((of, fate), _)| *of == item && matches!(fate, Fate::LeftOut(_)) == is_left_out);
                fates.map(|(_, (count, _))| count).sum()
            };
            let [imported, left_out] = [false, true].map(count);
            ensure!(
                imported + left_out == found,
                "{found} {} were found, and {} accounted for",
                item.plural(),
                imported + left_out
            );
            writeln!(text, "{:12} {found:>9} {imported:>9} {left_out:>9}", item.plural())?;
        }
        for (&(item, fate), &(count, place)) in &self.fates {
            let (verb, reason) = match fate {
                Fate::Imported => continue,
                Fate::Changed(reason) => ("changed", reason),
                Fate::LeftOut(reason) => ("left out", reason),
            };
            writeln!(
                text,
                "{} {verb}: {count}, {reason} (first in {})",
                item.plural(),
                self.describe(place)
            )?;
        }
        Ok(text)
    }
}

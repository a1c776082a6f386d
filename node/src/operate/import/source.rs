//! The form into which all readers turn their export: people and chats in memory, and the records of the chats on disk.

use std::collections::{BTreeMap, HashMap};

use anyhow::Result;
use throng_ops::import::Person;
use throng_wire::frame::{ChannelClass, Role};
use throng_wire::{ChannelId, ChannelSettings, Tenant};

use super::report::{Fate, Item, Place, Report};
use super::spool::{Span, Spool};

/// The position of a person in [`Source::people`].
pub(super) type PersonNo = u32;

pub(super) struct Source {
    pub(super) tenant: Tenant,
    /// A person without a name has no account, and keeps their id.
    pub(super) people: Vec<(Person, Place)>,
    numbers: HashMap<String, PersonNo>,
    pub(super) chats: Vec<Chat>,
    pub(super) records: Spool,
    pub(super) report: Report,
}

pub(super) struct Chat {
    pub(super) place: Place,
    pub(super) fate: Fate,
    /// That of a direct chat follows from its members.
    pub(super) id: ChannelId,
    pub(super) class: ChannelClass,
    /// As they are now, except that `hides_history` and `history_from` are as they were at first.
    pub(super) settings: ChannelSettings,
    /// Unix microseconds, if known.
    pub(super) created_us: Option<u64>,
    /// Whether the records have all changes of roles.
    pub(super) has_roles: bool,
    /// The present members.
    pub(super) members: BTreeMap<PersonNo, Role>,
    pub(super) records: Vec<Indexed>,
}

/// The facts about a record that are needed before the chat is read in order.
#[derive(Clone, Copy)]
pub(super) struct Indexed {
    pub(super) time_us: u64,
    pub(super) kind: Kind,
    pub(super) actor: PersonNo,
    /// The key of the first message of its thread, or 0.
    pub(super) thread: u64,
    pub(super) span: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub(super) enum Kind {
    Message = 0,
    /// A message that was deleted. It is needed only if it began a thread.
    Deleted = 1,
    Reaction = 2,
    Pin = 3,
    Join = 4,
    Leave = 5,
    Role = 6,
    /// From here on, the history is hidden from those who join.
    Hide = 7,
    /// From here on, those who join cannot read the records whose keys are below `target`.
    HideEarlier = 8,
}

impl Kind {
    pub(super) fn item(self) -> Item {
        match self {
            Self::Message | Self::Deleted => Item::Message,
            Self::Reaction => Item::Reaction,
            Self::Pin => Item::Pin,
            Self::Join | Self::Leave | Self::Role => Item::Membership,
            Self::Hide | Self::HideEarlier => Item::Other,
        }
    }

    /// Whether it changes what those who join can read.
    pub(super) fn hides(self) -> bool {
        matches!(self, Self::Hide | Self::HideEarlier)
    }
}

#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct Record {
    #[prost(message, required, tag = 1)]
    pub(super) place: Place,
    #[prost(enumeration = "Kind", tag = 2)]
    pub(super) kind: i32,
    /// Unix microseconds. Records with the same time keep their order.
    #[prost(uint64, tag = 3)]
    pub(super) time_us: u64,
    #[prost(uint32, tag = 4)]
    pub(super) actor: PersonNo,
    /// Identifies a message in its chat. It is never 0.
    #[prost(uint64, tag = 5)]
    pub(super) key: u64,
    /// The key of the message that is reacted to or pinned, or that began this message's thread; otherwise 0.
    #[prost(uint64, tag = 6)]
    pub(super) target: u64,
    /// The key of the message that this one quotes, or 0.
    #[prost(uint64, tag = 7)]
    pub(super) quote: u64,
    /// A text with the placeholders of [`super::text`], an emoji, other content, or the wire's `Standing`.
    #[prost(bytes = "vec", tag = 8)]
    pub(super) body: Vec<u8>,
    #[prost(uint32, repeated, tag = 9)]
    pub(super) mentions: Vec<PersonNo>,
    #[prost(bool, tag = 10)]
    pub(super) mentions_all: bool,
    #[prost(bool, tag = 11)]
    pub(super) is_also_in_chat: bool,
    #[prost(bool, tag = 12)]
    pub(super) is_edited: bool,
    #[prost(bool, tag = 13)]
    pub(super) is_notice: bool,
    /// Takes a reaction, a pin or the hiding of history back.
    #[prost(bool, tag = 14)]
    pub(super) is_undone: bool,
    /// Attributes that are copied, in their encoded form.
    #[prost(bytes = "vec", tag = 15)]
    pub(super) attributes: Vec<u8>,
    #[prost(message, repeated, tag = 16)]
    pub(super) files: Vec<Attachment>,
}

#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct Attachment {
    #[prost(string, tag = 1)]
    pub(super) name: String,
    /// Its name in the archive, which may lack it.
    #[prost(string, tag = 2)]
    pub(super) entry: String,
    /// Where it can be fetched, if the archive lacks it. This may contain a token.
    #[prost(string, tag = 3)]
    pub(super) url: String,
    /// An address that readers may see.
    #[prost(string, tag = 4)]
    pub(super) link: String,
    #[prost(uint64, optional, tag = 5)]
    pub(super) size: Option<u64>,
    /// The description that it had in Throng, in its encoded form.
    #[prost(bytes = "vec", optional, tag = 6)]
    pub(super) description: Option<Vec<u8>>,
    /// In hexadecimal, if the export states it.
    #[prost(string, tag = 7)]
    pub(super) sha256: String,
}

impl Source {
    pub(super) fn new(report: Report) -> Result<Self> {
        let records = Spool::new()?;
        Ok(Self {
            tenant: Tenant(0),
            people: Vec::new(),
            numbers: HashMap::new(),
            chats: Vec::new(),
            records,
            report,
        })
    }

    /// Returns the person who has this id in the export.
    pub(super) fn known(&self, id: &str) -> Option<PersonNo> {
        self.numbers.get(id).copied()
    }

    /// Returns that person, and adds them if they are not known.
    pub(super) fn person(&mut self, id: &str, place: Place, new: impl FnOnce() -> Person) -> PersonNo {
        self.known(id).unwrap_or_else(|| {
            let number = self.people.len() as PersonNo;
            self.report.find(Item::Person);
            self.people.push((new(), place));
            self.numbers.insert(id.to_owned(), number);
            number
        })
    }

    /// Adds a chat, and returns its position.
    pub(super) fn add_chat(&mut self, chat: Chat) -> usize {
        self.report.find(Item::Chat);
        self.chats.push(chat);
        self.chats.len() - 1
    }

    pub(super) fn add(&mut self, chat: usize, record: &Record) -> Result<()> {
        let kind = record.kind();
        self.report.find(kind.item());
        record.files.iter().for_each(|_| self.report.find(Item::File));
        let thread = if kind == Kind::Message { record.target } else { 0 };
        let span = self.records.push(record)?;
        self.chats[chat].records.push(Indexed {
            time_us: record.time_us,
            kind,
            actor: record.actor,
            thread,
            span,
        });
        Ok(())
    }

    /// For systems whose groups need no owner: takes former staff out of all groups, and gives each group an owner who can log in.
    pub(super) fn appoint_owners(&mut self) {
        let person = |number: &PersonNo| &self.people[*number as usize].0;
        let first_colleague = (0..self.people.len() as PersonNo).find(|number| {
            matches!(person(number), Person { is_bot: false, is_disabled: false, is_guest: false, .. })
        });
        for chat in self.chats.iter_mut().filter(|chat| chat.class != ChannelClass::Direct) {
            chat.members.retain(|number, _| !person(number).is_disabled && !person(number).is_bot);
            chat.members
                .iter_mut()
                .filter(|(number, _)| person(number).is_guest)
                .for_each(|(_, role)| *role = Role::Member);
            let colleagues = chat.members.iter_mut().filter(|(number, _)| !person(number).is_guest);
            if let Some((_, role)) = colleagues.rev().max_by_key(|(_, role)| **role) {
                *role = Role::Owner;
            } else if let Some(number) = first_colleague
                && chat.class == ChannelClass::Open
                && !chat.records.is_empty()
            {
                // The directory has no groups without members, so no one would find its history.
                chat.members.insert(number, Role::Owner);
                chat.fate =
                    Fate::Changed("no colleague is left in it, so the export's first one is its owner");
            }
        }
    }

    /// Turns a conversation of a few people into a chat. A group has the names of its members, and keeps its history from newcomers.
    pub(super) fn conversation(&self, id: ChannelId, members: &[PersonNo], place: Place) -> Chat {
        let mut chat = Chat::new(id, ChannelClass::Direct, place);
        chat.members = members.iter().map(|number| (*number, Role::Member)).collect();
        if chat.members.len() > 2 {
            let names =
                chat.members.keys().map(|number| self.people[*number as usize].0.display_name.as_str());
            chat.settings.name = Vec::from_iter(names).join(", ").into();
            chat.settings.rules.hides_history = true;
            chat.class = ChannelClass::Group;
        }
        chat
    }
}

impl Chat {
    pub(super) fn new(id: ChannelId, class: ChannelClass, place: Place) -> Self {
        let settings =
            ChannelSettings { is_listed: class == ChannelClass::Open, ..ChannelSettings::default() };
        Self {
            place,
            fate: Fate::Imported,
            id,
            class,
            settings,
            created_us: None,
            has_roles: false,
            members: BTreeMap::new(),
            records: Vec::new(),
        }
    }

    /// Makes an open group private, because not everyone could see its team.
    pub(super) fn keep_to_its_team(&mut self) {
        self.class = ChannelClass::Group;
        self.settings.is_listed = false;
        self.fate = Fate::Changed("it was open only to one of several teams, so it is private");
    }
}

/// Returns the id of a group, from a text that identifies it in its system.
pub(super) fn group_id(source: &str) -> ChannelId {
    let digest = ring::digest::digest(&ring::digest::SHA256, source.as_bytes());
    ChannelId::group(digest.as_ref()[..16].try_into().expect("a digest has 32 bytes"))
}

//! Plans messages, and the reactions and pins that are about them, within the limits of the protocol.

use std::collections::{BTreeSet, HashMap};

use anyhow::Result;
use bytes::Bytes;
use throng_wire::attributes::EVERYONE;
use throng_wire::emoji::is_same;
use throng_wire::limits::{FILES_MAX, MEMBER_EMOJI_MAX, MESSAGE_EMOJI_MAX, PINS_MAX};
use throng_wire::{Attributes, AttributesRef, Content, EventKind, MemberNo, Reaction, Seq, UserId};

use super::Planner;
use crate::operate::import::report::{Fate, Item};
use crate::operate::import::source::{Attachment, Kind, Record};
use crate::operate::import::text;

/// Ten photos leave room for so many mentions among the attributes of their message.
const MENTIONS_WITH_FILES_MAX: usize = 20;

const NO_MESSAGE: Fate = Fate::LeftOut("its message is not imported");

/// The messages of a chat by their keys.
#[derive(Default)]
pub(super) struct Messages {
    all: HashMap<u64, Posted>,
    /// The emoji of each message that has any, with the members who have chosen them.
    reactions: HashMap<Seq, Vec<(String, BTreeSet<MemberNo>)>>,
    pins: BTreeSet<Seq>,
    /// The authors of the deleted messages that wait for their first reply: only a thread outlives its first message.
    to_delete: HashMap<Seq, UserId>,
}

#[derive(Clone, Copy)]
struct Posted {
    seq: Seq,
    /// The first message of its thread, or itself.
    first: Seq,
    is_deleted: bool,
}

impl Planner<'_> {
    pub(super) fn message(&mut self, record: &Record, user: UserId) -> Result<Fate> {
        let is_deleted = record.kind() == Kind::Deleted;
        if self.messages.all.contains_key(&record.key) {
            return Ok(Fate::LeftOut("the export has it twice"));
        } else if is_deleted && !self.threads.contains(&record.key) {
            return Ok(Fate::LeftOut("it was deleted"));
        }
        let (mut body, files) = self.contents(record)?;
        if body.is_empty()
            && files.is_empty()
            && record.attributes.is_empty()
            && !self.threads.contains(&record.key)
        {
            return Ok(Fate::LeftOut("it has no text and no file"));
        }
        let mut fate = Fate::Imported;
        let mut attributes = Attributes::from(AttributesRef::decode(&record.attributes)?);
        let third = self.pair.is_some_and(|pair| !pair.contains(&user));
        let user = self.pair.filter(|_| third).map_or(user, |pair| pair[0]);
        if third {
            body.splice(
                ..0,
                format!("{}: ", self.context.directory.name(record.actor).unwrap_or_default()).into_bytes(),
            );
            fate = Fate::Changed("a third party has sent it in a direct chat, so it is a notice");
        }
        if third || record.is_notice {
            attributes = attributes.with_system()?;
        }
        let member = self.members.join(&mut self.events, user)?;
        let known = |key| self.messages.all.get(&key).filter(|it| it.first >= member.floor);
        let thread = known(record.target).map(|it| it.first).filter(|_| !is_deleted);
        attributes = match thread {
            Some(first) if record.is_also_in_chat => attributes.with_thread_and_chat(first)?,
            Some(first) => attributes.with_thread(first)?,
            None if record.target != 0 && !is_deleted => {
                fate = Fate::Changed("the first message of its thread is missing, so it is in the chat");
                attributes
            }
            None => attributes,
        };
        if let Some(quoted) = known(record.quote) {
            attributes = attributes.with_reply_to(quoted.seq)?;
        }
        let attributes = attributes.with_mentions(&self.mentions(record, files.len(), &attributes))?;
        let is_edited = record.is_edited && !third && !record.is_notice;
        let (seq, count) = self.push_parts((member.number, user), (&attributes, &body, &files), is_edited)?;
        self.messages.all.insert(record.key, Posted { seq, first: thread.unwrap_or(seq), is_deleted });
        if is_deleted {
            self.messages.to_delete.insert(seq, user);
        } else if let Some((first, author)) =
            thread.and_then(|first| self.messages.to_delete.remove_entry(&first))
        {
            let deleter =
                self.members.present(&author).filter(|author| author.floor <= first).unwrap_or(member);
            self.events.push(deleter.number, about(EventKind::DELETE, first, Bytes::new())?)?;
        }
        Ok(if count > 1 {
            Fate::Changed("it is too long or has too many files, so it is several messages")
        } else {
            fate
        })
    }

    /// Returns the body and the files that can be uploaded. The text names each of the others.
    fn contents(&mut self, record: &Record) -> Result<(Vec<u8>, Vec<Attachment>)> {
        let named = |text| text::with_names(text, |person| self.context.directory.name(person)).into_bytes();
        let mut body = str::from_utf8(&record.body).map_or_else(|_| record.body.clone(), named);
        let mut files = Vec::new();
        for file in &record.files {
            let fate = self.context.files.check(file)?;
            self.fates.push((Item::File, record.place, fate));
            let is_named = !file.link.is_empty() && String::from_utf8_lossy(&body).contains(&file.link);
            if fate == Fate::Imported {
                files.push(file.clone());
            } else if !is_named {
                let line =
                    format!("{}📎 {} {}", if body.is_empty() { "" } else { "\n" }, file.name, file.link);
                body.extend(text::cleaned(line.trim_end()).bytes());
            }
        }
        Ok((body, files))
    }

    fn mentions(&self, record: &Record, files: usize, attributes: &Attributes) -> Vec<MemberNo> {
        let members = record
            .mentions
            .iter()
            .filter_map(|person| self.members.present(&self.context.directory.user(*person)));
        let all = BTreeSet::from_iter(
            members.map(|member| member.number).chain(record.mentions_all.then_some(EVERYONE)),
        );
        let has_many_files =
            files > FILES_MAX / 2 && record.files.iter().any(|file| file.description.is_none());
        let most = if has_many_files { MENTIONS_WITH_FILES_MAX } else { attributes.as_ref().mentions_max() };
        all.into_iter().take(most).collect()
    }

    /// Returns the number of the first message, and how many it took.
    fn push_parts(
        &mut self,
        sender: (MemberNo, UserId),
        (attributes, body, files): (&Attributes, &[u8], &[Attachment]),
        is_edited: bool,
    ) -> Result<(Seq, usize)> {
        let body_max = self.context.limits.body_max;
        let bodies = match str::from_utf8(body) {
            Ok(text) => Vec::from_iter(text::parts(text, body_max).into_iter().map(str::as_bytes)),
            Err(_) => Vec::from_iter(body.chunks(body_max)),
        };
        let mut files = files.chunks(FILES_MAX);
        let first = self.events.head().next();
        let count = bodies.len().max(files.len());
        for number in 0..count {
            let body = Bytes::copy_from_slice(bodies.get(number).copied().unwrap_or_default());
            let message =
                Content { kind: EventKind::MESSAGE, attributes: attributes.clone(), body: body.clone() };
            let seq = self.events.push_with_files(sender, message, files.next().unwrap_or_default())?;
            // The earlier texts are unknown. This edit only leaves the mark.
            if is_edited && number == 0 {
                self.events.push(sender.0, about(EventKind::EDIT, seq, body)?)?;
            }
        }
        Ok((first, count))
    }

    /// Returns the message that a record is about, and its actor, if both are in the chat.
    fn target(&mut self, record: &Record, user: UserId) -> Result<Option<(Seq, MemberNo)>> {
        let message = self.messages.all.get(&record.target).filter(|it| !it.is_deleted).map(|it| it.seq);
        let Some(seq) = message.filter(|_| self.pair.is_none_or(|pair| pair.contains(&user))) else {
            return Ok(None);
        };
        let member = self.members.join(&mut self.events, user)?;
        Ok((member.floor <= seq).then_some((seq, member.number)))
    }

    pub(super) fn reaction(&mut self, record: &Record, user: UserId) -> Result<Fate> {
        let reaction = Reaction { is_added: !record.is_undone, emoji: str::from_utf8(&record.body)? };
        if Reaction::decode(&reaction.encode()).is_err() {
            return Ok(Fate::LeftOut("it is not an emoji"));
        }
        let Some((seq, member)) = self.target(record, user)? else { return Ok(NO_MESSAGE) };
        let all = self.messages.reactions.entry(seq).or_default();
        let at = all.iter().position(|(emoji, _)| is_same(emoji, reaction.emoji));
        let own = all.iter().filter(|(_, members)| members.contains(&member)).count();
        match at {
            _ if reaction.is_added == at.is_some_and(|at| all[at].1.contains(&member)) => {
                return Ok(Fate::LeftOut("it changes nothing"));
            }
            Some(at) if !reaction.is_added => drop(all[at].1.remove(&member)),
            Some(at) if own < MEMBER_EMOJI_MAX => drop(all[at].1.insert(member)),
            None if own < MEMBER_EMOJI_MAX && all.len() < MESSAGE_EMOJI_MAX => {
                all.push((reaction.emoji.to_owned(), [member].into()))
            }
            _ => return Ok(Fate::LeftOut("a message has up to 32 emoji, and 8 of each person")),
        }
        all.retain(|(_, members)| !members.is_empty());
        self.events.push(member, Content::reaction(seq, reaction)).map(|_| Fate::Imported)
    }

    pub(super) fn pin(&mut self, record: &Record, user: UserId) -> Result<Fate> {
        let Some((seq, member)) = self.target(record, user)? else { return Ok(NO_MESSAGE) };
        let pins = &mut self.messages.pins;
        if !record.is_undone && pins.len() >= PINS_MAX {
            return Ok(Fate::LeftOut("a chat has up to 50 pins"));
        }
        if !if record.is_undone { pins.remove(&seq) } else { pins.insert(seq) } {
            return Ok(Fate::LeftOut("it changes nothing"));
        }
        let body = vec![u8::from(!record.is_undone)].into();
        self.events.push(member, about(EventKind::PIN, seq, body)?).map(|_| Fate::Imported)
    }
}

fn about(kind: EventKind, message: Seq, body: Bytes) -> Result<Content> {
    Ok(Content { kind, attributes: Attributes::NONE.with_target(message)?, body })
}

//! The values of the attributes that the protocol defines (SPEC W-ATT-5).

use bytes::BytesMut;

use super::{
    Attributes, AttributesError, AttributesRef, FILES, HERE, MENTIONS, REPLY_TO, SILENT, SYSTEM, TARGET,
    THREAD, files,
};
use crate::cause::Cause;
use crate::ids::{MemberNo, Seq};
use crate::limits::{MENTIONS_HERE_MAX, MENTIONS_MAX};
use crate::varint;

/// The member number that stands for everyone in a list of mentions.
pub const EVERYONE: MemberNo = MemberNo(0);

impl AttributesRef<'_> {
    /// The event that an edit, a deletion or a reaction changes.
    pub fn target(self) -> Option<Seq> {
        self.get(TARGET).and_then(|value| read_seq(value).ok())
    }

    /// The first message of the thread that a message belongs to.
    pub fn thread(self) -> Option<Seq> {
        self.get(THREAD).and_then(|value| read_thread(value).ok()).map(|(first, _)| first)
    }

    /// Whether the message is a reply that its sender has not also sent to the chat (SPEC W-THR-3).
    pub fn is_only_in_thread(self) -> bool {
        !self.is_empty() && self.get(THREAD).is_some_and(|value| matches!(read_thread(value), Ok((_, false))))
    }

    /// The event that a message answers.
    pub fn reply_to(self) -> Option<Seq> {
        self.get(REPLY_TO).and_then(|value| read_seq(value).ok())
    }

    /// Whether they name another event by its number, which a restore may give to a new one (SPEC W-RST-4).
    pub fn names_event(self) -> bool {
        [TARGET, REPLY_TO, THREAD].iter().any(|id| self.get(*id).is_some())
    }

    /// The mentioned members in rising order; [`EVERYONE`] stands for all of them. Empty if there are none.
    pub fn mentions(self) -> Vec<MemberNo> {
        self.get(MENTIONS).and_then(|value| self.read_mentions(value).ok()).unwrap_or_default()
    }

    /// Whether the message mentions the members who were online.
    pub fn is_here(self) -> bool {
        self.get(HERE).is_some()
    }

    /// How many members the message may mention.
    pub fn mentions_max(self) -> usize {
        if self.is_here() { MENTIONS_HERE_MAX } else { MENTIONS_MAX }
    }

    /// Whether the mentions include [`EVERYONE`], which comes first.
    pub fn mentions_all(self) -> bool {
        self.get(MENTIONS).is_some_and(|value| value.first() == Some(&0))
    }

    /// Whether the message causes no push notification.
    pub fn is_silent(self) -> bool {
        self.get(SILENT).is_some()
    }

    /// Checks the values of the protocol's attributes. Those of the application may have any value.
    ///
    /// # Errors
    /// Why a server refuses the send.
    pub(crate) fn check_values(self) -> Result<(), Cause> {
        self.iter().try_for_each(|(id, value)| match id {
            TARGET | REPLY_TO => read_seq(value).map(drop),
            THREAD => read_thread(value).map(drop),
            MENTIONS => self.read_mentions(value).map(drop),
            FILES => files::check(value),
            SILENT | SYSTEM | HERE if !value.is_empty() => Err(Cause::Kind),
            HERE if self.is_only_in_thread() => Err(Cause::HereInThread),
            _ => Ok(()),
        })
    }

    fn read_mentions(self, mut value: &[u8]) -> Result<Vec<MemberNo>, Cause> {
        let most = self.mentions_max();
        let mut members: Vec<MemberNo> = Vec::new();
        while !value.is_empty() {
            let member = varint::decode(&mut value).ok().and_then(|member| u32::try_from(member).ok());
            let member = MemberNo(member.ok_or(Cause::Mentions)?);
            if members.last().is_some_and(|&last| last >= member) {
                return Err(Cause::Mentions);
            }
            if members.len() == most {
                return Err(Cause::TooManyMentions);
            }
            members.push(member);
        }
        if members.is_empty() { Err(Cause::Mentions) } else { Ok(members) }
    }
}

impl Attributes {
    /// These attributes with the target of an edit, a deletion or a reaction.
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long, or have a target.
    pub fn with_target(&self, target: Seq) -> Result<Self, AttributesError> {
        self.with(TARGET, &seq_value(target))
    }

    /// These attributes with the first message of the thread that the message belongs to.
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long, or name a thread.
    pub fn with_thread(&self, first: Seq) -> Result<Self, AttributesError> {
        self.with(THREAD, &seq_value(first))
    }

    /// Like [`Self::with_thread`], for a reply that is also a message of the chat.
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long, or name a thread.
    pub fn with_thread_and_chat(&self, first: Seq) -> Result<Self, AttributesError> {
        self.with(THREAD, &[&seq_value(first)[..], &[1]].concat())
    }

    /// These attributes with the event that the message answers.
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long, or name such an event.
    pub fn with_reply_to(&self, event: Seq) -> Result<Self, AttributesError> {
        self.with(REPLY_TO, &seq_value(event))
    }

    /// These attributes with further mentions, in any order. [`EVERYONE`] mentions all members.
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long.
    pub fn with_mentions(&self, members: &[MemberNo]) -> Result<Self, AttributesError> {
        if members.is_empty() {
            return Ok(self.clone());
        }
        let mut members = [&self.as_ref().mentions(), members].concat();
        members.sort_unstable();
        members.dedup();
        let mut value = BytesMut::new();
        members.iter().for_each(|member| varint::encode(member.0.into(), &mut value));
        Self::new(self.as_ref().iter().filter(|(id, _)| *id != MENTIONS).chain([(MENTIONS, &value[..])]))
    }

    /// These attributes for a message that causes no push notification (SPEC W-ATT-6).
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long, or are silent already.
    pub fn with_silent(&self) -> Result<Self, AttributesError> {
        self.with(SILENT, &[])
    }

    /// These attributes for a system message (SPEC W-ATT-7).
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long, or have this one already.
    pub fn with_system(&self) -> Result<Self, AttributesError> {
        self.with(SYSTEM, &[])
    }

    /// These attributes for a message that mentions the members who are online (SPEC W-ATT-8).
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long, or have this one already.
    pub fn with_here(&self) -> Result<Self, AttributesError> {
        self.with(HERE, &[])
    }

    pub(super) fn with(&self, id: u16, value: &[u8]) -> Result<Self, AttributesError> {
        Self::new(self.as_ref().iter().chain([(id, value)]))
    }
}

/// An application may name any number. The largest that fits is not that of a message either.
fn seq_value(seq: Seq) -> BytesMut {
    let mut value = BytesMut::new();
    varint::encode(seq.0.min(varint::MAX), &mut value);
    value
}

/// Reads the number of an event, which is at least 1.
fn read_seq(mut value: &[u8]) -> Result<Seq, Cause> {
    match varint::decode(&mut value) {
        Ok(seq @ 1..) if value.is_empty() => Ok(Seq(seq)),
        _ => Err(Cause::EventNumber),
    }
}

/// Reads the first message of a thread, and whether the reply is also in the chat.
fn read_thread(mut value: &[u8]) -> Result<(Seq, bool), Cause> {
    match (varint::decode(&mut value), value) {
        (Ok(first @ 1..), [] | [1]) => Ok((Seq(first), !value.is_empty())),
        _ => Err(Cause::EventNumber),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(id: u16, value: &[u8]) -> Result<(), Cause> {
        Attributes::new([(id, value)]).expect("short").as_ref().check_values()
    }

    #[test]
    fn values_round_trip() {
        let attributes = Attributes::NONE.with_target(Seq(300)).expect("short");
        let attributes = attributes.with_reply_to(Seq(1)).expect("short").with_thread(Seq(2)).expect("short");
        let attributes = attributes.with_mentions(&[MemberNo(70), EVERYONE, MemberNo(70)]).expect("short");
        let read = attributes.as_ref();
        assert_eq!(
            (read.target(), read.reply_to(), read.thread()),
            (Some(Seq(300)), Some(Seq(1)), Some(Seq(2)))
        );
        assert_eq!(read.mentions(), [EVERYONE, MemberNo(70)]);
        assert!(read.mentions_all() && !Attributes::NONE.as_ref().mentions_all());
        assert_eq!(read.check_values(), Ok(()));
        assert_eq!(attributes.with_target(Seq(1)), Err(AttributesError::Repeated(TARGET)));
    }

    #[test]
    fn values_of_another_form_are_refused() {
        // SPEC W-ATT-5: missing, zero, not the shortest form, followed by more.
        for value in [&[][..], &[0], &[0x40, 1], &[1, 2]] {
            assert_eq!(check(TARGET, value), Err(Cause::EventNumber), "{value:?}");
            assert_eq!(check(THREAD, value), Err(Cause::EventNumber), "{value:?}");
            assert_eq!(check(REPLY_TO, value), Err(Cause::EventNumber), "{value:?}");
        }
        assert_eq!((check(SILENT, &[]), check(SILENT, &[1])), (Ok(()), Err(Cause::Kind)));
        // None, falling, repeated, cut off, above 2³² − 1.
        for value in [&[][..], &[2, 1], &[1, 1], &[0x40], &[0xc0, 0, 0, 1, 0, 0, 0, 0]] {
            assert_eq!(check(MENTIONS, value), Err(Cause::Mentions), "{value:?}");
        }
        let members: Vec<u8> = (0..=MENTIONS_MAX as u8).collect();
        assert_eq!(check(MENTIONS, &members), Err(Cause::TooManyMentions));
        assert_eq!(check(MENTIONS, &members[1..]), Ok(()));
    }
}

//! The settings of a channel at apply. Every change is an event with the new values, and one row has all of them.
//! A new name, topic or avatar erases the previous one from its event (SPEC W-SET-10).

use bytes::Bytes;
use throng_wire::cause::Cause;
use throng_wire::event::EventKind;
use throng_wire::frame::ChannelClass;
use throng_wire::ids::{BlobId, MemberNo, Seq, ServerTs};
use throng_wire::{Attributes, AttributesRef, ChannelSettings, Rules, Setting};

use super::rights::{Operation, authorize};
use super::{Channel, MemberRecord};
use crate::codec::{Corrupt, Reader, put_var};
use crate::entry::Configure;
use crate::fatal::Fatal;
use crate::outcome::{FrozenTarget, Outcome, Purpose};
use crate::state::HistoryRead;
use crate::state::keys::Replica;

/// First byte of the row.
const ROW_VERSION: u8 = 1;

/// Number of texts: name, topic and avatar. They have the first ids.
const TEXTS: usize = 3;

/// The settings of a channel, and whether their row must be written.
#[derive(Clone, Debug, Default)]
pub(super) struct Settings {
    /// `None` if all have their default value, as in most channels. Then there is no row.
    row: Option<Box<Row>>,
    pub(super) is_dirty: bool,
}

#[derive(Clone, Debug, Default)]
struct Row {
    values: ChannelSettings,
    /// The event that has set each text; 0 if none has.
    set_by: [Seq; TEXTS],
}

impl Settings {
    /// Default settings, in place of others.
    pub(super) fn erased() -> Self {
        Self { row: None, is_dirty: true }
    }

    fn changed(row: Row) -> Self {
        Self { row: (row.values != ChannelSettings::default()).then(|| Box::new(row)), is_dirty: true }
    }

    /// The blob that the avatar names.
    pub(super) fn photo(&self) -> Option<BlobId> {
        Setting::photo_in(&self.row.as_ref()?.values.avatar)
    }

    /// The settings that are not the default.
    pub(super) fn write(&self) -> Attributes {
        self.row.as_ref().map_or(Attributes::NONE, |row| row.values.write())
    }

    /// Whether the channel has a row of settings.
    pub(super) fn has_row(&self) -> bool {
        self.row.is_some()
    }

    /// Appends the row.
    pub(super) fn encode(&self, out: &mut impl bytes::BufMut) {
        out.put_u8(ROW_VERSION);
        let set_by = self.row.as_ref().map(|row| row.set_by).unwrap_or_default();
        set_by.iter().for_each(|seq| put_var(out, seq.0));
        out.put_slice(self.write().as_ref().as_bytes());
    }

    /// Reads the row.
    pub(super) fn decode(bytes: &[u8]) -> Result<Self, Corrupt> {
        let mut reader = Reader::new(bytes);
        let mut row = Row::default();
        if reader.u8("settings.version")? != ROW_VERSION {
            return Err(Corrupt("settings.version"));
        }
        for seq in &mut row.set_by {
            *seq = Seq(reader.var("settings.event")?);
        }
        let settings = AttributesRef::decode(&bytes[reader.position()..]).map_err(|_| Corrupt("settings"))?;
        for setting in Setting::read_all(settings).map_err(|_| Corrupt("settings.value"))? {
            row.values.set(&setting);
        }
        Ok(Self { row: Some(Box::new(row)), is_dirty: false })
    }

    /// Approximate memory used by the settings.
    pub(super) fn bytes(&self) -> usize {
        let texts = |values: &ChannelSettings| values.name.len() + values.topic.len() + values.avatar.len();
        self.row.as_ref().map_or(0, |row| size_of::<Row>() + texts(&row.values))
    }
}

impl Channel {
    /// What members may do.
    pub(super) fn rules(&self) -> Rules {
        self.settings.row.as_ref().map_or(Rules::DEFAULT, |row| row.values.rules)
    }

    /// The settings; `None` if all have their default value.
    pub(super) fn setting_values(&self) -> Option<&ChannelSettings> {
        self.settings.row.as_ref().map(|row| &row.values)
    }

    /// The settings that are not the default.
    pub(crate) fn settings(&self) -> Attributes {
        self.settings.write()
    }

    /// The blob that the avatar names.
    pub(crate) fn photo(&self) -> Option<BlobId> {
        self.settings.photo()
    }

    /// Invitation links that were made before this event are revoked.
    pub(super) fn invitations_from(&self) -> Seq {
        self.settings.row.as_ref().map_or(Seq(0), |row| row.values.invitations_from)
    }

    /// Whether an event of this kind may change what the directory shows of the channel.
    pub(crate) fn changes_summary(&self, kind: EventKind) -> bool {
        match kind {
            EventKind::SETTINGS | EventKind::CLOSED => self.class == ChannelClass::Open,
            EventKind::JOINED | EventKind::LEFT | EventKind::ACCEPTED => {
                self.settings.row.as_ref().is_some_and(|row| row.values.is_listed)
            }
            _ => false,
        }
    }

    /// Applies CONFIGURE. Settings that already have the requested value are not part of the event, and without any
    /// change there is no event.
    pub(crate) fn configure(
        &mut self,
        state: &impl HistoryRead,
        replica: Replica,
        ts: ServerTs,
        configure: &Configure,
        is_photo_pending: bool,
    ) -> Result<Outcome, Fatal> {
        let Some(member) = self.members.find_present((state, replica), &configure.user)? else {
            return Ok(Outcome::Refused(Cause::NotMember));
        };
        self.configure_as(state, replica, (&member, ts), configure, is_photo_pending)
    }

    pub(super) fn configure_as(
        &mut self,
        state: &impl HistoryRead,
        replica: Replica,
        (member, ts): (&MemberRecord, ServerTs),
        configure: &Configure,
        is_photo_pending: bool,
    ) -> Result<Outcome, Fatal> {
        let actor = member.number;
        let mut changes = match self.may_configure(member, self.time(ts), configure) {
            Ok(allowed) => allowed,
            Err(cause) => return Ok(Outcome::Refused(cause)),
        };
        let mut row = self.settings.row.as_deref().cloned().unwrap_or_default();
        let before = row.values.write();
        changes.retain(|setting| row.values.set(setting));
        if changes.is_empty() {
            return self.outcome((state, replica), actor);
        }
        let photo = Setting::photo_in(&row.values.avatar);
        if photo.is_some() && photo != self.photo() && !is_photo_pending {
            return Ok(Outcome::Refused(Cause::NoUpload)); // SPEC W-SET-11
        }
        let changes = Setting::write_all(&changes).expect("a part of the request");
        let replaces = |id| changes.as_ref().get(id).is_some() && before.as_ref().get(id).is_some();
        if self.is_held && (1..=TEXTS as u16).any(replaces) {
            return Ok(Outcome::Refused(Cause::Held)); // like an edit: the old text must not be erased
        }
        let mut erased = Vec::new();
        for (id, earlier) in
            (1..).zip(row.set_by).filter(|(id, earlier)| replaces(*id) && *earlier >= self.floor)
        {
            match self.pointer_at(state, replica, earlier)?.map(|pointer| pointer.location) {
                None => erased.push((id, earlier)),
                Some(None) => {}
                Some(Some(_)) => {
                    return Ok(Outcome::Frozen(FrozenTarget {
                        channel: self.id,
                        seq: earlier,
                        purpose: Purpose::Change,
                    }));
                }
            }
        }
        let body = Bytes::copy_from_slice(changes.as_ref().as_bytes());
        let seq = self.append_salted(ts, EventKind::SETTINGS, actor, body, configure.salt);
        for (_, set_by) in (1..).zip(&mut row.set_by).filter(|(id, _)| changes.as_ref().get(*id).is_some()) {
            *set_by = seq;
        }
        erased.into_iter().try_for_each(|(id, earlier)| self.erase_setting(state, replica, earlier, id))?;
        if row.values.is_opened {
            self.class = ChannelClass::Open;
        }
        self.settings = Settings::changed(row);
        self.outcome((state, replica), actor)
    }

    /// Takes the channel out of the directory, if it is listed there.
    pub(super) fn unlist(&mut self, ts: ServerTs, actor: MemberNo) {
        let mut row = self.settings.row.as_deref().cloned().unwrap_or_default();
        let setting = Setting::Listed(false);
        if row.values.set(&setting) {
            let change = Setting::write_all(&[setting]).expect("one flag fits");
            self.append_own(
                ts,
                EventKind::SETTINGS,
                actor,
                Bytes::copy_from_slice(change.as_ref().as_bytes()),
            );
            self.settings = Settings::changed(row);
        }
    }

    /// The changes, if the member may make them.
    fn may_configure(
        &self,
        actor: &MemberRecord,
        now: ServerTs,
        configure: &Configure,
    ) -> Result<Vec<Setting>, Cause> {
        if self.class == ChannelClass::Direct {
            return Err(Cause::Direct);
        }
        let changes = Setting::read_all(configure.changes.as_ref())?;
        let is_open = self.class == ChannelClass::Open || changes.contains(&Setting::Open(true));
        if !is_open && changes.contains(&Setting::Listed(true)) {
            return Err(Cause::OnlyOpenIsListed);
        }
        let is_description = changes.iter().all(Setting::is_description);
        let operation = if is_description { Operation::Rename } else { Operation::ChangeRules };
        let role = self.role_of(actor, now);
        authorize(role, &self.rules(), self.is_held, operation)?;
        self.check_opening(role, changes)
    }

    /// Removes one setting from an earlier event. The others stay, because clients may still need them.
    fn erase_setting(
        &mut self,
        state: &impl HistoryRead,
        replica: Replica,
        seq: Seq,
        id: u16,
    ) -> Result<(), Fatal> {
        let stored = self.stored(state, replica, seq)?;
        let stored = self.changes.erased(seq).unwrap_or(&stored);
        let settings = AttributesRef::decode(&stored.event.body).map_err(|_| Corrupt("event.settings"))?;
        let others =
            Attributes::new(settings.iter().filter(|(other, _)| *other != id)).expect("they are fewer");
        let mut edited = stored.edited();
        edited.event.body = Bytes::copy_from_slice(others.as_ref().as_bytes());
        self.rewrite(edited, false);
        Ok(())
    }
}
